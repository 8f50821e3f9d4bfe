"""The playground's top bar. The strategy and the consistency model are named there, and a click changes them."""

from __future__ import annotations

from capgame.i18n import tr
from capgame.render.canvas import Canvas, Rect, Span, spans_width
from capgame.render.indicators import draw_budget_bar, format_percent, star_spans
from capgame.render.state import RenderState
from capgame.render.text import clip, first_that_fits, text_width
from capgame.values.units import format_clock
from capgame.views.shift.view import BudgetView, ShiftView
from capgame.views.wording.models import model_in_brief

STRATEGY_KEY, MODEL_KEY = "N", "M"
TITLE_WIDTH_MAX = 24


def draw_playground_title(canvas: Canvas, view: ShiftView, state: RenderState) -> None:
    """Draw the title, the strategy with its changed knobs, and the clock. The score is one of the details."""
    palette = canvas.palette
    canvas.fill(0, 0, canvas.width, 1, palette.panel)
    right = [
        Span("‖ " if state.paused else "▸ ", palette.you, bold=True, meta=("key", "space")),
        Span(format_clock(min(view.now, view.duration)), palette.text, bold=True),
        Span(f" / {format_clock(view.duration, tenths=False)}  ", palette.muted),
        Span(state.pause_reason or state.speed, palette.you, bold=True),
    ]
    if not state.scored:
        right.append(Span("  " + tr("servers.stalled-tag"), palette.muted))
    elif not view.is_simple:
        right += [Span(f"  {view.score} ", palette.text, bold=True), *star_spans(canvas, view.stars)]
    canvas.put_right(canvas.width - 2, 0, *right, bg=palette.panel)
    x = canvas.put(1, 0, clip(view.title, TITLE_WIDTH_MAX), palette.text, palette.panel, bold=True) + 2
    setting = " ".join((view.strategy, *(f"{knob.name}={knob.value}" for knob in view.changed_knobs)))
    target = ("key", state.key_labels.get(STRATEGY_KEY, STRATEGY_KEY))
    max_width = max(1, canvas.width - x - spans_width(right) - 5)
    canvas.put(x, 0, f"{clip(setting, max_width)} ▾", palette.you, palette.panel, bold=True, meta=target)


def draw_playground_budget(canvas: Canvas, area: Rect, budget: BudgetView, colour: str, model: str) -> None:
    """Draw a budget's share and bar, and below them its `model`, if it has one, and how much of it is used."""
    palette = canvas.palette
    broken = budget.usage.broken
    figure = budget.usage.harm or format_percent(budget.value_ppm)
    share = Span(f" {figure:<5} ", colour if budget.left_ppm < 0 else palette.text, bold=True)
    x = canvas.put_spans(area.x, area.y, Span(budget.name, palette.text, bold=True), share)
    left, at_risk = (0, 0) if broken else (budget.left_ppm, budget.at_risk_ppm)
    draw_budget_bar(canvas, x, area.y, area.right - x, left, colour, at_risk)
    x, y = area.x, area.y + 1
    if model:
        key = canvas.key_labels.get(MODEL_KEY, MODEL_KEY)
        max_width = area.width - text_width(key) - 5
        brief = model_in_brief(model)
        label = first_that_fits(
            max_width if area.height > 2 else 0, tr("playground.model-named", brief=brief, model=model)
        )
        chip = Span(f" {key} ", palette.background, True, palette.you, ("key", key))
        end = canvas.put_spans(
            x, y, chip, Span(f" {label or clip(brief, max_width)} ▾", palette.you, meta=("key", key))
        )
        x, y = (x, y + 1) if area.height > 2 else (end + 1, y)
    # Beside the model, the shortest wordings ("3 of 34 wrong") would be read as a share of all answers.
    text = first_that_fits(area.right - x, *budget.usage.texts[: 2 if model else None])
    canvas.put(x, y, text, colour if budget.spent or broken else palette.muted)
