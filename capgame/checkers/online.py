"""The protocol of online checkers, and how to run one over a recorded history.

Running the same checker during and after a run guarantees that both agree. Every online checker follows these rules:

1. It receives each invocation and each completion in event order, and nothing else.
2. At an invocation it must not look at the outcome, which an operation from a recorded history already carries.
3. A completion blames at most one operation, except that a fresh read may expose several stale ones
   (`Anomaly.others`). Checking then continues without the blamed operations.
4. An `ok` operation took effect, a failed one did not, and a pending or `info` one may have. An operation with a
   negative response (`no`) had no effect, but rules out some states.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from dataclasses import replace
from typing import Protocol

from capgame.checkers.anomaly import Anomaly, AnomalyKind, gather_anomalies
from capgame.checkers.budget import BudgetExhausted, CheckBudget
from capgame.checkers.events import iter_events
from capgame.checkers.history.operation import Operation
from capgame.checkers.history.recorded import RecordedHistory
from capgame.checkers.verdict import CheckResult, Verdict
from capgame.errors import Undecided


class OnlineChecker(Protocol):
    """A checker that receives each invocation and completion in event order."""

    def invoke(self, op: Operation) -> None:
        """Record an invocation. The operation may take effect from now on."""

    def complete(self, op: Operation) -> Anomaly | None:
        """Record a completion, and return an anomaly if it makes the history impossible."""
        ...


class PartialOnlineChecker(OnlineChecker, Protocol):
    """An online checker that may have to skip some keys."""

    unjudged: dict[str, str]  # key -> why it cannot be checked


class CombinedChecker:
    """Runs two checkers. An anomaly of `kind` from `extra` takes precedence; its other kinds are ignored."""

    def __init__(self, main: OnlineChecker, extra: OnlineChecker, kind: AnomalyKind) -> None:
        self._main, self._extra, self._kind = main, extra, kind

    def invoke(self, op: Operation) -> None:
        self._main.invoke(op)
        self._extra.invoke(op)

    def complete(self, op: Operation) -> Anomaly | None:
        """Pass a completion to both checkers, and combine the extra one's anomalies of one kind with the main one's."""
        anomaly, extra = self._main.complete(op), self._extra.complete(op)
        if extra is None:
            return anomaly
        wanted = [replace(harm, also=()) for harm in extra.harms if harm.kind is self._kind]
        return gather_anomalies(*wanted, anomaly)


class FallbackChecker:
    """Runs the checkers of a model and of a weaker one, and reports what either finds. `main` takes precedence."""

    def __init__(self, main: OnlineChecker, weaker: OnlineChecker) -> None:
        self._main = main
        self._weaker = weaker

    def invoke(self, op: Operation) -> None:
        self._main.invoke(op)
        self._weaker.invoke(op)

    def complete(self, op: Operation) -> Anomaly | None:
        return gather_anomalies(self._main.complete(op), self._weaker.complete(op))


def replay_anomalies(checker: OnlineChecker, operations: Iterable[Operation], budget: CheckBudget) -> Iterator[Anomaly]:
    """Run the checker over recorded operations and yield its anomalies. Raises BudgetExhausted."""
    for called, op in iter_events(operations):
        budget.step()
        if called:
            checker.invoke(op)
        elif anomaly := checker.complete(op):
            for part in anomaly.split():
                # keep only the plain string, to save memory: there may be a million anomalies
                yield replace(part, sentence=str(part.sentence), also=())


def run_online_checker(checker: PartialOnlineChecker, recorded: RecordedHistory, budget: CheckBudget) -> CheckResult:
    """Check a recorded history. A skipped key or an exhausted budget turns a valid verdict into unknown."""
    anomalies: list[Anomaly] = []
    stop_reason = ""
    try:
        anomalies.extend(replay_anomalies(checker, recorded.operations, budget))
    except Undecided as undecided:
        stop_reason = str(undecided)
    except BudgetExhausted as exhausted:
        stop_reason = str(exhausted)
    return _build_result(anomalies, stop_reason, checker.unjudged, recorded)


def _build_result(
    anomalies: list[Anomaly], stop_reason: str, skipped_keys: dict[str, str], recorded: RecordedHistory
) -> CheckResult:
    """Build the result: any anomaly makes it invalid, and otherwise any unchecked key makes it unknown."""
    keys = dict.fromkeys(op.key for op in recorded.operations)
    decided = () if stop_reason else tuple(key for key in keys if key not in skipped_keys)
    undecided = tuple(keys) if stop_reason else tuple(skipped_keys)
    if anomalies:
        verdict = Verdict.INVALID
    elif stop_reason or skipped_keys:
        verdict = Verdict.UNKNOWN
    else:
        verdict = Verdict.VALID
    return CheckResult(verdict, tuple(anomalies), stop_reason or "; ".join(skipped_keys.values()), decided, undecided)
