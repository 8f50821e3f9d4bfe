"""The result's lines of text: the verdict, the next step, and the quiet remarks."""

from __future__ import annotations

from capgame.i18n import join_names, join_sentences, punctuate, tr
from capgame.records.best_known import BEST_KNOWN_MARK
from capgame.render.canvas import Span
from capgame.render.debrief.figures import outcome_label, stars_text
from capgame.render.flow import COLUMN, StyledText, join_styled
from capgame.views.debrief.trade_off import TradeOffView
from capgame.views.debrief.verdict import describe_refusals, describe_third_star
from capgame.views.debrief.view import DebriefView

_OUTCOME_COLOURS = {"won": "ok", "lost": "fault"}


def outcome_tag(outcome: str) -> Span:
    return Span(f" {outcome_label(outcome).upper()} ", "background", True, _OUTCOME_COLOURS.get(outcome, "muted"))


def verdict_text(report: DebriefView, remark: str = "") -> StyledText:
    """Return ` WON  ★★☆ 758  Your move turned a loss into a win.`"""
    tag = outcome_tag(report.outcome)
    stars = stars_text(report.stars, hollow=report.rewound)
    if report.rewound and report.stars:  # in many fonts ✧ looks like the ☆ of a star that was missed
        stars = [stars, " ", Span(tr("verdict.hollow-count", stars=report.stars), "ok")]
    figure = str(report.score) if report.in_place_of_score is None else report.in_place_of_score
    score = [" ", stars, Span(f" {figure}" if figure else "", bold=True)]
    return [tag, score if report.is_finished else "", [COLUMN, remark] if remark else ""]


def next_step_text(report: DebriefView, view: TradeOffView) -> StyledText:
    """Say what three stars need. With three, there is nothing left to spoil, and the lesson takes its place."""
    is_one_row = view.level.drill and report.forced_cause
    if report.stars == 3 and report.is_finished:
        return Span(tr("drill.row-solved") if is_one_row else report.lesson.rule, bold=True)
    losers = view.yours.other_losers
    also_lost = tr("result.also-lost", products=join_names(losers)) if losers else ""
    scope = tr("drill.this-scenario-only") if is_one_row else ""
    return Span(join_sentences(also_lost, describe_third_star(view, report.stars_at[-1]), scope), bold=True)


def remarks_text(report: DebriefView, view: TradeOffView) -> StyledText:
    crown: StyledText = ""
    if run := view.distinction:
        text = tr("tradeoff.beaten" if run.lead else "tradeoff.matched", score=run.score, known=run.known)
        crown = Span(f"{BEST_KNOWN_MARK} {text}", "ok", True)
    achievements = join_names([name for name, _ in report.achievements], "")
    remarks = (
        punctuate("{}: {}", join_names(view.failed), tr("tradeoff.not-run")) if view.failed else "",
        tr("tradeoff.hollow") if report.rewound and report.stars else "",
        tr("screens.new-best") if report.new_best and report.best else "",
        tr("tradeoff.deeds", deeds=achievements) if achievements else "",
    )
    refused = describe_refusals(view.yours.result)
    return join_styled("\n", (refused and Span(refused, "fault"), crown, " · ".join(filter(None, remarks))))
