"""The playground's panel for one manual request: its answer, the checker's verdict, the replicas, and its path."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass

from capgame.game.request_path import RequestHop
from capgame.game.requests import ReplicaValue, RequestReport
from capgame.history.operation import FAIL, OK
from capgame.i18n import punctuate, tr, tr_reason
from capgame.levels.sections.requests import ManualRequest, format_request_value
from capgame.render.canvas import Canvas, Rect, Span, spans_width
from capgame.render.footer import key_hint_spans
from capgame.render.palette import Palette
from capgame.render.text import clip, pad, text_width, wrap
from capgame.values.sequential import READ_OPERATIONS
from capgame.values.units import format_bare_ms, format_clock
from capgame.views.experiment.answers import format_state
from capgame.views.wording.messages import message_label

MIN_TWO_COLUMN_WIDTH = 70  # from this width on, the path gets its own column
PATH_WIDTH = 35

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


def draw_request_panel(canvas: Canvas, view: RequestView) -> None:
    palette = canvas.palette
    canvas.box(0, 0, canvas.width, canvas.height, palette.you)
    title = tr("requests.panel-title", number=view.number, total=view.count)
    canvas.put(2, 0, f" {title} ", palette.background, palette.you, bold=True)
    area = Rect(2, 1, canvas.width - 4, canvas.height - 1 - _draw_keys(canvas, view))
    beside = canvas.width >= MIN_TWO_COLUMN_WIDTH
    width = area.width - PATH_WIDTH - 2 if beside else area.width
    lines = _summary_lines(palette, view, width, area.height if beside else area.height * 2 // 3)
    _draw_lines(canvas, area.x, area.y, lines[: area.height])
    if view.report is None:
        return
    if beside:
        _draw_path(canvas, Rect(area.right - PATH_WIDTH, area.y, PATH_WIDTH, area.height), view.report)
    else:
        _draw_path(canvas, Rect(area.x, area.y + len(lines), width, area.height - len(lines)), view.report)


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


def _summary_lines(palette: Palette, view: RequestView, width: int, rows: int) -> list[_SpanRow]:
    """Return the request, its answer, the verdict and the replicas. The verdict is shortened to fit `rows`."""
    request = view.request
    report = view.report
    name = ".".join(filter(None, (request.product, request.operation)))
    call = f"{name}({', '.join((request.key, *format_request_value(request.value).split()))})"
    heading = tr("requests.panel-heading", request=call, node=request.node, at=format_clock(request.at))
    lines: list[_SpanRow] = [[Span(line, palette.text, bold=True)] for line in wrap(heading, width, 2)]
    if report is None:
        return [*lines, *([Span(line, palette.muted)] for line in wrap(tr("requests.not-sent"), width))]
    labels = tr("requests.label-answer"), tr("requests.label-checker"), tr("requests.label-replicas")
    indent = max(map(text_width, labels)) + 1

    def section(label: str, body: Sequence[_SpanRow]) -> list[_SpanRow]:
        return [[Span(pad("" if row else label, indent), palette.muted), *line] for row, line in enumerate(body)]

    def wrapped(text: Span, max_lines: int) -> list[_SpanRow]:
        return [[text._replace(text=line)] for line in wrap(text.text, width - indent, max(1, max_lines))]

    lines += section(labels[0], wrapped(_answer_span(palette, report), 4))
    replicas = section(labels[2], _replica_lines(palette, report.replicas, width - indent))
    verdict = section(
        labels[1], wrapped(_verdict_span(palette, report, view.verdict), rows - len(lines) - len(replicas))
    )
    return [*lines, *verdict, *replicas]


def _answer_span(palette: Palette, report: RequestReport) -> Span:
    operation = report.operation
    if operation.completion is None or operation.ended is None:
        return Span(tr("requests.answer-waiting"), palette.muted)
    ms = format_bare_ms(operation.ended - operation.at)
    if operation.completion is OK:
        answer = (
            format_state(operation.value) if operation.f in READ_OPERATIONS else operation.no or tr("requests.done")
        )
        message_id = "requests.answer-ok" if operation.in_time else "requests.answer-late"
        if report.anomaly:
            colour = palette.wrong
        elif operation.in_time:
            colour = palette.ok
        else:
            colour = palette.unanswered
        return Span(tr(message_id, answer=answer, node=operation.node, ms=ms), colour, bold=True)
    reason = tr_reason(operation.why) if operation.why else tr("requests.timed-out")
    message_id = "requests.answer-failed" if operation.completion is FAIL else "requests.answer-unknown"
    return Span(tr(message_id, why=reason, ms=ms), palette.unanswered)


def _verdict_span(palette: Palette, report: RequestReport, verdict: str) -> Span:
    if report.anomaly is not None:
        return Span(punctuate("✕ {}: {}", report.anomaly.kind, verdict), palette.wrong)
    if report.operation.completion is not OK:
        return Span(tr("requests.verdict-none"), palette.muted)
    message_id = "requests.verdict-allowed" if report.operation.f in READ_OPERATIONS else "requests.verdict-so-far"
    return Span("✓ " + tr(message_id, model=report.model), palette.ok)


def _replica_lines(palette: Palette, replicas: Sequence[ReplicaValue], width: int) -> list[_SpanRow]:
    lines: list[list[Span]] = [[]]
    for replica in replicas:
        value = format_state(replica.value) if replica.up else tr("terms.down")
        colour = palette.text if replica.up else palette.fault
        spans = [
            Span(f"{replica.node}=", palette.muted),
            Span(clip(value, width - text_width(replica.node) - 1), colour, True),
        ]
        if lines[-1] and spans_width([*lines[-1], *spans]) > width:
            lines.append([])
        lines[-1] += [*spans, Span("  ")]
    return [line[:-1] for line in lines]


def _draw_path(canvas: Canvas, area: Rect, report: RequestReport) -> None:
    """Draw the request's hops. If they do not all fit, drop acknowledgements between nodes first."""
    if area.height < 2:
        return
    palette = canvas.palette
    hops = list(report.path)
    max_hops = area.height - 1
    acknowledgements = [hop for hop in hops if not hop.carries_request and None not in (hop.source, hop.target)]
    while len(hops) > max_hops:
        hops.remove(acknowledgements.pop() if acknowledgements else hops[len(hops) // 2])
    hidden = len(report.path) - len(hops)
    notes = (
        f"✕ {tr('requests.lost')}" if any(hop.lost for hop in hops) else "",
        tr("requests.path-hidden", count=hidden) if hidden else "",
    )
    note = " · ".join(filter(None, notes))
    canvas.heading(area.x, area.y, area.width, tr("requests.label-path"), note)
    for y, hop in enumerate(hops, area.y + 1):
        _draw_lines(canvas, area.x, y, [_hop_line(palette, hop, report.operation.at, area.width)])


def _hop_line(palette: Palette, hop: RequestHop, since_us: int, width: int) -> _SpanRow:
    ms = (hop.sent_us - since_us) // 1000
    you = tr("requests.you")
    when = Span(f"{ms:>3} ms " if ms < 1000 else f"{ms / 1000:>4.1f} s ", palette.muted)
    label = message_label(hop.kind, hop.class_name) if hop.source else tr("requests.key-send-brief")
    ends = f"{pad(hop.source or you, 3)} {'✕' if hop.lost else '→'} {pad(hop.target or you, 3)} {label}"
    if hop.lost:
        colour = palette.fault
    elif hop.carries_request or hop.target is None:
        colour = palette.text
    else:
        colour = palette.muted
    return [when, Span(clip(ends, width - text_width(when.text)), colour)]


def _draw_lines(canvas: Canvas, x: int, y: int, lines: Sequence[_SpanRow]) -> None:
    for row, line in enumerate(lines, y):
        canvas.put_spans(x, row, *line)
