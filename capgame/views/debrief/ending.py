"""Describes how a run ended: what was promised, what was counted and which budget decided it.

An ending is a lead of a few words and one sentence that uses the result's own numbers. It never scolds the player: its
subject is an answer, a request or a promise.
"""

from __future__ import annotations

from typing import NamedTuple

from capgame.game.config import product_level
from capgame.game.results.schema import (
    RunResult,
    UptimeResult,
    standing_anomalies,
    worst_product_index,
)
from capgame.game.scoring.budgets import RunOutcome
from capgame.i18n import punctuate, tr
from capgame.levels.level import Level
from capgame.values.units import format_amount, format_seconds
from capgame.views.analysis.claims import ChargedTotal, Statement, UnservedTotal, join_statements
from capgame.views.wording.correctness import CorrectnessUsage, result_correctness

NEAR_PERFECT_POINTS = 990  # a budget with this many points lost next to nothing


class EndingText(NamedTuple):
    """A short, highlighted lead and the sentence that follows it."""

    lead: str
    sentence: str


def describe_ending(level: Level, result: RunResult) -> EndingText:
    """Describe how the run ended. With several products, describe and name the one that did worst."""
    (lead_id, product_lead_id), sentence = _lead_ids_and_sentence(level, result)
    at = format_seconds(round(result.virtual_s * 1_000_000))
    if not result.products:
        return EndingText(tr(lead_id, at=at), sentence)
    return EndingText(tr(product_lead_id, at=at, product=weakest_product(result)), sentence)


def weakest_product(result: RunResult) -> str:
    """Return the name of the product that the result's budgets are about; "" in a level with one product."""
    return result.products[worst_product_index(result.products)].name if result.products else ""


def _lead_ids_and_sentence(level: Level, result: RunResult) -> tuple[tuple[str, str], str]:
    """Return the lead's message ids (without and with a product name) and the sentence."""
    uptime = result.uptime.overspent
    truth = result.truth.overspent
    if result.outcome is RunOutcome.PENDING:
        return ("causes.stopped", "causes.product-stopped"), tr("causes.not-over")
    if result.won:
        return ("causes.kept", "causes.product-kept"), _describe_win(result)
    if uptime and truth:
        sentence = join_statements(_describe_uptime_spent(result), _describe_correctness_spent(level, result))
        return ("causes.lost-both", "causes.product-lost-both"), sentence
    if uptime:
        none_wrong = Statement(
            "" if result.truth.charged else tr("causes.none-wrong"), ChargedTotal(weakest_product(result), (), 0)
        )
        sentence = join_statements(_describe_uptime_spent(result), none_wrong)
        return ("causes.lost-uptime", "causes.product-lost-uptime"), sentence
    if truth:
        return ("causes.lost-truth", "causes.product-lost-truth"), _describe_correctness_spent(level, result)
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


def weakest_product_level(level: Level, result: RunResult) -> Level:
    """Return the level of the product that the result is about."""
    parts = (product_level(level, product) for product in level.products if product.name == weakest_product(result))
    return next(parts, level)


def correctness_usage(level: Level, result: RunResult) -> CorrectnessUsage:
    return result_correctness(weakest_product_level(level, result), result)


def _describe_correctness_spent(level: Level, result: RunResult) -> str:
    claim = ChargedTotal(weakest_product(result), (), len(standing_anomalies(result)), result.truth.spent)
    return Statement(tr("causes.cost", usage=correctness_usage(level, result).text), claim)


def _describe_broken_contract(result: RunResult) -> str:
    broken = [name for name, state in result.contracts.items() if state == "broken"]
    return tr(f"causes.broke.{broken[0]}") if broken else tr("causes.broke-one")


def format_score(result: RunResult) -> str:
    """Return `733 points, ★★`. An unfinished shift shows its points so far and no stars."""
    if result.outcome is RunOutcome.PENDING:
        return tr("debrief.points-so-far", points=tr("common.points", count=result.score))
    return punctuate("{}, {}", tr("common.points", count=result.score), "★" * result.stars or tr("debrief.no-star"))
