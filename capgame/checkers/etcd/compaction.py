"""Linearizability of etcd's compactions, and of the reads that depend on them.

The compacted revision only grows, and no key depends on it, so it is checked as an object of its own. A compaction is
refused exactly if it names that revision or an earlier one, and a read exactly if it names an earlier one. Whether a
compaction names a revision that exists already is not checked.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace
from typing import Any

from capgame.checkers.anomaly import Anomaly, ResponseAnomalyKind, make_anomaly
from capgame.checkers.budget import CheckBudget
from capgame.checkers.etcd.revisions import describe_request
from capgame.checkers.history.details import COMPACT, EtcdRequest
from capgame.checkers.history.operation import FAIL, OK, Operation
from capgame.checkers.history.recorded import RecordedHistory
from capgame.checkers.search import linearizability
from capgame.checkers.search.calls import SearchCall
from capgame.checkers.search.order_search import ILLEGAL, OrderSearch
from capgame.checkers.verdict import CheckResult, Verdict
from capgame.i18n import tr
from capgame.values.sequential import State

COMPACTED_ERROR = "required revision has been compacted"  # in the text of etcd's ErrCompacted
PAST_READ = "past-read"
NOT_COMPACTED = -1


def check_compactions(recorded: RecordedHistory, budget: CheckBudget) -> CheckResult:
    operations = list(_relevant_operations(recorded))
    if not any(op.f == COMPACT or op.no for op in operations):
        return CheckResult(Verdict.VALID)
    result = linearizability.check_linearizable(
        {"": operations}, None, linearizability.SearchableObject(_start_search, _make_anomaly, first_only=True), budget
    )
    return replace(result, explained=True)


def _relevant_operations(recorded: RecordedHistory) -> Iterator[Operation]:
    """Yield the compactions, the reads of the past and the refused reads. `no` marks a refusal."""
    for op in recorded.operations:
        request: EtcdRequest = recorded.details[op.id]
        refusal = "ErrCompacted" if op.completion is FAIL and COMPACTED_ERROR in op.why else ""
        if op.f == COMPACT:
            yield replace(op, value=request, no=refusal)
        elif request.is_read and (refusal or (request.at_revision and op.completion is OK)):
            yield replace(op, f=PAST_READ, value=request, no=refusal)


def _requested_revision(request: EtcdRequest) -> int:
    return int(getattr(request.actions[0], "revision", request.at_revision))


def _start_search(calls: Sequence[SearchCall], _initial: Any) -> OrderSearch:
    for call in calls:
        call.pure = call.f == PAST_READ or bool(call.no)
    return OrderSearch(calls, _step, [(NOT_COMPACTED, frozenset())])


def _step(call: SearchCall, compacted: State) -> State:
    revision = _requested_revision(call.argument)
    refused = revision <= compacted if call.f == COMPACT else 0 < revision < compacted
    if refused != bool(call.no):
        return ILLEGAL
    return revision if call.f == COMPACT and not refused else compacted


def _make_anomaly(op: Operation, history: Sequence[Operation], _initial: Any) -> Anomaly:
    revision, kind = _requested_revision(op.value), ResponseAnomalyKind.WRONG_RESPONSE
    if op.no:
        return make_anomaly(kind, tr("verdict.etcd-not-compacted", request=describe_request(op)), op)
    min_revision = revision if op.f == COMPACT else revision + 1
    done = (other for other in history if other.f == COMPACT and other.completion is OK and other.id != op.id)
    evidence = next(
        (
            other
            for other in done
            if _requested_revision(other.value) >= min_revision and other.called < (op.returned or 0)
        ),
        None,
    )
    if evidence is None:
        return make_anomaly(kind, tr("verdict.etcd-compacted", request=describe_request(op), revision=revision), op)
    sentence = tr("verdict.etcd-compacted-by", request=describe_request(op), other=describe_request(evidence))
    return make_anomaly(kind, sentence, op, evidence)
