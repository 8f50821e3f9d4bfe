"""Hides from the shift view whatever the player cannot know. No other view asks whether there is fog.

In fog a node appears as the monitor last saw it, unless it was probed recently. Links, messages and refusal reasons are
hidden. There are two exceptions: a disk that a probe found full stays known, as do the refusals that it causes, and an
"overloaded" refusal is shown because it names no fault.

An undiscovered (`unseen`) fault shows only its symptoms: customers' outcomes, roles, logs, queues and the messages that
arrive. A machine that it stopped looks silent, whether it is down or paused. Overload and a rejected fencing token
count as symptoms, because they name no fault and would otherwise be invisible.

With `show.far-side` off, the console sees nothing of the nodes that it can't reach, nor of their regions'
customers. The budgets still count every request, but losses that only the far side could reveal are not projected.

The third star's threshold would reveal the night's cause, so the highest threshold among the possible causes is used.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

from capgame.game.clues import is_on_timeline, possible_causes
from capgame.game.fog import PROBE_VISIBILITY_US
from capgame.game.scoring.budgets import Tally
from capgame.game.scoring.refusals import is_stale_token
from capgame.game.session import Session
from capgame.i18n import ReasonCode, as_reason, tr
from capgame.sim.cluster import CONSOLE_ENDPOINT
from capgame.sim.monitor import REPORT_TTL_US, PingResult, SiteMonitor, console_monitor
from capgame.sim.moves import MoveKind
from capgame.sim.nemesis.kinds import FaultKind
from capgame.sim.nemesis.runner import ActiveFault
from capgame.sim.node import Node
from capgame.strategies.strategy import NodeStatus
from capgame.values.legs import Leg
from capgame.views.shift.view import DiskState, FlightView, GroupView, NodeState, NodeView, PagerLine, WorkloadPanel
from capgame.views.shift.workload_state import describe_share, monitored_shares_panel, workload_panel


class VisibilityFilter:
    """Filters a session's current state to what the player may see."""

    def __init__(self, session: Session) -> None:
        self._session = session
        self.fog = session.level.cluster.fog
        self.unseen_faults = session.discovery.unseen(session.now)
        self.out_of_sight = _nodes_out_of_sight(session)
        self._hidden_cut_links = {
            pair for active in self.unseen_faults for pair in active.pairs
        }  # membership tests only

    def knows_of_a_wipe(self) -> bool:
        faults = self._session.nemesis.begun
        return any(active.fault.wipes_disk and active not in self.unseen_faults for active in faults)

    @property
    def hides_reasons(self) -> bool:
        """Whether errors are withheld. Withholding them for a hidden fault that causes none would reveal it."""
        return self.fog or any(active.fault.spec.delays for active in self.unseen_faults)

    @property
    def shows_protocol(self) -> bool:
        """Whether the nodes' own state is visible, such as their data and whom they follow, and not just reports."""
        return not self.fog

    @property
    def shows_messages(self) -> bool:
        return not self.fog

    @property
    def shows_wrong_answers(self) -> bool:
        """Whether wrong answers are known as they happen. Otherwise they and the budgets are shown with a delay."""
        return not self.fog

    def shows_error(self, why: str) -> bool:
        return not self.hides_reasons or self._is_reason_known(why)

    def shows_fault(self, fault: ActiveFault) -> bool:
        return is_on_timeline(self._session, fault, self.unseen_faults)

    def shows_flight(self, flight: FlightView) -> bool:
        if flight.source in self.out_of_sight:
            return False
        return not self.fog and not (flight.lost and (flight.source, flight.target) in self._hidden_cut_links)

    def shows_legs(self, legs: Sequence[Leg]) -> bool:
        """Return whether the player may follow a request. Its path can point at a hidden fault, as its error can."""
        if self.hides_reasons:
            return False
        return not any(leg.source in self.out_of_sight for leg in legs)

    def visible_nodes(self, nodes: tuple[NodeView, ...]) -> tuple[NodeView, ...]:
        if not self.fog:
            nodes = tuple(map(self._with_symptoms_only, nodes)) if self.unseen_faults else nodes
            return tuple(self._unreached(node) if node.name in self.out_of_sight else node for node in nodes)
        session = self._session
        monitor = console_monitor(session.cluster)
        probe_times = session.operator.effects.probed_at
        ends = [sighting.vitals.last for sighting in monitor.sightings.values()] if monitor is not None else []
        probed = {name for name, at in probe_times.items() if session.now - at < PROBE_VISIBILITY_US}
        newest = max(ends, default=0)
        seen = (
            replace(node, clock_known=False)
            if node.name in probed
            else _node_from_monitor(node, monitor, session, newest)
            for node in nodes
        )
        seen = (replace(node, links_known=False) if self.unseen_faults else node for node in seen)
        return tuple(replace(node, disk=DiskState.FULL) if self._is_known_full(node.name) else node for node in seen)

    def visible_statuses(self) -> dict[str, NodeStatus]:
        """Return the status of each node whose part in the protocol is visible."""
        if self.fog:
            return {}
        silent = [name for active in self.unseen_faults for name in active.stopped_nodes] + self.out_of_sight
        return {name: status for name, status in self._session.service.statuses().items() if name not in silent}

    def visible_workload_panel(self) -> WorkloadPanel | None:
        """Return the workload panel. In fog it has only shares, as last reported to the monitor or just probed."""
        session = self._session
        if not self.fog:
            return None if self.out_of_sight else workload_panel(session.service)
        monitor = console_monitor(session.cluster)
        probe_times = session.operator.effects.probed_at
        sightings = dict(monitor.sightings) if monitor is not None else {}
        for name, at in probe_times.items():
            node = session.cluster.machines[name].node
            if session.now - at < PROBE_VISIBILITY_US and isinstance(node, Node):
                sightings[name] = PingResult(session.now, node.vitals())
        return monitored_shares_panel(session.service, sightings, session.now)

    def _is_known_full(self, name: str) -> bool:
        session = self._session
        fills = (
            active
            for active in session.nemesis.active
            if active.fault.word == FaultKind.DISK_FULL and name in active.machines
        )
        return any(
            self.shows_fault(active) or session.operator.done_at(MoveKind.PROBE, (name,), active.began)
            for active in fills
        )

    def _is_reason_known(self, why: str) -> bool:
        """Return whether the player may see this refusal reason. Sheds, freezes and fences are the player's moves."""
        reason = as_reason(why)
        if reason is None:
            return False
        if reason.code is ReasonCode.DISK_FULL:
            return self._is_known_full(reason.params["node"])
        if reason.code is ReasonCode.STALE_TOKEN:
            return not self.fog
        return reason.code in (ReasonCode.SHED, ReasonCode.FROZEN, ReasonCode.FENCED, ReasonCode.OVERLOADED)

    def visible_group(self, group: GroupView) -> GroupView:
        """Hide a group's refusal reason if it is not known and, in fog, whether its answers were wrong."""
        if is_group_out_of_sight(self._session, group.name):
            return GroupView(group.name, group.region, 0, group.asks, group.routed, shed=group.shed, out_of_sight=True)
        if self.fog:
            group = replace(group, ok=group.ok + group.wrong, wrong=0, old=0)
        if not self.hides_reasons:
            return group
        return replace(group, why=group.why if self.shows_error(group.why) else "", cut_off=False)

    def visible_log_line(self, line: PagerLine, as_of_us: int) -> PagerLine | None:
        """Return the pager line as the player may see it, or None if it is hidden.

        In fog, wrong answers appear only up to `as_of_us`, and leadership changes not at all.
        """
        if self.fog:
            if line.kind == "wrong":
                return line if line.at <= as_of_us else None
            return None if line.kind in ("info", "late") else line
        if self.out_of_sight and line.kind in ("wrong", "late", "info") and line.at >= self.lost_sight_at():
            return None
        if all(line.at < active.began for active in self.unseen_faults):
            return line
        if line.anomaly is not None:
            return line._replace(anomaly=replace(line.anomaly, because=""))
        return None if line.kind == "late" and self.hides_reasons and not is_stale_token(line.why) else line

    def certain_stars(self, tallies: Sequence[Tally]) -> tuple[int, tuple[int, int] | None]:
        """Return the stars that are certain under every possible cause, and the range of the third star's threshold.

        The range is that of the product furthest from it, and is None if it does not matter.
        """
        session = self._session
        stars = min(tally.stars for tally in tallies)
        levels = [service.level for service in session.services]
        if session.over or stars < 2 or all(len(level.stars_on_any_night) == 2 for level in levels):
            return stars, None
        causes = possible_causes(self._session)
        thirds = [level.third_stars(causes) for level in levels]
        bars = [(tally.score, third[0], third[-1]) for tally, third in zip(tallies, thirds, strict=True)]
        score, lowest, highest = min(bars, key=lambda bar: (bar[0] >= bar[1], bar[0] - bar[2]))
        return 3 if score >= highest else 2, (lowest, highest)

    def possible_stars(self, tallies: Sequence[Tally]) -> int:
        """Return the stars under the most lenient cause that is still possible."""
        stars, third = self.certain_stars(tallies)
        return 3 if third and min(tally.score for tally in tallies) >= third[0] else stars

    def lost_sight_at(self) -> int:
        """Return when the earliest of the present cuts of the console's links began."""
        session = self._session
        cuts = (active for active in session.nemesis.active if any(CONSOLE_ENDPOINT in pair for pair in active.pairs))
        return min((active.began for active in cuts), default=session.now)

    def _unreached(self, node: NodeView) -> NodeView:
        return replace(_blank_node(node), seen_us_ago=max(self._session.now - self.lost_sight_at(), 1))

    def _with_symptoms_only(self, node: NodeView) -> NodeView:
        """Return the view of a node without whatever would name an undiscovered fault. A stopped node looks silent."""
        session = self._session
        faults = [active for active in self.unseen_faults if node.name in active.machines]
        if stops := [active for active in faults if active.stopped_nodes]:
            return self._silenced_by(node, stops)
        queue = session.cluster.machines[node.name].queue
        overloaded = queue is not None and queue.overloaded
        state = node.state
        clock_us = node.clock_us
        disk = node.disk
        for active in faults:
            spec = active.fault.spec
            if spec.slows and node.state == "slow" and not overloaded:
                state = NodeState.OK
            if spec.shifts_clock:
                clock_us = 0
            if spec.harms_disk:
                disk = DiskState.HEALTHY
        hears = self._seemingly_heard_peers(node)
        return replace(node, state=state, clock_us=clock_us, links_known=False, disk=disk, hears=hears)

    def _silenced_by(self, node: NodeView, stops: Sequence[ActiveFault]) -> NodeView:
        """Return a blank view of the node, last seen at its latest crash or, without one, its latest stop."""
        crashes = [active for active in stops if active.crashed_nodes]
        latest = (crashes or stops)[-1]
        return replace(_blank_node(node), seen_us_ago=max(self._session.now - latest.began, 1))

    def _seemingly_heard_peers(self, node: NodeView) -> tuple[str, ...]:
        """Return the peers that a node hears, and those behind a cut that is hidden from the player."""
        members = self._session.cluster.members
        return tuple(peer for peer in members if peer in node.hears or (peer, node.name) in self._hidden_cut_links)


def is_group_out_of_sight(session: Session, group: str) -> bool:
    """Return whether all the nodes of a client group's region are on the hidden side of a cut.

    A region without nodes is hidden if the console is elsewhere, and its customers reach no node that is in sight.
    """
    if not _hides_far_side(session):
        return False
    hidden = _nodes_out_of_sight(session)
    cluster = session.level.cluster
    if group not in cluster.topology.empty_regions:
        return all(name in hidden for name in session.clients[group].home)
    in_sight = (name for name in cluster.nodes if name not in hidden)
    return group != cluster.ops and not any(session.service.is_connected(group, name) for name in in_sight)


def _hides_far_side(session: Session) -> bool:
    level = session.level
    return level.show is not None and not level.show.far_side and not level.cluster.fog and bool(level.cluster.ops)


def _nodes_out_of_sight(session: Session) -> list[str]:
    if not _hides_far_side(session):
        return []
    return [name for name in session.cluster.machines if not session.cluster.console_reaches(name)]


def _blank_node(node: NodeView) -> NodeView:
    """Return a view of the node with nothing but the operator's own settings."""
    return NodeView(node.name, node.region, "", False, 0, "", None, 0, flags=node.flags, links_known=False)


def _node_from_monitor(node: NodeView, monitor: SiteMonitor | None, session: Session, newest: int) -> NodeView:
    """Return the node as it last reported itself to the monitor, plus the operator's settings."""
    hidden, now, vocabulary = _blank_node(node), session.now, session.service.workload.words
    sighting = monitor.sightings.get(node.name) if monitor is not None else None
    if monitor is None or sighting is None:
        return replace(hidden, seen_us_ago=max(now, 1))
    vitals = sighting.vitals
    age_us = now - sighting.at
    holds = vitals.role != "witness"
    share, figure = (
        describe_share(vocabulary, vitals.share) if vitals.share is not None and vocabulary.free else ("", "")
    )
    return replace(
        hidden,
        role=vitals.role or node.role if node.role == "resource" else vitals.role,
        state=next((flag for flag in (NodeState.FENCED, NodeState.FROZEN) if flag in node.flags), NodeState.OK),
        leads=vitals.leads,
        epoch=vitals.epoch,
        epoch_letter=node.epoch_letter,
        newest=vitals.newest if holds else None,
        lag=vitals.last - newest if node.epoch_letter and holds else 0,
        own_count=node.own_count,
        meter="" if holds else tr("scene.no-data"),
        holds=share,
        holds_figure=figure,
        tail_from=vitals.last,
        hears=tuple(peer for peer in session.cluster.members if peer != node.name and monitor.in_sight(peer)),
        seen_us_ago=age_us if age_us > REPORT_TTL_US else 0,
        age_us=age_us,
    )
