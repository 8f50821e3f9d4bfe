"""Charges an update that a retry applied again once, instead of at every later read of the sum that it changed.

During a run, `RepeatTolerantChecker` accepts the reads that repeated updates explain. At the end, the final sums show
how many were repeated (`reconciliation.py`). Updates with unknown outcomes can hide that, so `hidden_repeats` then
charges what the reads had proved.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Iterator, Sequence
from dataclasses import replace
from itertools import count

from capgame.checkers.anomaly import Anomaly, AnomalyKind, make_anomaly
from capgame.checkers.budget import unlimited_budget
from capgame.checkers.events import had_no_effect
from capgame.checkers.final_state import FinalState
from capgame.checkers.messages import phrases
from capgame.checkers.messages.timed_text import tr
from capgame.checkers.numeric.reconciliation import ImbalanceKinds
from capgame.checkers.online import OnlineChecker, PartialOnlineChecker, run_online_checker
from capgame.checkers.weak_models import PostingsFunction
from capgame.history.operation import Completion, Operation
from capgame.history.recorded import RecordedHistory
from capgame.values.sequential import READ_OPERATIONS


class RepeatTolerantChecker:
    """Shows `checker` each attempt that was resent as a new request, as a further update with an unknown outcome.

    An attempt that is marked as a retry should not be applied again, so it excuses no stale read. It excuses only a
    read of one of `repeat_kinds`, which no older state explains.
    """

    def __init__(
        self, checker: OnlineChecker, postings: PostingsFunction, repeat_kinds: Collection[AnomalyKind] = ()
    ) -> None:
        self._checker, self._postings, self._repeat_kinds = checker, postings, repeat_kinds
        self._open = defaultdict[str, dict[int, Operation]](dict)  # the pending updates of each key, by id
        self._shown: dict[int, int] = {}  # by id: how many further attempts the checker has seen
        self._retried_keys: set[str] = set()  # membership tests only
        self._ids = count(-1, -1)
        self.unjudged: dict[str, str] = getattr(checker, "unjudged", {})

    def invoke(self, op: Operation) -> None:
        self._checker.invoke(op)
        for key in self._keys(op):
            self._open[key][op.id] = op

    def complete(self, op: Operation) -> Anomaly | None:
        for update in self._open[op.key].values():
            if update.attempts > 1:
                self._show_attempts(update, op)
        for key in self._keys(op):
            del self._open[key][op.id]
        self._shown.pop(op.id, None)
        anomaly = self._checker.complete(op)
        if anomaly and op.f in READ_OPERATIONS and anomaly.kind in self._repeat_kinds and op.key in self._retried_keys:
            return None
        return anomaly

    def _keys(self, op: Operation) -> list[str]:
        return [] if op.f in READ_OPERATIONS else [key for key, _ in self._postings(op)]

    def _show_attempts(self, update: Operation, completing: Operation) -> None:
        self._retried_keys.update(self._keys(update))
        now = completing.returned or update.called
        for _ in range(self._shown.get(update.id, 0), update.anew):
            attempt = replace(update, id=next(self._ids), called=now, returned=now, completion=Completion.INFO)
            attempt.no, attempt.attempts, attempt.anew = "", 1, 0
            self._checker.invoke(attempt)
            self._checker.complete(attempt)
        self._shown[update.id] = update.anew


def hidden_repeats(
    strict: PartialOnlineChecker,
    ending: FinalState,
    postings: PostingsFunction,
    kinds: ImbalanceKinds,
    found: Sequence[Anomaly],
    *,
    marked: bool = True,
) -> Iterator[Anomaly]:
    """Yield one repeated update for each key and sign that a read proves, and that is not among those `found`.

    `strict` is a new checker that allows for no repeats. `marked` includes attempts that were marked as retries.
    """
    resent = [
        op
        for op in ending.operations
        if op.f not in READ_OPERATIONS and (op.attempts > 1 if marked else op.anew) and not had_no_effect(op)
    ]
    if not resent:
        return
    done = {(anomaly.key, anomaly.kind) for anomaly in found}  # membership tests only
    for proof in run_online_checker(strict, RecordedHistory(list(ending.operations)), unlimited_budget()).anomalies:
        if (proof.key, proof.kind) in done:
            continue
        suspects = [
            (abs(amount), op)
            for op in resent
            for key, amount in postings(op)
            if (key, kinds.credit_twice if amount > 0 else kinds.debit_twice) == (proof.key, proof.kind)
            and op.at <= proof.at
        ]
        if suspects:
            done.add((proof.key, proof.kind))
            amount, op = max(suspects, key=lambda suspect: suspect[0])
            update = phrases.describe_update(op)
            update = tr("judge.or-others", update=update) if suspects[1:] else update
            message = tr("judge.applied-twice", update=update, copies=proof.sentence)
            yield make_anomaly(proof.kind, message, op, at=ending.at, amount=amount)
