"""Draws the time and operation of every request before the run starts, so that no answer can change a budget."""

from __future__ import annotations

from bisect import bisect_right
from collections.abc import Sequence
from functools import lru_cache
from itertools import accumulate
from math import floor

from capgame.sim.group import Arrival
from capgame.sim.rng import RandomStreams, UniformSource, exponential_us

MILLION = 1_000_000
MILLI = 1_000
DRAW_RANGE = 1 << 32
NEVER = 1 << 62  # a time later than the end of any run

RateSteps = Sequence[tuple[int, int]]  # (start time, operations per 1,000 seconds)
OperationShares = Sequence[tuple[str, int]]  # (operation, share in ppm); the shares add up to a million


def draw_arrivals(
    streams: RandomStreams, group: str, steps: RateSteps, duration_us: int, shares: OperationShares
) -> list[Arrival]:
    """Return all requests of a client group: a Poisson process whose rate changes in `steps`."""
    return list(_draw_arrivals_cached(streams.seed, group, tuple(steps), duration_us, tuple(shares)))


@lru_cache(maxsize=8)  # the same shift is often rerun with another strategy or other moves
def _draw_arrivals_cached(
    seed: str, group: str, steps: RateSteps, duration_us: int, shares: OperationShares
) -> tuple[Arrival, ...]:
    """Use exactly four draws per arrival, so that one arrival's operation cannot shift the later ones."""
    streams = RandomStreams(seed)
    draw, extra_draw = streams.draw(f"clients/{group}"), streams.draw(f"more/{group}")
    names, bounds = [f for f, _ in shares], list(accumulate(ppm for _, ppm in shares))
    ends = [*(begins for begins, _ in steps[1:]), NEVER]
    periods = [(begins, end, rate_milli) for (begins, rate_milli), end in zip(steps, ends, strict=True)]
    arrivals = []
    now = _next_arrival_time(draw, periods, 0)
    while now < duration_us:
        f = names[bisect_right(bounds, floor(draw() * MILLION))]
        arrivals.append(Arrival(now, f, floor(draw() * DRAW_RANGE), floor(extra_draw() * DRAW_RANGE)))
        now = _next_arrival_time(draw, periods, now)
    return tuple(arrivals)


def _next_arrival_time(draw: UniformSource, periods: Sequence[tuple[int, int, int]], now: int) -> int:
    """Return when the rate, integrated from `now` over the periods, reaches an exponential draw; else `NEVER`."""
    remaining = exponential_us(draw, MILLION) * MILLI  # in units of rate_milli x microseconds
    for begins, ends, rate_milli in periods:
        if ends <= now:
            continue
        start = max(now, begins)
        if rate_milli and (arrival := start + -(-remaining // rate_milli)) < ends:
            return arrival
        remaining -= (ends - start) * rate_milli
    return NEVER
