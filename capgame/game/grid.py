"""A sweep: levels on many nights, with every offer and every value of some knobs; one run each.

A run is described by texts alone, so any process can make it. Which runs there are is settled before the first of them.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from functools import lru_cache, partial
from itertools import product

from capgame.errors import BadInput, Problem, SimulationError, nearest
from capgame.game.headless import Choices, script_of
from capgame.game.result import Result, brief
from capgame.game.setting import choose
from capgame.levels.catalogue import load_text
from capgame.levels.level import Level
from capgame.pool import Lost, Pool, in_order
from capgame.strategies.knob import FEW, Count, Knob
from capgame.strategies.user_strategies import load_once
from capgame.values.units import SAYABLE, canonical, sayable
from capgame.words import ENGLISH, listed, say, speaking

BETWEEN = ".."


@dataclass(frozen=True, slots=True)
class Point:
    """One run of a sweep."""

    level: Level
    offer: str
    knobs: tuple[tuple[str, str], ...]  # all that are swept: where the offer has no such knob, its value is empty
    seed: str
    moves: tuple[str, ...] = ()
    loads: tuple[str, ...] = ()  # files with strategies of the user's own

    @property
    def chosen(self) -> dict[str, str]:
        return {name: value for name, value in self.knobs if value}

    @property
    def choices(self) -> Choices:
        return Choices(self.offer, self.seed, tuple(self.chosen.items()), self.moves)


@dataclass(frozen=True, slots=True)
class Swept:
    """What came of a point: a result, or why there is none."""

    point: Point
    result: Result | None
    why: str = ""


def nights(level: Level, count: int) -> list[str]:
    """The level's own seed, then others: the same ones every time, and for every level."""
    assert count <= SAYABLE, count
    own = canonical(level.seed)
    others = (seed for number in range(count) if canonical(seed := sayable(number)) != own)
    return [level.seed, *others][:count]


def values(knob: Knob, text: str, nodes: Sequence[str]) -> list[str]:
    """Of `2..5`, `100ms..1s` or `local,lease`: the values that it means. Raises BadInput."""
    low, dots, high = text.partition(BETWEEN)
    if not dots:
        return [knob.show(knob.parse(part)) for part in text.split(",")]
    ends = [knob.parse(low), knob.parse(high)]
    first, last = ends
    if isinstance(knob, Count) and isinstance(first, int) and isinstance(last, int) and 0 <= last - first <= FEW:
        return [str(number) for number in range(first, last + 1)]
    known = [knob.parse(step) for step in knob.steps(nodes)]
    if all(isinstance(value, int) for value in ends):
        known = sorted({value for value in [*known, *ends] if isinstance(value, int)})
    if first not in known or last not in known or known.index(first) > known.index(last):
        raise BadInput(Problem(knob.name, text, say("console.a-range"), knob.takes))
    return [knob.show(value) for value in known[known.index(first) : known.index(last) + 1]]


def points(
    level: Level, offers: Sequence[str], knobs: Mapping[str, str], seeds: int, moves: Sequence[str] = ()
) -> Iterator[Point]:
    """Every combination, the nights of one setting together. Raises BadInput for what the level cannot have.

    Any knob may be swept, whether the level's plan leaves it to players or not. Offers without it are there to compare.
    """
    level = _open(level, tuple(knobs))
    theirs = {offer: _knobs_of(level, offer) for offer in offers}
    anybodys = list(dict.fromkeys(name for own in theirs.values() for name in own))
    for name in knobs:
        if name not in anybodys:
            raise BadInput(
                Problem(
                    "--knob", name, say("console.a-knob-of", offers=listed(list(offers), "or")), nearest(name, anybodys)
                )
            )
    for offer, own in theirs.items():
        nodes = level.cluster.nodes
        ranges = [values(own[name], text, nodes) if name in own else [""] for name, text in knobs.items()]
        for combination in product(*ranges):
            first = Point(level, offer, tuple(zip(knobs, combination, strict=True)), level.seed, tuple(moves))
            script_of(choose(level, offer=offer, knobs=first.chosen), moves)  # refused now, not in the middle
            yield from (replace(first, seed=seed) for seed in nights(level, seeds))


def _knobs_of(level: Level, offer: str) -> dict[str, Knob]:
    """By their names in the whole level."""
    parts = choose(level, offer=offer).parts
    return {f"{part.begins}{name}": knob for part in parts for name, knob in part.strategy.knobs.items()}


def sweep(wanted: Sequence[Point], pool: Pool) -> Iterator[Swept]:
    """In their order, each as soon as it and those before it are known."""
    runs = in_order(pool, (partial(_run, one.level.source, one.level.path, one.choices, one.loads) for one in wanted))
    for point in wanted:
        with speaking(ENGLISH):  # why there is no result goes into a table for scripts
            try:
                swept = Swept(point, next(runs).result())
            except (Lost, SimulationError) as error:  # its own fault: the others can be run
                swept = Swept(point, None, str(error))
        yield swept


def _run(source: str, path: str, choices: Choices, loads: tuple[str, ...]) -> Result:
    for file in loads:  # a worker of Dask's is no child of ours
        load_once(file)
    level = _open(_level(source, path), tuple(dict(choices.knobs)))
    return brief(choices.run(level).result)


def _open(level: Level, knobs: tuple[str, ...]) -> Level:
    return replace(level, plan_knobs=(*level.plan_knobs, *knobs))


_level = lru_cache(maxsize=8)(load_text)
