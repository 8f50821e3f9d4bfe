"""Export of a run as an interactive HTML page that plays it back.

The map of each frame and the timeline are drawn here, by the game's own code, for a wide page and for a narrow one. The
log and the moves are stored once, and the budgets are computed with hindsight.
"""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any, NamedTuple

from capgame.checkers.history.operation import Operation
from capgame.game.results.dirty_reads import find_dirty_reads
from capgame.game.results.schema import DirtyRead, RunResult, SloResult
from capgame.game.scoring.budgets import RunOutcome
from capgame.game.scoring.judge import Charge
from capgame.game.service import Service
from capgame.i18n import about_another_player, in_level_words, region_name, tr, tr_prose
from capgame.records.replay_file import parse_replay
from capgame.records.share_text import OUTCOME_LABELS, format_stars
from capgame.records.verification import load_replay_level, verify
from capgame.render.canvas import Canvas
from capgame.render.copies.drawing import legend_spans
from capgame.render.report import overview, overview_html
from capgame.render.report.budget_history import answered_at, budgets_over_time
from capgame.render.report.capture import CapturedRun, FrameRecorder, rebuilt_views
from capgame.render.report.drawings import PAGE_PALETTE, DrawingStore
from capgame.render.report.html import interactive_page
from capgame.render.report.map_tips import map_tips
from capgame.render.report.playback_map import map_data, map_height
from capgame.render.report.result_rows import report_table, runs_html
from capgame.render.report.timeline import draw_report_timeline, timeline_data
from capgame.values.units import SECOND_US, format_clock, format_fraction
from capgame.views.debrief.ending import correctness_usage
from capgame.views.request_path import path_to_show
from capgame.views.shift.builder import build_shift_view
from capgame.views.shift.view import FlightView, MoveMark, ShiftView
from capgame.views.timeline.finished import result_timeline
from capgame.views.timeline.view import TimelineView
from capgame.views.wording.anomalies import anomaly_name, can_quote_checker, describe_anomaly
from capgame.views.wording.correctness import (
    format_cost,
    format_figure,
    name_unit,
)
from capgame.views.wording.dirty_reads import describe_dirty_read

MAX_FLIGHTS = 30_000
MAX_WRONG_ANSWERS = 2_000
LEGEND_WIDTH = 400


class PageSize(NamedTuple):
    """The room for the drawings on one kind of page, in cells."""

    columns: int
    columns_per_region: int  # many regions make the map wider, and its cells smaller
    rows: int  # of the map and the timeline together, unless the machines need more


PAGE_SIZES = {"wide": PageSize(100, 16, 26), "narrow": PageSize(56, 14, 30)}
MAX_CHART_ROWS = 40


@in_level_words
def playback_data(captured: CapturedRun) -> dict[str, Any]:
    """Return the page's data in a JSON-serializable form."""
    result = captured.result
    judged = captured.run.judged
    final_view = build_shift_view(judged, pictures=False)
    drawings = DrawingStore()
    products = []
    for service, recorded in zip(judged.services, captured.views, strict=True):
        views = rebuilt_views(recorded)
        timeline = result_timeline(captured.scored, service.name, final_view.faults)
        pages = {
            name: _drawings_data(size, views, timeline, final_view.moves, drawings) for name, size in PAGE_SIZES.items()
        }
        products.append(_product_data(service, views, result) | pages | {"flights": _flights(recorded)})
    return {
        "until": min(captured.level.duration_us, round(result.virtual_s * SECOND_US)),
        "score": result.score,
        "log": [(line.at, line.kind, line.text) for line in reversed(final_view.log)],
        "fault_starts": [fault.began for fault in result.faults],
        "moves": final_view.moves,
        "worst": judged.services.index(captured.run.service),
        "products": products,
        "drawings": drawings.data(),
    }


def _drawings_data(
    size: PageSize,
    views: Sequence[ShiftView],
    timeline: TimelineView,
    moves: Sequence[MoveMark],
    drawings: DrawingStore,
) -> dict[str, Any]:
    """Return the map and the timeline for one kind of page. The map gets the rows that the timeline leaves."""
    drawn = draw_report_timeline(timeline, moves, PAGE_PALETTE, size.columns, MAX_CHART_ROWS)
    width = max(size.columns, size.columns_per_region * len(timeline.rows))
    height = map_height(views[0], width, size.rows - drawn.canvas.height)
    return {
        "map": map_data(views, width, height, drawings),
        "timeline": timeline_data(drawn, drawings),
    }


def _product_data(service: Service, views: Sequence[ShiftView], result: RunResult) -> dict[str, Any]:
    product_result = next((product for product in result.products if product.name == service.name), result)
    return {
        "name": service.name,
        "strategy": service.config.offer.name,
        "uptime": _budget_data(product_result.uptime),
        "truth": _budget_data(product_result.truth),
        "at": [view.now for view in views],
        "stands": budgets_over_time(service, [view.now for view in views]),
        "frames": [_frame_data(view) for view in views],
        "wrongs": _first_wrong_answers(service),
    }


def _flights(views: Sequence[ShiftView]) -> list[FlightView]:
    flights = list(dict.fromkeys(flight for view in views for flight in view.flights))
    return flights[:: 1 + len(flights) // MAX_FLIGHTS]


def _frame_data(view: ShiftView) -> dict[str, Any]:
    legend = legend_spans(Canvas(0, 0, PAGE_PALETTE), view, LEGEND_WIDTH)
    worst = path_to_show(view.paths)
    return {
        "headline": (view.headline.tag, view.headline.mood, view.headline.sentence),
        "knobs": [(knob.name, knob.value) for knob in view.knobs],
        "things": view.things,
        "legend": [(span.text, span.fg) for span in legend],
        "tips": map_tips(view),
        "worst": worst.region if worst else "",
    }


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


SCRIPTS = ("common.js", "drawing.js", "map.js", "timeline.js", "shift.js")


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
        "scenarios": overview_html.scenarios_section(captured),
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
