"""How far a trial looks ahead, and with which faults and crowds. It uses only the present and the forecast.

1. During a fault a move is about that fault, unless it comes too late for it. Otherwise it is about the next one that
   is sure to come.
2. The trial lasts until that fault is announced to end, or else for a few seconds after the last change. It stops
   before any further fault, and before a crowd that is announced only as a range.
3. The crowds have their `known_rates`.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace

from capgame.game.session import Session
from capgame.levels.forecast import AnnouncedFault, Forecast, forecast_at, known_rates
from capgame.moves.verbs import Move
from capgame.values.units import SECOND_US
from capgame.views.preview.claims import TrialPlan

REACTION_US = 3 * SECOND_US  # enough for an election or a failover with the shipped levels' timeouts
WINDOW_US = 3 * SECOND_US
STAGE_US = REACTION_US + WINDOW_US
MAX_LOOKAHEAD_US = 60 * SECOND_US  # the player is waiting for the result


def plan_trial(session: Session, move: Move) -> TrialPlan:
    now, due = session.now, session.now + move.row.takes_us
    forecast = forecast_at(session.level, now)
    active = dict(_active_faults(session, forecast))
    coming = [fault for fault in forecast.faults if fault.begins.high > now]
    starting = _next_faults(coming, max(due + REACTION_US, min(_present_ends(active, now, due))))
    # The earliest time stands in for the real one, which would give a range away.
    starts = tuple(replace(fault.variants[0], at=max(now + 1, fault.begins.low)) for fault in starting)
    changed_at = max((due, *(fault.at for fault in starts)))
    ends = {
        index: fault.ends.high
        for index, fault in active.items()
        if fault and fault.ends and fault.ends.high <= min(changed_at + REACTION_US, session.duration - 1)
    }
    lasting = [*(fault for index, fault in active.items() if index not in ends), *starting]
    limits = [session.duration, max(now + MAX_LOOKAHEAD_US, changed_at + STAGE_US)]
    limits += [_last_time(fault, changed_at) for fault in lasting or [None]]
    limits += [fault.begins.low for fault in coming if fault.begins.low > changed_at]
    ranges = (step for steps in forecast.crowds.values() for step in steps if step.least != step.most)
    limits += [max(step.begins, changed_at + STAGE_US) for step in ranges if step.begins > now]
    heals_at = min(limits)
    ends_at = min(heals_at + STAGE_US, session.duration) if lasting else heals_at
    return TrialPlan(
        now, due, heals_at, ends_at, starts, tuple(ends.items()), tuple(known_rates(session.level, now).items())
    )


def _active_faults(session: Session, forecast: Forecast) -> Iterator[tuple[int, AnnouncedFault | None]]:
    """Yield the index in `Nemesis.begun` of each active fault, and its announcement if it has one."""
    announced = {(each.begins.low, each.variants[0].word, each.variants[0].target): each for each in forecast.faults}
    for index, active in enumerate(session.nemesis.begun):
        if active.ended is None:
            yield index, announced.get((active.began, active.fault.word, active.fault.target))


def _present_ends(active: dict[int, AnnouncedFault | None], now: int, due: int) -> Iterator[int]:
    """Yield the times up to which the present faults are sure to stay as they are."""
    yield now + MAX_LOOKAHEAD_US
    for fault in active.values():
        if fault is None or fault.ends is None:
            yield due
        elif fault.ends.high > due + REACTION_US:
            yield fault.ends.low - 1


def _next_faults(coming: Sequence[AnnouncedFault], until: int) -> list[AnnouncedFault]:
    first = (fault for fault in coming if fault.begins.low == coming[0].begins.low <= until)
    return [fault for fault in first if fault.certain and len(fault.variants) == 1]


def _last_time(fault: AnnouncedFault | None, changed_at: int) -> int:
    """Return until when a trial keeps a fault up."""
    if fault is None or fault.ends is None or fault.ends.high <= changed_at:
        return changed_at + STAGE_US
    return min(fault.ends.high, max(fault.ends.low, changed_at + STAGE_US))
