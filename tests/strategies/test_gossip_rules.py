"""Batching, resending and repair in the gossiping strategies, escrow's grants and the causal clock guard."""

from __future__ import annotations

import pytest

from capgame.sim.requests import Ok, Refused, Write
from capgame.strategies.causal.messages import StoredVersion, TimeReply
from capgame.strategies.escrow.holdings import RightsRequest
from capgame.strategies.escrow.stocks import TicketIndex
from capgame.strategies.gossip.messages import Delta, DeltaBatch, FullState, FullStateRequest, GossipAck
from capgame.strategies.mechanisms import RareState
from capgame.values.crdt import ORSet
from capgame.values.sequential import Bank, Counter, Register, Tickets
from capgame.values.version import MIN_TIMESTAMP
from tests.strategies.outbox import Outbox
from tests.support.harness import MS, Lab, S


def with_updates(count: int, **options) -> tuple[Lab, Outbox]:
    """Return a cluster in which n1 has updates to gossip, and no round is due during a test."""
    lab = Lab("crdt", sequential=Counter(), gossip="20s", jitter_ppm=0, **options)
    lab.advance(1 * MS)
    node = lab.node("n1")
    node.gossip.round_timer.set(20 * S)
    for identity in range(1, count + 1):
        node.take(Write("k0", 1, identity, "add"))
    return lab, Outbox(node)


def ranges(outbox: Outbox) -> list[tuple[int, int]]:
    return [(batch.since, batch.upto) for _, batch in outbox.take(DeltaBatch)]


def test_an_unacknowledged_batch_is_resent_after_five_quarters_of_a_round_trip_doubling_to_half_a_second() -> None:
    lab, outbox = with_updates(1)
    gossip = lab.node("n1").gossip
    gossip.send_deltas("n3")
    assert ranges(outbox) == [(0, 1)]
    for patience_us in (100 * MS, 200 * MS, 400 * MS, 500 * MS, 500 * MS):
        lab.advance(patience_us - 1)
        gossip.send_deltas("n3")
        assert ranges(outbox) == []
        lab.advance(1)
        gossip.send_deltas("n3")
        assert ranges(outbox) == [(0, 1)]


@pytest.mark.parametrize(("updates", "following"), [(399, []), (400, [(200, 400)]), (401, [(200, 400)])])
def test_only_a_full_batch_follows_an_acknowledgement_without_waiting_for_a_round(updates, following) -> None:
    lab, outbox = with_updates(updates)
    gossip = lab.node("n1").gossip
    gossip.send_deltas("n2")
    assert ranges(outbox) == [(0, 200)]
    gossip.learn("n2", GossipAck("n2.1", "n1.1", 200))
    assert ranges(outbox) == following
    assert gossip.unacknowledged == updates


@pytest.mark.slow
def test_a_peer_more_than_4000_deltas_behind_gets_the_full_state() -> None:
    lab, outbox = with_updates(4000)
    node = lab.node("n1")
    node.gossip.send_deltas("n2")
    node.take(Write("k0", 1, 4001, "add"))
    node.gossip.send_deltas("n2")
    assert [type(message) for _, message in outbox.take()] == [DeltaBatch, FullState]


@pytest.mark.parametrize(
    ("by", "actor", "upto", "position"),
    [
        ("n2.2", "n1.1", 3, 3),
        ("n2.2", "n1.1", 1, 2),
        ("n2.1", "n1.1", 3, 2),
        ("n2.3", "n1.1", 1, 1),
        ("n2.2", "n1.0", 3, 2),
    ],
)
def test_a_peers_position_goes_back_only_when_the_peer_has_a_newer_name(by, actor, upto, position) -> None:
    lab, _ = with_updates(3)
    gossip = lab.node("n1").gossip
    gossip.send_deltas("n2")
    gossip.learn("n2", GossipAck("n2.2", "n1.1", 2))
    gossip.learn("n2", GossipAck(by, actor, upto))
    assert gossip.acknowledged["n2"].upto == position


@pytest.mark.parametrize(("since", "position", "repeats"), [(1, 5, 1), (2, 5, 0), (3, 2, 0)])
def test_a_batch_is_merged_unless_it_leaves_a_gap(since: int, position: int, repeats: int) -> None:
    lab, outbox = with_updates(0)
    lab.node("n1").gossip.on_batch("n2", DeltaBatch("n2.1", 0, 2, ()))
    lab.node("n1").gossip.on_batch("n2", DeltaBatch("n2.1", since, 5, ()))
    assert outbox.take()[1:] == [("n2", GossipAck("n1.1", "n2.1", position))]
    assert lab.cluster.reached["heard-twice"] == repeats


@pytest.mark.parametrize(("waited_us", "requests"), [(1 * S - 1, 2), (1 * S, 4)])
def test_full_states_are_requested_at_most_once_a_second(waited_us: int, requests: int) -> None:
    lab, outbox = with_updates(0)
    lab.node("n1").gossip.catch_up()
    lab.advance(waited_us)
    lab.node("n1").gossip.run_round()
    assert len(outbox.take(FullStateRequest)) == requests


@pytest.mark.parametrize("writer", ["n1", "n3"])
def test_a_repair_is_complete_once_updates_have_crossed_in_both_directions(writer: str) -> None:
    lab = Lab("crdt", sequential=Counter(), type="op")
    lab.cut("n3", "n1 n2")
    lab.update(writer, "add", 1)
    lab.advance(1 * S)
    is_complete = lab.strategy.repair_goal(lab.cluster, "n3")
    assert not is_complete()
    lab.heal("n3", "n1 n2")
    lab.advance(2 * S)
    assert is_complete()
    lab.update(writer, "add", 1)
    lab.advance(2 * S)
    assert is_complete()
    lab.crash("n2")
    assert not is_complete()


def test_a_repair_counts_the_updates_that_no_peer_has() -> None:
    lab, _ = with_updates(3)
    assert lab.strategy.repair_left(lab.cluster, "n2") is None
    count, gossip = lab.strategy.repair_left(lab.cluster, "n1"), lab.node("n1").gossip
    gossip.send_deltas("n2")
    assert count() == 3
    gossip.learn("n2", GossipAck("n2.1", "n1.1", 2))
    assert count() == 1


@pytest.mark.parametrize(
    ("asked", "full", "granted"), [(2, False, 2), (3, False, 3), (4, False, 3), (-1, False, 0), (2, True, 0)]
)
def test_an_escrow_replica_grants_what_it_holds_and_can_record(asked: int, full: bool, granted: int) -> None:
    node = Lab("escrow", sequential=Tickets(9)).node("n1")
    node.disk.full = full
    assert node.holdings.give("n2", RightsRequest("k0", "n2.1", asked)).n == granted
    assert node.holdings.held("k0") == 3 - granted


@pytest.mark.parametrize(("amount", "reply_type", "stood_in"), [(10, Ok, 0), (14, Ok, 1), (15, Refused, 0)])
def test_an_isolated_escrow_replica_spends_its_share_and_the_stand_in_limit(amount, reply_type, stood_in) -> None:
    lab = Lab("escrow", sequential=Bank(30), stand_in_limit="4")
    lab.cut("n1", "n2 n3")
    withdrawal = lab.update("n1", "withdraw", amount)
    lab.advance(1 * S)
    assert isinstance(withdrawal.reply, reply_type)
    assert lab.cluster.reached["stood-in"] == stood_in
    assert lab.cluster.reached["refused-with-stock-left"] == (reply_type is Refused)


def test_an_escrow_replica_skips_silent_peers_for_five_seconds() -> None:
    lab = Lab("escrow", sequential=Bank(30), jitter_ppm=0)
    lab.cut("n1", "n2 n3")
    for at in (0, 5200 * MS - 1, 5200 * MS):
        lab.later(at, lab.update, "n1", "withdraw", 11)
    lab.advance(6 * S)
    waits_ms = [(request.replied - request.at) // MS for request in lab.asked.values()]
    assert waits_ms == [202, 2, 202]


def test_the_ticket_index_ignores_sales_that_it_knows_and_those_cancelled_before_it_heard_of_them() -> None:
    sale = ORSet().store.put("n1.1", 5, ())
    ((dot, _),) = sale.entries
    index, nothing = TicketIndex(sale), ORSet().store
    index.follow((dot,), sale, sale)
    assert (index.tickets, index.of(5)) == ((5,), (dot,))
    index.follow((dot,), sale, nothing)
    index.follow((dot,), nothing, nothing)
    assert (index.tickets, index.of(5)) == ((), ())


@pytest.mark.parametrize(("ahead_us", "trusted"), [(-1 * S, True), (500 * MS, True), (500 * MS + 1, False)])
def test_a_causal_node_distrusts_clocks_more_than_the_bound_ahead_of_the_median(ahead_us: int, trusted: bool) -> None:
    lab = Lab("causal", jitter_ppm=0)
    lab.advance(2200 * MS)
    fast = lab.node("n1")
    fast.clock.jump(ahead_us)
    stamped = Delta("k0", StoredVersion(MIN_TIMESTAMP.next(fast.wall, "n1"), 7, ()))
    assert fast.clocks.own_is_wrong is not trusted
    assert lab.node("n3").clocks.is_within_bound([stamped]) is trusted


@pytest.mark.parametrize(("round_trip_us", "offsets"), [(500 * MS, {"n2": 7 * S + 250 * MS}), (500 * MS + 1, {})])
def test_a_clock_reading_counts_from_the_middle_of_its_round_trip_unless_that_was_too_slow(round_trip_us, offsets):
    clocks = Lab("causal").node("n1").clocks
    clocks.on_time_reply("n2", TimeReply(-round_trip_us, 7 * S))
    assert clocks.wall_offsets == offsets
    assert clocks.time_of_day() == 0, "of two clocks, the earlier is the reference"


@pytest.mark.parametrize(
    ("concurrent", "data_type", "overwritten"), [(True, Counter(), 2), (True, Register(), 0), (False, Counter(), 0)]
)
def test_causal_replicas_report_concurrent_updates_that_replace_each_other(concurrent, data_type, overwritten) -> None:
    lab = Lab("causal", nodes={"n1": "us", "n2": "eu"}, sequential=data_type)
    for value, name in enumerate(("n1", "n2"), 1):
        lab.update(name, "add" if isinstance(data_type, Counter) else "write", value)
        lab.advance(5 * MS if concurrent else 1 * S)
    lab.advance(1 * S)
    assert lab.cluster.reached["concurrent-write-dropped"] == 2 * concurrent
    assert [sighting.state for sighting in lab.cluster.evidence.sightings] == [
        RareState.UPDATE_OVERWRITTEN
    ] * overwritten


def test_crdt_timestamps_increase_even_if_the_clock_goes_back() -> None:
    lab = Lab("crdt")
    lab.advance(2 * S)
    node = lab.node("n1")
    first = node.stamp()
    node.clock.jump(-1 * S)
    assert (first, node.stamp(), node.stamp()) == (2 * S, 2 * S + 1, 2 * S + 2)


def test_only_a_wiped_replicas_share_is_stranded() -> None:
    lab = Lab("escrow", sequential=Tickets(9))
    lab.update("n2", "reserve", 1)
    lab.advance(2 * S)
    inspector = lab.strategy.inspector_class(lab.cluster)
    assert (inspector.stranded_stock(), inspector.refilled_replicas()) == ({}, [])
    assert (inspector.share_of("n2", "k0"), inspector.shares("n1"), inspector.unspread_updates("n2")) == (2, [3], 0)
    lab.crash("n2", "wipe")
    assert (inspector.stranded_stock(), inspector.refilled_replicas()) == ({"n2": 2}, ["n2"])
    assert inspector.share_of("n2", "k0") is inspector.shares("n2") is None
