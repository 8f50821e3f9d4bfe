"""Rewrite equivalent spellings in a level's YAML tree to the canonical one, so that they give the same hash and run.

| written | canonical |
|---|---|
| `nodes: [n1, n2]`, and likewise a fault's machines, a request's `value` and a `shares` knob | `nodes: n1 n2` |
| `nodes: n1, n2` | `nodes: n1 n2` |
| a play's `place: [us:1, eu:2]` or `place: {us: 1, eu: 2}` | `place: us:1 eu:2` |
| `cut: [[n1], [n2, n3]]` | `cut: n1 | n2 n3` |
| `if: [dead, slow]` | `if: dead or slow` |
| `strategies: [raft, crdt]`, `strategies: raft` | `strategies: {raft: {}, crdt: {}}` |
| a knob that is `true` or `false` | `on` or `off` |
| `partition`, `availability` | `cut`, `uptime` |
| a top-level `x-NAME` key that holds anchors | removed |

Anything malformed is left as it is, for validation to report. Aliases share nodes, so no node is modified in place.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator
from dataclasses import replace
from functools import partial

from capgame.errors import BadInput, Problem
from capgame.i18n import tr
from capgame.levels.level import Level
from capgame.levels.placement import PLACE
from capgame.levels.schema.declared_names import has_placement
from capgame.levels.schema.keys import declared_keys
from capgame.levels.schema.suggestions import suggest_known_key
from capgame.levels.schema.vocabulary import (
    ANCHOR_KEY_PREFIX,
    FAULT_SYNONYMS,
    SCORE_SYNONYMS,
    SWITCH_SPELLINGS,
)
from capgame.levels.yaml.reader import read_yaml
from capgame.levels.yaml.tree import (
    YamlDocument,
    YamlMapping,
    YamlNode,
    YamlScalar,
    YamlSequence,
    join_scalars,
    make_mapping,
    make_scalar,
    make_sequence,
    scalar_items,
)
from capgame.sim.nemesis.kinds import FAULTS, TargetKind
from capgame.strategies import STRATEGIES
from capgame.strategies.knob import Knob, Shares

EACH = "*"  # a path step for every item of a list or value of a mapping

_FAULT_PATHS = ("faults.*", "chair.script.*", "chair.obvious.*.*", "chair.words.*.is")
_PLAY_KNOB_PATHS = ("plays.*.knobs", "plays.*.knobs-by-cause.*")
_SCORE_PATHS = ("score", "products.*.score")
_OFFERS_PATHS = ("strategies", "products.*.strategies")

_Rewrite = Callable[[YamlNode], YamlNode]


def read_level_tree(data: bytes, name: str) -> YamlMapping:
    """Parse a level file's YAML and return its tree in canonical spelling, without validating it."""
    return normalize_level(read_yaml(data, name))


def normalize_level(document: YamlDocument) -> YamlMapping:
    """Return the tree in canonical spelling. Nodes keep their positions in the file."""
    holders = [key for key in document.keys_with_anchors if key.startswith(ANCHOR_KEY_PREFIX)]
    tree = make_mapping({key: node for key, node in document.items() if key not in holders}, document)
    tree = _rewrite(tree, ("cluster.regions.*.nodes", "requests.*.value"), partial(_join, " "))
    tree = _rewrite(tree, ("cluster.regions.*.nodes",), _normalize_nodes)
    tree = _rewrite(tree, _FAULT_PATHS, normalize_fault)
    tree = _rewrite(tree, ("faults.*.if", "pages.*.if"), partial(_join, " or "))
    tree = _rewrite(tree, _SCORE_PATHS, partial(_rename_keys, SCORE_SYNONYMS))
    tree = _rewrite(tree, _OFFERS_PATHS, _normalize_offers)
    return normalize_plays(tree, tree)


def normalize_plays(tree: YamlMapping, level: YamlMapping) -> YamlMapping:
    """Return `tree` with the knobs of its plays in canonical spelling. `level` is the normalized level they run on."""
    strategies = [
        _strategy_of(name, offer)
        for offers in _nodes_at(level, _OFFERS_PATHS)
        if isinstance(offers, YamlMapping)
        for name, offer in offers.items()
    ]
    if has_placement(level):
        tree = _rewrite(tree, tuple(f"{path}.{PLACE}" for path in _PLAY_KNOB_PATHS), _normalize_placement)
    return _rewrite(tree, _PLAY_KNOB_PATHS, partial(_normalize_knobs, strategies))


def normalize_fault(node: YamlNode) -> YamlNode:
    """Return one fault with its kind and target in canonical spelling."""
    fault = _rename_keys(FAULT_SYNONYMS, node)
    if not isinstance(fault, YamlMapping):
        return fault
    return make_mapping({key: _normalize_target(key, value) for key, value in fault.items()}, fault)


def describe_as_written(error: BadInput, document: YamlDocument) -> BadInput:
    """Return the error in the file's own terms: `faults[0].partition` and not `faults[0].cut`, and with its anchors."""
    problems = tuple(_with_anchor_advice(problem, document) for problem in error.problems)
    for paths, synonyms in ((_FAULT_PATHS, FAULT_SYNONYMS), (_SCORE_PATHS, SCORE_SYNONYMS)):
        for mapping in _nodes_at(document, paths):
            for written, canonical in synonyms.items():
                if isinstance(mapping, YamlMapping) and written in mapping and canonical not in mapping:
                    lines = (mapping.key_marks[written].line, mapping[written].mark.line)
                    problems = tuple(_respell(problem, canonical, written, lines) for problem in problems)
    return BadInput(*problems)


def _with_anchor_advice(problem: Problem, document: YamlDocument) -> Problem:
    """Replace the advice to remove an unknown top-level key if that would also remove an anchor."""
    key = problem.value
    if problem.thing != "key" or key not in document:
        return problem
    if key.startswith(ANCHOR_KEY_PREFIX):
        return replace(problem, advice=tr("spelling.needs-anchor", prefix=ANCHOR_KEY_PREFIX))
    if key in document.keys_with_anchors and not suggest_known_key(key, _absent_level_keys(document)):
        return replace(problem, advice=tr("spelling.anchor-holder", key=ANCHOR_KEY_PREFIX + key))
    return problem


def _absent_level_keys(document: YamlDocument) -> list[str]:
    return [declared.key.name for declared in declared_keys(Level).values() if declared.key.name not in document]


def _respell(problem: Problem, canonical: str, written: str, lines: tuple[int, int]) -> Problem:
    is_on_line = any(problem.where.rpartition(":")[0].endswith(f":{line}") for line in lines)
    if is_on_line and problem.thing.endswith(f".{canonical}"):
        return replace(problem, thing=problem.thing.removesuffix(canonical) + written)
    return problem


def _rewrite(tree: YamlMapping, paths: Iterable[str], rewrite: _Rewrite) -> YamlMapping:
    """Return a copy of the tree in which `rewrite` is applied to the nodes at these dotted paths."""
    node: YamlNode = tree
    for path in paths:
        node = _rewrite_at(node, path.split("."), rewrite)
    assert isinstance(node, YamlMapping), "no path is empty"
    return node


def _rewrite_at(node: YamlNode, steps: list[str], rewrite: _Rewrite) -> YamlNode:
    if not steps:
        return rewrite(node)
    step, *rest = steps
    if isinstance(node, YamlMapping):
        changed = {key: _rewrite_at(value, rest, rewrite) for key, value in node.items() if step in (EACH, key)}
        return make_mapping({**node, **changed}, node)
    if isinstance(node, YamlSequence) and step == EACH:
        return make_sequence((_rewrite_at(item, rest, rewrite) for item in node), node.mark)
    return node


def _nodes_at(tree: YamlMapping, paths: Iterable[str]) -> list[YamlNode]:
    nodes: list[YamlNode] = []

    def collect(node: YamlNode) -> YamlNode:
        nodes.append(node)
        return node

    _rewrite(tree, paths, collect)
    return nodes


def _join(separator: str, node: YamlNode) -> YamlNode:
    items = scalar_items(node)
    return join_scalars(items, separator, node.mark) if items else node


def _normalize_nodes(node: YamlNode) -> YamlNode:
    if isinstance(node, YamlSequence) and not node:
        return make_scalar("", node.mark)
    if isinstance(node, YamlScalar) and "," in node:
        return make_scalar(node.replace(",", " "), node.mark, node.steady)
    return node


def _normalize_placement(node: YamlNode) -> YamlNode:
    if isinstance(node, YamlMapping) and all(isinstance(count, YamlScalar) for count in node.values()):
        return make_scalar(" ".join(f"{region}:{count}" for region, count in node.items()), node.mark)
    return _join(" ", node)


def _rename_keys(synonyms: dict[str, str], node: YamlNode) -> YamlNode:
    """Replace each synonym with its canonical key, unless the mapping has both."""
    if not isinstance(node, YamlMapping):
        return node
    names = {key: synonyms[key] if key in synonyms and synonyms[key] not in node else key for key in node}
    renamed = YamlMapping({names[key]: value for key, value in node.items()})
    renamed.mark, renamed.key_marks = node.mark, {names[key]: node.key_marks[key] for key in node}
    return renamed


def _normalize_target(key: str, node: YamlNode) -> YamlNode:
    target = FAULTS[key].target if key in FAULTS else None
    if target in (TargetKind.MACHINES, TargetKind.NODE):
        return _join(" ", node)
    # A flat list is not a cut, because `[n1, n2]` could mean one side or two.
    if target is TargetKind.CUT and isinstance(node, YamlSequence) and len(node) > 1 and not scalar_items(node):
        sides = make_sequence((_join(" ", side) for side in node), node.mark)
        return _join(" | ", sides)
    return node


def _normalize_offers(node: YamlNode) -> YamlNode:
    names = [node] if isinstance(node, YamlScalar) and node else scalar_items(node)
    if names and len(set(names)) == len(names):
        offers = YamlMapping({name: _empty_mapping(name) for name in names})
        offers.mark, offers.key_marks = node.mark, {name: name.mark for name in names}
        return offers
    if not isinstance(node, YamlMapping):
        return node
    return make_mapping({name: _normalize_knobs([_strategy_of(name, keys)], keys) for name, keys in node.items()}, node)


def _empty_mapping(at: YamlNode) -> YamlMapping:
    mapping = YamlMapping()
    mapping.mark, mapping.key_marks = at.mark, {}
    return mapping


def _strategy_of(name: str, offer: YamlNode) -> str:
    return str(offer.get("is", name)) if isinstance(offer, YamlMapping) else name


def _normalize_knobs(strategies: list[str], node: YamlNode) -> YamlNode:
    if not isinstance(node, YamlMapping):
        return node
    values = {name: _normalize_knob(list(_knobs_named(name, strategies)), value) for name, value in node.items()}
    return make_mapping(values, node)


def _knobs_named(name: str, strategies: list[str]) -> Iterator[Knob]:
    """Yield the strategies' declarations of a knob, whose name may have a product prefix."""
    name = name.rpartition(".")[2]
    for strategy in strategies:
        if strategy in STRATEGIES and name in STRATEGIES[strategy].knobs:
            yield STRATEGIES[strategy].knobs[name]


def _normalize_knob(knobs: list[Knob], node: YamlNode) -> YamlNode:
    if any(isinstance(knob, Shares) for knob in knobs):
        return _join(" ", node)
    # A value that is valid as written stays: a custom strategy may have a choice named `true`.
    if isinstance(node, YamlScalar) and node in SWITCH_SPELLINGS and not _any_accepts(knobs, node):
        return make_scalar(SWITCH_SPELLINGS[node], node.mark) if _any_accepts(knobs, SWITCH_SPELLINGS[node]) else node
    return node


def _any_accepts(knobs: list[Knob], text: str) -> bool:
    for knob in knobs:
        try:
            knob.parse(text)
        except BadInput:
            continue
        return True
    return False
