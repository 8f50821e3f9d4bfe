"""Durability and convergence of a history that is over, by its final reads.

Final reads are those that were invoked after the last update of the whole history had completed; of each reader (the
node that answered, else the session) the last one of a key counts, as what that replica has.

Durability: what was acknowledged is still there, for each kind of object by the rule of its own file: a register's
writes (`durability.py`), a counter's adds, a set's elements, the money of accounts, reserved tickets.
Convergence: all final reads of a key are equal. An update that is open or `info` may come between two of them, so that
they differ by right: then the key is undecided.

What was never read at the end is undecided, and with it the history, unless something else is wrong. Complexity: that
of the object's `finish`, at most O(updates + final reads) where nothing is missing.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from typing import Any

from capgame.checkers import bank_referee, counter_referee, durability, tickets_referee
from capgame.checkers import sentence as phrases
from capgame.checkers import set as sets
from capgame.checkers.durability import Ending, Finals
from capgame.checkers.model import (
    CAS_REGISTER,
    Model,
    Telling,
    telling,
)
from capgame.checkers.sums import in_decimals
from capgame.checkers.verdict import Anomaly, Budget, Kind, Result, Spent, Verdict, happened, refuted
from capgame.errors import Undecided
from capgame.history.operation import Operation, Recorded
from capgame.history.values import is_pair
from capgame.values.sequential import READS
from capgame.words import later, listed, say

Judge = Callable[[Recorded, Ending], list[Anomaly]]

SHOWN_MAX = 5  # keys that a reason names


def tells_of_durability(recorded: Recorded) -> Telling:
    """A register can only lose what was acknowledged; other objects may also show what had been refused."""
    if any(op.f in durability.UPDATES for op in recorded.operations):
        return Telling("update", lambda op: op.f not in READS)
    return Telling("read", lambda op: op.f in READS)


def check_durability(recorded: Recorded, budget: Budget) -> Result:
    """What was acknowledged and is gone."""
    return _within(budget, recorded, _durability)


def check_convergence(recorded: Recorded, budget: Budget) -> Result:
    """Keys whose final reads differ."""
    return _within(budget, recorded, _convergence)


def _within(budget: Budget, recorded: Recorded, ask: Callable[[Recorded], Result]) -> Result:
    try:
        budget.step(len(recorded.operations))
        return ask(recorded)
    except Spent:
        return Result(Verdict.UNKNOWN, why=say("checkers.steps-spent"))
    except Undecided as undecided:
        return Result(Verdict.UNKNOWN, why=str(undecided))


def _durability(recorded: Recorded) -> Result:
    finals, at = final_reads(recorded.operations)
    judge, ending = _judge(recorded.operations, finals), Ending(recorded.operations, finals, at=at)
    wrong = [it for it in judge(recorded, ending) if it.kind is not Kind.DIVERGED_WRITE]
    promised = dict.fromkeys(key for op in _updates(recorded.operations) if happened(op) for key in _touched(op))
    return _result(wrong, finals, promised, unread="checkers.unread")


def _convergence(recorded: Recorded) -> Result:
    finals, at = final_reads(recorded.operations)
    updates = list(_updates(recorded.operations))
    unsure = {key for op in updates if not happened(op) and not refuted(op) for key in _touched(op)}
    settled = {key: shown for key, shown in finals.items() if key not in unsure or len(set(shown.values())) == 1}
    wrong = list(_apart(updates, settled, at))
    touched = dict.fromkeys(key for op in updates for key in _touched(op))
    return _result(wrong, settled, touched, unread="checkers.no-finals")


def final_reads(operations: Sequence[Operation]) -> tuple[dict[str, dict[str, Any]], int]:
    """What each reader of each key found last, once no update was to complete any more; and when the last did."""
    last = max((op.returned for op in _updates(operations) if op.returned is not None), default=-1)
    finals: dict[str, dict[str, Any]] = {}
    at = 0
    for op in operations:
        if op.f in READS and op.called > last and happened(op) and op.value is not None:
            finals.setdefault(op.key, {})[op.node or phrases.who(op)] = op.value
            at = max(at, op.ended or 0)
    return finals, at


def _updates(operations: Sequence[Operation]) -> Iterator[Operation]:
    return (op for op in operations if op.f not in READS)


def _touched(op: Operation) -> tuple[str, ...]:
    other = op.value[0] if op.f == "transfer" and is_pair(op.value) else op.key
    return (op.key, other) if isinstance(other, str) and other != op.key else (op.key,)


def _result(wrong: list[Anomaly], finals: Finals, asked: dict[str, None], unread: str) -> Result:
    undecided = tuple(key for key in asked if key not in finals)
    decided = tuple(key for key in asked if key in finals)
    if wrong:
        return Result(Verdict.INVALID, tuple(wrong), "", decided, undecided)
    if undecided:
        names = [key or say("judge.the-object") for key in undecided]
        named = (
            listed(names[:SHOWN_MAX])
            if len(names) <= SHOWN_MAX
            else say("checkers.and-others", names=names[0], count=len(names) - 1)
        )
        return Result(Verdict.UNKNOWN, (), say(unread, keys=named), decided, undecided)
    return Result(Verdict.VALID, (), "", decided)


def _apart(updates: Sequence[Operation], finals: Finals, at: int) -> Iterator[Anomaly]:
    for key, shown in finals.items():
        values = list(shown.values())
        if any(value != values[0] for value in values):
            last = [op for op in updates if key in _touched(op) and happened(op)][-1:]
            said = phrases.replicas_disagree(key, shown)
            yield Anomaly(Kind.DIVERGED_WRITE, at, key, tuple(op.id for op in last), tuple(shown), said)


# ── which object it is


def _judge(operations: Sequence[Operation], finals: Finals) -> Judge:
    """The rule by which something can be lost. The history is one of those objects (`model.py`)."""
    names = {op.f for op in _updates(operations)}
    if names and names <= {"add", "remove"}:
        values = [value for shown in finals.values() for value in shown.values()]
        return _sets if "remove" in names or any(isinstance(value, tuple) for value in values) else _counters
    return next(judge for judge, known in KNOWN if names <= known)


def _registers(_: Recorded, ending: Ending) -> list[Anomaly]:
    return durability.losses(ending)


def _counters(recorded: Recorded, ending: Ending) -> list[Anomaly]:
    return counter_referee.finish(ending, recorded.initial)


def _sets(_: Recorded, ending: Ending) -> list[Anomaly]:
    return sets.finish(_tuples(ending))


def _banks(recorded: Recorded, ending: Ending) -> list[Anomaly]:
    return bank_referee.finish(ending, bank_referee.opening_of(recorded))


def _tickets(recorded: Recorded, ending: Ending) -> list[Anomaly]:
    return tickets_referee.finish(_tuples(ending), tickets_referee.seats_of(recorded))


def _tuples(ending: Ending) -> Ending:
    """Without the final reads that found something else than elements."""
    finals = ending.finals.items()
    return ending._replace(
        finals={key: {name: it for name, it in shown.items() if isinstance(it, tuple)} for key, shown in finals}
    )


KNOWN: tuple[tuple[Judge, frozenset[str]], ...] = (
    (_registers, frozenset({"write", "cas"})),
    (_banks, frozenset({"deposit", "withdraw", "transfer"})),
    (_tickets, frozenset({"reserve", "cancel"})),
)


# ── as `capgame check` offers them

DURABLE = (CAS_REGISTER, sets.SET, counter_referee.COUNTER, bank_referee.BANK, tickets_referee.TICKETS)
DURABILITY = Model(
    id="durability",
    title=later("models.durable"),
    definition=later("models.durable-definition"),
    paper="Kingsbury, Jepsen's set checker",
    complexity="O(n); subset sum where money or counts are missing",
    judge=in_decimals(check_durability),
    things=DURABLE,
    telling=tells_of_durability,
)
CONVERGENCE = Model(
    id="convergence",
    title=later("models.convergent"),
    definition=later("models.convergent-definition"),
    paper="Shapiro et al., Conflict-free Replicated Data Types, SSS 2011",
    complexity="O(n)",
    judge=check_convergence,
    telling=telling("read", lambda op: op.f in READS),
)
