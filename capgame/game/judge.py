"""The judge of a run: keeps the history, hears the referee, and lets each verdict cost what the level says.

Rules:
1. The history first, then whoever reads it: an invocation is recorded before anything can come of it.
2. An answer is charged at most once, at its kind's price (1 where the level lists none).
3. The verdict comes from the history alone. What the nemesis and the nodes know only names it and explains it.
"""

from __future__ import annotations

from bisect import insort
from collections.abc import Callable, Container, Mapping
from dataclasses import dataclass, field
from decimal import Decimal
from typing import NamedTuple

from capgame.checkers.durability import Ending, Finals, Promotions
from capgame.checkers.referee import Referee
from capgame.checkers.verdict import Anomaly, Kind
from capgame.game.meters import Meters
from capgame.game.score import amount, lost_write_price
from capgame.history.operation import OK, Completion, Operation
from capgame.history.record import History
from capgame.sim.requests import Ok
from capgame.sim.timeline import Timeline
from capgame.words import phrase, reason
from capgame.workloads.workload import Workload

# ── The pager's log: one plain sentence a line, as things happen.

MOST = 200


class LogLine(NamedTuple):
    """One line of the pager."""

    at: int
    kind: str  # "fault", "late", "wrong", "you", "info"
    text: str
    anomaly: Anomaly | None = None  # of a wrong answer
    product: str = ""  # whose it is, of several


class Log:
    """Lines in the order of their instants."""

    def __init__(self) -> None:
        self.lines: list[LogLine] = []
        self._said: set[str] = set()  # only asked for membership

    def say(self, at: int, kind: str, text: str) -> None:
        self.add(LogLine(at, kind, text))

    def add(self, line: LogLine) -> None:
        insort(self.lines, line, key=lambda line: line.at)
        del self.lines[:-MOST]

    def say_once(self, key: str, at: int, kind: str, text: str, anomaly: Anomaly | None = None) -> None:
        """Add a line, unless the same key was said before: the first of its kind is news, the hundredth is a number."""
        if key not in self._said:
            self._said.add(key)
            self.add(LogLine(at, kind, text, anomaly))

    def of(self, product: str) -> Log:
        """The same log as one of several products writes it: each of its lines says whose it is."""
        return _Column(self, product)


class _Column(Log):
    """What a product adds to a log that it shares."""

    def __init__(self, whole: Log, product: str) -> None:
        super().__init__()
        self._whole, self._product = whole, product

    def add(self, line: LogLine) -> None:
        self._whole.add(line._replace(text=f"{self._product}: {line.text}", product=self._product))


# ── judge

LOSSES = (Kind.LOST_WRITE, Kind.DIVERGED_WRITE, Kind.LOST_ADD, Kind.LOST_SEAT)
GONE = (Kind.LOST_WRITE, Kind.LOST_ADD, Kind.LOST_SEAT, Kind.MONEY_LOST)

# The promises that no score buys back, and what breaks each.
CONTRACTS: dict[str, tuple[Kind, ...]] = {
    "no-lost-writes": (*LOSSES,),
    "no-split-brain": (Kind.DIVERGED_WRITE,),
    "no-oversell": (Kind.OVERSOLD,),
    "money-conserved": (Kind.MONEY_MADE, Kind.MONEY_LOST, Kind.DOUBLE_CHARGE),
    "no-leaks": (Kind.LEAK,),
}


OVERDRAFT_UNIT = 100  # an overdraft is priced by each of these that it has begun


@dataclass(frozen=True, slots=True)
class Charge:
    """A wrong answer and what it cost."""

    anomaly: Anomaly
    price: Decimal


@dataclass(slots=True)
class Judge:
    """Records and judges one run's operations."""

    timeline: Timeline
    workload: Workload
    model: str
    meters: Meters
    prices: Mapping[str, Decimal]
    explain: Callable[[str, int], str]  # why a node may have answered wrongly at an instant, or ""
    log: Log
    history: History = field(default_factory=History)
    charges: list[Charge] = field(default_factory=list)
    answered: int = 0
    served_by: dict[tuple[str, int], int] = field(default_factory=dict)  # (node, second): answers it gave
    _referee: Referee = field(init=False)
    _paid: dict[int, Decimal] = field(default_factory=dict)  # by write: what the wrong answers cost that it has caused

    def __post_init__(self) -> None:
        self._referee = self.workload.referee(self.model, self.explain)

    # ── live

    def invoke(self, op: Operation) -> None:
        """An operation is about to be sent."""
        self.history.invoke(op)
        self._referee.invoke(op)
        if not op.part_of:
            self.meters.invoked(op)

    def complete(self, op: Operation, completion: Completion, answer: Ok, why: str) -> None:
        """Its client has learned what it will ever learn."""
        now = self.timeline.now
        self.history.complete(op, completion, now, answer.value, answer.node or None, why, answer.no)
        if not op.part_of:
            self._count(op, why, now)
        anomaly = self._referee.complete(op)
        if anomaly is not None:
            self._charge(anomaly, self._price(anomaly))

    def _count(self, op: Operation, why: str, now: int) -> None:
        if op.completion is OK:
            self._count_answer(op, now)
        if why:
            self.log.say_once(f"{op.group}: {why}", now, "late", phrase("{}: {}.", op.group, reason(why)))
        self.workload.completed(op)
        self.meters.completed(op)

    def _count_answer(self, op: Operation, now: int) -> None:
        self.answered += 1
        if op.node is not None:
            place = (op.node, now // 1_000_000)
            self.served_by[place] = self.served_by.get(place, 0) + 1

    def _charge(self, anomaly: Anomaly, price: Decimal) -> None:
        op = self._offered(anomaly.operations[0])
        if self.meters.is_charged(op):
            return  # an operation of several steps pays once
        self.charges.append(Charge(anomaly, price))
        for cause in dict.fromkeys(anomaly.operations[1:]):
            self._paid[cause] = self._paid.get(cause, Decimal(0)) + price
        for contract, kinds in CONTRACTS.items():
            if anomaly.kind in kinds:
                self.meters.tally.break_contract(contract)
        self.meters.charged(op, price)
        self.log.say_once(
            f"{op.group} {anomaly.kind}", self.timeline.now, "wrong", phrase("{}.", anomaly.sentence), anomaly
        )

    def _offered(self, number: int) -> Operation:
        """The operation of that number, or the one that it is a step of."""
        op = self.history.operations[number - 1]
        return self.history.operations[op.part_of - 1] if op.part_of else op

    @property
    def offered(self) -> list[Operation]:
        """The operations that somebody offered, without their steps."""
        return [op for op in self.history.operations if not op.part_of]

    def audit(self, finals: Finals, promotions: Promotions) -> None:
        """In a run that goes on: charge what was promised and is gone, by what the copies in `finals` hold now."""
        ending = Ending(self.history.operations, finals, promotions, self.timeline.now, self.explain)
        for wrong in self.workload.finish(ending):
            if wrong.kind in LOSSES:
                self._charge(wrong, self._price(wrong))

    # ── at the end

    def settle(self, finals: Finals, promotions: Promotions, silent: Container[str] = ()) -> None:
        """Nothing is under way any more: charge what was promised and is gone, and where replicas disagree.

        Of `silent` keys no replica has answered, and `finals` is what their disks hold. What none of them holds nobody
        can ever show again, so it is lost; that they differ is nobody's answer.
        """
        self.meters.close()
        ending = Ending(self.history.operations, finals, promotions, self.timeline.now, self.explain)
        for wrong in self.workload.finish(ending):
            if wrong.key not in silent or wrong.kind in GONE:
                self._charge(wrong, self._price(wrong))

    def _price(self, wrong: Anomaly) -> Decimal:
        """What it costs; a loss what its price leaves over after the wrong answers that it has caused already."""
        price = amount(self.prices, wrong.kind)
        if wrong.kind is Kind.OVERDRAFT:
            price *= -(-wrong.amount // OVERDRAFT_UNIT)
        return lost_write_price(price, self._already_paid(wrong)) if wrong.kind in LOSSES else price

    def _already_paid(self, loss: Anomaly) -> Decimal:
        """What the stale reads cost that this loss has already caused."""
        return self._paid.get(loss.operations[0], Decimal(0))
