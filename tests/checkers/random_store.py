"""Random register histories with random faults, checked as they are generated."""

from __future__ import annotations

import random

from capgame.checkers.history.events import History
from capgame.checkers.history.operation import Completion, Operation
from capgame.checkers.registers.linearizable import RegisterChecker


class Store:
    """A register service with occasional stale reads, lost writes, false refusals and crashes."""

    def __init__(self, seed):
        self.rng = random.Random(seed)
        self.faults = self.rng.choice([0, 0, 0.1, 0.3, 0.8])
        self.keys = self.rng.choice([["k0"], ["k0"], ["k0", "k1"]])
        self.length = self.rng.randint(3, 18)
        self.processes = self.rng.randint(1, 5)
        self.history = History()
        self.past = {key: [0] for key in self.keys}  # values that took effect, oldest first
        self.open = {}  # process: operation and whether it has taken effect
        self.charged = []

    def run(self, referee):
        while len(self.history.operations) < self.length or self.open:
            process = self.rng.randrange(self.processes)
            if process not in self.open:
                self._invoke(process, referee)
            elif self.rng.random() < 0.5:
                self._take_effect(process)
            else:
                self._complete(process, referee)
        return self.history

    def _invoke(self, process, referee):
        number = len(self.history.operations)
        if number >= self.length:
            return
        writes = self.rng.random() < 0.45
        op = Operation(
            id=number,
            process=process,
            group="us",
            f="write" if writes else "read",
            key=self.rng.choice(self.keys),
            value=number + 1 if writes else None,
            at=number,
            called=-1,
        )
        self.history.invoke(op)
        referee.invoke(op)
        self.open[process] = [op, None]

    def _take_effect(self, process):
        op, answer = self.open[process]
        if answer is None:
            if op.f == "write":
                self.past[op.key].append(op.value)
            self.open[process][1] = self.past[op.key][-1]

    def _complete(self, process, referee):
        op, answer = self.open.pop(process)
        if self.rng.random() < 0.1:
            completion = Completion.INFO
        elif op.f == "write" and answer is None:
            completion = Completion.OK if self._errs() else Completion.FAIL  # a lost write, or an honest refusal
        elif op.f == "write":
            # FAIL here is a false refusal
            completion = Completion.FAIL if self._errs() and self._errs() else Completion.OK
        else:
            completion = Completion.OK
        value = self._answer(op, answer) if op.f == "read" else None
        self.history.complete(op, completion, op.at, value, "n1")
        anomaly = referee.complete(op)
        if anomaly:
            self.charged.append(anomaly)

    def _errs(self):
        return self.rng.random() < self.faults

    def _answer(self, op, answer):
        written = [other.value for other in self.history.operations if other.f == "write"]
        if self._errs():
            return self.rng.choice([*self.past[op.key], *self.past[op.key], *written, 99])
        return self.past[op.key][-1] if answer is None else answer


def run(seed, referee=RegisterChecker):
    store = Store(seed)
    store.run(referee())
    return store
