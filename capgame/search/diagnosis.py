"""Explains from a run's account why a level is lost, or can be won only by promising little."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Sequence
from dataclasses import dataclass, replace
from functools import partial

from capgame.analyses.account.investigation import account_of
from capgame.analyses.account.items import Basis, Item, Meter
from capgame.game.crashes import is_crash
from capgame.game.headless import RunChoices
from capgame.levels.level import Level
from capgame.levels.loader import load_text
from capgame.lint.promises import weak_promises
from capgame.playback.weaker_model import describe_weaker_model
from capgame.reruns.trials import trial_on_night
from capgame.runtime.pools.base import Pool
from capgame.search.by_cause import choices_on_night
from capgame.search.frontier import SearchResult
from capgame.search.standings import best_standings
from capgame.search.targets import Obstacle
from capgame.search.writing import written_promises
from capgame.views.account.items import leading_items
from capgame.views.debrief.notes import result_items


@dataclass(frozen=True, slots=True)
class Diagnosis:
    """Why one run is lost under the level's present promises."""

    play: RunChoices
    items: tuple[str, ...]  # in words: those that need no fault if they decide the run, or else the leading ones
    needs_no_fault: bool  # what happens without any fault or move breaks a contract or a written promise
    advice: str


def diagnose_result(level: Level, result: SearchResult, pool: Pool) -> Diagnosis | None:
    """Explain the best play's worst night, if the search found no targets, or had to promise too little."""
    standings = best_standings(level, result)
    if not standings:
        return None
    play = standings[0].play
    worst = min(play.nights, key=lambda night: night.merit)
    if worst.won:
        return None
    run = choices_on_night(level, play.choices, worst.result.seed)
    if isinstance(result.targets, Obstacle) and play.moves:
        # Its moves may only trade one harm for another, as `freeze` turns stale reads into failed requests.
        unattended = _diagnose(level, replace(run, moves=()), pool)
        if unattended and unattended.needs_no_fault:
            return unattended
    diagnosis = _diagnose(level, run, pool)
    if isinstance(result.targets, Obstacle) or weak_promises(result.targets.promises):
        return diagnosis
    return diagnosis if diagnosis and diagnosis.advice else None


def diagnose_faultless_losses(level: Level, seed: str, pool: Pool) -> list[Diagnosis]:
    """Return a diagnosis for each offer if all of them, left alone, lose without any fault. Otherwise return none.

    That doesn't prove that nothing wins: a knob or a move such as `reads` may remove the harm.
    """
    diagnoses = []
    for offer in level.offers:
        diagnosis = _diagnose(level, RunChoices(offer.name, seed), pool)
        if diagnosis is None or not diagnosis.needs_no_fault:
            return []
        diagnoses.append(diagnosis)
    return diagnoses


def _diagnose(level: Level, play: RunChoices, pool: Pool) -> Diagnosis | None:
    """Run a play in the pool and explain its loss. Return None if it wins, or crashes, which the search reports."""
    return pool.submit(partial(_diagnose_task, level.source, level.path, play)).result()


def _diagnose_task(source: str, name: str, play: RunChoices) -> Diagnosis | None:
    """Load a level from its text, run the play, and return the main harms of its loss; None if it wins or crashes."""
    level = load_text(source, name)
    try:
        run = trial_on_night(level, play).run(level, traced=False)
    except Exception as error:
        if is_crash(error):
            return None
        raise
    if run.result.won:
        return None
    account = account_of(run)
    views = result_items(run.config.level, run.result, account)
    faultless = [view for view in views if view.item.basis is Basis.STRATEGY]
    needs_no_fault = _are_enough_to_lose(level, [view.item for view in faultless])
    shown = leading_items(faultless if needs_no_fault else views)
    return Diagnosis(play, tuple(view.text for view in shown), needs_no_fault, describe_weaker_model(run, account))


def _are_enough_to_lose(level: Level, items: Sequence[Item]) -> bool:
    """Return whether these harms alone break a contract or a promise.

    A promise that the author left out doesn't count, because the search chooses it.
    """
    if any(item.broken_contracts for item in items):
        return True
    shares = defaultdict[tuple[str, Meter], float](float)
    for item in items:
        shares[item.product, item.meter] += item.share
    promised = set(map(Meter, written_promises(level)))
    return any(share > 1 and meter in promised for (_, meter), share in shares.items())
