"""The two budgets as the screen shows them: the live meters plus the losses that a projection found.

A projection works out how the run would stand if it ended now, after the recovery that the player can still afford.
In fog both are shown with a delay.
"""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import dataclass, replace

from capgame.checkers.contracts import suspect_kinds
from capgame.game.recovery import RecoveryVerbs
from capgame.game.results.projection import ProjectedLoss, RunProjection
from capgame.game.scoring.budgets import ErrorBudget, Tally, truth_budget_unit
from capgame.game.session import Session
from capgame.i18n import tr, tr_term
from capgame.views.shift.aftermath import can_hide_faults, known_losses
from capgame.views.shift.budget_usage import correctness_usage, uptime_usage
from capgame.views.shift.view import BudgetUsage, BudgetView, ProductView
from capgame.views.shift.visibility import VisibilityFilter

ProjectionLookup = Callable[[int], RunProjection | None]  # returns the latest known projection for a time

HANDOVER_MARGIN_US = 250_000  # before and after a move appoints a new leader


def no_projection(_at: int) -> RunProjection | None:
    """Return None: without projections only the live meters are known."""
    return None


@dataclass(frozen=True, slots=True)
class BudgetStatus:
    """Every product's budgets as displayed. `tallies` include the projected losses."""

    as_of_us: int
    tallies: tuple[Tally, ...]
    live: tuple[Tally, ...]  # without the projected losses
    losses: tuple[tuple[ProjectedLoss, ...], ...]  # the projected losses, by product
    recovery: RecoveryVerbs = ()  # the moves that `tallies` assume
    is_final: bool = False  # the projected losses lose the shift, whatever the player does

    @property
    def is_savable(self) -> bool:
        """Whether the shift would be lost if it ended now, but that is not final."""
        if self.is_final:
            return False
        return all(tally.holds for tally in self.live) and not all(tally.holds for tally in self.tallies)

    @property
    def at_best(self) -> tuple[Tally, ...]:
        """The budgets if whatever is only projected goes the player's way."""
        return self.live if self._has_open_losses or self.is_savable else self.tallies

    @property
    def _has_open_losses(self) -> bool:
        return any(loss.price and not loss.is_certain for losses in self.losses for loss in losses)

    @property
    def score_if_recovered(self) -> int:
        """The score if everything at risk is recovered, or 0 if that would be no higher."""
        displayed, live = (min(tally.score for tally in tallies) for tallies in (self.tallies, self.live))
        return live if live > displayed and self._has_open_losses and not self.recovery else 0


def budget_status(session: Session, projected: ProjectionLookup) -> BudgetStatus:
    """Return each product's tally as the player may know it: as charged, and as projected if the shift ended now."""
    visibility = VisibilityFilter(session)
    is_delayed = not visibility.shows_wrong_answers
    live = tuple(service.judge.meters.tally for service in session.services)
    at, live = session.delayed_tallies.known(session.now) if is_delayed else (session.now, live)
    projection = None if visibility.out_of_sight else _stable_projection(session, projected, at)
    # A projection ends all faults, which can itself cause a loss. In fog the current projection can rule that out.
    if projection is None or (is_delayed and _has_losses(projection) and not _has_losses(projected(session.now))):
        return BudgetStatus(at, live, live, tuple(() for _ in live))
    tallies = tuple(product.recovered().on(tally) for product, tally in zip(projection.products, live, strict=True))
    recoveries = [product.recovery for product in projection.products if product.recovery]
    verbs = tuple({verb: None for recovery in recoveries for verb in recovery.verbs})
    losses = tuple(product.losses for product in projection.products)
    is_final = any(product.is_lost for product in projection.products) and not can_hide_faults(session)
    return BudgetStatus(at, tallies, live, losses, verbs, is_final)


def _stable_projection(session: Session, projected: ProjectionLookup, at: int) -> RunProjection | None:
    """Return the projection for `at`, or an earlier one if it shows a loss during a handover.

    A projection resumes a paused primary and speeds up a slow one. During a handover that primary would acknowledge its
    backlog before hearing of its successor, a loss that arises only from ending the shift at that instant.
    """
    projection = projected(at)
    for record in reversed(session.operator.records):
        hands_over = record.accepted and record.move.row.appoints
        if (
            hands_over
            and projection
            and _has_losses(projection)
            and abs(projection.at - record.due) < HANDOVER_MARGIN_US
        ):
            projection = projected(record.due - HANDOVER_MARGIN_US)
    return projection


def _has_losses(projection: RunProjection | None) -> bool:
    return projection is not None and any(product.losses for product in projection.products)


def budget_views(session: Session, status: BudgetStatus) -> tuple[BudgetView, BudgetView]:
    """Return the uptime and correctness views of the shown product."""
    tally = status.tallies[session.shown]
    live = status.live[session.shown]
    meters = session.judge.meters
    now = session.now
    is_current = VisibilityFilter(session).shows_wrong_answers
    uptime = _budget_view(tr("common.uptime"), tally.uptime, live.uptime, uptime_usage(session.service, live))
    lost = known_losses(session, status.losses[session.shown])
    known = _with_contracts_broken_by(lost, live, tally) if status.is_final else live
    usage = correctness_usage(session, known, tally, itemized=is_current, lost=lost)
    truth = _budget_view(tr("common.truth"), tally.truth, live.truth, usage)
    uptime = replace(uptime, left_count=tr("scene.uptime-left", left=max(0, int(tally.uptime.left))))
    truth = replace(truth, left_count=_describe_correctness_left(session, tally.truth, live.truth))
    if not is_current:  # the current burn rate is hidden
        return replace(uptime, as_of=status.as_of_us), replace(truth, as_of=status.as_of_us)
    return (
        replace(uptime, gone_in_us=meters.uptime_gone_in_us(now, tally.uptime.left)),
        replace(truth, gone_in_us=meters.truth_gone_in_us(now, tally.truth.left)),
    )


def _with_contracts_broken_by(lost: Sequence[ProjectedLoss], live: Tally, projected: Tally) -> Tally:
    """Return the live tally, in which the contracts that these losses break no longer hold."""
    contracts = dict(live.contracts)
    for name, is_kept in projected.contracts.items():
        if not is_kept and any(loss.kind in suspect_kinds(name) for loss in lost):
            contracts[name] = False
    return replace(live, contracts=contracts)


def _describe_correctness_left(session: Session, projected: ErrorBudget, live: ErrorBudget) -> str:
    if live.kept and not projected.kept:
        return tr("scene.truth-at-risk", left=int(live.left))
    kind, price = truth_budget_unit(session.judge.prices)
    left = max(0, int(projected.left))
    return tr("scene.truth-left", left=left, answers=projected.affords(price), kind=tr_term(kind))


def _budget_view(name: str, budget: ErrorBudget, live: ErrorBudget, usage: BudgetUsage) -> BudgetView:
    at_risk_ppm = live.left_ppm - budget.left_ppm
    return BudgetView(
        name, budget.value_ppm, budget.slo_ppm, budget.left_ppm, budget.points, usage, at_risk_ppm=at_risk_ppm
    )


def product_views(session: Session, status: BudgetStatus) -> tuple[ProductView, ...]:
    """Return a row per product, or nothing if the level has only one."""
    if len(session.services) < 2:
        return ()
    tallies = status.tallies
    live = status.live
    return tuple(
        ProductView(
            name=service.name,
            offer=service.config.offer.name,
            uptime_left_ppm=tallies[index].uptime.left_ppm,
            truth_left_ppm=tallies[index].truth.left_ppm,
            score=tallies[index].score,
            shown=index == session.shown,
            hurt=service.has_failing_clients,
            spent=(not live[index].uptime.kept, not live[index].truth.kept),
        )
        for index, service in enumerate(session.services)
    )
