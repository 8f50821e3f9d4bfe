"""Derives what the player can observe from a running session.

Everything passes through a `VisibilityFilter` here, so the code that reads the result needs to know nothing of fog or
undiscovered faults.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence

from capgame.account.obstacles import LEADER_CHANGE_WINDOW_US, Trouble
from capgame.account.true_state import find_absent_holder
from capgame.game.scoring.budgets import Tally
from capgame.game.scoring.meters import GROUP_WINDOW_US
from capgame.game.session import Session
from capgame.i18n import as_sentence, punctuate, region_name, tr, tr_term
from capgame.levels.nights import with_all_causes
from capgame.moves import MoveKind
from capgame.nemesis.descriptions import describe_cut, fault_clause, fault_label
from capgame.nemesis.kinds import FaultKind, TargetKind
from capgame.nemesis.runner import ActiveFault
from capgame.sim.workers import LockWorkers
from capgame.strategies.knob import FailureMode, NodeName
from capgame.strategies.strategy import NodeStatus, implements
from capgame.values.sequential import WRITE
from capgame.values.units import WHOLE_PPM
from capgame.views.claims import NodeDown, ShiftLost
from capgame.views.shift.aftermath import describe_aftermath
from capgame.views.shift.budgets import BudgetStatus
from capgame.views.shift.cluster_map import (
    cut_sides,
    flight_views,
    link_fault_views,
    monitor_site_views,
    region_views,
    replica_links,
)
from capgame.views.shift.latency import describe_detour, describe_missed_deadline
from capgame.views.shift.load import offered_rate
from capgame.views.shift.losses import describe_broken_contract
from capgame.views.shift.nodes import node_views
from capgame.views.shift.pager import pager_lines
from capgame.views.shift.state import (
    RUNNING_STATES,
    Design,
    KnownFault,
    ObservedState,
    Replica,
    Route,
)
from capgame.views.shift.timeline import fault_claim, fault_spans, second_views
from capgame.views.shift.traffic import observe_traffic
from capgame.views.shift.view import FaultSpan, GroupView, NodeView
from capgame.views.shift.visibility import VisibilityFilter
from capgame.views.wording.regions import capitalize_regions


def observe(session: Session, status: BudgetStatus) -> ObservedState:
    """Return the state of the shown product. `status` holds the budgets as they are displayed."""
    visibility, service, now = VisibilityFilter(session), session.service, session.now
    nodes = {node.name: node for node in visibility.visible_nodes(node_views(session))}
    groups = {name: visibility.visible_group(_group_view(session, name)) for name in session.clients}
    statuses = visibility.visible_statuses()
    broken, missing_data = describe_broken_contract(session, status)
    spans = fault_spans(session, visibility.shows_fault)
    recent_reigns = [reign for reign in session.cluster.reigns[1:] if reign.at > now - LEADER_CHANGE_WINDOW_US]
    return ObservedState(
        product=service.name,
        since=now - GROUP_WINDOW_US,
        now=now,
        design=_design(session),
        traffic=observe_traffic(session, visibility),
        nodes=nodes,
        replicas=_replicas(session, nodes, groups, statuses),
        groups=groups,
        routes={name: _route(session, group, nodes, statuses) for name, group in groups.items()},
        faults=tuple(_known_faults(session, visibility, spans)),
        sees_every_role=visibility.shows_protocol and not any(node.seen_us_ago for node in nodes.values()),
        sees_wrong_answers=visibility.shows_wrong_answers,
        leader_changes=len(recent_reigns) if visibility.shows_protocol else 0,
        was_forced=any(record.done and record.move.verb == MoveKind.FORCE for record in session.operator.records),
        absent_holder=_absent_holder(session, visibility),
        loss=_loss(session, status),
        broken_contract=broken,
        missing_data=missing_data,
        aftermath=describe_aftermath(session, visibility),
        regions=region_views(session, visibility),
        cuts=link_fault_views(session, TargetKind.CUT, visibility),
        degraded_links=link_fault_views(session, TargetKind.LINK, visibility),
        links=replica_links(session),
        flights=flight_views(session, visibility),
        monitor_sites=monitor_site_views(session, visibility),
        workload_panel=visibility.visible_workload_panel(),
        seconds=second_views(session, status.as_of_us),
        fault_spans=spans,
        pager=pager_lines(session, visibility, status.as_of_us),
    )


def _design(session: Session) -> Design:
    service = session.service
    strategy = service.config.strategy
    return Design(
        members=session.cluster.members,
        leaderless=strategy.leaderless,
        by_majority=strategy.by_majority,
        has_primary=strategy.has_primary(),
        is_chain=strategy.in_line,
        leader_role=strategy.leader_word(),
        updates_noun=tr("trouble.writes") if WRITE in service.workload.operations else tr("trouble.updates"),
        stale_tag_id=service.workload.words.past,
        deadlines_us=service.level.deadline_us,
    )


def _group_view(session: Session, name: str) -> GroupView:
    clients = session.clients[name]
    window = session.judge.meters.group_window(name, session.now)
    undrained = [node for node in clients.home if not session.cluster.machines[node].drained]
    asked = (clients.route,) if clients.route else undrained or clients.home
    workers = tuple(clients.everybody.values()) if isinstance(clients, LockWorkers) else ()
    return GroupView(
        name=name,
        region=name,
        per_second=round(offered_rate(session, name) * session.service.config.share_ppm / WHOLE_PPM, 1),
        asks=" ".join(asked),
        routed=clients.route is not None,
        ok=window.ok,
        late=window.late,
        refused=window.refused,
        unanswered=window.unanswered,
        silence=window.silence,
        why=window.why,
        cut_off=not any(session.service.is_connected(name, node) for node in asked),
        wrong=window.wrong,
        old=window.wrong if window.wrong and session.service.tolerates_anomalies(name) else 0,
        shed=clients.shed_ppm * 100 // WHOLE_PPM,
        workers=len(workers),
        holding=sum(bool(worker.token) for worker in workers),
        stopped=sum(worker.owner.paused or not worker.owner.alive for worker in workers),
        routable=clients.route is None and _can_cross_cut(session, name, clients.home),
    )


def _can_cross_cut(session: Session, group: str, home: Sequence[str]) -> bool:
    """Return whether the group reaches a node that its own nodes can't. Hidden faults make this unknown."""
    level, links = with_all_causes(session.level), session.cluster.network.links
    if MoveKind.ROUTE not in level.moves.allow or level.cluster.fog or any(fault.unseen_us for fault in level.faults):
        return False
    if session.operator.too_soon(session.now):
        return False
    others = (node for node in session.cluster.copies if node not in home)
    return any(
        session.service.reaches_node(group, node) and all(links[own, node].down for own in home) for node in others
    )


def _replicas(
    session: Session, nodes: Mapping[str, NodeView], groups: Mapping[str, GroupView], statuses: Mapping[str, NodeStatus]
) -> dict[str, Replica]:
    strategy, members = session.service.config.strategy, session.cluster.members
    removed = session.service.removed_nodes() if any(status.members for status in statuses.values()) else []
    replaced = _replaced_leaders(session)
    asked = [name for group in groups.values() for name in group.asks.split()]
    awaited = [name for status in statuses.values() for name in status.waits_for]
    has_rival_primaries = strategy.has_primary() and sum(status.leads for status in statuses.values()) > 1
    replicas = {}
    for name, node in nodes.items():
        status = statuses.get(name, NodeStatus("", leads=False, epoch=0, newest=0))
        is_removed = name in removed and not node.catching_up
        is_spare = is_removed or ("drained" in node.flags and not strategy.leaderless)
        is_voter = strategy.by_majority and name in statuses and name in members
        replicas[name] = Replica(
            leader=status.leader if status.leader and status.leader != name else "",
            voters=(status.voters or members) if is_voter else (),
            waits_for=status.waits_for,
            enough=status.enough,
            accepts_writes=not (has_rival_primaries and status.leads) or _accepts_writes(session, nodes, name),
            removed=is_removed,
            replaced=name in replaced,
            in_service=node.leads or name in asked or name in awaited or not is_spare,
        )
    return replicas


def _replaced_leaders(session: Session) -> list[str]:
    """Return the earlier leaders, if the operator promoted the current one. That is known even in fog."""
    moves = (record.move for record in reversed(session.operator.records) if record.done)
    promoted = next((move.args[0] for move in moves if move.verb == MoveKind.PROMOTE), "")
    leaders = [takeover.node for takeover in session.cluster.takeovers]
    return [name for name in leaders if name != promoted] if leaders[-1:] == [promoted] else []


def _accepts_writes(session: Session, nodes: Mapping[str, NodeView], primary: str) -> bool:
    """Return whether a primary can acknowledge writes with the peers that it is seen to be connected to."""
    strategy, cluster = session.service.config.strategy, session.cluster
    if not implements(strategy, "when_cut"):
        return False
    peers = (nodes[name] for name in nodes[primary].hears)
    side = [primary, *(peer.name for peer in peers if peer.state in RUNNING_STATES and primary in peer.hears)]
    leads = {knob: primary for knob, declared in strategy.knobs.items() if isinstance(declared, NodeName)}
    return strategy.when_cut(cluster.geography, {**cluster.knobs, **leads}, side, WRITE) is FailureMode.NONE


def _route(
    session: Session, group: GroupView, nodes: Mapping[str, NodeView], statuses: Mapping[str, NodeStatus]
) -> Route:
    """Work out what distance costs a group that is routed or late. That takes knowing who leads."""
    asked = group.asks.split()[0]
    if asked not in statuses:
        return Route()
    detour = describe_detour(session, group.name, asked) if group.routed else ""
    too_far = describe_missed_deadline(session, group.name, asked) if group.late else ""
    leader = nodes[statuses[asked].leader or asked]
    if not too_far or not leader.leads or leader.region == group.region:
        return Route(detour, too_far)
    role = tr_term(session.service.config.strategy.leader_word())
    far = tr("headline.far", role=role, region=region_name(leader.region), why=too_far)
    return Route(detour, far, leader.name)


def _known_faults(session: Session, visibility: VisibilityFilter, spans: Sequence[FaultSpan]) -> Iterator[KnownFault]:
    """Yield the lasting faults among the timeline's `spans` that are still active."""
    service = session.service
    begun = zip(filter(visibility.shows_fault, session.nemesis.begun), spans, strict=False)  # warnings follow
    shown = [(active, span) for active, span in begun if span.ends is None and active.fault.spec.lasts]
    needs_peers = any(active.fault.degrades_links for active, _ in shown) and _writes_need_peers(session)
    for active, span in shown:
        fault = active.fault
        clause, sentence = _describe_fault(session, active, span.label)
        yield KnownFault(
            claim=fault_claim(active, session.now),
            tag=span.tag,
            clause=clause,
            sentence=sentence,
            machines=active.machines,
            cut_links=active.cut_links,
            degraded_links=active.degraded_links,
            flapping=fault.flap is not None,
            delays_writes=fault.degrades_links and needs_peers,
            misorders_writes=fault.spec.shifts_clock
            and FaultKind.CLOCK in service.config.strategy.voids(service.config.knobs, service.workload.sequential),
        )


def _writes_need_peers(session: Session) -> bool:
    strategy, cluster = session.service.config.strategy, session.cluster
    outcomes = (strategy.when_cut(cluster.geography, cluster.knobs, (name,), WRITE) for name in cluster.members)
    return implements(strategy, "when_cut") and all(outcome is FailureMode.UNANSWERED for outcome in outcomes)


def _describe_fault(session: Session, active: ActiveFault, label: str) -> tuple[str, str]:
    """Return a clause and a sentence about a fault, in terms that agree with its label on the timeline."""
    fault, regions = active.fault, session.nemesis.topology.regions
    if not fault.cuts_links:
        clause = capitalize_regions(fault_clause(fault, active.target), active.target, regions)
        if not fault.degrades_links:
            return clause, punctuate("{}.", clause)
        has_own_label = label == capitalize_regions(fault_label(fault, active.target), active.target, regions)
        return label, as_sentence(clause if has_own_label else label)
    if sides := cut_sides(session, active):
        others = sides.others or tr("headline.all-others")
        clause = tr("headline.cut-off", count=sides.size, nodes=sides.apart, others=others)
    else:
        clause = capitalize_regions(describe_cut(active.target), active.target, regions)
    if fault.flap is not None:
        clause = tr("headline.flapping", cut=clause)
    return clause, as_sentence(clause, names=tuple(session.cluster.machines))


def _absent_holder(session: Session, visibility: VisibilityFilter) -> NodeDown | None:
    holder = find_absent_holder(session.service, filter(visibility.shows_fault, reversed(session.nemesis.begun)))
    if holder is None:
        return None
    name, trouble = holder
    return NodeDown(name, session.now, paused=trouble is Trouble.PAUSED)


def _loss(session: Session, status: BudgetStatus) -> ShiftLost | None:
    charged, projected = status.live[session.shown], status.tallies[session.shown]
    if projected.holds:
        return None
    what = _exceeded(projected if charged.holds else charged)
    return ShiftLost(session.service.name, session.now, what, projected=charged.holds, is_final=status.is_final)


def _exceeded(tally: Tally) -> str:
    if not tally.uptime.kept:
        return "uptime"
    return "contract" if tally.truth.kept else "truth"
