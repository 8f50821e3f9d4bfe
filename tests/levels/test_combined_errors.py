"""A level's mistakes are reported together, each once, with advice that fits."""

from __future__ import annotations

from pathlib import Path

import pytest

from capgame.errors import BadInput, Problem
from capgame.i18n import tr
from capgame.levels.loader import load_text
from tests.support.command import capgame
from tests.support.quotes import quote

CASES = Path(__file__).parents[1] / "api" / "cases"
LEVEL = (CASES / "leader-of-nobody.yaml").read_text()
CLUSTER = "cluster:\n  regions:\n    dc: {nodes: n1 n2 n3, clients: 20/s}\n"
FAULT = "for: 3s, crash: leader"


def problems_of(text: str) -> tuple[Problem, ...]:
    with pytest.raises(BadInput) as caught:
        load_text(text)
    return caught.value.problems


def test_each_key_from_another_tool_gets_one_piece_of_advice() -> None:
    _missing_regions, *others = problems_of((CASES / "bad-hints.yaml").read_text())
    assert [problem.advice for problem in others] == [
        tr("spelling.belongs-under", key="nodes", parent="cluster.regions.*"),
        tr("spelling.belongs-under", key="clients", parent="cluster.regions.*"),
        tr("authoring.use-for", length="10s"),
        tr("authoring.no-heal"),
    ]


@pytest.mark.parametrize(
    "cluster",
    [
        "cluster: {nodes: n1 n2 n3}",
        "cluster: [n1, n2, n3]",
        "cluster: {datacenters: {dc: {nodes: n1 n2 n3}}}",
        "cluster: {regions: {dc: {servers: n1 n2 n3}}}",
        "cluster: {regions: [{name: dc, nodes: n1 n2 n3}]}",
        "topology: {regions: {dc: {nodes: n1 n2 n3}}}",
        "nodes: [n1, n2, n3]",
    ],
)
def test_a_misplaced_node_is_not_reported_where_it_is_used_but_an_undeclared_one_is(cluster: str) -> None:
    text = LEVEL.replace(CLUSTER, f"{cluster}\n").replace("crash: leader", "cut: n1 | n2 n9")
    assert [problem.value for problem in problems_of(text) if problem.thing.startswith("faults")] == ["n9"]


@pytest.mark.parametrize(
    ("keys", "advice"),
    [
        ("end: 6500ms, crash: n1", tr("authoring.use-for", length="4.5s")),
        ("heal: 5s, crash: n1", tr("authoring.use-for", length="3s")),
        ("until: later, crash: n1", tr("authoring.use-for", length="10s")),
        ("recover: n1", tr("authoring.no-heal")),
        ("type: heal", tr("authoring.no-heal")),
    ],
)
def test_other_ways_to_end_a_fault_point_to_for(keys: str, advice: str) -> None:
    assert [problem.advice for problem in problems_of(LEVEL.replace(FAULT, keys))] == [advice]


@pytest.mark.parametrize(
    ("strategies", "fault", "warns"),
    [
        ("crdt", "crash: leader", True),
        ("crdt, quorum", "cut: primary | *", True),
        ("crdt", "crash: n1", False),
        ("crdt, raft", "crash: leader", False),
    ],
)
def test_a_fault_on_the_leader_warns_if_there_is_none(strategies: str, fault: str, warns: bool) -> None:
    level = load_text(LEVEL.replace("crdt", strategies).replace("crash: leader", fault))
    assert [problem.expected for problem in level.warnings] == [tr("authoring.no-leader", node="n1")] * warns


@pytest.mark.parametrize("strategy", ["crdt", "raft"])
def test_an_added_fault_on_the_leader_warns_too(strategy: str) -> None:
    text = LEVEL.replace("crdt", "crdt, raft")
    result = capgame("run", "-", "--strategy", strategy, "--fault", "1s pause: leader", "--until", "0s", given=text)
    assert (quote("authoring.no-leader") in result.stderr) == (strategy == "crdt")


def test_mistakes_in_plays_and_in_requests_come_together() -> None:
    play = (
        "plays: [{name: idle, expect: [outcome is won], moves: [page 3 + 1s route dc n2]}]\nmoves: {allow: [route]}\n"
    )
    request = "requests: [{at: 1s, to: n1, op: withdraw, key: k0, value: 1}]\n"
    apart = [problem.thing for part in (play, request) for problem in problems_of(LEVEL + part)]
    assert [problem.thing for problem in problems_of(LEVEL + play + request)] == apart
