"""The ending of an act: each level with what the player chose and what it teaches, then what to play next."""

from __future__ import annotations

from capgame.i18n import tr
from capgame.render.canvas import Canvas, Span, spans_width
from capgame.render.indicators import cap_label_spans, star_spans
from capgame.render.state import RenderState
from capgame.render.text import clip, pad, text_width, wrap
from capgame.views.ending import EndingView, LevelChoice

WIDTH_MAX = 116
OFFER_WIDTH_MAX = 16
TAKEAWAY_INDENT = 3

_SpanRow = tuple[Span, ...]


def draw_ending(width: int, view: EndingView, state: RenderState) -> Canvas:
    """Draw the page at its full height, for a screen that scrolls."""
    inner = min(width - 2, WIDTH_MAX)
    style = state.canvas(width, 1)
    widths = (
        min(inner // 3, max(text_width(choice.title) for choice in view.choices)) + 1,
        min(OFFER_WIDTH_MAX, max(text_width(choice.offer) for choice in view.choices)) + 1,
        max(spans_width(cap_label_spans(style, choice.label)) for choice in view.choices) + 1,
    )
    rows: list[_SpanRow] = [
        *((Span(line, style.palette.text, bold=True),) for line in wrap(view.summary, inner)),
        *(row for choice in view.choices for row in _choice_rows(style, choice, inner, widths)),
        (),
        *((Span(line, style.palette.you),) for line in wrap(view.next_steps, inner)),
    ]
    canvas = state.canvas(width, len(rows))
    for y, spans in enumerate(rows):
        canvas.put_spans(1, y, *spans)
    return canvas


def _choice_rows(canvas: Canvas, choice: LevelChoice, width: int, widths: tuple[int, int, int]) -> list[_SpanRow]:
    palette = canvas.palette
    title_width, offer_width, label_width = widths
    title = Span(pad(clip(choice.title, title_width - 1), title_width), palette.text)
    row: _SpanRow = (Span(f"{choice.number:>2} ", palette.muted), title)
    if not choice.offer:
        return [(*row, Span(tr("ending.not-played"), palette.muted))]
    label = cap_label_spans(canvas, choice.label)
    offer = Span(pad(clip(choice.offer, offer_width - 1), offer_width), palette.text, bold=True)
    stars = star_spans(canvas, choice.stars, hollow=choice.hollow_stars)
    row += (*stars, Span(" "), *label, Span(" " * (label_width - spans_width(label))), offer)
    lines = wrap(choice.takeaway, width - TAKEAWAY_INDENT)
    return [row, *((Span(" " * TAKEAWAY_INDENT + line, palette.data),) for line in lines)]
