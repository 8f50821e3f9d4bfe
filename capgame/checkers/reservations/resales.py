"""Tickets that are reserved again after a cancellation, as numbered seats are, in a recorded history.

The tickets checker expects each ticket to be reserved once, so every sale gets its own name. A new sale starts when a
cancelled ticket is reserved after all its earlier operations have ended. A list refers to the sale that it overlaps. If
a list overlaps two sales, or the sales overlap, the ticket keeps its name and the checker reports it as undecided.

Complexity: O(n + listed resold tickets x their sales).
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from typing import Any

from capgame.checkers.events import NEVER, took_effect
from capgame.checkers.history.operation import Completion, Operation
from capgame.values.sequential import CANCEL, LIST, RESERVE

LIST_OPERATIONS = (LIST, "read")
KeyAndTicket = tuple[str, Any]


@dataclass(frozen=True, slots=True)
class ResoldTicket:
    """One sale of a ticket. `time` counts the sales from 1."""

    ticket: Any
    time: int

    def __str__(self) -> str:
        return str(self.ticket)


@dataclass(slots=True)
class SaleInterval:
    """The event indexes from a sale's first invocation to its last completion."""

    begun: int  # the index of the first invocation
    over: int = -1  # the index of the last completion; `NEVER` if one is still open
    cancelled: bool = False


def distinguish_resales(operations: Sequence[Operation]) -> Sequence[Operation]:
    """Return the history with a distinct name for each sale of a resold ticket."""
    sales = _find_resales(operations)
    for op in operations if sales else ():
        for key_ticket in _listed_tickets(op):
            if key_ticket in sales and len(_overlapping_sales(op, sales[key_ticket])) > 1:
                del sales[key_ticket]
    return [_rename_resold(op, sales) for op in operations] if sales else operations


def _find_resales(operations: Sequence[Operation]) -> dict[KeyAndTicket, list[SaleInterval]]:
    """Return the sales of each ticket that was sold more than once."""
    reserved = Counter((op.key, op.value) for op in operations if op.f == RESERVE)
    sales: dict[KeyAndTicket, list[SaleInterval]] = {
        key_ticket: [] for key_ticket, times in reserved.items() if times > 1
    }
    for op in operations:
        ticket_sales = sales.get((op.key, op.value)) if op.f in (RESERVE, CANCEL) else None
        if ticket_sales is None:
            continue
        if not ticket_sales or (op.f == RESERVE and ticket_sales[-1].cancelled and ticket_sales[-1].over < op.called):
            ticket_sales.append(SaleInterval(op.called))
        ended = op.returned if op.completion in (Completion.OK, Completion.FAIL) else None
        ticket_sales[-1].over = max(ticket_sales[-1].over, NEVER if ended is None else ended)
        ticket_sales[-1].cancelled |= op.f == CANCEL and took_effect(op)
    return {key_ticket: ticket_sales for key_ticket, ticket_sales in sales.items() if len(ticket_sales) > 1}


def _listed_tickets(op: Operation) -> list[KeyAndTicket]:
    return (
        [(op.key, ticket) for ticket in op.value]
        if op.f in LIST_OPERATIONS and took_effect(op) and isinstance(op.value, tuple)
        else []
    )


def _overlapping_sales(op: Operation, sales: Sequence[SaleInterval]) -> list[int]:
    """Return the indexes of the sales that a list may have shown."""
    assert op.returned is not None
    started = [number for number, sale in enumerate(sales) if sale.begun < op.returned]
    return (
        [index for index in started if sales[index].over > op.called or not sales[index].cancelled]
        or started[-1:]
        or [0]
    )


def _rename_resold(op: Operation, sales: Mapping[KeyAndTicket, Sequence[SaleInterval]]) -> Operation:
    if op.f in (RESERVE, CANCEL):
        ticket_sales = sales.get((op.key, op.value))
        if ticket_sales is None:
            return op
        return replace(op, value=ResoldTicket(op.value, sum(sale.begun <= op.called for sale in ticket_sales)))
    shown = _listed_tickets(op)
    if not any(key_ticket in sales for key_ticket in shown):
        return op
    names = (
        ResoldTicket(entry[1], _overlapping_sales(op, sales[entry])[0] + 1) if entry in sales else entry[1]
        for entry in shown
    )
    return replace(op, value=tuple(names))
