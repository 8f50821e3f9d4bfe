"""Describes how a run ended: what was promised, what was counted and which budget decided it.

An ending is a lead of a few words and one sentence that uses the result's own numbers. It never scolds the player: its
subject is an answer, a request or a promise.
"""

from __future__ import annotations

from typing import NamedTuple

from capgame.analyses.correctness import CorrectnessUsage, result_correctness
from capgame.game.config import product_level
from capgame.game.results.schema import (
    ProductResult,
    RunResult,
    UptimeResult,
    standing_anomalies,
    worst_product_index,
)
from capgame.game.runs import ScoredRun
from capgame.game.scoring.budgets import RunOutcome
from capgame.i18n import in_level_words, join_names, join_sentences, punctuate, tr
from capgame.levels.level import Level
from capgame.values.units import format_amount, format_seconds
from capgame.views.analysis.claims import ChargedTotal, Statement, UnservedTotal, join_statements
from capgame.views.shift.budget_usage import request_weights
from capgame.views.wording.correctness import (
    describe_usage,
    describe_used,
    format_total,
)

NEAR_PERFECT_POINTS = 990  # a budget with this many points lost next to nothing


class EndingText(NamedTuple):
    """A short, highlighted lead and the sentence that follows it."""

    lead: str
    sentence: str


@in_level_words
def describe_ending(run: ScoredRun) -> EndingText:
    """Describe how the run ended. With several products, describe and name the one that did worst."""
    (lead_id, product_lead_id), sentence = _lead_ids_and_sentence(run)
    at = format_seconds(round(run.result.virtual_s * 1_000_000))
    if not run.result.products:
        return EndingText(tr(lead_id, at=at), sentence)
    return EndingText(tr(product_lead_id, at=at, product=weakest_product(run.result)), sentence)


@in_level_words
def describe_broken_limits(run: ScoredRun) -> str:
    """Name each contract and limit that a lost run broke, in the meters' units; "" for any other run.

    Of several products, those with a broken contract come first, and then the weakest.
    """
    result = run.result
    if result.outcome is not RunOutcome.LOST:
        return ""
    if not result.products:
        return _describe_broken_limits_of(run.level, result)
    lost = [product for product in result.products if product.outcome is RunOutcome.LOST]
    lost.sort(key=lambda product: ("broken" not in product.contracts.values(), product.score))
    sentences = []
    for product in lost:
        limits = _describe_broken_limits_of(level_of_product(run.level, product.name), product)
        sentences.append(tr("account.in-product", product=product.name, limits=limits))
    return join_sentences(*sentences)


def _describe_broken_limits_of(level: Level, result: RunResult | ProductResult) -> str:
    """`level` is that of the result's product."""
    broken = [tr(f"briefing.never.{name}") for name, state in result.contracts.items() if state == "broken"]
    sentences = [tr("account.forbidden", kinds=join_names(broken))] if broken else []
    exceeded = []
    if result.uptime.overspent:
        limit = format_amount(displayed_uptime_budget(result.uptime))
        exceeded.append(tr("account.over-limit", used=_count_failures(result), limit=limit))
    if result.truth.overspent and not broken:  # "max 5" would seem to contradict "forbids"
        usage = result_correctness(level, result)
        exceeded.append(tr("account.over-limit", used=describe_used(usage), limit=format_total(usage.allowed)))
    if exceeded:
        sentences.append(punctuate("{}.", join_names(exceeded)))
    if result.uptime.overspent:
        sentences.append(describe_weights(level, result))
    return join_sentences(*sentences)


def _count_failures(result: RunResult | ProductResult) -> str:
    """Word what the uptime budget was charged, in failed requests or in weighted units."""
    if _is_weighted(result):
        return tr("account.amount", amount=format_amount(result.uptime.spent), unit=tr("display.unit-weighted"))
    return tr("account.failed", count=int(result.uptime.spent))


def describe_weights(level: Level, result: RunResult | ProductResult) -> str:
    """Return "Failed writes count 3x.", or "" if the uptime meter shows the plain number of failed requests.

    `level` is that of the result's product.
    """
    if not _is_weighted(result):
        return ""
    weights = request_weights(level)
    return join_sentences(*(tr("summary.weight", what=requests, weight=weight) for requests, weight in weights))


def _is_weighted(result: RunResult | ProductResult) -> bool:
    """Return whether the uptime charge differs from the plain number of failed requests."""
    return result.uptime.spent != result.uptime.offered - result.uptime.in_time


def weakest_product(result: RunResult) -> str:
    """Return the name of the product that the result's budgets are about; "" in a level with one product."""
    return result.products[worst_product_index(result.products)].name if result.products else ""


def _lead_ids_and_sentence(run: ScoredRun) -> tuple[tuple[str, str], str]:
    """Return the lead's message ids (without and with a product name) and the sentence."""
    result = run.result
    uptime = result.uptime.overspent
    truth = result.truth.overspent
    if result.outcome is RunOutcome.PENDING:
        return ("causes.stopped", "causes.product-stopped"), tr("causes.not-over")
    if result.won:
        return ("causes.kept", "causes.product-kept"), _describe_win(result)
    if uptime and truth:
        sentence = join_statements(_describe_uptime_spent(result), _describe_correctness_spent(run))
        return ("causes.lost-both", "causes.product-lost-both"), sentence
    if uptime:
        none_wrong = Statement(
            "" if result.truth.charged else tr("causes.none-wrong"), ChargedTotal(weakest_product(result), (), 0)
        )
        sentence = join_statements(_describe_uptime_spent(result), none_wrong)
        return ("causes.lost-uptime", "causes.product-lost-uptime"), sentence
    if truth:
        return ("causes.lost-truth", "causes.product-lost-truth"), _describe_correctness_spent(run)
    return ("causes.lost-contract", "causes.product-lost-contract"), _describe_broken_contract(result)


def _describe_win(result: RunResult) -> str:
    if min(result.uptime.points, result.truth.points) >= NEAR_PERFECT_POINTS:
        return tr("causes.nothing-lost")
    return ""


def _describe_uptime_spent(result: RunResult) -> str:
    uptime = result.uptime
    claim = UnservedTotal(weakest_product(result), "", uptime.offered - uptime.in_time, total=uptime.offered)
    text = tr(
        "causes.missed" if uptime.spent == claim.count else "causes.missed-weighed",
        missing=claim.count,
        offered=claim.total,
        spent=format_amount(uptime.spent),
        budget=format_amount(displayed_uptime_budget(uptime)),
    )
    return Statement(text, claim)


def displayed_uptime_budget(uptime: UptimeResult) -> float:
    """Return the uptime budget for display: rounded down to whole requests, unless fractions were spent."""
    return uptime.budget if uptime.spent % 1 else int(uptime.budget)


def weakest_product_level(run: ScoredRun) -> Level:
    """Return the level of the product that the result is about."""
    return level_of_product(run.level, weakest_product(run.result))


def level_of_product(level: Level, name: str) -> Level:
    """Return the level as one product has it. The name is empty in a level with only one."""
    parts = (product_level(level, product) for product in level.products if product.name == name)
    return next(parts, level)


@in_level_words
def correctness_usage(run: ScoredRun) -> CorrectnessUsage:
    return result_correctness(weakest_product_level(run), run.result)


def _describe_correctness_spent(run: ScoredRun) -> str:
    claim = ChargedTotal(weakest_product(run.result), (), len(standing_anomalies(run.result)), run.result.truth.spent)
    return Statement(tr("causes.cost", usage=describe_usage(correctness_usage(run))), claim)


def _describe_broken_contract(result: RunResult) -> str:
    broken = [name for name, state in result.contracts.items() if state == "broken"]
    return tr(f"causes.broke.{broken[0]}") if broken else tr("causes.broke-one")
