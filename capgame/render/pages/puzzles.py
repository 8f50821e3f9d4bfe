"""The puzzle screen: a claim to break, faults to buy, and the resulting run, node by node.

 CLAIM  Every answer is up to date.
 Raft with leader=n1, reads=lease.
 1 pause ◆   2 crash ◆◆   3 cut ◆◆   4 slow-clock ◆◆◆
YOUR FAULTS ──────────────────────────────────────── 5 of 7 ◆
◆◆◆          ·········╱ clock n1 ╱╲╱╲╱╲╱╲╱╲╱╲╱╲╱╲╱╲╱╲╱╲╱╲╱╲
◆◆           ···············╱ cut n1 | all others ╲╱╲╱╲╱╲╱╲
THE NIGHT ────────────────────────────────────────── seed OWL
n1           ♛━━━━━━━━━━━━━━━━━━━━━━≠
n2           ─━━──━━─━━─━━──♛━━━━━━━┆     thick where customers were answered
             0:00────0:03────0:06────0:09────0:12
 BROKEN  6.1 s  a11 read k0=v19 from n1, although ...
"""

from __future__ import annotations

from capgame.i18n import join_sentences, tr
from capgame.render.canvas import Canvas, Rect, Span
from capgame.render.charts.time_axis import TimeAxis, fault_pattern
from capgame.render.indicators import star_spans
from capgame.render.screen import TALL_ROWS, draw_page
from capgame.render.state import RenderState
from capgame.render.text import clip, text_width, wrap, wrap_whole_sentences
from capgame.values.units import SECOND_US, format_clock
from capgame.views.puzzles.runs import LANE_SAMPLE_US, LaneState, MachineLane
from capgame.views.puzzles.view import PlacedFaultView, PuzzleView, StatusMessage, StatusMood

LEFT_MARGIN, RIGHT_MARGIN = 14, 3  # columns beside the timeline
_MIN_OUTCOME_ROWS = 4
_ROWS_FOR_SPACED_LANES = 14  # spare rows needed to double-space the node lanes
_MAX_PRICE_GLYPHS = 4
_OUTCOME_COLOURS = {
    StatusMood.BROKEN: "wrong",
    StatusMood.HOLDS: "ok",
    StatusMood.PROMPT: "you",
    StatusMood.NEUTRAL: "muted",
}
_STOPPED_GLYPHS = {LaneState.DOWN: ("✕", " "), LaneState.PAUSED: ("‖", "·")}


def puzzle_column(width: int, duration: int, at: int) -> int:
    """Return the column of time `at` on a screen `width` cells wide."""
    return TimeAxis(LEFT_MARGIN, width - LEFT_MARGIN - RIGHT_MARGIN, duration).column(min(at, duration))


def puzzle_time_at(width: int, duration: int, x: int) -> int:
    """Return the time at column `x`, clamped to the run."""
    return max(0, min(duration, TimeAxis(LEFT_MARGIN, width - LEFT_MARGIN - RIGHT_MARGIN, duration).time_at(x)))


def draw_puzzle(size: tuple[int, int], view: PuzzleView, state: RenderState) -> Canvas:
    return draw_page(size, f"{tr('puzzles.title')}  {view.title}", state, lambda canvas: _draw_body(canvas, view))


def _draw_body(canvas: Canvas, view: PuzzleView) -> None:
    spacing = int(canvas.height >= TALL_ROWS)
    canvas.put_right(canvas.width - 2, 0, *star_spans(canvas, view.stars), bg=canvas.palette.panel)
    y = _draw_claim(canvas, 1 + spacing, view) + spacing
    y = _draw_fault_menu(canvas, y, view) + spacing
    lanes = len(view.timeline.lanes)
    lane_spacing = 2 if canvas.height - y - _MIN_OUTCOME_ROWS - 2 * lanes > _ROWS_FOR_SPACED_LANES else 1
    fault_rows = canvas.height - 1 - y - _MIN_OUTCOME_ROWS - 4 - lanes * lane_spacing - 2 * spacing
    y = _draw_placed_faults(canvas, y, view, max(1, fault_rows)) + spacing
    y = _draw_lanes(canvas, y, view, lane_spacing) + spacing
    y = _draw_outcome(canvas, y, view.outcome, waiting=view.waiting)
    story = wrap(view.story, canvas.width - 3)
    free_rows = canvas.height - 2 - y
    if canvas.height < TALL_ROWS and (len(story) <= free_rows or not view.tracks):  # at the bottom, if it fits
        story = wrap_whole_sentences(view.story, canvas.width - 3, max(0, free_rows))
        for row, line in enumerate(story, start=canvas.height - 1 - len(story)):
            canvas.put(1, row, line, canvas.palette.data)


def _draw_claim(canvas: Canvas, y: int, view: PuzzleView) -> int:
    """Draw the claim to break and the cluster that makes it. Return the row below."""
    palette = canvas.palette
    x = canvas.put(1, y, f" {tr('puzzles.claim')} ", palette.background, palette.you, bold=True) + 1
    for line in wrap(view.claim, canvas.width - x - 1, 3):
        canvas.put(x, y, line, palette.text, bold=True)
        y += 1
    tall = canvas.height >= TALL_ROWS
    for line in wrap(
        join_sentences(*((view.story, view.cluster_lines[0]) if tall else view.cluster_lines)),
        canvas.width - 3,
        6 if tall else 3,
    ):
        canvas.put(1, y, line, palette.data)
        y += 1
    return y


def _draw_fault_menu(canvas: Canvas, y: int, view: PuzzleView) -> int:
    """Draw the available faults with their keys and prices. Return the row below."""
    palette = canvas.palette
    x = 1
    for index, choice in enumerate(view.fault_choices, start=1):
        meta = ("key", str(index))
        colour = palette.text if choice.affordable else palette.dim
        parts = (
            Span(f" {index} ", palette.background, True, palette.you if choice.affordable else palette.muted, meta),
            Span(f" {choice.name} ", colour, meta=meta),
            Span(format_price(choice.price), palette.unanswered, meta=meta),
        )  # fmt: skip
        width = sum(text_width(part.text) for part in parts)
        if x > 1 and x + width >= canvas.width:
            x, y = 1, y + 1
        x = canvas.put_spans(x, y, *parts) + 3
    return y + 1


def format_price(price: int) -> str:
    return "◆" * price if price <= _MAX_PRICE_GLYPHS else f"{price}◆"


def _draw_placed_faults(canvas: Canvas, y: int, view: PuzzleView, max_rows: int) -> int:
    """Draw up to `max_rows` faults around the selected one, and its explanation. Return the row below."""
    spent = tr("puzzles.purse", spent=view.spent, purse=view.fault_budget)
    canvas.heading(1, y, canvas.width - 2, tr("puzzles.faults"), spent)
    if not view.tracks:
        return _draw_note(canvas, y + 1, tr("puzzles.none-yet"))
    selected = next(index for index, fault in enumerate(view.tracks) if fault.chosen)
    first = max(0, min(selected - max_rows // 2, len(view.tracks) - max_rows))
    for index, fault in enumerate(view.tracks[first : first + max_rows], start=first):
        y += 1
        _draw_placed_fault(canvas, y, view.duration, fault, index)
    return _draw_note(canvas, y + 1, view.tracks[selected].explanation)


def _draw_note(canvas: Canvas, y: int, text: str) -> int:
    """Draw a note aligned with the timeline, or with the left edge if it is too long. Return the row below."""
    x = LEFT_MARGIN if text_width(text) < canvas.width - LEFT_MARGIN else 1
    lines = wrap(text, canvas.width - 2) or [""]
    for row, line in enumerate(lines, y):
        canvas.put(x, row, line, canvas.palette.muted)
    return y + len(lines)


def _draw_placed_fault(canvas: Canvas, y: int, duration: int, fault: PlacedFaultView, index: int) -> None:
    """Draw a fault as a draggable bar. Dragging its last cell changes its duration."""
    palette = canvas.palette
    begins, ends = (puzzle_column(canvas.width, duration, at) for at in (fault.begins, fault.ends))
    length = max(2, ends - begins)
    canvas.put(1, y, "▸" if fault.chosen else " ", palette.you, bold=True)
    canvas.put(3, y, format_price(fault.price), palette.unanswered)
    canvas.put(LEFT_MARGIN, y, "·" * (canvas.width - LEFT_MARGIN - RIGHT_MARGIN), palette.faint)
    colour, background = (palette.background, palette.you) if fault.chosen else (palette.fault, palette.fault_band)
    canvas.put(begins, y, fault_pattern(length), colour, background)
    name = f" {fault.label} "
    if text_width(name) + 2 <= length:
        canvas.put(begins + 1, y, name, colour if fault.chosen else palette.text, background, bold=True)
    else:
        after = begins + length if begins + length + text_width(name) < canvas.width else begins - text_width(name)
        canvas.put(after, y, name, palette.you if fault.chosen else palette.text, bold=fault.chosen)
    canvas.set_click_target(Rect(1, y, canvas.width - 2, 1), ("fault", str(index)))
    canvas.set_click_target(Rect(begins + length - 1, y, 1, 1), ("end", str(index)))


def _draw_lanes(canvas: Canvas, y: int, view: PuzzleView, lane_spacing: int) -> int:
    """Draw a lane per node and the time axis. Return the row below."""
    canvas.heading(1, y, canvas.width - 2, tr("puzzles.night"), tr("puzzles.legend"))
    wrong_x = None if view.wrong_at is None else puzzle_column(canvas.width, view.duration, view.wrong_at)
    for lane in view.timeline.lanes:
        y += lane_spacing
        _draw_lane(canvas, y, view, lane)
        if wrong_x is not None:
            for between in range(y + 1 - lane_spacing, y):
                canvas.put(wrong_x, between, "┆", canvas.palette.wrong)
            is_faulty = lane.name == view.timeline.faulty_node
            canvas.put(wrong_x, y, "≠" if is_faulty else "┆", canvas.palette.wrong, bold=is_faulty)
    late = view.wrong_at is not None and view.wrong_at > view.duration
    label = "" if view.wrong_at is None else f"▲{tr('puzzles.at-the-end') if late else format_clock(view.wrong_at)}"
    x = min(wrong_x or 0, canvas.width - 2 - text_width(label))
    _draw_axis(canvas, y + 1, view.duration, range(x - 5, x + text_width(label) + 1) if label else range(0))
    canvas.put(x, y + 1, label, canvas.palette.wrong, bold=True)
    return y + 2


def _draw_lane(canvas: Canvas, y: int, view: PuzzleView, lane: MachineLane) -> None:
    """Draw a node's lane: a crown where it becomes leader and a ring where it steps down.

    Each column shows the state at the column's start time.
    """
    canvas.put(3, y, clip(lane.name, LEFT_MARGIN - 4), canvas.palette.text)
    canvas.set_click_target(Rect(1, y, LEFT_MARGIN - 1, 1), ("machine", lane.name))
    previous = None
    for x in range(LEFT_MARGIN, canvas.width - RIGHT_MARGIN + 1):
        sample = puzzle_time_at(canvas.width, view.duration, x) // LANE_SAMPLE_US
        if sample >= len(lane.states):
            break
        canvas.put(x, y, *_lane_glyph(canvas, lane.states[sample], previous, answers=lane.answers[sample]))
        previous = lane.states[sample]


def _lane_glyph(canvas: Canvas, status: LaneState, previous: LaneState | None, *, answers: int) -> tuple[str, str]:
    palette = canvas.palette
    if status in _STOPPED_GLYPHS:
        first, repeated = _STOPPED_GLYPHS[status]
        return (repeated if status == previous else first), palette.fault
    if status is LaneState.LEADS and previous is not LaneState.LEADS:
        return "♛", palette.text
    if status is LaneState.RUNS and previous is LaneState.LEADS:
        return "○", palette.text
    glyph = "━" if answers else "─"
    if status is LaneState.LEADS:
        return glyph, palette.ok
    return glyph, palette.data if answers else palette.dim


def _draw_axis(canvas: Canvas, y: int, duration: int, taken: range) -> None:
    """Draw the time axis, omitting labels that start in the `taken` columns."""
    palette = canvas.palette
    seconds = duration // SECOND_US
    canvas.put(LEFT_MARGIN, y, "─" * (canvas.width - LEFT_MARGIN - RIGHT_MARGIN + 1), palette.faint)
    interval = next(
        interval for interval in (1, 2, 3, 5, 10, 30, 60, 600) if seconds // interval * 7 <= canvas.width - LEFT_MARGIN
    )
    for second in range(0, seconds, interval):
        x = puzzle_column(canvas.width, duration, second * SECOND_US)
        if x + 5 < canvas.width and x not in taken:
            canvas.put(x, y, format_clock(second * SECOND_US, tenths=False), palette.muted)


def _draw_outcome(canvas: Canvas, y: int, outcome: StatusMessage, *, waiting: bool) -> int:
    """Draw the outcome's tag and sentences. Return the row below."""
    palette = canvas.palette
    colour = palette.muted if waiting else getattr(palette, _OUTCOME_COLOURS[outcome.mood])
    x = canvas.put(1, y, f" {outcome.tag} ", palette.background, colour, bold=True) + 1
    for index, sentence in enumerate(outcome.sentences):
        for line in wrap(sentence, canvas.width - x - 2):
            if y < canvas.height - 1:
                canvas.put(x, y, line, palette.text if index == 0 else palette.data)
            y += 1
    return y
