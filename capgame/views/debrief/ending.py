"""Describes how a run ended: what was promised, what was counted and which budget decided it.

An ending is a lead of a few words and one sentence that uses the result's own numbers. It never scolds the player: its
subject is an answer, a request or a promise.
"""

from __future__ import annotations

from collections import defaultdict
from typing import NamedTuple

from capgame.game.config import product_level
from capgame.game.results.schema import (
    RunResult,
    UptimeResult,
    standing_anomalies,
    standing_by_kind,
    worst_product_index,
)
from capgame.game.scoring.budgets import RunOutcome
from capgame.game.scoring.refusals import RefusalCause
from capgame.i18n import capitalize, join_sentences, punctuate, region_name, tr
from capgame.levels.level import Level
from capgame.values.units import SECOND_US, format_amount, format_seconds
from capgame.views.analysis.claims import ChargedTotal, Statement, UnservedTotal, WorstHitGroup, join_statements
from capgame.views.analysis.intervals import costliest_interval, describe_interval
from capgame.views.debrief.causes import total_price
from capgame.views.wording.anomalies import anomaly_name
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
    return describe_costliest_interval(result)


def describe_costliest_interval(result: RunResult) -> str:
    """Describe when and how the weaker budget lost most. Return "" after three stars, when it no longer helps."""
    if result.stars >= 3:
        return ""
    if result.uptime.points <= result.truth.points:
        return _describe_worst_outage(result)
    return _describe_worst_anomalies(result)


def _describe_worst_outage(result: RunResult) -> str:
    first, last = costliest_interval({row.second: row.offered - row.in_time for row in result.timeline})

    def count_in_interval(cause: RefusalCause) -> float:
        """Estimate the cause's count in the interval, assuming an even spread between its first and last time."""
        began = cause.first_us // SECOND_US
        ended = cause.last_us // SECOND_US
        return cause.count * (min(last, ended) - max(first, began) + 1) / (ended - began + 1)

    cause = max(result.refusals, key=count_in_interval, default=None)
    if cause is None:
        return ""
    when, seconds = describe_interval(first, last), range(first, last + 1)
    if not _sent_most_unserved(result, cause.group, seconds):
        return join_sentences(tr("causes.most-unserved-when", when=when), capitalize(cause.sentence))
    claim = WorstHitGroup(weakest_product(result), cause.group, seconds)
    outage = Statement(tr("causes.most-unserved", when=when, group=region_name(claim.group)), claim)
    return join_statements(outage, capitalize(cause.sentence))


def _sent_most_unserved(result: RunResult, group: str, seconds: range) -> bool:
    """Return whether the group certainly sent more than half of the requests that went unserved in these seconds.

    A result counts them by second and by cause, but not by both. Each count gives a lower bound.
    """
    inside = sum(row.offered - row.in_time for row in result.timeline if row.second in seconds)
    outside = sum(cause.count for cause in result.refusals) - inside
    own = sum(cause.count for cause in result.refusals if cause.group == group)
    others_nearby = sum(
        cause.count
        for cause in result.refusals
        if cause.group != group
        and cause.first_us // SECOND_US < seconds.stop
        and cause.last_us // SECOND_US >= seconds.start
    )
    return 2 * max(own - outside, inside - others_nearby) > inside


def _describe_worst_anomalies(result: RunResult) -> str:
    prices: defaultdict[int, float] = defaultdict(float)
    for anomaly in result.anomalies:
        prices[anomaly.at_us // SECOND_US] += float(anomaly.price)
    first, last = costliest_interval(prices)
    in_interval = {
        kind: [answer for answer in answers if first <= answer.at_us // SECOND_US <= last]
        for kind, answers in standing_by_kind(result).items()
    }
    kind = max(in_interval, key=lambda kind: total_price(in_interval[kind]), default=None)
    if kind is None:
        return ""
    count = len(in_interval[kind])
    claim = ChargedTotal(weakest_product(result), (kind,), count, seconds=range(first, last + 1))
    end = max((row.second for row in result.timeline), default=last)
    if first > end:  # such as a failover that only the final healing brought about
        return Statement(tr("causes.most-at-the-end", count=count, kind=anomaly_name(kind, count)), claim)
    when = describe_interval(first, min(last, end))
    return Statement(tr("causes.most-charged", when=when, count=count, kind=anomaly_name(kind, count)), claim)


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


def correctness_usage(level: Level, result: RunResult) -> CorrectnessUsage:
    """Measure the correctness budget of the product that the result is about."""
    parts = (product_level(level, product) for product in level.products if product.name == weakest_product(result))
    return result_correctness(next(parts, level), result)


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
