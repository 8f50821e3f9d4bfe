"""The playground's top bar. The strategy and the consistency model are named there, and a click changes them."""

from __future__ import annotations

from capgame.i18n import tr
from capgame.render.canvas import Canvas, Span, spans_width
from capgame.render.screen import WIDE_COLUMNS
from capgame.render.state import RenderState
from capgame.render.text import clip, text_width
from capgame.values.units import format_clock
from capgame.views.sequence.view import format_milliseconds
from capgame.views.shift.view import ShiftView
from capgame.views.wording.models import model_in_brief

STRATEGY_KEY, MODEL_KEY = "N", "M"
TITLE_WIDTH_MAX = 24


def draw_playground_title(canvas: Canvas, view: ShiftView, state: RenderState) -> None:
    """Draw the title, the strategy with its changed knobs, the readings of free play with customers, and the clock."""
    palette = canvas.palette
    canvas.fill(0, 0, canvas.width, 1, palette.panel)
    right = _clock_spans(canvas, view, state)
    if not (view.is_experiment or view.has_budgets):
        right = [*_reading_spans(canvas, view), *right]
    canvas.put_right(canvas.width - 2, 0, *right, bg=palette.panel)
    setting = " ".join((view.strategy, *(f"{knob.name}={knob.value}" for knob in view.changed_knobs)))
    title = clip(view.title, TITLE_WIDTH_MAX)
    has_room = text_width(title + setting) + spans_width(right) + 8 <= canvas.width  # the knobs decide what happens
    x = canvas.put(1, 0, f"{title}  " if has_room else "", palette.text, palette.panel, bold=True)
    target = ("key", state.key_labels.get(STRATEGY_KEY, STRATEGY_KEY))
    max_width = max(1, canvas.width - x - spans_width(right) - 5)
    canvas.put(x, 0, f"{clip(setting, max_width)} ▾", palette.you, palette.panel, bold=True, meta=target)


def draw_model(canvas: Canvas, x: int, y: int, view: ShiftView) -> None:
    """Draw the consistency model that counts the harm, from `x` or as far to the left as it needs."""
    palette, key = canvas.palette, canvas.key_labels.get(MODEL_KEY, MODEL_KEY)
    brief = model_in_brief(view.model)
    label = tr("playground.model-named", brief=brief, model=view.model) if canvas.width >= WIDE_COLUMNS else brief
    spans = [
        Span(f" {key} ", palette.background, True, palette.you, ("key", key)),
        Span(f" {label} ▾  ", palette.you, meta=("key", key)),
    ]
    canvas.put_spans(max(1, min(x, canvas.width - 1 - spans_width(spans))), y, *spans)


def _clock_spans(canvas: Canvas, view: ShiftView, state: RenderState) -> list[Span]:
    """Return the time and the speed. Only a level has an end to show, and its score is one of the details."""
    palette = canvas.palette
    now = min(view.now, view.duration)
    spans = [Span("‖ " if state.paused else "▸ ", palette.you, bold=True, meta=("key", "space"))]
    if view.is_experiment:  # messages take milliseconds
        speed = "" if state.speed == RenderState().speed else f"  {state.speed}"
        spans.append(Span(f"{format_milliseconds(now)} s{speed}", palette.muted))
        if state.playhead is not None:
            spans.append(Span(f"  {state.pause_reason}", palette.you, bold=True))
        return spans
    spans.append(Span(format_clock(now), palette.text, bold=True))
    if view.has_budgets:
        spans.append(Span(f" / {format_clock(view.duration, tenths=False)}", palette.muted))
    spans.append(Span(f"  {state.pause_reason or state.speed}", palette.you, bold=True))
    if not state.scored:
        spans.append(Span("  " + tr("servers.stalled-tag"), palette.muted))
    elif view.has_budgets and not view.is_simple:
        spans.append(Span(f"  {view.score}", palette.text, bold=True))
    return spans


def _reading_spans(canvas: Canvas, view: ShiftView) -> list[Span]:
    """Return how many requests have failed and how many answers were wrong. A click on those changes the model."""
    palette = canvas.palette
    totals = view.readings
    failed = totals.late + totals.refused
    if canvas.width >= WIDE_COLUMNS:
        failed_text = tr("playground.failed-of", failed=failed, count=totals.offered)
        wrong_text = tr("playground.wrong-answers", count=totals.wrong)
    else:
        failed_text = tr("playground.failed-brief", count=failed)
        wrong_text = tr("playground.wrong-brief", count=totals.wrong)
    model_target = ("key", canvas.key_labels.get(MODEL_KEY, MODEL_KEY))
    return [
        Span(f"{failed_text}   ", palette.unanswered if failed else palette.text, bold=True),
        Span(f"{wrong_text}   ", palette.wrong if totals.wrong else palette.text, bold=True, meta=model_target),
    ]
