"""The inspector: everything that an operator could know about one node."""

from __future__ import annotations

from capgame.i18n import join_names, region_name, tr, tr_lazy, tr_term
from capgame.render.canvas import Canvas, Rect, Span
from capgame.render.map.chips import node_colour, node_glyph, sparkline
from capgame.render.text import clip_middle, text_width, wrap
from capgame.values.log import first_divergence
from capgame.values.units import MILLISECOND_US, format_seconds
from capgame.views.shift.view import DiskState, NodeView, ResyncProgress, ShiftView

INSPECTOR_ROWS = 16
DISK_FAULT_TEXTS = {DiskState.FULL: tr_lazy("screens.disk-full"), DiskState.LIES: tr_lazy("screens.disk-lies")}
_LABEL_WIDTH = 9


def draw_inspector(canvas: Canvas, rect: Rect, view: ShiftView, name: str) -> None:
    """Draw a node's role, reachable peers, load, log (beside the leader's) and notes."""
    node = next((node for node in view.nodes if node.name == name), None)
    if node is None:
        return
    x = rect.x
    y = rect.y
    width = rect.width
    title = " ".join(filter(None, (node.name, region_name(node.region), view.product)))
    canvas.heading(x, y, width, title, tr("screens.tab-next"))
    for label, parts in _property_rows(canvas, view, node):
        y = _draw_property(canvas, x, y + 1, width, label, parts)
    y = _draw_log_comparison(canvas, x, y + 2, width, view, node) if node.tail and not view.is_playground else y + 1
    spare_rows = rect.bottom - y - 2
    if node.notes and spare_rows > 0:
        canvas.heading(x, y + 1, width, tr("screens.notes"))
        for note in node.notes:
            lines = wrap(note, width)
            if y + 2 + len(lines) > rect.bottom:
                continue
            for line in lines:
                canvas.put(x, y + 2, line, canvas.palette.data)
                y += 1


class _ClauseSpan(Span):
    """A span that is preceded by a comma, unless it starts a row."""


def _property_rows(canvas: Canvas, view: ShiftView, node: NodeView) -> list[tuple[str, list[Span]]]:
    """Return a label and a value for each property of the node that is known and worth showing."""
    palette = canvas.palette
    rows = [
        (tr("screens.role"), _role_spans(canvas, node)),
        (tr("screens.hears"), _peer_spans(canvas, view, node)),
    ]
    if node.load:  # otherwise the node is silent, or visible only through a monitor
        rows.append((tr("screens.load"), _load_spans(canvas, view, node)))
    if node.load_parts:
        rows.append((tr("screens.load-parts"), [Span(node.load_parts, palette.text)]))
    if node.links_known and node.clock_known and node.state != "down":
        rows.append((tr("terms.clock"), [_clock_skew_span(canvas, node)]))
    if node.disk:
        rows.append((tr("terms.disk"), [Span(DISK_FAULT_TEXTS[node.disk], palette.fault)]))
    if node.state != "ok" or node.catching_up:
        state = "catching-up" if node.catching_up else node.state
        rows.append((tr("screens.state"), [Span(tr_term(state), node_colour(canvas, node), bold=True)]))
    if node.resync:
        rows += _resync_rows(canvas, node.resync)
    if node.flags:
        flags = join_names([_flag_label(flag) for flag in node.flags], "")
        rows.append((tr("screens.you-set"), [Span(flags, palette.unanswered)]))
    if holdings := _describe_holdings(node):
        rows.append((tr("screens.holds"), [Span(holdings, palette.text)]))
    return rows


def _role_spans(canvas: Canvas, node: NodeView) -> list[Span]:
    """Return the node's role, with its term or epoch if it has one."""
    role = f"{node_glyph(node)} {tr_term(node.role_word)}"
    epoch = ""
    if node.epoch_letter:
        word = tr_term("term" if node.epoch_letter == "t" else "epoch")
        epoch = f"  {word} {node.epoch}"
    return [Span(role, canvas.palette.text, bold=True), Span(epoch, canvas.palette.muted)]


def _peer_spans(canvas: Canvas, view: ShiftView, node: NodeView) -> list[Span]:
    """Return the peers that the node hears, and then those that it doesn't."""
    palette = canvas.palette
    if not node.links_known:  # they would reveal the hidden fault
        return [Span(view.unknown, palette.muted)]
    if not node.hears:
        return [Span(tr("screens.nobody"), palette.fault)]
    spans = [Span(" ".join(node.hears), palette.ok)]
    peers = [other.name for other in view.nodes if other.name != node.name and other.role != "resource"]
    unreachable = [name for name in peers if name not in node.hears]
    if unreachable:
        spans.append(_ClauseSpan(tr("screens.hears-not", deaf=" ".join(unreachable)), palette.fault))
    return spans


def _load_spans(canvas: Canvas, view: ShiftView, node: NodeView) -> list[Span]:
    """Return a sparkline of the node's load, its current rate, and the length of its queue."""
    cluster_peak = max((count for other in view.nodes for count in other.load), default=0)
    queue = "  " + tr("screens.queued", waiting=node.waiting) if node.waiting else ""
    return [
        Span(sparkline(node.load, cluster_peak, 8), node_colour(canvas, node)),
        Span(f"  {node.per_second}/s", canvas.palette.muted),
        Span(queue, canvas.palette.unanswered),
    ]


def _describe_holdings(node: NodeView) -> str:
    """Say what the node holds, or else count its updates if it has no log to show them. May be empty."""
    held = [text for text in (node.holds, node.meter) if text]
    if held:
        return ", ".join(held)
    if node.newest and not node.tail:
        return tr("screens.updates", count=node.newest)
    return ""


def _resync_rows(canvas: Canvas, resync: ResyncProgress) -> list[tuple[str, list[Span]]]:
    """Return rows for a resync's progress and its rate."""
    palette = canvas.palette
    waits = [_ClauseSpan(tr("screens.resync-waits"), palette.unanswered)] if resync.waits else []
    rows = [(tr("screens.resync"), [Span(tr("screens.resync-going", percent=resync.percent), palette.text), *waits])]
    if resync.pace:
        pace = tr("screens.resync-pace", copied=resync.pace[0], added=resync.pace[1])
        rows.append(("", [Span(pace, palette.unanswered if resync.loses_ground else palette.muted)]))
    return rows


def _clock_skew_span(canvas: Canvas, node: NodeView) -> Span:
    skew_us = abs(node.clock_us)
    if skew_us < MILLISECOND_US:
        return Span(tr("screens.clock-right"), canvas.palette.muted)
    return Span(
        tr("screens.clock-ahead" if node.clock_us > 0 else "screens.clock-behind", by=format_seconds(skew_us)),
        canvas.palette.unanswered,
    )


def _flag_label(flag: str) -> str:
    return tr(f"screens.reads-{flag}") if flag in ("stale", "strong") else tr_term(flag)


def _draw_property(canvas: Canvas, x: int, y: int, width: int, label: str, spans: list[Span]) -> int:
    """Draw a label and its value, wrapping if necessary. Return the last row used."""
    cursor_x = max(x + _LABEL_WIDTH, canvas.put(x, y, label, canvas.palette.muted) + 1)
    for span in spans:
        text = tr("words.pause") + span.text if isinstance(span, _ClauseSpan) else span.text
        if cursor_x + text_width(text) <= x + width:
            cursor_x = canvas.put_spans(cursor_x, y, span._replace(text=text))
            continue
        for line in wrap(span.text, max(1, width - _LABEL_WIDTH), 3):
            y += cursor_x > x + _LABEL_WIDTH
            cursor_x = canvas.put_spans(x + _LABEL_WIDTH, y, span._replace(text=line))
    return y


def _draw_log_comparison(canvas: Canvas, x: int, y: int, width: int, view: ShiftView, node: NodeView) -> int:
    """Draw the end of the node's log above that of the leader. Return the row after them."""
    canvas.heading(x, y, width, tr("screens.log"), tr("screens.newest-right"))
    leaders = [other for other in view.nodes if other.leads and other.name != node.name]
    leader = max(leaders, key=lambda other: (not other.forked, other.epoch), default=None)
    diverges_at = None if leader is None else first_divergence(node.tail, node.tail_from, leader.tail, leader.tail_from)
    rows = [(node, canvas.palette.wrong if node.forked else canvas.palette.ok)]
    if leader is not None:
        rows.append((leader, canvas.palette.wrong if leader.forked else canvas.palette.ok))
    for row_node, colour in rows:
        y += 1
        _draw_property(
            canvas,
            x,
            y,
            width,
            f"  {clip_middle(row_node.name, _LABEL_WIDTH - 3)}",
            _entry_number_spans(canvas, row_node, diverges_at, colour, width - _LABEL_WIDTH),
        )
    if diverges_at is not None:
        same = Span(tr("screens.same-up-to", parted=diverges_at) + " ", canvas.palette.muted)
        y = _draw_property(canvas, x, y + 1, width, "", [same, Span(tr("screens.then-not"), canvas.palette.wrong)])
    return y + 1


def _entry_number_spans(
    canvas: Canvas, node: NodeView, diverges_at: int | None, colour: str, max_width: int
) -> list[Span]:
    """Return the end of a log as `417 418 419 420 421 … 427`. Entries are numbered from 1, positions from 0."""
    palette = canvas.palette
    end = node.tail_from + len(node.tail)
    first = max(node.tail_from, (diverges_at if diverges_at is not None else end - 5) - 2)
    held = range(first, end)
    if not held:
        return [Span(tr("screens.log-empty") if end == 0 else tr("screens.up-to", end=end), palette.muted)]
    numbers = [str(position + 1) for position in held[: max_width // 2]]  # at most this many can fit
    if len(numbers) < len(held):
        numbers += ["…", str(end)]
    while len(numbers) > 2 and len(" ".join(numbers)) > max_width:
        kept = len(numbers) - (3 if "…" in numbers else 2)
        numbers = [*numbers[:kept], "…", numbers[-1]]
    common = sum(diverges_at is None or position < diverges_at for position in held[: len(numbers)])
    after = " ".join(numbers[common:])
    return [Span(" ".join(numbers[:common]) + (" " if after else ""), palette.muted), Span(after, colour, bold=True)]
