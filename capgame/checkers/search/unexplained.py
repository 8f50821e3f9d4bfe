"""Finds the answers that no order of a run's operations explains, on the keys that the quick checkers passed.

The quick checkers of sums, sets, accounts, tickets and feeds test necessary conditions, one answer at a time. This
searches for a whole linearization instead (`order_search.py`), so it misses nothing unless it runs out of steps.

Rules:
1. A key gets at most one anomaly, for the answer that no order gets past. An undecided key gets none.
2. Accounts that transfers join are searched together. Once one of them is known to be wrong, the others are searched
   without it: a transfer from it is then a deposit, and a transfer to it a withdrawal.
3. Each attempt that a server could not recognize as a retry is a further update, with an unknown outcome.
4. A search's steps depend only on the number of its operations, so a run has the same verdict on every machine.
"""

from __future__ import annotations

import sys
from collections import defaultdict
from collections.abc import Container, Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from typing import Any

from capgame.checkers.anomaly import Anomaly, AnomalyKind, make_anomaly
from capgame.checkers.events import NEVER, further_attempts
from capgame.checkers.history.operation import FAIL, Operation
from capgame.checkers.messages import phrases
from capgame.checkers.messages.timed_text import disambiguate_times, tr
from capgame.checkers.search.calls import SearchCall, calls_known_at
from capgame.checkers.search.order_search import ILLEGAL, OrderSearch, StepFunction
from capgame.checkers.verdict import Verdict
from capgame.values.applied_attempts import AppliedAttempts
from capgame.values.sequential import (
    ABSENT,
    CANCEL,
    DEPOSIT,
    READ_OPERATIONS,
    REMOVE,
    RESERVE,
    TRANSFER,
    WITHDRAW,
    Bank,
    Feed,
    SequentialSpec,
    State,
    StepResult,
    Tickets,
)

MIN_STEPS = 4_000
STEPS_PER_CALL = 12  # a run without timeouts needs about 3


class _BankWithCredit(Bank):
    """Accounts that may be overdrawn."""

    def step(self, f: str, argument: Any, *states: State) -> tuple[tuple[State, ...], StepResult]:
        if f not in (WITHDRAW, TRANSFER):
            return super().step(f, argument, *states)
        amount = argument[1] if f == TRANSFER else argument
        source, *targets = states
        return (source - amount, *(target + amount for target in targets)), StepResult(argument)


@dataclass(frozen=True, slots=True)
class ObjectRules:
    """A sequential specification, and the departures from it that a level allows."""

    spec: SequentialSpec
    ignores_limit: bool = False  # a reservation may succeed without a free seat, and a debit without the funds
    refunds: Container[int] = ()  # ids of the operator's cancellations, which succeed even if the sale is gone
    applied: AppliedAttempts | None = None  # which retries took effect, if that is known


def find_unexplained_answers(
    operations: Sequence[Operation],
    rules: ObjectRules,
    anomalies: Iterable[Anomaly] = (),
    context: phrases.NodeContext = phrases.no_context,
) -> list[Anomaly]:
    """Return a stale read for each key that is not linearizable, other than those that have one of the `anomalies`."""
    by_id = {op.id: op for op in operations}
    refuted = {key for anomaly in anomalies for op_id in anomaly.operations[:1] for key in _keys_of(by_id[op_id])}
    remaining = [op for op in operations if op.key not in refuted or op.f == TRANSFER]
    groups = _joined_groups(_without_keys(refuted, _calls(remaining, rules.applied)))
    blamed = []
    while groups:
        group = groups.pop()
        search = _search(group, rules)
        if search.verdict is Verdict.INVALID:
            op = by_id[stuck_call(search, group).id]
            blamed.append(op)
            groups += _joined_groups(_without_keys(_keys_of(op), group))
        elif search.verdict is None and any(call.f == TRANSFER for call in group):
            groups += _joined_groups(_without_transfers(group))  # one account alone has far fewer orders
    blamed.sort(key=lambda op: op.returned or 0)
    return [_anomaly(op, context) for op in blamed]


def find_uncovered_answers(operations: Sequence[Operation], bank: Bank) -> list[Operation]:
    """Return an answer for each group of joined accounts whose history has an order only if they may be overdrawn."""
    by_id = {op.id: op for op in operations}
    blamed = []
    for group in _joined_groups(list(_calls(operations))):
        search = _search(group, ObjectRules(bank))
        if search.verdict is not Verdict.INVALID:
            continue
        if _search(group, ObjectRules(bank, ignores_limit=True)).verdict is Verdict.VALID:
            blamed.append(by_id[stuck_call(search, group).id])
    return blamed


def bounded_search(calls: Sequence[SearchCall], step: StepFunction, initial: State) -> OrderSearch:
    """Search for an order of the calls. The verdict is None if the steps ran out."""
    search = OrderSearch(calls, step, [(initial, frozenset())])
    search.run(MIN_STEPS + STEPS_PER_CALL * len(calls))
    return search


def stuck_call(search: OrderSearch, calls: Iterable[SearchCall]) -> SearchCall:
    """Return the call that no order of a failed search got past."""
    return next(call for call in calls if call.returned == search.furthest)


class _SingleKey:
    """The step function for calls that all touch the same stored key."""

    def __init__(self, rules: ObjectRules) -> None:
        self.initial = (rules.spec.initial,)
        self._spec = rules.spec
        self._accepting_spec = _without_limit(rules.spec) if rules.ignores_limit else rules.spec
        self._refunds = rules.refunds
        self._is_set = isinstance(rules.spec.initial, tuple)

    def step(self, call: SearchCall, values: State) -> State:
        """Return the values of the call's keys after it, or ILLEGAL if it would have had another answer."""
        if call.no:
            _, result = self._spec.step(call.f, call.argument, *values)
            return values if result.no else ILLEGAL
        after, result = self._accepting_spec.step(call.f, call.argument, *values)
        if call.pure:
            return values if self._is_same(result.value, call.argument) else ILLEGAL
        return ILLEGAL if result.no and call.id not in self._refunds else after

    def _is_same(self, expected: State, shown: State) -> bool:
        if expected == shown:
            return True
        return self._is_set and len(expected) == len(shown) and set(expected) == set(shown)  # a set has no order


class _SeveralKeys:
    """The step function for calls on joined accounts, or on a feed's two registers. A state has a value for each."""

    def __init__(self, calls: Iterable[SearchCall], rules: ObjectRules) -> None:
        self._step = _SingleKey(rules).step
        self._slots: dict[SearchCall, list[int]] = {}  # the positions in the state of the keys that a call touches
        slot_by_key: dict[str, int] = {}
        for call in calls:
            keys = rules.spec.keys(call.f, call.key, call.argument)
            self._slots[call] = [slot_by_key.setdefault(key, len(slot_by_key)) for key in keys]
        self.initial = (rules.spec.initial,) * len(slot_by_key)

    def step(self, call: SearchCall, state: State) -> State:
        """Return the state after the call, or ILLEGAL if it would have had another answer."""
        slots = self._slots[call]
        values = self._step(call, [state[slot] for slot in slots])
        if values is ILLEGAL:
            return ILLEGAL
        after = list(state)
        for slot, value in zip(slots, values, strict=True):
            after[slot] = value
        return tuple(after)


def _search(calls: Sequence[SearchCall], rules: ObjectRules) -> OrderSearch:
    has_several_keys = isinstance(rules.spec, Feed) or any(call.f == TRANSFER for call in calls)
    stored = _SeveralKeys(calls, rules) if has_several_keys else _SingleKey(rules)
    return bounded_search(_without_unnoticed_updates(calls), stored.step, stored.initial)


def _without_limit(spec: SequentialSpec) -> SequentialSpec:
    return _BankWithCredit() if isinstance(spec, Bank) else Tickets(sys.maxsize)


def _without_unnoticed_updates(calls: Sequence[SearchCall]) -> Sequence[SearchCall]:
    """Drop the optional updates of a set or a feed that no answer can depend on. Each would double the orders."""
    reads = [call for call in calls if call.f in READ_OPERATIONS]
    if not reads or not isinstance(reads[-1].argument, tuple) or all(call.returned != NEVER for call in calls):
        return calls
    last_read = max(read.called for read in reads)
    if any(call.f == RESERVE and call.no and call.returned > last_read for call in calls):
        return calls  # a ticket that no list shows may have taken the last seat
    noticed = {call.argument for call in calls if call.f == CANCEL or (call.returned != NEVER and not call.pure)}
    noticed.update(*(read.argument for read in reads))
    return [call for call in calls if call.returned != NEVER or call.argument in noticed]


def _calls(operations: Sequence[Operation], applied: AppliedAttempts | None = None) -> Iterator[SearchCall]:
    """Yield the calls of the operations, and those of their unrecognizable retries (rule 3)."""
    for call in calls_known_at(operations, initial=()):
        if isinstance(call.argument, list):  # a user's strategy may answer a read of a feed with a list
            call.argument = tuple(call.argument)
        if not (call.no and _is_mere_refusal(call)):
            yield call
    for op in operations:
        if op.anew and op.f not in READ_OPERATIONS and op.completion is not FAIL:
            for _ in range(further_attempts(op, applied)):
                yield SearchCall(op.id, op.called, NEVER, op.f, op.value, key=op.key)


def _is_mere_refusal(call: SearchCall) -> bool:
    """Return whether a decline is one that the specifications never give, and so says nothing about the state."""
    return call.f == REMOVE or (call.f == CANCEL and call.no != ABSENT)


def _keys_of(op: Operation) -> tuple[str, ...]:
    return (op.key, op.value[0]) if op.f == TRANSFER else (op.key,)


def _without_keys(keys: Container[str], calls: Iterable[SearchCall]) -> list[SearchCall]:
    """Return the calls as they affect the other keys (rule 2)."""
    remaining = []
    for call in calls:
        if call.f == TRANSFER and (call.key in keys or call.argument[0] in keys):
            remaining += [half for half in _halves(call) if half.key not in keys]
        elif call.key not in keys:
            remaining.append(call)
    return remaining


def _without_transfers(calls: Iterable[SearchCall]) -> list[SearchCall]:
    """Return the calls with each transfer cut in half."""
    remaining = []
    for call in calls:
        remaining += _halves(call) if call.f == TRANSFER else [call]
    return remaining


def _halves(transfer: SearchCall) -> list[SearchCall]:
    """Return a transfer as a withdrawal and, unless it was declined, a deposit."""
    target, amount = transfer.argument
    withdrawal = SearchCall(
        transfer.id, transfer.called, transfer.returned, WITHDRAW, amount, transfer.no, transfer.key
    )
    deposit = SearchCall(transfer.id, transfer.called, transfer.returned, DEPOSIT, amount, key=target)
    return [withdrawal] if transfer.no else [withdrawal, deposit]


def _joined_groups(calls: Sequence[SearchCall]) -> list[list[SearchCall]]:
    """Divide the calls into as many groups as possible that share no key."""
    neighbours = defaultdict[str, list[str]](list)
    for call in calls:
        if call.f == TRANSFER:
            target, _ = call.argument
            neighbours[call.key].append(target)
            neighbours[target].append(call.key)
    groups: list[list[SearchCall]] = []
    group_by_key: dict[str, list[SearchCall]] = {}
    for call in calls:
        if call.key not in group_by_key:
            groups.append([])
            reached = [call.key]
            while reached:
                key = reached.pop()
                if key not in group_by_key:
                    group_by_key[key] = groups[-1]
                    reached += neighbours[key]
        group_by_key[call.key].append(call)
    return groups


def _anomaly(op: Operation, context: phrases.NodeContext) -> Anomaly:
    answer = phrases.describe_answer(op)
    text = phrases.although(answer, tr("judge.no-common-order"))
    anomaly = make_anomaly(AnomalyKind.STALE_READ, phrases.with_node_context(text, op, context), op)
    return replace(anomaly, answer=disambiguate_times(answer))
