"""The move bar: the remaining attention, and each move's key, name, cost and meaning."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, replace
from functools import lru_cache
from itertools import accumulate
from math import ceil
from typing import NamedTuple

from capgame.i18n import punctuate, tr
from capgame.levels.sections.display import ScreenDetail
from capgame.render.canvas import Canvas, Span, spans_width
from capgame.render.palette import DARK_PALETTE, Palette
from capgame.render.state import RenderState
from capgame.render.text import pad, text_width
from capgame.values.units import SECOND_US
from capgame.views.shift.view import ShiftView, VerbView


@dataclass(frozen=True, slots=True)
class _Button:
    """A move in the bar. One that can be undone now has both names, because they share its key."""

    verb: VerbView
    name: str
    product: str  # the only one of several that has this move, if any
    meaning: str
    cost: int
    is_usable: bool
    is_new: bool


class _Style(NamedTuple):
    is_stacked: bool  # each meaning is under its move, instead of beside it
    names_attention: bool
    gap: int
    names_product: bool = True  # if not, only the move's prompt does
    is_aligned: bool = False  # in columns


_STYLES = (
    _Style(is_stacked=False, names_attention=True, gap=3),
    _Style(is_stacked=False, names_attention=False, gap=2),
    _Style(is_stacked=True, names_attention=True, gap=3),
    _Style(is_stacked=True, names_attention=True, gap=1),
    _Style(is_stacked=True, names_attention=False, gap=1),
    _Style(is_stacked=True, names_attention=False, gap=1, names_product=False),
)
_WRAPPED_STYLES = (
    _Style(is_stacked=False, names_attention=False, gap=2, is_aligned=True),
    _Style(is_stacked=False, names_attention=False, gap=2, is_aligned=True, names_product=False),
    _Style(is_stacked=False, names_attention=False, gap=1, is_aligned=True, names_product=False),
    _Style(is_stacked=False, names_attention=False, gap=1),
    _Style(is_stacked=False, names_attention=False, gap=1, names_product=False),
)


class _Layout(NamedTuple):
    style: _Style
    positions: tuple[tuple[int, int], ...]  # the column and row of each button
    rows: int


def draw_move_bar(canvas: Canvas, view: ShiftView, state: RenderState) -> None:
    """Draw the attention and the moves. If the command line has taken the last row, the meanings give way."""
    palette = canvas.palette
    canvas.fill(0, 0, canvas.width, canvas.height, palette.surface)
    buttons = _buttons(view)
    layout = _choose_layout(view, buttons, canvas.width)
    if layout.rows > canvas.height and not layout.style.is_stacked:
        buttons = [replace(button, meaning="") for button in buttons]
        layout = _wrap(view, buttons, canvas.width)
    for y, spans in enumerate(_attention_rows(palette, view, layout.style)[: canvas.height]):
        canvas.put_spans(1, y, *spans, bg=palette.surface)
    if view.attention.most and not view.verbs:
        canvas.put_right(canvas.width - 2, 0, Span(tr("screens.no-verbs"), palette.muted), bg=palette.surface)
    for button, (x, top) in zip(buttons, layout.positions, strict=True):
        key = state.key_labels.get(button.verb.key, button.verb.key)
        for y, spans in enumerate(_button_rows(palette, button, key, layout.style), top):
            if y < canvas.height:
                canvas.put_spans(x, y, *spans)


def move_bar_height(view: ShiftView, width: int) -> int:
    """Return the rows that the bar needs; 0 without moves."""
    if view.is_playground:  # its moves are in a menu
        return 0
    if not view.verbs and (view.is_simple or not view.attention.most):
        return 0
    return _choose_layout(view, _buttons(view), width).rows


def _buttons(view: ShiftView) -> list[_Button]:
    """Return a button for each verb. One that undoes another shares that verb's button."""
    undoing = {verb.key: verb for verb in view.verbs if verb.undoes}
    shows_cost = view.shows(ScreenDetail.ATTENTION)
    buttons = []
    for verb in view.verbs:
        if verb.undoes:
            continue
        button = _Button(
            verb=verb,
            name=verb.verb,
            product=verb.of,
            meaning=verb.brief,
            cost=verb.cost if shows_cost else 0,
            is_usable=verb.affordable and not (verb.closed or verb.futile),
            is_new=verb.new and not view.is_simple,
        )
        undo = undoing.get(verb.key)
        if undo and not verb.affordable:
            button = replace(button, name=undo.verb, meaning=undo.brief, cost=0, is_usable=True)
        elif undo:
            meaning = tr(f"display.move-{verb.verb}-or-undo")
            button = replace(button, name=f"{button.name}/{undo.verb}", meaning=meaning, is_usable=True)
        buttons.append(button)
    return buttons


def _choose_layout(view: ShiftView, buttons: Sequence[_Button], width: int) -> _Layout:
    """Return the first layout that has all moves in one row, or else wrap them."""
    for style in _STYLES:
        layout = _place(view, buttons, width, style)
        if not any(y for _, y in layout.positions):
            return layout
    return _wrap(view, buttons, width)


def _wrap(view: ShiftView, buttons: Sequence[_Button], width: int) -> _Layout:
    """Return the first of the wrapped layouts with the fewest rows."""
    layouts = [_place(view, buttons, width, style) for style in _WRAPPED_STYLES]
    return min(layouts, key=lambda layout: layout.rows)


def _place(view: ShiftView, buttons: Sequence[_Button], width: int, style: _Style) -> _Layout:
    """Position the buttons from left to right after the attention points, wrapping at `width`."""
    left = 1 + max(map(spans_width, _attention_rows(DARK_PALETTE, view, style))) + style.gap
    widths = [_button_width(button, style) for button in buttons]
    arrange = _arrange_in_columns if style.is_aligned else _arrange_as_text
    positions = arrange(widths, left, width, style.gap)
    last_row = max((y for _, y in positions), default=0)
    return _Layout(style, tuple(positions), last_row + 1 + style.is_stacked)


def _arrange_as_text(widths: Sequence[int], left: int, right: int, gap: int) -> list[tuple[int, int]]:
    """Return positions that fill each row. Only the first row is indented to `left`."""
    x = left
    y = 0
    positions = []
    for width in widths:
        if x + width > right:
            x = 1
            y += 1
        positions.append((x, y))
        x += width + gap
    return positions


def _arrange_in_columns(widths: Sequence[int], left: int, right: int, gap: int) -> list[tuple[int, int]]:
    """Return positions in as many columns as fit between `left` and `right`, and at least one."""
    starts = [left]
    for count in range(2, len(widths) + 1):
        column_widths = [max(widths[column::count]) + gap for column in range(count)]
        *edges, end = accumulate(column_widths, initial=left)
        if end - gap <= right:
            starts = edges
    return [(starts[index % len(starts)], index // len(starts)) for index in range(len(widths))]


@lru_cache(maxsize=256)  # every frame lays the bar out
def _button_width(button: _Button, style: _Style) -> int:
    return max(map(spans_width, _button_rows(DARK_PALETTE, button, button.verb.key, style)))


def _attention_rows(palette: Palette, view: ShiftView, style: _Style) -> list[list[Span]]:
    """Return the rows at the left of the move bar: the player's attention points and next refill, or only a title."""
    attention = view.attention
    if not attention.most:  # the player can only watch this level
        return [[]]
    if not view.shows(ScreenDetail.ATTENTION):
        return [[Span(tr("display.moves"), palette.you, bold=True)]]
    name = Span(tr("screens.attention-head"), palette.you, bold=True)
    points = [
        Span("◆" * attention.have, palette.you, bold=True),
        Span("◇" * (attention.most - attention.have), palette.dim),
    ]
    refill = _refill_text(view)
    if style.is_stacked:
        shows_name = style.names_attention and not refill.strip()
        return [points, [name if shows_name else Span(refill, palette.muted)]]
    spans = [name, Span(" "), *points] if style.names_attention else points
    if refill:
        spans.append(Span(f" {refill}", palette.muted))
    return [spans]


def _refill_text(view: ShiftView) -> str:
    """Return when the next point comes. Where points return often, blanks keep its place, so that no move shifts."""
    wait_us = view.attention.refill_in_us
    width = text_width(tr("screens.refill-in", seconds=10))
    if wait_us is not None and view.now + wait_us <= view.duration:
        return pad(tr("screens.refill-in", seconds=ceil(wait_us / SECOND_US)), width)
    return "" if view.is_simple else " " * width


def _button_rows(palette: Palette, button: _Button, key: str, style: _Style) -> list[list[Span]]:
    """Return a button's key, name, price and meaning: in one row, or with the meaning below in a stacked style."""
    meta = ("verb", button.verb.verb)

    def span(text: str, colour: str) -> Span:
        return Span(text, colour, False, palette.surface, meta)

    space = " " if style.gap > 1 else ""
    name = button.name
    if button.product and style.names_product:
        name = punctuate("{} ({})", name, button.product)
    name = f"{space}{name}{space if button.cost else ''}"
    price = "◆" * button.cost
    if button.is_usable:
        chip = Span(f" {key} ", palette.background, True, palette.you, meta)
        spans = [chip, span(name, palette.text), span(price, palette.you)]
    else:
        chip = Span(f" {key} ", palette.muted, False, palette.panel, meta)
        spans = [chip, span(name, palette.muted), span(price, palette.dim)]
    if button.is_new and style.gap > 1:
        spans.append(span(f" {tr('screens.new')}", palette.ok))
    meaning = span(button.meaning and f" {button.meaning}", palette.muted)
    return [spans, [meaning]] if style.is_stacked else [[*spans, meaning]]


def action_spans(palette: Palette, key: str, label: str) -> tuple[Span, Span]:
    target = ("key", key.partition("–")[0])  # a click on a range of keys presses the first
    return Span(f" {key} ", palette.background, True, palette.you, target), Span(f" {label} ", meta=target)
