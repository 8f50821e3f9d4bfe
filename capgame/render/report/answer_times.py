"""A run's answer times by region, as the cells of a table that each format lays out."""

from __future__ import annotations

from dataclasses import dataclass

from capgame.game.results.schema import Latency, LatencyResult, RunResult
from capgame.i18n import punctuate, region_name, tr
from capgame.values.units import format_ms


@dataclass(frozen=True, slots=True)
class AnswerTimes:
    head: tuple[str, ...]
    rows: tuple[tuple[str, ...], ...]  # one for each region with customers, and each product


def answer_times(result: RunResult) -> AnswerTimes:
    head = (
        tr("overview.customers-in"),
        tr("overview.reads-median"),
        tr("overview.reads-p99"),
        tr("overview.writes-median"),
        tr("overview.writes-p99"),
    )
    if not result.products:
        return AnswerTimes(head, tuple(_rows(result.latency, "")))
    return AnswerTimes(head, tuple(row for product in result.products for row in _rows(product.latency, product.name)))


def _rows(latency: LatencyResult, product: str) -> list[tuple[str, ...]]:
    rows: list[tuple[str, ...]] = []
    for region, times in latency.regions.items():
        name = punctuate("{} ({})", region_name(region), product) if product else region_name(region)
        rows.append((name, *_cells(times.reads), *_cells(times.writes)))
    return rows


def _cells(latency: Latency) -> tuple[str, str]:
    if latency.median_us is None or latency.p99_us is None:
        return "–", "–"
    return format_ms(latency.median_us), format_ms(latency.p99_us)
