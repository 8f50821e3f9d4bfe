"""Variants of the majority protocol, each with one safety rule removed."""

from __future__ import annotations

from typing import Any

from capgame.checkers.anomaly import AnomalyKind
from capgame.sim.cluster import Cluster
from capgame.sim.machine import Machine
from capgame.strategies.majority.messages import VersionedValue
from capgame.strategies.majority.recovery import WIPE_VECTOR_KEY
from capgame.strategies.majority.strategy import Majority
from capgame.values.vector import EMPTY_VECTOR
from capgame.values.version import Version
from tests.broken_variants.variant import Twin, crash, cut, link
from tests.support.fault_runs import FIVE, SECOND, Scenario, default_fault_mix


class CountsTwice(Majority):
    """Counts replies instead of nodes, so a duplicated reply counts twice."""

    def receive(self, envelope: tuple[str, int, Any]) -> None:
        source, call_id, body = envelope
        call = self._calls.get(-call_id)
        if call is not None and source in call.got:
            source = f"{source} again"
        super().receive((source, call_id, body))


class TrustsReplies(Majority):
    """Derives a write's version only from the replies, without rereading the local disk."""

    def next_version(self, key: str, newest: VersionedValue) -> Version:
        return newest.version.next(self.name)


class Forgets(Majority):
    """Boots with an empty disk every time, and does not recover from its peers."""

    def __init__(self, machine: Machine, cluster: Cluster, boot: int) -> None:
        machine.disk.crash("wipe")
        if boot > 1:
            machine.disk.preload(WIPE_VECTOR_KEY, EMPTY_VECTOR)
        super().__init__(machine, cluster, boot)


class AsksNobody(Majority):
    """Treats a wiped disk as a new one, and does not recover from its peers."""

    def __init__(self, machine: Machine, cluster: Cluster, boot: int) -> None:
        if WIPE_VECTOR_KEY not in machine.disk:
            machine.disk.preload(WIPE_VECTOR_KEY, EMPTY_VECTOR)
        super().__init__(machine, cluster, boot)


# Five nodes are needed for two nodes plus a duplicate to look like a majority, and for a write to be slow to reach one.
ONE_KEY = Scenario(regions=FIVE, keys=1, retry=0, milli=20_000, duration_us=6 * SECOND)
THREE_NODES = Scenario(retry=0, milli=30_000, duration_us=6 * SECOND)
BAD_LINKS = default_fault_mix(ONE_KEY, kinds=("link", "bad-road"))

TWINS = {
    "reads without write-back": Twin(
        Majority,
        AnomalyKind.NEW_OLD_INVERSION,
        ONE_KEY,
        (link(2, "n1 -> n3 n4 n5", 3, delay=0.2),),
        BAD_LINKS,
        {"write-back": "off"},
        original=Majority,
        sound={"write-back": "on"},
    ),
    "a duplicated reply counts twice": Twin(
        CountsTwice,
        AnomalyKind.STALE_READ,
        ONE_KEY,
        (link(2, "n1 <-> n2", 3, duplicate=0.9), link(2, "n1 -> n3 n4 n5", 3, delay=0.2)),
        BAD_LINKS,
    ),
    "a version from awaited replies only": Twin(
        TrustsReplies,
        AnomalyKind.NEW_OLD_INVERSION,
        THREE_NODES,
        (link(1, "n1 <-> n2 n3", 4, loss=0.4),),
        default_fault_mix(THREE_NODES),
    ),
    "a disk forgotten at restart": Twin(
        Forgets,
        AnomalyKind.STALE_READ,
        THREE_NODES,
        (crash(3, "n1 n2", 0.1),),
        default_fault_mix(THREE_NODES, kinds=("crash",)),
    ),
    # Only n1 and n2 have the writes made during the partition, and then n2 is wiped.
    "a wiped disk that nobody is asked about": Twin(
        AsksNobody, AnomalyKind.STALE_READ, THREE_NODES, (cut(2, "n3 | n1 n2", 2), crash(3.9, "n2", 0.1, "wipe"))
    ),
}
