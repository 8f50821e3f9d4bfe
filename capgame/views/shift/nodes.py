"""Builds each node's view: its role, state, load and data.

Lag is measured against the log of the leader with the highest epoch. Entries that a node holds outside that log are a
fork, and the side with the older epoch will discard them.

A node's data is counted in log entries, not by its latest version. Clients choose version numbers, and refused writes
leave gaps in them.
"""

from __future__ import annotations

from dataclasses import replace
from functools import partial

from capgame.game.inspection import ask
from capgame.game.probes import describe_tokens
from capgame.game.session import Session
from capgame.i18n import tr
from capgame.sim.machine import Machine
from capgame.sim.moves import VERBS
from capgame.strategies.progress import Tally
from capgame.strategies.strategy import NodeStatus
from capgame.values.log import first_divergence
from capgame.values.units import SECOND_US
from capgame.views.shift.load import describe_load_parts, with_resync_pace
from capgame.views.shift.view import DiskState, NodeState, NodeView, ResyncProgress
from capgame.views.shift.visibility import VisibilityFilter
from capgame.views.shift.workload_state import count_unspread_updates, describe_holdings

_MACHINE_FLAGS = tuple(verb.sets for verb in VERBS.values() if verb.sets)


def chain_order(session: Session) -> tuple[str, ...]:
    """Return the newest chain order, head first. Use the initial order in fog or when no node reports one."""
    cluster = session.cluster
    statuses = session.service.statuses().values() if VisibilityFilter(session).shows_protocol else ()
    newest = max((status for status in statuses if status.line), key=lambda status: status.epoch, default=None)
    return newest.line if newest is not None else cluster.geography.chain or cluster.members


LOAD_HISTORY_S = 8  # shown on a node's chip


def node_views(session: Session) -> tuple[NodeView, ...]:
    statuses = _comparable_snapshots(session)
    members = session.cluster.members
    reference = _reference_snapshot({name: statuses[name] for name in members if name in statuses})
    line = chain_order(session) if session.service.config.strategy.in_line else ()
    nodes = (_node_view(session, name, statuses.get(name), reference) for name in session.cluster.machines)
    return tuple(replace(node, place=line.index(node.name) + 1) if node.name in line else node for node in nodes)


def _comparable_snapshots(session: Session) -> dict[str, NodeStatus]:
    """Return each node's status, made comparable for leaderless strategies.

    Without a log, the number of updates that a replica has heard serves as its log length, unless its count is its own.
    """
    statuses = session.service.statuses()
    if not session.service.config.strategy.leaderless:
        return statuses
    superseded = session.service.inspector.superseded_writes()
    return {name: _without_log(status, superseded.get(name, 0)) for name, status in statuses.items()}


def _without_log(status: NodeStatus, superseded: int) -> NodeStatus:
    if status.own_count:
        return replace(status, epoch=0, log_from=0)
    heard = (status.log_from or status.newest) + superseded
    return replace(status, epoch=0, log_from=heard, newest=heard)  # so that `#280` and `#260 -20` add up


def _reference_snapshot(statuses: dict[str, NodeStatus]) -> NodeStatus | None:
    """Return the status whose log is authoritative: a leader's first, then by highest epoch, then by length."""
    return max(statuses.values(), key=lambda status: (status.leads, status.epoch, _log_length(status)), default=None)


def _machine_view(session: Session, machine: Machine, state: NodeState, load: tuple[int, ...]) -> partial[NodeView]:
    """Return a `NodeView` constructor that has the machine's own fields; the caller adds the replica's.

    Building a view and copying it with `replace` would cost twice as much, for each node in each frame.
    """
    name, strategy = machine.name, session.service.config.strategy
    disk = DiskState.LIES if machine.disk.lies else DiskState.HEALTHY
    if machine.disk.full:
        disk = DiskState.FULL
    return partial(
        NodeView,
        name=name,
        region=machine.region,
        role="resource" if name in session.cluster.geography.resource else "",
        leads=False,
        epoch=0,
        epoch_letter="" if strategy.leaderless else strategy.epoch_letter,
        newest=None,
        lag=0,
        state=state,
        load=load,
        flags=_operator_flags(machine),
        clock_us=machine.clock.wall - session.now,
        disk=disk,
        waiting=machine.queue.length if machine.queue is not None else 0,
        hears=tuple(peer for peer in session.cluster.members if peer != name and _hears(session, name, peer)),
    )


def _node_view(session: Session, name: str, status: NodeStatus | None, reference: NodeStatus | None) -> NodeView:
    machine = session.cluster.machines[name]
    load = tuple(session.judge.served_by.get((name, second), 0) for second in _recent_seconds(session.now))
    state = NodeState.DOWN if status is None else _machine_state(machine)
    view = _machine_view(session, machine, state, load)
    if status is None:
        takeovers = session.cluster.takeovers
        return view(hears=(), led_last=bool(takeovers) and takeovers[-1].node == name)
    notes = tuple(filter(None, (describe_tokens(session.service, name), *status.notes)))
    per_second = load[-2] if session.now >= SECOND_US else load[-1]
    if name in session.cluster.geography.resource:
        meter = tr("scene.jobs", count=status.newest)
        return view(per_second=per_second, notes=notes, epoch_letter="", meter=meter)
    holds, figure = describe_holdings(session.service, name)
    is_unimpaired = state in ("ok", "slow") and machine.slowness == 1 and not machine.disk.full
    reference = reference or status
    is_witness = name in session.cluster.geography.witnesses  # it stores no data and so never lags
    is_outside = bool(reference.voters) and name not in reference.voters and name in session.service.removed_nodes()
    is_unstarted = session.now == 0  # a preset leader has its no-op already, but nobody has written anything
    lag, forked = (0, False) if is_witness or is_unstarted else _lag_and_fork(status, reference)
    newest = status.newest - lag if forked else status.newest
    meter = "" if holds and status.own_count else status.meter
    return view(
        per_second=per_second,
        notes=notes,
        holds=holds,
        holds_figure=figure,
        untold=count_unspread_updates(session.service, name),
        load_parts=describe_load_parts(session, session.service, name),
        catching_up=status.catching_up and is_unimpaired,
        resync=_resync_progress(session, name, status, reference) if lag < 0 else None,
        role="outside" if is_outside else status.role,
        asks_pre_votes=status.role == "candidate" and _asks_pre_votes(session, name),
        leads=status.leads,
        epoch=status.epoch,
        newest=None if is_witness else newest,
        lag=lag,
        own_count=status.own_count,
        forked=forked,
        meter=tr("scene.no-data") if is_witness else meter,
        tail_from=status.log_from,
        tail=status.log_tail,
        committed=status.committed,
    )


def _asks_pre_votes(session: Session, name: str) -> bool:
    tally = ask(session.service.inspector.votes, name)
    return isinstance(tally, Tally) and tally.name == "pre-votes"


def _resync_progress(session: Session, name: str, status: NodeStatus, reference: NodeStatus) -> ResyncProgress | None:
    waits = dict(reference.resyncs).get(name)
    if waits is None:
        return None
    progress = ResyncProgress(100 * _log_length(status) // _log_length(reference), waits)
    return with_resync_pace(session.service, name, progress)


def _recent_seconds(now: int) -> range:
    second = now // SECOND_US
    return range(second - LOAD_HISTORY_S + 1, second + 1)


def _machine_state(machine: Machine) -> NodeState:
    if machine.paused:
        return NodeState.PAUSED
    if machine.fenced or machine.frozen:
        return NodeState.FENCED if machine.fenced else NodeState.FROZEN
    overloaded = machine.queue is not None and machine.queue.overloaded
    return NodeState.SLOW if machine.slowness > 1 or overloaded else NodeState.OK


def _operator_flags(machine: Machine) -> tuple[str, ...]:
    """Return the settings that the operator has applied to the machine and can undo."""
    return (*(flag for flag in _MACHINE_FLAGS if getattr(machine, flag)), *((machine.reads,) if machine.reads else ()))


def _hears(session: Session, name: str, peer: str) -> bool:
    link = session.cluster.network.links[peer, name]
    return not link.down and session.cluster.machines[peer].up


def _lag_and_fork(status: NodeStatus, reference: NodeStatus) -> tuple[int, bool]:
    """Return (entries outside the reference log, True) for a fork, or else (minus the entries missing, False)."""
    fork_index = first_divergence(status.log_tail, status.log_from, reference.log_tail, reference.log_from)
    if fork_index is not None:
        return _log_length(status) - fork_index, True
    return min(0, _log_length(status) - _log_length(reference)), False


def _log_length(status: NodeStatus) -> int:
    """Return the number of entries in the log, which is also the index of the newest."""
    return status.log_from + len(status.log_tail)
