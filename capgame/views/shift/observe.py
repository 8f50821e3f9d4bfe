"""Derives what the player can observe from a running session.

The session knows more than the player may. In *fog*, a node appears only as the monitor last saw it, and an *unseen*
fault stays off the map until it is discovered. If n2 has crashed unseen, the player should find a silent node and
failing requests, but no crash on the timeline or in the headline.

    Session ──► observe, with a VisibilityFilter ──► ObservedState ──► banner, map, timeline, pager

1. Hidden facts are removed here, by the rules in `visibility.py`. Code that reads an `ObservedState` may show all of
   it, and needs to know nothing of fog.
2. A conclusion can give a secret away too. So the helpers below reason from the filtered `nodes`, `groups` and
   `statuses`, and from what is no secret, such as the strategy and the player's own moves. One that needs the true
   state, like `_can_cross_cut`, must first check that the player may know it.

A *group* is the customers of one region. A node's *status* is its own report of its role in the protocol, and is
missing from `statuses` if the player can't see it. `state.py` describes the fields of the result.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace

from capgame.analyses.account.obstacles import LEADER_CHANGE_WINDOW_US, Trouble
from capgame.analyses.account.true_state import find_absent_holder
from capgame.game.scoring.budgets import Tally
from capgame.game.scoring.meters import GROUP_WINDOW_US
from capgame.game.session import Session
from capgame.i18n import as_sentence, punctuate, region_name, tr, tr_term
from capgame.levels.nights import with_all_causes
from capgame.levels.sections.display import ScreenDetail
from capgame.sim.moves import MoveKind
from capgame.sim.moves.attention import UNLIMITED_ATTENTION
from capgame.sim.nemesis.descriptions import describe_cut, fault_clause, fault_label
from capgame.sim.nemesis.kinds import FaultKind, TargetKind
from capgame.sim.nemesis.runner import ActiveFault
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
from capgame.views.shift.request_paths import path_views
from capgame.views.shift.request_samples import sample_requests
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
    """Return what the player can see now of the product on screen. `status` holds the budgets as they are displayed."""
    visibility = VisibilityFilter(session)
    now = session.now
    nodes = {node.name: node for node in visibility.visible_nodes(node_views(session))}
    groups = {name: visibility.visible_group(_group_view(session, name)) for name in session.clients}
    samples = sample_requests(session, groups, shows_wrong=visibility.shows_wrong_answers)
    for name, sample in samples.items():
        groups[name] = replace(groups[name], answer_us=sample.answer_us)
    statuses = visibility.visible_statuses()
    broken, missing_data = describe_broken_contract(session, status)
    spans = fault_spans(session, visibility.shows_fault)
    # The first leadership is no change of leader.
    recent_leaderships = [
        leadership for leadership in session.cluster.leaderships[1:] if leadership.at > now - LEADER_CHANGE_WINDOW_US
    ]
    return ObservedState(
        product=session.service.name,
        since=now - GROUP_WINDOW_US,
        now=now,
        design=_design(session),
        traffic=observe_traffic(session, visibility),
        nodes=nodes,
        replicas=_replicas(session, nodes, groups, statuses),
        groups=groups,
        routes={name: _route(session, group, nodes, statuses) for name, group in groups.items()},
        paths=path_views(session, visibility, samples, groups, nodes),
        faults=tuple(_known_faults(session, visibility, spans)),
        sees_every_role=visibility.shows_protocol and not any(node.seen_us_ago for node in nodes.values()),
        sees_wrong_answers=visibility.shows_wrong_answers,
        leader_changes=len(recent_leaderships) if visibility.shows_protocol else 0,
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
    """Return the facts about the product's strategy and workload that don't change during a shift."""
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
    """Return where a group sends its requests and how the recent ones fared, before anything is hidden."""
    clients = session.clients[name]
    window = session.judge.meters.group_window(name, session.now)
    undrained = [node for node in clients.unrouted_nodes if not session.cluster.machines[node].drained]
    asked = (clients.route,) if clients.route else undrained or clients.home
    workers = tuple(clients.by_name.values()) if isinstance(clients, LockWorkers) else ()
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
        routable=clients.route is None and _can_cross_cut(session, name, clients.unrouted_nodes),
    )


def _can_cross_cut(session: Session, group: str, home: Sequence[str]) -> bool:
    """Return whether `route` could now send a group to a node from which all its `home` nodes are cut off.

    It is always False in a level that may hide a fault, because the answer would reveal the state of the links.
    """
    level = with_all_causes(session.level)
    if MoveKind.ROUTE not in level.moves.allow or session.operator.too_soon(session.now):
        return False
    if level.cluster.fog or any(fault.unseen_us for fault in level.faults):
        return False
    links = session.cluster.network.links
    for node in session.cluster.copies:
        if node in home or not session.service.reaches_node(group, node):
            continue
        if all(links[home_node, node].down for home_node in home):
            return True
    return False


def _replicas(
    session: Session, nodes: Mapping[str, NodeView], groups: Mapping[str, GroupView], statuses: Mapping[str, NodeStatus]
) -> dict[str, Replica]:
    """Return what the player knows of each node's part in the protocol."""
    strategy = session.service.config.strategy
    members = session.cluster.members
    sees_membership = any(status.members for status in statuses.values())
    removed = session.service.removed_nodes() if sees_membership else []
    replaced = _replaced_leaders(session)
    relied_on = _nodes_relied_on(groups, statuses)
    has_rival_primaries = strategy.has_primary() and sum(status.leads for status in statuses.values()) > 1
    unknown = NodeStatus("", leads=False, epoch=0, newest=0)
    replicas = {}
    for name, node in nodes.items():
        status = statuses.get(name, unknown)
        is_removed = name in removed and not node.catching_up
        is_spare = is_removed or ("drained" in node.flags and not strategy.leaderless)
        is_voter = strategy.by_majority and name in statuses and name in members
        is_rival_primary = has_rival_primaries and status.leads
        replicas[name] = Replica(
            leader=status.leader if status.leader and status.leader != name else "",
            voters=(status.voters or members) if is_voter else (),
            waits_for=status.waits_for,
            enough=status.enough,
            accepts_writes=not is_rival_primary or _accepts_writes(session, nodes, name),
            removed=is_removed,
            replaced=name in replaced,
            in_service=node.leads or name in relied_on or not is_spare,
        )
    return replicas


def _nodes_relied_on(groups: Mapping[str, GroupView], statuses: Mapping[str, NodeStatus]) -> set[str]:
    """Return the nodes that customers ask, or that must acknowledge another node's writes."""
    names: set[str] = set()
    for group in groups.values():
        names.update(group.asks.split())
    for status in statuses.values():
        names.update(status.waits_for)
    return names


def _replaced_leaders(session: Session) -> list[str]:
    """Return the earlier leaders, if the operator promoted the current one. That is known even in fog."""
    moves = (record.move for record in reversed(session.operator.records) if record.done)
    promoted = next((move.args[0] for move in moves if move.verb == MoveKind.PROMOTE), "")
    leaders = [takeover.node for takeover in session.cluster.takeovers]
    if not leaders or leaders[-1] != promoted:
        return []
    return [name for name in leaders if name != promoted]


def _accepts_writes(session: Session, nodes: Mapping[str, NodeView], primary: str) -> bool:
    """Return whether a primary can acknowledge writes with the peers that it is seen to be connected to."""
    strategy = session.service.config.strategy
    cluster = session.cluster
    if not implements(strategy, "when_cut"):
        return False
    peers = (nodes[name] for name in nodes[primary].hears)
    side = [primary, *(peer.name for peer in peers if peer.state in RUNNING_STATES and primary in peer.hears)]
    # `when_cut` reads the primary from the knobs, so ask as if this node had been configured as the primary.
    as_primary = {knob: primary for knob, declared in strategy.knobs.items() if isinstance(declared, NodeName)}
    return strategy.when_cut(cluster.geography, {**cluster.knobs, **as_primary}, side, WRITE) is FailureMode.NONE


def _route(
    session: Session, group: GroupView, nodes: Mapping[str, NodeView], statuses: Mapping[str, NodeStatus]
) -> Route:
    """Describe what distance costs a group: the detour if it is routed, and the missed deadline if it is late."""
    asked = group.asks.split()[0]
    if asked not in statuses:  # the figures depend on who leads, which the player doesn't know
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
    visible = filter(visibility.shows_fault, session.nemesis.begun)
    begun = zip(visible, spans, strict=False)  # `spans` has one for each visible fault, and then the warnings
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
    """Return whether the strategy says that no node can answer a write when it is cut off from all others."""
    strategy = session.service.config.strategy
    cluster = session.cluster
    if not implements(strategy, "when_cut"):
        return False
    outcomes = (strategy.when_cut(cluster.geography, cluster.knobs, (name,), WRITE) for name in cluster.members)
    return all(outcome is FailureMode.UNANSWERED for outcome in outcomes)


def _describe_fault(session: Session, active: ActiveFault, label: str) -> tuple[str, str]:
    """Return a clause and a sentence about a fault, in terms that agree with its `label` on the timeline."""
    fault = active.fault
    if fault.cuts_links:
        clause = _cut_clause(session, active)
        return clause, as_sentence(clause, names=tuple(session.cluster.machines))
    regions = session.nemesis.topology.regions
    clause = capitalize_regions(fault_clause(fault, active.named_target), active.named_target, regions)
    if not fault.degrades_links:
        return clause, punctuate("{}.", clause)
    # Slow links that begin together may share one label, and the sentence is then about them all.
    has_own_label = label == capitalize_regions(fault_label(fault, active.target), active.target, regions)
    return label, as_sentence(clause if has_own_label else label)


def _cut_clause(session: Session, active: ActiveFault) -> str:
    """Say who is cut off from whom, and whether the cut flaps."""
    if sides := cut_sides(session, active):
        others = sides.others or tr("headline.all-others")
        clause = tr("headline.cut-off", count=sides.size, nodes=sides.apart, others=others)
    else:
        clause = capitalize_regions(describe_cut(active.target), active.target, session.nemesis.topology.regions)
    if active.fault.flap is not None:
        return tr("headline.flapping", cut=clause)
    return clause


def _absent_holder(session: Session, visibility: VisibilityFilter) -> NodeDown | None:
    """Return the lock worker that a visible fault has stopped, while others may still be waiting for its lock."""
    holder = find_absent_holder(session.service, filter(visibility.shows_fault, reversed(session.nemesis.begun)))
    if holder is None:
        return None
    name, trouble = holder
    return NodeDown(name, session.now, paused=trouble is Trouble.PAUSED)


def _loss(session: Session, status: BudgetStatus) -> ShiftLost | None:
    """Return how the product on screen has lost the shift, or would if it ended now. Return None if neither."""
    charged = status.live[session.shown]
    projected = status.tallies[session.shown]  # adds the losses that settling would reveal
    if projected.holds or _is_free_play(session):
        return None
    what = _exceeded(projected if charged.holds else charged)
    return ShiftLost(session.service.name, session.now, what, projected=charged.holds, is_final=status.is_final)


def _is_free_play(session: Session) -> bool:
    """Return whether this is a playground that shows no budgets, and so can't be lost."""
    level = session.level
    is_playground = level.moves.budget == UNLIMITED_ATTENTION
    return is_playground and level.show is not None and ScreenDetail.SCORE not in level.show.details


def _exceeded(tally: Tally) -> str:
    """Name what a losing tally has broken: "uptime", or else "truth" (correctness), or else "contract"."""
    if not tally.uptime.kept:
        return "uptime"
    if not tally.truth.kept:
        return "truth"
    return "contract"
