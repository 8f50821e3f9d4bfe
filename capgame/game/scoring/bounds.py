"""Upper bounds on availability: how many operations could have been served, given only the faults.

- **any-replica** (AP): the round trip to some live replica fits the deadline.
- **one-history**: one connected side serves at a time, and it must have the newest data. The side, and when it is
  better to wait, are chosen with hindsight.
- **majority** (CP): the serving node must reach a majority of the initial voters, and a write adds the round trip to
  that quorum. This bound is None for two nodes, where any fault defeats a majority.

Always majority <= one-history <= any-replica: two majorities share a voter, so the majority's choices are among those
open to hindsight, and whoever serves is a replica.

One-history is computed by dynamic programming over the set of nodes that hold the newest data (initially all):

1. A wiped disk holds nothing. A crashed or paused node keeps its data.
2. Data spreads instantly along every directed path of a segment.
3. A segment is served by one strongly connected component that contains a holder, or by none.
4. After writes, the holders are only the nodes that this component's data reaches. Greedily taking the best side of
   each segment would overestimate, because the side left behind stays stale.

Limitations: a segment is served by a single side, although several sides could correctly serve reads of keys that
nobody writes, so a strategy can beat one-history. Message loss, slowness, clocks and capacity are ignored. A connected
majority serves nothing if none of its members kept a disk from the previous majority, because acknowledged data is gone
and the ordering above would no longer hold.
"""

from __future__ import annotations

from bisect import bisect_right
from collections import Counter
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from enum import StrEnum
from typing import NamedTuple

from capgame.checkers.history.operation import Operation
from capgame.game.scoring.reachability import NetworkSegment, Reachability, compute_reachability
from capgame.values.sequential import READ_OPERATIONS

RequestClass = tuple[str, str, int]  # client group, operation name, deadline in microseconds
NodeSet = frozenset[str]


class AvailabilityBound(StrEnum):
    """The strictest way of serving that could have served an operation. The values appear in JSON."""

    MAJORITY = "yours"
    ONE_HISTORY = "hindsight"
    ANY_REPLICA = "theorem"  # only by answering without coordination
    NOBODY = "nobody"


class OfferedOperation(NamedTuple):
    """The fields of an operation that the bounds depend on. `at` is when it was first sent."""

    at: int
    group: str
    f: str
    deadline_us: int


@dataclass(frozen=True, slots=True)
class AvailabilityBounds:
    """How many of the offered operations could have been served under each bound."""

    offered: int
    majority: int | None
    one_history: int
    any_replica: int
    lowest: tuple[AvailabilityBound, ...]  # the strictest bound that serves each operation, in the order of invocation

    def share(self, served: int) -> float:
        """Return `served` as a fraction of the offered operations; 1.0 if none was offered."""
        return served / self.offered if self.offered else 1.0


def compute_bounds(
    segments: Sequence[NetworkSegment],
    asked: Sequence[OfferedOperation | Operation],
    voters: Sequence[str],
    witnesses: Sequence[str] = (),
    resource: Sequence[str] = (),
) -> AvailabilityBounds:
    """Compute the bounds for a shift. `segments` must be in order and without gaps.

    `voters` are the initial members. `witnesses` count towards a majority but hold no data and serve nobody. If there
    is a `resource`, a client that cannot reach it cannot be served at all.
    """
    begins = [segment.begins for segment in segments]
    classified = [(bisect_right(begins, op.at) - 1, (op.group, op.f, op.deadline_us)) for op in asked]
    counts: Counter[tuple[int, RequestClass]] = Counter(classified)
    assert all(index >= 0 for index, _ in counts), "a request precedes the first segment"
    with_reachability = zip(segments, compute_reachability(segments), strict=True)
    demands = [SegmentDemand(segment.wiped, reach, voters, witnesses, resource) for segment, reach in with_reachability]
    for (index, kind), count in counts.items():
        demands[index].offered[kind] = count
    majority_sides = choose_majority_sides(demands, voters)
    history_sides = choose_one_history_sides(demands, voters)
    bound_of = {
        (index, kind): _lowest_bound(demands[index], majority_sides[index], history_sides[index], kind)
        for index, kind in counts
    }
    totals = {
        bound: sum(counts[key] for key, lowest in bound_of.items() if lowest is bound) for bound in AvailabilityBound
    }
    return AvailabilityBounds(
        offered=len(asked),
        majority=None if len(voters) == 2 else totals[AvailabilityBound.MAJORITY],
        one_history=sum(demand.served_by(side) for demand, side in zip(demands, history_sides, strict=True)),
        any_replica=len(asked) - totals[AvailabilityBound.NOBODY],
        lowest=tuple([bound_of[key] for key in classified]),
    )


class SegmentDemand:
    """The operations offered during one network segment, and which nodes could serve them."""

    def __init__(
        self,
        wiped: Iterable[str],
        reach: Reachability,
        voters: Sequence[str],
        witnesses: Sequence[str] = (),
        resource: Sequence[str] = (),
    ) -> None:
        self.wiped = frozenset(wiped)
        self.reach = reach
        self.offered: Counter[RequestClass] = Counter()
        self._voters = tuple(voters)
        self._resource = tuple(resource)
        self.empty = frozenset(witnesses)  # nodes that store no data
        self._quorum = len(voters) // 2 + 1

    def can_serve(self, side: Iterable[str], kind: RequestClass) -> bool:
        """Return whether some replica in `side` can answer in time without coordination."""
        group = kind[0]
        left_us = self._time_budget_us(kind)
        copies = [node for node in side if node not in self.empty]
        return any(_is_within(self.reach.client_trip_us(group, node), left_us) for node in copies)

    def can_agree(self, side: Iterable[str], kind: RequestClass) -> bool:
        """Return whether some replica in `side` can answer in time if writes wait for a quorum."""
        group, f, _ = kind
        if f in READ_OPERATIONS:
            return self.can_serve(side, kind)
        left_us = self._time_budget_us(kind)
        copies = [node for node in side if node not in self.empty]
        return any(
            _is_within(self.reach.client_trip_us(group, node), left_us - self._quorum_trip_us(node)) for node in copies
        )

    def served_by(self, side: NodeSet | None) -> int:
        """Return how many of this segment's operations `side` can serve. None means that nobody serves."""
        if side is None:
            return 0
        return sum(count for kind, count in self.offered.items() if self.can_serve(side, kind))

    def writes(self, side: NodeSet) -> bool:
        """Return whether `side` would serve a write, which makes all replicas that it cannot reach stale."""
        return any(kind[1] not in READ_OPERATIONS and self.can_serve(side, kind) for kind in self.offered)

    def holders_after(self, held: NodeSet, side: NodeSet | None) -> NodeSet:
        """Return the nodes with the newest data after `side` has served, given those that `held` it before."""
        return self.reach.spread(side) - self.empty if side is not None and self.writes(side) else held

    def _time_budget_us(self, kind: RequestClass) -> int:
        """Return the deadline minus the round trip to the resource; -1 if the resource is unreachable."""
        group, _, deadline_us = kind
        trips = [self.reach.direct_rtt_us(group, name) for name in self._resource]
        return -1 if None in trips else deadline_us - sum(trip for trip in trips if trip is not None)

    def _quorum_trip_us(self, node: str) -> int:
        """Return the round trip to the voter that completes a majority. A node's own vote takes no time."""
        trips = sorted(trip for voter in self._voters if (trip := self.reach.round_trip_us(node, voter)) is not None)
        return trips[self._quorum - 1]


def choose_majority_sides(stretches: Sequence[SegmentDemand], voters: Sequence[str]) -> list[NodeSet | None]:
    """Return each segment's majority component; None if there is none or it has lost the previous majority's data."""
    if len(voters) == 2:
        return [None] * len(stretches)
    sides: list[NodeSet | None] = []
    holders: NodeSet = frozenset(voters)
    for demand in stretches:
        holders -= demand.wiped
        side = _majority_component(demand, voters)
        if side is not None and not side & holders:
            side = None
        holders = side or holders
        sides.append(side)
    return sides


def choose_one_history_sides(stretches: Sequence[SegmentDemand], voters: Sequence[str]) -> list[NodeSet | None]:
    """Return the side that serves each segment (None: nobody), maximizing the total number of operations served."""
    best: dict[NodeSet, int] = {frozenset(voters) - (stretches[0].empty if stretches else frozenset()): 0}
    steps: list[dict[NodeSet, tuple[NodeSet, NodeSet | None]]] = []
    for demand in stretches:
        best, step = _extend_plans(demand, best)
        steps.append(step)
    state = max(best, key=lambda holders: best[holders])  # ties go to the first entry, which is deterministic
    chosen: list[NodeSet | None] = []
    for step in reversed(steps):
        state, side = step[state]
        chosen.append(side)
    return chosen[::-1]


def _extend_plans(
    demand: SegmentDemand, best: dict[NodeSet, int]
) -> tuple[dict[NodeSet, int], dict[NodeSet, tuple[NodeSet, NodeSet | None]]]:
    """Advance the dynamic programme by one segment.

    Return the best total for each resulting set of holders, and the (previous holders, side) that achieves it.
    """
    next_best: dict[NodeSet, int] = {}
    backpointers: dict[NodeSet, tuple[NodeSet, NodeSet | None]] = {}
    for holders, served in best.items():
        held = demand.reach.spread(holders - demand.wiped) - demand.empty
        for side in candidate_sides(demand, held):
            after = demand.holders_after(held, side)
            total = served + demand.served_by(side)
            if total > next_best.get(after, -1):
                next_best[after] = total
                backpointers[after] = holders, side
    return next_best, backpointers


def candidate_sides(stretch: SegmentDemand, held: NodeSet) -> list[NodeSet | None]:
    """Return the components that contain a holder, largest first, followed by None for serving nobody."""
    touching = [component for component in stretch.reach.components if component & held]
    return [*sorted(touching, key=lambda component: -len(component)), None]


def _lowest_bound(
    demand: SegmentDemand, majority_side: NodeSet | None, history_side: NodeSet | None, kind: RequestClass
) -> AvailabilityBound:
    if majority_side is not None and demand.can_agree(majority_side, kind):
        return AvailabilityBound.MAJORITY
    if history_side is not None and demand.can_serve(history_side, kind):
        return AvailabilityBound.ONE_HISTORY
    return AvailabilityBound.ANY_REPLICA if demand.can_serve(demand.reach.live, kind) else AvailabilityBound.NOBODY


def _majority_component(demand: SegmentDemand, voters: Sequence[str]) -> NodeSet | None:
    """Return the component that contains a majority of the voters, or None. There is at most one."""
    quorum = len(voters) // 2 + 1
    return next((side for side in demand.reach.components if len(side & frozenset(voters)) >= quorum), None)


def _is_within(trip_us: int | None, limit_us: int) -> bool:
    return trip_us is not None and trip_us <= limit_us
