"""Says why requests failed, from their errors and from the true state of the cluster at the time.

The cluster's state is gone by the time that the causes are known, so this takes two steps:

1. While the night is recorded, `FailureLog.sample` notes every *candidate* reason of each failed request, the likeliest
   first: "its leader was slow", "it was too far away".
2. After the reruns, `FailureLog.explain` gives each request its first candidate that agrees with them (`agreement.py`),
   and returns the commonest.

*Calm* means without any fault or move: before the night's first, or in a rerun that leaves them all out.
"""

from __future__ import annotations

import statistics
from collections import Counter, defaultdict
from collections.abc import Hashable, Iterable, Iterator, Mapping, Sequence
from contextlib import contextmanager
from dataclasses import replace

from capgame.analyses.account import reasons
from capgame.analyses.account.agreement import SWITCHES, Agreement, likeness
from capgame.analyses.account.causes import Causes
from capgame.analyses.account.detours import common_detour, find_detour
from capgame.analyses.account.distance import explains, find_distance, find_server, find_way_round_slow
from capgame.analyses.account.findings import SPLIT_MIN_COUNT, SPLIT_MIN_PART, calm_until_us
from capgame.analyses.account.items import Item
from capgame.analyses.account.obstacles import (
    STOPPED,
    ClusterState,
    Obstacle,
    ObstacleKind,
    failure_obstacles,
    lateness_obstacles,
    peer_trouble,
)
from capgame.analyses.account.quorums import slow_quorum, small_quorum
from capgame.analyses.account.reasons import Explanation, Reason
from capgame.analyses.account.true_state import read_cluster
from capgame.checkers.history.operation import OK, Operation
from capgame.game.inspection import ask
from capgame.game.results.latency import measure_latency
from capgame.game.scoring.refusals import ResponseStatus, measure_lateness, response_status
from capgame.game.service import Service
from capgame.game.session import Session
from capgame.i18n import tr
from capgame.i18n.reasons import ReasonCode, as_reason, reason_code
from capgame.runtime.user_errors import print_notice
from capgame.sim.requests import CLIENT_PREFIX
from capgame.strategies.latency import majority_round_trip_us
from capgame.values.sequential import READ_OPERATIONS

ELECTION_TIMEOUT_KNOB = "election-timeout"  # by name, so that a run on another strategy doesn't import Raft
# These errors say only that somebody gave up, and not what they were waiting for.
SYMPTOMS = (ReasonCode.NO_ANSWER, ReasonCode.CANNOT_REACH)


class FailureLog:
    """Follows the requests of a running session, and notes the possible reasons of each that fails."""

    def __init__(self) -> None:
        self._reasons: dict[tuple[str, int], tuple[Reason, ...]] = {}  # by product and operation, the likeliest first
        self._earlier: dict[tuple[str, int], tuple[Reason, ...]] = {}  # before the last change while it was open
        self._states: dict[tuple[str, int], ClusterState] = {}  # when each was seen to have failed
        self._detours: dict[tuple[str, int], reasons.MissedDetour | None] = {}
        self._leaderless: dict[str, bool] = {}  # by product: whether the previous sample saw that it had no leader
        self._read = Counter[str]()  # how much of each product's history has been read
        self._open = defaultdict[str, list[Operation]](list)

    def sample(self, session: Session, since_us: int) -> None:
        """Note the possible reasons of each request that has just failed, if it was sent from `since_us` on."""
        for service in session.services:
            failed = self._newly_failed(service, since_us)
            was_leaderless = self._leaderless.pop(service.name, False) or not service.cluster.leaderships
            if not failed:
                continue
            with _optional():
                state = read_cluster(service, session.nemesis)
                self._leaderless[service.name] = state.lacks_leader
                # A leader may have stepped down only after a request had ended, as in a transfer.
                since_previous = replace(state, lacks_leader=state.lacks_leader and was_leaderless)
                self._note_reasons(service, state, [op for op in failed if op.completion is None])
                self._note_reasons(service, since_previous, [op for op in failed if op.completion is not None])

    def sample_open(self, session: Session) -> None:
        """Note what is in the way of the requests that are still open. Call it after `sample`, before a change.

        A request that fails just after a fault has ended may have spent nearly all of its time waiting on that fault.
        """
        for service in session.services:
            if self._open[service.name]:
                with _optional():
                    state = read_cluster(service, session.nemesis)
                    for op in self._open[service.name]:
                        self._earlier[service.name, op.id] = tuple(_find_reasons(service, state, op))

    def explain(
        self, item: Item, operations: Sequence[Operation], suspects: Causes, calm_errors: Iterable[str]
    ) -> Explanation | None:
        """Return the commonest reason for an item's failures, if it is common enough and agrees with the causes.

        `calm_errors` recurred without any of the night's `suspects`.
        """
        until_us = calm_until_us(suspects)
        calm = [op for op in operations if op.at + op.deadline_us < until_us]
        calm_symptoms = {self.symptom(item.product, op) for op in calm}
        calm_symptoms.update(likeness(reasons.Refusal(error)) for error in calm_errors)
        agreement = Agreement(item, suspects, calm_symptoms)
        alike = defaultdict[Hashable, dict[int, Reason]](dict)
        for op in operations:
            for candidate in self._candidates(item.product, op):
                if reason := agreement.accept(candidate, op):
                    alike[likeness(reason)][op.id] = reason
                    break
        commonest, *others = sorted(alike.values(), key=len, reverse=True) or [{}]
        if not reasons.is_worth_naming(len(commonest), len(operations)):
            return None
        is_partial = reasons.is_partial(len(commonest), len(operations))
        reason = _typical(commonest, operations)
        detours = [self._detours.get((item.product, op.id)) for op in operations]
        second = _second_explanation(reason, others, operations)
        return Explanation(reason, tuple(commonest), is_partial, common_detour(detours), second)

    def symptom(self, product: str, op: Operation) -> Hashable:
        """Return a key for a request's likeliest reason, which is equal for requests that failed in the same way."""
        return next(map(likeness, self._evident_candidates(product, op)), None)

    def troubled_nodes(self, product: str, op: Operation) -> list[str]:
        """Return the nodes whose state was in a failed request's way."""
        reason = next(self._evident_candidates(product, op), None)
        return [node for node, _ in reasons.troubles_in(reason)]

    def _evident_candidates(self, product: str, op: Operation) -> Iterator[Reason]:
        """Yield the candidates that need no rerun to confirm them. Many requests get across a bad link."""
        return (reason for reason in self._candidates(product, op) if not isinstance(reason, reasons.BadLink))

    def _candidates(self, product: str, op: Operation) -> Iterator[Reason]:
        """Yield a failed request's possible reasons: those noted at the time, then what its own outcome says."""
        for reason in (*self._reasons.get((product, op.id), ()), *self._earlier.get((product, op.id), ())):
            if not isinstance(reason, reasons.TooFar) or explains(reason, op):
                yield reason
        if response_status(op) is ResponseStatus.LATE:
            yield reasons.Late(0, op.deadline_us)  # `_typical` measures them together
        elif op.why and reason_code(op.why) not in SYMPTOMS:
            yield reasons.Refusal(op.why)
        elif op.why and (state := self._states.get((product, op.id))):
            yield from _silent_peer(state, op)

    def _newly_failed(self, service: Service, since_us: int) -> list[Operation]:
        """Return the requests that have failed or passed their deadline since the last call, and keep the open ones."""
        history = service.judge.history.operations
        new = [op for op in history[self._read[service.name] :] if op.at >= since_us and not op.part_of]
        self._read[service.name] = len(history)
        failed = []
        still_open = []
        for op in (*self._open[service.name], *new):
            if op.completion is None and service.timeline.now <= op.at + op.deadline_us:
                still_open.append(op)
            elif not op.in_time:
                failed.append(op)
        self._open[service.name] = still_open
        return failed

    def _note_reasons(self, service: Service, state: ClusterState, failed: Sequence[Operation]) -> None:
        """Store each failed request's possible reasons and the cluster's state. Like requests are examined once."""
        known: dict[Hashable, tuple[Reason, ...]] = {}
        detours: dict[Hashable, reasons.MissedDetour | None] = {}
        for op in failed:
            depends_on_key = reason_code(op.why) is ReasonCode.NO_SHARE or service.inspector.reads_from_quorum
            situation = op.group, op.asked, op.f, op.completion, op.why, op.key if depends_on_key else ""
            if situation not in known:
                known[situation] = tuple(_find_reasons(service, state, op))
                detours[situation] = find_detour(service, state, op)
            self._reasons[service.name, op.id] = known[situation]
            self._detours[service.name, op.id] = detours[situation]
            self._states[service.name, op.id] = state


@contextmanager
def _optional() -> Iterator[None]:
    """Turn an exception into a notice. The hooks of a user's strategy may raise, and a reason is optional."""
    try:
        yield
    except Exception as error:
        print_notice(tr("account.no-reasons", why=repr(error)))


def _find_reasons(service: Service, state: ClusterState, op: Operation) -> Iterator[Reason]:
    """Yield what in the cluster's set-up or state can have made a request fail or be late, the likeliest first."""
    if service.workload.hold_us >= op.deadline_us:
        yield reasons.OverlongJob(service.workload.hold_us, op.deadline_us)
    if reason_code(op.why) in SWITCHES:  # the rest matters only if the request would have failed without that move
        yield reasons.Refusal(op.why)
    if op.asked is not None and op.asked in state.nodes:
        yield from _reasons_at(service, state, op, op.asked)


def _reasons_at(service: Service, state: ClusterState, op: Operation, node: str) -> Iterator[Reason]:
    """Yield the possible reasons that depend on the `node` to which a request went, the likeliest first."""
    if reason_code(op.why) is ReasonCode.NO_SHARE:
        yield from _exhausted_share(service, node, op.key)
    if op.completion is OK:
        distance = find_distance(service, state, op, node)
        if distance and distance.is_beyond_deadline:
            yield distance
        obstacles = lateness_obstacles(state, op.group, [node])
    elif reason_code(op.why) is ReasonCode.OVERLOADED:  # it was turned away before any other obstacle could matter
        obstacles = lateness_obstacles(state, op.group, [node])
    else:
        yield from _short_timeout(service)
        yield from _too_few_running(service, state)
        yield from small_quorum(service, state, op, node)
        obstacles = failure_obstacles(state, op.group, [node], timed_out=True)  # reruns confirm a bad link
    is_isolated = all(state.is_cut(CLIENT_PREFIX + op.group, name) for name in service.cluster.copies)
    if is_isolated and service.level.cluster.client_failover:
        yield reasons.NoReplicaInReach()
    for obstacle in _in_way_of_reads(obstacles) if op.f in READ_OPERATIONS else obstacles:
        yield _as_reason(service, state, obstacle)
    yield from slow_quorum(service, state, op, find_server(service, state, op, node))
    if not op.why or reason_code(op.why) in SYMPTOMS:  # a refusal has a reason of its own
        yield from _distances(service, state, op, node)


def _distances(service: Service, state: ClusterState, op: Operation, node: str) -> Iterator[Reason]:
    """Yield the ways that a request may have gone. Only the time of an answer shows that it avoided a slow replica."""
    if distance := find_distance(service, state, op, node):
        yield distance
    if op.completion in (OK, None) and (longer := find_way_round_slow(service, state, op, node)):
        yield longer


def _in_way_of_reads(obstacles: Iterable[Obstacle]) -> list[Obstacle]:
    """Leave out what stops only writes. A read seldom waits for a peer, so that comes last."""
    relevant = [obstacle for obstacle in obstacles if not obstacle.stops_only_writes]
    return sorted(relevant, key=lambda obstacle: obstacle.kind is ObstacleKind.AWAITED_PEERS)


def _exhausted_share(service: Service, node: str, key: str) -> Iterator[Reason]:
    """Yield the reason that a node's share of a stock ran out, unless nothing is known of the rest of the stock."""
    inspector = service.inspector
    shares = [ask(inspector.share_of, name, key) for name in service.cluster.members if name != node]
    elsewhere = sum(share for share in shares if share)
    wiped = tuple(sorted(ask(inspector.stranded_stock) or ()))
    if None in shares and not (elsewhere or wiped):  # a node that is down may hold the rest
        return
    region = service.cluster.machines[node].region
    yield reasons.ShareExhausted(node, region, elsewhere, service.workload.words.money, wiped)


def _short_timeout(service: Service) -> Iterator[Reason]:
    """Yield a reason if the election timeout is no longer than any node's round trip to a majority."""
    cluster = service.cluster
    timeout_us = cluster.knobs.get(ELECTION_TIMEOUT_KNOB)
    if not isinstance(timeout_us, int) or not service.config.strategy.by_majority:
        return
    round_trip_us = min(majority_round_trip_us(cluster.geography, name) for name in cluster.members)
    if timeout_us <= round_trip_us:
        yield reasons.ShortTimeout(timeout_us, round_trip_us)


def _too_few_running(service: Service, state: ClusterState) -> Iterator[Reason]:
    """Yield a reason if no running node has a majority of running voters, wherever the request went."""
    running = [name for name, node in state.nodes.items() if node.voters and node.outage not in STOPPED]
    if service.config.strategy.by_majority and not running:
        yield _lack_of_majority(service, "", 0, len(state.members))
    counts = {}
    for name in running:
        voters = state.nodes[name].voters
        counts[voters] = sum(voter in running for voter in voters)
    if counts and all(2 * count <= len(voters) for voters, count in counts.items()):
        voters, count = next(iter(counts.items()))
        yield _lack_of_majority(service, "", count, len(voters))


def _as_reason(service: Service, state: ClusterState, obstacle: Obstacle) -> Reason:
    """Turn an obstacle into a reason. A missing majority gets its counts of replicas."""
    if obstacle.kind is ObstacleKind.NO_MAJORITY:
        node = state.nodes[obstacle.path[-1]]
        return _lack_of_majority(service, obstacle.path[-1], node.heard_voters, len(node.voters))
    if obstacle.kind is ObstacleKind.DEGRADED_LINK:
        link = state.link_faults[obstacle.link_fault]
        assert link.fault is not None, "the true state has every link's fault"
        return reasons.BadLink(obstacle.path[0], link.fault, link.target)
    return reasons.Blocked(obstacle, service.config.strategy.leader_word())


def _lack_of_majority(service: Service, node: str, available: int, total: int) -> Reason:
    strategy = service.config.strategy
    needed_for = "majority" if strategy.leaderless or strategy.in_line else "leader"
    return reasons.TooFewReplicas(node, available, total, total // 2 + 1, needed_for)


def _silent_peer(state: ClusterState, op: Operation) -> Iterator[Reason]:
    """Yield what was wrong with the node that an error blames for not answering, such as a chain's tail."""
    error = as_reason(op.why)
    peer = error.params.get("node", "") if error else ""
    if op.asked and peer in state.nodes and peer != op.asked and (trouble := peer_trouble(state, op.asked, peer)):
        yield reasons.Blocked(Obstacle(ObstacleKind.AWAITED_PEERS, (op.asked,), ((peer, trouble),)))


def _second_explanation(
    first: Reason, others: Iterable[Mapping[int, Reason]], operations: Sequence[Operation]
) -> Explanation | None:
    """Return the commonest of the `others` that covers many requests, if it or the `first` is a flaw of the design.

    That answers were late adds nothing to any reason.
    """
    for alike in others:
        if len(alike) < max(SPLIT_MIN_COUNT, SPLIT_MIN_PART * len(operations)):
            break
        second = _typical(alike, operations)
        is_about_design = isinstance(first, reasons.DesignFlaw) or isinstance(second, reasons.DesignFlaw)
        if is_about_design and not isinstance(second, reasons.Late):
            return Explanation(second, tuple(alike), is_partial=True)
    return None


def _typical(alike: Mapping[int, Reason], operations: Sequence[Operation]) -> Reason:
    """Return the commonest of some like reasons, with the median of a figure that varies."""
    [(reason, _)] = Counter(alike.values()).most_common(1)
    if isinstance(reason, reasons.Late):
        median_ms, deadline_ms, _ = measure_lateness([op for op in operations if op.id in alike])
        return reasons.Late(1000 * median_ms, 1000 * deadline_ms)
    if isinstance(reason, reasons.TooFar):
        return _typical_distance(alike, operations)
    if isinstance(reason, reasons.SlowQuorum):
        nodes = {other.nodes[0] for other in alike.values() if isinstance(other, reasons.SlowQuorum)}
        return replace(reason, nodes=tuple(sorted(nodes)))
    if isinstance(reason, reasons.ShareExhausted):
        shares = [share for share in alike.values() if isinstance(share, reasons.ShareExhausted)]
        [(node, _)] = Counter(share.node for share in shares).most_common(1)
        at_node = [share for share in shares if share.node == node]
        elsewhere = statistics.median_low(share.elsewhere for share in at_node)
        return replace(at_node[len(at_node) // 2], elsewhere=elsewhere)
    if isinstance(reason, reasons.Blocked) and reason.obstacle.is_at_asked_node:
        return replace(reason, obstacle=_with_all_asked_nodes(reason.obstacle, alike.values()))
    return reason


def _typical_distance(alike: Mapping[int, Reason], operations: Sequence[Operation]) -> reasons.TooFar:
    """Return the commonest way of some requests, with the median time of the answers that came by it."""
    distances = {op_id: reason for op_id, reason in alike.items() if isinstance(reason, reasons.TooFar)}
    # A request to a node that knew no leader has no known way.
    ways = Counter(distance.hops for distance in distances.values() if distance.hops)
    hops = max(ways, key=ways.__getitem__, default=())
    same_way = {op_id: distance for op_id, distance in distances.items() if distance.hops == hops}
    [(typical, _)] = Counter(same_way.values()).most_common(1)
    with_deadline = (op for op in operations if op.id in same_way and op.deadline_us == typical.deadline_us)
    return replace(typical, median_us=measure_latency(with_deadline).median_us)


def _with_all_asked_nodes(typical: Obstacle, alike: Iterable[Reason]) -> Obstacle:
    """Return the obstacle with every troubled node that these requests went to, not only the commonest."""
    obstacles = [reason.obstacle for reason in alike if isinstance(reason, reasons.Blocked)]
    troubles = {obstacle.troubles[0] for obstacle in obstacles if obstacle.is_at_asked_node}
    return replace(typical, troubles=tuple(sorted(troubles)))
