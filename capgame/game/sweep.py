"""Parameter sweeps: one run for each combination of offer, knob values and seed.

All combinations are enumerated before the first run. A run is sent to its worker as plain text, so that any process can
execute it.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from functools import lru_cache, partial
from itertools import product

from capgame.errors import BadInput, Problem, suggest_name
from capgame.game.config import configure_run, find_offer
from capgame.game.crashes import crash_reason, is_crash
from capgame.game.headless import HeadlessRun, RunChoices, build_move_script
from capgame.game.results.schema import RunResult, strip_details
from capgame.game.runs import PlannedRun
from capgame.i18n import ENGLISH, join_names, tr, using_language
from capgame.levels.level import Level
from capgame.levels.loader import load_text
from capgame.levels.nights import resolve_play
from capgame.levels.sections.plays import Play
from capgame.runtime.pools.base import Pool, WorkerLost, submit_in_order
from capgame.strategies.knob import MAX_SINGLE_STEPS, Count, Knob
from capgame.strategies.user_strategies import load_strategies_once
from capgame.values.seed import PRONOUNCEABLE_SEED_COUNT, canonical_seed, pronounceable_seed

RANGE_SEPARATOR = ".."

PlayLevel = Callable[[PlannedRun], HeadlessRun]  # sent to workers, so it must be picklable


@dataclass(frozen=True, slots=True)
class SweepPoint:
    """One run of a sweep."""

    level: Level
    offer: str
    knobs: tuple[tuple[str, str], ...]  # all swept knobs; the value is empty if the offer lacks the knob
    seed: str
    moves: tuple[str, ...] = ()
    loads: tuple[str, ...] = ()  # files that define the user's strategies
    level_arguments: tuple[str, ...] = ()  # how a command names the level and the faults added to it
    fixed_knobs: tuple[tuple[str, str], ...] = ()  # a play's; a swept value takes precedence

    @property
    def chosen(self) -> dict[str, str]:
        """The swept knobs that this offer has."""
        return {name: value for name, value in self.knobs if value}

    @property
    def choices(self) -> RunChoices:
        return RunChoices(self.offer, self.seed, tuple((dict(self.fixed_knobs) | self.chosen).items()), self.moves)


@dataclass(frozen=True, slots=True)
class SweepResult:
    """The result of one point, or the error that prevented it."""

    point: SweepPoint
    result: RunResult | None
    why: str = ""
    crashed: bool = False


def sweep_seeds(level: Level, count: int) -> list[str]:
    """Return `count` seeds: the level's own, followed by a fixed sequence that is the same for every level."""
    assert count <= PRONOUNCEABLE_SEED_COUNT, count
    level_seed = canonical_seed(level.seed)
    others = (seed for number in range(count) if canonical_seed(seed := pronounceable_seed(number)) != level_seed)
    return [level.seed, *others][:count]


def expand_knob_values(knob: Knob, text: str, nodes: Sequence[str]) -> list[str]:
    """Return the values that `2..5`, `100ms..1s` or `local,lease` stands for. Raises BadInput."""
    low, separator, high = text.partition(RANGE_SEPARATOR)
    if not separator:
        return [knob.show(knob.parse(part)) for part in text.split(",")]
    ends = [knob.parse(low), knob.parse(high)]
    first, last = ends
    if (
        isinstance(knob, Count)
        and isinstance(first, int)
        and isinstance(last, int)
        and 0 <= last - first <= MAX_SINGLE_STEPS
    ):
        return [str(number) for number in range(first, last + 1)]
    steps = [knob.parse(step) for step in knob.steps(nodes)]
    if all(isinstance(value, int) for value in ends):
        steps = sorted({value for value in [*steps, *ends] if isinstance(value, int)})
    if first not in steps or last not in steps or steps.index(first) > steps.index(last):
        raise BadInput(Problem(knob.name, text, tr("console.a-range"), knob.takes))
    return [knob.show(value) for value in steps[steps.index(first) : steps.index(last) + 1]]


def enumerate_points(
    level: Level, offers: Sequence[str], knobs: Mapping[str, str], seeds: int, moves: Sequence[str] = ()
) -> Iterator[SweepPoint]:
    """Yield every combination, with the seed varying fastest. Raises BadInput if the level does not allow one.

    Any knob can be swept, even one that the plan does not open to players. Offers that lack it are included for
    comparison.
    """
    level = _unlock_knobs(level, tuple(knobs))
    knobs_by_offer = {offer: _offer_knobs(level, offer) for offer in offers}
    known_names = list(dict.fromkeys(name for declared in knobs_by_offer.values() for name in declared))
    for name in knobs:
        if name not in known_names:
            raise BadInput(
                Problem(
                    "--knob",
                    name,
                    tr("console.a-knob-of", offers=join_names(list(offers), "or")),
                    suggest_name(name, known_names),
                )
            )
    for offer, declared in knobs_by_offer.items():
        nodes = level.cluster.nodes
        ranges = [
            expand_knob_values(declared[name], text, nodes) if name in declared else [""]
            for name, text in knobs.items()
        ]
        for combination in product(*ranges):
            first = SweepPoint(level, offer, tuple(zip(knobs, combination, strict=True)), level.seed, tuple(moves))
            # Validate now, so that bad input is not reported halfway through the sweep.
            build_move_script(configure_run(level, offer=offer, knobs=first.chosen), moves)
            yield from (replace(first, seed=seed) for seed in sweep_seeds(level, seeds))


def enumerate_play_points(level: Level, play: Play, knobs: Mapping[str, str], seeds: int) -> Iterator[SweepPoint]:
    """Yield the play on each seed and with each knob value. Its plan and moves are those for each night's cause."""
    for point in enumerate_points(level, [find_offer(level, play.strategy).name], knobs, seeds):
        tonight = resolve_play(level, play, point.seed)
        yield replace(
            point, offer=find_offer(level, tonight.strategy).name, moves=tonight.moves, fixed_knobs=tonight.knobs
        )


def _offer_knobs(level: Level, offer: str) -> dict[str, Knob]:
    """Return an offer's knobs by their level-wide names."""
    parts = configure_run(level, offer=offer).parts
    return {f"{part.begins}{name}": knob for part in parts for name, knob in part.declared_knobs.items()}


def run_sweep(wanted: Sequence[SweepPoint], pool: Pool, play: PlayLevel = PlannedRun.play) -> Iterator[SweepResult]:
    """Run the points on the pool and yield their results in order, each as soon as possible."""
    runs = submit_in_order(
        pool,
        (
            partial(_run_point, play, point.level.source, point.level.path, point.choices, point.loads)
            for point in wanted
        ),
    )
    for point in wanted:
        with using_language(ENGLISH):  # the error text goes into machine-readable output
            try:
                outcome = SweepResult(point, next(runs).result())
            except (WorkerLost, BadInput) as error:  # the latter is a policy's; the other points still run
                outcome = SweepResult(point, None, str(error))
            except Exception as error:
                if not is_crash(error):
                    raise
                outcome = SweepResult(point, None, crash_reason(error), crashed=True)
        yield outcome


def _run_point(play: PlayLevel, source: str, path: str, choices: RunChoices, loads: tuple[str, ...]) -> RunResult:
    for file in loads:  # a Dask worker does not inherit our imports
        load_strategies_once(file)
    level = _unlock_knobs(_load_level(source, path), tuple(dict(choices.knobs)))
    return strip_details(play(PlannedRun(level, choices)).result)


def _unlock_knobs(level: Level, knobs: tuple[str, ...]) -> Level:
    return replace(level, plan_knobs=(*level.plan_knobs, *knobs))


_load_level = lru_cache(maxsize=8)(load_text)
