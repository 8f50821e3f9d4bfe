"""The durability and convergence models, which check a recorded history by its final reads.

A final read is invoked after the last update of the whole history has completed. Each reader (the responding node, or
else the session) counts as a replica, and its last read of a key is that replica's final value.

Durability: acknowledged updates are still there. Each kind of object has its own rule: registers, counters, sets,
accounts and tickets.
Convergence: all final reads of a key are equal. A pending or `info` update may take effect between two of them, so a
difference on such a key leaves it undecided.

A key without a final read is undecided, which makes the verdict unknown unless there is an anomaly.
Complexity: O(updates + final reads) if nothing is missing.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from typing import Any

from capgame.checkers.anomaly import Anomaly, AnomalyKind
from capgame.checkers.budget import BudgetExhausted, CheckBudget
from capgame.checkers.events import had_no_effect, took_effect
from capgame.checkers.final_state import FinalState, FinalValues
from capgame.checkers.history.formats.kafka import is_pair
from capgame.checkers.history.operation import Operation
from capgame.checkers.history.recorded import RecordedHistory
from capgame.checkers.messages import phrases
from capgame.checkers.numeric import bank, bank_final_state, counter
from capgame.checkers.numeric.decimals import with_decimal_arithmetic
from capgame.checkers.registers import durability
from capgame.checkers.reservations import tickets, tickets_final_state
from capgame.checkers.sets import linearizable as sets
from capgame.checkers.sets.final_state import set_final_anomalies
from capgame.checkers.specs.coverage import CheckedOperations, operations_matching
from capgame.checkers.specs.model import Model
from capgame.checkers.specs.object_types import CAS_REGISTER_TYPE
from capgame.checkers.verdict import CheckResult, Verdict
from capgame.errors import Undecided
from capgame.i18n import join_names, tr, tr_lazy
from capgame.values.sequential import READ_OPERATIONS

FinalStateCheck = Callable[[RecordedHistory, FinalState], list[Anomaly]]

MAX_KEYS_NAMED = 5  # in the reason for an unknown verdict


def checked_durability_operations(recorded: RecordedHistory) -> CheckedOperations:
    """Select the operations that can be wrong. Registers only lose updates; other objects can show failed ones."""
    if any(op.f in durability.REGISTER_UPDATES for op in recorded.operations):
        return CheckedOperations("update", lambda op: op.f not in READ_OPERATIONS)
    return CheckedOperations("read", lambda op: op.f in READ_OPERATIONS)


def check_durability(recorded: RecordedHistory, budget: CheckBudget) -> CheckResult:
    """Check that acknowledged updates appear in the final reads."""
    return _run_within_budget(budget, recorded, _check_durability)


def check_convergence(recorded: RecordedHistory, budget: CheckBudget) -> CheckResult:
    """Check that the final reads of each key agree."""
    return _run_within_budget(budget, recorded, _check_convergence)


def _run_within_budget(
    budget: CheckBudget, recorded: RecordedHistory, check: Callable[[RecordedHistory], CheckResult]
) -> CheckResult:
    try:
        budget.step(len(recorded.operations))
        return check(recorded)
    except BudgetExhausted:
        return CheckResult(Verdict.UNKNOWN, why=tr("checkers.steps-spent"))
    except Undecided as undecided:
        return CheckResult(Verdict.UNKNOWN, why=str(undecided))


def _check_durability(recorded: RecordedHistory) -> CheckResult:
    finals, at = collect_final_reads(recorded.operations)
    check, final_state = (
        _select_final_check(recorded.operations, finals),
        FinalState(recorded.operations, finals, at=at),
    )
    anomalies = [anomaly for anomaly in check(recorded, final_state) if anomaly.kind is not AnomalyKind.DIVERGED_WRITE]
    acknowledged_keys = dict.fromkeys(
        key for op in _updates(recorded.operations) if took_effect(op) for key in _updated_keys(op)
    )
    return _build_result(anomalies, finals, acknowledged_keys, unknown_message_id="checkers.unread")


def _check_convergence(recorded: RecordedHistory) -> CheckResult:
    finals, at = collect_final_reads(recorded.operations)
    updates = list(_updates(recorded.operations))
    uncertain_keys = {
        key for op in updates if not took_effect(op) and not had_no_effect(op) for key in _updated_keys(op)
    }
    settled = {
        key: replicas
        for key, replicas in finals.items()
        if key not in uncertain_keys or len(set(replicas.values())) == 1
    }
    anomalies = list(_divergences(updates, settled, at))
    touched = dict.fromkeys(key for op in updates for key in _updated_keys(op))
    return _build_result(anomalies, settled, touched, unknown_message_id="checkers.no-finals")


def collect_final_reads(operations: Sequence[Operation]) -> tuple[dict[str, dict[str, Any]], int]:
    """Return each reader's last value for each key after the last update, and the time of the latest such read."""
    last = max((op.returned for op in _updates(operations) if op.returned is not None), default=-1)
    finals: dict[str, dict[str, Any]] = {}
    at = 0
    for op in operations:
        if op.f in READ_OPERATIONS and op.called > last and took_effect(op) and op.value is not None:
            finals.setdefault(op.key, {})[op.node or phrases.session_name(op)] = op.value
            at = max(at, op.ended or 0)
    return finals, at


def _updates(operations: Sequence[Operation]) -> Iterator[Operation]:
    return (op for op in operations if op.f not in READ_OPERATIONS)


def _updated_keys(op: Operation) -> tuple[str, ...]:
    other = op.value[0] if op.f == "transfer" and is_pair(op.value) else op.key
    return (op.key, other) if isinstance(other, str) and other != op.key else (op.key,)


def _build_result(
    anomalies: list[Anomaly], finals: FinalValues, updated_keys: dict[str, None], unknown_message_id: str
) -> CheckResult:
    undecided = tuple(key for key in updated_keys if key not in finals)
    decided = tuple(key for key in updated_keys if key in finals)
    if anomalies:
        return CheckResult(Verdict.INVALID, tuple(anomalies), "", decided, undecided)
    if undecided:
        names = [key or tr("judge.the-object") for key in undecided]
        key_list = (
            join_names(names[:MAX_KEYS_NAMED])
            if len(names) <= MAX_KEYS_NAMED
            else tr("checkers.and-others", names=names[0], count=len(names) - 1)
        )
        return CheckResult(Verdict.UNKNOWN, (), tr(unknown_message_id, keys=key_list), decided, undecided)
    return CheckResult(Verdict.VALID, (), "", decided)


def _divergences(updates: Sequence[Operation], finals: FinalValues, at: int) -> Iterator[Anomaly]:
    for key, replicas in finals.items():
        values = list(replicas.values())
        if any(value != values[0] for value in values):
            last = [op for op in updates if key in _updated_keys(op) and took_effect(op)][-1:]
            message = phrases.replicas_disagree(key, replicas)
            yield Anomaly(AnomalyKind.DIVERGED_WRITE, at, key, tuple(op.id for op in last), tuple(replicas), message)


def _select_final_check(operations: Sequence[Operation], finals: FinalValues) -> FinalStateCheck:
    """Return the final-state check for the kind of object that the operations act on."""
    names = {op.f for op in _updates(operations)}
    if names and names <= {"add", "remove"}:
        values = [value for replicas in finals.values() for value in replicas.values()]
        return (
            _check_sets if "remove" in names or any(isinstance(value, tuple) for value in values) else _check_counters
        )
    return next(check for check, update_names in FINAL_CHECKS if names <= update_names)


def _check_registers(_: RecordedHistory, final_state: FinalState) -> list[Anomaly]:
    return durability.lost_writes(final_state)


def _check_counters(recorded: RecordedHistory, final_state: FinalState) -> list[Anomaly]:
    return counter.counter_final_anomalies(final_state, recorded.initial)


def _check_sets(_: RecordedHistory, final_state: FinalState) -> list[Anomaly]:
    return set_final_anomalies(_only_collection_values(final_state))


def _check_bank(recorded: RecordedHistory, final_state: FinalState) -> list[Anomaly]:
    return bank_final_state.bank_final_anomalies(final_state, bank.opening_balance(recorded))


def _check_tickets(recorded: RecordedHistory, final_state: FinalState) -> list[Anomaly]:
    return tickets_final_state.tickets_final_anomalies(
        _only_collection_values(final_state), tickets.seat_limit(recorded)
    )


def _only_collection_values(final_state: FinalState) -> FinalState:
    """Drop the final reads that did not return a collection."""
    finals = final_state.finals.items()
    return final_state._replace(
        finals={
            key: {name: value for name, value in replicas.items() if isinstance(value, tuple)}
            for key, replicas in finals
        }
    )


FINAL_CHECKS: tuple[tuple[FinalStateCheck, frozenset[str]], ...] = (
    (_check_registers, frozenset({"write", "cas"})),
    (_check_bank, frozenset({"deposit", "withdraw", "transfer"})),
    (_check_tickets, frozenset({"reserve", "cancel"})),
)


DURABLE_TYPES = (CAS_REGISTER_TYPE, sets.SET_TYPE, counter.COUNTER_TYPE, bank.BANK_TYPE, tickets.TICKETS_TYPE)
DURABILITY_MODEL = Model(
    id="durability",
    title=tr_lazy("models.durable"),
    definition=tr_lazy("models.durable-definition"),
    paper="Kingsbury, Jepsen's set checker",
    complexity="O(n); subset sum where money or counts are missing",
    judge=with_decimal_arithmetic(check_durability),
    things=DURABLE_TYPES,
    telling=checked_durability_operations,
)
CONVERGENCE_MODEL = Model(
    id="convergence",
    title=tr_lazy("models.convergent"),
    definition=tr_lazy("models.convergent-definition"),
    paper="Shapiro et al., Conflict-free Replicated Data Types, SSS 2011",
    complexity="O(n)",
    judge=check_convergence,
    telling=operations_matching("read", lambda op: op.f in READ_OPERATIONS),
)
