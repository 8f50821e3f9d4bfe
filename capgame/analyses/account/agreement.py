"""Says whether a failed request's possible reason agrees with what the reruns showed.

A request may only have happened to meet an obstacle. If it was refused by a frozen node, but fails without the freeze
too, the freeze is not its reason.
"""

from __future__ import annotations

from collections.abc import Container, Hashable, Iterator
from dataclasses import replace

from capgame.analyses.account import reasons
from capgame.analyses.account.causes import Cause, Causes, FaultCause, MoveCause
from capgame.analyses.account.items import Basis, Item
from capgame.analyses.account.obstacles import Obstacle, ObstacleKind, Trouble
from capgame.analyses.account.reasons import Reason
from capgame.checkers.history.operation import Operation
from capgame.i18n.reasons import ReasonCode, reason_code
from capgame.sim.moves import MoveKind
from capgame.sim.nemesis.kinds import FaultKind

# The errors that only a move brings about, with its verb.
SWITCHES = {
    ReasonCode.FROZEN: MoveKind.FREEZE,
    ReasonCode.FENCED: MoveKind.FENCE,
    ReasonCode.SHED: MoveKind.SHED,
    ReasonCode.DRAINED: MoveKind.DRAIN,
    ReasonCode.ALL_DRAINED: MoveKind.DRAIN,
}


class Agreement:
    """Judges the reasons of one item. `calm_symptoms` has the `likeness` of those seen without any fault or move."""

    def __init__(self, item: Item, suspects: Causes, calm_symptoms: Container[Hashable]) -> None:
        self._item = item
        self._named = item.causes
        self._suspects = suspects
        self._calm_symptoms = calm_symptoms
        self._names_all = item.names_all_causes

    def accept(self, reason: Reason, op: Operation) -> Reason | None:
        """Return a request's reason without what the reruns have cleared, or None if nothing is left of it."""
        if isinstance(reason, reasons.ShareExhausted):
            return replace(reason, wiped=tuple(filter(self._may_blame_wipe, reason.wiped)))
        if isinstance(reason, reasons.BadLink):
            is_cause = any(isinstance(cause, FaultCause) and cause.fault == reason.fault for cause in self._named)
            return reason if is_cause else None
        return None if self._is_ruled_out(reason, op) else reason

    def _may_blame_wipe(self, node: str) -> bool:
        if self._item.basis is Basis.STRATEGY:
            return False
        return not self._names_all or any(_wipes(cause, node) for cause in self._named)

    def _is_ruled_out(self, reason: Reason, op: Operation) -> bool:
        if self._item.basis is Basis.STRATEGY:
            is_unproven = _may_follow_fault_or_move(reason) and likeness(reason) not in self._calm_symptoms
            return is_unproven or _needs_fault_or_move(reason)
        if self._named and self._has_harmless_slow_node(reason):
            return True
        if not self._names_all:
            return False
        in_force = [
            cause for cause in self._suspects if cause.at_us <= op.at + op.deadline_us and op.at <= cause.until_us
        ]
        for sources in _sources(reason, in_force):
            if sources and not any(source in self._named for source in sources):
                return True
        return False

    def _has_harmless_slow_node(self, reason: Reason) -> bool:
        """A slow node may still be quick enough, so it is a reason only if its fault is a cause."""
        slow_nodes = [node for node, trouble in reasons.troubles_in(reason) if trouble is Trouble.SLOW]
        return not all(any(_troubles(cause, node, Trouble.SLOW) for cause in self._named) for node in slow_nodes)


def likeness(reason: Reason) -> Hashable:
    """Return the same value for reasons that differ only in their nodes and figures."""
    match reason:
        case reasons.Blocked(obstacle):
            return obstacle.kind, frozenset(trouble for _, trouble in obstacle.troubles)
        case reasons.Refusal(error):
            return reason_code(error) or error
        case reasons.CopiesTogether(region=region, count=count, needed=needed):
            return type(reason).__name__, region, count, needed
        case reasons.TooFewReplicas(needed=needed) | reasons.SlowQuorum(needed=needed):
            # "A write needs 2" doesn't explain the reads that need 3.
            return type(reason).__name__, needed
        case _:
            return type(reason).__name__


def _sources(reason: Reason, suspects: list[Cause]) -> Iterator[list[Cause]]:
    """Yield, for each state that a reason mentions, the suspects that put the cluster into it."""
    match reason:
        case reasons.Refusal(error) if (code := reason_code(error)) in SWITCHES:
            yield [cause for cause in suspects if _is_move(cause, SWITCHES[code])]
        case reasons.Blocked(obstacle):
            yield from _obstacle_sources(obstacle, suspects)


def _obstacle_sources(obstacle: Obstacle, suspects: list[Cause]) -> Iterator[list[Cause]]:
    for node, trouble in obstacle.troubles:
        yield [cause for cause in suspects if _troubles(cause, node, trouble)]
    is_cut_off = any(trouble is Trouble.CUT_OFF for _, trouble in obstacle.troubles)
    if is_cut_off or obstacle.kind in (ObstacleKind.UNREACHABLE_NODE, ObstacleKind.UNREACHABLE_LEADER):
        yield list(filter(_is_cut, suspects))


def _is_move(cause: Cause, verb: MoveKind) -> bool:
    return isinstance(cause, MoveCause) and cause.move.verb == verb


def _is_cut(cause: Cause) -> bool:
    return isinstance(cause, FaultCause) and (cause.is_partition or cause.fault.cuts_links)


def _troubles(cause: Cause, node: str, trouble: Trouble) -> bool:
    """Return whether a cause directly gives a node this trouble."""
    if not isinstance(cause, FaultCause):
        return cause.move.row.sets == trouble and cause.move.args == (node,)
    spec = cause.fault.spec
    effects = {
        Trouble.DOWN: spec.crashes,
        Trouble.PAUSED: spec.stops and not spec.crashes,
        Trouble.SLOW: spec.slows,
        Trouble.DISK_FULL: cause.fault.word == FaultKind.DISK_FULL,
    }
    return node in cause.nodes and effects.get(trouble, False)


def _wipes(cause: Cause, node: str) -> bool:
    if isinstance(cause, FaultCause):
        return cause.fault.wipes_disk and node in cause.nodes
    return cause.move.row.wipes and node in cause.move.args


def _needs_fault_or_move(reason: Reason) -> bool:
    """Return whether a reason can only come from a fault or a move, like a node that is down or frozen."""
    if isinstance(reason, reasons.Refusal):
        return reason_code(reason.error) in (*SWITCHES, ReasonCode.DISK_FULL)
    if troubles := reasons.troubles_in(reason):
        return any(trouble is not Trouble.BACKLOG for _, trouble in troubles)
    if not isinstance(reason, reasons.Blocked):
        return isinstance(reason, reasons.TooFewReplicas | reasons.CopiesTogether | reasons.NoReplicaInReach)
    return reason.obstacle.kind not in (ObstacleKind.LEADER_CHANGES, ObstacleKind.NO_LEADER)


def _may_follow_fault_or_move(reason: Reason) -> bool:
    """Return whether a reason may be the after-effect of a fault or a move, like a missing leader."""
    if isinstance(reason, reasons.Refusal):
        return reason_code(reason.error) is not ReasonCode.OVERLOADED  # overload needs only a crowd
    return isinstance(reason, reasons.Blocked) and not reason.obstacle.troubles
