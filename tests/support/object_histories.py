"""Random operations on counters, sets and banks, and random histories of a lock."""

from __future__ import annotations

import random

from capgame.checkers.history.events import History
from capgame.checkers.history.operation import Completion, Operation

HOLDERS_DO = ("job", "job", "job", "release")


def counter_question(rng, number):
    key = rng.choice("xxy")
    return rng.choice([("read", key, None), ("add", key, rng.choice([1, 1, 2, 3, -1, -2]))])


def member_question(add, remove, view, share):
    """Return a generator of views, adds of unique members, and removes of members that may exist."""

    def question(rng, number):
        key = rng.choice("xxxy")
        f = rng.choices([add, remove, view], share)[0]
        if f == view:
            return f, key, None
        return f, key, number + 1 if f == add else rng.randint(1, max(1, number))

    return question


def bank_question(rng, number):
    key = rng.choice("xxy")
    f = rng.choice(["deposit", "withdraw", "withdraw", "transfer", "balance"])
    amount = rng.randint(1, 4)
    return f, key, {"balance": None, "transfer": ("y" if key == "x" else "x", amount)}.get(f, amount)


def lock_run(seed, referee=None, with_jobs=False):
    """Return the history of a lock service that sometimes answers wrongly."""
    rng = random.Random(f"lock {seed}")
    history, open_ops, holding, held = History(), {}, {}, set()
    processes = list(range(rng.choice([2, 2, 3, 4])))
    faults = rng.choice([0, 0, 0.2, 0.5])
    length = rng.randint(6, 16) if with_jobs else rng.randint(3, 8)
    while len(history.operations) < length or open_ops:
        place = rng.randrange(len(processes))
        process = processes[place]
        if place not in open_ops:
            number = len(history.operations)
            if number >= length:
                continue
            f = "acquire" if process not in holding else rng.choice(HOLDERS_DO) if with_jobs else "release"
            value = number if f == "acquire" else holding[process]
            op = Operation(number, process, "", f, "k", value, at=number, called=-1)
            history.invoke(op)
            if referee is not None:
                referee.invoke(op)
            open_ops[place] = op
            continue
        op = open_ops.pop(place)
        _finish_lock(rng, history, op, holding, held, faults, with_jobs)
        if op.completion is Completion.INFO:
            processes[place] = max(processes) + 1
            holding.pop(process, None)
        if referee is not None:
            referee.complete(op)
    return history.operations


def _finish_lock(rng, history, op, holding, held, faults, with_jobs):
    wrong = rng.random() < faults
    completion, no = Completion.OK, ""
    if rng.random() < 0.1:
        completion = Completion.INFO
    elif rng.random() < 0.1:
        completion = Completion.FAIL
    elif op.f == "acquire" and bool(held) != wrong:
        completion, no = rng.choice([Completion.OK, Completion.FAIL]), "held"
    if completion is Completion.OK and not no and op.f == "acquire":
        holding[op.process] = op.value
        held.add(op.value)
    if op.f == "release" and completion is not Completion.FAIL:
        holding.pop(op.process, None)
        held.discard(op.value)
    if with_jobs and rng.random() < 0.3:
        held.clear()  # a lease ran out
    history.complete(op, completion, op.at, None, "n1", no=no)
