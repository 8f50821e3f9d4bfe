"""Both error budgets of a finished run over time, computed with hindsight.

Each loss is dated to when the client experienced it, so both curves end at the final result. The live meters differ,
because many losses are only detected after the run.
"""

from __future__ import annotations

from collections import deque
from collections.abc import Iterator, Sequence
from dataclasses import replace
from decimal import Decimal
from typing import NamedTuple

from capgame.game.scoring.budgets import ZERO, Tally, lookup_amount, parse_amounts
from capgame.game.scoring.judge import Charge
from capgame.game.scoring.refusals import ResponseStatus, response_status
from capgame.game.service import Service


class BudgetLoss(NamedTuple):
    """The cost of one operation."""

    at: int
    uptime: Decimal = ZERO
    truth: Decimal = ZERO  # correctness
    contracts: Sequence[str] = ()  # those that it breaks


def budgets_over_time(service: Service, instants: Sequence[int]) -> list[list[int]]:
    """Return `[uptime left in ppm, correctness left in ppm, score]` at each instant, counting the losses up to it."""
    losses = deque(sorted(_collect_losses(service), key=lambda loss: loss.at))
    final_tally = service.judge.meters.tally
    tally = replace(
        final_tally, uptime=replace(final_tally.uptime, spent=ZERO), truth=replace(final_tally.truth, spent=ZERO)
    )
    tally.contracts = dict.fromkeys(final_tally.contracts, True)
    rows = []
    for at in instants:
        while losses and losses[0].at <= at:
            _apply_loss(tally, losses.popleft())
        rows.append([tally.uptime.left_ppm, tally.truth.left_ppm, tally.score])
    return rows


def _apply_loss(tally: Tally, loss: BudgetLoss) -> None:
    tally.uptime.spend(loss.uptime)
    tally.truth.spend(loss.truth)
    for contract in loss.contracts:
        tally.break_contract(contract)


def _collect_losses(service: Service) -> Iterator[BudgetLoss]:
    weights = parse_amounts(service.level.score.weights)
    for op in service.judge.offered:
        if response_status(op) is not ResponseStatus.IN_TIME:
            due = op.at + op.deadline_us
            yield BudgetLoss(due if op.ended is None else min(op.ended, due), uptime=lookup_amount(weights, op.f))
    for charge in service.judge.charges:
        contracts = service.judge.contracts_against(charge.anomaly)
        yield BudgetLoss(answered_at(service, charge), truth=charge.price, contracts=contracts)


def answered_at(service: Service, charge: Charge) -> int:
    """Return when the client received the wrong answer, which may be long before the anomaly was detected."""
    first = service.judge.history.operations[charge.anomaly.operations[0] - 1]
    return charge.anomaly.at if first.ended is None else min(first.ended, charge.anomaly.at)
