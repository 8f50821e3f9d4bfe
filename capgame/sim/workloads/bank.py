"""The bank workload: deposits, withdrawals, transfers and balance reads.

Its anomalies are money created or destroyed, a withdrawal booked twice, and an overdraft. A truthful "insufficient
funds" is a valid answer.
"""

from __future__ import annotations

from typing import Any

from capgame.checkers.anomaly import Anomaly, AnomalyKind
from capgame.checkers.final_state import FinalState
from capgame.checkers.messages.phrases import NodeContext, no_context
from capgame.checkers.online import OnlineChecker
from capgame.checkers.weak_models import SumSessionChecker
from capgame.i18n import tr_lazy
from capgame.sim.group import Arrival
from capgame.sim.workloads.base import (
    OBJECT_MODELS,
    ArgumentKind,
    Workload,
    WorkloadConfig,
    WorkloadParameter,
    WorkloadVocabulary,
    checker_for_model,
)
from capgame.values.sequential import BALANCE, DEPOSIT, TRANSFER, WITHDRAW, Bank


class BankWorkload(Workload):
    """Accounts that all start with the same balance."""

    id = "bank"
    title = tr_lazy("workloads.bank")
    wrong = tr_lazy("workloads.bank-wrong")
    operations = {
        DEPOSIT: tr_lazy("workloads.deposit"),
        WITHDRAW: tr_lazy("workloads.withdraw"),
        TRANSFER: tr_lazy("workloads.transfer"),
        BALANCE: tr_lazy("workloads.balance"),
    }
    arguments = {DEPOSIT: ArgumentKind.AMOUNT, WITHDRAW: ArgumentKind.AMOUNT, TRANSFER: ArgumentKind.TRANSFER}
    nouns = {WITHDRAW: ("withdrawal", "withdrawals")}
    parameters = (
        WorkloadParameter("accounts", "count", tr_lazy("workloads.accounts")),
        WorkloadParameter("opening", "money", tr_lazy("workloads.opening"), "100", high=1_000_000),
        WorkloadParameter("sums", "span", tr_lazy("workloads.amounts"), "1..10", high=1_000_000),
    )
    final = BALANCE
    final_rounds = 3
    models = OBJECT_MODELS
    needs_order_search = True
    anomalies = frozenset(
        (
            AnomalyKind.MONEY_MADE,
            AnomalyKind.MONEY_LOST,
            AnomalyKind.DOUBLE_CHARGE,
            AnomalyKind.OVERDRAFT,
            AnomalyKind.FALSE_DECLINE,
        )
    )
    weaker_anomalies = frozenset((AnomalyKind.WENT_BACK,))
    words = WorkloadVocabulary(
        "account",
        "workloads.bank-past",
        {BALANCE: "workloads.bank-old"},
        {
            AnomalyKind.MONEY_LOST: "workloads.money-lost",
            AnomalyKind.MONEY_MADE: "workloads.money-made",
        },
        keys="accounts",
        held="workloads.bank-held",
        free="workloads.bank-free",
        shares=("workloads.bank-shares", "workloads.bank-shares-note"),
        money=True,
        subject="balance",
        updates=dict.fromkeys((DEPOSIT, WITHDRAW, TRANSFER), "ledger.payments"),
        merging="cards.merges-no-limit",
    )

    def __init__(self, demand: WorkloadConfig) -> None:
        super().__init__(demand)
        self._accounts: int = demand.parameters["accounts"]
        self._amount_range: tuple[int, int] = demand.parameters["sums"]
        self.stocks = tuple(f"{self.key_prefix}{account}" for account in range(self._accounts))
        self.sequential = Bank(demand.parameters["opening"])

    def question(self, arrival: Arrival, group: str, process: int) -> tuple[str, Any]:
        key = self.pick(arrival.draw, group)
        if arrival.f == BALANCE:
            return key, None
        low, high = self._amount_range
        amount = low + (arrival.more * (high - low + 1) >> 32)
        if arrival.f != TRANSFER:
            return key, amount
        other = (arrival.draw ^ arrival.more) * self._accounts >> 32
        return key, (f"{self.key_prefix}{other}", amount)

    def online_checker(self, model: str, context: NodeContext = no_context) -> OnlineChecker:
        """Build the online checker of accounts for a consistency model."""
        from capgame.checkers.numeric import bank, repeats  # imported late: a run needs only its own checker

        opening = self.sequential.initial
        sessions = SumSessionChecker(bank.postings, opening)
        checker = checker_for_model(model, bank.BankChecker(opening, context), sessions, context)
        if model == "linearizable":
            from capgame.checkers.numeric import answer_order

            checker = answer_order.for_sums(checker, bank.postings, context, opening)
        repeat_kinds = (AnomalyKind.DOUBLE_CHARGE, AnomalyKind.MONEY_MADE)
        return repeats.RepeatTolerantChecker(checker, bank.postings, repeat_kinds, self.applied_attempts)

    def finish(self, ending: FinalState) -> list[Anomaly]:
        from capgame.checkers.numeric import bank_final_state

        return bank_final_state.bank_final_anomalies(ending, self.sequential.initial, self.applied_attempts)
