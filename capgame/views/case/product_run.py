"""What a case needs to know about one product of a finished run."""

from __future__ import annotations

from capgame.checkers.anomaly import Anomaly
from capgame.checkers.history.operation import Operation
from capgame.game.headless import HeadlessRun
from capgame.game.results.dirty_reads import find_dirty_reads
from capgame.game.results.schema import ProductResult, RunResult
from capgame.game.update_holders import Holding, find_holdings
from capgame.views.case.sides import ClusterLayout


class ProductRun:
    """`index` is the product's place among the run's services."""

    def __init__(self, run: HeadlessRun, index: int) -> None:
        self.run = run
        self.index = index
        self.service = run.judged.services[index]
        self.layout = ClusterLayout(self.service, run.judged.nemesis)
        self.result: RunResult | ProductResult = run.result.products[index] if run.result.products else run.result
        self.end_us = run.result.stopped_us or run.config.level.duration_us
        self.operations = self.service.judge.history.operations
        self.dirty_reads = find_dirty_reads(self.service)
        charges = reversed(self.service.judge.charges)
        self._charges = {op_id: charge for charge in charges for op_id in charge.anomaly.operations[:1]}
        self._by_arrival = {(op.at, op.group, op.f): op for op in self.operations if not self.refunded_sale(op)}
        self._anomalies = {_identity(charge.anomaly): charge.anomaly for charge in self.service.judge.charges}

    def operation(self, op_id: int) -> Operation:
        return self.operations[op_id - 1]

    def same_request(self, op: Operation) -> Operation | None:
        """Return this run's copy of a customer's request in another run of the night."""
        return self._by_arrival.get((op.at, op.group, op.f))

    def same_anomaly(self, anomaly: Anomaly) -> Anomaly | None:
        """Return this run's copy of an anomaly that a repeat of it found, perhaps in another language."""
        return self._anomalies.get(_identity(anomaly))

    def anomaly_of(self, op: Operation) -> Anomaly | None:
        """Return the first anomaly that blames an operation."""
        charge = self._charges.get(op.id)
        return charge.anomaly if charge else None

    def refunded_sale(self, op: Operation) -> Operation | None:
        """Return the sale that an operation takes back, if it is a refund by the player."""
        sale_id = self.service.judge.ticket_refunds.get(op.id)
        return None if sale_id is None else self.operation(sale_id)

    def has_ended(self, op: Operation) -> bool:
        return op.ended is not None and op.ended <= self.end_us

    def went_well(self, op: Operation) -> bool:
        """Return whether a request was served in time, and not charged as a wrong answer."""
        charge = self._charges.get(op.id)
        return op.in_time and not (charge and charge.price)

    def survives(self, op: Operation) -> bool:
        """Return whether some replica shows an update after the night."""
        return Holding.SHOWN in find_holdings(self.service, op).values()


def _identity(anomaly: Anomaly) -> tuple[str, tuple[int, ...]]:
    """Return what identifies an anomaly across repeats of a run: its kind and the operation that it blames."""
    return anomaly.kind, anomaly.operations[:1]
