"""Explains from a run's account why a level is lost, or can be won only by promising little."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from functools import partial
from itertools import product

from capgame.analyses.account.investigation import account_of
from capgame.analyses.account.items import Account, Basis, Item, Meter
from capgame.analyses.account.obstacles import ObstacleKind
from capgame.analyses.account.reasons import Blocked
from capgame.analyses.reruns.trials import trial_on_night
from capgame.authoring.lint.promises import Promises, weak_promises
from capgame.authoring.search.by_cause import choices_on_night
from capgame.authoring.search.edits import Edit, canonical_section
from capgame.authoring.search.explorer import NOTABLE_GAIN
from capgame.authoring.search.frontier import SearchResult
from capgame.authoring.search.ownership import TargetOwners, without_found_promises
from capgame.authoring.search.standings import best_standings
from capgame.authoring.search.targets import SearchObstacle
from capgame.authoring.search.worst_case import worst_run
from capgame.errors import CapgameError
from capgame.game.config import find_offer
from capgame.game.crashes import is_crash
from capgame.game.headless import HeadlessRun, RunChoices
from capgame.game.runs import PlannedRun, ScoredRun
from capgame.i18n import tr
from capgame.levels.level import Level
from capgame.levels.loader import load_text
from capgame.levels.placement import role_knob_names
from capgame.runtime.pools.base import Pool
from capgame.strategies import STRATEGIES
from capgame.values.units import format_fraction
from capgame.views.account.items import leading_items
from capgame.views.debrief.notes import result_items
from capgame.views.playback.weaker_model import WEAKER_MODEL, describe_weaker_model

WEAKER_MODEL_EDIT = Edit("score", {"model": WEAKER_MODEL})


@dataclass(frozen=True, slots=True)
class Diagnosis:
    """Why one run is lost under the level's promises, apart from those that a search wrote."""

    play: RunChoices
    items: tuple[str, ...]  # in words: the leading ones and `faultless_items`, the largest first
    faultless_items: tuple[str, ...]  # those that need no fault or move, if they alone break a contract or a promise
    advice: str = ""
    edit: Edit | None = None  # what the advice asks for

    @property
    def heading(self) -> str:
        play = self.play
        if play.cause:
            return tr("search.harm-in-scenario", play=play.offer, seed=play.seed, scenario=play.cause)
        return tr("search.harm-of", play=play.offer, seed=play.seed)

    @property
    def blames_model(self) -> bool:
        return self.edit == WEAKER_MODEL_EDIT


def diagnose_result(level: Level, result: SearchResult, pool: Pool) -> Diagnosis | None:
    """Explain the best play's worst night, if the search found no targets, or had to promise too little."""
    standings = best_standings(level, result)
    if not standings:
        return None
    play = standings[0].play
    level = without_found_promises(level)
    promises = Promises.of_level(level)
    worst = min(play.nights, key=lambda night: (promises.load(night) <= 1, night.merit))
    if worst.won and promises.load(worst) <= 1:
        return None
    run = worst_run(level, choices_on_night(level, play.choices, worst.result.seed), worst)
    if isinstance(result.targets, SearchObstacle) and play.moves:
        # Its moves may only trade one harm for another, as `freeze` turns stale reads into failed requests.
        unattended = _diagnose(PlannedRun(level, replace(run, moves=())), pool)
        if unattended and unattended.faultless_items:
            return unattended
    diagnosis = _diagnose(PlannedRun(level, run), pool)
    if isinstance(result.targets, SearchObstacle) or weak_promises(result.targets.promises):
        return diagnosis
    return diagnosis if diagnosis and diagnosis.advice else None


def diagnose_faultless_losses(level: Level, seed: str, pool: Pool) -> list[Diagnosis]:
    """Return a diagnosis for each offer if all of them, left alone, lose without any fault. Otherwise return none.

    That doesn't prove that nothing wins: a knob or a move such as `reads` may remove the harm.
    """
    level = without_found_promises(level)
    diagnoses = []
    for offer in level.offers:
        diagnosis = _diagnose(PlannedRun(level, RunChoices(offer.name, seed)), pool)
        if diagnosis is None or not diagnosis.faultless_items:
            return []
        diagnoses.append(replace(diagnosis, items=diagnosis.faultless_items))
    return diagnoses


def _diagnose(run: PlannedRun, pool: Pool) -> Diagnosis | None:
    """Run a play in the pool and explain its loss. Return None if it wins, or crashes, which the search reports."""
    return pool.submit(partial(_diagnose_task, run.loaded_level.source, run.loaded_level.path, run.choices)).result()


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
    views = result_items(ScoredRun.of(run), account)
    faultless = [view for view in views if view.item.basis is Basis.STRATEGY]
    decisive = leading_items(faultless) if _are_enough_to_lose(level, [view.item for view in faultless]) else []
    shown = [*leading_items(views), *decisive]
    items = tuple(view.text for view in views if view in shown)
    diagnosis = Diagnosis(play, items, tuple(view.text for view in decisive))
    if advice := describe_weaker_model(run, account):
        return replace(diagnosis, advice=advice, edit=WEAKER_MODEL_EDIT)
    if _waits_for_first_election(account) and not (level.shipped or level.products):
        return _with_advice_on_leader(diagnosis, level, run)
    return diagnosis


def _waits_for_first_election(account: Account) -> bool:
    reasons = [item.reason for item in account.items if item.basis is Basis.STRATEGY and item.began_in_calm]
    return any(isinstance(reason, Blocked) and reason.obstacle.kind is ObstacleKind.NO_LEADER for reason in reasons)


def _with_advice_on_leader(diagnosis: Diagnosis, level: Level, run: HeadlessRun) -> Diagnosis:
    """Play the run again with a first leader in each region, and advise the best one if it raises the uptime."""
    uptime = run.result.uptime.value + NOTABLE_GAIN
    for edit in _leader_edits(level, diagnosis.play.offer):
        try:
            edited = edit.apply(level)
            reached = trial_on_night(edited, diagnosis.play).run(edited, traced=False).result.uptime.value
        except CapgameError:  # the node may be unfit to lead
            continue
        if reached > uptime:
            uptime = reached
            advice = tr("search.name-leader", edit=edit.describe(level), uptime=format_fraction(uptime))
            diagnosis = replace(diagnosis, advice=advice, edit=edit)
    return diagnosis


def _leader_edits(level: Level, offer: str) -> Iterator[Edit]:
    """Yield no edit if the player chooses the leader, because the search then tries that itself."""
    if level.placement:
        return
    presets = canonical_section(level, "strategies")[offer] or {}
    knobs = role_knob_names(STRATEGIES[find_offer(level, offer).strategy])
    unset = [knob for knob in knobs if knob not in presets and knob not in level.plan_knobs]
    for knob, region in product(unset, level.cluster.regions):
        if region.nodes:
            yield Edit("strategies", {offer: {**presets, knob: region.nodes[0]}})


def _are_enough_to_lose(level: Level, items: Sequence[Item]) -> bool:
    """Return whether these harms alone break a contract or a promise.

    A promise that the search chooses doesn't count.
    """
    if any(item.broken_contracts for item in items):
        return True
    shares = defaultdict[tuple[str, Meter], float](float)
    for item in items:
        shares[item.product, item.meter] += item.share
    promised = set(map(Meter, TargetOwners.of_level(level).given_promises))
    return any(share > 1 and meter in promised for (_, meter), share in shares.items())
