"""The bank: accounts with an opening balance; `deposit`, `withdraw`, `transfer` to another account, and `balance`.

Definition. A history is right if for each account by itself

    1. withdrawals are covered: whenever one is acknowledged, all that were acknowledged so far come to no more than the
       opening balance and all that had been sent to be paid in. That is exact for updates: let every credit take effect
       at its call and every debit at its return; no other order covers more
    2. a balance lies between what must and what may have been booked: credits acknowledged before it was asked less
       debits sent before it was answered, and the reverse (as for `counter_referee.py`)
    3. "insufficient" is only answered when the account may have held less at some moment of the asking (necessary only)

A transfer is a debit of one account and a credit of the other, each judged where it stands. What is not judged: whether
all answers together have one order. With balances and several accounts that is at least subset sum. A history whose
reads are maps of balances is Jepsen's bank; the two may be mixed.

What is open or `info` may be booked or not, for ever; what failed is not, and a truthful no is not and says so.

Kinds, from what the client history knows:

    a withdrawal or transfer out that nothing can have covered            overdraft, with the amount
    a balance, or an "insufficient", that an older state explains         stale-read
    a balance above all that was ever paid in                             money-made
    a balance below all that can have been paid out: if a debit that was sent more than once explains it, double-charge,
    else                                                                  money-lost
    an "insufficient" where there never was so little                     phantom-read
    a balance that only a deposit explains which then failed              phantom-read

An overdraft is charged once: what was paid out too much is forgiven, and the next is charged for what it adds.
Complexity: O(1) amortized for an operation, and see `sums.py` for updates that fail.
The end of a run is judged in `endings.py`.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from typing import Any

from capgame.checkers import sentence as phrases
from capgame.checkers.durability import Ending
from capgame.checkers.model import ANYTHING, NUMBER, Model, ObjectType, Takes, telling
from capgame.checkers.sentence import Context, no_context, phrase, say
from capgame.checkers.sums import (
    Broken,
    Kinds,
    Ledger,
    Mark,
    Posting,
    at_least,
    bounds,
    exactly,
    imbalance,
    in_decimals,
    is_number,
)
from capgame.checkers.verdict import Anomaly, Budget, Kind, Result, charge, happened, judge, refuted, unlimited
from capgame.errors import Undecided
from capgame.history.operation import Operation, Recorded
from capgame.history.values import is_pair
from capgame.values.sequential import BALANCE, DEPOSIT, TRANSFER, WITHDRAW
from capgame.words import later

READ = "read"
UPDATES = (DEPOSIT, WITHDRAW, TRANSFER)


def postings(op: Operation) -> list[tuple[str, Any]]:
    """What an update adds to which accounts. Raises Undecided."""
    value = op.value
    if op.f == TRANSFER and isinstance(value, tuple) and len(value) == 2 and is_number(value[1]):
        to, amount = value
        return [(op.key, -amount), (to, amount)] if to != op.key else []
    if op.f in (DEPOSIT, WITHDRAW) and is_number(value):
        return [(op.key, value if op.f == DEPOSIT else -value)]
    raise Undecided(say("checkers.bank-foreign", f=op.f, value=phrases.spelt(value)))


def far_account(op: Operation) -> str | None:
    far = op.value[0] if op.f == "transfer" and isinstance(op.value, tuple) and len(op.value) == 2 else None
    return far if isinstance(far, str) else None


def is_foreign(op: Operation) -> bool:
    """Whether it is one of Jepsen's transfers, {:from :to :amount}, which say nothing that a snapshot is judged by."""
    value = op.value
    return (
        op.f == TRANSFER and type(value) is tuple and value[:1] != () and type(value[0]) is tuple and is_snapshot(value)
    )


def _may_be_wrong(op: Operation) -> bool:
    """An answer, or money that left one of our accounts, which may not have held it."""
    return op.f in (READ, BALANCE) or (op.f in (WITHDRAW, TRANSFER) and not is_foreign(op))


TELLS = telling("read", _may_be_wrong)


class Account:
    __slots__ = ("_lows", "forgiven", "ledger", "retried")

    def __init__(self, opening: Any, budget: Budget) -> None:
        self.ledger = Ledger(opening, budget)
        self.forgiven: Any = 0  # paid out too much, and charged
        self.retried: Any = 0  # in debits that were sent more than once: what a second booking would take
        self._lows: list[tuple[int, Any]] = [(-1, opening)]  # since which event it may have held so little, falling

    @property
    def least(self) -> Any:
        """What it may ever have held at least."""
        return self._lows[-1][1]

    def begin(self, op: Operation, amount: Any) -> None:
        """An update was sent."""
        self.ledger.begin(op, amount)
        self._hold(op.called, self.ledger.low(self.ledger.must))

    def withdrawn(self, op: Operation, amount: Any) -> list[Broken]:
        """It did not take effect: the accepted answers that are impossible without it."""
        since, low = self._lows[-1]
        if amount < 0 and since >= op.called:
            while self._lows[-1][0] >= op.called:
                self._lows.pop()
            self._hold(since, low - amount)
        return self.ledger.withdrawn(op)

    def _hold(self, since: int, low: Any) -> None:
        if low < self.least:
            self._lows.append((since, low))


class BankReferee:
    """Judges accounts, and snapshots of them all."""

    def __init__(
        self,
        opening: Any = 0,
        context: Context = no_context,
        budget: Budget | None = None,
        total: Any = None,
        negative: bool = False,
    ) -> None:
        self.unjudged: dict[str, str] = {}
        self._opening = opening
        self._context = context
        self._budget = budget or unlimited()
        self._accounts: dict[str, Account] = {}
        self._snapshots: dict[str, Snapshots] = {}
        self._total, self._negative = total, negative

    def invoke(self, op: Operation) -> None:
        """An update may be booked from now on; a question finds what is certain by now."""
        if op.f in (BALANCE, READ):
            self._account(op.key).ledger.ask(op)
        elif not is_foreign(op):
            self._begin(op)

    def _begin(self, op: Operation) -> None:
        if op.f != DEPOSIT:
            self._account(op.key).ledger.ask(op)  # it may be told that there is not enough
        for key, amount in postings(op):
            self._account(key).begin(op, amount)

    def complete(self, op: Operation) -> Anomaly | None:
        if op.f in (BALANCE, READ):
            found = self._account(op.key).ledger.asked(op)
            return self._read(op, found) if happened(op) and op.value is not None else None
        if is_foreign(op):
            return None
        mark = self._account(op.key).ledger.asked(op) if op.f != DEPOSIT else None
        if happened(op):
            return self._booked(op)
        if refuted(op):
            return self._refuted(op, mark)
        for key, amount in postings(op):
            self._account(key).ledger.unsure(op)
            self._note_retries(key, op, amount)
        return None

    def _account(self, key: str) -> Account:
        account = self._accounts.get(key)
        if account is None:
            account = self._accounts[key] = Account(self._opening, self._budget)
        return account

    # ── updates

    def _booked(self, op: Operation) -> Anomaly | None:
        charged = None
        for key, amount in postings(op):
            account = self._account(key)
            ledger = account.ledger
            ledger.happened(op)
            self._note_retries(key, op, amount)
            if amount < 0:
                spare = ledger.high(ledger.must) + account.forgiven
                if spare < 0:
                    account.forgiven -= spare
                    charged = self._overdrawn(op, -spare)
                else:
                    ledger.on_plus.add(op, spare)
        return charged

    def _refuted(self, op: Operation, mark: Mark | None) -> Anomaly | None:
        anomaly = None
        for key, amount in postings(op):
            account = self._account(key)
            broken = account.withdrawn(op, amount)
            if broken:
                anomaly = anomaly or self._unfounded(broken[0], op, account, paid_in=amount > 0)
        if op.no and mark is not None:
            return self._insufficient(op, self._account(op.key), mark) or anomaly
        return anomaly

    def _insufficient(self, op: Operation, account: Account, mark: Mark) -> Anomaly | None:
        wanted = _wanted(op)
        low = account.ledger.low(mark)
        if low < wanted:
            account.ledger.on_minus.add(op, wanted - low - isinstance(wanted - low, int))  # it held less, not as much
            return None
        kind = Kind.STALE_READ if account.least < wanted else Kind.PHANTOM_READ
        return self._say(kind, phrase("{}, {}", self._told(op), _at_least(low)), op, mark.raised)

    def _note_retries(self, key: str, op: Operation, amount: Any) -> None:
        if amount < 0 and op.attempts > 1:
            self._account(key).retried -= amount * (op.attempts - 1)

    def _unfounded(self, broken: Broken, refused: Operation, account: Account, *, paid_in: bool) -> Anomaly:
        """The update failed after an accepted answer had counted on it."""
        op, lacking = broken.op, broken.lacking
        why = say(
            "judge.although-refused", who=phrases.who(refused), act=phrases.act(refused), when=phrases.by_node(refused)
        )
        if not op.no and op.f not in (BALANCE, READ):
            account.forgiven += lacking
            said = say(
                "judge.acknowledged-but", who=phrases.who(op), act=phrases.act(op), when=phrases.by_node(op), why=why
            )
            return self._say(Kind.OVERDRAFT, said, op, refused, at=refused.ended, amount=lacking)
        older = account.least < _wanted(op) if op.no else broken.older
        if older and paid_in:
            why = _at_most(op.value - lacking)
        elif older:
            why = _at_least(_wanted(op) + lacking - isinstance(lacking, int) if op.no else op.value + lacking)
        said = phrase("{}, {}", self._told(op) if op.no else self._found(op), why)
        return self._say(Kind.STALE_READ if older else Kind.PHANTOM_READ, said, op, refused, at=refused.ended)

    def _overdrawn(self, op: Operation, amount: Any) -> Anomaly:
        why = say("judge.short", account=_account(op.key), amount=amount)
        said = say(
            "judge.acknowledged-but", who=phrases.who(op), act=phrases.act(op), when=phrases.by_node(op), why=why
        )
        return self._say(Kind.OVERDRAFT, said, op, amount=amount)

    # ── questions

    def _read(self, op: Operation, mark: Mark) -> Anomaly | None:
        if is_number(op.value):
            return self._balance(op, self._account(op.key), mark)
        balances = balances_of(op.value)
        if balances is None:
            return self._say(Kind.PHANTOM_READ, say("judge.found-no-sum", answer=self._found(op)), op)
        self._budget.step(len(balances) // 4)
        if op.key not in self._snapshots:
            self._snapshots[op.key] = Snapshots(self._total, self._negative, self._context)
        return self._snapshots[op.key].read(op, balances)

    def _balance(self, op: Operation, account: Account, mark: Mark) -> Anomaly | None:
        ledger = account.ledger
        low, high = ledger.low(mark), ledger.high(mark)
        if op.value > high:
            stale = op.value <= ledger.base + ledger.may[0]
            kind = Kind.STALE_READ if stale else Kind.MONEY_MADE
            return self._say(kind, phrase("{}, {}", self._found(op), _at_most(high)), op)
        if op.value < low:
            kind = self._too_little(op, account, low)
            return self._say(kind, phrase("{}, {}", self._found(op), _at_least(low)), op, mark.raised)
        ledger.on_plus.add(op, high - op.value, older=mark.minus)
        ledger.on_minus.add(op, op.value - low, older=mark.plus)
        return None

    def _too_little(self, op: Operation, account: Account, low: Any) -> Kind:
        if op.value >= account.ledger.base - account.ledger.may[1]:
            return Kind.STALE_READ
        return Kind.DOUBLE_CHARGE if low - op.value <= account.retried else Kind.MONEY_LOST

    def _found(self, op: Operation) -> str:
        return say(
            "judge.found",
            who=phrases.who(op),
            value=phrases.spelt(op.value),
            account=_account(op.key),
            when=phrases.from_node(op),
        )

    def _told(self, op: Operation) -> str:
        return say("judge.was-called", who=phrases.who(op), act=phrases.act(op), no=op.no, when=phrases.from_node(op))

    def _say(
        self,
        kind: Kind,
        said: str,
        charged: Operation,
        *proof: Operation | None,
        at: int | None = None,
        amount: Any = 0,
    ) -> Anomaly:
        return charge(
            kind, phrases.explained(said, charged, self._context), charged, *phrases.first(proof), at=at, amount=amount
        )


def _account(key: str) -> str:
    return phrases.named(key, say("judge.the-account"))


def _wanted(op: Operation) -> Any:
    """What a withdrawal or a transfer asks of its account."""
    return op.value[1] if op.f == TRANSFER else op.value


def _at_least(sum_: Any) -> str:
    return say("judge.balance-at-least", sum=sum_)


def _at_most(sum_: Any) -> str:
    return say("judge.balance-at-most", sum=sum_)


def check(recorded: Recorded, budget: Budget) -> Result:
    parameters = recorded.parameters
    negative = bool(parameters.get("negative-balances"))
    referee = BankReferee(opening_of(recorded), budget=budget, total=parameters.get("total"), negative=negative)
    return judge(referee, recorded, budget)


def opening_of(recorded: Recorded) -> Any:
    """What every account held at first: the parameter `opening`, else the initial value of the source."""
    return recorded.parameters.get("opening", recorded.initial if is_number(recorded.initial) else 0)


# ── The bank of Jepsen: transfers between accounts, and reads that show all balances at once.
#
# Definition. Money is neither made nor lost: every snapshot sums to the same total. The total is the parameter `total`,
# else that of the first snapshot that was answered. And no account is below zero, unless the parameter
# `negative-balances` allows it. (K. Kingsbury, jepsen.tests.bank.) Each snapshot is judged by itself; that two of them
# show transfers in opposite orders is a question for a model of transactions, not for this one.
#
# Kinds: above the total money-made, below it money-lost, an account below zero overdraft, no sum at all phantom-read.
# Transfers say nothing that could be wrong here. Complexity: O(accounts) for a snapshot.

Balances = tuple[tuple[Any, Any], ...]  # (account, balance)


def is_snapshot(value: Any) -> bool:
    """Whether it is a map, which readers make into a tuple of pairs."""
    return isinstance(value, tuple) and all(isinstance(pair, tuple) and len(pair) == 2 for pair in value)


def balances_of(value: Any) -> Balances | None:
    """The balances of a read of all accounts: a map, or a vector of sums as older tests of Jepsen have it."""
    if is_snapshot(value):
        return value  # type: ignore[no-any-return]
    return tuple(enumerate(value)) if isinstance(value, tuple) and all(map(is_number, value)) else None


class Snapshots:
    def __init__(self, total: Any, negative: bool, context: Context) -> None:
        self._total = total
        self._first: Operation | None = None
        self._negative = negative
        self._context = context

    def read(self, op: Operation, balances: Balances) -> Anomaly | None:
        strange = next((account for account, balance in balances if not is_number(balance)), None)
        if strange is not None:
            return self._charge(Kind.PHANTOM_READ, op, say("judge.holds-no-sum", account=strange))
        below = next(((account, balance) for account, balance in balances if balance < 0), None)
        if below is not None and not self._negative:
            why = say("judge.holds-less", account=below[0], balance=below[1])
            return self._charge(Kind.OVERDRAFT, op, why, amount=-below[1])
        return self._sum(op, sum(balance for _, balance in balances))

    def _sum(self, op: Operation, total: Any) -> Anomaly | None:
        if self._total is None:
            self._total, self._first = total, op
        if total == self._total:
            return None
        kind = Kind.MONEY_MADE if total > self._total else Kind.MONEY_LOST
        if self._first:
            why = say("judge.total-changed", total=total, who=phrases.who(self._first), expected=self._total)
        else:
            why = say("judge.total-wrong", total=total, expected=self._total)
        return self._charge(kind, op, why, self._first, amount=abs(total - self._total))

    def _charge(self, kind: Kind, op: Operation, why: str, *proof: Operation | None, amount: Any = 0) -> Anomaly:
        said = say("judge.read-balances", who=phrases.who(op), when=phrases.from_node(op), why=why)
        return charge(kind, phrases.explained(said, op, self._context), op, *phrases.first(proof), amount=amount)


# ── What became of money at the end of a run: accounts that hold too much or too little, and accounts below zero.

KINDS = Kinds(
    credit_lost=Kind.MONEY_LOST,
    credit_twice=Kind.MONEY_MADE,
    debit_lost=Kind.MONEY_MADE,
    debit_twice=Kind.DOUBLE_CHARGE,
)


def finish(ending: Ending, opening: Any = 0) -> list[Anomaly]:
    """Accounts that hold too much or too little, accounts below zero, and replicas that disagree.

    What was charged as an overdraft in the run is not charged again.
    """
    updates = [op for op in ending.operations if op.f in UPDATES and not is_foreign(op)]
    paid = any(op.f != DEPOSIT and happened(op) for op in updates)  # else no account can have been overdrawn
    live = judge(BankReferee(opening), Recorded(updates), unlimited()).anomalies if paid else ()
    overdrafts = [anomaly for anomaly in live if anomaly.kind is Kind.OVERDRAFT]
    charged = {anomaly.operations[0] for anomaly in overdrafts}
    entries: dict[str, list[Posting]] = {}
    for op in updates:
        for key, amount in postings(op):
            entries.setdefault(key, []).append(Posting(op, amount))
    wrong = imbalance(entries, ending, opening, KINDS, charged)
    if not wrong:
        wrong = list(_torn(entries, ending, opening))
    return wrong + list(_below(entries, ending, opening, overdrafts, charged))


def _below(
    entries: Mapping[str, Sequence[Posting]],
    ending: Ending,
    opening: Any,
    overdrafts: Sequence[Anomaly],
    charged: set[int],
) -> Iterator[Anomaly]:
    """Accounts below zero at the end by more than was charged, and not because money was lost."""
    for key, shown in ending.finals.items():
        sums = [value for value in shown.values() if is_number(value)]
        booked = entries.get(key, ())
        if not sums or max(sums) >= 0:
            continue
        amount = -max(*sums, bounds(booked, opening)[0]) - sum(it.amount for it in overdrafts if it.key == key)
        debits = [op for op, posted in booked if posted < 0 and happened(op) and op.id not in charged]
        if amount > 0 and debits:
            last = max(debits, key=lambda op: op.returned or 0)
            charged.add(last.id)
            account = phrases.named(key, say("judge.the-account"))
            said = say("judge.below-zero", update=phrases.update(last), account=account, copies=phrases.shown(shown))
            told = phrases.explained(said, last, ending.context)
            yield charge(Kind.OVERDRAFT, told, last, at=ending.at, amount=amount)


def _torn(entries: Mapping[str, Sequence[Posting]], ending: Ending, opening: Any) -> Iterator[Anomaly]:
    """Transfers that nobody knows about and of which one side was booked: every account is right by itself, and the sum
    of all is not. Asked only where every account that was touched was read, and all replicas agree.
    """
    held = {key: next(iter(shown.values())) for key, shown in ending.finals.items() if shown}
    if not all(map(is_number, held.values())) or not entries.keys() <= held.keys():
        return
    outside = [Posting(it.op, it.amount) for booked in entries.values() for it in booked if it.op.f != TRANSFER]
    low, high = bounds(outside, opening * len(held))
    total = sum(held.values())
    gap = low - total if total < low else total - high
    if gap <= 0:
        return
    unknown = {it.op.id: it.op for booked in entries.values() for it in booked if it.op.f == TRANSFER}
    torn = [(op.value[1], op) for op in unknown.values() if not happened(op) and not refuted(op)]
    kind = Kind.MONEY_LOST if total < low else Kind.MONEY_MADE
    for op in exactly(torn, gap, gap + high - low) or at_least(torn, gap):
        said = say("judge.torn", update=phrases.update(op), total=total, expected=low if total < low else high)
        yield charge(kind, phrases.explained(said, op, ending.context), op, at=ending.at, amount=op.value[1])


# ── as `capgame check` offers it


def _is_balance(value: Any) -> bool:
    return is_number(value) or balances_of(value) is not None


def _is_transfer(value: Any) -> bool:
    """One of ours, (to, amount), or a map of Jepsen's."""
    return (is_pair(value) and is_number(value[1])) or (value != () and is_snapshot(value))


BALANCES = Takes(later("models.a-balance"), _is_balance, judged=True)
BANK = ObjectType(
    "bank",
    {
        "read": BALANCES,
        "balance": BALANCES,
        "deposit": NUMBER,
        "withdraw": NUMBER,
        "transfer": Takes(later("models.a-transfer"), _is_transfer),
    },
    {"opening": NUMBER, "total": NUMBER, "negative-balances": ANYTHING},
)
MODEL = Model(
    id="bank",
    title=later("models.bank"),
    definition=later("models.bank-definition"),
    paper="Kingsbury, Jepsen's bank test; O'Neil, The Escrow Transactional Method, ACM TODS 11(4), 1986",
    complexity="O(n), and O(operations open at once) for each update that fails",
    judge=in_decimals(check),
    things=(BANK,),
    telling=TELLS,
)
