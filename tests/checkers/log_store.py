"""A log store whose clients send, poll, time out, crash and change logs. It is correct, or has one kind of fault.

Each operation takes effect at one moment within its interval. At the end a new consumer reads every log from the start.
"""

from __future__ import annotations

import random

from capgame.checkers.history.formats.kafka import REBALANCED, SEEK
from capgame.checkers.history.operation import Completion, Operation
from capgame.checkers.history.recorded import RecordedHistory

OK, FAIL, INFO = Completion.OK, Completion.FAIL, Completion.INFO
KEYS = ("x", "y")
FAULTS = ("forgets", "overwrites", "repeats", "leaves out", "jumps", "goes back", "keeps aborted", "shows uncommitted")


class Consumer:
    """A process and its position in each assigned log."""

    def __init__(self, process, committed):
        self.process = process
        self.positions = dict(committed)
        self.polled = dict.fromkeys(KEYS, False)  # whether it has polled a message from the key
        self.op = None
        self.acted = False
        self.after = {}  # its positions if the current operation succeeds


class LogStore:
    def __init__(self, seed, fault=None):
        self.rng = random.Random(f"logs {seed} {fault}")
        self.fault = fault
        self.planted = set()  # the anomaly kinds that a checker must find
        self.logs = {key: [] for key in KEYS}  # (offset, value, whether its send was acknowledged)
        self.next = dict.fromkeys(KEYS, 0)
        self.committed = dict.fromkeys(KEYS, 0)
        self.subscribes = fault is None and self.rng.random() < 0.3
        self.subscribed = False  # whether any consumer has subscribed
        self.operations, self.event, self.value, self.processes = [], 0, 0, 0
        self.forgotten = []

    def history(self, length=30):
        consumers = [self.consumer() for _ in range(3)]
        while len(self.operations) < length or any(consumer.op for consumer in consumers):
            index = self.rng.randrange(3)
            consumer = consumers[index]
            if consumer.op is None:
                if len(self.operations) < length:
                    self.invoke(consumer, *self.random_request())
            elif not consumer.acted:
                consumer.acted = True
                self.act(consumer)
            elif self.complete(consumer) is INFO or consumer.op.f == "crash":
                consumers[index] = self.consumer()
            else:
                consumer.op = None
        self.read_all()
        return RecordedHistory(self.operations, None, timed=False)

    def consumer(self):
        self.processes += 1
        return Consumer(self.processes, self.committed)

    def random_request(self):
        rng = self.rng
        f = rng.choices(["send", "poll", "txn", "assign", "crash"], [6, 6, 3, 1, 1])[0]
        if f == "assign":
            return "subscribe" if self.subscribes else f, tuple(rng.sample(KEYS, rng.randint(1, 2)))
        if f == "crash":
            return f, None
        steps = {"send": ["send"], "poll": ["poll"], "txn": rng.choices(["send", "poll"], k=3)}[f]
        return f, tuple(("poll",) if step == "poll" else self.message() for step in steps)

    def message(self):
        self.value += 1
        return "send", self.rng.choice(KEYS), self.value

    def invoke(self, consumer, f, value):
        self.event += 1
        self.subscribed |= f == "subscribe"
        consumer.op = Operation(
            len(self.operations) + 1, consumer.process, "", f, "", value, self.event, self.event, timed=False
        )
        self.operations.append(consumer.op)
        consumer.acted = False
        consumer.end = INFO if f == "crash" else self.rng.choices([OK, FAIL, INFO], [8, 1, 1])[0]
        consumer.happens = consumer.end is OK or (consumer.end is INFO and self.rng.random() < 0.5)

    def complete(self, consumer):
        self.event += 1
        op = consumer.op
        op.completion, op.returned, op.ended = consumer.end, self.event, self.event
        if consumer.end is OK:
            consumer.positions.update(consumer.after)
            for key in consumer.after:
                self.committed[key] = max(self.committed[key], consumer.after[key])
        return consumer.end

    def act(self, consumer):
        consumer.after = {}
        if consumer.op.f in ("assign", "subscribe"):
            if consumer.end is not FAIL:
                consumer.polled = {key: consumer.polled[key] and key in consumer.op.value for key in KEYS}
                consumer.positions = {
                    key: consumer.positions.get(key, self.committed[key]) for key in consumer.op.value
                }
        elif consumer.op.f != "crash":
            moved = self.rebalance(consumer)
            early = self.fault == "shows uncommitted" and consumer.happens
            sends = [step for step in consumer.op.value if step[0] == "send"]
            sent = dict(zip(sends, [self.send(consumer, *step[1:]) for step in sends], strict=True)) if early else {}
            steps = [self.poll(consumer, sent) if step[0] == "poll" else step for step in consumer.op.value]
            sent = sent or {step: self.send(consumer, *step[1:]) for step in sends}
            consumer.op.value = (*(sent.get(step, step) for step in steps), *moved)

    def rebalance(self, consumer):
        """Sometimes move the consumer's positions, as if another consumer had owned its logs in between."""
        if self.subscribed and self.rng.random() < 0.3:
            consumer.positions = {key: self.rng.randint(0, self.committed[key]) for key in consumer.positions}
            return ((REBALANCED, *consumer.positions),)
        return ()

    def send(self, consumer, key, value):
        """Apply a send, and return the step as the response shows it."""
        offset = self.next[key] + self.rng.choice([0, 0, 1])  # commits of transactions leave gaps
        sure, fault = consumer.end is OK, self.fault if self.rng.random() < 0.3 else None
        log = self.logs[key]
        if consumer.happens and fault == "overwrites" and sure and log and log[-1][2]:
            offset = log.pop()[0]
            self.planted.add("inconsistent-offsets")
        self.next[key] = offset + 1
        if fault == "forgets" and sure:
            self.forgotten.append((key, offset))
        elif consumer.happens or (fault == "keeps aborted" and consumer.end is FAIL):
            log.append((offset, value, sure))
            self.planted |= {"G1a"} if consumer.end is FAIL else set()
        if fault == "repeats" and sure:
            log.append((offset + 1, value, sure))
            self.next[key] += 1
            self.planted.add("duplicate")
        known = sure or (consumer.happens and self.rng.random() < 0.5)
        return "send", key, (offset if known and (self.fault or self.rng.random() < 0.9) else None, value)

    def poll(self, consumer, own_sends):
        shown = []
        for key in sorted(consumer.positions):
            position = consumer.after.get(key, consumer.positions[key])
            messages = [(offset, value) for offset, value, _ in self.logs[key] if offset >= position]
            messages = self.corrupt(consumer, key, messages[: self.rng.randint(0, 4)])
            if messages or self.rng.random() < 0.5:
                shown.append((key, tuple(messages)))
            if messages:
                consumer.after[key] = messages[-1][0] + 1
                consumer.polled[key] = consumer.polled[key] or consumer.end is OK
        if any((key, value) == (step[1], step[2]) for step in own_sends for key, pairs in shown for _, value in pairs):
            self.planted.add("precommitted-read")
        return "poll", tuple(shown)

    def corrupt(self, consumer, key, messages):
        if self.rng.random() < 0.5:
            return messages
        if self.fault == "leaves out" and len(messages) > 2:
            self.planted.add("int-poll-skip")
            return [messages[0], *messages[2:]]
        if key in consumer.after or not consumer.polled[key]:
            return messages
        if self.fault == "jumps" and len(messages) > 1:
            self.planted.add("poll-skip")
            return messages[1:]
        before = [(offset, value) for offset, value, _ in self.logs[key] if offset < consumer.positions[key]]
        if self.fault == "goes back" and before:
            self.planted.add("nonmonotonic-poll")
            return [before[-1], *messages]
        return messages

    def read_all(self):
        """Read every log to its end with a new consumer, without further faults."""
        self.fault = None if self.fault != "repeats" else self.fault
        self.subscribed = False
        consumer = self.consumer()
        consumer.positions = dict.fromkeys(KEYS, 0)
        self.step(consumer, "assign", (*KEYS, SEEK))
        while any(consumer.positions[key] <= offset for key in KEYS for offset, _, _ in self.logs[key]):
            self.step(consumer, "poll", (("poll",),))
        self.step(consumer, "poll", (("poll",),))
        for key, offset in self.forgotten:
            later = any(other > offset for other, _, _ in self.logs[key])
            self.planted.add("lost-write" if later else "unseen")

    def step(self, consumer, f, value):
        self.invoke(consumer, f, value)
        consumer.end = OK
        if f == "poll":
            self.act(consumer)
        self.complete(consumer)
