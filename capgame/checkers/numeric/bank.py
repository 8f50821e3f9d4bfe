"""The bank: accounts with an opening balance, and `deposit`, `withdraw`, `transfer` and `balance`.

A history is valid if, for each account:

1. Withdrawals are covered: at each acknowledgement, the acknowledged debits do not exceed the opening balance plus all
   invoked credits. This is exact for updates, because applying credits at their invocation and debits at their return
   is the most favourable order. In a recorded history, the debits that the answers prove count too (`overdrafts.py`),
   and a bounded search looks for answers that only an overdraft explains.
2. A balance lies between what must and what may have been applied, as in `counter.py`.
3. "insufficient" is returned only if the balance may have been too low during the request (a necessary condition).

Otherwise a transfer is checked as a separate debit and credit. Whether one order explains all responses together is
not checked; that is at least as hard as subset sum. Reads that return all balances are Jepsen's bank
(`bank_snapshots.py`), and both kinds may be mixed.

    a withdrawal or outgoing transfer that cannot be covered              overdraft, with the amount
    a balance or "insufficient" that an older state explains              stale-read
    a balance above everything ever paid in                               money-made
    a balance that is too low, by an amount that retried debits explain   double-charge
    a balance below everything that can have been paid out                money-lost
    an "insufficient" although all debits together leave enough           phantom-read
    a balance that depends on a deposit which later failed                phantom-read

An overdraft's amount is the part of that one debit which the account did not cover.
Complexity: O(1) amortized per operation; see `ledger.py` for updates that fail.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Sequence
from dataclasses import replace
from functools import partial
from typing import Any

from capgame.checkers.anomaly import Anomaly, AnomalyKind, make_anomaly
from capgame.checkers.budget import CheckBudget, unlimited_budget
from capgame.checkers.events import had_no_effect, iter_events, took_effect
from capgame.checkers.history.formats.kafka import is_pair
from capgame.checkers.history.operation import Operation
from capgame.checkers.history.recorded import RecordedHistory
from capgame.checkers.messages import phrases
from capgame.checkers.messages.phrases import NodeContext, no_context
from capgame.checkers.messages.timed_text import punctuate, tr
from capgame.checkers.numeric.bank_snapshots import BankSnapshotChecker, parse_balances
from capgame.checkers.numeric.decimals import to_decimal, with_decimal_arithmetic
from capgame.checkers.numeric.ledger import AcknowledgedTotals, BrokenClaim, SumLedger
from capgame.checkers.numeric.overdrafts import ProvenOverdraft, ShownSum, find_proven_overdrafts
from capgame.checkers.online import run_online_checker
from capgame.checkers.search.unexplained import find_uncovered_answers
from capgame.checkers.specs.coverage import operations_matching
from capgame.checkers.specs.guesses import Recheck
from capgame.checkers.specs.model import Model
from capgame.checkers.specs.object_types import ANY_TYPE, NUMBER, ObjectType, ValueSpec
from capgame.checkers.value_types import is_map, is_number
from capgame.checkers.verdict import CheckResult, Verdict, with_explained_anomalies
from capgame.errors import Undecided
from capgame.i18n import tr_lazy
from capgame.values.sequential import BALANCE, DEPOSIT, INSUFFICIENT, TRANSFER, WITHDRAW, Bank

READ = "read"
BANK_UPDATES = (DEPOSIT, WITHDRAW, TRANSFER)
MAX_SEARCHED_OPERATIONS = 10_000  # the search for overdrafts takes many times as long as the other checks


def postings(op: Operation) -> list[tuple[str, Any]]:
    """Return the (account, signed amount) pairs of an update. Raises Undecided if it is malformed."""
    value = op.value
    if op.f == TRANSFER and isinstance(value, tuple) and len(value) == 2 and is_number(value[1]):
        to, amount = value
        return [(op.key, -amount), (to, amount)] if to != op.key else []
    if op.f in (DEPOSIT, WITHDRAW) and is_number(value):
        return [(op.key, value if op.f == DEPOSIT else -value)]
    raise Undecided(tr("checkers.bank-foreign", f=op.f, value=phrases.format_value(value)))


def transfer_target(op: Operation) -> str | None:
    target = op.value[0] if op.f == "transfer" and isinstance(op.value, tuple) and len(op.value) == 2 else None
    return target if isinstance(target, str) else None


def is_jepsen_transfer(op: Operation) -> bool:
    """Return whether this is a Jepsen transfer, {:from :to :amount}. The snapshot check does not need those."""
    value = op.value
    return op.f == TRANSFER and type(value) is tuple and value[:1] != () and type(value[0]) is tuple and is_map(value)


def _is_checked(op: Operation) -> bool:
    """Return whether the operation can be wrong: a read, or a debit that may not have been covered."""
    return op.f in (READ, BALANCE) or (op.f in (WITHDRAW, TRANSFER) and not is_jepsen_transfer(op))


CHECKED_BANK_OPERATIONS = operations_matching("read", _is_checked)


class AccountState:
    __slots__ = ("ledger", "retried")

    def __init__(self, opening: Any, budget: CheckBudget) -> None:
        self.ledger = SumLedger(opening, budget)
        self.retried: Any = 0  # the total that retried debits would take if every retry were applied

    @property
    def least(self) -> Any:
        """The lowest balance that a replica may have: with every debit, and none of the credits."""
        return self.ledger.base - self.ledger.may[1]

    @property
    def forgiven(self) -> Any:
        """How far the account is certainly overdrawn. The next debit is not blamed for that part."""
        return max(0, -self.ledger.high(self.ledger.must))

    def begin(self, op: Operation, amount: Any) -> None:
        """Record an update's invocation."""
        self.ledger.begin(op, amount)

    def withdrawn(self, op: Operation) -> list[BrokenClaim]:
        """Record that an update had no effect. Return the accepted responses that depended on it."""
        return self.ledger.withdrawn(op)


class BankChecker:
    """An online checker for single accounts and for snapshots of all accounts."""

    def __init__(
        self,
        opening: Any = 0,
        context: NodeContext = no_context,
        budget: CheckBudget | None = None,
        total: Any = None,
        negative: bool = False,
    ) -> None:
        self.unjudged: dict[str, str] = {}
        self._opening = opening
        self._context = context
        self._budget = budget or unlimited_budget()
        self._accounts: dict[str, AccountState] = {}
        self._snapshots: dict[str, BankSnapshotChecker] = {}
        self._total, self._negative = total, negative

    def invoke(self, op: Operation) -> None:
        """Record an update as possibly applied, or note what a read must already include."""
        if op.f in (BALANCE, READ):
            self._account(op.key).ledger.ask(op)
        elif not is_jepsen_transfer(op):
            self._begin(op)

    def _begin(self, op: Operation) -> None:
        if op.f != DEPOSIT:
            self._account(op.key).ledger.ask(op)  # the response may be "insufficient"
        for key, amount in postings(op):
            self._account(key).begin(op, amount)

    def complete(self, op: Operation) -> Anomaly | None:
        if op.f in (BALANCE, READ):
            read_totals = self._account(op.key).ledger.asked(op)
            return self._read(op, read_totals) if took_effect(op) and op.value is not None else None
        if is_jepsen_transfer(op):
            return None
        totals = self._account(op.key).ledger.asked(op) if op.f != DEPOSIT else None
        if took_effect(op):
            return self._complete_applied(op)
        if had_no_effect(op):
            return self._complete_failed(op, totals)
        for key, amount in postings(op):
            self._account(key).ledger.unsure(op)
            self._note_retries(key, op, amount)
        return None

    def _account(self, key: str) -> AccountState:
        account = self._accounts.get(key)
        if account is None:
            account = self._accounts[key] = AccountState(self._opening, self._budget)
        return account

    def _complete_applied(self, op: Operation) -> Anomaly | None:
        anomaly = None
        for key, amount in postings(op):
            account = self._account(key)
            ledger, forgiven = account.ledger, account.forgiven
            ledger.happened(op)
            self._note_retries(key, op, amount)
            if amount < 0:
                spare = ledger.high(ledger.must) + forgiven
                if spare < 0:
                    anomaly = self._overdraft_anomaly(op, -spare)
                else:
                    ledger.on_plus.add(op, spare)
        return anomaly

    def _complete_failed(self, op: Operation, totals: AcknowledgedTotals | None) -> Anomaly | None:
        anomaly = None
        for key, amount in postings(op):
            account = self._account(key)
            broken = account.withdrawn(op)
            if broken:
                anomaly = anomaly or self._broken_claim_anomaly(broken[0], op, account, paid_in=amount > 0)
        if op.no and totals is not None:
            return self._check_insufficient(op, self._account(op.key), totals) or anomaly
        return anomaly

    def _check_insufficient(self, op: Operation, account: AccountState, totals: AcknowledgedTotals) -> Anomaly | None:
        requested = _requested_amount(op)
        low = account.ledger.low(totals)
        if low < requested:
            # the balance must be strictly less than the request
            account.ledger.on_minus.add(op, requested - low - isinstance(requested - low, int))
            return None
        kind = AnomalyKind.STALE_READ if account.least - account.retried < requested else AnomalyKind.PHANTOM_READ
        return self._anomaly(
            kind, punctuate("{}, {}", self._describe_refusal(op), _at_least_clause(low)), op, totals.raised
        )

    def _note_retries(self, key: str, op: Operation, amount: Any) -> None:
        if amount < 0 and op.attempts > 1:
            self._account(key).retried -= amount * (op.attempts - 1)

    def _broken_claim_anomaly(
        self, broken: BrokenClaim, refused: Operation, account: AccountState, *, paid_in: bool
    ) -> Anomaly:
        """Build the anomaly for an accepted response that depended on an update which then failed."""
        op, shortfall = broken.op, broken.lacking
        why = tr(
            "judge.although-refused",
            who=phrases.session_name(refused),
            act=phrases.update_as_noun(refused),
            when=phrases.by_node(refused),
        )
        if not op.no and op.f not in (BALANCE, READ):
            shortfall = min(shortfall, _requested_amount(op))
            message = tr(
                "judge.acknowledged-but",
                who=phrases.session_name(op),
                act=phrases.update_as_noun(op),
                when=phrases.by_node(op),
                why=why,
            )
            return self._anomaly(AnomalyKind.OVERDRAFT, message, op, refused, at=refused.ended, amount=shortfall)
        older = account.least < _requested_amount(op) if op.no else broken.older
        if older and paid_in:
            why = _at_most_clause(op.value - shortfall)
        elif older:
            why = _at_least_clause(
                _requested_amount(op) + shortfall - isinstance(shortfall, int) if op.no else op.value + shortfall
            )
        message = punctuate("{}, {}", self._describe_refusal(op) if op.no else self._describe_balance(op), why)
        return self._anomaly(
            AnomalyKind.STALE_READ if older else AnomalyKind.PHANTOM_READ, message, op, refused, at=refused.ended
        )

    def _overdraft_anomaly(self, op: Operation, amount: Any) -> Anomaly:
        why = tr("judge.short", account=_account_name(op.key), amount=amount)
        message = tr(
            "judge.acknowledged-but",
            who=phrases.session_name(op),
            act=phrases.update_as_noun(op),
            when=phrases.by_node(op),
            why=why,
        )
        return self._anomaly(AnomalyKind.OVERDRAFT, message, op, amount=amount)

    def _read(self, op: Operation, totals: AcknowledgedTotals) -> Anomaly | None:
        if is_number(op.value):
            return self._check_balance(op, self._account(op.key), totals)
        balances = parse_balances(op.value)
        if balances is None:
            return self._anomaly(
                AnomalyKind.PHANTOM_READ, tr("judge.answer-not-a-number", answer=self._describe_balance(op)), op
            )
        self._budget.step(len(balances) // 4)
        if op.key not in self._snapshots:
            self._snapshots[op.key] = BankSnapshotChecker(self._total, self._negative, self._context)
        return self._snapshots[op.key].read(op, balances)

    def _check_balance(self, op: Operation, account: AccountState, totals: AcknowledgedTotals) -> Anomaly | None:
        ledger = account.ledger
        low, high = ledger.low(totals), ledger.high(totals)
        if op.value > high:
            stale = op.value <= ledger.base + ledger.may[0]
            kind = AnomalyKind.STALE_READ if stale else AnomalyKind.MONEY_MADE
            message = punctuate("{}, {}", self._describe_balance(op), _at_most_clause(high))
            return self._anomaly(kind, message, op, amount=0 if stale else op.value - ledger.base - ledger.may[0])
        if op.value < low:
            kind = self._shortfall_kind(op, account, low)
            message = punctuate("{}, {}", self._describe_balance(op), _at_least_clause(low))
            return self._anomaly(kind, message, op, totals.raised, amount=max(0, account.least - op.value))
        ledger.on_plus.add(op, high - op.value, older=totals.minus)
        ledger.on_minus.add(op, op.value - low, older=totals.plus)
        return None

    def _shortfall_kind(self, op: Operation, account: AccountState, low: Any) -> AnomalyKind:
        if op.value >= account.least:
            return AnomalyKind.STALE_READ
        return AnomalyKind.DOUBLE_CHARGE if low - op.value <= account.retried else AnomalyKind.MONEY_LOST

    def _describe_balance(self, op: Operation) -> str:
        return tr(
            "judge.found",
            who=phrases.session_name(op),
            value=phrases.format_value(op.value),
            account=_account_name(op.key),
            when=phrases.from_node(op),
        )

    def _describe_refusal(self, op: Operation) -> str:
        return tr(
            "judge.declined",
            who=phrases.session_name(op),
            act=phrases.update_as_noun(op),
            no=op.no,
            when=phrases.from_node(op),
        )

    def _anomaly(
        self,
        kind: AnomalyKind,
        message: str,
        blamed: Operation,
        *evidence: Operation | None,
        at: int | None = None,
        amount: Any = 0,
    ) -> Anomaly:
        return make_anomaly(
            kind,
            phrases.with_node_context(message, blamed, self._context),
            blamed,
            *phrases.drop_none(evidence),
            at=at,
            amount=amount,
        )


def _account_name(key: str) -> str:
    return phrases.format_key(key, tr("judge.the-account"))


def _requested_amount(op: Operation) -> Any:
    """Return the amount that a withdrawal or transfer takes from its account."""
    return op.value[1] if op.f == TRANSFER else op.value


def _at_least_clause(sum_: Any) -> str:
    return tr("judge.balance-at-least", sum=sum_)


def _at_most_clause(sum_: Any) -> str:
    return tr("judge.balance-at-most", sum=sum_)


def check_bank(recorded: RecordedHistory, budget: CheckBudget) -> CheckResult:
    parameters = recorded.parameters
    negative = bool(parameters.get("negative-balances"))
    checker = BankChecker(opening_balance(recorded), budget=budget, total=parameters.get("total"), negative=negative)
    result = run_online_checker(checker, recorded, budget)
    if result.verdict is not Verdict.VALID or negative:
        return result
    anomalies = [
        overdraft.as_anomaly(AnomalyKind.OVERDRAFT, tr("judge.was-overdrawn", account=_account_name(overdraft.key)))
        for overdraft in _proven_overdrafts(_on_accounts(recorded), opening_balance(recorded))
    ]
    if not anomalies and len(recorded.operations) <= MAX_SEARCHED_OPERATIONS:
        anomalies = _searched_overdrafts(_on_accounts(recorded), opening_balance(recorded))
    return with_explained_anomalies(result, anomalies)


def _proven_overdrafts(operations: Sequence[Operation], opening: Any) -> list[ProvenOverdraft]:
    amounts = (amount for op in operations if op.f in BANK_UPDATES for _, amount in postings(op))
    is_whole = all(isinstance(amount, int) for amount in (opening, *amounts))
    return find_proven_overdrafts(operations, postings, partial(_shown_sum, 1 if is_whole else 0), opening)


def _searched_overdrafts(operations: Sequence[Operation], opening: Any) -> list[Anomaly]:
    """Return the overdrafts that depend on the order of overlapping operations, or on several accounts."""
    balances = [replace(op, f=BALANCE) for op in operations if op.f in (BALANCE, READ) and is_number(op.value)]
    updates = [op for op in operations if op.f in BANK_UPDATES and postings(op) and not (op.f == DEPOSIT and op.no)]
    anomalies = []
    for op in find_uncovered_answers([*balances, *updates], Bank(opening)):
        message = tr("judge.answers-prove", answer=phrases.describe_answer(op), conclusion=tr("judge.some-overdrawn"))
        anomalies.append(make_anomaly(AnomalyKind.OVERDRAFT, message, op))
    return anomalies


def _on_accounts(recorded: RecordedHistory) -> list[Operation]:
    """Return the operations other than Jepsen's transfers, which only its snapshots can show."""
    return [op for op in recorded.operations if not is_jepsen_transfer(op)]


def _shown_sum(unit: int, op: Operation) -> ShownSum | None:
    """Return what an answer says of the balance. A declined debit exceeds it by at least `unit`."""
    if not op.no:
        return ShownSum(op.value, is_exact=True) if is_number(op.value) else None
    if op.f == DEPOSIT:
        return None
    return ShownSum(_requested_amount(op) - unit, is_exact=False)


def opening_doubt(recorded: RecordedHistory, verdict: Verdict, recheck: Recheck) -> str:
    """Return why an invalid verdict is a guess: no opening balance was given, and one explains the history."""
    if verdict is not Verdict.INVALID or "opening" in recorded.parameters or not recorded.guessed_initial:
        return ""
    opening = _least_opening(_on_accounts(recorded))
    if (
        opening > 0
        and recheck(replace(recorded, parameters={**recorded.parameters, "opening": opening})) is Verdict.VALID
    ):
        return tr("checkers.other-opening", opening=opening)
    return ""


def _least_opening(operations: Sequence[Operation]) -> Any:
    """Return the lowest opening balance at which every debit may be covered, and no balance is too high."""
    ledgers = defaultdict[str, SumLedger](lambda: SumLedger(0, unlimited_budget()))
    least: Any = 0
    for is_invocation, op in iter_events(operations):
        ledger = ledgers[op.key]
        if op.f in (BALANCE, READ):
            if is_invocation:
                ledger.ask(op)
            elif took_effect(op) and is_number(op.value):
                least = max(least, to_decimal(op.value) - ledger.high(ledger.asked(op)))
            continue
        for key, amount in postings(op):
            if is_invocation and not had_no_effect(op):
                ledgers[key].begin(op, to_decimal(amount))
            elif not is_invocation and took_effect(op):
                ledgers[key].happened(op)
                least = max(least, -ledgers[key].high(ledgers[key].must))
    return least if isinstance(least, int) else float(least)


def opening_balance(recorded: RecordedHistory) -> Any:
    """Return each account's opening balance: the `opening` parameter, or else the history's initial value."""
    return recorded.parameters.get("opening", recorded.initial if is_number(recorded.initial) else 0)


def with_opening_as_initial(recorded: RecordedHistory) -> RecordedHistory:
    """Return the history with its `opening` parameter, if any, as its initial value, which a witness may change."""
    if "opening" not in recorded.parameters:
        return recorded
    parameters = dict(recorded.parameters)
    opening = parameters.pop("opening")
    return replace(recorded, initial=opening, parameters=parameters)


def _is_balance(value: Any) -> bool:
    return is_number(value) or parse_balances(value) is not None


def _is_transfer(value: Any) -> bool:
    """Return whether the value is a (to, amount) pair or a Jepsen map."""
    return (is_pair(value) and is_number(value[1])) or (value != () and is_map(value))


BALANCE_VALUE = ValueSpec(tr_lazy("models.a-balance"), _is_balance, judged=True)
BANK_TYPE = ObjectType(
    "bank",
    {
        "read": BALANCE_VALUE,
        "balance": BALANCE_VALUE,
        "deposit": NUMBER,
        "withdraw": NUMBER,
        "transfer": ValueSpec(tr_lazy("models.a-transfer"), _is_transfer),
    },
    {"opening": NUMBER, "total": NUMBER, "negative-balances": ANY_TYPE},
)
BANK_MODEL = Model(
    id="bank",
    title=tr_lazy("models.bank"),
    definition=tr_lazy("models.bank-definition"),
    paper="Kingsbury, Jepsen's bank test; O'Neil, The Escrow Transactional Method, ACM TODS 11(4), 1986",
    complexity="O(n), and O(operations open at once) for each update that fails",
    judge=with_decimal_arithmetic(check_bank),
    things=(BANK_TYPE,),
    telling=CHECKED_BANK_OPERATIONS,
    doubt=opening_doubt,
    declines={WITHDRAW: INSUFFICIENT, TRANSFER: INSUFFICIENT},
)
