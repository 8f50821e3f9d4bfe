"""The minimal witness of an anomaly: a small set of operations that shows the same anomaly on its own.

A set of operations is a witness if the same check, given only that set, first blames the same operation with the same
kind (or the same key, for a final-state anomaly). It is minimal if no operation can be removed. The kind matters:
without the write that it returned, a stale read would become a phantom and explain nothing. So every value read from a
register keeps a writer. Operations are taken as they stood when the anomaly became certain; later completions count as
pending.

Removing an operation also removes its effect: its element or piece of text is cut from the remaining reads, and the
witness records that. A removal must not make the anomaly: an element keeps the operations that removed it, and an
update that could have brought a sum closer to the wrong answer is folded into the initial sum. If a sum has too many
adds, those that must count are folded in too.

Algorithm: try growing candidate sets, from the anomaly's own operations to the whole history, until one is a witness.
Then shrink it by delta debugging (A. Zeller and R. Hildebrandt, Simplifying and isolating failure-inducing input, IEEE
Trans. Software Eng. 28(2), 2002), trying the anomaly's own operations last.

Complexity: O(n) to find a candidate, then O(k^2) checks of at most k operations. If the budget runs out, the witness is
marked as possibly not minimal.
"""

from __future__ import annotations

import sys
from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from functools import cached_property
from typing import Any

from capgame.checkers.anomaly import Anomaly, AnomalyKind
from capgame.checkers.budget import CheckBudget
from capgame.checkers.events import had_no_effect, took_effect
from capgame.checkers.history.operation import Operation
from capgame.checkers.history.recorded import RecordedHistory
from capgame.checkers.numeric.bank import transfer_target, with_opening_as_initial
from capgame.checkers.value_types import initial_sum, is_number
from capgame.checkers.verdict import CheckFunction, CheckResult, Verdict
from capgame.values.sequential import ADD, CAS, DEPOSIT, READ, READ_OPERATIONS, TRANSFER, WITHDRAW, WRITE

DEFAULT_WITNESS_WORK = 400_000  # total operations checked, over all attempts
MAX_ATTEMPTS = 4_000
STEPS_PER_ATTEMPT = 50_000  # search steps
WORK_PER_STEP = 2  # cost of one search step, including blame, in checked operations
MAX_SOURCES = 8  # writers included per observed value
MAX_UNFOLDED_ADDS = 200  # adds kept as operations when the rest are folded into the initial sum
MAX_PIECES = 2_000  # if a key has more appends, its text is not cut
# these differ only in their evidence
EQUIVALENT_KINDS = frozenset({AnomalyKind.STALE_READ, AnomalyKind.NEW_OLD_INVERSION})
ADDS = ("add", "reserve")  # the operations that add an element or an amount
REMOVES = ("remove", "cancel")
APPEND, GET = "append", "get"
MIN_PIECE_LENGTH = 3  # shorter strings could match by accident
FIRST_WINDOW, WINDOW_GROWTH = 8, 4


@dataclass(frozen=True, slots=True)
class Witness:
    """The operations of a witness in invocation order, and the check's result for them."""

    operations: tuple[Operation, ...]
    anomaly: Anomaly  # as reported for the witness alone
    complete: bool  # the witness is minimal; false if the budget ran out first
    # id -> the result without it: a verdict or an anomaly kind
    without: Mapping[int, str] = field(default_factory=dict)
    end: int | None = None  # the event at which the anomaly became certain; None for the end of the history
    base: Any = None  # the initial sum, if adds were folded into it
    cut: bool = False  # the effects of removed operations were cut from some values
    base_bound: int = 0  # 1 if `base` is the most that the other updates can leave, -1 if it is the least


def find_witness(
    recorded: RecordedHistory, check: CheckFunction, anomaly: Anomaly, work: int = DEFAULT_WITNESS_WORK
) -> Witness:
    """Return a minimal witness of the anomaly, checking at most about `work` operations in total."""
    search = _WitnessSearch(with_opening_as_initial(recorded), check, anomaly, work)
    candidate = (
        search.first_witness(MAX_UNFOLDED_ADDS)
        or search.fold_adds()
        or search.first_witness()
        or [op.id for op in recorded.operations]
    )
    return search.build_witness(search.shrink(candidate))


class _WitnessSearch:
    """The state and remaining budget of one witness search."""

    def __init__(self, recorded: RecordedHistory, check: CheckFunction, anomaly: Anomaly, work: int) -> None:
        self._recorded, self._check, self._anomaly = recorded, check, anomaly
        self._by_id = {op.id: op for op in recorded.operations}
        self._anomaly_operations = [self._by_id[op_id] for op_id in anomaly.operations if op_id in self._by_id]
        deciding = _deciding_operations(anomaly, self._anomaly_operations, recorded.operations)
        self._anomaly_operations += [op for op in deciding if op not in self._anomaly_operations]
        self._at_the_end = not deciding
        self._work, self._tries = work, MAX_ATTEMPTS
        self._stopped = False
        self._folded: dict[int, Any] = {}  # by id: the amounts of adds that must count
        self._end = (
            max(*(op.returned or 0 for op in deciding), *(op.called for op in self._anomaly_operations))
            if deciding
            else None
        )

    @cached_property
    def _writers(self) -> dict[tuple[str, Any], list[Operation]]:
        return _writers_by_value(self._recorded.operations)

    @cached_property
    def _texts(self) -> dict[str, list[tuple[int, str]]]:
        return _appended_pieces(self._recorded.operations)

    @cached_property
    def _favourable(self) -> dict[int, Any]:
        """By id: the amounts of the updates that may have moved a sum towards the wrong answer."""
        operations = operations_as_of(self._recorded.operations, self._end)
        before = [op for op in operations if self._end is None or op.called <= self._end]
        return _favourable_amounts(self._anomaly, before, self._recorded.initial)

    def _base(self, ids: Collection[int]) -> Any:
        """Return the initial sum for these operations alone, or None if nothing is folded into it."""
        amounts = self._folded | self._favourable
        for op_id in ids:
            amounts.pop(op_id, None)
        return initial_sum(self._recorded.initial) + sum(amounts.values()) if amounts else None

    def is_witness(self, ids: Collection[int]) -> bool:
        """Return whether these operations alone show the same anomaly, with no other anomaly before it."""
        if not ids or not self._keeps_writers(ids):
            return False
        result = self._check_subset(ids)
        anomalies = () if result.explained else result.anomalies  # such a proof may rest on what was left out
        return (
            any(map(self._is_same_anomaly, anomalies))
            if self._at_the_end
            else bool(anomalies) and self._is_same_anomaly(anomalies[0])
        )

    def _keeps_writers(self, ids: Collection[int]) -> bool:
        """Return whether every observed register value still has a writer, and every added element its removes."""
        kept = set(ids)
        if len(kept) == len(self._by_id):
            return True
        operations = [self._by_id[op_id] for op_id in ids]
        return all(self._has_source(op, kept) and self._has_removes(op, kept) for op in operations)

    def _has_removes(self, op: Operation, kept: set[int]) -> bool:
        if self._anomaly.kind in (AnomalyKind.PHANTOM_READ, AnomalyKind.RESURRECTED_ITEM):
            return True  # a remove cannot explain why an element is present
        return all(other.id in kept for other in self._removes(op))

    def _removes(self, op: Operation) -> Iterator[Operation]:
        """Yield the operations that may have removed an add's element in time to matter."""
        for other in self._writers.get((op.key, op.value), ()) if op.f in ADDS else ():
            if other.f in REMOVES and not had_no_effect(other) and (self._end is None or other.called <= self._end):
                yield other

    def _has_source(self, op: Operation, kept: set[int]) -> bool:
        for value in _observed_register_value(op):
            writers = [
                other for other in self._writers.get((op.key, value), ()) if other.f in (WRITE, CAS) and other is not op
            ]
            if writers and value != self._recorded.initial and not any(other.id in kept for other in writers):
                return False
        return True

    def _is_same_anomaly(self, candidate: Anomaly) -> bool:
        target = self._anomaly
        same_kind = candidate.kind is target.kind or {candidate.kind, target.kind} <= EQUIVALENT_KINDS
        if self._at_the_end:
            return same_kind and candidate.key == target.key
        if target.kind is AnomalyKind.PHANTOM_READ and len(target.operations) > 1 and len(candidate.operations) < 2:
            return False  # keep the failed write: it is better evidence than "never written"
        return same_kind and candidate.operations[:1] == target.operations[:1]

    def _check_subset(self, ids: Collection[int]) -> CheckResult:
        """Check these operations alone. The verdict is unknown if the budget has run out."""
        self._tries -= 1
        self._work -= len(ids)
        if self._tries < 0 or self._work < 0:
            self._stopped = True
            return CheckResult(Verdict.UNKNOWN)
        budget = CheckBudget(STEPS_PER_ATTEMPT)
        operations = operations_as_of(self.project(ids), self._end)
        initial = self._recorded.initial if (base := self._base(ids)) is None else base
        result = self._check(replace(self._recorded, operations=operations, initial=initial), budget)
        self._work -= WORK_PER_STEP * (STEPS_PER_ATTEMPT - budget.steps)
        if result.verdict is Verdict.UNKNOWN and budget.steps < 0:
            self._stopped = True
        return result

    def first_witness(self, max_size: int = sys.maxsize) -> list[int] | None:
        """Return the first candidate of at most `max_size` operations that is a witness, or None."""
        fitting = (ids for ids in self.candidates() if len(ids) <= max_size)
        return next((ids for ids in fitting if self.is_witness(ids)), None)

    def candidates(self) -> Iterator[list[int]]:
        """Yield candidate sets, smallest first."""
        anomaly_ids = [op.id for op in self._anomaly_operations]
        sources = [op.id for op in self._sources()]
        yield anomaly_ids
        yield self._ordered([*anomaly_ids, *sources])
        before = [op for op in self._recorded.operations if self._end is None or op.called <= self._end]
        keys = {self._anomaly.key, *(op.key for op in self._anomaly_operations)}
        related = [op.id for op in before if op.key in keys or transfer_target(op) in keys]
        for among in (related, [op.id for op in before]):
            size = FIRST_WINDOW
            while size < len(among):
                yield self._ordered([*anomaly_ids, *sources, *among[-size:]])
                size *= WINDOW_GROWTH
            yield self._ordered([*anomaly_ids, *sources, *among])

    def _ordered(self, ids: Collection[int]) -> list[int]:
        return sorted(dict.fromkeys(ids), key=lambda op_id: self._by_id[op_id].called)

    def _sources(self) -> Iterator[Operation]:
        """Yield the updates that wrote the values which the anomaly's operations observed."""
        for op in self._anomaly_operations:
            for value in _observed_values(op):
                writers = [
                    other
                    for other in self._writers.get((op.key, value), ())
                    if op.returned is None or other.called < op.returned
                ]
                yield from writers[-MAX_SOURCES:]

    def fold_adds(self) -> list[int] | None:
        """Fold most adds of a sum into its initial value. Return the resulting witness, or None if that fails."""
        if not self._anomaly_operations:
            return None
        blamed = self._anomaly_operations[0]
        adds = _adds_to_sum(blamed, self._recorded.operations)
        if not adds:
            return None
        anomaly_ids = [op.id for op in self._anomaly_operations]
        counted = [
            op for op in adds if op.id not in anomaly_ids and took_effect(op) and (op.returned or 0) < blamed.called
        ]
        base = initial_sum(self._recorded.initial) + sum(op.value for op in counted)
        unfolded: list[int] = []
        while counted and len(unfolded) < MAX_UNFOLDED_ADDS and (not unfolded or base > blamed.value):
            last = counted.pop()  # keep some adds, so that an older state still explains the read
            unfolded.append(last.id)
            base -= last.value
        self._folded = {op.id: op.value for op in counted}
        self._stopped = False
        self._work = max(self._work, MAX_ATTEMPTS * len(unfolded))
        if self.is_witness([*anomaly_ids, *unfolded]):
            return self._ordered([*anomaly_ids, *unfolded])
        self._folded = {}
        return None

    def shrink(self, ids: list[int]) -> list[int]:
        """Shrink a witness until no operation can be removed. The blamed operation always stays."""
        anomaly_ids = {op.id for op in self._anomaly_operations}
        blamed = set() if self._at_the_end else set(self._anomaly.operations[:1])
        kept = [op_id for op_id in ids if op_id not in anomaly_ids] + [op_id for op_id in ids if op_id in anomaly_ids]
        size = max(1, len(kept) // 2)
        while not self._stopped:
            fewer = self._remove_chunks(kept, size, blamed)
            if size == 1 and len(fewer) == len(kept):
                break
            kept, size = fewer, max(1, size // 2)
        return self._ordered(kept)

    def _remove_chunks(self, kept: list[int], size: int, blamed: set[int]) -> list[int]:
        """Try once to remove each chunk of the given size."""
        start = 0
        while start < len(kept) and not self._stopped:
            piece = kept[start : start + size]
            rest = kept[:start] + [op_id for op_id in piece if op_id in blamed] + kept[start + size :]
            if len(rest) < len(kept) and self.is_witness(rest):
                kept = rest
            else:
                start += size
        return kept

    def build_witness(self, ids: list[int]) -> Witness:
        complete = not self._stopped
        operations = self.project(ids)
        anomaly = self._anomaly
        without: dict[int, str] = {}
        if complete:  # a minimal witness is small, so a few more checks are cheap
            self._tries, self._work = len(ids) + 1, MAX_ATTEMPTS * len(ids)
            anomaly = next(
                (other for other in self._check_subset(ids).anomalies if self._is_same_anomaly(other)), self._anomaly
            )
            without = {op_id: self._outcome_without(ids, op_id) for op_id in ids}
        cut = any(op.value != self._by_id[op.id].value for op in operations)
        left_out = next((amount for op_id, amount in self._favourable.items() if op_id not in ids), 0)
        bound = (left_out > 0) - (left_out < 0)
        return Witness(tuple(operations), anomaly, complete, without, self._end, self._base(ids), cut, bound)

    def _outcome_without(self, ids: list[int], op_id: int) -> str:
        if len(ids) == 1:
            return Verdict.VALID.value  # an empty history is valid
        result = self._check_subset([other for other in ids if other != op_id])
        return str(result.anomalies[0].kind) if result.anomalies else result.verdict.value

    def project(self, ids: Collection[int]) -> list[Operation]:
        """Return these operations as if the others had never happened."""
        kept = set(ids)
        if len(kept) == len(self._by_id):
            return list(self._recorded.operations)
        return [self._cut_result(self._by_id[op_id], kept) for op_id in self._ordered(ids)]

    def _cut_result(self, op: Operation, kept: set[int]) -> Operation:
        """Cut the effects of removed operations from a read's result."""
        if op.f == GET and isinstance(op.value, str):
            return _without_pieces(op, [text for op_id, text in self._texts.get(op.key, ()) if op_id not in kept])
        if op.f not in READ_OPERATIONS or not isinstance(op.value, tuple):
            return op
        shown = tuple(element for element in op.value if self._keeps_element(op.key, element, kept))
        return op if len(shown) == len(op.value) else replace(op, value=shown)

    def _keeps_element(self, key: str, element: Any, kept: set[int]) -> bool:
        adds = [op for op in self._writers.get((key, element), ()) if op.f in ADDS]
        return not adds or any(op.id in kept for op in adds)


def _adds_to_sum(read: Operation, operations: Sequence[Operation]) -> list[Operation]:
    """Return the updates of the sum that `read` returned; [] unless it read a number and they all add numbers."""
    if read.f not in READ_OPERATIONS or not is_number(read.value):
        return []
    updates = [op for op in operations if op.key == read.key and op.f not in READ_OPERATIONS]
    is_sum = all(op.f == ADDS[0] and is_number(op.value) for op in updates)
    return updates if is_sum else []


def _favourable_amounts(anomaly: Anomaly, operations: Sequence[Operation], initial: Any) -> dict[int, Any]:
    """Return, by id, the amounts that may have moved the anomaly's sum towards the answer; none if it is no sum."""
    amounts = _possible_amounts(operations, anomaly.key)
    blamed = next((op for op in operations if op.id in anomaly.operations[:1]), None)
    if blamed is None or not (initial is None or is_number(initial)):
        return {}
    is_wrong_debit = blamed.f in (WITHDRAW, TRANSFER) and (blamed.no or anomaly.kind is AnomalyKind.OVERDRAFT)
    if is_wrong_debit:
        needs_more = not blamed.no
    else:
        read = _read_that_shows(blamed, anomaly.key, operations)
        if read is None or not is_number(read.value):
            return {}
        certain = (amount for op, amount in amounts if took_effect(op) and (op.returned or 0) < read.called)
        needs_more = read.value > initial_sum(initial) + sum(certain)
        amounts = [(op, amount) for op, amount in amounts if op.called < (read.returned or sys.maxsize)]
    return {op.id: amount for op, amount in amounts if (amount > 0) == needs_more}


def _possible_amounts(operations: Sequence[Operation], key: str) -> list[tuple[Operation, Any]]:
    """Return each update that may have changed the sum at `key`, with what it adds."""
    amounts = []
    for op in operations:
        amount = _amount_added(op, key)
        if amount and not had_no_effect(op):
            amounts.append((op, amount))
    return amounts


def _read_that_shows(blamed: Operation, key: str, operations: Sequence[Operation]) -> Operation | None:
    """Return the read that shows an anomaly: the blamed one, or else the last answered read of `key`, if any."""
    if blamed.f in READ_OPERATIONS:
        return blamed
    for op in reversed(operations):  # a final-state anomaly blames an update
        if op.f in READ_OPERATIONS and op.key == key and took_effect(op):
            return op
    return None


def _amount_added(op: Operation, key: str) -> Any:
    """Return what an update adds to the sum at `key`; 0 for any other operation."""
    if (target := transfer_target(op)) is not None and is_number(op.value[1]):
        return op.value[1] * ((target == key) - (op.key == key))
    if op.key != key or not is_number(op.value):
        return 0
    return {ADD: op.value, DEPOSIT: op.value, WITHDRAW: -op.value}.get(op.f, 0)


def _deciding_operations(
    anomaly: Anomaly, anomaly_operations: Sequence[Operation], operations: Sequence[Operation]
) -> list[Operation]:
    """Return the operations whose completion made the anomaly certain, or [] if the end of the history did."""
    deciding = [op for op in anomaly_operations if op.ended == anomaly.at]
    if deciding:
        return deciding
    answered = max((op.returned or 0 for op in anomaly_operations), default=0)
    refusals = (op for op in operations if op.ended == anomaly.at and op.f not in READ_OPERATIONS and had_no_effect(op))
    return [op for op in refusals if op.returned is not None and op.returned > answered][:1]


def operations_as_of(operations: Sequence[Operation], end: int | None) -> list[Operation]:
    """Return the operations as known after event `end`. Those that returned later become pending."""
    if end is None:
        return list(operations)
    return [op if op.returned is None or op.returned <= end else _as_pending(op) for op in operations]


def _as_pending(op: Operation) -> Operation:
    value = None if op.f in READ_OPERATIONS else op.value
    return replace(op, completion=None, returned=None, ended=None, value=value, no="", node=None)


def _writers_by_value(operations: Sequence[Operation]) -> dict[tuple[str, Any], list[Operation]]:
    """Group the updates by the key and the value or element that they write."""
    writers: dict[tuple[str, Any], list[Operation]] = {}
    for op in operations:
        if op.f not in READ_OPERATIONS:
            written = op.value[1] if op.f == CAS and isinstance(op.value, tuple) and len(op.value) == 2 else op.value
            writers.setdefault((op.key, written), []).append(op)
    return writers


def _appended_pieces(operations: Sequence[Operation]) -> dict[str, list[tuple[int, str]]]:
    """Return, by key, the (operation id, string) of each append whose string is unambiguous."""
    pieces: dict[str, list[tuple[int, str]]] = {}
    for op in operations:
        if op.f == APPEND and isinstance(op.value, str):
            pieces.setdefault(op.key, []).append((op.id, op.value))
    return {key: _unique_pieces(key_pieces) for key, key_pieces in pieces.items() if len(key_pieces) <= MAX_PIECES}


def _unique_pieces(pieces: list[tuple[int, str]]) -> list[tuple[int, str]]:
    all_text = "\n".join(text for _, text in pieces)
    return [(op_id, text) for op_id, text in pieces if len(text) >= MIN_PIECE_LENGTH and all_text.count(text) == 1]


def _without_pieces(op: Operation, removed: list[str]) -> Operation:
    text = op.value
    for piece in removed:
        if text.count(piece) == 1:
            text = text.replace(piece, "")
    return op if text == op.value else replace(op, value=text)


def _observed_values(op: Operation) -> tuple[Any, ...]:
    """Return the register value or set elements that an operation observed."""
    if op.f in READ_OPERATIONS and isinstance(op.value, tuple):
        return (op.value, *op.value)
    return (op.value,) if op.f in READ_OPERATIONS else _observed_register_value(op)


def _observed_register_value(op: Operation) -> tuple[Any, ...]:
    if op.f == READ:
        return (op.value,)
    return op.value[:1] if op.f == CAS and isinstance(op.value, tuple) and not had_no_effect(op) else ()
