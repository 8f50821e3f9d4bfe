"""A referee judges while the run goes on; a checker feeds it a history that is over. So both say the same.

Rules, for every referee:
1. It is told of each invocation and of each completion, in the order of events, and of nothing else.
2. At an invocation it does not look at how the operation will end: offline that is already written on it.
3. A completion charges one operation at most. What is charged is set aside, and the story goes on without it.
4. What completed `ok` binds, what is open or `info` may have happened or not, what failed did not. A truthful no (`no`)
   did not happen either, and says what the state was not.
"""

from __future__ import annotations

import sys
from collections.abc import Iterable, Iterator
from typing import Protocol

from capgame.checkers.verdict import Anomaly, Budget, Result, Spent, Verdict
from capgame.errors import Undecided
from capgame.history.operation import Completion, Operation, Recorded


class Referee(Protocol):
    """Fed each invocation and each completion in order."""

    def invoke(self, op: Operation) -> None:
        """An operation may take effect from now on."""

    def complete(self, op: Operation) -> Anomaly | None:
        """The charge for this completion, if it leaves no possible story."""
        ...


class KeyReferee(Referee, Protocol):
    """One that may have to leave keys out."""

    unjudged: dict[str, str]  # key: why it cannot be judged


def charges(referee: Referee, operations: Iterable[Operation], budget: Budget) -> Iterator[Anomaly]:
    """What the referee charges, fed a history that is over. Raises Spent."""
    for called, op in events(operations):
        budget.step()
        if called:
            referee.invoke(op)
        elif anomaly := referee.complete(op):
            yield anomaly


def judge(referee: KeyReferee, recorded: Recorded, budget: Budget) -> Result:
    """The whole history, as the referee would have judged it live; unknown where it could not or the budget is gone."""
    anomalies: list[Anomaly] = []
    why = ""
    try:
        anomalies.extend(charges(referee, recorded.operations, budget))
    except Undecided as undecided:
        why = str(undecided)
    except Spent as spent:
        why = str(spent)
    return _result(anomalies, why, referee.unjudged, recorded)


def _result(anomalies: list[Anomaly], stopped: str, unjudged: dict[str, str], recorded: Recorded) -> Result:
    """One impossible answer is enough for invalid, wherever it stopped; one key that was not judged is too many for
    valid."""
    keys = dict.fromkeys(op.key for op in recorded.operations)
    decided = () if stopped else tuple(key for key in keys if key not in unjudged)
    undecided = tuple(keys) if stopped else tuple(unjudged)
    verdict = Verdict.INVALID if anomalies else Verdict.UNKNOWN if stopped or unjudged else Verdict.VALID
    return Result(verdict, tuple(anomalies), stopped or "; ".join(unjudged.values()), decided, undecided)


def events(operations: Iterable[Operation], until: int = sys.maxsize) -> Iterator[tuple[bool, Operation]]:
    """Each invocation (True) and each completion (False) with its operation, as far as they come before `until`.

    What never returned has only its invocation.
    """
    listed = list(operations)
    span = 2 * len(listed)  # a number for each event, which sorts by its place: much faster than tuples
    numbers = [op.called * span + 2 * index + 1 for index, op in enumerate(listed)]
    numbers += [op.returned * span + 2 * index for index, op in enumerate(listed) if op.returned is not None]
    numbers.sort()
    last = until * span
    for number in numbers:
        if number >= last:
            return
        index, called = divmod(number % span, 2)
        yield called == 1, listed[index]


def by_key(operations: Iterable[Operation]) -> dict[str, list[Operation]]:
    """Keys in the order of their first operation."""
    keys: dict[str, list[Operation]] = {}
    for op in operations:
        ops = keys.get(op.key)
        if ops is None:
            ops = keys[op.key] = []
        ops.append(op)
    return keys


def unlimited() -> Budget:
    """What a referee in a run may spend: its run is over some day, and a verdict may not depend on how long it was."""
    return Budget(sys.maxsize, sys.maxsize)


def happened(op: Operation) -> bool:
    """Whether a completed update certainly took effect."""
    return op.completion is Completion.OK and not op.no


def refuted(op: Operation) -> bool:
    """Whether a completed update certainly did not take effect; of one that was sent anew, a no is about the last."""
    return op.completion is Completion.FAIL or (bool(op.no) and not op.anew)
