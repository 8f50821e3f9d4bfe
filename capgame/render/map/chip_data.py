"""The contents of a node's chip in levels with a `show` key: its data, and how it is answering clients.

    ○ n3                  ○ n3     refusing
    $104 ≠                $104 ≠      t1 #22
    refusing

The term, the log index and the load appear only if the view enables them.
"""

from __future__ import annotations

from capgame.i18n import tr, tr_term
from capgame.levels.sections.display import ScreenDetail
from capgame.render.canvas import Canvas, Rect, Span, spans_width
from capgame.render.text import clip, text_width
from capgame.views.shift.view import NodeView, ReplicaStatus, ShiftView

HEALTHY_STATUSES = (ReplicaStatus.IDLE, ReplicaStatus.ANSWERING)


def problem_span(canvas: Canvas, node: NodeView) -> Span | None:
    """Return the node's status if it is failing its clients, otherwise None."""
    if node.data is None or node.data.status in HEALTHY_STATUSES:
        return None
    colour = canvas.palette.wrong if node.data.status.is_incorrect else canvas.palette.unanswered
    return Span(tr(f"display.status-{node.data.status}"), colour, bold=True)


def chain_position(node: NodeView) -> str:
    """Return "head", "2nd" or "tail" for a member of a chain."""
    if node.role != "middle":
        return tr_term(node.role)
    ordinals = {2: tr("screens.second"), 3: tr("screens.third")}
    return ordinals.get(node.place, tr("screens.nth", place=node.place))


def has_status_row(inside: Rect, view: ShiftView) -> bool:
    """Return whether the status gets its own row. With all details shown, they need that row instead."""
    return inside.height >= 3 and view.is_simple


def draw_data_rows(canvas: Canvas, inside: Rect, node: NodeView, view: ShiftView, background: str) -> None:
    """Draw the rows below the name."""
    if node.state == "down":
        return
    palette = canvas.palette
    right = inside.right - 1
    end = canvas.put_spans(inside.x, inside.y + 1, *data_spans(canvas, node, inside.width), bg=background)
    details = _detail_spans(canvas, node, view, inside.right - end)
    beside = _spans_that_fit(details, inside.right - end)
    canvas.put_right(right, inside.y + 1, *beside, bg=background)
    if inside.height < 3:
        return
    status = problem_span(canvas, node)
    if status is None and node.data is not None and node.data.status is ReplicaStatus.ANSWERING:
        status = Span(tr("display.status-answering"), palette.muted)
    end = inside.x
    if status is not None and has_status_row(inside, view):
        end = canvas.put_spans(end, inside.y + 2, status._replace(text=clip(status.text, inside.width)), bg=background)
    canvas.put_right(right, inside.y + 2, *_spans_that_fit(details[len(beside) :], inside.right - end), bg=background)


def data_spans(canvas: Canvas, node: NodeView, max_width: int) -> list[Span]:
    palette = canvas.palette
    if node.data is None:
        return [Span(clip(node.meter or node.holds, max_width), palette.muted)]
    mark = " ≠" if node.data.differs and text_width(node.data.text) + 2 <= max_width else ""
    return [
        Span(clip(node.data.text, max_width) + mark, palette.wrong if node.data.differs else palette.text, bold=True)
    ]


def _detail_spans(canvas: Canvas, node: NodeView, view: ShiftView, max_width: int) -> list[Span]:
    """Return the details in order of importance. The simple screen spells out a term that fits in `max_width`."""
    palette = canvas.palette
    spans = []
    if node.place and view.is_simple:  # beside the name, the status would hide it just when it matters
        spans.append(Span(f" {chain_position(node)}", palette.text))
    if view.shows(ScreenDetail.TERMS) and node.epoch_letter:
        colour = palette.unanswered if node.role == "candidate" else palette.muted
        short = f" {node.epoch_letter}{node.epoch}"
        long = f" {tr_term('term' if node.epoch_letter == 't' else 'epoch')} {node.epoch}"
        spans.append(Span(long if view.is_simple and text_width(long) <= max_width else short, colour))
    if view.shows(ScreenDetail.LOG) and node.newest is not None and not node.own_count:
        lag = f" {node.lag:+d}" if node.lag else ""
        if node.forked:
            colour = palette.wrong
        elif node.lag:
            colour = palette.unanswered
        else:
            colour = palette.data
        spans.append(Span(f" #{node.newest}{lag}", colour))
    if view.shows(ScreenDetail.LOAD) and node.load:
        spans.append(Span(f" {node.per_second}/s", palette.muted))
        if node.waiting:
            spans.append(Span(f" q{node.waiting}", palette.unanswered, bold=True))
    return spans


def _spans_that_fit(spans: list[Span], max_width: int) -> list[Span]:
    while spans and spans_width(spans) > max_width:
        spans = spans[:-1]
    return spans
