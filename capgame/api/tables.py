"""A result's `counts` and `contracts`: dicts that warn when they are asked for a name that no run can have."""

from __future__ import annotations

import warnings
from collections.abc import Collection, Mapping
from typing import Any, ClassVar, TypeVar

from capgame.api import assertions
from capgame.checkers.anomaly import IsolationAnomalyKind
from capgame.errors import Problem
from capgame.i18n import tr
from capgame.levels.schema.suggestions import suggest_word
from capgame.levels.schema.vocabulary import ANOMALY_NAMES, CONTRACT_NAMES

V = TypeVar("V")


class UnknownNameWarning(UserWarning):
    """A result was asked for a kind of anomaly or a contract that does not exist, so it can never be there."""


class NamedTable(dict[str, V]):
    known: ClassVar[Collection[str]]
    description: ClassVar[str]  # the id of the message that says what a key is

    def __contains__(self, name: object) -> bool:
        self._warn_if_unknown(name)
        return super().__contains__(name)

    def get(self, name: str, default: Any = None, /) -> Any:
        self._warn_if_unknown(name)
        return super().get(name, default)

    def __missing__(self, name: str) -> V:
        error = KeyError(name)
        if problem := self.problem_with(name):
            error.add_note(str(problem))
        raise error

    @classmethod
    def problem_with(cls, name: object) -> Problem | None:
        if not isinstance(name, str) or name in cls.known:
            return None
        return Problem("name", name, tr(cls.description), suggest_word(name, cls.known))

    def _warn_if_unknown(self, name: object) -> None:
        if not super().__contains__(name) and (problem := self.problem_with(name)):
            message = problem.beside("name")
            assertions.check_assertion(assertions.always, message, depth=3)
            warnings.warn(message, UnknownNameWarning, stacklevel=3)


class ByAnomalyKind(NamedTable[V]):
    known = ANOMALY_NAMES
    description = "authoring.an-anomaly"

    @classmethod
    def problem_with(cls, name: object) -> Problem | None:
        """Accept the kinds that only checks of histories report, because a program may loop over all kinds."""
        return None if name in tuple(IsolationAnomalyKind) else super().problem_with(name)


class Contracts(NamedTable[str]):
    known = CONTRACT_NAMES
    description = "authoring.a-contract"

    @classmethod
    def of(cls, statuses: Mapping[str, str]) -> Contracts:
        if not assertions.is_watching():
            return cls(statuses)
        return cls({name: _ContractStatus(status) for name, status in statuses.items()})


class _ContractStatus(str):
    """The text "kept" or "broken", which notices `assert status`."""

    __slots__ = ()

    def __bool__(self) -> bool:
        assertions.check_assertion(assertions.tests_truth, tr("authoring.assert-contract"))
        return True
