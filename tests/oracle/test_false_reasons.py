"""The oracle notices a reason that names a node for what it didn't do, and a theorem that was no obstacle."""

from __future__ import annotations

from dataclasses import replace
from typing import get_args

import pytest

from capgame.analyses.account import builder, failures, reasons, wrong_answers
from capgame.analyses.account.evidence import RunEvidence
from capgame.analyses.account.harms import AFTER_SETTLING
from capgame.analyses.account.investigation import account_of
from capgame.analyses.account.obstacles import Obstacle, ObstacleKind, Trouble
from capgame.game.headless import run_level
from capgame.levels.loader import load_text
from capgame.sim.moves import Move
from tests.oracle import named_nodes
from tests.oracle import reasons as failure_checks
from tests.oracle.causes import nobody_promoted
from tests.oracle.debriefs import Night, check_reasons
from tests.oracle.mechanisms import CASES
from tests.oracle.report import Report
from tests.support.design_levels import row_of_towns, two_halls
from tests.support.three_regions import hide_write_order, overlapping_writes
from tests.support.two_regions import CRASH, CUT, NODES_ONLY, small

LATE_FAILOVER = """
capgame: 1
id: late-failover
cluster: {regions: {a: {nodes: n1, clients: 4/s}, b: {nodes: n2, clients: 4/s}}}
strategies: {primary-backup: {primary: n1, replication: async, reads: nearest}}
workload: {kind: register, keys: 1, reads: 50%}
duration: 8s
faults: [{at: 1s, cut: a | b}, {at: 5s, crash: n1}]
moves: {allow: [promote]}
score: {uptime: 10%, correctness: 99%}
"""


def false_kinds(level, *moves, **choices):
    run = run_level(level, moves=moves, traced=False, **choices)
    report = Report()
    check_reasons(account_of(run), Night(level, run), report)
    assert report.checked
    return {finding.kind for finding in report.findings}


def test_every_reason_and_mechanism_has_a_check():
    assert {*failure_checks.CHECKS, *named_nodes.CHECKS} == set(get_args(reasons.Reason))
    assert set(named_nodes.MECHANISM_CHECKS) == set(CASES)


@pytest.mark.slow
def test_a_takeover_that_is_blamed_for_earlier_reads_is_caught(monkeypatch):
    level = load_text(LATE_FAILOVER)
    assert not false_kinds(level, "5.99s promote n2")
    monkeypatch.setattr(RunEvidence, "happened_by", lambda *_: AFTER_SETTLING)
    assert false_kinds(level, "5.99s promote n2") == {"reason: lossy-failover"}


@pytest.mark.slow
def test_a_local_copy_at_the_wrong_node_is_caught(monkeypatch):
    explain = RunEvidence.explain

    def blame_n2(*given):
        mechanism, sighting = explain(*given)
        return mechanism, replace(sighting, node="n2")

    monkeypatch.setattr(RunEvidence, "explain", blame_n2)
    level = small("{at: 2s, for: 8s, cut: us | eu}")
    assert "reason: own-copy" in false_kinds(level, strategy="pb")


@pytest.mark.slow
def test_a_node_that_is_called_behind_although_it_held_the_later_write_is_caught(monkeypatch):
    hide_write_order(monkeypatch)
    assert not false_kinds(overlapping_writes())
    monkeypatch.setattr(RunEvidence, "is_order_guessed", lambda *_: False)
    assert false_kinds(overlapping_writes()) == {"reason: own-copy"}


@pytest.mark.slow
def test_writes_that_are_said_to_overlap_but_came_in_turn_are_caught(monkeypatch):
    monkeypatch.setattr(wrong_answers, "_summarize", lambda *_: reasons.OverlappingWrites())
    assert false_kinds(overlapping_writes(second_write_at="1500ms")) == {"reason: OverlappingWrites"}


@pytest.mark.slow
@pytest.mark.parametrize(
    "reason",
    [
        reasons.Blocked(Obstacle(ObstacleKind.TROUBLED_NODE, ("n2",), (("n2", Trouble.DOWN),))),
        reasons.Blocked(Obstacle(ObstacleKind.TROUBLED_NODE, ("n3",), (("n3", Trouble.PAUSED),))),
        reasons.Blocked(Obstacle(ObstacleKind.UNREACHABLE_LEADER, ("n3", "n1"))),
        reasons.Blocked(Obstacle(ObstacleKind.NO_LEADER, ("n3",))),
        reasons.TooFewReplicas("n1", 1, 3, 2, "leader"),
    ],
    ids=["the wrong node", "the wrong trouble", "a cut", "no leader", "no majority"],
)
def test_a_false_reason_for_a_crash_is_caught(monkeypatch, reason):
    monkeypatch.setattr(failures, "_find_reasons", lambda *_: [reason])
    assert false_kinds(small(CRASH), strategy="raft") == {f"reason: {type(reason).__name__}"}


@pytest.mark.slow
def test_a_detour_that_the_customers_could_not_take_is_caught(monkeypatch):
    monkeypatch.setattr(failures, "find_detour", lambda *_: reasons.MissedDetour(("n3",), were_refused=False))
    assert false_kinds(small(CUT), strategy="raft") == {"reason: TooFewReplicas"}


@pytest.mark.slow
def test_the_theorem_is_caught_where_the_majority_was_in_reach(monkeypatch):
    monkeypatch.setattr(builder, "is_due_to_theorem", lambda *_: True)
    assert not false_kinds(small(CUT), strategy="raft")
    assert false_kinds(small(NODES_ONLY), strategy="raft") == {"theorem"}


@pytest.mark.slow
@pytest.mark.parametrize(
    "hop",
    [
        reasons.Hop(reasons.HopKind.LEADER, "far", "near", 150_000),
        reasons.Hop(reasons.HopKind.LEADER, "home", "far", 150_000),
        reasons.Hop(reasons.HopKind.QUORUM, "far", "home", 160_000),
        reasons.Hop(reasons.HopKind.REPLICA, "home", "far", 160_000),
    ],
    ids=["the wrong region", "the wrong distance", "a nearer majority", "the wrong replica"],
)
def test_a_false_hop_is_caught(monkeypatch, hop):
    find = failures.find_distance
    monkeypatch.setattr(failures, "find_distance", lambda *given: replace(find(*given), hops=(hop,)))
    assert false_kinds(row_of_towns("is: raft, leader: n3")) == {"reason: TooFar"}


@pytest.mark.slow
@pytest.mark.parametrize(
    "reason",
    [reasons.CopiesTogether("east", 2, 3, 2, "read"), reasons.SlowQuorum(("n1",), (("n3", Trouble.BACKLOG),), 2)],
)
def test_a_false_flaw_of_a_quorum_is_caught(monkeypatch, reason):
    monkeypatch.setattr(failures, "_find_reasons", lambda *_: [reason])
    level = two_halls("is: quorum, n: 3, r: 2, w: 2, sloppy: off", "{at: 1s, crash: west}")
    assert false_kinds(level) == {f"reason: {type(reason).__name__}"}


@pytest.mark.slow
def test_a_promotion_that_would_not_have_won_is_caught():
    level = row_of_towns("is: primary-backup, primary: n2", "{at: 1s, crash: near}")
    run = run_level(level, traced=False)
    item = account_of(run).items[0]
    too_late = reasons.Promotion(Move("promote", ("n1",)), 7_000_000, item.count, wins=True)
    false_item = replace(item, failover=reasons.NoPromotion("n2", too_late))
    assert not list(nobody_promoted(item, Night(level, run)))
    assert list(nobody_promoted(false_item, Night(level, run)))
