"""Says why an item's requests came to harm, in the protocol's terms."""

from __future__ import annotations

from collections import defaultdict

from capgame.analyses.account import reasons
from capgame.analyses.account.obstacles import ObstacleKind, Trouble
from capgame.analyses.account.reasons import Explanation, NoFailover, NoPromotion, Reason
from capgame.game.results.schema import Takeover
from capgame.i18n import join_clauses, join_names, join_sentences, region_name, tr, tr_reason, tr_term
from capgame.sim.nemesis.descriptions import describe_link_text
from capgame.values.declined_failover import FailoverObstacle
from capgame.values.sequential import READ, WRITE
from capgame.values.units import format_clock, format_duration, format_ms, format_seconds
from capgame.views.wording.dirty_reads import name_nodes

_LINK_MESSAGES = {  # by whether messages are delayed, and whether they are lost
    (True, False): "account.link-slow",
    (False, True): "account.link-lossy",
    (True, True): "account.link-slow-and-lossy",
}


def describe_explanation(explanation: Explanation | None, start_us: int) -> str:
    """Put an item's reason into a sentence, or return "" without one. Its times count from `start_us`."""
    if explanation is None:
        return ""
    sentence = _describe_reason(explanation.reason, start_us)
    if second := explanation.second:
        sentence = join_sentences(
            tr("account.for-count", count=len(explanation.operations), sentence=sentence),
            tr("account.for-count", count=len(second.operations), sentence=_describe_reason(second.reason, start_us)),
        )
    elif explanation.is_partial:
        sentence = tr("account.in-part", sentence=sentence)
    return join_sentences(sentence, _describe_detour(explanation.detour))


def describe_failover(failover: Takeover | NoFailover | NoPromotion | None, start_us: int, *, in_drill: bool) -> str:
    """Say when the cluster failed over, or that its monitor or the player did not. Return "" for None."""
    if failover is None:
        return ""
    if isinstance(failover, NoPromotion):
        return join_sentences(tr("account.no-promotion"), _describe_promotion(failover.promotion, start_us, in_drill))
    if isinstance(failover, Takeover):
        at = _clock(failover.at_us - start_us)
        return tr("account.failover", at=at, node=failover.node, previous=failover.previous)
    first = failover.first
    detail = tr_reason(first.detail) if first.obstacle is FailoverObstacle.OTHER else first.detail
    why = tr(f"account.declined-{first.obstacle}", primary=first.primary, detail=detail)
    since = _clock(first.at_us - start_us)
    declined = tr("account.declined", since=since, until=_clock(failover.until_us - start_us), why=why)
    return join_sentences(describe_failover(failover.earlier, start_us, in_drill=in_drill), declined)


def _describe_promotion(promotion: reasons.Promotion | None, start_us: int, in_drill: bool) -> str:
    if promotion is None:
        return ""
    at = _clock(promotion.at_us - start_us)
    if promotion.wins:
        # Only one scenario of a drill was run again, and another may still be lost.
        message_id = "account.promotion-wins-scenario" if in_drill else "account.promotion-wins"
        return tr(message_id, move=promotion.move.text, at=at)
    return tr("account.promotion-saves", move=promotion.move.text, at=at, count=promotion.saved)


def _describe_detour(detour: reasons.MissedDetour | None) -> str:
    if detour is None:
        return ""
    other = tr("account.the-majority")
    if detour.leader:
        other = tr("account.the-leader", leader=detour.leader, role=tr_term(detour.leader_role))
    message_id = "account.stayed-refused" if detour.were_refused else "account.stayed-unserved"
    return tr(message_id, nodes=join_names(detour.nodes), other=other)


def _describe_reason(reason: Reason, start_us: int) -> str:
    match reason:
        case reasons.Blocked() | reasons.BadLink() | reasons.NoReplicaInReach():
            return _describe_path(reason)
        case reasons.TooFewReplicas() | reasons.CopiesTogether() | reasons.SlowQuorum():
            return _describe_quorum(reason)
        case reasons.ShareExhausted():
            return _describe_share(reason)
        case reasons.Refusal(error):
            return tr("account.error", error=tr_reason(error))
        case (
            reasons.ShortTimeout() | reasons.OverlongJob() | reasons.ExpiredLease() | reasons.TooFar() | reasons.Late()
        ):
            return _describe_timing(reason)
        case _:
            return _describe_wrong_data(reason, start_us)


def _describe_quorum(reason: reasons.TooFewReplicas | reasons.CopiesTogether | reasons.SlowQuorum) -> str:
    match reason:
        case reasons.TooFewReplicas(node, available, total, needed, needed_for):
            need = tr(f"account.needs-{needed_for}", needed=needed)
            message_id = "account.few-reached" if node else "account.few-running"
            return tr(message_id, node=node, count=available, total=total, need=need)
        case reasons.CopiesTogether(region, count, total, needed, needed_for):
            need = tr(f"account.needs-{needed_for}", needed=needed)
            return tr("account.copies-together", count=count, total=total, region=region_name(region), need=need)
        case reasons.SlowQuorum(nodes, troubles, needed):
            slow = join_names([name for name, _ in troubles], "or")
            return tr("account.slow-quorum", nodes=join_names(nodes), count=len(nodes), needed=needed, slow=slow)


def _describe_wrong_data(reason: reasons.WrongData, start_us: int) -> str:
    match reason:
        case reasons.MechanismSeen():
            return _describe_mechanism(reason, start_us)
        case reasons.NoSeatLeft(nodes):
            return tr("account.no-seat-left", by=name_nodes(nodes))
        case reasons.LastingFork(nodes):
            return tr("account.lasting-fork", nodes=join_names(nodes))
        case reasons.DirtyReads(nodes):
            return tr("account.dirty-reads", by=name_nodes(nodes))
        case reasons.OverlappingWrites():
            return tr("account.overlapping-writes")
        case reasons.ForcedCluster(nodes, voters):
            return tr("account.forced-cluster", voters=join_names(voters), by=name_nodes(nodes))


def _describe_path(reason: reasons.Blocked | reasons.BadLink | reasons.NoReplicaInReach) -> str:
    match reason:
        case reasons.Blocked():
            return _describe_obstacle(reason)
        case reasons.BadLink(node, fault, target):
            message_id = _LINK_MESSAGES[bool(fault.amount("delay")), bool(fault.amount("loss"))]
            return tr(message_id, node=node, road=describe_link_text(target))
        case reasons.NoReplicaInReach():
            return tr("account.no-replica-in-reach")


def _describe_timing(
    reason: reasons.ShortTimeout | reasons.OverlongJob | reasons.ExpiredLease | reasons.TooFar | reasons.Late,
) -> str:
    match reason:
        case reasons.ExpiredLease(held_us, ttl_us):
            return tr("account.lease-expired", held=format_seconds(held_us), ttl=format_seconds(ttl_us))
        case reasons.ShortTimeout(timeout_us, round_trip_us):
            return tr("account.short-timeout", timeout=format_ms(timeout_us), trip=format_ms(round_trip_us))
        case reasons.OverlongJob(hold_us, deadline_us):
            return tr("mechanisms.overlong-job", hold=format_duration(hold_us), deadline=format_duration(deadline_us))
        case reasons.TooFar():
            return _describe_distance(reason)
        case reasons.Late(median_us, deadline_us):
            return tr("account.late", time=format_ms(median_us), deadline=format_ms(deadline_us))


def _describe_distance(reason: reasons.TooFar) -> str:
    """Name each round trip between regions, and compare the time that the requests took with their deadline."""
    hops = [_describe_hop(hop, reason) for hop in reason.hops]
    deadline = format_ms(reason.deadline_us)
    if reason.has_main_hops and reason.median_us is not None:
        return join_sentences(*hops, tr("account.late", time=format_ms(reason.median_us), deadline=deadline))
    operation = tr_term(READ if reason.is_read else WRITE)
    time = format_ms(reason.takes_us)
    total = tr("account.too-far", node=reason.node, operation=operation, time=time, deadline=deadline)
    return join_sentences(*hops, total)


def _describe_hop(hop: reasons.Hop, reason: reasons.TooFar) -> str:
    places = {"source": region_name(hop.source), "target": region_name(hop.target)}
    time = format_ms(hop.round_trip_us)
    if hop.kind is reasons.HopKind.QUORUM:
        return tr(f"account.hop-{reason.quorum}", time=time, **places)
    return tr(f"account.hop-{hop.kind}", role=tr_term(reason.leader_role), time=time, **places)


def _describe_obstacle(reason: reasons.Blocked) -> str:
    obstacle = reason.obstacle
    role = tr_term(reason.leader_role)
    match obstacle.kind:
        case ObstacleKind.UNREACHABLE_NODE:
            return tr("account.out-of-reach", node=obstacle.path[0])
        case ObstacleKind.UNREACHABLE_LEADER:
            return tr("account.leader-out-of-reach", node=obstacle.path[0], leader=obstacle.path[-1], role=role)
        case ObstacleKind.LEADER_CHANGES:
            return tr("account.leaders-change")
        case ObstacleKind.NO_LEADER:
            return tr("account.no-leader", role=role)
        case ObstacleKind.AWAITED_PEERS:
            return tr("account.waited", node=obstacle.path[-1], peers=_describe_peers(obstacle.troubles))
        case ObstacleKind.TROUBLED_NODE if obstacle.is_at_asked_node:
            return tr("account.went-to", node=_describe_peers(obstacle.troubles))
        case _:
            # The remaining kinds name one troubled node. Two that name none never get here: `NO_MAJORITY` becomes
            # `TooFewReplicas`, and `DEGRADED_LINK` becomes `BadLink`.
            [(_, trouble)] = obstacle.troubles
            return tr("account.node-was", who=_name_troubled_node(reason), state=tr(f"account.state-{trouble}"))


def _name_troubled_node(reason: reasons.Blocked) -> str:
    obstacle = reason.obstacle
    [(node, _)] = obstacle.troubles
    if obstacle.kind is ObstacleKind.ABSENT_HOLDER:
        return tr("trouble.with-lock", worker=node)
    if obstacle.kind is ObstacleKind.TROUBLED_RESOURCE:
        return tr("trouble.with-role", node=node, role=tr_term("resource"))
    return tr("trouble.with-role", node=node, role=tr_term(reason.leader_role))


def _describe_peers(troubles: tuple[tuple[str, Trouble], ...]) -> str:
    """Name nodes with what was wrong with them, in one clause for each kind of trouble."""
    by_trouble = defaultdict[Trouble, list[str]](list)
    for peer, trouble in troubles:
        by_trouble[trouble].append(peer)
    clauses = [
        tr("account.which-was", nodes=join_names(peers), count=len(peers), state=tr(f"account.state-{trouble}"))
        for trouble, peers in by_trouble.items()
    ]
    return join_clauses(clauses)


def _describe_share(reason: reasons.ShareExhausted) -> str:
    """Say that a node had used up its share of a stock, and what had become of the other shares."""
    who = tr("account.node-in", node=reason.node, region=region_name(reason.region))
    if reason.wiped:
        return tr("account.share-wiped", who=who, nodes=join_names(reason.wiped), count=len(reason.wiped))
    if not reason.elsewhere:
        return tr("account.share-none", who=who)
    return tr("account.share-money" if reason.is_money else "account.share-seats", who=who, count=reason.elsewhere)


def _describe_mechanism(reason: reasons.MechanismSeen, start_us: int) -> str:
    details = dict(reason.details)
    if isinstance(at_us := details.pop("at_us", None), int):
        details["at"] = _clock(at_us - start_us)
    sentence = tr(f"mechanisms.{reason.name}", node=reason.nodes[0], by=name_nodes(reason.nodes), **details)
    return join_sentences(sentence, tr("account.after-shift") if reason.took_over_after_shift else "")


def _clock(at_us: int) -> str:
    return format_clock(max(0, at_us), tenths=False)
