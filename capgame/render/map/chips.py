"""Node chips: the box on the map that shows a replica's role, log position and load.

    ♛ n1  primary     role glyph, name, and a status word unless there is nothing to note
    e7       #424     epoch or term; newest log entry and lag, or the strategy's own meter
    ▄▂▁▁▂▄▂▁ 43/s     load, preceded by the queue length (`q12`) if requests are waiting

A leader is teal, a leader whose log will be discarded magenta, and a candidate amber. A crashed node is an empty
outline.
"""

from __future__ import annotations

from dataclasses import replace

from capgame.i18n import tr, tr_term
from capgame.render.canvas import Canvas, Rect, Span
from capgame.render.map.chip_data import chain_position, data_spans, draw_data_rows, has_status_row, problem_span
from capgame.render.map.layout import MapLayout
from capgame.render.state import RenderState, TargetHint
from capgame.render.text import clip, clip_middle, first_that_fits, text_width
from capgame.values.units import format_seconds
from capgame.views.shift.view import NodeState, NodeView, ResyncProgress, ShiftView

ROLE_GLYPHS = {
    "primary": "♛", "leader": "♛", "backup": "○", "follower": "○", "middle": "○", "candidate": "◇", "witness": "△",
    "holder": "◐", "head": "◂", "tail": "▸", "resource": "▣",
}  # fmt: skip
STATE_GLYPHS = {
    NodeState.DOWN: "✕",
    NodeState.PAUSED: "‖",
    NodeState.FENCED: "⊘",
    NodeState.FROZEN: "□",
    NodeState.SLOW: "≈",
}
DRAINED_GLYPH = "▽"
OPERATOR_FLAGS = ("drained", "stale", "strong")  # set by the player's moves on a running node
# Roles for which the glyph is enough.
UNLABELLED_ROLES = frozenset({"follower", "backup", "middle", "holder", "replica", "owner"})
NOTABLE_SKEW_US = 50_000  # clock skew from which the chip says "clock"
NORMAL_LAG_ENTRIES = 5  # this many entries may simply be in flight
SPARKLINE_BLOCKS = "▁▂▃▄▅▆▇█"
_SHORT_STATUS_WORDS = {"stale-ok": "stale", "disk-full": "disk"}


def draw_chips(canvas: Canvas, view: ShiftView, state: RenderState, layout: MapLayout) -> None:
    """Draw every node's chip, with target keys and the focus marker."""
    peak_load = max((count for node in view.nodes for count in node.load), default=0)
    for node in view.nodes:
        rect = layout.chips.get(node.name)
        if rect is not None:
            _draw_chip(canvas, rect, node, view, peak_load, state)


def node_glyph(node: NodeView) -> str:
    if node.seen_us_ago:
        return "?"
    if node.leads and node.state in ("ok", "slow"):  # a slow or drained leader keeps its glyph
        return ROLE_GLYPHS.get(node.role, "○")
    return STATE_GLYPHS.get(node.state) or (
        DRAINED_GLYPH if "drained" in node.flags else ROLE_GLYPHS.get(node.role, "○")
    )


def node_colour(canvas: Canvas, node: NodeView) -> str:
    palette = canvas.palette
    if node.state == "down":
        return palette.fault
    if node.state != "ok" or node.role == "candidate" or "drained" in node.flags or node.seen_us_ago:
        return palette.unanswered
    if node.leads:
        return palette.wrong if node.forked else palette.ok
    return palette.muted


def sparkline(load: tuple[int, ...], cluster_peak: int, width: int) -> str:
    """Return a bar per second of `load`, newest last. The node's own peak is scaled by its ratio to `cluster_peak`."""
    shown = load[-width:] if width > 0 else ()
    peak = max(shown, default=0)
    top = 2 + 3 * peak // cluster_peak if cluster_peak else 0
    bars = "".join(SPARKLINE_BLOCKS[round(count * top / peak) if peak else 0] for count in shown)
    return bars.rjust(max(0, width), "·")


def _chip_background(canvas: Canvas, node: NodeView) -> str:
    palette = canvas.palette
    if node.state == "down" or node.seen_us_ago:
        return palette.area
    if node.state in {"paused", "frozen", "fenced"}:
        return palette.chip_silent
    if node.leads:
        return palette.chip_loses if node.forked else palette.chip_leads
    return palette.chip_campaigns if node.role == "candidate" else palette.chip


def _draw_chip(canvas: Canvas, rect: Rect, node: NodeView, view: ShiftView, peak_load: int, state: RenderState) -> None:
    background = _chip_background(canvas, node)
    inside = _draw_chip_frame(canvas, rect, node, background)
    canvas.set_click_target(rect, ("node", node.name))
    # two rows can't hold both data and details
    if view.display is None or (view.display.everything and inside.height < 3):
        _draw_detailed_content(canvas, inside, node, peak_load, background)
    else:
        _draw_data_content(canvas, inside, node, view, background)
    target = state.targets.get(node.name)
    if target is not None:
        _draw_target_key(canvas, rect, inside, target)
    if target is not None and target.consequence and inside.height >= 2:
        if view.is_simple and inside.height == 2:
            _draw_consequence_beside_name(canvas, inside, node, target, background)
        else:
            _draw_consequence_row(canvas, rect, inside, target, background)
    if node.name in (state.selected or {state.focus}):
        _draw_focus(canvas, rect)


def _draw_detailed_content(canvas: Canvas, inside: Rect, node: NodeView, peak_load: int, background: str) -> None:
    _draw_name(canvas, inside, node, background)
    status_word = _status_word(node, small=inside.height < 3)
    if inside.height == 1 and node.newest is not None:
        status_word = node.meter or node.holds or f"#{node.newest}"
    _draw_status(canvas, inside, node, status_word, background)
    if inside.height >= 2:
        _draw_replica_row(canvas, inside, node, background)
    if inside.height >= 3 and (node.load or node.state == "down"):
        _draw_load_row(canvas, inside, node, peak_load, background)
    elif inside.height >= 3 and node.age_us and not node.seen_us_ago:
        canvas.put(
            inside.x,
            inside.y + 2,
            tr("screens.ago", since=format_seconds(node.age_us)),
            canvas.palette.muted,
            background,
        )


def _draw_data_content(canvas: Canvas, inside: Rect, node: NodeView, view: ShiftView, background: str) -> None:
    """Draw the chip of a level with `show`. Status or data without a row of its own goes beside the name."""
    max_width = inside.right - _draw_name(canvas, inside, node, background) - 1
    status = problem_span(canvas, node)
    if inside.height == 1 and node.data is not None:
        canvas.put_right(inside.right - 1, inside.y, *data_spans(canvas, node, max_width), bg=background)
    elif not has_status_row(inside, view) and node.state == "ok" and status and text_width(status.text) <= max_width:
        canvas.put_right(inside.right - 1, inside.y, status, bg=background)
    else:
        simplified = replace(node, untold=0, waiting=0) if view.is_simple else node
        word = _status_word(simplified, small=inside.height < 3)
        repeats_position = view.is_simple and node.place and word in (node.role, chain_position(node))
        if not repeats_position:
            _draw_status(canvas, inside, node, word, background)
    if inside.height >= 2:
        draw_data_rows(canvas, inside, node, view, background)


def _draw_chip_frame(canvas: Canvas, rect: Rect, node: NodeView, background: str) -> Rect:
    """Draw the chip's background and edges. Return the rectangle for its text."""
    x, y, width, height = rect
    if height < 4:
        canvas.fill(x, y, width, height, background)
        if not canvas.mode.coloured:
            _draw_side_edges(canvas, rect, "▐", "▌", canvas.palette.text)
        return Rect(x + 1, y, width - 2, height)
    if node.state == "down" or node.seen_us_ago:
        canvas.fill(x, y, width, height, background)
        canvas.box(x, y, width, height, canvas.palette.dim)
    else:
        canvas.soft_box(x, y, width, height, background)
    return Rect(x + 2, y + 1, width - 4, height - 2)


def _draw_name(canvas: Canvas, inside: Rect, node: NodeView, background: str) -> int:
    """Draw the glyph and the name; return the column after them."""
    palette = canvas.palette
    colour = node_colour(canvas, node)
    name_colour = palette.text if node.state == "ok" else palette.muted
    return canvas.put_spans(
        inside.x, inside.y, Span(f"{node_glyph(node)} ", colour, bold=True),
        Span(clip_middle(node.name, inside.width - 2), name_colour, bold=True), bg=background,
    )  # fmt: skip


def _draw_status(canvas: Canvas, inside: Rect, node: NodeView, status_word: str, background: str) -> None:
    palette = canvas.palette
    colour = node_colour(canvas, node)
    if status_word == "catching-up" and not _fits_beside_name(tr_term(status_word), node, inside):
        status_word = "syncing"
    status_word = _shorten_status(status_word, node, inside)
    if node.resync and status_word == _resync_label(node.resync) and not _fits_beside_name(status_word, node, inside):
        status_word = f"{node.resync.percent}%"
    if status_word == "slow" and _operator_flag(node) and inside.height < 3:  # taller chips show the flag in row 3
        combined = f"{STATE_GLYPHS[NodeState.SLOW]} {tr_term(_operator_flag(node))}"
        status_word = combined if _fits_beside_name(combined, node, inside) else status_word
    if status_word in UNLABELLED_ROLES or not _fits_beside_name(tr_term(status_word), node, inside):
        return
    role_colour = palette.text if node.leads else palette.muted
    canvas.put_right(
        inside.right - 1,
        inside.y,
        Span(tr_term(status_word), role_colour if status_word == node.role else colour),
        bg=background,
    )


def _shorten_status(status_word: str, node: NodeView, inside: Rect) -> str:
    if status_word in _SHORT_STATUS_WORDS and not _fits_beside_name(tr_term(status_word), node, inside):
        return _SHORT_STATUS_WORDS[status_word]
    return status_word


def _fits_beside_name(status_word: str, node: NodeView, inside: Rect) -> bool:
    return text_width(f"{node_glyph(node)} {node.name}{status_word}") < inside.width


def _status_word(node: NodeView, *, small: bool) -> str:
    """Return the word beside the node's name.

    In order of priority: the age of stale information, recovery progress, the node's state, an operator flag, a
    hardware fault, the queue length, the position in a chain, the count of unreplicated updates, and the role.
    """
    if node.seen_us_ago:
        return tr("screens.ago", since=f"{node.seen_us_ago // 1_000_000}s")
    if node.catching_up:
        return "catching-up"
    flag = _operator_flag(node)
    if node.resync and node.state in ("ok", "slow") and not flag and not node.disk:
        return _resync_label(node.resync)
    if node.state != "ok" and not (node.state == "slow" and flag and not node.leads):  # the glyph shows "slow"
        return node.state
    if node.disk:
        hardware_fault = "disk-full" if node.disk == "full" else "disk"
    elif abs(node.clock_us) >= NOTABLE_SKEW_US:
        hardware_fault = "clock"
    else:
        hardware_fault = ""
    queue = f"q{node.waiting}" if small and node.waiting and node.role in UNLABELLED_ROLES else ""
    position = chain_position(node) if node.place and node.role == "middle" else ""
    unreplicated = tr("screens.owed", untold=node.untold) if node.untold >= NORMAL_LAG_ENTRIES else ""
    return flag or hardware_fault or queue or position or unreplicated or node.role


def _operator_flag(node: NodeView) -> str:
    """Return the flag that the player set, or "". A leader is "stale-ok": it may serve stale reads."""
    flag = next((flag for flag in OPERATOR_FLAGS if flag in node.flags), "")
    return "stale-ok" if flag == "stale" and node.leads else flag


def _resync_label(resync: ResyncProgress) -> str:
    return tr("screens.resync-chip-waits") if resync.waits else tr("screens.resync-chip", percent=resync.percent)


def _draw_replica_row(canvas: Canvas, inside: Rect, node: NodeView, background: str) -> None:
    palette = canvas.palette
    if node.state == "down":
        return  # the contents of a crashed node are unknown
    epoch = f"{node.epoch_letter}{node.epoch}" if node.epoch_letter else ""
    epoch_colour = palette.unanswered if node.role == "candidate" else palette.muted
    end = canvas.put(inside.x, inside.y + 1, clip(epoch, inside.width), epoch_colour, background)
    max_width = inside.right - end - 1
    canvas.put_right(inside.right - 1, inside.y + 1, *_replica_spans(canvas, node, max_width), bg=background)


def _replica_spans(canvas: Canvas, node: NodeView, max_width: int) -> list[Span]:
    palette = canvas.palette
    if node.meter:
        return [Span(clip(node.meter, max_width), palette.data, bold=True)]
    if node.newest is None:
        return []
    if node.holds:  # omit the lag: beside an amount, a count of entries would be read as money
        held = node.holds if text_width(node.holds) <= max_width else node.holds_figure
        if node.forked:
            colour = palette.wrong
        elif node.lag < -NORMAL_LAG_ENTRIES:
            colour = palette.unanswered
        else:
            colour = palette.data
        return [Span(clip(held, max_width), colour, bold=True)]
    newest = Span(f"#{node.newest}", palette.wrong if node.forked else palette.data, bold=True)
    lag = Span(f" {node.lag:+d}" if node.lag else "", palette.wrong if node.forked else palette.unanswered)
    if text_width(newest.text) + text_width(lag.text) <= max_width:
        return [newest, lag]
    return [newest] if text_width(newest.text) <= max_width else []


def _draw_load_row(canvas: Canvas, inside: Rect, node: NodeView, peak_load: int, background: str) -> None:
    palette = canvas.palette
    y = inside.y + 2
    rate = f"{node.per_second}/s"
    queue = f"q{node.waiting} " if node.waiting else ""
    width = min(8, inside.width - text_width(rate) - 1 - text_width(queue))
    status_word = _shorten_status(_status_word(node, small=False), node, inside)
    flag = _shorten_status(_operator_flag(node), node, inside)
    # Show the operator's flag here if it did not fit beside the name, or if "slow" took its place there.
    if flag and (
        status_word == "slow" or (status_word == flag and not _fits_beside_name(tr_term(status_word), node, inside))
    ):
        canvas.put(inside.x, y, tr_term(flag), node_colour(canvas, node), background)
        if width < text_width(tr_term(flag)):
            return
    elif width > 0:
        bars = sparkline(node.load, peak_load, width)
        canvas.put(inside.x, y, bars, node_colour(canvas, node) if node.leads else palette.dim, background)
    canvas.put_right(
        inside.right - 1, y, Span(queue, palette.unanswered, True), Span(rate, palette.muted), bg=background
    )


def _draw_target_key(canvas: Canvas, rect: Rect, inside: Rect, target: TargetHint) -> None:
    canvas.put(rect.x, inside.y, f" {target.key} ", canvas.palette.background, canvas.palette.you, bold=True)


def _draw_consequence_row(canvas: Canvas, rect: Rect, inside: Rect, target: TargetHint, background: str) -> None:
    """Replace the chip's last row with the move's consequence."""
    row = inside.bottom - 1
    canvas.fill(inside.x, row, inside.width, 1, background)
    span = _consequence_span(canvas, target, rect.width - 2)
    canvas.put_spans(inside.x if text_width(span.text) <= inside.width else rect.x + 1, row, span, bg=background)


def _draw_consequence_beside_name(
    canvas: Canvas, inside: Rect, node: NodeView, target: TargetHint, background: str
) -> None:
    """Replace the chip's status with the move's consequence: its only other row has the data to decide on."""
    x = inside.x + 2 + text_width(node.name)
    if x + 1 < inside.right:
        canvas.fill(x, inside.y, inside.right - x, 1, background)
        span = _consequence_span(canvas, target, inside.right - x - 1)
        canvas.put_right(inside.right - 1, inside.y, span, bg=background)


def _consequence_span(canvas: Canvas, target: TargetHint, max_width: int) -> Span:
    """Return the consequence, or a mark if it doesn't fit. The headline shows it in full."""
    palette = canvas.palette
    on_success = (palette.text, "?") if target.uncertain else (palette.ok, "✓")
    colour, mark = on_success if target.succeeds else (palette.unanswered, "✕")
    return Span(first_that_fits(max_width, target.consequence, mark), colour, bold=True)


def _draw_focus(canvas: Canvas, rect: Rect) -> None:
    # In monochrome every small chip has half-block edges, so the focused one needs full blocks.
    left, right = "▐▌" if canvas.mode.coloured else "██"
    _draw_side_edges(canvas, rect, left, right, canvas.palette.you)


def _draw_side_edges(canvas: Canvas, rect: Rect, left: str, right: str, fg: str) -> None:
    for row in range(rect.y, rect.bottom):
        canvas.put(rect.x - 1, row, left, fg)
        canvas.put(rect.right, row, right, fg)
