"""The online checker for linearizable registers with compare-and-set.

Definition: each operation takes effect at one instant between its invocation and its return. A cas (old, new) sets the
register to new if it holds old, and otherwise responds "differs" (M. Herlihy and J. Wing, Linearizability, ACM TOPLAS
12(3), 1990). A failed cas asserts that the value differed only if it has `no="differs"`.

A key is checked by zones (`zones.py`), in O(n log n), until it sees a cas or a repeated value. From then on the problem
is NP-complete (P. Gibbons and E. Korach, SIAM J. Computing 26(4), 1997), and `IncrementalKeySearch` takes over.

That search keeps the end of one valid order: the resulting value, and the pending operations that it used. Most
responses simply extend this order, in O(1). For any other, the key is searched again from its last checkpoint.

A checkpoint is an event before which no pending operation was invoked. All configurations possible there are
enumerated, and if there are few, the earlier operations are forgotten. Of two configurations that differ only in an
`info` operation, the one that has not used it allows more, so the other is dropped.

1. An impossible response is blamed and excluded, as in `search/blame.py`. If an update fails after its effect was
   observed, the first observer is blamed.
2. If one search needs more than `SEARCH_STEPS` steps, the key is no longer checked.
3. If the protocol's order is known, and a response is impossible only because of earlier answers that are stale by
   that order, those are blamed instead of it. No checkpoint is taken while such an answer rules out the newest value.
"""

from __future__ import annotations

from collections import deque
from collections.abc import Iterable, Sequence
from functools import partial
from typing import Any

from capgame.checkers.anomaly import Anomaly, AnomalyKind, gather_anomalies, make_anomaly
from capgame.checkers.events import iter_events
from capgame.checkers.history.operation import Completion, Operation
from capgame.checkers.messages import register_anomalies
from capgame.checkers.messages.phrases import NodeContext, no_context
from capgame.checkers.registers import diagnosis, linearizable
from capgame.checkers.registers.search_spec import register_hints, register_step, required_value, resulting_value
from capgame.checkers.registers.staleness import is_stale, outdates, rank_of_answer
from capgame.checkers.registers.zones import has_conflicting_zones
from capgame.checkers.search.blame import with_unknown_outcome
from capgame.checkers.search.calls import calls_known_at
from capgame.checkers.search.order_search import OrderSearch, PruningHints, SearchRoot
from capgame.checkers.verdict import Verdict
from capgame.errors import Undecided
from capgame.i18n import tr
from capgame.values.sequential import CAS, INITIAL_VALUE, READ, WRITE
from capgame.values.write_order import WriteOrder


class CasRegisterChecker:
    """Checks each key by zones, and switches it to a search at its first cas or repeated value."""

    def __init__(
        self, context: NodeContext = no_context, initial: Any = INITIAL_VALUE, order: WriteOrder | None = None
    ) -> None:
        self.unjudged: dict[str, str] = {}  # key -> why it is no longer checked
        self._context = context
        self._initial = initial
        self._order = order
        self._zones = linearizable.RegisterChecker(context, initial, order)
        # all operations on the keys still checked by zones, including blamed ones
        self._zone_operations: dict[str, list[Operation]] = {}
        self._blamed: set[int] = set()
        self._searches: dict[str, IncrementalKeySearch] = {}

    def invoke(self, op: Operation) -> None:
        search = self._searches.get(op.key)
        if search is None and op.f != CAS:
            operations = self._zone_operations.setdefault(op.key, [])
            try:
                self._zones.invoke(op)
            except Undecided:  # a value was written twice
                search = self._switch_to_search(op)
            else:
                operations.append(op)
                return
        (search or self._switch_to_search(op)).invoke(op)

    def complete(self, op: Operation) -> Anomaly | None:
        search = self._searches.get(op.key)
        if search is None:
            anomaly = self._zones.complete(op)
            if anomaly is not None:
                self._blamed.update(part.operations[0] for part in anomaly.split())
            return anomaly
        anomaly = search.complete(op)
        if search.spent and op.key not in self.unjudged:
            self.unjudged[op.key] = tr("checkers.too-many-orders", key=op.key)
        return anomaly

    def _switch_to_search(self, op: Operation) -> IncrementalKeySearch:
        """Switch a key to the search, replaying its earlier operations."""
        search = self._searches[op.key] = IncrementalKeySearch(self._initial, self._context, self._order)
        operations = [other for other in self._zone_operations.pop(op.key, []) if other.id not in self._blamed]
        for called, other in iter_events(operations, op.called):
            if called:
                search.invoke(other)
            else:
                search.complete(other)
        return search


# no calls count as equivalent by value, because a later read may ask for any value
CHECKPOINT_HINTS = PruningHints(needs=required_value, makes=resulting_value)
SEARCH_STEPS = 20_000  # some tens of milliseconds
CHECKPOINT_STEPS = 2_000
MIN_CHECKPOINT_OPERATIONS = 48  # a shorter history is not worth a checkpoint
MAX_ROOTS = 16
RECENT_OPERATIONS = 200  # kept after a checkpoint, as evidence for messages


class IncrementalKeySearch:
    """The online search for one key. It receives the key's invocations and completions in order."""

    def __init__(self, initial: Any, context: NodeContext, order: WriteOrder | None = None) -> None:
        self.spent = False
        self._order = order
        self._initial = initial
        self._context = context
        self._roots: list[SearchRoot] = [(initial, frozenset())]
        self._history: dict[int, Operation] = {}  # by id: the relevant operations since the checkpoint
        self._open: dict[int, int] = {}  # id -> call index of the pending operations
        self._value = initial  # the register's value at the end of the current order
        self._used: frozenset[int] = frozenset()  # ids of the unacknowledged updates that the current order uses
        self._next_checkpoint_size = MIN_CHECKPOINT_OPERATIONS
        self._recent: deque[Operation] = deque(maxlen=RECENT_OPERATIONS)
        self._updates: dict[Any, list[Operation]] = {}  # by written value
        self._excluded: dict[int, Operation | None] = {}  # id -> what a blamed operation now counts as; None if dropped

    def invoke(self, op: Operation) -> None:
        if not self.spent:
            self._history[op.id] = op
            self._open[op.id] = op.called
            self._recent.append(op)
            if op.f != READ:
                self._updates.setdefault(op.value if op.f == WRITE else op.value[1], []).append(op)

    def complete(self, op: Operation) -> Anomaly | None:
        if self.spent:
            return None
        del self._open[op.id]
        if not self._constrains_order(op):
            if op.f == READ or op.completion is Completion.FAIL:
                del self._history[op.id]
            return None
        verdict = Verdict.VALID if self._extends_order(op) else self._search_again(op)
        if verdict is Verdict.VALID:
            self._checkpoint(op)
        self.spent = verdict is None
        if verdict is not Verdict.INVALID:
            return None
        return self._blame_earlier_answers(op) or self._blame(op)

    def _constrains_order(self, op: Operation) -> bool:
        """Return whether the completion constrains the order. A failure does only if the order used that update."""
        if op.completion is Completion.FAIL and not op.no:
            return op.id in self._used
        return op.completion is not Completion.INFO and (op.f != READ or op.value is not None or self._initial is None)

    def _extends_order(self, op: Operation) -> bool:
        """Return whether the current order explains the response, appending the operation to it if necessary."""
        if op.completion is Completion.FAIL and not op.no:
            return False
        if op.f == READ:
            return bool(op.value == self._value)
        if op.no:
            return op.id not in self._used and bool(op.value[0] != self._value)
        if op.id in self._used:
            return True
        if op.f != WRITE and op.value[0] != self._value:
            return False
        self._value = op.value if op.f == WRITE else op.value[1]
        return True

    def _search_again(self, op: Operation) -> Verdict | None:
        """Search for another order. Return None if the search runs out of steps."""
        assert op.returned is not None
        calls = list(calls_known_at(self._history.values(), self._initial, op.returned))
        if has_conflicting_zones(calls, self._is_written_once):  # the search may run out of steps to prove this
            return Verdict.INVALID
        search = OrderSearch(calls, register_step, self._roots, register_hints(calls))
        verdict = search.run(SEARCH_STEPS)  # the new order may use a different set of unacknowledged updates
        if verdict is Verdict.VALID:
            self._value, self._used = search.found()
        return verdict

    def _is_written_once(self, value: Any) -> bool:
        return len(self._updates.get(value, ())) + int(value == self._initial) == 1

    def _blame_earlier_answers(self, op: Operation) -> Anomaly | None:
        """Accept `op`, and blame the stale answers that contradict it. Return None if others contradict it too."""
        suspects = self._suspects(op)
        if not suspects:
            return None
        history = dict(self._history)
        for suspect in suspects:
            del self._history[suspect.id]
        if self._search_again(op) is not Verdict.VALID:
            self._history = history
            return None
        blamed = []
        for suspect in suspects:
            self._history[suspect.id] = suspect
            if self._search_again(op) is not Verdict.VALID:
                del self._history[suspect.id]
                self._excluded[suspect.id] = None
                blamed.append(suspect)
        blamed.sort(key=lambda stale: stale.id)
        return gather_anomalies(*(self._stale_anomaly(stale, op) for stale in blamed))

    def _suspects(self, op: Operation) -> list[Operation]:
        """Return the accepted answers that are stale, and staler than `op`, with the newest values first."""
        if self._order is None:
            return []
        rank = partial(rank_of_answer, self._order)
        others = [other for other in self._history.values() if other is not op]
        suspects = [other for other in others if self._is_stale(other) or self._outdates(op, other)]
        if self._is_stale(op):
            suspects = [suspect for suspect in suspects if rank(suspect) < rank(op)]
        return sorted(suspects, key=rank, reverse=True)

    def _is_stale(self, op: Operation) -> bool:
        """Return whether the operation has completed, and the protocol's order shows that its answer was stale."""
        return self._order is not None and op.id not in self._open and is_stale(self._order, op)

    def _outdates(self, op: Operation, other: Operation) -> bool:
        """Return whether both are completed reads, and `other` missed the newer write that `op` returned."""
        if self._order is None or op.f != READ or other.f != READ or other.id in self._open:
            return False
        return outdates(self._order, op.value, other)

    def _stale_anomaly(self, stale: Operation, op: Operation) -> Anomaly:
        """Build the anomaly for a stale answer that the later response of `op` contradicts."""
        assert self._order is not None
        missed = self._order.newest(stale.key, stale.at)  # a wipe may have taken this one before anybody saw it
        if self._outdates(op, stale):
            missed = self._order.newest_of_value(stale.key, op.value, stale.at) or missed
        writes = self._updates.get(missed.value, ())
        kind = AnomalyKind.STALE_READ if stale.no else AnomalyKind.NEW_OLD_INVERSION
        message = register_anomalies.missed_write_message(stale, missed.value, missed.at, self._context)
        return make_anomaly(kind, message, stale, *writes, op, at=op.ended)

    def _blame(self, op: Operation) -> Anomaly:
        anomaly = diagnosis.diagnose_operation(op, self._evidence(op), self._initial, self._context)
        if op.f == READ:
            del self._history[op.id]
            self._excluded[op.id] = None
        else:
            self._history[op.id] = self._excluded[op.id] = with_unknown_outcome(op)
        return anomaly

    def _evidence(self, op: Operation) -> list[Operation]:
        """Return the possible evidence for an anomaly: the retained operations and the observed value's writers."""
        observed = op.value if op.f in (READ, WRITE) else op.value[0]
        evidence = {other.id: other for other in (*self._updates.get(observed, ()), *self._recent)}
        evidence.update(self._history)
        kept = (self._excluded.get(identity, other) for identity, other in evidence.items())
        return [other for other in kept if other is not None]

    def _checkpoint(self, op: Operation) -> None:
        """Forget the operations before the earliest pending invocation, if few configurations are possible there."""
        if len(self._history) < self._next_checkpoint_size:
            return
        assert op.returned is not None
        cut = min(self._open.values(), default=op.returned + 1)
        before = [other for other in self._history.values() if other.called < cut]
        roots = self._roots_at(cut, before, op.returned)
        if 0 < len(roots) <= MAX_ROOTS and not self._rests_on_stale_answers(roots, cut, before, op):
            self._forget(before, cut, roots)
        self._next_checkpoint_size = max(MIN_CHECKPOINT_OPERATIONS, 2 * len(self._history))

    def _roots_at(self, cut: int, before: Sequence[Operation], now: int) -> list[SearchRoot]:
        """Return the configurations that these operations allow at event `cut`; none if that takes too many steps."""
        calls = calls_known_at(before, self._initial, now)
        search = OrderSearch(calls, register_step, self._roots, CHECKPOINT_HINTS, cut)
        if search.run(CHECKPOINT_STEPS) is not Verdict.VALID:
            return []
        return _undominated_roots(search.ends, {op.id for op in before if op.completion is Completion.INFO})

    def _rests_on_stale_answers(
        self, roots: Sequence[SearchRoot], cut: int, before: Sequence[Operation], op: Operation
    ) -> bool:
        """Return whether stale answers keep the newest value out of the roots, and so must not be forgotten yet."""
        if self._order is None:
            return False
        assert op.returned is not None
        assert op.ended is not None
        cut_at = min((self._history[op_id].at for op_id in self._open), default=op.ended)
        current = self._order.newest(op.key, cut_at).value
        if any(value == current for value, _ in roots):
            return False
        trusted = [other for other in before if not self._is_stale(other)]
        if len(trusted) == len(before):
            return False
        trusted_roots = self._roots_at(cut, trusted, op.returned)
        return not trusted_roots or any(value == current for value, _ in trusted_roots)

    def _forget(self, before: Iterable[Operation], cut: int, roots: list[SearchRoot]) -> None:
        """Drop the operations that completed before the checkpoint, or that every root has used."""
        self._roots = roots
        used_by_all = frozenset.intersection(*(done for _, done in roots))
        for op in before:
            completed = op.completion is not Completion.INFO and (op.returned is None or op.returned < cut)
            if completed or op.id in used_by_all:
                del self._history[op.id]
        self._roots = [(value, frozenset(done & self._history.keys())) for value, done in roots]


def _undominated_roots(ends: Iterable[SearchRoot], optional: set[int]) -> list[SearchRoot]:
    """Drop each root that equals another one except for using more of the `optional` operations."""
    kept: list[SearchRoot] = []
    for value, done in sorted(ends, key=lambda end: len(end[1])):
        if not any(value == other and fewer <= done and done - fewer <= optional for other, fewer in kept):
            kept.append((value, done))
    return kept
