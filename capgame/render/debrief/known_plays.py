"""The parts of the trade-off page that show a night's frontier: its chart, its table of plays and its sentences."""

from __future__ import annotations

from string import ascii_lowercase

from capgame.i18n import join_names, tr
from capgame.render.briefing.chooser import cap_label_spans
from capgame.render.canvas import Canvas, ClickTarget, Rect, Span, spans_width
from capgame.render.charts.promise_chart import PLAYER_MARKER, ChartPoint, draw_promise_chart, marker_span
from capgame.render.indicators import format_percent, star_spans
from capgame.render.text import clip, first_that_fits, pad, text_width, wrap
from capgame.views.debrief.known_plays import KnownPlay, NightFrontier
from capgame.views.debrief.trade_off import TradeOffView

EARLIER_MARKER = "○"
MARKER_WIDTH = 2  # with the selection's pointer
PERCENT_WIDTH = 7
SCORE_WIDTH = 8  # with three stars
DESCRIPTION_ROWS = 2  # always kept free, so that selecting a play doesn't move the chart


def draw_frontier_chart(
    canvas: Canvas, rect: Rect, view: TradeOffView, frontier: NightFrontier, selected: int | None
) -> None:
    points = [
        ChartPoint(PLAYER_MARKER, tr("tradeoff.you"), *frontier.yours.position, highlighted=True),
        *(
            ChartPoint(marker, "", *play.position, highlighted=index == selected, click_target=_click_target(index))
            for index, (marker, play) in enumerate(zip(ascii_lowercase, frontier.shown, strict=False))
        ),
        *(ChartPoint(EARLIER_MARKER, "", *position, faint=True) for position in frontier.earlier),
    ]
    promised = view.promised_uptime_ppm, view.promised_correctness_ppm
    draw_promise_chart(canvas, rect, points, promised, stale_allowed=view.stale_allowed, frontier=frontier.line)


def frontier_table_width(frontier: NightFrontier) -> int:
    """Return the width at which the table shows every play's offer and verbs in full."""
    names = (text_width(play.choices.offer + _verbs_note(play)) for play in (frontier.yours, *frontier.shown))
    return MARKER_WIDTH + max(names) + 2 * (PERCENT_WIDTH + 1) + SCORE_WIDTH


def draw_frontier_table(canvas: Canvas, rect: Rect, frontier: NightFrontier, selected: int | None) -> None:
    """List the player's run and the known plays, and explain the chart's other marks below them if there is room."""
    palette = canvas.palette
    heads = (tr("balance.head-uptime"), tr("balance.head-correct"))
    columns = "".join(pad(head, PERCENT_WIDTH + 1, str.rjust) for head in heads) + " " * SCORE_WIDTH
    canvas.put_right(rect.right - 1, rect.y + 1, Span(columns, palette.muted))
    _draw_row(canvas, rect._replace(y=rect.y + 2, height=1), PLAYER_MARKER, frontier.yours, is_selected=False)
    rows = rect.height - 3
    plays = list(enumerate(zip(ascii_lowercase, frontier.shown, strict=False)))
    first = max(0, (selected or 0) + 1 - rows)
    y = rect.y + 3
    for index, (marker, play) in plays[first : first + rows]:
        row = rect._replace(y=y, height=1)
        _draw_row(canvas, row, marker, play, is_selected=index == selected)
        canvas.set_click_target(row, _click_target(index))
        y += 1
    legend = [
        *([tr("tradeoff.running")] if frontier.pending else []),
        *([tr("balance.legend-line")] if frontier.line else []),
        *([f"{EARLIER_MARKER} {tr('balance.legend-earlier')}"] if frontier.earlier else []),
    ]
    lines = [line for text in legend for line in wrap(text, rect.width)]
    y += y + len(lines) < rect.bottom
    for line_y, line in zip(range(y, rect.bottom), lines, strict=False):
        canvas.put(rect.x, line_y, line, palette.muted)


def frontier_notes(canvas: Canvas, frontier: NightFrontier, selected: int | None, width: int) -> list[tuple[Span, ...]]:
    """Return the sentence on which way the run was off, and below it the selected play."""
    palette = canvas.palette
    if frontier.pending:
        verdict: list[tuple[Span, ...]] = [(Span(line, palette.muted),) for line in wrap(tr("balance.working"), width)]
    else:
        verdict = [(Span(line, palette.text, True),) for line in wrap(frontier.verdict, width)]
    verdict += [()] * (2 - len(verdict))
    if selected is None:
        prompt = tr("balance.select-to-see" if frontier.reveals_settings else "balance.select-for-names")
        described: list[tuple[Span, ...]] = [(Span(first_that_fits(width, prompt), palette.muted),)]
    else:
        marker = marker_span(canvas, ascii_lowercase[selected], highlighted=True)
        lines = wrap(frontier.describe(frontier.shown[selected]), width - 2, DESCRIPTION_ROWS)
        described = [(Span(" ") if row else marker, Span(f" {line}", palette.text)) for row, line in enumerate(lines)]
    return [*verdict, *described, *[()] * (DESCRIPTION_ROWS - len(described))]


def _click_target(index: int) -> ClickTarget:
    return "play", str(index)


def _verbs_note(play: KnownPlay) -> str:
    return f"  {join_names(play.verbs, '')}" if play.verbs else ""


def _draw_row(canvas: Canvas, rect: Rect, marker: str, play: KnownPlay, *, is_selected: bool) -> None:
    palette = canvas.palette
    figures = "".join(pad(format_percent(ppm), PERCENT_WIDTH + 1, str.rjust) for ppm in play.position)
    right = (Span(figures, palette.text), Span(f"{play.score:>5}", palette.data), *star_spans(canvas, play.stars))
    room = rect.width - spans_width(right) - MARKER_WIDTH
    name = clip(play.choices.offer, room)
    label = cap_label_spans(canvas, play.point.label)
    if play.point.changed_label is not None:
        label += (Span("→", palette.muted), *cap_label_spans(canvas, play.point.changed_label))
    verbs = Span(_verbs_note(play), palette.muted)
    notes = ((Span(" "), *label, verbs), (verbs,) if play.verbs else (Span(" "), *label))
    label = next((spans for spans in notes if text_width(name) + spans_width(spans) <= room), ())
    pointer = "▸" if is_selected else " "  # the selection must be visible without colour
    left = (marker_span(canvas, marker, highlighted=is_selected), Span(pointer + name, palette.text, is_selected))
    canvas.put_spans(rect.x, rect.y, *left, *label)
    canvas.put_right(rect.right - 1, rect.y, *right)
