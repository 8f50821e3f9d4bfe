"""Whether a change to a run's moves was a good idea by what the screen showed, or only as the night turned out.

1. A move that a known play makes needs no hindsight, unless it is brought forward past a page or a fault's start.
2. Any other change must also gain on the nights that looked the same when it was due. Those are the nights of the
   causes that were still possible, without the faults that had neither begun nor been announced. In tonight's copy
   the crowds are those that were known.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import replace

from capgame.game.headless import RunChoices
from capgame.levels.forecast import forecast_at
from capgame.levels.known_night import with_known_crowds
from capgame.levels.layouts import night_before_placement
from capgame.levels.level import Level
from capgame.levels.nights import force_cause, freeze_night
from capgame.levels.paging import fault_page_time, page_times
from capgame.levels.sections.cluster import RateStep
from capgame.moves.verbs import Move
from capgame.nemesis.faults import Fault
from capgame.reruns.rerun import Rerun
from capgame.reruns.runner import run_trial
from capgame.views.debrief.plays import CLOSE_POINTS, timed_moves
from capgame.views.shift.visibility import VisibilityFilter

SYMPTOMS_US = 1_000_000  # until the requests that a hidden fault hits are seen to fail
MAX_NIGHTS = 3  # each takes two runs


def changed_moves(own: RunChoices, other: RunChoices) -> tuple[Counter[Move], Counter[Move]]:
    """Return the moves that only the other play makes, and those that only the player's makes."""
    ours, theirs = Counter(timed_moves(own)), Counter(timed_moves(other))
    return theirs - ours, ours - theirs


def follows_known_play(level: Level, own: RunChoices, other: RunChoices, known: Sequence[RunChoices]) -> bool:
    night = night_before_placement(level, own.seed)
    news = [*page_times(night), *(fault.at for fault in night.faults if not _is_known(night, fault, 0))]
    models = [move for play in known if play.offer == other.offer for move in timed_moves(play)]

    def follows(move: Move, model: Move) -> bool:
        return move.words == model.words and not any((move.at or 0) < at <= (model.at or 0) for at in news)

    added, _ = changed_moves(own, other)
    return bool(added) and all(any(follows(move, model) for model in models) for move in added)


def needs_hindsight(level: Level, own: RunChoices, other: RunChoices) -> bool:
    """Return whether `other` fails to gain on some night that the player could not have told from this one."""
    added, removed = changed_moves(own, other)
    at = min(move.at or 0 for move in added or removed)
    for night in list(_similar_nights(level, own, at))[:MAX_NIGHTS]:
        before, after = run_trial(night, own), run_trial(night, other)
        if (
            before.crash
            or after.crash
            or max(after.merit - before.merit, after.balance - before.balance) < CLOSE_POINTS
        ):
            return True
    return False


def _similar_nights(level: Level, own: RunChoices, at: int) -> Iterator[Level]:
    """Yield the other nights that the player could have expected at `at`, with only the faults known by then."""
    with Rerun.of_play(level, own) as rerun:
        rerun.advance(at)
        possible = VisibilityFilter(rerun.session).possible_causes()
    tonight = rerun.session.level
    names = (cause.name for cause in level.causes if cause.name in possible and cause.name != tonight.cause)
    expected = with_known_crowds(tonight, at)
    for night in (expected, *(night_before_placement(force_cause(level, name), own.seed) for name in names)):
        faults = tuple(fault for fault in night.faults if _is_known(night, fault, at))
        knows_all = all(fault in faults for fault in night.effective_faults)
        if (night is not tonight or not knows_all) and _rates_until(night, at) == _rates_until(tonight, at):
            yield freeze_night(replace(night, faults=faults))


def _is_known(night: Level, fault: Fault, at: int) -> bool:
    """Return whether a fault shows, at least by its symptoms, or is expected from a warning or the forecast."""
    shows_at = fault.at + (SYMPTOMS_US if fault.unseen_us or night.cluster.fog else 0)
    if min(shows_at, fault_page_time(fault) or shows_at) <= at:
        return True
    return any(announced.may_be(fault) for announced in forecast_at(night, at).faults)


def _rates_until(night: Level, at: int) -> list[list[RateStep]]:
    return [[step for step in region.clients if step.at <= at] for region in night.cluster.regions]
