"""Random histories of Jepsen's workloads, from a server that sometimes answers wrongly."""

from __future__ import annotations

import random

from capgame.checkers.history.operation import Completion, Operation

KEYS = (1, 2, 3)
NOBODYS = 99  # an element that nobody adds


class FaultyServer:
    """A sequential server that sometimes loses, repeats or invents values."""

    def __init__(self, model, rng):
        self.model, self.rng = model, rng
        self.faults = rng.choice([0, 0, 0.1, 0.3])
        self.there, self.number, self.values, self.owner, self.count = [], 0, {}, None, 0

    def question(self):
        """Return a random (f, value)."""
        rng, model = self.rng, self.model
        self.number += 1
        if model == "unique-ids":
            return "generate", None
        if "mutex" in model:
            return rng.choice(["acquire", "acquire", "release"]), None
        if "queue" in model:
            return rng.choices([("enqueue", rng.randint(1, 9)), ("dequeue", None), ("drain", None)], [4, 3, 1])[0]
        if model == "long-fork":
            reads = [("r", key, None) for key in KEYS]
            return "txn", (("w", 10 + self.number, 1),) if rng.random() < 0.2 else tuple(reads)
        if model == "multi-register":
            steps = [("w", key, self.number) if rng.random() < 0.5 else ("r", key, None) for key in KEYS]
            return "txn", tuple(rng.sample(steps, 2))
        return ("add", self.number) if rng.random() < 0.5 else ("read", None)

    def answer(self, op):
        wrong = self.rng.random() < self.faults
        if op.f in ("read", "drain"):
            shown = [it for it in self.there if not (wrong and self.rng.random() < 0.5)]
            self.there = [] if op.f == "drain" else self.there
            if self.model == "set-full" and wrong and self.rng.random() < 0.3:
                shown.append(self.rng.choice([NOBODYS, *shown]))  # a stranger, or an element twice
            return sum(shown) if self.model == "pn-counter" else tuple(shown)
        if op.f in ("add", "enqueue"):
            self.there += [] if wrong else [op.value]
        if op.f == "dequeue":
            return self.there.pop(0) if self.there and not wrong else self.rng.randint(1, 9)
        if op.f == "generate":
            return self.rng.randint(1, 5) if wrong else 10 + self.number
        if op.f == "txn":
            return self.transaction(op.value, wrong)
        return self.lock(op, wrong) if op.f in ("acquire", "release") else op.value

    def transaction(self, steps, wrong):
        if self.model == "long-fork":
            seen = set(self.rng.sample(KEYS, self.rng.randint(0, 3))) if wrong else set(KEYS[: self.number // 3])
            return tuple((f, key, 1 if f == "w" or key in seen else None) for f, key, _ in steps)
        lines = []
        for f, key, value in steps:
            if f == "w" and not wrong:
                self.values[key] = value
            found = self.rng.randint(1, self.number) if wrong else self.values.get(key)
            lines.append((f, key, value if f == "w" else found))
        return tuple(lines)

    def lock(self, op, wrong):
        """Return a fencing token, or None for a refusal."""
        free = self.owner is None or (self.owner == op.process and "reentrant" in self.model)
        if wrong or (free if op.f == "acquire" else self.owner == op.process):
            self.count += 1 if op.f == "acquire" else -1
            self.owner = op.process if self.count > 0 else None
            return 10 if wrong else 10 + self.number * (self.count == 1)
        return None


def history(model, seed, length=7):
    rng = random.Random(f"{model} {seed}")
    servant, open_, operations, event = FaultyServer(model, rng), {}, [], 0
    processes = list(range(3))
    while len(operations) < length or open_:
        place = rng.randrange(len(processes))
        event += 1
        if place not in open_:
            if len(operations) < length:
                f, value = servant.question()
                op = Operation(len(operations) + 1, processes[place], "", f, "", value, event, event, timed=False)
                operations.append(op)
                open_[place] = op
            continue
        op = open_.pop(place)
        answer = None if rng.random() < 0.1 else servant.answer(op)
        op.completion = Completion.FAIL if answer is None else Completion.OK
        if rng.random() < 0.1 and op.f != "drain":  # Jepsen's checker throws at a drain that crashed
            op.completion, processes[place] = Completion.INFO, max(processes) + 1
        elif answer is not None:
            op.value = answer
        op.returned = op.ended = event
    return operations
