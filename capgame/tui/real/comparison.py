"""A finished real run beside the simulation of the same level, seed and moves."""

from __future__ import annotations

from dataclasses import dataclass, replace

from capgame.game.results.schema import RunResult
from capgame.game.scoring.budgets import RunOutcome
from capgame.game.scoring.refusals import ResponseStatus
from capgame.i18n import tr, tr_term
from capgame.render.canvas import Span
from capgame.render.indicators import format_percent
from capgame.strategies.cap import CapLabel
from capgame.values.units import SECOND_US
from capgame.views.debrief.rows import ResultTable, play_row, table_of_plays
from capgame.views.debrief.trade_off import TradeOffView
from capgame.views.debrief.view import DebriefView
from capgame.views.wording.anomalies import anomaly_name


@dataclass(frozen=True, slots=True)
class RunColumn:
    """One run of the comparison. Without a `report`, `placeholder` says why it has no figures."""

    name: str
    report: DebriefView | None = None
    placeholder: str = ""


def mark_if_unfinished(result: RunResult, stopped_us: int, duration_us: int) -> RunResult:
    """Return the result as pending if the shift was left early: it is then neither won nor lost."""
    if stopped_us >= duration_us:
        return result
    return replace(result, outcome=RunOutcome.PENDING, virtual_s=stopped_us / SECOND_US)


def comparison_rows(server: str, real: TradeOffView, simulated: TradeOffView | None) -> ResultTable:
    """The rows have no CAP label, since they all play one strategy."""
    plays = [(tr("result.you", offer=server), real.yours)]
    if simulated:
        plays.append((tr("servers.same-play"), simulated.yours))
        if simulated.without_moves:
            plays.append((tr("result.without-moves", count=len(real.yours.result.moves_done)), simulated.without_moves))
    own, *others = (replace(play_row(name, play), label=CapLabel.UNKNOWN) for name, play in plays)
    table = table_of_plays(real.config.level, real.yours, [replace(own, is_own=True)], others)
    return replace(table, heading=tr("servers.in-simulator"))


def comparison_table(columns: list[RunColumn]) -> list[list[Span]]:
    """Return the rows of a table with a column for each run. Its names and scores are bold."""
    return [
        [Span(label, "muted"), *(Span(cell, "text", bold=index <= 1) for cell in cells)]
        for index, (label, *cells) in enumerate(_table(columns))
    ]


def _table(columns: list[RunColumn]) -> list[tuple[str, ...]]:
    """Return the rows: a label, then a cell for each run. A kind of anomaly is listed if any run has it."""
    reports = [column.report for column in columns if column.report is not None]
    kinds = sorted({kind for report in reports for kind, _ in report.wrong_counts})
    figures = [_figures(column, kinds) for column in columns]
    labels = dict.fromkeys(label for cells in figures for label in cells)
    rows = [(label, *(cells.get(label, "") for cells in figures)) for label in labels]
    return [("", *(column.name for column in columns)), *rows]


def _figures(column: RunColumn, kinds: list[str]) -> dict[str, str]:
    """Return one run's cells by row label, with a count for each of the anomaly `kinds`."""
    report = column.report
    if report is None:
        return {tr("servers.row-score"): column.placeholder}
    stars = "" if report.outcome == RunOutcome.PENDING else "★" * report.stars + "☆" * (3 - report.stars) + " "
    counts = dict(report.counts)
    anomalies = {kind: dict(report.wrong_counts).get(kind, 0) for kind in kinds}
    return {
        tr("servers.row-score"): f"{stars}{report.score}",
        tr("servers.row-uptime"): format_percent(report.uptime.value_ppm),
        **{f"  {tr_term(status.value)}": str(counts[status]) for status in ResponseStatus},
        tr("servers.row-correctness"): format_percent(report.truth.value_ppm),
        **{f"  {anomaly_name(kind, 2)}": str(count) for kind, count in anomalies.items()},
    }
