"""Lists what may have caused a finished shift's harm."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Sequence
from dataclasses import replace
from itertools import pairwise

from capgame.analyses.account.causes import Causes, FaultCause, MoveCause, Omission
from capgame.analyses.account.failures import FailureLog
from capgame.analyses.account.harms import Harm, total_share
from capgame.analyses.account.true_state import severed_links
from capgame.analyses.outlook.clean_up import CLEAN_UP_DELAY_US, REPLAY, heal_times
from capgame.game.operator.console import MoveRecord
from capgame.game.recovery import can_replay
from capgame.game.session import Session
from capgame.sim.moves import Move, MoveKind
from capgame.sim.moves.undo import undoing_move
from capgame.sim.moves.verbs import STRONG_READS, RepeatEffect
from capgame.sim.nemesis.faults import Fault
from capgame.sim.nemesis.runner import NOBODY, ActiveFault
from capgame.values.units import SECOND_US

REACTION_US = 3 * SECOND_US  # to notice a heal and clean up


def list_suspects(session: Session, shift: range, begun: Sequence[ActiveFault]) -> Causes:
    """Return the faults and moves that had an effect, earliest first."""
    suspects: Causes = (*_faults(session, shift, begun), *_moves(session, shift))
    return tuple(sorted(suspects, key=lambda suspect: suspect.at_us))


def list_prime_suspects(suspects: Causes, harms: Sequence[Harm], failures: FailureLog) -> Causes:
    """Return the faults whose node was seen in the way of more than half of all harm, while they lasted."""
    by_node = defaultdict[str, list[Harm]](list)
    for harm in harms:
        for node in failures.troubled_nodes(harm.key.product, harm.operation):
            by_node[node].append(harm)
    half = total_share(harms) / 2
    prime = []
    for suspect in suspects:
        if not isinstance(suspect, FaultCause):
            continue
        during = [harm for harm in by_node[suspect.target] if suspect.at_us <= harm.key.sent_us < suspect.until_us]
        if total_share(during) > half:
            prime.append(suspect)
    return tuple(prime)


def list_omissions(session: Session, shift: range, suspects: Causes) -> list[Omission]:
    """Return the clean-ups for which there was time after a heal, and that the player made late or never."""
    faults = [suspect for suspect in suspects if isinstance(suspect, FaultCause)]
    moves = [suspect for suspect in suspects if isinstance(suspect, MoveCause)]
    return [*_omitted_undos(session, shift, faults, moves), *_omitted_replays(session, shift, faults, moves)]


def _omitted_undos(
    session: Session, shift: range, faults: Sequence[FaultCause], moves: Sequence[MoveCause]
) -> Iterator[Omission]:
    """Yield an omission for each move that was left in force after the heal of a fault that it may have answered."""
    heals = heal_times([_as_it_happened(cause, shift) for cause in faults])
    since_us = shift.start
    for healed_us, next_us in pairwise([*heals, shift.stop]):
        if next_us <= healed_us + REACTION_US:  # one clean-up serves both heals, or the shift is over
            continue
        next_fault_us = min((fault.at_us for fault in faults if fault.at_us >= healed_us), default=shift.stop)
        healed = [fault for fault in faults if since_us < fault.until_us <= healed_us]
        since_us = healed_us
        for cause in moves:
            undo = _undoing_move(session, cause.move)
            until_us = min(cause.until_us, next_fault_us)
            was_left_on = cause.at_us < healed_us < until_us - REACTION_US
            if undo and was_left_on and _may_answer(cause, healed):
                made_late = _first_like(undo, moves, healed_us) if cause.until_us < shift.stop else None
                yield Omission(healed_us + CLEAN_UP_DELAY_US, until_us, undo, cause, healed_us, made_late)


def _omitted_replays(
    session: Session, shift: range, faults: Sequence[FaultCause], moves: Sequence[MoveCause]
) -> Iterator[Omission]:
    """Yield an omission for each time after which the player could have replayed discarded updates, but didn't."""
    for due_us in _replay_times(faults, moves, shift):
        if due_us + REACTION_US >= shift.stop or not can_replay(session):
            continue
        at_us = due_us + CLEAN_UP_DELAY_US + REPLAY.row.takes_us
        later = [cause for cause in moves if cause.move.verb == MoveKind.RECONCILE and cause.until_us >= due_us]
        if not later and any(service.inspector.discarded_updates() for service in session.services):
            yield Omission(at_us, shift.stop, REPLAY, healed_us=due_us)
        elif later and later[0].move == REPLAY and later[0].at_us > due_us + REACTION_US:
            yield Omission(at_us, shift.stop, REPLAY, healed_us=due_us, made_late=later[0])


def _first_like(move: Move, moves: Sequence[MoveCause], since_us: int) -> MoveCause | None:
    """Return the player's first move from `since_us` on that has the same verb and arguments, in any order."""
    for cause in moves:
        if cause.at_us >= since_us and cause.move.verb == move.verb and set(cause.move.args) == set(move.args):
            return cause
    return None


def _replay_times(faults: Sequence[FaultCause], moves: Sequence[MoveCause], shift: range) -> list[int]:
    """Return the times at which a primary may have discarded its updates: at a heal, or on a later change of knob."""
    # A cut that never heals may be somewhere else. If it is in the way, the rerun saves nothing.
    heals = heal_times([_as_it_happened(cause, shift) for cause in faults if cause.until_us < shift.stop])
    if not heals:
        return []
    changes = [cause.at_us + cause.move.row.takes_us for cause in moves if cause.move.knob_change]
    if changes and changes[-1] > heals[-1]:
        return [*heals, changes[-1]]
    return heals


def _may_answer(move: MoveCause, faults: Sequence[FaultCause]) -> bool:
    """Return whether a move can have been meant for one of these faults. Players prepare for an announced cut."""
    return any(fault.is_partition or fault.at_us <= move.at_us + REACTION_US for fault in faults)


def _faults(session: Session, shift: range, begun: Sequence[ActiveFault]) -> Iterator[FaultCause]:
    """Yield a suspect for each fault that began during the shift and hit something."""
    cluster = session.services[0].cluster
    for active in begun:
        is_tonight = shift.start <= active.began <= shift.stop  # a run may be stopped at the instant of a wipe
        if active.in_vain or active.target == NOBODY or not is_tonight:
            continue
        leaders = [takeover.node for takeover in cluster.takeovers if takeover.at <= active.began]
        yield FaultCause(
            at_us=active.began,
            until_us=shift.stop if active.ended is None else min(active.ended, shift.stop),
            fault=active.fault,
            target=active.target or active.fault.target,
            leader=leaders[-1] if leaders else cluster.members[0],
            is_partition=any(set(link) <= set(cluster.members) for link in severed_links(active)),
            nodes=active.machines,
        )


def _moves(session: Session, shift: range) -> Iterator[MoveCause]:
    """Yield a suspect for each move that was carried out, other than a probe."""
    records = [record for record in session.operator.records if record.accepted]
    for index, record in enumerate(records):
        is_probe = record.move.row.in_fog  # it changes nothing in the cluster
        if record.done and not is_probe:
            until_us = _end_of_effect(record, records[index + 1 :], shift)
            yield MoveCause(record.at, until_us, replace(record.move, at=None), index)


def _end_of_effect(record: MoveRecord, later: Sequence[MoveRecord], shift: range) -> int:
    """Return until when a move was in force.

    A setting or an appointment lasts until a `later` move replaces it or the shift ends. Others end when they are done.
    """
    verb = record.move.row
    if verb.again is not RepeatEffect.SETS and not verb.appoints:
        return record.due
    for other in later:
        if other.done and _replaces(other.move, record.move):
            return other.due
    return shift.stop


def _replaces(later: Move, earlier: Move) -> bool:
    if earlier.row.sets_members:
        return later.row.sets_members
    if earlier.row.appoints:
        return later.row.appoints
    return later.row.origin is earlier.row.origin and later.args[:1] == earlier.args[:1]


def _as_it_happened(cause: FaultCause, shift: range) -> Fault:
    """Return the fault with its real duration. A move may have ended it early."""
    if cause.until_us >= shift.stop:
        return replace(cause.fault, at=cause.at_us, for_us=None)
    return replace(cause.fault, at=cause.at_us, for_us=cause.until_us - cause.at_us)


def _undoing_move(session: Session, move: Move) -> Move | None:
    """Return the move that restores the state at the start of the shift, if there is one."""
    if move.verb == MoveKind.READS and move.args[-1] == STRONG_READS:  # they are strong at the start
        return None
    can_reconfigure = MoveKind.RECONFIGURE in session.legal_moves.allow
    members = session.services[0].cluster.members if can_reconfigure else ()
    return undoing_move(move, session.config.knob_texts, members)
