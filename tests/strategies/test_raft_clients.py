"""Raft's guarantees to clients, following Ongaro's dissertation (D), and the golden transcript of an election."""

from __future__ import annotations

from statistics import median

import pytest

from capgame.sim.requests import Ok, Refused, Unsure
from capgame.strategies.raft import ConfirmLeadership, RequestVote, RequestVoteReply
from tests.strategies.raft_lab import fill, leaders, led
from tests.support.golden import check_golden
from tests.support.harness import GOLDEN, MS, Lab, S

# ── what the network brings twice


def test_a_duplicate_of_a_logged_write_is_not_refused() -> None:
    """The original may still commit, and a refusal would tell the client that it never will."""
    lab = led()
    asked = lab.write("n1", 7)
    lab.advance(1500)  # it is in the log of n1 and will be sent, and nobody has it yet
    n1 = lab.node("n1")
    n1.server.observe(2)
    n1.receive(("c:us", 1, asked.request))
    lab.advance(100 * MS)
    assert asked.reply is None or not isinstance(asked.reply, Refused)


# ── reads (D 6.4)


def deposed(reads: str) -> Lab:
    """Return a cluster in which n1 is cut off and still believes that it leads, while a new leader has taken
    a write.
    """
    lab = led(reads=reads, election_timeout="500ms", check_quorum="off")
    lab.write("n1", 7)
    lab.advance(500 * MS)
    lab.cut("n1", "n2 n3")
    lab.advance(3 * S)
    lab.write("n2", 8)
    lab.advance(500 * MS)
    assert lab.node("n1").role.word == lab.node(lab.cluster.leaderships[-1].node).role.word == "leader"
    assert len(leaders(lab)) == 2
    return lab


@pytest.mark.parametrize("reads", ["index", "lease", "log"])
def test_a_deposed_leader_does_not_answer_reads(reads: str) -> None:
    lab = deposed(reads)
    asked = lab.read("n1")
    lab.advance(2 * S)
    assert not isinstance(asked.reply, Ok)


def test_a_deposed_leader_serves_stale_local_reads() -> None:
    lab = deposed("local")
    asked = lab.read("n1")
    lab.advance(100 * MS)
    assert asked.reply == Ok(7, "n1")


def test_a_new_leader_answers_no_read_before_an_entry_of_its_term_is_committed() -> None:
    """Before that its commit index may be older than what its predecessor had answered."""
    lab = led(reads="index")
    lab.write("n1", 7)
    lab.advance(500 * MS)
    lab.cut("n1", "n2 n3")
    new = lab.node("n2")
    new.server.save_vote(2, "n2")
    new.server.lead()
    asked = lab.read("n2")
    lab.advance(39 * MS)
    assert asked.reply is None
    lab.advance(500 * MS)
    assert asked.reply == Ok(7, "n2")


def test_a_lease_read_needs_no_round_trip() -> None:
    waits = {}
    for reads in ("index", "lease"):
        lab = Lab("raft", nodes={"n1": "us", "n2": "eu", "n3": "ap"}, leader="n1", reads=reads)
        lab.advance(1 * S)
        asked = lab.read("n1")
        lab.advance(1 * S)
        waits[reads] = asked.replied - asked.at
    assert waits["lease"] < 5 * MS
    assert waits["index"] > 70 * MS


def apart() -> Lab:
    """Return a cluster whose leader is 80 ms from both followers, one second into its term."""
    lab = Lab("raft", nodes={"n1": "us", "n2": "eu", "n3": "ap"}, leader="n1", jitter_ppm=0)
    lab.advance(1 * S)
    return lab


def questions(lab: Lab) -> int:
    """Return how many leadership confirmations the leader sent to n2."""
    assert lab.timeline.trace.digest
    return sum(" n1>n2 0 Confirm " in line for line in lab.timeline.trace.kept)


def test_reads_are_batched_into_one_leadership_confirmation() -> None:
    """A confirmation sent before a read proves nothing for it. A heartbeat counts as one, and the next waits for 30 ms
    or for its reply.
    """
    lab = apart()  # and the leader has just sent one
    lab.advance(5 * MS)
    first = lab.read("n1")
    lab.advance(10 * MS)
    others = [lab.read("n1") for _ in range(20)]
    lab.advance(200 * MS)
    assert questions(lab) == 1
    assert {asked.replied for asked in (first, *others)} == {1 * S + (30 + 80 + 1) * MS}


def test_overloaded_followers_still_answer_heartbeats_and_confirmations() -> None:
    """Only entries queue at a slow machine, so no election starts."""
    lab = led()
    for name in ("n2", "n3"):
        lab.cluster.machines[name].slow(30)
    asked = []
    for number in range(1, 301):
        lab.write("n1", number, key=f"k{number}")
        if number % 3 == 0:
            asked.append(lab.read("n1"))
        lab.advance(20 * MS)
    lab.advance(2 * S)
    assert all(type(read.reply) is Ok for read in asked)
    assert median(read.replied - read.at for read in asked) < 10 * MS  # the first few wait for entries
    assert leaders(lab) == ["n1 1"]


def test_a_single_node_leader_answers_reads_at_once() -> None:
    lab = Lab("raft", nodes={"n1": "us"}, leader="n1", jitter_ppm=0)
    lab.advance(1 * S)
    for _ in range(10):
        read = lab.read("n1")
        lab.advance(137 * MS)
        assert (read.reply, read.replied - read.at) == (Ok(0, "n1"), 2 * MS)


def test_the_next_heartbeat_replaces_a_lost_confirmation() -> None:
    lab = apart()
    lab.cut("n1", "n2 n3")
    asked = lab.read("n1")
    lab.advance(20 * MS)
    lab.heal("n1", "n2 n3")
    lab.advance(200 * MS)
    assert questions(lab) == 1
    assert asked.reply == Ok(0, "n1")


def test_votes_are_denied_during_a_lease_except_for_a_transfer() -> None:
    """D 4.2.3."""
    lab = led(reads="lease")
    voter = lab.node("n2")
    assert voter.server.vote("n3", RequestVote(5, 9, 9, False, False)) == RequestVoteReply(1, False)
    assert voter.server.vote("n3", RequestVote(5, 9, 9, False, True)) == RequestVoteReply(5, True)


def test_a_leader_gives_up_its_lease_when_it_transfers_leadership() -> None:
    """The successor doesn't wait for the lease, so the old leader must not use it even if it is cut off at once."""
    lab = led(reads="lease")
    lab.operate("transfer", "n2")
    lab.advance(2 * MS)
    lab.cut("n1", "n2 n3")
    lab.advance(200 * MS)
    assert lab.node("n2").role.word == "leader"
    wrote = lab.write("n2", 8)
    lab.advance(200 * MS)
    assert wrote.reply == Ok(8, "n2")
    asked = lab.read("n1")
    lab.advance(100 * MS)
    assert not isinstance(asked.reply, Ok)


def test_a_confirmation_reply_with_a_newer_term_deposes_the_leader() -> None:
    lab = led()
    fill(lab, "n2", term=6).server.confirm("n1", ConfirmLeadership(1, lab.node("n1").now))
    lab.advance(10 * MS)
    assert (lab.node("n1").server.term, lab.node("n1").role.word) == (6, "follower")


def test_the_reads_move_overrides_the_read_mode_of_one_node() -> None:
    """`stale` reads the local copy, and `strong` confirms leadership whatever the knob says."""
    lab = led(election_timeout="500ms")
    lab.write("n1", 7)
    lab.advance(500 * MS)
    lab.cut("n3", "n1 n2")
    lab.advance(2 * S)
    lab.cluster.machines["n3"].reads = "stale"
    asked = lab.read("n3")
    lab.advance(10 * MS)
    assert asked.reply == Ok(7, "n3")
    lab = deposed("local")
    lab.cluster.machines["n1"].reads = "strong"
    asked = lab.read("n1")
    lab.advance(1 * S)
    assert asked.reply == Refused("n1 cannot reach a majority")


# ── clients (D 6.3)


def test_a_follower_forwards_to_the_leader() -> None:
    lab = led()
    asked = lab.write("n3", 7)
    lab.advance(500 * MS)
    assert asked.reply == Ok(7, "n1")


def test_a_forwarded_write_that_times_out_is_indeterminate() -> None:
    lab = led(election_timeout="5s")
    lab.cut("n1", "n2 n3")
    asked = lab.write("n3", 7)
    lab.advance(2 * S)
    assert isinstance(asked.reply, Unsure)


def test_a_retry_is_applied_once() -> None:
    """The same operation twice in the log does not undo what came between."""
    lab = led()
    lab.write("n1", 7, identity=1)
    lab.advance(100 * MS)
    lab.write("n1", 8, identity=2)
    lab.advance(100 * MS)
    again = lab.write("n2", 7, identity=1)
    lab.advance(500 * MS)
    assert again.reply == Ok(7, "n1")
    assert {node.log.state_machine.states["k0"] for node in lab.cluster.nodes} == {8}


# ── the whole story


def election(lab: Lab) -> None:
    """Run a first election, a crash, a partition, a heal and a leadership transfer."""
    for at, verb, arguments in (
        (2 * S, lab.write, ("n1", 1)),
        (3 * S, lab.crash, ("n2", "lose")),
        (5 * S, lab.write, ("n3", 2)),
        (6 * S, lab.boot, ("n2",)),
        (7 * S, lab.cut, ("n1", "n2 n3")),
        (9 * S, lab.read, ("n1",)),
        (9_500 * MS, lab.read, ("n3",)),
        (10 * S, lab.heal, ("n1", "n2 n3")),
        (11 * S, lab.operate, ("transfer", "n1")),
        (12 * S, lab.write, ("n2", 3)),
        (13 * S, lab.read, ("n3",)),
    ):
        lab.later(at, verb, *arguments)  # type: ignore[arg-type]  # verbs of several signatures, as written
    lab.play(14 * S)


def test_election_transcript_matches_the_golden_file() -> None:
    lab = Lab("raft", jitter_ppm=0, election_timeout="400ms")
    election(lab)
    golden = GOLDEN / "raft-election.txt"
    check_golden(golden, lab.transcript())


def test_switching_to_lease_reads_ignores_earlier_confirmations() -> None:
    """In `index` mode the voters promised nothing, and one may already have voted for another leader."""
    lab = led(reads="index")
    leader = lab.node("n1")
    assert leader.role.authority.has_lease()
    lab.tune("reads", "lease")
    assert not leader.role.authority.has_lease()
    lab.advance(300 * MS)
    assert leader.role.authority.has_lease()
