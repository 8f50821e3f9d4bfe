"""The `chair` key: a puzzle's claim, and the menu of priced faults with which the player may break it.

1. Each entry of the menu (`words`) is a fault template without a start time. `X`, `Y` and `Z` in its target stand for
   distinct machines that the player chooses. In a level with locks, a placeholder may also be `holder`.
2. A fault costs the price of the cheapest template that it matches. It may start at any time, and may be shorter than
   the template.
3. If the claim can be broken, `par` is the price of the cheapest script that breaks it. Otherwise `holds` is the price
   up to which all scripts were tried. `capgame break` finds both.
"""

import re
from collections.abc import Hashable, Iterable, Iterator
from dataclasses import dataclass, replace
from itertools import permutations
from typing import TYPE_CHECKING, Annotated

from capgame.errors import BadInput, Problem
from capgame.i18n import tr, tr_lazy
from capgame.levels.schema.declared_names import DeclaredNames
from capgame.levels.schema.diagnostics import DiagnosticCollector
from capgame.levels.schema.json_schema import fault_schema, fault_template_schema
from capgame.levels.schema.keys import ConvertedFrom, FileKey, ValueType
from capgame.levels.schema.value_types import (
    LineField,
    ProseField,
    choice_type,
    declared_names_in,
    integer_type,
    read_choice,
    scalar_type_with_names,
)
from capgame.levels.schema.vocabulary import ANOMALY_NAMES, CONTRACT_NAMES
from capgame.levels.sections.faults import read_fault, try_read_fault
from capgame.levels.yaml.tree import YamlMapping, YamlNode, make_scalar
from capgame.sim.nemesis.faults import Fault
from capgame.sim.nemesis.kinds import COMMON_KEYS, TargetKind
from capgame.sim.nemesis.parser import parse_fault
from capgame.sim.nemesis.partitions.parser import parse_cut, parse_link, parse_machines
from capgame.sim.nemesis.partitions.resolution import has_placeholders, resolve_links
from capgame.sim.nemesis.partitions.topology import HOLDER, Topology
from capgame.sim.nemesis.serialization import fault_to_mapping
from capgame.values.wire import wire

if TYPE_CHECKING:
    from pydantic import ValidationInfo

PLACEHOLDERS = ("X", "Y", "Z")
PRICE_MAX = 99
BREAKABLE_NAMES = (*CONTRACT_NAMES, *ANOMALY_NAMES)
PLAYER_CHOSEN_KEYS = tuple(key for key in COMMON_KEYS if key != "for")  # not allowed in a template

_PLACEHOLDER = re.compile(r"(?<![\w:-])[XYZ](?![\w-])")


def read_fault_template(node: YamlNode, info: ValidationInfo) -> Fault:
    """Parse a fault without a start time, treating the placeholders as extra nodes of the cluster."""
    names, notes = declared_names_in(info), DiagnosticCollector()
    keys = node if isinstance(node, YamlMapping) else YamlMapping()
    for key in (key for key in PLAYER_CHOSEN_KEYS if key in keys):
        notes.note(keys.key_marks[key], Problem("", key, tr("loader.a-word-key"), tr("loader.player-decides")))
    template = None if notes.found else try_read_fault(_starting_at_zero(node), _with_placeholder_nodes(names), notes)
    if template is not None and template.chance is not None:
        notes.note(node.mark, Problem("", template.target, tr("loader.decided"), tr("loader.one-value")))
    elif template is not None and not expand_placeholders(template, names.topology):
        notes.note(node.mark, Problem("", template.target, tr("loader.possible-on-cluster"), tr("loader.fewer-places")))
    notes.close()
    assert template is not None, "an invalid fault always records a problem"
    return template


def _starting_at_zero(node: YamlNode) -> YamlNode:
    """Return a copy of the fault's mapping with `at: 0s` added."""
    if not isinstance(node, YamlMapping):
        return node
    timed = YamlMapping({"at": make_scalar("0s", node.mark), **node})
    timed.mark, timed.key_marks = node.mark, {"at": node.mark, **node.key_marks}
    return timed


@wire("Word", "price fault")
@dataclass(frozen=True, slots=True)
class PricedFault:
    """A fault template with its price. The fault starts at 0, and its target may contain placeholders."""

    price: Annotated[
        int, integer_type(1, PRICE_MAX), FileKey("price", tr_lazy("reference.what-each-such-fault"), example="2")
    ]
    fault: Annotated[
        Fault,
        ValueType(read_fault_template, fault_template_schema),
        FileKey(
            "is",
            tr_lazy("reference.the-fault-x-y"),
            takes=tr_lazy("reference.a-fault-without-at"),
            example="{cut: X | *}",
        ),
    ]


FaultMenu = tuple[tuple[str, PricedFault], ...]


def _with_placeholder_nodes(names: DeclaredNames) -> DeclaredNames:
    topology = names.topology
    regions = dict(topology.regions)
    last_region, nodes = regions.popitem() if regions else ("", ())
    regions[last_region] = (*nodes, *(placeholder for placeholder in PLACEHOLDERS if placeholder not in topology.names))
    return replace(names, topology=replace(topology, regions=regions))


def expand_placeholders(offered: Fault, topology: Topology) -> tuple[Fault, ...]:
    """Return every distinct valid fault that results from replacing the template's placeholders with machines."""
    by_target: dict[Hashable, Fault] = {}
    for target in _candidate_targets(offered, topology):
        filled = replace(offered, target=target)
        if _is_valid_fault(filled, topology):
            by_target.setdefault(canonical_target(filled, topology), filled)
    return tuple(by_target.values())


def _candidate_targets(template: Fault, topology: Topology) -> Iterator[str]:
    placeholders = [
        placeholder
        for placeholder in dict.fromkeys(_PLACEHOLDER.findall(template.target))
        if placeholder not in topology.names
    ]
    holder = (HOLDER,) if template.spec.workers and topology.resource else ()
    for machines in permutations((*topology.nodes, *holder), len(placeholders)):
        chosen = dict(zip(placeholders, machines, strict=True))
        yield _PLACEHOLDER.sub(lambda match, chosen=chosen: chosen.get(match[0], match[0]), template.target)  # type: ignore[misc]


def _is_valid_fault(filled: Fault, topology: Topology) -> bool:
    try:
        parse_fault(fault_to_mapping(filled), topology)
    except BadInput:
        return False
    return True


def canonical_target(fault: Fault, topology: Topology) -> Hashable:
    """Return a key that is equal for equivalent targets, such as `n1 n2 | *` and `n2 n1 | *`."""
    match fault.spec.target:
        case TargetKind.CUT if not has_placeholders(cut := parse_cut(fault.target)):
            return resolve_links(cut, topology)
        case TargetKind.LINK if not has_placeholders(link := parse_link(fault.target)):
            return resolve_links(link, topology)
        case TargetKind.MACHINES:
            return tuple(sorted(name.text for name in parse_machines(fault.target, fault.word)))
        case _:
            return fault.target


def script_price(script: Iterable[Fault], words: FaultMenu, topology: Topology) -> int:
    """Return the total price of a script. Raises BadInput for a fault that matches no template in the menu `words`."""
    return sum(_fault_price(fault, words, topology) for fault in script)


def _fault_price(fault: Fault, menu: FaultMenu, topology: Topology) -> int:
    prices = [entry.price for _, entry in menu if _matches_template(entry.fault, fault, topology)]
    if not prices:
        known = ", ".join(name for name, _ in menu)
        advice = tr("loader.words-advice", known=known)
        raise BadInput(Problem("chair", f"{fault.word} {fault.target}", tr("loader.an-allowed-fault"), advice))
    return min(prices)


def _matches_template(template: Fault, fault: Fault, topology: Topology) -> bool:
    if (template.word, template.options, template.flap) != (fault.word, fault.options, fault.flap):
        return False
    if template.for_us is not None and (fault.for_us is None or fault.for_us > template.for_us):
        return False
    target = canonical_target(fault, topology)
    return any(canonical_target(filled, topology) == target for filled in expand_placeholders(template, topology))


_ScriptField = tuple[Annotated[Fault, ValueType(read_fault, fault_schema)], ...]


@wire("Chair", "claim words breaks par script holds obvious remedy afterwards")
@dataclass(frozen=True, slots=True)
class PuzzleSpec:
    """A puzzle: break the claim as cheaply as possible, or conclude that it holds."""

    claim: Annotated[
        LineField,
        FileKey(
            "claim", tr_lazy("reference.what-the-cluster-claims"), example="No confirmed write is lost.", hashed=False
        ),
    ]
    words: Annotated[
        FaultMenu,
        ConvertedFrom(dict[str, PricedFault], lambda menu: tuple(menu.items())),
        FileKey(
            "words",
            tr_lazy("reference.the-faults-on-offer"),
            takes=tr_lazy("reference.keys"),
            example="{cut: {price: 2, is: {cut: X | *}}}",
        ),
    ]
    breaks: Annotated[
        tuple[Annotated[str, choice_type(BREAKABLE_NAMES, tr_lazy("loader.a-contract-or-kind"))], ...],
        FileKey(
            "breaks",
            tr_lazy("reference.the-wrong-answers-that"),
            takes=tr_lazy("reference.a-list"),
            unset=tr_lazy("reference.any-wrong-answer"),
        ),
    ] = ()
    par: Annotated[
        int,
        integer_type(1, PRICE_MAX),
        FileKey("par", tr_lazy("reference.the-price-of-the"), unset=tr_lazy("reference.none"), hashed=False),
    ] = 0
    script: Annotated[
        _ScriptField,
        FileKey("script", tr_lazy("reference.that-script"), takes=tr_lazy("reference.a-list-of-faults"), hashed=False),
    ] = ()
    holds: Annotated[
        int,
        integer_type(1, PRICE_MAX),
        FileKey("holds", tr_lazy("reference.the-claim-is-true"), unset=tr_lazy("reference.it-breaks"), hashed=False),
    ] = 0
    obvious: Annotated[
        tuple[tuple[str, tuple[Fault, ...]], ...],
        ConvertedFrom(dict[str, _ScriptField], lambda scripts: tuple(scripts.items())),
        FileKey(
            "obvious",
            tr_lazy("reference.what-one-tries-first"),
            takes=tr_lazy("reference.scripts-by-name"),
            hashed=False,
        ),
    ] = ()
    remedy: Annotated[
        str,
        scalar_type_with_names(lambda text, names: read_choice(text, names.offers, tr_lazy("loader.an-offer-here"))),
        FileKey(
            "remedy", tr_lazy("reference.the-offer-that-script"), takes=tr_lazy("reference.an-offer"), hashed=False
        ),
    ] = ""
    afterwards: Annotated[
        ProseField, FileKey("afterwards", tr_lazy("reference.the-last-sentence-once"), hashed=False)
    ] = ""


def check_puzzle_spec(spec: PuzzleSpec, info: ValidationInfo) -> PuzzleSpec:
    """Check that the scripts use only the menu's faults, that `par` is the script's price, and that `holds` excludes
    `par`.
    """
    notes = DiagnosticCollector()
    if spec.par and spec.holds:
        notes.note(None, Problem("", "", tr("loader.par-and-holds"), tr("loader.remove-one")))
    price = _price_or_report(spec.script, "script", spec, info, notes)
    if spec.script and price and price != spec.par:
        notes.within(".par").note(
            None, Problem("", str(spec.par), tr("loader.script-cost"), tr("loader.write", example=price))
        )
    for name, script in spec.obvious:
        _price_or_report(script, f"obvious.{name}", spec, info, notes)
    notes.close()
    return spec


def _price_or_report(
    script: tuple[Fault, ...], key: str, spec: PuzzleSpec, info: ValidationInfo, notes: DiagnosticCollector
) -> int:
    """Return the script's price, or record its problems and return 0."""
    try:
        return script_price(script, spec.words, declared_names_in(info).topology)
    except BadInput as error:
        for problem in error.problems:
            notes.within(f".{key}").note(None, replace(problem, thing=""))
        return 0
