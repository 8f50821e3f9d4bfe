"""Whether a change to a run's moves was a good idea by what the screen showed, or only as the night turned out.

1. A move that a known play makes needs no hindsight, unless it is brought forward past a page or a fault's start.
2. Any other change must also gain on the nights that looked the same when it was due. Those are the nights of the
   causes that were still possible, without the faults that had neither begun nor been announced. In tonight's copy
   the crowds are those that were known.
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace

from capgame.analyses.changes import changed_moves, is_known_at
from capgame.analyses.measuring import play_to_end
from capgame.analyses.plays import CLOSE_POINTS
from capgame.analyses.reruns.crashes import RerunCrashed
from capgame.analyses.reruns.outcome import TrialOutcome
from capgame.analyses.reruns.rerun import Rerun
from capgame.analyses.reruns.steps import Steps
from capgame.game.clues import possible_causes
from capgame.game.headless import RunChoices
from capgame.game.runs import PlannedRun
from capgame.levels.known_night import with_known_crowds
from capgame.levels.layouts import night_before_placement
from capgame.levels.level import Level
from capgame.levels.nights import freeze_night
from capgame.levels.scenarios import force_cause
from capgame.levels.sections.cluster import RateStep

MAX_NIGHTS = 3  # each takes two runs


def needs_hindsight(own: PlannedRun, other: RunChoices) -> Steps[bool]:
    """Return whether `other` fails to gain on some night that the player could not have told from this one."""
    added, removed = changed_moves(own.choices, other)
    at = min(move.at or 0 for move in added or removed)
    for night in list(_similar_nights(own, at))[:MAX_NIGHTS]:
        try:
            before = TrialOutcome((yield from play_to_end(PlannedRun(night, own.choices))))
            after = TrialOutcome((yield from play_to_end(PlannedRun(night, other))))
        except RerunCrashed:
            return True
        if max(after.merit - before.merit, after.balance - before.balance) < CLOSE_POINTS:
            return True
    return False


def _similar_nights(own: PlannedRun, at: int) -> Iterator[Level]:
    """Yield the other nights that the player could have expected at `at`, with only the faults known by then."""
    with Rerun.of_play(own) as rerun:
        rerun.advance(at)
        possible = possible_causes(rerun.session)
    tonight = rerun.session.level
    level = own.loaded_level
    names = (cause.name for cause in level.causes if cause.name in possible and cause.name != tonight.cause)
    expected = with_known_crowds(tonight, at)
    others = (night_before_placement(force_cause(level, name), own.choices.seed) for name in names)
    for night in (expected, *others):
        faults = tuple(fault for fault in night.faults if is_known_at(night, fault, at))
        knows_all = all(fault in faults for fault in night.effective_faults)
        if (night is not tonight or not knows_all) and _rates_until(night, at) == _rates_until(tonight, at):
            yield freeze_night(replace(night, faults=faults))


def _rates_until(night: Level, at: int) -> list[list[RateStep]]:
    return [[step for step in region.clients if step.at <= at] for region in night.cluster.regions]
