"""Advises trying another offer. Some offers exist only so that the player can watch them fail.

An offer can win if one of the level's plays claims so, and the player is never steered away from such an offer. The
winning offer is not named, because finding it is the point of the level.

A play's claim holds only for the level's own night. Another offer is therefore promised to win only after a rerun has
shown it winning the played night, with the player's moves or else with the play's.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

from capgame.errors import BadInput
from capgame.game.headless import RunChoices
from capgame.game.results.schema import RunResult, SloResult, worst_product_index
from capgame.i18n import join_sentences, tr, tr_term
from capgame.levels.level import Level
from capgame.levels.nights import resolve_play
from capgame.levels.reference_plays import REFERENCE_PLAY, offer_of_play, winning_offers, winning_plays
from capgame.values.units import WHOLE_PPM, format_share
from capgame.views.analysis.claims import BetterChoices, Statement
from capgame.views.analysis.move_review import has_no_known_win
from capgame.views.analysis.rerun import RerunBudget
from capgame.views.wording.anomalies import anomaly_name


def suggest_other_offer(level: Level, result: RunResult, events: int, *, blamed: bool = False) -> str:
    """Return advice to try another offer, or "".

    `events` limits the reruns. `blamed` means that the player's moves caused the loss, so they are not tried again.
    """
    winners = winning_plays(level)
    offers = winning_offers(level)
    played_offer = result.offer
    if not has_no_known_win(level, played_offer):
        return ""
    budget = RerunBudget(events, result.events)
    moves = [] if blamed else result.script
    if moves and budget.try_spend() and _wins_with(level, result, offers[0], moves):
        return Statement(
            tr("advice.same-moves-win"), BetterChoices(_choices(level, result, offers[0], moves), wins=True)
        )
    # only the reference play handles every cause
    winners.sort(key=lambda play: play.name != REFERENCE_PLAY and bool(level.causes))
    play = resolve_play(level, next(play for play in winners if offer_of_play(level, play) == offers[0]), result.seed)
    if budget.try_spend() and _wins_with(level, result, played_offer, play.moves):
        return ""
    explanation = explain_unwinnable_offer(result)
    if budget.try_spend() and _wins_with(level, result, offers[0], play.moves):
        claim = BetterChoices(_choices(level, result, offers[0], play.moves), wins=True)
        return Statement(join_sentences(tr("advice.another-wins"), explanation), claim)
    return explanation


def explain_unwinnable_offer(result: RunResult) -> str:
    """Name the promise that the run broke, if any, and say that its offer has no known win."""
    return join_sentences(_describe_broken_promise(result), tr("advice.cannot-win", offer=result.offer))


def _describe_broken_promise(result: RunResult) -> str:
    subject = tr("advice.this-run")
    if result.products:
        subject = tr("advice.this-product", product=result.products[worst_product_index(result.products)].name)
    for name, state in result.contracts.items():
        if state == "broken":
            return tr("advice.broke-contract", who=subject, contract=tr(f"chooser.contract.{name}"))
    if result.uptime.overspent and result.refusals:
        status = tr_term(result.refusals[0].fate.value)
        return tr("advice.low-uptime", who=subject, fate=status, **_format_achieved_and_promised(result.uptime))
    if result.truth.overspent and result.by_kind:
        kind = max(result.by_kind, key=lambda kind: sum(answer.price for answer in result.by_kind[kind]))
        return tr(
            "advice.low-correctness",
            who=subject,
            kind=anomaly_name(kind, 2),
            **_format_achieved_and_promised(result.truth),
        )
    return ""


def _format_achieved_and_promised(budget: SloResult) -> dict[str, str]:
    """The value is rounded down to a tenth of a percent, so that a broken promise never looks kept."""
    value_ppm = round(budget.value * WHOLE_PPM) // 1000 * 1000
    promised_ppm = round(budget.slo * WHOLE_PPM)
    return {"value": format_share(value_ppm), "promised": format_share(promised_ppm)}


def _choices(level: Level, result: RunResult, offer: str, moves: Sequence[str]) -> RunChoices:
    return replace(RunChoices.of_result(result, level), offer=offer, moves=tuple(moves))


def _wins_with(level: Level, result: RunResult, offer: str, moves: Sequence[str]) -> bool:
    try:
        run = _choices(level, result, offer, moves).run(level, traced=False)
    except BadInput:  # this strategy lacks one of the moves or knobs
        return False
    return run.result.won
