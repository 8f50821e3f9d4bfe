"""What really happened in a session, read from its history and its machines. Nothing here uses `capgame.views`."""

from __future__ import annotations

from bisect import bisect_left
from dataclasses import dataclass

from capgame.checkers.history.operation import Completion
from capgame.strategies.strategy import NodeStatus

SERVED = "served"
LONGEST_DEADLINE_US = 30_000_000


@dataclass(frozen=True, slots=True)
class MachineState:
    status: NodeStatus | None  # None while it is crashed
    paused: bool
    fenced: bool
    frozen: bool
    slow: bool
    disk_full: bool
    queue_length: int

    @property
    def running(self):
        return self.status is not None and not self.paused


@dataclass(frozen=True, slots=True)
class Moment:
    """One product at one instant."""

    machines: dict[str, MachineState]
    workers: dict[str, tuple[bool, bool]]  # (alive, paused)
    down_links: frozenset[tuple[str, str]]
    routes: dict[str, str | None]
    charge_count: int
    knobs: dict[str, object]
    overspent: frozenset[str]  # of "uptime", "truth" and "contract"


class NotRecordedError(Exception):
    """A claim is about an instant at which nobody looked."""


class Truth:
    """A session's past. The history keeps itself; call `record` at each instant whose state may be asked for."""

    def __init__(self, session):
        self.session = session
        self.lost_by_dusk = {}  # by product, the updates that were on no replica when this night of a week began
        self._moments = {}

    def record(self):
        self._moments[self.session.now] = {service.name: _moment(service) for service in self.session.services}

    def service(self, product):
        return next(service for service in self.session.services if service.name == product)

    def live_service(self, product, at):
        """Return the service itself, for state that is too large to record. `at` must be the present."""
        if at != self.session.now:
            raise NotRecordedError(f"the replicas' data at {at} was not recorded")
        return self.service(product)

    def at(self, at, product=None):
        """Return a product's state. Machines and links are shared, so for those any product will do."""
        if at not in self._moments:
            raise NotRecordedError(f"the state at {at} was not recorded")
        moments = self._moments[at]
        return next(iter(moments.values())) if product is None else moments[product]

    def moments(self, at):
        self.at(at)
        return list(self._moments[at].values())

    def operations_since(self, product, since):
        """Return the operations that may have been open at `since` or later."""
        operations = self.service(product).judge.history.operations
        return operations[bisect_left(operations, since - LONGEST_DEADLINE_US, key=lambda op: op.at) :]

    def requests(self, product, since, until, groups=()):
        """Return (request, outcome) for the requests decided in (`since`, `until`], with the outcome as of `until`."""
        decided = []
        for op in self.operations_since(product, since):
            if not self._is_request(product, op) or (groups and op.group not in groups):
                continue
            deadline = op.at + op.deadline_us
            ended = op.ended if op.ended is not None and op.ended <= until else None
            if ended is None and deadline >= until:
                continue
            if since < (deadline if ended is None else min(ended, deadline)):
                decided.append((op, _outcome(op, ended, deadline)))
        return decided

    def _is_request(self, product, op):
        return not op.part_of and op.id not in self.service(product).judge.ticket_refunds

    def outcomes(self, product):
        """Return (request, outcome) for every request of a session that is over."""
        requests = (op for op in self.service(product).judge.history.operations if self._is_request(product, op))
        return [(op, _outcome(op, op.ended, op.at + op.deadline_us)) for op in requests]

    def anomalies(self, product, since, until, groups=()):
        """Return the anomalies in (`since`, `until`] that had been charged by `until`."""
        judge = self.service(product).judge
        charges = judge.charges[: self.at(until, product).charge_count] if until in self._moments else judge.charges
        return [
            charge.anomaly
            for charge in charges
            if since < charge.anomaly.at <= until
            and charge.anomaly.kind != "refund"
            and (not groups or judge.history.operations[charge.anomaly.operations[0] - 1].group in groups)
        ]


def _outcome(op, ended, deadline):
    if ended is None:
        return "unanswered"
    if op.completion is Completion.OK:
        return SERVED if ended <= deadline else "late"
    return "refused" if op.completion is Completion.FAIL and op.why else "unanswered"


def _moment(service):
    cluster, meters = service.cluster, service.judge.meters
    meters.update(service.timeline.now)
    tally = meters.tally
    overspent = {
        "uptime": tally.uptime.spent > tally.uptime.size,
        "truth": tally.truth.spent > tally.truth.size,
        "contract": not all(tally.contracts.values()),
    }
    workers = (worker for crew in service.worker_groups for worker in crew.by_name.values())
    return Moment(
        machines={name: _machine_state(machine) for name, machine in cluster.machines.items()},
        workers={worker.name: (worker.owner.alive, worker.owner.paused) for worker in workers},
        down_links=frozenset(pair for pair, link in cluster.network.links.items() if link.down),
        routes={group: clients.route for group, clients in service.clients.items()},
        charge_count=len(service.judge.charges),
        knobs=dict(cluster.knobs),
        overspent=frozenset(name for name, is_over in overspent.items() if is_over),
    )


def _machine_state(machine):
    queue = machine.queue
    return MachineState(
        status=None if machine.node is None else machine.node.view(),
        paused=machine.paused,
        fenced=machine.fenced,
        frozen=machine.frozen,
        slow=machine.slowness > 1 or (queue is not None and queue.overloaded),
        disk_full=machine.disk.full,
        queue_length=0 if queue is None else queue.length,
    )
