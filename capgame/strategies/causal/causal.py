"""A node of a causal region: what it declares, the parts that it is made of, and what it shows."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any, ClassVar

from capgame.sim.cluster import Cluster, Geography
from capgame.sim.machine import SYNC_US, Machine
from capgame.sim.node import Weights
from capgame.strategies.causal.knobs import DEPENDENCY_WAIT, GET_TRANSACTIONS, KNOBS
from capgame.strategies.causal.messages import Put, Shown, Shows, Time, WhatTime
from capgame.strategies.causal.sessions import Sessions
from capgame.strategies.causal.store import Clocks, DependencyChecks, Placement, Replication, StorageServer, Store
from capgame.strategies.gossip.gossiper import PROBES, GossipStrategy
from capgame.strategies.gossip.log import DeltaLog, Heard
from capgame.strategies.knob import Sin
from capgame.strategies.strategy import GoodDay, Scenario, Snapshot, between_us
from capgame.values.sequential import Feed, Lock, Register, Sequential, State
from capgame.words import later, say


class Causal(GossipStrategy):
    id = "causal"
    title = "Causal+"
    paper = "Lloyd, Freedman, Kaminsky & Andersen 2011 (COPS); Kulkarni et al. 2014"
    promises = later("strategies.causal-promises")
    fails = later("strategies.causal-fails")
    sin = Sin.WRONG
    epoch_letter = "v"
    leaderless = True
    everywhere = True
    verbs = ("repair",)
    scenarios = (Scenario({"dependency-wait": "300ms"}, ("cut",), ("route",)),)
    flights: ClassVar[Mapping[type, str]] = {Heard: "ack", Shows: "ack", Shown: "ack", WhatTime: "ack", Time: "ack"}
    weights: ClassVar[Weights] = {Put: lambda _: 1}
    void: ClassVar[tuple[str, ...]] = ("lose-sync", "replace", "wipe")
    probes: ClassVar[Mapping[str, str]] = {
        "held-back": later("strategies.causal-probe-waited"),
        "second-round": later("strategies.causal-probe-second-round"),
        "session-refused": later("strategies.causal-probe-in-vain"),
        "concurrent-write-dropped": later("strategies.causal-probe-replaced"),
        "clock-refused": later("strategies.causal-probe-clock"),
        **PROBES,
    }
    knobs = KNOBS
    gossip: Replication

    def __init__(self, machine: Machine, cluster: Cluster, boot: int) -> None:
        super().__init__(machine, cluster, boot)
        self.placement = Placement(self)
        self.clocks = self.hold(Clocks(self))
        self.store = Store(self)
        self.log = DeltaLog(self, self.store)
        self.server = self.hold(StorageServer(self, self.store, self.log, self.clocks))
        self.checks = self.hold(DependencyChecks(self, self.placement, self.store))
        self.gossip = self.hold(Replication(self, self.log, self.clocks, self.checks))
        self.sessions = self.hold(Sessions(self, self.placement, self.server, self.checks))

    async def main(self) -> None:
        self.gossip.resume()
        self.spawn(self.clocks.compare)
        await super().main()

    def copy_of(self, key: str) -> State:
        return self.store.stored(key).value

    # ── for humans

    def view(self) -> Snapshot:
        clock = say("strategies.causal-clock-ahead") if self.clocks.own_is_wrong else ""
        pending = len(self.gossip.pending)
        waiting = say("strategies.causal-pending", count=pending) if pending else ""
        return Snapshot(
            role="owner",
            leads=False,
            epoch=len(self.log),
            newest=self.store.versions,
            own_count=True,
            notes=tuple(filter(None, (say("strategies.causal-owns", region=self.placement.region), waiting, clock))),
        )

    @classmethod
    def operate(cls, cluster: Cluster, verb: str, args: tuple[str, ...], epoch: int) -> str | None:
        return cls.repair(cluster, *args)

    # ── before any run

    @classmethod
    def model(cls, knobs: Mapping[str, Any]) -> str:
        return "causal" if DEPENDENCY_WAIT.of(knobs) else "eventual"

    @classmethod
    def refuses(cls, sequential: Sequential) -> str:
        return say("strategies.causal-no-lock") if isinstance(sequential, Lock) else ""

    @classmethod
    def claim(cls, knobs: Mapping[str, Any], sequential: Sequential) -> str:
        # Of concurrent updates the later one stays: of registers that is promised, and it is no way to count.
        if not isinstance(sequential, Register | Feed):
            return "convergent"
        together = isinstance(sequential, Feed) and DEPENDENCY_WAIT.of(knobs) and GET_TRANSACTIONS.of(knobs)
        return "transactional-causal" if together else cls.model(knobs)

    @classmethod
    def needs(cls, knobs: Mapping[str, Any], nodes: int) -> int:
        return nodes  # an owner that is down takes its keys along

    @classmethod
    def asked(cls, geography: Geography, knobs: Mapping[str, Any], node: str, f: str) -> GoodDay:
        home = [other for other, region in geography.nodes.items() if region == geography.nodes[node]]
        ways = [between_us(geography, node, owner) for owner in home]  # its owner is one of them
        return GoodDay(0, sum(ways) // len(ways) + (SYNC_US if f == "write" else 0))
