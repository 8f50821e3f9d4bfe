"""Charges an update that a retry applied again once, instead of at every later read of the sum that it changed.

During a run, `RepeatTolerantChecker` accepts the reads that repeated updates explain. At the end, the final sums show
how many were repeated (`reconciliation.py`), unless the strategy's reports count them. A read may have seen a repeat
that the end no longer shows, so `hidden_repeats` then charges what the reads had proved.
"""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Collection, Iterator, Sequence
from dataclasses import replace
from itertools import count

from capgame.checkers.anomaly import Anomaly, AnomalyKind, make_anomaly
from capgame.checkers.budget import unlimited_budget
from capgame.checkers.events import further_attempts, had_no_effect
from capgame.checkers.final_state import FinalState
from capgame.checkers.history.operation import Completion, Operation
from capgame.checkers.history.recorded import RecordedHistory
from capgame.checkers.messages import phrases
from capgame.checkers.messages.timed_text import tr
from capgame.checkers.numeric.reconciliation import ImbalanceKinds
from capgame.checkers.online import OnlineChecker, PartialOnlineChecker, run_online_checker
from capgame.checkers.weak_models import PostingsFunction
from capgame.values.applied_attempts import AppliedAttempts
from capgame.values.sequential import READ_OPERATIONS

# A read of these kinds shows a sum that no subset of the updates reaches. Its `amount` is the distance.
WRONG_SUM_KINDS = (AnomalyKind.DOUBLE_ADD, AnomalyKind.DOUBLE_CHARGE, AnomalyKind.MONEY_MADE, AnomalyKind.MONEY_LOST)


class RepeatTolerantChecker:
    """Shows `checker` each attempt that was resent as a new request, as a further update with an unknown outcome.

    If the simulator records the `applied` attempts, only those are shown. One that never took effect could otherwise
    excuse a stale read of the same amount.

    An attempt that is marked as a retry should not be applied again, so it excuses no stale read. It excuses only a
    read of one of `repeat_kinds`, which no older state explains. Otherwise each such read stands for one repeated
    update, and is reported only until those add up to its error.
    """

    def __init__(
        self,
        checker: OnlineChecker,
        postings: PostingsFunction,
        repeat_kinds: Collection[AnomalyKind] = (),
        applied: AppliedAttempts | None = None,
    ) -> None:
        self._checker, self._postings, self._repeat_kinds = checker, postings, repeat_kinds
        self._applied = applied
        self._applied_seen = 0  # how many of its attempts have been looked at
        self._resent: dict[int, Operation] = {}  # by id: the completed updates that were resent as new requests
        self._open = defaultdict[str, dict[int, Operation]](dict)  # the pending updates of each key, by id
        self._shown = Counter[int]()  # by id: how many further attempts the checker has seen
        self._retried_keys: set[str] = set()  # membership tests only
        self._reported = Counter[tuple[str, AnomalyKind]]()  # by key and kind: the error that is accounted for
        self._largest = Counter[str]()  # by key: the amount of its largest update
        self._ids = count(-1, -1)
        self.unjudged: dict[str, str] = getattr(checker, "unjudged", {})
        self.stale_declines: list[Anomaly] = getattr(checker, "stale_declines", [])

    def invoke(self, op: Operation) -> None:
        self._checker.invoke(op)
        if op.f in READ_OPERATIONS:
            return
        for key, amount in self._postings(op):
            self._open[key][op.id] = op
            if abs(amount) > self._largest[key]:
                self._largest[key] = abs(amount)

    def complete(self, op: Operation) -> Anomaly | None:
        for update in self._open[op.key].values():
            if update.attempts > 1:
                self._show_attempts(update, op)
        self._show_late_attempts(op)
        if op.f not in READ_OPERATIONS:
            for key, _ in self._postings(op):
                del self._open[key][op.id]
            if op.anew:
                self._resent[op.id] = op
            if op.anew and op.no and self._applied is not None:
                op = replace(op, anew=0)  # its other attempts are shown separately, so the declined one had no effect
            return self._checker.complete(op)
        anomaly = self._checker.complete(op)
        if anomaly is None or anomaly.kind not in WRONG_SUM_KINDS:
            return anomaly
        if anomaly.kind in self._repeat_kinds and op.key in self._retried_keys:
            return None
        if anomaly.amount <= self._reported[op.key, anomaly.kind]:
            return None
        self._reported[op.key, anomaly.kind] += self._largest[op.key]
        return anomaly

    def _show_late_attempts(self, completing: Operation) -> None:
        """Show the attempts that were applied only after their update had completed."""
        if self._applied is None:
            return
        newly_applied = self._applied.operation_ids[self._applied_seen :]
        self._applied_seen += len(newly_applied)
        for op_id in newly_applied:
            if op_id in self._resent:
                self._show_attempts(self._resent[op_id], completing)

    def _show_attempts(self, update: Operation, completing: Operation) -> None:
        self._retried_keys.update(key for key, _ in self._postings(update))
        now = completing.returned or update.called
        while self._shown[update.id] < further_attempts(update, self._applied):
            self._shown[update.id] += 1
            attempt = replace(update, id=next(self._ids), called=now, returned=now, completion=Completion.INFO)
            attempt.no, attempt.attempts, attempt.anew = "", 1, 0
            self._checker.invoke(attempt)
            self._checker.complete(attempt)


def hidden_repeats(
    strict: PartialOnlineChecker,
    ending: FinalState,
    postings: PostingsFunction,
    kinds: ImbalanceKinds,
    found: Sequence[Anomaly],
) -> Iterator[Anomaly]:
    """Yield the fewest repeated updates that explain the reads, beyond those `found`.

    `strict` is a new checker that allows for no repeats.
    """
    updates = [op for op in ending.operations if op.f not in READ_OPERATIONS and not had_no_effect(op)]
    if not found and all(op.attempts == 1 for op in updates):
        return
    explained = Counter[tuple[str, AnomalyKind]]()  # the total amount, by key and kind
    for anomaly in found:
        for harm in anomaly.harms:
            explained[harm.key, harm.kind] += harm.amount
    blamed = {anomaly.operations[0] for anomaly in found if anomaly.operations}  # membership tests only
    for proof in run_online_checker(strict, RecordedHistory(list(ending.operations)), unlimited_budget()).anomalies:
        while proof.kind in WRONG_SUM_KINDS and explained[proof.key, proof.kind] < proof.amount:
            suspects = _suspects(proof, updates, postings, kinds, blamed)
            if not suspects:
                break
            amount, op = max(suspects, key=lambda suspect: suspect[0])
            explained[proof.key, proof.kind] += amount * max(1, op.attempts - 1)
            blamed.add(op.id)
            update = phrases.describe_update(op)
            if len(suspects) > 1:
                update = tr("judge.or-others", update=update)
            message = tr("judge.applied-twice", update=update, copies=proof.sentence)
            anomaly = make_anomaly(proof.kind, message, op, at=ending.at, amount=amount)
            yield replace(anomaly, key=proof.key)  # which may be the receiving account of a transfer


def _suspects(
    proof: Anomaly,
    updates: Sequence[Operation],
    postings: PostingsFunction,
    kinds: ImbalanceKinds,
    blamed: Collection[int],
) -> list[tuple[int, Operation]]:
    """Return (amount, update) for each update not yet `blamed` whose repeat could explain the wrong read in `proof`.

    If some of them were retried, return only those.
    """
    suspects = []
    for op in updates:
        if op.at > proof.at or op.id in blamed:
            continue
        for key, amount in postings(op):
            kind = kinds.credit_twice if amount > 0 else kinds.debit_twice
            if key == proof.key and kind == proof.kind:
                suspects.append((abs(amount), op))
    retried = [(amount, op) for amount, op in suspects if op.attempts > 1]
    return retried or suspects
