"""Warnings about moves that can discard acknowledged updates.

They use only what the player knows, so they are ready at once and work where there is no outlook. They name a risk and
predict nothing. They must cover every move that can lose an update that was acknowledged before it took effect.
"""

from __future__ import annotations

from collections.abc import Callable

from capgame.game.recovery import can_replay
from capgame.i18n import join_names, tr
from capgame.sim.moves import Move, MoveKind
from capgame.views.preview.known import KnownState, MoveArgs
from capgame.views.shift.view import NodeState

# Primary-backup's knobs that can let a held-back failover proceed, or make a replaced primary give up its writes.
FAILOVER_KNOBS = ("failover", "detect", "failover-scope", "fencing", "witness-vote", "recovery-block", "old-primary")


def describe_risk(known: KnownState, move: Move) -> str:
    """Return how the move could discard acknowledged updates, or "" if it cannot."""
    risk = RISKS.get(move.verb)
    return risk(known, move.args) if risk is not None else ""


def describe_split_risk(known: KnownState, move: Move) -> str:
    """Return how the move could leave two leaders, or "" if nothing suggests that it could."""
    if move.verb == MoveKind.PROMOTE:
        return _describe_rival(known, move.args[0])
    if move.verb != MoveKind.FORCE:
        return ""
    others = [name for name in known.session.cluster.members if name not in move.args]
    alive = [name for name in others if known.nodes[name].state != NodeState.DOWN]
    return tr("preview.risk-two-clusters", others=join_names(alive, "or")) if alive else ""


def _appointment_risk(known: KnownState, args: MoveArgs) -> str:
    """Warn about the acknowledged updates that the appointed nodes may lack."""
    if can_replay(known.session):
        return tr("aftermath.risk-missing", nodes=join_names(args, "or"))
    return tr("preview.risk-missing", nodes=join_names(args), updates=known.updates)


def _describe_rival(known: KnownState, successor: str) -> str:
    """Say what is known of another node that could go on as primary."""
    others = [node for node in known.nodes.values() if node.name != successor and not known.is_silenced(node.name)]
    rivals = [node for node in others if node.leads or node.name == known.last_promoted()]
    if running := [node.name for node in rivals if node.leads and known.is_responsive(node.name)]:
        return tr("preview.risk-primary-running", old=running[0])
    if paused := [node.name for node in rivals if node.state == NodeState.PAUSED]:
        return tr("preview.risk-primary-paused", old=paused[0])
    in_doubt = any(node.seen_us_ago for node in others) or any(node.state != NodeState.DOWN for node in rivals)
    return tr("preview.perhaps-two") if in_doubt else ""


def _replacement_risk(known: KnownState, args: MoveArgs) -> str:
    return tr("preview.risk-only-copy", node=args[0], updates=known.updates)


def _merge_risk(known: KnownState, args: MoveArgs) -> str:
    """Warn unless nothing can be overwritten. A replay of tickets, payments or counts only adds to what is there."""
    only_adds = args[1] == "replay" and known.session.service.workload.reader.replays_safely
    return "" if args[1] == "merge" or only_adds else tr("preview.risk-overwritten", updates=known.updates)


def _stopping_risk(known: KnownState, args: MoveArgs) -> str:
    """Warn that a node which may hold the only copy of an update stops serving, so that others may go on without it."""
    node = known.nodes[args[0]]
    may_lead = node.leads or node.forked or node.role == "primary" or known.hides_something
    if known.strategy.has_primary() and may_lead:
        return tr("preview.risk-failover", node=node.name, updates=known.updates)
    return ""


def _resuming_risk(known: KnownState, args: MoveArgs) -> str:
    node = known.nodes[args[0]]
    may_lead = node.role == "primary" or node.forked or known.hides_something
    if known.strategy.has_primary() and may_lead:
        return tr("preview.risk-returns", node=node.name, updates=known.updates)
    return ""


def _tuning_risk(known: KnownState, args: MoveArgs) -> str:
    """Warn of a failover knob unless every node is seen to be well, in which case no failover is waiting."""
    services = (service for service in known.session.services if service.config.strategy.has_primary())
    if not any(args[0] == service.config.begins + knob for service in services for knob in FAILOVER_KNOBS):
        return ""
    members = known.session.cluster.members
    is_whole = all(known.is_responsive(name) and len(known.side_of(name)) == len(members) for name in members)
    return "" if is_whole and not known.hides_something else tr("preview.risk-knob", updates=known.updates)


RISKS: dict[str, Callable[[KnownState, MoveArgs], str]] = {
    MoveKind.PROMOTE: _appointment_risk,
    MoveKind.FORCE: _appointment_risk,
    MoveKind.REPLACE: _replacement_risk,
    MoveKind.RECONCILE: _merge_risk,
    MoveKind.FENCE: _stopping_risk,
    MoveKind.RESTART: _stopping_risk,
    MoveKind.TUNE: _tuning_risk,
    MoveKind.UNFENCE: _resuming_risk,
}
