"""The timeline of a run that is over, in which nothing is hidden any more."""

from __future__ import annotations

from collections.abc import Sequence

from capgame.game.config import build_topology
from capgame.game.results.schema import product_results
from capgame.game.runs import ScoredRun
from capgame.views.shift.timeline import played_spans
from capgame.views.shift.view import FaultSpan
from capgame.views.timeline.builder import build_timeline, place_span
from capgame.views.timeline.view import TimelineRow, TimelineView, add_outcomes


def result_timeline(run: ScoredRun, product: str | None = None, spans: Sequence[FaultSpan] = ()) -> TimelineView:
    """Return the timeline of one product, or by default of all together. That of several has no answer times.

    `spans` replace the result's faults. Those of a session (`fault_spans`) also show what its strategy did.
    """
    result = run.result
    duration = run.level.duration_us
    topology = build_topology(run.level)
    parts = [part for name, part in product_results(result).items() if product in (None, name)]
    rows = []
    for region in topology.regions:
        outcomes = [part.outcomes[region] for part in parts if region in part.outcomes]
        latency = parts[0].latency.regions.get(region) if len(parts) == 1 else None
        median_us = latency.median_us if latency else None
        rows.append(TimelineRow(region, outcomes=add_outcomes(outcomes) if outcomes else None, median_us=median_us))
    now = duration if result.stopped_us is None else result.stopped_us
    spans = spans or played_spans(result.faults, topology, duration)
    return build_timeline(duration, now, rows, map(place_span, spans))
