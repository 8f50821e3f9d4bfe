"""Describes how a run ended: what was promised, what was counted and which budget decided it.

An ending is a lead of a few words and one sentence that uses the result's own numbers. It never scolds the player: its
subject is an answer, a request or a promise.
"""

from __future__ import annotations

from collections import Counter, defaultdict
from typing import NamedTuple

from capgame.game.results.schema import RunResult, UptimeResult, budget_burn_series, worst_product_index
from capgame.game.scoring.budgets import RunOutcome
from capgame.game.scoring.refusals import RefusalCause
from capgame.i18n import capitalize, join_names, join_sentences, punctuate, region_name, tr
from capgame.values.units import SECOND_US, format_amount, format_seconds
from capgame.views.analysis.claims import ChargedTotal, Statement, UnservedTotal, WorstHitGroup, join_statements
from capgame.views.analysis.intervals import costliest_interval, describe_interval
from capgame.views.debrief.causes import total_price
from capgame.views.wording.anomalies import anomaly_name

NEAR_PERFECT_POINTS = 990  # a budget with this many points lost next to nothing
# Each without and with the group that was hit hardest.
COSTLIEST_OUTAGE_IDS = "causes.most-unserved-when", "causes.most-unserved"
LOSING_OUTAGE_IDS = "causes.lost-when", "causes.lost-there"


class EndingText(NamedTuple):
    """A short, highlighted lead and the sentence that follows it."""

    lead: str
    sentence: str


def describe_ending(result: RunResult) -> EndingText:
    """Describe how the run ended. With several products, describe and name the one that did worst."""
    (lead_id, product_lead_id), sentence = _lead_ids_and_sentence(result)
    at = format_seconds(round(result.virtual_s * 1_000_000))
    if not result.products:
        return EndingText(tr(lead_id, at=at), sentence)
    return EndingText(tr(product_lead_id, at=at, product=_product(result)), sentence)


def _product(result: RunResult) -> str:
    """Return the name of the product that the result's budgets are about; "" in a level with one product."""
    return result.products[worst_product_index(result.products)].name if result.products else ""


def _lead_ids_and_sentence(result: RunResult) -> tuple[tuple[str, str], str]:
    """Return the lead's message ids (without and with a product name) and the sentence."""
    uptime = result.uptime.overspent
    truth = result.truth.overspent
    if result.outcome is RunOutcome.PENDING:
        return ("causes.stopped", "causes.product-stopped"), tr("causes.not-over")
    if result.won:
        return ("causes.kept", "causes.product-kept"), _describe_win(result)
    if uptime and truth:
        sentence = join_statements(_describe_uptime_spent(result), _describe_correctness_spent(result))
        return ("causes.lost-both", "causes.product-lost-both"), sentence
    if uptime:
        none_wrong = Statement(
            "" if result.truth.charged else tr("causes.none-wrong"), ChargedTotal(_product(result), (), 0)
        )
        sentence = join_statements(_describe_uptime_spent(result), _describe_worst_hit_group(result), none_wrong)
        return ("causes.lost-uptime", "causes.product-lost-uptime"), sentence
    if truth:
        return ("causes.lost-truth", "causes.product-lost-truth"), _describe_correctness_spent(result)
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
        return _describe_worst_outage(result, COSTLIEST_OUTAGE_IDS)
    return _describe_worst_anomalies(result)


def describe_losing_interval(result: RunResult) -> str:
    """Describe the costliest interval of a loss, ignoring outages that began after the uptime budget ran out."""
    if result.truth.points < result.uptime.points or not result.uptime.overspent:
        return _describe_worst_anomalies(result)
    spent = zip(result.timeline, budget_burn_series(result)[0], strict=True)
    exhausted_second = next((row.second for row, share in spent if share > 1), None)
    return _describe_worst_outage(result, LOSING_OUTAGE_IDS, exhausted_second)


def _describe_worst_outage(result: RunResult, message_ids: tuple[str, str], begun_by: int | None = None) -> str:
    first, last = costliest_interval({row.second: row.offered - row.in_time for row in result.timeline}, begun_by)

    def count_in_interval(cause: RefusalCause) -> float:
        """Estimate the cause's count in the interval, assuming an even spread between its first and last time."""
        began = cause.first_us // SECOND_US
        ended = cause.last_us // SECOND_US
        return cause.count * (min(last, ended) - max(first, began) + 1) / (ended - began + 1)

    cause = max(result.refusals, key=count_in_interval, default=None)
    if cause is None:
        return ""
    when, seconds = describe_interval(first, last), range(first, last + 1)
    plain_id, group_id = message_ids
    if not _sent_most_unserved(result, cause.group, seconds):
        return join_sentences(tr(plain_id, when=when), capitalize(cause.sentence))
    claim = WorstHitGroup(_product(result), cause.group, seconds)
    outage = Statement(tr(group_id, when=when, group=region_name(claim.group)), claim)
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
        for kind, answers in result.by_kind.items()
    }
    kind = max(in_interval, key=lambda kind: total_price(in_interval[kind]), default=None)
    if kind is None:
        return ""
    count = len(in_interval[kind])
    claim = ChargedTotal(_product(result), (kind,), count, seconds=range(first, last + 1))
    end = max((row.second for row in result.timeline), default=last)
    if first > end:  # found by the final read of the replicas, which does not show when the loss happened
        return Statement(tr("causes.most-at-the-end", count=count, kind=anomaly_name(kind, count)), claim)
    when = describe_interval(first, min(last, end))
    return Statement(tr("causes.most-charged", when=when, count=count, kind=anomaly_name(kind, count)), claim)


def _describe_uptime_spent(result: RunResult) -> str:
    uptime = result.uptime
    claim = UnservedTotal(_product(result), "", uptime.offered - uptime.in_time, total=uptime.offered)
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


def _describe_worst_hit_group(result: RunResult) -> str:
    """Name the group with the most unserved requests, or return "" if all were served."""
    groups = Counter[str]()
    for cause in result.refusals:
        groups[cause.group] += cause.count
    if not groups:
        return ""
    ((group, count),) = groups.most_common(1)
    message_id = "causes.all-theirs" if count == groups.total() else "causes.some-theirs"
    text = tr(message_id, count=count, group=region_name(group))
    return Statement(text, UnservedTotal(_product(result), group, count))


def _describe_correctness_spent(result: RunResult) -> str:
    """State what the wrong answers cost, and then each kind's part, so that a reader can add them up."""
    product = _product(result)
    total = ChargedTotal(product, (), len(result.anomalies), result.truth.spent)
    cost = tr(
        "causes.cost",
        count=total.count,
        spent=format_amount(result.truth.spent),
        budget=format_amount(result.truth.budget),
    )
    prices = {kind: total_price(answers) for kind, answers in result.by_kind.items()}
    parts, terms = [], []
    for kind in sorted(prices, key=lambda kind: -prices[kind]):
        count = len(result.by_kind[kind])
        parts.append(ChargedTotal(product, (kind,), count, prices[kind]))
        terms.append(tr("causes.part", cost=format_amount(prices[kind]), number=count, kind=anomaly_name(kind, count)))
    if len(parts) == 1:
        (kind,) = prices
        text = tr("causes.one-kind", cost=cost, count=total.count, kind=anomaly_name(kind, total.count))
    else:
        text = join_sentences(punctuate("{}.", cost), tr("causes.parts", parts=join_names(terms)) if terms else "")
    return Statement(text, total, *parts)


def _describe_broken_contract(result: RunResult) -> str:
    broken = [name for name, state in result.contracts.items() if state == "broken"]
    return tr(f"causes.broke.{broken[0]}") if broken else tr("causes.broke-one")


def format_score(result: RunResult) -> str:
    """Return `733 points, ★★`. An unfinished shift shows its points so far and no stars."""
    if result.outcome is RunOutcome.PENDING:
        return tr("debrief.points-so-far", points=tr("common.points", count=result.score))
    return punctuate("{}, {}", tr("common.points", count=result.score), "★" * result.stars or tr("debrief.no-star"))
