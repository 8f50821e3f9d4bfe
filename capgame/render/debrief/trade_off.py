"""The debrief's first page: the result, the chart with its table of plays, a few sentences and the lesson."""

from __future__ import annotations

from dataclasses import replace

from capgame.i18n import join_names, punctuate, tr
from capgame.render.canvas import Canvas, Rect, Span, spans_width
from capgame.render.charts.promise_chart import PLAYER_MARKER, ChartPoint, draw_promise_chart, marker_span
from capgame.render.debrief.choices import ChoiceKeys, draw_choices
from capgame.render.debrief.figures import cost_colours, result_spans
from capgame.render.debrief.header import draw_debrief_title
from capgame.render.debrief.takeaway import draw_takeaway, insight_height
from capgame.render.indicators import cap_label_spans, format_percent, star_spans
from capgame.render.screen import TALL_ROWS, WIDE_COLUMNS, draw_too_small_notice, is_too_small
from capgame.render.state import RenderState
from capgame.render.text import clip, first_that_fits, pad, wrap
from capgame.values.units import format_amount
from capgame.views.debrief.plays import PlayPoint, unbeaten_plays
from capgame.views.debrief.trade_off import TradeOffView, describe_hidden_loss, harm_scale
from capgame.views.debrief.view import DebriefView

CHART_ROWS_MIN, CHART_ROWS_MAX = 8, 21
FRONTIER_ROWS = 12  # its points lie close together, so the lesson gives way sooner
TEXT_WIDTH_MAX = 116
ADVICE_ROWS = 2  # always kept free, so that the chart stays in place when the advice arrives or a play is selected
FIGURE_WIDTH, SCORE_WIDTH = 7, 9
OPPONENT_MARKER, EARLIER_MARKER, OTHER_MARKER = "◆", "○", "●"


def draw_trade_off(
    size: tuple[int, int],
    report: DebriefView,
    view: TradeOffView,
    state: RenderState,
    *,
    choices: ChoiceKeys = (),
    selected: PlayPoint | None = None,
) -> Canvas:
    """Draw the page. `choices` are the keys for what to do next, and `selected` is one of the listed plays."""
    canvas = state.canvas(*size)
    if is_too_small(*size):
        draw_too_small_notice(canvas)
        return canvas
    draw_debrief_title(canvas, report)
    gap = int(canvas.width >= WIDE_COLUMNS and canvas.height >= TALL_ROWS)
    x, width = 1 + gap, canvas.width - 2 - 2 * gap
    bottom = draw_choices(canvas, report, state, choices, named=True) - gap
    y = _draw_result(canvas, Rect(x, 1 + gap, width, 3), report, view) + gap
    notes = _note_lines(canvas, view, selected, min(width, TEXT_WIDTH_MAX))
    table_rows = FRONTIER_ROWS if view.level.debrief.frontier else 3 + 2 * len(report.offers)
    report = _fit_lesson(report, width, bottom - y - len(notes) - 2 * gap, table_rows)
    lesson_rows = insight_height(report, width) if report.lesson.aha else 0
    chart = Rect(x, y, width * 2 // 5, min(CHART_ROWS_MAX, bottom - y - len(notes) - 2 * gap - lesson_rows))
    runs = _marked_runs(report, view)
    _draw_chart(canvas, chart, view, runs, selected)
    _draw_table(canvas, Rect(chart.right + 2, y, width - chart.width - 2, chart.height), view, runs, selected)
    for row, line in enumerate(notes, chart.bottom + gap):
        canvas.put_spans(x, row, line)
    if lesson_rows:
        draw_takeaway(canvas, Rect(x, chart.bottom + 2 * gap + len(notes), width, lesson_rows), report)
    return canvas


def _fit_lesson(report: DebriefView, width: int, rows: int, table_rows: int) -> DebriefView:
    """Keep as much of the lesson as fits: the rule and the example, or one of them."""
    lesson = report.lesson
    options = (
        (lesson.with_rule, table_rows),
        (lesson.aha, min(table_rows, CHART_ROWS_MIN + 1)),
        (lesson.teaches, 0),
    )
    for text, chart_rows in options if report.is_finished else ():
        trial = replace(report, lesson=lesson._replace(aha=text))
        if text and insight_height(trial, width) + max(CHART_ROWS_MIN, chart_rows) <= rows:
            return trial
    return replace(report, lesson=lesson._replace(aha=""))


def _draw_result(canvas: Canvas, rect: Rect, report: DebriefView, view: TradeOffView) -> int:
    """Draw the outcome, the two costs and what else the run came to. Return the row below."""
    canvas.put_spans(rect.x, rect.y, *result_spans(canvas, view.yours, view.axes, rect.width))
    achievements = join_names([name for name, _ in report.achievements], "")
    remarks = (
        view.race_result,
        tr("tradeoff.weakest", product=view.config.product) if view.config.product else "",
        describe_hidden_loss(view.yours),
        punctuate("{}: {}", join_names(view.failed), tr("tradeoff.not-run")) if view.failed else "",
        report.free_harm,
        "" if report.is_finished else tr("tradeoff.so-far"),
        tr("tradeoff.hollow") if report.rewound and report.stars else "",
        tr("screens.new-best") if report.new_best else "",
        tr("tradeoff.deeds", deeds=achievements) if achievements else "",
    )
    lines = wrap(" · ".join(filter(None, remarks)), rect.width, rect.height - 1) or [""]
    for y, line in enumerate(lines, rect.y + 1):
        canvas.put(rect.x, y, line, canvas.palette.text)
    return rect.y + 1 + len(lines)


def _note_lines(canvas: Canvas, view: TradeOffView, selected: PlayPoint | None, width: int) -> list[Span]:
    palette = canvas.palette
    if view.pending and selected is None:
        lines = [Span(tr("balance.working"), palette.muted)]
    else:
        text = view.describe(selected) if selected else view.advice
        lines = [Span(line, palette.text, True) for line in wrap(text, width, 2 * ADVICE_ROWS)]
    theorem = [Span(line, palette.data) for line in wrap(view.theorem, width)]
    return [*[Span("")] * (ADVICE_ROWS - bool(theorem) - len(lines)), *theorem, *lines]


def _marked_runs(report: DebriefView, view: TradeOffView) -> list[tuple[str, PlayPoint]]:
    """Return the runs of the table. An offer's best play is marked with the key that retries the night with it."""
    keys, best = {offer.name: offer.key for offer in report.offers}, view.best_of_each_offer
    return [
        (PLAYER_MARKER, view.yours),
        *([(OPPONENT_MARKER, view.opponent)] if view.opponent else []),
        *((keys.get(point.name, OTHER_MARKER) if point in best else OTHER_MARKER, point) for point in view.listed),
    ]


def _owner(marker: str) -> str:
    return {PLAYER_MARKER: tr("tradeoff.you"), OPPONENT_MARKER: tr("whatif.rival")}.get(marker, "")


def _draw_chart(
    canvas: Canvas, rect: Rect, view: TradeOffView, runs: list[tuple[str, PlayPoint]], selected: PlayPoint | None
) -> None:
    marks = []
    for marker, point in runs:
        is_faint = marker == OTHER_MARKER and point is not selected
        label = "" if is_faint else (_owner(marker) or point.name) + " ✕" * bool(point.broken)
        target = None if _owner(marker) else ("play", str(view.listed.index(point)))
        marks.append(ChartPoint(marker, label, *point.position, point in (selected, view.yours), target, is_faint))
    for index, position in enumerate(view.earlier):
        marks.append(ChartPoint(EARLIER_MARKER, "" if index else tr("whatif.earlier"), *position, faint=True))
    has_frontier = view.level.debrief.frontier or len(view.others) > len(view.level.offers)
    frontier = [point.position for point in unbeaten_plays(view.points)] if has_frontier else None
    draw_promise_chart(canvas, rect, marks, view.axes, frontier)


def _draw_table(
    canvas: Canvas, rect: Rect, view: TradeOffView, runs: list[tuple[str, PlayPoint]], selected: PlayPoint | None
) -> None:
    """Give each run a second row for its decisions, unless that would hide an offer. The selection scrolls the rest."""
    palette, axes, scale = canvas.palette, view.axes, harm_scale([point.harm for point in view.points])
    step = 2 if 2 * sum(marker != OTHER_MARKER for marker, _ in runs) < rect.height else 1
    count = (rect.height - 1) // step
    first = max(0, next((index + 1 - count for index, run in enumerate(runs) if run[1] is selected), 0))
    heads = f"{clip(scale.name, rect.width // 2)}{pad(tr('tradeoff.uptime'), FIGURE_WIDTH + 1, str.rjust)}"
    more = " ↓" if first + count < len(runs) else ""
    canvas.put_right(
        rect.right - 1, rect.y, Span(heads + pad(f"  {tr('whatif.score')}{more}", SCORE_WIDTH), palette.muted)
    )
    for index, (marker, point) in enumerate(runs[first : first + count]):
        y = rect.y + 1 + index * step
        uptime_colour, harm_colour = cost_colours(canvas, point, axes)
        figures = (
            Span(format_amount(scale.amount(point)), harm_colour),
            Span(pad(format_percent(point.uptime_ppm), FIGURE_WIDTH + 1, str.rjust), uptime_colour),
            Span(f"{point.score:>5} ", palette.text, True),
            *star_spans(canvas, point.stars),
        )
        room = canvas.put_right(rect.right - 1, y, *figures) - rect.x - 3
        is_selected = point is selected
        mark = Span(marker, palette.muted) if marker == OTHER_MARKER else marker_span(canvas, marker)
        canvas.put_spans(
            rect.x, y, mark, Span("▸" if is_selected else " ", palette.you), *_name_spans(canvas, point, room)
        )
        if step > 1:
            text = _fit_decisions(view, point, _owner(marker), rect.width - 2)
            canvas.put(rect.x + 2, y + 1, text, palette.you if is_selected else palette.muted)
        if not _owner(marker):
            canvas.set_click_target(Rect(rect.x, y, rect.width, step), ("play", str(view.listed.index(point))))


def _name_spans(canvas: Canvas, point: PlayPoint, width: int) -> list[Span]:
    spans = [Span(clip(point.name, width), canvas.palette.text, True)]
    for separator, label in zip((" (", "→"), point.labels, strict=False):
        spans += [Span(separator, canvas.palette.muted), *cap_label_spans(canvas, label)]
    spans.append(Span(")", canvas.palette.muted))
    return spans if spans_width(spans) <= width else spans[:1]


def _fit_decisions(view: TradeOffView, point: PlayPoint, owner: str, width: int) -> str:
    """Where room is short, keep the decisions that the fewest other runs share."""
    lead = list(filter(None, [owner or describe_hidden_loss(point)]))
    brief = view.decisions(point, brief=True)
    others = [text for other in (view.yours, *view.listed) for text in view.decisions(other, brief=True)]
    rarest = sorted(brief, key=others.count)
    shortened = ([*rarest[:count], f"+{len(brief) - count}"] for count in range(len(brief) - 1, 0, -1))
    options = [" · ".join([*lead, *parts]) for parts in (view.decisions(point), brief, *shortened)]
    return first_that_fits(width, *options, *lead) or clip(options[-1], width)
