"""Placements: how many of a level's machines are in each region, and the settings by which a player chooses one.

A level with `plan.place` adds the knob `place` to every offer, and a knob that names a node takes a region there.
`configure_run` turns their values into the cluster that the simulator runs.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from itertools import combinations_with_replacement, permutations

from capgame.errors import BadInput, Problem, suggest_name
from capgame.i18n import tr, tr_lazy
from capgame.strategies.knob import Knob, KnobValue, NodeName
from capgame.strategies.strategy import Strategy
from capgame.values.wire import wire

PLACE = "place"  # the name of the key under `plan`, and of the knob
HEAD = "head"  # the knob for the region in which a chain starts
# The choice screen has room for this many, which allow 715 placements.
MACHINES_MAX = 9
REGIONS_MAX = 5

Placement = tuple[tuple[str, int], ...]  # every region with its number of machines, in the level's order

_COUNT = re.compile("[0-9]{1,6}")
_REGION_AND_COUNT = re.compile(f"([^:]+):({_COUNT.pattern})")


@wire("PlacementRules", "start limits")
@dataclass(frozen=True, slots=True)
class PlacementRules:
    """The placements that a level allows. `start` is the file's own layout."""

    start: Placement
    limits: tuple[tuple[str, int], ...] = ()  # the most machines in a region, for those that have a limit

    @property
    def regions(self) -> tuple[str, ...]:
        return tuple(region for region, _ in self.start)

    @property
    def machines(self) -> int:
        return sum(count for _, count in self.start)

    def limit(self, region: str) -> int:
        return dict(self.limits).get(region, self.machines)

    def allows(self, placement: Placement) -> bool:
        return all(0 <= count <= self.limit(region) for region, count in placement)

    def placements(self) -> Iterator[Placement]:
        """Yield every allowed placement, starting with those that fill the first region."""
        for homes in combinations_with_replacement(self.regions, self.machines):
            placement = tuple((region, homes.count(region)) for region in self.regions)
            if self.allows(placement):
                yield placement

    def neighbours(self, placement: Placement) -> dict[tuple[str, str], Placement]:
        """Return the allowed placements with one machine moved, by the regions that it leaves and joins."""
        moved = {pair: move_machine(placement, *pair) for pair in permutations(self.regions, 2)}
        return {pair: other for pair, other in moved.items() if self.allows(other)}

    def placement_in(self, knobs: Mapping[str, str]) -> Placement:
        """Return the placement among a plan's knobs, or else the starting one. Raises BadInput."""
        return self.parse(knobs[PLACE]) if PLACE in knobs else self.start

    def parse(self, text: str) -> Placement:
        """Parse `asia:2 us:3`, in which a region that is left out has no machines, or `2-0-3`. Raises BadInput."""
        counts = self._parse_counts(text)
        total = sum(counts.values())
        if total != self.machines:
            advice = tr("placement.total-advice", total=total, example=format_placement(self.start))
            raise BadInput(Problem(PLACE, text, tr("placement.a-total", count=self.machines), advice))
        for region, count in counts.items():
            if count > self.limit(region):
                advice = tr("placement.limit-advice", region=region, limit=self.limit(region))
                raise BadInput(Problem(PLACE, f"{region}:{count}", tr("placement.within-limit"), advice))
        return tuple((region, counts.get(region, 0)) for region in self.regions)

    def _parse_counts(self, text: str) -> dict[str, int]:
        numbers = text.strip().split("-")
        if len(numbers) == len(self.regions) and all(map(_COUNT.fullmatch, numbers)):
            return dict(zip(self.regions, map(int, numbers), strict=True))
        counts: dict[str, int] = {}
        for word in text.split():
            match = _REGION_AND_COUNT.fullmatch(word)
            if match is None:
                advice = tr("placement.spelling-advice", example=format_placement(self.start))
                raise BadInput(Problem(PLACE, word, tr("placement.a-count"), advice))
            region = match[1]
            if region not in self.regions:
                raise BadInput(Problem(PLACE, region, tr("loader.a-region-here"), suggest_name(region, self.regions)))
            if region in counts:
                raise BadInput(Problem(PLACE, region, tr("loader.named-once"), tr("loader.remove-second")))
            counts[region] = int(match[2])
        return counts


@dataclass(frozen=True, slots=True, kw_only=True)
class PlacementKnob(Knob):
    """The knob `place`."""

    rules: PlacementRules

    @property
    def takes(self) -> str:
        return tr("placement.a-total", count=self.rules.machines)

    def parse(self, text: str) -> Placement:
        return self.rules.parse(text)

    def show(self, value: KnobValue) -> str:
        assert isinstance(value, tuple), "a placement is a tuple"
        return format_placement(value)

    def steps(self, nodes: Sequence[str]) -> tuple[str, ...]:  # noqa: ARG002 (the base class's)
        return tuple(map(format_placement, self.rules.placements()))


@dataclass(frozen=True, slots=True, kw_only=True)
class RegionKnob(Knob):
    """The region of a node with a role, such as the first leader, or "" to let the strategy choose."""

    regions: tuple[str, ...]

    @property
    def takes(self) -> str:
        return tr("loader.a-region-here")

    def parse(self, text: str) -> str:
        if text and text not in self.regions:
            raise self._invalid(text, suggest_name(text, self.regions))
        return text

    def steps(self, nodes: Sequence[str]) -> tuple[str, ...]:  # noqa: ARG002 (the base class's)
        return self.regions


def format_placement(placement: Placement) -> str:
    """Return the one spelling in which a placement is stored: `asia:2 eu:0 us:3`."""
    return " ".join(f"{region}:{count}" for region, count in placement)


def format_counts(placement: Placement) -> str:
    """Return `2-0-3`, for a label that has little room."""
    return "-".join(str(count) for _, count in placement)


def move_machine(placement: Placement, source: str, target: str) -> Placement:
    counts = dict(placement)
    counts[source] -= 1
    counts[target] += 1
    return tuple(counts.items())


def number_nodes(placement: Placement) -> dict[str, tuple[str, ...]]:
    """Return each region's nodes, numbered from n1 in the order of the regions."""
    nodes = {}
    first = 1
    for region, count in placement:
        nodes[region] = tuple(f"n{number}" for number in range(first, first + count))
        first += count
    return nodes


def relocated_nodes(names: Iterable[str], before: Placement, after: Placement) -> dict[str, tuple[str, str]]:
    """Return the old and the new region of each of `names` that is a node whose region differs between placements."""
    old = _regions_by_node(before)
    new = _regions_by_node(after)
    return {name: (old[name], new[name]) for name in names if old.get(name) != new.get(name)}


def role_knob_names(strategy: type[Strategy]) -> list[str]:
    """Return the knobs that take a region under placement. A built-in strategy has one at most: its first leader's."""
    names = [name for name, knob in strategy.knobs.items() if isinstance(knob, NodeName)]
    if strategy.in_line and HEAD not in strategy.knobs:
        names.append(HEAD)
    return names


def placement_knobs(strategy: type[Strategy], rules: PlacementRules | None) -> dict[str, Knob]:
    """Return the knobs that placement adds to a strategy's or replaces; none if the level has no placement."""
    if rules is None:
        return {}
    start = format_placement(rules.start)
    place = PlacementKnob(name=PLACE, help=tr_lazy("placement.place-help"), default=start, live=False, rules=rules)
    knobs: dict[str, Knob] = {PLACE: place}
    for name in role_knob_names(strategy):
        about = tr_lazy("placement.role-help")
        knobs[name] = RegionKnob(name=name, help=about, default="", live=False, regions=rules.regions)
    return knobs


def declared_knobs(strategy: type[Strategy], rules: PlacementRules | None) -> dict[str, Knob]:
    """Return all the knobs that a strategy has in a level with these rules."""
    return strategy.knobs | placement_knobs(strategy, rules)


def empty_region_problem(knob: str, region: str, placement: Placement) -> Problem:
    """Return the complaint about a role that is given to a region without machines."""
    advice = tr("placement.empty-advice", placement=format_placement(placement))
    return Problem(knob, region, tr("placement.a-used-region"), advice)


def _regions_by_node(placement: Placement) -> dict[str, str]:
    return {node: region for region, nodes in number_nodes(placement).items() for node in nodes}
