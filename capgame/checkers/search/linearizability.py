"""The linearizability check for any sequential object: search each key, then find the operations to blame.

See `order_search.py` for the definition, papers and complexity.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from capgame.checkers.anomaly import Anomaly
from capgame.checkers.budget import BudgetExhausted, CheckBudget
from capgame.checkers.history.operation import Operation
from capgame.checkers.search.blame import MAX_BLAMED, blame_operations, exclude_operation, run_search
from capgame.checkers.search.calls import SearchCall, calls_known_at
from capgame.checkers.search.order_search import OrderSearch
from capgame.checkers.search.scheduler import KeyVerdicts, SearchScheduler
from capgame.checkers.verdict import CheckResult, Verdict
from capgame.i18n import tr
from capgame.values.sequential import BLIND_UPDATES

# Steps for finding the first operation to blame. It is generous, because blaming the wrong one misleads.
FIRST_ANOMALY_STEPS = 1_000_000
BLAME_STEPS_FACTOR = 20  # later anomalies get this multiple of the steps that the verdict took
MIN_BLAME_STEPS = 3_000  # the lower limit for later anomalies

SearchFactory = Callable[[Sequence[SearchCall], Any], OrderSearch]  # (calls on one key, initial value) -> their search
# (operations on one key, initial value) -> those that no order can explain
QuickAnomalyFinder = Callable[[Sequence[Operation], Any], list[Operation]]
# (blamed operation, operations on its key, initial value) -> the anomaly
AnomalyFactory = Callable[[Operation, Sequence[Operation], Any], Anomaly]


@dataclass(frozen=True, slots=True)
class SearchableObject:
    """What the search needs from an object: how to search one key, and how to describe an anomaly."""

    start_search: SearchFactory
    make_anomaly: AnomalyFactory
    # cheaply finds some of the operations that no order can explain
    find_obvious_anomalies: QuickAnomalyFinder = lambda _operations, _initial: []
    first_only: bool = False  # report only one anomaly, because each search is expensive to set up


def check_linearizable(
    keys: Mapping[str, Sequence[Operation]], initial: Any, spec: SearchableObject, budget: CheckBudget
) -> CheckResult:
    """Check each key's operations within one shared budget, and blame operations on the first illegal key."""
    initial_steps = budget.steps
    scheduler = SearchScheduler(
        keys, lambda key: spec.start_search(list(calls_known_at(keys[key], initial)), initial), budget
    )
    decided = scheduler.run()
    legal, undecided = tuple(decided.legal), tuple(decided.undecided)
    if decided.illegal is not None and budget.verdict_only:
        return CheckResult(Verdict.INVALID, (), "", (*legal, decided.illegal), undecided)
    if decided.illegal is not None:
        max_steps = max(BLAME_STEPS_FACTOR * (initial_steps - budget.steps), MIN_BLAME_STEPS)
        anomalies, why = _AnomalyCollector(keys[decided.illegal], initial, spec, max_steps, budget.memory).run(
            decided.furthest
        )
        if undecided:
            stopped = tr("checkers.stopped-at-key", key=decided.illegal, count=len(undecided))
            why = tr("words.semicolon").join(filter(None, (stopped, why)))
        return CheckResult(Verdict.INVALID, anomalies, why, (*legal, decided.illegal), undecided)
    if undecided:
        return CheckResult(Verdict.UNKNOWN, (), _undecided_reason(decided), legal, undecided)
    return CheckResult(Verdict.VALID, decided=legal)


class _AnomalyCollector:
    """Collects the anomalies of a non-linearizable key."""

    def __init__(
        self, operations: Sequence[Operation], initial: Any, spec: SearchableObject, max_steps: int, memory: int
    ) -> None:
        self._kept = {op.id: op for op in operations}
        self._initial, self._spec, self._max_steps = initial, spec, max_steps
        self._budget = CheckBudget(max(max_steps, FIRST_ANOMALY_STEPS), memory)
        self._anomalies: list[tuple[int, Anomaly]] = []

    def run(self, furthest: int) -> tuple[tuple[Anomaly, ...], str]:
        """Return the anomalies in order of completion, and why there may be more ("" if there are not)."""
        why = ""
        obvious = self._spec.find_obvious_anomalies(list(self._kept.values()), self._initial)[:MAX_BLAMED]
        for op in obvious:
            self._blame(op, list(self._kept.values()))
            exclude_operation(self._kept, op)
        try:
            stuck_at = self._remaining_failure() if obvious else furthest
            if stuck_at is not None:
                for op, history in blame_operations(
                    list(self._kept.values()), self._initial, self._start_search, self._budget, stuck_at
                ):
                    self._blame(op, history)
                    if self._spec.first_only:
                        break
        except BudgetExhausted as exhausted:
            # This search has its own budget, so the user's steps are not what ran out.
            why = tr("checkers.maybe-more", spent=tr("checkers.blame-limit") if self._budget.steps < 0 else exhausted)
        if not self._anomalies:
            self._blame_where_stuck(furthest)
        return tuple(anomaly for _, anomaly in sorted(self._anomalies, key=lambda entry: entry[0])), why

    def _start_search(self, calls: Sequence[SearchCall]) -> OrderSearch:
        return self._spec.start_search(calls, self._initial)

    def _remaining_failure(self) -> int | None:
        """Return the event at which the search of the remaining operations fails, or None. Raises BudgetExhausted."""
        search = run_search(list(self._kept.values()), self._initial, self._start_search, self._budget)
        return None if search.verdict is Verdict.VALID else search.furthest

    def _blame(self, op: Operation, history: Sequence[Operation]) -> None:
        self._anomalies.append((op.returned or 0, self._spec.make_anomaly(op, history, self._initial)))
        self._budget.steps = min(self._budget.steps, self._max_steps)

    def _blame_where_stuck(self, furthest: int) -> None:
        """Blame the first completion that the search could not get past. A blind update is never wrong."""
        candidates = [
            op for op in self._kept.values() if op.returned is not None and (op.f not in BLIND_UPDATES or op.no)
        ]
        later = [op for op in candidates if op.returned is not None and op.returned >= furthest] or candidates
        stuck = min(later, key=lambda op: op.returned or 0)
        self._blame(stuck, list(self._kept.values()))


def _undecided_reason(decided: KeyVerdicts) -> str:
    count = len(decided.undecided)
    return tr("checkers.keys-undecided", why=decided.why, count=count, all=count + len(decided.legal))
