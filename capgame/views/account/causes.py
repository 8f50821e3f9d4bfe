"""Names what the reruns showed to cause an item. A fault has its label from the timeline."""

from __future__ import annotations

import math
from collections.abc import Container, Mapping, Sequence
from functools import partial
from typing import NamedTuple

from capgame.analyses.account.causes import Cause, FaultCause, MoveCause, Omission
from capgame.analyses.account.items import Basis, Item
from capgame.i18n import join_names, tr
from capgame.sim.nemesis.descriptions import describe_link_text, link_effects
from capgame.sim.nemesis.partitions.topology import Topology
from capgame.values.units import SECOND_US, format_clock
from capgame.views.wording.cuts import FaultStart, timeline_labels
from capgame.views.wording.regions import capitalize_regions

_WITHOUT_CAUSES = {
    Basis.STRATEGY: "account.by-strategy",
    Basis.UNKNOWN: "account.not-measured",
    Basis.POOLED: "account.pooled",
}


class CauseText(NamedTuple):
    text: str
    is_formula: bool = False  # it needs "+" and brackets


def describe_causes(item: Item, topology: Topology, start_us: int) -> CauseText:
    """Return a phrase such as "n1 down at 0:20, plus n4 paused at 0:04". Its times count from `start_us`.

    The causes that were in force come first, and then those that had only set the scene.
    """
    if not item.alternatives:
        return CauseText(tr(_WITHOUT_CAUSES[item.basis]))
    names = _name_causes(item, topology, start_us)
    sets = _label_sets(item, names)
    if len(sets) == 1:
        cause = CauseText(_describe_one_set(item, sets[0]))
    else:
        past = [names[cause] for cause in item.causes if _time_since(cause, item)]
        cause = _describe_alternatives(sets, past, are_enough=not item.needs_more)
    if item.needs_more:
        return cause._replace(text=tr("account.needs-more", causes=cause.text))
    return cause


def summarize_causes(item: Item, topology: Topology, start_us: int) -> str:
    """Name the one move among an item's several causes, or say only whether they are faults, moves or both."""
    moves = [cause for cause in item.causes if not isinstance(cause, FaultCause)]
    if not moves:
        return tr("account.several-faults")
    if len(moves) == len(item.causes):
        return tr("account.several-moves")
    is_needed = all(moves[0] in causes for causes in item.alternatives)
    if len(moves) == 1 and is_needed and len(item.causes) > 2:
        name = _name_causes(item, topology, start_us)[moves[0]]
        return _join_needed([name, tr("account.several-faults")])
    return tr("account.faults-and-moves")


def _label_sets(item: Item, names: Mapping[Cause, str]) -> list[tuple[str, ...]]:
    """Return the names in each of an item's sets of causes. Sets and names that ended longer ago come later."""
    time_since = partial(_time_since, item=item)
    ordered = [sorted(causes, key=time_since) for causes in item.alternatives]
    ordered.sort(key=lambda causes: time_since(causes[0]))
    # Slow links that begin together may share one label.
    labelled = [tuple(dict.fromkeys(names[cause] for cause in causes)) for causes in ordered]
    return list(dict.fromkeys(labelled))


def _time_since(cause: Cause, item: Item) -> int:
    """Return for how long a cause had been over at the item's median request, or 0 if it was not over."""
    return max(0, item.median_us - cause.until_us)


def _describe_one_set(item: Item, names: Sequence[str]) -> str:
    if item.omission:  # "plus" would claim that either clean-up avoids the harm, where it takes them all
        return join_names(names)
    if item.needs_more:
        return _join_needed(names)
    if not item.is_exhaustive:
        return tr("account.one-enough", causes=_join_needed(names))
    if all(isinstance(cause, MoveCause) for cause in item.causes):
        return tr("account.price-of", moves=join_names(names))
    return _join_needed(names)


def _describe_alternatives(sets: Sequence[Sequence[str]], past: Container[str], *, are_enough: bool) -> CauseText:
    """Word several sets of causes: "A or B", "A, plus either B or C", "any 2 of A, B and C" or "A or (B + C)"."""
    common = [name for name in sets[0] if all(name in names for names in sets)]
    rests = [_without(names, common) for names in sets]
    if not all(rests):  # the common causes are one of the sets
        return CauseText(_join_needed(common))
    others = list(dict.fromkeys(name for names in rests for name in names))
    is_every_choice = _is_every_choice(rests, others)
    if is_every_choice and len(rests[0]) > 1:
        any_of = tr("account.any-of", number=len(rests[0]), causes=join_names(others))
        return CauseText(_join_with_choice(common, any_of, others, past))
    choice = join_names([_bracket(names) for names in rests], "or")
    if common:
        choice = _join_with_choice(common, tr("account.either", causes=choice), others, past)
    elif are_enough:
        choice = tr("account.each-enough", causes=choice)
    return CauseText(choice, is_formula=not is_every_choice)


def _join_with_choice(common: Sequence[str], choice: str, options: Sequence[str], past: Container[str]) -> str:
    """Join the `common` causes and a `choice` of `options`, which leads if only it has a cause that was in force."""
    if all(name in past for name in common) and not all(name in past for name in options):
        return _join_needed([choice, *common])
    return _join_needed([*common, choice])


def _is_every_choice(sets: Sequence[Sequence[str]], names: Sequence[str]) -> bool:
    """Return whether the sets are all the ways to choose some number of these names."""
    size = len(sets[0])
    return all(len(chosen) == size for chosen in sets) and len(sets) == math.comb(len(names), size)


def _join_needed(names: Sequence[str]) -> str:
    """Join causes with "plus", because the name of a cut often has an "and" of its own."""
    phrase = names[0]
    for name in names[1:]:
        phrase = tr("account.plus", causes=phrase, other=name)
    return phrase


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
            case _:
                name = _describe_omission(cause, start_us)
        names[cause] = name
    return names


def _describe_omission(omission: Omission, start_us: int) -> str:
    if late := omission.made_late:
        at = format_clock(late.at_us - start_us, tenths=False)
        seconds = round((late.at_us - omission.healed_us) / SECOND_US)
        return tr("account.came-late", move=late.move.text, at=at, seconds=seconds)
    if omission.undoes is None:
        return tr("account.not-reconciled")
    earlier = omission.undoes.move
    if earlier.row.sets_members:
        removed = [name for name in omission.move.args if name not in earlier.args]
        return tr("account.left-out", move=earlier.text, nodes=join_names(removed))
    return tr("account.left-on", move=earlier.text)


def _describe_link(cause: FaultCause, topology: Topology) -> str:
    """Say that a link lost messages, where the timeline only calls it bad or slow. Return "" for any other fault."""
    effects = link_effects(cause.fault)
    if "loss" not in effects:
        return ""
    message_id = "account.slow-lossy-link" if "delay" in effects else "account.lossy-link"
    label = tr(message_id, road=describe_link_text(cause.target))
    return capitalize_regions(label, cause.target, topology.regions)
