"""Chain replication's epochs, leases, ballots and state transfers, each at its boundary."""

from __future__ import annotations

import pytest

from capgame.sim.requests import Write
from capgame.sim.stream import StreamSegment
from capgame.strategies.chain.configuration import ChainConfiguration
from capgame.strategies.chain.messages import (
    Accept,
    BallotValue,
    CatchUpRequest,
    ChainUpdate,
    CommitAck,
    CommitQuery,
    Prepare,
    StateTransfer,
)
from capgame.values.log import LogEntry
from capgame.values.version import Version
from tests.strategies.outbox import Outbox
from tests.support.harness import MS, Lab, S

NODES = ("n1", "n2", "n3", "n4")
ENTRY = LogEntry(2, Write("k0", 7, 7))


def in_epoch_two() -> Lab:
    """Return the chain n1 > n2 > n3, from which the operator has removed n4."""
    lab = Lab("chain", nodes=dict.fromkeys(NODES, "us"), jitter_ppm=0)
    lab.advance(100 * MS)
    lab.operate("reconfigure", "n1", "n2", "n3")
    lab.advance(2 * S)
    assert lab.node("n2").register.epoch == 2
    return lab


@pytest.mark.parametrize(("epoch", "informed"), [(1, True), (2, False), (3, False)])
def test_only_the_sender_of_an_older_epoch_is_sent_the_current_configuration(epoch: int, informed: bool) -> None:
    node = in_epoch_two().node("n2")
    outbox = Outbox(node)
    node.propagation.on_commit_ack("n3", CommitAck(epoch, 0))
    assert outbox.take(BallotValue) == [("n3", node.register.decided)] * informed
    assert node.cluster.reached["old-epoch-refused"] == informed


@pytest.mark.parametrize(
    ("source", "epoch", "accepted"),
    [("n2", 2, True), ("n1", 2, False), ("n4", 2, False), ("n2", 1, False), ("n2", 3, False)],
)
@pytest.mark.parametrize("whole_state", [False, True])
def test_a_member_takes_data_only_from_its_predecessor_in_its_epoch(whole_state, source, epoch, accepted) -> None:
    node = in_epoch_two().node("n3")
    if whole_state:
        node.extension.on_state_transfer(source, StateTransfer(epoch, 1, 2, node.log.state_machine.image()))
    else:
        node.propagation.on_update(source, ChainUpdate(epoch, 0, 0, (ENTRY,), 0, False))
    assert node.log.commit == accepted


@pytest.mark.parametrize(
    ("source", "epoch", "committed"), [("n3", 2, 1), ("n1", 2, 0), ("n4", 2, 0), ("n3", 1, 0), ("n3", 3, 0)]
)
def test_a_member_commits_only_on_its_successors_word_in_its_epoch(source: str, epoch: int, committed: int) -> None:
    node = in_epoch_two().node("n2")
    node.log.append(ENTRY)
    node.propagation.on_commit_ack(source, CommitAck(epoch, 5))
    assert node.log.commit == committed


def test_an_update_after_a_gap_is_answered_with_a_request_to_catch_up() -> None:
    node = in_epoch_two().node("n2")
    outbox = Outbox(node)
    node.propagation.on_update("n1", ChainUpdate(2, 1, 2, (ENTRY,), 0, False))
    assert outbox.take() == [("n1", CatchUpRequest(2, 0))]
    for _ in range(2):
        node.propagation.on_update("n1", ChainUpdate(2, 0, 0, (ENTRY,), 0, False))
    assert (node.log.entries.last, len(outbox.take(StreamSegment))) == (1, 1)


@pytest.mark.parametrize(
    ("asked", "asker", "replies"),
    [
        ("n1", "n2", [ChainUpdate] * 3),
        ("n3", "n4", [StateTransfer] * 2),
        ("n2", "n4", []),
        ("n3", "n1", []),
        ("n2", "n1", []),
    ],
)
def test_a_successor_is_sent_entries_and_a_joiner_at_most_two_states_by_the_tail(asked, asker, replies) -> None:
    node = in_epoch_two().node(asked)
    outbox = Outbox(node)
    for _ in range(3):
        node.extension.send_missing_state(asker, CatchUpRequest(2, 0))
    assert [type(segment.body) for _, segment in outbox.take(StreamSegment)] == replies


def test_only_the_tail_of_the_askers_epoch_vouches_for_the_commit_index() -> None:
    lab = in_epoch_two()
    queries = [(name, epoch) for name in NODES for epoch in (1, 2, 3)]
    sure = [query for query in queries if lab.node(query[0]).propagation.which("n1", CommitQuery(query[1])).sure]
    assert sure == [("n3", 2)]


@pytest.mark.parametrize(
    ("epoch", "chain", "hold_us"), [(3, "n1 n2 n3 n4", 0), (3, "n2 n3", 1 * S), (4, "n1 n2 n3", 1 * S)]
)
def test_commits_wait_for_old_leases_only_if_a_member_may_have_been_removed(epoch, chain, hold_us) -> None:
    node = in_epoch_two().node("n3")
    node.register.learn(BallotValue(Version(99, "n1"), ChainConfiguration(epoch, tuple(chain.split()), NODES)))
    assert max(0, node.propagation.hold_until - node.now) == hold_us


@pytest.mark.parametrize(("elapsed_us", "leased"), [(900 * MS - 1, True), (900 * MS, False)])
def test_a_lease_lasts_900_ms_from_the_last_heartbeat_that_a_majority_echoed(elapsed_us: int, leased: bool) -> None:
    lab = in_epoch_two()
    lab.advance(50 * MS)
    lab.cut("n1", "n2 n3 n4")
    lab.advance(2 * S + elapsed_us - lab.timeline.now)  # the heartbeats at 2.1 s echoed those at 2.0 s
    assert lab.node("n1").detector.has_lease() is leased


def test_a_restarted_node_has_no_lease_and_waits_for_those_of_others() -> None:
    lab = in_epoch_two()
    lab.crash("n3")
    lab.boot("n3")
    node = lab.node("n3")
    assert not node.detector.has_lease()
    assert node.propagation.hold_until == node.now + 1 * S


@pytest.mark.parametrize(("detect", "limit_us"), [("2s", 2 * S), ("off", 3 * S)])
def test_a_peer_is_silent_from_exactly_the_detection_time(detect: str, limit_us: int) -> None:
    lab = Lab("chain", detect=detect)
    lab.crash("n3")
    lab.advance(limit_us - 1)
    assert lab.node("n1").detector.silent() == ()
    lab.advance(1)
    assert lab.node("n1").detector.silent() == ("n3",)


def test_voters_propose_in_the_order_of_the_nodes_that_they_hear() -> None:
    lab = Lab("chain", nodes=dict.fromkeys(NODES, "us"), detect="500ms", jitter_ppm=0)
    lab.crash("n1")
    lab.advance(800 * MS)
    assert [node.manager.turn() for node in lab.cluster.nodes] == [1, 2, 3]
    assert lab.node("n2").register.epoch == 1
    lab.advance(10 * MS)
    assert lab.node("n2").register.epoch == 2


@pytest.mark.parametrize(("number", "granted"), [(49, False), (50, True), (51, True)])
def test_an_acceptor_rejects_only_ballots_below_its_promise(number: int, granted: bool) -> None:
    register, ballot = in_epoch_two().node("n2").register, Version(number, "n1")
    register.prepare("n1", Prepare(Version(50, "n1")))
    assert not register.is_open
    assert register.accept("n1", Accept(ballot, register.configuration)).granted is granted
    assert register.is_open is granted
    assert register.prepare("n1", Prepare(ballot)).granted is granted


@pytest.mark.parametrize(
    ("chain", "probe"),
    [
        ("n2 n3 n4", "head-failed-over"),
        ("n1 n3 n4", "middle-removed"),
        ("n1 n2 n4", "middle-removed"),
        ("n1 n2 n3", "tail-failed-over"),
        ("n1 n2 n3 n4 n5", "rejoined-at-tail"),
    ],
)
def test_each_change_of_the_chain_counts_for_one_probe(chain: str, probe: str) -> None:
    lab, before = Lab("chain"), ChainConfiguration(1, NODES, NODES)
    lab.node("n1").manager.count(before, before.with_chain(tuple(chain.split())))
    assert lab.cluster.reached == {probe: 1}


def test_reconfigure_is_complete_when_the_joiner_is_in_every_members_chain() -> None:
    lab = in_epoch_two()
    assert lab.strategy.membership_goal(lab.cluster, NODES[:3]) is None
    assert lab.strategy.move_outcome(lab.cluster, "reconfigure", NODES[:3]) == ""
    assert lab.operate("reconfigure", *NODES) is None
    assert "n4" in lab.strategy.move_outcome(lab.cluster, "reconfigure", NODES)
    is_complete = lab.strategy.membership_goal(lab.cluster, NODES)
    assert not is_complete()
    lab.advance(3 * S)
    assert is_complete()
    lab.crash("n4")
    assert not is_complete()
