"""The viewer's map page: the nodes, the messages in flight, and a side panel with rates and events."""

from __future__ import annotations

import math
from collections.abc import Sequence

from capgame.i18n import tr
from capgame.render.canvas import Canvas, Rect, Span
from capgame.render.state import RenderState
from capgame.render.text import clip, text_width
from capgame.tools import maelstrom
from capgame.tools.maelstrom import PlaybackFrame, VerdictLine, format_seconds
from capgame.tools.maelstrom.viewer.state import MaelstromViewState, render_text_lines

MAX_RING_NODES = 9  # more nodes are laid out in a grid
_CHIP_WIDTH, MIN_COLUMN_WIDTH = 14, 9  # cells

_Cell = tuple[int, int]


def draw_map_page(canvas: Canvas, view_state: MaelstromViewState, frame: PlaybackFrame, state: RenderState) -> None:
    side = 42 if canvas.width >= 110 else 27
    area = state.canvas(canvas.width - side - 2, canvas.height)
    names = view_state.playback.recording.plan.nodes
    positions, width = _layout_nodes(area, names, frame.services)
    _draw_links(area, positions, frame, few=len(names) <= MAX_RING_NODES)
    for name, (x, y) in positions.items():
        _draw_chip(area, Rect(x - width // 2, y, width, 2), name, view_state, frame)
    canvas.paste(0, 0, area)
    _draw_side_panel(canvas, Rect(canvas.width - side, 0, side, canvas.height), frame)


def _layout_nodes(canvas: Canvas, names: Sequence[str], services: Sequence[str]) -> tuple[dict[str, _Cell], int]:
    """Return the centre of each chip's top row, and the chip width. Services form a row below the nodes."""
    width, height = canvas.width, canvas.height - 3 * bool(services)
    positions = {
        name: (width * (2 * index + 1) // (2 * len(services)), height + 1) for index, name in enumerate(services)
    }
    if len(names) <= MAX_RING_NODES:
        radius_x = min(2 * height, (width - _CHIP_WIDTH) / 2) * (len(names) > 1)
        radius_y = (height - 2) / 2 * (len(names) > 2)
        for index, name in enumerate(names):
            angle = math.tau * (index - (len(names) % 2 == 0) / 2) / len(names)
            positions[name] = (
                round(width // 2 + radius_x * math.sin(angle)),
                round((height - 2) / 2 - radius_y * math.cos(angle)),
            )
        return positions, _CHIP_WIDTH
    columns = max(math.ceil(math.sqrt(len(names))), math.ceil(len(names) / height))  # matches `--topology grid`
    rows = math.ceil(len(names) / columns)
    for index, name in enumerate(names):
        row, column = divmod(index, columns)
        positions[name] = width * (2 * column + 1) // (2 * columns), row * height // rows
    return positions, max(3, min(_CHIP_WIDTH, width // columns - 1))


def _draw_links(canvas: Canvas, positions: dict[str, _Cell], frame: PlaybackFrame, *, few: bool) -> None:
    palette = canvas.palette
    unreachable = frame.fault_state.unreachable
    flights = [
        flight
        for flight in frame.flights
        if flight.src in positions and flight.dest in positions and flight.src != flight.dest
    ]
    dots = {name: (2 * x, 4 * y + 3) for name, (x, y) in positions.items()}
    if few:
        cut = {(node, other) for node, others in unreachable.items() for other in others if node < other}
        for node, other in {(min(flight.src, flight.dest), max(flight.src, flight.dest)) for flight in flights} - cut:
            canvas.line(dots[node], dots[other], palette.link)
        for node, other in sorted(cut):
            canvas.line(dots[node], dots[other], palette.fault, 1, gap=(0.4, 0.6), dash=(1, 3))
    for flight in flights:
        progress = (frame.at - flight.arrived) / maelstrom.MESSAGE_DISPLAY_US
        x, y = dots[flight.src]
        to_x, to_y = dots[flight.dest]
        stopped = bool(flight.lost) and progress > 0.5
        progress = 0.5 if stopped else progress
        mark = "✕" if stopped else "•"
        colour = palette.fault if flight.lost else palette.data
        canvas.put(round(x + (to_x - x) * progress) // 2, round(y + (to_y - y) * progress) // 4, mark, colour)


def _draw_chip(canvas: Canvas, rect: Rect, name: str, view_state: MaelstromViewState, frame: PlaybackFrame) -> None:
    palette = canvas.palette
    faults = frame.fault_state
    x, y, width, _ = rect
    if name not in frame.readings:
        canvas.put(x, y, name.center(width), palette.data, palette.chip)
        return
    cut_off = faults.cut is not None and name in faults.cut.nodes
    states = (
        (name in faults.down, "✕", tr("nodes.state-down")), (name in faults.paused, "‖", tr("nodes.state-paused")),
        (cut_off, "╱", tr("nodes.state-cut")), (name in faults.slow, "≈", tr("nodes.state-slow")),
    )  # fmt: skip
    marks = "".join(entry[1] for entry in states if entry[0])
    word = next((entry[2] for entry in states if entry[0]), "")
    background = palette.wall_band if marks else palette.chip
    canvas.fill(*rect, background)
    chosen = name == view_state.focus
    after = canvas.put(
        x, y, clip(f"{'▸' if chosen else ' '}{name}", width), palette.you if chosen else palette.text, bold=True
    )
    status = f"{marks} {word}" if after + len(marks) + text_width(word) + 2 <= x + width else marks
    canvas.put_right(x + width - 1, y, Span(status if marks else "", palette.fault, bold=True))
    _, text, good, brief = frame.readings[name]
    text = text if text_width(text) <= width else brief or text
    canvas.put(x + (text_width(text) < width), y + 1, clip(text, width), palette.ok if good else palette.unanswered)
    canvas.set_click_target(rect, ("node", name))


def _draw_side_panel(canvas: Canvas, rect: Rect, frame: PlaybackFrame) -> None:
    palette = canvas.palette
    x, y, width, _ = rect
    messages_per_op = frame.messages / max(1, frame.asked)
    canvas.heading(x, y, width, tr("nodes.side-requests"), tr("nodes.rate", rate=frame.asked_rate))
    failed = Span(f"  {tr('nodes.not-ok', count=frame.failed)}", palette.unanswered if frame.failed else palette.muted)
    canvas.put_spans(x, y + 1, Span(tr("nodes.answered", count=frame.ok), palette.ok), failed)
    y += 2 + (rect.height > 20)
    canvas.heading(x, y, width, tr("nodes.side-messages"), tr("nodes.rate", rate=frame.message_rate))
    lost = Span(f"  {tr('nodes.lost-count', count=frame.lost)}", palette.fault if frame.lost else palette.muted)
    canvas.put_spans(x, y + 1, Span(tr("nodes.per-op", each=messages_per_op)), lost)
    y += 2 + (rect.height > 20)
    canvas.heading(x, y, width, tr("nodes.side-events"))
    events = canvas.blank(width, rect.bottom - y - 1)
    latest = frame.events[::-1][: events.height]
    lines = [VerdictLine(f"{format_seconds(event.at):>4} ", event.sentence, event.kind) for event in latest]
    events.paste(0, 0, render_text_lines(canvas, width, lines))
    canvas.paste(x, y + 1, events)
