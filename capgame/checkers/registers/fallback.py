"""Fallback proofs for the weaker register models, whose own checks cannot handle repeated values or cas.

Four arguments hold in every model from sequential consistency down to the session guarantees:

1. A read can only return a value that can have been written (`phantoms.py`).
2. A single session has only one order, so it must be sequential.
3. A linearizable history is valid.
4. A sequentially consistent history is valid, because its total order can serve as the causal order.

If none applies, the verdict stays unknown. The first is O(n); the others are limited to a share of the budget.
"""

from __future__ import annotations

from capgame.checkers.budget import CheckBudget
from capgame.checkers.history.recorded import RecordedHistory
from capgame.checkers.registers.phantoms import find_phantoms
from capgame.checkers.registers.pruning import prune_history
from capgame.checkers.registers.sequential import check_sequential, find_interleaving, proves_linearizable
from capgame.checkers.registers.steps import to_register_steps
from capgame.checkers.verdict import CheckFunction, CheckResult, Verdict

SEQUENTIAL_BUDGET_DIVISOR = 4  # the search for a sequential order gets this fraction of the budget


def with_fallback_proofs(check: CheckFunction) -> CheckFunction:
    """Wrap the check of a weaker model, so that it tries these arguments when its own verdict is unknown."""

    def judge(recorded: RecordedHistory, budget: CheckBudget) -> CheckResult:
        full_budget = CheckBudget(budget.steps, budget.memory)
        result = check(recorded, budget)
        if result.verdict is not Verdict.UNKNOWN:
            return result
        steps = to_register_steps(recorded.operations, recorded.initial)
        if anomalies := tuple(find_phantoms(steps, recorded.operations)):
            return CheckResult(Verdict.INVALID, anomalies)
        if len(steps.sessions) == 1:
            return check_sequential(recorded, full_budget)
        proved = proves_linearizable(recorded, full_budget) or _proves_sequential(recorded, full_budget)
        return CheckResult(Verdict.VALID) if proved else result

    return judge


def _proves_sequential(recorded: RecordedHistory, budget: CheckBudget) -> bool:
    share = CheckBudget(budget.steps // SEQUENTIAL_BUDGET_DIVISOR, budget.memory)
    return find_interleaving(prune_history(recorded.operations), recorded.initial, share) is Verdict.VALID
