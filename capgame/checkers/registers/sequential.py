"""Sequential consistency of registers: one total order of all operations that respects each session's order.

Definition: Lamport, How to make a multiprocessor computer that correctly executes multiprocess programs, IEEE Trans.
Computers C-28, 1979. Real time is irrelevant, so all reads may be stale. Unlike linearizability it does not compose:
keys that are each sequential may not be so together. An update with an unknown outcome may come anywhere after its
session's earlier operations, or never.

The problem is NP-complete (Gibbons and Korach, Testing shared memories, SIAM J. Computing 26, 1997). These tests run in
order until one decides, or the budget runs out:

1. A linearizable history is sequential.
2. A history that is not causally convergent, or has a phantom, is not sequential. These anomalies are easier to read.
3. A cycle in the forced order (`saturation.py`) rules out any total order.
4. A search (`interleaving.py`).

That is too expensive during a run. `SequentialChecker` reports causal violations online, and
`sequential_final_anomalies` checks the remaining operations at the end.
"""

from __future__ import annotations

from bisect import bisect_left
from collections.abc import Collection, Iterator, Mapping, Sequence
from itertools import pairwise
from types import MappingProxyType
from typing import Any

from capgame.checkers.anomaly import Anomaly, AnomalyKind, make_anomaly
from capgame.checkers.budget import BudgetExhausted, CheckBudget, unlimited_budget
from capgame.checkers.events import group_by_key
from capgame.checkers.history.operation import Completion, Operation
from capgame.checkers.history.recorded import RecordedHistory
from capgame.checkers.messages import phrases, register_anomalies
from capgame.checkers.online import replay_anomalies
from capgame.checkers.registers import causal_convergence, linearizable, search_spec
from capgame.checkers.registers.cas import CasRegisterChecker
from capgame.checkers.registers.causal import CausalChecker
from capgame.checkers.registers.interleaving import InterleavingSearch
from capgame.checkers.registers.phantoms import find_phantoms
from capgame.checkers.registers.pruning import prune_history, prune_key
from capgame.checkers.registers.saturation import ForcedOrder
from capgame.checkers.registers.steps import to_register_steps
from capgame.checkers.registers.zones import build_offline_zones
from capgame.checkers.search.blame import with_unknown_outcome
from capgame.checkers.search.calls import calls_known_at
from capgame.checkers.search.order_search import OrderSearch
from capgame.checkers.search.scheduler import SearchScheduler
from capgame.checkers.verdict import CheckResult, Verdict, result_from_anomalies
from capgame.i18n import tr_lazy
from capgame.values.sequential import INITIAL_VALUE, READ, READ_OPERATIONS, WRITE
from capgame.values.write_order import WriteOrder

MAX_SATURATED_OPERATIONS = 20_000  # the forced order needs one bit per pair of operations: 50 MB at this size
BUDGET_EXHAUSTED_MESSAGE = tr_lazy("checkers.spent-before-order")


class SequentialChecker(CausalChecker):
    """Reports causal violations online. Pass `charged` to `sequential_final_anomalies` to find the rest."""

    def __init__(self, context: phrases.NodeContext = phrases.no_context, initial: Any = INITIAL_VALUE) -> None:
        super().__init__(context, initial)
        self.charged: set[int] = set()  # ids of the blamed operations

    def complete(self, op: Operation) -> Anomaly | None:
        anomaly = super().complete(op)
        if anomaly is not None:
            self.charged.add(anomaly.operations[0])
        return anomaly


def check_sequential(
    recorded: RecordedHistory, budget: CheckBudget, context: phrases.NodeContext = phrases.no_context
) -> CheckResult:
    """Check a recorded history. Causal violations, if any, are reported instead of sequential ones."""
    if proves_linearizable(recorded, budget):
        return CheckResult(Verdict.VALID)
    operations, initial = recorded.operations, recorded.initial
    if all(op.f in (READ, WRITE) for op in operations):
        causal = causal_convergence.check_causal_convergence(
            recorded, CheckBudget(budget.steps, budget.memory), context
        )
        if causal.verdict is Verdict.INVALID:
            return causal
    steps = to_register_steps(operations, initial)
    if len(steps.sessions) == 1:
        return linearizable.check_register(recorded, budget, context)  # a single session's order is the real-time order
    anomalies = list(find_phantoms(steps, operations, context))
    excluded = {anomaly.operations[0] for anomaly in anomalies}
    verdict = _collect_anomalies(prune_history(operations), initial, excluded, anomalies, budget, context)
    if verdict is Verdict.UNKNOWN and not anomalies:
        return CheckResult(Verdict.UNKNOWN, why=str(BUDGET_EXHAUSTED_MESSAGE))
    return result_from_anomalies(sorted(anomalies, key=lambda anomaly: anomaly.at))


def sequential_final_anomalies(
    operations: Sequence[Operation],
    charged: Collection[int],
    budget: CheckBudget,
    context: phrases.NodeContext = phrases.no_context,
    order: WriteOrder | None = None,
) -> list[Anomaly]:
    """Return the anomalies other than those already `charged` online, as far as the budget allows.

    The history is sequential without the answers that are not linearizable, so only those are blamed. Otherwise one
    stale read that is let pass could put every later, correct read in the wrong. The protocol's `order`, if known,
    says which answers those are. An inversion keeps that name, and so the price that it has under `linearizable`.
    """
    anomalies: list[Anomaly] = []
    real_time = replay_anomalies(CasRegisterChecker(order=order), operations, unlimited_budget())
    suspects = {(anomaly.operations[0], anomaly.key): anomaly.kind for anomaly in real_time}  # a feed has two keys
    _collect_anomalies(operations, INITIAL_VALUE, set(charged), anomalies, budget, context, suspects)
    return anomalies


def find_interleaving(
    operations: Sequence[Operation], initial: Any, budget: CheckBudget, bound: int | None = None
) -> Verdict:
    """Return whether a sequential order exists. Operations that return after event `bound` count as pending."""
    try:
        budget.step(len(operations))
        steps = to_register_steps(operations, initial, bound)
        before = None
        if len(steps.all) <= MAX_SATURATED_OPERATIONS:
            saturation = ForcedOrder(steps)
            if not saturation.close(budget):
                return Verdict.INVALID
            before = saturation.before
        return Verdict.VALID if InterleavingSearch(steps, before).search(budget) else Verdict.INVALID
    except BudgetExhausted:
        return Verdict.UNKNOWN


def _collect_anomalies(
    operations: Sequence[Operation],
    initial: Any,
    excluded: set[int],
    anomalies: list[Anomaly],
    budget: CheckBudget,
    context: phrases.NodeContext,
    suspects: Mapping[tuple[int, str], AnomalyKind] = MappingProxyType({}),
) -> Verdict:
    """Blame and exclude operations until an order exists or the budget runs out. Return the last verdict."""
    while True:
        kept = list(_without_excluded(operations, excluded))
        verdict = find_interleaving(kept, initial, budget)
        if verdict is not Verdict.INVALID:
            return verdict
        blamed = _first_impossible_suspect(kept, suspects, initial, budget)
        blamed = blamed or _first_impossible_operation(kept, initial, budget)
        message = register_anomalies.no_interleaving_message(blamed, context)
        kind = AnomalyKind.STALE_READ
        if suspects.get((blamed.id, blamed.key)) is AnomalyKind.NEW_OLD_INVERSION:
            kind = AnomalyKind.NEW_OLD_INVERSION
        anomalies.append(make_anomaly(kind, message, blamed))
        excluded.add(blamed.id)


def _without_excluded(operations: Sequence[Operation], excluded: Collection[int]) -> Iterator[Operation]:
    """Drop the excluded reads, and give the excluded updates an unknown outcome."""
    for op in operations:
        if op.id not in excluded:
            yield op
        elif op.f not in READ_OPERATIONS:
            yield with_unknown_outcome(op)


def _first_impossible_suspect(
    operations: Sequence[Operation], suspects: Collection[tuple[int, str]], initial: Any, budget: CheckBudget
) -> Operation | None:
    """Return the first suspect that leaves no order, even without the later ones; None if the others leave none."""
    by_id = {op.id: op for op in operations if (op.id, op.key) in suspects and _has_response(op)}
    candidates = list(by_id.values())

    def is_impossible(count: int) -> bool:
        kept = list(_without_excluded(operations, {op.id for op in candidates[count:]}))
        return find_interleaving(kept, initial, budget) is Verdict.INVALID

    count = bisect_left(range(len(candidates)), True, key=is_impossible)
    return candidates[count - 1] if count else None


def _first_impossible_operation(operations: Sequence[Operation], initial: Any, budget: CheckBudget) -> Operation:
    """Return the first operation whose completion leaves no order, as far as the budget can determine.

    Later operations count as pending. Fewer completions never allow fewer orders, so a binary search works.
    """
    ends = sorted(
        (op.returned, index) for index, op in enumerate(operations) if _has_response(op) and op.returned is not None
    )
    low, high = 0, len(ends) - 1
    while low < high:
        middle = (low + high) // 2
        if find_interleaving(operations, initial, budget, ends[middle][0]) is Verdict.INVALID:
            high = middle
        else:
            low = middle + 1
    return operations[ends[low][1]]


def _has_response(op: Operation) -> bool:
    """Return whether the operation has a response that could be wrong."""
    return op.completion is Completion.OK or bool(op.no)


LINEARIZABILITY_BUDGET_DIVISOR = 4  # the linearizability proof gets this fraction of the budget


def proves_linearizable(recorded: RecordedHistory, budget: CheckBudget) -> bool:
    """Return whether a share of the budget proves the history linearizable, which implies all the weaker models.

    Most histories of weaker systems still pass, in O(n log n) if values are unique. False proves nothing. It is also
    returned for feeds, whose two reads per response are ordered by their session but not by real time.
    """
    initial, steps = recorded.initial, budget.steps // LINEARIZABILITY_BUDGET_DIVISOR
    if steps < len(recorded.operations) or any(
        first.called == second.called for first, second in pairwise(recorded.operations)
    ):
        return False
    verdicts = {key: zones.verdict() for key, zones in build_offline_zones(recorded.operations, initial).items()}
    if Verdict.INVALID in verdicts.values():
        return False
    keys = group_by_key(op for op in recorded.operations if verdicts.get(op.key) is Verdict.UNKNOWN)

    def start_search(key: str) -> OrderSearch:
        return search_spec.start_register_search(list(calls_known_at(prune_key(keys[key]), initial)), initial)

    decided = SearchScheduler(keys, start_search, CheckBudget(steps, budget.memory)).run()
    return decided.illegal is None and not decided.undecided
