"""The page after a night, and its details. The runbook's moves appear only at par, or in the details."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from enum import Enum, auto
from functools import partial

from textual.app import ComposeResult

from capgame import week as weeks
from capgame.i18n import join_sentences, punctuate, tr
from capgame.render.canvas import Span
from capgame.render.flow import COLUMN, StyledText
from capgame.render.week.par_rows import draw_par_rows
from capgame.tui.week.reference import play_labels
from capgame.tui.week.status import mark_span
from capgame.tui.widgets.drawing import Drawing
from capgame.tui.widgets.text import Text, facts
from capgame.values.units import WHOLE_PPM
from capgame.views.account.items import ItemView, leading_items
from capgame.week import NightCost, NightResult, Week, WeekRecord, day_name
from capgame.week.lifecycle import REQUESTS_PER_WRONG_ANSWER
from capgame.week.par_rows import par_limits, par_table, with_runbook_par
from capgame.week.rival import WeekStanding

RunbookCosts = Sequence[tuple[str, NightCost]]  # each play's moves and cost
_Note = tuple[str, str, str]  # a label, a text and its colour


class CausesProgress(Enum):
    PENDING = auto()
    MEASURED = auto()
    FAILED = auto()


@dataclass(frozen=True, slots=True)
class NightFindings:
    """What playing the last night again has shown so far."""

    plays: RunbookCosts = ()
    is_par_final: bool = False  # the plays may raise par, so it is not shown before they are measured
    causes: Sequence[ItemView] = ()  # the items of the night's account
    causes_progress: CausesProgress = CausesProgress.PENDING


def compose_dawn(
    week: Week, record: WeekRecord, findings: NightFindings, rival: WeekStanding | None, *, max_causes: int
) -> ComposeResult:
    """Yield the widgets that report on the last night: its verdict, its cost against par, and the notes."""
    plays = findings.plays
    night = with_runbook_par(week.results[-1], [cost for _, cost in plays])
    named = [(name, cost) for (name, _), (_, cost) in zip(play_labels(len(plays)), plays, strict=True)]
    table = replace(par_table(night, named, rival), is_par_final=findings.is_par_final)
    yield Text(_verdict_tag(night), COLUMN, Span(weeks.describe_causes(night), bold=True), id="verdict")
    yield Drawing(partial(draw_par_rows, table=table), id="rows")
    yield Text(describe_dawn(week, record, findings, max_causes))


def describe_dawn(week: Week, record: WeekRecord, findings: NightFindings, max_causes: int) -> StyledText:
    """Describe the last night's par, the main causes of its cost, and what it leaves behind."""
    plays = findings.plays
    night = with_runbook_par(week.results[-1], [cost for _, cost in plays])
    could_do_better = bool(plays) and not night.won and (night.cost.split or not _is_out_of_reach(night, plays))
    evidence = night.split_brain_evidence
    debts = tr("words.semicolon").join(debt.description for debt in night.debts)
    leading = leading_items(findings.causes)[:max_causes]
    causes = [view.brief_heading if view.is_formula else view.heading for view in leading]
    return _notes(
        (tr("week.label.par"), _describe_par(night) if findings.is_par_final else tr("week.par-pending"), "text"),
        *(_runbook_moves(plays) if night.won else ()),
        *_cause_notes(causes, findings.causes_progress),
        (tr("week.label.never"), evidence and tr("week.order-gone", sentence=evidence), "wrong"),
        (tr("week.label.called"), weeks.describe_called_debt(night), "fault"),
        (tr("week.label.budgets"), _describe_budgets(week), "data" if night.budgets_hold else "unanswered"),
        (tr("week.label.debts"), "" if week.over else debts or tr("week.no-debts"), "data"),
        (tr("week.coffee"), tr("week.coffee-offer") if could_do_better and record.coffee is None else "", "you"),
    )


def describe_night_details(night: NightResult, findings: NightFindings) -> StyledText:
    """Return labelled paragraphs on a night's moves, par, cost, causes and debts."""
    plays = findings.plays
    night = with_runbook_par(night, [cost for _, cost in plays])
    debts = tr("words.semicolon").join(punctuate("{} ({})", debt.description, debt.fix) for debt in night.debts)
    helped = (tr(f"week.acts.{name}") for name in night.helped if name not in weeks.KIT_FIELDS)
    out_of_reach = tr("week.out-of-reach") if _is_out_of_reach(night, plays) else ""
    par = join_sentences(_describe_par(night), _describe_missed_par(night), out_of_reach)
    causes = [view.text for view in findings.causes]
    return _notes(
        (tr("week.label.you"), weeks.describe_night_moves(night.moves), "you"),
        *_runbook_moves(plays),
        (tr("week.label.helped"), join_sentences(*helped), "ok"),
        (tr("week.label.par"), par if findings.is_par_final else tr("week.par-pending"), "text"),
        (tr("week.label.cost"), _explain_cost(night), "text"),
        *_cause_notes(causes, findings.causes_progress),
        (tr("week.label.debts"), debts, "data"),
        separator="\n\n",
    )


def _verdict_tag(night: NightResult) -> Span:
    verdict = "won" if night.won else "lost"
    text = tr(f"week.dawn.{'broken' if night.cost.split else verdict}", day=day_name(night.day).upper())
    return Span(f" {text} ", "background", True, mark_span(weeks.night_mark(night)).fg)


def _notes(*notes: _Note, separator: str = "\n") -> StyledText:
    return facts(((label, Span(text, colour)) for label, text, colour in notes if text), separator)


def _runbook_moves(plays: RunbookCosts) -> Iterator[_Note]:
    for (name, _), (moves, _) in zip(play_labels(len(plays)), plays, strict=True):
        yield name, moves or tr("week.no-moves"), "data"


def _cause_notes(causes: Sequence[str], progress: CausesProgress) -> Iterator[_Note]:
    """Yield a note for each cause, or one that says why they are not known."""
    if progress is CausesProgress.PENDING:
        causes = [tr("week.account.pending")]
    elif progress is CausesProgress.FAILED:
        causes = [tr("week.account.failed")]
    for index, text in enumerate(causes):
        label = "" if index else tr("week.label.causes")
        yield label, text, "text"


def _is_out_of_reach(night: NightResult, plays: RunbookCosts) -> bool:
    return bool(plays) and not night.won and not any(night.is_par(cost) for _, cost in plays)


def _describe_budgets(week: Week) -> str:
    """Give shares, because a second pair of counts and limits would be mistaken for the night's."""
    if week.over:
        return ""
    if not week.results[-1].budgets_hold:
        return tr("week.budgets-blown")
    tally = week.session.tally
    uptime, correctness = (100 * budget.left_ppm // WHOLE_PPM for budget in (tally.uptime, tally.truth))
    return tr("week.budgets-left", uptime=uptime, correctness=correctness)


def _describe_par(night: NightResult) -> str:
    first, *others = (weeks.describe_cost(NightCost(*cost)) for cost in night.par)
    limit = tr("week.either", first=first, second=others[0]) if others else first
    trade = tr("week.par-trade", requests=REQUESTS_PER_WRONG_ANSWER) if night.trades_uptime else ""
    return join_sentences(tr("week.par", limit=limit), trade)


def _describe_missed_par(night: NightResult) -> str:
    """Return the limit that the night exceeded; "" if it made par or ended in a split brain."""
    cost = night.cost
    if night.won or cost.split:
        return ""
    unserved, wrong = par_limits(night, cost.uptime)
    if cost.uptime > unserved:
        return tr("week.par-unserved", most=unserved, actual=cost.uptime)
    return tr("week.par-wrong", uptime=cost.uptime, most=wrong, actual=cost.truth)


def _explain_cost(night: NightResult) -> str:
    """Account for every request, and for the price of the wrong answers where it differs from their number."""
    answers = night.offered - night.served - night.cost.uptime
    return join_sentences(
        tr("week.requests", offered=night.offered, served=night.served, uptime=night.cost.uptime, answers=answers),
        tr("week.disproved", count=night.disproved) if night.disproved else "",
        tr("week.orders-lost", count=night.lost_orders) if night.lost_orders and not night.cost.split else "",
        tr("week.priced", cost=night.cost.truth) if answers + night.disproved != night.cost.truth else "",
    )
