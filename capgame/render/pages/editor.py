"""The level editor's title row, footer and side panel.

The panel shows the errors, the map at the time under the cursor, the fault script, the result of an unattended run and
the lint findings. It is cut off from the bottom. Errors and findings have click targets such as `("line", "23:14")`;
completions in the footer have targets such as `("word", "route ")`.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from typing import NamedTuple

from capgame.authoring.lint.findings import LintFinding, describe_ending
from capgame.errors import with_advice
from capgame.game.results.schema import RunResult
from capgame.i18n import punctuate, tr
from capgame.levels.editing.completion import CursorHelp
from capgame.levels.editing.draft_check import DraftProblem
from capgame.levels.level import Level
from capgame.render.canvas import Canvas, ClickTarget, Span
from capgame.render.charts.availability import draw_availability_bar
from capgame.render.footer import draw_key_hints
from capgame.render.map.cluster_map import draw_map
from capgame.render.map.layout import cluster_shape, min_map_height
from capgame.render.state import RenderState
from capgame.render.text import clip, text_width, wrap
from capgame.render.timeline.axis import screen_axis, set_time_targets
from capgame.render.timeline.forecast import draw_forecast, forecast_height
from capgame.render.timeline.outcomes import draw_outcome_lane, outcome_cells, outcome_legend
from capgame.render.timeline.script import draw_script, script_height
from capgame.values.units import format_clock
from capgame.views.debrief.view import AvailabilitySegment, availability_segments
from capgame.views.forecast.builder import forecast_view
from capgame.views.shift.view import ShiftView
from capgame.views.timeline.view import OutcomeCounts, add_outcomes

MIN_MAP_HEIGHT, MAX_MAP_HEIGHT = 8, 20  # rows
_UNATTENDED_RUN_HEIGHT = 8  # rows for the outcome bars, the result and the availability bar


def draw_editor_panel(size: tuple[int, int], view: EditorPanelView, state: RenderState) -> Canvas:
    canvas = state.canvas(*size)
    width = canvas.width
    y = 0
    if view.mistakes:
        canvas.heading(0, y, width, tr("editor.mistakes-head"), tr("editor.mistakes", count=len(view.mistakes)))
        y = _draw_mistakes(canvas, y + 1, view.mistakes, canvas.height // (3 if view.level else 1))
    elif view.notes:
        canvas.heading(0, y, width, tr("editor.notes-head"))
        y = _draw_mistakes(canvas, y + 1, view.notes, canvas.height // 4)
    if view.level is None:
        if not view.mistakes:
            canvas.put(0, 0, tr("editor.reading"), canvas.palette.muted)
        return canvas
    script_rows = script_height(view.level)
    lint = _lint_lines(canvas, view.lint)
    forecast = forecast_view(view.level, view.at)  # what the player knows at the cursor's time
    forecast_rows = forecast_height(forecast)
    free_rows = canvas.height - y - script_rows - forecast_rows - _UNATTENDED_RUN_HEIGHT - len(lint) - 1
    min_map_rows = max(MIN_MAP_HEIGHT, min_map_height(width, cluster_shape(view.level.cluster)))
    if free_rows < min_map_rows and view.lint.stale:
        lint = []  # stale findings give way to the map
    if free_rows >= min_map_rows or not lint:
        y = _draw_map_preview(canvas, y, min(MAX_MAP_HEIGHT, max(min_map_rows, free_rows)), view, state)
    y = draw_script(canvas, y, view.level, view.at)
    if final := view.final_view:
        axis = screen_axis(final.duration, width)
        outcomes = add_outcomes([row.outcomes for row in final.timeline_rows if row.outcomes is not None])
        set_time_targets(canvas, axis, [y])
        draw_outcome_lane(canvas, y, axis, outcome_cells(axis, outcomes, final.now))
        canvas.put_spans(axis.left, y + 1, *outcome_legend(canvas, [OutcomeCounts(*map(len, outcomes))], axis.columns))
    chart = state.canvas(width, forecast_rows)
    draw_forecast(chart, forecast)
    canvas.paste(0, y + 2, chart)
    y = _draw_unattended_run(canvas, y + 2 + forecast_rows, view.unattended)
    if lint:
        canvas.heading(0, y, width, tr("editor.lint"), tr("editor.lint-stale") if view.lint.stale else view.lint.status)
    for row, spans in enumerate(lint[1:], y + 1):
        canvas.put_spans(0, row, *spans)
    return canvas


def _draw_mistakes(canvas: Canvas, y: int, mistakes: tuple[DraftProblem, ...], max_rows: int) -> int:
    palette = canvas.palette
    for index, mistake in enumerate(mistakes):
        meta: ClickTarget = ("line", f"{mistake.line}:{mistake.column}")
        lines = wrap(with_advice(f"{mistake.thing} {mistake.message}", mistake.advice), canvas.width - 6, 3)
        if index and y + len(lines) > max_rows:
            canvas.put(6, y, tr("screens.and-more", count=len(mistakes) - index), palette.muted)
            return y + 2
        canvas.put_right(4, y, Span(f"{mistake.line}", palette.fault, bold=True, meta=meta))
        for line in lines:
            canvas.put(6, y, line, palette.text if line is lines[0] else palette.data, meta=meta)
            y += 1
    return y + 1


def _draw_map_preview(canvas: Canvas, y: int, rows: int, view: EditorPanelView, state: RenderState) -> int:
    """Draw the map at the cursor's time, or reserve its space until it is computed. Return the row below."""
    when = format_clock(view.at, tenths=False)
    canvas.heading(0, y, canvas.width, tr("editor.at", when=when), tr("editor.alone-with", offer=view.offer))
    if view.view_at_cursor is None:
        canvas.put(1, y + 1, tr("editor.scene-waiting"), canvas.palette.muted)
    else:
        part = state.canvas(canvas.width, rows)
        draw_map(part, view.view_at_cursor, state)
        canvas.paste(0, y + 1, part)
    return y + rows + 1


def _draw_unattended_run(canvas: Canvas, y: int, run: UnattendedRunView | None) -> int:
    if run is None:
        return y
    palette = canvas.palette
    summary = tr("editor.alone-says", offer=run.offer, says=run.summary)
    for line in wrap(summary, canvas.width - 2, 2):
        canvas.put(1, y, line, palette.ok if run.won else palette.data)
        y += 1
    draw_availability_bar(canvas, 1, y, canvas.width - 2, run.availability)
    return y + 4


def _lint_lines(canvas: Canvas, lint: LintView) -> list[tuple[Span, Span]]:
    """Return a `(rule, text)` pair per line of the findings, after an empty pair for the heading."""
    palette = canvas.palette
    lines = [(Span(""), Span(""))] if lint.status else []
    for finding in lint.findings:
        colour = palette.muted if finding.is_note else palette.unanswered
        for row, line in enumerate(wrap(punctuate("{}: {}", finding.tried, finding.happened), canvas.width - 12, 4)):
            rule = "" if row else clip(finding.rule, 10)
            lines.append(
                (Span(f"{rule:11}", colour, bold=True), Span(line, palette.data, meta=_finding_click_target(finding)))
            )
    return lines


def _finding_click_target(finding: LintFinding) -> ClickTarget | None:
    """Return the finding's position in the file, or None if it has none."""
    parts = finding.where.rsplit(":", 2)
    return ("line", ":".join(parts[1:])) if len(parts) == 3 and parts[1].isdigit() else None


class EditorTitle(NamedTuple):
    """The contents of the title row. `mistakes` is None until the text has been parsed once."""

    name: str
    changed: bool
    new: bool
    mistakes: int | None
    has_other_version: bool = False  # another version of the text can be swapped in


def draw_editor_title(width: int, title: EditorTitle, state: RenderState) -> Canvas:
    canvas = state.canvas(width, 1)
    palette = canvas.palette
    canvas.fill(0, 0, width, 1, palette.panel)
    save_status = (
        Span("  " + tr("editor.not-saved"), palette.unanswered)
        if title.changed
        else Span("  " + tr("screens.new") if title.new else "", palette.muted)
    )
    other = Span("  " + tr("editor.other-text") if title.has_other_version else "", palette.you, meta=("key", "ctrl+t"))
    canvas.put_spans(
        0, 0, Span(f" {clip(title.name, width // 3)}", palette.text, bold=True), save_status, other, bg=palette.panel
    )
    if title.mistakes is None:
        validity = Span(tr("editor.reading") + " ", palette.muted)
    elif title.mistakes:
        validity = Span(tr("editor.mistakes", count=title.mistakes) + " ", palette.fault, bold=True)
    else:
        validity = Span(tr("editor.valid") + " ", palette.ok)
    canvas.put_right(width - 1, 0, validity, bg=palette.panel)
    return canvas


def draw_search_advice(width: int, max_height: int, paragraphs: Sequence[str], state: RenderState) -> Canvas:
    """Draw a search's advice on a canvas that is as tall as it needs."""
    lines = []
    for paragraph in paragraphs:
        first, *others = wrap(paragraph, width - 4)
        lines += [f"- {first}", *(f"  {line}" for line in others)]
    if len(lines) >= max_height:
        lines = [*lines[: max_height - 2], tr("editor.advice-cut")]
    canvas = state.canvas(width, 1 + len(lines))
    canvas.heading(0, 0, width, tr("editor.advice-head"), tr("editor.advice-close"))
    for row, line in enumerate(lines, 1):
        canvas.put(1, row, line, canvas.palette.text)
    return canvas


EDITOR_FOOTER_HEIGHT = 4


class EditorFooter(NamedTuple):
    """The contents of the footer. `message` responds to the author's last action and takes precedence."""

    message: str = ""
    mistake: DraftProblem | None = None  # on the cursor's line
    help: CursorHelp = CursorHelp()


def draw_editor_footer(width: int, footer: EditorFooter, state: RenderState) -> Canvas:
    canvas = state.canvas(width, EDITOR_FOOTER_HEIGHT)
    palette = canvas.palette
    canvas.put(0, 0, "─" * width, palette.faint)
    if footer.message:
        text = footer.message
        colour = palette.text
    elif footer.mistake is not None:
        mistake = footer.mistake
        text = with_advice(f"{mistake.thing} {mistake.message}", mistake.advice)
        colour = palette.fault
    else:
        text = footer.help.description
        colour = palette.data
    completions = "" if footer.message else footer.help.words
    lines = wrap(text, width - 2, 1 if completions else 2)
    for row, line in enumerate(lines, 1):
        canvas.put(1, row, line, colour, bold=bool(footer.message))
    if completions:
        x = canvas.put(1, 2, "tab", palette.you, bold=True, meta=("key", "tab")) + 1
        for word in completions:
            shown = clip(word.strip(), 40)
            if x + text_width(shown) + 2 > width:
                canvas.put(x, 2, "…", palette.muted)
                break
            x = canvas.put(x, 2, shown, palette.text, meta=("word", word)) + 2
        if footer.help.like:
            canvas.put(x, 2, tr("editor.for-example"), palette.muted)
    keys = state.canvas(width, 1)
    draw_key_hints(keys, state.keys)
    canvas.paste(0, EDITOR_FOOTER_HEIGHT - 1, keys)
    return canvas


@dataclass(frozen=True, slots=True)
class UnattendedRunView:
    """The result of running the level without any moves."""

    offer: str
    summary: str  # "lost: uptime 71% of 89% promised"
    won: bool
    availability: tuple[AvailabilitySegment, ...]


@dataclass(frozen=True, slots=True)
class LintView:
    """The result of the most recent lint run."""

    findings: tuple[LintFinding, ...] = ()
    status: str = ""  # progress or final result
    stale: bool = False  # the text has changed since


@dataclass(frozen=True, slots=True)
class EditorPanelView:
    """The contents of the side panel. `level` is the last valid version, and `at` is the time under the cursor."""

    level: Level | None = None
    mistakes: tuple[DraftProblem, ...] = ()
    at: int = 0
    offer: str = ""  # the strategy used for the preview
    view_at_cursor: ShiftView | None = None  # the unattended run at time `at`
    final_view: ShiftView | None = None  # the unattended run at its end
    unattended: UnattendedRunView | None = None
    lint: LintView = LintView()
    notes: tuple[DraftProblem, ...] = ()


def unattended_run_view(result: RunResult) -> UnattendedRunView:
    summary = describe_ending(result)
    if result.cause_forced:  # the preview plays one scenario of a drill
        summary = punctuate("{}: {}", tr("drill.forced", cause=result.cause), summary)
    return UnattendedRunView(result.offer, summary, result.won, availability_segments(result))
