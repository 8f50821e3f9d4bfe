"""Primary-backup: replication modes, reads, restarts and retries."""

from __future__ import annotations

import pytest

from capgame.i18n import tr
from capgame.sim.requests import Ok, Refused, Unsure
from tests.support.harness import MS, Lab, S

BATCH_AND_MORE = 150


def lab(**knobs: str) -> Lab:
    """n1 and n2 in us, 2 ms apart; n3 in eu, 80 ms away. n1 is primary."""
    made = Lab("primary-backup", **knobs)
    made.advance(1 * S)
    return made


# ── when is a write acknowledged?


def test_async_acknowledges_before_any_backup_has_it() -> None:
    """The answer takes the client's round trip and the primary's disk, and no more."""
    cluster = lab()
    asked = cluster.write("n1", 7)
    cluster.advance(5 * MS)
    assert asked.reply == Ok(7, "n1")
    assert cluster.settled() == {"n1": 7, "n2": 7, "n3": 0}


def test_async_failover_loses_exactly_what_was_not_shipped() -> None:
    cluster = lab()
    kept = [cluster.write("n1", value, key=f"f{value}") for value in (1, 2, 3)]
    cluster.advance(1 * S)
    cluster.cut("n1", "n2 n3")
    lost = [cluster.write("n1", value, key=f"f{value}") for value in (4, 5)]
    cluster.advance(1 * S)
    assert cluster.operate("promote", "n2") is None
    cluster.advance(1 * S)
    cluster.heal("n1", "n2 n3")
    cluster.advance(1 * S)
    assert all(isinstance(asked.reply, Ok) for asked in kept + lost)
    assert [cluster.settled(f"f{value}")["n1"] for value in (1, 2, 3, 4, 5)] == [1, 2, 3, 0, 0]


def test_semi_sync_waits_for_the_nearest_backup() -> None:
    """One backup's disk is enough, so a cut to the others does not matter."""
    cluster = lab(replication="semi-sync")
    cluster.cut("n3", "n1 n2")
    asked = cluster.write("n1", 7)
    cluster.advance(3 * MS)
    assert asked.reply is None
    cluster.advance(5 * MS)
    assert asked.reply == Ok(7, "n1")
    assert cluster.settled()["n2"] == 7


def test_semi_sync_waits_for_the_configured_number_of_acks() -> None:
    """A number above that of the backups means all of them."""
    for acks in ("2", "9"):
        cluster = lab(replication="semi-sync", acks=acks)
        asked = cluster.write("n1", 7)
        cluster.advance(50 * MS)
        assert asked.reply is None
        cluster.advance(50 * MS)
        assert asked.reply == Ok(7, "n1")


def test_sync_waits_for_every_backup() -> None:
    cluster = lab(replication="sync")
    asked = cluster.write("n1", 7)
    cluster.advance(70 * MS)
    assert asked.reply is None
    cluster.advance(30 * MS)
    assert asked.reply == Ok(7, "n1")
    assert cluster.settled() == {"n1": 7, "n2": 7, "n3": 7}


def test_sync_blocks_writes_until_a_crashed_backup_returns() -> None:
    """The write stays invisible to reads meanwhile."""
    cluster = lab(replication="sync")
    cluster.crash("n2")
    asked = cluster.write("n1", 7)
    cluster.advance(5 * S)
    seen = cluster.read("n1")
    cluster.advance(5 * MS)
    assert (asked.reply, seen.reply) == (None, Ok(0, "n1"))
    cluster.boot("n2")
    cluster.advance(1 * S)
    assert asked.reply == Ok(7, "n1")


def test_switching_to_async_releases_blocked_writes() -> None:
    cluster = lab(replication="sync")
    cluster.crash("n2")
    asked = cluster.write("n1", 7)
    cluster.advance(1 * S)
    cluster.tune("replication", "async")
    cluster.advance(1 * S)
    assert asked.reply == Ok(7, "n1")


def test_the_primary_keeps_its_role_after_a_power_loss_at_time_zero() -> None:
    lab = Lab("primary-backup")
    lab.crash("n1", "lose")
    lab.advance(1 * S)
    lab.boot("n1")
    asked = lab.write("n2", 7)
    lab.advance(1 * S)
    assert asked.reply == Ok(7, "n1")


def test_an_acknowledged_write_survives_a_power_loss_on_the_primary() -> None:
    """The role is on disk too, so n1 restarts as the primary."""
    cluster = lab()
    asked = cluster.write("n1", 7)
    cluster.advance(5 * MS)
    assert asked.reply == Ok(7, "n1")
    cluster.crash("n1", "lose")
    cluster.boot("n1")
    cluster.advance(1 * S)
    assert cluster.settled() == {"n1": 7, "n2": 7, "n3": 7}
    assert cluster.roles()["n1"] == "primary 1"


# ── who answers?


def test_a_backup_forwards_writes_and_reports_a_timeout_as_indeterminate() -> None:
    cluster = lab()
    asked = cluster.write("n3", 7)
    cluster.advance(1 * S)
    assert asked.reply == Ok(7, "n1")
    cluster.cut("n3", "n1 n2")
    asked = cluster.write("n3", 8)
    cluster.advance(1 * S)
    assert asked.reply == Unsure("n1 has not answered in time")


def test_a_forwarded_request_is_not_forwarded_again() -> None:
    """n3 still takes n1 for the primary, but n1 has been deposed."""
    cluster = lab()
    cluster.cut("n3", "n2")
    cluster.pause("n1")
    cluster.operate("promote", "n2")
    cluster.advance(1 * S)
    cluster.resume("n1")
    asked = cluster.write("n3", 7)
    cluster.advance(1 * S)
    assert asked.reply == Refused("n1 is not the primary")


def test_nearest_reads_go_stale_during_a_cut() -> None:
    """With `reads: primary`, the same read times out instead."""
    stale, silent = lab(reads="nearest"), lab(reads="primary")
    for cluster in (stale, silent):
        cluster.write("n1", 1)
        cluster.advance(1 * S)
        cluster.cut("n3", "n1 n2")
        cluster.write("n1", 2)
        cluster.advance(1 * S)
    here, there = stale.read("n3"), silent.read("n3")
    stale.advance(5 * MS)
    silent.advance(1 * S)
    assert here.reply == Ok(1, "n3")
    assert there.reply == Unsure("n1 has not answered in time")


# ── coming back


@pytest.mark.parametrize("fate", ["keep", "lose", "wipe"])
def test_a_restarted_backup_catches_up(fate: str) -> None:
    """It has missed more entries than fit into one message."""
    cluster = lab()
    for value in range(1, BATCH_AND_MORE):
        if value == 50:
            cluster.crash("n2", fate)
        cluster.write("n1", value, key=f"k{value % 8}")
        cluster.advance(10 * MS)
    cluster.boot("n2")
    cluster.advance(1 * S)
    assert [cluster.settled(f"k{key}")["n2"] for key in range(8)] == [
        cluster.settled(f"k{key}")["n1"] for key in range(8)
    ]


def test_an_acknowledgement_from_a_since_wiped_backup_does_not_count() -> None:
    """n2 had the write, is wiped, reports its empty log and crashes again."""
    cluster = Lab("primary-backup", replication="sync", jitter_ppm=0)
    cluster.cut("n3", "n1 n2")
    cluster.advance(950 * MS)
    asked = cluster.write("n1", 7)
    cluster.advance(40 * MS)
    cluster.crash("n2", "wipe")
    cluster.boot("n2")
    cluster.advance(12_500)  # a beat at 1 s, 1 ms each way, and not the third
    cluster.crash("n2")
    cluster.heal("n3", "n1 n2")
    cluster.advance(1 * S)
    assert cluster.settled() == {"n1": 0, "n3": 7}
    assert asked.reply is None
    cluster.boot("n2")
    cluster.advance(1 * S)
    assert asked.reply == Ok(7, "n1")


def test_a_primary_that_crashes_at_time_zero_restarts_as_primary() -> None:
    """Otherwise the cluster would have no primary for the rest of the run."""
    cluster = Lab("primary-backup")
    cluster.crash("n1")
    cluster.boot("n1")
    cluster.advance(1 * S)
    asked = cluster.write("n2", 7)
    cluster.advance(1 * S)
    assert asked.reply == Ok(7, "n1")


def test_a_wiped_primary_restarts_as_a_backup() -> None:
    """There is no primary until one is promoted."""
    cluster = lab()
    cluster.write("n1", 7)
    cluster.advance(1 * S)
    cluster.crash("n1", "wipe")
    cluster.boot("n1")
    cluster.advance(1 * S)
    assert cluster.roles() == {"n1": "backup 0", "n2": "backup 1", "n3": "backup 1"}
    asked = cluster.write("n1", 8)
    cluster.advance(1 * S)
    assert asked.reply == Refused("n1 knows no primary")
    assert cluster.operate("promote", "n2") is None
    cluster.advance(1 * S)
    assert cluster.settled() == {"n1": 7, "n2": 7, "n3": 7}


def test_a_primary_replaced_while_down_rejoins_as_a_backup() -> None:
    """It discards the writes that only it had."""
    cluster = lab()
    cluster.cut("n1", "n2 n3")
    cluster.write("n1", 7)
    cluster.advance(1 * S)
    cluster.crash("n1")
    cluster.heal("n1", "n2 n3")
    cluster.operate("promote", "n3")
    cluster.write("n3", 8)
    cluster.advance(1 * S)
    cluster.boot("n1")
    cluster.advance(1 * S)
    assert cluster.roles() == {"n1": "backup 2", "n2": "backup 2", "n3": "primary 2"}
    assert cluster.settled() == {"n1": 8, "n2": 8, "n3": 8}


def test_long_diverged_logs_are_reconciled_within_a_second() -> None:
    cluster = lab()
    cluster.cut("n1", "n2 n3")
    cluster.operate("promote", "n2")
    cluster.advance(1 * S)
    for value in range(1, 401):
        cluster.write("n1", 2 * value)
        cluster.write("n2", 2 * value + 1)
        cluster.advance(10 * MS)
    assert cluster.node("n1").view().log_tail[-1] != cluster.node("n2").view().log_tail[-1]
    cluster.heal("n1", "n2 n3")
    cluster.advance(1 * S)
    assert cluster.settled() == {"n1": 801, "n2": 801, "n3": 801}
    tails = {cluster.node(name).view().log_tail for name in cluster.cluster.members}
    assert len(tails) == 1
    assert tr("strategies.pb-threw", thrown=400) in cluster.node("n1").view().notes


# ── retries


def test_a_retry_with_the_same_request_id_is_applied_once() -> None:
    """An old write that is sent again, here across a failover, does not undo a newer one."""
    cluster = lab()
    cluster.write("n1", 1, identity=11)
    cluster.advance(1 * S)
    cluster.write("n1", 2, identity=12)
    cluster.advance(1 * S)
    cluster.operate("promote", "n2")
    cluster.advance(1 * S)
    again = cluster.write("n3", 1, identity=11)
    cluster.advance(1 * S)
    assert again.reply == Ok(1, "n2")
    assert cluster.settled() == {"n1": 2, "n2": 2, "n3": 2}


def test_replicas_converge_despite_loss_duplication_and_reordering() -> None:
    cluster = lab(replication="semi-sync")
    cluster.disturb(loss_ppm=300_000, duplicate_ppm=300_000, reorder_ppm=500_000)
    asked = []
    for value in range(1, BATCH_AND_MORE):
        asked.append(cluster.write("n1", value, key=f"f{value}"))
        cluster.advance(20 * MS)
    cluster.advance(5 * S)
    assert all(isinstance(write.reply, Ok) for write in asked)
    assert all(set(cluster.settled(f"f{value}").values()) == {value} for value in range(1, BATCH_AND_MORE))
