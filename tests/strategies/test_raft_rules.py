"""Raft's timers, batch sizes and bookkeeping, each at its boundary."""

from __future__ import annotations

import pytest

from capgame.sim.requests import Write
from capgame.strategies.raft.membership import MembershipHistory
from capgame.strategies.raft.messages import (
    AppendEntries,
    AppendEntriesReply,
    ConfirmLeadership,
    Readmit,
    RequestVote,
    TimeoutNow,
)
from capgame.values.log import LogEntry, TermLog
from capgame.values.quorum import Membership
from tests.strategies.outbox import Outbox
from tests.strategies.raft_lab import FIVE, MemoryStorage, idle, leaders, led
from tests.support.harness import MS, Lab, S


def grants_pre_vote(lab: Lab, name: str) -> bool:
    server = lab.node(name).server
    return server.vote("n3", RequestVote(server.term + 1, 99, 99, True, False, server.log.origin)).granted


def append(leader, count: int) -> None:
    for number in range(count):
        leader.replication.append(Write("k0", number, 100 + number))


def test_a_node_that_has_never_heard_a_leader_votes_at_once() -> None:
    assert grants_pre_vote(idle(), "n1")


@pytest.mark.parametrize(("waited_us", "granted"), [(1 * S - 1, False), (1 * S, True)])
@pytest.mark.parametrize("restarted", [False, True])
def test_a_voter_protects_a_possible_leader_for_one_election_timeout(restarted, waited_us, granted) -> None:
    lab = led()
    lab.cut("n1", "n2", "n3")
    lab.advance(100 * MS)
    if restarted:
        lab.crash("n2")
        lab.boot("n2")
    else:
        lab.node("n2").server.follow_leader("n1", 1)
    lab.advance(waited_us)
    assert grants_pre_vote(lab, "n2") is granted


def test_members_of_a_forced_cluster_do_not_protect_their_old_leader() -> None:
    lab = led()
    assert not grants_pre_vote(lab, "n2")
    lab.operate("force", "n2", "n3")
    assert grants_pre_vote(lab, "n2")


def test_election_timeouts_spread_between_one_and_two_minimums() -> None:
    server, drawn = led().node("n2").server, []
    for _ in range(200):
        server.reset_election_timer()
        drawn.append(server.election_timer.left)
    assert 1 * S <= min(drawn) < 1050 * MS
    assert 1950 * MS < max(drawn) < 2 * S


def test_an_idle_leader_sends_ten_heartbeats_per_election_timeout() -> None:
    lab = led(election_timeout="2s", jitter_ppm=0)
    outbox = Outbox(lab.node("n1"))
    lab.advance(200 * MS - 1)
    assert outbox.take() == []
    lab.advance(1)
    assert [to for to, _ in outbox.take(AppendEntries)] == ["n2", "n3"]


@pytest.mark.parametrize(
    ("sent_ago_us", "answered_ago_us", "needed"),
    [(50 * MS - 1, 300 * MS, False), (50 * MS, 0, True), (70 * MS, 0, True), (0, 300 * MS + 1, True)],
)
def test_a_heartbeat_is_skipped_only_for_a_responsive_peer_that_just_got_entries(
    sent_ago_us: int, answered_ago_us: int, needed: bool
) -> None:
    node = led().node("n1")
    peer, outbox = node.role.replication.progress["n2"], Outbox(node)
    peer.sent_at, peer.acknowledged = node.now - sent_ago_us, node.now - answered_ago_us
    node.role.replication.replicate(beat=True)
    assert ("n2" in dict(outbox.take())) is needed


def test_entries_are_sent_in_batches_of_64() -> None:
    node = led().node("n1")
    append(node.role, 130)
    outbox = Outbox(node)
    for _ in range(4):
        node.role.replication.replicate()
    assert [(sent.prev, len(sent.entries)) for to, sent in outbox.take() if to == "n2"] == [(1, 64), (65, 64), (129, 2)]


@pytest.mark.parametrize(("backlog", "confirms"), [(1, True), (8, True), (9, False)])
def test_replication_doubles_as_a_leadership_check_unless_replies_will_be_slow(backlog: int, confirms: bool) -> None:
    lab = led()
    lab.advance(10 * MS)
    leader = lab.node("n1").role
    append(leader, backlog)
    leader.replication.replicate()
    assert (leader.replication.asked == lab.timeline.now) is confirms


def test_unanswered_leadership_checks_for_reads_are_thirty_milliseconds_apart() -> None:
    lab = led(jitter_ppm=0)
    lab.advance(9 * MS)
    outbox = Outbox(lab.node("n1"))
    for _ in range(8):
        lab.read("n1")
        lab.advance(10 * MS)
    sent_at = [check.sent for to, check in outbox.take(ConfirmLeadership) if to == "n2"]
    assert sent_at == [1010 * MS, 1040 * MS, 1070 * MS]


@pytest.mark.parametrize(("silence_us", "lost"), [(1 * S - 1, False), (1 * S, True)])
def test_a_leader_has_lost_its_quorum_after_one_election_timeout_without_a_majority(
    silence_us: int, lost: bool
) -> None:
    lab = led(check_quorum="off")
    lab.cut("n1", "n2 n3")
    lab.advance(100 * MS)
    leader = lab.node("n1").role
    last_reply_at = max(peer.replied_at for peer in leader.replication.progress.values())
    lab.advance(last_reply_at + silence_us - lab.timeline.now)
    assert leader.authority.has_lost_quorum() is lost


@pytest.mark.parametrize(("lacking", "caught_up"), [(0, True), (64, True), (65, False)])
def test_a_new_voter_has_caught_up_when_it_lacks_at_most_one_batch(lacking: int, caught_up: bool) -> None:
    leader = led().node("n1").role
    append(leader, lacking)
    assert leader.reconfiguration.caught_up("n2") is caught_up
    leader.replication.reset_progress("n2")
    assert not leader.reconfiguration.caught_up("n2")


def test_a_removed_voter_is_sent_entries_until_it_has_its_removal() -> None:
    lab = led(nodes=FIVE)
    lab.pause("n5")
    lab.operate("reconfigure", "n1", "n2", "n3")
    lab.advance(500 * MS)
    leader = lab.node("n1").role
    assert leader.replication.targets == ("n2", "n3", "n5")
    leader.record_match("n5", leader.log.memberships.index - 1)
    assert leader.replication.targets == ("n2", "n3", "n5")
    leader.record_match("n5", leader.log.memberships.index)
    assert leader.replication.targets == ("n2", "n3")


def test_a_membership_change_is_given_up_after_ten_seconds_without_the_newcomer() -> None:
    lab = led()
    lab.operate("reconfigure", "n1", "n2")
    lab.advance(1 * S)
    lab.cut("n3", "n1 n2")
    lab.operate("reconfigure", "n1", "n2", "n3")
    lab.advance(11 * S)
    assert [at for at, _ in lab.cluster.move_reports] == [12 * S]
    assert lab.node("n1").role.replication.targets == ("n2",)


def test_a_late_acknowledgement_moves_next_index_just_past_it_and_never_back() -> None:
    leader = led().node("n1").role
    append(leader, 5)
    peer, positions = leader.replication.progress["n2"], []
    for upto in (2, 5, 3, 99):
        leader.replication.record_match("n2", upto)
        positions.append((peer.match, peer.next))
    assert positions == [(2, 3), (5, 6), (5, 6), (6, 7)]


def test_a_stale_leader_is_rejected_with_the_current_term() -> None:
    node = led().node("n2")
    node.server.observe(3)
    outbox = Outbox(node)
    node.server.append("n1", AppendEntries(2, 1, 1, (), 1, sent=5))
    assert outbox.take() == [("n1", AppendEntriesReply(3, False, 0, 0, sent=5))]
    assert node.server.leader is None


@pytest.mark.parametrize(
    ("order", "role"),
    [
        (TimeoutNow(1), "candidate"),
        *((order, "follower") for order in (TimeoutNow(0), TimeoutNow(2), TimeoutNow(1, 7))),
    ],
)
def test_timeout_now_is_obeyed_only_in_its_own_term_and_cluster(order: TimeoutNow, role: str) -> None:
    node = led().node("n2")
    node.server.campaign_now("n1", order)
    assert node.view().role == role


@pytest.mark.parametrize(
    ("term", "boot", "readmitted"), [(3, 2, True), (2, 2, False), (4, 2, False), (3, 1, False), (3, 3, False)]
)
def test_a_wiped_node_accepts_readmission_only_for_its_term_and_boot(term: int, boot: int, readmitted: bool) -> None:
    lab = led()
    lab.crash("n2", "wipe")
    lab.boot("n2")
    server = lab.node("n2").server
    server.observe(3)
    server.on_readmit("n1", Readmit(term, boot, 0, Membership(("n1", "n2", "n3"))))
    assert server.is_voter is readmitted


def test_membership_history_at_the_index_of_each_change() -> None:
    first, second, third = (Membership((name,)) for name in ("n1", "n2", "n3"))
    log = TermLog(MemoryStorage(LogEntry(1, command) for command in (second, None, third)))
    history = MembershipHistory(0, first, log)
    assert [history.at(index) for index in range(5)] == [first, second, second, third, third]
    assert not history.record(3, first)
    assert not history.record(4, Membership(("n1",), (), 7))
    history.cut(4)
    history.drop(0)
    assert (history.at(0), history.newest) == (first, third)
    history.drop(1)
    history.cut(3)
    assert (history.at(0), history.newest) == (second, second)
    history.cut(0)
    assert history.index == 1


@pytest.mark.parametrize(
    ("move", "isolated", "probes"),
    [
        ("", "", ""),
        ("", "n1", "leader-stepped-down-by-check-quorum"),
        ("transfer n2", "", "handed-over"),
        ("transfer n2", "n2", "handing-over-given-up"),
        ("reconfigure n1 n2", "", "voters-joint voters-changed"),
    ],
)
def test_each_change_of_leader_or_voters_counts_only_for_its_own_probes(move: str, isolated: str, probes: str) -> None:
    lab = led()
    lab.cut(isolated, " ".join(name for name in lab.cluster.members if name != isolated))
    if move:
        assert lab.operate(*move.split()) is None
    lab.advance(5 * S)
    assert len(leaders(lab)) == 1
    assert lab.cluster.reached == dict.fromkeys(probes.split(), 1)
