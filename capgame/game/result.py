"""The result of a run: what a replay claims, plays expect on, and `run --json` prints, where `wall_s` comes on top.

Fields are the keys of the JSON in their order. Instants and lengths are integer microseconds (`_us`),
shares are numbers from 0 to 1.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, fields, is_dataclass, replace
from enum import Enum
from functools import cache
from typing import Any, TypeAlias, TypeVar, cast, get_args, get_origin, get_type_hints

from capgame.checkers.verdict import Kind
from capgame.game.refusals import Cause
from capgame.game.score import Outcome
from capgame.moves.move import MoveFate
from capgame.values.units import SECOND_US, show_duration, show_tenths

FORMAT = "capgame-result-1"
RULES = 6  # the version of everything that decides a score; a change makes older replays undecidable

Number: TypeAlias = int | float  # whole where it is whole


@dataclass(frozen=True, slots=True)
class LevelPlayed:
    """`hash` tells one edition of a level from another."""

    id: str
    hash: str
    title: str


@dataclass(frozen=True, slots=True)
class MoveMade:
    """A move that was asked for, and what became of it."""

    at_us: int
    text: str
    result: MoveFate  # `FAILED` is told as `REFUSED`; `PENDING` where the run stopped before its effect
    why: str  # it was refused

    @property
    def done(self) -> bool:
        return self.result == MoveFate.DONE

    @property
    def refused(self) -> bool:
        return self.result == MoveFate.REFUSED

    @property
    def line(self) -> str:
        return f"{show_duration(self.at_us)} {self.text}"

    @property
    def told(self) -> str:
        return f"{show_tenths(self.at_us)} {self.text}"


@dataclass(frozen=True, slots=True)
class Half:
    """What became of one of the two promises. `spent` and `budget` are in units of one served operation."""

    value: float  # the share that was promised, as it turned out
    slo: float
    points: int  # 0 to 1000
    spent: Number
    budget: Number

    @property
    def overspent(self) -> bool:
        return self.spent > self.budget


@dataclass(frozen=True, slots=True)
class CeilingShares:
    """How much each way to serve could have served; a majority of two nodes has none (`refusals.py`)."""

    majority: float | None
    one_history: float
    any_replica: float


@dataclass(frozen=True, slots=True)
class Uptime(Half):
    """The counts are of operations, and add up to those that were offered."""

    offered: int
    in_time: int
    late: int
    refused: int
    unanswered: int
    ceilings: CeilingShares


@dataclass(frozen=True, slots=True)
class Truth(Half):
    answered: int
    charged: Number  # the same as `spent`; replays claim it by this name as well


@dataclass(frozen=True, slots=True)
class WrongAnswer:
    """An anomaly with its price. `operations` are their numbers in the history, that which is charged first."""

    kind: Kind
    at_us: int
    price: Number
    operations: tuple[int, ...]
    nodes: tuple[str, ...]
    sentence: str


@dataclass(frozen=True, slots=True)
class OneSecond:
    """The operations that were first sent in one second. Wrong answers are counted among the others as well."""

    second: int
    offered: int
    in_time: int
    late: int
    refused: int
    unanswered: int
    wrong: int


@dataclass(frozen=True, slots=True)
class ProductResult:
    """What one of several products came to, with its knobs by their own names."""

    name: str
    offer: str
    strategy: str
    knobs: Mapping[str, str]
    outcome: Outcome
    stars: int
    score: int
    uptime: Uptime
    truth: Truth
    contracts: Mapping[str, str]  # "kept" or "broken"
    counts: Mapping[str, int]  # of wrong answers, by kind
    anomalies: tuple[WrongAnswer, ...]
    refusals: tuple[Cause, ...]
    timeline: tuple[OneSecond, ...]


@dataclass(frozen=True, slots=True)
class Result:
    """A run. Of several products all that was judged is the worst one's, and `products` has each; else it is empty."""

    format: str
    rules: int
    level: LevelPlayed
    seed: str
    offer: str
    strategy: str
    knobs: Mapping[str, str]  # every one; of several products as `bank.reads`
    moves: tuple[MoveMade, ...]
    outcome: Outcome
    stars: int
    score: int
    products: tuple[ProductResult, ...]
    uptime: Uptime
    truth: Truth
    contracts: Mapping[str, str]
    counts: Mapping[str, int]
    anomalies: tuple[WrongAnswer, ...]
    refusals: tuple[Cause, ...]
    timeline: tuple[OneSecond, ...]
    digest: str
    history_digest: str
    digests: tuple[str, ...]  # one a second
    events: int
    virtual_s: float

    @property
    def won(self) -> bool:
        return self.outcome == Outcome.WON

    @property
    def script(self) -> list[str]:
        """Every move as `run_level` takes them: `16s route eu n1`."""
        return [move.line for move in self.moves]

    @property
    def moves_done(self) -> tuple[MoveMade, ...]:
        """Those that a run is said to have: what was refused changed nothing and cost nothing."""
        return tuple(move for move in self.moves if move.done)

    @property
    def stopped_us(self) -> int | None:
        """Where it was stopped before its end."""
        return round(self.virtual_s * SECOND_US) if self.outcome == Outcome.PENDING else None


def brief(result: Result) -> Result:
    """Without its lists, for whoever keeps many."""
    return replace(result, products=(), anomalies=(), refusals=(), timeline=(), digests=())


def worst_of(products: Sequence[ProductResult]) -> int:
    """The place of the product that a result is about."""
    return min(range(len(products)), key=lambda place: (products[place].score, products[place].stars), default=0)


# ── Frozen dataclasses as JSON, and back: a field is a key, in the order in which they are declared.

T = TypeVar("T")


def as_json(thing: object) -> Any:
    """What `json.dumps` takes."""
    if isinstance(thing, Enum):
        return thing.value
    if isinstance(thing, tuple):
        return [as_json(each) for each in thing]
    if isinstance(thing, Mapping):
        return {key: as_json(value) for key, value in thing.items()}
    if is_dataclass(thing):
        return {field.name: as_json(getattr(thing, field.name)) for field in fields(thing)}
    return thing


def from_json(kind: Callable[..., T], document: Any) -> T:
    """What `as_json` made of a dataclass. Keys that it does not know are passed over."""
    return kind(**{name: _read(hint, document[name]) for name, hint in _hints(kind).items()})


def _read(hint: Any, found: Any) -> Any:
    if get_origin(hint) is tuple:
        return tuple(_read(get_args(hint)[0], each) for each in found)
    if is_dataclass(hint):
        return from_json(cast("type", hint), found)
    return hint(found) if isinstance(hint, type) and issubclass(hint, Enum) else found


@cache
def _hints(kind: Any) -> dict[str, Any]:
    hints = get_type_hints(kind)
    return {field.name: hints[field.name] for field in fields(kind)}
