"""The CRDT strategy: each data type, gossip, crashes and full disks."""

from __future__ import annotations

from typing import Any

import pytest

from capgame.i18n import tr
from capgame.sim.requests import Ok, Refused
from capgame.strategies.gossip.gossiper import MAX_BATCH_DELTAS
from capgame.strategies.gossip.messages import Delta, DeltaBatch, FullState, FullStateRequest
from capgame.values.crdt import PNCounter
from capgame.values.sequential import Bank, Cart, Counter, Feed, Lock, Tickets
from tests.support.harness import MS, Lab, PendingRequest, S
from tests.support.quotes import QuotableText, quote

NODES = ("n1", "n2", "n3")
ISLANDS = {"n1": "us", "n2": "eu", "n3": "ap"}


def value(asked: PendingRequest) -> Any:
    assert isinstance(asked.reply, Ok), asked
    return asked.reply.value


def shown(lab: Lab, f: str = "read", key: str = "k0", nodes: tuple[str, ...] = NODES) -> list[Any]:
    """Return what each replica answers now."""
    asked = [lab.query(node, f, key) for node in nodes]
    lab.advance(10 * MS)
    return [value(each) for each in asked]


# ── alone


def test_an_update_is_acknowledged_after_the_local_sync() -> None:
    lab = Lab("crdt", sequential=Counter(), jitter_ppm=0)
    lab.cut("n3", "n1 n2")
    asked = lab.update("n3", "add", 2)
    lab.advance(1 * S)
    assert (asked.reply, asked.replied - asked.at) == (Ok(2, "n3"), 3 * MS)
    assert shown(lab) == [0, 0, 2]


def test_partitioned_replicas_can_overdraw_an_account_together() -> None:
    lab = Lab("crdt", sequential=Bank(100))
    lab.cut("n3", "n1 n2")
    here, there = lab.update("n1", "withdraw", 80), lab.update("n3", "withdraw", 80)
    lab.advance(100 * MS)
    no = lab.update("n3", "withdraw", 80)
    lab.heal("n3", "n1 n2")
    lab.advance(3 * S)
    assert (here.reply, there.reply) == (Ok(80, "n1"), Ok(80, "n3"))
    assert no.reply == Ok(80, "n3", "insufficient")
    assert shown(lab, "balance") == [-60] * 3


def test_a_transfer_updates_both_accounts() -> None:
    lab = Lab("crdt", sequential=Bank(100))
    lab.update("n1", "transfer", ("k1", 30))
    lab.update("n2", "transfer", ("k0", 5))
    lab.advance(3 * S)
    assert shown(lab, "balance") == [70] * 3
    assert shown(lab, "balance", "k1") == [130] * 3


def test_cas_and_locks_are_refused() -> None:
    lab = Lab("crdt")
    asked = lab.update("n1", "cas", (0, 1))
    lab.advance(100 * MS)
    assert isinstance(asked.reply, Refused)
    refused = {type(thing).__name__: lab.strategy.refuses(thing) for thing in (Lock(), Counter(), Feed())}
    assert [name for name, reason in refused.items() if reason] == ["Lock"]


# ── together


@pytest.mark.parametrize("type_", ["delta", "op"])
def test_a_counter_includes_both_sides_after_a_partition_heals(type_: str) -> None:
    lab = Lab("crdt", sequential=Counter(), type=type_)
    lab.cut("n3", "n1 n2")
    for n in range(20):
        lab.update(NODES[n % 3], "add", 1)
    lab.advance(3 * S)
    assert shown(lab) == [14, 14, 6]
    lab.heal("n3", "n1 n2")
    lab.advance(2 * S)
    assert shown(lab) == [20] * 3


def test_deltas_are_relayed_through_a_third_node() -> None:
    lab = Lab("crdt", sequential=Counter(), nodes=ISLANDS)
    lab.cut("n1", "n3")
    lab.update("n1", "add", 1)
    lab.advance(4 * S)
    assert shown(lab) == [1, 1, 1]


def test_operations_are_not_relayed() -> None:
    lab = Lab("crdt", sequential=Counter(), nodes=ISLANDS, type="op")
    lab.cut("n1", "n3")
    lab.update("n1", "add", 1)
    lab.advance(4 * S)
    assert shown(lab) == [1, 1, 0]
    lab.heal("n1", "n3")
    lab.advance(2 * S)
    assert shown(lab) == [1, 1, 1]


@pytest.mark.parametrize(("type_", "exact"), [("delta", True), ("op", True), ("op-unchecked", False)])
def test_duplicated_messages_count_once_unless_deduplication_is_off(type_: str, exact: bool) -> None:
    lab = Lab("crdt", sequential=Counter(), type=type_)
    lab.disturb(duplicate_ppm=500_000, loss_ppm=200_000)
    for _ in range(30):
        lab.update("n1", "add", 1)
        lab.advance(100 * MS)
    lab.advance(10 * S)
    here, *there = shown(lab)
    assert here == 30
    assert (there == [30, 30]) is exact
    assert all(sum_ >= 30 for sum_ in there)
    assert lab.cluster.reached["heard-twice"] > 0


def test_a_backlog_is_sent_without_waiting_for_the_next_round() -> None:
    """With ten seconds between rounds, a thousand updates must not take five rounds."""
    lab = Lab("crdt", sequential=Counter(), gossip="10s")
    for _ in range(1_000):
        lab.update("n1", "add", 1)
    lab.advance(13 * S)
    assert shown(lab) == [1_000] * 3


@pytest.mark.slow
def test_a_replica_too_far_behind_gets_the_full_state() -> None:
    lab = Lab("crdt", sequential=Counter())
    lab.cut("n3", "n1 n2")
    for _ in range(50):
        for _ in range(100):
            lab.update("n1", "add", 1)
        lab.advance(100 * MS)
    lab.advance(2 * S)  # a sync for each
    assert shown(lab) == [5_000, 5_000, 0]
    lab.heal("n3", "n1 n2")
    lab.advance(700 * MS)
    assert shown(lab) == [5_000] * 3
    assert lab.cluster.reached["whole-state-sent"] > 0


@pytest.mark.slow
def test_op_based_replicas_catch_up_without_a_full_state() -> None:
    """The full state of an op-based counter cannot be merged."""
    lab = Lab("crdt", sequential=Counter(), type="op")
    lab.cut("n3", "n1 n2")
    lab.update("n3", "add", 1)
    for _ in range(50):
        for _ in range(100):
            lab.update("n1", "add", 1)
        lab.advance(100 * MS)
    lab.heal("n3", "n1 n2")
    lab.advance(6 * S)
    assert shown(lab) == [5_001] * 3


def test_a_shorter_gossip_interval_takes_effect_at_once() -> None:
    lab = Lab("crdt", sequential=Counter(), gossip="20s")
    lab.advance(25 * S)  # all have told what they had
    lab.update("n1", "add", 3)
    lab.tune("gossip", "100ms")
    lab.advance(500 * MS)
    assert shown(lab) == [3, 3, 3]


def test_converged_replicas_stop_gossiping() -> None:
    lab = Lab("crdt", sequential=Counter())
    lab.update("n1", "add", 1)
    lab.advance(5 * S)
    before = len(lab.timeline.trace.kept)
    lab.advance(5 * S)
    gossip = [line for line in lab.timeline.trace.kept[before:] if "Gossip" in line]
    assert gossip == []


# ── sets and registers


def test_an_add_wins_over_a_concurrent_remove_and_observed_removes_stay() -> None:
    lab = Lab("crdt", sequential=Cart())
    lab.update("n1", "add", 7)
    lab.update("n1", "add", 8)
    lab.advance(2 * S)
    lab.cut("n3", "n1 n2")
    lab.update("n1", "remove", 7)
    lab.update("n3", "add", 9)
    lab.update("n3", "add", 8)  # the same element, said again, while the other side removes it
    lab.update("n1", "remove", 8)
    lab.advance(2 * S)
    lab.heal("n3", "n1 n2")
    lab.advance(2 * S)
    assert shown(lab, "view") == [(8, 9)] * 3


def test_removing_an_unseen_element_returns_absent() -> None:
    """If it were acknowledged, the add would undo it on arrival."""
    lab = Lab("crdt", sequential=Cart())
    lab.cut("n3", "n1 n2")
    lab.update("n1", "add", 7)
    lab.advance(100 * MS)
    no = lab.update("n3", "remove", 7)
    lab.heal("n3", "n1 n2")
    lab.advance(2 * S)
    assert no.reply == Ok(7, "n3", "absent")
    assert shown(lab, "view") == [(7,)] * 3


def test_partitioned_replicas_oversell_seats() -> None:
    lab = Lab("crdt", sequential=Tickets(1))
    lab.cut("n3", "n1 n2")
    sold = [lab.update("n1", "reserve", 1), lab.update("n3", "reserve", 2)]
    lab.advance(100 * MS)
    no = lab.update("n3", "reserve", 3)
    lab.heal("n3", "n1 n2")
    lab.advance(2 * S)
    assert [each.reply for each in sold] == [Ok(1, "n1"), Ok(2, "n3")]
    assert no.reply == Ok(3, "n3", "sold-out")
    assert shown(lab, "list") == [(1, 2)] * 3


def test_last_writer_wins_favours_a_clock_that_is_ahead() -> None:
    lab = Lab("crdt")
    lab.cluster.machines["n3"].clock.jump(45 * S)
    lab.write("n3", 1)
    lab.advance(2 * S)
    late = lab.write("n1", 2)
    lab.advance(2 * S)
    assert late.reply == Ok(2, "n1")
    assert shown(lab) == [1] * 3


def test_two_writes_within_a_microsecond_are_in_order() -> None:
    lab = Lab("crdt", jitter_ppm=0)
    for n in range(1, 4):
        lab.write("n1", n)
    lab.advance(2 * S)
    assert shown(lab) == [3] * 3


def test_a_multi_value_register_keeps_concurrent_values_until_reconciled() -> None:
    lab = Lab("crdt", register="mv")
    lab.cut("n3", "n1 n2")
    lab.write("n1", 2)
    lab.write("n3", 1)
    lab.advance(1 * S)
    lab.heal("n3", "n1 n2")
    lab.advance(2 * S)
    assert [node.view().notes for node in lab.cluster.nodes] == [(tr("strategies.crdt-split", count=1),)] * 3
    assert lab.cluster.reached["concurrent-values-kept"] > 0
    assert quote("strategies.crdt-merges") in QuotableText(lab.operate("reconcile", "all", "merge"))
    assert lab.operate("reconcile", "k9", "lww") == tr("strategies.crdt-no-concurrent")
    assert lab.operate("reconcile", "all", "lww") is None
    lab.advance(2 * S)
    assert [node.view().notes for node in lab.cluster.nodes] == [()] * 3
    assert shown(lab) == [2] * 3
    assert lab.operate("reconcile", "all", "lww") == tr("strategies.crdt-no-concurrent")


def test_reconcile_finds_a_conflict_that_only_some_replicas_hold() -> None:
    """The first replica has seen neither write."""
    lab = Lab("crdt", register="mv", nodes=ISLANDS, gossip="200ms")
    lab.cut("n1", "n2 n3")
    lab.cut("n2", "n3")
    lab.write("n2", 1)
    lab.write("n3", 2)
    lab.advance(1 * S)
    lab.heal("n2", "n3")
    lab.advance(1 * S)
    assert lab.operate("reconcile", "all", "lww") is None
    lab.heal("n1", "n2 n3")
    lab.advance(2 * S)
    assert [node.view().notes for node in lab.cluster.nodes] == [()] * 3


def test_a_feed_is_two_registers() -> None:
    lab = Lab("crdt", sequential=Feed())
    lab.update("n1", "set-acl", 1, "u0")
    lab.update("n1", "post", 2, "u0")
    lab.advance(2 * S)
    assert shown(lab, "read", "u0") == [(2, 1)] * 3
    assert "clock" in lab.strategy.voids(lab.cluster.knobs, Feed())


# ── crashes


@pytest.mark.parametrize("fate", ["keep", "lose"])
@pytest.mark.parametrize("type_", ["delta", "op"])
def test_acknowledged_updates_survive_a_crash(fate: str, type_: str) -> None:
    """The node keeps its actor id, and resends nothing that its peers already have."""
    lab = Lab("crdt", sequential=Counter(), type=type_, gossip="5s")
    asked = lab.update("n3", "add", 4)
    lab.advance(100 * MS)
    lab.crash("n3", fate)
    lab.boot("n3")
    assert asked.reply == Ok(4, "n3")
    lab.update("n3", "add", 1)
    lab.advance(12 * S)
    assert shown(lab) == [5] * 3
    assert lab.node("n3").log.actor == "n3.1"
    lab.crash("n3", fate)
    lab.boot("n3")
    lab.advance(12 * S)
    assert shown(lab) == [5] * 3
    assert lab.cluster.reached["heard-twice"] == 0


def test_an_unsynced_update_is_lost_unacknowledged() -> None:
    lab = Lab("crdt", sequential=Counter(), jitter_ppm=0)
    asked = lab.update("n3", "add", 4)
    lab.advance(1_500)  # it has arrived, and its sync is under way
    lab.crash("n3", "lose")
    lab.boot("n3")
    lab.advance(3 * S)
    assert asked.reply is None
    assert shown(lab) == [0] * 3


def test_a_retry_after_a_crash_is_deduplicated_only_by_the_same_replica() -> None:
    lab = Lab("crdt", sequential=Counter())
    lab.update("n3", "add", 4, identity=77)
    lab.advance(100 * MS)
    lab.crash("n3")
    lab.boot("n3")
    again = lab.update("n3", "add", 4, identity=77)
    elsewhere = lab.update("n1", "add", 4, identity=77)
    lab.advance(3 * S)
    assert again.reply == Ok(4, "n3")
    assert elsewhere.reply == Ok(4, "n1")
    assert shown(lab) == [8] * 3  # the known blemish: only the replica that took it knows it


@pytest.mark.parametrize("type_", ["delta", "op"])
def test_a_wiped_replica_gets_a_new_actor_id_and_the_full_state(type_: str) -> None:
    lab = Lab("crdt", sequential=Counter(), type=type_)
    for node in NODES:
        lab.update(node, "add", 10)
    lab.advance(2 * S)
    lab.crash("n3", "wipe")
    lab.boot("n3")
    lab.update("n3", "add", 1)  # before it could be told anything
    lab.update("n1", "add", 1)
    lab.advance(4 * S)
    assert shown(lab) == [32] * 3
    assert lab.node("n3").log.actor == "n3.2"
    assert lab.node("n3").log.lacks == ()


@pytest.mark.parametrize("type_", ["delta", "op"])
def test_a_recovered_replica_reports_the_same_update_count_as_its_peers(type_: str) -> None:
    """Otherwise it would appear to lag for ever."""
    lab = Lab("crdt", sequential=Counter(), type=type_)
    for _ in range(20):
        lab.update("n1", "add", 1)
        lab.update("n2", "add", 1)
        lab.advance(100 * MS)
    lab.crash("n3", "wipe")
    lab.boot("n3")
    lab.advance(3 * S)
    lab.update("n3", "add", 1)
    lab.advance(3 * S)
    assert [lab.node(name).view().newest for name in NODES] == [41] * 3


def test_a_wiped_replica_also_recovers_updates_that_its_state_donor_lacked() -> None:
    """n2 believes that n3 has its update, and is unreachable while n3 recovers from n1."""
    lab = Lab("crdt", sequential=Counter(), nodes=ISLANDS, type="op")
    lab.cut("n1", "n2")
    lab.update("n2", "add", 30)
    lab.advance(2 * S)
    lab.crash("n3", "wipe")
    lab.cut("n2", "n3")
    lab.boot("n3")
    lab.advance(3 * S)
    assert lab.node("n3").log.lacks == ()
    lab.heal("n2", "n1 n3")
    lab.advance(3 * S)
    assert shown(lab) == [30, 30, 30]


def test_a_wiped_isolated_replica_retries_recovery_until_a_peer_is_reachable() -> None:
    lab = Lab("crdt", sequential=Cart())
    lab.update("n3", "add", 1)
    lab.advance(2 * S)
    lab.cut("n3", "n1 n2")
    lab.crash("n3", "wipe")
    lab.boot("n3")
    lab.advance(3 * S)
    assert shown(lab, "view") == [(1,), (1,), ()]
    lab.heal("n3", "n1 n2")
    lab.advance(2 * S)
    assert shown(lab, "view") == [(1,)] * 3


def test_an_update_of_a_wiped_replica_spreads_from_the_only_peer_that_has_it() -> None:
    lab = Lab("crdt", sequential=Cart(), nodes=ISLANDS)
    lab.cut("n1", "n3")
    lab.cut("n2", "n3")
    lab.update("n1", "add", 1)
    lab.advance(2 * S)
    lab.crash("n1", "wipe")
    lab.boot("n1")
    lab.heal("n1", "n3")
    lab.heal("n2", "n3")
    lab.advance(3 * S)
    assert shown(lab, "view") == [(1,)] * 3


def test_an_ungossiped_update_is_lost_in_a_wipe() -> None:
    lab = Lab("crdt", sequential=Cart(), gossip="10s")
    lab.update("n3", "add", 1)
    lab.advance(100 * MS)
    lab.crash("n3", "wipe")
    lab.boot("n3")
    lab.advance(25 * S)
    assert shown(lab, "view") == [()] * 3


def test_repair_before_a_wipe_saves_ungossiped_updates() -> None:
    lab = Lab("crdt", sequential=Cart(), gossip="10s")
    lab.update("n3", "add", 1)
    lab.advance(100 * MS)
    assert lab.operate("repair", "n3") is None
    lab.advance(500 * MS)
    lab.crash("n3", "wipe")
    assert lab.operate("repair", "n3") == tr("strategies.no-answer", name="n3")
    lab.boot("n3")
    lab.advance(25 * S)
    assert shown(lab, "view") == [(1,)] * 3


def test_repair_saves_more_than_fits_into_one_message() -> None:
    lab = Lab("crdt", sequential=Cart(), gossip="20s")
    for item in range(MAX_BATCH_DELTAS + 10):
        lab.update("n3", "add", item)
    lab.advance(100 * MS)
    assert lab.operate("repair", "n3") is None
    lab.advance(500 * MS)
    lab.crash("n3", "wipe")
    lab.boot("n3")
    lab.advance(45 * S)
    assert [len(cart) for cart in shown(lab, "view")] == [MAX_BATCH_DELTAS + 10] * 3


def test_repair_restores_updates_lost_by_a_lying_disk() -> None:
    """The others believe that n3 has them, so they would never resend them."""
    lab = Lab("crdt", sequential=Counter(), type="op")
    lab.cluster.machines["n3"].set_disk_lies(True)
    lab.update("n1", "add", 7)
    lab.advance(2 * S)
    lab.crash("n3", "lose")
    lab.boot("n3")
    lab.advance(5 * S)
    assert shown(lab) == [7, 7, 0]
    lab.operate("repair", "n3")
    lab.advance(1 * S)
    assert shown(lab) == [7, 7, 7]


@pytest.mark.parametrize("type_", ["delta", "op"])
def test_repair_changes_nothing_where_nothing_was_lost(type_: str) -> None:
    lab = Lab("crdt", sequential=Counter(), type=type_)
    for node in NODES:
        lab.update(node, "add", 1)
        lab.advance(300 * MS)
        lab.operate("repair", node)
    lab.update("n3", "add", 1)
    lab.advance(2 * S)
    assert shown(lab) == [4, 4, 4]


def test_delta_gossip_restores_updates_lost_by_a_lying_disk_without_repair() -> None:
    """Deltas are relayed, so n3 learns from its peers' positions that it has lost some."""
    lab = Lab("crdt", sequential=Counter())
    lab.cluster.machines["n3"].set_disk_lies(True)
    lab.update("n1", "add", 7)
    lab.advance(2 * S)
    lab.crash("n3", "lose")
    lab.boot("n3")
    lab.advance(2 * S)
    assert shown(lab) == [7, 7, 7]


@pytest.mark.parametrize(("type_", "after"), [("delta", 1 * S), ("op", 0)])
def test_a_replica_that_lost_its_own_updates_recovers_them_under_a_new_actor_id(type_: str, after: int) -> None:
    """Under the old id, its new updates would look like ones that the others already have."""
    lab = Lab("crdt", sequential=Counter(), type=type_)
    lab.update("n3", "add", 20)
    lab.advance(2 * S)
    lab.cluster.machines["n3"].set_disk_lies(True)
    lab.update("n3", "add", 4)
    lab.update("n1", "add", 2)
    lab.advance(2 * S)
    assert shown(lab) == [26, 26, 26]
    lab.crash("n3", "lose")
    lab.cluster.machines["n3"].set_disk_lies(False)
    lab.boot("n3")
    lab.advance(after)
    lab.update("n3", "add", 1)
    lab.advance(3 * S)
    assert shown(lab) == [27, 27, 27]
    assert lab.node("n3").log.actor == "n3.2"


def test_an_add_before_recovery_does_not_reuse_a_lost_dot() -> None:
    """A dot with two payloads would be gossiped back and forth for ever."""
    lab = Lab("crdt", sequential=Cart())
    lab.cluster.machines["n3"].set_disk_lies(True)
    lab.update("n3", "add", 1)
    lab.update("n3", "add", 2)
    lab.advance(2 * S)
    lab.crash("n3", "lose")
    lab.cluster.machines["n3"].set_disk_lies(False)
    lab.boot("n3")
    lab.update("n3", "add", 11)
    lab.advance(5 * S)
    assert shown(lab, "view") == [(1, 2, 11)] * 3
    before = len(lab.timeline.trace.kept)
    lab.advance(5 * S)
    assert not [line for line in lab.timeline.trace.kept[before:] if "Gossip" in line]


def test_adds_before_and_after_losing_data_both_count() -> None:
    """n1 has five adds that n3 has lost. n3 takes seven more and sends them to n2 before it finds out."""
    lab = Lab("crdt", sequential=Counter(), nodes=ISLANDS)
    lab.cut("n2", "n1 n3")
    lab.cluster.machines["n3"].set_disk_lies(True)
    for _ in range(5):
        lab.update("n3", "add", 1)
    lab.advance(2 * S)
    lab.crash("n3", "lose")
    lab.cluster.machines["n3"].set_disk_lies(False)
    lab.cut("n1", "n3")
    lab.heal("n2", "n3")
    lab.boot("n3")
    lab.advance(2 * S)
    for _ in range(7):
        lab.update("n3", "add", 10)
    lab.advance(2 * S)
    lab.heal("n1", "n2 n3")
    lab.advance(5 * S)
    assert shown(lab) == [75, 75, 75]


def test_a_paused_replica_catches_up_when_resumed() -> None:
    lab = Lab("crdt", sequential=Counter())
    lab.pause("n3")
    lab.update("n1", "add", 3)
    lab.advance(5 * S)
    lab.resume("n3")
    lab.advance(2 * S)
    assert shown(lab) == [3] * 3


# ── a full disk


@pytest.mark.parametrize("type_", ["delta", "op"])
def test_a_replica_with_a_full_disk_catches_up_once_there_is_room(type_: str) -> None:
    """It keeps serving reads meanwhile."""
    lab = Lab("crdt", sequential=Counter(), type=type_)
    lab.cluster.machines["n3"].set_disk_full(True)
    for _ in range(5):
        lab.update("n1", "add", 1)
        lab.advance(1 * S)
    assert shown(lab) == [5, 5, 0]
    lab.cluster.machines["n3"].set_disk_full(False)
    lab.advance(1 * S)
    assert shown(lab) == [5, 5, 5]


def test_repair_is_retried_until_a_full_disk_has_room() -> None:
    lab = Lab("crdt", nodes={"n1": "us", "n2": "us"}, sequential=Counter())
    disk = lab.cluster.machines["n2"]
    disk.set_disk_lies(True)
    lab.update("n1", "add", 1)
    while not lab.node("n1").gossip.acknowledged["n2"].upto:
        lab.advance(1 * MS)
    lab.crash("n2", "lose")
    disk.set_disk_lies(False)
    lab.boot("n2")
    lab.advance(2 * S)
    assert shown(lab, nodes=("n1", "n2")) == [1, 0]
    disk.set_disk_full(True)
    lab.operate("repair", "n2")
    lab.advance(2 * S)
    assert shown(lab, nodes=("n1", "n2")) == [1, 0]
    disk.set_disk_full(False)
    lab.advance(2 * S)
    assert shown(lab, nodes=("n1", "n2")) == [1, 1]


def test_gossip_costs_the_receiver_one_operation_per_new_update() -> None:
    """Duplicates arrive from every peer, and must be free."""
    lab = Lab("crdt", sequential=Counter())
    node = lab.node("n1")
    deltas = tuple(Delta(key, PNCounter(plus=(("n2.1", 1),))) for key in ("k0", "k1"))
    bodies = (
        DeltaBatch("n2.1", 0, 2, deltas),
        DeltaBatch("n2.1", 0, 0, ()),
        FullState("n2.1", 2, 2, deltas, ()),
        FullStateRequest(),
    )
    assert [node.handling_cost(body) for body in bodies] == [2, 0, 2, 0]
    node.log.publish(deltas[0], "n3")
    assert [node.handling_cost(body) for body in bodies] == [1, 0, 1, 0]


def test_gossip_in_flight_is_not_resent_and_lost_gossip_backs_off() -> None:
    """n3's reply takes 80 ms, and n1 has a round every 20 ms."""
    lab = Lab("crdt", sequential=Counter(), gossip="20ms")
    lab.advance(1 * S)
    for number, cut in ((1, False), (4, True)):
        before = len(lab.timeline.trace.kept)
        if cut:
            lab.cut("n1 n2", "n3")
        lab.update("n1", "add", 1)
        lab.advance(1 * S)
        gossip = [line for line in lab.timeline.trace.kept[before:] if " n1>n3 " in line and "Gossip" in line]
        assert len(gossip) == number
