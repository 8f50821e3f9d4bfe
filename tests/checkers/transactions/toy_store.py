"""A store that runs transactions step by step at a chosen isolation level, and records its clients' history.

Lists are appended to and registers are overwritten, always with unique values. The seed determines the whole run.
"""

import random

from capgame.checkers.history.operation import TXN, Completion, EdnLiteral, Operation
from capgame.checkers.history.recorded import RecordedHistory

LEVELS = ("strict-serializable", "serializable", "snapshot-isolation", "read-committed", "read-uncommitted")
READ, APPEND, WRITE = (EdnLiteral(f":{name}") for name in ("r", "append", "w"))


class Running:
    """A transaction in progress."""

    def __init__(self, op, store):
        self.op, self.left, self.done = op, list(op.value), []
        self.begun = len(store.committed) - 1
        self.writes = {}  # key -> the values written so far


class Store:
    """The committed states in order, and the dirty state that read uncommitted exposes."""

    def __init__(self, level, lists, rng):
        self.level, self.lists, self.rng = level, lists, rng
        self.committed = [{}]
        self.dirty = {}

    def apply(self, state, key, value):
        return {**state, key: ((*state.get(key, ()), value) if self.lists else value)}

    def seen(self, txn):
        """Return the state that the transaction reads from, apart from its own writes."""
        if self.level == "read-uncommitted":
            return self.dirty
        return self.committed[txn.begun if self.level == "snapshot-isolation" else -1]

    def step(self, txn):
        name, key, value = txn.left.pop(0)
        if name is READ:
            state = self.seen(txn)
            if self.level != "read-uncommitted":
                for written in txn.writes.get(key, ()):
                    state = self.apply(state, key, written)
            value = state.get(key)
        else:
            txn.writes.setdefault(key, []).append(value)
            if self.level == "read-uncommitted":
                self.dirty = self.apply(self.dirty, key, value)
        txn.done.append((name, key, value))

    def run_atomically(self, txn):
        """Run all steps at once. A writer uses the latest state; a serializable reader may use an older one."""
        reads_only = all(name is READ for name, _, _ in txn.left)
        if self.level == "serializable" and reads_only:
            state = self.rng.choice(self.committed)
        else:
            state = self.committed[-1]
        for name, key, value in txn.left:
            state = state if name is READ else self.apply(state, key, value)
            txn.done.append((name, key, state.get(key) if name is READ else value))
        txn.left = []
        if not reads_only:
            self.committed.append(state)

    def commit(self, txn):
        """Try to commit, and return whether that succeeded."""
        state = self.committed[-1]
        snapshot = self.committed[txn.begun]
        if self.level == "snapshot-isolation" and any(state.get(key) != snapshot.get(key) for key in txn.writes):
            return False
        for key, values in txn.writes.items():
            for value in values:
                state = self.apply(state, key, value)
        self.committed.append(state)
        return True


def transactions(rng, count, keys, lists):
    """Yield random transactions of one to three steps."""
    value = 0
    for _ in range(count):
        steps = []
        for _ in range(rng.randint(1, 3)):
            key = rng.randrange(keys)
            if rng.random() < 0.5:
                steps.append((READ, key, None))
            else:
                value += 1
                steps.append((APPEND if lists else WRITE, key, value))
        yield tuple(steps)


def run(seed, level, count=6, keys=2, lists=True, processes=3, lost=0.1, last_reads=True):
    """Return a history of `count` transactions, some unanswered. With `last_reads`, one more reads all keys."""
    rng = random.Random(seed)
    store, operations, running, event = Store(level, lists, rng), [], {}, 0
    asked = transactions(rng, count, keys, lists)
    if last_reads:
        asked = iter([*asked, tuple((READ, key, None) for key in range(keys))])
    left = count + last_reads
    while left or running:
        event += 1
        process = rng.randrange(processes)
        txn = running.get(process)
        if txn is None:
            if left and not (left == last_reads and running):  # the last one waits for the others
                left -= 1
                op = Operation(len(operations) + 1, process, "", TXN, "", next(asked), event, event, timed=False)
                operations.append(op)
                running[process] = Running(op, store)
        elif txn.left and level in ("strict-serializable", "serializable"):
            store.run_atomically(txn)
        elif txn.left:
            store.step(txn)
        else:
            answer(running.pop(process), store, event, rng.random() < lost and txn.op.id <= count)
    return RecordedHistory(operations, None, timed=False)


def answer(txn, store, event, lost):
    op = txn.op
    atomic = store.level in ("strict-serializable", "serializable")
    committed = atomic or store.commit(txn)
    if lost:
        op.completion = Completion.INFO
    elif committed:
        op.completion, op.value = Completion.OK, tuple(txn.done)
    else:
        op.completion = Completion.FAIL
    op.returned = op.ended = event
