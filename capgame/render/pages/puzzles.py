"""The parts of a puzzle's page: a claim to break, faults to buy, and the resulting run, node by node.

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
from capgame.render.flow import COLUMN, NEXT_LINE, StyledText, join_styled, unbroken
from capgame.render.text import clip, text_width
from capgame.values.units import SECOND_US, format_clock
from capgame.views.puzzles.runs import LANE_SAMPLE_US, LaneState, MachineLane
from capgame.views.puzzles.view import PlacedFaultView, PuzzleView, StatusMood

LEFT_MARGIN, RIGHT_MARGIN = 13, 1  # columns beside the timeline
_MAX_SPACED_LANES = 5
_MAX_PRICE_GLYPHS = 4
_OUTCOME_COLOURS = {
    StatusMood.BROKEN: "wrong",
    StatusMood.HOLDS: "ok",
    StatusMood.PROMPT: "you",
    StatusMood.NEUTRAL: "muted",
}
_STOPPED_GLYPHS = {LaneState.DOWN: ("✕", " "), LaneState.PAUSED: ("‖", "·")}


def puzzle_column(width: int, duration: int, at: int) -> int:
    """Return the column of time `at` on a canvas `width` cells wide."""
    return TimeAxis(LEFT_MARGIN, width - LEFT_MARGIN - RIGHT_MARGIN, duration).column(min(at, duration))


def puzzle_time_at(width: int, duration: int, x: int) -> int:
    """Return the time at column `x`, clamped to the run."""
    return max(0, min(duration, TimeAxis(LEFT_MARGIN, width - LEFT_MARGIN - RIGHT_MARGIN, duration).time_at(x)))


def claim_text(view: PuzzleView, *, with_story: bool) -> StyledText:
    """Return the claim to break and the cluster that makes it."""
    about = join_sentences(*((view.story, view.cluster_lines[0]) if with_story else view.cluster_lines))
    tag = Span(f" {tr('puzzles.claim')} ", "background", True, "you")
    return [tag, COLUMN, Span(view.claim, bold=True), "\n", Span(" ".join(about.split()), "data")]


def menu_text(view: PuzzleView) -> StyledText:
    """Return the available faults with their keys and prices."""
    entries = []
    for number, choice in enumerate(view.fault_choices, start=1):
        spans = (
            Span(f" {number} ", "background", True, "you" if choice.affordable else "muted"),
            Span(f" {choice.name} ", "text" if choice.affordable else "dim"),
            Span(format_price(choice.price), "unanswered"),
        )
        entries.append(unbroken([span._replace(meta=("key", str(number))) for span in spans]))
    return join_styled("   ", entries)


def outcome_text(view: PuzzleView, *, with_story: bool) -> StyledText:
    outcome = view.outcome
    tag = Span(f" {outcome.tag} ", "background", True, "muted" if view.waiting else _OUTCOME_COLOURS[outcome.mood])
    sentences = (Span(text, "data" if index else "text") for index, text in enumerate(outcome.sentences) if text)
    story = Span("\n\n" + " ".join(view.story.split()), "data") if with_story else ""
    return [tag, COLUMN, join_styled(NEXT_LINE, sentences), story]


def format_price(price: int) -> str:
    return "◆" * price if price <= _MAX_PRICE_GLYPHS else f"{price}◆"


def draw_tracks(canvas: Canvas, view: PuzzleView) -> int:
    """Draw as many faults as fit, around the selected one. Return the rows that all would need."""
    selected = next((index for index, fault in enumerate(view.tracks) if fault.chosen), 0)
    first = max(0, min(selected - canvas.height // 2, len(view.tracks) - canvas.height))
    for y, fault in enumerate(view.tracks[first : first + canvas.height]):
        _draw_placed_fault(canvas, y, view.duration, fault, first + y)
    return len(view.tracks)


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


def draw_lanes(canvas: Canvas, view: PuzzleView, *, spaced: bool) -> int:
    """Draw a lane per node and the time axis. Return the number of rows."""
    y, lane_spacing = -1, 2 if spaced and len(view.timeline.lanes) <= _MAX_SPACED_LANES else 1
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
