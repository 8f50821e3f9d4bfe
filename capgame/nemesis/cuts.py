"""The cut language: which links a fault is about, and the only place that reads it.

    us | eu ap                 sides; nothing crosses between any two      n4 -/- [n1 n3]        the same, of two
    n1 | *                     n1 from all other nodes                     n1 -/> n2             one way only
    [n1 n2] ~n3~ [n4 n5]       a bridge: n3 still hears both sides         * -/> n1              nothing gets in
    ring(n1 n2 n3 n4 n5)       each sees its two neighbours only           halves, majority      drawn when it begins
    n1 <-> n2, us -> eu        single links, for faults that spoil links and do not cut them

Theory: a cut is a small tree, and everything else is a function of it. `halves`, `majority`, `leader` and `primary`
are questions; `resolve.choose` answers them once, when the fault begins, and leaves a tree without questions.
Brackets only group, and `-/-` is `|` of two sides, so neither is in the tree.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable
from dataclasses import dataclass, field
from itertools import combinations, product
from typing import NoReturn

from capgame.errors import BadInput, Problem
from capgame.words import listed, phrase, say, together

ALL = "*"


@dataclass(frozen=True, slots=True)
class Name:
    """A node, a region, `c:group`, `ops`, `leader`, `primary` or `*`, and where in the text it stands (from 1)."""

    text: str
    column: int = field(default=0, compare=False)


Side = tuple[Name, ...]


@dataclass(frozen=True, slots=True)
class Sides:
    """Nothing crosses between any two of the sides. As a link fault: both directions."""

    sides: tuple[Side, ...]


@dataclass(frozen=True, slots=True)
class OneWay:
    """Nothing gets from the source to the target; the way back is free."""

    source: Side
    target: Side


@dataclass(frozen=True, slots=True)
class Bridge:
    """Nothing crosses between left and right; the middle hears both."""

    left: Side
    middle: Side
    right: Side


@dataclass(frozen=True, slots=True)
class Ring:
    """Each node sees its two neighbours, and nobody else of the ring."""

    nodes: Side


@dataclass(frozen=True, slots=True)
class Halves:
    """A drawn half of the nodes, rounded down, from the rest."""


@dataclass(frozen=True, slots=True)
class Majority:
    """A drawn minority, (n-1)/2 rounded down, from the rest."""


Cut = Sides | OneWay | Bridge | Ring | Halves | Majority

RING_LEAST = 4  # of three nodes each has the other two as neighbours, so a ring of three cuts nothing


def parse_cut(text: str, thing: str = "cut") -> Cut:
    """Read a cut; a text that is none is refused with the column at fault."""
    reader = Reader(text, thing, say("faults.a-cut"))
    cut = _special(reader) or _plain(reader)
    reader.end()
    return cut


def parse_link(text: str, thing: str = "link") -> Sides | OneWay:
    """Read `A <-> B` or `A -> B`, of a fault that spoils links."""
    reader = Reader(text, thing, say("faults.a-link"))
    source = _side(reader)
    arrow = reader.take("<->", "->", "-/-", "-/>", "|")
    if arrow is None or arrow.text not in ("<->", "->"):
        column = (arrow or reader.peek()).column
        reader.refuse(column, say("faults.link-mark"), say("faults.link-advice"))
    target = _side(reader)
    reader.end()
    return Sides((source, target)) if arrow.text == "<->" else OneWay(source, target)


def parse_machines(text: str, thing: str) -> Side:
    """Read the names of machines, of a fault that befalls machines: `n1`, `[n1 n2]`, `us`, `leader`."""
    reader = Reader(text, thing, say("faults.nodes"))
    side = _side(reader)
    reader.end()
    return side


def show_cut(cut: Cut) -> str:
    match cut:
        case Sides(sides):
            return " | ".join(_show(side) for side in sides)
        case OneWay(source, target):
            return f"{_show(source)} -/> {_show(target)}"
        case Bridge(left, middle, right):
            return f"{_show(left)} ~{_show(middle)}~ {_show(right)}"
        case Ring(nodes):
            return f"ring({_show(nodes)})"
        case Halves():
            return "halves"
        case Majority():
            return "majority"


def tell_cut(text: str) -> str:
    """A cut as the player reads it: who hears whom, where marks would have to be learned first."""
    match parse_cut(text):
        case OneWay(source, target) if source == (Name(ALL),):
            return say("faults.hears-nobody", target=_tell(target), count=_many(target))
        case OneWay(source, target) if Name(ALL) in source:
            return say(
                "faults.hears-nobody-nor", target=_tell(target), source=_tell(_but_all(source)), count=_many(target)
            )
        case OneWay(source, target) if target == (Name(ALL),):
            return say("faults.nobody-hears", source=_tell(source))
        case OneWay(source, target):
            return say("faults.hears-nothing", target=_tell(target), source=_tell(source), count=_many(target))
        case Bridge(left, middle, right):
            one, other = together(_called(left)), together(_called(right))
            return say("faults.only-hears", middle=_tell(middle), left=one, right=other, count=_many(middle))
        case Ring(nodes):
            return say("faults.ring", nodes=_tell(nodes))
        case Sides((one, other)):
            return say("faults.out-of-reach", side=_tell(one), other=_tell(other))
        case Sides(sides):
            return say("faults.all-apart", sides=listed([together(_called(side)) for side in sides]))
        case drawn:
            return say("faults.halves" if isinstance(drawn, Halves) else "faults.minority")


def show_link(link: Sides | OneWay) -> str:
    if isinstance(link, OneWay):
        return f"{_show(link.source)} -> {_show(link.target)}"
    return " <-> ".join(_show(side) for side in link.sides)


def sides_of(cut: Cut) -> tuple[Side, ...]:
    """The sides that a cut names, in the order of its text; a bridge's middle is one, a ring's nodes are one each."""
    match cut:
        case Sides(sides):
            return sides
        case OneWay(source, target):
            return (source, target)
        case Bridge(left, middle, right):
            return (left, middle, right)
        case Ring(nodes):
            return tuple((node,) for node in nodes)
        case Halves() | Majority():
            return ()


def asks(cut: Cut) -> bool:
    if isinstance(cut, Halves | Majority):
        return True
    return any(name.text in TARGETS for side in sides_of(cut) for name in side)


def _special(reader: Reader) -> Cut | None:
    if reader.take("halves"):
        return Halves()
    if reader.take("majority"):
        return Majority()
    return _ring(reader) if reader.take("ring") else None


def _ring(reader: Reader) -> Ring:
    opening = reader.take("(", "[")
    if opening is None:
        reader.refuse(reader.peek().column, say("faults.ring-bracket"), say("faults.ring-advice"))
    nodes = _names(reader)
    if not reader.take(")" if opening.text == "(" else "]"):
        reader.refuse(opening.column, say("faults.never-closed", text=opening.text), say("faults.ring-advice"))
    if len(nodes) < RING_LEAST:
        reader.refuse(
            opening.column, say("faults.ring-small", count=len(nodes)), say("faults.ring-least", ring_least=RING_LEAST)
        )
    return Ring(tuple(nodes))


def _plain(reader: Reader) -> Cut:
    first = _side(reader)
    mark = reader.take("|", "-/-", "-/>", "~")
    if mark is None:
        _no_mark(reader)
    if mark.text == "~":
        return _bridge(reader, first, mark)
    sides = [first, _side(reader)]
    if mark.text == "-/>":
        return OneWay(*sides)
    while mark.text == "|" and reader.take("|"):
        sides.append(_side(reader))
    return Sides(tuple(sides))


def _no_mark(reader: Reader) -> NoReturn:
    token = reader.peek()
    if token.text in ("->", "<->"):
        meant = "-/>" if token.text == "->" else "-/-"
        reader.refuse(token.column, say("faults.for-links", text=token.text), say("faults.cut-written", meant=meant))
    reader.refuse(token.column, say("faults.second-side"), say("faults.cut-advice"))


def _bridge(reader: Reader, left: Side, mark: Token) -> Bridge:
    middle = _side(reader)
    if not reader.take("~"):
        reader.refuse(mark.column, say("faults.tilde"), say("faults.bridge-advice"))
    return Bridge(left, middle, _side(reader))


def _side(reader: Reader) -> Side:
    names: list[Name] = []
    start = reader.peek()
    while True:
        names += _names(reader)
        bracket = reader.take("[")
        if bracket is None:
            break
        names += _bracketed(reader, bracket)
    if reader.peek().text in ("]", ")"):
        reader.refuse(
            reader.peek().column, say("faults.never-opened", text=reader.peek().text), say("faults.brackets-advice")
        )
    if not names:
        reader.refuse(start.column, say("faults.side-empty"), say("faults.side-advice"))
    return tuple(names)


def _bracketed(reader: Reader, bracket: Token) -> list[Name]:
    names = _names(reader)
    if not reader.take("]"):
        reader.refuse(bracket.column, say("faults.never-closed", text="["), say("faults.brackets-advice"))
    if not names:
        reader.refuse(bracket.column, say("faults.brackets-empty"), say("faults.brackets-advice"))
    return names


def _names(reader: Reader) -> list[Name]:
    names = []
    while token := reader.name():
        names.append(Name(token.text, token.column))
    return names


def _show(side: Side) -> str:
    return " ".join(name.text for name in side)


def _tell(side: Side) -> str:
    return listed(_called(side))


def _called(side: Side) -> list[str]:
    """The same for a player: `c:us` are the customers in us."""
    names = (say("faults.all-others") if name.text == ALL else name.text for name in side)
    return [say("faults.customers", group=it.removeprefix(CLIENTS)) if it.startswith(CLIENTS) else it for it in names]


def _but_all(side: Side) -> Side:
    return tuple(name for name in side if name.text != ALL)


def _many(side: Side) -> int:
    """How many a sentence speaks of: customers are always several."""
    return len(side) + side[0].text.startswith(CLIENTS)


# ── The words and marks of the cut language, each with its column, and a reader that takes them one by one.
#
# Columns count from 1, as editors do. Blanks part names and are otherwise free.

# Letters of any script; accents and vowels that stand over or under others are no letters to `\w`.
# A dash belongs to a name only between two of its letters, so that `n4-/-n1` reads as it looks.
LETTER = r"[\w\u0300-\u036f\u0591-\u0eff\u3099\u309a]"
NAME = rf"{LETTER}+(?:-{LETTER}+)*"
_TOKEN = re.compile(rf"\s*(?:(?P<name>(?:c:)?{NAME})|(?P<mark>-/-|-/>|<->|->|[|~\[\]()*]))")


@dataclass(frozen=True, slots=True)
class Token:
    """One word or mark; the end of the text is a token without text."""

    text: str
    column: int
    is_name: bool = False


class Reader:
    """Takes tokens from a text, and refuses the text at a column."""

    def __init__(self, text: str, thing: str, kind: str) -> None:
        self.text, self.thing, self.kind = text, thing, kind
        self._tokens = list(self._split())
        self._next = 0

    def peek(self) -> Token:
        return self._tokens[self._next]

    def take(self, *texts: str) -> Token | None:
        """The next token if it is one of these, and on to the one after; else None."""
        token = self.peek()
        if token.text not in texts:
            return None
        self._next += 1
        return token

    def name(self) -> Token | None:
        """The next token if it is a name or `*`, and on to the one after; else None."""
        token = self.peek()
        if not (token.is_name or token.text == "*"):
            return None
        self._next += 1
        return token

    def end(self) -> None:
        token = self.peek()
        if token.text:
            self.refuse(
                token.column, say("faults.too-much", text=token.text), say("faults.end-before", text=token.text)
            )

    def refuse(self, column: int, complaint: str, advice: str) -> NoReturn:
        raise BadInput(Problem(self.thing, self.text, phrase("{}: {}", self.kind, complaint), advice, column=column))

    def _split(self) -> list[Token]:
        tokens, at, end = [], 0, len(self.text.rstrip())
        while at < end:
            found = _TOKEN.match(self.text, at)
            if found is None:
                self._strange(at)
            group = "name" if found["name"] else "mark"
            tokens.append(Token(found[group], found.start(group) + 1, is_name=group == "name"))
            at = found.end()
        return [*tokens, Token("", end + 1)]

    def _strange(self, at: int) -> NoReturn:
        while self.text[at].isspace():
            at += 1
        mark = self.text[at]
        advice = say("faults.blanks") if mark in ",;" else say("faults.one-way-advice")
        self.refuse(at + 1, say("faults.no-meaning", mark=mark), advice)


# ── Who lives where, and which links there are: what a cut's names are resolved against.
#
# Rules:
# 1. A name has one meaning. A region is its nodes, its clients, and what else lives there: the console, a site of the
#    monitor. A node's name brings no clients along; `c:us` is the clients of `us` only; `ops` the console only, and a
#    site that is called so; `cloud`, a site in no region, that site.
# 2. There is a link between every two nodes, between every client group and every node, between the console and every
#    node, between a site and every node, and between any two sites. Clients never relay, so there is none between two
#    groups.

OPS = "ops"
CLIENTS = "c:"
SITES = "m:"

# What no region or node may be called: the cut language has a meaning of its own for it.
TARGETS = ("leader", "primary")
HOLDER = "holder"  # the worker that holds a lock, if one does: a machine, and no node
RESERVED = (*TARGETS, HOLDER, "halves", "majority", "ring", OPS)


@dataclass(frozen=True, slots=True)
class Topology:
    """Regions with their nodes, in the level's order; the regions that have clients; the console's region, if any.

    `sites` are where the monitor sits: regions, nodes, or names of their own.
    """

    regions: dict[str, tuple[str, ...]]
    groups: tuple[str, ...] = ()
    ops: str | None = None
    sites: tuple[str, ...] = ()
    resource: tuple[str, ...] = ()  # nodes that keep nothing but what locks guard

    @property
    def homes(self) -> dict[str, tuple[str, ...]]:
        """The regions that hold data, with the nodes that do."""
        held = {
            name: tuple(node for node in nodes if node not in self.resource) for name, nodes in self.regions.items()
        }
        return {name: nodes for name, nodes in held.items() if nodes}

    @property
    def nodes(self) -> tuple[str, ...]:
        return tuple(node for nodes in self.regions.values() for node in nodes)

    @property
    def names(self) -> tuple[str, ...]:
        """Every name that stands for something here, `leader` and `*` apart."""
        console = (OPS,) if self.ops else ()
        fixed = (*self.regions, *self.nodes, *console)
        sites = (site for site in self.sites if site not in fixed)
        return (*self.regions, *self.nodes, *(CLIENTS + group for group in self.groups), *console, *sites)

    def endpoints(self, name: str) -> tuple[str, ...]:
        """What a known name stands for, as ends of links."""
        seat = (SITES + name,) if name in self.sites and name not in self.nodes else ()
        if name not in self.regions:
            assert name in self.names, name
            itself = (name,) if not seat or (name == OPS and self.ops) else ()
            return (*itself, *seat)
        clients = (CLIENTS + name,) if name in self.groups else ()
        console = (OPS,) if self.ops == name else ()
        return (*self.regions[name], *clients, *console, *seat)

    def linked(self, one: str, other: str) -> bool:
        """Is there a link between these two ends: is at least one of them a node, or are both of them sites?"""
        nodes = self.nodes
        sites = one.startswith(SITES) and other.startswith(SITES)
        return one != other and (one in nodes or other in nodes or sites)


# ── From a cut to the links that are down: first its questions are answered, then its names.
#
# Rules:
# 1. `choose` is called once, when a fault begins; what it returns asks nothing more and is what gets logged.
# 2. The number of draws depends on the number of nodes alone, never on what was drawn before.
# 3. `resolve` is pure: sorted directed pairs of endpoint names, only of links that exist.
# 4. An end is never cut from itself: `leader | n1 n2` while n1 leads cuts n1 from n2.

Pair = tuple[str, str]  # source, target
# "leader" or "primary": the node of the highest term or epoch, else the last known one. "holder": the worker that holds
# a lock, or nobody, the empty text.
Whois = Callable[[str], str]
Draw = Callable[[], float]  # a stream's next number, in [0, 1)


def choose(cut: Cut, topology: Topology, whois: Whois, draw: Draw) -> Cut:
    """The cut with every question answered."""
    match cut:
        case Halves():
            return _split(topology.nodes, len(topology.nodes) // 2, draw)
        case Majority():
            return _split(topology.nodes, (len(topology.nodes) - 1) // 2, draw)
        case Sides(sides):
            return Sides(tuple(_answer(side, whois) for side in sides))
        case OneWay(source, target):
            return OneWay(_answer(source, whois), _answer(target, whois))
        case Bridge(left, middle, right):
            return Bridge(_answer(left, whois), _answer(middle, whois), _answer(right, whois))
        case Ring(nodes):
            return Ring(_answer(nodes, whois))


def choose_machines(side: Side, topology: Topology, whois: Whois) -> tuple[str, ...]:
    """The nodes that a side names, in the topology's order, and a worker behind them; a region is all of its nodes."""
    nodes = [name for name in side if name.text != HOLDER]
    named = {end for name in _answer(tuple(nodes), whois) for end in topology.endpoints(name.text)}
    holder = whois(HOLDER) if len(nodes) < len(side) else ""
    return (*(node for node in topology.nodes if node in named), *((holder,) if holder else ()))


def resolve(cut: Cut, topology: Topology) -> tuple[Pair, ...]:
    """The directed links that are down, sorted; of a link fault, those that it spoils."""
    pairs = {pair for pair in _crossing(cut, topology) if topology.linked(*pair)}
    return tuple(sorted(pairs))


def expand(cut: Cut, topology: Topology) -> tuple[tuple[str, ...], ...]:
    """The ends on each side, sorted; `*` is every node that stands on no other side."""
    sides = sides_of(cut)
    named = [{end for name in side if name.text != ALL for end in topology.endpoints(name.text)} for side in sides]
    full = []
    for index, side in enumerate(sides):
        others = set().union(*named[:index], *named[index + 1 :])
        rest = set(topology.nodes) - others if Name(ALL) in side else set()
        full.append(tuple(sorted(named[index] | rest)))
    return tuple(full)


def _split(nodes: tuple[str, ...], size: int, draw: Draw) -> Sides:
    """`size` nodes drawn without putting back, against the rest."""
    rest = list(nodes)
    drawn = [rest.pop(int(draw() * len(rest))) for _ in range(size)]
    return Sides((_named(drawn), _named(rest)))


def _named(nodes: Iterable[str]) -> Side:
    return tuple(Name(node) for node in sorted(nodes))


def _answer(side: Side, whois: Whois) -> Side:
    return tuple(Name(whois(name.text), name.column) if name.text in TARGETS else name for name in side)


def _crossing(cut: Cut, topology: Topology) -> Iterable[Pair]:
    sides = expand(cut, topology)
    match cut:
        case Sides():
            return _both_ways(combinations(sides, 2))
        case OneWay():
            return product(sides[0], sides[1])
        case Bridge():
            return _both_ways([(sides[0], sides[2])])
        case Ring():
            return _both_ways(_apart(sides))
        case Halves() | Majority():
            raise AssertionError("choose first: what is drawn has no links yet")


def _both_ways(walls: Iterable[tuple[tuple[str, ...], ...]]) -> Iterable[Pair]:
    for one, other in walls:
        yield from product(one, other)
        yield from product(other, one)


def _apart(ring: tuple[tuple[str, ...], ...]) -> Iterable[tuple[tuple[str, ...], tuple[str, ...]]]:
    """Every two places of the ring that are not neighbours; the last is the first one's neighbour."""
    last = len(ring) - 1
    for one, other in combinations(range(len(ring)), 2):
        if other - one not in (1, last):
            yield ring[one], ring[other]
