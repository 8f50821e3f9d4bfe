"""Reconciling the replicas' final sums with the acknowledged updates.

A final sum is valid if it lies between two bounds:

    lower   the opening sum, all acknowledged updates, and the negative updates with unknown outcomes
    upper   the opening sum, all acknowledged updates, and the positive updates with unknown outcomes

A key has a shortfall only if every replica is below the bounds, and a surplus only if every one is above. Replicas that
differ are a separate `diverged-write`.

A sum does not reveal which update is missing. So the fewest updates that explain the gap are blamed, under the first
hypothesis that explains it exactly:

    shortfall   debits resent as new requests; lost credits; retried debits applied twice; any debits applied twice
    surplus     credits resent as new requests; lost debits; retried credits applied twice; any credits applied twice

A correct server applies a request again if it is resent as new. A request marked as a retry is more often lost than
applied twice. Among equal candidates, updates acknowledged around a failover come first. The message says so if other
updates would explain the gap equally well.

Complexity: O(updates), plus subset sum for each key that does not balance.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from typing import Any, NamedTuple

from capgame.checkers.anomaly import Anomaly, AnomalyKind, make_anomaly
from capgame.checkers.events import NEVER, had_no_effect, took_effect
from capgame.checkers.final_state import FinalState, Promotions, divergence_anomaly, superseding_promotion
from capgame.checkers.history.operation import Operation
from capgame.checkers.messages import phrases
from capgame.checkers.messages.timed_text import tr
from capgame.checkers.numeric.subset_sum import smallest_subset_reaching, smallest_subset_within
from capgame.checkers.value_types import is_number

MAX_UNIQUENESS_CHECKS = 8  # with more blamed updates than this, alternatives are assumed to exist


class Posting(NamedTuple):
    """The amount that one update adds to one key. A transfer has two postings."""

    op: Operation
    amount: Any  # negative for a debit


@dataclass(frozen=True, slots=True)
class ImbalanceKinds:
    """The anomaly kind for a credit or debit that was lost or applied twice."""

    credit_lost: AnomalyKind
    credit_twice: AnomalyKind
    debit_lost: AnomalyKind
    debit_twice: AnomalyKind


class GapHypothesis(NamedTuple):
    """One possible cause of a gap, with the (amount, update) pairs that it could apply to."""

    kind: AnomalyKind
    lost: bool  # True if the updates were lost, False if they were applied twice
    candidates: list[tuple[Any, Operation]]


def find_imbalances(
    entries: Mapping[str, Sequence[Posting]],
    ending: FinalState,
    base: Any,
    kinds: ImbalanceKinds,
    charged: set[int] | None = None,
) -> list[Anomaly]:
    """Return the anomalies for shortfalls, surpluses and diverged replicas.

    Operation ids in `charged` are not blamed again, and newly blamed ids are added to it.
    """
    anomalies: list[Anomaly] = []
    charged = set() if charged is None else charged
    for key, replicas in ending.finals.items():
        postings = entries.get(key, ())
        sums = [value for value in replicas.values() if is_number(value)]
        if not sums:
            continue
        low, high = final_bounds(postings, base)
        if max(sums) < low:
            hypotheses = list(_shortfall_hypotheses(_sort_by_suspicion(postings, ending.promotions), kinds))
            to_blame = _explain_gap(hypotheses, low - max(sums), high - max(sums), charged)
            evidence = phrases.although(
                phrases.format_replica_values(replicas),
                tr("judge.acknowledged-sum" if low == high else "judge.acknowledged-least", sum=low),
            )
            anomalies += [_imbalance_anomaly(update, key, evidence, ending) for update in to_blame]
        elif min(sums) > high:
            hypotheses = list(_surplus_hypotheses(_sort_by_suspicion(postings, ending.promotions), kinds))
            to_blame = _explain_gap(hypotheses, min(sums) - high, min(sums) - low, charged)
            evidence = phrases.although(
                phrases.format_replica_values(replicas),
                tr("judge.requested-sum" if low == high else "judge.requested-at-most", sum=high),
            )
            anomalies += [_imbalance_anomaly(update, key, evidence, ending) for update in to_blame]
        if len(set(sums)) > 1:
            anomalies.append(divergence_anomaly(key, replicas, [entry.op for entry in postings], ending.at))
    return anomalies


def final_bounds(booked: Sequence[Posting], base: Any) -> tuple[Any, Any]:
    """Return the lowest and highest valid final sum."""
    low = high = base
    for op, amount in booked:
        if took_effect(op):
            low += amount
            high += amount
        elif had_no_effect(op):
            continue
        elif amount < 0:
            low += amount
        else:
            high += amount
    return low, high


def _sort_by_suspicion(postings: Sequence[Posting], promotions: Promotions) -> list[Posting]:
    """Sort updates by how likely they are to be lost: those acknowledged by a deposed node, then those acknowledged
    shortly before their node was replaced, then the latest."""

    def suspicion(entry: Posting) -> tuple[bool, int, int]:
        op, ended = entry.op, entry.op.ended
        if superseding_promotion(op, promotions) is not None:
            return False, 0, -op.called
        if ended is None or op.node is None:
            return True, NEVER, -op.called
        until_replaced = (at - ended for at, node in promotions if at >= ended and node != op.node)
        return True, next(until_replaced, NEVER), -op.called

    return sorted(postings, key=suspicion)


def _shortfall_hypotheses(postings: Sequence[Posting], kinds: ImbalanceKinds) -> Iterator[GapHypothesis]:
    debits = [(-amount, op) for op, amount in postings if amount < 0 and not had_no_effect(op)]
    credits_ = [(amount, op) for op, amount in postings if amount > 0]
    yield GapHypothesis(kinds.debit_twice, False, _resent_as_new(debits))
    yield GapHypothesis(kinds.credit_lost, True, [entry for entry in credits_ if took_effect(entry[1])])
    yield GapHypothesis(kinds.debit_twice, False, _retried(debits))
    yield GapHypothesis(kinds.debit_twice, False, debits)


def _surplus_hypotheses(postings: Sequence[Posting], kinds: ImbalanceKinds) -> Iterator[GapHypothesis]:
    credits_ = [(amount, op) for op, amount in postings if amount > 0]
    debits = [(-amount, op) for op, amount in postings if amount < 0]
    sent = [entry for entry in credits_ if not had_no_effect(entry[1])]
    yield GapHypothesis(kinds.credit_twice, False, _resent_as_new(sent))
    yield GapHypothesis(kinds.debit_lost, True, [entry for entry in debits if took_effect(entry[1])])
    yield GapHypothesis(kinds.credit_twice, False, _retried(sent))
    yield GapHypothesis(kinds.credit_twice, False, sent)
    yield GapHypothesis(kinds.credit_twice, False, credits_)  # including those that failed


def _resent_as_new(updates: Sequence[tuple[Any, Operation]]) -> list[tuple[Any, Operation]]:
    """Repeat each update once for each time that it was resent as a new request."""
    return [(amount, op) for amount, op in updates for _ in range(op.anew)]


def _retried(updates: Sequence[tuple[Any, Operation]]) -> list[tuple[Any, Operation]]:
    """Repeat each update once for each retry."""
    return [(amount, op) for amount, op in updates for _ in range(op.attempts - 1)]


class BlamedUpdate(NamedTuple):
    """An update to blame for part of a gap."""

    op: Operation
    amount: Any
    reason: GapHypothesis
    alone: bool  # the gap cannot be explained without it


def _explain_gap(
    hypotheses: Sequence[GapHypothesis], min_gap: Any, max_gap: Any, blamed: set[int]
) -> list[BlamedUpdate]:
    """Blame the fewest updates under the first hypothesis that fits exactly, or else the one that explains most."""
    for hypothesis in hypotheses:
        chosen = smallest_subset_within(hypothesis.candidates, min_gap, max_gap)
        if chosen:
            return _blame_updates(hypothesis, chosen, min_gap, max_gap, blamed)
    hypothesis = max(hypotheses, key=lambda candidate: (min(_candidate_total(candidate), min_gap), candidate.lost))
    return _blame_updates(
        hypothesis,
        smallest_subset_reaching(hypothesis.candidates, min_gap),
        min_gap,
        _candidate_total(hypothesis),
        blamed,
    )


def _candidate_total(hypothesis: GapHypothesis) -> Any:
    return sum(amount for amount, _ in hypothesis.candidates)


def _blame_updates(
    hypothesis: GapHypothesis, chosen: Sequence[Operation], min_gap: Any, max_gap: Any, blamed: set[int]
) -> list[BlamedUpdate]:
    """Return the chosen updates that were not blamed before, each once with its total amount."""
    single = {op.id: amount for amount, op in hypothesis.candidates}
    amounts: dict[int, tuple[Operation, Any]] = {}
    for op in chosen:
        amounts[op.id] = op, amounts.get(op.id, (op, 0))[1] + single[op.id]
    fresh = [entry for identity, entry in amounts.items() if identity not in blamed]
    blamed.update(amounts)
    doubtful = len(fresh) > MAX_UNIQUENESS_CHECKS
    return [
        BlamedUpdate(
            op, amount, hypothesis, alone=not doubtful and not _explained_without(hypothesis, op, min_gap, max_gap)
        )
        for op, amount in fresh
    ]


def _explained_without(hypothesis: GapHypothesis, op: Operation, min_gap: Any, max_gap: Any) -> bool:
    """Return whether the hypothesis explains the gap without this update."""
    others = [entry for entry in hypothesis.candidates if entry[1] is not op]
    return smallest_subset_within(others, min_gap, max_gap) is not None if others else False


def _imbalance_anomaly(blamed_update: BlamedUpdate, key: str, evidence: str, final_state: FinalState) -> Anomaly:
    op, amount, hypothesis, alone = blamed_update
    update = phrases.describe_update(op) if alone else tr("judge.or-others", update=phrases.describe_update(op))
    if had_no_effect(op):
        id_ = "judge.applied-anyway"
    elif hypothesis.lost:
        id_ = "judge.gone"
    else:
        id_ = "judge.applied-twice"
    message = phrases.with_node_context(tr(id_, update=update, copies=evidence), op, final_state.context)
    anomaly = make_anomaly(hypothesis.kind, message, op, at=final_state.at, amount=amount)
    return anomaly if anomaly.key == key else _with_key(anomaly, key)


def _with_key(anomaly: Anomaly, key: str) -> Anomaly:
    """Move an anomaly to another key: the receiving side of a transfer."""
    return replace(anomaly, key=key)
