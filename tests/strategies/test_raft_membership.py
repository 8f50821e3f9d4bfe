"""Raft's membership changes: joint consensus (section 6 of the paper), and chapter 4 of the dissertation (D)."""

from __future__ import annotations

import pytest
from hypothesis import given
from hypothesis import strategies as st

from capgame.i18n import tr
from capgame.sim.requests import Ok
from capgame.strategies.raft import AppendEntries, Leader, RequestVote, RequestVoteReply
from capgame.values.log import LogEntry
from capgame.values.quorum import Membership, majority_position
from tests.strategies.raft_lab import FIVE, fill, leaders
from tests.support.harness import MS, Lab, S

NAMES = ("n1", "n2", "n3", "n4", "n5")


def five(**knobs: str) -> Lab:
    """n1 leads; all five vote."""
    lab = Lab("raft", nodes=FIVE, leader="n1", election_timeout="500ms", **knobs)
    lab.advance(1 * S)
    return lab


def voters(lab: Lab) -> dict[str, str]:
    return {node.name: str(node.log.membership) for node in lab.cluster.nodes}


# ── majorities

sets = st.lists(st.sampled_from(NAMES), min_size=1, unique=True).map(tuple)


@pytest.mark.slow
@given(sets, sets, st.data())
def test_quorums_intersect_throughout_a_joint_consensus_change(
    old: tuple[str, ...], new: tuple[str, ...], data: st.DataObject
) -> None:
    before, joint, after = Membership(old), Membership(old).joint_with(new), Membership(new)

    def decides(members: Membership) -> set[str]:
        chosen: set[str] = set()
        for quorum in members.quorums:
            size = len(quorum) // 2 + 1
            chosen |= set(data.draw(st.permutations(quorum))[:size])
        return chosen

    for one, other in ((before, joint), (joint, after), (joint, joint)):
        assert decides(one) & decides(other)


@given(sets, sets, st.dictionaries(st.sampled_from(NAMES), st.integers(0, 9)))
def test_the_joint_commit_position_is_the_highest_on_both_majorities(
    old: tuple[str, ...], new: tuple[str, ...], positions: dict[str, int]
) -> None:
    joint = Membership(new, old)
    held = min(majority_position([positions.get(name, 0) for name in quorum]) for quorum in joint.quorums)
    reach = [sum(positions.get(name, 0) >= held for name in quorum) * 2 > len(quorum) for quorum in joint.quorums]
    beyond = [sum(positions.get(name, 0) > held for name in quorum) * 2 > len(quorum) for quorum in joint.quorums]
    assert all(reach)
    assert not all(beyond)


# ── changing them


def test_voters_are_removed_through_joint_consensus() -> None:
    lab = five()
    assert lab.operate("reconfigure", "n1", "n2", "n3") is None
    lab.advance(1 * S)
    assert lab.cluster.reached["voters-joint"] == lab.cluster.reached["voters-changed"] == 1
    assert set(voters(lab).values()) == {"n1+n2+n3"}  # those who left have heard it too
    lab.crash("n4")
    lab.crash("n5")
    lab.crash("n3")
    asked = lab.write("n1", 7)
    lab.advance(100 * MS)
    assert asked.reply == Ok(7, "n1")


def test_a_removed_voter_never_campaigns_but_still_forwards_requests() -> None:
    lab = five()
    lab.operate("reconfigure", "n1", "n2", "n3")
    lab.advance(1 * S)
    lab.crash("n1")
    lab.advance(3 * S)
    (leader,) = leaders(lab)
    assert leader.split()[0] in ("n2", "n3")
    assert lab.node("n5").view().role == "non-voter"
    asked = lab.write("n5", 7)
    lab.advance(2 * S)
    assert asked.reply == Ok(7, leader.split()[0])


def test_newcomers_catch_up_before_they_vote() -> None:
    """An unreachable newcomer is not added, since a majority might wait for it. The leader eventually gives up."""
    lab = five()
    lab.operate("reconfigure", "n1", "n2", "n3")
    lab.advance(1 * S)
    lab.cut("n4", "n1 n2 n3 n5")
    assert lab.operate("reconfigure", "n1", "n2", "n3", "n4") is None
    lab.advance(2 * S)
    assert voters(lab)["n1"] == "n1+n2+n3"
    assert lab.operate("reconfigure", "n1", "n2") == tr("reasons.changing")
    lab.advance(9 * S)
    assert lab.node("n1").view().notes[-1] == tr("strategies.raft-gave-up-change", late="n4")
    lab.heal("n4", "n1 n2 n3 n5")
    assert lab.operate("reconfigure", "n1", "n2", "n3", "n4") is None
    lab.advance(1 * S)
    assert voters(lab)["n4"] == "n1+n2+n3+n4"
    assert lab.node("n4").log.entries.last == lab.node("n1").log.entries.last


def test_a_removed_leader_steps_down() -> None:
    """One of the new voters takes over at once."""
    lab = five()
    lab.write("n1", 7)
    assert lab.operate("reconfigure", "n3", "n4", "n5") is None
    lab.advance(300 * MS)
    (leader,) = leaders(lab)
    assert leader.split()[0] in ("n3", "n4", "n5")
    asked = lab.read("n1")
    lab.advance(100 * MS)
    assert asked.reply == Ok(7, leader.split()[0])


def test_all_voters_can_be_replaced_in_one_change() -> None:
    lab = five()
    lab.operate("reconfigure", "n1", "n2")
    lab.advance(1 * S)
    lab.write("n1", 7)
    lab.advance(100 * MS)
    lab.operate("reconfigure", "n4", "n5")
    lab.advance(2 * S)
    lab.crash("n1", "wipe")
    lab.crash("n2", "wipe")
    asked = lab.read("n4")
    lab.advance(100 * MS)
    assert asked.reply == Ok(7, leaders(lab)[0].split()[0])


def test_a_single_remaining_voter_commits_alone() -> None:
    lab = five()
    lab.operate("reconfigure", "n1")
    lab.advance(1 * S)
    lab.cut("n1", "n2 n3 n4 n5")
    asked = lab.write("n1", 7)
    lab.advance(100 * MS)
    assert asked.reply == Ok(7, "n1")
    assert leaders(lab) == ["n1 1"]


def test_the_old_majority_alone_decides_nothing_during_a_joint_change() -> None:
    lab = five()
    lab.operate("reconfigure", "n1", "n2")
    lab.advance(1 * S)
    lab.operate("reconfigure", "n3", "n4", "n5")
    while not lab.node("n1").log.membership.old:
        lab.advance(100)
    lab.cut("n1 n2", "n3 n4 n5")
    lab.advance(200 * MS)
    assert voters(lab)["n1"] == "n1+n2>n3+n4+n5"
    asked = lab.write("n1", 7)
    lab.advance(4 * S)
    assert not isinstance(asked.reply, Ok)
    assert not [leader for leader in leaders(lab) if leader.startswith(("n1", "n2"))]
    lab.heal("n1 n2", "n3 n4 n5")
    lab.advance(4 * S)
    assert set(voters(lab).values()) == {"n3+n4+n5"}  # whoever leads brings it to its end


def test_a_new_leader_completes_an_interrupted_membership_change() -> None:
    lab = five()
    lab.operate("reconfigure", "n1", "n2", "n3")
    lab.advance(1500)
    lab.crash("n1")
    lab.advance(4 * S)
    assert {name: members for name, members in voters(lab).items() if name in ("n2", "n3")} == {
        "n2": "n1+n2+n3",
        "n3": "n1+n2+n3",
    }


def test_a_node_removed_while_partitioned_learns_it_from_a_later_leader() -> None:
    """Otherwise n5 would believe that it votes, and never serve its clients."""
    lab = five()
    lab.cut("n5", "n1 n2 n3 n4")
    lab.operate("reconfigure", "n1", "n2", "n3")
    lab.advance(1 * S)
    lab.operate("transfer", "n2")
    lab.advance(1 * S)
    lab.heal("n5", "n1 n2 n3 n4")
    lab.advance(3 * S)
    assert voters(lab)["n5"] == "n1+n2+n3"
    asked = lab.write("n5", 7)
    lab.advance(1 * S)
    assert asked.reply == Ok(7, "n2")


def test_a_non_voter_waits_long_enough_for_a_distant_leader() -> None:
    """n3 is a third of a second from the others."""
    lab = Lab("raft", leader="n1", between_us=320 * MS)
    lab.advance(1 * S)
    lab.operate("reconfigure", "n1", "n2")
    lab.advance(2 * S)
    asked = lab.write("n3", 7)
    lab.advance(2 * S)
    assert asked.reply == Ok(7, "n1")


def test_an_overwritten_membership_entry_is_rolled_back() -> None:
    """A server uses the newest membership in its log (D 4.1)."""
    lab = five()
    node = lab.node("n3")
    others = Membership(("n3", "n4"), NAMES)
    node.server.append("n1", AppendEntries(1, 1, 1, (LogEntry(1, others),), 0, 0))
    assert node.members == NAMES
    assert node.log.membership == others
    node.server.append("n2", AppendEntries(2, 1, 1, (LogEntry(2, None),), 0, 0))
    assert node.log.membership == Membership(NAMES)


def test_a_membership_survives_a_restart_and_a_snapshot() -> None:
    lab = five(snapshot_every="10")
    lab.operate("reconfigure", "n1", "n2", "n3")
    lab.advance(1 * S)
    for value in range(1, 30):
        lab.write("n1", value)
        lab.advance(5 * MS)
    assert lab.node("n2").log.entries.start > 3
    for name in ("n1", "n2"):
        lab.crash(name, "lose")
        lab.boot(name)
        assert str(lab.node(name).log.membership) == "n1+n2+n3"


def test_votes_are_granted_to_candidates_outside_the_known_membership() -> None:
    """D 4.2: a candidate may be of a membership that has not reached this server yet."""
    lab = five()
    lab.operate("reconfigure", "n1", "n2", "n3")
    lab.advance(1 * S)
    lab.crash("n1")
    lab.advance(600 * MS)
    outsider = lab.node("n5")
    assert outsider.server.vote("n9", RequestVote(9, 99, 9, False, False)) == RequestVoteReply(9, True)


# ── refusals


def test_an_impossible_reconfigure_or_transfer_is_refused_with_a_reason() -> None:
    lab = five()
    assert lab.operate("reconfigure", *NAMES) == tr("strategies.raft-voters-already", voters="n1 n2 n3 n4 n5")
    lab.operate("reconfigure", "n1", "n2", "n3")
    assert lab.operate("transfer", "n2") == tr("reasons.changing")
    lab.advance(1 * S)
    lab.crash("n5")
    assert lab.operate("reconfigure", "n1", "n2", "n5") == tr("strategies.raft-cannot-catch-up", name="n5")
    assert lab.operate("transfer", "n4") == "n4 has no vote"
    assert lab.operate("transfer", "n1") == "n1 leads already"
    for name in ("n1", "n2"):
        lab.crash(name)
    lab.advance(3 * S)
    assert lab.operate("reconfigure", "n3", "n4") == "nobody leads"
    assert lab.operate("transfer", "n3") == "nobody leads"


def test_a_new_leader_must_commit_an_entry_before_changing_voters() -> None:
    """Ongaro 2015: a change may be under way that it does not know to be committed."""
    lab = five()
    lab.cut("n2", "n1 n3 n4 n5")
    new = fill(lab, "n2", term=8)
    new.server.lead()
    lab.advance(1 * MS)
    assert isinstance(new.role, Leader)
    assert lab.operate("reconfigure", "n1", "n2") == tr("strategies.raft-just-begun", name="n2")
