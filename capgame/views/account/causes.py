"""Names what the reruns showed to cause an item. A fault has its label from the timeline."""

from __future__ import annotations

import math
from collections.abc import Sequence

from capgame.analyses.account.causes import Cause, FaultCause, MoveCause, Omission
from capgame.analyses.account.items import Basis, Item
from capgame.i18n import join_names, tr
from capgame.nemesis.descriptions import describe_link_text, link_effects
from capgame.nemesis.partitions.topology import Topology
from capgame.values.units import format_clock
from capgame.views.wording.cuts import FaultStart, timeline_labels
from capgame.views.wording.regions import capitalize_regions

_WITHOUT_CAUSES = {
    Basis.STRATEGY: "account.by-strategy",
    Basis.UNKNOWN: "account.not-measured",
    Basis.POOLED: "account.pooled",
}


def describe_causes(item: Item, topology: Topology, start_us: int) -> str:
    """Return a phrase such as "n4 paused at 0:04 + n1 down at 0:20". Its times count from `start_us`."""
    if not item.alternatives:
        return tr(_WITHOUT_CAUSES[item.basis])
    names = _name_causes(item, topology, start_us)
    # Slow links that begin together may share one label.
    labelled = [tuple(dict.fromkeys(names[cause] for cause in causes)) for causes in item.alternatives]
    sets = list(dict.fromkeys(labelled))
    if len(sets) > 1:
        return _describe_alternatives(sets)
    phrase = " + ".join(sets[0])
    if not item.is_exhaustive:
        return tr("account.one-enough", causes=phrase)
    if all(isinstance(cause, MoveCause) for cause in item.causes):
        return tr("account.price-of", moves=phrase)
    return phrase


def summarize_causes(item: Item) -> str:
    """Say only whether an item's several causes are faults, moves or both."""
    are_faults = [isinstance(cause, FaultCause) for cause in item.causes]
    if all(are_faults):
        return tr("account.several-faults")
    return tr("account.faults-and-moves" if any(are_faults) else "account.several-moves")


def _describe_alternatives(sets: Sequence[Sequence[str]]) -> str:
    """Word several sets of causes that are each enough: "A or B", "A + (B or C)" or "any 2 of A, B and C"."""
    common = [name for name in sets[0] if all(name in names for names in sets)]
    rests = [_without(names, common) for names in sets]
    if not all(rests):  # the common causes are enough by themselves
        return " + ".join(common)
    others = list(dict.fromkeys(name for names in rests for name in names))
    size = len(rests[0])
    is_every_choice = all(len(names) == size for names in rests) and len(rests) == math.comb(len(others), size)
    if is_every_choice and size > 1:
        return " + ".join([*common, tr("account.any-of", number=size, causes=join_names(others))])
    choice = join_names([_bracket(names) for names in rests], "or")
    if common:
        return " + ".join([*common, f"({choice})"])
    return tr("account.each-enough", causes=choice)


def _without(names: Sequence[str], unwanted: Sequence[str]) -> list[str]:
    return [name for name in names if name not in unwanted]


def _bracket(names: Sequence[str]) -> str:
    return names[0] if len(names) == 1 else f"({' + '.join(names)})"


def _name_causes(item: Item, topology: Topology, start_us: int) -> dict[Cause, str]:
    """Return a phrase for each of an item's causes, such as "n1 down at 0:20"."""
    faults = [cause for cause in item.causes if isinstance(cause, FaultCause)]
    starts = [FaultStart(cause.fault, cause.target, cause.leader) for cause in faults]
    labels = dict(zip(faults, timeline_labels(starts, topology), strict=True))
    names = {}
    for cause in item.causes:
        at = format_clock(cause.at_us - start_us, tenths=False)
        match cause:
            case FaultCause():
                name = tr("account.fault", fault=_describe_link(cause, topology) or labels[cause], at=at)
            case MoveCause():
                name = tr("account.move", move=cause.move.text, at=at)
            case Omission(undoes=MoveCause() as earlier):
                name = tr("account.left-on", move=earlier.move.text)
            case _:
                name = tr("account.not-reconciled")
        names[cause] = name
    return names


def _describe_link(cause: FaultCause, topology: Topology) -> str:
    """Say that a link lost messages, where the timeline only calls it bad or slow. Return "" for any other fault."""
    effects = link_effects(cause.fault)
    if "loss" not in effects:
        return ""
    message_id = "account.slow-lossy-link" if "delay" in effects else "account.lossy-link"
    label = tr(message_id, road=describe_link_text(cause.target))
    return capitalize_regions(label, cause.target, topology.regions)
