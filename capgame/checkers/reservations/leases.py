"""Finds a lock that was granted while another holder's lease was certain to be running.

A service grants the lock at some instant between the acquire's invocation and its return. The lease runs from there
for the `ttl` on the service's clock, or until the holder invokes its release. A grant is wrong if it returns before
that, unless it can have come first and run out before the other was made. That is the case of a client which was
paused while its reply was on the way. How long a holder *believes* in its lease doesn't matter here.

Every such grant is a violation. None is missed as long as each acquire returns within one lease, because the order of
the returns is then the only possible order. A slower acquire is compared with each other grant alone here, and
with all of them by `lease_order.py`.

Complexity: O(holders + changes of the rules) per grant.
"""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import dataclass, field
from typing import Any

from capgame.checkers.history.operation import Operation
from capgame.values.units import WHOLE_PPM

# Pairs of a time in microseconds and the value from then on, earliest first. The first value also holds before that.
Schedule = Sequence[tuple[int, int]]

NO_DRIFT: Schedule = ((0, 0),)


@dataclass(frozen=True, slots=True)
class LeaseRules:
    ttl_us: Schedule
    drift_ppm: Schedule = NO_DRIFT  # of the service's fastest clock

    def shortest_lease_us(self, grant: Operation, now: int) -> int:
        """Return the least true time that a grant's lease lasts, by the drifts up to `now`."""
        assert grant.ended is not None
        ttl_us = min(_values_during(self.ttl_us, grant.at, grant.ended))
        drift_ppm = max(0, *_values_during(self.drift_ppm, grant.at, now))
        return ttl_us * WHOLE_PPM // (WHOLE_PPM + drift_ppm)


@dataclass(frozen=True, slots=True)
class _Hold:
    grant: Operation
    earliest_us: int  # at which the service can have made the grant


@dataclass(slots=True)
class LeaseTracker:
    """Follows the grants of one lock. `rules` returns those of the history so far, or of all of it."""

    rules: Callable[[], LeaseRules]
    _holds: list[_Hold] = field(default_factory=list)  # not released, and not yet seen to have expired
    _free_us: int = 0  # the earliest time by which all other holds can have ended

    def grant(self, op: Operation) -> Operation | None:
        """Record an acknowledged acquire. Return the acquire of a rival whose lease is still running, if any."""
        assert op.ended is not None
        now = op.ended
        rules = self.rules()
        for hold in list(self._holds):
            if hold.grant.process == op.process:
                self._end(hold, op.at)  # it would not ask again if it still relied on the lock
            elif self._expiry_us(hold, now) <= now:
                self._end(hold, now)

        earliest_expiry_us = op.at + rules.shortest_lease_us(op, now)
        rivals = [hold.grant for hold in self._holds if (hold.grant.ended or 0) < earliest_expiry_us]
        is_latest = now < earliest_expiry_us
        earliest_us = max(op.at, self._free_us) if is_latest else op.at
        self._holds.append(_Hold(op, earliest_us))
        return rivals[-1] if rivals else None

    def release(self, op: Operation) -> None:
        """Record the invocation of a release. A new process of the same client is known by its token."""
        own = [hold for hold in self._holds if hold.grant.process == op.process]
        for hold in own or [hold for hold in self._holds if hold.grant.value == op.value]:
            self._end(hold, op.at)

    def _end(self, hold: _Hold, at_latest_us: int) -> None:
        self._holds.remove(hold)
        self._free_us = max(self._free_us, min(self._expiry_us(hold, at_latest_us), at_latest_us))

    def _expiry_us(self, hold: _Hold, now: int) -> int:
        return hold.earliest_us + self.rules().shortest_lease_us(hold.grant, now)


def is_schedule(value: Any) -> bool:
    """Return whether a history's parameter is a whole number, or a `Schedule` of them."""
    if not isinstance(value, tuple | list):
        return _is_count(value)
    are_pairs = all(isinstance(step, tuple | list) and len(step) == 2 and all(map(_is_count, step)) for step in value)
    if not value or not are_pairs:
        return False
    times = [at for at, _ in value]
    return times == sorted(times)


def as_schedule(value: int | Schedule) -> Schedule:
    return ((0, value),) if isinstance(value, int) else value


def _is_count(value: Any) -> bool:
    return type(value) is int and value >= 0


def _values_during(schedule: Schedule, since_us: int, until_us: int) -> list[int]:
    """Return the value just before `since_us`, and each one that was set from then until just before `until_us`."""
    values = [schedule[0][1]]
    for at, value in schedule:
        if at < since_us:
            values = [value]
        elif at < until_us:
            values.append(value)
    return values
