"""Describes the data that would be lost if the shift ended now, and the contract that this would break."""

from __future__ import annotations

from collections.abc import Sequence
from math import ceil
from typing import TYPE_CHECKING

from capgame.checkers.anomaly import AnomalyKind
from capgame.checkers.contracts import CONTRACTS, DATA_LOSS_KINDS, suspect_kinds
from capgame.game.results.projection import ProjectedLoss
from capgame.game.service import Service
from capgame.i18n import join_names, join_sentences, punctuate, tr, tr_term
from capgame.values.sequential import WRITE
from capgame.views.shift.aftermath import has_unseen_faults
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

    If `session` is given, losses caused by a wiped disk are described as unrecoverable.
    """
    if not losses:
        return ""
    first = losses[0]
    similar = [
        loss
        for loss in losses
        if _forecast_id(loss) == _forecast_id(first) and (loss.f == first.f or loss.kind in BALANCE_ANOMALIES)
    ]
    count = sum(loss.count for loss in similar)
    nodes = list(dict.fromkeys(loss.nodes[0] for loss in similar if loss.nodes))
    whom = join_names(sorted(nodes)) if len(nodes) <= MAX_NODES_NAMED else tr("common.nodes", count=len(nodes))
    what = tr_term(first.f) if count == 1 else service.workload.plural(first.f)
    if session is not None and _lost_with_disk(session, service, similar):
        return tr(
            "harm.books.wiped" if first.kind in BALANCE_ANOMALIES else "harm.lost-write.wiped", count=count, what=what
        )
    if session is not None and all(loss.is_certain for loss in similar) and not has_unseen_faults(session):
        return tr(
            "ledger.gone", count=count, what=tr("trouble.updates") if len({loss.f for loss in similar}) > 1 else what
        )
    if first.kind is AnomalyKind.LOST_ADD and stores_only_totals(service):
        return tr("harm.sum-short.will", count=count, what=what)
    tally = service.judge.meters.tally
    if (
        _forecast_id(first) == DIVERGED_FORECAST_ID
        and tally.truth.size
        and not any(first.kind in CONTRACTS[contract] for contract in tally.contracts)
    ):
        percent = ceil(100 * sum(loss.price for loss in similar) / tally.truth.size)
        return tr("harm.apart.costs", count=count, percent=percent)
    return tr(_forecast_id(first), count=count, what=what, whom=whom or tr("scene.somebody"))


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
    tallies, losses = status.tallies if status.is_savable or status.is_final else status.live, status.losses
    for service, tally, projected in zip(session.services, tallies, losses, strict=True):
        for name in (name for name, kept in tally.contracts.items() if not kept):
            contract = tr_term(name.replace("-", " "))
            kinds, anomalies = suspect_kinds(name), (charge.anomaly for charge in service.judge.charges)
            first = next((item for item in anomalies if name in service.judge.contracts_against(item)), None)
            if first is None and (coming := [loss for loss in projected if loss.kind in kinds]):
                description = join_sentences(
                    punctuate("{}.", describe_projected_losses(service, coming, session)),
                    tr("scene.would-break", contract=contract),
                )
                note_id = (
                    "game.would-lose-wiped" if _lost_with_disk(session, service, coming) else "game.would-lose-missing"
                )
                if all(loss.kind in (*DATA_LOSS_KINDS, *BALANCE_ANOMALIES) for loss in coming):
                    return description, tr(note_id)
                return description, ""
            example = describe_anomaly(service, first) if first else ""
            return join_sentences(tr("scene.promised", contract=contract), example), ""
    tally = tallies[session.shown]
    projected = losses[session.shown]
    overwritten = (
        projected
        and (projected[0].kind, projected[0].f) == (AnomalyKind.LOST_WRITE, WRITE)
        and not uses_fresh_keys(session.service)
    )
    return "", tr("game.would-lose-writes") if overwritten and tally.uptime.kept and not tally.truth.kept else ""
