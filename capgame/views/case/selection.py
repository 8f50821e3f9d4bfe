"""Chooses the requests that show an item of the account, and finds the same requests in another run of the night.

A case is the request that the checker blamed or that went unserved, with the one or two others that explain it.
Arrivals depend only on the seed, so every run of a night has the same requests at the same times.
"""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import dataclass, replace

from capgame.analyses.account.causes import FaultCause
from capgame.analyses.account.items import Basis, Item, Meter
from capgame.checkers.anomaly import Anomaly, AnomalyKind
from capgame.checkers.contracts import DATA_LOSS_KINDS
from capgame.checkers.history.operation import OK, Operation
from capgame.game.ledger.entries import UpdateState
from capgame.game.results.schema import DirtyRead
from capgame.sim.nemesis.runner import ActiveFault
from capgame.values.sequential import FEED_READ, POST, READ_OPERATIONS, REMOVE, SET_ACL
from capgame.values.units import SECOND_US
from capgame.views.case.product_run import ProductRun
from capgame.views.case.sides import ClusterLayout

# The first seat or dollar too many is the telling one. Other anomalies are clearest in the middle of a fault.
LIMIT_KINDS = (AnomalyKind.OVERSOLD, AnomalyKind.OVERDRAFT, AnomalyKind.NO_SEAT)
# updates that were acknowledged and later undone
UNDONE_UPDATE_KINDS = (*DATA_LOSS_KINDS, AnomalyKind.RESURRECTED_ITEM, AnomalyKind.MONEY_LOST, AnomalyKind.MONEY_MADE)
MAX_REQUESTS = 3
MAX_LOCK_REQUESTS = 4  # two workers each take the lock and run a job
MAX_CANDIDATES = 120  # bounds the search in a long night
CONTEXT_WINDOW_US = 3 * SECOND_US  # how far from the focus a request may be that only adds context


@dataclass(frozen=True, slots=True)
class Case:
    ops: tuple[Operation, ...]  # in the order of invocation
    focus: Operation  # the one that went wrong, or its counterpart in another run
    kind: AnomalyKind | None = None  # the anomaly that it illustrates, even if `focus` is an innocent counterpart
    anomaly: Anomaly | None = None  # what `focus` is blamed for
    dirty: DirtyRead | None = None  # if `focus` was correct: the earlier read that it was charged for contradicting
    causes: tuple[ActiveFault, ...] | None = None  # the faults that its item blames; None unless that was measured


def cases_of_item(product: ProductRun, item: Item) -> list[Case]:
    """Return the cases that show best what an item says. The first is the most typical."""
    explained = set(item.explanation.operations if item.explanation else ())  # membership tests only
    ops = [product.operation(op_id) for op_id in item.operations]
    ops = _prefer(ops, lambda op: op.group == item.regions[0])
    ops = _prefer(ops, lambda op: not product.went_well(op))  # a pool also has the harms that were free
    ops = _prefer(ops, lambda op: op.id in explained)
    ops = _prefer(ops, product.has_ended)
    ops = _prefer(ops, lambda op: not _removes_nothing(op))
    if item.basis is Basis.STRATEGY:  # a fault in the picture would look like the cause
        ops = _prefer(ops, lambda op: not product.run.judged.nemesis.holding(op.at))
    ops = ops[:MAX_CANDIDATES] if item.kind in LIMIT_KINDS else _from_the_middle(ops)
    causes = _blamed_faults(product, item)
    if item.meter is Meter.UPTIME:
        return [replace(_unserved_case(product, op), causes=causes) for op in ops]
    anomalies = dict(zip(item.operations, item.anomalies, strict=True))
    cases = [case for op in ops if (case := case_of_anomaly(product, anomalies[op.id]))]
    cases = _prefer(cases, lambda case: case.kind is item.kind)
    return [replace(case, causes=causes) for case in _clearest(product, cases)]


def case_of_anomaly(product: ProductRun, wanted: Anomaly) -> Case | None:
    """Return the case of an anomaly, or None if this product does not have it."""
    anomaly = product.same_anomaly(wanted)
    if anomaly is None or not anomaly.operations:
        return None
    blamed = product.operation(anomaly.operations[0])
    most = MAX_LOCK_REQUESTS if anomaly.kind is AnomalyKind.DOUBLE_EXECUTION else MAX_REQUESTS
    ops = [blamed]
    for op in reversed(_evidence(product, anomaly)):
        if op.key == blamed.key and len(ops) < most and len(product.layout.places([*ops, op])) <= 2:
            ops.append(op)
    ops.sort(key=lambda op: op.called)
    return Case(tuple(ops), blamed, anomaly.kind, anomaly, product.dirty_reads.get(anomaly))


def find_counterpart(product: ProductRun, case: Case) -> Case | None:
    """Return the requests of another run's case in this run, or None if one had another key or cannot be drawn."""
    ops = [match for op in case.ops if (match := product.same_request(op)) and match.key == op.key]
    if len(ops) < len(case.ops) or len(product.layout.places(ops)) > 2:
        return None
    if any(op.ended is None or _removes_nothing(op) for op in ops):
        return None
    focus = ops[case.ops.index(case.focus)]
    anomaly = product.anomaly_of(focus)
    return Case(tuple(ops), focus, case.kind, anomaly, product.dirty_reads.get(anomaly) if anomaly else None)


def is_overtaken_list(case: Case) -> bool:
    """Return whether a case is one author's list change and post, and then a read of that feed."""
    return [op.f for op in case.ops] == [SET_ACL, POST, FEED_READ]


def _blamed_faults(product: ProductRun, item: Item) -> tuple[ActiveFault, ...] | None:
    """Return the run's faults that an item names as causes, or None if its causes are unknown or pooled."""
    if item.basis in (Basis.UNKNOWN, Basis.POOLED):
        return None
    faults = [cause.fault for cause in item.causes if isinstance(cause, FaultCause)]
    return tuple(active for active in product.run.judged.nemesis.begun if active.fault in faults)


def _evidence(product: ProductRun, anomaly: Anomaly) -> list[Operation]:
    """Return the requests that explain the blamed one, the most important last."""
    blamed, *proof = map(product.operation, anomaly.operations)
    if dirty := product.dirty_reads.get(anomaly):
        return [dirty.update, dirty.read]
    if sale := product.refunded_sale(blamed):
        return [sale]
    if anomaly.kind is AnomalyKind.LEAK:
        return _overtaken_list(product, blamed) or proof
    if anomaly.kind in UNDONE_UPDATE_KINDS:
        competing = _competing_update(product, blamed, lambda op: _soon_after(op, blamed), earliest=True)
        return competing or _read_that_missed(product, blamed) or _write_that_hides(product, blamed)
    if anomaly.kind in LIMIT_KINDS:
        return _competing_update(product, blamed, lambda op: op.f == blamed.f and op.at < blamed.at) or proof
    return proof


def _clearest(product: ProductRun, cases: list[Case]) -> list[Case]:
    """Narrow the cases down to those that are easiest to follow. Earlier preferences outrank later ones."""
    cases = _prefer(cases, lambda case: all(map(product.has_ended, case.ops)))
    cases = _prefer(cases, is_overtaken_list)
    cases = _prefer(cases, lambda case: case.dirty is None or case.dirty.update in case.ops)
    cases = _prefer(cases, lambda case: len(product.layout.places(case.ops)) == 2)
    return _prefer(cases, lambda case: _begins_apart(product.layout, case))


def _begins_apart(layout: ClusterLayout, case: Case) -> bool:
    """Return whether the first request's node was cut off from the case's other node when the request was sent."""
    first = case.ops[0]
    nodes = [layout.node_of(op) for op in case.ops]
    peer = next((node for node in nodes if node != nodes[0]), layout.peer_of(first))
    return peer is not None and layout.separated(nodes[0], peer, first.at)


def _read_that_missed(product: ProductRun, update: Operation) -> list[Operation]:
    """Return the first stale read that missed an update, in a list, if it came soon after; else []."""
    for charge in product.service.judge.charges:
        if charge.anomaly.kind is AnomalyKind.STALE_READ and update.id in charge.anomaly.operations[1:]:
            read = product.operation(charge.anomaly.operations[0])
            return [read] if _soon_after(read, update) else []
    return []


def _write_that_hides(product: ProductRun, lost: Operation) -> list[Operation]:
    """Return the first later write of the key that the replicas kept, in a list; else []. It explains their value."""
    if not product.service.workload.reader.overwrites:
        return []
    fates = product.service.judge.ledger.fates
    for op in product.operations:
        if op.key == lost.key and op.at > lost.at and fates.get(op.id) is UpdateState.KEPT:
            return [op]
    return []


def _soon_after(op: Operation, earlier: Operation) -> bool:
    return 0 < op.at - earlier.at < CONTEXT_WINDOW_US


def _overtaken_list(product: ProductRun, read: Operation) -> list[Operation]:
    """Return the list change and the later post of one author, if the read saw that post without that change."""
    if SET_ACL not in product.service.workload.operations or read.f != FEED_READ:
        return []
    seen_post, seen_list = read.value
    updates = [op for op in product.operations if op.key == read.key and op.completion is OK]
    post = next((op for op in updates if op.f == POST and op.value == seen_post), None)
    if post is None:
        return []
    changes = [op for op in updates if op.f == SET_ACL and op.process == post.process and op.at < post.at]
    return [changes[-1], post] if changes and changes[-1].value > seen_list else []


def _competing_update(
    product: ProductRun, op: Operation, accept: Callable[[Operation], bool], *, earliest: bool = False
) -> list[Operation]:
    """Return the last, or the `earliest`, confirmed update of the same key on a replica that was cut off."""
    node = product.layout.node_of(op)
    candidates = product.operations if earliest else reversed(product.operations)
    for other in candidates:
        if other.key != op.key or other.completion is not OK or other.f in READ_OPERATIONS:
            continue
        if other.no or _removes_nothing(other) or not accept(other):
            continue
        other_node = product.layout.node_of(other)
        if other_node != node and product.layout.separated(node, other_node, other.at):
            return [other]
    return []


def _unserved_case(product: ProductRun, op: Operation) -> Case:
    """Return the case of a failed request, after a recent update across the cut if there was one.

    The request's replica cannot have heard of that update, which is why it must not guess.
    """

    def is_recent(other: Operation) -> bool:
        return other.ended is not None and 0 < op.at - other.ended < CONTEXT_WINDOW_US

    earlier = [other for other in _competing_update(product, op, is_recent) if not other.part_of]
    return Case((*earlier, op), op)


def _prefer[T](candidates: list[T], is_better: Callable[[T], bool]) -> list[T]:
    """Return the better candidates, or all if none is."""
    return [candidate for candidate in candidates if is_better(candidate)] or candidates


def _removes_nothing(op: Operation) -> bool:
    return op.f == REMOVE and not op.value


def _from_the_middle[T](items: Sequence[T], count: int = MAX_CANDIDATES) -> list[T]:
    """Return an evenly spaced sample of at most `count` items, ordered by their distance from the middle."""
    indexed = list(enumerate(items[:: len(items) // count + 1]))
    return [item for _, item in sorted(indexed, key=lambda pair: abs(2 * pair[0] - len(indexed)))]
