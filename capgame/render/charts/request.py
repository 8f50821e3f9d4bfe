"""One manual request: its verdict, and a sequence diagram of its messages."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import NamedTuple

from capgame.checkers.history.operation import FAIL, OK
from capgame.game.request_path import RequestHop
from capgame.game.requests import Fate, RequestReport
from capgame.i18n import join_sentences, tr, tr_reason
from capgame.render.canvas import Canvas, Span
from capgame.render.text import clip, text_width
from capgame.values.sequential import READ_OPERATIONS
from capgame.values.units import SECOND_US, format_ms, format_seconds
from capgame.views.experiment.answers import describe_answer
from capgame.views.experiment.steps import describe_request
from capgame.views.requests import Answer
from capgame.views.wording.messages import message_label, with_epoch

IDLE_LANES_MAX = 5  # a larger cluster has lanes only for the nodes that took part
TIME_WIDTH = 7
LANE_WIDTH_MAX = 22


class _Arrow(NamedTuple):
    """A message's columns, and the room that its label has."""

    start: int
    end: int
    stop: str  # the mark that replaces the head of a lost or held message
    room: int  # on the arrow or behind its sender
    room_ahead: int  # past its head

    @property
    def label_width_max(self) -> int:
        return max(self.room, self.room_ahead) - 2  # a space on each side

    def can_carry(self, label: str) -> bool:
        """Return whether the label fits on the arrow itself, between a stroke and its head."""
        return text_width(label) + 5 <= abs(self.end - self.start)


def explain_answer(report: RequestReport, verdict: str) -> Span:
    """Return what came of the request. `verdict` says why its answer is wrong, if it is."""
    operation = report.operation
    if operation.completion is None:
        return Span(tr("requests.answer-waiting"), "muted")
    took = _format_time((operation.ended or operation.at) - operation.at)
    if verdict:
        return Span(f"✕ {verdict}", "wrong")
    if operation.completion is OK:
        answer = tr_reason(operation.no) if operation.no else _answer(report).text
        if not operation.in_time:
            return Span(tr("requests.answer-late", answer=answer, took=took), "unanswered")
        return Span("✓ " + tr("compare.allowed", answer=answer, took=took), "ok")
    if operation.why:
        message_id = "requests.outcome-refused" if operation.completion is FAIL else "compare.gave-up"
        reason = tr(message_id, took=took, why=tr_reason(operation.why))
        reason = join_sentences(reason, report.explanation)
    else:
        reason = tr("requests.outcome-no-answer", took=took)
    if report.fate is not Fate.UNKNOWN:
        return Span(join_sentences(reason, tr(f"experiment.since-{report.fate}")), "unanswered")
    may_apply = operation.completion is not FAIL and operation.f not in READ_OPERATIONS
    return Span(join_sentences(reason, tr("requests.outcome-may-apply") if may_apply else ""), "unanswered")


def draw_lane_names(report: RequestReport | None, canvas: Canvas) -> int:
    if report is not None:
        _draw_names(canvas, _lane_names(report), report.sender)
    return 1


def draw_messages(report: RequestReport | None, canvas: Canvas) -> int:
    """Draw a sequence diagram, with the time from the request to the sending of each message. Return its height."""
    if report is None:
        return 0
    _draw_hops(
        canvas, 0, _lane_names(report), [(hop, _hop_label(report, hop)) for hop in report.path], report.operation.at
    )
    return len(report.path)


def draw_node_messages(canvas: Canvas, nodes: Sequence[str], hops: Sequence[RequestHop], since_us: int) -> None:
    """Draw the names and the diagram of messages that belong to no single request."""
    names = _nodes_with_lanes(nodes, hops)
    if any(None in (hop.source, hop.target) for hop in hops):
        names.insert(0, None)
    _draw_names(canvas, names, tr("experiment.client-lane"))
    _draw_hops(
        canvas, 1, names, [(hop, message_label(hop.kind, hop.class_name, hop.rejection)) for hop in hops], since_us
    )


def _draw_names(canvas: Canvas, names: Sequence[str | None], client: str) -> None:
    lanes, width = _lanes(names, canvas)
    for node, x in lanes.items():
        name = clip(node or client, width - 1)
        canvas.put(x - (text_width(name) - 1) // 2, 0, name, canvas.palette.text, bold=True)


def _draw_hops(
    canvas: Canvas, top: int, names: Sequence[str | None], hops: Sequence[tuple[RequestHop, str]], since_us: int
) -> None:
    lanes, lane_width = _lanes(names, canvas)
    arrows = [_lay_out_arrow(hop, lanes, lane_width, canvas.width) for hop, _ in hops]
    labels = _labels_with_epochs(hops, arrows)
    for y, ((hop, _), arrow, label) in enumerate(zip(hops, arrows, labels, strict=True), top):
        canvas.put_right(TIME_WIDTH - 1, y, Span(_format_time(hop.sent_us - since_us), canvas.palette.muted))
        for x in lanes.values():
            canvas.put(x, y, "│", canvas.palette.dim)
        is_ahead = text_width(label) + 2 > arrow.room and arrow.room_ahead > arrow.room
        text = clip(label, arrow.label_width_max)
        _draw_arrow(canvas, y, arrow.start, arrow.end, text, stop=arrow.stop, label_ahead=is_ahead)


def _lay_out_arrow(hop: RequestHop, lanes: Mapping[str | None, int], lane_width: int, width: int) -> _Arrow:
    start, end = lanes[hop.source], lanes[hop.target]
    stop = "✕" if hop.lost else "‖" if hop.held else ""
    if stop:
        end += lane_width // 6 * (1 if end < start else -1)
    behind = start - TIME_WIDTH if start < end else width - start - 1
    ahead = width - end - 1 if start < end else end - TIME_WIDTH
    return _Arrow(start, end, stop, max(abs(end - start) - 3, behind), ahead)


def _labels_with_epochs(hops: Sequence[tuple[RequestHop, str]], arrows: Sequence[_Arrow]) -> list[str]:
    """Return labels such as `copy (term 2)` if each fits on its arrow, and else `copy t2` wherever there is room."""
    long_labels = []
    short_labels = []
    all_fit = True
    for (hop, label), arrow in zip(hops, arrows, strict=True):
        long = with_epoch(label, hop.epoch)
        short = with_epoch(label, hop.epoch, short=True)
        if hop.epoch is not None and not arrow.can_carry(long):
            all_fit = False
        long_labels.append(long)
        short_labels.append(short if text_width(short) <= arrow.label_width_max else label)
    return long_labels if all_fit else short_labels


def _nodes_with_lanes(nodes: Sequence[str], hops: Sequence[RequestHop]) -> list[str | None]:
    ends = [end for hop in hops for end in (hop.source, hop.target)]
    shown = [node for node in nodes if node in ends or len(nodes) <= IDLE_LANES_MAX]
    return [*dict.fromkeys(filter(None, (*shown, *ends)))]


def _lane_names(report: RequestReport) -> list[str | None]:
    names = _nodes_with_lanes([copy.node for copy in report.replicas], report.path)
    names.insert(len(names) if report.request.node in names[(len(names) + 1) // 2 :] else 0, None)
    return names


def _lanes(names: Sequence[str | None], canvas: Canvas) -> tuple[dict[str | None, int], int]:
    """Return the column of the client (None) and of each node, and the distance between columns."""
    width = min(LANE_WIDTH_MAX, (canvas.width - TIME_WIDTH) // len(names))
    return {name: TIME_WIDTH + index * width + width // 2 for index, name in enumerate(names)}, width


def _hop_label(report: RequestReport, hop: RequestHop) -> str:
    """Return the label of a message's arrow: the client's request, the final answer, or else the kind of message.

    A retry or a job under a lock has several exchanges with the client, of which only the last has the answer.
    A reply that comes after the client has given up is not its answer.
    """
    if hop.source is None:
        return describe_request(report.request)
    ended = report.operation.ended
    replies = [other for other in report.path if other.target is None and (ended is None or other.sent_us <= ended)]
    has_answer = not (hop.lost or hop.held) and hop in replies[-1:] and report.operation.completion is not None
    return _answer(report).text if has_answer else message_label(hop.kind, hop.class_name, hop.rejection)


def _answer(report: RequestReport) -> Answer:
    return describe_answer(report.operation, report.anomaly)


def _format_time(time_us: int) -> str:
    return format_ms(time_us) if time_us < SECOND_US else format_seconds(time_us)


def _draw_arrow(canvas: Canvas, y: int, start: int, end: int, label: str, *, stop: str, label_ahead: bool) -> None:
    """The label is next to the sender or past the arrowhead, never over it. A `stop` mark replaces the head."""
    palette, label = canvas.palette, f" {label} "
    direction, head = (1, "▸") if end > start else (-1, "◂")
    if not (length := abs(end - start) - (not stop)):
        return
    tip, colour = start + direction * length, palette.fault if stop else palette.you
    canvas.put(min(start + direction, tip), y, "─" * length, colour)
    canvas.put(tip, y, stop or head, colour, bold=True)
    if label_ahead:
        canvas.put(end + 1 if direction > 0 else end - text_width(label), y, label, palette.text)
    elif text_width(label) + 2 <= length:
        canvas.put(start + 2 if direction > 0 else start - 1 - text_width(label), y, label, palette.text)
    else:  # behind the sender
        canvas.put(start + 1 if direction < 0 else start - text_width(label), y, label, palette.text)
