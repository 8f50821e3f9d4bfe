"""Variants of the quorum store, each with one safety rule removed."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from capgame.checkers.anomaly import AnomalyKind
from capgame.sim.handlers import on
from capgame.strategies.quorum import Quorum
from capgame.strategies.quorum.messages import ReadRepair
from capgame.strategies.quorum.polls import ReplicaPoll
from capgame.values.sequential import State
from capgame.values.siblings import VersionSet
from tests.broken_variants.variant import Twin, cut, link
from tests.support.fault_runs import FIVE, SECOND, Scenario, default_fault_mix


class CalledLinearizable(Quorum):
    """Claims linearizability for any R and W."""

    @classmethod
    def model(cls, knobs: Mapping[str, Any]) -> str:
        return "linearizable" if knobs["r"] and knobs["w"] else ""


class DropsHints(Quorum):
    """Deletes a hint when it is sent instead of when it is acknowledged."""

    def __init__(self, *args: Any) -> None:
        super().__init__(*args)
        handoff, send_home = self.handoff, self.handoff.run_round

        def send_home_and_forget() -> None:
            send_home()
            for number in list(handoff.under_way):
                handoff.delivered(number)

        handoff.run_round = send_home_and_forget


class RepairsWithOlderValue(Quorum):
    """Read repair overwrites the other replicas with the first reply, even if that is older."""

    def __init__(self, *args: Any) -> None:
        super().__init__(*args)
        self.coordinator.repair_replicas = self.repair_backwards

    def repair_backwards(self, poll: ReplicaPoll) -> None:
        first = next(iter(poll.got.values()), None)
        for node, cell in poll.got.items():
            if first is not None and cell != first and node != self.name:
                self.send(node, ReadRepair(poll.body.key, first))

    @on(ReadRepair)
    def mend(self, source: str, mend: ReadRepair) -> None:
        self.store.write_cell(mend.key, mend.cell)
        self.store.disk.sync()


class CollectsAtOnce(Quorum):
    """Collects tombstones immediately, together with their contexts."""

    def __init__(self, *args: Any) -> None:
        super().__init__(*args)
        self.store.is_past_grace = self.store.is_tombstone


class ForgetsItsWrites(Quorum):
    """Derives a write's dot only from the replies, ignoring this node's own concurrent writes."""

    def __init__(self, *args: Any) -> None:
        super().__init__(*args)
        coordinator, next_cell = self.coordinator, self.coordinator.next_cell

        def next_from_replies_only(key: str, seen: VersionSet, state: State) -> VersionSet:
            coordinator.written.pop(key, None)
            return next_cell(key, seen, state)

        coordinator.next_cell = next_from_replies_only


REGISTERS = Scenario(retry=0, duration_us=8 * SECOND)
# Homes are cut off and keys are written once, so a hint is the only copy of its write.
HALL = Scenario(regions=FIVE, retry=0, milli=6_000, duration_us=8 * SECOND, keys=None, prefer=("n1", "n2", "n3"))
# Many carts and low latency, so that concurrent updates of one cart are rare.
CARTS = Scenario(
    near_us=1_000,
    far_us=4_000,
    milli=4_000,
    duration_us=10 * SECOND,
    retry=0,
    kind="cart",
    keys=None,
    shares=(("add", 400_000), ("remove", 400_000), ("view", 200_000)),
    parameters={"carts": 20},
    model="invariant",
)
# Two carts with concurrent adds and no removals.
RUSH = Scenario(
    duration_us=6 * SECOND,
    retry=0,
    kind="cart",
    keys=None,
    shares=(("add", 800_000), ("view", 200_000)),
    parameters={"carts": 2},
    model="invariant",
)
STRICT = {"sloppy": "off"}

TWINS = {
    "R + W <= N called linearizable": Twin(
        CalledLinearizable,
        AnomalyKind.STALE_READ,
        REGISTERS,
        (cut(3, "n3 | n1 n2", 3),),
        default_fault_mix(REGISTERS),
        {**STRICT, "r": "1", "w": "1"},
        sound={"r": "2", "w": "2"},
    ),
    "a hint dropped on hand-off": Twin(
        DropsHints,
        AnomalyKind.LOST_WRITE,
        HALL,
        (cut(3, "n1 n2 n3 | n4 n5", 2), link(5, "n4 n5 -> n1 n2 n3", 3, loss=0.8)),
        default_fault_mix(HALL, kinds=("cut", "isolate", "link")),
        {"r": "1", "w": "1", "handoff-every": "1s"},
        late=True,
    ),
    "read repair with an older value": Twin(
        RepairsWithOlderValue,
        AnomalyKind.STALE_READ,
        REGISTERS,
        (cut(3, "n3 | n1 n2", 1),),
        default_fault_mix(REGISTERS),
        STRICT,
    ),
    "a tombstone collected at once": Twin(
        CollectsAtOnce,
        AnomalyKind.RESURRECTED_ITEM,
        CARTS,
        (cut(3, "n3 | n1 n2", 3),),
        default_fault_mix(CARTS, kinds=("cut", "crash", "isolate")),
        STRICT,
    ),
    "a dot given twice": Twin(
        ForgetsItsWrites,
        AnomalyKind.LOST_ADD,
        RUSH,
        (link(2, "n1 <-> n2 n3", 2, delay=0.05),),
        default_fault_mix(RUSH),
        {**STRICT, "conflict": "siblings"},
    ),
}
