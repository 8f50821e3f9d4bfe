"""Tries a move on a copy of the run and records what happens. `claims.py` defines a trial.

The copy is observed twice: with the present faults, once the cluster has reacted to the move, and again after they have
ended. Some moves only do their harm then, such as fencing the primary with the newest epoch during a partition.
"""

from __future__ import annotations

from collections import Counter
from dataclasses import dataclass
from decimal import Decimal
from typing import NamedTuple

from capgame.checkers.anomaly import AnomalyKind
from capgame.game.ledger.entries import UpdateState
from capgame.game.service import Service
from capgame.game.session import Session
from capgame.history.operation import Operation
from capgame.moves import Move, MoveStatus
from capgame.views.preview.claims import RequestsServed, TrialPlan
from capgame.views.preview.horizon import REACTION_US, WINDOW_US


class RequestCount(NamedTuple):
    """The requests of one group and operation in a window."""

    group: str
    operation: str
    served: int
    total: int


@dataclass(frozen=True, slots=True)
class Observation:
    """One product's requests that were decided in (`since`, `until`], and its leaders at `until`."""

    since: int
    until: int
    leaders: tuple[str, ...]  # those that can take writes
    fenced_leaders: tuple[str, ...]
    requests: tuple[RequestCount, ...]
    wrong_answers: dict[str, int]  # for every group

    def served(self, product: str, group: str | None = None) -> RequestsServed:
        """Add up the requests of one group, or of all."""
        counts = [count for count in self.requests if group in (None, count.group)]
        groups = tuple(self.wrong_answers) if group is None else (group,)
        operations = tuple(dict.fromkeys(count.operation for count in counts))
        served, total = sum(count.served for count in counts), sum(count.total for count in counts)
        return RequestsServed(product, groups, operations, self.since, self.until, served, total)


@dataclass(frozen=True, slots=True)
class ProductOutcome:
    """What happened to one product. An observation is None if the plan left no time for it."""

    name: str
    overall: Observation | None  # from the move until the faults end
    with_faults: Observation | None  # the last seconds of that
    healed: Observation | None
    lost: dict[int, Decimal]  # the price of each lost update that had completed when the move was due, by its id
    lost_later: int
    wrong_answers: int  # in the whole run

    @property
    def has_two_leaders(self) -> bool:
        return self.with_faults is not None and len(self.with_faults.leaders) > 1


@dataclass(frozen=True, slots=True)
class Outcome:
    """The result of one copy of the run. If the move was refused or failed, `why` says so and there are no products."""

    products: tuple[ProductOutcome, ...]
    status: MoveStatus = MoveStatus.DONE
    why: str = ""


@dataclass(frozen=True, slots=True)
class Trial:
    """The outcome of a move, and of the same run without it."""

    plan: TrialPlan
    move: Move
    outcome: Outcome
    baseline: Outcome


def can_copy(session: Session) -> bool:
    """Return whether the configuration and the moves reproduce the session.

    A subclass adds state that they don't describe: real servers, or the earlier nights of a week.
    """
    return type(session) is Session and not session.over


async def play_out(session: Session, plan: TrialPlan, move: Move | None) -> Outcome:
    """Continue a copy that stands at `plan.at`, with the move or as the baseline. This uses up the copy."""
    session.nemesis.freeze(plan.starts, plan.ends)
    for service in session.services:
        for group, rates in plan.rates:
            service.change_rates(group, rates)
    if move is not None:
        response = session.operator.submit(move)
        if not response.accepted:
            return Outcome((), MoveStatus.REFUSED, response.why)
        record = session.operator.records[-1]
        await session.advance(plan.due)
        if record.fate is MoveStatus.FAILED:
            return Outcome((), record.fate, record.why)
    await session.advance(plan.heals_at)
    overall = [_observe(service, plan.at) for service in session.services]
    lately = max(plan.due, plan.forecast_at, plan.heals_at - WINDOW_US)
    with_faults = [_observe(service, lately) for service in session.services]
    session.nemesis.end_all()
    await session.advance(plan.ends_at)
    healed = [_observe(service, plan.heals_at + REACTION_US) for service in session.services]
    await session.settle()
    products = zip(session.services, overall, with_faults, healed, strict=True)
    return Outcome(tuple(_product_outcome(*product, plan.due) for product in products))


def _observe(service: Service, since: int) -> Observation | None:
    now, machines = service.timeline.now, service.cluster.machines
    if since >= now:
        return None
    statuses = {machines[name]: status for name, status in service.statuses().items() if machines[name].up}
    leading = [machine for machine, status in statuses.items() if status.leads]
    in_role = [machine for machine, status in statuses.items() if status.role == service.config.strategy.leader_word()]
    decided = [op for op in service.judge.offered if _is_decided(op, since, now)]
    anomalies = (charge.anomaly for charge in service.judge.charges if charge.anomaly.kind is not AnomalyKind.REFUND)
    operations = service.judge.history.operations
    wrong = Counter(operations[item.operations[0] - 1].group for item in anomalies if since < item.at <= now)
    totals = Counter((op.group, op.f) for op in decided)
    served = Counter((op.group, op.f) for op in decided if op.in_time)
    return Observation(
        since,
        now,
        leaders=tuple(machine.name for machine in leading if not (machine.fenced or machine.frozen)),
        fenced_leaders=tuple(machine.name for machine in in_role if machine.fenced),
        requests=tuple(RequestCount(*key, served[key], total) for key, total in sorted(totals.items())),
        wrong_answers={group: wrong[group] for group in service.clients},
    )


def _is_decided(op: Operation, since: int, until: int) -> bool:
    deadline = op.at + op.deadline_us
    if op.ended is not None and op.ended <= deadline:
        return since < op.ended <= until
    return since <= deadline < until


def _product_outcome(
    service: Service, overall: Observation | None, with_faults: Observation | None, healed: Observation | None, due: int
) -> ProductOutcome:
    operations = service.judge.history.operations
    judge = service.judge
    blamed = ((operations[charge.anomaly.operations[0] - 1], charge) for charge in judge.charges)
    paid = {op.id: charge.price for op, charge in blamed if service.workload.reader.is_missing(charge.anomaly, op)}
    prices = {op_id: paid.get(op_id, Decimal(0)) for op_id in judge.ledger.missing}
    if service.lacks_leader:  # the player has yet to choose which side of a fork survives
        prices = {op_id: cost for op_id, cost in prices.items() if judge.ledger.fates.get(op_id) is UpdateState.LOST}
    earlier = {op_id: price for op_id, price in prices.items() if (operations[op_id - 1].ended or due + 1) <= due}
    return ProductOutcome(
        service.name, overall, with_faults, healed, earlier, len(prices) - len(earlier), len(judge.standing_charges)
    )
