"""A finished real run beside the simulation of the same level, seed and moves."""

from __future__ import annotations

from dataclasses import dataclass, replace

from capgame.game.config import RunConfig
from capgame.game.headless import ScriptRunner, finish_run
from capgame.game.results.schema import RunResult
from capgame.game.scoring.budgets import RunOutcome
from capgame.game.scoring.refusals import ResponseStatus
from capgame.game.session import Session
from capgame.i18n import tr, tr_term
from capgame.render.canvas import Canvas, Rect
from capgame.render.charts.overview import draw_shift_overview
from capgame.render.indicators import format_percent
from capgame.render.state import RenderState
from capgame.render.text import clip, text_width, wrap_document
from capgame.rewind.snapshots import TimedMoves
from capgame.sim.stepped import run_headless
from capgame.values.units import SECOND_US
from capgame.views.debrief.view import DebriefView
from capgame.views.wording.anomalies import anomaly_name

COLUMN_WIDTH = 18
CHART_HEIGHT = 7
MAX_NOTE_ROWS = 40


@dataclass(frozen=True, slots=True)
class RunColumn:
    """One run of the comparison. Without a `report`, `placeholder` says why it has no figures."""

    name: str
    report: DebriefView | None = None
    placeholder: str = ""


def simulate(config: RunConfig, moves: TimedMoves, until_us: int) -> RunResult:
    """Simulate the moves up to `until_us` and settle there, as the real run did."""

    async def play() -> RunResult:
        await ScriptRunner(session, moves).advance(until_us)
        return await finish_run(session)

    session = Session(config, traced=False)
    return run_headless(session.timeline, play)


def mark_if_unfinished(result: RunResult, stopped_us: int, duration_us: int) -> RunResult:
    """Return the result as pending if the shift was left early: it is then neither won nor lost."""
    if stopped_us >= duration_us:
        return result
    return replace(result, outcome=RunOutcome.PENDING, virtual_s=stopped_us / SECOND_US)


def draw_comparison_page(
    notes: list[str], columns: list[RunColumn], lesson: str, width: int, state: RenderState
) -> Canvas:
    """Draw the notes, a table with a column for each run, the level's lesson, and each run's requests over time."""
    lines = [line for note in notes for part in note.split("\n") for line in wrap_document(part, width - 4)]
    lines = lines[:MAX_NOTE_ROWS]
    table = _table(columns) if columns else []
    charts = [(column.name, column.report) for column in columns if column.report is not None]
    lesson_lines = [*wrap_document(lesson, width - 4), ""] if lesson else []
    canvas = state.canvas(width, len(lines) + len(table) + len(lesson_lines) + 2 + len(charts) * (CHART_HEIGHT + 1))
    palette = canvas.palette
    for y, line in enumerate(lines, 1):
        canvas.put(2, y, line, palette.text)
    top = len(lines) + 2
    left = 4 + max((text_width(row[0]) for row in table), default=0)
    for y, (label, *cells) in enumerate(table, top):
        canvas.put(2, y, label, palette.muted)
        for index, cell in enumerate(cells):
            text = clip(cell, COLUMN_WIDTH - 1)
            canvas.put(left + (index + 1) * COLUMN_WIDTH - text_width(text), y, text, palette.text, bold=y <= top + 1)
    y = top + len(table) + 1
    for line in lesson_lines:
        canvas.put(2, y, line, palette.text)
        y += 1
    for name, report in charts:
        draw_shift_overview(canvas, Rect(2, y, width - 4, CHART_HEIGHT), report, None)
        canvas.fill(2, y, width - 4, 1, palette.background)
        canvas.heading(2, y, width - 4, name, tr("screens.served-each-second"))
        y += CHART_HEIGHT + 1
    return canvas


def _table(columns: list[RunColumn]) -> list[tuple[str, ...]]:
    """Return the rows: a label, then a cell for each run. A kind of anomaly is listed if any run has it."""
    reports = [column.report for column in columns if column.report is not None]
    kinds = sorted({cause.kind for report in reports for cause in report.wrong})
    figures = [_figures(column, kinds) for column in columns]
    labels = dict.fromkeys(label for cells in figures for label in cells)
    rows = [(label, *(cells.get(label, "") for cells in figures)) for label in labels]
    return [("", *(column.name for column in columns)), *rows]


def _figures(column: RunColumn, kinds: list[str]) -> dict[str, str]:
    report = column.report
    if report is None:
        return {tr("servers.row-score"): column.placeholder}
    stars = "" if report.outcome == RunOutcome.PENDING else "★" * report.stars + "☆" * (3 - report.stars) + " "
    counts = dict(report.counts)
    anomalies = {kind: sum(cause.count for cause in report.wrong if cause.kind == kind) for kind in kinds}
    return {
        tr("servers.row-score"): f"{stars}{report.score}",
        tr("servers.row-uptime"): format_percent(report.uptime.value_ppm),
        **{f"  {tr_term(status.value)}": str(counts[status]) for status in ResponseStatus},
        tr("servers.row-correctness"): format_percent(report.truth.value_ppm),
        **{f"  {anomaly_name(kind, 2)}": str(count) for kind, count in anomalies.items()},
    }
