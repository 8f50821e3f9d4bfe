"""Primary-backup: property tests of durability, and the golden transcript of a failover."""

from __future__ import annotations

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from capgame.errors import BadInput
from capgame.sim.live import LiveTimeline
from capgame.sim.requests import Ok
from capgame.sim.stepped import SteppedTimeline
from tests.support.golden import check_golden
from tests.support.harness import GOLDEN, MS, Lab, S

NODES = ("n1", "n2", "n3")
Event = st.tuples(
    st.sampled_from(["write", "write", "cut", "crash", "lose", "pause", "promote"]),
    st.sampled_from(NODES),
    st.integers(1, 300),
)


def inflict(cluster: Lab, event: str, node: str) -> None:
    """Toggle a fault on a node, or promote it."""
    machine = cluster.cluster.machines[node]
    others = " ".join(name for name in NODES if name != node)
    if event == "cut":
        alone = cluster.cluster.network.links[node, others.split()[0]].down
        (cluster.heal if alone else cluster.cut)(node, others)
    elif event == "pause" and machine.node is not None:
        (cluster.resume if machine.paused else cluster.pause)(node)
    elif event in ("crash", "lose"):
        if machine.node is None:
            cluster.boot(node)
        else:
            cluster.crash(node, "lose" if event == "lose" else "keep")
    elif event == "promote":
        cluster.operate("promote", node)


def calm(cluster: Lab) -> None:
    """End all faults and let the cluster settle."""
    for link in cluster.cluster.network.links.values():
        link.down = 0
    for name, machine in cluster.cluster.machines.items():
        cluster.resume(name)
        if machine.node is None:
            cluster.boot(name)
    cluster.advance(5 * S)


def nothing_is_lost(cluster: Lab, events: list[tuple[str, str, int]], spared: str = "") -> None:
    asked = []
    for number, (event, node, wait_ms) in enumerate(events, 1):
        if event == "write":
            asked.append(cluster.write(node, number, key=f"f{number}"))
        elif event != spared:
            inflict(cluster, event, node)
        cluster.advance(wait_ms * MS)
    calm(cluster)
    for write in asked:
        kept = cluster.settled(write.request.key)
        assert len(set(kept.values())) == 1
        assert not isinstance(write.reply, Ok) or kept["n1"] == write.reply.value


@settings(max_examples=40, deadline=None)
@given(st.lists(Event, max_size=40), st.integers(0, 31))
def test_sync_loses_no_acknowledged_write_under_any_promotion(events: list[tuple[str, str, int]], seed: int) -> None:
    """Even without fencing: every replica has the write, so every primary does."""
    cluster = Lab("primary-backup", replication="sync", seed=str(seed))
    nothing_is_lost(cluster, events)


@settings(max_examples=40, deadline=None)
@given(st.lists(Event, max_size=40), st.integers(0, 31), st.sampled_from(["async", "semi-sync"]))
@pytest.mark.slow
def test_without_failover_no_acknowledged_write_is_lost(
    events: list[tuple[str, str, int]], seed: int, replication: str
) -> None:
    """Even async replication keeps them, as long as no disk is wiped."""
    cluster = Lab("primary-backup", replication=replication, seed=str(seed))
    nothing_is_lost(cluster, events, spared="promote")


# ── the whole story


def failover(cluster: Lab) -> None:
    """Run a partition, an unfenced failover, a heal and a restart."""
    beats: list[tuple[int, object, tuple[object, ...]]] = [
        (1 * S, cluster.write, ("n1", 1)),
        (2 * S, cluster.cut, ("n1", "n2 n3")),
        (2_500 * MS, cluster.write, ("n1", 2)),
        (3 * S, cluster.write, ("n3", 3)),
        (4 * S, cluster.operate, ("promote", "n2")),
        (5 * S, cluster.write, ("n1", 4)),
        (5_200 * MS, cluster.write, ("n3", 5)),
        (6 * S, cluster.read, ("n1",)),
        (6_200 * MS, cluster.read, ("n3",)),
        (7 * S, cluster.heal, ("n1", "n2 n3")),
        (8 * S, cluster.read, ("n1",)),
        (8_500 * MS, cluster.crash, ("n2", "lose")),
        (8_600 * MS, cluster.write, ("n1", 6)),
        (9 * S, cluster.boot, ("n2",)),
        (10 * S, cluster.read, ("n3",)),
    ]
    for at, verb, arguments in beats:
        cluster.later(at, verb, *arguments)  # type: ignore[arg-type]  # verbs of several signatures, as written
    cluster.play(11 * S)


def test_stepped_and_live_kernels_give_equal_digests() -> None:
    runs = [Lab("primary-backup", kernel=kernel) for kernel in (SteppedTimeline, LiveTimeline)]
    for cluster in runs:
        failover(cluster)
    assert runs[0].timeline.trace.digest == runs[1].timeline.trace.digest
    assert runs[0].settled() == runs[1].settled() == {"n1": 5, "n2": 5, "n3": 5}


def test_failover_transcript_matches_the_golden_file() -> None:
    cluster = Lab("primary-backup", jitter_ppm=0)
    failover(cluster)
    golden = GOLDEN / "primary-backup-failover.txt"
    check_golden(golden, cluster.transcript())


def test_an_invalid_knob_value_lists_the_choices() -> None:
    with pytest.raises(BadInput, match="async, semi-sync, sync"):
        Lab("primary-backup", replication="maybe")
