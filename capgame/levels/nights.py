"""Nights: a level with its root cause and random times resolved from a seed.

A freshly loaded level is resolved for its own seed. A level resolved for one night can be redrawn for any other.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator
from dataclasses import replace

from capgame.levels.level import AllCausesScript, Level
from capgame.levels.sections.causes import RootCause
from capgame.levels.sections.plays import Play, moves_for_cause
from capgame.levels.sections.rules import ScriptedPage
from capgame.sim.nemesis.faults import Fault, draw_faults, draw_start_time, reset_variation
from capgame.sim.nemesis.variation import StartTime
from capgame.sim.rng import RandomStreams, random_below
from capgame.values.seed import canonical_seed


def draw_night(level: Level, seed: str = "") -> Level:
    """Resolve a level for a seed, by default its own. Raises BadInput for an invalid seed."""
    streams = RandomStreams(canonical_seed(seed or level.seed))
    if not varies_by_night(level):
        return level
    level = with_all_causes(level)
    cause = night_cause(level, seed) if level.causes else None
    faults = _with_scenario_target(level, draw_faults(level.faults, streams), cause)
    pages = list(level.pages)
    for index, page in enumerate(level.pages):
        if page.when is not None:
            pages[index] = replace(page, at=draw_start_time(page.when, faults, streams, f"night/page {index + 1}"))
    drawn = replace(level, faults=faults, pages=tuple(pages))
    drawn = _time_refunds(drawn, lambda when, key: draw_start_time(when, faults, streams, f"night/refunds {key}"))
    return drawn if cause is None else _apply_cause(drawn, cause)


def _with_scenario_target(level: Level, faults: tuple[Fault, ...], cause: RootCause | None) -> tuple[Fault, ...]:
    """Replace the drawn alternative of a fault, if the scenario decides it."""
    if level.drill and cause is not None:  # its causes are named after the alternatives
        return tuple(replace(fault, target=cause.name) if fault.alternatives else fault for fault in faults)
    if level.forced is None or level.forced.fault is None:
        return faults
    index = level.forced.fault
    return (*faults[:index], replace(faults[index], target=level.forced.target), *faults[index + 1 :])


def varies_by_night(level: Level) -> bool:
    """Return whether the seed affects more than the clients' requests."""
    random_parts = (*level.causes, *(fault.chance for fault in level.faults), *(page.when for page in level.pages))
    window = level.moves.refund_window
    return any(part is not None for part in random_parts) or bool(window and (window.opens or window.closes))


def hides_cause(level: Level) -> bool:
    """Return whether the night's cause is for the player to find, with no forecast to help."""
    return bool(level.causes) and not (level.forecast or level.drill)


def as_written(level: Level) -> Level:
    """Undo `draw_night`: restore all causes, and set each random value to the start of its range."""
    level = _time_refunds(with_all_causes(level), lambda when, _: when.span.low)
    return replace(
        level, faults=tuple(map(reset_variation, level.faults)), pages=tuple(map(_undrawn_page, level.pages))
    )


def _time_refunds(level: Level, resolve: Callable[[StartTime, str], int]) -> Level:
    """Set the variable times of the refund window. `resolve` receives each one, and its key."""
    window = level.moves.refund_window
    if window is None:
        return level
    from_us = resolve(window.opens, "from") if window.opens else window.from_us
    until_us = resolve(window.closes, "until") if window.closes else window.until_us
    return replace(level, moves=replace(level.moves, refund_window=replace(window, from_us=from_us, until_us=until_us)))


def _undrawn_page(page: ScriptedPage) -> ScriptedPage:
    return page if page.when is None else replace(page, at=page.when.span.low)


def freeze_night(level: Level) -> Level:
    """Make this night permanent, so that redrawing neither changes it nor restores faults that are removed later."""
    faults = tuple(replace(fault, chance=None, causes=()) for fault in level.faults)
    pages = tuple(replace(page, when=None, causes=()) for page in level.pages)
    if window := level.moves.refund_window:
        level = replace(level, moves=replace(level.moves, refund_window=replace(window, opens=None, closes=None)))
    return replace(level, faults=faults, pages=pages, causes=(), written=None, drill=False, forced=None)


NIGHT_SEEDS = tuple(f"{letter}{digit}" for letter in "ABCDEFGHJKMNPQRSTVWXYZ" for digit in range(10))


def cause_for_seed(level: Level, seed: str = "") -> RootCause:
    """Return the root cause that a seed selects. The level must have causes; its own seed selects the first."""
    name = canonical_seed(seed or level.seed)
    if name == canonical_seed(level.seed):
        return level.causes[0]
    return level.causes[random_below(RandomStreams(name).draw("night/cause"), len(level.causes))]


def seeds_with_cause(level: Level, cause: str) -> Iterator[str]:
    """Yield, in a fixed order, seeds other than the level's own that select this cause."""
    return (
        seed for seed in NIGHT_SEEDS if seed != canonical_seed(level.seed) and cause_for_seed(level, seed).name == cause
    )


def night_cause(level: Level, seed: str = "") -> RootCause:
    """Return the cause of a night: the forced one, or else that of its seed. The level must have causes."""
    if level.forced is None:
        return cause_for_seed(level, seed)
    return next(cause for cause in level.causes if cause.name == level.forced.cause)


def resolve_play(level: Level, play: Play, seed: str = "") -> Play:
    """Return the play with its seed set and only the offer, knobs and moves that apply to that night's cause.

    Without `seed`, use the play's own seed, or one that selects the play's `cause`. In a drill the moves keep their
    conditions, and `cause` selects a scenario without changing the seed.
    """
    if level.drill:
        return replace(play, seed=seed or play.seed, scenario=play.cause)
    if not level.causes:
        return replace(play, seed=seed or play.seed)
    needs_other_seed = play.cause and not play.seed and play.cause != level.causes[0].name
    seed = seed or (next(seeds_with_cause(level, play.cause)) if needs_other_seed else play.seed)
    all_moves = play.written or play.moves
    cause = night_cause(level, seed).name
    offer = dict(play.offers_by_cause).get(cause, play.strategy)
    knobs = dict(play.knobs_by_cause).get(cause, play.knobs)
    moves = moves_for_cause(all_moves, cause)
    return replace(play, seed=seed, strategy=offer, knobs=knobs, moves=moves, written=all_moves)


def with_all_causes(level: Level) -> Level:
    """Restore the faults and pages of every cause, and the client rates that this night's cause overrode."""
    if level.written is None:
        return level
    faults, pages, regions = level.written.faults, level.written.pages, level.written.regions
    return replace(level, faults=faults, pages=pages, cluster=replace(level.cluster, regions=regions))


def _apply_cause(level: Level, cause: RootCause) -> Level:
    rates = dict(cause.clients)
    regions = tuple(replace(region, clients=rates.get(region.name, region.clients)) for region in level.cluster.regions)
    return replace(
        level,
        cause=cause.name,
        written=AllCausesScript(level.faults, level.pages, level.cluster.regions),
        faults=tuple(fault for fault in level.faults if fault.occurs_under(cause.name)),
        pages=tuple(page for page in level.pages if cause.name in (page.causes or (cause.name,))),
        cluster=replace(level.cluster, regions=regions),
    )


def may_have_fault(level: Level, word: str) -> bool:
    """Return whether a fault of kind `word` occurs under any of the level's causes."""
    return any(fault.word == word for fault in with_all_causes(level).faults)
