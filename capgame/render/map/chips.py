"""Node chips: the box on the map with a replica's role, name and status, and below them its data (`chip_data`).

A leader is teal, a leader whose log will be discarded magenta, and a candidate amber. A crashed node is an outline.
"""

from __future__ import annotations

from dataclasses import replace

from capgame.i18n import tr, tr_term
from capgame.render.canvas import Canvas, Rect, Span, spans_width
from capgame.render.copies.cells import name_width
from capgame.render.copies.drawing import count_spans
from capgame.render.digits import HALF_HEIGHT_ROWS
from capgame.render.map.chip_data import (
    ROWS_WITH_COUNTS,
    PictureOptions,
    chain_position,
    draw_data_rows,
    is_value_beside_name,
    queue_spans,
    spans_that_fit,
    term_spans,
    value_span,
)
from capgame.render.map.chip_layout import FRAMED_CHIP_HEIGHT, chip_inside
from capgame.render.map.layout import MapLayout
from capgame.render.map.request_rows import draw_request_rows, request_row_count
from capgame.render.state import RenderState, TargetHint
from capgame.render.text import clip_middle, first_that_fits, text_width
from capgame.sim.nemesis.kinds import FaultKind
from capgame.values.units import SECOND_US
from capgame.views.copy_picture import CopyPicture
from capgame.views.shift.view import NodeState, NodeView, ReplicaStatus, ResyncProgress, ShiftView

ROLE_GLYPHS = {
    "primary": "♛", "leader": "♛", "backup": "♙", "follower": "♙", "middle": "♙", "candidate": "◇", "witness": "△",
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
HEALTHY_STATUSES = (ReplicaStatus.IDLE, ReplicaStatus.ANSWERING)
SPARKLINE_BLOCKS = "▁▂▃▄▅▆▇█"
_ROLE_WIDTH, _VALUE_WIDTH = 9, 6  # "candidate", and "x = 7" with a gap
_SHORT_STATUS_WORDS = {"catching-up": "syncing", "stale-ok": "stale", "disk-full": "disk"}


def draw_chips(canvas: Canvas, view: ShiftView, state: RenderState, layout: MapLayout) -> None:
    """Draw every node's chip, with target keys and the focus marker."""
    width = min((chip_inside(rect).width for rect in layout.chips.values()), default=0)
    names = name_width([*view.copies, *(state.merge.before if state.merge else ())])
    options = PictureOptions(width, names, state.merge)
    for node in view.nodes:
        rect = layout.chips.get(node.name)
        if rect is not None:
            _draw_chip(canvas, rect, node, view, state, options)


def node_glyph(node: NodeView) -> str:
    if node.seen_us_ago:
        return "?"
    if node.leads and node.state in ("ok", "slow"):  # a slow or drained leader keeps its glyph
        return ROLE_GLYPHS.get(node.role, "♙")
    return STATE_GLYPHS.get(node.state) or (
        DRAINED_GLYPH if "drained" in node.flags else ROLE_GLYPHS.get(node.role, "♙")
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


def _draw_chip(
    canvas: Canvas, rect: Rect, node: NodeView, view: ShiftView, state: RenderState, options: PictureOptions
) -> None:
    """Draw one node: its frame, name and status, its rows of data and requests, and any target key or focus marker."""
    background, inside = _chip_background(canvas, node), chip_inside(rect)
    _draw_chip_frame(canvas, rect, node, background)
    if background != canvas.palette.area:  # the picture's colours need a neutral ground
        canvas.fill(inside.x - 1, inside.y + 1, inside.width + 2, inside.height - 1, canvas.palette.chip)
    canvas.set_click_target(rect, ("node", node.name))
    request_rows = 0 if state.targets else request_row_count(view.requests, inside.height)
    data_rows = _data_row_count(view, inside.height - 1 - request_rows)
    if view.requests is not None and request_rows:
        draw_request_rows(
            canvas, inside._replace(y=inside.bottom - request_rows, height=request_rows), node.name, view.requests
        )
    below, picture = inside._replace(y=inside.y + 1, height=data_rows), view.copy_at(node.name)
    x = _draw_name(canvas, inside, node, background) + 1
    room = inside.right - x
    if is_value_beside_name(below, picture, view) and not node.quorum:
        status = _draw_value_beside_name(canvas, Rect(x, inside.y, room, 1), node, view, has_picture=below.height > 0)
    else:
        status = _status_spans(canvas, node, picture, room, with_role=True)
    canvas.put_right(inside.right - 1, inside.y, *status)
    if below.height and node.state != "down":
        draw_data_rows(canvas, below, node, view, options)
    target = state.targets.get(node.name)
    if target is not None:
        _draw_target_key(canvas, rect, inside, target)
    if target is not None and target.consequence and data_rows:
        if data_rows >= ROWS_WITH_COUNTS:
            _draw_consequence_row(canvas, rect, inside, target, background)
        else:
            _draw_consequence_beside_name(canvas, inside, node, target, background)
    if node.name in (state.selected or {state.focus or (view.requests.target if view.requests else "")}):
        _draw_focus(canvas, rect)


def _data_row_count(view: ShiftView, free_rows: int) -> int:
    """Return the rows for a replica's data. In the playground, a bar of one key would say no more than its value."""
    has_one_value = view.is_playground and any(copy.large for copy in view.copies)
    if has_one_value and free_rows < HALF_HEIGHT_ROWS:
        return min(free_rows, 1)
    return free_rows


def _draw_value_beside_name(
    canvas: Canvas, row: Rect, node: NodeView, view: ShiftView, *, has_picture: bool
) -> list[Span]:
    """Draw the node's value at the start of `row` if it fits. Return the status for the caller to draw at its end."""
    picture, room = view.copy_at(node.name), row.width
    least = text_width(picture.values[-1]) + 1 if picture else 0
    details = spans_that_fit(term_spans(canvas, node, view), room - least)
    is_well = _status_word(node) == node.role_word  # otherwise its condition matters more than the details
    reserved = (0 if has_picture else least) + is_well * spans_width(details)
    with_role = view.is_playground and room >= _ROLE_WIDTH + _VALUE_WIDTH
    status = _status_spans(canvas, node, picture, room - reserved, with_role=with_role)
    queue = queue_spans(canvas, node, view, tr("screens.comma") if status else "")
    status += spans_that_fit(queue, room - spans_width([*status, *details]))
    spelled_out = term_spans(canvas, node, view, is_wide=True)
    if picture and spans_width([*status, *spelled_out]) + text_width(picture.values[0]) < room:
        details = spelled_out
    status += spans_that_fit(details, room - spans_width(status))
    if picture and view.is_playground and not has_picture:
        spare = room - spans_width(status) - text_width(picture.values[0]) - 2
        status = [*count_spans(canvas, picture.counts, spare), *[Span(" ")] * bool(status), *status]
    if (room := room - spans_width(status) - bool(status)) >= least - 1:
        canvas.put_spans(row.x, row.y, value_span(canvas, node, picture, room)._replace(bold=False))
    return status


def _draw_chip_frame(canvas: Canvas, rect: Rect, node: NodeView, background: str) -> None:
    is_gone = node.state == "down" or bool(node.seen_us_ago)
    if rect.height < FRAMED_CHIP_HEIGHT:
        canvas.fill(*rect, background)
        if not canvas.mode.coloured:
            _draw_side_edges(canvas, rect, "▐", "▌", canvas.palette.text)
        elif is_gone:
            _draw_side_edges(canvas, chip_inside(rect), "┊", "┊", canvas.palette.dim)
    elif is_gone:
        canvas.fill(*rect, background)
        canvas.box(*rect, canvas.palette.dim)
    else:
        canvas.soft_box(*rect, background)


def _draw_name(canvas: Canvas, inside: Rect, node: NodeView, background: str) -> int:
    """Draw the glyph and the name; return the column after them."""
    palette = canvas.palette
    colour = node_colour(canvas, node)
    name_colour = palette.text if node.state == "ok" else palette.muted
    return canvas.put_spans(
        inside.x, inside.y, Span(f"{node_glyph(node)} ", colour, bold=True),
        Span(clip_middle(node.name, inside.width - 2), name_colour, bold=True), bg=background,
    )  # fmt: skip


def _status_spans(
    canvas: Canvas, node: NodeView, picture: CopyPicture | None, max_width: int, *, with_role: bool
) -> list[Span]:
    """Return the status beside a node's name: its condition, and a label if it is allowed to serve stale reads.

    That label has priority, because nothing else on the screen explains those reads.
    """
    wordings: list[str] = []
    if picture is not None and picture.serves_stale and not node.status.is_incorrect:
        wordings = [tr("copies.stale-allowed"), tr("copies.stale-allowed-short")]
    labels = [Span(text, canvas.palette.text) for text in wordings if text_width(text) <= max_width]
    if not labels:
        return _condition_spans(canvas, node, max_width, with_role=with_role)
    unflagged = replace(node, flags=tuple(flag for flag in node.flags if flag != "stale"))
    separator = Span(" · ", canvas.palette.muted)
    for label in labels:
        room = max_width - spans_width([separator, label])
        if condition := _condition_spans(canvas, unflagged, room, with_role=False):
            return [*condition, separator, label]
    return labels[:1]


def _condition_spans(canvas: Canvas, node: NodeView, max_width: int, *, with_role: bool) -> list[Span]:
    """Return the node's condition and how it serves its customers or, if both don't fit, the more important one."""
    word = _status_word(node)
    is_role = word == node.role_word and not node.place
    is_unlabelled = word in UNLABELLED_ROLES or (is_role and not with_role)
    text = "" if is_unlabelled else first_that_fits(max_width, *_status_wordings(node, word))
    if node.quorum:
        text = first_that_fits(max_width, f"{text} {node.quorum[0]}".lstrip(), *node.quorum)
    condition = Span(text, _status_colour(canvas, node, word))
    problem = _problem_span(canvas, node.status, max_width)
    if not problem.text:
        return [condition] if condition.text else []
    is_repeated = node.status is ReplicaStatus.STALE and word in ("stale", "stale-ok")  # "stale, stale answers"
    if is_repeated or not condition.text:
        return [problem]
    both = [condition, Span(tr("screens.comma"), canvas.palette.muted), problem]
    if spans_width(both) <= max_width:
        return both
    return [problem] if is_role else [condition]


def _status_wordings(node: NodeView, word: str) -> list[str]:
    """Return the ways to show the node's status `word`, the most informative first."""
    wordings = [tr_term(word), tr_term(_SHORT_STATUS_WORDS.get(word, word))]
    if node.led_last:
        crown = ROLE_GLYPHS["leader"]  # the glyph before the name says that it is down
        wordings[:0] = tr("screens.leader-down"), f"{crown} {tr_term(word)}", crown
    if node.resync and word == _resync_label(node.resync):
        wordings.append(f"{node.resync.percent}%")
    if word == FaultKind.CLOCK and node.clock_known:
        decimals = 1 if abs(node.clock_us) >= SECOND_US else 2
        seconds = round(node.clock_us / SECOND_US, decimals)
        wordings.insert(0, f"{tr_term(word)} {seconds:+g} s")
    if word == NodeState.SLOW and _operator_flag(node):
        wordings.insert(0, f"{STATE_GLYPHS[NodeState.SLOW]} {tr_term(_operator_flag(node))}")
    return wordings


def _status_colour(canvas: Canvas, node: NodeView, word: str) -> str:
    if word != node.role_word:
        return node_colour(canvas, node)
    return canvas.palette.text if node.leads or node.quorum else canvas.palette.muted


def _problem_span(canvas: Canvas, status: ReplicaStatus, max_width: int) -> Span:
    """Return that a replica refuses or answers wrongly; empty if it doesn't, or if the words don't fit."""
    if status in HEALTHY_STATUSES:
        return Span("")
    colour = canvas.palette.wrong if status.is_incorrect else canvas.palette.unanswered
    return Span(first_that_fits(max_width, tr(f"display.status-{status}")), colour, bold=True)


def _status_word(node: NodeView) -> str:
    """Return the word beside the node's name.

    In order of priority: the age of stale information, recovery progress, the node's state, an operator flag, a
    hardware fault, the position in a chain, and the role.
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
    position = chain_position(node) if node.place and node.role == "middle" else ""
    return flag or hardware_fault or position or node.role_word


def _operator_flag(node: NodeView) -> str:
    """Return the flag that the player set, or "". A leader is "stale-ok": it may serve stale reads."""
    flag = next((flag for flag in OPERATOR_FLAGS if flag in node.flags), "")
    return "stale-ok" if flag == "stale" and node.leads else flag


def _resync_label(resync: ResyncProgress) -> str:
    return tr("screens.resync-chip-waits") if resync.waits else tr("screens.resync-chip", percent=resync.percent)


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
    """Replace the chip's status with the move's consequence: its other rows have the data to decide on."""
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
