"""What the player knows when they choose a move: the nodes as shown, and their own earlier moves."""

from __future__ import annotations

from capgame.game.fog import PROBE_VISIBILITY_US
from capgame.game.service import Service
from capgame.game.session import Session
from capgame.i18n import tr
from capgame.levels.paging import hides_faults_until, may_hide_fault
from capgame.sim.moves import Move, MoveKind
from capgame.values.sequential import WRITE
from capgame.views.copy_picture import CopyPicture, Count, Mark
from capgame.views.shift.view import NodeState, NodeView
from capgame.views.shift.visibility import VisibilityFilter

MoveArgs = tuple[str, ...]
STOPPED_STATES = (NodeState.DOWN, NodeState.PAUSED)


class KnownState:
    """The product on screen at one instant. `nodes` and `copies` must be the views that the player sees."""

    def __init__(self, session: Session, nodes: tuple[NodeView, ...], copies: tuple[CopyPicture, ...] = ()) -> None:
        visibility = VisibilityFilter(session)
        self.session = session
        self._visibility = visibility
        self.strategy = session.service.config.strategy
        self.nodes = {node.name: node for node in nodes}
        self.copies = {copy.node: copy for copy in copies}
        self.through_monitor = visibility.fog
        # True whenever another night could hide a fault now. Otherwise the kind of preview would give this one away.
        self.hides_something = visibility.hides_reasons or may_hide_fault(session.level, session.now)
        self.out_of_sight = visibility.out_of_sight  # the nodes that the console can't reach
        self.updates = updates_noun(session.service)

    @property
    def allows_outlook(self) -> bool:
        """Whether the rest of the night can be played without showing what is hidden."""
        session = self.session
        # An outlook that vanished at the start of a hidden fault would announce it.
        if self.hides_something or self.out_of_sight or session.now < hides_faults_until(session.level):
            return False
        return session.is_replayable and not session.over and session.now < session.duration

    @property
    def pending_moves(self) -> list[Move]:
        return [record.move for record in self.session.operator.records if record.pending]

    def behind_on_card(self, name: str) -> Count | None:
        """Return what the node's card says that it lacks, such as "430 behind"; None if the card has no figure."""
        counts = self.copies[name].counts if name in self.copies else ()
        return next((count for count in counts if count.mark is Mark.MISSING), None)

    def is_pending(self, verb: str, name: str) -> bool:
        return any(move.verb == verb and move.args == (name,) for move in self.pending_moves)

    def is_probed(self, name: str) -> bool:
        """Return whether a probe currently shows the node's true state."""
        probed_at = self.session.operator.effects.probed_at.get(name)
        return probed_at is not None and self.session.now - probed_at < PROBE_VISIBILITY_US

    def is_silenced(self, name: str) -> bool:
        """Return whether the operator has fenced or frozen the node, or is about to."""
        ordered = self.is_pending(MoveKind.FENCE, name) or self.is_pending(MoveKind.FREEZE, name)
        return ordered or bool({"fenced", "frozen"} & {*self.nodes[name].flags})

    def is_responsive(self, name: str) -> bool:
        node = self.nodes[name]
        return node.state not in STOPPED_STATES and not node.seen_us_ago

    def last_promoted(self) -> str:
        """Return the target of the latest completed or pending `promote`, or ""."""
        moves = (record.move for record in reversed(self.session.operator.records) if record.pending or record.done)
        return next((move.args[0] for move in moves if move.verb == MoveKind.PROMOTE), "")

    def groups_asking(self, name: str) -> list[str]:
        groups = self.session.clients.items()
        return [group for group, clients in groups if name in clients.current_nodes]

    def hear_each_other(self, name: str, other: str) -> bool:
        return name in self.nodes[other].hears and other in self.nodes[name].hears

    def added_delay_us(self, source: str, target: str) -> int:
        """Return by how much the faults on the timeline delay a message from one node to another."""
        shown = filter(self._visibility.shows_fault, self.session.nemesis.active)
        return sum(active.fault.amount("delay") for active in shown if (source, target) in active.degraded_links)

    def side_of(self, name: str) -> tuple[str, ...]:
        """Return the node and the responsive, unfenced members that it is in touch with; for a chain, head first."""
        others = (other for other in self.session.cluster.members if self.is_responsive(other))
        unfenced = (other for other in others if self.nodes[other].state != NodeState.FENCED)
        peers = {other for other in unfenced if self.hear_each_other(name, other)}
        side = (node for node in self.nodes.values() if node.name == name or node.name in peers)
        return tuple(node.name for node in sorted(side, key=lambda node: node.place or len(self.nodes)))


def updates_noun(service: Service) -> str:
    return tr("preview.writes" if WRITE in service.workload.operations else "preview.updates")
