"""Primary-backup's shipping, fencing, fallback and witness rules, each at its boundary."""

from __future__ import annotations

import pytest

from capgame.i18n import Reason, ReasonCode
from capgame.sim.call import NoQuorum
from capgame.sim.geography import MonitorConfig
from capgame.sim.requests import Ok, Write
from capgame.strategies.primary_backup.messages import (
    Deposed,
    FailoverRequest,
    FailsafeRequest,
    FallbackEnd,
    FallbackRequest,
    FenceEpoch,
    Promote,
    RecoveryTarget,
    ShipAck,
    ShipEntries,
    WitnessHeartbeat,
)
from capgame.values.log import LogEntry
from tests.strategies.missing_writes import count_missing_writes
from tests.strategies.outbox import Outbox
from tests.support.harness import MS, Lab, S

FOUR = dict.fromkeys(("n1", "n2", "n3", "n4"), "us")


def started(**options) -> Lab:
    lab = Lab("primary-backup", nodes=FOUR, jitter_ppm=0, **options)
    lab.advance(1 * S + 50 * MS)
    return lab


def isolated_primary(writes: int, **options):
    """Return a primary whose backups have only its first entry, and an outbox for its further messages."""
    node = started(**options).node("n1")
    outbox = Outbox(node)
    for number in range(writes):
        node.role.append(Write("k0", number, 100 + number))
    outbox.take()
    return node.role, outbox


def witness(**knobs):
    lab = Lab("primary-backup", witnesses=("n3",), **knobs)
    return lab, lab.cluster.machines["n3"].node


@pytest.mark.parametrize(("acknowledged", "resent_after"), [(1, 2), (2, 2), (3, 3), (5, 5)])
def test_an_acknowledgement_after_a_rewind_skips_exactly_what_it_covers(acknowledged: int, resent_after: int) -> None:
    primary, outbox = isolated_primary(writes=9)
    primary.shipping.rewind("n2", 2)
    primary.on_ship_ack("n2", ShipAck(1, acknowledged))
    assert [(sent.prev, len(sent.entries)) for _, sent in outbox.take()] == [(resent_after, 10 - resent_after)]


@pytest.mark.parametrize(("epoch", "held"), [(0, 1), (1, 3), (2, 1)])
def test_only_acknowledgements_of_the_current_epoch_count(epoch: int, held: int) -> None:
    primary, _ = isolated_primary(writes=2)
    primary.on_ship_ack("n2", ShipAck(epoch, 3))
    assert primary.shipping.held["n2"] == held


@pytest.mark.parametrize(("lacking", "behind"), [(64, []), (65, ["n2"])])
def test_a_backup_needs_a_resync_when_it_lacks_more_than_one_batch(lacking: int, behind: list[str]) -> None:
    primary, outbox = isolated_primary(writes=lacking)
    primary.shipping.rewind("n2", 1)
    primary.shipping.ship("n2")
    assert primary.shipping.behind == behind
    assert [len(sent.entries) for _, sent in outbox.take()] == [64]


def test_resyncs_take_turns_and_a_repair_goes_first() -> None:
    primary, outbox = isolated_primary(writes=200, resync_slots="1")
    for name in ("n2", "n3", "n4"):
        primary.shipping.rewind(name, 1)
    primary.shipping.ship("n2", "n3", "n4")
    assert [to for to, _ in outbox.take()] == ["n2"]
    assert primary.node.cluster.reached["resync-queued"] == 2
    primary.shipping.prioritize("n4")
    assert [to for to, _ in outbox.take()] == ["n4"]
    primary.shipping.record_ack("n4", 201)
    assert [to for to, _ in outbox.take()] == ["n2"]
    assert primary.shipping.behind == ["n2", "n3"]


def test_a_lagged_backup_gets_an_entry_exactly_its_lag_later() -> None:
    lab = started(lag_us={"n2": 230 * MS})
    lab.write("n1", 7)
    lab.advance(232 * MS - 1)
    assert lab.settled()["n2"] == 0
    lab.advance(1)
    assert lab.settled()["n2"] == 7


@pytest.mark.parametrize(
    ("silence_us", "connected", "responsive"),
    [(1 * S - 1, True, 3), (1 * S, False, 3), (2500 * MS - 1, False, 3), (2500 * MS, False, 2)],
)
def test_when_a_silent_backup_stops_counting(silence_us: int, connected: bool, responsive: int) -> None:
    lab = started()
    shipping = lab.node("n1").role.shipping
    lab.crash("n2")
    shipping.record_ack("n2", 1)
    lab.advance(silence_us)
    assert (shipping.connected("n2"), shipping.count_responsive()) == (connected, responsive)


def test_a_promoted_primary_counts_no_backup_until_it_has_replied() -> None:
    lab = started()
    lab.operate("promote", "n2")
    assert lab.node("n2").role.shipping.count_responsive() == 0
    lab.advance(500 * MS)
    assert lab.node("n2").role.shipping.count_responsive() == 3


@pytest.mark.parametrize(
    ("knobs", "need"),
    [
        ({"replication": "async"}, 4),
        ({"replication": "semi-sync"}, 3),
        ({"replication": "semi-sync", "acks": "2"}, 2),
        ({"replication": "semi-sync", "acks": "9"}, 1),
        ({"replication": "sync"}, 1),
    ],
)
def test_strict_fencing_needs_all_replicas_but_those_that_a_write_waits_for(knobs: dict, need: int) -> None:
    lab = started(monitor=MonitorConfig(sites=("cloud",)), failover="auto", fencing="must", **knobs)
    controller = lab.cluster.monitor_machines["m:cloud"].node.site_monitor
    results = []

    async def fence() -> None:
        try:
            results.append(len(await controller.fence_epoch(lab.cluster.new_epoch())))
        except NoQuorum as error:
            results.append(error.reason)

    controller.begin(fence)
    lab.advance(100 * MS)
    lab.cut("m:cloud", " ".join(list(FOUR)[need - 1 :]))
    lab.advance(1100 * MS)
    controller.begin(fence)
    lab.advance(100 * MS)
    assert results == [need, Reason(ReasonCode.TOO_FEW_TO_FENCE, need=need)]


def test_a_failover_that_cannot_fence_enough_replicas_fences_none() -> None:
    lab = started(monitor=MonitorConfig(sites=("cloud",)), failover="auto", fencing="must", replication="semi-sync")
    lab.crash("n1")
    lab.crash("n2")
    lab.advance(6 * S)
    assert lab.roles() == {"n3": "backup 1", "n4": "backup 1"}
    assert lab.transcript().count(Reason(ReasonCode.TOO_FEW_TO_FENCE, need=3)) == 1


@pytest.mark.parametrize(("since_us", "wanted"), [(5 * S - 1, False), (5 * S, True)])
def test_no_failover_follows_another_within_the_recovery_block(since_us: int, wanted: bool) -> None:
    lab = started(monitor=MonitorConfig(sites=("cloud",)), recovery_block="5s")
    controller = lab.cluster.monitor_machines["m:cloud"].node.site_monitor
    lab.crash("n1")
    controller.record_recovery(1)
    lab.advance(since_us)
    lab.tune("failover", "auto")
    assert controller.wants_failover() is wanted


def test_semi_sync_falls_back_one_second_after_the_heartbeat_that_finds_it_blocked() -> None:
    lab = started(replication="semi-sync", fallback="timeout")
    lab.cut("n1", "n2 n3 n4")
    write = lab.write("n1", 7)
    lab.advance(2 * S)
    assert (write.reply, write.replied // MS) == (Ok(7, "n1"), 1100 + 1000 + 2)


@pytest.mark.parametrize(("returning", "alone"), [("n2", True), ("n2 n3", False)])
def test_a_fallback_ends_when_as_many_backups_as_a_write_needs_have_caught_up(returning: str, alone: bool) -> None:
    lab = started(replication="semi-sync", acks="2", fallback="timeout")
    lab.cut("n1", "n2 n3 n4")
    lab.write("n1", 7)
    lab.advance(2 * S)
    lab.heal("n1", returning)
    lab.advance(500 * MS)
    assert lab.node("n1").role.fallback.alone is alone


@pytest.mark.parametrize(("waited_us", "promoted"), [(2 * S - 1, False), (2 * S, True)])
@pytest.mark.parametrize("restarted", [False, True])
def test_a_failsafe_promise_blocks_promotion_for_its_whole_length(restarted, waited_us, promoted) -> None:
    lab = started(failsafe="on", lease_length="2s")
    if restarted:
        lab.crash("n2")
        lab.boot("n2")
    else:
        lab.node("n2")._replica.on_failsafe_request("n1", FailsafeRequest(1, 2 * S))
    lab.advance(waited_us)
    assert lab.node("n2")._replica.on_promote("m", Promote(2)).done is promoted


@pytest.mark.parametrize(("epoch", "promoted"), [(2, False), (3, True), (4, True)])
def test_a_fenced_replica_accepts_promotion_from_that_epoch_on(epoch: int, promoted: bool) -> None:
    replica = started().node("n2")._replica
    replica.leave_epoch("m", FenceEpoch(3))
    replica.on_failsafe_request("n1", FailsafeRequest(1, 9 * S))
    assert replica.on_promote("m", Promote(epoch)).done is promoted


@pytest.mark.parametrize(
    ("target", "recovered"),
    [((1, 2, 1), True), ((1, 2, 2), True), ((1, 2, 3), False), ((1, 1, 1), False), ((2, 2, 1), False)],
)
def test_a_wiped_replica_recovers_at_the_target_for_its_epoch_and_boot(target: tuple, recovered: bool) -> None:
    lab = started(fencing="must")
    lab.crash("n2", "wipe")
    lab.boot("n2")
    replica = lab.node("n2")._replica
    replica.ship("n1", ShipEntries(1, 0, 0, (LogEntry(1, None),) * 2))
    replica.on_recovery_target("n1", RecoveryTarget(*target))
    replica.ship("n1", ShipEntries(1, 2, 1, ()))
    assert replica.is_blank is not recovered


def test_debts_count_acknowledged_writes_and_a_deposed_primary_counts_what_it_discards() -> None:
    lab = started(replication="semi-sync")
    for value, backup in enumerate(("n4", "n3", "n2"), 1):
        lab.cut(backup, "n1")
        lab.write("n1", value)
        lab.advance(100 * MS)
    assert count_missing_writes(lab.cluster) == {"n1": 0, "n2": 0, "n3": 1, "n4": 2}
    lab.crash("n1")
    assert count_missing_writes(lab.cluster) == {"n1": 0, "n2": 1, "n3": 2, "n4": 3}
    lab.operate("promote", "n3")
    lab.heal("n3", "n1")
    lab.boot("n1")
    lab.advance(1 * S)
    assert [node.log.discarded_count for node in lab.cluster.nodes] == [2, 1, 0, 0]


@pytest.mark.parametrize(("crash_at", "kept"), [(10 * S - 1, 0), (10 * S + 10 * MS, 7)])
def test_snapshot_persistence_saves_every_ten_seconds(crash_at: int, kept: int) -> None:
    lab = Lab("primary-backup", nodes={"n1": "us"}, persistence="snapshot")
    lab.write("n1", 7)
    lab.advance(crash_at)
    lab.crash("n1")
    lab.boot("n1")
    lab.advance(100 * MS)
    assert lab.settled() == {"n1": kept}


@pytest.mark.parametrize(
    ("silence_us", "epoch", "granted"), [(3 * S - 1, 3, False), (3 * S, 3, True), (3 * S, 2, False), (3 * S, 1, False)]
)
def test_a_witness_votes_for_a_newer_epoch_after_the_detection_time(silence_us, epoch, granted) -> None:
    lab, node = witness()
    lab.advance(1 * S)
    node.on_heartbeat("n1", WitnessHeartbeat(2))
    lab.advance(silence_us)
    assert node.elect("m", FailoverRequest(epoch)).granted is granted


def test_a_witness_deposes_only_primaries_of_older_epochs() -> None:
    _, node = witness()
    outbox = Outbox(node)
    for source, epoch in (("n2", 2), ("n2", 2), ("n1", 1)):
        node.on_heartbeat(source, WitnessHeartbeat(epoch))
    assert outbox.take() == [("n1", Deposed(2, "n2"))]
    assert not node.on_fallback_request("n1", FallbackRequest(1, (1, 1))).granted


@pytest.mark.parametrize(
    ("end", "ended"),
    [((2, (1, 1)), False), ((2, (1, 2)), True), ((2, (2, 0)), True), ((1, (1, 2)), False), ((3, (1, 2)), False)],
)
def test_a_witness_ends_a_fallback_only_on_news_of_that_turn_or_a_later_one(end: tuple, ended: bool) -> None:
    _, node = witness()
    request = FallbackRequest(2, (1, 2))
    assert node.on_fallback_request("n1", request).granted
    node.on_heartbeat("n1", WitnessHeartbeat(2))
    node.together("n1", FallbackEnd(*end))
    assert (node.alone is None) is ended
    assert node.on_fallback_request("n1", request).granted is not ended
