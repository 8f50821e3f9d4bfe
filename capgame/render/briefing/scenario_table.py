"""A drill's table: a row for each scenario, with both meters, its stars, and its change since the test before.

                  FAILED REQUESTS max 66  STALE READS max 2
▸ east-down ▲2    ██████████████┃██ 210   ··············┃     0   lost 202 ↓12
  west-down       █·············┃     4   ··············┃     0   ★★★ 979  ↑480
"""

from __future__ import annotations

from collections.abc import Sequence
from typing import NamedTuple

from capgame.i18n import tr
from capgame.render.budget import BUDGET_COLOURS, Gauge, draw_bar
from capgame.render.canvas import Canvas, Rect, Span
from capgame.render.text import clip, first_that_fits, text_width, wrap_whole_sentences
from capgame.views.briefing.limits import LimitsView
from capgame.views.debrief.rows import ResultRow
from capgame.views.drill import ScenarioRow

SCENARIO_TARGET = "scenario"  # the kind of a row's click target, which has the scenario's name

_MARKER_WIDTH = 2
_GAP = 2
_NAME_WIDTH_MAX = 18
_MOVES_WIDTH = len(" ▲2!")
_FIGURE_WIDTH_MIN = 3
_VERDICT_WIDTH_MIN = len("★★★ 1000")
_CHANGE_WIDTH = len(" ↑480")
_BAR_WIDTH_MAX = 34


class ScenarioTable(NamedTuple):
    rows: tuple[ScenarioRow, ...]
    limits: LimitsView  # of the selected row; each bar is drawn against its own
    selected: int
    has_focus: bool  # the arrows select a row, and not a slider
    is_outdated: bool  # the design has changed since these results


class _Columns(NamedTuple):
    meters: tuple[int, int]  # where each begins
    bar_width: int
    figure_width: int
    verdict: int  # where it begins
    change: int


def draw_scenario_table(canvas: Canvas, table: ScenarioTable) -> int:
    """Draw the headings and as many rows around the selected one as fit. Return the height of the whole table."""
    columns = _lay_out(table.rows, canvas.width)
    room = max(0, canvas.height - 1)
    first = max(0, min(table.selected - room // 2, len(table.rows) - room))
    _draw_headings(canvas, table, columns, hidden=max(0, len(table.rows) - room))
    for y, row in enumerate(table.rows[first : first + room], 1):
        if row is table.rows[table.selected]:
            canvas.fill(0, y, canvas.width, 1, canvas.palette.you_band if table.has_focus else canvas.palette.chip)
            canvas.put(0, y, "▸", canvas.palette.you, bold=True)
        _draw_row(canvas, y, row, columns, is_outdated=table.is_outdated)
        canvas.set_click_target(Rect(0, y, canvas.width, 1), (SCENARIO_TARGET, row.name))
    return 1 + len(table.rows)


def _lay_out(rows: Sequence[ScenarioRow], width: int) -> _Columns:
    results = [row.result for row in rows if row.result]
    figures = (reading.figure for result in results for reading in (result.uptime, result.correctness))
    figure_width = max([_FIGURE_WIDTH_MIN, *map(text_width, figures)])
    verdict_width = max([_VERDICT_WIDTH_MIN, *(text_width(result.verdict) for result in results)])
    name_width = min(_NAME_WIDTH_MAX, max(text_width(row.name) for row in rows))
    left = _MARKER_WIDTH + name_width + _MOVES_WIDTH + 1
    meter_room = (width - left - verdict_width - _CHANGE_WIDTH) // 2
    bar_width = max(2, min(_BAR_WIDTH_MAX, meter_room - 1 - figure_width - _GAP))
    meter_width = bar_width + 1 + figure_width + _GAP
    verdict = left + 2 * meter_width
    return _Columns((left, left + meter_width), bar_width, figure_width, verdict, verdict + verdict_width + 1)


def _draw_headings(canvas: Canvas, table: ScenarioTable, columns: _Columns, hidden: int) -> None:
    """Draw each meter's name and limit. The first moves to the left if it would run into the second."""
    palette = canvas.palette
    limits = table.limits
    left, right = columns.meters
    uptime = f"{limits.uptime_name.harm} {limits.uptime}"
    left = max(0, min(left, right - text_width(uptime) - _GAP))
    title = tr("drill.more-rows", count=hidden) if hidden else tr("drill.scenario")
    canvas.put(_MARKER_WIDTH, 0, first_that_fits(left - _MARKER_WIDTH - 1, title), palette.muted)
    end = canvas.put(left, 0, limits.uptime_name.harm, palette.unanswered, bold=True)
    end = canvas.put(end + 1, 0, limits.uptime, palette.data)
    end = canvas.put(max(right, end + _GAP), 0, limits.correctness_name.harm, palette.wrong, bold=True)
    canvas.put(end + 1, 0, first_that_fits(canvas.width - end - 1, *limits.correctness), palette.data)


def _draw_row(canvas: Canvas, y: int, row: ScenarioRow, columns: _Columns, *, is_outdated: bool) -> None:
    palette = canvas.palette
    left = columns.meters[0]
    name = clip(row.name, left - _MARKER_WIDTH - _MOVES_WIDTH - 1)
    end = canvas.put(_MARKER_WIDTH, y, name, palette.text, bold=True)
    if row.has_warning:
        canvas.put(end + 1, y, f"▲{len(row.runbook)}!", palette.fault, bold=True)
    elif row.runbook:
        canvas.put(end + 1, y, f"▲{len(row.runbook)}", palette.you)
    if row.result is None:
        x = left if row.runbook else left - _MOVES_WIDTH + 1
        lines = wrap_whole_sentences(row.placeholder, canvas.width - x, 1, clauses=True)  # the map has all of it
        canvas.put(x, y, "".join(lines), palette.data)
        return
    _draw_result(canvas, y, row.result, columns, is_outdated=is_outdated)
    if row.change is not None and not is_outdated:
        arrow, colour = ("↑", palette.ok) if row.change.is_better else ("↓", palette.fault)
        canvas.put(columns.change, y, f"{arrow}{row.change.points or ''}", colour)


def _draw_result(canvas: Canvas, y: int, result: ResultRow, columns: _Columns, *, is_outdated: bool) -> None:
    """Draw the meters and the verdict. A note takes the place of the correctness meter."""
    palette = canvas.palette
    plain = palette.muted if is_outdated else palette.text
    readings = (result.uptime,) if result.note else (result.uptime, result.correctness)
    for reading, x, colour_name in zip(readings, columns.meters, BUDGET_COLOURS, strict=False):
        colour = palette.muted if is_outdated else getattr(palette, colour_name)
        is_over = reading.left_ppm < 0
        draw_bar(canvas, x, y, columns.bar_width, Gauge(reading.left_ppm), colour)
        figure = Span(reading.figure, colour if is_over else plain, is_over)
        canvas.put_right(x + columns.bar_width + columns.figure_width, y, figure)
    note_width = columns.bar_width + 1 + columns.figure_width
    canvas.put(columns.meters[1], y, clip(result.note, note_width), palette.wrong, bold=True)
    verdict_colour = palette.fault if result.is_lost and not is_outdated else plain
    canvas.put(columns.verdict, y, result.verdict, verdict_colour, bold=not is_outdated)
