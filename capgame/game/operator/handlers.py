"""One handler for each kind of move: how it is validated, when it would change nothing, and what it does.

1. A move on a machine affects every product on it.
2. A protocol move goes to every product whose strategy supports the verb, and succeeds if any of them applies it.
3. Clients are never routed to a drained node. Draining a node sends the clients that were routed to it home.
"""

from __future__ import annotations

from abc import ABC, abstractmethod
from collections.abc import Sequence
from dataclasses import dataclass, field

from capgame.game.config import RunConfig
from capgame.game.refunds import refundable_tickets, refunding_node, send_refunds
from capgame.game.service import Service
from capgame.i18n import join_names, tr, tr_term
from capgame.sim.group import ClientGroup
from capgame.sim.machine import Machine
from capgame.sim.moves import Move, MoveKind
from capgame.sim.moves.verbs import HOME, MoveArgument
from capgame.sim.nemesis.kinds import WIPE
from capgame.sim.nemesis.runner import Nemesis
from capgame.strategies.knob import parse_knob
from capgame.values.units import PERCENT_PPM, SECOND_US, format_duration, format_ms, format_seconds


@dataclass(frozen=True, slots=True)
class MoveContext:
    """The parts of a run that moves act on. Handlers keep no state of their own."""

    services: Sequence[Service]
    nemesis: Nemesis
    probed_at: dict[str, int] = field(default_factory=dict)  # node -> when it was last probed
    set_by: dict[str, int] = field(default_factory=dict)  # node -> microseconds that its last clock reset added
    refunded: list[int] = field(default_factory=list)  # how many refunds each `refund` move sent

    def machine(self, name: str) -> Machine:
        """Return the host service's machine. All products share its clock and power state."""
        return self.services[0].cluster.machines[name]

    def client_groups(self, group: str) -> list[ClientGroup]:
        """Return the clients of this name in every product."""
        return [service.clients[group] for service in self.services]

    def supporting(self, verb: str) -> list[Service]:
        """Return the products whose strategies list the verb."""
        return [service for service in self.services if verb in service.config.strategy.verbs]

    def with_workload_for(self, move: Move) -> list[Service]:
        return [service for service in self.services if move.row.fits_workload(service.workload.id)]


class MoveHandler(ABC):
    """The behaviour of a kind of move. Only `apply` may change anything."""

    def validate(self, config: RunConfig, move: Move) -> None:  # noqa: B027 (optional hook)
        """Raise BadInput if the arguments are invalid in a way that the verb's `MoveArgument`s cannot express."""

    def noop_reason(self, context: MoveContext, move: Move) -> str | None:
        """Return why the move would change nothing now, or None. By default, the supporting strategies decide."""
        services = context.supporting(move.verb)
        reasons = [service.config.strategy.why_no_effect(service.cluster, move.verb, move.args) for service in services]
        return combine_refusals(reasons) if reasons else None

    @abstractmethod
    def apply(self, context: MoveContext, move: Move) -> str | None:
        """Carry out the move. Return the reason if it fails, else None."""

    def report(self, context: MoveContext, move: Move) -> str:
        """Return the pager text for a move that has just been applied."""
        return _strategy_outcome(context, move) or tr("console.move-done", text=move.text)


class ProtocolHandler(MoveHandler):
    """Passes a move to `Strategy.operate`. At least one product must support the verb."""

    def noop_reason(self, context: MoveContext, move: Move) -> str | None:
        why = super().noop_reason(context, move)
        # A paused node still has its role, but naming it would distinguish the pause from a crash.
        return why and (_silence_reason(context, move) or why)

    def apply(self, context: MoveContext, move: Move) -> str | None:
        if why := _silence_reason(context, move):
            return why
        fenced = [name for name in move.args if context.machine(name).fenced] if move.row.appoints else []
        if fenced:
            return tr("console.fenced", count=len(fenced), nodes=join_names(fenced))
        services = context.supporting(move.verb)
        epochs = [service.cluster.new_epoch() for service in services]
        reasons = [
            service.config.strategy.operate(service.cluster, move.verb, move.args, epoch)
            for service, epoch in zip(services, epochs, strict=True)
        ]
        for service, why in zip(services, reasons, strict=True):
            if why is None:
                service.move_tracker.begin(move)
        return combine_refusals(reasons)


class RepairHandler(ProtocolHandler):
    def report(self, context: MoveContext, move: Move) -> str:
        # A repair has only started at this point: copying the data takes time.
        return _strategy_outcome(context, move) or tr("console.repair-begun", text=move.text)


class RouteHandler(MoveHandler):
    def noop_reason(self, context: MoveContext, move: Move) -> str | None:
        """Return why the move would change nothing, such as that the group already uses that node, or None."""
        group, node = move.args
        if not all(_uses_only(clients, _route_target(node)) for clients in context.client_groups(group)):
            return super().noop_reason(context, move)
        if node == HOME:
            return tr("console.at-home-already", group=group.upper())
        return tr("console.asks-already", group=group.upper(), node=node)

    def apply(self, context: MoveContext, move: Move) -> str | None:
        group, node = move.args
        if node != HOME and context.machine(node).drained:
            return tr("console.drained", node=node)
        for clients in context.client_groups(group):
            clients.send_to(_route_target(node))
        return None


class ShedHandler(MoveHandler):
    def noop_reason(self, context: MoveContext, move: Move) -> str | None:
        """Return a message if the group already sheds this share of its requests, or else None."""
        group, percent = move.args
        unchanged = all(clients.shed_ppm == int(percent) * PERCENT_PPM for clients in context.client_groups(group))
        return tr("console.shed-already", percent=int(percent), group=group.upper()) if unchanged else None

    def apply(self, context: MoveContext, move: Move) -> None:
        group, percent = move.args
        for clients in context.client_groups(group):
            clients.shed_ppm = int(percent) * PERCENT_PPM


class TuneHandler(MoveHandler):
    def validate(self, config: RunConfig, move: Move) -> None:
        name, text = move.args
        part = next(part for part in config.parts if name.startswith(part.begins))
        parse_knob(part.strategy.knobs, name.removeprefix(part.begins), text, config.topology.homes)

    def noop_reason(self, context: MoveContext, move: Move) -> str | None:
        name, text = move.args
        service, knob = _find_knob(context, name)
        unchanged = service.cluster.knobs[knob] == service.config.strategy.knobs[knob].parse(text)
        return tr("console.tuned-already", name=name, text=text) if unchanged else None

    def apply(self, context: MoveContext, move: Move) -> None:
        name, text = move.args
        service, knob = _find_knob(context, name)
        service.cluster.turn(knob, service.config.strategy.knobs[knob].parse(text))


class ReadModeHandler(MoveHandler):
    def noop_reason(self, context: MoveContext, move: Move) -> str | None:
        node, mode = move.args
        unchanged = all(
            (service.cluster.machines[node].reads or _default_read_mode(service)) == mode
            for service in context.supporting(move.verb)
        )
        return tr("console.reads-already", node=node, manner=mode) if unchanged else None

    def apply(self, context: MoveContext, move: Move) -> None:
        node, mode = move.args
        for service in context.supporting(move.verb):
            service.cluster.machines[node].reads = mode


class FlagHandler(MoveHandler):
    """Sets the machine's flag that the verb names in `sets`, or clears it for the verb that undoes that one."""

    def noop_reason(self, context: MoveContext, move: Move) -> str | None:
        (node,) = move.args
        flag, value = move.row.origin.sets, not move.row.undoes
        unchanged = all(getattr(service.cluster.machines[node], flag) == value for service in context.services)
        message_id = "console.set-already" if value else "console.not-set"
        return tr(message_id, node=node, flag=tr_term(flag)) if unchanged else None

    def apply(self, context: MoveContext, move: Move) -> None:
        (node,) = move.args
        for service in context.services:
            setattr(service.cluster.machines[node], move.row.origin.sets, not move.row.undoes)


class DrainHandler(FlagHandler):
    def apply(self, context: MoveContext, move: Move) -> None:
        super().apply(context, move)
        for service in context.services:
            for clients in service.clients.values():
                if clients.route == move.args[0]:
                    clients.send_to(None)


class RestartHandler(MoveHandler):
    """Restarts a machine, with an empty disk if the verb `wipes`."""

    def apply(self, context: MoveContext, move: Move) -> None:
        context.nemesis.restart(move.args[0], WIPE if move.row.wipes else "keep")


class ClockHandler(MoveHandler):
    """Resets a machine's clock to its time server's."""

    def noop_reason(self, context: MoveContext, move: Move) -> str | None:
        (node,) = move.args
        clock, host = context.machine(node).clock, context.services[0]
        if clock.wall - clock.skew_us != host.timeline.now:
            return None
        level = host.config.level
        if level.cluster.fog or any(fault.unseen_us for fault in level.faults):
            return tr("console.clock-in-step", node=node)  # only a probe reveals whether the server is right
        time_server = tr("console.time-server", skew_us=format_duration(abs(clock.skew_us))) if clock.skew_us else ""
        return tr("console.clock-right", node=node, time_server=time_server)

    def apply(self, context: MoveContext, move: Move) -> None:
        (node,) = move.args
        clock = context.machine(node).clock
        before = clock.wall
        clock.reset_wall_clock()
        context.set_by[node] = clock.wall - before

    def report(self, context: MoveContext, move: Move) -> str:
        change_us = context.set_by[move.args[0]]
        change = format_seconds(abs(change_us)) if abs(change_us) >= SECOND_US else format_ms(abs(change_us))
        return tr("console.clock-set-forward" if change_us > 0 else "console.clock-set-back", text=move.text, by=change)


class ProbeHandler(MoveHandler):
    """Reveals a node's true state for a while, and sends each service's probe report to the pager."""

    def apply(self, context: MoveContext, move: Move) -> None:
        (node,) = move.args
        context.probed_at[node] = context.services[0].timeline.now
        for service in context.services:
            service.probe(node, context.nemesis.active)


class MendHandler(MoveHandler):
    def apply(self, context: MoveContext, move: Move) -> str | None:
        first, second = move.args
        return None if context.nemesis.mend(first, second) else tr("console.nothing-to-mend", one=first, other=second)


class RefundHandler(MoveHandler):
    """Refunds that many tickets of each product that sells any."""

    def noop_reason(self, context: MoveContext, move: Move) -> str | None:
        # Without a node the move is accepted, because a `thaw` may take effect first.
        offices = ((service, refunding_node(service)) for service in context.with_workload_for(move))
        has_tickets = any(node is None or refundable_tickets(service, node) for service, node in offices)
        return None if has_tickets else tr("console.no-tickets")

    def apply(self, context: MoveContext, move: Move) -> str | None:
        offices = ((service, refunding_node(service)) for service in context.with_workload_for(move))
        sent = [send_refunds(service, node, int(move.args[0])) for service, node in offices if node is not None]
        context.refunded.append(sum(sent))
        return None if sent else tr("console.nobody-refunds")

    def report(self, context: MoveContext, move: Move) -> str:
        return tr("console.refunds-sent", text=move.text, count=context.refunded[-1])


HANDLERS: dict[str, MoveHandler] = {
    MoveKind.ROUTE: RouteHandler(),
    MoveKind.TUNE: TuneHandler(),
    MoveKind.FREEZE: FlagHandler(),
    MoveKind.THAW: FlagHandler(),
    MoveKind.READS: ReadModeHandler(),
    MoveKind.SHED: ShedHandler(),
    MoveKind.DRAIN: DrainHandler(),
    MoveKind.UNDRAIN: FlagHandler(),
    MoveKind.FENCE: FlagHandler(),
    MoveKind.UNFENCE: FlagHandler(),
    MoveKind.PROMOTE: ProtocolHandler(),
    MoveKind.TRANSFER: ProtocolHandler(),
    MoveKind.RECONFIGURE: ProtocolHandler(),
    MoveKind.FORCE: ProtocolHandler(),
    MoveKind.RESTART: RestartHandler(),
    MoveKind.REPLACE: RestartHandler(),
    MoveKind.REPAIR: RepairHandler(),
    MoveKind.RECONCILE: ProtocolHandler(),
    MoveKind.REBALANCE: ProtocolHandler(),
    MoveKind.CLOCK: ClockHandler(),
    MoveKind.PROBE: ProbeHandler(),
    MoveKind.MEND: MendHandler(),
    MoveKind.REFUND: RefundHandler(),
}


def combine_refusals(reasons: Sequence[str | None]) -> str | None:
    """Return None if any service succeeded, else the first reason."""
    return None if None in reasons else next(filter(None, reasons))


def _silence_reason(context: MoveContext, move: Move) -> str | None:
    """Return a refusal if the move is sent to a single node that is crashed or paused."""
    if move.row.arguments == (MoveArgument.NODE,) and not context.machine(move.args[0]).up:
        return tr("console.silent", node=move.args[0])
    return None


def _strategy_outcome(context: MoveContext, move: Move) -> str:
    """Return the first message that a supporting strategy has about the move, or an empty string."""
    services = context.supporting(move.verb)
    outcomes = (service.config.strategy.move_outcome(service.cluster, move.verb, move.args) for service in services)
    return next(filter(None, outcomes), "")


def _find_knob(context: MoveContext, name: str) -> tuple[Service, str]:
    """Return the service that owns a level-wide knob name, and the knob's name within it."""
    service = next(service for service in context.services if name.startswith(service.config.begins))
    return service, name.removeprefix(service.config.begins)


def _route_target(node: str) -> str | None:
    """Return the node that a `route` argument names, or None for `home`."""
    return None if node == HOME else node


def _uses_only(clients: ClientGroup, node: str | None) -> bool:
    """Return whether the clients already use only this node: they were routed to it, or it is their only home node."""
    return clients.route == node or (clients.route is None and clients.candidate_nodes == (node,))


def _default_read_mode(service: Service) -> str:
    """Return `strong` if the strategy's knobs allow only strong reads, else an empty string."""
    return "" if service.config.strategy.reads_laxly(service.cluster.knobs) else "strong"
