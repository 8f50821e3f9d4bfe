"""Lists a sweep's runs, and checks them, so that bad input is not reported halfway through the sweep."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from itertools import product
from math import prod

from capgame.errors import BadInput, Problem, suggest_name
from capgame.game.config import build_topology, configure_run, find_offer
from capgame.game.headless import RunChoices, build_move_script
from capgame.game.operator.rules import check_move
from capgame.game.scenarios import in_each_scenario
from capgame.game.sweep.knob_values import ALL, expand_knob_values
from capgame.i18n import join_names, tr
from capgame.levels.level import Level
from capgame.levels.nights import resolve_play
from capgame.levels.placement import PLACE, empty_region_problem, role_knob_names
from capgame.levels.scenarios import NAME_SEPARATOR, force_cause, nights_by_scenario, scenario_names
from capgame.levels.sections.plays import Play
from capgame.levels.timed_moves import check_move_on_any_night, parse_written_move
from capgame.strategies import STRATEGIES
from capgame.strategies.knob import Knob
from capgame.values.seed import PRONOUNCEABLE_SEED_COUNT, canonical_seed, pronounceable_seed

DEFAULT_SEEDS = 10
MAX_POINTS = 1_000_000


@dataclass(frozen=True, slots=True)
class SweepRequest:
    """What to try on a level."""

    offers: tuple[str, ...] = ()  # empty for all of them
    knobs: Mapping[str, str] = field(default_factory=dict)  # each with a text for `expand_knob_values`
    causes: tuple[str, ...] = ()  # names, or `all`. If empty, the seed chooses, except in a drill
    seeds: int | None = None  # by default one if the scenarios are chosen, and otherwise `DEFAULT_SEEDS`
    moves: tuple[str, ...] = ()
    play: Play | None = None  # takes the place of `offers` and `moves`

    @property
    def written_moves(self) -> tuple[str, ...]:
        """The moves for all causes, with their conditions."""
        if self.play is None:
            return self.moves
        return self.play.written or self.play.moves


@dataclass(frozen=True, slots=True)
class SweepPoint:
    """One run of a sweep. In a drill, this is one scenario."""

    level: Level
    offer: str
    knobs: tuple[tuple[str, str], ...]  # all swept knobs; the value is empty if the offer lacks the knob
    seed: str
    moves: tuple[str, ...] = ()
    cause: str = ""  # empty if the seed chooses it
    fixed_knobs: tuple[tuple[str, str], ...] = ()  # a play's; a swept value takes precedence

    @property
    def chosen(self) -> dict[str, str]:
        """The swept knobs that this offer has."""
        return {name: value for name, value in self.knobs if value}

    @property
    def choices(self) -> RunChoices:
        knobs = dict(self.fixed_knobs) | self.chosen
        return RunChoices(self.offer, self.seed, tuple(knobs.items()), self.moves, cause=self.cause)


@dataclass(frozen=True, slots=True)
class SweepPlan:
    """The runs of one level. A design, which is an offer with its knob values, has all its runs in a row."""

    level: Level
    request: SweepRequest
    scenarios: tuple[str, ...]  # empty if each seed chooses its own; ("",) for `all` of a level without any
    seeds: tuple[str, ...]
    points: tuple[SweepPoint, ...]
    skipped: int  # the designs whose leader's region has no machine

    @property
    def runs_per_design(self) -> int:
        return len(self.seeds) * max(1, len(self.scenarios))

    @property
    def seeks_best(self) -> bool:
        """Whether it asks which design is best, and not how the results change along a knob's values."""
        return bool(self.scenarios) or ALL in self.request.knobs.values()

    @property
    def has_every_scenario(self) -> bool:
        return set(scenario_names(self.level)) <= set(self.scenarios)


def plan_sweep(level: Level, request: SweepRequest) -> SweepPlan:
    """Return the runs that a request asks for. Raises BadInput if the level does not allow one.

    Any knob can be swept, even one that the plan does not open to players. Offers that lack it are included for
    comparison. A design whose leader's region is empty is skipped, unless its offer has no other design.
    """
    level = unlock_knobs(level, tuple(request.knobs))
    scenarios = _choose_scenarios(level, request)
    seeds = sweep_seeds(level, request.seeds or (1 if scenarios else DEFAULT_SEEDS))
    if scenarios:
        _check_move_times(level, request.moves)
    values_by_offer = _list_knob_values(level, request)
    designs = sum(prod(map(len, values)) for values in values_by_offer.values())
    check_size(designs * len(seeds) * max(1, len(scenarios)))
    nights = [night for seed in seeds for night in _list_nights(level, request, scenarios, seed)]
    points: list[SweepPoint] = []
    for offer, values in values_by_offer.items():
        points += _list_points(level, request, offer, values, nights)
    return SweepPlan(level, request, scenarios, tuple(seeds), tuple(points), designs - len(points) // len(nights))


def check_size(runs: int) -> None:
    """Raise BadInput if a sweep can't have this many runs."""
    if runs > MAX_POINTS:
        raise BadInput(Problem("sweep", "", tr("cli.sweep-most", points_most=MAX_POINTS), tr("cli.sweep-advice")))


def sweep_seeds(level: Level, count: int) -> list[str]:
    """Return `count` seeds: the level's own, followed by a fixed sequence that is the same for every level."""
    assert count <= PRONOUNCEABLE_SEED_COUNT, count
    level_seed = canonical_seed(level.seed)
    others = (seed for number in range(count) if canonical_seed(seed := pronounceable_seed(number)) != level_seed)
    return [level.seed, *others][:count]


def unlock_knobs(level: Level, knobs: tuple[str, ...]) -> Level:
    return replace(level, plan_knobs=(*level.plan_knobs, *knobs))


def _choose_scenarios(level: Level, request: SweepRequest) -> tuple[str, ...]:
    """Return the requested scenarios. A cause under which a fault has alternatives stands for each of them."""
    known = scenario_names(level)
    names = request.causes
    if level.drill and not names:
        names = (request.play.cause,) if request.play and request.play.cause else known
    chosen: list[str] = []
    for name in names:
        if name == ALL:
            chosen += known or [""]
            continue
        force_cause(level, name, "--cause")  # it reports an unknown name
        chosen += [name] if name in known else [other for other in known if other.startswith(name + NAME_SEPARATOR)]
    return tuple(dict.fromkeys(chosen))


def _check_move_times(level: Level, moves: Sequence[str]) -> None:
    """Raise BadInput for a move that no scenario has room for. It is enough that one of them has its page."""
    nights = nights_by_scenario(level).values()
    for line in moves:
        parse_written_move(level, line)
        check_move_on_any_night(nights, line)


def _list_knob_values(level: Level, request: SweepRequest) -> dict[str, list[list[str]]]:
    """Return, for each offer, the values of each swept knob. A knob that the offer lacks has one empty value."""
    offers = list(request.offers) or [offer.name for offer in level.offers]
    if request.play is not None:
        offers = [find_offer(level, request.play.strategy).name]
    knobs_by_offer = {offer: _offer_knobs(level, offer) for offer in offers}
    known = list(dict.fromkeys(name for declared in knobs_by_offer.values() for name in declared))
    for name in request.knobs:
        if name not in known:
            expected = tr("console.a-knob-of", offers=join_names(offers, "or"))
            advice = tr("placement.turn-on") if name == PLACE else suggest_name(name, known)
            raise BadInput(Problem("--knob", name, expected, advice))
    nodes = [node for region_nodes in build_topology(level).homes.values() for node in region_nodes]
    values_by_offer = {}
    for offer, declared in knobs_by_offer.items():
        values_by_offer[offer] = [
            expand_knob_values(declared[name], text, nodes) if name in declared else [""]
            for name, text in request.knobs.items()
        ]
    return values_by_offer


def _offer_knobs(level: Level, offer: str) -> dict[str, Knob]:
    """Return an offer's knobs by their level-wide names."""
    parts = configure_run(level, offer=offer).parts
    return {f"{part.begins}{name}": knob for part in parts for name, knob in part.declared_knobs.items()}


def _list_nights(level: Level, request: SweepRequest, scenarios: Sequence[str], seed: str) -> Iterator[RunChoices]:
    """Yield what every design faces on a seed. With a play, each night has the offer and knobs for its cause."""
    play = request.play
    nights = [RunChoices(seed=seed, moves=request.written_moves)]
    if scenarios:
        nights = [night for night in in_each_scenario(level, nights[0]) if night.cause in scenarios]
    if play is None:
        yield from nights
        return
    for night in nights:
        tonight = resolve_play(force_cause(level, night.cause) if night.cause else level, play, seed)
        moves = night.moves if scenarios else tonight.moves
        yield replace(night, offer=find_offer(level, tonight.strategy).name, knobs=tonight.knobs, moves=moves)


def _list_points(
    level: Level, request: SweepRequest, offer: str, values: Sequence[Sequence[str]], nights: Sequence[RunChoices]
) -> list[SweepPoint]:
    """Return the runs of an offer's possible designs. Raises BadInput if it has none."""
    points: list[SweepPoint] = []
    problems = []
    for combination in product(*values):
        knobs = tuple(zip(request.knobs, combination, strict=True))
        design = [
            SweepPoint(level, night.offer or offer, knobs, night.seed, night.moves, night.cause, night.knobs)
            for night in nights
        ]
        if problem := next(_find_empty_roles(design), None):
            problems.append(problem)
        else:
            _check_design(replace(design[0], offer=offer), request.moves)
            points += design
    if not points:
        raise BadInput(problems[0])
    return points


def _find_empty_roles(design: Sequence[SweepPoint]) -> Iterator[Problem]:
    """Yield a complaint for each role, such as the leader's, that is given to a region without machines."""
    level = design[0].level
    if level.placement is None:
        return
    plans = {(point.offer, point.fixed_knobs): point for point in design}  # only a play has more than one
    for point in plans.values():
        knobs = dict(point.choices.knobs)
        placement = level.placement.placement_in(knobs)
        for role in role_knob_names(STRATEGIES[find_offer(level, point.offer).strategy]):
            if knobs.get(role) and not dict(placement).get(knobs[role]):
                yield empty_region_problem(role, knobs[role], placement)


def _check_design(point: SweepPoint, moves: Sequence[str]) -> None:
    """Raise BadInput if the level does not allow the swept values, or the moves with them."""
    config = configure_run(point.level, offer=point.offer, knobs=point.chosen)
    if not point.cause:
        build_move_script(config, moves)
        return
    for line in moves:  # `_check_move_times` has seen their times
        check_move(config, parse_written_move(config.level, line))
