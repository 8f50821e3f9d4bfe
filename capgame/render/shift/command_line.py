"""The command line: the move entered so far, its completion, and its cost."""

from __future__ import annotations

from capgame.i18n import join_names, tr
from capgame.render.canvas import Canvas, Span, spans_width
from capgame.render.copies.drawing import legend_spans
from capgame.render.map.walls import CROSSABLE_WALL
from capgame.render.shift.move_bar import action_spans
from capgame.render.state import CommandLineState, RenderState
from capgame.render.text import clip, first_that_fits, last_cells, text_width
from capgame.views.shift.view import ShiftView


def draw_command_line(canvas: Canvas, view: ShiftView, state: RenderState) -> None:
    """Draw one row, such as `: route eu n1        costs ◆   takes 0.5 s`."""
    line = state.command
    has_input = bool(line.text or line.completion or line.open)
    invites_typing = bool(view.verbs) and not view.is_simple
    keeps_prompt = invites_typing and view.now == 0
    if not (has_input or keeps_prompt or _note_needs_row(line.note, view, canvas.width)):
        _draw_legend(canvas, view, state)
        return
    max_width = max(0, canvas.width - 4)
    prompt = ":" if has_input or invites_typing else " "
    input_end = _draw_input(canvas, prompt, line, max_width)
    if not has_input and not line.note:
        canvas.put(3, 0, clip(tr("screens.invitation"), max_width), canvas.palette.muted)
    note_width = canvas.width - input_end - 3
    if line.note and note_width > 0:
        note_x = _draw_note(canvas, line, note_width)
        if not has_input:
            canvas.put_spans(1, 0, *_follower_and_legend(canvas, view, note_x - 4, state))


def _note_needs_row(note: str, view: ShiftView, width: int) -> bool:
    """Return whether there is a note, other than a short one beside the button for an experiment's next step."""
    if not note:
        return False
    has_button = view.requests is not None and view.requests.next_step
    return not has_button or 2 * text_width(note) >= width


def _draw_input(canvas: Canvas, prompt: str, line: CommandLineState, max_width: int) -> int:
    """Draw the prompt, the end of the typed text, the cursor and the completion. Return the column after them."""
    palette = canvas.palette
    text = line.text
    if text_width(text) >= max_width:
        text = "…" + last_cells(text, max_width - 1)
    x = canvas.put_spans(1, 0, Span(prompt, palette.you, bold=True), " ", Span(text, palette.text, bold=True))
    if not line.open:
        return canvas.put(x, 0, line.completion, palette.muted)
    under_cursor = line.completion[:1] or " "
    canvas.put(x, 0, under_cursor, palette.background, palette.you)
    return canvas.put(x + 1, 0, line.completion[1:], palette.muted)


def _draw_note(canvas: Canvas, line: CommandLineState, max_width: int) -> int:
    """Draw the note at the right, in its short form if necessary. Return the column in which it starts."""
    note = line.note
    if line.short_note and text_width(note) > max_width:
        note = line.short_note
    colour = canvas.palette.unanswered if line.refused else canvas.palette.muted
    return canvas.put_right(canvas.width - 2, 0, Span(clip(note, max_width), colour))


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
        canvas.put_spans(1, 0, *_follower_and_legend(canvas, view, right - 3, state))


def _describe_knobs(view: ShiftView, max_width: int) -> str:
    """Say what the knobs do now or, if that doesn't fit, list their values."""
    words = dict(view.knob_words)
    text = " · ".join(words[knob.name] for knob in view.shown_knobs)
    if text_width(text) <= max_width:
        return text
    values = join_names([f"{knob.name} {knob.value}" for knob in view.shown_knobs], "")
    return clip(tr("display.knobs", knobs=values), max_width)


def _follower_and_legend(canvas: Canvas, view: ShiftView, max_width: int, state: RenderState) -> list[Span]:
    """Return who follows the player's requests from node to node, if anybody does, and the map's legend."""
    spans: list[Span] = []
    if view.requests is not None and view.requests.follower:
        text = tr("experiment.follows", client=view.requests.follower)
        spans.append(Span(first_that_fits(max_width, f"{text}  "), canvas.palette.muted))
    return [*spans, *_map_legend(canvas, view, max_width - spans_width(spans), state)]


def _map_legend(canvas: Canvas, view: ShiftView, max_width: int, state: RenderState) -> list[Span]:
    """Explain the marks of the copies and then, if there is room, a wall that customers can cross."""
    spans = legend_spans(canvas, view, max_width, state.merge)
    if view.is_experiment or not any(cut.spares_customers and cut.kind in ("regions", "ring") for cut in view.cuts):
        return spans
    wall = Span(CROSSABLE_WALL, canvas.palette.fault), Span(f" {tr('screens.wall-crossable')}  ", canvas.palette.muted)
    return [*wall, *spans] if spans_width([*wall, *spans]) - 2 <= max_width else spans
