"""Chooses the designs that the search tries before any move: a best-first search for each offer.

A score jumps where a majority changes sides, and is nearly flat in between, so climbing from the starting layout alone
gets stuck. The search therefore begins with placements that are as different from each other as possible.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from itertools import islice

from capgame.analyses.reruns.outcome import TrialOutcome
from capgame.analyses.space import Candidate, PlaySpace
from capgame.levels.level import Level
from capgame.levels.placement import PLACE, Placement, PlacementRules, role_knob_names
from capgame.strategies import STRATEGIES

RUNS_PER_OFFER_MAX = 70
SPREAD_SHARE = 0.35  # of an offer's runs; the others go to the neighbours of its best designs
BATCH = 4  # neighbours that are tried before the best design is chosen again


def design_counts(level: Level) -> dict[str, int]:
    """Return how many designs each offer has; empty if the level has no placement."""
    if level.placement is None:
        return {}
    placements = list(level.placement.placements())
    with_leaders = sum(count > 0 for placement in placements for _, count in placement)
    return {
        offer.name: with_leaders if role_knob_names(STRATEGIES[offer.strategy]) else len(placements)
        for offer in level.offers
    }


def design_runs(level: Level) -> dict[str, int]:
    """Return how many designs are worth trying under each offer, on one night."""
    return {offer: min(count, RUNS_PER_OFFER_MAX) for offer, count in design_counts(level).items()}


def design_batches(
    space: PlaySpace, offer: str, runs: int, measured: Mapping[Candidate, TrialOutcome]
) -> Iterator[list[Candidate]]:
    """Yield at most `runs` plays of an offer. The caller adds each batch to `measured` before asking for the next."""
    batch = spread_designs(space, offer, round(SPREAD_SHARE * runs))
    tried = [Candidate(offer)]
    while batch:
        yield batch
        tried += batch
        runs -= len(batch)
        batch = untried_neighbours(space, tried, measured)[: min(BATCH, runs)]


def spread_designs(space: PlaySpace, offer: str, count: int) -> list[Candidate]:
    """Return an offer with placements that differ most from the starting one, and from each other."""
    assert space.placement_rules is not None, "the plan must have placement"
    spread = islice(_farthest_first(space.placement_rules), count)
    return [space.with_placement(Candidate(offer), placement) for placement in spread]


def most_even_design(space: PlaySpace, offer: str) -> Candidate:
    assert space.placement_rules is not None, "the plan must have placement"
    placement = min(space.placement_rules.placements(), key=lambda counts: sum(count**2 for _, count in counts))
    return space.with_placement(Candidate(offer), placement)


def best_designs(offer: str, measured: Mapping[Candidate, TrialOutcome], count: int) -> list[Candidate]:
    """Return an offer's best plays without moves, each with another placement."""
    plays = [play for play in measured if play.offer == offer and not play.moves]
    by_placement: dict[str | None, Candidate] = {}
    for play in sorted(plays, key=lambda play: -measured[play].merit):
        by_placement.setdefault(dict(play.knobs).get(PLACE), play)
    return list(by_placement.values())[:count]


def most_available_design(offer: str, measured: Mapping[Candidate, TrialOutcome]) -> list[Candidate]:
    """Return an offer's play without moves that fails the fewest requests; none if all crashed.

    It may score badly for its wrong answers, which a move such as `freeze` can prevent.
    """
    plays = [play for play in measured if play.offer == offer and not play.moves]
    return sorted(plays, key=lambda play: -measured[play].uptime)[:1]


def untried_neighbours(
    space: PlaySpace, tried: list[Candidate], measured: Mapping[Candidate, TrialOutcome]
) -> list[Candidate]:
    """Return the untried neighbours of the best design that has any."""
    finished = [play for play in tried if play in measured]  # the others crashed
    for play in sorted(finished, key=lambda play: -measured[play].merit):
        if untried := [other for other in space.other_designs(play) if other not in tried]:
            return untried
    return []


def _farthest_first(rules: PlacementRules) -> Iterator[Placement]:
    """Yield the other placements, each as far as possible from the starting one and from those before it."""
    distances = {placement: _distance(placement, rules.start) for placement in rules.placements()}
    while any(distances.values()):
        farthest = max(distances, key=distances.__getitem__)
        yield farthest
        distances = {other: min(distance, _distance(other, farthest)) for other, distance in distances.items()}


def _distance(one: Placement, other: Placement) -> int:
    return sum((first - second) ** 2 for (_, first), (_, second) in zip(one, other, strict=True))
