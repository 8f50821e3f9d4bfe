"""Random histories of compare-and-set registers with random faults, checked as they are generated."""

from __future__ import annotations

import random

from capgame.checkers.history.events import History
from capgame.checkers.history.operation import Completion, Operation


class CasStore:
    """A register service with occasional stale reads, lost updates, false refusals and crashes."""

    def __init__(self, seed, length=(3, 12), values=4):
        self.rng = random.Random(seed)
        self.faults = self.rng.choice([0, 0, 0.05, 0.2, 0.6])
        self.unique = self.rng.random() < 0.5
        self.values = values
        self.length = self.rng.randint(*length)
        self.processes = self.rng.randint(1, 5)
        self.crashes = self.rng.choice([0, 0.1, 0.3])
        self.cas = self.rng.choice([0.2, 0.4, 0.8])
        self.history = History()
        self.past = [0]
        self.open = {}  # process: [operation, None or (answer, no)]
        self.charged = []

    def run(self, referee):
        while len(self.history.operations) < self.length or self.open:
            process = self.rng.randrange(self.processes)
            if process not in self.open:
                if len(self.history.operations) < self.length:
                    self._invoke(process, referee)
            elif self.rng.random() < 0.5:
                self._take_effect(process)
            else:
                self._complete(process, referee)
        return self

    def _invoke(self, process, referee):
        number = len(self.history.operations)
        f = self.rng.choices(["read", "write", "cas"], [0.5, 0.25, self.cas])[0]
        new = number + 1 if self.unique else self.rng.randint(1, self.values)
        value = {"read": None, "write": new, "cas": (self.rng.choice(self.past[-2:]), new)}[f]
        op = Operation(id=number, process=process, group="us", f=f, key="k0", value=value, at=number, called=-1)
        self.history.invoke(op)
        referee.invoke(op)
        self.open[process] = [op, None]

    def _take_effect(self, process):
        op, answer = self.open[process]
        if answer is not None:
            return
        state = self.past[-1] if not self._errs() else self.rng.choice(self.past)
        no = ""
        if op.f == "cas" and state != op.value[0]:
            no = "differs"
        elif op.f != "read" and not self._errs():
            self.past.append(op.value if op.f == "write" else op.value[1])
        self.open[process][1] = (state, no)

    def _complete(self, process, referee):
        if self.open[process][1] is None and self.rng.random() < 0.8:
            self._take_effect(process)
        op, answer = self.open.pop(process)
        value, no = None, ""
        if self.rng.random() < self.crashes:
            completion = Completion.INFO
        elif answer is None or (self._errs() and self._errs()):
            completion = Completion.FAIL
        else:
            completion, (value, no) = Completion.OK, answer
        if no and self.rng.random() < 0.5:
            completion = Completion.FAIL  # as etcd's logs have it
        self.history.complete(op, completion, op.at, value if op.f == "read" else None, "n1", no=no)
        anomaly = referee.complete(op)
        if anomaly:
            self.charged.append(anomaly)

    def _errs(self):
        return self.rng.random() < self.faults


def run(seed, referee, **shape):
    return CasStore(seed, **shape).run(referee)
