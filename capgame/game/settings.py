"""The values of a knob or a move's amount that are worth offering to a player, or trying in a search."""

from __future__ import annotations

from capgame.game.config import RunConfig, build_geography, build_workload
from capgame.sim.moves import MoveKind
from capgame.sim.moves.verbs import MoveArgument
from capgame.strategies.knob import Count, Knob, Shares

STEP_COUNT = 20  # into how many steps a stock or a percentage is divided
SHARE_PERCENTS = range(10, 100, 10)


def plan_settings(config: RunConfig) -> dict[str, tuple[str, ...]]:
    """Return the settings of each knob that the plan opens and this offer has, by its level-wide name."""
    return {
        part.begins + name: knob_settings(config, part.begins + name)
        for part in config.parts
        for name in part.level.plan_knobs
        if name in part.declared_knobs
    }


def knob_settings(config: RunConfig, name: str) -> tuple[str, ...]:
    """Return a knob's settings in order, including its current value. The level's `show.settings` may list them."""
    part = next(part for part in config.parts if name.startswith(part.begins))
    knob = part.declared_knobs[name.removeprefix(part.begins)]
    listed = config.level.show.setting(name) if config.level.show else None
    texts = listed.values if listed and listed.values else _default_settings(part, knob)
    current = part.settings[knob.name]
    values = list(dict.fromkeys(map(knob.parse, texts)))
    if current not in values and current != "":  # an empty node name leaves the choice to the strategy
        values.append(current)
        if all(isinstance(value, int) for value in values):
            values.sort()
    return tuple(map(knob.show, values))


def amounts_of(config: RunConfig, argument: MoveArgument, verb: str = "") -> tuple[str, ...]:
    """Return evenly spaced values for an argument of `verb`, or none if it is not an amount."""
    if argument is MoveArgument.PERCENT:
        return _round_steps(100)[1:]
    if argument is not MoveArgument.COUNT:
        return ()
    return _round_steps(max_refunds(config) if verb == MoveKind.REFUND else initial_stock(config))[1:]


def max_refunds(config: RunConfig) -> int:
    """Return the largest refund worth suggesting or searching: half of the seats, or 0 if there are no tickets."""
    limits = (build_workload(part.level).reader.limit for part in config.parts)
    return max((-(-limit.size // 2) for limit in limits if limit), default=0)


def initial_stock(config: RunConfig) -> int:
    """Return the initial amount that the strategy divides among its nodes, or 0 if it divides nothing."""
    reader = next((build_workload(part.level).reader for part in config.parts if part.strategy.divides), None)
    if reader is None:
        return 0
    stock = reader.limit.size if reader.limit else reader.spec.initial
    return stock if isinstance(stock, int) else 0


def _default_settings(part: RunConfig, knob: Knob) -> tuple[str, ...]:
    if isinstance(knob, Count) and knob.counts == "stock" and initial_stock(part):
        return _round_steps(initial_stock(part))
    geography = build_geography(part.level)
    regions = list(dict.fromkeys(geography.nodes[node] for node in geography.copies))
    if part.level.placement is not None:  # so that the steps don't change as machines move
        regions = list(part.level.placement.regions)
    if isinstance(knob, Shares) and len(regions) > 1:
        return _regional_shares(regions)
    return knob.steps(part.level.cluster.nodes)


def _round_steps(limit: int) -> tuple[str, ...]:
    """Return 0 and the multiples of a round step (1, 2, 5, 10, 20...) up to `limit`."""
    steps = (digit * 10**zeros for zeros in range(7) for digit in (1, 2, 5))
    step = next(step for step in steps if step * STEP_COUNT >= limit)
    return tuple(map(str, range(0, limit + 1, step)))


def _regional_shares(regions: list[str]) -> tuple[str, ...]:
    """Return splits in which one region's share grows while the others divide the rest evenly."""
    growing = regions[-1:] if len(regions) == 2 else regions
    return tuple(
        " ".join(f"{name}:{percent if name == region else (100 - percent) // (len(regions) - 1)}" for name in regions)
        for region in growing
        for percent in SHARE_PERCENTS
    )
