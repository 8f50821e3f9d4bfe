"""The command line: the move entered so far, its completion, and its cost."""

from __future__ import annotations

from capgame.i18n import join_names, tr
from capgame.render.canvas import Canvas, Span, spans_width
from capgame.render.copies.drawing import legend_spans
from capgame.render.footer import key_hint_spans
from capgame.render.map.walls import CROSSABLE_WALL
from capgame.render.shift.move_bar import action_spans
from capgame.render.state import RenderState
from capgame.render.text import clip, last_cells, text_width
from capgame.views.shift.view import ShiftView


def draw_command_line(canvas: Canvas, view: ShiftView, state: RenderState) -> None:
    """Draw one row, such as `: route eu n1        costs ◆   takes 0.5 s`."""
    palette = canvas.palette
    line = state.command
    # A short note leaves room for the button of the next step.
    has_button = view.requests and view.requests.next_step and 2 * text_width(line.note) < canvas.width
    is_idle = not (line.text or line.completion or line.open) and (has_button or not line.note)
    if is_idle and (view.is_simple or not view.verbs or view.now):
        _draw_legend(canvas, view, state)
        return
    max_width = max(0, canvas.width - 4)
    text = line.text if text_width(line.text) < max_width else "…" + last_cells(line.text, max_width - 1)
    prompt = ":" if line.text or line.completion or line.open or (view.verbs and not view.is_simple) else " "
    end = canvas.put_spans(1, 0, Span(prompt, palette.you, bold=True), " ", Span(text, palette.text, bold=True))
    if line.open:
        canvas.put(end, 0, line.completion[:1] or " ", palette.background, palette.you)
    cursor_width = 1 if line.open else 0
    end = canvas.put(end + cursor_width, 0, line.completion[cursor_width:], palette.muted)
    if not line.text and not line.completion and not line.open and not line.note:
        end = canvas.put(3, 0, clip(tr("screens.invitation"), max_width), palette.muted)
    if line.note and end + 2 < canvas.width - 1:
        max_width = canvas.width - end - 3
        note = clip(line.short_note if line.short_note and text_width(line.note) > max_width else line.note, max_width)
        x = canvas.put_right(canvas.width - 2, 0, Span(note, palette.unanswered if line.refused else palette.muted))
        if not (line.text or line.completion or line.open):
            canvas.put_spans(1, 0, *_keys_and_legend(canvas, view, x - 4, state))


def _draw_legend(canvas: Canvas, view: ShiftView, state: RenderState) -> None:
    """Replace an idle command line with a legend for the replicas' data, and the knobs if there is no side panel."""
    right = canvas.width
    # The playground has them in its title row.
    if view.display and state.side_panel_hidden and view.shown_knobs and not view.is_playground:
        text = _describe_knobs(view, canvas.width - 2)
        right = canvas.put_right(canvas.width - 2, 0, Span(text, canvas.palette.text))
    requests = view.requests
    if requests is not None and requests.next_step:
        label = clip(tr("experiment.next", step=requests.next_step), canvas.width // 2)
        right = canvas.put_right(canvas.width - 1, 0, *action_spans(canvas.palette, "↵", label))
    if note := state.command.note:
        canvas.put(
            1, 0, clip(note, right - 3), canvas.palette.unanswered if state.command.refused else canvas.palette.muted
        )
    elif requests is not None and (requests.is_held or requests.caption):
        caption = tr("experiment.held") if requests.is_held else requests.caption
        canvas.put(1, 0, clip(caption, right - 3), canvas.palette.you, bold=True)
    else:
        canvas.put_spans(1, 0, *_keys_and_legend(canvas, view, right - 3, state))


def _describe_knobs(view: ShiftView, max_width: int) -> str:
    """Say what the knobs do now or, if that doesn't fit, list their values."""
    words = dict(view.knob_words)
    text = " · ".join(words[knob.name] for knob in view.shown_knobs)
    if text_width(text) <= max_width:
        return text
    values = join_names([f"{knob.name} {knob.value}" for knob in view.shown_knobs], "")
    return clip(tr("display.knobs", knobs=values), max_width)


def _keys_and_legend(canvas: Canvas, view: ShiftView, max_width: int, state: RenderState) -> list[Span]:
    """The first of an experiment's keys matters more than the legend, and the others less."""
    spans: list[Span] = []
    for key, label in view.requests.keys if view.requests is not None and state.paused else ():
        hint = [*key_hint_spans(canvas, key, label), Span("  ")]
        legend = _map_legend(canvas, view, max_width, state) if spans else []
        if spans_width([*spans, *hint, *legend]) <= max_width:
            spans += hint
    return [*spans, *_map_legend(canvas, view, max_width - spans_width(spans), state)]


def _map_legend(canvas: Canvas, view: ShiftView, max_width: int, state: RenderState) -> list[Span]:
    """Explain the marks of the copies and then, if there is room, a wall that customers can cross."""
    spans = legend_spans(canvas, view, max_width, state.merge)
    if view.is_experiment or not any(cut.spares_customers and cut.kind in ("regions", "ring") for cut in view.cuts):
        return spans
    wall = Span(CROSSABLE_WALL, canvas.palette.fault), Span(f" {tr('screens.wall-crossable')}  ", canvas.palette.muted)
    return [*wall, *spans] if spans_width([*wall, *spans]) - 2 <= max_width else spans
