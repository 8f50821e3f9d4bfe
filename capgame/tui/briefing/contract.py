"""The contract in a briefing's details: promises, error budgets, star thresholds and what moves cost."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from capgame.i18n import join_names, punctuate, tr, tr_term
from capgame.render.canvas import Span
from capgame.render.flow import COLUMN, StyledText, join_styled, unbroken
from capgame.tui.widgets.text import facts, heading
from capgame.values.units import SECOND_US, format_ms, format_share
from capgame.views.briefing.chooser import AllowedMove, ChooserView
from capgame.views.briefing.contract import ContractView, round_down_to_two_digits
from capgame.views.briefing.details import AttentionRulesView, BriefingView

_APPROXIMATE_RATIO = 1.15  # request counts within this ratio are shown as one approximate number
_GAP = "   "

_Rows = Iterator[tuple[str, StyledText]]


def describe_contract(brief: BriefingView, chooser: ChooserView) -> StyledText:
    products = brief.products or (("", brief.contract),)
    minimum = sum(contract.requests for _, contract in products)
    maximum = sum(contract.max_requests for _, contract in products)
    message_id = "screens.requests-between" if maximum > _APPROXIMATE_RATIO * minimum else "screens.about-requests"
    lines = [heading(tr("screens.you-promised"), tr(message_id, requests=minimum, most=maximum))]
    for (name, contract), choice in zip(products, chooser.products, strict=True):
        rules = [("", Span(choice.rules, "data"))] if choice.rules else []
        lines += [Span(name, bold=True) if name else "", facts((*_promise_rows(contract), *rules))]
    moves = _move_rows(brief.attention, chooser.moves)
    return join_styled("\n", (*lines, facts((_stars_row(brief.contract), *moves))))


def correctness_allowance(contract: ContractView) -> str:
    """Return e.g. `room for about 2 lost writes or 9 stale reads`."""
    limited = [tr("screens.room-for", these=join_names(contract.allowances, "or"))] if contract.allowances else []
    cheap = [tr("briefing.cheap", kind=join_names(contract.cheap))] if contract.cheap else []
    return tr("screens.semicolon").join((*limited, *cheap))


def _promise_rows(contract: ContractView) -> _Rows:
    share = Span(format_share(contract.uptime_ppm), "unanswered", bold=True)
    weights = "".join(tr("screens.weighs", weight=weight, kind=tr_term(f)) for f, weight in contract.weights)
    may_fail = tr("screens.may-fail", unanswered=contract.unanswered, requests=contract.requests, heavier=weights)
    yield tr("screens.uptime"), [share, " ", _deadlines(contract)]
    yield "", Span(may_fail, "data")
    for index, line in enumerate(_correctness_lines(contract)):
        yield "" if index else tr("screens.truth"), line
    if contract.forbidden:
        forbidden = Span(join_names(contract.forbidden, ""), "wrong", bold=True)
        yield tr("screens.never"), [forbidden, Span(tr("screens.comma") + tr("screens.or-lost"), "data")]


def _correctness_lines(contract: ContractView) -> Iterator[StyledText]:
    """Yield the promise as a share of the answers if it is one, or in points if the meter counts those."""
    if not contract.has_prices:
        yield [Span(format_share(contract.truth_ppm), "wrong", bold=True), " ", tr("screens.of-answers-right")]
    elif contract.counts_points:
        points = round_down_to_two_digits(contract.correctness_budget)
        yield [Span(str(points), "wrong", bold=True), " ", tr("chooser.penalty-limit", count=points)]
    if allowance := correctness_allowance(contract):
        yield Span(allowance, "data")


def _deadlines(contract: ContractView) -> StyledText:
    if len(contract.deadlines) == 1:
        return tr("screens.answered-within", deadline=format_ms(contract.deadlines[0][1]))
    each = (tr("screens.kind-within", kind=tr_term(f), deadline=format_ms(us)) for f, us in contract.deadlines)
    return join_styled(_GAP, (tr("screens.answered-in-time"), *map(unbroken, each)))


def _stars_row(contract: ContractView) -> tuple[str, StyledText]:
    two, *three = contract.stars_at
    third = tr("screens.by-cause", least=three[0], most=three[-1]) if three[1:] else three[0]
    thresholds = tr("screens.one-star"), tr("screens.two-stars", two=two), f"★★★ {third}"
    return tr("screens.stars"), join_styled(_GAP, map(unbroken, thresholds))


def _move_rows(attention: AttentionRulesView, moves: Sequence[AllowedMove]) -> _Rows:
    if not attention.verbs:
        yield tr("screens.moves-row"), tr("screens.only-watch")
        return
    helps = {move.verb: punctuate("{} ({})", move.help, move.note) if move.note else move.help for move in moves}
    for index, (verb, cost) in enumerate(attention.verbs):
        name = unbroken([f"{verb} ", Span("◆" * cost, "you")])
        yield "" if index else tr("screens.moves-row"), [name, COLUMN, Span(helps.get(verb, ""), "data")]
    refill = tr("screens.refill", seconds=attention.refill_us // SECOND_US) if attention.refill_us else ""
    budget = [Span("◆" * attention.budget, "you"), Span(" " + tr("screens.attention", every=refill), "muted")]
    yield tr("screens.pay-with"), budget
    if attention.from_page:
        yield "", Span(tr("screens.from-page"), "data")
