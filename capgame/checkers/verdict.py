"""The result of a check.

A verdict is valid, invalid or unknown. Unknown never counts as valid.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping
from dataclasses import dataclass, field, replace
from enum import Enum
from typing import Any

from capgame.checkers.anomaly import Anomaly
from capgame.checkers.budget import CheckBudget
from capgame.checkers.history.recorded import RecordedHistory


class Verdict(Enum):
    VALID = "valid"
    INVALID = "invalid"
    UNKNOWN = "unknown"


@dataclass(frozen=True, slots=True)
class CheckResult:
    verdict: Verdict
    anomalies: tuple[Anomaly, ...] = ()
    why: str = ""  # why the verdict is unknown
    decided: tuple[str, ...] = ()  # keys, or parts of the model, that were checked
    undecided: tuple[str, ...] = ()  # keys, or parts of the model, that could not be checked
    lines: tuple[str, ...] = ()  # model-specific output, printed verbatim below the anomalies
    facts: Mapping[str, Any] = field(default_factory=dict)  # model-specific output for JSON
    notes: tuple[str, ...] = ()  # assumptions that the checker had to make
    explained: bool = False  # the anomalies explain themselves, so no witness is searched for


def result_from_anomalies(anomalies: list[Anomaly]) -> CheckResult:
    """Return an invalid result with these anomalies, or a valid one if there are none."""
    return CheckResult(Verdict.INVALID if anomalies else Verdict.VALID, tuple(anomalies))


def with_explained_anomalies(result: CheckResult, anomalies: list[Anomaly]) -> CheckResult:
    """Return a valid result, or an invalid one if a further check has found anomalies that explain themselves."""
    if not anomalies:
        return result
    return replace(result, verdict=Verdict.INVALID, anomalies=tuple(anomalies), explained=True)


CheckFunction = Callable[[RecordedHistory, CheckBudget], CheckResult]
