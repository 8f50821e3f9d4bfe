"""THE TRADE-OFF: correctness against uptime for every run of the night, one customer, and the theorem.

The promises are at the same place in every level, so each axis has two scales: one from the worst run up to the
promise, and one from there to 100%. On a single scale a promise of 99% would leave no region to see.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace

from capgame.game.scoring.budgets import RunOutcome
from capgame.i18n import join_names, join_sentences, punctuate, tr
from capgame.render.briefing.chooser import cap_label_spans
from capgame.render.canvas import Canvas, Rect, Span, spans_width
from capgame.render.indicators import format_percent
from capgame.render.palette import blend
from capgame.render.postmortem.choices import ChoiceKeys, draw_choices
from capgame.render.postmortem.header import draw_postmortem_title, outcome_colour
from capgame.render.postmortem.takeaway import draw_takeaway, insight_height
from capgame.render.screen import TALL_ROWS, WIDE_COLUMNS, draw_too_small_notice, is_too_small
from capgame.render.state import RenderState
from capgame.render.text import clip, first_that_fits, pad, text_width, wrap, wrap_whole_sentences
from capgame.strategies.knob import FailureMode
from capgame.values.units import WHOLE_PPM, format_share
from capgame.views.postmortem.trade_off import PlaySource, RivalOffer, TradeOffPoint, TradeOffView
from capgame.views.postmortem.view import PostmortemView

PLAYER_MARKER = "◉"
CHART_ROWS_MIN = 8
CHART_ROWS_MAX = 19
TICK_WIDTH = 6
TEXT_WIDTH_MAX = 116
STEP_PPM = 100_000  # an axis starts at a multiple of this

_SpanRow = tuple[Span, ...]


@dataclass(frozen=True, slots=True)
class PromiseAxis:
    """A chart axis with one scale below the promise and another above it.

    Cells count from the low end; the promise is kept from cell `boundary` on.
    """

    low_ppm: int
    promised_ppm: int
    cells: int

    @classmethod
    def covering(cls, values: Sequence[int], promised_ppm: int, cells: int) -> PromiseAxis:
        low = min(*values, promised_ppm - STEP_PPM // 2)
        return cls(max(0, low // STEP_PPM * STEP_PPM), promised_ppm, cells)

    @property
    def boundary(self) -> int:
        return self.cells * 11 // 20

    def cell(self, ppm: int) -> int:
        if ppm < self.promised_ppm:
            return (ppm - self.low_ppm) * self.boundary // (self.promised_ppm - self.low_ppm)
        if ppm >= WHOLE_PPM:
            return self.cells - 1
        above = (ppm - self.promised_ppm) * (self.cells - 1 - self.boundary)
        return self.boundary + above // (WHOLE_PPM - self.promised_ppm)


def draw_trade_off(
    size: tuple[int, int], report: PostmortemView, view: TradeOffView, state: RenderState, *, choices: ChoiceKeys = ()
) -> Canvas:
    """Draw the page. `choices` are the keys for what to do next."""
    canvas = state.canvas(*size)
    if is_too_small(*size):
        draw_too_small_notice(canvas)
        return canvas
    draw_postmortem_title(canvas, report)
    gap = int(canvas.width >= WIDE_COLUMNS and canvas.height >= TALL_ROWS)
    x, width = 1 + gap, canvas.width - 2 - 2 * gap
    bottom = draw_choices(canvas, report, state, choices, named=True) - gap
    y = _draw_verdict(canvas, Rect(x, 1 + gap, width, 2), report, view)
    y = _draw_product_outcomes(canvas, Rect(x, y, width, 2), view) + gap
    notes = _note_lines(canvas, view, min(width, TEXT_WIDTH_MAX), gap)
    spare = bottom - y - len(notes) - gap
    report = _fit_lesson(report, view, width, spare - gap)
    lesson = insight_height(report, width) + gap if report.lesson.aha else 0
    spacing = gap or int(spare - lesson >= CHART_ROWS_MIN + 4)
    rows = min(CHART_ROWS_MAX, spare - lesson - 2 * (spacing - gap))
    chart_width = width * (10 + gap) // 20 - 2
    _draw_chart(canvas, Rect(x, y, chart_width, rows), view)
    _draw_table(canvas, Rect(x + chart_width + 2 + gap, y, width - chart_width - 2 - gap, rows), view)
    for row, spans in enumerate(notes, y + rows + spacing):
        canvas.put_spans(x, row, *spans)
    if lesson:
        draw_takeaway(canvas, Rect(x, y + rows + 2 * spacing + len(notes), width, lesson - gap), report)
    return canvas


def _fit_lesson(report: PostmortemView, view: TradeOffView, width: int, rows: int) -> PostmortemView:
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


def _draw_verdict(canvas: Canvas, rect: Rect, report: PostmortemView, view: TradeOffView) -> int:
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


def _promises_text(report: PostmortemView, view: TradeOffView) -> str:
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


def _marked_runs(view: TradeOffView) -> list[tuple[str, TradeOffPoint]]:
    """Return each finished run with its marker, the player's first."""
    return [(PLAYER_MARKER, view.yours), *((rival.offer.key, rival.point) for rival in view.rivals if rival.point)]


def _marker_span(canvas: Canvas, marker: str) -> Span:
    palette = canvas.palette
    return (
        Span(marker, palette.you, True)
        if marker == PLAYER_MARKER
        else Span(marker, palette.background, True, palette.text)
    )


def _draw_chart(canvas: Canvas, rect: Rect, view: TradeOffView) -> None:
    palette = canvas.palette
    runs = _marked_runs(view)
    plot = Rect(rect.x + TICK_WIDTH + 1, rect.y + 1, rect.width - TICK_WIDTH - 1, rect.height - 3)
    x_axis = PromiseAxis.covering([point.uptime_ppm for _, point in runs], view.promised_uptime_ppm, plot.width)
    y_axis = PromiseAxis.covering(
        [point.correctness_ppm for _, point in runs], view.promised_correctness_ppm, plot.height
    )
    region = Rect(plot.x + x_axis.boundary, plot.y, plot.width - x_axis.boundary, plot.height - y_axis.boundary)
    if canvas.mode.coloured:
        canvas.fill(*plot, palette.area)
        canvas.fill(*region, blend(palette.background, palette.ok, 0.25))
    else:
        canvas.fill(*region, palette.background, "·")
    _draw_axes(canvas, plot, x_axis, y_axis)
    if view.stale_allowed:
        x = plot.x + text_width(tr("tradeoff.correctness")) + 2
        canvas.put(x, rect.y, first_that_fits(rect.right + 8 - x, tr("tradeoff.stale-allowed")), palette.muted)
    taken: set[tuple[int, int]] = set()  # never iterated, so the order does not matter
    placed = []
    for marker, point in runs:
        x, y = plot.x + x_axis.cell(point.uptime_ppm), plot.bottom - 1 - y_axis.cell(point.correctness_ppm)
        # Overlapping runs move sideways, one cell apart if possible, without crossing the promise.
        side = range(region.x, region.right) if x >= region.x else range(plot.x, region.x)
        free = [column for column in side if (column, y) not in taken]
        isolated = [column for column in free if taken.isdisjoint({(column - 1, y), (column + 1, y)})]
        x = min(isolated or free, key=lambda column: abs(column - x), default=x)
        taken.add((x, y))
        canvas.put_spans(x, y, _marker_span(canvas, marker))
        placed.append((x, y, point))
    for x, y, point in placed:
        name = tr("tradeoff.you") if point.played is PlaySource.BY_YOU else point.name
        name = f"{name} ✕" if point.broken else name
        positions = (x + 2, y), (x - 1 - text_width(name), y), (x + 1 - text_width(name), y + 1), (x, y - 1)
        _draw_label_if_free(
            canvas,
            plot,
            taken,
            positions,
            Span(name, palette.you if point.played is PlaySource.BY_YOU else palette.text),
        )
    word = tr("tradeoff.promised")
    left = region.x + (region.width - text_width(word)) // 2
    rows = sorted(range(region.y, region.bottom), key=lambda row: abs(2 * row + 1 - region.y - region.bottom))
    _draw_label_if_free(canvas, region, taken, [(left, row) for row in rows], Span(word, palette.ok))


def _draw_axes(canvas: Canvas, plot: Rect, x_axis: PromiseAxis, y_axis: PromiseAxis) -> None:
    palette = canvas.palette
    canvas.put(plot.x - 1, plot.y - 1, f"↑ {tr('tradeoff.correctness')}", palette.wrong, bold=True)
    for y in range(plot.y, plot.bottom):
        canvas.put(plot.x - 1, y, "│", palette.dim)
    canvas.put(plot.x - 1, plot.bottom, "└" + "─" * plot.width, palette.dim)
    for ppm, cell in ((y_axis.low_ppm, 0), (WHOLE_PPM, y_axis.cells - 1), (y_axis.promised_ppm, y_axis.boundary)):
        colour = palette.ok if cell == y_axis.boundary else palette.muted
        canvas.put_right(plot.x - 1, plot.bottom - 1 - cell, Span(format_share(ppm), colour), Span("┤", palette.dim))
    y = plot.bottom + 1
    canvas.put(plot.x + x_axis.boundary, plot.bottom, "┬", palette.dim)
    canvas.put(plot.x, y, format_share(x_axis.low_ppm), palette.muted)
    canvas.put(plot.x + x_axis.boundary - 1, y, format_share(x_axis.promised_ppm), palette.ok)
    canvas.put_right(plot.right - 1, y, Span(format_share(WHOLE_PPM), palette.muted))
    canvas.put_right(plot.right - 1, plot.bottom, Span(f" {tr('tradeoff.uptime')} →", palette.unanswered, True))


def _draw_label_if_free(
    canvas: Canvas, area: Rect, taken: set[tuple[int, int]], positions: Sequence[tuple[int, int]], label: Span
) -> None:
    """Draw a label at the first position that is inside `area` and touches nothing, if there is one."""
    for x, y in positions:
        cells = [(column, y) for column in range(x - 1, x + text_width(label.text) + 1)]
        inside = area.x <= x and x + text_width(label.text) <= area.right and area.y <= y < area.bottom
        if inside and not any(cell in taken for cell in cells):
            canvas.put_spans(x, y, label)
            taken.update(cells[1:-1])
            return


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
        status = status if point is None else _status_text(point, rect.width - 2 if rows > 1 else rect.width * 2 // 3)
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
            rect.x, y, _marker_span(canvas, marker), Span(f" {clip(name, max_width)}", palette.text, True), *label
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


def _status_text(point: TradeOffPoint, width: int) -> str:
    played = tr(f"tradeoff.played.{point.played.value}")
    outcome = tr(f"tradeoff.outcome.{point.outcome.value}")
    count = tr("screens.moves", count=len(point.moves)) if point.moves else tr("screens.no-moves")
    kinds = join_names(list(dict.fromkeys(point.moves)), "")
    moves = tr("tradeoff.moves-of-kinds", moves=count, kinds=kinds) if kinds else count
    candidates = [punctuate("{}, {}", played, moves), punctuate("{}, {}", played, count), moves, count]
    broken = join_names([tr(f"briefing.never.{name}") for name in point.broken], "")
    statuses = (
        tr("tradeoff.status", played=candidate, outcome=outcome) + mark
        for candidate in ([played] if point.played is PlaySource.ALONE else candidates)
        for mark in ((f" ✕ {broken}", " ✕") if broken else ("",))
    )
    return first_that_fits(width, *statuses, played)


def _percent_spans(canvas: Canvas, view: TradeOffView, point: TradeOffPoint, widths: Sequence[int]) -> _SpanRow:
    palette = canvas.palette
    uptime_colour = palette.text if point.uptime_ppm >= view.promised_uptime_ppm else palette.unanswered
    correctness_colour = palette.text if point.correctness_ppm >= view.promised_correctness_ppm else palette.wrong
    return (
        Span(pad(format_percent(point.uptime_ppm), widths[0], str.rjust), uptime_colour, True),
        Span(pad(format_percent(point.correctness_ppm), widths[1], str.rjust), correctness_colour, True),
    )
