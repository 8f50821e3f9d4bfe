"""The bank workload: deposits, withdrawals, transfers and balances. A wrong answer is money made or destroyed, a
withdrawal booked twice, or an overdraft. A truthful "insufficient" is an answer like any other.
"""

from __future__ import annotations

from typing import Any

from capgame.checkers.durability import Ending
from capgame.checkers.referee import Referee
from capgame.checkers.sentence import Context, no_context
from capgame.checkers.verdict import Anomaly, Kind
from capgame.sim.clients import Arrival
from capgame.values.sequential import BALANCE, DEPOSIT, TRANSFER, WITHDRAW, Bank
from capgame.workloads.workload import Demand, Parameter, Words, Workload


class BankWorkload(Workload):
    """Accounts that begin with the same sum."""

    id = "bank"
    title = "Bank"
    wrong = "money made or destroyed, a withdrawal booked twice, an overdraft"
    operations = {
        DEPOSIT: "pay in",
        WITHDRAW: "pay out, if the account covers it",
        TRANSFER: "move money to another account, if this one covers it",
        BALANCE: "what the account holds",
    }
    nouns = {WITHDRAW: ("withdrawal", "withdrawals")}
    parameters = (
        Parameter("accounts", "count", "how many accounts"),
        Parameter("opening", "money", "what each holds at first", "100", high=1_000_000),
        Parameter("sums", "span", "what is moved at a time, from least to most", "1..10", high=1_000_000),
    )
    final = BALANCE
    final_rounds = 3
    anomalies = frozenset((Kind.MONEY_MADE, Kind.MONEY_LOST, Kind.DOUBLE_CHARGE, Kind.OVERDRAFT))
    words = Words(
        "account",
        "SEES OLD BALANCES",
        {BALANCE: "A customer in {group} was told {value} in {where}: an old balance"},
        {
            Kind.MONEY_LOST: ("payment is gone from the books", "payments are gone from the books"),
            Kind.MONEY_MADE: ("payment made money out of nothing", "payments made money out of nothing"),
        },
        keys="accounts",
        held="${}",
        free="${} free",
        shares=("MONEY", "each may pay out so much"),
        money=True,
    )

    def __init__(self, demand: Demand) -> None:
        super().__init__(demand)
        self._accounts: int = demand.parameters["accounts"]
        self._sums: tuple[int, int] = demand.parameters["sums"]
        self.stocks = tuple(f"{self.letter}{account}" for account in range(self._accounts))
        self.sequential = Bank(demand.parameters["opening"])

    def question(self, arrival: Arrival, group: str, process: int) -> tuple[str, Any]:
        key = self.pick(arrival.draw, group)
        if arrival.f == BALANCE:
            return key, None
        low, high = self._sums
        amount = low + (arrival.more * (high - low + 1) >> 32)
        if arrival.f != TRANSFER:
            return key, amount
        other = (arrival.draw ^ arrival.more) * self._accounts >> 32
        return key, (f"{self.letter}{other}", amount)

    def referee(self, model: str, context: Context = no_context) -> Referee:
        from capgame.checkers import bank_referee  # here, as with every judge: a run needs one of them

        return bank_referee.BankReferee(self.sequential.initial, context)

    def finish(self, ending: Ending) -> list[Anomaly]:
        from capgame.checkers import bank_referee

        return bank_referee.finish(ending, opening=self.sequential.initial)
