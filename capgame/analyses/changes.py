"""The changes of one decision that a run might gain from, and which of the measured ones gains most.

1. The changes are stops of the what-if's dials, so the what-if can show the one that was found.
2. Those that a known play suggests are tried first. The others follow only if these fall short of that play's stars.
3. Another strategy comes with its own moves, so it gains only what it adds to the best play of the player's strategy.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from itertools import chain, zip_longest

from capgame.analyses.known_plays import best_known_play
from capgame.analyses.plays import CLOSE_POINTS, Measurements, PlayPoint, timed_moves
from capgame.analyses.what_if import Decision, DecisionKind, WhatIf
from capgame.game.headless import RunChoices
from capgame.game.runs import PlannedRun
from capgame.levels.forecast import forecast_at
from capgame.levels.layouts import night_before_placement
from capgame.levels.level import Level
from capgame.levels.paging import fault_page_time, page_times
from capgame.sim.moves import Move
from capgame.sim.nemesis.faults import Fault

EVENT_BUDGET = 450_000  # simulator events; about three seconds of computing
MIN_RUNS, MAX_RUNS = 12, 24
SYMPTOMS_US = 1_000_000  # until the requests that a hidden fault hits are seen to fail
_ORDERED_DIALS = (DecisionKind.SETTING, DecisionKind.TIME, DecisionKind.AMOUNT)


@dataclass(frozen=True, slots=True)
class Change:
    """A play that differs from the player's in the decision at `row` of the what-if."""

    row: int
    decision: Decision
    choices: RunChoices
    is_suggested: bool
    is_foreseeable: bool = True  # otherwise `hindsight.needs_hindsight` must clear it


@dataclass(frozen=True, slots=True)
class Mistake:
    """Without `better`, no single change helps, and `change` is where the run first parts from a better one."""

    change: Change
    better: PlayPoint | None


def list_changes(
    own: PlannedRun, offers: tuple[str, ...], product: str, known: tuple[PlayPoint, ...]
) -> tuple[Change, ...]:
    """Return the changes in the order in which to try them. Decisions take turns, so that a budget reaches them all."""
    what_if = WhatIf(own, offers, product, {point.choices: point for point in known})
    winners = [point.choices for point in known if point.stars and point.choices != own.choices]
    models = [*winners, best_known_play(own.loaded_level, own.choices.seed, product, own.choices.offer)]

    def is_foreseeable(change: Change) -> bool:
        return change.is_suggested and follows_known_play(own, change.choices, models)

    suggested, others = [], []
    for row, decision in enumerate(what_if.decisions):
        what_if.select(row)
        stops = [stop for stop in what_if.stops if stop.play != what_if.play]
        changes = [Change(row, decision, what_if.choices(stop.play), stop.is_suggested) for stop in stops]
        if not decision.kind.is_before_shift:
            changes = [replace(change, is_foreseeable=is_foreseeable(change)) for change in changes]
        suggested.append([change for change in changes if change.is_suggested])
        rest = [change for change in changes if not change.is_suggested]
        others.append(_coarse_to_fine(rest) if decision.kind in _ORDERED_DIALS else rest)
    suggested.sort(key=lambda dial: any(change.decision.kind is DecisionKind.TIME for change in dial))
    return tuple(filter(None, chain(*zip_longest(*suggested), *zip_longest(*others))))


def clean_ups(changes: Sequence[Change], own: PlayPoint) -> list[Change]:
    """Return the suggested changes that only add a recovery or an undo. They are the cure for an oversight."""
    added = (change for change in changes if change.is_suggested and change.decision.kind is DecisionKind.NEW_MOVE)
    return [change for change in added if all(move.row.recovers or not move.cost for move in added_moves(change, own))]


def plays_to_try(
    changes: Sequence[Change], own: PlayPoint, measured: Measurements, events_per_run: int
) -> Iterator[list[RunChoices]]:
    """Yield groups of plays that are still worth running. The caller adds each to `measured` before the next."""
    runs_left = min(MAX_RUNS, max(MIN_RUNS, EVENT_BUDGET // max(1, events_per_run)))
    suggested = dict.fromkeys(change.choices for change in changes if change.is_suggested)
    first_group = [choices for choices in suggested if choices not in measured][:runs_left]
    runs_left -= len(first_group)
    yield first_group
    for change in changes:
        if change.is_suggested:
            continue
        if not runs_left or _is_explained(changes, own, measured):
            return
        if change.choices not in measured:
            runs_left -= 1
            yield [change.choices]


def find_mistake(changes: Sequence[Change], own: PlayPoint, measured: Measurements) -> Mistake | None:
    """Return the change with most to gain or, if none helps alone, the first departure from a better play.

    Return None if nothing that was measured is clearly better than the player's run.
    """
    same_offer = (point for point in measured.values() if point and point.choices.offer == own.choices.offer)
    own_best = max([own, *same_offer], key=lambda point: point.merit)
    # The best known play of the player's own strategy differs in any number of decisions.
    single = [change for change in changes if change.decision.kind is not DecisionKind.STRATEGY]
    strategies = [change for change in changes if change.choices.offer != own.choices.offer]
    if mistake := _largest_gain([*single, *strategies], own, own_best, measured):
        return mistake
    departures = [change for change in single if change.is_suggested]
    if not departures or not _is_better(own_best, own):
        return None
    first = min(departures, key=lambda change: (change.decision.kind is DecisionKind.TIME, change.row))
    return Mistake(first, None)


def _largest_gain(
    changes: Sequence[Change], own: PlayPoint, own_best: PlayPoint, measured: Measurements
) -> Mistake | None:
    """Return the measured change that gains most over the player's run, or None if none is clearly better.

    Another strategy is compared with `own_best` instead, the best play of the player's strategy.
    """

    def baseline(point: PlayPoint) -> PlayPoint:
        return own if point.choices.offer == own.choices.offer else own_best

    def rank(entry: tuple[Change, PlayPoint]) -> tuple[bool, float]:
        change, point = entry
        # A move that only makes up for a wrong one gains as much as correcting that.
        handicap = CLOSE_POINTS if change.decision.kind is DecisionKind.NEW_MOVE else 0
        return point.stars > 0 or own_best.stars > 0, point.merit - baseline(point).merit - handicap

    gains = []
    for change in changes:
        point = measured.get(change.choices)
        if point is None:
            continue
        # A near miss in a direction that no winning play takes may be a dead end.
        is_promising = point.stars or change.is_suggested or not own_best.stars
        if is_promising and _is_better(point, baseline(point)):
            gains.append((change, point))
    return Mistake(*max(gains, key=rank)) if gains else None


def decision_time(own: RunChoices, change: Change) -> int | None:
    """Return the first time at which a change alters the moves; None for one that is made before the shift."""
    if change.decision.kind.is_before_shift:
        return None
    return min((move.at or 0 for move in chain(*changed_moves(own, change.choices))), default=None)


def added_moves(change: Change, own: PlayPoint) -> Counter[Move]:
    return changed_moves(own.choices, change.choices)[0]


def _is_better(point: PlayPoint, other: PlayPoint) -> bool:
    return point.stars > other.stars or point.merit >= other.merit + CLOSE_POINTS


def _is_explained(changes: Sequence[Change], own: PlayPoint, measured: Measurements) -> bool:
    """Return whether a suggested change earns as many stars as any play that was measured."""
    mistake = find_mistake(changes, own, measured)
    if mistake is None or mistake.better is None or not (mistake.change.is_suggested and mistake.change.is_foreseeable):
        return False
    return mistake.better.stars >= max(1, *(point.stars for point in measured.values() if point))


def _coarse_to_fine(changes: Sequence[Change]) -> list[Change]:
    """Order a dial so that any first part of it is spread over its range: 0, 4, 2, 6, 1, 5, 3, 7."""
    return [changes[index] for index in sorted(range(len(changes)), key=lambda index: f"{index:016b}"[::-1])]


def changed_moves(own: RunChoices, other: RunChoices) -> tuple[Counter[Move], Counter[Move]]:
    """Return the moves that only the other play makes, and those that only the player's makes."""
    ours, theirs = Counter(timed_moves(own)), Counter(timed_moves(other))
    return theirs - ours, ours - theirs


def follows_known_play(own: PlannedRun, other: RunChoices, known: Sequence[RunChoices]) -> bool:
    """Return whether a known play makes each added move, and none is brought forward past a page or a fault."""
    night = night_before_placement(own.loaded_level, own.choices.seed)
    news = [*page_times(night), *(fault.at for fault in night.faults if not is_known_at(night, fault, 0))]
    models = [move for play in known if play.offer == other.offer for move in timed_moves(play)]

    def follows(move: Move, model: Move) -> bool:
        return move.words == model.words and not any((move.at or 0) < at <= (model.at or 0) for at in news)

    added, _ = changed_moves(own.choices, other)
    return bool(added) and all(any(follows(move, model) for model in models) for move in added)


def is_known_at(night: Level, fault: Fault, at: int) -> bool:
    """Return whether a fault shows, at least by its symptoms, or is expected from a warning or the forecast."""
    shows_at = fault.at + (SYMPTOMS_US if fault.unseen_us or night.cluster.fog else 0)
    if min(shows_at, fault_page_time(fault) or shows_at) <= at:
        return True
    return any(announced.may_be(fault) for announced in forecast_at(night, at).faults)
