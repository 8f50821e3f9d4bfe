"""Narrows the updates of a recorded box office to the times that the other answers prove.

A list or a cancellation that shows a ticket proves that its reservation has happened, even if that timed out. A list
also proves that the ticket had not been cancelled when the list was requested. Complexity: O(n + listed tickets).
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from typing import Any

from capgame.checkers.events import NEVER, had_no_effect, took_effect
from capgame.checkers.history.operation import OK, Operation
from capgame.values.sequential import CANCEL, RESERVE


def proven_updates(operations: Sequence[Operation]) -> list[Operation]:
    """Return the updates that may have happened. A proven reservation is acknowledged when its first proof returns."""
    first_proof: dict[tuple[str, Any], int] = {}
    last_listed: dict[tuple[str, Any], int] = {}
    for op in filter(took_effect, operations):
        is_list = op.f not in (RESERVE, CANCEL)
        for ticket in (op.value or ()) if is_list else (op.value,):
            sale = op.key, ticket
            first_proof[sale] = min(op.returned or 0, first_proof.get(sale, NEVER))
            if is_list:
                last_listed[sale] = op.called

    cancelled = {(op.key, op.value) for op in operations if op.f == CANCEL and took_effect(op)}
    updates = []
    for op in operations:
        if op.f not in (RESERVE, CANCEL) or had_no_effect(op):
            continue
        sale = op.key, op.value
        if op.f == CANCEL and sale in cancelled and not took_effect(op):
            continue  # another cancellation found the ticket, so this one freed no seat
        if op.f == CANCEL:
            updates.append(_invoked_after(op, last_listed.get(sale, -1)))
        elif sale in first_proof:
            updates.append(replace(op, completion=OK, returned=first_proof[sale], ended=op.ended or op.at))
        else:
            updates.append(op)
    return updates


def _invoked_after(cancel: Operation, event: int) -> Operation:
    if event < cancel.called:
        return cancel
    if took_effect(cancel):
        return replace(cancel, called=event)
    return replace(cancel, called=event, completion=None, returned=None)  # it may have timed out before that event
