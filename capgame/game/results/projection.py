"""Projects what a run would score if its faults ended and it were settled now.

The live meters only know what has been charged so far. A write that exists only on the losing side of a partition is
found missing only after healing. A copy of the run (`analyses/reruns/keeper.py`) is therefore settled early, and the
extra charges are added to the live meters.

A write that exists only as a hint is reported as at risk but costs nothing, because settling delivers it.
Where the level offers a replay or a refund, the projection also has the best recovery that the player can still afford.
"""

from __future__ import annotations

from collections.abc import Container, Sequence
from dataclasses import dataclass, replace
from decimal import Decimal

from capgame.checkers.anomaly import Anomaly, AnomalyKind
from capgame.game.ledger.entries import UpdateState
from capgame.game.recovery import Recovery, RecoveryVerbs, affordable_recoveries, estimate_recovery, offered_recovery
from capgame.game.results.final_loss import LastingHarm, find_lasting_harm
from capgame.game.scoring.budgets import DECIMAL_CONTEXT, ZERO, ErrorBudget, Tally
from capgame.game.scoring.judge import Charge, Judge
from capgame.game.service import Service
from capgame.game.session import Session


@dataclass(frozen=True, slots=True)
class ProjectedLoss:
    """A group of similar anomalies that no client has observed yet."""

    kind: AnomalyKind
    f: str  # the acknowledged operation
    nodes: tuple[str, ...]  # the nodes that acknowledged it
    count: int
    price: Decimal  # what the group would add to the charges
    is_certain: bool = False  # the updates are gone already, and no move of the level brings them back
    is_missing: bool = True  # they are lost or diverged, and not applied twice, for example


@dataclass(frozen=True, slots=True)
class ProductProjection:
    """What settling now would cost one product beyond its live meters. `losses` has the most expensive first."""

    unserved: Decimal
    charged: Decimal
    broken: tuple[str, ...]  # contracts
    losses: tuple[ProjectedLoss, ...]
    spent: tuple[Decimal, Decimal] | None = None  # uptime and truth spent when the projection was made
    recovery: Recovery | None = None  # None unless it would help
    is_lost: bool = False  # these losses lose the shift, whatever the player does

    def recovered(self) -> ProductProjection:
        """Return the costs after the `recovery`."""
        if self.recovery is None:
            return self
        return replace(self, charged=self.recovery.charged, broken=self.recovery.broken)

    def on(self, tally: Tally) -> Tally:
        """Return a copy of `tally` with the projected costs applied.

        Charges made since the projection may be the ones that it predicted, so they are not counted twice.
        """
        contracts = {name: kept and name not in self.broken for name, kept in tally.contracts.items()}
        uptime_spent, truth_spent = self.spent or (tally.uptime.spent, tally.truth.spent)
        uptime = _with_projected_spend(tally.uptime, uptime_spent, self.unserved)
        truth = _with_projected_spend(tally.truth, truth_spent, self.charged)
        return replace(tally, uptime=uptime, truth=truth, contracts=contracts)


@dataclass(frozen=True, slots=True)
class RunProjection:
    """The projection for every product, in the level's order, at virtual time `at`."""

    at: int
    products: tuple[ProductProjection, ...]


async def project_run(session: Session) -> RunProjection:
    """Settle the session now and return the additional costs. The session cannot advance afterwards."""
    at = session.now
    snapshots = [_snapshot_meters(service, at) for service in session.services]
    recoveries = affordable_recoveries(session)
    gone = [_gone_updates(session, service) for service in session.services]
    lasting = [find_lasting_harm(session, service) for service in session.services]
    await _finish_pending_moves(session)
    session.nemesis.end_all()  # restart crashed nodes, so that their hints are visible
    hinted = [service.losses_without_hints() for service in session.services]
    await session.settle()
    products = (
        _project_product(service.judge, *snapshot, at_risk, ids, recoveries, harm)
        for service, snapshot, at_risk, ids, harm in zip(
            session.services, snapshots, hinted, gone, lasting, strict=True
        )
    )
    return RunProjection(at, tuple(products))


async def _finish_pending_moves(session: Session) -> None:
    """Let pending moves meet the faults as they are. Healing first would let `promote` succeed on a dead node."""
    if due := [record.due for record in session.operator.records if record.pending]:
        session.nemesis.freeze()
        for service in session.services:
            for clients in service.clients.values():
                clients.leave()
        await session.advance(min(max(due), session.duration))


def _snapshot_meters(service: Service, at: int) -> tuple[Tally, int]:
    """Return a copy of the tally, and the number of charges so far."""
    judge = service.judge
    judge.meters.update(at)
    tally = judge.meters.tally
    copy = replace(tally, uptime=replace(tally.uptime), truth=replace(tally.truth), contracts=dict(tally.contracts))
    return copy, len(judge.charges)


def _gone_updates(session: Session, service: Service) -> set[int]:
    gone = (UpdateState.LOST,) if offered_recovery(session) else (UpdateState.LOST, UpdateState.WAITING)
    return {op_id for op_id, state in service.live_ledger().states.items() if state in gone}


def _project_product(
    judge: Judge,
    before: Tally,
    charge_count: int,
    hinted: Sequence[Anomaly],
    gone: Container[int],
    recoveries: Sequence[RecoveryVerbs],
    lasting: LastingHarm,
) -> ProductProjection:
    """Return what settling has added to one product's costs, with the best recovery if any would reduce them.

    `before` and `charge_count` are the judge's tally and its number of charges before settling.
    """
    tally = judge.meters.tally
    new_charges = judge.charges[charge_count:]
    blamed = {charge.anomaly.operations for charge in new_charges}
    at_risk = [Charge(anomaly, ZERO) for anomaly in hinted if anomaly.operations not in blamed]
    charged = DECIMAL_CONTEXT.subtract(tally.truth.spent, before.truth.spent)
    broken = tuple(name for name, kept in before.contracts.items() if kept and not tally.contracts[name])
    estimates = (estimate_recovery(judge, new_charges, verbs) for verbs in recoveries)
    best = min(estimates, key=lambda recovery: (len(recovery.broken), recovery.charged))
    helps = best.verbs and (len(best.broken), best.charged) < (len(broken), charged)
    return ProductProjection(
        unserved=DECIMAL_CONTEXT.subtract(tally.uptime.spent, before.uptime.spent),
        charged=charged,
        broken=broken,
        losses=_group_losses(judge, [*new_charges, *at_risk], gone),
        spent=(before.uptime.spent, before.truth.spent),
        recovery=best if helps else None,
        is_lost=not tally.holds and lasting.loses(judge, new_charges, before.truth.left),
    )


def _group_losses(judge: Judge, charges: Sequence[Charge], gone: Container[int]) -> tuple[ProjectedLoss, ...]:
    """Group anomalies by kind, operation, nodes and certainty, most expensive first. A refund is no loss."""
    groups: dict[tuple[AnomalyKind, str, tuple[str, ...], bool, bool], list[Decimal]] = {}
    for charge in (charge for charge in charges if charge.anomaly.kind is not AnomalyKind.REFUND):
        anomaly = charge.anomaly
        op = judge.history.operations[anomaly.operations[0] - 1]
        is_missing = judge.workload.reader.is_missing(anomaly, op)
        group = anomaly.kind, op.f, anomaly.nodes, op.id in gone, is_missing
        groups.setdefault(group, []).append(charge.price - charge.replaces)
    losses = [
        ProjectedLoss(kind, f, nodes, len(prices), sum(prices, ZERO), is_certain, is_missing)
        for (kind, f, nodes, is_certain, is_missing), prices in groups.items()
    ]
    return tuple(sorted(losses, key=lambda loss: (-loss.price, -loss.count)))


def _with_projected_spend(budget: ErrorBudget, spent_before: Decimal, extra: Decimal) -> ErrorBudget:
    return replace(budget, spent=max(budget.spent, DECIMAL_CONTEXT.add(spent_before, extra)))
