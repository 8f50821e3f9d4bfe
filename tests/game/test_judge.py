"""Which checker the judge uses, and what it charges for an anomaly."""

from __future__ import annotations

from decimal import Decimal

import pytest

from capgame.checkers.history.operation import Completion, Operation
from capgame.checkers.numeric.bank import BankChecker
from capgame.game.events import EventLog
from capgame.game.scoring.budgets import Tally
from capgame.game.scoring.judge import Judge
from capgame.game.scoring.meters import Meters
from capgame.levels.loader import load_text
from capgame.levels.validation.requests import workload_for
from capgame.sim.requests import Ok
from capgame.sim.stepped import SteppedTimeline
from capgame.sim.trace import Trace
from tests.support.harness import S

BANK = """
capgame: 1
id: bank
cluster: {regions: {dc: {nodes: n1, clients: 5/s}}}
strategies: {raft: {}}
workload: {kind: bank, accounts: 1, opening: 100, deposit: 50%, withdraw: 50%}
duration: 30s
score: {uptime: 50%}
"""


def bank_judge() -> Judge:
    level = load_text(BANK)
    meters = Meters(("dc",), 30 * S, Tally.begin(level.score, Decimal(100)), {})
    timeline, prices = SteppedTimeline("KIWI", Trace(keep=False)), {"overdraft": Decimal(3)}
    return Judge(timeline, workload_for(level), "linearizable", meters, prices, lambda *_: "", EventLog())


def withdraw(judge: Judge, amount: int) -> None:
    op = Operation(1, 1, "dc", "withdraw", "a0", amount, at=0, called=-1, deadline_us=1 * S)
    judge.invoke(op)
    judge.complete(op, Completion.OK, Ok(amount, "n1"), "")


@pytest.mark.parametrize(("amount", "prices"), [(100, []), (101, [3]), (200, [3]), (201, [6])])
def test_an_overdraft_costs_its_price_for_each_hundred_rounded_up(amount: int, prices: list[int]) -> None:
    judge = bank_judge()
    withdraw(judge, amount)
    assert [charge.price for charge in judge.charges] == prices


def test_the_checker_can_be_replaced_only_before_the_first_operation() -> None:
    judge = bank_judge()
    judge.replace_checker(BankChecker(opening=0))
    withdraw(judge, 1)
    assert [charge.anomaly.amount for charge in judge.charges] == [1]
    with pytest.raises(AssertionError):
        judge.replace_checker(BankChecker())
