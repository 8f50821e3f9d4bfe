"""The counter: `add n`, where n may be negative, and `read`, which returns the sum of all adds.

A read is valid if it lies between two bounds:

    lower   positive adds acknowledged before its invocation, plus negative adds invoked before its response
    upper   positive adds invoked before its response, plus negative adds acknowledged before its invocation

This is Jepsen's counter checker (K. Kingsbury, jepsen.checker/counter), extended to negative adds. It checks each read
separately, and only against the bounds. So it accepts a read of 3 while two adds of 2 are pending, and reads that go
backwards while an add is pending. An exact check would be subset sum.

    an older state explains the read                               stale-read
    no subset of the adds reaches the value                        double-add
    no add of that sign was invoked, or the needed one failed      phantom-read

Complexity: O(1) amortized per operation; see `ledger.py` for adds that fail after being read. `reconciliation.py`
checks the end of a run.
"""

from __future__ import annotations

from dataclasses import replace
from typing import Any

from capgame.checkers.anomaly import Anomaly, AnomalyKind, make_anomaly
from capgame.checkers.budget import CheckBudget, unlimited_budget
from capgame.checkers.events import had_no_effect, took_effect
from capgame.checkers.final_state import FinalState
from capgame.checkers.history.operation import Operation
from capgame.checkers.history.recorded import RecordedHistory
from capgame.checkers.messages import phrases
from capgame.checkers.messages.phrases import NodeContext, from_node, no_context, session_name
from capgame.checkers.messages.timed_text import punctuate, tr
from capgame.checkers.numeric.decimals import with_decimal_arithmetic
from capgame.checkers.numeric.ledger import AcknowledgedTotals, BrokenClaim, SumLedger
from capgame.checkers.numeric.reconciliation import ImbalanceKinds, Posting, find_imbalances
from capgame.checkers.numeric.repeats import hidden_repeats
from capgame.checkers.online import run_online_checker
from capgame.checkers.specs.coverage import operations_named
from capgame.checkers.specs.model import InitialValueSpec, Model
from capgame.checkers.specs.object_types import NUMBER, ObjectType, ValueSpec
from capgame.checkers.value_types import initial_sum, is_number
from capgame.checkers.verdict import CheckResult
from capgame.errors import Undecided
from capgame.i18n import tr_lazy
from capgame.values.sequential import ADD, COUNTER_READ

COUNTER_IMBALANCE_KINDS = ImbalanceKinds(
    credit_lost=AnomalyKind.LOST_ADD,
    credit_twice=AnomalyKind.DOUBLE_ADD,
    debit_lost=AnomalyKind.LOST_ADD,
    debit_twice=AnomalyKind.DOUBLE_ADD,
)


class CounterChecker:
    """An online checker for counters, with one ledger per key."""

    def __init__(self, context: NodeContext = no_context, initial: Any = 0, budget: CheckBudget | None = None) -> None:
        self.unjudged: dict[str, str] = {}
        self._context = context
        self._initial = initial_sum(initial)
        self._budget = budget or unlimited_budget()
        self._ledgers: dict[str, SumLedger] = {}

    def invoke(self, op: Operation) -> None:
        """Record an add as possibly applied, or note what a read must already include."""
        ledger = self._ledger(op.key)
        if op.f == COUNTER_READ:
            ledger.ask(op)
        elif op.f == ADD and is_number(op.value):
            ledger.begin(op, op.value)
        else:
            raise Undecided(tr("checkers.counter-foreign", f=op.f, value=op.value, add=ADD, counter_read=COUNTER_READ))

    def complete(self, op: Operation) -> Anomaly | None:
        """Return an anomaly if a read is out of bounds, or if an add fails that a read depended on."""
        ledger = self._ledger(op.key)
        if op.f == COUNTER_READ:
            totals = ledger.asked(op)
            return self._read(op, ledger, totals) if took_effect(op) and op.value is not None else None
        if took_effect(op):
            ledger.happened(op)
        elif had_no_effect(op):
            broken = ledger.withdrawn(op)
            return self._failed_add_anomaly(broken[0], op) if broken else None
        else:
            ledger.unsure(op)
        return None

    def _ledger(self, key: str) -> SumLedger:
        ledger = self._ledgers.get(key)
        if ledger is None:
            ledger = self._ledgers[key] = SumLedger(self._initial, self._budget)
        return ledger

    def _read(self, read: Operation, ledger: SumLedger, totals: AcknowledgedTotals) -> Anomaly | None:
        if not is_number(read.value):
            return self._anomaly(AnomalyKind.PHANTOM_READ, tr("judge.not-a-number"), read)
        low, high = ledger.low(totals), ledger.high(totals)
        if low <= read.value <= high:
            if low < high:  # otherwise it depends on no pending add
                ledger.on_plus.add(read, high - read.value)
                ledger.on_minus.add(read, read.value - low)
            return None
        if read.value < low:
            return self._too_low(read, ledger, totals, low)
        return self._too_high(read, ledger, totals, high)

    def _too_low(self, read: Operation, ledger: SumLedger, totals: AcknowledgedTotals, low: Any) -> Anomaly:
        why = tr("judge.sum-at-least", sum=low)
        if read.value >= ledger.base - ledger.may[1]:
            return self._anomaly(AnomalyKind.STALE_READ, why, read, totals.raised)
        return self._anomaly(AnomalyKind.DOUBLE_ADD if ledger.may[1] else AnomalyKind.PHANTOM_READ, why, read)

    def _too_high(self, read: Operation, ledger: SumLedger, totals: AcknowledgedTotals, high: Any) -> Anomaly:
        why = tr("judge.sum-at-most", sum=high)
        if read.value <= ledger.base + ledger.may[0]:
            return self._anomaly(AnomalyKind.STALE_READ, why, read, totals.lowered)
        kind = AnomalyKind.DOUBLE_ADD if ledger.may[0] else AnomalyKind.PHANTOM_READ
        return replace(self._anomaly(kind, why, read), amount=read.value - ledger.base - ledger.may[0])

    def _failed_add_anomaly(self, broken: BrokenClaim, add: Operation) -> Anomaly:
        why = tr("judge.add-then-refused", who=phrases.session_name(add), value=add.value, when=phrases.by_node(add))
        return self._anomaly(AnomalyKind.PHANTOM_READ, why, broken.op, add, at=add.ended)

    def _anomaly(
        self, kind: AnomalyKind, why: str, read: Operation, *evidence: Operation | None, at: int | None = None
    ) -> Anomaly:
        value_text = (
            f"{read.key}={phrases.format_unambiguous(read.value)}"
            if read.key
            else phrases.format_unambiguous(read.value)
        )
        message = punctuate(
            "{}, {}", tr("judge.read", who=session_name(read), value=value_text, when=from_node(read)), why
        )
        return make_anomaly(
            kind, phrases.with_node_context(message, read, self._context), read, *phrases.drop_none(evidence), at=at
        )


def check_counter(recorded: RecordedHistory, budget: CheckBudget) -> CheckResult:
    return run_online_checker(CounterChecker(initial=recorded.initial, budget=budget), recorded, budget)


def counter_final_anomalies(ending: FinalState, initial: Any = 0) -> list[Anomaly]:
    """Return the anomalies for adds that were lost or applied twice, and for diverged replicas."""
    found = ending.imbalances
    if found is None:
        found = _guess_imbalances(ending, initial)
    strict = CounterChecker(initial=initial)
    return [*found, *hidden_repeats(strict, ending, add_postings, COUNTER_IMBALANCE_KINDS, found)]


def _guess_imbalances(ending: FinalState, initial: Any) -> list[Anomaly]:
    entries: dict[str, list[Posting]] = {}
    for op in ending.operations:
        if op.f == ADD and is_number(op.value):
            entries.setdefault(op.key, []).append(Posting(op, op.value))
    return find_imbalances(entries, ending, initial_sum(initial), COUNTER_IMBALANCE_KINDS)


def add_postings(op: Operation) -> list[tuple[str, Any]]:
    return [(op.key, op.value)]


SUM_VALUE = ValueSpec(tr_lazy("records.a-number"), is_number, judged=True)
COUNTER_TYPE = ObjectType("counter", {"read": SUM_VALUE, "add": NUMBER})
COUNTER_MODEL = Model(
    id="counter",
    title=tr_lazy("models.counter"),
    definition=tr_lazy("models.counter-definition"),
    paper="Kingsbury, Jepsen's counter checker",
    complexity="O(n), and O(operations open at once) for each add that fails",
    judge=with_decimal_arithmetic(check_counter),
    things=(COUNTER_TYPE,),
    telling=operations_named("read"),
    begins=InitialValueSpec.NUMBER,
    late=("pn-counter", "durability"),
)
