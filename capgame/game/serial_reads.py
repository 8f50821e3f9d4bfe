"""Repeats unanswered final reads, one at a time.

The settle phase reads all replicas at the same instant and waits for a second. A correct protocol may always fail that:
in Paxos the readers pre-empt each other, and under two-phase locking they find each other's locks.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Generator, Sequence
from typing import Any

from capgame.sim.auditor import Auditor
from capgame.sim.timeline import Timeline
from capgame.values.units import SECOND_US

MAX_ATTEMPTS = 4  # a proposer may need one to learn the highest ballot, and a lock or lease may have to expire
MAX_PASSES = 3
MAX_SILENT_KEYS = 8  # a node that has answered for none of this many keys in a row is not asked again
READ_TIMEOUT_US = 10 * SECOND_US
RETRY_DELAY_US = SECOND_US
POLL_US = 50_000


class SerialReader:
    """Its methods yield the times to which the caller must advance the timeline."""

    def __init__(self, timeline: Timeline, auditor: Auditor) -> None:
        self._timeline = timeline
        self._auditor = auditor
        self._silent_keys: Counter[str] = Counter()  # by node

    def read_key(self, key: str, nodes: Sequence[str]) -> Generator[int, None, dict[str, Any]]:
        """Return the answers by node, without the nodes that give none.

        A read may complete an interrupted write that the read before it missed, so differing answers are read again.
        """
        answers: dict[str, Any] = {}
        for _ in range(MAX_PASSES):
            for node in nodes:
                answers |= yield from self._read_node(key, node)
            if len(set(answers.values())) <= 1:
                break
            nodes = list(answers)
        return answers

    def _read_node(self, key: str, node: str) -> Generator[int, None, dict[str, Any]]:
        if self._silent_keys[node] >= MAX_SILENT_KEYS:
            return {}
        timeline, auditor = self._timeline, self._auditor
        deadline = timeline.now + READ_TIMEOUT_US
        for _ in range(MAX_ATTEMPTS):
            auditor.ask([key], [node])
            while auditor.is_waiting and timeline.now < deadline:
                yield timeline.now + POLL_US
            if auditor.finals[key]:
                self._silent_keys[node] = 0
                return auditor.finals[key]
            if auditor.is_waiting:
                break
            yield timeline.now + RETRY_DELAY_US
        self._silent_keys[node] += 1
        return {}
