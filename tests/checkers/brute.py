"""Reference checkers that try every order, and share no code with the real ones.

They suit up to 8 operations, or 6 for the causal models. An `ok` operation or a negative response (`no`) must be
explained. An update with an unknown outcome may take effect after its process's earlier operations, or never. Other
failures and unanswered reads are ignored.
"""

from __future__ import annotations

from itertools import chain, combinations, product

from capgame.checkers.history.operation import Completion
from capgame.values.sequential import READ_OPERATIONS, apply_operation

# Single-copy models, for any sequential object.


def linearizable(spec, operations):
    """Whether each operation can take effect at one instant between its call and its return."""
    return _explained(spec, known(operations), {}, _returned_before)


def sequential(spec, operations):
    """Whether there is an order of all operations that keeps the order of each process."""
    return _explained(spec, known(operations), {}, _done_before)


def _explained(spec, left, states, before):
    if not any(binds(op) for op in left):
        return True
    for op in left:
        if any(before(other, op) for other in left):
            continue
        after = dict(states)
        answer = apply_operation(spec, after, op.f, op.key, None if op.f in READ_OPERATIONS else op.value)
        if fits(op, answer) and _explained(spec, [item for item in left if item is not op], after, before):
            return True
    return False


def _returned_before(other, op):
    return binds(other) and other.returned < op.called


def _done_before(other, op):
    return binds(other) and other.process == op.process and other.called < op.called


def known(operations):
    """The operations that happened or may have happened."""
    return [op for op in operations if binds(op) or optional(op)]


def binds(op):
    return op.completion is Completion.OK or (op.completion is Completion.FAIL and op.no != "")


def optional(op):
    return op.completion in (None, Completion.INFO) and op.f not in READ_OPERATIONS


def fits(op, answer):
    """Return whether `answer` matches the operation's recorded response."""
    if optional(op):
        return True
    return answer.no == op.no and (op.f not in READ_OPERATIONS or answer.value == op.value)


# Causal models for registers, by their definitions rather than by bad patterns.


def causal(operations, initial=0):
    """CC: some causal order, and for each read some order of its causes that explains what it returned."""
    return any(
        all(any(_last(order, ops, read, initial) for order in orders(past[read], past)) for read in _reads(ops))
        for ops in _possible(operations)
        for past in causal_orders(ops, initial)
    )


def causal_convergence(operations, initial=0):
    """CCv: some causal order, and one order of all writes that explains every read from its causes."""
    return any(
        all(_last([item for item in order if item in past[read]], ops, read, initial) for read in _reads(ops))
        for ops in _possible(operations)
        for past in causal_orders(ops, initial)
        for order in orders(_writes(ops), past)
    )


def sessions(operations, initial=0):
    """Terry's four guarantees on each key, with the order of versions that the clients prove."""
    return all(
        any(_guaranteed(ops, initial) for ops in _possible([op for op in operations if op.key == key]))
        for key in {op.key for op in operations}
    )


def _possible(operations):
    """Yield each choice of the optional operations that happened, smallest first."""
    sure = [op for op in operations if binds(op)]
    unsure = [op for op in operations if optional(op)]
    return ([*sure, *more] for more in subsets(unsure))


def subsets(items):
    return chain.from_iterable(combinations(items, size) for size in range(len(items) + 1))


def causal_orders(ops, initial):
    """Yield each relevant causal order, as the set of causes of each operation: session order, plus what each read
    sees.

    A larger order would only allow fewer orders of the same writes. A read must see a write of its value, or no write
    of its key if it returned the initial value.
    """
    session_past = [{a for a, first in enumerate(ops) if _precedes(first, second)} for second in ops]
    reads = _reads(ops)
    for seen in product(*(list(_visible(ops, read, initial)) for read in reads)):
        past = [set(item) for item in session_past]
        for read, writes in zip(reads, seen, strict=True):
            past[read] |= set(writes)
        _close(past)
        if not any(op in past[op] for op in range(len(ops))):
            yield past


def _visible(ops, read, initial):
    for writes in subsets(_writes(ops)):
        values = [ops[write].value for write in writes if ops[write].key == ops[read].key]
        if ops[read].value in values or (ops[read].value == initial and not values):
            yield writes


def _precedes(first, second):
    return binds(first) and first.process == second.process and first.called < second.called


def _close(past):
    grown = True
    while grown:
        grown = False
        for causes in past:
            more = set().union(*(past[cause] for cause in causes)) - causes
            causes |= more
            grown = grown or bool(more)


def orders(items, past):
    """Yield every order of the items that respects `past`."""
    if not items:
        yield []
    for last in items:
        if not any(last in past[other] for other in items):
            for order in orders([item for item in items if item != last], past):
                yield [*order, last]


def _last(order, ops, read, initial):
    """Return whether the read returned the last write of its key in `order`."""
    written = [
        ops[item].value for item in order if ops[item].f not in READ_OPERATIONS and ops[item].key == ops[read].key
    ]
    return ops[read].value == (written[-1] if written else initial)


def _reads(ops):
    return [index for index, op in enumerate(ops) if op.f in READ_OPERATIONS]


def _writes(ops):
    return [index for index, op in enumerate(ops) if op.f not in READ_OPERATIONS]


def _guaranteed(ops, initial):
    """Return whether the session guarantees hold on one key with unique values."""
    written = {op.value for op in ops if op.f not in READ_OPERATIONS}
    held = {initial} | written
    older = {(initial, value) for value in written}
    older |= {(a.value, b.value) for a, b in product(ops, ops) if _precedes(a, b) and b.f not in READ_OPERATIONS}
    for middle, first, other in product(held, held, held):
        if (first, middle) in older and (middle, other) in older:
            older.add((first, other))
    lost = any(_precedes(a, b) and b.f in READ_OPERATIONS and (b.value, a.value) in older for a, b in product(ops, ops))
    return not lost and {op.value for op in ops} <= held and not any(first == other for first, other in older)
