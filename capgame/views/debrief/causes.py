"""The debrief's list of causes, each with its count, its times and the points that it cost.

Each budget loses 1000 minus its points, and its causes share that loss in proportion to what they spent. The shares add
up exactly, do not depend on order, and are the fair price for a cost that depends only on a sum (Aumann & Shapley
1974). The alternative, "the score without this cause minus the score", fails: two causes that each lose the run would
both be charged nearly everything, and the 499-point cap on a lost run would hide them.

Known limitation: unserved requests share their points by count, because causes do not record operation weights.
"""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterable, Sequence
from dataclasses import dataclass

from capgame.game.results.schema import RunResult, WrongAnswer, standing_by_kind
from capgame.game.scoring.bounds import AvailabilityBound
from capgame.game.scoring.refusals import RefusalCause, ResponseStatus
from capgame.i18n import join_names, join_sentences, punctuate, region_name, tr, tr_term
from capgame.values.units import format_amount
from capgame.views.wording.anomalies import anomaly_name
from capgame.views.wording.dirty_reads import explain_wrong_answer

# A short label and a sentence for who could have served the unserved requests.
BOUND_LABEL_IDS = {
    AvailabilityBound.MAJORITY: "causes.could-majority",
    AvailabilityBound.ONE_HISTORY: "causes.could-one-side",
    AvailabilityBound.ANY_REPLICA: "causes.could-any-copy",
    AvailabilityBound.NOBODY: "causes.could-nobody",
}
BOUND_SENTENCE_IDS = {
    AvailabilityBound.MAJORITY: "causes.majority-in-reach",
    AvailabilityBound.ONE_HISTORY: "causes.one-side-in-reach",
    AvailabilityBound.ANY_REPLICA: "causes.any-copy-in-reach",
    AvailabilityBound.NOBODY: "causes.none-in-reach",
}
STATUS_MARKS = {ResponseStatus.REFUSED: "–", ResponseStatus.LATE: "~", ResponseStatus.UNANSWERED: "?"}
WRONG_MARK = "≠"
NODE_NAME_PATTERN = re.compile(r"\b[a-z][\w-]*\d\b")  # a machine, worker or lock: "n3", "dc-w5"


@dataclass(frozen=True, slots=True)
class CauseView:
    """One row of the debrief's cause lists. Times are microseconds from the start of the shift."""

    is_wrong_answer: bool  # False for requests that were not served in time
    mark: str
    count: int
    label: str  # "stale reads", "refused, eu"
    first_us: int
    last_us: int
    points: int  # points that it cost its budget
    attribution: str  # who answered wrongly ("by n3"), or who could have served the requests ("a majority")
    sentence: str
    kind: str = ""  # the anomaly kind ("stale-read"), or the name of the unserved group
    refusal_index: int = 0  # for unserved requests: the index of the largest part in `result.refusals`
    ceiling: AvailabilityBound | None = None  # who could have served the requests


def wrong_answer_causes(result: RunResult, *, quotes_checker: bool = True) -> tuple[CauseView, ...]:
    """Return one cause per anomaly kind, most expensive first. The checker's words name sessions and keys."""
    kinds = standing_by_kind(result)
    groups = sorted(kinds.items(), key=lambda kind: (-total_price(kind[1]), kind[1][0].at_us, kind[0]))
    lost = apportion(1000 - result.truth.points, [total_price(anomalies) for _, anomalies in groups])
    return tuple(
        _wrong_answer_cause(kind, anomalies, points, quotes_checker)
        for (kind, anomalies), points in zip(groups, lost, strict=True)
    )


def unserved_causes(result: RunResult) -> tuple[CauseView, ...]:
    """Return the causes of unserved requests, largest first, merging those that differ only in node names."""
    merged: dict[tuple[str, ...], list[tuple[int, RefusalCause]]] = {}
    for index, cause in enumerate(result.refusals):
        key = NODE_NAME_PATTERN.sub("", cause.cause), cause.group, cause.ceiling
        merged.setdefault(key, []).append((index, cause))
    causes = sorted(merged.values(), key=lambda parts: -_total_count(parts))
    lost = apportion(1000 - result.uptime.points, [_total_count(parts) for parts in causes])
    return tuple(_unserved_cause(parts, points) for parts, points in zip(causes, lost, strict=True))


def _total_count(parts: Iterable[tuple[int, RefusalCause]]) -> int:
    return sum(cause.count for _, cause in parts)


def apportion(amount: int, parts: Sequence[float]) -> list[int]:
    """Split `amount` into integers in proportion to `parts`, using the largest remainder method."""
    total = sum(parts)
    if not total:
        return [0] * len(parts)
    exact = [amount * part / total for part in parts]
    shares = [int(share) for share in exact]
    by_remainder = sorted(range(len(parts)), key=lambda index: shares[index] - exact[index])
    for index in by_remainder[: amount - sum(shares)]:
        shares[index] += 1
    return shares


def _wrong_answer_cause(kind: str, anomalies: list[WrongAnswer], points: int, quotes_checker: bool) -> CauseView:
    example = punctuate("{}.", explain_wrong_answer(anomalies[0]))
    if len(anomalies) > 1:
        example = tr("causes.the-first", sentence=example)
    return CauseView(
        is_wrong_answer=True,
        mark=WRONG_MARK,
        count=len(anomalies),
        label=anomaly_name(kind, len(anomalies)),
        first_us=min(anomaly.at_us for anomaly in anomalies),
        last_us=max(anomaly.at_us for anomaly in anomalies),
        points=points,
        attribution=_name_answering_nodes(node for anomaly in anomalies for node in _blamed_nodes(anomaly)),
        sentence=join_sentences(example if quotes_checker else "", _describe_prices(anomalies)),
        kind=kind,
    )


def _blamed_nodes(wrong: WrongAnswer) -> tuple[str, ...]:
    if wrong.dirty_read and wrong.dirty_read.read.node:
        return (wrong.dirty_read.read.node,)
    return wrong.nodes[:1]


def _describe_prices(anomalies: Sequence[WrongAnswer]) -> str:
    """State the anomalies' part of the correctness cost. An overdraft's price depends on its size."""
    counts = Counter(float(anomaly.price) for anomaly in anomalies)
    cost = format_amount(total_price(anomalies))
    if len(counts) == 1:
        return tr("causes.price-each", count=len(anomalies), cost=cost, price=format_amount(max(counts)))
    terms = " + ".join(f"{count:,} × {format_amount(price)}" for price, count in sorted(counts.items()))
    return tr("causes.price-sum", terms=terms, cost=cost)


def _unserved_cause(parts: Sequence[tuple[int, RefusalCause]], points: int) -> CauseView:
    """Describe merged causes in the words of the largest, followed by the node names that only the others mention."""
    index, cause = parts[0]
    others = sorted(
        {name for _, other in parts for name in NODE_NAME_PATTERN.findall(other.cause)}
        - {*NODE_NAME_PATTERN.findall(cause.cause)}
    )
    same = tr("causes.the-same-with", nodes=join_names(others)) if others else ""
    return CauseView(
        is_wrong_answer=False,
        mark=STATUS_MARKS[cause.fate],
        count=_total_count(parts),
        label=tr("causes.fate-of", fate=tr_term(cause.fate.value), group=region_name(cause.group)),
        first_us=min(part.first_us for _, part in parts),
        last_us=max(part.last_us for _, part in parts),
        points=points,
        attribution=tr(BOUND_LABEL_IDS[cause.ceiling]),
        sentence=join_sentences(cause.sentence, same, tr(BOUND_SENTENCE_IDS[cause.ceiling])),
        kind=cause.group,
        refusal_index=index,
        ceiling=cause.ceiling,
    )


def total_price(anomalies: Iterable[WrongAnswer]) -> float:
    return sum(float(anomaly.price) for anomaly in anomalies)


def _name_answering_nodes(nodes: Iterable[str]) -> str:
    """Return "by n3", or the number of nodes if there were several, or "" if there were none."""
    names = list(dict.fromkeys(nodes))
    if not names:
        return ""
    if len(names) == 1:
        return tr("causes.by", node=names[0])
    return tr("causes.by-many", count=len(names))
