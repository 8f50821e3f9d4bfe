"""Reference versions of Jepsen's checkers and Knossos' models: literal where they count, brute force where they search.

Each takes a history's operations and returns whether it is valid. None is Jepsen's `:unknown`.
"""

from __future__ import annotations

from collections import Counter

from capgame.checkers.history.operation import Completion

OK, INFO, FAIL = Completion.OK, Completion.INFO, Completion.FAIL


def events(operations):
    """Return (event index, type, operation) for each line of the history."""
    lines = [(op.called, "invoke", op) for op in operations]
    lines += [(op.returned, op.completion.value, op) for op in operations if op.returned is not None]
    return sorted(lines, key=lambda item: item[0])


def queue(operations):
    pending = Counter()
    for _, type_, op in events(operations):
        if (op.f, type_) == ("enqueue", "invoke"):
            pending[op.value] += 1
        elif (op.f, type_) == ("dequeue", "ok"):
            if not pending[op.value]:
                return False
            pending[op.value] -= 1
    return True


def total_queue(operations):
    attempts = Counter(op.value for op in operations if op.f == "enqueue")
    enqueues = Counter(op.value for op in operations if op.f == "enqueue" and op.completion is OK)
    dequeues = Counter(op.value for op in operations if op.f == "dequeue" and op.completion is OK)
    for op in operations:
        if op.f == "drain" and op.completion is OK:
            dequeues.update(op.value)
    return not enqueues - dequeues and set(dequeues) <= set(attempts)


def unique_ids(operations):
    ids = [op.value for op in operations if op.completion is OK]
    return len(set(ids)) == len(ids)


def set_(operations):
    """Check a set that is read after all adds have ended."""
    attempts = {op.value for op in operations if op.f == "add"}
    adds = {op.value for op in operations if op.f == "add" and op.completion is OK}
    reads = [op for op in operations if op.f == "read" and op.completion is OK]
    if not reads:
        return None
    final = set(max(reads, key=lambda op: op.returned).value)
    return adds <= final <= attempts


def set_full(operations):
    """Check like `set-full`, also rejecting duplicates and elements that were never added."""
    attempts = {op.value for op in operations if op.f == "add"}
    shown = [op.value for op in operations if op.f == "read" and op.completion is OK]
    if any(not attempts.issuperset(item) or len(set(item)) < len(item) for item in shown):
        return False
    elements = {}
    for index, type_, op in events(operations):
        if op.f == "add" and type_ == "invoke":
            elements[op.value] = {"known": None, "present": -1, "absent": -1}
        elif op.f == "add" and type_ == "ok":
            elements[op.value]["known"] = elements[op.value]["known"] or index
        elif op.f == "read" and type_ == "ok":
            for element, state in elements.items():
                there = element in op.value
                state["known"] = state["known"] or (index if there else None)
                seen = "present" if there else "absent"
                state[seen] = max(state[seen], op.called)
    lost = [
        item for item in elements.values() if item["known"] and max(item["present"], item["known"]) < item["absent"]
    ]
    stable = [item for item in elements.values() if item["absent"] < item["present"]]
    return False if lost else True if stable else None


def pn_counter(operations):
    sums = {sum(op.value for op in operations if op.f == "add" and op.completion is OK)}
    for op in operations:
        if op.f == "add" and op.completion in (None, INFO):
            sums |= {total + op.value for total in sums}
    last = max((op.returned or 0 for op in operations if op.f == "add"), default=-1)
    finals = [op.value for op in operations if op.f == "read" and op.completion is OK and op.called > last]
    return all(value in sums for value in finals) if finals else None


def long_fork(operations):
    reads = [op.value for op in operations if op.completion is OK and all(f == "r" for f, _, _ in op.value)]
    seen = [(frozenset(key for _, key, _ in txn), {key for _, key, item in txn if item is not None}) for txn in reads]
    return all(
        previous <= current or current <= previous for of, previous in seen for of_two, current in seen if of == of_two
    )


def linearizable(step, state):
    def judge(operations):
        left = [op for op in operations if op.completion is not FAIL]
        return _explained(step, state, left)

    return judge


def _explained(step, state, left):
    if not any(op.completion is OK for op in left):
        return True
    for op in left:
        if not any(other.completion is OK and other.returned < op.called for other in left):
            after = step(state, op)
            if after is not None and _explained(step, after, [item for item in left if item is not op]):
                return True
    return False


def mutex(locked, op):
    return None if locked == (op.f == "acquire") else (op.f == "acquire")


def owned(max_entries, fenced):
    """Return the step function of Hazelcast's models. A state is (owner, entries, token, highest token)."""

    def step(state, op):
        owner, count, current, highest = state
        token = op.value if fenced and op.completion is OK and op.f == "acquire" else 0
        if op.f == "release":
            if owner != op.process:
                return None
            return (owner, count - 1, current, highest) if count > 1 else (None, 0, 0, highest)
        if owner is None:
            return (op.process, 1, token, max(token, highest)) if token == 0 or token > highest else None
        if owner != op.process or count == max_entries:
            return None
        if current == 0:
            return (owner, count + 1, token, max(token, highest)) if token == 0 or token > highest else None
        return (owner, count + 1, current, highest) if token in (0, current) else None

    return step


def multi_register(state, op):
    values = dict(state)
    for f, key, value in op.value:
        if f == "w":
            values[key] = value
        elif op.completion is OK and value is not None and values.get(key) != value:
            return None
    return tuple(sorted(values.items()))


DEFINITIONS = {
    "queue": queue,
    "total-queue": total_queue,
    "unique-ids": unique_ids,
    "set-full": set_full,
    "pn-counter": pn_counter,
    "long-fork": long_fork,
    "mutex": linearizable(mutex, False),
    "reentrant-mutex": linearizable(owned(99, fenced=False), (None, 0, 0, 0)),
    "fenced-mutex": linearizable(owned(1, fenced=True), (None, 0, 0, 0)),
    "reentrant-fenced-mutex": linearizable(owned(99, fenced=True), (None, 0, 0, 0)),
    "multi-register": linearizable(multi_register, ()),
}


# Logs: every pair of messages is compared.


def kafka(operations):
    """Return the (kind, key) of every anomaly."""
    logs = Logs(operations)
    return {*logs.contradictions(), *logs.unfounded(), *logs.not_read(), *logs.out_of_order()}


class Logs:
    """Messages are (operation, key, offset, value)."""

    def __init__(self, operations):
        self.operations = operations
        self.sends = [(op, key, *sent) for op in operations for _, key, sent in steps(op, "send")]
        self.polls = [(op, *item) for op in operations for _, logs in steps(op, "poll") for item in shown(logs)]
        self.answered = sorted(
            (item for item in self.polls if item[0].completion is OK), key=lambda item: item[0].returned
        )
        self.there = {
            item[1:] for item in self.polls + [item for item in self.sends if self.sure(item[0])] if item[2] is not None
        }

    def sure(self, op):
        """Return whether the sends happened. An `info` did if a message that only it sent was read."""
        read = {(key, value) for _, key, _, value in self.answered}
        alone = [item for item in self.sends if item[0] is op and len(self.tries(item[1], item[3])) == 1]
        return op.completion is OK or (op.completion is INFO and any((item[1], item[3]) in read for item in alone))

    def tries(self, key, value):
        return [item[0] for item in self.sends if (item[1], item[3]) == (key, value)]

    def places(self, key, value):
        return sorted(offset for its, offset, what in self.there if (its, what) == (key, value))

    def values(self):
        return {(item[1], item[3]) for item in self.sends + self.polls}

    def contradictions(self):
        for key, offset, value in self.there:
            if any((key, offset) == other[:2] and value != other[2] for other in self.there):
                yield "inconsistent-offsets", key
        for key, value in self.values():
            tries = [op for op in self.tries(key, value) if op.completion is not FAIL]
            if len(self.places(key, value)) > max(1, len(tries)):
                yield "duplicate", key

    def unfounded(self):
        for key, value in {(item[1], item[3]) for item in self.answered}:
            first = next(item[0] for item in self.answered if (item[1], item[3]) == (key, value))
            before = [op for op in self.tries(key, value) if op.called < first.returned]
            if all(op.completion is FAIL for op in before):
                yield "G1a" if before else "phantom-read", key
        for op, key, _, value in self.sends:
            if any(item[0] is op and (item[1], item[3]) == (key, value) for item in self.polls):
                yield "precommitted-read", key

    def not_read(self):
        for key, value in self.values() - {(item[1], item[3]) for item in self.answered}:
            tries, offsets = self.tries(key, value), self.places(key, value)
            read = [self.places(key, item[3]) for item in self.answered if item[1] == key]
            if any(map(self.sure, tries)) and offsets and any(other and offsets[-1] < other[0] for other in read):
                yield "lost-write", key
            elif any(op.completion is OK for op in tries) and any(self.ends(op, key) for op in self.operations):
                yield "unseen", key

    def ends(self, op, key):
        """Return whether this is an empty poll by an assigned consumer, invoked after all sends had ended."""
        moves = [item for item in self.earlier(op) if item.f in ("assign", "subscribe", "crash")]
        if not moves or moves[0].f != "assign" or moves[0].completion is not OK or key not in moves[0].value:
            return False
        asked = op.f == "poll" and op.completion is OK and all(op.called > item[0].returned for item in self.sends)
        return asked and not any(shown(logs) for _, logs in steps(op, "poll"))

    def earlier(self, op):
        """Return the earlier operations of the same client, latest first."""
        return [item for item in reversed(self.operations) if item.process == op.process and item.called < op.called]

    def out_of_order(self):
        for name, messages in (("send", self.sends), ("poll", self.polls)):
            for number, current in enumerate(messages):
                previous = self.before(messages, number)
                if previous is not None and (name == "poll" or current[0].completion is not FAIL):
                    yield from self.step(name, previous, current)

    def step(self, name, previous, current):
        first, second = (item[2] if item[1:] in self.there else max(self.places(item[1], item[3]), default=None)
                         for item in (previous, current))  # fmt: skip
        within = "int-" if previous[0] is current[0] else ""
        if first is None or second is None:
            return
        if second <= first:
            yield f"{within}nonmonotonic-{name}", current[1]
        elif (within or name == "poll") and any(
            item[0] == current[1] and first < item[1] < second for item in self.there
        ):
            yield f"{within}{name}-skip", current[1]

    def before(self, messages, number):
        """Return the client's previous message on the same log, or None if its position was reset in between."""
        op, key = messages[number][:2]
        for other in (op, *self.earlier(op)):
            matching = [item for item in messages[:number] if item[0] is other and item[1] == key]
            if matching and (other is op or other.completion is OK):
                return matching[-1]
            moved = other.f in ("assign", "subscribe") and other.completion is not FAIL and key not in other.value
            if moved or other.f == "crash":
                return None
        return None


def steps(op, name):
    return [step for step in op.value or () if step[0] == name]


def shown(logs):
    return [(key, offset, value) for key, pairs in logs for offset, value in pairs]
