"""How long each protocol lets a request wait for a node that has just become unreachable."""

from __future__ import annotations

import pytest

from capgame.sim.requests import Ok, Refused, Unsure
from tests.support.harness import MS, Lab, S

ONE_REGION = dict.fromkeys(("n1", "n2", "n3"), "us")
CLIENT_ROUND_TRIP_US = 2 * MS


@pytest.mark.parametrize(
    ("strategy", "knobs", "node", "f", "reply_type", "wait_ms"),
    [
        ("raft", {"leader": "n1"}, "n2", "write", Unsure, 900),
        ("primary-backup", {}, "n2", "write", Unsure, 900),
        ("primary-backup", {"replication": "sync", "reads": "confirmed"}, "n1", "read", Unsure, 900),
        ("chain", {}, "n2", "write", Unsure, 900),
        ("chain", {}, "n2", "read", Unsure, 900),
        ("majority", {}, "n1", "read", Refused, 900),
        ("majority", {"timeout": "70ms"}, "n1", "write", Refused, 70),
        ("quorum", {}, "n1", "read", Refused, 900),
        ("causal", {"shards": {"k0": ("n2",)}}, "n1", "read", Refused, 500),
        ("causal", {"shards": {"k0": ("n2",)}}, "n1", "write", Unsure, 500),
        ("crdt", {}, "n1", "read", Ok, 0),
    ],
)
def test_an_isolated_node_answers_exactly_at_its_timeout(strategy, knobs, node, f, reply_type, wait_ms) -> None:
    lab = Lab(strategy, nodes=ONE_REGION, jitter_ppm=0, **knobs)
    lab.advance(1050 * MS)
    lab.cut(*ONE_REGION)
    request = lab.read(node) if f == "read" else lab.write(node, 7)
    lab.advance(2 * S)
    assert isinstance(request.reply, reply_type)
    assert request.replied - request.at == wait_ms * MS + CLIENT_ROUND_TRIP_US


@pytest.mark.parametrize(
    ("cut", "leader", "reply_type", "wait_ms"),
    [("n2", "n1", Ok, 2), ("n1", "n2", Ok, 900 + 2), ("n1 n2", "n1", Unsure, 900 + 300)],
)
def test_a_raft_non_voter_asks_its_last_leader_and_then_the_others(cut, leader, reply_type, wait_ms) -> None:
    lab = Lab("raft", nodes=ONE_REGION, jitter_ppm=0, leader="n1", reads="local")
    lab.advance(1 * S)
    lab.operate("reconfigure", "n1", "n2")
    lab.advance(1 * S)
    lab.cut("n3", cut)
    lab.operate("transfer", leader)
    request = lab.read("n3")
    lab.advance(2 * S)
    assert isinstance(request.reply, reply_type)
    assert request.replied - request.at == wait_ms * MS + CLIENT_ROUND_TRIP_US
