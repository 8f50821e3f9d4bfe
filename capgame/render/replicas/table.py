"""Draws the table of replicas: each node's name and term, then its log or its keys, and then a remark.

                term    #1    #2    #3   [ ] known to be committed  ( ) not
    ♛ n1 leader    4  [ 1 ] ( 2 ) ( 4 )
    ♙ n2           4  [ 1 ] ( 2 )
    ✕ n3 down      3  ( 1 ) ( 3 )

If there are more nodes than rows, the table is drawn in two halves, side by side.
"""

from __future__ import annotations

from collections.abc import Sequence
from math import ceil

from capgame.i18n import tr, tr_term
from capgame.render.canvas import Canvas, Rect, Span
from capgame.render.map.chips import UNLABELLED_ROLES, node_colour, node_glyph
from capgame.render.replicas.keys import draw_key_columns
from capgame.render.replicas.logs import describe_overwrite, draw_log_columns, term_colours
from capgame.render.replicas.rows import TableRow
from capgame.render.state import RenderState
from capgame.render.text import clip, clip_middle, first_that_fits, text_width
from capgame.views.shift.view import NodeState, NodeView, ShiftView

_MAX_NAME_WIDTH = 10
_ROLE_WIDTH = 9  # "candidate"
_MIN_WIDTH_FOR_ROLES = 60
_LOG_REMARK_SHARE = 0.3  # of the width; it is always kept free, so that a remark doesn't move the columns
_KEY_REMARK_WIDTH = 12  # "123 waiting"


def table_heights(view: ShiftView) -> tuple[int, int, int]:
    """Return the table's height with tall rows, with plain rows, and in two halves."""
    count = len(view.stores)
    return 1 + 2 * count, 1 + count, 1 + ceil(count / 2)


def draw_replica_table(canvas: Canvas, view: ShiftView, state: RenderState) -> None:  # noqa: ARG001 (common signature)
    nodes = [node for node in view.nodes if node.name in view.stores]
    rows_per_half = canvas.height - 1
    if len(nodes) <= rows_per_half:
        _draw_table(canvas, Rect(0, 0, canvas.width, canvas.height), view, nodes)
        return
    half = Rect(0, 0, canvas.width // 2, canvas.height)
    _draw_table(canvas, half, view, nodes[:rows_per_half])
    _draw_table(canvas, half._replace(x=half.right), view, nodes[rows_per_half:])


def _draw_table(canvas: Canvas, area: Rect, view: ShiftView, nodes: Sequence[NodeView]) -> None:
    is_tall = area.height > 2 * len(view.stores)
    pitch = 2 if is_tall else 1
    rows = [TableRow(view.stores[node.name], area.y + 1 + pitch * index, is_tall) for index, node in enumerate(nodes)]
    x = _draw_names(canvas, area, nodes, rows)
    x = _draw_terms(canvas, x, area.y, nodes, rows)
    has_logs = any(row.store.log is not None for row in rows)
    has_keys = bool(rows[0].store.cells)
    remark_width = round(area.width * _LOG_REMARK_SHARE) if has_logs else _KEY_REMARK_WIDTH
    right = area.right - remark_width
    if has_logs:
        width = (right - x) // 2 if has_keys else right - x
        x = draw_log_columns(canvas, Rect(x, area.y, width, area.height), rows)
    if has_keys:
        x = draw_key_columns(canvas, Rect(x, area.y, right - x, area.height), rows, view.stores.values())
    _draw_remarks(canvas, Rect(x + 1, area.y, area.right - x - 1, area.height), rows)


def _draw_names(canvas: Canvas, area: Rect, nodes: Sequence[NodeView], rows: Sequence[TableRow]) -> int:
    """Draw each node's glyph, name and role, which a click selects. Return the column after them."""
    name_width = min(_MAX_NAME_WIDTH, max(text_width(node.name) for node in nodes))
    role_x = area.x + 3 + name_width + 1
    role_width = _ROLE_WIDTH if area.width >= _MIN_WIDTH_FOR_ROLES else 0
    for node, row in zip(nodes, rows, strict=True):
        colour = node_colour(canvas, node)
        name_colour = canvas.palette.muted if row.store.is_disk else canvas.palette.text
        name = Span(clip_middle(node.name, name_width), name_colour, bold=True)
        canvas.put_spans(area.x + 1, row.y, Span(f"{node_glyph(node)} ", colour, bold=True), name)
        if role_width:
            canvas.put(role_x, row.y, clip(_role(node), role_width), colour)
        canvas.set_click_target(Rect(area.x, row.y, role_x + role_width - area.x, 1), ("node", node.name))
    return role_x + role_width


def _role(node: NodeView) -> str:
    if node.state != NodeState.OK:
        return tr_term(node.state)
    return "" if node.role in UNLABELLED_ROLES else tr_term(node.role_word)


def _draw_terms(canvas: Canvas, x: int, y: int, nodes: Sequence[NodeView], rows: Sequence[TableRow]) -> int:
    """Draw each node's current term or epoch, if the protocol has one. Return the column after them."""
    if all(row.store.term is None for row in rows):
        return x + 1
    has_terms = any(node.epoch_letter == "t" for node in nodes)
    end = canvas.put(x, y, tr_term("term" if has_terms else "epoch"), canvas.palette.muted)
    for row in rows:
        term = row.store.term
        if term is None:
            continue
        colour = term_colours(canvas.palette, term)[0] if isinstance(term, int) else canvas.palette.text
        canvas.put_right(end - 1, row.y, Span(clip(str(term), end - x), colour, bold=True))
    return end + 2


def _draw_remarks(canvas: Canvas, area: Rect, rows: Sequence[TableRow]) -> None:
    """Draw the legend of the brackets, and for each row what it has overwritten, or else its notes."""
    palette = canvas.palette
    logs = [row.store.log for row in rows if row.store.log is not None]
    if any(log.committed is not None for log in logs):
        legend = first_that_fits(area.width, tr("stores.legend-full"), tr("stores.legend"), tr("stores.legend-brief"))
        canvas.put(area.x, area.y, legend, palette.muted)
    elif logs:
        canvas.put(area.x, area.y, first_that_fits(area.width, tr("stores.no-commit-index")), palette.muted)
    for row in rows:
        store = row.store
        if store.log is not None and store.log.overwritten:
            remark = Span(first_that_fits(area.width, *describe_overwrite(store.log)), palette.fault, bold=True)
        elif store.notes:
            remark = Span(first_that_fits(area.width, *store.notes), palette.unanswered)
        elif store.is_disk:
            remark = Span(first_that_fits(area.width, tr("stores.on-disk")), palette.muted)
        else:
            continue
        canvas.put_spans(area.x, row.y, remark)
