"""The top bar during a night of week mode."""

from __future__ import annotations

from dataclasses import replace
from typing import NamedTuple

from capgame.i18n import punctuate, tr
from capgame.render.canvas import Canvas, Span, spans_width
from capgame.render.shift.meters import METER_ROWS
from capgame.render.shift.top_bar import draw_top_bar, top_bar_height
from capgame.render.state import RenderState
from capgame.render.text import clip, text_width
from capgame.views.shift.view import ShiftView
from capgame.week.debts import Debt

MAX_PAGE_WIDTH = 110  # that of the week's other pages

_SCORE_WIDTH = 18  # cells that the normal top bar uses for the score
_NARROW_PAUSE_REASON_WIDTH = 5  # cells for the pause reason on a narrow screen


class NightStatus(NamedTuple):
    """The state of the week that the top bar needs in addition to the `ShiftView`."""

    debts: tuple[tuple[Debt, bool], ...]  # with whether each is due tonight
    weather: str  # tonight's conditions, as one line of text
    can_act: bool  # false until the first page


def draw_night_top_bar(canvas: Canvas, view: ShiftView, state: RenderState, night: NightStatus) -> None:
    """Draw the week's budgets without a shift's score, then the products and debts."""
    palette = canvas.palette
    y = top_bar_height(view) - 1
    budgets = state.canvas(canvas.width, y)
    wide = canvas.width >= MAX_PAGE_WIDTH
    if not wide and text_width(state.pause_reason) > _NARROW_PAUSE_REASON_WIDTH:
        state = replace(state, pause_reason="", speed="")  # the headline has the reason
    draw_top_bar(budgets, replace(view, products=()), state)
    canvas.paste(0, 0, budgets)
    canvas.fill(canvas.width - _SCORE_WIDTH, 0, _SCORE_WIDTH, 1, palette.panel)
    canvas.put(1, METER_ROWS, tr("week.top.budget"), palette.text)  # beside the bars
    x = _draw_product_tabs(canvas, y, view, state)
    _draw_debts_and_weather(canvas, x, y, night)


def _draw_product_tabs(canvas: Canvas, y: int, view: ShiftView, state: RenderState) -> int:
    """Draw each product's key and name, with `!` if it is hidden and in trouble. Return the column after them."""
    palette = canvas.palette
    x = 1
    for index, product in enumerate(view.products, 1):
        meta = ("product", product.name)
        if state.targets:
            colour = palette.muted
        elif product.shown:
            colour = palette.text
        else:
            colour = palette.you
        name = f" [{product.name}]" if product.shown and not canvas.mode.coloured else f" {product.name}"
        x = canvas.put_spans(
            x, y, Span(f" {index} ", palette.background, True, colour, meta),
            Span(name, palette.text if product.shown else palette.muted, product.shown, meta=meta),
            Span(" !  " if product.hurt and not product.shown else "    ", palette.fault, True),
        )  # fmt: skip
    return x


def _draw_debts_and_weather(canvas: Canvas, x: int, y: int, night: NightStatus) -> None:
    """Draw the night's conditions at the right, and from `x` the fullest wording of the debts that fits."""
    palette = canvas.palette
    weather = Span(night.weather, palette.unanswered)
    max_width = canvas.width - x - spans_width([weather]) - 4
    label = f"{tr('week.top.debts')} "
    candidates = _debt_wordings(night)
    text = next((candidate for candidate in candidates if text_width(label + candidate) <= max_width), candidates[-1])
    if text:
        canvas.put_spans(
            x,
            y,
            Span(label, palette.fault, True),
            Span(clip(text, max(1, max_width - text_width(label))), palette.text),
        )
    canvas.put_right(canvas.width - 2, y, weather)


def debt_text(debt: Debt, *, due: bool) -> str:
    return tr("week.due", debt=debt.description) if due else debt.description


def _debt_wordings(night: NightStatus) -> tuple[str, ...]:
    """Return the ways to list the night's debts, longest first. While moves are refused, none names a move."""
    if not night.debts:
        return ("",)
    debts = sorted(night.debts, key=lambda entry: not entry[1])
    most_urgent, is_due = debts[0]
    fixes = ", ".join(tr("week.top.due", fix=debt.fix) if due else debt.fix for debt, due in debts)
    if not night.can_act:
        all_debts = tr("words.semicolon").join(debt_text(debt, due=due) for debt, due in debts)
        return all_debts, debt_text(most_urgent, due=is_due), most_urgent.description, most_urgent.node
    described = (punctuate("{} ({})", debt_text(debt, due=due), debt.fix) for debt, due in debts)
    return tr("words.semicolon").join(described), fixes, most_urgent.fix
