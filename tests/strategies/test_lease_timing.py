"""A lease counts from its request, so that its holder stops before anyone else considers it expired."""

from __future__ import annotations

import pytest

from capgame.sim.node import Node
from capgame.sim.requests import Ok, Refused
from capgame.strategies.primary_backup.directory import Lease
from tests.support.harness import MS, Lab, S

ONE_REGION = {"n1": "dc", "n2": "dc", "n3": "dc"}
LEASE_US = 3 * S


class SlowDirectory:
    """Grants the first `grants` requests at once, and replies after `reply_us`. Later replies are `otherwise`."""

    def __init__(self, grants: int, reply_us: int, otherwise: Lease | None = None) -> None:
        self.grants, self.reply_us, self.otherwise = grants, reply_us, otherwise
        self.requested_at: list[int] = []

    async def renew(self, asker: Node, lease: Lease, length_us: int) -> Lease | None:
        self.requested_at.append(asker.now)
        await asker.sleep(self.reply_us)
        return lease if len(self.requested_at) <= self.grants else self.otherwise


def leased_cluster(directory: SlowDirectory, length: str = "3s", **knobs: str) -> Lab:
    lab = Lab("primary-backup", nodes=ONE_REGION, jitter_ppm=0, lease="directory", lease_length=length, **knobs)
    lab.cluster.directory = directory
    lab.advance(1 * S)
    return lab


def read_arriving_at(lab: Lab, at: int) -> object:
    lab.advance(at - 1 * MS - lab.timeline.now)
    read = lab.read("n1")
    lab.advance(10 * MS)
    return read.reply


@pytest.mark.parametrize("reply_us", [2 * MS, 900 * MS])
@pytest.mark.parametrize("grants", [1, 3])
@pytest.mark.parametrize(("offset_us", "reply_type"), [(-1, Ok), (0, Refused)])
def test_a_primary_serves_until_one_lease_length_after_its_last_granted_request(
    reply_us: int, grants: int, offset_us: int, reply_type: type
) -> None:
    directory = SlowDirectory(grants, reply_us)
    lab = leased_cluster(directory)
    while len(directory.requested_at) < grants:
        lab.advance(100 * MS)
    expiry = directory.requested_at[grants - 1] + LEASE_US
    assert isinstance(read_arriving_at(lab, expiry + offset_us), reply_type)


def test_a_grant_that_arrives_after_the_lease_length_is_worthless() -> None:
    directory = SlowDirectory(grants=1, reply_us=LEASE_US + 100 * MS)
    lab = leased_cluster(directory)
    assert isinstance(read_arriving_at(lab, directory.requested_at[0] + LEASE_US + 200 * MS), Refused)


def test_failsafe_does_not_extend_a_lease_that_the_directory_gave_to_another_node() -> None:
    directory = SlowDirectory(grants=1, reply_us=2 * MS, otherwise=Lease("n2", 2))
    lab = leased_cluster(directory, failsafe="on")
    assert isinstance(read_arriving_at(lab, directory.requested_at[0] + LEASE_US), Refused)


@pytest.mark.parametrize("length_s", [3, 9])
def test_a_primary_renews_after_a_third_of_the_lease_length(length_s: int) -> None:
    directory = SlowDirectory(grants=100, reply_us=2 * MS)
    leased_cluster(directory, f"{length_s}s").advance(length_s * S)
    first, second, third, *_ = directory.requested_at
    assert second - first == third - second == length_s * S // 3


@pytest.mark.parametrize(("offset_us", "leased"), [(-1, True), (0, False)])
def test_a_raft_lease_lasts_nine_tenths_of_the_election_timeout_from_the_acknowledged_heartbeat(
    offset_us: int, leased: bool
) -> None:
    nodes = {"n1": "us", "n2": "eu", "n3": "eu"}
    lab = Lab("raft", nodes=nodes, jitter_ppm=0, leader="n1", reads="lease", election_timeout="1s")
    lab.advance(2 * S)
    lab.cut("n1", "n2 n3")
    lab.advance(100 * MS)
    leader = lab.node("n1").role
    peer = leader.replication.progress["n2"]
    assert peer.replied_at - peer.acknowledged == 80 * MS, "the reply came a round trip after the heartbeat"
    lab.advance(peer.acknowledged + 900 * MS + offset_us - lab.timeline.now)
    assert leader.authority.has_lease() is leased
