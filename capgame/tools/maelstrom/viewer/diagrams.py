"""The viewer's space-time page and "why" page, drawn with the game's own chart code."""

from __future__ import annotations

from collections import deque
from collections.abc import Iterator, Sequence

from capgame.i18n import tr
from capgame.render.canvas import Canvas, Rect
from capgame.render.charts.sequence import draw_sequence, sequence_height
from capgame.render.charts.space_time import SpaceTimeDiagram
from capgame.render.state import RenderState
from capgame.tools import maelstrom
from capgame.tools.maelstrom import PlaybackFrame, RecordedOperation
from capgame.tools.maelstrom.viewer.node_map import MIN_COLUMN_WIDTH
from capgame.tools.maelstrom.viewer.state import MaelstromViewState
from capgame.views.sequence import view
from capgame.views.sequence.view import StepKind

_MAX_MESSAGES = 1_500  # the latest that are considered for a space-time diagram
_WINDOW_ROWS = 40  # it reaches back this many times `row_us`
_MAX_MESSAGES_PER_ROW = 2  # above this density, only the focused node's messages are shown
_MAX_FIELDS_LENGTH = 300


def draw_space_time_page(canvas: Canvas, view_state: MaelstromViewState, _: PlaybackFrame, __: RenderState) -> None:
    recording = view_state.playback.recording
    since = view_state.at - _WINDOW_ROWS * view_state.row_us
    highlighted = [step.message for step in view_state.trail.steps if step.message]
    visible = list(deque(recording.messages(since, view_state.at), _MAX_MESSAGES))
    servers = _visible_servers(view_state, visible, highlighted, canvas.width // MIN_COLUMN_WIDTH - 2)
    columns = (tr("messages.clients"), *servers)
    is_crowded = len(visible) > _MAX_MESSAGES_PER_ROW * canvas.height
    messages = [
        message
        for message in visible
        if _column_of(message.src) in columns and _column_of(message.dest) in columns
        if not is_crowded or view_state.focus in (message.src, message.dest) or message in highlighted
    ]
    rows = tuple(_message_row(message, on_trail=message in highlighted) for message in messages[-canvas.height :])
    diagram = SpaceTimeDiagram(view.MessageLog(columns, rows), canvas.width, wrapped=view_state.zoomed_in)
    diagram.draw(canvas, Rect(0, 0, canvas.width, canvas.height), max(0, diagram.height - canvas.height + 1))


def _column_of(name: str) -> str:
    return tr("messages.clients") if maelstrom.CLIENT_PATTERN.fullmatch(name) else name


def _message_row(message: maelstrom.RecordedMessage, *, on_trail: bool) -> view.MessageRow:
    """The row has the time of arrival, by which the recording is ordered."""
    fields = {name: value for name, value in message.body.items() if name != "type"}
    name = maelstrom.format_value(message.body.get("type", "")).strip('"')
    return view.MessageRow(
        message.arrived,
        f"{name} {maelstrom.format_value(fields, _MAX_FIELDS_LENGTH)}",
        view.RowKind.LOST if message.lost else view.RowKind.MESSAGE,
        _column_of(message.src),
        (_column_of(message.dest),),
        "≠" if on_trail else "",
        (tr("messages.lost"),) if message.lost else (),
    )


def _visible_servers(
    view_state: MaelstromViewState,
    messages: Sequence[maelstrom.RecordedMessage],
    highlighted: Sequence[maelstrom.RecordedMessage],
    max_count: int,
) -> list[str]:
    """Return up to `max_count` servers, with the services in the middle.

    The focused node, services and nodes on the trail are preferred, followed by the focused node's peers.
    """
    names = view_state.playback.recording.plan.nodes
    relevant = [*highlighted, *(message for message in messages if view_state.focus in (message.src, message.dest))]
    services = [name for name in maelstrom.SERVICE_NAMES if any(message.dest == name for message in messages)]
    partners = {name for message in relevant for name in (message.src, message.dest)}
    preferred = {
        view_state.focus,
        *services,
        *(name for message in highlighted for name in (message.src, message.dest)),
    }
    order = [*names[: len(names) // 2], *services, *names[len(names) // 2 :]]
    chosen = sorted(order, key=lambda name: (name not in preferred, name not in partners))[:max_count]
    return [name for name in order if name in chosen]


def draw_why_page(canvas: Canvas, view_state: MaelstromViewState, _: PlaybackFrame, __: RenderState) -> None:
    steps = view_state.trail.steps
    top = 0
    if not steps:
        canvas.put(0, 0, tr("nodes.no-trail") if view_state.report else tr("nodes.not-judged"), canvas.palette.muted)
        return
    is_wide = 12 * len(steps) + 11 <= canvas.width
    view = _trail_to_sequence(view_state, labels=is_wide)
    spacing = 2 if sequence_height(view, 2) + len(steps) < canvas.height else 1
    if sequence_height(view, spacing) + 4 < canvas.height and 5 * len(steps) + 9 <= canvas.width:
        # A narrow diagram omits the times, which the list below also shows.
        draw_sequence(canvas, Rect(0, 0, canvas.width, sequence_height(view, spacing)), view, spacing, timed=is_wide)
        top = sequence_height(view, spacing) + 1
    view_state.text_rows = canvas.height - top


def _trail_to_sequence(view_state: MaelstromViewState, *, labels: bool) -> view.SequenceView:
    steps = []
    hops = []
    trail = view_state.trail.steps
    for index, step in enumerate(trail):
        if step.op is not None:
            kind = StepKind.MISSED if step.kind == "unanswered" else StepKind(step.kind)
            steps.append(
                view.SequenceStep(
                    step.at,
                    kind,
                    "",
                    (_client_name(step.op), step.op.node),
                    maelstrom.operation_label(step.op) * labels,
                )
            )
        elif step.message is not None:
            steps.append(view.SequenceStep(step.at, StepKind.OK, "", (step.message.src,)))
            hops.append(view.SequenceHop(index, step.message.src, step.message.dest, bool(step.message.lost)))
        else:
            affected = step.fault.nodes if step.fault and step.fault.kind not in ("cut", "ring") else ()
            steps.append(
                view.SequenceStep(
                    step.at, StepKind.FAULT if step.kind == "fault" else StepKind.OK, "", tuple(affected[:1])
                )
            )
    clients = dict.fromkeys(_client_name(step.op) for step in trail if step.op)
    participants = {*(name for step in steps for name in step.participants), *(hop.target for hop in hops)}
    servers = [
        name for name in (*view_state.playback.recording.plan.nodes, *maelstrom.SERVICE_NAMES) if name in participants
    ]
    lines = (*(view.Lifeline(name, False) for name in clients), *(view.Lifeline(name, True) for name in servers))
    begin, end = (next(_indices_of_kind(trail, kind), None) for kind in ("fault", "repair"))
    wall = None if begin is None else (begin, end)
    return view.SequenceView("", tuple(steps), lines, tuple(hops), wall)


def _indices_of_kind(steps: Sequence[maelstrom.TrailStep], kind: str) -> Iterator[int]:
    return (index for index, step in enumerate(steps) if step.kind == kind)


def _client_name(op: RecordedOperation) -> str:
    return tr("nodes.process", process=op.process)
