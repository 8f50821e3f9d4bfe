"""A reference checker for registers that tries every order: slow, obvious, and independent of zones.

The algorithm is that of J. Wing and C. Gong (Testing and Verifying Concurrent Objects, J. Parallel and Distributed
Computing 17, 1993): an operation can go next unless another remaining one returned before it was invoked. Each pair of
(operations done, state) is tried once (G. Lowe, Testing for linearizability, 2017). It is exponential in the concurrent
operations, so it suits a few dozen operations per key.

`blame` blames greedily, like the online checker, and must agree with it.
"""

from __future__ import annotations

import sys
from collections.abc import Iterable, Sequence
from dataclasses import dataclass

from capgame.checkers.history.operation import Completion, Operation
from capgame.checkers.verdict import Verdict
from capgame.errors import Undecided
from capgame.values.sequential import INITIAL_VALUE, READ, WRITE, Register

NEVER = sys.maxsize
REGISTER = Register()
STEPS_MAX = 200_000  # pairs of (done, state), some tens of megabytes


@dataclass(frozen=True, slots=True)
class Call:
    """An operation as known at some moment. Without a return it may or may not have happened."""

    called: int
    returned: int
    f: str
    value: int


def search(calls: Sequence[Call], steps_max: int = STEPS_MAX) -> Verdict:
    """Whether some order explains these operations on one register."""
    required = sum(1 << index for index, call in enumerate(calls) if call.returned != NEVER)
    reached = {(0, INITIAL_VALUE)}
    waiting = list(reached)
    while waiting:
        done, state = waiting.pop()
        if done & required == required:
            return Verdict.VALID
        if len(reached) > steps_max:
            return Verdict.UNKNOWN
        for step in _steps(calls, done, state):
            if step not in reached:
                reached.add(step)
                waiting.append(step)
    return Verdict.INVALID


def _steps(calls: Sequence[Call], done: int, state: int) -> list[tuple[int, int]]:
    """Return the configurations reachable by applying one more operation."""
    left = [(index, call) for index, call in enumerate(calls) if not done >> index & 1]
    horizon = min(call.returned for _, call in left)
    steps = []
    for index, call in left:
        if call.called < horizon:
            (after,), answer = REGISTER.step(call.f, call.value, state)
            if answer.value == call.value:
                steps.append((done | 1 << index, after))
    return steps


def check(operations: Iterable[Operation], steps_max: int = STEPS_MAX) -> Verdict:
    """Check each key. The verdict is invalid if any key is, and otherwise unknown if any key is."""
    keys: dict[str, list[Operation]] = {}
    for op in operations:
        keys.setdefault(op.key, []).append(op)
    verdicts = [search(_known(ops, NEVER), steps_max) for ops in keys.values()]
    return next((worst for worst in (Verdict.INVALID, Verdict.UNKNOWN) if worst in verdicts), Verdict.VALID)


def blame(operations: Sequence[Operation], steps_max: int = STEPS_MAX) -> list[int]:
    """Return the ids of the operations that greedy blame selects, in order. Raises Undecided if a search runs out of
    steps.
    """
    kept = {op.id: op for op in operations}
    charged = []
    for op in sorted((op for op in operations if op.returned is not None), key=lambda op: op.returned or 0):
        assert op.returned is not None
        verdict = search(_known([other for other in kept.values() if other.key == op.key], op.returned), steps_max)
        if verdict is Verdict.UNKNOWN:
            raise Undecided(f"search: operation {op.id} was not judged within {steps_max} steps — try fewer operations")
        if verdict is Verdict.INVALID:
            guilty = _guilty(op, kept.values())
            charged.append(guilty[0])
            for identity in guilty:
                del kept[identity]
    return charged


def _guilty(op: Operation, kept: Iterable[Operation]) -> list[int]:
    """Return the ids that this completion makes impossible: its own, or those of a failed write's readers, in order."""
    if op.completion is not Completion.FAIL:
        return [op.id]
    assert op.returned is not None
    reader_signature = (READ, op.key, op.value, Completion.OK)
    readers = [other for other in kept if (other.f, other.key, other.value, other.completion) == reader_signature]
    returned = sorted(
        (other.returned, other.id) for other in readers if other.returned is not None and other.returned < op.returned
    )
    return [identity for _, identity in returned]


def _known(operations: Iterable[Operation], now: int) -> list[Call]:
    """Return the calls as known at event `now`. Pending writes are optional; failures and pending reads are dropped."""
    calls = []
    for op in operations:
        over = op.returned is not None and op.returned <= now
        completion = op.completion if over else None
        if op.called > now or op.value is None or completion is Completion.FAIL:
            continue
        if completion is Completion.OK:
            assert op.returned is not None
            calls.append(Call(op.called, op.returned, op.f, op.value))
        elif op.f == WRITE:
            calls.append(Call(op.called, NEVER, op.f, op.value))
    return calls
