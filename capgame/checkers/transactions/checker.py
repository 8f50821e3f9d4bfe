"""The verdict on a transactional history: whether the requested isolation level can have held.

All anomalies are found, whatever the level. Only those that violate the requested level are reported.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Sequence
from dataclasses import replace
from functools import partial
from typing import NamedTuple

from capgame.checkers.anomaly import IsolationAnomalyKind, make_anomaly
from capgame.checkers.budget import BudgetExhausted, CheckBudget
from capgame.checkers.history.operation import TXN, Completion, Operation
from capgame.checkers.history.recorded import RecordedHistory
from capgame.checkers.specs.guesses import register_doubt
from capgame.checkers.specs.model import InitialValueSpec, Model
from capgame.checkers.specs.object_types import BOOLEAN, ObjectType, ValueSpec
from capgame.checkers.transactions import list_append_anomalies, rw_register_anomalies
from capgame.checkers.transactions.cycles import find_cycles
from capgame.checkers.transactions.evidence import NonCycleAnomaly, TransactionEvidence
from capgame.checkers.transactions.explained_cycle import ExplainedCycle
from capgame.checkers.transactions.isolation import (
    ALL_LEVELS,
    ATOMIC_LEVELS,
    ISOLATION_LEVELS,
    LEVEL_PARAMETER,
    STRICT_SERIALIZABLE,
    WEAKEST_LEVELS_RULED_OUT,
    WRITE_ORDER_LEVEL_SUFFIX,
    LevelHierarchy,
    levels_ruled_out,
    requested_level,
    require_isolation_level,
    strongest_remaining_levels,
    untested_levels,
    weakest_levels,
)
from capgame.checkers.transactions.list_append_evidence import ListAppendEvidence
from capgame.checkers.transactions.micro_operations import (
    APPEND_NAMES,
    REGISTER_TRANSACTIONS_TYPE,
    format_edn,
    transaction_validator,
)
from capgame.checkers.transactions.rw_register_evidence import (
    LINEARIZABLE_KEYS,
    SEQUENTIAL_KEYS,
    RwRegisterEvidence,
    rewritten_initial_values,
)
from capgame.checkers.transactions.visibility import AtomicVisibilityChecker
from capgame.checkers.verdict import CheckResult, Verdict
from capgame.i18n import punctuate, tr, tr_lazy

WORST_FIRST = list(WEAKEST_LEVELS_RULED_OUT)


class _Finding(NamedTuple):
    """A cycle or another anomaly, whether or not the requested level forbids it."""

    kind: IsolationAnomalyKind
    message: str
    operations: Sequence[Operation]


def check_transactions[EvidenceT: TransactionEvidence](
    recorded: RecordedHistory,
    budget: CheckBudget,
    learn: Callable[[RecordedHistory], EvidenceT],
    find: Callable[[EvidenceT], Iterable[NonCycleAnomaly]],
) -> CheckResult:
    """Check a history. `learn` builds its dependency graph, and `find` yields the anomalies that are not cycles.

    Raises BadInput for an isolation level that cannot be checked.
    """
    requested = requested_level(recorded.parameters)
    require_isolation_level(tr("checkers.parameter", name=LEVEL_PARAMETER), requested)
    hierarchy = ALL_LEVELS if requested in ATOMIC_LEVELS else ISOLATION_LEVELS
    evidence = learn(recorded)
    evidence.graph.link_real_time(recorded.operations)
    evidence.graph.link_overlapping(recorded.operations)
    evidence.complete()
    explained = [
        ExplainedCycle(cycle, evidence, recorded) for cycle in find_cycles(evidence.graph, recorded.operations, budget)
    ]
    invisible, unfinished = _check_visibility(evidence, budget) if requested in ATOMIC_LEVELS else ([], "")
    findings = _worst_first([*find(evidence), *invisible], explained, recorded)
    unclear = tuple(format_edn(key) for key in evidence.unclear)
    ruled_out = levels_ruled_out({finding.kind for finding in findings}, hierarchy)
    violations = tuple(
        make_anomaly(kind, message, *operations, at=_first_completion_time((*operations, *recorded.operations)))
        for kind, message, operations in findings
        if requested in levels_ruled_out([kind], hierarchy)
    )
    tested = evidence.tested()
    why = _why_undecided(recorded, unclear, is_tested=tested) or unfinished
    if violations:
        verdict = Verdict.INVALID
    elif why:
        verdict = Verdict.UNKNOWN
    else:
        verdict = Verdict.VALID
    smallest = min(explained, key=lambda item: len(item.names), default=None)
    remaining = strongest_remaining_levels(ruled_out, hierarchy)
    testable = [level for level in hierarchy if evidence.orders_writes or WRITE_ORDER_LEVEL_SUFFIX not in level]
    untested = untested_levels(ruled_out, testable if tested and not unfinished else (), hierarchy)
    facts = {
        "level": requested,
        "levels_ruled_out": ruled_out,
        "weakest_ruled_out": weakest_levels(ruled_out),
        "strongest_left": remaining,
        "levels_tested": [level for level in hierarchy if level not in untested],
        "cycle": smallest and smallest.facts(),
    }
    lines = _summary_lines(smallest, requested, ruled_out, untested, hierarchy, complete=not (ruled_out or unclear))
    return CheckResult(verdict, violations, why, undecided=unclear, lines=tuple(lines), facts=facts)


def _worst_first(
    anomalies: Iterable[NonCycleAnomaly], cycles: Iterable[ExplainedCycle], recorded: RecordedHistory
) -> list[_Finding]:
    """Merge the cycles and the other anomalies into one list, the most severe kind first."""
    findings = []
    for anomaly in anomalies:
        operations = [recorded.operations[index] for index in anomaly.transactions]
        findings.append(_Finding(anomaly.kind, anomaly.message, operations))
    findings += [_Finding(explained.cycle.kind, explained.sentence(), explained.operations) for explained in cycles]
    return sorted(findings, key=lambda finding: WORST_FIRST.index(finding.kind))


def _why_undecided(recorded: RecordedHistory, unclear_keys: Sequence[str], *, is_tested: bool) -> str:
    """Return why the history shows too little to be called valid, or "" if it shows enough."""
    if not any(op.completion is Completion.OK for op in recorded.operations):
        return tr("txn.none-ok")
    if unclear_keys:
        return tr("txn.keys-left-out", count=len(unclear_keys))
    if not is_tested:
        return tr("txn.untested")
    return ""


def _check_visibility(evidence: TransactionEvidence, budget: CheckBudget) -> tuple[list[NonCycleAnomaly], str]:
    """Return the violations of atomic and causal visibility, and why the search stopped early ("" if it did not)."""
    findings: list[NonCycleAnomaly] = []
    try:
        # keeps what was found before the budget ran out
        findings.extend(AtomicVisibilityChecker(evidence, budget).findings())
    except BudgetExhausted as exhausted:
        return findings, str(exhausted)
    return findings, ""


def _first_completion_time(operations: Iterable[Operation]) -> int:
    """Return the completion time of the first operation that has one. The blamed one may never have completed."""
    return next(op.ended for op in operations if op.ended is not None)


def _summary_lines(
    smallest: ExplainedCycle | None,
    requested: str,
    ruled_out: Sequence[str],
    untested: Sequence[str],
    hierarchy: LevelHierarchy,
    *,
    complete: bool,
) -> list[str]:
    """Return the drawing of the smallest cycle, and the levels ruled out, not ruled out and not tested."""
    lines = [] if smallest is None else list(smallest.drawing())
    remaining = strongest_remaining_levels({*ruled_out, *untested}, hierarchy)
    unknown = strongest_remaining_levels(set(hierarchy) - set(untested), hierarchy)
    if ruled_out:
        lines.append(tr("txn.ruled-out", out=", ".join(weakest_levels(ruled_out))))
    if remaining or not unknown:
        message = tr("txn.nothing-against") if complete else tr("txn.not-ruled-out")
        lines.append(punctuate("{}: {}", message, ", ".join(remaining) or tr("txn.no-level")))
    if unknown:
        lines.append(tr("txn.not-tested", unknown=", ".join(unknown)))
    return lines if requested == STRICT_SERIALIZABLE else [tr("txn.held-to", asked=requested), *lines]


def check_list_append(recorded: RecordedHistory, budget: CheckBudget) -> CheckResult:
    return check_transactions(recorded, budget, ListAppendEvidence, list_append_anomalies.find_list_anomalies)


def check_rw_register(recorded: RecordedHistory, budget: CheckBudget) -> CheckResult:
    find = rw_register_anomalies.find_register_anomalies
    result = check_transactions(recorded, budget, RwRegisterEvidence, find)
    is_clean = result.verdict is Verdict.VALID and not result.facts["levels_ruled_out"]
    rewritten = {} if is_clean else rewritten_initial_values(recorded)
    if not rewritten:
        return result
    # The anomalies may come from taking a read of the initial state for a read of the later write.
    certain = check_transactions(recorded, budget, partial(RwRegisterEvidence, skips_ambiguous_reads=True), find)
    if certain.verdict is Verdict.INVALID:
        return certain
    if result.verdict is not Verdict.INVALID:
        return replace(certain, verdict=result.verdict, why=result.why)
    key, value = next(iter(rewritten))
    why = tr("txn.initial-rewritten", key=format_edn(key), value=format_edn(value))
    return replace(certain, verdict=Verdict.UNKNOWN, why=why)


# `check_transactions` validates the value
ISOLATION_PARAMETER = {LEVEL_PARAMETER: ValueSpec(tr_lazy("models.an-isolation-level", levels=", ".join(ALL_LEVELS)))}
LIST_APPEND_TYPE = ObjectType(
    "list-append",
    {TXN: ValueSpec(tr_lazy("models.list-steps"), transaction_validator(APPEND_NAMES, lists=True))},
    ISOLATION_PARAMETER,
)
RW_REGISTER_TYPE = ObjectType(
    "rw-register",
    REGISTER_TRANSACTIONS_TYPE.operations,
    {**ISOLATION_PARAMETER, LINEARIZABLE_KEYS: BOOLEAN, SEQUENTIAL_KEYS: BOOLEAN},
)
LIST_APPEND_MODEL = Model(
    id="list-append",
    title=tr_lazy("models.list-append"),
    definition=tr_lazy("models.list-append-definition"),
    paper="Kingsbury and Alvaro, Elle: Inferring Isolation Anomalies from Experimental Observations, VLDB 14(3), "
    "2020; Adya, Weak Consistency, MIT 1999",
    complexity="O(n); to find the smallest cycle, what the budget allows",
    judge=check_list_append,
    things=(LIST_APPEND_TYPE,),
    explains=True,
    workloads=("txn-list-append",),
    begins=InitialValueSpec.EMPTY,
)
RW_REGISTER_MODEL = Model(
    id="rw-register",
    title=tr_lazy("models.rw-register"),
    definition=tr_lazy("models.rw-register-definition"),
    paper="Kingsbury and Alvaro, Elle: Inferring Isolation Anomalies from Experimental Observations, VLDB 14(3), "
    "2020; Adya, Weak Consistency, MIT 1999",
    complexity="O(n); to find the smallest cycle, what the budget allows",
    judge=check_rw_register,
    things=(RW_REGISTER_TYPE,),
    explains=True,
    workloads=("txn-rw-register",),
    doubt=register_doubt,
)
