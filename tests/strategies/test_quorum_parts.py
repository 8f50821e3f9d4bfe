"""Unit tests of a quorum node's components."""

from __future__ import annotations

from typing import Any

from capgame.strategies.quorum.detector import HEARTBEAT_US, QuorumFailureDetector
from capgame.strategies.strategy import Strategy
from capgame.values.siblings import EMPTY_VERSION_SET, VersionSet, write_version
from capgame.values.vector import EMPTY_VECTOR
from tests.support.harness import Lab, S

FIVE = dict.fromkeys(("n1", "n2", "n3", "n4", "n5"), "us")


class Watcher(Strategy):
    """A node with only a failure detector."""

    def __init__(self, *made: Any) -> None:
        super().__init__(*made)
        self.detector = self.hold(QuorumFailureDetector(self))

    async def main(self) -> None:
        while True:
            self.detector.send_heartbeats(hints=0)
            await self.sleep(HEARTBEAT_US)


def node(**knobs: str) -> Any:
    """Return one of five nodes, of which the first three replicate every key."""
    return Lab("quorum", nodes=FIVE, prefer=("n1", "n2", "n3"), **knobs).node("n1")


def written(actor: str, at: int, value: int, base: VersionSet = EMPTY_VERSION_SET) -> VersionSet:
    """Return a version written without any causal context."""
    return write_version(base, EMPTY_VECTOR, actor, at, value, by_clock=False)


def test_a_one_way_link_failure_marks_the_peer_as_down() -> None:
    """n1 hears n2, but n2's heartbeats don't list n1."""
    lab = Lab(Watcher)
    lab.cluster.network.cut([("n1", "n2")])
    lab.advance(2 * S)
    assert lab.node("n1").detector.last_healthy == ("n1", "n3")
    lab.cluster.network.heal([("n1", "n2")])
    lab.advance(1 * S)
    assert lab.node("n1").detector.last_healthy == ("n1", "n2", "n3")
    assert lab.node("n1").detector.changes == 2


def test_fallback_nodes_replace_replicas_in_preference_list_order() -> None:
    placement = node().placement
    assert placement.targets("k0") == {"n1": "", "n2": "", "n3": ""}
    placement.detector.last_healthy = ("n1", "n4", "n5")
    assert placement.targets("k0") == {"n1": "", "n4": "n2", "n5": "n3"}
    placement.detector.last_healthy = ("n1", "n5")
    assert placement.targets("k0") == {"n1": "", "n3": "", "n5": "n2"}


def test_the_store_keeps_concurrent_siblings_or_the_latest_by_clock() -> None:
    early, late = written("n2.1", 1, 7), written("n3.1", 2, 8)
    for conflict, values in (("siblings", [8, 7]), ("lww", [8])):
        store = node(conflict=conflict).store
        assert [store.learn("k0", cell) for cell in (late, early, late)] == [True, conflict == "siblings", False]
        assert [version.value for version in store.cell("k0").versions] == values


def test_an_expired_tombstone_reads_as_empty() -> None:
    keeper = node(grace="1s")
    keeper.store.learn("k0", written("n2.1", keeper.wall, 0))
    assert keeper.store.cell("k0").versions
    keeper.cluster.machines["n1"].clock.jump(1 * S)
    assert keeper.store.cell("k0") == EMPTY_VERSION_SET


def test_a_hint_updated_during_handoff_is_sent_again() -> None:
    """The acknowledgement covers only what was sent."""
    handoff = node().handoff
    handoff.keep("k0", written("n4.1", 1, 7), "n2")
    handoff.hand_off()
    (number,) = handoff.under_way
    handoff.keep("k0", written("n5.1", 2, 8), "n2")
    assert handoff.delivered(number)
    assert list(handoff.hints) == [("n2", "k0")]
    handoff.hand_off()
    (number,) = handoff.under_way
    assert handoff.delivered(number)
    assert not handoff.hints
    assert not handoff.delivered(number)
