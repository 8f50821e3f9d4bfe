"""Split brain: a node acknowledges an update as the leader after another node has replaced it.

Lost writes are not enough to find it, because a later write to the same key hides a lost one. So this check compares
each acknowledgement with the times at which nodes took the lead.

An update counts only if it was invoked after the takeover: a correct protocol may still acknowledge what the old leader
had committed before. A node that takes the lead with a lower epoch (late votes, or a forced cluster) replaces the
other one only once it has acknowledged an update itself.
"""

from __future__ import annotations

from collections.abc import Sequence
from typing import Protocol

from capgame.checkers.anomaly import Anomaly, AnomalyKind
from capgame.checkers.events import took_effect
from capgame.checkers.history.operation import Operation
from capgame.checkers.messages import phrases, timed_text
from capgame.values.sequential import READ_OPERATIONS


class LeadershipRecord(Protocol):
    """From `at` (microseconds) on, `node` believed that it was the leader of `epoch`."""

    @property
    def at(self) -> int: ...

    @property
    def node(self) -> str: ...

    @property
    def epoch(self) -> int: ...


class SplitBrainChecker:
    """Reports the first update that a replaced leader acknowledges in each of its epochs.

    `leaderships` is in order of time, and grows while the run goes on.
    """

    def __init__(
        self, leaderships: Sequence[LeadershipRecord], context: phrases.NodeContext = phrases.no_context
    ) -> None:
        self._leaderships = leaderships
        self._context = context
        self._first_acknowledged_us: dict[tuple[str, int], int] = {}  # by node and epoch
        self._reported: set[tuple[str, int]] = set()

    def complete(self, op: Operation) -> Anomaly | None:
        if op.f in READ_OPERATIONS or not took_effect(op):
            return None
        latest = next((leadership for leadership in reversed(self._leaderships) if leadership.node == op.node), None)
        if latest is None:
            return None
        assert op.ended is not None
        tenure = latest.node, latest.epoch
        self._first_acknowledged_us.setdefault(tenure, op.ended)
        successor = None if tenure in self._reported else self._successor(tenure, op.at)
        if successor is None:
            return None
        self._reported.add(tenure)
        message = timed_text.tr(
            "judge.split-brain",
            node=latest.node,
            who=phrases.session_name(op),
            when=phrases.format_instant(op, op.ended),
            rival=successor.node,
            at=phrases.format_instant(op, successor.at),
        )
        text, because = phrases.with_node_context(message, op, self._context)
        return Anomaly(
            AnomalyKind.SPLIT_BRAIN, op.ended, op.key, (op.id,), (latest.node, successor.node), text, 0, because
        )

    def _successor(self, tenure: tuple[str, int], before_us: int) -> LeadershipRecord | None:
        node, epoch = tenure
        # A primary that restarts resumes its epoch, so its tenure began with the first entry.
        began = next(
            index for index, leadership in enumerate(self._leaderships) if (leadership.node, leadership.epoch) == tenure
        )
        for other in self._leaderships[began + 1 :]:
            if other.node == node or other.at >= before_us:
                continue
            if other.epoch >= epoch:
                return other
            resumed = any(
                (leadership.node, leadership.epoch) == (other.node, other.epoch)
                for leadership in self._leaderships[:began]
            )
            if not resumed and self._first_acknowledged_us.get((other.node, other.epoch), before_us) < before_us:
                return other
        return None
