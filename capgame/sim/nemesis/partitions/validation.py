"""Checks a parsed cut against a topology, and reports all problems together.

1. An unknown name is reported with its column and the closest known name.
2. No endpoint, and no `*`, may be on two sides, because the links meant would be ambiguous.
3. A cut must block at least one link, unlike `c:us | c:eu`. It is enough that it would if no region were empty.

`leader` and `primary` are not known yet, so these rules apply only to the other names.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from capgame.errors import Problem, suggest_name
from capgame.i18n import tr
from capgame.sim.nemesis.partitions.resolution import has_placeholders, resolve_links
from capgame.sim.nemesis.partitions.syntax import (
    WILDCARD,
    BridgeCut,
    Cut,
    CutName,
    CutSide,
    RandomHalvesCut,
    RandomMajorityCut,
    RingCut,
    cut_sides,
)
from capgame.sim.nemesis.partitions.topology import HOLDER, ROLE_NAMES, Topology


def check_cut(cut: Cut, topology: Topology, text: str, thing: str = "cut") -> list[Problem]:
    problems = [*_unknown_names(cut, topology, thing)]
    if not problems:
        problems = [
            *_misplaced_names(cut, topology, thing),
            *_repeated_endpoints(cut, topology, thing),
            *_too_few_nodes(cut, topology, thing),
        ]
    if not problems and not has_placeholders(cut) and not resolve_links(cut, topology.without_empty_regions()):
        problems = [Problem(thing, text, tr("faults.any-link"), tr("faults.both-sides"))]
    return problems


def check_machines(side: CutSide, topology: Topology, thing: str, *, workers: bool = False) -> list[Problem]:
    """Return the problems in a machine fault's target. With `workers`, `holder` is allowed too."""
    known = (*topology.nodes, *topology.regions, *ROLE_NAMES, *((HOLDER,) if workers else ()))
    invalid = [name for name in side if name.text not in known]
    expected = tr("faults.node-or-region")
    return [_name_problem(thing, name, expected, _suggest_target(name, known, topology)) for name in invalid]


def check_node(side: CutSide, topology: Topology, thing: str) -> list[Problem]:
    if len(side) > 1:
        advice = tr("faults.keep-one", text=side[0].text)
        return [_name_problem(thing, side[1], tr("faults.one-node"), advice)]
    invalid = [name for name in side if name.text not in topology.nodes]
    return [
        _name_problem(thing, name, tr("faults.a-node"), suggest_name(name.text, topology.nodes)) for name in invalid
    ]


def _unknown_names(cut: Cut, topology: Topology, subject: str) -> Iterator[Problem]:
    known = (*topology.names, *ROLE_NAMES)
    for side in cut_sides(cut):
        for name in side:
            if name.text not in (*known, WILDCARD):
                yield _name_problem(subject, name, tr("faults.a-name"), _suggest_target(name, known, topology))


def _suggest_target(name: CutName, known: Sequence[str], topology: Topology) -> str:
    """Suggest a known name. A level with placement would refuse a node."""
    refused = topology.nodes if topology.has_placement else ()
    return suggest_name(name.text, [other for other in known if other not in refused])


def _misplaced_names(cut: Cut, topology: Topology, subject: str) -> Iterator[Problem]:
    """Report ring members that are not nodes, and a `*` as a bridge's middle."""
    match cut:
        case RingCut(nodes):
            invalid = [name for name in nodes if name.text not in (*topology.nodes, *ROLE_NAMES)]
            for name in invalid:
                yield _name_problem(subject, name, tr("faults.a-node"), tr("faults.ring-of-nodes"))
        case BridgeCut(_, middle, _):
            for name in middle:
                if name.text == WILDCARD:
                    yield _name_problem(subject, name, tr("faults.a-bridge"), tr("faults.bridge-nodes"))


def _repeated_endpoints(cut: Cut, topology: Topology, subject: str) -> Iterator[Problem]:
    """Report names that share an endpoint with an earlier side."""
    earlier: dict[str, str] = {}
    for side in cut_sides(cut):
        endpoints = [(name, end) for name in side for end in _name_endpoints(name, topology)]
        for name, end in endpoints:
            if end in earlier:
                advice = (
                    tr("faults.there-as", end=end, taken=earlier[end])
                    if end != earlier[end]
                    else tr("faults.there-already", end=end)
                )
                yield _name_problem(subject, name, tr("faults.one-side"), advice)
                break
        earlier.update((end, name.text) for name, end in endpoints)


def _name_endpoints(name: CutName, topology: Topology) -> tuple[str, ...]:
    if name.text in ROLE_NAMES:
        return ()
    return (WILDCARD,) if name.text == WILDCARD else topology.endpoints(name.text)


def _too_few_nodes(cut: Cut, topology: Topology, subject: str) -> Iterator[Problem]:
    count = len(topology.nodes)
    if isinstance(cut, RandomHalvesCut) and count < 2:
        yield Problem(subject, "halves", tr("faults.possible-with", count=count), tr("faults.halves-needs"))
    if isinstance(cut, RandomMajorityCut) and count < 3:
        yield Problem(subject, "majority", tr("faults.possible-with", count=count), tr("faults.majority-needs"))


def _name_problem(subject: str, name: CutName, expected: str, advice: str) -> Problem:
    return Problem(subject, name.text, expected, advice, column=name.column)
