"""The workload on SimPy, in two versions: messages as timeouts with a callback, and a receiving process on each node.

Coordinators are processes in both, because nothing else in SimPy can wait for two Acks or a timeout.
"""

from __future__ import annotations

from collections.abc import Generator
from typing import Any

import simpy
from load import (
    DELAY_SPAN_US,
    MIN_DELAY_US,
    NODES,
    PAUSE_US,
    PEER_ACKS_NEEDED,
    SECOND_US,
    TIMEOUT_US,
    Ack,
    CountingTrace,
    EngineResult,
    Put,
    end_time_us,
    link_rngs,
    make_put,
)

from capgame.sim.requests import format_message

Process = Generator[simpy.Event, Any]


class PendingWrite:
    """A write in progress: the peers that have acknowledged it, and the event that wakes its coordinator."""

    __slots__ = ("acked_by", "number", "quorum_reached")

    def __init__(self, number: int, quorum_reached: simpy.Event) -> None:
        self.number, self.quorum_reached = number, quorum_reached
        self.acked_by: set[str] = set()


class Cluster:
    """Five nodes. A message is delivered by the callback of a timeout."""

    def __init__(self, writes: int) -> None:
        self.env = simpy.Environment()
        self.trace = CountingTrace()
        self.rngs = link_rngs()
        self.stores: dict[str, dict[str, Put]] = {name: {} for name in NODES}
        self.peers = {name: [peer for peer in NODES if peer != name] for name in NODES}
        self.started = self.writes = 0
        self.env.process(self.hash_every_second())
        for name in NODES:
            self.env.process(self.write(name, writes))

    def hash_every_second(self) -> Process:
        while True:
            yield self.env.timeout(SECOND_US)
            self.trace.second(0)

    def write(self, name: str, writes: int) -> Process:
        env = self.env
        for index in range(writes):
            self.started += 1
            pending, put = PendingWrite(self.started, env.event()), make_put(index)
            self.store(name, put)
            text = format_message(put)
            for peer in self.peers[name]:
                self.send(name, peer, pending, put, text)
            yield pending.quorum_reached | env.timeout(TIMEOUT_US)
            self.writes += 1
            yield env.timeout(PAUSE_US)

    def send(self, source: str, target: str, pending: PendingWrite, body: Put | Ack, text: str) -> None:
        self.trace.lines.append(f"{self.env.now} {source}>{target} {pending.number} {text}")
        delay = MIN_DELAY_US + int(self.rngs[source, target]() * DELAY_SPAN_US)
        timeout = self.env.timeout(delay, (source, target, pending, body))
        timeout.callbacks.append(self.arrive)

    def arrive(self, timeout: simpy.Event) -> None:
        self.receive(*timeout.value)

    def receive(self, source: str, target: str, pending: PendingWrite, body: Put | Ack) -> None:
        if type(body) is Put:
            ack = self.store(target, body)
            self.send(target, source, pending, ack, format_message(ack))
        elif source not in pending.acked_by:
            pending.acked_by.add(source)
            if len(pending.acked_by) == PEER_ACKS_NEEDED:
                pending.quorum_reached.succeed()

    def store(self, name: str, put: Put) -> Ack:
        stored = self.stores[name].get(put.key)
        if stored is None or put.version > stored.version:
            self.stores[name][put.key] = put
        return Ack(put.version)


class MailboxCluster(Cluster):
    """Five nodes, each a process that receives messages from its own Store."""

    def __init__(self, writes: int) -> None:
        super().__init__(writes)
        self.mailboxes = {name: simpy.Store(self.env) for name in NODES}
        for name in NODES:
            self.env.process(self.serve(name))

    def serve(self, name: str) -> Process:
        mailbox = self.mailboxes[name]
        while True:
            message = yield mailbox.get()
            self.receive(*message)

    def arrive(self, timeout: simpy.Event) -> None:
        self.mailboxes[timeout.value[1]].put(timeout.value)


def callbacks(writes: int) -> EngineResult:
    """Run the workload with a timeout and a callback for each message."""
    return _run_workload(Cluster(writes), writes)


def processes(writes: int) -> EngineResult:
    """Run the workload with a receiving process on each node."""
    return _run_workload(MailboxCluster(writes), writes)


def _run_workload(cluster: Cluster, writes: int) -> EngineResult:
    cluster.env.run(until=end_time_us(writes))
    cluster.trace.second(0)
    return EngineResult(cluster.trace, cluster.writes)
