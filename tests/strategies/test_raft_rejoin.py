"""Raft after wiped disks and forced reconfigurations."""

from __future__ import annotations

from capgame.i18n import tr
from capgame.sim.requests import Ok
from capgame.strategies.raft import AppendEntries, AppendEntriesReply, RequestVote, TimeoutNow, WipedReply
from tests.strategies.raft_lab import FIVE, leaders, led
from tests.support.harness import MS, Lab, S


def five(**knobs: str) -> Lab:
    lab = Lab("raft", nodes=FIVE, leader="n1", election_timeout="500ms", **knobs)
    lab.advance(1 * S)
    return lab


def wipe(lab: Lab, *names: str) -> None:
    for name in names:
        lab.crash(name, "wipe")
        lab.boot(name)


# ── a wiped disk


def test_a_wiped_voter_neither_votes_nor_campaigns_until_it_has_caught_up() -> None:
    """It may have voted in this term, or held an entry that only it and a crashed leader had."""
    lab = led(election_timeout="500ms")
    lab.cut("n2", "n1 n3")
    wipe(lab, "n2")
    lab.advance(5 * S)
    node = lab.node("n2")
    assert not node.server.is_voter
    assert node.role.word == "follower"  # nor does it campaign
    assert node.view().role == "non-voter"
    assert node.server.vote("n3", RequestVote(99, 99, 99, False, False)) is None
    node.server.campaign_now("n3", TimeoutNow(node.server.term))
    assert node.role.word == "follower"


def test_a_write_held_only_by_a_wiped_voter_and_a_crashed_leader_survives() -> None:
    """n2 and n3 are a majority, but must wait for n1 because n2 was wiped."""
    lab = led(election_timeout="500ms")
    lab.cut("n3", "n1 n2")
    wrote = lab.write("n1", 7)
    lab.advance(100 * MS)
    assert wrote.reply == Ok(7, "n1")
    lab.crash("n1")
    wipe(lab, "n2")
    lab.heal("n3", "n1 n2")
    lab.advance(5 * S)
    assert not leaders(lab)
    lab.boot("n1")
    lab.advance(5 * S)
    asked = lab.read("n3")
    lab.advance(500 * MS)
    assert isinstance(asked.reply, Ok)
    assert asked.reply.value == 7
    assert lab.node("n2").server.is_voter


def test_acknowledgements_of_a_wiped_voter_do_not_count_towards_a_quorum() -> None:
    lab = led(election_timeout="5s")
    lab.cut("n3", "n1 n2")
    wipe(lab, "n2")
    lab.advance(600 * MS)
    wrote, asked = lab.write("n1", 7), lab.read("n1")
    lab.advance(2 * S)
    assert (wrote.reply, asked.reply) == (None, None)
    assert lab.node("n2").log.entries.last == lab.node("n1").log.entries.last
    lab.heal("n3", "n1 n2")
    lab.advance(1 * S)
    assert wrote.reply == Ok(7, "n1")


def test_a_wiped_voter_counts_again_once_a_majority_without_it_commits_its_log() -> None:
    lab = led()
    lab.write("n1", 7)
    lab.advance(500 * MS)
    wipe(lab, "n2")
    lab.advance(1 * S)
    assert lab.node("n2").server.is_voter
    assert lab.node("n1").role.replication.wiped == ()
    assert lab.settled() == {"n1": 7, "n2": 7, "n3": 7}
    assert lab.cluster.reached["blank-welcomed"] == 1
    lab.crash("n3")
    wrote = lab.write("n1", 8)
    lab.advance(100 * MS)
    assert wrote.reply == Ok(8, "n1")


def test_a_stale_leader_cannot_readmit_a_wiped_voter() -> None:
    """The wiped node had voted for a new leader, and hears the old one first. That one has no majority without it."""
    lab = led(election_timeout="500ms", check_quorum="off")
    lab.cut("n1", "n2 n3")
    lab.advance(3 * S)
    new = leaders(lab)[-1]
    assert new.startswith(("n2", "n3"))
    old = lab.node("n1")
    voter = "n2" if new.startswith("n3") else "n3"
    lab.cut(voter, "n2 n3")
    wipe(lab, voter)
    lab.heal("n1", voter)
    lab.advance(1 * S)
    assert old.role.word == "leader"
    assert old.role.replication.wiped == (voter,)
    assert not lab.node(voter).server.is_voter


def test_a_power_loss_at_time_zero_is_not_treated_as_a_wipe() -> None:
    """The initial vote is on disk before the run starts."""
    lab = Lab("raft", leader="n1")
    lab.crash("n2", "lose")
    lab.boot("n2")
    node = lab.node("n2")
    assert node.server.is_intact
    assert (node.server.term, node.server.voted) == (1, "n1")


def test_a_wiped_leader_follows_its_successor() -> None:
    lab = led(election_timeout="300ms")
    lab.write("n1", 7)
    lab.advance(500 * MS)
    wipe(lab, "n1")
    lab.advance(3 * S)
    assert leaders(lab)[0].startswith(("n2", "n3"))
    assert lab.node("n1").server.is_voter
    assert lab.settled() == {"n1": 7, "n2": 7, "n3": 7}


def test_a_wiped_majority_elects_no_leader_until_forced() -> None:
    lab = led(election_timeout="300ms")
    wipe(lab, "n2", "n3")
    lab.advance(5 * S)
    assert all(not lab.node(name).server.is_voter for name in ("n2", "n3"))
    assert not leaders(lab)
    assert lab.operate("force", "n1") is None
    lab.advance(2 * S)
    assert leaders(lab)[0].startswith("n1")


def test_a_reply_from_before_a_second_wipe_does_not_readmit_the_voter() -> None:
    lab = led()
    wipe(lab, "n2")
    lab.advance(1 * MS)
    leader = lab.node("n1")
    wipe(lab, "n2")
    lab.advance(120 * MS)
    role = leader.role
    proof = role.rejoining["n2"].proof
    role.on_wiped_reply("n2", WipedReply(2, AppendEntriesReply(1, True, proof, 1, 0)))
    assert role.rejoining["n2"].boot == 3


# ── force


def test_force_loses_writes_that_only_the_unlisted_nodes_had() -> None:
    lab = five()
    lab.write("n1", 7)
    lab.advance(100 * MS)
    lab.cut("n4 n5", "n1 n2 n3")
    lost = lab.write("n1", 8)
    lab.advance(100 * MS)
    assert lost.reply == Ok(8, "n1")
    for name in ("n1", "n2", "n3"):
        lab.crash(name)
    lab.advance(3 * S)
    assert not leaders(lab)
    assert lab.operate("force", "n4", "n5") is None
    lab.advance(2 * S)
    assert leaders(lab)[0].startswith(("n4", "n5"))
    asked = lab.read("n4")
    lab.advance(100 * MS)
    assert isinstance(asked.reply, Ok)
    assert asked.reply.value == 7


def test_forcing_a_minority_beside_a_live_majority_causes_lasting_split_brain() -> None:
    """Both clusters accept writes and ignore each other, even after the heal."""
    lab = five()
    lab.cut("n4 n5", "n1 n2 n3")
    lab.advance(2 * S)
    lab.operate("force", "n4", "n5")
    lab.advance(2 * S)
    ours, theirs = lab.write("n4", 7), lab.write("n1", 8)
    lab.advance(200 * MS)
    assert isinstance(ours.reply, Ok)
    assert isinstance(theirs.reply, Ok)
    lab.heal("n4 n5", "n1 n2 n3")
    lab.advance(10 * S)
    assert len(leaders(lab)) == 2
    assert lab.settled() == {"n1": 8, "n2": 8, "n3": 8, "n4": 7, "n5": 7}


def test_a_node_left_out_of_a_force_rejoins_only_after_a_wipe() -> None:
    lab = five()
    for name in ("n1", "n2", "n3"):
        lab.crash(name)
    lab.operate("force", "n4", "n5")
    lab.advance(2 * S)
    lab.write("n4", 7)
    lab.boot("n3")
    lab.advance(1 * S)
    assert lab.operate("reconfigure", "n3", "n4", "n5") == tr("strategies.raft-other-cluster", name="n3")
    wipe(lab, "n3")
    assert lab.operate("reconfigure", "n3", "n4", "n5") is None
    lab.advance(3 * S)
    assert lab.node("n3").server.is_voter
    assert lab.node("n3").log.membership.voters == ("n3", "n4", "n5")
    assert lab.node("n3").log.state_machine.states == {"k0": 7}


def test_a_snapshot_from_before_a_force_does_not_restore_the_old_cluster() -> None:
    """n3 is wiped, and needs more than n1's log still holds."""
    lab = led(election_timeout="500ms", snapshot_every="10")
    for value in range(1, 30):
        lab.write("n1", value)
        lab.advance(5 * MS)
    lab.crash("n2", "wipe")
    lab.crash("n3", "wipe")
    lab.operate("force", "n1")
    lab.advance(2 * S)
    lab.boot("n3")
    assert lab.operate("reconfigure", "n1", "n3") is None
    lab.advance(2 * S)
    assert lab.cluster.reached["snapshot-installed"] == 1
    assert lab.node("n3").server.is_voter
    assert lab.settled() == {"n1": 29, "n3": 29}


def test_force_is_refused_if_a_listed_node_is_down() -> None:
    lab = five()
    lab.crash("n5")
    assert lab.operate("force", "n4", "n5") == tr("strategies.no-answer", name="n5")
    assert lab.node("n4").log.membership.voters == ("n1", "n2", "n3", "n4", "n5")


def test_messages_from_another_cluster_are_ignored() -> None:
    lab = five()
    node = lab.node("n3")
    node.server.append("n9", AppendEntries(99, 0, 0, (), 0, 0, 5))
    assert node.server.vote("n9", RequestVote(99, 99, 99, False, False, 5)) is None
    assert node.server.term == 1
