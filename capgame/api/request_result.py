"""What came of a single request that a test sent."""

from __future__ import annotations

from dataclasses import astuple, fields
from typing import Self

from capgame.history.operation import Completion, Operation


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

    def __eq__(self, other: object) -> bool:
        return astuple(self) == astuple(other) if isinstance(other, Operation) else NotImplemented

    __hash__ = None  # type: ignore[assignment]  # mutable, like its base class
