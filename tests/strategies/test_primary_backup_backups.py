"""Primary-backup: replication lag, catching up, fallback to async, `force` and `reconcile`."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace

from capgame.i18n import tr
from capgame.sim.capacity import Capacity
from capgame.sim.requests import Ok, Unsure
from capgame.values.sequential import Bank, Cart, Register, SequentialSpec, Tickets
from tests.strategies.missing_writes import count_missing_writes
from tests.support.harness import MS, Lab, S

DC = {"n1": "dc", "n2": "dc", "n3": "dc"}
PAIR = {"n1": "dc", "n2": "dc", "w": "dc"}


def write_for(lab: Lab, seconds: int) -> None:
    """Send ten writes a second, each to its own key."""
    start = lab.timeline.now // (100 * MS)
    for number in range(start + 1, start + 1 + 10 * seconds):
        lab.write("n1", number, key=f"f{number}")
        lab.advance(100 * MS)


def write_count(lab: Lab, node: str) -> int:
    """Return how many writes a node has."""
    return len(lab.node(node).log.state_machine.states)


# ── lag


def test_async_backups_trail_by_their_configured_lag() -> None:
    lab = Lab("primary-backup", nodes=DC, lag_us={"n2": 800 * MS, "n3": 2 * S})
    write_for(lab, 5)
    assert (write_count(lab, "n1"), write_count(lab, "n2"), write_count(lab, "n3")) == (50, 42, 30)
    lab.advance(3 * S)
    assert (write_count(lab, "n2"), write_count(lab, "n3")) == (50, 50)


def test_semi_sync_removes_the_lag_of_the_backup_it_waits_for() -> None:
    """That is the least lagging one. The other write_count its lag until it is needed."""
    lab = Lab("primary-backup", nodes=DC, lag_us={"n2": 800 * MS, "n3": 2 * S}, replication="semi-sync")
    write_for(lab, 5)
    assert (write_count(lab, "n2"), write_count(lab, "n3")) == (50, 30)
    lab.crash("n2")
    asked = lab.write("n1", 999)
    lab.advance(1_500 * MS)
    assert asked.reply == Ok(999, "n1")
    assert write_count(lab, "n3") == 51


def test_debts_count_the_acknowledged_writes_that_each_backup_lacks() -> None:
    """That is the lag times the write rate."""
    lab = Lab("primary-backup", nodes=DC, lag_us={"n2": 800 * MS, "n3": 2 * S})
    write_for(lab, 5)
    assert count_missing_writes(lab.cluster) == {"n1": 0, "n2": 8, "n3": 20}
    lab.crash("n1")
    lab.advance(5 * S)
    assert count_missing_writes(lab.cluster) == {"n1": 0, "n2": 8, "n3": 20}
    lab.operate("promote", "n2")
    lab.advance(1 * S)
    assert count_missing_writes(lab.cluster) == {"n1": 0, "n2": 0, "n3": 0}


def test_repair_catches_up_a_lagging_backup_once() -> None:
    lab = Lab("primary-backup", nodes=DC, lag_us={"n2": 800 * MS, "n3": 2 * S})
    write_for(lab, 5)
    assert lab.operate("repair", "n3") is None
    lab.advance(10 * MS)
    assert write_count(lab, "n2") < write_count(lab, "n3") == 50
    assert lab.operate("repair", "n1") == tr("strategies.pb-no-backup", target="n1", source="n1")
    write_for(lab, 3)
    assert write_count(lab, "n3") == 60  # once, not for ever


# ── catching up


def behind(slots: str, lag_us: Mapping[str, int] | None = None, **capacity: int) -> Lab:
    """Return a cluster whose two backups have each missed a hundred writes."""
    lab = Lab("primary-backup", nodes=DC, resync_slots=slots, lag_us=lag_us)
    lab.cluster.geography = replace(lab.cluster.geography, capacity=Capacity(**capacity))
    lab.cut("n1", "n2 n3")
    for number in range(1, 101):
        lab.write("n1", number, key=f"f{number}")
        lab.advance(10 * MS)
    lab.heal("n1", "n2 n3")
    return lab


def test_resync_slots_limit_concurrent_catch_ups() -> None:
    for slots, together in (("1", False), ("2", True)):
        lab = behind(slots, service_us=1)
        lab.advance(900 * MS)
        assert 20 < write_count(lab, "n2") < 100
        assert (write_count(lab, "n3") > 20) is together
        assert (lab.cluster.reached["resync-queued"] > 0) is not together
        lab.advance(3 * S)
        assert (write_count(lab, "n2"), write_count(lab, "n3")) == (100, 100)


def test_catching_up_is_paced_where_machines_have_a_capacity() -> None:
    """Eight entries per heartbeat."""
    paced, free = behind("9", service_us=1), behind("9")
    paced.advance(500 * MS)
    free.advance(500 * MS)
    assert write_count(free, "n2") == 100
    assert 8 <= write_count(paced, "n2") <= 48


def test_a_backup_catches_up_even_under_a_high_write_rate() -> None:
    """A hundred writes a second exceed the eight entries per heartbeat."""
    lab = behind("9", service_us=1)
    for number in range(101, 401):
        lab.write("n1", number, key=f"f{number}")
        lab.advance(10 * MS)
    assert write_count(lab, "n2") == 400


def test_a_backup_with_configured_lag_releases_its_resync_slot() -> None:
    """Under load it never has the whole log."""
    lab = behind("1", lag_us={"n2": 1 * S}, service_us=1)
    for number in range(101, 601):
        lab.write("n1", number, key=f"f{number}")
        lab.advance(10 * MS)
    assert write_count(lab, "n3") == 600


def test_a_crashed_backup_releases_its_resync_slot() -> None:
    lab = behind("1", service_us=1)
    lab.advance(300 * MS)
    lab.crash("n2")
    lab.advance(4 * S)
    assert write_count(lab, "n3") == 100


# ── alone


def test_semi_sync_falls_back_to_async_after_a_timeout() -> None:
    """It returns to semi-sync once a backup has caught up."""
    lab = Lab("primary-backup", nodes=DC, replication="semi-sync", fallback="timeout")
    lab.advance(1 * S)
    lab.cut("n1", "n2 n3")
    asked = lab.write("n1", 7)
    lab.advance(900 * MS)
    assert asked.reply is None
    lab.advance(400 * MS)
    assert asked.reply == Ok(7, "n1")
    assert tr("strategies.pb-alone") in lab.node("n1").view().notes
    lab.heal("n1", "n2 n3")
    lab.advance(1 * S)
    assert tr("strategies.pb-alone") not in lab.node("n1").view().notes
    lab.cut("n1", "n2 n3")
    asked = lab.write("n1", 8)
    lab.advance(500 * MS)
    assert asked.reply is None
    assert lab.cluster.reached["fallback-to-async"] == 1


def primary_cut_off() -> Lab:
    lab = Lab(
        "primary-backup",
        nodes=PAIR,
        witnesses=("w",),
        replication="semi-sync",
        fallback="witness",
        failover="auto",
        witness_vote="on",
    )
    lab.advance(1 * S)
    lab.cut("n1", "n2 w")
    return lab


def test_witness_fallback_needs_the_witness_and_then_blocks_failover() -> None:
    lab = primary_cut_off()
    asked = lab.write("n1", 7)
    lab.advance(2 * S)
    assert asked.reply is None
    lab.heal("n1", "w")
    lab.advance(1 * S)
    assert asked.reply == Ok(7, "n1")
    lab.advance(10 * S)
    assert lab.roles() == {"n1": "primary 1", "n2": "backup 1", "w": "witness 1"}
    lab.crash("n1")
    lab.advance(10 * S)
    assert lab.roles() == {"n2": "backup 1", "w": "witness 1"}  # what n1 alone holds would be lost


def test_a_witness_vote_prevents_split_brain_between_two_nodes() -> None:
    found = {}
    for vote in ("off", "on"):
        lab = Lab("primary-backup", nodes=PAIR, witnesses=("w",), failover="auto", witness_vote=vote)
        lab.advance(1 * S)
        lab.cut("n1", "n2")
        lab.advance(6 * S)
        found[vote] = [name for name, role in lab.roles().items() if role.startswith("primary")]
        lab.heal("n1", "n2")
        lab.advance(1 * S)
        lab.crash("n1" if vote == "on" else "n2", "wipe")
        lab.advance(25 * S)
        found[f"{vote} then"] = [name for name, role in lab.roles().items() if role.startswith("primary")]
    assert found == {"off": ["n1", "n2"], "off then": ["n1"], "on": ["n1"], "on then": ["n2"]}


def test_the_witness_denies_fallback_to_a_replaced_primary() -> None:
    """When n1 reaches the witness again, it has promised a newer epoch."""
    lab = primary_cut_off()
    asked = lab.write("n1", 7)
    lab.advance(5 * S)
    assert lab.roles()["n2"] == "primary 2"
    lab.heal("n1", "w")
    lab.advance(2 * S)
    assert not isinstance(asked.reply, Ok)
    assert lab.roles()["n1"] == "backup 2"


def test_witness_fallback_survives_a_crash_of_the_primary() -> None:
    lab = Lab("primary-backup", nodes=PAIR, witnesses=("w",), replication="semi-sync", fallback="witness")
    lab.advance(1 * S)
    lab.crash("n2")
    first = lab.write("n1", 7)
    lab.advance(2 * S)
    lab.crash("n1", "lose")
    lab.boot("n1")
    lab.advance(100 * MS)
    second = lab.write("n1", 8)
    lab.advance(100 * MS)
    assert (first.reply, second.reply) == (Ok(7, "n1"), Ok(8, "n1"))
    lab.boot("n2")
    lab.advance(2 * S)
    assert lab.cluster.machines["w"].node.alone is None  # type: ignore[union-attr]


# ── force


def test_force_promotes_a_survivor_and_stops_waiting_for_unlisted_nodes() -> None:
    """After a plain promotion, sync replication would block on the crashed node."""
    lab = Lab("primary-backup", nodes=DC, replication="sync", lag_us={"n2": 1 * S})
    write_for(lab, 1)
    lab.crash("n1")
    assert lab.operate("force", "n1") == tr("strategies.pb-none-serves", targets="n1")
    assert lab.operate("force", "n2", "n3") is None
    lab.advance(1 * S)
    asked = lab.write("n3", 99)
    lab.advance(1 * S)
    assert asked.reply == Ok(99, "n2")
    waits = Lab("primary-backup", nodes=DC, replication="sync")
    waits.crash("n1")
    waits.operate("promote", "n2")
    waits.advance(1 * S)
    asked = waits.write("n3", 99)
    waits.advance(2 * S)
    assert asked.reply is None or isinstance(asked.reply, Unsure)


def test_confirmed_reads_after_force_do_not_wait_for_unlisted_nodes() -> None:
    lab = Lab("primary-backup", nodes=DC, replication="sync", reads="confirmed")
    lab.write("n1", 7)
    lab.advance(1 * S)
    lab.crash("n1")
    lab.crash("n2")
    lab.operate("force", "n3")
    asked = lab.read("n3")
    lab.advance(1 * S)
    assert asked.reply == Ok(7, "n3")


# ── reconcile


def two_sides(sequential: SequentialSpec, f: str, argument: int) -> Lab:
    """Cause a split brain and heal it. Both n1 and n2 update k0, and n1 also updates k1."""
    lab = Lab("primary-backup", nodes=DC, sequential=sequential)
    lab.advance(1 * S)
    lab.cut("n1", "n2 n3")
    lab.operate("promote", "n2")
    for node, value, key in (("n1", argument, "k0"), ("n1", argument + 1, "k1"), ("n2", argument + 2, "k0")):
        lab.update(node, f, value, key)
    lab.advance(1 * S)
    lab.heal("n1", "n2 n3")
    lab.advance(1 * S)
    return lab


def test_reconcile_replays_discarded_updates_exactly_once() -> None:
    lab = two_sides(Bank(100), "deposit", 10)
    assert lab.settled() == {"n1": 112, "n2": 112, "n3": 112}
    assert lab.operate("reconcile", "k1", "replay") is None
    lab.advance(1 * S)
    assert lab.settled("k1") == {"n1": 111, "n2": 111, "n3": 111}
    assert lab.operate("reconcile", "all", "replay") is None
    lab.advance(1 * S)
    assert lab.settled() == {"n1": 122, "n2": 122, "n3": 122}
    assert lab.settled("k1") == {"n1": 111, "n2": 111, "n3": 111}
    assert lab.operate("reconcile", "all", "replay") == tr("strategies.pb-nothing-thrown")


def test_reconcile_does_not_replay_a_write_over_a_later_one() -> None:
    lab = two_sides(Register(), "write", 10)
    assert lab.operate("reconcile", "all", "replay") is None
    lab.advance(1 * S)
    assert lab.settled() == {"n1": 12, "n2": 12, "n3": 12}
    assert lab.settled("k1") == {"n1": 11, "n2": 11, "n3": 11}


def test_reconcile_keeps_the_later_write_even_from_a_shorter_log() -> None:
    """n1 took many writes alone before its last; n2 took one."""
    lab = Lab("primary-backup", nodes=DC)
    lab.advance(1 * S)
    lab.cut("n1", "n2 n3")
    lab.operate("promote", "n2")
    for value in range(1, 10):
        lab.write("n1", value, "k1")
    lab.write("n1", 10)
    lab.advance(1 * S)
    lab.write("n2", 12)
    lab.heal("n1", "n2 n3")
    lab.advance(1 * S)
    assert lab.operate("reconcile", "all", "replay") is None
    lab.advance(1 * S)
    assert lab.settled() == {"n1": 12, "n2": 12, "n3": 12}
    assert lab.settled("k1") == {"n1": 9, "n2": 9, "n3": 9}


def test_reconcile_after_two_failovers_keeps_the_latest_write_of_each_key() -> None:
    """n3, the final primary, has the shortest of the three logs."""
    lab = Lab("primary-backup", nodes=DC)
    lab.advance(1 * S)
    lab.cut("n3", "n1 n2")
    for value in range(1, 10):
        lab.write("n1", value, "k1")
    lab.advance(1 * S)
    lab.cut("n1", "n2")
    lab.operate("promote", "n2")
    lab.write("n1", 10)  # thrown away when it meets n2
    lab.write("n1", 11, "k1")
    lab.write("n2", 20, "k1")
    lab.advance(1 * S)
    lab.heal("n1", "n2")
    lab.advance(1 * S)
    lab.operate("promote", "n3")
    lab.write("n3", 30)
    lab.advance(1 * S)
    lab.heal("n3", "n1 n2")
    lab.advance(1 * S)
    assert lab.operate("reconcile", "all", "replay") is None
    lab.advance(1 * S)
    assert lab.settled() == {"n1": 30, "n2": 30, "n3": 30}
    assert lab.settled("k1") == {"n1": 20, "n2": 20, "n3": 20}


def test_reconcile_does_not_replay_a_declined_withdrawal() -> None:
    """The balance was too low on n1, but would be enough after the heal."""
    lab = two_sides(Bank(100), "deposit", 10)
    lab.cut("n1", "n2 n3")
    lab.operate("promote", "n1")
    refused = lab.update("n1", "withdraw", 115)
    lab.advance(1 * S)
    assert isinstance(refused.reply, Ok)
    assert refused.reply.no
    lab.operate("promote", "n2")
    lab.update("n2", "deposit", 50)
    lab.heal("n1", "n2 n3")
    lab.advance(1 * S)
    before = lab.settled()
    assert lab.operate("reconcile", "k0", "replay") is None
    lab.advance(1 * S)
    assert lab.settled() == {name: balance + 10 for name, balance in before.items()}


def test_reconcile_does_not_restore_an_element_removed_since() -> None:
    lab = two_sides(Cart(), "add", 10)
    lab.update("n2", "remove", 10)
    lab.advance(1 * S)
    assert lab.operate("reconcile", "all", "replay") is None
    lab.advance(1 * S)
    assert lab.settled() == {"n1": (12,), "n2": (12,), "n3": (12,)}
    assert lab.settled("k1") == {"n1": (11,), "n2": (11,), "n3": (11,)}


def test_reconcile_restores_a_reservation_whose_cancel_returned_absent() -> None:
    lab = two_sides(Tickets(9), "reserve", 10)
    denied = lab.update("n2", "cancel", 10)
    lab.advance(1 * S)
    assert denied.reply == Ok(10, "n2", "absent")
    assert lab.operate("reconcile", "all", "replay") is None
    lab.advance(1 * S)
    assert lab.settled() == {"n1": (10, 12), "n2": (10, 12), "n3": (10, 12)}
