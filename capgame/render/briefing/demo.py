"""HOW IT WORKS: one step of a strategy's demo, as a sequence diagram under the nodes and their values."""

from __future__ import annotations

from collections.abc import Sequence

from capgame.i18n import tr
from capgame.render.canvas import Canvas, Rect, Span
from capgame.render.footer import draw_footer
from capgame.render.indicators import cap_label_spans
from capgame.render.screen import TALL_ROWS, draw_too_small_notice, is_too_small
from capgame.render.state import RenderState
from capgame.render.text import clip, first_that_fits, text_width, wrap
from capgame.strategies.knob import FailureMode
from capgame.views.briefing.chooser import OfferCard
from capgame.views.briefing.demo import DemoArrow, DemoNodeView, DemoStepView, side_names

FRAMES_PER_ARROW = 4
LANE_WIDTH_MAX = 22
HEAD_ROWS = 3
ARROW_ROWS_MAX = 21


def frame_count(step: DemoStepView) -> int:
    """Return the frame from which on the whole step is shown."""
    return FRAMES_PER_ARROW * max(1, len(step.arrows))


def draw_demo(
    size: tuple[int, int], offer: OfferCard, paper: str, step: DemoStepView | None, frame: int, state: RenderState
) -> Canvas:
    """Draw one frame of a demo step. `step` is None for a strategy that cannot run the demo."""
    canvas = state.canvas(*size)
    if is_too_small(*size):
        draw_too_small_notice(canvas)
        return canvas
    palette = canvas.palette
    gap = int(canvas.height >= TALL_ROWS)
    width = canvas.width - 4
    _draw_title_row(canvas, offer)
    description = offer.card.description
    explanation = description.partition if step is not None and step.partitioned else description.healthy
    y = _draw_paragraph(canvas, 1 + gap, wrap(explanation, width, 3), palette.data)
    bottom = canvas.height - 1
    if gap:
        source = wrap(paper, width, 3)
        bottom -= len(source) + 1
        _draw_paragraph(canvas, bottom, source, palette.muted)
    if step is None:
        _draw_paragraph(canvas, y + 1, wrap(tr("demo.unavailable"), width), palette.text)
    else:
        top = max(y, 3) + gap
        _draw_step(canvas, Rect(2, top, width, bottom - top), step, frame, gap)
    draw_footer(canvas, state)
    return canvas


def draw_message(
    canvas: Canvas,
    y: int,
    start: int,
    end: int,
    label: str,
    *,
    lost: bool,
    progress: int = FRAMES_PER_ARROW,
    label_ahead: bool = False,
) -> None:
    """Draw an arrow between two columns. The label is next to the sender or past the arrowhead, never over it."""
    palette = canvas.palette
    direction = 1 if end > start else -1
    length = (abs(end - start) - (not lost)) * progress // FRAMES_PER_ARROW
    if not length:
        return
    tip = start + direction * length
    arrived = progress == FRAMES_PER_ARROW
    colour = palette.fault if lost and arrived else palette.you
    canvas.put(min(start + direction, tip), y, "─" * length, colour)
    if lost:
        head = "✕"
    elif direction > 0:
        head = "▸"
    else:
        head = "◂"
    canvas.put(tip, y, head if arrived else "●", colour, bold=True)
    if not arrived:
        return
    label = f" {label} "
    if label_ahead:
        canvas.put(end + 1 if direction > 0 else end - text_width(label), y, label, palette.text)
    elif text_width(label) + 2 <= length:
        canvas.put(start + 2 if direction > 0 else start - 1 - text_width(label), y, label, palette.text)
    else:  # behind the sender
        canvas.put(start + 1 if direction < 0 else start - text_width(label), y, label, palette.text)


def _draw_title_row(canvas: Canvas, offer: OfferCard) -> None:
    palette = canvas.palette
    canvas.fill(0, 0, canvas.width, 1, palette.panel)
    x = canvas.put(1, 0, tr("screens.how"), palette.text, bold=True)
    x = canvas.put(x + 2, 0, clip(offer.name, canvas.width // 3), palette.text)
    canvas.put(x + 2, 0, first_that_fits(canvas.width - x - 16, offer.strategy), palette.muted)
    canvas.put_right(canvas.width - 2, 0, *cap_label_spans(canvas, offer.card.label))


def _draw_paragraph(canvas: Canvas, y: int, lines: Sequence[str], colour: str) -> int:
    for row, line in enumerate(lines, y):
        canvas.put(2, row, line, colour)
    return y + len(lines)


def _draw_step(canvas: Canvas, rect: Rect, step: DemoStepView, frame: int, gap: int) -> None:
    palette = canvas.palette
    finished = frame >= frame_count(step)
    x = canvas.put(rect.x, rect.y, f" {step.number}/{step.count} ", palette.background, palette.you, bold=True) + 1
    caption = wrap(step.caption, rect.right - x)
    for row, line in enumerate(caption, rect.y):
        canvas.put(x, row, line, palette.text, bold=True)
    top = rect.y + len(caption) + 1
    outcome = wrap(step.outcome, rect.width - 2, 3)
    rows = min(rect.bottom - top - HEAD_ROWS - max(2, len(outcome)) - 2 * gap, ARROW_ROWS_MAX)
    arrived = min(len(step.arrows), frame // FRAMES_PER_ARROW)
    if finished:
        nodes = step.after
    elif arrived:
        nodes = step.arrows[arrived - 1].nodes
    else:
        nodes = step.before
    lanes = _DemoDiagram(canvas, rect, len(nodes) + 2, step.near_nodes)
    lanes.draw(top, rows, nodes, step.before, partitioned=step.partitioned)
    spacing = 2 if 2 * len(step.arrows) <= rows else 1
    first = max(0, min(arrived + 1, len(step.arrows)) - rows // spacing)  # a long exchange scrolls
    for index, arrow in enumerate(step.arrows[first : arrived + 1], first):
        progress = min(FRAMES_PER_ARROW, frame - index * FRAMES_PER_ARROW)
        lanes.draw_arrow(top + HEAD_ROWS + (index - first + 1) * spacing - 1, arrow, progress)
    if finished:
        mark, colour = {
            FailureMode.NONE: ("✓", palette.ok),
            FailureMode.UNANSWERED: ("–", palette.unanswered),
            FailureMode.WRONG: ("≠", palette.wrong),
        }[step.harm]
        y = top + HEAD_ROWS + rows + gap
        canvas.put(rect.x, y, mark if step.arrows else "", colour, bold=True)
        for row, line in enumerate(outcome, y):
            canvas.put(rect.x + 2, row, line, colour if step.arrows else palette.text, bold=True)


class _DemoDiagram:
    """The columns of the diagram: a customer at each end and the nodes between them."""

    def __init__(self, canvas: Canvas, rect: Rect, count: int, near_nodes: int) -> None:
        self._canvas = canvas
        self._width = min(LANE_WIDTH_MAX, rect.width // count)
        self._left = rect.x + (rect.width - count * self._width) // 2
        self._border = self._left + (near_nodes + 1) * self._width - 1  # between west and east

    def _centre(self, lane: int) -> int:
        return self._left + lane * self._width + (self._width - 1) // 2

    def draw(
        self, top: int, rows: int, nodes: Sequence[DemoNodeView], before: Sequence[DemoNodeView], *, partitioned: bool
    ) -> None:
        canvas = self._canvas
        palette = self._canvas.palette
        for lane, side in zip((0, len(nodes) + 1), side_names(), strict=True):
            self._draw_lane_header(
                lane,
                top,
                (Span("⌂", palette.text), Span(tr("demo.customer"), palette.muted), Span(side, palette.muted)),
            )
        for lane, (node, old) in enumerate(zip(nodes, before, strict=True), 1):
            if canvas.mode.coloured:
                background = palette.chip_leads if node.leads else palette.chip
                canvas.fill(self._left + lane * self._width, top, self._width - 1, HEAD_ROWS, background)
            name = Span(f"♛ {node.name}" if node.leads else node.name, palette.text, bold=True)
            value = Span(node.value, palette.text if node.value == old.value else palette.you, bold=True)
            self._draw_lane_header(lane, top, (name, Span(node.role, palette.data), value))
        for y in range(top + HEAD_ROWS, top + HEAD_ROWS + rows):
            for lane in range(len(nodes) + 2):
                canvas.put(self._centre(lane), y, "│", palette.dim)
        for y in range(top, top + HEAD_ROWS + rows) if partitioned else ():
            canvas.put(self._border, y, "╱╲"[y % 2], palette.fault, bold=True)

    def _draw_lane_header(self, lane: int, top: int, lines: Sequence[Span]) -> None:
        for y, line in enumerate(lines, top):
            text = first_that_fits(self._width - 1, line.text)
            self._canvas.put_spans(self._centre(lane) - (text_width(text) - 1) // 2, y, line._replace(text=text))

    def draw_arrow(self, y: int, arrow: DemoArrow, progress: int) -> None:
        """A lost message ends at the partition."""
        start, end = self._centre(arrow.source), self._border if arrow.lost else self._centre(arrow.target)
        draw_message(self._canvas, y, start, end, arrow.label, lost=arrow.lost, progress=progress)
