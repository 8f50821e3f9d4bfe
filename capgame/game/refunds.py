"""The `refund` move: takes tickets back, at the level's price.

1. Sales without a seat go first, then the others that wait for a replay, and only then seated ones; the newest first.
2. Each refund enters the history as a `cancel`, but counts as neither traffic nor uptime.
3. A waiting sale is not in the cluster, so the console settles it by itself. The other refunds are requests, which may
   fail. They go to one replica that the console reaches and that takes updates: the newest leader, if it is one.
4. Only acknowledged tickets that are waiting or on this replica are refunded, so the console learns nothing about the
   far side of a cut.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Sequence
from typing import NamedTuple

from capgame.checkers.events import had_no_effect, took_effect
from capgame.checkers.history.operation import Operation
from capgame.game.service import Service
from capgame.sim.clients import RequestClients
from capgame.sim.workloads.copies.reader import Limit
from capgame.strategies.strategy import Strategy
from capgame.values.sequential import CANCEL


class RefundableSale(NamedTuple):
    sale: Operation
    lacks_seat: bool  # it has none, or a replay would find it none
    is_waiting: bool  # for a replay


def customers_cancel(service: Service) -> bool:
    return bool(dict(service.level.workload.shares).get(CANCEL))


def refunding_node(service: Service) -> str | None:
    """Return the replica that would be sent the refunds, or None if the console reaches none that takes updates."""
    cluster, statuses = service.cluster, service.statuses()
    machines = (cluster.machines[name] for name in cluster.copies if cluster.console_reaches(name))
    able = [machine.name for machine in machines if machine.up and not (machine.frozen or machine.fenced)]
    return max(able, key=lambda name: statuses[name].epoch if statuses[name].leads else -1, default=None)


def refundable_tickets(service: Service, node: str) -> list[RefundableSale]:
    """Return the reservations that can be refunded at `node`, in the order in which they would be."""
    limit = service.workload.reader.limit
    assert limit is not None, service.workload.id
    sales = _uncancelled_sales(service.judge.history.operations, limit)
    keys = dict.fromkeys(sale.key for sale in sales)
    copies = {key: _tickets_at(service, node, key) for key in keys}
    discarded = {service.cluster.evidence.operation_id(item.identity) for item in service.inspector.discarded_updates()}
    held = {sale.id: sale for sale in sales if (copy := copies[sale.key]) is None or sale.value in copy}
    waiting = [sale for sale in sales if sale.id in discarded and sale.id not in held]
    # Start with the seats of the replica's other tickets, such as those whose buyers never got an answer.
    taken = Counter({key: len(copy or ()) for key, copy in copies.items()})
    taken -= Counter(sale.key for sale in held.values())
    refundable = []
    for sale in (*held.values(), *waiting):
        taken[sale.key] += 1
        lacks_seat = taken[sale.key] > limit.size
        refundable.append(RefundableSale(sale, lacks_seat, is_waiting=sale.id not in held))
    return sorted(refundable, key=lambda item: item.lacks_seat)[::-1]  # unlike `reverse=True`, this reverses ties too


def send_refunds(service: Service, node: str, count: int) -> int:
    """Refund up to `count` tickets at `node`, and return how many."""
    region = service.cluster.geography.nodes[node]
    group = max(service.clients, key=lambda name: (service.is_connected(name, node), name == region))
    limit, clients = service.workload.reader.limit, service.clients[group]
    assert limit is not None, service.workload.id
    assert isinstance(clients, RequestClients)
    refunds = refundable_tickets(service, node)[:count]
    for sale, _, is_waiting in refunds:
        service.workload.forget(sale)
        service.judge.expect_refund(sale)
        if is_waiting:
            service.cluster.recovery.withdrawn.add(sale.id)
            clients.record_done(node, limit.frees, sale.key, sale.value)
        else:
            clients.send(node, limit.frees, sale.key, sale.value)
    return len(refunds)


def _uncancelled_sales(operations: Sequence[Operation], limit: Limit) -> list[Operation]:
    """Return the acknowledged sales, except those for which a cancellation may have taken effect."""
    cancelled = {(op.key, op.value) for op in operations if op.f == limit.frees and not had_no_effect(op)}
    return [op for op in operations if op.f == limit.takes and took_effect(op) and (op.key, op.value) not in cancelled]


def _tickets_at(service: Service, name: str, key: str) -> frozenset[int] | None:
    """Return the tickets that a replica holds for an event, or None if its strategy does not show its state."""
    node = service.cluster.machines[name].node
    copy = node.copy_of(key) if isinstance(node, Strategy) and node.keeps_every_key else None
    return None if copy is None else frozenset(copy)
