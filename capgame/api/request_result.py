"""What came of a single request that a test sent."""

from __future__ import annotations

from dataclasses import astuple, fields
from typing import TYPE_CHECKING, Any, Self

from capgame.api import assertions
from capgame.history.operation import Completion, Operation
from capgame.i18n import tr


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

    def __bool__(self) -> bool:
        assertions.check_assertion(assertions.tests_truth, tr("authoring.assert-request"))
        return True

    if not TYPE_CHECKING:  # a type checker would accept any attribute

        def __getattribute__(self, name: str) -> Any:
            if name == "completion":
                assertions.check_assertion(assertions.tests_attribute(name), tr("authoring.assert-request"))
            return object.__getattribute__(self, name)
