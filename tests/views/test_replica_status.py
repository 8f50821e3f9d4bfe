"""The status of a replica says which requests it refuses itself."""

import pytest

from capgame.levels.catalogue import find_level
from capgame.levels.loader import load_text
from capgame.sim.stepped import run_stepped
from capgame.views.shift.builder import build_shift_view
from capgame.views.shift.view import ReplicaStatus
from tests.support.shift_moments import run, screen, session_at

SECOND = 1_000_000
FROZEN_LEADER = """
capgame: 1
id: frozen-leader
cluster:
  regions: {us: {nodes: n1, clients: 20/s}, eu: {nodes: n2, clients: 20/s}, ap: {nodes: n3, clients: 20/s}}
  rtt: {us~eu: 80ms, us~ap: 80ms, eu~ap: 80ms}
strategies: {raft: {leader: n1}}
workload: {kind: register}
duration: 5s
moves: {budget: 3, allow: [freeze]}
score: {uptime: 70%, correctness: 95%}
"""


def statuses(session, start, end):
    """Return every status that a node has in those seconds."""
    found = set()
    for tenth in range(start * 10, end * 10, 3):
        run_stepped(session.advance(tenth * SECOND // 10))
        found |= {node.status for node in build_shift_view(session).nodes}
    return found


def test_an_isolated_quorum_node_is_never_said_to_serve_anything():
    found = statuses(run("scan-now-ask-later", "strict", "SIDE9", 6), 6, 12)
    failing = {ReplicaStatus.REFUSING_READS, ReplicaStatus.REFUSING_WRITES, ReplicaStatus.REFUSING}
    assert ReplicaStatus.REFUSING in found
    assert found <= {*failing, ReplicaStatus.IDLE}


def test_a_node_that_accepts_writes_is_blamed_only_for_its_reads():
    session = run("scan-now-ask-later", "strict", "SIDE9", 12, "tune w 1")
    assert statuses(session, 12, 20) <= {ReplicaStatus.REFUSING_READS, ReplicaStatus.ANSWERING, ReplicaStatus.IDLE}
    run_stepped(session.advance(20_400_000))
    assert screen(build_shift_view(session)).count("refuses reads") == 3


def test_failing_node_is_shown_as_refusing_in_a_write_only_workload():
    assert build_shift_view(run("sold-out", "raft", "KIWI", 12)).nodes[2].status is ReplicaStatus.REFUSING


def test_a_healthy_node_is_not_blamed_for_customers_who_cannot_reach_it():
    session = session_at(find_level("aftershocks"), 29, offer="majority", knobs={"place": "port:0 city:5 hills:2"})
    for tenth in range(290, 320, 5):
        run_stepped(session.advance(tenth * SECOND // 10))
        view = build_shift_view(session)
        groups = {group.region: group for group in view.groups}
        assert groups["port"].not_answered
        assert not groups["city"].not_answered
        in_city = {node.status for node in view.nodes if node.region == "city"}
        assert in_city <= {ReplicaStatus.ANSWERING, ReplicaStatus.IDLE}


@pytest.mark.slow
@pytest.mark.parametrize(
    ("name", "second", "choices", "healthy"),
    [
        ("storm-warning", 24, {"offer": "r3-w3", "seed": "OAK", "knobs": {"place": "3-1-1"}}, ("n4", "n5")),
        ("aftershocks", 45, {"offer": "majority", "knobs": {"place": "0-5-2"}}, ("n6", "n7")),
    ],
    ids=["slow replicas", "crashed replicas"],
)
def test_a_healthy_node_is_not_blamed_for_the_quorum_that_it_lacks(name, second, choices, healthy):
    view = build_shift_view(session_at(find_level(name), second, **choices))
    assert all(group.not_answered for group in view.groups)
    assert {node.status for node in view.nodes if node.name in healthy} == {ReplicaStatus.IDLE}


def test_a_crashed_leader_is_marked_until_another_leads():
    level = load_text(FROZEN_LEADER + "faults: [{at: 1s, crash: n1}]")
    assert "leader down" in screen(build_shift_view(session_at(level, 1.05)))
    assert not any(node.led_last for node in build_shift_view(session_at(level, 4.9)).nodes)


def test_a_follower_is_not_blamed_for_its_leaders_refusals():
    session = session_at(load_text(FROZEN_LEADER), 4, "1s freeze n1")
    assert [node.status for node in build_shift_view(session).nodes] == [
        ReplicaStatus.REFUSING_WRITES, ReplicaStatus.IDLE, ReplicaStatus.IDLE
    ]  # fmt: skip


def test_no_replica_is_behind_before_the_clock_starts():
    assert [node.lag for node in build_shift_view(run("moving-day", "raft", "KIWI", 0)).nodes] == [0, 0, 0]
