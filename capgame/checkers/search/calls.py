"""Operations as the search sees them: an interval, an argument and a response.

| completion | becomes |
|---|---|
| `ok` | a required call: it took effect within its interval, with the recorded response |
| `fail` with a negative response | a required call: the object gave that response within its interval |
| `fail` | nothing |
| `info`, or pending | an optional call: it took effect after its invocation, or never. A read is dropped |

A read that returned None is dropped too, because EDN histories use nil for an unknown result. The exception is a
history whose keys start as None.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from typing import Any

from capgame.checkers.events import NEVER
from capgame.checkers.history.operation import Completion, Operation
from capgame.values.sequential import READ_OPERATIONS


class SearchCall:
    """An operation as known at some point of the history. It is optional if `returned` is NEVER."""

    __slots__ = ("argument", "called", "f", "id", "key", "no", "pure", "returned")

    def __init__(
        self, identity: int, called: int, returned: int, f: str, argument: Any, no: str = "", key: str = ""
    ) -> None:
        self.id = identity
        self.called = called
        self.returned = returned
        self.f = f
        self.argument = argument  # an update's argument, or a read's result
        self.no = no
        self.key = key
        self.pure = f in READ_OPERATIONS or no != ""  # it never changes the state: a read or a negative response

    def __repr__(self) -> str:
        end = "" if self.returned == NEVER else self.returned
        return f"{self.called}-{end} {self.f} {self.argument} {self.no}".strip()


def calls_known_at(operations: Iterable[Operation], initial: Any, now: int = NEVER) -> Iterator[SearchCall]:
    """Yield the operations as they were known at event `now`, omitting those that constrain nothing."""
    for op in operations:
        if op.called > now:
            continue
        returned = op.returned
        completion = op.completion if returned is not None and returned <= now else None
        if completion is Completion.OK:
            assert returned is not None
            if op.value is not None or initial is None or op.f not in READ_OPERATIONS:
                yield SearchCall(op.id, op.called, returned, op.f, op.value, op.no, op.key)
        elif completion is Completion.FAIL:
            assert returned is not None
            if op.no:
                yield SearchCall(op.id, op.called, returned, op.f, op.value, op.no, op.key)
        elif op.f not in READ_OPERATIONS:
            yield SearchCall(op.id, op.called, NEVER, op.f, op.value, "", op.key)
