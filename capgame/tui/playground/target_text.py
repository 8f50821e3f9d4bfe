"""Plain-language readings of a fault's target, for players who do not know the cut language."""

from __future__ import annotations

from capgame.errors import BadInput
from capgame.i18n import join_with_and, tr
from capgame.sim.nemesis.kinds import TargetKind
from capgame.sim.nemesis.partitions.parser import parse_cut, parse_link, parse_machines
from capgame.sim.nemesis.partitions.syntax import (
    WILDCARD,
    BridgeCut,
    Cut,
    CutSide,
    OneWayCut,
    RandomHalvesCut,
    RandomMajorityCut,
    RingCut,
    SymmetricCut,
)
from capgame.sim.nemesis.partitions.topology import HOLDER, ROLE_NAMES, Topology


def describe_target(kind: TargetKind, text: str, topology: Topology) -> str:
    """Return what a target means; "" if it is malformed or needs no explanation."""
    try:
        match kind:
            case TargetKind.CUT:
                return _describe_cut(parse_cut(text), topology)
            case TargetKind.LINK:
                return _describe_link(parse_link(text), topology)
            case TargetKind.MACHINES:
                side = parse_machines(text, "")
                return "" if all(name.text in topology.nodes for name in side) else _describe_side(side, topology)
    except BadInput:
        pass  # the form's validation reports it
    return ""


def _describe_cut(cut: Cut, topology: Topology) -> str:
    def names(side: CutSide) -> str:
        return _describe_side(side, topology)

    match cut:
        case SymmetricCut((first, second)):
            return tr("forms.cut-two", first=names(first), second=names(second))
        case SymmetricCut(sides):
            return tr("forms.cut-many", sides=len(sides))
        case OneWayCut(source, target):
            return tr("forms.cut-one-way", source=names(source), target=names(target))
        case BridgeCut(left, middle, right):
            return tr("forms.cut-bridge", first=names(left), second=names(right), middle=names(middle))
        case RingCut():
            return tr("forms.cut-ring")
        case RandomHalvesCut():
            return tr("forms.cut-halves")
        case RandomMajorityCut():
            return tr("forms.cut-minority")


def _describe_link(link: SymmetricCut | OneWayCut, topology: Topology) -> str:
    if isinstance(link, OneWayCut):
        source, target = (_describe_side(side, topology) for side in (link.source, link.target))
        return tr("forms.link-one-way", source=source, target=target)
    first, second = (_describe_side(side, topology) for side in link.sides)
    return tr("forms.link-both-ways", first=first, second=second)


def _describe_side(side: CutSide, topology: Topology) -> str:
    return join_with_and([_describe_name(name.text, topology) for name in side])


def _describe_name(name: str, topology: Topology) -> str:
    if name == WILDCARD:
        return tr("forms.target-others")
    if name in (*ROLE_NAMES, HOLDER):
        return tr(f"forms.target-{name}")
    return tr("forms.target-region", name=name) if name in topology.regions else name
