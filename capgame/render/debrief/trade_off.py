"""The what-if's chart of the night's plays, and the rows of their table."""

from __future__ import annotations

from capgame.analyses.plays import PlayPoint, unbeaten_plays
from capgame.game.runs import PlannedRun
from capgame.i18n import tr
from capgame.records.save_entries import RecentRun
from capgame.render.canvas import Canvas, Span
from capgame.render.charts.promise_chart import PLAYER_MARKER, ChartPoint
from capgame.render.debrief.figures import cost_colours, draw_runs, stars_text
from capgame.render.flow import COLUMN, NEXT_LINE, SPACER, StyledText
from capgame.render.indicators import cap_label_text, format_percent
from capgame.render.text import pad
from capgame.strategies.cap import CapLabel
from capgame.values.units import format_amount
from capgame.views.debrief.trade_off import TradeOffView, describe_hidden_loss, describe_play, harm_scale
from capgame.views.debrief.view import DebriefView

UPTIME_WIDTH, SCORE_WIDTH = 8, 9
OPPONENT_MARKER, EARLIER_MARKER, OTHER_NIGHT_MARKER, OTHER_MARKER = "◆", "×", "△", "●"


def draw_plays(canvas: Canvas, report: DebriefView, view: TradeOffView, selected: PlayPoint | None) -> None:
    marks = []
    for point in view.rows:
        marker, owner = _marker(report, view, point), _owner(view, point)
        is_faint = marker == OTHER_MARKER and point is not selected
        label = "" if is_faint else (owner or point.name) + " ✕" * bool(point.broken)
        target = "play", str(view.rows.index(point))
        marks.append(ChartPoint(marker, label, *point.position, point in (selected, view.yours), target, is_faint))
    marks += [
        ChartPoint(_earlier_marker(view, run), "", *run.position, faint=True) for run in view.earlier if run.position
    ]
    frontier = [point.position for point in unbeaten_plays(view.points)]
    draw_runs(canvas, marks, view.axes, frontier)


def earlier_legend(view: TradeOffView) -> str:
    """Explain the marks of earlier attempts. Those of other nights had other customers, so they compare less well."""
    shown = [_earlier_marker(view, run) for run in view.earlier]
    names = {EARLIER_MARKER: tr("tradeoff.this-night"), OTHER_NIGHT_MARKER: tr("tradeoff.other-nights")}
    return "  ".join(f"{marker} {name}" for marker, name in names.items() if marker in shown)


def table_head(view: TradeOffView) -> StyledText:
    harm = harm_scale([point.harm for point in view.points]).name
    uptime, score = pad(tr("tradeoff.uptime"), UPTIME_WIDTH, str.rjust), pad(f"  {tr('whatif.score')}", SCORE_WIDTH)
    return [
        Span(tr("whatif.plays"), bold=True),
        Span(f"  {earlier_legend(view)}", "muted"),
        SPACER,
        Span(harm + uptime + score, "muted"),
    ]


def table_row(report: DebriefView, view: TradeOffView, point: PlayPoint, selected: PlayPoint | None) -> StyledText:
    """Return a run's name and figures, and below them its settings and moves."""
    uptime_colour, harm_colour = cost_colours(point, view.axes)
    marker, (label, *changed) = _marker(report, view, point), point.labels
    name = "" if label is CapLabel.UNKNOWN else cap_label_text(label)
    notes = [
        _owner(view, point) or describe_hidden_loss(point),
        *describe_play(PlannedRun(view.level, point.choices)),
        tr("tradeoff.label-lost", label=name) if changed else "",
    ]
    return [
        Span("▸" if point is selected else " ", "you"),
        _marker_span(marker),
        COLUMN,
        Span(f"{point.name} ", "text", True),
        Span("" if changed or not name else f"({name})", None, True),
        SPACER,
        Span(format_amount(harm_scale([other.harm for other in view.points]).amount(point)), harm_colour),
        Span(pad(format_percent(point.uptime_ppm), UPTIME_WIDTH, str.rjust), uptime_colour),
        Span(f"{point.score:>5} ", "text", True),
        stars_text(point.stars, hollow=point is view.yours and report.rewound),
        [NEXT_LINE, " · ".join(filter(None, notes))],
    ]


def _marker(report: DebriefView, view: TradeOffView, point: PlayPoint) -> str:
    """An offer's best play is marked with its number on the result."""
    if point is view.yours:
        return PLAYER_MARKER
    if point is view.rival:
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
    return view.rival_name if point is view.rival else ""
