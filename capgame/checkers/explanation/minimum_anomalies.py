"""The minimum number of responses that must be removed to make a history valid.

Checkers blame greedily, so another choice sometimes needs fewer anomalies. This module finds the minimum with implicit
hitting sets (E. Moreno-Centeno and R. Karp, The Implicit Hitting Set Approach, Operations Research 61(2), 2013). Every
minimal witness must lose one of its reads, so the smallest set that hits all known witnesses is a lower bound. If the
history is valid without that set, it is the answer; otherwise there are more witnesses to add.

Only reads may be removed. There is no answer if another operation was blamed or the budget runs out.

Complexity: one check per round and one witness search per anomaly. Minimum hitting set is NP-complete, but nearly all
cores have one element: a read that an acknowledged write refutes.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable
from dataclasses import replace

from capgame.checkers.budget import BudgetExhausted, CheckBudget
from capgame.checkers.explanation.witness import find_witness
from capgame.checkers.history.recorded import RecordedHistory
from capgame.checkers.verdict import CheckFunction, CheckResult, Verdict
from capgame.i18n import tr
from capgame.values.sequential import READ_OPERATIONS

MAX_ANOMALIES_MINIMIZED = 500
MAX_ROUNDS = 20
WORK_PER_WITNESS = 5_000
CHECK_STEPS = 100_000  # search steps per check
MAX_TOTAL_WORK = 400_000  # limit on anomalies times operations
MAX_BRANCHES = 20_000

ConflictCore = frozenset[int]  # ids of reads that cannot all be correct


def minimum_anomaly_count(recorded: RecordedHistory, check: CheckFunction, judged: CheckResult) -> int | None:
    """Return the minimum number of anomalies that explains the history, or None if it cannot be determined."""
    if not judged.anomalies:
        return 0 if judged.verdict is Verdict.VALID else None
    anomaly_count, operations = len(judged.anomalies), len(recorded.operations)
    if anomaly_count > MAX_ANOMALIES_MINIMIZED or anomaly_count * operations > MAX_TOTAL_WORK:
        return None
    read_ids = {op.id for op in recorded.operations if op.f in READ_OPERATIONS}
    cores: set[ConflictCore] = set()
    rest = recorded
    for _ in range(MAX_ROUNDS):
        new_cores = _find_cores(rest, check, judged, read_ids)
        if new_cores is None:
            return None
        cores |= new_cores
        try:
            removed = minimum_hitting_set(cores)
        except BudgetExhausted:
            return None
        rest = replace(recorded, operations=[op for op in recorded.operations if op.id not in removed])
        judged = check(rest, CheckBudget(CHECK_STEPS))
        if judged.verdict is Verdict.VALID:
            return len(removed)
        if judged.verdict is Verdict.UNKNOWN:
            return None
    return None


def _find_cores(
    recorded: RecordedHistory, check: CheckFunction, result: CheckResult, read_ids: Collection[int]
) -> set[ConflictCore] | None:
    """Return the reads of a minimal witness for each anomaly, or None if one of them yields no such core."""
    cores: set[ConflictCore] = set()
    for anomaly in result.anomalies:
        witness = find_witness(recorded, check, anomaly, WORK_PER_WITNESS)
        core = frozenset(op.id for op in witness.operations if op.id in read_ids)
        if not witness.complete or anomaly.operations[:1] == () or anomaly.operations[0] not in read_ids:
            return None
        if core not in cores and not _is_core(recorded, check, core, read_ids):
            return None
        cores.add(core)
    return cores


def _is_core(recorded: RecordedHistory, check: CheckFunction, core: ConflictCore, read_ids: Collection[int]) -> bool:
    """Return whether these reads conflict even with all updates present. A witness may have omitted a write."""
    kept = [op for op in recorded.operations if op.id in core or op.id not in read_ids]
    budget = CheckBudget(CHECK_STEPS, verdict_only=True)
    return check(replace(recorded, operations=kept), budget).verdict is Verdict.INVALID


def minimum_hitting_set(cores: Iterable[ConflictCore]) -> set[int]:
    """Return a smallest set that intersects every core. Raises BudgetExhausted if that takes too long."""
    return _HittingSetSearch(cores).smallest()


class _HittingSetSearch:
    """Branch and bound over the elements of a core that is not hit yet."""

    def __init__(self, cores: Iterable[ConflictCore]) -> None:
        by_size = sorted(set(cores), key=lambda core: (len(core), sorted(core)))
        self._cores: list[ConflictCore] = []
        for core in by_size:  # skip supersets: hitting the smaller core also hits them
            if not any(kept <= core for kept in self._cores):
                self._cores.append(core)
        self._branches = MAX_BRANCHES
        self._best = set().union(*self._cores) if self._cores else set()

    def smallest(self) -> set[int]:
        forced = {element for core in self._cores if len(core) == 1 for element in core}
        self._branch(forced, [core for core in self._cores if not core & forced])
        return set(self._best)

    def _branch(self, chosen: set[int], remaining: list[ConflictCore]) -> None:
        self._branches -= 1
        if self._branches < 0:
            raise BudgetExhausted(tr("checkers.too-many-sets"))
        if not remaining:
            if len(chosen) < len(self._best) or not self._best:
                self._best = chosen
            return
        if len(chosen) + _count_disjoint_cores(remaining) >= len(self._best):
            return
        for element in sorted(
            remaining[0], key=lambda candidate: (-sum(candidate in core for core in remaining), candidate)
        ):
            self._branch(chosen | {element}, [core for core in remaining if element not in core])


def _count_disjoint_cores(cores: Iterable[ConflictCore]) -> int:
    """Count pairwise disjoint cores greedily. This is a lower bound, because each needs its own element."""
    taken: set[int] = set()
    count = 0
    for core in cores:
        if not core & taken:
            taken |= core
            count += 1
    return count
