"""The request that a button sends. Its key and value are also the defaults of the request form."""

from __future__ import annotations

from capgame.checkers.events import took_effect
from capgame.errors import BadInput, Problem
from capgame.game.requests import RESIDENT_NAMES
from capgame.game.service import Service
from capgame.i18n import tr
from capgame.levels.sections.requests import ManualRequest, RequestValue
from capgame.sim.workloads.base import ArgumentKind
from capgame.views.wording.operation_labels import operation_verb
from capgame.views.wording.values import followed_key

SESSION_MODELS = "sessions", "causal", "sequential"  # they judge each client by what it has seen


def button_request(service: Service, node: str, operation: str) -> ManualRequest:
    """Its time is set when it is added. Raises BadInput if the operation undoes another, and there is none to undo."""
    key = followed_key(service)
    value = default_value(service, operation, key)
    if value is None and operation in service.workload.arguments:
        raise BadInput(Problem(operation_verb(operation), "", tr("experiment.nothing-to-undo"), missing=True))
    return ManualRequest(0, node, operation, key, value, product=service.name)


def following_client(service: Service, choice: str | None) -> str:
    """Return the client that goes from node to node with the player, or "" if each region's own client asks.

    Without the player's `choice`, one does if the last request named it, or if the model is about sessions.
    """
    if service.level.cluster.resource:
        return ""
    if choice is not None:
        return choice
    recent = service.requests.recent
    return (
        last_client(service) if (recent and recent[-1].request.client) or service.judge.model in SESSION_MODELS else ""
    )


def last_client(service: Service) -> str:
    sender = service.requests
    return sender.client_for(sender.recent[-1].request) if sender.recent else RESIDENT_NAMES[0]


def default_value(service: Service, operation: str, key: str) -> RequestValue:
    workload = service.workload
    unused = max((workload.last_number, *workload.reserved_numbers)) + 1
    amount = max(1, (workload.reader.capacity or 0) * 3 // 5)  # an account covers one withdrawal, but not two
    match workload.arguments.get(operation):
        case ArgumentKind.UNIQUE:
            return unused
        case ArgumentKind.AMOUNT:
            return amount
        case ArgumentKind.EXISTING:
            return _latest_number(service, key)
        case ArgumentKind.SWAP:
            return _latest_number(service, key) or 0, unused
        case ArgumentKind.TRANSFER:
            return next((stock for stock in workload.stocks if stock != key), key), amount
    return None


def _latest_number(service: Service, key: str) -> int | None:
    """Return the last number that the player has written or added, and not removed."""
    numbers: list[int] = []
    for request, op, _ in service.requests.sent.values():
        if request.key == key and took_effect(op):
            number = service.workload.number_in(request.operation, request.value)
            numbers = [*numbers, number] if number else [own for own in numbers if own != request.value]
    return numbers[-1] if numbers else None
