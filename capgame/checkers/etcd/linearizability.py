"""Linearizability of the requests in an etcd report against one store (`store.py`).

Contradictions between revisions are found directly (`revisions.py`). If there are none, `search/order_search.py` looks
for an order. Revisions fix the order of acknowledged changes, so the search only has to guess which requests with an
unknown outcome created the other revisions. etcd's own tests read that from the servers' logs instead.

Complexity: linear if every change was acknowledged, otherwise exponential in the unacknowledged ones that no read saw.
"""

from __future__ import annotations

from bisect import bisect_left
from collections.abc import Sequence
from dataclasses import replace
from functools import partial
from itertools import accumulate
from typing import Any

from capgame.checkers.anomaly import Anomaly, AnomalyKind, ResponseAnomalyKind, make_anomaly
from capgame.checkers.budget import CheckBudget
from capgame.checkers.etcd import compaction
from capgame.checkers.etcd.revisions import (
    ANY_VALUE,
    RevisionTimeline,
    SightingClaim,
    changes_keys,
    describe_request,
    revision_of,
)
from capgame.checkers.etcd.store import EtcdStore, ResponseDifference, response_differences, same_response
from capgame.checkers.events import NEVER
from capgame.checkers.history.details import (
    COMPACT,
    EtcdAction,
    EtcdKeyValue,
    EtcdPut,
    EtcdRange,
    EtcdRequest,
    LeaseGrant,
    LeaseRevoke,
    RangeResult,
)
from capgame.checkers.history.edn import to_edn
from capgame.checkers.history.operation import FAIL, OK, Operation
from capgame.checkers.history.recorded import RecordedHistory
from capgame.checkers.search import linearizability
from capgame.checkers.search.calls import SearchCall, calls_known_at
from capgame.checkers.search.order_search import ILLEGAL, OrderSearch, StepFunction
from capgame.checkers.search.reachable import reachable_states
from capgame.checkers.verdict import CheckResult, Verdict
from capgame.errors import BadInput, Problem
from capgame.i18n import tr
from capgame.values.sequential import State

REQUEST = "request"  # the name of every operation here: unlike a `write`, any of them can be the one that is wrong
UNSEEN_VALUE: Any = object()  # stands for every value that no read returned
UNSEEN_REVISION = -1
KIND_BY_FIELD = {  # by the wrong field, where that decides it
    "Revision": ResponseAnomalyKind.WRONG_REVISION,
    "Count": ResponseAnomalyKind.WRONG_RESPONSE,
    "Version": ResponseAnomalyKind.WRONG_RESPONSE,
}


def check_etcd(recorded: RecordedHistory, budget: CheckBudget) -> CheckResult:
    """Check values, revisions, versions and compactions. Raises BadInput."""
    operations = _request_operations(recorded)
    if anomalies := RevisionTimeline(operations).anomalies():
        return CheckResult(Verdict.INVALID, tuple(anomalies), explained=True)
    result = _search(operations, budget, revisions=True)
    if result.verdict is Verdict.INVALID:
        return result
    compactions = compaction.check_compactions(recorded, budget)
    return result if compactions.verdict is Verdict.VALID else compactions


def check_etcd_values(recorded: RecordedHistory, budget: CheckBudget) -> CheckResult:
    """Check values alone. Only for reports in which no request `needs_revisions`."""
    strict = check_etcd(recorded, replace(budget))  # much faster, and whatever it accepts is valid here too
    if strict.verdict is Verdict.VALID:
        return strict
    result = _search(_request_operations(recorded), budget, revisions=False)
    specific = {anomaly.operations[0]: anomaly for anomaly in strict.anomalies}
    return replace(
        result, anomalies=tuple(specific.get(anomaly.operations[0], anomaly) for anomaly in result.anomalies)
    )


def _request_operations(recorded: RecordedHistory) -> list[Operation]:
    if recorded.initial is not None:
        raise BadInput(Problem("--initial", "", tr("verdict.etcd-starts-empty"), tr("cli.leave-out"), missing=True))
    operations = []
    for op in recorded.operations:
        if op.f == COMPACT:
            continue
        request: EtcdRequest = recorded.details[op.id]
        if op.completion is OK:
            operations.append(replace(op, f=REQUEST, value=request))
        elif op.completion is not FAIL and not all(isinstance(action, EtcdRange) for action in request.actions):
            operations.append(replace(op, f=REQUEST, value=replace(request, response=None)))
    return operations


def _search(operations: Sequence[Operation], budget: CheckBudget, *, revisions: bool) -> CheckResult:
    begin = partial(_start_search, {op.id: op for op in operations}, revisions)
    spec = linearizability.SearchableObject(begin, partial(_make_anomaly, revisions), first_only=True)
    result = linearizability.check_linearizable({"": operations}, None, spec, budget)
    return replace(result, explained=True)


def _make_anomaly(revisions: bool, op: Operation, history: Sequence[Operation], _initial: Any) -> Anomaly:
    request: EtcdRequest = op.value
    if 0 < revision_of(op) < request.at_revision:
        sentence = tr("verdict.etcd-future", request=describe_request(op), revision=request.at_revision)
        return make_anomaly(ResponseAnomalyKind.WRONG_RESPONSE, sentence, op)
    kind = AnomalyKind.STALE_READ if request.is_read else ResponseAnomalyKind.WRONG_RESPONSE
    difference = _closest_difference(op, history, revisions)
    if difference is None:
        return make_anomaly(kind, tr("verdict.etcd-no-order", request=describe_request(op)), op)
    field, got, expected, item = difference
    name = field if item is None else f"KVs[{item}].{field}"
    sentence = tr(
        "verdict.etcd-expected", request=describe_request(op), field=name, got=to_edn(got), expected=to_edn(expected)
    )
    return make_anomaly(KIND_BY_FIELD.get(field, kind), sentence, op)


def _closest_difference(op: Operation, history: Sequence[Operation], revisions: bool) -> ResponseDifference | None:
    """Return the first wrong field of the response, in the ordering of the earlier requests that fits it best."""
    request: EtcdRequest = op.value
    others = {entry.id: entry for entry in history if entry.id != op.id}
    calls = list(calls_known_at(others.values(), None, op.returned or 0))
    candidates = []
    for store in reachable_states(op, *_prepare_search(others, revisions, calls)):
        applied = store.apply(request) if request.at_revision in (0, store.revision) else None
        wrong = list(response_differences(request, applied[1])) if applied else []
        if wrong and wrong[0].expected not in (UNSEEN_VALUE, UNSEEN_REVISION):
            distance = sum(abs(entry.got - entry.expected) for entry in wrong if entry.field == "Revision")
            candidates.append((distance, len(wrong), wrong[0]))
    return min(candidates, key=lambda entry: entry[:2])[2] if candidates else None


def _start_search(
    operations: dict[int, Operation], revisions: bool, calls: Sequence[SearchCall], _initial: Any
) -> OrderSearch:
    calls, step, starts = _prepare_search(operations, revisions, calls)
    return OrderSearch(calls, step, [(store, frozenset()) for store in starts])


def _prepare_search(
    operations: dict[int, Operation], revisions: bool, calls: Sequence[SearchCall]
) -> tuple[list[SearchCall], StepFunction, list[EtcdStore]]:
    """Return the calls that matter, how to run one, and the first states. An open call has no response."""
    seen = {item.value for call in calls if call.returned != NEVER for item in _items_read(call.argument)}
    for call in calls:
        request: EtcdRequest = call.argument
        if call.returned == NEVER:
            # Requests that differ only in values that nobody read become equal, so the search tries just one of them.
            success, failure = (
                _mask_unseen_values(branch, seen) for branch in (request.on_success, request.on_failure)
            )
            call.argument = EtcdRequest(success, failure, request.guards, request.at_revision)
        else:
            call.pure = _is_pure(request)
    used = {action.lease for call in calls for action in call.argument.actions if isinstance(action, EtcdPut)} - {0}
    calls = [call for call in calls if call.returned != NEVER or not _is_unobservable(call.argument, used)]
    if not revisions:
        return calls, _step_values, [EtcdStore(0)]
    guide = _RevisionGuide([replace(operations[call.id], value=call.argument) for call in calls])
    return calls, guide.step, guide.starts()


def _is_pure(request: EtcdRequest) -> bool:
    return not (
        changes_keys(request) or any(isinstance(action, LeaseGrant | LeaseRevoke) for action in request.actions)
    )


def _items_read(request: EtcdRequest) -> list[EtcdKeyValue]:
    return [item for _, result in request.executed() if isinstance(result, RangeResult) for item in result.items]


def _mask_unseen_values(actions: Sequence[EtcdAction], seen: set[Any]) -> tuple[EtcdAction, ...]:
    return tuple(
        replace(action, value=UNSEEN_VALUE) if isinstance(action, EtcdPut) and action.value not in seen else action
        for action in actions
    )


def _is_unobservable(request: EtcdRequest, leases: set[int]) -> bool:
    """Whether no response can depend on the request. A failed grant is recorded without its lease, for example."""
    return all(
        isinstance(action, EtcdRange) or (isinstance(action, LeaseGrant | LeaseRevoke) and action.lease not in leases)
        for action in request.actions
    )


def _step_values(call: SearchCall, store: State) -> State:
    request: EtcdRequest = call.argument
    applied = store.apply(request)
    if applied is None:
        return ILLEGAL
    after, response = applied
    if request.response is not None:
        return after if same_response(request, response) else ILLEGAL
    if any(isinstance(action, LeaseRevoke) for action in request.actions) and after.items is store.items:
        return ILLEGAL  # an unacknowledged revocation matters only if it deletes a key
    return after


def _could_see(read: EtcdRequest, store: EtcdStore) -> bool:
    applied = store.apply(read)
    # The header of a read of the past has a later revision.
    return applied is not None and same_response(read, replace(applied[1], revision=0))


class _RevisionGuide:
    """Steps through the revisions, and rejects a guess as soon as any later response contradicts it."""

    def __init__(self, operations: Sequence[Operation]) -> None:
        timeline = RevisionTimeline(operations)
        self._operations = operations
        self._acknowledged = timeline.writers
        answered = [revision_of(op) for op in operations if op.value.response]
        self._last = max(answered) if answered and all(answered) else NEVER  # no later revision can matter
        self._reads: dict[int, list[EtcdRequest]] = {}  # requests that change nothing, by the revision that they see
        for op in operations:
            if op.value.response and _is_pure(op.value):
                self._reads.setdefault(op.value.at_revision or revision_of(op), []).append(op.value)
        self._mentioned = {
            (entry.key, entry.revision) for op in operations for entry in (*op.value.guards, *_items_read(op.value))
        }
        self._written: dict[int, dict[str, Any]] = {}  # what reads show each revision to have put
        self._only_at: dict[tuple[str, Any], int] = {}  # the revision of a value that is put just once
        spans: dict[str, dict[int, int]] = {}
        for at, key, value, modified, _, _, claim in timeline.sightings:
            if not modified or claim is SightingClaim.IS_NOT:
                continue
            ends = spans.setdefault(key, {})
            ends[modified] = max(at, ends.get(modified, 0))
            written = self._written.setdefault(modified, {})
            if written.get(key, ANY_VALUE) is ANY_VALUE:
                written[key] = value
            if timeline.puts[key, value] == 1:
                self._only_at[key, value] = modified
        # For each key: the revisions at which it was modified, and until when it then stayed unchanged.
        self._stable = {
            key: (sorted(ends), list(accumulate((ends[entry] for entry in sorted(ends)), max)))
            for key, ends in spans.items()
        }

    def starts(self) -> list[EtcdStore]:
        """Return the possible first states. The store is empty, but it may have been used and cleared before."""
        numbered = [op for op in self._operations if revision_of(op)]
        first = min((revision_of(op) - changes_keys(op.value) for op in numbered), default=1)
        unnumbered = len(self._operations) - len(numbered)
        revisions = range(max(1, first - unnumbered - 1), max(1, first) + 1)
        return [EtcdStore(revision) for revision in revisions]

    def step(self, call: SearchCall, store: State) -> State:
        request: EtcdRequest = call.argument
        response = request.response
        if response is None:
            if store.revision + 1 in self._acknowledged and not isinstance(request.actions[0], LeaseGrant):
                return ILLEGAL
        elif response.revision and not 0 <= response.revision - store.revision <= (not call.pure):
            return ILLEGAL
        elif 0 < request.at_revision != store.revision:  # its result was compared when the store had that revision
            return store if request.at_revision < store.revision else ILLEGAL
        after = _step_values(call, store)
        if after is ILLEGAL or after.revision == store.revision:
            return after
        if response is None and not self._may_have_changed(store, after):
            return ILLEGAL
        if not all(_could_see(read, after) for read in self._reads.get(after.revision, ())):
            return ILLEGAL
        return after if response is not None else self._without_unseen_revisions(after)

    def _without_unseen_revisions(self, store: EtcdStore) -> EtcdStore:
        """Erase the new revision from keys where nobody asks for it, so that different orders reach the same state."""
        items = tuple(
            item._replace(revision=UNSEEN_REVISION)
            if item.revision == store.revision and (item.key, item.revision) not in self._mentioned
            else item
            for item in store.items
        )
        return store._replace(items=items)

    def _may_have_changed(self, before: EtcdStore, after: EtcdStore) -> bool:
        revision = after.revision
        if revision > self._last:
            return False
        put = {item.key: item.value for item in after.items if item.revision == revision}
        for key, value in self._written.get(revision, {}).items():
            if key not in put or (value is not ANY_VALUE and value != put[key]):
                return False
        if any(self._only_at.get(item, revision) != revision for item in put.items()):
            return False
        deleted = {item.key for item in before.items} - {item.key for item in after.items}
        return not any(self._is_stable(key, revision) for key in (*put, *deleted))

    def _is_stable(self, key: str, revision: int) -> bool:
        """Whether a response shows that this revision left the key alone."""
        starts, ends = self._stable.get(key, ((), ()))
        index = bisect_left(starts, revision)
        return index > 0 and ends[index - 1] >= revision
