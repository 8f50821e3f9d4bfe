"""The uptime-truth frontier: every offer of a level, run on one seed without any moves."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass

from capgame.game.crashes import RunCrash, describe_crash
from capgame.game.headless import RunChoices, no_hook
from capgame.game.results.schema import RunResult, TruthResult, UptimeResult
from capgame.game.runs import PlannedRun
from capgame.game.scoring.budgets import RunOutcome
from capgame.game.script import SessionHook
from capgame.levels.level import Level
from capgame.values.wire import wire


@wire("LeftAlone", "offer strategy outcome score stars uptime truth cause")
@dataclass(frozen=True, slots=True)
class UnattendedResult:
    """The scores of one offer in a run without moves. In a drill they are those of its worst scenario."""

    offer: str
    strategy: str
    outcome: RunOutcome
    score: int
    stars: int
    uptime: UptimeResult
    truth: TruthResult  # correctness
    cause: str = ""  # see `RunResult.cause`


@wire("Frontier", "level seed offers crashes")
@dataclass(frozen=True, slots=True)
class Frontier:
    """The output of `frontier --json`."""

    level: str
    seed: str
    offers: tuple[UnattendedResult, ...]
    crashes: tuple[RunCrash, ...] = ()  # of the offers that are missing from `offers`


def compute_frontier(
    level: Level, seed: str = "", *, begun: SessionHook = no_hook, level_arguments: Sequence[str] = ()
) -> Frontier:
    """Run every offer. An empty seed means the level's own; an invalid one raises BadInput.

    `begun` is called with each session before it runs. `level_arguments` name a derived level in a crash's command.
    """
    results, crashes = [], []
    for offer in level.offers:
        planned = PlannedRun(level, RunChoices(offer.name, seed))
        try:
            results.append(summarize_unattended(planned.play(begun=begun).result))
        except Exception as error:
            crashes.append(describe_crash(planned, error, level_arguments))
    return Frontier(level.id, RunChoices(seed=seed).config(level).seed, tuple(results), tuple(crashes))


def summarize_unattended(run: RunResult) -> UnattendedResult:
    return UnattendedResult(
        run.offer, run.strategy, run.outcome, run.score, run.stars, run.uptime, run.truth, run.cause
    )
