"""The playground's panel for one step: its messages and, for a request, its verdict and the replicas' values."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, replace

from capgame.game.request_path import RequestHop
from capgame.game.requests import ReplicaValue, RequestReport
from capgame.i18n import tr
from capgame.levels.sections.requests import ManualRequest
from capgame.render.canvas import Canvas, Rect, Span, spans_width
from capgame.render.charts.request import TIME_WIDTH, draw_lane_names, draw_messages, draw_node_messages, explain_answer
from capgame.render.footer import key_hint_spans
from capgame.render.palette import Palette
from capgame.render.text import clip, text_width, wrap
from capgame.strategies.progress import MessageKind
from capgame.values.units import format_clock
from capgame.views.experiment.answers import format_state
from capgame.views.experiment.short_path import shorten_path
from capgame.views.experiment.steps import describe_request

MIN_DIAGRAM_ROWS = 3  # the names, the request and its answer
MIN_LANE_WIDTH = 5

_SpanRow = Sequence[Span]


@dataclass(frozen=True, slots=True)
class RequestView:
    request: ManualRequest
    report: RequestReport | None  # None until the clock reaches the request
    number: int  # from 1, in the order of sending
    count: int
    traffic: bool
    verdict: str = ""  # why the answer is wrong
    editable: bool = True  # whether the run can be replayed without this request, or without traffic


@dataclass(frozen=True, slots=True)
class ChangeView:
    """A fault, a heal or a move."""

    position: int  # in the strip
    label: str
    at: int
    as_of: int
    nodes: tuple[str, ...]
    hops: tuple[RequestHop, ...] | None  # None until the clock reaches it


def min_panel_width(node_count: int) -> int:
    return 4 + TIME_WIDTH + MIN_LANE_WIDTH * (node_count + 1)


def draw_request_panel(canvas: Canvas, view: RequestView) -> None:
    palette = canvas.palette
    canvas.box(0, 0, canvas.width, canvas.height, palette.you)
    title = tr("requests.panel-title", number=view.number, total=view.count)
    canvas.put(2, 0, f" {title} ", palette.background, palette.you, bold=True)
    area = Rect(2, 1, canvas.width - 4, canvas.height - 1 - _draw_keys(canvas, view))
    lines = _summary_lines(palette, view, area.width)[: area.height]
    _draw_lines(canvas, area.x, area.y, lines)
    below = area._replace(y=area.y + len(lines), height=area.height - len(lines))
    if view.report is not None and view.report.path and below.height >= MIN_DIAGRAM_ROWS:
        _draw_diagram(canvas, below, view.report)


def draw_change_panel(canvas: Canvas, view: ChangeView) -> None:
    palette, width = canvas.palette, canvas.width - 4
    canvas.box(0, 0, canvas.width, canvas.height, palette.you)
    canvas.put(2, 0, f" {clip(view.label, width - 2)} ", palette.background, palette.you, bold=True)
    others, close = (
        key_hint_spans(canvas, "[]", tr("requests.key-others")),
        key_hint_spans(canvas, "esc", tr("keys.close")),
    )
    canvas.put_spans(1, canvas.height - 1, " ", *others, "  ", *close, " ")
    if not view.hops:
        text = tr("experiment.not-taken" if view.hops is None else "experiment.no-messages")
        _draw_lines(canvas, 2, 1, [[Span(line, palette.muted)] for line in wrap(text, width)])
        return
    part = Canvas(width, canvas.height - 2, palette, canvas.mode)
    kept = sorted(view.hops, key=lambda hop: hop.lost or hop.kind is MessageKind.COMPARE)[: part.height - 1]
    draw_node_messages(part, view.nodes, [hop for hop in view.hops if hop in kept], view.at)
    canvas.paste(2, 1, part)
    _draw_hidden_count(canvas, len(view.hops) - len(kept))


def _draw_keys(canvas: Canvas, view: RequestView) -> int:
    """Draw the keys in and above the lower edge, and return the rows that they take."""
    traffic = tr("requests.key-traffic-off" if view.traffic else "requests.key-traffic-on")
    keys = [
        ("R", tr("requests.key-another")),
        *([("G", traffic)] if view.editable else []),
        *([("[]", tr("requests.key-others"))] if view.count > 1 else []),
        *([("del", tr("requests.key-remove"))] if view.editable else []),
        ("esc", tr("keys.close")),
    ]
    rows: list[list[Span]] = [[]]
    for key_label, label in keys:
        spans = [Span(" "), *key_hint_spans(canvas, key_label, label), Span(" ")]
        if rows[-1] and spans_width([*rows[-1], *spans]) > canvas.width - 2:
            rows.append([])
        rows[-1] += spans
    _draw_lines(canvas, 1, canvas.height - len(rows), rows)
    return len(rows)


def _summary_lines(palette: Palette, view: RequestView, width: int) -> list[_SpanRow]:
    request, report = view.request, view.report
    call = f"{describe_request(request)} ({'.'.join(filter(None, (request.product, request.key)))})"
    heading = tr("requests.panel-heading", request=call, node=request.node, at=format_clock(request.at))
    outcome = explain_answer(report, view.verdict) if report else Span(tr("requests.not-sent"), "muted")
    return [
        [Span(clip(heading, width), palette.text, bold=True)],
        *([Span(line, getattr(palette, outcome.fg or "text"))] for line in wrap(outcome.text, width)),
        *(_replica_lines(palette, report.replicas, width) if report else ()),
    ]


def _replica_lines(palette: Palette, replicas: Sequence[ReplicaValue], width: int) -> list[_SpanRow]:
    lines = [[Span(tr("requests.label-replicas"), palette.muted), Span("  ")]]
    for replica in replicas:
        value = format_state(replica.value) if replica.up else tr("terms.down")
        colour = palette.text if replica.up else palette.fault
        spans = [
            Span(f"{replica.node}=", palette.muted),
            Span(clip(value, width - text_width(replica.node) - 1), colour, True),
        ]
        if spans_width([*lines[-1], *spans]) > width:
            lines.append([])
        lines[-1] += [*spans, Span("  ")]
    return [line[:-1] for line in lines]


def _draw_diagram(canvas: Canvas, area: Rect, report: RequestReport) -> None:
    hops = shorten_path(report.path, area.height - 1)
    shown = replace(report, path=tuple(hops))
    for y, height, draw in ((area.y, 1, draw_lane_names), (area.y + 1, len(hops), draw_messages)):
        part = Canvas(area.width, height, canvas.palette, canvas.mode)
        draw(shown, part)
        canvas.paste(area.x, y, part)
    _draw_hidden_count(canvas, len(report.path) - len(hops))


def _draw_hidden_count(canvas: Canvas, hidden: int) -> None:
    if hidden:
        canvas.put_right(
            canvas.width - 3, 0, Span(f" {tr('requests.path-hidden', count=hidden)} ", canvas.palette.muted)
        )


def _draw_lines(canvas: Canvas, x: int, y: int, lines: Sequence[_SpanRow]) -> None:
    for row, line in enumerate(lines, y):
        canvas.put_spans(x, row, *line)
