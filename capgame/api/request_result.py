"""What came of a single request that a test sent."""

from __future__ import annotations

import reprlib
from dataclasses import astuple, fields
from typing import Self

from capgame.checkers.history.operation import Completion, Operation
from capgame.values.sequential import READ_OPERATIONS
from capgame.values.units import SECOND_US


class RequestResult(Operation):
    """The request's operation. It is always true, so test `ok`."""

    __slots__ = ()

    @classmethod
    def of(cls, operation: Operation) -> Self:
        return cls(**{declared.name: getattr(operation, declared.name) for declared in fields(Operation)})

    @property
    def ok(self) -> bool:
        """Whether a node acknowledged it."""
        return self.completion is Completion.OK

    def __repr__(self) -> str:
        """Return the request and its outcome on one line, which pytest prints in a failed assertion."""
        request = f"{self.f} {self.key}"
        if self.f not in READ_OPERATIONS and self.value is not None:
            request += f"={self.value}"
        return f"<{request} at {self.asked}, {self.at / SECOND_US:.3f}s: {self._outcome()}>"

    def _outcome(self) -> str:
        if self.completion is None:
            return "no answer by the end of the shift"
        if not self.ok:
            return f"{self.completion}, {self.why or 'no answer'}"
        if self.no:
            return f"ok, {self.no}"
        return f"ok, {reprlib.repr(self.value)}" if self.f in READ_OPERATIONS else "ok"

    def __eq__(self, other: object) -> bool:
        return astuple(self) == astuple(other) if isinstance(other, Operation) else NotImplemented

    __hash__ = None  # type: ignore[assignment]  # mutable, like its base class
