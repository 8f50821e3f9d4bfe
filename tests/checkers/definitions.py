"""Brute-force definitions of counters, sets, banks, box offices and locks, for up to 8 operations.

Each follows the docstring of its checker literally, and shares no algorithm with it.
"""

from __future__ import annotations

from dataclasses import replace

from capgame.checkers.history.operation import Completion
from capgame.values.sequential import BALANCE, READ_OPERATIONS, Bank, Cart, SequentialSpec, StepResult, Tickets
from tests.checkers.brute import linearizable, optional, subsets

PLENTY = 1_000  # an effectively unlimited number of seats


def keys(operations):
    return {op.key for op in operations}


def of(operations, key):
    return [op for op in operations if op.key == key]


def answered(operations, f):
    return [op for op in operations if op.f == f and op.completion is Completion.OK and not op.no]


def happened(op):
    return op.completion is Completion.OK and not op.no


def updates(operations):
    return [op for op in operations if op.f not in READ_OPERATIONS and (happened(op) or optional(op))]


def sums(base, question, amounts):
    """Return the lowest and highest sum over all subsets of the updates that a read may include."""
    must = [amount for op, amount in amounts if happened(op) and op.returned < question.called]
    may = [amount for op, amount in amounts if op.called < question.returned and not _before(op, question)]
    totals = [base + sum(must) + sum(chosen) for chosen in subsets(may)]
    return min(totals), max(totals)


def _before(op, question):
    return happened(op) and op.returned < question.called


def counter(operations):
    for key in keys(operations):
        adds = [(op, op.value) for op in updates(of(operations, key))]
        for read in answered(of(operations, key), "read"):
            low, high = sums(0, read, adds)
            if not low <= read.value <= high:
                return False
    return True


def posted(operations, key):
    """Return (update, signed amount) for each update of one account."""
    postings = []
    for op in updates(operations):
        if op.f == "transfer":
            to, amount = op.value
            if op.key == to:
                continue
            postings += [(op, -amount)] if op.key == key else [(op, amount)] if to == key else []
        elif op.key == key:
            postings.append((op, op.value if op.f == "deposit" else -op.value))
    return postings


def bank(operations, opening):
    accounts = keys(operations) | {op.value[0] for op in operations if op.f == "transfer"}
    return all(_account(operations, key, opening) for key in accounts)


def _account(operations, key, opening):
    amounts = posted(operations, key)
    single = [replace(op, f="deposit" if n > 0 else "withdraw", key=key, value=abs(n)) for op, n in amounts]
    if not linearizable(Bank(opening), single):
        return False
    for op in of(operations, key):
        if op.f == BALANCE and happened(op):
            low, high = sums(opening, op, amounts)
            if type(op.value) is not int or not low <= op.value <= high:
                return False
        if op.no and sums(opening, op, amounts)[0] >= (op.value[1] if op.f == "transfer" else op.value):
            return False
    return True


def elements(operations):
    values = set()
    for op in operations:
        if op.f in READ_OPERATIONS:
            values |= set(op.value or ())
        else:
            values.add(op.value)
    return values


def alone(operations, element):
    """Return the history restricted to one element."""
    restricted = []
    for op in operations:
        if op.f in READ_OPERATIONS:
            shown = (element,) if element in (op.value or ()) else ()
            restricted.append(replace(op, value=shown if happened(op) else None))
        elif op.value == element:
            restricted.append(op)
    return restricted


def flags(spec, operations):
    return all(
        linearizable(spec, alone(of(operations, key), element))
        for key in keys(operations)
        for element in elements(of(operations, key))
    )


def cart(operations):
    return flags(Cart(), operations)


class Office(SequentialSpec):
    """A limited number of seats. Releasing a seat that is not held succeeds and changes nothing."""

    initial = ()

    def __init__(self, seats):
        self.seats = seats

    def step(self, f, argument, *states):
        (held,) = states
        if f in ("reserve", "acquire"):
            full = len(held) >= self.seats
            return ((held,), StepResult(None, "full")) if full else (((*held, argument),), StepResult(None))
        return (tuple(item for item in held if item != argument),), StepResult(None)


def tickets(operations, seats):
    if not flags(Tickets(PLENTY), [op for op in operations if op.no != "sold-out"]):
        return False
    return all(_event(of(operations, key), seats) for key in keys(operations))


def _event(operations, seats):
    changes = updates(operations)
    if not linearizable(Office(seats), changes):
        return False
    lists = [op for op in operations if op.f == "list" and happened(op)]
    if any(len(op.value) > seats for op in lists):
        return False
    noes = [op for op in operations if op.no == "sold-out"]
    return all(len(_perhaps(changes, op)) >= seats for op in noes)


def _perhaps(changes, no):
    """Return the tickets that may each have been reserved at some moment of the request."""
    values = set()
    for ticket in {op.value for op in changes}:
        probe = replace(no, f="list", value=(ticket,), completion=Completion.OK, no="", id=-1)
        if linearizable(Tickets(PLENTY), [*(op for op in changes if op.value == ticket), probe]):
            values.add(ticket)
    return values


# Locks: the value of an acquire and of its release identifies the holding.


def mutex(operations):
    return all(_mutex(of(operations, key)) for key in keys(operations))


def _mutex(operations):
    if not linearizable(Office(1), updates(operations)):
        return False
    held = [op for op in operations if op.no == "held"]
    return all(
        any(_may_hold(operations, item, op) for item in updates(operations) if item.f == "acquire") for op in held
    )


def _may_hold(operations, acquire, no):
    releases = [op for op in operations if op.f == "release" and op.value == acquire.value and happened(op)]
    return acquire.called < no.returned and not any(op.returned < no.called for op in releases)


def jobs(operations):
    """Return whether no job was sent after a newer holder's job had completed."""
    return not any(_overtaken(operations, job) for job in answered(operations, "job"))


def _overtaken(operations, job):
    grant_held = _grant(operations, job)
    earlier = [_grant(operations, op) for op in answered(of(operations, job.key), "job") if op.returned < job.called]
    return grant_held is not None and any(grant is not None and grant_held.returned < grant.called for grant in earlier)


def _grant(operations, job):
    grants = answered(of(operations, job.key), "acquire")
    grant_held = [op for op in grants if op.process == job.process and op.returned < job.called]
    return max(grant_held, key=lambda op: op.called, default=None)
