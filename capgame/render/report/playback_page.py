"""Export of a run as an interactive HTML page that plays it back.

Each frame holds the fields of a `ShiftView` that change over time. The log, faults and moves are stored once, and the
budgets are computed with hindsight.
"""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from capgame.checkers.history.operation import Operation
from capgame.game.results.dirty_reads import find_dirty_reads
from capgame.game.results.schema import DirtyRead, RunResult, SloResult
from capgame.game.results.serialization import as_json
from capgame.game.scoring.budgets import RunOutcome
from capgame.game.scoring.judge import Charge
from capgame.game.service import Service
from capgame.i18n import about_another_player, in_level_words, region_name, tr, tr_prose
from capgame.records.replay_file import parse_replay
from capgame.records.share_text import OUTCOME_LABELS, format_stars
from capgame.records.verification import load_replay_level, verify
from capgame.render.canvas import Canvas, Rect
from capgame.render.copies.cells import name_width
from capgame.render.copies.drawing import legend_spans
from capgame.render.map.chip_data import PictureOptions, draw_data_rows
from capgame.render.map.region_title import region_title
from capgame.render.palette import Palette
from capgame.render.report import overview, overview_html
from capgame.render.report.budget_history import answered_at, budgets_over_time
from capgame.render.report.capture import CapturedRun, FrameRecorder
from capgame.render.report.html import interactive_page
from capgame.render.report.result_rows import report_table, runs_html
from capgame.values.units import SECOND_US, format_clock, format_fraction
from capgame.views.debrief.ending import correctness_usage
from capgame.views.shift.builder import build_shift_view
from capgame.views.shift.timeline import fault_spans
from capgame.views.shift.view import NodeView, ShiftView
from capgame.views.wording.anomalies import anomaly_name, can_quote_checker, describe_anomaly
from capgame.views.wording.correctness import (
    format_cost,
    format_figure,
    name_unit,
)
from capgame.views.wording.dirty_reads import describe_dirty_read

FORMAT = "capgame-film-1"
MAX_FLIGHTS = 30_000
MAX_WRONG_ANSWERS = 2_000
COPY_AREA = Rect(0, 0, 24, 5)  # in cells; `CHIP` in map.js has room for it
LEGEND_WIDTH = 400
NAMED_PALETTE = Palette(**{name: name for name in Palette.__slots__})  # the page has a CSS variable for each colour
TITLE_WIDTH = 24  # of a region, in cells
PER_FRAME_FIELDS = ("nodes", "groups", "cuts", "noise", "headline", "attention", "regions", "knobs", "things", "seats")


@in_level_words
def playback_data(captured: CapturedRun) -> dict[str, Any]:
    """Return the page's data in a JSON-serializable form."""
    result = captured.result
    level = captured.level
    judged = captured.run.judged
    final_view = build_shift_view(judged, pictures=False)
    return {
        "format": FORMAT,
        "until": min(level.duration_us, round(result.virtual_s * SECOND_US)),
        "score": result.score,
        "log": as_json(final_view.log[::-1]),
        "faults": as_json(tuple(fault for fault in fault_spans(judged) if fault.kind != "warning")),
        "moves": as_json(final_view.moves),
        "titles": {region.name: region_title(region.name, TITLE_WIDTH) for region in level.cluster.regions},
        "links": as_json(final_view.links),
        "worst": judged.services.index(captured.run.service),
        "products": [_product_data(*product, result) for product in zip(judged.services, captured.views, strict=True)],
    }


def _product_data(service: Service, views: Sequence[ShiftView], result: RunResult) -> dict[str, Any]:
    product_result = next((product for product in result.products if product.name == service.name), result)
    flights = list(dict.fromkeys(flight for view in views for flight in view.flights))
    return {
        "name": service.name,
        "uptime": _budget_data(product_result.uptime),
        "truth": _budget_data(product_result.truth),
        "seconds": [
            [row.offered, row.in_time, row.late, row.refused + row.unanswered, row.wrong - row.waived]
            for row in product_result.timeline
        ],
        "at": [view.now for view in views],
        "stands": budgets_over_time(service, [view.now for view in views]),
        "frames": [_frame_data(view) for view in views],
        "flights": as_json(tuple(flights[:: 1 + len(flights) // MAX_FLIGHTS])),
        "wrongs": _first_wrong_answers(service),
    }


def _frame_data(view: ShiftView) -> dict[str, Any]:
    legend = legend_spans(Canvas(0, 0, NAMED_PALETTE), view, LEGEND_WIDTH)
    return {
        **{name: as_json(getattr(view, name)) for name in PER_FRAME_FIELDS},
        "copies": {node.name: _copy_data(view, node) for node in view.nodes if node.state != "down"},
        "legend": [(span.text, span.fg) for span in legend],
        "customer": as_json(view.customer),
    }


def _copy_data(view: ShiftView, node: NodeView) -> list[list[tuple[str, int, str | None, str | None]]]:
    """Draw a replica's data as the game does. Return the rows as runs: text, width, colour and background."""
    canvas = Canvas(COPY_AREA.width, COPY_AREA.height, NAMED_PALETTE, background="chip")
    draw_data_rows(canvas, COPY_AREA, node, view, PictureOptions(COPY_AREA.width, name_width(view.copies), None))
    return [[run[:4] for run in line] for line in canvas.lines()]


def _budget_data(budget: SloResult) -> dict[str, Any]:
    return {name: getattr(budget, name) for name in ("value", "slo", "points", "spent", "budget")}


def _first_wrong_answers(service: Service) -> list[dict[str, Any]]:
    charges = sorted(service.judge.standing_charges, key=lambda charge: answered_at(service, charge))
    dirty = find_dirty_reads(service)
    return [_wrong_answer_data(service, charge, dirty.get(charge.anomaly)) for charge in charges[:MAX_WRONG_ANSWERS]]


def _wrong_answer_data(service: Service, charge: Charge, dirty: DirtyRead | None) -> dict[str, Any]:
    """Return a wrong answer's effect on the client and the operations that prove it."""
    anomaly = charge.anomaly
    operations = service.judge.history.operations
    checker_sentence = describe_dirty_read(dirty) if dirty else anomaly.sentence
    return {
        "at": answered_at(service, charge),
        "kind": anomaly.kind.value,
        "name": anomaly_name(anomaly.kind, 1),
        "price": float(charge.price),
        "sentence": describe_anomaly(service, anomaly),
        "why": checker_sentence if can_quote_checker(service.level) else "",
        "nodes": list(anomaly.nodes),
        "proof": [_operation_data(operations[number - 1]) for number in anomaly.operations],
    }


def _operation_data(op: Operation) -> dict[str, Any]:
    return {
        "f": op.f,
        "key": op.key,
        "who": region_name(op.group),
        "node": op.node or "",
        "at": op.at,
        "ended": op.ended,
    }


SCRIPTS = ("common.js", "map.js", "course.js", "shift.js")


def page_of_replay(replay: str, file_name: str, site: str) -> str:
    """Simulate a replay's text again and return its page. The game runs this in a worker. Raises like `verify`."""
    parsed = parse_replay(replay, file_name)
    recorder = FrameRecorder(load_replay_level(parsed))
    result = verify(parsed, recorder.on_session_start, recorder.hooks).result
    with about_another_player():
        return playback_page(recorder.finish(result, parsed.went_back), file_name, site)


@in_level_words
def playback_page(captured: CapturedRun, file_name: str = "", site: str = "") -> str:
    """`file_name` is the page's own, and `site` is where the game can be played in a browser."""
    result = captured.result
    level = captured.level
    data = playback_data(captured)
    night = result.seed.strip()
    counted = result.outcome is not RunOutcome.PENDING  # only a finished shift earns stars
    usage = correctness_usage(captured.scored)
    fields = {
        "title": tr_prose(level.title),
        "introduction": overview.introduction(captured),
        "rows": runs_html(report_table(captured)),
        "story": overview.story(captured),
        "opening": overview_html.opening(captured),
        "answer_times": overview_html.answer_times_section(captured),
        "chart_and_lesson": overview_html.chart_and_lesson(captured),
        "fog": tr("pages.fog") if level.cluster.fog else "",
        "score": str(result.score),
        "stars": format_stars(result.stars, result.stars if captured.went_back else 0) if counted else "",
        "stars_label": tr("pages.stars", count=result.stars) if counted else tr("pages.no-stars-yet"),
        "came": tr(
            "pages.came",
            offer=result.offer,
            night=night,
            ending=OUTCOME_LABELS[result.outcome],
            count=len(result.moves_done),
        ),
        "uptime": format_fraction(result.uptime.value),
        "uptime_slo": format_fraction(result.uptime.slo),
        "truth": format_figure(usage.used, usage.other),
        "truth_slo": f"{format_cost(usage.allowed)} {name_unit(usage)}",
        "duration": format_clock(data["until"], tenths=False),
        "closing": overview_html.closing(captured, file_name or f"{overview.default_file_stem(result)}.html", site),
        "text": captured.text,
    }
    title = f"{fields['title']}: {OUTCOME_LABELS[result.outcome]} {fields['stars']} {result.score} · capgame"
    return interactive_page(title, "shift.html", fields, SCRIPTS, data)
