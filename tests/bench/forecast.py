"""Measures the balance of the levels with a forecast, on nights that they were not tuned on.

    python -m tests.bench.forecast [--nights N] [--search-nights N] [--search-runs N] [LEVEL...]

Every cause gets the same number of nights. The fixed plays are the policy's on one night of each cause, and the
search's best; each is repeated on two other nights of every cause. Scores are deterministic.
"""

from __future__ import annotations

import argparse
from itertools import count, islice
from statistics import mean

import capgame
from capgame.analyses.measuring import play_to_end
from capgame.analyses.space import PlaySpace
from capgame.game.headless import RunChoices
from capgame.levels.level import Level
from capgame.levels.nights import cause_for_seed, draw_night
from capgame.reruns.runner import Runner
from capgame.reruns.steps import finish
from capgame.search.explorer import Explorer
from tests.campaign.forecast_policies import CHOICES, play


def held_out_nights(level: Level, per_cause: int) -> list[str]:
    """Return seeds that cycle through the causes."""

    def with_cause(name: str) -> list[str]:
        seeds = (f"HX{number}" for number in count())
        return list(islice((seed for seed in seeds if cause_for_seed(level, seed).name == name), per_cause))

    return [seed for seeds in zip(*(with_cause(cause.name) for cause in level.causes), strict=True) for seed in seeds]


def search(level: Level, seed: str, runs: int) -> tuple[RunChoices, dict[str, int]]:
    """Return the best play, and each offer's best score."""
    space = PlaySpace(level, seed)
    explorer = Explorer(space, Runner(level), seed)
    explorer.explore(runs)
    ranked = sorted(explorer.measured, key=lambda candidate: explorer.measured[candidate].score)
    return space.choices(ranked[-1], seed), {
        candidate.offer: explorer.measured[candidate].score for candidate in ranked
    }


def measure(level: Level, options: argparse.Namespace) -> None:
    nights, causes = held_out_nights(level, options.nights), len(level.causes)
    results = {seed: play(level.id, seed) for seed in nights}
    starred = sum(result.stars == 3 for result in results.values())
    margin = mean(result.score - draw_night(level, seed).stars_at[1] for seed, result in results.items())
    print(f"{level.id}: three stars on {starred} of {len(nights)} nights, {margin:.0f} points above them on average")
    fixed = [(offer.name, ()) for offer in level.offers]
    for result in islice(results.values(), causes):
        fixed.append((result.offer, tuple(f"{move.at_us // 1000}ms {move.text}" for move in result.moves_done)))
    for seed in nights[::2][: options.search_nights]:
        best, scores = search(level, seed, options.search_runs)
        print(f"  {cause_for_seed(level, seed).name}: policy {results[seed].score}, search {scores}")
        fixed.append((best.offer, best.moves))
    for offer, moves in fixed:
        stars = [
            finish(play_to_end(level, RunChoices(offer, seed, moves=moves))).stars for seed in nights[-2 * causes :]
        ]
        print(f"  three stars on {stars.count(3)}, lost {stars.count(0)} of {len(stars)}:", ", ".join((offer, *moves)))


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("levels", nargs="*", default=list(CHOICES))
    parser.add_argument("--nights", type=int, default=5, help="for each cause")
    parser.add_argument("--search-nights", type=int, default=3)
    parser.add_argument("--search-runs", type=int, default=120)
    options = parser.parse_args()
    for name in options.levels:
        measure(capgame.load_level(name), options)


if __name__ == "__main__":
    main()
