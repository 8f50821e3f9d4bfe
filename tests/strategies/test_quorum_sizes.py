"""Each protocol's quorum rule at its threshold, on even and odd clusters: half is never enough."""

from __future__ import annotations

import pytest

from capgame.sim.requests import Ok
from tests.support.harness import Lab, S

# (nodes, how many of them n1's side has, whether that is a majority)
SPLITS = [(2, 1, False), (3, 1, False), (3, 2, True), (4, 2, False), (4, 3, True), (5, 2, False), (5, 3, True)]
SPLITS += [(6, 3, False), (6, 4, True)]
splits = pytest.mark.parametrize(("size", "side", "is_majority"), SPLITS)


def names(first: int, last: int) -> list[str]:
    return [f"n{number}" for number in range(first, last + 1)]


def split_cluster(strategy: str, size: int, side: int, **knobs: str) -> Lab:
    """Return a cluster that was healthy until now, when its first `side` nodes are cut off from the others."""
    lab = Lab(strategy, nodes=dict.fromkeys(names(1, size), "us"), **knobs)
    lab.advance(S)
    lab.cut(" ".join(names(1, side)), " ".join(names(side + 1, size)))
    return lab


def succeeds(lab: Lab, f: str) -> bool:
    request = lab.read("n1") if f == "read" else lab.write("n1", 7)
    lab.advance(2 * S)
    return isinstance(request.reply, Ok)


@splits
@pytest.mark.parametrize("pre_vote", ["on", "off"])
def test_raft_elects_only_with_a_majority(size, side, is_majority, pre_vote) -> None:
    lab = split_cluster("raft", size, side, leader=f"n{size}", pre_vote=pre_vote)
    lab.advance(8 * S)
    assert any(reign.node in names(1, side) for reign in lab.cluster.leaderships) == is_majority


@splits
@pytest.mark.parametrize("f", ["read", "write"])
def test_raft_commits_and_confirms_reads_only_with_a_majority(size, side, is_majority, f) -> None:
    assert succeeds(split_cluster("raft", size, side, leader="n1"), f) == is_majority


@splits
def test_raft_leader_steps_down_without_a_majority(size, side, is_majority) -> None:
    lab = split_cluster("raft", size, side, leader="n1")
    lab.advance(4 * S)
    assert lab.node("n1").view().leads == is_majority


@splits
@pytest.mark.parametrize("f", ["read", "write"])
def test_majority_register_answers_only_with_a_majority(size, side, is_majority, f) -> None:
    assert succeeds(split_cluster("majority", size, side), f) == is_majority


@pytest.mark.sampled
@splits
@pytest.mark.parametrize("f", ["read", "write"])
def test_chain_goes_on_only_with_a_majority(size, side, is_majority, f) -> None:
    lab = split_cluster("chain", size, side)
    lab.advance(12 * S)
    assert succeeds(lab, f) == is_majority


@pytest.mark.sampled
@splits
def test_chain_changes_its_members_only_with_a_majority(size, side, is_majority) -> None:
    lab = split_cluster("chain", size, side)
    lab.advance(12 * S)
    assert list(lab.node("n1").view().line) == names(1, side if is_majority else size)


@pytest.mark.sampled
@splits
def test_chain_renews_a_lease_only_with_a_majority(size, side, is_majority) -> None:
    lab = split_cluster("chain", size, side, reads="clean")
    lab.advance(12 * S)
    assert succeeds(lab, "read") == is_majority


@pytest.mark.parametrize("size", [4, 5])
@pytest.mark.parametrize("needed", [2, 3])
@pytest.mark.parametrize("missing", [0, 1])
class TestConfiguredQuorums:
    @pytest.mark.parametrize("f", ["read", "write"])
    def test_quorum_needs_exactly_r_or_w_replicas(self, size, needed, missing, f) -> None:
        knobs = {"n": str(size), "r": "1", "w": "1", f[0]: str(needed)}
        assert succeeds(split_cluster("quorum", size, needed - missing, **knobs), f) == (not missing)

    def test_semi_sync_needs_exactly_its_acknowledgements(self, size, needed, missing) -> None:
        lab = split_cluster("primary-backup", size, needed - missing, replication="semi-sync", acks=str(needed - 1))
        assert succeeds(lab, "write") == (not missing)


@pytest.mark.parametrize("size", [2, 3, 4])
def test_synchronous_replication_needs_every_backup(size) -> None:
    assert succeeds(split_cluster("primary-backup", size, size, replication="sync"), "write")
    assert not succeeds(split_cluster("primary-backup", size, size - 1, replication="sync"), "write")
