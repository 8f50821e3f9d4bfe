"""The names that a level declares, gathered before it is validated.

What is said in one place of a file is checked against what another place declares. So that both kinds of mistakes come
out at once, the declarations are gathered from the raw tree first, and whatever is wrong there is passed over: the
schema will say it. One mistake is one finding: where a list has a word that is none, nobody knows which was meant, and
the rest of the level may speak of any.
"""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass
from typing import TypeAlias

from capgame.errors import BadInput
from capgame.moves import VERBS
from capgame.nemesis.cuts import Topology
from capgame.strategies import STRATEGIES
from capgame.values.sequential import CAS
from capgame.values.units import parse_duration
from capgame.workloads import WORKLOADS


@dataclass(frozen=True, slots=True)
class Names:
    """What other parts of the level may speak of."""

    topology: Topology
    offers: dict[str, str]  # by the offer's name: the strategy it is
    verbs: tuple[str, ...]  # that moves.allow lists
    tunable: tuple[str, ...]  # knobs that `tune` may turn
    planned: tuple[str, ...]  # knobs that a plan, and a play, may set
    duration_us: int | None  # None: it cannot be read
    directory: bool  # another product can keep leases, whatever is chosen for it
    causes: tuple[str, ...] = ()

    @property
    def nodes(self) -> tuple[str, ...]:
        """All nodes, in the order of their regions."""
        return self.topology.nodes

    @property
    def regions(self) -> tuple[str, ...]:
        return tuple(self.topology.regions)

    @property
    def groups(self) -> tuple[str, ...]:
        return self.topology.groups


def names_of(tree: Mapping, others: Iterable[Mapping] = ()) -> Names:
    """The declarations of a level, as far as they can be read; `others` are its other products, if any."""
    return Names(
        topology=_topology(_keys(tree.get("cluster"))),
        offers=_offers(tree),
        verbs=_verbs(tree.get("moves")),
        tunable=_knobs(tree, "moves"),
        planned=_knobs(tree, "plan"),
        duration_us=_length(_text(tree.get("duration"))),
        directory=any(map(_keeps_leases, others)),
        causes=tuple(map(str, _keys(tree.get("causes")))),
    )


def _offers(tree: Mapping) -> dict[str, str]:
    return {name: _text(_keys(offer).get("is")) or name for name, offer in _keys(tree.get("strategies")).items()}


def _keeps_leases(product: Mapping) -> bool:
    """Whether it has compare-and-set, and nothing but offers that agree on it."""
    kind = _text(_keys(product.get("workload")).get("kind"))
    strategies = [STRATEGIES[strategy] for strategy in _offers(product).values() if strategy in STRATEGIES]
    return (kind not in WORKLOADS or CAS in WORKLOADS[kind].operations) and all(each.agrees for each in strategies)


def _topology(cluster: dict[str, Node]) -> Topology:
    regions = _keys(cluster.get("regions"))
    return Topology(
        regions={name: tuple(_text(_keys(region).get("nodes")).split()) for name, region in regions.items()},
        groups=tuple(name for name, region in regions.items() if "clients" in _keys(region)),
        ops=_text(cluster.get("ops")) or None,
        sites=_sites(_keys(cluster.get("monitor"))),
        resource=_words(cluster.get("resource")),
    )


def _sites(monitor: dict[str, Node]) -> tuple[str, ...]:
    at = _text(monitor.get("at"))
    return _words(monitor.get("sites")) or ((at,) if at else ())


def _verbs(moves: Node | None) -> tuple[str, ...]:
    allow = _keys(moves).get("allow")
    if moves is not None and not isinstance(allow, Sequence):
        return tuple(VERBS)
    return _known(_words(allow), tuple(VERBS))


def _knobs(tree: Mapping, part: str) -> tuple[str, ...]:
    """Of several products each knob has its product's name before it."""
    words = _words(_keys(tree.get(part)).get("knobs"))
    offered = [STRATEGIES[strategy].knobs for strategy in _offers(tree).values() if strategy in STRATEGIES]
    if all(any(word in knobs for knobs in offered) for word in words):
        return words  # so that the strategies of other levels need not be imported
    owners = [f"{product}." for product in _keys(tree.get("products"))] or [""]
    every = dict.fromkeys(owner + knob for owner in owners for row in STRATEGIES.values() for knob in row.knobs)
    return _known(words, tuple(every))


def _known(words: tuple[str, ...], every: tuple[str, ...]) -> tuple[str, ...]:
    """The words of a list, if all are some; else every one there is."""
    return words if all(word in every for word in words) else every


def _length(text: str) -> int | None:
    try:
        return parse_duration(text)
    except BadInput:
        return None


def _keys(node: Node | None) -> dict[str, Node]:
    return node if isinstance(node, Mapping) else {}


def _words(node: Node | None) -> tuple[str, ...]:
    return tuple(map(_text, node)) if isinstance(node, Sequence) else ()


def _text(node: Node | None) -> str:
    return str(node) if isinstance(node, Scalar) else ""


# ── A file as a tree of texts with places: mappings, sequences and strings, each knowing its line and column.
#
# It is made of `str`, `list` and `dict`, so that a validator takes it as it is; the places ride along.

BYTES_MAX = 1_000_000


@dataclass(frozen=True, slots=True)
class Mark:
    """A place in a file, both counted from 1."""

    line: int
    column: int


class Scalar(str):
    """A text, and where it begins."""

    mark: Mark
    steady: bool  # written on one line as it reads, so that the n-th character stands n columns further on

    def mark_at(self, offset: int) -> Mark:
        """Where the character at `offset` stands, or the beginning where that cannot be told."""
        return Mark(self.mark.line, self.mark.column + offset) if self.steady else self.mark


class Sequence(list["Node"]):
    """A list, and where it begins."""

    mark: Mark


class Mapping(dict[str, "Node"]):
    """Keys with values, and where it and each of its keys begin."""

    mark: Mark
    key_marks: dict[str, Mark]


Node: TypeAlias = Scalar | Sequence | Mapping


def scalar(text: str, mark: Mark, steady: bool = False) -> Scalar:
    made = Scalar(text)
    made.mark, made.steady = mark, steady
    return made


def place(name: str, mark: Mark) -> str:
    """A place as messages write it: `file:line:column`."""
    return f"{name}:{mark.line}:{mark.column}"
