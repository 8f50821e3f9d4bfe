"""Draws two large replicas with a client under each, and below them a sentence and its keys."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass

from capgame.i18n import tr
from capgame.render.canvas import Canvas, Rect, Span, spans_width
from capgame.render.digits import DIGIT_ROWS, large_digits
from capgame.render.palette import Palette
from capgame.render.text import clip, text_width, wrap
from capgame.views.replica_pair import AnimatedMessage, Exchange, ExchangeOutcome, LinkState, PairFrame, ReplicaBox

TEXT_WIDTH = 74
CLIENT_ROWS = 4
OUTCOME_GLYPHS = {
    ExchangeOutcome.PENDING: "",
    ExchangeOutcome.CORRECT: "✓",
    ExchangeOutcome.WRONG: "✕",
    ExchangeOutcome.REFUSED: "✕",
}


@dataclass(frozen=True, slots=True)
class PairLayout:
    replicas: tuple[Rect, ...]  # left and right
    clients: tuple[Rect, ...]
    text_y: int  # of the heading; the sentence follows
    actions_y: int

    def link(self, index: int, count: int) -> Rect:
        """Return the row of one of `count` links."""
        left, right = self.replicas
        offset = 0 if count == 1 else 4 * index - 2
        return Rect(left.right, left.y + left.height // 2 + offset, right.x - left.right, 1)


def pair_layout(width: int, height: int) -> PairLayout:
    large = width >= 104 and height >= 36
    box_width, box_height, link_width, wire_rows, spacing = (30, 9, 40, 5, 3) if large else (24, 7, 28, 2, 1)
    rows = box_height + wire_rows + CLIENT_ROWS + 4 + 2 * spacing
    top = max(3, (height - rows) // 2)
    left = (width - 2 * box_width - link_width) // 2
    columns = left, left + box_width + link_width
    clients_y = top + box_height + wire_rows
    text_y = clients_y + CLIENT_ROWS + spacing
    return PairLayout(
        tuple(Rect(x, top, box_width, box_height) for x in columns),
        tuple(Rect(x, clients_y, box_width, CLIENT_ROWS) for x in columns),
        text_y,
        text_y + 4 + spacing // 2,
    )


def draw_progress(canvas: Canvas, number: int, count: int) -> None:
    palette = canvas.palette
    done = Span("●" * number, palette.you)
    left = Span("·" * (count - number), palette.muted)
    canvas.put_right(canvas.width - 2, 0, done, left, Span(f" {number:>2}/{count}", palette.muted))


def draw_pair(canvas: Canvas, layout: PairLayout, frame: PairFrame) -> None:
    sides = {node: side for side, node in enumerate(frame.replicas)}
    for node, replica in frame.replicas.items():
        _draw_replica(canvas, layout.replicas[sides[node]], replica)
    for index, link in enumerate(frame.links):
        row = layout.link(index, len(frame.links))
        if len(frame.links) == 1:
            _draw_only_link(canvas, row, layout.replicas[0], link)
        else:
            _draw_one_of_two_links(canvas, row, link)
    for node, exchange in frame.exchanges.items():
        _draw_client(canvas, layout.replicas[sides[node]], layout.clients[sides[node]], exchange)
    if (message := frame.message) is None:
        return
    side = sides[message.source or message.target or ""]
    if message.source is None or message.target is None:
        _draw_client_message(canvas, layout.replicas[side], layout.clients[side], message)
    else:
        row = layout.link(message.link, len(frame.links))
        _draw_link_message(canvas, row, message, eastward=side == 0, arrow_above=len(frame.links) == 1)


def draw_caption(
    canvas: Canvas,
    layout: PairLayout,
    heading: str,
    sentence: str,
    actions: Sequence[tuple[str, str]],
    marked: int | None = None,
) -> None:
    """Draw the text under the picture. `actions` are (key, label) pairs, and `marked` is an index into them."""
    palette = canvas.palette
    page = Rect(0, 0, canvas.width, canvas.height)
    put_centred(canvas, page, layout.text_y, Span(heading, palette.you, bold=True))
    lines = _wrap_balanced(sentence, canvas.height - layout.text_y - 3)
    for y, line in enumerate(lines, layout.text_y + 1):
        put_centred(canvas, page, y, Span(line, palette.text, bold=True))
    buttons: list[Span] = []
    for index, (key, label) in enumerate(actions):
        buttons += Span("    "), *_button_spans(canvas, key, label, is_marked=index == marked)
    put_centred(canvas, page, max(layout.actions_y, layout.text_y + 1 + len(lines)), *buttons[1:])


def draw_note(canvas: Canvas, layout: PairLayout, text: str) -> None:
    """Draw a muted line in place of the caption."""
    page = Rect(0, 0, canvas.width, canvas.height)
    put_centred(canvas, page, layout.text_y + 1, Span(clip(text, TEXT_WIDTH), canvas.palette.muted))


def outcome_colour(palette: Palette, outcome: ExchangeOutcome) -> str:
    colours = {
        ExchangeOutcome.CORRECT: palette.ok,
        ExchangeOutcome.WRONG: palette.wrong,
        ExchangeOutcome.REFUSED: palette.unanswered,
    }
    return colours.get(outcome, palette.you)


def put_centred(canvas: Canvas, rect: Rect, y: int, *parts: Span | str) -> None:
    canvas.put_spans(rect.x + (rect.width - spans_width(parts) + 1) // 2, y, *parts)


def _draw_replica(canvas: Canvas, rect: Rect, replica: ReplicaBox) -> None:
    palette = canvas.palette
    canvas.box(*rect, palette.fault if replica.down else palette.muted)
    put_centred(canvas, rect, rect.y - 1, Span(clip(replica.title, rect.width), palette.text, bold=True))
    if replica.caption:
        put_centred(canvas, rect, rect.y, Span(f" {clip(replica.caption, rect.width - 4)} ", palette.data))
    if replica.number is not None:
        _draw_number(canvas, rect, replica.number, replica.currency)
        return
    lines = [part for line in replica.lines for part in wrap(line, rect.width - 2) or [""]][: rect.height - 2]
    colour = palette.you if replica.highlighted else palette.data
    for y, line in enumerate(lines, rect.y + (rect.height - len(lines)) // 2):
        put_centred(canvas, rect, y, Span(line, palette.fault if replica.down else colour, replica.highlighted))


def _draw_number(canvas: Canvas, rect: Rect, number: int, currency: str) -> None:
    """Draw large digits: wide ones for a number that fits, then narrow ones, then plain text."""
    palette = canvas.palette
    digits = str(number)
    prefix = f"{currency} " if currency else ""
    rows = large_digits(digits, rect.width - 2 - 2 * len(prefix))
    if not rows:
        put_centred(canvas, rect, rect.y + rect.height // 2, Span(prefix + digits, palette.data, bold=True))
        return
    top = rect.y + (rect.height - DIGIT_ROWS) // 2
    for row, blocks in enumerate(rows):
        before = Span(prefix if row == DIGIT_ROWS // 2 else " " * len(prefix), bold=True)
        put_centred(canvas, rect, top + row, before, Span(blocks, palette.data), " " * len(currency))


def _draw_only_link(canvas: Canvas, row: Rect, replica: Rect, link: LinkState) -> None:
    palette = canvas.palette
    _draw_wire(canvas, row, link, range(replica.y, replica.bottom))
    if link.cut:
        put_centred(canvas, row, replica.bottom, Span(link.label, palette.fault, bold=True))
    else:
        put_centred(canvas, row, row.y + 2, Span(link.label, palette.muted))


def _draw_one_of_two_links(canvas: Canvas, row: Rect, link: LinkState) -> None:
    palette = canvas.palette
    _draw_wire(canvas, row, link, range(row.y, row.y + 1))
    put_centred(canvas, row, row.y - 1, Span(link.label, palette.fault if link.cut else palette.muted, link.cut))


def _draw_wire(canvas: Canvas, row: Rect, link: LinkState, crack_rows: range) -> None:
    palette = canvas.palette
    canvas.put(row.x, row.y, ("╌" if link.cut else "━") * row.width, palette.dim if link.cut else palette.ok)
    if link.cut:
        middle = row.x + row.width // 2
        canvas.put(middle - 2, row.y, "    ")
        for y in crack_rows:
            canvas.put(middle - 1, y, "╲╲" if (y - row.y) % 2 else "╱╱", palette.fault, bold=True)


def _draw_client(canvas: Canvas, replica: Rect, rect: Rect, exchange: Exchange) -> None:
    palette = canvas.palette
    colour = outcome_colour(palette, exchange.outcome)
    for y in range(replica.bottom, rect.y):
        canvas.put(rect.x + rect.width // 2, y, "│", palette.dim)
    canvas.box(*rect, colour)
    put_centred(canvas, rect, rect.y, Span(f" {clip(exchange.client, rect.width - 4)} ", palette.muted))
    put_centred(canvas, rect, rect.y + 1, Span(clip(exchange.question, rect.width - 2)))
    answer = f"{OUTCOME_GLYPHS[exchange.outcome]} {exchange.answer}" if exchange.answer else tr("tutorial.waiting")
    answer = clip(answer, rect.width - 2)
    put_centred(
        canvas, rect, rect.y + 2, Span(answer, colour if exchange.answer else palette.muted, bool(exchange.answer))
    )
    if exchange.verdict:
        put_centred(canvas, rect, rect.bottom - 1, Span(f" {exchange.verdict} ", colour))


def _draw_client_message(canvas: Canvas, replica: Rect, client: Rect, message: AnimatedMessage) -> None:
    palette = canvas.palette
    label = f" {clip(message.label, replica.width - 2)} "
    start, end = (replica.bottom - 1, client.y) if message.source else (client.y, replica.bottom - 1)
    colour = outcome_colour(palette, message.outcome)
    if message.lost:
        end = (start + end) // 2
        colour = palette.fault if message.progress >= 1 else colour
    x = replica.x + replica.width // 2 - text_width(label) // 2
    canvas.put(x, _interpolate(start, end, message.progress), label, palette.background, colour, bold=True)


def _draw_link_message(
    canvas: Canvas, link: Rect, message: AnimatedMessage, *, eastward: bool, arrow_above: bool
) -> None:
    palette = canvas.palette
    label = f" {clip(message.label, link.width // 2 - 4)} "
    colour = outcome_colour(palette, message.outcome)
    width = text_width(label)
    start, end = (link.x, link.right - width) if eastward else (link.right - width, link.x)
    if message.lost:
        middle = link.x + link.width // 2
        end = middle - 2 - width if eastward else middle + 2
    x = _interpolate(start, end, message.progress)
    if message.lost and message.progress >= 1:
        colour = palette.fault
        put_centred(canvas, Rect(x, 0, width, 1), link.y + 1, Span(tr("tutorial.lost"), colour))
    else:
        y = link.y - 1 if arrow_above else link.y + 1
        put_centred(canvas, Rect(x, 0, width, 1), y, Span("→" if eastward else "←", colour, bold=True))
    canvas.put(x, link.y, label, palette.background, colour, bold=True)


def _wrap_balanced(sentence: str, max_lines: int) -> list[str]:
    """Wrap into as few lines as fit, all about equally long."""
    widest = wrap(sentence, TEXT_WIDTH, max_lines)
    narrowest = text_width(sentence) // max(1, len(widest))
    wrappings = (wrap(sentence, width) for width in range(narrowest, TEXT_WIDTH + 1))
    return next((lines for lines in wrappings if len(lines) == len(widest)), widest)


def _button_spans(canvas: Canvas, key: str, label: str, *, is_marked: bool) -> tuple[Span, Span]:
    palette = canvas.palette
    key_label = canvas.key_labels.get(key, key)
    return (
        Span(f" {key_label} ", palette.background, True, palette.you, ("key", key_label)),
        Span(
            f"[{label}]" if is_marked else f" {label} ", palette.text, is_marked, palette.you_band, ("key", key_label)
        ),
    )


def _interpolate(start: int, end: int, progress: float) -> int:
    """Each cell from `start` to `end` gets the same share of the time."""
    cells = abs(end - start)
    moved = min(cells, int(progress * (cells + 1)))
    return start + moved if end >= start else start - moved
