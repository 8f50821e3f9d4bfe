"""Describes the data that would be lost if the shift ended now, and the contract that this would break."""

from __future__ import annotations

from collections.abc import Sequence
from math import ceil
from typing import TYPE_CHECKING

from capgame.checkers.anomaly import AnomalyKind
from capgame.checkers.contracts import CONTRACTS, DATA_LOSS_KINDS, suspect_kinds
from capgame.game.results.projection import ProjectedLoss
from capgame.game.scoring.budgets import Tally
from capgame.game.service import Service
from capgame.i18n import join_names, join_sentences, punctuate, tr, tr_term
from capgame.values.sequential import WRITE
from capgame.views.shift.aftermath import known_losses
from capgame.views.shift.budgets import BudgetStatus
from capgame.views.shift.visibility import VisibilityFilter
from capgame.views.wording.anomalies import ANOMALY_MESSAGES, describe_anomaly, stores_only_totals, uses_fresh_keys

if TYPE_CHECKING:
    from capgame.game.session import Session


MAX_NODES_NAMED = 3  # more nodes than this are counted instead
DIVERGED_FORECAST_ID = "harm.apart.will"
# A lost deposit or a lost withdrawal. The player sees both as payments.
BALANCE_ANOMALIES = (
    AnomalyKind.MONEY_LOST,
    AnomalyKind.MONEY_MADE,
)


def _lost_with_disk(session: Session, service: Service, losses: Sequence[ProjectedLoss]) -> bool:
    """Return whether a known disk wipe explains all the losses. With totals alone, any wiped node may be the source."""
    visibility = VisibilityFilter(session)
    disks = (
        []
        if not visibility.shows_protocol or any(active.fault.spec.crashes for active in visibility.unseen_faults)
        else service.inspector.refilled_replicas()
    )
    return bool(disks) and all(
        loss.kind in BALANCE_ANOMALIES
        or (loss.kind is AnomalyKind.LOST_ADD and (stores_only_totals(service) or {*loss.nodes[:1]} <= {*disks}))
        for loss in losses
    )


def describe_projected_losses(service: Service, losses: Sequence[ProjectedLoss], session: Session | None = None) -> str:
    """Describe the projected losses by their costliest kind, or return "" if there are none.

    If `session` is given, what is already lost is told apart from what is at risk.
    """
    if not losses:
        return ""
    similar = [loss for loss in losses if _is_similar(loss, losses[0])]
    if session is None:
        return _describe_risk(service, similar)
    missing = [loss for loss in similar if loss.is_missing]
    if missing and _lost_with_disk(session, service, missing):
        return _describe_wiped(service, missing)
    lost = known_losses(session, similar)
    at_risk = [loss for loss in similar if loss not in lost]
    if not lost:
        return _describe_risk(service, at_risk)
    if not at_risk:
        return _describe_lost(service, lost)
    more = tr("ledger.at-risk", count=_count(at_risk))
    return tr("display.both", first=_describe_lost(service, lost), second=more)


def _describe_wiped(service: Service, losses: Sequence[ProjectedLoss]) -> str:
    message_id = "harm.books.wiped" if losses[0].kind in BALANCE_ANOMALIES else "harm.lost-write.wiped"
    return tr(message_id, count=_count(losses), what=_name_updates(service, losses))


def _describe_lost(service: Service, losses: Sequence[ProjectedLoss]) -> str:
    return tr("ledger.gone", count=_count(losses), what=_name_updates(service, losses))


def _describe_risk(service: Service, losses: Sequence[ProjectedLoss]) -> str:
    """Say what would become of some similar updates if the shift ended now."""
    first = losses[0]
    count = _count(losses)
    what = _name_updates(service, losses)
    if first.kind is AnomalyKind.LOST_ADD and stores_only_totals(service):
        return tr("harm.sum-short.will", count=count, what=what)
    tally = service.judge.meters.tally
    if _forecast_id(first) == DIVERGED_FORECAST_ID and _only_costs_budget(first, tally):
        price = sum(loss.price for loss in losses)
        return tr("harm.apart.costs", count=count, percent=ceil(100 * price / tally.truth.size))
    return tr(_forecast_id(first), count=count, what=what, whom=_name_nodes(losses))


def _count(losses: Sequence[ProjectedLoss]) -> int:
    return sum(loss.count for loss in losses)


def _name_updates(service: Service, losses: Sequence[ProjectedLoss]) -> str:
    """Return `write` or `writes`, or `updates` for a mixture."""
    f = losses[0].f
    if any(loss.f != f for loss in losses):
        return tr("trouble.updates")
    return tr_term(f) if _count(losses) == 1 else service.workload.plural(f)


def _is_similar(loss: ProjectedLoss, other: ProjectedLoss) -> bool:
    """Return whether one sentence can count both losses."""
    return _forecast_id(loss) == _forecast_id(other) and (loss.f == other.f or loss.kind in BALANCE_ANOMALIES)


def _only_costs_budget(loss: ProjectedLoss, tally: Tally) -> bool:
    """Return whether there is a correctness budget to pay for a loss, and no contract names its kind."""
    return bool(tally.truth.size) and not any(loss.kind in CONTRACTS[contract] for contract in tally.contracts)


def _name_nodes(losses: Sequence[ProjectedLoss]) -> str:
    """Name the first node of each loss, or count those nodes if there are many."""
    nodes = sorted({loss.nodes[0] for loss in losses if loss.nodes})
    if len(nodes) > MAX_NODES_NAMED:
        return tr("common.nodes", count=len(nodes))
    return join_names(nodes) or tr("scene.somebody")


def _forecast_id(loss: ProjectedLoss) -> str:
    """Return the id of the message that says what will happen to the lost data."""
    if loss.kind is AnomalyKind.DIVERGED_WRITE and len(loss.nodes) > 1:
        return DIVERGED_FORECAST_ID
    return ANOMALY_MESSAGES[loss.kind].forecast or "harm.other.will"


def describe_broken_contract(session: Session, status: BudgetStatus) -> tuple[str, str]:
    """Return a description of the first broken or threatened contract, and a note on whether missing data may return.

    An example is `You promised “no leaks”, and that no longer holds. A customer in eu saw what was not meant for them
    (el).` Either string may be empty.
    """
    if not VisibilityFilter(session).shows_wrong_answers:
        return "", ""
    tallies = status.tallies if status.is_savable or status.is_final else status.live
    for service, tally, losses in zip(session.services, tallies, status.losses, strict=True):
        for name, kept in tally.contracts.items():
            if not kept:
                return _describe_contract(session, service, name, losses)
    return "", _note_on_lost_writes(session.service, tallies[session.shown], status.losses[session.shown])


def _describe_contract(
    session: Session, service: Service, name: str, losses: Sequence[ProjectedLoss]
) -> tuple[str, str]:
    """Describe the anomaly that broke a contract, or else the losses that would. Return that, and a note or ""."""
    contract = tr_term(name.replace("-", " "))
    promise = tr("scene.promised", contract=contract)
    for charge in service.judge.charges:
        if name in service.judge.contracts_against(charge.anomaly):
            return join_sentences(promise, describe_anomaly(service, charge.anomaly)), ""
    kinds = suspect_kinds(name)
    threats = [loss for loss in losses if loss.kind in kinds]
    if not threats:
        return join_sentences(promise), ""
    forecast = punctuate("{}.", describe_projected_losses(service, threats, session))
    description = join_sentences(forecast, tr("scene.would-break", contract=contract))
    return description, _note_on_missing_data(session, service, threats)


def _note_on_missing_data(session: Session, service: Service, losses: Sequence[ProjectedLoss]) -> str:
    """Say whether the data was wiped or is only missing; "" unless all the losses are of data or money."""
    if not all(loss.kind in (*DATA_LOSS_KINDS, *BALANCE_ANOMALIES) for loss in losses):
        return ""
    if not any(loss.is_missing for loss in losses):
        return ""
    return tr("game.would-lose-wiped" if _lost_with_disk(session, service, losses) else "game.would-lose-missing")


def _note_on_lost_writes(service: Service, tally: Tally, losses: Sequence[ProjectedLoss]) -> str:
    """Return a note if only correctness is overspent, and the costliest loss is of writes to reused keys; else "".

    Under a leader there is no note, because a newer write makes up for nothing there.
    """
    if not losses or uses_fresh_keys(service) or not service.config.strategy.leaderless:
        return ""
    is_lost_write = losses[0].kind == AnomalyKind.LOST_WRITE and losses[0].f == WRITE
    fails_only_correctness = tally.uptime.kept and not tally.truth.kept
    return tr("game.would-lose-writes") if is_lost_write and fails_only_correctness else ""
