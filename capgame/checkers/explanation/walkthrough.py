"""A step-by-step account of a witness's operations up to the anomaly, without the blamed response.

The form depends on the model:

    linearizable (register, cas-register, append-kv)   an order that explains every response, with each state
    sequential                                         the same over all keys, respecting only session order
    causal, convergent, sessions                       causes before effects: session order and reads-from
    all others                                         a tally in invocation order (`tally.py`)

A sum is tallied over all its updates, not only the witness, because they all affect its bounds.

Orders are found by depth-first search over at most `MAX_WALKTHROUGH_STEPS` operations. If none is found within
`SEARCH_STEPS`, the longest prefix is returned and marked incomplete.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass
from enum import StrEnum
from typing import Any

from capgame.checkers.events import NEVER
from capgame.checkers.explanation.tally import tally_operations
from capgame.checkers.history.operation import Completion, Operation
from capgame.checkers.history.recorded import RecordedHistory
from capgame.checkers.messages.phrases import format_key_value, format_value
from capgame.checkers.numeric import bank
from capgame.checkers.objects import append_kv
from capgame.checkers.registers import search_spec
from capgame.checkers.registers.feeds import is_feed, to_distinct_register_operations
from capgame.checkers.search.calls import SearchCall, calls_known_at
from capgame.checkers.search.order_search import ILLEGAL
from capgame.values.sequential import CAS, READ, READ_OPERATIONS, WRITE

MAX_WALKTHROUGH_STEPS = 60
SEARCH_STEPS = 20_000

LINEARIZABLE_MODEL_IDS = ("register", "cas-register", "append-kv")
SUM_MODEL_IDS = ("counter", "bank")
CAUSAL_MODEL_IDS = ("causal", "transactional-causal", "causal-convergence", "sessions")
TEXT_OPERATIONS = {"get", "append", "put"}


class WalkthroughKind(StrEnum):
    """How the steps of a walkthrough are arranged."""

    ORDER = "order"
    CAUSES = "causes"
    COUNTED = "counted"


@dataclass(frozen=True, slots=True)
class ExplanationStep:
    """An operation, and a description of the state after it."""

    operation: Operation
    state: str


@dataclass(frozen=True, slots=True)
class Walkthrough:
    """The steps in order. `whole` is false if some operations could not be included."""

    how: WalkthroughKind
    lines: tuple[ExplanationStep, ...]
    whole: bool = True


def build_walkthrough(
    model: str, operations: Sequence[Operation], charged: Operation | None, recorded: RecordedHistory, end: int = NEVER
) -> Walkthrough:
    """Build the walkthrough of a witness under a model, from what was known just before event `end`."""
    if is_feed(recorded) and (model in (*LINEARIZABLE_MODEL_IDS, *CAUSAL_MODEL_IDS) or model == "sequential"):
        operations = to_distinct_register_operations(operations)
    others = [op for op in operations if charged is None or abs(op.id) != charged.id]
    # A blamed update was pending until then, so it may have taken effect.
    to_order = others if charged is None or charged.f in READ_OPERATIONS or end == NEVER else operations
    if model in LINEARIZABLE_MODEL_IDS:
        initial = append_kv.initial_text(recorded.initial) if model == "append-kv" else recorded.initial
        return _total_order_walkthrough(to_order, initial, _precedes_in_real_time, end)
    if model == "sequential":
        return _total_order_walkthrough(to_order, recorded.initial, _precedes_in_session, end)
    if model in CAUSAL_MODEL_IDS:
        return _causal_walkthrough(others)
    if model in SUM_MODEL_IDS and charged is not None:
        others = _contributing_updates(recorded.operations, charged)
    lines = [ExplanationStep(op, state) for op, state in tally_operations(model, others, charged, recorded)]
    return Walkthrough(
        WalkthroughKind.COUNTED, tuple(lines[-MAX_WALKTHROUGH_STEPS:]), len(lines) <= MAX_WALKTHROUGH_STEPS
    )


def _contributing_updates(operations: Sequence[Operation], blamed: Operation) -> list[Operation]:
    """Return the updates to the blamed operation's key that were invoked before its response."""
    until = blamed.called if blamed.returned is None else blamed.returned
    updates = (op for op in operations if op.f not in READ_OPERATIONS and op.called < until and op.id != blamed.id)
    return [op for op in updates if blamed.key in (op.key, bank.transfer_target(op))]


# (first, second, session by operation id) -> whether `first` must precede `second`
PrecedenceTest = Callable[[SearchCall, SearchCall, dict[int, int]], bool]


def _precedes_in_real_time(first: SearchCall, second: SearchCall, _sessions: dict[int, int]) -> bool:
    return first.returned < second.called


def _precedes_in_session(first: SearchCall, second: SearchCall, sessions: dict[int, int]) -> bool:
    return first.returned != NEVER and sessions[first.id] == sessions[second.id] and first.called < second.called


def _total_order_walkthrough(
    operations: Sequence[Operation], initial: Any, before: PrecedenceTest, end: int
) -> Walkthrough:
    calls = sorted(calls_known_at(operations, initial, end - 1), key=lambda call: call.called)[:MAX_WALKTHROUGH_STEPS]
    order = _LongestPrefixSearch(initial, before, {op.id: op.process for op in operations})
    complete = order.search([], calls, {})
    by_id = {op.id: op for op in operations}
    steps = tuple(
        ExplanationStep(by_id[call.id], _describe_state(by_id[call.id], state)) for call, state in order.longest
    )
    return Walkthrough(WalkthroughKind.ORDER, steps, complete)


class _LongestPrefixSearch:
    """A depth-first search for a legal order that remembers the longest prefix."""

    def __init__(self, initial: Any, before: PrecedenceTest, sessions: dict[int, int]) -> None:
        self.longest: list[tuple[SearchCall, Any]] = []
        self._initial, self._before, self._sessions = initial, before, sessions
        self._steps = SEARCH_STEPS
        self._seen: set[tuple[frozenset[int], frozenset[tuple[str, Any]]]] = set()

    def search(self, prefix: list[tuple[SearchCall, Any]], remaining: list[SearchCall], states: dict[str, Any]) -> bool:
        """Extend the prefix. Return whether every call that returned could be ordered."""
        if len(prefix) > len(self.longest):
            self.longest = list(prefix)
        if all(call.returned == NEVER for call in remaining):
            self.longest = list(prefix)
            return True
        configuration = frozenset(call.id for call in remaining), frozenset(states.items())
        if configuration in self._seen:
            return False
        self._seen.add(configuration)
        return any(self._try_call(call, prefix, remaining, states) for call in self._candidates(remaining))

    def _try_call(
        self,
        call: SearchCall,
        prefix: list[tuple[SearchCall, Any]],
        remaining: list[SearchCall],
        states: dict[str, Any],
    ) -> bool:
        self._steps -= 1
        state = _apply_call(call, states.get(call.key, self._initial)) if self._steps >= 0 else ILLEGAL
        if state is ILLEGAL:
            return False
        rest = [other for other in remaining if other is not call]
        return self.search([*prefix, (call, state)], rest, {**states, call.key: state})

    def _candidates(self, remaining: list[SearchCall]) -> Iterator[SearchCall]:
        """Return the calls that may go next, by return index, so that optional ones come last."""
        candidates = [
            call for call in remaining if not any(self._before(other, call, self._sessions) for other in remaining)
        ]
        return iter(sorted(candidates, key=lambda call: call.returned))


def _apply_call(call: SearchCall, state: Any) -> Any:
    if call.f not in TEXT_OPERATIONS:
        return search_spec.register_step(call, state)
    if call.f == "get":
        return state if call.argument == state else ILLEGAL
    return state + call.argument if call.f == "append" else call.argument


def _describe_state(op: Operation, state: Any) -> str:
    return f'{op.key}="{format_value(state)}"' if op.f in TEXT_OPERATIONS else format_key_value(op, state)


def _causal_walkthrough(operations: Sequence[Operation]) -> Walkthrough:
    """Order as many operations as possible after their session's earlier operations and the writes they read."""
    lines: list[ExplanationStep] = []
    remaining = [op for op in sorted(operations, key=lambda op: op.called) if _is_informative(op)]
    writes = {(op.key, op.value): op for op in remaining if op.f == WRITE}
    done: set[int] = set()
    while True:
        following = next(
            (op for op in remaining if op.id not in done and _causes_are_listed(op, remaining, writes, done)), None
        )
        if following is None:
            return Walkthrough(WalkthroughKind.CAUSES, tuple(lines), len(done) == len(remaining))
        done.add(following.id)
        lines.append(ExplanationStep(following, format_key_value(following, following.value)))


def _is_informative(op: Operation) -> bool:
    if op.f in (READ, CAS):
        return op.completion is Completion.OK
    return op.completion is not Completion.FAIL


def _causes_are_listed(
    op: Operation, operations: Sequence[Operation], writes: dict[tuple[str, Any], Operation], done: set[int]
) -> bool:
    earlier = (other for other in operations if other.process == op.process and other.called < op.called)
    if any(other.id not in done and other.completion is Completion.OK for other in earlier):
        return False
    source = writes.get((op.key, op.value)) if op.f == READ else None
    return source is None or source.id in done
