"""The box office at the end of a run: lost reservations and cancellations, oversold events and diverged replicas."""

from __future__ import annotations

from collections.abc import Sequence

from capgame.checkers.anomaly import Anomaly, AnomalyKind, make_anomaly
from capgame.checkers.budget import unlimited_budget
from capgame.checkers.events import took_effect
from capgame.checkers.final_state import FinalState
from capgame.checkers.history.operation import Operation
from capgame.checkers.history.recorded import RecordedHistory
from capgame.checkers.messages import phrases
from capgame.checkers.messages.timed_text import tr
from capgame.checkers.online import run_online_checker
from capgame.checkers.reservations.tickets import UNLIMITED_SEATS, TicketsChecker, format_seats
from capgame.checkers.sets.final_state import final_state_anomaly, lost_adds, set_divergences, undone_removes
from capgame.values.sequential import CANCEL, RESERVE


def tickets_final_anomalies(ending: FinalState, seats: int = UNLIMITED_SEATS) -> list[Anomaly]:
    """Return the anomalies in the replicas' final lists.

    A reservation that the online checker reports as oversold is not reported so again, but it may also be lost.
    """
    operations, finals = ending.operations, ending.finals
    final_tickets = {
        (key, ticket) for key, replicas in finals.items() for tickets in replicas.values() for ticket in tickets
    }
    reserved = {(op.key, op.value): op for op in operations if op.f == RESERVE and (op.key, op.value) in final_tickets}
    is_overfull = any(len(tickets) > seats for replicas in finals.values() for tickets in replicas.values())
    blamed = _already_reported_oversold(operations, seats) if is_overfull else set()
    gone = lost_adds(ending, RESERVE, CANCEL)
    anomalies = [final_state_anomaly(AnomalyKind.LOST_SEAT, op, "judge.gone", ending) for op in gone]
    undone = undone_removes(ending, RESERVE, CANCEL)
    anomalies += [final_state_anomaly(AnomalyKind.RESURRECTED_ITEM, op, "judge.undone", ending) for op in undone]
    for key, replicas in finals.items():
        fullest = max(replicas.values(), key=len, default=())
        holders = [reserved[key, ticket] for ticket in fullest if (key, ticket) in reserved]
        fresh = sorted((op for op in holders if op.id not in blamed), key=_blame_order)
        excess = len(fullest) - seats - (len(holders) - len(fresh))
        for op in fresh[:excess] if excess > 0 else ():
            excess_text = tr("judge.tickets-for", count=len(fullest), seats=format_seats(seats))
            anomalies.append(_oversold_anomaly(op, excess_text, ending))
    return anomalies + set_divergences(ending, reserved)


def _already_reported_oversold(operations: Sequence[Operation], seats: int) -> set[int]:
    updates = [op for op in operations if op.f in (RESERVE, CANCEL)]
    online_result = run_online_checker(TicketsChecker(seats), RecordedHistory(updates), unlimited_budget())
    return {anomaly.operations[0] for anomaly in online_result.anomalies if anomaly.kind is AnomalyKind.OVERSOLD}


def _blame_order(op: Operation) -> tuple[bool, int]:
    """Return a sort key that puts acknowledged reservations first, latest first."""
    return not took_effect(op), -(op.returned if op.returned is not None else op.called)


def _oversold_anomaly(op: Operation, excess_text: str, final_state: FinalState) -> Anomaly:
    message = tr("judge.too-many", update=phrases.describe_update(op), tickets=excess_text)
    return make_anomaly(
        AnomalyKind.OVERSOLD, phrases.with_node_context(message, op, final_state.context), op, at=final_state.at
    )
