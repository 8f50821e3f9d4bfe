"""Describes faults in the player's language, for the pager, the timeline and the debrief.

A `target` parameter is the resolved target of a fault whose script has a placeholder such as `leader`. If it is empty,
the scripted target is used.
"""

from __future__ import annotations

from collections.abc import Callable, Sequence
from functools import lru_cache
from itertools import permutations
from typing import TYPE_CHECKING

from capgame.i18n import current_language, group_names, join_names, punctuate, tr, tr_capitalized
from capgame.sim.nemesis.faults import Fault
from capgame.sim.nemesis.kinds import TargetKind
from capgame.sim.nemesis.message_target import parse_message_target
from capgame.sim.nemesis.partitions.parser import parse_cut, parse_link, parse_machines
from capgame.sim.nemesis.partitions.resolution import has_placeholders, resolve_links
from capgame.sim.nemesis.partitions.syntax import (
    WILDCARD,
    BridgeCut,
    CutName,
    CutSide,
    OneWayCut,
    RandomHalvesCut,
    RingCut,
    SymmetricCut,
)
from capgame.sim.nemesis.partitions.topology import Topology
from capgame.sim.requests import CLIENT_PREFIX, MONITOR_PREFIX
from capgame.values.units import SECOND_US, format_ms, format_seconds

if TYPE_CHECKING:
    from capgame.sim.nemesis.runner import ActiveFault


def describe_cut(text: str) -> str:
    """Describe a cut in words, for players who do not know the cut language."""
    match parse_cut(text):
        case OneWayCut(source, target) if source == (CutName(WILDCARD),):
            return tr("faults.hears-nobody", target=_describe_side(target), count=_plural_count(target))
        case OneWayCut(source, target) if CutName(WILDCARD) in source:
            return tr(
                "faults.hears-nobody-nor",
                target=_describe_side(target),
                source=_describe_side(_without_wildcard(source)),
                count=_plural_count(target),
            )
        case OneWayCut(source, target) if target == (CutName(WILDCARD),):
            return tr("faults.nobody-hears", source=_describe_side(source))
        case OneWayCut(source, target):
            return tr(
                "faults.hears-nothing",
                target=_describe_side(target),
                source=_describe_side(source),
                count=_plural_count(target),
            )
        case BridgeCut(left, middle, right):
            first, second = group_names(_display_names(left)), group_names(_display_names(right))
            return tr(
                "faults.only-hears",
                middle=_describe_side(middle),
                left=first,
                right=second,
                count=_plural_count(middle),
            )
        case RingCut(nodes):
            return tr("faults.ring", nodes=_describe_side(nodes))
        case SymmetricCut((first, second)):
            return tr("faults.out-of-reach", side=_describe_side(first), other=_describe_side(second))
        case SymmetricCut(sides):
            return tr("faults.all-apart", sides=join_names([group_names(_display_names(side)) for side in sides]))
        case drawn:
            return tr("faults.halves" if isinstance(drawn, RandomHalvesCut) else "faults.minority")


def _describe_side(side: CutSide) -> str:
    return join_names(_display_names(side))


def _display_names(side: CutSide) -> list[str]:
    """Return a side's names for display; `c:us` becomes the customers in us."""
    names = (tr("faults.all-others") if name.text == WILDCARD else name.text for name in side)
    return [
        tr("faults.customers", group=name.removeprefix(CLIENT_PREFIX)) if name.startswith(CLIENT_PREFIX) else name
        for name in names
    ]


def _without_wildcard(side: CutSide) -> CutSide:
    return tuple(name for name in side if name.text != WILDCARD)


def _plural_count(side: CutSide) -> int:
    """Return a count for choosing the plural form. A client group always counts as several."""
    return len(side) + side[0].text.startswith(CLIENT_PREFIX)


def fault_pager_text(fault: Fault, target: str = "") -> str:
    """Return the level's own sentence for a fault, or else the default one."""
    return fault.say or describe_fault(fault, target)


def describe_fault(fault: Fault, target: str = "") -> str:
    """Return the default sentence for a fault, ignoring the level's own."""
    return punctuate("{}.", fault_clause(fault, target))


def fault_clause(fault: Fault, target: str = "") -> str:
    """Return the default description without its full stop."""
    subject = target or fault.target
    kind = fault.spec.target
    if kind is TargetKind.LINK:
        return tr("faults.link-say", target=describe_link_text(subject))
    if kind is TargetKind.MACHINES:
        names = subject.split()
    elif kind is TargetKind.CUT:
        names = [describe_cut(subject)]
    elif kind is TargetKind.MESSAGE:
        names = [parse_message_target(subject).label]
    else:
        names = [subject]
    return tr(f"faults.{fault.word}-say", target=join_names(names), count=len(names))


def describe_fault_end(active: ActiveFault, *, still_cut: bool = False) -> str:
    """Return the pager sentence for a fault's end. `still_cut` says that another cut still blocks its links."""
    word = active.fault.word
    names = active.machine_names
    if active.fault.takes_message:
        return tr("faults.hold-over", target=parse_message_target(active.target).label)
    if active.fault.spec.target is TargetKind.MACHINES:
        return tr(f"faults.{word}-over", target=join_names(names), count=len(names))
    if active.fault.degrades_links:
        return tr(
            "faults.link-over-still-cut" if still_cut else "faults.link-over", target=describe_link_text(active.target)
        )
    if still_cut:
        return tr("faults.cut-over-still-cut")
    cut = parse_cut(active.target)
    return (
        tr("faults.cut-over", target=_describe_link(cut))
        if isinstance(cut, OneWayCut | SymmetricCut)
        else tr("faults.any-cut-over")
    )


def describe_ended_fault(active: ActiveFault) -> str:
    """Return the default sentence for a fault that is already over: `n3 was down for 1 s.`"""
    assert active.ended is not None, "the fault must have ended"
    clause = describe_past_fault(active, tell=tr_capitalized)
    time = _format_length(active.ended - active.began)
    if active.crashed_nodes:
        names = active.machine_names
        clause = tr("faults.crash-lasted", target=join_names(names), count=len(names), time=time)
    elif active.fault.spec.lasts:
        clause = tr("faults.any-lasted", fault=clause, time=time)
    return punctuate("{}.", clause)


def _format_length(us: int) -> str:
    if us < SECOND_US:
        return format_ms(us)
    if us % SECOND_US:
        return format_seconds(us)
    return f"{us // SECOND_US} s"


def describe_unmet(fault: Fault) -> str:
    """Return a sentence for a fault on a message that was not sent."""
    return tr("faults.unmet", fault=fault_label(fault), at=format_seconds(fault.at))


def fault_label(fault: Fault, target: str = "") -> str:
    """Return a short label for the timeline: `n3 cut off`, `n1 down`."""
    return _cached_label(fault, target or fault.target, current_language())


@lru_cache(maxsize=1024)  # every fault so far is labelled several times a second
def _cached_label(fault: Fault, subject: str, _language: str) -> str:
    match fault.spec.target:
        case TargetKind.CUT:
            return _cut_label(subject)
        case TargetKind.LINK:
            return tr("faults.link-label", link=fault_tag(fault), road=describe_link_text(subject))
        case TargetKind.MACHINES:
            subject = _list_side(parse_machines(subject, fault.word))
        case TargetKind.MESSAGE:
            subject = parse_message_target(subject).label
    return tr(f"faults.{_message_kind(fault)}-label", target=subject)


def fault_tag(fault: Fault) -> str:
    """Return the kind of fault in a word or two, without its target."""
    return tr(f"faults.{_message_kind(fault)}-tag")


def _message_kind(fault: Fault) -> str:
    """Return the stem of a fault's message ids. Delays and wiped disks have their own."""
    if fault.degrades_links and fault.amount("delay"):
        return "delay"
    return "wipe" if fault.wipes_disk else fault.word


def _cut_label(target: str) -> str:
    match parse_cut(target):
        case SymmetricCut((first, second)) if (CutName(WILDCARD),) in (first, second):
            return tr("faults.alone-label", side=_list_side(second if first == (CutName(WILDCARD),) else first))
        case SymmetricCut((first, second)):
            smaller, larger = sorted((first, second), key=len)
            return tr("faults.cut-label", side=_list_side(smaller), other=_list_side(larger))
        case SymmetricCut(sides):
            return tr("faults.apart-label", sides=_list_sides(sides))
        case _:
            return describe_cut(target)


def fault_labels(faults: Sequence[tuple[Fault, str]], topology: Topology) -> list[str]:
    """Return the label of each (fault, resolved target).

    Simultaneous link faults of one kind that together cover every link between nodes share a label. Naming the links of
    just one would suggest that the others are healthy.
    """
    labels = [fault_label(*entry) for entry in faults]
    groups: dict[tuple[str, int, int | None], dict[int, SymmetricCut | OneWayCut]] = {}
    for index, (fault, target) in enumerate(faults):
        if fault.degrades_links and not has_placeholders(links := parse_link(target or fault.target)):
            groups.setdefault((_message_kind(fault), fault.at, fault.for_us), {})[index] = links
    for (kind, _, _), members in groups.items():
        covered = (
            {pair for links in members.values() for pair in resolve_links(links, topology)}
            if len(members) > 1
            else set()
        )
        if covered and covered >= {*permutations(topology.nodes, 2)}:
            for index in members:
                labels[index] = tr(f"faults.every-{kind}-label")
    return labels


def list_endpoints(names: Sequence[str]) -> str:
    """List endpoints with machines first; after "customers in eu", a machine's name would read like a region."""
    return join_names(
        [_describe_endpoint(name) for name in sorted(names, key=lambda name: name.startswith(CLIENT_PREFIX))]
    )


LINK_OPTION_PRIORITY = (
    "loss",
    "delay",
    "bandwidth",
    "reorder",
    "duplicate",
)  # what a link fault can do to messages


def link_effects(fault: Fault) -> list[str]:
    return [option for option in LINK_OPTION_PRIORITY if fault.degrades_links and fault.amount(option)]


def describe_past_fault(active: ActiveFault, called: Sequence[str] = (), tell: Callable[..., str] = tr) -> str:
    """Return a past-tense clause such as "n3 was cut off from n1 and n2"; empty if the fault hit no machine.

    `called` overrides the machines' names. `tell` translates the message, so a caller can ask for a capitalized one.
    """
    fault = active.fault
    match fault.spec.target:
        case TargetKind.MACHINES if not active.machines:
            return ""
        case TargetKind.CUT:
            return _describe_past_cut(active.target, tell)
        case TargetKind.LINK:
            effects = link_effects(fault)
            effect = effects[0] if len(effects) == 1 else "suffered"
            return tell(f"faults.messages-{effect}", road=describe_link_text(active.target))
        case TargetKind.MESSAGE:
            return tell(f"faults.{fault.word}-past", target=parse_message_target(active.target).label)
        case _:
            names = called or active.machine_names
            return tell(
                f"faults.{_message_kind(fault)}-past", target=join_names(names) or active.target, count=len(names)
            )


def describe_link_text(target: str) -> str:
    return _describe_link(parse_link(target))


def _describe_link(links: OneWayCut | SymmetricCut) -> str:
    match links:
        case OneWayCut(source, destination):
            return tr("faults.from-to", source=_list_side(source), away=_list_side(destination))
        case SymmetricCut(sides):
            return tr("faults.between", sides=_list_sides(sides))


def _describe_past_cut(target: str, translate: Callable[..., str]) -> str:
    match parse_cut(target):
        case OneWayCut(source, destination):
            return translate("faults.nothing-got", source=_list_side(source), away=_list_side(destination))
        case SymmetricCut((side, other)):
            count = len(side) + (side[0].text == WILDCARD or side[0].text.startswith(CLIENT_PREFIX))
            return translate("faults.cut-off-from", side=_list_side(side), other=_list_side(other), count=count)
        case SymmetricCut(sides):
            return translate("faults.cut-apart", sides=_list_sides(sides))
        case _:
            return translate("faults.was-cut", target=target)


def _list_side(side: CutSide) -> str:
    return list_endpoints([name.text for name in side])


def _list_sides(sides: tuple[CutSide, ...]) -> str:
    *others, last = (group_names([_describe_endpoint(name.text) for name in side]) for side in sides)
    return tr("faults.sides", others=join_names(others, ""), last=last) if others else last


def _describe_endpoint(name: str) -> str:
    if name.startswith(CLIENT_PREFIX):
        return tr("faults.customers", group=name.removeprefix(CLIENT_PREFIX))
    return tr("faults.everybody-else") if name == WILDCARD else name.removeprefix(MONITOR_PREFIX)
