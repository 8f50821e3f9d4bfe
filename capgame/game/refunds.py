"""The `refund` move: cancels the newest tickets through the cluster.

1. Each refund is a `cancel` request. It enters the history and both budgets as a manual request does, and may fail.
2. The requests go to one replica that the console reaches and that takes updates: the newest leader, if it is one.
3. Only acknowledged tickets that this replica holds are refunded, so the console learns nothing about the far side
   of a cut. With several events, the tickets beyond each event's seats come first.
"""

from __future__ import annotations

from collections import Counter

from capgame.checkers.events import had_no_effect, took_effect
from capgame.game.service import Service
from capgame.history.operation import Operation
from capgame.strategies.strategy import Strategy
from capgame.values.sequential import CANCEL, RESERVE
from capgame.workloads.tickets import TicketsWorkload


def refunding_node(service: Service) -> str | None:
    """Return the replica that would be sent the refunds, or None if the console reaches none that takes updates."""
    cluster, statuses = service.cluster, service.statuses()
    machines = (cluster.machines[name] for name in cluster.copies if cluster.console_reaches(name))
    able = [machine.name for machine in machines if machine.up and not (machine.frozen or machine.fenced)]
    return max(able, key=lambda name: statuses[name].epoch if statuses[name].leads else -1, default=None)


def refundable_tickets(service: Service, node: str) -> list[Operation]:
    """Return the reservations that can be refunded at `node`, in the order in which they would be."""
    workload, operations = service.workload, service.judge.history.operations
    assert isinstance(workload, TicketsWorkload), workload.id
    cancelled = {(op.key, op.value) for op in operations if op.f == CANCEL and not had_no_effect(op)}
    sales = [op for op in operations if op.f == RESERVE and took_effect(op) and (op.key, op.value) not in cancelled]
    copies = {key: _tickets_at(service, node, key) for key in {op.key: None for op in sales}}
    beyond: list[Operation] = []
    seated: list[Operation] = []
    held: Counter[str] = Counter()
    for sale in sales:
        copy = copies[sale.key]
        if copy is None or sale.value in copy:
            held[sale.key] += 1
            (beyond if held[sale.key] > workload.seats else seated).append(sale)
    return [*reversed(beyond), *reversed(seated)]


def send_refunds(service: Service, node: str, count: int) -> int:
    """Send `node` up to `count` refunds, and return how many were sent."""
    workload = service.workload
    assert isinstance(workload, TicketsWorkload), workload.id
    region = service.cluster.geography.nodes[node]
    group = max(service.clients, key=lambda name: (service.is_connected(name, node), name == region))
    sales = refundable_tickets(service, node)[:count]
    for sale in sales:
        workload.forget(sale)
        service.judge.ticket_refunds.add(service.requests.send_now(group, node, CANCEL, sale.key, sale.value).id)
    return len(sales)


def _tickets_at(service: Service, name: str, key: str) -> frozenset[int] | None:
    """Return the tickets that a replica holds for an event, or None if its strategy does not show its state."""
    node = service.cluster.machines[name].node
    copy = node.copy_of(key) if isinstance(node, Strategy) and node.keeps_every_key else None
    return None if copy is None else frozenset(copy)
