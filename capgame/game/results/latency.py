"""Measures how long requests took to be answered, as their clients saw it.

A request's time runs from its first send to its answer, so it includes retries. Late answers count. Requests that were
refused or never answered have no answer time, and are left out.
"""

from __future__ import annotations

from collections.abc import Iterable, Sequence

from capgame.checkers.history.operation import OK, Operation
from capgame.game.results.schema import Latency, LatencyByOperation, LatencyResult
from capgame.values.sequential import READ_OPERATIONS


def measure_latency(requests: Iterable[Operation]) -> Latency:
    """Return the answer times of those requests that were answered."""
    times_us = sorted(op.ended - op.at for op in requests if op.completion is OK and op.ended is not None)
    if not times_us:
        return Latency()
    return Latency(
        answered=len(times_us),
        mean_us=sum(times_us) // len(times_us),
        median_us=_percentile(times_us, 50),
        p99_us=_percentile(times_us, 99),
    )


def latency_result(requests: Sequence[Operation], regions: Iterable[str]) -> LatencyResult:
    """Return the answer times of a run's requests, in total and for the clients of each of the `regions`."""
    total = _by_operation(requests)
    by_region = {region: _by_operation([op for op in requests if op.group == region]) for region in regions}
    return LatencyResult(
        total.answered, total.mean_us, total.median_us, total.p99_us, total.reads, total.writes, by_region
    )


def _by_operation(requests: Sequence[Operation]) -> LatencyByOperation:
    total = measure_latency(requests)
    reads = measure_latency(op for op in requests if op.f in READ_OPERATIONS)
    writes = measure_latency(op for op in requests if op.f not in READ_OPERATIONS)
    return LatencyByOperation(total.answered, total.mean_us, total.median_us, total.p99_us, reads, writes)


def _percentile(ascending: Sequence[int], percent: int) -> int:
    """Return the smallest value that at least `percent` of the values don't exceed (the nearest-rank method)."""
    rank = (len(ascending) * percent + 99) // 100
    return ascending[rank - 1]
