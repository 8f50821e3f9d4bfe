"""Primary-backup: when the monitor fails over, whom it promotes, and how it fences."""

from __future__ import annotations

import pytest

from capgame.i18n import tr
from capgame.sim.geography import MonitorConfig
from capgame.sim.live import LiveTimeline
from capgame.sim.monitor import console_monitor
from capgame.sim.requests import Ok, Refused
from capgame.sim.stepped import SteppedTimeline
from tests.support.harness import MS, Lab, S

COASTS = {"n1": "east", "n2": "east", "n3": "east", "n4": "west", "n5": "west"}
SITES = MonitorConfig(sites=("east", "west", "cloud"), quorum=2)
EAST, WEST = "n1 n2 n3 m:east c:east", "n4 n5 m:west c:west m:cloud"


def coasts(**knobs: str) -> Lab:
    """Return three replicas in the east and two in the west, 60 ms away, with monitors in both and in the cloud."""
    lab = Lab("primary-backup", nodes=COASTS, between_us=60 * MS, monitor=SITES, failover="auto", **knobs)
    lab.advance(1 * S)
    return lab


def primaries(lab: Lab) -> list[str]:
    return [name for name, role in lab.roles().items() if role.startswith("primary")]


# ── when it acts


def test_a_crashed_primary_is_replaced_after_the_detection_timeout() -> None:
    lab = coasts()
    lab.write("n1", 7)
    lab.advance(1 * S)
    lab.crash("n1")
    lab.advance(2_500 * MS)
    assert primaries(lab) == []
    lab.advance(1_500 * MS)
    assert primaries(lab) == ["n2"]
    assert lab.settled() == {"n2": 7, "n3": 7, "n4": 7, "n5": 7}
    assert lab.cluster.reached["failover-by-monitor"] == 1


def test_a_partition_shorter_than_the_detection_timeout_causes_no_failover() -> None:
    lab = coasts()
    lab.cut(EAST, WEST)
    lab.advance(2_500 * MS)
    lab.heal(EAST, WEST)
    lab.advance(5 * S)
    assert primaries(lab) == ["n1"]


@pytest.mark.parametrize("after_ms", [0, 70, 130, 210])
def test_stale_suspicions_cause_no_failover_after_a_heal(after_ms: int) -> None:
    """Each isolated site had suspected n1. Their outdated reports arrive together."""
    lab = coasts()
    lab.cut(EAST, "n4 n5 m:west c:west")
    lab.cut("m:cloud", "n1 n2 n3 n4 n5 m:east m:west")
    lab.advance(10 * S + after_ms * MS)
    lab.heal(EAST, "n4 n5 m:west c:west")
    lab.heal("m:cloud", "n1 n2 n3 n4 n5 m:east m:west")
    lab.advance(5 * S)
    assert primaries(lab) == ["n1"]


def test_a_restarted_node_reads_the_failover_region_from_its_disk() -> None:
    """n3 has seen no primary since it restarted, but must not allow one in the west."""
    west = {**COASTS, "n3": "west"}
    lab = Lab("primary-backup", nodes=west, failover="auto", failover_scope="region", fencing="off")
    lab.advance(1 * S)
    lab.crash("n3")
    lab.advance(500 * MS)
    lab.cut("n1 n2", "n3 n4 n5")
    lab.boot("n3")
    lab.advance(10 * S)
    assert primaries(lab) == ["n1"]


def test_manual_failover_mode_never_promotes() -> None:
    lab = coasts()
    lab.tune("failover", "manual")
    lab.crash("n1")
    lab.advance(10 * S)
    assert primaries(lab) == []


def test_one_suspecting_site_causes_no_failover() -> None:
    lab = coasts()
    lab.cut("m:cloud", "n1 n2 n3 n4 n5")
    lab.advance(10 * S)
    assert primaries(lab) == ["n1"]


def test_without_monitor_sites_the_replicas_monitor_each_other() -> None:
    """Of three nodes, two must suspect the primary. Of two, one is enough, which causes split brain."""
    three = Lab("primary-backup", failover="auto")
    three.advance(1 * S)
    three.cut("n1", "n2")
    three.advance(10 * S)
    assert primaries(three) == ["n1"]  # n3 sees it
    three.cut("n1", "n3")
    three.advance(5 * S)
    assert primaries(three) == ["n1", "n2"]
    two = Lab("primary-backup", nodes={"n1": "dc", "n2": "dc"}, failover="auto", recovery_block="2s")
    two.advance(1 * S)
    two.cut("n1", "n2")
    two.advance(4 * S)
    assert primaries(two) == ["n1", "n2"]
    assert two.cluster.reached["duel"] == 1


def test_no_second_failover_happens_within_the_recovery_block() -> None:
    lab = coasts()
    lab.crash("n1")
    lab.advance(5 * S)
    lab.crash("n2")
    lab.advance(14 * S)
    assert primaries(lab) == []
    lab.advance(6 * S)
    assert primaries(lab) == ["n3"]


def test_a_restarted_monitor_waits_a_full_detection_timeout() -> None:
    lab = Lab("primary-backup", nodes={"n1": "dc", "n2": "dc"}, failover="auto")
    lab.crash("n2")
    lab.advance(10 * S)
    lab.cut("n1", "n2")
    lab.boot("n2")
    lab.advance(2 * S)
    assert primaries(lab) == ["n1"]
    lab.advance(2 * S)
    assert primaries(lab) == ["n1", "n2"]


# ── whom it promotes


def test_the_most_caught_up_copy_is_promoted() -> None:
    """n3 lags less than n2 here."""
    lab = Lab(
        "primary-backup",
        monitor=MonitorConfig(sites=("cloud",)),
        failover="auto",
        lag_us={"n2": 2 * S, "n3": 500 * MS},
    )
    for value in range(1, 31):
        lab.write("n1", value)
        lab.advance(100 * MS)
    lab.crash("n1")
    lab.advance(5 * S)
    assert primaries(lab) == ["n3"]


def test_failover_scope_limits_which_nodes_are_promoted() -> None:
    found = {}
    for scope in ("anywhere", "region", "off"):
        lab = coasts(failover_scope=scope)
        lab.cut(EAST, WEST)
        lab.advance(6 * S)
        found[scope] = primaries(lab)
    assert found == {"anywhere": ["n1", "n4"], "region": ["n1"], "off": ["n1"]}
    lab = coasts(failover_scope="region")
    lab.crash("n1")
    lab.advance(5 * S)
    assert primaries(lab) == ["n2"]


# ── what it ends first


def test_the_monitor_fences_a_reachable_old_primary() -> None:
    """Two of three sites are cut off from n1, but the acting one is not."""
    serving = {}
    for fencing in ("try", "off"):
        lab = Lab("primary-backup", monitor=MonitorConfig(("a", "b", "c")), failover="auto", fencing=fencing)
        lab.cut("m:b m:c n2 n3", "n1")
        lab.advance(5 * S)
        serving[fencing] = primaries(lab)
    assert serving == {"try": ["n2"], "off": ["n1", "n2"]}


def test_best_effort_fencing_leaves_an_unreachable_primary_running() -> None:
    lab = coasts()
    lab.cut("n1", "m:east m:west m:cloud n2 n3 n4 n5")
    lab.advance(5 * S)
    assert primaries(lab) == ["n1", "n2"]
    assert lab.cluster.reached["duel"] == 1


def test_mandatory_fencing_blocks_failover_while_the_old_primary_can_still_commit() -> None:
    """With one ack among five replicas, four must leave the old epoch, and only two are reachable."""
    lab = coasts(replication="semi-sync", fencing="must")
    lab.cut(EAST, WEST)
    lab.advance(10 * S)
    assert primaries(lab) == ["n1"]
    asked = lab.write("n1", 7)
    lab.advance(1 * S)
    assert asked.reply == Ok(7, "n1")
    lab.heal(EAST, WEST)
    lab.crash("n1")
    lab.advance(6 * S)
    assert primaries(lab) == ["n2"]


def test_replicas_that_left_an_epoch_reject_its_writes() -> None:
    """When n1 is reachable again, its write is discarded and it steps down."""
    lab = Lab(
        "primary-backup",
        nodes={"n1": "dc", "n2": "dc", "n3": "dc"},
        monitor=MonitorConfig(("cloud",)),
        failover="auto",
        replication="semi-sync",
        fencing="must",
        reads="confirmed",
    )
    lab.advance(1 * S)
    lab.cut("n1", "n2 n3 m:cloud")
    asked, seen = lab.write("n1", 7), lab.read("n1")
    lab.advance(5 * S)
    later = lab.read("n1")
    assert primaries(lab) == ["n1", "n2"]
    lab.heal("n1", "n2 n3 m:cloud")
    lab.advance(2 * S)
    assert primaries(lab) == ["n2"]
    assert not isinstance(asked.reply, Ok)
    assert not isinstance(seen.reply, Ok)  # nobody could confirm it
    assert not isinstance(later.reply, Ok)
    assert lab.settled() == {"n1": 0, "n2": 0, "n3": 0}


def test_confirmed_reads_are_answered_while_backups_answer() -> None:
    lab = coasts(replication="semi-sync", reads="confirmed")
    lab.write("n1", 7)
    lab.advance(1 * S)
    seen = lab.read("n4")
    lab.advance(1 * S)
    assert seen.reply == Ok(7, "n1")


# ── what it sees


def test_each_monitor_site_keeps_its_last_sighting_of_a_node() -> None:
    """The console's monitor is in the cloud, which is cut off from n1 only."""
    lab = Lab("primary-backup", monitor=MonitorConfig(sites=("us", "cloud"), at="cloud"))
    lab.advance(2 * S)
    lab.cut("m:cloud", "n1")
    lab.advance(5 * S)
    eyes = console_monitor(lab.cluster)
    assert eyes is not None
    assert eyes.node.name == "m:cloud"
    old, new = eyes.sightings["n1"], eyes.sightings["n2"]
    assert (old.vitals.role, old.vitals.leads, old.vitals.epoch) == ("primary", True, 1)
    assert old.at <= 2 * S < 6_500 * MS < new.at
    assert not eyes.in_sight("n1")
    assert not eyes.missing("n1")  # the other site sees it
    other = console_monitor(lab.cluster, "us")
    assert other is not None
    assert other.in_sight("n1")


@pytest.mark.parametrize("fate", ["keep", "wipe"])
def test_stepped_and_live_kernels_give_equal_digests(fate: str) -> None:
    digests = set()
    for kernel in (SteppedTimeline, LiveTimeline):
        lab = Lab(
            "primary-backup",
            nodes={"n1": "us", "n2": "us", "n3": "eu", "w": "eu"},
            witnesses=("w",),
            monitor=MonitorConfig(sites=("us", "eu", "cloud")),
            lag_us={"n3": 300 * MS},
            kernel=kernel,
            replication="semi-sync",
            failover="auto",
            fallback="witness",
            witness_vote="on",
        )
        for number in range(1, 60):
            lab.later(number * 200 * MS, lab.write, "n1" if number % 2 else "n3", number)
        lab.later(3 * S, lab.cut, "n1", "n2 n3")
        lab.later(6 * S, lab.heal, "n1", "n2 n3")
        lab.later(8 * S, lab.crash, "n1", fate)
        lab.later(14 * S, lab.boot, "n1")
        lab.play(18 * S)
        digests.add(lab.timeline.trace.digest)
        assert lab.cluster.reached["witness-decided"] > 0
        assert primaries(lab) == ["n2"]
    assert len(digests) == 1


def test_a_witness_serves_nothing() -> None:
    lab = Lab("primary-backup", nodes={"n1": "dc", "n2": "dc", "w": "dc"}, witnesses=("w",))
    asked, written = lab.read("w"), lab.write("w", 7)
    lab.advance(1 * S)
    assert asked.reply == written.reply == Refused(tr("reasons.witness", node="w"))
    assert lab.cluster.machines["w"].disk.log("log").slice(0, 10) == ()
    assert lab.operate("promote", "w") == tr("reasons.witness", node="w")
