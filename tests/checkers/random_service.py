"""Random histories of any sequential object, from replicas that lag and sometimes lie.

Each process asks one replica, and updates reach the others later, each in its own order. An acknowledged update may not
have happened, a refused one may have, and a read may return a result from another time.
"""

from __future__ import annotations

import random

from capgame.checkers.history.events import History
from capgame.checkers.history.operation import Completion, Operation
from capgame.values.sequential import READ_OPERATIONS, SequentialSpec, StepResult, apply_operation


class Service:
    """Generates one history. `question(rng, number)` returns the next request as (f, key, argument)."""

    def __init__(self, seed, spec, question, longest=8):
        self.rng = rng = random.Random(seed)
        self.thing = spec
        self.question = question
        self.faults = rng.choice([0, 0, 0.2, 0.5, 0.9])
        self.losses = rng.choice([0, 0.1, 0.25])
        self.copies = [{} for _ in range(rng.choice([1, 2, 3, 3]))]
        self.late = [[] for _ in self.copies]
        self.fifo = rng.random() < 0.6
        self.loyal = rng.random() < 0.8
        self.length = longest - min(rng.choice([0, 0, 0, 1, 2, 4]), longest - 2)
        self.processes = list(range(rng.choice([1, 2, 2, 3, 3, 4])))
        self.history = History()
        self.open = {}  # process index -> [operation, its result once it has taken effect]
        self.answers = {}  # (f, key) -> all results computed so far

    def run(self, referee=None):
        while len(self.history.operations) < self.length or self.open:
            index = self.rng.randrange(len(self.processes))
            self._replicate()
            if index not in self.open:
                self._invoke(index, referee)
            elif self.rng.random() < 0.5:
                self._take_effect(index)
            else:
                self._complete(index, referee)
        return self.history.operations

    def _invoke(self, index, referee):
        number = len(self.history.operations)
        if number >= self.length:
            return
        f, key, argument = self.question(self.rng, number)
        op = Operation(number, self.processes[index], "us", f, key, argument, at=number, called=-1)
        self.history.invoke(op)
        if referee is not None:
            referee.invoke(op)
        self.open[index] = [op, None]

    def _take_effect(self, index):
        op, answer = self.open[index]
        if answer is not None:
            return
        asked = index % len(self.copies) if self.loyal else self.rng.randrange(len(self.copies))
        argument = None if op.f in READ_OPERATIONS else op.value
        self.open[index][1] = answer = apply_operation(self.thing, self.copies[asked], op.f, op.key, argument)
        self.answers.setdefault((op.f, op.key), []).append(answer)
        if op.f not in READ_OPERATIONS:
            for copy, late in enumerate(self.late):
                if copy != asked:
                    late.append(op)

    def _replicate(self):
        for copy, late in zip(self.copies, self.late, strict=True):
            if late and self.rng.random() < 0.3:
                op = late.pop(0 if self.fifo else self.rng.randrange(len(late)))
                apply_operation(self.thing, copy, op.f, op.key, op.value)

    def _complete(self, index, referee):
        if self.open[index][0].f in READ_OPERATIONS or self.rng.random() < 0.7:
            self._take_effect(index)
        op, answer = self.open.pop(index)
        completion, answer = self._respond(op, answer)
        value = answer.value if op.f in READ_OPERATIONS and completion is Completion.OK else None
        self.history.complete(op, completion, op.at, value, "n1", no=answer.no)
        if completion is Completion.INFO and self.rng.random() < 0.8:
            self.processes[index] = max(self.processes) + 1
        if referee is not None:
            referee.complete(op)

    def _respond(self, op, answer):
        """Return the completion and result that the client receives, which are usually the true ones."""
        if self.rng.random() < self.losses:
            return Completion.INFO, StepResult(None)
        if answer is None:  # a lost update, or an honest refusal
            return (Completion.OK if self._errs() else Completion.FAIL), StepResult(None)
        if op.f in READ_OPERATIONS:
            return Completion.OK, self._wrong_result(op) if self._errs() else answer
        if answer.no:
            return self.rng.choice([Completion.OK, Completion.FAIL]), answer
        if self._errs() and self._errs():  # a false refusal
            return Completion.FAIL, StepResult(None)
        return Completion.OK, answer

    def _wrong_result(self, op):
        pool = [*self.answers[op.f, op.key]]
        written = [
            StepResult(item.value)
            for item in self.history.operations
            if item.f not in READ_OPERATIONS and item.key == op.key
        ]
        fresh = apply_operation(self.thing, {}, op.f, op.key, None)
        return self.rng.choice([*pool, fresh, *written] if type(fresh.value) is int else [*pool, fresh])

    def _errs(self):
        return self.rng.random() < self.faults


def register_question(keys=("x", "y"), reads=0.55):
    """Return a generator of reads, and of writes with unique values."""

    def question(rng, number):
        key = rng.choice(keys)
        return ("read", key, None) if rng.random() < reads else ("write", key, number + 1)

    return question


def cas_question(keys=("x",), values=3):
    """Return a generator of reads, writes and cas operations over a few values."""

    def question(rng, number):
        f = rng.choice(["read", "write", "cas", "cas"])
        drawn = rng.randint(1, values), rng.randint(1, values)
        return f, rng.choice(keys), {"read": None, "write": drawn[0], "cas": drawn}[f]

    return question


def scrambled(seed, longest=6, roles=None):
    """Return a register history in which a read may return any value of its key: earlier, later or initial.

    With `roles`, sessions mostly either write or read, and results are the newest or the oldest. That produces causal
    violations.
    """
    rng = random.Random(f"scrambled {seed}")
    history, open_ops = History(), {}
    roles = rng.random() < 0.5 if roles is None else roles
    keys = "xy" if roles else rng.choice(["x", "xy"])
    processes = list(range(rng.choice([2, 2, 3] if roles else [2, 3, 3, 4])))
    length = longest - rng.choice([0, 0, 0, 1])
    plan = [("read" if rng.random() < 0.55 else "write", rng.choice(keys)) for _ in range(length)]
    values = {key: [0, *(n + 1 for n, step in enumerate(plan) if step == ("write", key))] for key in keys}
    future = not roles and rng.random() < 0.4
    while len(history.operations) < length or open_ops:
        index = rng.randrange(len(processes))
        number = len(history.operations)
        if index in open_ops:
            op = open_ops.pop(index)
            completion = rng.choices(list(Completion), [94, 2, 4] if roles else [90, 3, 7])[0]
            known = [value for value in values[op.key] if future or value <= number]
            known = [known[0], known[-1]] if roles else known
            value = rng.choice(known) if op.f in READ_OPERATIONS and completion is Completion.OK else None
            history.complete(op, completion, op.at, value, "n1")
            if completion is Completion.INFO and rng.random() < 0.8:
                processes[index] = max(processes) + 1
        elif number < length:
            f, key = plan[number]
            if roles and rng.random() < 0.8:
                index = rng.choice([item for item in range(len(processes)) if item % 2 == (f == "read")])
                if index in open_ops:
                    continue
            op = Operation(number, processes[index], "us", f, key, None, at=number, called=-1)
            op.value = number + 1 if f == "write" else None
            history.invoke(op)
            open_ops[index] = op
    return history.operations


class Text(SequentialSpec):
    """One string per key: `append` extends it, `put` replaces it, and `get` returns it."""

    initial = ""

    def step(self, f, argument, *states):
        (state,) = states
        after = {"get": lambda: state, "append": lambda: state + argument, "put": lambda: argument}[f]()
        return (after,), StepResult(after if f == "get" else argument)


def text_question(pieces=("a", "b", "ab"), puts=0.0):
    """Return a generator of gets, puts, and appends of a few pieces, so that a string can be split in several ways."""

    def question(rng, number):
        f = "get" if rng.random() < 0.5 else "put" if rng.random() < puts else "append"
        return f, rng.choice("xxy"), None if f == "get" else rng.choice([*pieces, f"{number}"])

    return question
