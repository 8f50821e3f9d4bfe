"""The ending of an act: a row for each level with what the player chose, then what to play next."""

from __future__ import annotations

from capgame.i18n import tr
from capgame.render.briefing.chooser import cap_label_spans
from capgame.render.canvas import Canvas, Rect, Span, spans_width
from capgame.render.indicators import star_spans
from capgame.render.state import RenderState
from capgame.render.text import clip, pad, text_width, wrap
from capgame.views.ending import EndingView, LevelChoice

WIDTH_MAX = 116
OFFER_WIDTH_MAX = 16


def draw_ending(width: int, view: EndingView, state: RenderState) -> Canvas:
    """Draw the page at its full height, for a screen that scrolls."""
    inner = min(width - 2, WIDTH_MAX)
    summary, next_steps = wrap(view.summary, inner), wrap(view.next_steps, inner)
    canvas = state.canvas(width, len(summary) + len(view.choices) + len(next_steps) + 1)
    for y, line in enumerate(summary):
        canvas.put(1, y, line, canvas.palette.text, bold=True)
    widths = (
        min(inner // 3, max(text_width(choice.title) for choice in view.choices)) + 1,
        min(OFFER_WIDTH_MAX, max(text_width(choice.offer) for choice in view.choices)) + 1,
        max(spans_width(cap_label_spans(canvas, choice.label)) for choice in view.choices) + 1,
    )
    for y, choice in enumerate(view.choices, len(summary)):
        _draw_choice(canvas, Rect(1, y, inner, 1), choice, widths)
    for y, line in enumerate(next_steps, canvas.height - len(next_steps)):
        canvas.put(1, y, line, canvas.palette.you)
    return canvas


def _draw_choice(canvas: Canvas, rect: Rect, choice: LevelChoice, widths: tuple[int, int, int]) -> None:
    palette = canvas.palette
    title_width, offer_width, label_width = widths
    title = Span(pad(clip(choice.title, title_width - 1), title_width), palette.text)
    x = canvas.put_spans(rect.x, rect.y, Span(f"{choice.number:>2} ", palette.muted), title)
    if not choice.offer:
        canvas.put(x, rect.y, tr("ending.not-played"), palette.muted)
        return
    x = canvas.put_spans(x, rect.y, *star_spans(canvas, choice.stars), " ")
    canvas.put_spans(x, rect.y, *cap_label_spans(canvas, choice.label))
    offer = pad(clip(choice.offer, offer_width - 1), offer_width)
    x = canvas.put(x + label_width, rect.y, offer, palette.text, bold=True)
    canvas.put(x, rect.y, clip(choice.response, rect.right - x), palette.data)
