"""The memberships recorded in a server's log (section 6; dissertation 4.1).

A membership change is a log entry. A server uses the latest one in its log, committed or not, and reverts to the
previous one if that entry is truncated.
"""

from __future__ import annotations

from typing import Any

from capgame.values.log import TermLog
from capgame.values.quorum import Membership

UNKNOWN_ORIGIN = -1  # a wiped node's origin; it joins the first cluster that contacts it


class MembershipHistory:
    """The memberships in a log, with their indexes. The first is the base, which precedes the stored entries."""

    def __init__(self, index: int, base: Membership, log: TermLog) -> None:
        self._history = [(index, base)]
        for at in range(max(index, log.start) + 1, log.last + 1):
            self.record(at, log.entry(at).command)

    @property
    def index(self) -> int:
        return self._history[-1][0]

    @property
    def newest(self) -> Membership:
        return self._history[-1][1]

    def record(self, index: int, command: Any) -> bool:
        """Record `command` if it is a newer membership of this cluster, and return whether it was."""
        if type(command) is not Membership or index <= self.index or command.origin != self.newest.origin:
            return False
        self._history.append((index, command))
        return True

    def cut(self, index: int) -> None:
        """Forget the memberships at or after `index`, except the base."""
        while len(self._history) > 1 and self.index >= index:
            self._history.pop()

    def at(self, index: int) -> Membership:
        """Return the membership in effect at `index`, or the base if `index` precedes it."""
        return next((members for at, members in reversed(self._history) if at <= index), self._history[0][1])

    def drop(self, index: int) -> None:
        """Forget the memberships that were replaced at or before `index`."""
        while len(self._history) > 1 and self._history[1][0] <= index:
            del self._history[0]
