"""Leaves out the final reads whose answers are already known, in runs that need no digest.

A built-in strategy answers from its replicas' copies. So once no request is in flight, reading a key adds nothing if

- all replicas have the same copy, which is then the answer;
- the strategy always answers from the node's own copy; or
- all answers agreed when the key was last read, no copy has changed since, and the same nodes lead and answer.

A few keys are read in every round, to see which nodes answer. If that or a copy changes during a round, the round is
repeated with every key.
"""

from __future__ import annotations

from collections.abc import Sequence
from typing import NamedTuple

from capgame.game.service_state import ServiceState
from capgame.sim.auditor import FinalValues
from capgame.strategies.registry import BUILTIN_STRATEGIES
from capgame.strategies.strategy import Strategy
from capgame.values.sequential import State

PROBE_KEYS = 3
MIN_KEYS = 32  # with fewer, reading them all costs next to nothing
LOCAL_READERS = ("crdt",)  # the strategies whose nodes answer every read from their own copy

KeyCopies = tuple[State, ...]  # for each part of the key, each replica's state


class ClusterState(NamedTuple):
    answering: tuple[str, ...]
    leading: tuple[str, ...]
    read_modes: tuple[str, ...]


class EarlierRead(NamedTuple):
    copies: KeyCopies
    cluster: ClusterState
    answers: dict[str, State]


def can_skip_reads(service: ServiceState, keys: Sequence[str]) -> bool:
    """Return whether the verdict depends only on the replicas' copies, and not on the timing of the reads."""
    strategy, knobs = service.config.strategy, service.cluster.knobs
    if len(keys) < MIN_KEYS or not _is_built_in(strategy):
        return False
    # Equal sums may consist of different updates, which a read would repair.
    if knobs.get("read-repair") and service.workload.final_rounds > 1:
        return False
    # Without anti-entropy, what a quorum returns and repairs depends on which replicas respond first.
    return "read-repair" not in knobs or bool(knobs["anti-entropy-every"])


class KnownAnswers:
    """Chooses the keys to read in each round, and fills in the answers for the others."""

    def __init__(self, service: ServiceState, keys: Sequence[str]) -> None:
        self._service = service
        self._nodes = list(service.cluster.copies)  # a fenced node is not read, but others may still fetch its copy
        spec, f = service.workload.sequential, service.workload.final
        self._parts = {key: spec.keys(f, key, None) for key in keys}
        self._probes = keys[:PROBE_KEYS]
        self._earlier: dict[str, EarlierRead] = {}
        self._copies: dict[str, KeyCopies] = {}
        self._copies_at = -1
        self._reads_locally = service.config.strategy.id in LOCAL_READERS
        # The reads themselves may overload a machine with a queue. That shows only if they are all made.
        self._may_overload = any(machine.queue is not None for machine in service.cluster.machines.values())

    def begin(self, *, read_all: bool) -> list[str]:
        """Start a round, and return the keys to read."""
        self._update_copies()
        read_all = read_all or self._may_overload
        return [key for key in self._parts if read_all or key in self._probes or not self._is_known(key)]

    def complete(self, read: FinalValues) -> FinalValues | None:
        """Return the answers for all keys, given those that were `read`; None if one of the others is in doubt."""
        before = self._copies
        self._update_copies()
        cluster = self._cluster_state(read)
        if cluster is None:
            self._earlier.clear()
            return read if len(read) == len(self._parts) else None
        answering = set(cluster.answering)
        if answering and all(answers.keys() == answering for answers in read.values()):
            self._may_overload = False
        finals: FinalValues = {}
        for key, copies in self._copies.items():
            is_stable = copies == before[key]
            if key in read:
                answers = read[key]
                self._earlier.pop(key, None)
                if is_stable and answers.keys() == answering and len(set(answers.values())) <= 1:
                    self._earlier[key] = EarlierRead(copies, cluster, answers)
            elif is_stable and (known := self._known_answers(key, cluster)) is not None:
                answers = known
            else:
                return None
            finals[key] = answers
        return finals

    def _is_known(self, key: str) -> bool:
        earlier = self._earlier.get(key)
        if self._reads_locally or (earlier is not None and earlier.copies == self._copies[key]):
            return True
        return self._is_shared(key)

    def _known_answers(self, key: str, cluster: ClusterState) -> dict[str, State] | None:
        earlier, copies = self._earlier.get(key), self._copies[key]
        if earlier is not None and (earlier.copies, earlier.cluster) == (copies, cluster):
            return earlier.answers
        if not (self._reads_locally or self._is_shared(key)):
            return None
        step, f, count = self._service.workload.sequential.step, self._service.workload.final, len(self._nodes)
        answers = {
            name: step(f, None, *copies[self._nodes.index(name) :: count])[1].value for name in cluster.answering
        }
        self._earlier[key] = EarlierRead(copies, cluster, answers)
        return answers

    def _is_shared(self, key: str) -> bool:
        copies, count = self._copies[key], len(self._nodes)
        return None not in copies and all(copies[index::count] == copies[::count] for index in range(1, count))

    def _cluster_state(self, read: FinalValues) -> ClusterState | None:
        """Return None if a node has answered only some of the probes."""
        answering, *others = {tuple(name for name in self._nodes if name in read[key]): None for key in self._probes}
        leading = tuple(name for name, status in self._service.statuses().items() if status.leads)
        read_modes = tuple(machine.reads for machine in self._service.cluster.machines.values())
        return None if others else ClusterState(answering, leading, read_modes)

    def _update_copies(self) -> None:
        now = self._service.timeline.now
        if self._copies_at == now:
            return
        nodes = (self._service.cluster.machines[name].node for name in self._nodes)
        readers = [node.copy_of if isinstance(node, Strategy) else _no_copy for node in nodes]
        self._copies = {
            key: tuple([copy_of(part) for part in parts for copy_of in readers]) for key, parts in self._parts.items()
        }
        self._copies_at = now


def _is_built_in(strategy: type[Strategy]) -> bool:
    """A subclass is not: it may answer from anything."""
    return strategy.id in BUILTIN_STRATEGIES and strategy.__module__.startswith("capgame.strategies.")


def _no_copy(_key: str) -> None:
    return None
