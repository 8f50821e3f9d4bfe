"""Causal consistency of registers: no session sees an effect without its causes.

Definition (Ahamad et al. 1995; CC in Bouajjani, Enea, Guerraoui and Hamza, POPL 2017): there is a partial order, the
causal order, that contains each session's order, and every read returns the result of some ordering of the writes
before it that respects the causal order. Real time is irrelevant. Sessions may disagree for ever about concurrent
writes.

With unique written values, a history is causally consistent unless it shows one of four patterns (theorem 6 there):

    ThinAirRead        a read returns a value that was never written   phantom-read
    CyclicCO           the causal order has a cycle                    phantom-read
    WriteCOInitRead    the initial value, after a write is known       lost-own-write, went-back or leak
    WriteCORead        a value known to be overwritten                 lost-own-write, went-back or leak

A write with an unknown outcome took effect if it was read. It follows its session's earlier operations, but does not
precede the later ones. Reads of a value that was written twice are skipped, and then an otherwise valid history is
unknown.

Complexity: O(operations x sessions), with one vector clock per write (`causal_order.py`). With repeated values the
problem is NP-complete (theorem 1 there).
"""

from __future__ import annotations

from collections.abc import Iterable
from typing import Any

from capgame.checkers.anomaly import Anomaly, AnomalyKind, combine_anomalies, make_anomaly
from capgame.checkers.budget import BudgetExhausted, CheckBudget
from capgame.checkers.history.operation import Completion, Operation
from capgame.checkers.history.recorded import RecordedHistory
from capgame.checkers.messages import phrases, register_anomalies
from capgame.checkers.messages.phrases import AnomalyMessage, format_key
from capgame.checkers.registers.causal_order import CausalConflict, CausalOrder
from capgame.checkers.registers.causal_replay import CausalReplay
from capgame.checkers.verdict import CheckResult, Verdict
from capgame.i18n import tr, tr_lazy
from capgame.values.sequential import INITIAL_VALUE, READ, WRITE

BUDGET_EXHAUSTED_MESSAGE = tr_lazy("checkers.spent-early")


class CausalChecker:
    """An online checker that blames each read that no causal order explains.

    If a write fails after it was read, its first reader is blamed. A key is skipped from the moment it gets a repeated
    value, or an operation other than read and write.
    """

    def __init__(self, context: phrases.NodeContext = phrases.no_context, initial: Any = INITIAL_VALUE) -> None:
        self.unjudged: dict[str, str] = {}  # key -> why it is no longer checked
        self._initial = initial
        self._causality = CausalOrder(initial)
        self._context = context

    def invoke(self, op: Operation) -> None:
        if op.f == READ or op.key in self.unjudged:
            return
        causality = self._order(op.key)
        if op.f != WRITE:
            self.unjudged[op.key] = tr("checkers.unjudged-foreign", key=format_key(op.key), f=op.f)
        elif op.value in causality.values(op.key):
            self.unjudged[op.key] = tr("checkers.unjudged-twice", key=format_key(op.key), value=op.value)
        else:
            causality.invoke_write(op)

    def complete(self, op: Operation) -> Anomaly | None:
        causality = self._order(op.key)
        if op.f == READ:
            conflict = causality.read(op) if self._is_checkable(op) else None
        else:
            conflict = causality.complete_write(op)
        if conflict is None:
            return None
        conflicts = [conflict, *causality.other_conflicts(conflict)]
        return combine_anomalies(*(conflict_anomaly(conflict, self._context) for conflict in conflicts))

    def _order(self, _key: str) -> CausalOrder:
        """Return the causal order that the key belongs to. Here all keys share one."""
        return self._causality

    def _is_checkable(self, read: Operation) -> bool:
        if read.completion is not Completion.OK or read.key in self.unjudged:
            return False
        return read.value is not None or self._initial is None


def check_causal(
    recorded: RecordedHistory, budget: CheckBudget, context: phrases.NodeContext = phrases.no_context
) -> CheckResult:
    return build_causal_result(
        *collect_causal_anomalies(CausalReplay(recorded.operations, recorded.initial), budget, context)
    )


def collect_causal_anomalies(
    replay: CausalReplay, budget: CheckBudget, context: phrases.NodeContext
) -> tuple[list[Anomaly], str]:
    """Return the anomalies, and why there may be more ("" if the check was complete)."""
    anomalies: list[Anomaly] = []
    try:
        anomalies.extend(conflict_anomaly(conflict, context) for conflict in replay.conflicts(budget))
    except BudgetExhausted:
        return anomalies, str(BUDGET_EXHAUSTED_MESSAGE)
    return anomalies, replay.incomplete_reason


def build_causal_result(
    anomalies: list[Anomaly], why: str, decided: Iterable[str] = (), undecided: Iterable[str] = ()
) -> CheckResult:
    """Return invalid if there are anomalies, and otherwise unknown if `why` says that something was skipped."""
    if anomalies:
        return CheckResult(Verdict.INVALID, tuple(anomalies))
    if why:
        return CheckResult(Verdict.UNKNOWN, (), why, tuple(decided), tuple(undecided))
    return CheckResult(Verdict.VALID)


def conflict_anomaly(conflict: CausalConflict, context: phrases.NodeContext) -> Anomaly:
    read, written, newer, seen = conflict.read, conflict.written, conflict.newer, conflict.seen
    evidence: tuple[Operation | None, ...]
    if newer is None:
        kind, evidence = AnomalyKind.PHANTOM_READ, (written.op if written else None,)
        message = _phantom_message(read, written.op if written else None, context)
    else:
        assert newer.op is not None
        if seen is None:
            kind, evidence = AnomalyKind.LOST_OWN_WRITE, (newer.op,)
            message = register_anomalies.lost_own_write_message(read, newer.op, context)
        elif seen.read.key == read.key:
            kind, evidence = AnomalyKind.WENT_BACK, (seen.read, seen.written.op, newer.op)
            message = register_anomalies.non_monotonic_read_message(read, seen.read, context)
        else:
            kind, evidence = AnomalyKind.LEAK, (seen.read, seen.written.op, newer.op)
            message = register_anomalies.missing_cause_message(read, seen.read, newer.op, context)
    end = conflict.refuted_by or read  # the completion that made the read impossible
    return make_anomaly(kind, message, read, *(op for op in evidence if op is not None), at=end.ended)


def _phantom_message(read: Operation, write: Operation | None, context: phrases.NodeContext) -> AnomalyMessage:
    if write is None:
        return register_anomalies.unwritten_value_message(read, context)
    if write.completion is Completion.FAIL:
        return register_anomalies.failed_write_message(read, write, context)
    return register_anomalies.future_read_message(read, write, context)
