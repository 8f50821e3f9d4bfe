"""The state of a request to one or more nodes while its replies are collected."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from capgame.i18n import Reason, ReasonCode
from capgame.sim.timeline import Task
from capgame.values.wire import wire_name


class NoQuorum(Exception):
    """Too few nodes replied in time. The message lists those that did."""

    @property
    def reason(self) -> str:
        """The message. Unlike `str(error)`, this keeps the code of a `Reason`."""
        return self.args[0] if self.args and isinstance(self.args[0], Reason) else str(self)


class PendingCall:
    """Collects replies until `need` of the `asked` nodes have accepted, or that has become impossible.

    Only the first reply from each node counts. The network duplicates messages, and counting duplicates broke quorums
    in 20 of 20 seeds.
    """

    __slots__ = ("accept", "asked", "got", "grace_us", "need", "over", "refused", "task")

    def __init__(self, task: Task, need: int, asked: int, accept: Callable[[Any], bool] | None) -> None:
        self.task, self.need, self.asked, self.accept = task, need, asked, accept
        self.got: dict[str, Any] = {}
        self.refused: dict[str, Any] = {}
        self.over = False
        self.grace_us = 0  # extends the timeout once it expires, so a call that ends sooner has the same trace

    def record_reply(self, source: str, reply: Any) -> bool:
        """Count a reply, and return whether the call has now succeeded or failed."""
        if source in self.got or source in self.refused:
            return False
        if self.accept is None or self.accept(reply):
            self.got[source] = reply
            return len(self.got) >= self.need
        self.refused[source] = reply
        return self.asked - len(self.refused) < self.need

    def verdict(self, body: Any, within: int) -> dict[str, Any]:
        """Return the accepted replies by node, in arrival order. Raise NoQuorum if there are too few."""
        if len(self.got) >= self.need:
            return self.got
        answered = ", ".join([*self.got, *self.refused]) or "nobody"
        raise NoQuorum(
            Reason(
                ReasonCode.NO_QUORUM,
                message=wire_name(type(body)),
                got=len(self.got),
                need=self.need,
                within_ms=within // 1000,
                answered=answered,
            )
        )
