"""THE TRADE-OFF: correctness against uptime for every run of the night, one customer, and the theorem."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace

from capgame.game.scoring.budgets import RunOutcome
from capgame.i18n import join_names, join_sentences, punctuate, tr
from capgame.render.briefing.chooser import cap_label_spans
from capgame.render.canvas import Canvas, Rect, Span, spans_width
from capgame.render.charts.promise_chart import PLAYER_MARKER, ChartPoint, draw_promise_chart, marker_span
from capgame.render.debrief.choices import ChoiceKeys, draw_choices
from capgame.render.debrief.header import draw_debrief_title, outcome_colour
from capgame.render.debrief.known_plays import (
    draw_frontier_chart,
    draw_frontier_table,
    frontier_notes,
    frontier_table_width,
)
from capgame.render.debrief.takeaway import draw_takeaway, insight_height
from capgame.render.indicators import format_percent
from capgame.render.screen import TALL_ROWS, WIDE_COLUMNS, draw_too_small_notice, is_too_small
from capgame.render.state import RenderState
from capgame.render.text import clip, first_that_fits, pad, text_width, wrap, wrap_whole_sentences
from capgame.strategies.knob import FailureMode
from capgame.views.debrief.known_plays import NightFrontier
from capgame.views.debrief.trade_off import PlaySource, RivalOffer, TradeOffPoint, TradeOffView
from capgame.views.debrief.view import DebriefView

CHART_WIDTH_MIN = 27
CHART_ROWS_MIN = 8
CHART_ROWS_MAX = 19
FRONTIER_EXTRA_ROWS = 3  # its points lie close together, so the lesson gives way sooner
TEXT_WIDTH_MAX = 116

_SpanRow = tuple[Span, ...]


def draw_trade_off(
    size: tuple[int, int],
    report: DebriefView,
    view: TradeOffView,
    state: RenderState,
    *,
    choices: ChoiceKeys = (),
    frontier: NightFrontier | None = None,
    selected: int | None = None,
) -> Canvas:
    """Draw the page. `choices` are the keys for what to do next.

    A `frontier` replaces the rivals and the notes on the theorem. `selected` is the index of one of its shown plays.
    """
    canvas = state.canvas(*size)
    if is_too_small(*size):
        draw_too_small_notice(canvas)
        return canvas
    draw_debrief_title(canvas, report)
    gap = int(canvas.width >= WIDE_COLUMNS and canvas.height >= TALL_ROWS)
    x, width = 1 + gap, canvas.width - 2 - 2 * gap
    bottom = draw_choices(canvas, report, state, choices, named=True) - gap
    y = _draw_verdict(canvas, Rect(x, 1 + gap, width, 2), report, view)
    y = _draw_product_outcomes(canvas, Rect(x, y, width, 2), view) + gap
    notes_width = min(width, TEXT_WIDTH_MAX)
    if frontier is None:
        notes = _note_lines(canvas, view, notes_width, gap)
    else:
        notes = frontier_notes(canvas, frontier, selected, notes_width)
    spare = bottom - y - len(notes) - gap
    report = _fit_lesson(report, view, width, spare - gap - (FRONTIER_EXTRA_ROWS if frontier else 0))
    lesson = insight_height(report, width) + gap if report.lesson.aha else 0
    spacing = gap or int(spare - lesson >= CHART_ROWS_MIN + 4)
    rows = min(CHART_ROWS_MAX, spare - lesson - 2 * (spacing - gap))
    chart_width = width * (10 + gap) // 20 - 2
    if frontier is not None:
        chart_width = max(CHART_WIDTH_MIN, min(chart_width, width - 2 - gap - frontier_table_width(frontier)))
    chart = Rect(x, y, chart_width, rows)
    table = Rect(chart.right + 2 + gap, y, width - chart_width - 2 - gap, rows)
    if frontier is None:
        _draw_chart(canvas, chart, view)
        _draw_table(canvas, table, view)
    else:
        draw_frontier_chart(canvas, chart, view, frontier, selected)
        draw_frontier_table(canvas, table, frontier, selected)
    for row, spans in enumerate(notes, y + rows + spacing):
        canvas.put_spans(x, row, *spans)
    if lesson:
        draw_takeaway(canvas, Rect(x, y + rows + 2 * spacing + len(notes), width, lesson - gap), report)
    return canvas


def _fit_lesson(report: DebriefView, view: TradeOffView, width: int, rows: int) -> DebriefView:
    """Keep as much of the lesson as leaves room for the chart: the rule and the example, or one of them."""
    lesson = report.lesson
    text = ""
    table_rows = 3 + 2 * len(view.rivals)
    options = (
        (lesson.with_rule, max(CHART_ROWS_MIN, table_rows)),
        (lesson.aha, CHART_ROWS_MIN),
        (lesson.teaches, CHART_ROWS_MIN),
    )
    for candidate, chart_rows in options if report.is_finished else ():
        trial = replace(report, lesson=lesson._replace(aha=candidate))
        if candidate and insight_height(trial, width) + chart_rows <= rows:
            text = candidate
            break
    return replace(report, lesson=lesson._replace(aha=text))


def _draw_product_outcomes(canvas: Canvas, rect: Rect, view: TradeOffView) -> int:
    """Draw the outcome of each product and return the row below."""
    statuses = [
        tr(
            "tradeoff.product-status",
            product=product.name,
            offer=product.offer,
            outcome=tr(f"tradeoff.outcome.{product.outcome.value}"),
        )
        for product in view.products
    ]
    lines = wrap(" · ".join(statuses), rect.width, rect.height) if statuses else []
    for row, line in enumerate(lines, rect.y):
        canvas.put(rect.x, row, line, canvas.palette.data)
    return rect.y + len(lines)


def _draw_verdict(canvas: Canvas, rect: Rect, report: DebriefView, view: TradeOffView) -> int:
    """Draw the outcome and which promises were kept. Return the row below."""
    palette = canvas.palette
    outcome = tr({"won": "report.won", "lost": "report.lost"}.get(report.outcome, "report.left-early"))
    x = canvas.put(rect.x, rect.y, outcome, outcome_colour(canvas, report), bold=True) + 2
    achievements = (
        tr("tradeoff.deeds", deeds=join_names([name for name, _ in report.achievements], ""))
        if report.achievements
        else ""
    )
    product = tr("tradeoff.weakest", product=view.product) if view.product else ""
    best = tr("tradeoff.new-best") if report.new_best else ""
    text = join_sentences(product, _response_text(view), _promises_text(report, view), best, achievements)
    lines = wrap_whole_sentences(text, rect.right - x, rect.height)
    for row, line in enumerate(lines, rect.y):
        canvas.put(x, row, line, palette.text)
    return rect.y + max(1, len(lines))


def _response_text(view: TradeOffView) -> str:
    if not view.lost_by_response:
        return ""
    return tr("tradeoff.response-wrong" if view.yours.moves else "tradeoff.response-missing", offer=view.yours.name)


def _promises_text(report: DebriefView, view: TradeOffView) -> str:
    if not report.is_finished:
        return tr("tradeoff.so-far")
    correct = report.truth.kept and not view.yours.broken
    if report.uptime.kept:
        return tr("tradeoff.kept-both" if correct else "tradeoff.broke-correctness")
    return tr("tradeoff.broke-uptime" if correct else "tradeoff.broke-both")


def _note_lines(canvas: Canvas, view: TradeOffView, width: int, gap: int) -> list[_SpanRow]:
    """Return the lines on one customer's experience and the theorem. A large canvas adds the checker's evidence."""
    palette = canvas.palette
    if view.explanation is None:
        waiting = wrap(tr("tradeoff.working" if view.explaining else "tradeoff.unexplained"), width)
        return [*((Span(line, palette.muted),) for line in waiting), *[()] * (4 + gap - len(waiting))]
    customer = view.explanation.customer
    indent = 4
    mark, colour = {
        FailureMode.NONE: ("✓", palette.ok),
        FailureMode.UNANSWERED: ("–", palette.unanswered),
        FailureMode.WRONG: ("≠", palette.wrong),
    }[customer.harm]
    theorem = wrap(view.explanation.theorem, width - indent)
    story = wrap(customer.sentence, width - indent)
    evidence = wrap(customer.evidence, width - indent) if gap and customer.evidence else []

    def block(head: str, head_colour: str, lines: Sequence[str], *, bold: bool) -> Iterator[_SpanRow]:
        for row, line in enumerate(lines):
            yield Span(pad("" if row else head, indent), head_colour, bold=True), Span(line, palette.text, bold)

    return [
        *block(f" {mark}", colour, story, bold=False),
        *((Span(" " * indent + line, palette.muted),) for line in evidence),
        *[()] * gap,
        *block("CAP", palette.you, theorem, bold=True),
    ]


def _draw_chart(canvas: Canvas, rect: Rect, view: TradeOffView) -> None:
    runs = [(PLAYER_MARKER, view.yours), *((rival.offer.key, rival.point) for rival in view.rivals if rival.point)]
    points = [_chart_point(view, marker, point) for marker, point in runs]
    promised = view.promised_uptime_ppm, view.promised_correctness_ppm
    draw_promise_chart(canvas, rect, points, promised, stale_allowed=view.stale_allowed)


def _chart_point(view: TradeOffView, marker: str, point: TradeOffPoint) -> ChartPoint:
    is_yours = point.played is PlaySource.BY_YOU
    name = tr("tradeoff.you") if is_yours else point.name
    # Elsewhere the point's position already says that the run lost.
    in_region = point.uptime_ppm >= view.promised_uptime_ppm and point.correctness_ppm >= view.promised_correctness_ppm
    label = f"{name} ✕" if point.broken and in_region else name
    return ChartPoint(marker, label, point.uptime_ppm, point.correctness_ppm, highlighted=is_yours)


def _draw_table(canvas: Canvas, rect: Rect, view: TradeOffView) -> None:
    """Draw the table of runs: two rows each if they fit, else one row with the status instead of the percentages."""
    palette = canvas.palette
    heads = tr("tradeoff.uptime"), tr("tradeoff.correctness")
    widths = [max(6, text_width(head) + 1) for head in heads]
    entries = [(PLAYER_MARKER, view.yours.name, view.yours, ""), *map(_rival_entry, view.rivals)]
    rows = min(3, (rect.height - 1) // len(entries))
    if rows > 1:
        canvas.put_right(
            rect.right - 1,
            rect.y,
            *(Span(pad(head, size, str.rjust), palette.muted) for head, size in zip(heads, widths, strict=True)),
        )
    for index, (marker, name, point, status) in enumerate(entries[: rect.height - 1]):
        y = rect.y + 1 + index * max(1, rows)
        status = (
            status if point is None else _status_text(view, point, rect.width - 2 if rows > 1 else rect.width * 2 // 3)
        )
        colour = palette.ok if point is not None and point.outcome is RunOutcome.WON else palette.muted
        right: _SpanRow = (Span(status, colour),)
        if rows > 1:
            canvas.put(rect.x + 2, y + 1, status, colour)
            right = () if point is None else _percent_spans(canvas, view, point, widths)
        max_width = rect.width - spans_width(right) - 2
        label = _label_spans(canvas, point) if point else ()
        fits = label and text_width(name) + 3 + spans_width(label) <= max_width
        label = (Span(" (", palette.muted), *label, Span(")", palette.muted)) if fits else ()
        canvas.put_spans(
            rect.x, y, marker_span(canvas, marker), Span(f" {clip(name, max_width)}", palette.text, True), *label
        )
        canvas.put_right(rect.right - 1, y, *right)


def _label_spans(canvas: Canvas, point: TradeOffPoint) -> _SpanRow:
    spans = cap_label_spans(canvas, point.label)
    if point.changed_label is None:
        return spans
    return (*spans, Span("→", canvas.palette.muted), *cap_label_spans(canvas, point.changed_label))


def _rival_entry(rival: RivalOffer) -> tuple[str, str, TradeOffPoint | None, str]:
    status = tr("tradeoff.running" if rival.pending else "tradeoff.not-run")
    return rival.offer.key, rival.offer.name, rival.point, status


def _status_text(view: TradeOffView, point: TradeOffPoint, width: int) -> str:
    """Say who played and how it ended. Where room is short, the moves give way to the reason for a loss."""
    played = tr(f"tradeoff.played.{point.played.value}")
    outcome = tr(f"tradeoff.outcome.{point.outcome.value}")
    if reason := _loss_reason(view, point):
        outcome = punctuate("{} ({})", outcome, reason)
    count = tr("screens.moves", count=len(point.moves)) if point.moves else tr("screens.no-moves")
    kinds = join_names(list(dict.fromkeys(point.moves)), "")
    moves = tr("tradeoff.moves-of-kinds", moves=count, kinds=kinds) if kinds else count
    candidates = [punctuate("{}, {}", played, moves), punctuate("{}, {}", played, count), played]
    statuses = (
        tr("tradeoff.status", played=candidate, outcome=outcome)
        for candidate in ([played] if point.played is PlaySource.ALONE else candidates)
    )
    return first_that_fits(width, *statuses, outcome, tr(f"tradeoff.outcome.{point.outcome.value}"))


def _loss_reason(view: TradeOffView, point: TradeOffPoint) -> str:
    """Name the promise that a lost run broke. The mark is the one that the chart gives a broken contract."""
    if point.outcome is not RunOutcome.LOST:
        return ""
    if point.broken:
        return "✕ " + join_names([tr(f"briefing.never.{name}") for name in point.broken], "")
    is_down = point.uptime_ppm < view.promised_uptime_ppm
    if point.correctness_ppm < view.promised_correctness_ppm:
        return tr("tradeoff.reason-both" if is_down else "tradeoff.reason-correctness")
    return tr("tradeoff.reason-uptime") if is_down else ""


def _percent_spans(canvas: Canvas, view: TradeOffView, point: TradeOffPoint, widths: Sequence[int]) -> _SpanRow:
    palette = canvas.palette
    uptime_colour = palette.text if point.uptime_ppm >= view.promised_uptime_ppm else palette.unanswered
    correctness_colour = palette.text if point.correctness_ppm >= view.promised_correctness_ppm else palette.wrong
    return (
        Span(pad(format_percent(point.uptime_ppm), widths[0], str.rjust), uptime_colour, True),
        Span(pad(format_percent(point.correctness_ppm), widths[1], str.rjust), correctness_colour, True),
    )
