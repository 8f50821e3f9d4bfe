"""Chooses the requests that show what a run cost most, and finds the same requests in another run of the night.

A case is the request that the checker blamed or that went unserved, with the one or two others that explain it.
Arrivals depend only on the seed, so every run of a night has the same requests at the same times.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Sequence
from dataclasses import dataclass
from typing import TypeVar

from capgame.checkers.anomaly import Anomaly, AnomalyKind
from capgame.checkers.contracts import suspect_kinds
from capgame.game.headless import HeadlessRun
from capgame.game.results.dirty_reads import find_dirty_reads
from capgame.game.results.schema import DirtyRead, ProductResult, RunResult
from capgame.game.scoring.judge import Charge
from capgame.game.scoring.refusals import response_status
from capgame.game.update_holders import Holding, find_holdings
from capgame.history.operation import OK, Operation
from capgame.values.sequential import FEED_READ, POST, READ_OPERATIONS, REMOVE, SET_ACL
from capgame.values.units import SECOND_US
from capgame.views.case.sides import ClusterLayout
from capgame.views.sequence.story import LIMIT_KINDS, UNDONE_UPDATE_KINDS

T = TypeVar("T")

# The first seat or dollar too many is the telling one. Other anomalies are clearest in the middle of a fault.
MAX_CANDIDATES = 120  # bounds the search in a long night
CONTEXT_WINDOW_US = 3 * SECOND_US  # how long before an unserved request an update on the other side may be


@dataclass(frozen=True, slots=True)
class Case:
    ops: tuple[Operation, ...]  # in the order of invocation
    focus: Operation  # the one that went wrong, or its counterpart in another run
    kind: AnomalyKind | None = None  # the anomaly that it illustrates, even if `focus` is an innocent counterpart
    dirty: DirtyRead | None = None  # if `focus` was correct: the earlier read that it was charged for contradicting


class CaseFinder:
    """Searches the history of one product of a finished run."""

    def __init__(self, run: HeadlessRun, product: int) -> None:
        self.run, self.product = run, product
        self.service = run.judged.services[product]
        self.layout = ClusterLayout(self.service, run.judged.nemesis)
        self.result: RunResult | ProductResult = run.result.products[product] if run.result.products else run.result
        self.end_us = run.result.stopped_us or run.config.level.duration_us
        self._operations = self.service.judge.history.operations
        charges = reversed(self.service.judge.charges)
        self._charges = {number: charge for charge in charges for number in charge.anomaly.operations[:1]}
        self._dirty_reads = find_dirty_reads(self.service)
        self._by_arrival = {(op.at, op.group, op.f): op for op in self._operations}

    def charge_of(self, op: Operation) -> Charge | None:
        return self._charges.get(op.id)

    def went_well(self, op: Operation) -> bool:
        charge = self.charge_of(op)
        return op.in_time and not (charge and charge.price)

    def candidates(self) -> list[Case]:
        """Return cases of the run's wrong answers and of its unserved requests, the costlier of the two first."""
        wrong, unserved = self._anomaly_cases(self._costliest_anomalies()), self._unserved_cases()
        is_wrong_worse = self._broken_kinds or self.result.truth.points < self.result.uptime.points
        return [*wrong, *unserved] if is_wrong_worse else [*unserved, *wrong]

    def case_of(self, anomaly: Anomaly) -> Case | None:
        """Return the case of an anomaly that another run of this night found, or None if it is another product's."""
        own = (charge.anomaly for charge in self.service.judge.charges)
        same = (other for other in own if (other.kind, other.operations[:1]) == (anomaly.kind, anomaly.operations[:1]))
        return next(map(self._anomaly_case, same), None)

    def survives(self, op: Operation) -> bool:
        """Return whether some replica shows an update after the night."""
        return Holding.SHOWN in find_holdings(self.service, op).values()

    def counterpart(self, case: Case) -> Case | None:
        """Return the same requests in this run, or None if one of them had another key or cannot be drawn."""
        matches = {op.id: self._by_arrival.get((op.at, op.group, op.f)) for op in case.ops}
        ops = [match for op in case.ops if (match := matches[op.id]) and match.key == op.key]
        focus = matches[case.focus.id]
        if focus is None or len(ops) < len(case.ops) or len(self.layout.places(ops)) > 2:
            return None
        if any(op.ended is None or _removes_nothing(op) for op in ops):
            return None
        charge = self.charge_of(focus)
        return Case(tuple(ops), focus, case.kind, self._dirty_reads.get(charge.anomaly) if charge else None)

    @property
    def _broken_kinds(self) -> list[AnomalyKind]:
        return [
            kind for name, state in self.result.contracts.items() if state == "broken" for kind in suspect_kinds(name)
        ]

    def _costliest_anomalies(self) -> list[Anomaly]:
        """Return those of the kind that broke a contract or cost most."""
        charges, broken = self.service.judge.charges, self._broken_kinds
        prices: dict[AnomalyKind, float] = {}
        for charge in charges:
            if charge.price or charge.anomaly.kind in broken:
                prices[charge.anomaly.kind] = prices.get(charge.anomaly.kind, 0) + float(charge.price)
        worst = max(prices, key=lambda kind: (kind in broken, prices[kind]), default=None)
        return [charge.anomaly for charge in charges if charge.anomaly.kind is worst and charge.anomaly.operations]

    def _anomaly_cases(self, anomalies: Sequence[Anomaly]) -> list[Case]:
        """Return the cases that are equally clear, and clearer than the rest."""
        after_dirty_reads = [anomaly for anomaly in anomalies if anomaly in self._dirty_reads]
        if 2 * len(after_dirty_reads) > len(anomalies):  # as in the debrief's first line
            anomalies = after_dirty_reads
        is_limit = any(anomaly.kind in LIMIT_KINDS for anomaly in anomalies[:1])
        chosen = anomalies[:MAX_CANDIDATES] if is_limit else _from_the_middle(anomalies)
        rated = [(self._clarity(case), case) for case in map(self._anomaly_case, chosen)]
        best = max((clarity for clarity, _ in rated), default=())
        return [case for clarity, case in rated if clarity == best]

    def _anomaly_case(self, anomaly: Anomaly) -> Case:
        blamed, *evidence = (self._operations[number - 1] for number in anomaly.operations)
        if dirty := self._dirty_reads.get(anomaly):
            evidence = [dirty.update, dirty.read]
        elif anomaly.kind is AnomalyKind.LEAK:
            evidence = self._overtaken_list(blamed) or evidence
        elif anomaly.kind in UNDONE_UPDATE_KINDS:
            evidence = self._competing_update(blamed, lambda op: op.at > blamed.at, earliest=True)
        elif anomaly.kind in LIMIT_KINDS:
            evidence = self._competing_update(blamed, lambda op: op.f == blamed.f and op.at < blamed.at) or evidence
        ops = [blamed]
        for op in reversed(evidence):
            if op.key == blamed.key and len(ops) < 3 and len(self.layout.places([*ops, op])) <= 2:
                ops.append(op)
        return Case(tuple(sorted(ops, key=lambda op: op.called)), blamed, anomaly.kind, dirty)

    def _clarity(self, case: Case) -> tuple[bool, ...]:
        first = case.ops[0]
        nodes = [self.layout.node_of(op) for op in case.ops]
        peer = next((node for node in nodes if node != nodes[0]), self.layout.peer_of(first))
        return (
            all(op.ended is not None and op.ended <= self.end_us for op in case.ops),
            is_overtaken_list(case),
            case.dirty is not None and case.dirty.update in case.ops,
            len(self.layout.places(case.ops)) == 2,
            peer is not None and self.layout.separated(nodes[0], peer, first.at),
        )

    def _overtaken_list(self, read: Operation) -> list[Operation]:
        """Return the list change and the later post of one author, if the read saw that post without that change."""
        if SET_ACL not in self.service.workload.operations or read.f != FEED_READ:
            return []
        seen_post, seen_list = read.value
        updates = [op for op in self._operations if op.key == read.key and op.completion is OK]
        post = next((op for op in updates if op.f == POST and op.value == seen_post), None)
        if post is None:
            return []
        changes = [op for op in updates if op.f == SET_ACL and op.process == post.process and op.at < post.at]
        return [changes[-1], post] if changes and changes[-1].value > seen_list else []

    def _competing_update(
        self, op: Operation, accept: Callable[[Operation], bool], *, earliest: bool = False
    ) -> list[Operation]:
        """Return the last, or the `earliest`, confirmed update of the same key on a replica that was cut off."""
        node = self.layout.node_of(op)
        others = (
            other
            for other in (self._operations if earliest else reversed(self._operations))
            if other.key == op.key and other.completion is OK and other.f not in READ_OPERATIONS
            if not other.no and not _removes_nothing(other) and accept(other)
            if self.layout.node_of(other) != node and self.layout.separated(node, self.layout.node_of(other), other.at)
        )
        other = next(others, None)
        return [] if other is None else [other]

    def _unserved_cases(self) -> list[Case]:
        unserved = [op for op in self.service.judge.offered if not op.in_time and not _removes_nothing(op)]
        unserved = [op for op in unserved if op.ended is not None and op.ended <= self.end_us] or unserved
        sizes = Counter(map(_failure_of, unserved))
        groups = ([op for op in unserved if _failure_of(op) == failure] for failure, _ in sizes.most_common(4))
        return [self._unserved_case(op) for group in groups for op in _from_the_middle(group, MAX_CANDIDATES // 4)]

    def _unserved_case(self, op: Operation) -> Case:
        """Precede the request by an update that its replica cannot have heard of, which is why it must not guess."""

        def is_recent(other: Operation) -> bool:
            return other.ended is not None and 0 < op.at - other.ended < CONTEXT_WINDOW_US

        earlier = [other for other in self._competing_update(op, is_recent) if not other.part_of]
        return Case((*earlier, op), op)


def is_overtaken_list(case: Case) -> bool:
    """Return whether a case is one author's list change and post, and then a read of that feed."""
    return [op.f for op in case.ops] == [SET_ACL, POST, FEED_READ]


def _failure_of(op: Operation) -> tuple[object, ...]:
    return op.group, op.f, response_status(op), op.why


def _removes_nothing(op: Operation) -> bool:
    return op.f == REMOVE and not op.value


def _from_the_middle(items: Sequence[T], count: int = MAX_CANDIDATES) -> list[T]:
    """Return an evenly spaced sample of at most `count` items, ordered by their distance from the middle."""
    indexed = list(enumerate(items[:: len(items) // count + 1]))
    return [item for _, item in sorted(indexed, key=lambda pair: abs(2 * pair[0] - len(indexed)))]
