"""A resettable timer, for election timeouts and periodic rounds."""

from __future__ import annotations

from functools import partial

from capgame.sim.node import Node


class Alarm:
    """A timer on the node's own clock. An alarm that has never been set is already due.

    Most alarms are postponed repeatedly, so a scheduled check is left in place and reschedules itself. It is replaced
    only if it would fire too late.
    """

    def __init__(self, node: Node) -> None:
        self._node, self._clock = node, node.clock
        self._due = node.now
        self._check_at: int | None = None  # when the scheduled check fires

    @property
    def left(self) -> int:
        """Microseconds until the alarm is due; zero or negative once it is."""
        return self._due - self._clock.time_source.now

    def set(self, us: int) -> None:
        """Make the alarm due `us` microseconds from now, replacing the previous deadline."""
        self._due = due = self._clock.time_source.now + us
        if self._check_at is None or due < self._check_at:
            self._schedule_check(us)

    async def ring(self) -> None:
        """Wait until the alarm is due."""
        await self._node.wait_until(self._is_due)

    def _is_due(self) -> bool:
        return self._due <= self._clock.time_source.now

    def _schedule_check(self, us: int) -> None:
        self._check_at = self._clock.time_source.now + us
        self._node.after(us, partial(self._check, self._check_at))

    def _check(self, at: int, _: None) -> None:
        if at != self._check_at:
            return  # superseded by an earlier check
        self._check_at = None
        if (remaining_us := self.left) > 0:
            self._schedule_check(remaining_us)
        else:
            self._node.signal()
