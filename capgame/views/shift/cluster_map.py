"""The map's part of the shift view: regions, cuts, links, messages in flight and monitor sites."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from itertools import chain, pairwise, product

from capgame.game.results.faults import leader_at
from capgame.game.session import Session
from capgame.sim.cluster import client_endpoint
from capgame.sim.monitor import SiteMonitor, console_monitor
from capgame.sim.nemesis.kinds import TargetKind
from capgame.sim.nemesis.runner import ActiveFault
from capgame.sim.requests import MONITOR_PREFIX
from capgame.views.claims import CutOff
from capgame.views.shift.nodes import chain_order
from capgame.views.shift.view import CutView, FlightView, MonitorSiteView, RegionView
from capgame.views.shift.visibility import VisibilityFilter
from capgame.views.wording.cuts import CutSides, FaultStart, main_side, name_sides

FLIGHT_LINGER_US = 300_000  # messages stay in the view this long after arriving, so that a frame can show them

Side = tuple[str, ...]  # the names of its regions
NodesByRegion = Mapping[str, tuple[str, ...]]


def region_views(session: Session, visibility: VisibilityFilter) -> tuple[RegionView, ...]:
    """Return the regions. One is cut off if it cannot reach the main side, even through another region.

    Of three or more sides, only a majority is a main side. Without one, each is cut off from all the others. A
    region without nodes is cut off if its customers are.
    """
    regions = {region.name: region.nodes for region in session.level.cluster.regions}
    cuts = [active for active in session.nemesis.active if visibility.shows_fault(active) and _cuts_regions(active)]
    claims = _cut_off_claims(session, regions, cuts) if cuts else {}
    main_nodes = [node for name, nodes in regions.items() if name not in claims for node in nodes]
    # If every node is on one side, the cut's label decides, as on the timeline.
    separates_nodes = any(set(link) <= set(main_nodes) for cut in cuts for link in cut.blocked_links)
    labelled = set() if claims or separates_nodes else _regions_labelled_cut_off(session, cuts)
    views = []
    for name, nodes in regions.items():
        if name in claims:
            claim = claims[name]
            views.append(RegionView(name, nodes, True, (claim,), _customers_reach(session, name, claim.others)))
        elif labelled:
            views.append(RegionView(name, nodes, name in labelled))
        else:
            is_cut_off = not nodes and _blocks_customers(cuts, name, main_nodes)
            views.append(RegionView(name, nodes, is_cut_off))
    return tuple(views)


def _blocks_customers(cuts: Sequence[ActiveFault], region: str, nodes: Sequence[str]) -> bool:
    """Return whether the cuts separate a region's customers from all these nodes."""
    blocked = {link for cut in cuts for link in cut.blocked_links}
    return all((client_endpoint(region), node) in blocked for node in nodes)


def _cuts_regions(active: ActiveFault) -> bool:
    """Return whether a fault is a cut between regions that blocks some link now."""
    return bool(active.blocked_links) and active.shape is not None and active.shape.kind == "regions"


def _cut_off_claims(session: Session, regions: NodesByRegion, cuts: Sequence[ActiveFault]) -> dict[str, CutOff]:
    """Return, for each region that is cut off, the claim that names the nodes it is cut off from."""
    sides = _connected_regions(regions, cuts)
    # Where several cuts overlap, prefer a side that none of their labels calls cut off.
    labelled = _regions_labelled_cut_off(session, cuts)
    unlabelled_sides = [side for side in sides if not labelled.issuperset(side)]
    main = _main_side(session, unlabelled_sides or sides, cuts[0].began)
    main_nodes = _nodes_of(main, regions)
    all_nodes = tuple(chain(*regions.values()))
    has_main = len(sides) <= 2 or 2 * len(main_nodes) > len(all_nodes)
    nodes_to_reach = main_nodes if has_main else all_nodes
    claims = {}
    for side in sides:
        inside = _nodes_of(side, regions)
        unreached = tuple(node for node in nodes_to_reach if node not in inside)
        if unreached:
            for name in side:
                claims[name] = CutOff(regions[name], unreached, session.now)
    return claims


def _connected_regions(regions: NodesByRegion, cuts: Sequence[ActiveFault]) -> list[Side]:
    """Group the regions that have nodes into sides that the cuts leave connected, even through another region."""
    blocked = {link for cut in cuts for link in cut.blocked_links}  # a cut's shape ignores `mend`
    sides: list[Side] = []
    for name, nodes in regions.items():
        if not nodes:
            continue
        reached: list[str] = []
        unreached_sides = []
        for side in sides:
            if blocked.issuperset(product(nodes, _nodes_of(side, regions))):
                unreached_sides.append(side)
            else:
                reached += side
        sides = [*unreached_sides, (*reached, name)]
    return sides


def _regions_labelled_cut_off(session: Session, cuts: Sequence[ActiveFault]) -> set[str]:
    """Return the regions that are off the main side of some two-sided cut, taking each cut by itself."""
    labelled: set[str] = set()
    for cut in cuts:
        if cut.shape is not None and len(cut.shape.sides) == 2:
            main = _main_side(session, cut.shape.sides, cut.began)
            labelled.update(name for name in chain(*cut.shape.sides) if name not in main)
    return labelled


def _nodes_of(side: Side, regions: NodesByRegion) -> tuple[str, ...]:
    return tuple(node for name in side for node in regions[name])


def _customers_reach(session: Session, region: str, nodes: Sequence[str]) -> bool:
    """Return whether the region has customers who are connected to any of the nodes."""
    return region in session.clients and any(session.service.is_connected(region, node) for node in nodes)


def cut_sides(session: Session, active: ActiveFault) -> CutSides | None:
    """Return the sides of a symmetric cut in two, or None for any other fault."""
    return None if active.shape is None else name_sides(fault_start(session, active), session.nemesis.topology)


def fault_start(session: Session, active: ActiveFault) -> FaultStart:
    return FaultStart(active.fault, active.target or active.fault.target, leader_at(session, active.began))


def _main_side(session: Session, sides: Sequence[Side], began: int) -> Side:
    """Return the side with the most nodes. Ties go to the side that led when the cut began, so they stay decided."""
    return main_side(sides, session.nemesis.topology, leader_at(session, began))


def link_fault_views(session: Session, target: TargetKind, visibility: VisibilityFilter) -> tuple[CutView, ...]:
    shown = list(filter(visibility.shows_fault, session.nemesis.active))
    return tuple(_cut_view(session, active, shown) for active in shown if active.fault.spec.target is target)


def _cut_view(session: Session, active: ActiveFault, shown: Sequence[ActiveFault]) -> CutView:
    assert active.shape is not None, "a link fault must have a shape"
    links = tuple(pair for pair in active.pairs if _is_between_nodes(pair))
    flapping = active.fault.flap is not None
    age_us = session.now - active.began
    spares_customers = bool(links) and active.fault.cuts_links and _spares_customers(session, active, shown)
    return CutView(
        active.target,
        active.shape.kind,
        active.shape.sides,
        links,
        age_us,
        flapping,
        not active.closed,
        spares_customers,
    )


def _spares_customers(session: Session, cut: ActiveFault, shown: Sequence[ActiveFault]) -> bool:
    """Another cut between regions doesn't count, because its own wall is drawn over this one."""
    regions = session.cluster.geography.nodes
    others = (active for active in shown if active.shape is not None and active.shape.kind != "regions")
    blocked = {link for active in (cut, *others) for link in active.cut_links}
    crossings = ((client_endpoint(regions[near]), far) for near, far in cut.cut_links if near in regions)
    return not any(link in blocked or link[::-1] in blocked for link in crossings)


def _is_between_nodes(pair: tuple[str, str]) -> bool:
    return not any(":" in end or end == "ops" for end in pair)


def replica_links(session: Session) -> tuple[tuple[str, str], ...]:
    """Return the links to draw: all pairs of nodes, or only the neighbours in a chain."""
    if session.service.config.strategy.in_line:
        return tuple(pairwise(chain_order(session)))
    return tuple(pair for pair in session.cluster.network.links if pair[0] < pair[1] and _is_between_nodes(pair))


def flight_views(session: Session, visibility: VisibilityFilter) -> tuple[FlightView, ...]:
    kinds = session.service.config.strategy.message_styles
    oldest = session.now - FLIGHT_LINGER_US
    flights = (
        FlightView(source, target, kinds.get(type(body), "ack" if call_id < 0 else "data"), sent, arrives, lost)
        for source, target, sent, arrives, lost, call_id, body in session.service.recent_messages
        if arrives >= oldest
    )
    return tuple(filter(visibility.shows_flight, flights) if visibility.hides_reasons else flights)


def monitor_site_views(session: Session, visibility: VisibilityFilter) -> tuple[MonitorSiteView, ...]:
    """Return the monitor's external sites and the nodes that each cannot reach. In fog only the console's is shown."""
    views = []
    console_site = None if visibility.shows_protocol else console_monitor(session.cluster)
    for name, machine in session.cluster.monitor_machines.items():
        site = machine.node.part(SiteMonitor) if machine.node is not None else None
        if site is not None and console_site in (None, site):
            missed = tuple(peer for peer in site.report().missed if peer in session.cluster.machines)
            acts = site.acts and bool(session.level.cluster.monitor and session.level.cluster.monitor.auto)
            views.append(MonitorSiteView(name.removeprefix(MONITOR_PREFIX), machine.region, missed, acts))
    return tuple(views)
