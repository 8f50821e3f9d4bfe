"""Searches a level on one seed, and confirms the plays that it finds on several."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from statistics import median, median_low

from capgame.game.config import configure_run
from capgame.game.sweep import sweep_seeds
from capgame.levels.level import Level
from capgame.levels.reference_plays import REFERENCE_PLAY
from capgame.runtime.pools.base import Pool
from capgame.search.explorer import Explorer
from capgame.search.measurements import Measurement, Runner, unbeaten
from capgame.search.space import Candidate, PlaySpace
from capgame.search.targets import ConfirmedPlay, Obstacle, Promises, Targets, propose_targets
from capgame.values.seed import canonical_seed
from capgame.values.units import WHOLE_PPM

DEFAULT_RUNS = 240
DEFAULT_SEEDS = 5
FRONTIER_PLAYS_MAX = 8  # neighbours on a long frontier differ by a second, which tells an author nothing


@dataclass(frozen=True, slots=True)
class UnbeatenPlay:
    """A play on the frontier of the searched night."""

    offer: str
    knobs: tuple[tuple[str, str], ...]
    moves: tuple[str, ...]
    result: Measurement


@dataclass(frozen=True, slots=True)
class FoundPlay:
    """A play with its results on every seed, the searched one first."""

    name: str
    offer: str
    knobs: tuple[tuple[str, str], ...]
    moves: tuple[str, ...]
    on_frontier: bool
    nights: tuple[Measurement, ...]
    own_night: Measurement | None  # on the level's own seed, where a pasted play runs

    @property
    def wins(self) -> int:
        return sum(night.won for night in self.nights)

    @property
    def median_score(self) -> int:
        return median_low(night.score for night in self.nights)

    @property
    def median_uptime(self) -> float:
        return median(night.uptime for night in self.nights)

    @property
    def median_correctness(self) -> float:
        return median(night.correctness for night in self.nights)


@dataclass(frozen=True, slots=True)
class SearchResult:
    """`plays` has a spread of the frontier, and each offer's idle and best play, from the most correct on."""

    seeds: tuple[str, ...]  # the first was searched
    budget: int
    runs: int  # of the search; confirming takes more
    exhausted: bool
    frontier: tuple[UnbeatenPlay, ...]  # all of it, on the searched seed
    plays: tuple[FoundPlay, ...]
    targets: Targets | Obstacle
    crashes: tuple[str, ...]


def search_frontier(
    level: Level,
    pool: Pool,
    *,
    seed: str = "",
    budget: int = DEFAULT_RUNS,
    seed_count: int = DEFAULT_SEEDS,
    on_progress: Callable[[int], None] = lambda _runs: None,
) -> SearchResult:
    """Search with at most `budget` runs, but at least one for each offer. Raises BadInput for an invalid seed."""
    seed = configure_run(level, seed=seed).seed
    others = [other for other in sweep_seeds(level, seed_count) if canonical_seed(other) != canonical_seed(seed)]
    seeds = (seed, *others)[:seed_count]
    space = PlaySpace(level, seed)
    runner = Runner(space, pool, on_progress)
    explorer = Explorer(space, runner, seed)
    explorer.explore(budget)
    search_runs = runner.runs

    measured = {play: result for play, result in explorer.measured.items() if not result.has_refused_move}
    frontier = unbeaten(measured, (play for play in measured if measured[play].keeps_contracts))
    best = _best_by_offer(measured)
    chosen = dict.fromkeys([*_spread(frontier, measured), *best.values(), *(play for play in measured if play.is_idle)])
    confirmed = _confirm(runner, list(chosen), measured, seeds)
    targets = _targets(level, confirmed, varied=len(explorer.measured) > len(level.offers))
    confirmed.sort(key=lambda play: (-play.nights[0].correctness, play.nights[0].uptime))
    names = _name_plays([play.candidate for play in confirmed], best, targets)
    plays = tuple(
        FoundPlay(
            names[play],
            play.offer,
            play.knobs,
            space.script(play),
            play in frontier,
            nights,
            _on_seed(nights, level.seed),
        )
        for play, nights in ((entry.candidate, entry.nights) for entry in confirmed)
    )
    points = tuple(UnbeatenPlay(play.offer, play.knobs, space.script(play), measured[play]) for play in frontier)
    return SearchResult(seeds, budget, search_runs, explorer.exhausted, points, plays, targets, tuple(runner.crashes))


def expected_runs(level: Level, budget: int, seed_count: int) -> int:
    """Return the most runs that a search and its confirmation can take."""
    return budget + (FRONTIER_PLAYS_MAX + 2 * len(level.offers)) * (seed_count - 1)


def _on_seed(nights: Sequence[Measurement], seed: str) -> Measurement | None:
    return next((night for night in nights if canonical_seed(night.seed) == canonical_seed(seed)), None)


def _best_by_offer(measured: Mapping[Candidate, Measurement]) -> dict[str, Candidate]:
    def rank(play: Candidate) -> tuple[object, ...]:
        result = measured[play]
        return not result.won, not result.keeps_contracts, -round(result.balance), play.complexity

    best: dict[str, Candidate] = {}
    for play in sorted(measured, key=rank):
        best.setdefault(play.offer, play)
    return best


def _spread(frontier: Sequence[Candidate], measured: Mapping[Candidate, Measurement]) -> list[Candidate]:
    """Return both ends of the frontier, and then repeatedly the play that is farthest from those already taken."""

    def distance_to_taken(play: Candidate) -> float:
        here = measured[play]
        return min(
            abs(here.uptime - measured[other].uptime) + abs(here.correctness - measured[other].correctness)
            for other in taken
        )

    taken = list(dict.fromkeys([*frontier[:1], *frontier[-1:]]))
    while len(taken) < min(FRONTIER_PLAYS_MAX, len(frontier)):
        taken.append(max(frontier, key=distance_to_taken))
    return taken


def _confirm(
    runner: Runner, plays: Sequence[Candidate], measured: Mapping[Candidate, Measurement], seeds: Sequence[str]
) -> list[ConfirmedPlay]:
    results = runner.measure([(play, seed) for play in plays for seed in seeds[1:]])
    results |= {(play, seeds[0]): measured[play] for play in plays}
    return [
        ConfirmedPlay(play, tuple(results[play, seed] for seed in seeds if (play, seed) in results)) for play in plays
    ]


def _targets(level: Level, confirmed: Sequence[ConfirmedPlay], *, varied: bool) -> Targets | Obstacle:
    if level.products:
        return Obstacle.SEVERAL_PRODUCTS
    if not varied:
        return Obstacle.NOTHING_TO_VARY
    return propose_targets(confirmed, Promises(level.score.uptime_ppm / WHOLE_PPM, level.score.truth_ppm / WHOLE_PPM))


def _name_plays(
    plays: Sequence[Candidate], best: Mapping[str, Candidate], targets: Targets | Obstacle
) -> dict[Candidate, str]:
    """Use the names that the lint looks for: `reference`, `best OFFER` and `idle OFFER`. The others are numbered."""
    names = {play: f"idle {play.offer}" for play in plays if play.is_idle}
    reference = targets.reference if isinstance(targets, Targets) else None
    names |= {play: f"best {offer}" for offer, play in best.items() if not reference or offer != reference.offer}
    if reference:
        names[reference] = REFERENCE_PLAY
    unnamed = [play for play in plays if play not in names]
    return names | {play: f"frontier {number}" for number, play in enumerate(unnamed, 1)}
