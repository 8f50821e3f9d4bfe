"""Measures this machine's speed with a plain Python loop, so that a limit in seconds means the same everywhere.

The limits in this folder were set on a reference machine, where `calibration_loop` took CALIBRATION_S (CPython 3.11,
best of 9, on a busy host). On other machines, or a minute later on a shared one, it takes up to three times as long,
and so does everything else: SimPy's callbacks, which use none of our code, slow down by the same factor to within 10%.

A benchmark therefore times the loop before and after its measurement. In its output, `here` is the raw figure and
`there` is that figure scaled to the reference machine.
"""

from __future__ import annotations

import gc
import time
from collections.abc import Callable
from typing import Any

CALIBRATION_S = 0.0233


def calibration_loop() -> int:
    """Do a fixed amount of work typical of a checker: calls, dictionary look-ups, tuples and small integers."""
    counts: dict[tuple[int, int], int] = {}
    state = 1
    for step in range(100_000):
        state = (state * 1_103_515_245 + 12_345) & 0x7FFF_FFFF
        pair = (state & 1_023, step & 7)
        counts[pair] = counts.get(pair, 0) + 1
    return len(counts)


def best_cpu_s(work: Callable[[], Any], rounds: int) -> float:
    """Return the CPU time of the fastest round."""
    times_s = []
    for _ in range(rounds):
        gc.collect()
        started_at = time.process_time()
        work()
        times_s.append(time.process_time() - started_at)
    return min(times_s)


def measure_slowdown(rounds: int = 5) -> float:
    """Return how many times slower than the reference machine this one is right now."""
    return best_cpu_s(calibration_loop, rounds) / CALIBRATION_S


def with_slowdown[T](work: Callable[[], T]) -> tuple[T, float]:
    """Return the result of `work`, and the mean of the machine's slowdown before and after it."""
    before = measure_slowdown()
    result = work()
    return result, (before + measure_slowdown()) / 2
