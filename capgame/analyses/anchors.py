"""The events of a night at which a move is worth trying: the starts of faults, the pages and the heals."""

from __future__ import annotations

from dataclasses import dataclass, replace

from capgame.game.headless import RunChoices
from capgame.levels.forecast import forecast_at
from capgame.levels.layouts import night_before_placement
from capgame.levels.level import Level
from capgame.levels.nights import NIGHT_SEEDS, draw_night, seeds_with_cause
from capgame.levels.paging import page_times
from capgame.sim.moves.parser import parse_timed_move
from capgame.sim.nemesis.faults import Fault
from capgame.values.units import SECOND_US

HEAL_MARGIN_US = SECOND_US // 2  # for the replicas to hear from each other again
NEAR_US = 3 * SECOND_US  # of two anchors that are closer, one is enough, because moves are shifted afterwards


@dataclass(frozen=True, slots=True)
class Anchors:
    """Times in microseconds, none of them before the player could know of a fault."""

    onsets: tuple[int, ...]  # the first of `response_starts`, and the start of each later fault
    later: tuple[int, ...]  # the other pages, and the middle of each fault
    announced: tuple[int, ...]  # the onsets that the forecast shows, so that a move can take effect by then
    heals: tuple[int, ...]  # just after each fault ends, late enough for the nights on which it lasts longer
    overruns: tuple[int, ...]  # how much sooner than that each of them comes on this night


def find_anchors(level: Level, seed: str) -> Anchors:
    night = night_before_placement(level, seed)
    pages, end = response_starts(night), level.duration_us
    starts = [max(pages[0], fault.at) for fault in night.faults]
    middles = (
        start + (min(end, _end_us(fault) or end) - start) // (2 * SECOND_US) * SECOND_US
        for start, fault in zip(starts, night.faults, strict=True)
    )
    onsets = _spaced([pages[0], *sorted(starts)], range(pages[0], end))
    later = _spaced([*onsets, *pages, *middles], range(pages[0], end))[len(onsets) :]
    seeds = seeds_with_cause(level, night.cause) if level.causes else NIGHT_SEEDS
    others = [draw_night(level, other) for other in seeds]
    ends = {index: at + HEAL_MARGIN_US for index, fault in enumerate(night.faults) if (at := _end_us(fault))}
    heals = {index: at for index, at in ends.items() if pages[0] < at < end}
    delayed = ((at, at + _longest_overrun_us(night, index, others)) for index, at in heals.items())
    overruns = dict(sorted((late, late - at) if late < end else (at, 0) for at, late in delayed))
    announced = (
        at
        for at in onsets
        if any(fault.begins.low <= at <= fault.begins.high for fault in forecast_at(night, at - 1).faults)
    )
    return Anchors(onsets, later, tuple(announced), tuple(overruns), tuple(overruns.values()))


def response_starts(night: Level) -> tuple[int, ...]:
    """Return the pages' times, preceded by 0 if there is none, or if a forecast can be acted on from the start."""
    pages = page_times(night)
    is_forewarned = not night.moves.from_page and forecast_at(night, 0).faults
    return tuple(dict.fromkeys((0, *pages))) if is_forewarned or not pages else pages


def with_prompt_recovery(level: Level, play: RunChoices) -> RunChoices:
    """Return a play whose moves don't wait for the latest possible heal, because a player can see tonight's."""
    anchors = find_anchors(level, play.seed)
    moves = []
    for move in map(parse_timed_move, play.moves):
        heals = zip(anchors.heals, anchors.overruns, strict=True)
        sooner = next((overrun for heal, overrun in heals if 0 <= (move.at or 0) - heal < NEAR_US), 0)
        moves.append(replace(move, at=(move.at or 0) - sooner))
    return replace(play, moves=tuple(move.line for move in sorted(moves, key=lambda move: move.at or 0)))


def _end_us(fault: Fault) -> int:
    """Return 0 for a fault that doesn't end by itself."""
    return 0 if fault.for_us is None else fault.at + fault.for_us


def _longest_overrun_us(night: Level, index: int, others: list[Level]) -> int:
    """Return how much later a fault ends on other nights, counted from the page before its end, as a play does."""
    pages = (0, *page_times(night))
    page = sum(at <= _end_us(night.faults[index]) + HEAL_MARGIN_US for at in pages) - 1
    alike = (other for other in others if len(other.faults) == len(night.faults) and len(page_times(other)) >= page)
    delays = [_end_us(other.faults[index]) - (0, *page_times(other))[page] for other in (night, *alike)]
    return max(delays) - delays[0]


def _spaced(times: list[int], allowed: range) -> tuple[int, ...]:
    kept: list[int] = []
    for at in times:
        if at in allowed and all(abs(at - other) >= NEAR_US for other in kept):
            kept.append(at)
    return tuple(kept)
