"""The parts of the debrief's details page, apart from its causes: stars, budgets, availability and totals."""

from __future__ import annotations

from decimal import Decimal

from capgame.analyses.correctness import displayed_budget
from capgame.game.scoring.refusals import ResponseStatus
from capgame.i18n import tr, tr_term
from capgame.render.canvas import Canvas, Span
from capgame.render.debrief.figures import stars_text
from capgame.render.flow import COLUMN, StyledText, join_styled
from capgame.render.indicators import format_percent
from capgame.render.meter_pair import Meter, draw_meter_pair
from capgame.values.units import format_share
from capgame.views.debrief.view import DebriefView, FinalBudgetView
from capgame.views.wording.correctness import (
    describe_usage,
    usage_wordings,
    with_other_points,
)
from capgame.views.wording.meter_names import MeterName, correctness_name, uptime_name


def standing_text(report: DebriefView) -> StyledText:
    """Return the stars, the previous best and the next star's threshold, or a note for an abandoned shift."""
    if not report.is_finished:
        return Span(f"{tr('screens.left-so-far')}\n{tr('screens.not-counted')}", "muted")
    stars = stars_text(report.stars, hollow=report.rewound)
    return [stars, "\n", _best_text(report), "\n", Span(_next_star(report), "muted")]


def draw_final_budgets(canvas: Canvas, report: DebriefView) -> int:
    """Draw the uptime and correctness meters with their final usage and points. Return their height."""

    def meter(name: MeterName, budget: FinalBudgetView, count: str) -> Meter:
        return Meter(name, budget.left_ppm, (tr("result.scores", usage=count, points=budget.points), count))

    spent = Decimal(str(report.uptime.spent))
    limit = displayed_budget(spent, Decimal(str(report.uptime.budget)))
    failed = sum(count for status, count in report.counts if status is not ResponseStatus.IN_TIME)
    unit = "" if failed == spent else tr("display.unit-weighted")
    uptime = meter(uptime_name(unit), report.uptime, usage_wordings(spent, limit)[-1])
    harm = report.harm
    count = with_other_points(usage_wordings(harm.used, harm.allowed)[-1], harm.other)
    correctness = meter(correctness_name(harm), report.truth, count)
    return draw_meter_pair(canvas, uptime, correctness)


def totals_text(report: DebriefView) -> StyledText:
    """Return the request counts by status, the spending of both budgets, and any additional contracts."""

    def count_text(status: ResponseStatus, count: int) -> StyledText:
        colour = "unanswered" if count else "muted"
        figure = Span(f"{count:,}", "ok" if status is ResponseStatus.IN_TIME else colour, True)
        return [Span(f"{tr_term(status.value)} ", "muted"), figure]

    def contract_text(name: str, kept: bool) -> StyledText:
        state = Span(tr("report.kept"), "ok", True) if kept else Span(tr("report.broken"), "wrong", True)
        return [Span(f"{name} ", "muted"), state]

    promised = tr("screens.promised", share=format_share(report.uptime.slo_ppm))
    lines = (
        join_styled("   ", (count_text(status, count) for status, count in report.counts)),
        _spending(report.uptime, f"{format_percent(report.uptime.value_ppm)}  {promised}", "unanswered"),
        _spending(report.truth, describe_usage(report.harm), "wrong"),
        join_styled("   ", (contract_text(name, kept) for name, kept in report.contracts)),
    )
    return join_styled("\n", lines)


def _spending(budget: FinalBudgetView, text: str, colour: str) -> StyledText:
    return [Span(budget.name.lower(), "muted"), COLUMN, Span(text, None if budget.kept else colour)]


def _best_text(report: DebriefView) -> StyledText:
    if report.new_best:
        return Span(tr("screens.new-best-by-stars" if report.outranked_score else "screens.new-best"), "you")
    if report.best is None:
        return ""
    stars = " " + "★" * report.best.stars if report.best.score < report.score else ""  # explains its rank
    return Span(tr("screens.best-score", best=report.best.score) + stars, "muted")


def _next_star(report: DebriefView) -> str:
    if report.stars >= 3:
        return tr("screens.all-of-them")
    if report.stars == 0:
        return tr("screens.to-one-star")
    return tr("screens.stars-at", stars="★" * (report.stars + 1), score=report.stars_at[report.stars - 1])
