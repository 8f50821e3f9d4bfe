"""CheckQuorum and PreVote: Ongaro's dissertation (D), 6.2 and 4.2.3.

The two partial partitions are from Howard & Abraham, "Raft does not guarantee liveness in the face of network faults"
(2020), which analyses Cloudflare's incident of 2020-11-02.
"""

from __future__ import annotations

import pytest

from capgame.game.headless import run_level
from capgame.sim.requests import Ok
from capgame.strategies.raft import RequestVote, RequestVoteReply
from tests.strategies.raft_lab import FIVE, leaders, led
from tests.support.harness import MS, Lab, S
from tests.support.level_files import case


def half_deaf(**knobs: str) -> Lab:
    """The first topology: n3 leads; n4 hears n2 only, n5 hears n3 only."""
    lab = Lab("raft", nodes=FIVE, leader="n3", election_timeout="500ms", **knobs)
    lab.advance(1 * S)
    lab.cut("n4", "n1 n3 n5")
    lab.cut("n5", "n1 n2")
    return lab


def half_heard(**knobs: str) -> Lab:
    """The second: n4 leads and is heard by n2 only; n5 is down; n1, n2 and n3 hear each other, and are a majority."""
    lab = Lab("raft", nodes=FIVE, leader="n4", election_timeout="500ms", **knobs)
    lab.advance(1 * S)
    lab.crash("n5")
    lab.cut("n4", "n1 n3")
    return lab


def answered(lab: Lab, seconds: int) -> int:
    """Send a write to n1 every 100 ms, and return how many succeed within 250 ms."""
    asked = []
    for number in range(10 * seconds):
        asked.append(lab.write("n1", 1000 + number))
        lab.advance(100 * MS)
    lab.advance(250 * MS)
    return sum(isinstance(one.reply, Ok) and one.replied - one.at <= 250 * MS for one in asked)


def test_partially_connected_nodes_keep_deposing_a_plain_raft_leader() -> None:
    """n4 campaigns with ever higher terms, which n2 passes on."""
    lab = half_deaf(pre_vote="off", check_quorum="off")
    plain = answered(lab, 20)
    assert len(lab.cluster.leaderships) > 5
    assert plain < 180


@pytest.mark.parametrize("knobs", [{"check_quorum": "off"}, {"pre_vote": "off"}, {}], ids=["pre-vote", "check", "both"])
def test_pre_vote_or_check_quorum_stops_disruption_by_partially_connected_nodes(knobs: dict[str, str]) -> None:
    """A node that hears a leader doesn't vote for n4."""
    lab = half_deaf(**knobs)
    assert answered(lab, 20) == 200
    assert leaders(lab) == ["n3 1"]


def test_with_pre_vote_alone_a_leader_heard_by_one_follower_blocks_the_majority() -> None:
    """n2 hears n4 and refuses its pre-vote; n1 and n3 are two; n4 commits nothing."""
    lab = half_heard(check_quorum="off")
    assert answered(lab, 20) == 0
    assert leaders(lab) == ["n4 1"]


def test_with_check_quorum_that_leader_steps_down_and_the_majority_elects_another() -> None:
    """One of n1, n2 and n3 leads within a few timeouts, and is never deposed."""
    lab = half_heard()
    lab.advance(3 * S)
    assert lab.cluster.reached["leader-stepped-down-by-check-quorum"] == 1
    (leader,) = leaders(lab)
    assert leader.split()[0] in ("n1", "n2", "n3")
    assert answered(lab, 20) == 200
    assert leaders(lab) == [leader]


def test_plain_raft_replaces_a_leader_heard_by_one_follower() -> None:
    """A newer term reaches n4 through n2, so here the disruption helps."""
    lab = half_heard(pre_vote="off", check_quorum="off")
    lab.advance(5 * S)
    assert any(leader.split()[0] in ("n1", "n2", "n3") for leader in leaders(lab))


def test_an_isolated_leader_steps_down_after_an_election_timeout() -> None:
    """The timeout counts from the last reply."""
    lab = led(election_timeout="500ms")
    lab.cut("n1", "n2 n3")
    lab.advance(350 * MS)
    assert leaders(lab) == ["n1 1"]
    lab.advance(300 * MS)
    assert "n1 1" not in leaders(lab)


def test_a_leader_of_three_stays_with_one_reachable_follower() -> None:
    lab = led(election_timeout="500ms")
    lab.cut("n1", "n3")
    lab.advance(5 * S)
    assert leaders(lab) == ["n1 1"]


def test_check_quorum_ignores_vote_requests_while_a_leader_is_heard() -> None:
    """D 4.2.3: a server that is cut off from the leader, or was removed, must not depose it."""
    for switch, answer in (("on", RequestVoteReply(1, False)), ("off", RequestVoteReply(5, True))):
        lab = led(check_quorum=switch)
        assert lab.node("n2").server.vote("n3", RequestVote(5, 9, 9, False, False)) == answer
        assert lab.node("n1").server.vote("n3", RequestVote(5, 9, 9, False, False)) == answer


def test_a_leader_that_stepped_down_stops_serving_local_reads() -> None:
    """So its reads are stale for at most an election timeout."""
    lab = led(reads="local", election_timeout="500ms")
    lab.write("n1", 7)
    lab.advance(500 * MS)
    lab.cut("n1", "n2 n3")
    lab.advance(2 * S)
    asked = lab.read("n1")
    lab.advance(100 * MS)
    assert not isinstance(asked.reply, Ok)


@pytest.mark.slow
def test_vote_gets_a_full_timeout_after_a_slow_pre_vote():
    on, off = (run_level(case("prevote-timer"), knobs={"pre-vote": value}).result for value in ("on", "off"))
    assert on.uptime.in_time > 0.8 * off.uptime.in_time > 0
