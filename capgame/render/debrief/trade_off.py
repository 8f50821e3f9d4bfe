"""The parts of the debrief's first page: the result, the chart of plays and the rows of its table."""

from __future__ import annotations

from capgame.game.decisions import describe_knob
from capgame.i18n import join_names, punctuate, tr
from capgame.records.best_known import BEST_KNOWN_MARK
from capgame.records.save_entries import RecentRun
from capgame.render.canvas import Canvas, Span
from capgame.render.charts.promise_chart import PLAYER_MARKER, ChartPoint
from capgame.render.debrief.figures import cost_colours, draw_runs, result_text, stars_text
from capgame.render.flow import COLUMN, NEXT_LINE, SPACER, StyledText, join_styled
from capgame.render.indicators import cap_label_text, format_percent
from capgame.render.text import pad
from capgame.strategies.cap import CapLabel
from capgame.values.units import format_amount
from capgame.views.debrief.plays import PlayPoint, unbeaten_plays
from capgame.views.debrief.trade_off import TradeOffView, describe_hidden_loss, harm_scale
from capgame.views.debrief.view import DebriefView
from capgame.views.rival import rival_label

UPTIME_WIDTH, SCORE_WIDTH = 8, 9
OPPONENT_MARKER, EARLIER_MARKER, OTHER_NIGHT_MARKER, OTHER_MARKER = "◆", "○", "△", "●"


def headline_text(report: DebriefView, view: TradeOffView) -> StyledText:
    """Return the page's first line: the distinction if the run has earned it, or else its largest avoidable harm."""
    if (run := view.distinction) is None:
        return report.diagnosis
    text = tr("tradeoff.beaten" if run.lead else "tradeoff.matched", score=run.score, known=run.known)
    return Span(f"{BEST_KNOWN_MARK} {text}", "ok")


def outcome_text(report: DebriefView, view: TradeOffView) -> StyledText:
    """Return the outcome with its two costs, and below it what else the run came to."""
    achievements = join_names([name for name, _ in report.achievements], "")
    remarks = (
        view.race_result,
        tr("tradeoff.weakest", product=view.config.product) if view.config.product else "",
        describe_hidden_loss(view.yours),
        punctuate("{}: {}", join_names(view.failed), tr("tradeoff.not-run")) if view.failed else "",
        report.free_harm,
        "" if report.is_finished else tr("tradeoff.so-far"),
        tr("tradeoff.hollow") if report.rewound and report.stars else "",
        tr("screens.new-best") if report.new_best else "",
        tr("tradeoff.deeds", deeds=achievements) if achievements else "",
    )
    lines = result_text(view.yours, view.axes), " · ".join(filter(None, remarks))
    return join_styled("\n", lines)


def draw_plays(canvas: Canvas, report: DebriefView, view: TradeOffView, selected: PlayPoint | None) -> None:
    """Draw the chart. Plays that are not revealed are dots without names."""
    marks = []
    for point in view.rows:
        marker, owner = _marker(report, view, point), _owner(view, point)
        is_faint = marker == OTHER_MARKER and point is not selected
        label = "" if is_faint else (owner or point.name) + " ✕" * bool(point.broken)
        target = "play", str(view.rows.index(point))
        marks.append(ChartPoint(marker, label, *point.position, point in (selected, view.yours), target, is_faint))
    if not view.reveals_plays:
        marks += [ChartPoint(OTHER_MARKER, "", *point.position, faint=True) for point in view.best_of_each_offer]
    marks += [
        ChartPoint(_earlier_marker(view, run), "", *run.position, faint=True) for run in view.earlier if run.position
    ]
    frontier = [point.position for point in unbeaten_plays(view.points)] if view.has_frontier else None
    draw_runs(canvas, marks, view.axes, frontier)


def earlier_legend(view: TradeOffView) -> str:
    """Explain the marks of earlier attempts. Those of other nights had other customers, so they compare less well."""
    shown = [_earlier_marker(view, run) for run in view.earlier]
    names = {EARLIER_MARKER: tr("tradeoff.this-night"), OTHER_NIGHT_MARKER: tr("tradeoff.other-nights")}
    return "  ".join(f"{marker} {name}" for marker, name in names.items() if marker in shown)


def table_head(view: TradeOffView) -> StyledText:
    harm = harm_scale([point.harm for point in view.points]).name
    uptime, score = pad(tr("tradeoff.uptime"), UPTIME_WIDTH, str.rjust), pad(f"  {tr('whatif.score')}", SCORE_WIDTH)
    return [SPACER, Span(harm + uptime + score, "muted")]


def table_row(report: DebriefView, view: TradeOffView, point: PlayPoint, selected: PlayPoint | None) -> StyledText:
    """Return a run's name and figures, and below them any settings and remarks."""
    uptime_colour, harm_colour = cost_colours(point, view.axes)
    marker, (label, *changed) = _marker(report, view, point), point.labels
    name = "" if label is CapLabel.UNKNOWN else cap_label_text(label)
    notes = [
        _owner(view, point) or describe_hidden_loss(point),
        *(describe_knob(view.level, *knob) if point is view.yours else " ".join(knob) for knob in point.choices.knobs),
        tr("tradeoff.label-lost", label=name) if changed and point is view.yours else "",
    ]
    is_drawn = point is selected or (point is view.compared_play(selected) and bool(view.lanes(selected)))
    return [
        Span("▸" if is_drawn else " ", "you"),
        _marker_span(marker),
        COLUMN,
        Span(f"{point.name} ", "text", True),
        Span("" if changed or not name else f"({name})", None, True),
        SPACER,
        Span(format_amount(harm_scale([other.harm for other in view.points]).amount(point)), harm_colour),
        Span(pad(format_percent(point.uptime_ppm), UPTIME_WIDTH, str.rjust), uptime_colour),
        Span(f"{point.score:>5} ", "text", True),
        stars_text(point.stars, hollow=point is view.yours and report.rewound),
        [NEXT_LINE, " · ".join(filter(None, notes))] if any(notes) else "",
    ]


def _marker(report: DebriefView, view: TradeOffView, point: PlayPoint) -> str:
    """An offer's best play is marked with the key that retries the night with it."""
    if point is view.yours:
        return PLAYER_MARKER
    if point is view.opponent:
        return OPPONENT_MARKER
    keys = {offer.name: offer.key for offer in report.offers}
    return keys.get(point.name, OTHER_MARKER) if point in view.best_of_each_offer else OTHER_MARKER


def _earlier_marker(view: TradeOffView, run: RecentRun) -> str:
    return EARLIER_MARKER if run.night.casefold() == view.yours.choices.seed.casefold() else OTHER_NIGHT_MARKER


def _marker_span(marker: str) -> Span:
    if marker in (PLAYER_MARKER, OTHER_MARKER):
        return Span(marker, "you" if marker == PLAYER_MARKER else "muted", True)
    return Span(marker, "background", True, "text")


def _owner(view: TradeOffView, point: PlayPoint) -> str:
    if point is view.yours:
        return tr("tradeoff.you")
    return rival_label(view.opponent_name) if point is view.opponent else ""
