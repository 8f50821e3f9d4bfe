"""Jepsen's bank: transfers between accounts, and reads that return all balances at once.

Every snapshot must sum to the same total: the `total` parameter, or else that of the first snapshot. No balance may be
negative, unless the `negative-balances` parameter allows it (K. Kingsbury, jepsen.tests.bank). Each snapshot is checked
separately; the order of transfers is left to the transactional models.

A total that is too high is money-made, one too low is money-lost, a negative balance is an overdraft, and a non-numeric
one is a phantom-read. Complexity: O(accounts) per snapshot.
"""

from __future__ import annotations

from typing import Any

from capgame.checkers.anomaly import Anomaly, AnomalyKind, make_anomaly
from capgame.checkers.history.operation import Operation
from capgame.checkers.messages import phrases
from capgame.checkers.messages.phrases import NodeContext
from capgame.checkers.messages.timed_text import tr
from capgame.checkers.value_types import is_map, is_number

Balances = tuple[tuple[Any, Any], ...]  # (account, balance)


def parse_balances(value: Any) -> Balances | None:
    """Return the balances in a map, or in a vector as older Jepsen tests use. Return None for any other value."""
    if is_map(value):
        return value  # type: ignore[no-any-return]
    return tuple(enumerate(value)) if isinstance(value, tuple) and all(map(is_number, value)) else None


class BankSnapshotChecker:
    """Checks the snapshots of one bank against its total."""

    def __init__(self, total: Any, negative: bool, context: NodeContext) -> None:
        self._total = total
        self._first: Operation | None = None
        self._negative = negative
        self._context = context

    def read(self, op: Operation, balances: Balances) -> Anomaly | None:
        """Return the anomaly in one snapshot, if any."""
        non_numeric = next((account for account, balance in balances if not is_number(balance)), None)
        if non_numeric is not None:
            return self._anomaly(AnomalyKind.PHANTOM_READ, op, tr("judge.balance-not-a-number", account=non_numeric))
        overdrawn = next(((account, balance) for account, balance in balances if balance < 0), None)
        if overdrawn is not None and not self._negative:
            why = tr("judge.balance-negative", account=overdrawn[0], balance=overdrawn[1])
            return self._anomaly(AnomalyKind.OVERDRAFT, op, why, amount=-overdrawn[1])
        return self._check_total(op, sum(balance for _, balance in balances))

    def _check_total(self, op: Operation, total: Any) -> Anomaly | None:
        if self._total is None:
            self._total, self._first = total, op
        if total == self._total:
            return None
        kind = AnomalyKind.MONEY_MADE if total > self._total else AnomalyKind.MONEY_LOST
        if self._first:
            why = tr("judge.total-changed", total=total, who=phrases.session_name(self._first), expected=self._total)
        else:
            why = tr("judge.total-wrong", total=total, expected=self._total)
        return self._anomaly(kind, op, why, self._first, amount=abs(total - self._total))

    def _anomaly(
        self, kind: AnomalyKind, op: Operation, why: str, *evidence: Operation | None, amount: Any = 0
    ) -> Anomaly:
        message = tr("judge.read-balances", who=phrases.session_name(op), when=phrases.from_node(op), why=why)
        return make_anomaly(
            kind, phrases.with_node_context(message, op, self._context), op, *phrases.drop_none(evidence), amount=amount
        )
