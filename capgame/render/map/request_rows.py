"""The last rows of a chip in the playground: what the node waits for, its answer, and its buttons.

acks ●●○ 2 needed   W R
write 7 → ok, 84 ms
 w write   r read
"""

from __future__ import annotations

from capgame.i18n import tr, tr_term
from capgame.render.canvas import Canvas, Rect, Span, spans_width
from capgame.render.text import clip, first_that_fits, text_width
from capgame.strategies.knob import FailureMode
from capgame.strategies.progress import Tally, Timer
from capgame.views.requests import NodeActivity, RequestsView

MIN_TIMER_CELLS, MAX_TIMER_CELLS = 4, 16
_HEIGHT_WITH_ONE_VALUE_ROW = 4  # the value matters more than a row that is empty until the node is asked
_BRIEF_ANSWER_WIDTH = 7  # "✕ stale"
_BRIEF_WAIT_WIDTH = 10  # a quorum's letter and five dots


def request_row_count(requests: RequestsView | None, height: int) -> int:
    """Return how many of a chip's `height` rows these take."""
    if requests is None:
        return 0
    if not requests.buttons:
        return min(2, height - 1)
    if height == _HEIGHT_WITH_ONE_VALUE_ROW:
        return 2
    return min(3, height - 1)


def draw_request_rows(canvas: Canvas, rect: Rect, name: str, requests: RequestsView) -> None:
    """Draw what a node waits for, its last answer and its buttons.

    If they can't have a row each, the wait and then the buttons share the answer's.
    """
    node = requests.nodes[name]
    text_rows = rect.height - 1 if requests.buttons else rect.height
    rows: list[list[Span]] = []
    if text_rows == 2:
        rows.append(_wait_spans(canvas, node, rect.width))
        rows.append([_answer_span(canvas, node, rect.width)] if node.request else [])
    elif text_rows:
        rows.append(_answer_or_wait_spans(canvas, node, rect.width))
    if requests.buttons:
        rows.append(_button_row(canvas, rect, name, requests))
    for y, spans in enumerate(rows, rect.y):
        canvas.put_spans(rect.x, y, *spans)


def _is_waiting(node: NodeActivity) -> bool:
    """Return whether the node has a tally, a vote, a quorum or an overdue timer to show."""
    return bool(node.tally or node.vote or node.quorums or (node.timer and node.timer.is_overdue))


def _prefers_answer(node: NodeActivity) -> bool:
    """Return whether the node's last request and its answer matter more than what the node waits for."""
    if not node.request:
        return False
    has_just_answered = node.is_recent and bool(node.answer.text)
    return has_just_answered or not _is_waiting(node)


def _answer_or_wait_spans(canvas: Canvas, node: NodeActivity, width: int) -> list[Span]:
    if _prefers_answer(node):
        return [_answer_span(canvas, node, width)]
    return _wait_spans(canvas, node, width)


def _button_row(canvas: Canvas, rect: Rect, name: str, requests: RequestsView) -> list[Span]:
    """Return the node's buttons, shortened to fit beside an answer or a wait that has no row of its own in `rect`."""
    node = requests.nodes[name]
    if rect.height == 1 and (node.is_recent or _is_waiting(node)):
        return _only_row(canvas, rect.width, name, requests)
    if rect.height == 2 and _is_waiting(node) and _prefers_answer(node):
        buttons = _button_spans(canvas, name, requests, rect.width - _BRIEF_WAIT_WIDTH)
        return buttons + _wait_spans(canvas, node, rect.width - spans_width(buttons))
    return _button_spans(canvas, name, requests, rect.width) if node.takes_requests else []


def _only_row(canvas: Canvas, width: int, name: str, requests: RequestsView) -> list[Span]:
    """Return the buttons' keys, the answer and the wait in one row. The wait gives way first, and then the keys."""
    node = requests.nodes[name]
    keys = _button_spans(canvas, name, requests, 0)
    if width - spans_width(keys) < _BRIEF_ANSWER_WIDTH:
        keys = []
    room = width - spans_width(keys)
    may_share = _is_waiting(node) and _prefers_answer(node) and not node.found  # the values found need all the room
    if may_share and room >= _BRIEF_ANSWER_WIDTH + _BRIEF_WAIT_WIDTH:
        answer = _answer_span(canvas, node, room - _BRIEF_WAIT_WIDTH)
        return [*keys, answer, Span(" "), *_wait_spans(canvas, node, room - text_width(answer.text) - 1)]
    return keys + _answer_or_wait_spans(canvas, node, room)


def _answer_span(canvas: Canvas, node: NodeActivity, width: int) -> Span:
    palette, answer = canvas.palette, node.answer
    if not answer.text:
        return Span(clip(node.wordings[0], width), palette.you, bold=True)
    colours = {FailureMode.WRONG: palette.wrong, FailureMode.UNANSWERED: palette.unanswered}
    colour = colours.get(answer.harm, palette.ok) if node.is_recent or answer.verdict else palette.muted
    shortest = f"✕ {answer.verdict}" if answer.verdict else answer.text
    return Span(first_that_fits(width, *node.wordings) or clip(shortest, width), colour, bold=node.is_recent)


def _button_spans(canvas: Canvas, name: str, requests: RequestsView, width: int) -> list[Span]:
    """Return the fullest buttons that fit, or only their keys. The keys are lit on the node that they apply to."""
    palette, is_target = canvas.palette, name == requests.target
    forms: tuple[list[Span], ...] = [], [], [], []
    for button in requests.buttons:
        target, key = ("send", f"{name} {button.operation}"), canvas.key_labels.get(button.key, button.key)
        label = Span(f" {button.label} ", palette.text, False, palette.you_band, target)
        if not canvas.mode.coloured:
            label = label._replace(text=f"[{button.label}]")
        cap = (
            Span(f" {key} ", palette.background, True, palette.you, target)
            if is_target
            else label._replace(text=f" {key} ")
        )
        choices = [cap] * is_target + [label], [label], [label._replace(text=button.label)], [cap]
        for form, spans in zip(forms, choices, strict=True):
            form.extend((*spans, Span(" ")))
    return next((form for form in forms if spans_width(form) <= width + 1), forms[-1])


def _wait_spans(canvas: Canvas, node: NodeActivity, width: int) -> list[Span]:
    """Return the quorums that the node was in, and then its tally, vote or timer; [] if they don't fit."""
    palette = canvas.palette
    colour = palette.ok if len(node.quorums) > 1 else palette.data
    spans = [Span(f" {'+'.join(node.quorums)} ", palette.background, True, colour), Span(" ")] if node.quorums else []
    room = width - spans_width(spans)
    if node.tally is not None:
        spans.append(_tally_span(canvas, node.tally, room))
    elif node.vote:
        spans += _vote_spans(canvas, node, room)
    elif node.timer is not None:
        spans += _timer_spans(canvas, node.timer, room)
    return spans if spans_width(spans) <= width else []


def _vote_spans(canvas: Canvas, node: NodeActivity, width: int) -> list[Span]:
    """Return the node's vote, and its timer if there is room."""
    spans = [Span(clip(node.vote, width), canvas.palette.text)]
    room = width - spans_width(spans) - 1
    if node.timer is not None and room >= MIN_TIMER_CELLS:
        spans += [Span(" "), *_timer_bar(canvas, node.timer, "", room)]
    return spans


def _tally_span(canvas: Canvas, tally: Tally, width: int) -> Span:
    count = len(tally.replied)
    dots = "●" * count + "○" * (len(tally.nodes) - count)
    named = f"{tr_term(tally.name)} {dots}"
    text = first_that_fits(width, f"{named} {tr('experiment.needed', number=tally.needed)}", named, dots)
    return Span(text, canvas.palette.ok if count >= tally.needed else canvas.palette.unanswered, bold=True)


def _timer_spans(canvas: Canvas, timer: Timer, width: int) -> list[Span]:
    name = tr_term(timer.name)
    label = first_that_fits(width - MIN_TIMER_CELLS, tr("experiment.timer", name=name) + " ", name + " ")
    return _timer_bar(canvas, timer, label, width)


def _timer_bar(canvas: Canvas, timer: Timer, label: str, width: int) -> list[Span]:
    """Return `label` and a bar that shrinks as the timer runs out."""
    cells = min(MAX_TIMER_CELLS, width - text_width(label))
    left = max(0, min(cells, -(-cells * timer.left_us // timer.total_us)))
    colour = canvas.palette.unanswered if timer.is_overdue else canvas.palette.muted
    return [Span(label + "━" * left, colour, bold=timer.is_overdue), Span("·" * (cells - left), canvas.palette.dim)]
