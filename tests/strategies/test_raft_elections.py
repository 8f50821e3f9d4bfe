"""Raft's elections, following Ongaro & Ousterhout 2014 and Ongaro's dissertation (D)."""

from __future__ import annotations

import pytest

from capgame.i18n import tr
from capgame.sim.requests import Ok, Refused
from capgame.sim.stepped import SteppedTimeline
from capgame.sim.timeline import RANK_MESSAGE, RANK_TIMER, EventOwner
from capgame.strategies.raft import AppendEntries, Candidate, RequestVote, RequestVoteReply, TimeoutNow
from capgame.values.log import LogEntry
from tests.strategies.raft_lab import FIVE, fill, idle, leaders, led
from tests.support.harness import MS, Lab, S
from tests.support.sampling import seeds

# ── elections (5.2)


def test_a_follower_that_hears_nothing_starts_an_election() -> None:
    lab = Lab("raft", election_timeout="500ms")
    assert not leaders(lab)
    lab.advance(3 * S)
    assert len(leaders(lab)) == 1


def test_each_server_votes_for_at_most_one_candidate_in_a_term() -> None:
    """The same candidate gets the vote again, and the vote survives a restart."""
    lab = idle()
    voter = lab.node("n3")
    assert voter.server.vote("n1", RequestVote(5, 0, 0, False, False)) == RequestVoteReply(5, True)
    assert voter.server.vote("n2", RequestVote(5, 0, 0, False, False)) == RequestVoteReply(5, False)
    assert voter.server.vote("n1", RequestVote(5, 0, 0, False, False)) == RequestVoteReply(5, True)
    lab.advance(10 * MS)
    lab.crash("n3", "lose")
    lab.boot("n3")
    lab.advance(10 * MS)
    assert lab.node("n3").server.vote("n2", RequestVote(5, 0, 0, False, False)) == RequestVoteReply(5, False)


def test_a_stale_term_is_rejected() -> None:
    """Votes and entries of an older term are refused, with the newer term."""
    lab = idle()
    node = fill(lab, "n3", term=4)
    assert node.server.vote("n1", RequestVote(3, 9, 3, False, False)) == RequestVoteReply(4, False)
    lab.node("n1").send("n3", AppendEntries(3, 0, 0, (LogEntry(3, None),), 1, 0))
    lab.advance(200 * MS)
    assert (node.log.entries.last, node.server.leader) == (0, None)
    assert lab.node("n1").server.term == 4 or lab.node("n1").server.term == 0  # only a leader listens to such answers


def test_a_leader_or_candidate_steps_down_on_a_newer_term() -> None:
    lab = led()
    leader = lab.node("n1")
    lab.cut("n1", "n2 n3")
    asked = lab.write("n1", 7)
    lab.advance(100 * MS)
    leader.server.observe(9)
    assert leader.role.word == "follower"
    lab.advance(100 * MS)
    assert asked.reply is None  # whoever was to answer is gone
    leader.become(Candidate(leader.server))
    lab.advance(10 * MS)
    leader.server.observe(99)
    assert leader.role.word == "follower"


@pytest.mark.parametrize("tried", seeds(8, 100))
@pytest.mark.slow
def test_at_most_one_leader_a_term(tried: range) -> None:
    """Over many split votes, no two nodes ever lead in one term."""
    for seed in tried:
        lab = Lab("raft", nodes=FIVE, election_timeout="100ms", pre_vote="off", seed=f"S{seed}", between_us=80 * MS)
        lab.disturb(loss_ppm=300_000, duplicate_ppm=200_000, reorder_ppm=300_000)
        lab.advance(4 * S)
        reigns = [(reign.epoch, reign.node) for reign in lab.cluster.leaderships]
        assert len({epoch for epoch, _ in reigns}) == len(reigns), (seed, reigns)


# ── the election restriction (5.4.1)


@pytest.mark.parametrize(
    ("mine", "last", "last_term", "granted"),
    [
        ((1, 1, 1), 3, 1, True),  # the same
        ((1, 1, 1), 2, 1, False),  # shorter
        ((1, 1, 1), 4, 1, True),  # longer
        ((1, 1, 1), 1, 2, True),  # a later term outweighs length
        ((1, 1, 2), 9, 1, False),  # length does not outweigh a later term
    ],
)
def test_a_voter_denies_a_log_less_up_to_date_than_its_own(
    mine: tuple[int, ...], last: int, last_term: int, granted: bool
) -> None:
    """The later term of the last entry, then the longer log."""
    voter = fill(idle(), "n3", *mine, term=2)
    assert voter.server.vote("n1", RequestVote(3, last, last_term, False, False)) == RequestVoteReply(3, granted)


# ── pre-vote (D 9.6)


def test_a_returned_server_does_not_disturb_with_pre_vote() -> None:
    """Cut off for long, it comes back with the term that it left with; without pre-vote it deposes the leader."""
    terms = {}
    for switch in ("on", "off"):
        lab = led(pre_vote=switch, election_timeout="500ms")
        lab.cut("n3", "n1 n2")
        lab.advance(10 * S)
        lab.heal("n3", "n1 n2")
        lab.advance(5 * S)
        terms[switch] = lab.node("n1").server.term
        assert len(leaders(lab)) == 1
    assert terms["on"] == 1
    assert terms["off"] > 5


def test_a_pre_vote_changes_no_term_and_is_denied_while_a_leader_is_heard() -> None:
    lab = Lab("raft", election_timeout="500ms")
    voter = lab.node("n3")
    assert voter.server.vote("n1", RequestVote(1, 0, 0, True, False)) == RequestVoteReply(0, True)
    assert voter.server.vote("n2", RequestVote(1, 0, 0, True, False)) == RequestVoteReply(0, True)
    assert (voter.server.term, voter.server.voted) == (0, None)
    lab = led()
    assert lab.node("n3").server.vote("n2", RequestVote(2, 9, 9, True, False)) == RequestVoteReply(1, False)


def test_a_resumed_node_handles_queued_heartbeats_before_its_election_timer() -> None:
    """With the usual event ranks the timer would fire first, and start an election."""

    class KeepsRanks(SteppedTimeline):
        def resume(self, owner: EventOwner) -> None:
            held, owner.held = owner.held, []
            super().resume(owner)
            for action, argument in held:
                rank = RANK_MESSAGE if getattr(action, "__name__", "") == "receive" else RANK_TIMER
                self.at(self.now, rank, owner, action, argument)

    terms = []
    for kernel in (SteppedTimeline, KeepsRanks):
        lab = Lab("raft", kernel=kernel, leader="n1", pre_vote="off", election_timeout="500ms")
        lab.advance(2 * S)
        for _ in range(5):
            lab.pause("n2")
            lab.advance(3 * S)
            lab.resume("n2")
            lab.advance(1 * S)
        terms.append(lab.node("n1").server.term)
    assert terms[0] == 1
    assert terms[1] > 1


# ── transfer (D 3.10)


def test_a_transfer_takes_a_round_trip_and_loses_nothing() -> None:
    """A write during the transfer is refused."""
    lab = led()
    before = lab.write("n1", 7)
    lab.advance(10 * MS)
    assert lab.operate("transfer", "n3") is None
    lab.advance(10 * MS)
    meanwhile = lab.write("n1", 8)
    lab.advance(1 * S)
    assert leaders(lab) == ["n3 2"]
    assert before.reply == Ok(7, "n1")
    assert meanwhile.reply == Refused("n1 is handing over")


def test_nothing_enters_the_log_during_a_transfer() -> None:
    """Logged reads would leave the successor behind, and it could not be elected."""
    lab = led(reads="log")
    lab.operate("transfer", "n3")
    assert lab.operate("reconfigure", "n1", "n2") == tr("strategies.raft-handing-over", name="n1", successor="n3")
    asked = []
    for _ in range(20):
        asked.append(lab.read("n1"))
        lab.advance(10 * MS)
    assert leaders(lab) == ["n3 2"]
    assert isinstance(asked[0].reply, Ok)


def test_a_transfer_to_an_unreachable_node_is_abandoned() -> None:
    """After an election timeout the leader takes writes again."""
    lab = led()
    lab.cut("n3", "n1 n2")
    lab.operate("transfer", "n3")
    lab.write("n1", 7)
    lab.advance(1_100 * MS)
    asked = lab.write("n1", 8)
    lab.advance(100 * MS)
    assert asked.reply == Ok(8, "n1")
    assert leaders(lab) == ["n1 1"]


def test_timeout_now_from_an_older_term_is_ignored() -> None:
    lab = led()
    follower = lab.node("n2")
    follower.server.campaign_now("n1", TimeoutNow(0))
    assert follower.role.word == "follower"


def test_the_initial_vote_survives_a_crash_at_time_zero() -> None:
    """Term 1 starts with a leader, so two new votes in it would elect a second one."""
    lab = Lab("raft", leader="n1")
    for name in ("n2", "n3"):
        lab.crash(name)
        lab.boot(name)
    lab.cut("n1", "n2 n3")
    lab.advance(10 * S)
    terms = [reign.epoch for reign in lab.cluster.leaderships]
    assert terms[0] == 1 < terms[1]
    assert len(terms) == len(set(terms))


# ── the timeout is turned


def test_a_shorter_election_timeout_takes_effect_at_once() -> None:
    """Both for followers and for candidates whose timers were set with the longer one."""
    lab = Lab("raft", election_timeout="10s", leader="n1")
    lab.advance(2 * S)
    lab.tune("election-timeout", "300ms")
    lab.crash("n1")
    lab.advance(2 * S)
    assert len(leaders(lab)) == 1

    alone = Lab("raft", election_timeout="5s", pre_vote="off")
    alone.cut("n1", "n2", "n3")
    alone.advance(10 * S)
    assert all(role.startswith("candidate") for role in alone.roles().values())  # they wait up to ten seconds
    alone.heal("n1", "n2", "n3")
    alone.tune("election-timeout", "300ms")
    alone.advance(2 * S)
    assert len(leaders(alone)) == 1


def test_shortening_the_election_timeout_does_not_depose_the_leader() -> None:
    """Its next heartbeat was a second away, so it must send one at once."""
    lab = Lab("raft", election_timeout="10s", leader="n1")
    lab.advance(1_900 * MS)
    lab.tune("election-timeout", "150ms")
    lab.advance(2 * S)
    assert leaders(lab) == ["n1 1"]
