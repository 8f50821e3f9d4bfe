"""Counts the harm in an exported history and its final reads, by brute force and without importing capgame.

Each count is a pair of bounds: the harm that every order of overlapping operations has, and the harm that some order
may have. They are equal if no operations overlap, time out or are retried.
"""

from __future__ import annotations

import json
from collections import defaultdict
from dataclasses import dataclass, replace
from math import ceil, inf
from typing import Any

READS = ("read", "view", "balance", "list")


@dataclass
class Op:
    f: str
    key: str
    value: Any
    process: int
    start: float
    end: float = inf  # an operation with an unknown outcome never ends
    type: str = "info"
    no: str = ""
    attempts: int = 1

    @property
    def done(self):
        return self.type == "ok" and not self.no

    @property
    def rejected(self):
        return self.type == "fail" or bool(self.no)

    def most_times(self, at):
        """Return how often it may have been applied by event `at`, as far as anybody knew then."""
        if self.start > at:
            return 0
        if self.rejected and self.end <= at:
            return self.attempts - 1
        return self.attempts


class Bounds(defaultdict):
    def __init__(self):
        super().__init__(lambda: (0, 0))

    def add(self, harm, least, most=0):
        self[harm] = (self[harm][0] + least, self[harm][1] + max(least, most))


def recount(lines, finals):
    """Return the bounds by harm. `finals` maps each key to the values of its replicas."""
    about, ops = _parse(lines)
    bounds, workload = Bounds(), about["f"]
    if workload == "feed":
        _feed(bounds, ops, finals)
        return bounds
    for key in {op.key for op in ops} | {*finals}:
        own, values = [op for op in ops if op.key == key], finals.get(key, [])
        own += [
            replace(op, f="deposit", value=op.value[1])
            for op in ops
            if op.f == "transfer" and op.key != key == op.value[0]
        ]
        COUNTERS[workload](bounds, own, values, about["value"])
    return bounds


def _parse(lines):
    about, *events = map(json.loads, lines)
    ops, pending = [], {}
    for event in events:
        slot = event["process"], event["f"]
        if event["type"] == "invoke":
            pending[slot] = Op(event["f"], event["key"], event.get("value"), event["process"], event["index"])
            ops.append(pending[slot])
        elif op := pending.pop(slot, None):
            op.type, op.no, op.attempts = event["type"], event.get("no", ""), event.get("attempts", 1)
            op.value = event.get("value", op.value)
            op.end = inf if op.type == "info" else event["index"]
    return about, ops


def _register_read(read, value, writes):
    """Return whether the read is certainly stale, whether it may be, and whether it misses its session's write."""
    source = next((write for write in writes if write.value == value), Op("write", "", 0, read.process, -2, -1))
    others = [write for write in writes if write is not source]
    missed = [write for write in others if write.done and source.end < write.start and write.end < read.start]
    maybe = source.rejected or any(write.start < read.end and write.end > source.start for write in others)
    return bool(missed), maybe, any(write.process == source.process == read.process for write in missed)


def _register_losses(bounds, writes, finals):
    survivors = [write for write in writes if write.value in finals and not write.rejected]
    lost = sum(write.done and all(other.end < write.start for other in survivors) for write in writes)
    bounds.add("lost", lost)
    bounds.add("lost in any order", 0 if any(finals) else lost, lost)
    if len(set(finals)) > 1:
        done = [write for write in writes if write.done]
        oldest = min((write.end for write in survivors), default=-1) if all(finals) else -1
        newest = max((write.start for write in survivors), default=-1)  # it may have replaced another side's value
        missed = sum((write.value in finals and write.start == newest) or oldest < write.start for write in done)
        bounds.add("diverged", missed - lost, max(1, len(done)))


def _register(bounds, ops, finals, _):
    writes = [replace(op, value=op.value[1]) if op.f == "cas" else op for op in ops if op.f != "read"]
    for op in ops:
        if op.f == "cas":
            bounds.add("stale", 0, op.type == "ok")
        elif op.f == "read" and op.done:
            stale, maybe, own = _register_read(op, op.value, writes)
            has_cas = any(write.f == "cas" for write in writes)  # a wrong cas is charged instead of its readers
            bounds.add("stale", stale and not has_cas, maybe)
            bounds.add("session", own and not has_cas, maybe)
    _register_losses(bounds, writes, finals)


def _feed(bounds, ops, finals):
    for key, feeds in finals.items():
        registers = [[op for op in ops if (op.key, op.f) == (key, f)] for f in ("post", "set-acl")]
        for index, writes in enumerate(registers):
            values = [feed[index] for feed in feeds]
            _register_losses(bounds, writes, values)
        for read in (op for op in ops if (op.key, op.f) == (key, "read") and op.done):
            post, acl = (_register_read(read, *pair) for pair in zip(read.value, registers, strict=True))
            bounds.add("stale", post[0] or acl[0], post[1] or acl[1])
            bounds.add("session", post[2] or acl[2], post[1] or acl[1])


def _sum_range(opening, changes, start, end, *, hindsight=False):
    """Return the lowest and highest sum between two events. With `hindsight`, nothing rejected or repeated counts."""
    low = high = opening
    for op, amount in changes:
        least = op.done and op.end <= start
        most = (op.start < end and not op.rejected) if hindsight else op.most_times(end)
        low += min(amount * least, amount * most)
        high += max(amount * least, amount * most)
    return low, high


def _fits_no_choice_of_updates(read, ops, opening, changes):
    """Return whether no whole updates lead to a read's sum from the opening one, or from that of an earlier read."""
    earlier = [(op.value, op.start, op.end) for op in ops if op.f in READS and op.done and op.end < read.start]
    for value, start, end in [(opening, -1, -1), *earlier]:
        sums = {value}
        for op, amount in changes:
            if op.type == "fail" or op.no or op.start > read.end or (op.done and op.end < start):
                continue
            moved = {total + amount for total in sums}
            is_between = op.done and end < op.start and op.end < read.start
            sums = moved if is_between else sums | moved
        is_plausible = start < 0 or _is_within(value, _sum_range(opening, changes, start, end))
        if is_plausible and read.value not in sums:
            return True
    return False


def _covers_a_declined_debit(read, changes):
    """Return whether a balance, without the credits since, would have been enough for an earlier declined debit."""
    for debit, wanted in changes:
        if debit.no and wanted < 0 and debit.end < read.start:
            since = [
                amount for op, amount in changes if not op.rejected and debit.start < op.end and op.start < read.end
            ]
            if read.value - sum(amount for amount in since if amount > 0) >= -wanted:
                return True
    return False


def _shows_enough(read, debit, wanted, changes):
    """Return whether an earlier balance, with the credits and all possible debits since, covers a declined debit."""
    if not read.done or read.end > debit.start:
        return False
    balance = read.value
    for op, amount in changes:
        is_certain_credit = amount > 0 and op.done and read.end < op.start and op.end < debit.start
        is_possible_debit = amount < 0 and not op.rejected and read.start < op.end and op.start < debit.end
        if is_certain_credit or is_possible_debit:
            balance += amount
    return balance >= wanted


def _is_within(value, bounds):
    return bounds[0] <= value <= bounds[1]


def _sum_reads(bounds, ops, opening, changes):
    """Count the stale reads. Return how far any read was below, and above, every combination of the updates."""
    bounds.add("hidden in a sum", 0, len(changes))
    below = above = 0
    for read in (op for op in ops if op.f in READS and op.done):
        floor, ceiling = _sum_range(opening, changes, -1, read.end, hindsight=True)
        below, above = max(below, floor - read.value), max(above, read.value - ceiling)
        low, high = _sum_range(opening, changes, read.start, read.end)
        inner_low, inner_high = _sum_range(opening, changes, read.start, read.end, hindsight=True)
        maybe = not inner_low <= read.value <= inner_high
        maybe = maybe or _fits_no_choice_of_updates(read, ops, opening, changes)
        maybe = maybe or _covers_a_declined_debit(read, changes)
        bounds.add("stale", floor <= read.value <= ceiling and not low <= read.value <= high, maybe)
        own = [
            (op if op.process == read.process else replace(op, type="info", no=""), amount) for op, amount in changes
        ]
        own_low, own_high = _sum_range(opening, own, read.start, read.end)
        bounds.add(
            "session", floor <= read.value <= ceiling and not own_low <= read.value <= own_high, maybe or low < high
        )
    return below, above


def _counter(bounds, ops, finals, _):
    adds = [(op, op.value) for op in ops if op.f == "add"]
    _, seen_extra = _sum_reads(bounds, ops, 0, adds)
    low, high = _sum_range(0, adds, inf, inf, hindsight=True)
    bounds.add("lost", max(0, low - max(finals, default=low)))
    if len(set(finals)) > 1:
        apart = min(low, max(finals)) - min(finals)
        bounds.add("diverged", max(0, apart), 1)
    extra = max(seen_extra, min(finals, default=0) - high)
    repeats = max((op.attempts - 1 for op, _ in adds), default=0)  # an add is charged once, however often applied
    bounds.add("doubled", ceil(extra / repeats) if repeats else min(extra, 1), extra)


def _bank(bounds, ops, finals, parameters):
    opening = parameters["opening"]
    changes = [(op, op.value if op.f == "deposit" else -op.value) for op in ops if op.f in ("deposit", "withdraw")]
    changes += [(op, -op.value[1]) for op in ops if op.f == "transfer" and op.value[0] != op.key]
    real = [(op, amount) for op, amount in changes if not op.rejected or op.attempts > 1]
    for op in (op for op in ops if op.no and op.f != "deposit"):
        wanted = op.value[1] if op.f == "transfer" else op.value
        low, _ = _sum_range(opening, changes, op.start, op.end)
        inner_low, _ = _sum_range(opening, changes, op.start, op.end, hindsight=True)
        was_shown_covered = any(_shows_enough(read, op, wanted, changes) for read in ops if read.f in READS)
        bounds.add("declined", low >= wanted, inner_low >= wanted or was_shown_covered)
    for op, amount in changes:
        if amount < 0 and op.done:
            highest = _sum_range(opening, real, op.end, op.end)[1]
            bounds.add("overdrawn", highest < 0, _sum_range(opening, real, op.start, op.end)[0] < 0)
    bounds.add("overdrawn", 0, min(finals, default=0) < 0 and any(not op.done for op, _ in real))
    if len(set(finals)) > 1:  # a transfer is charged in only one of its accounts
        bounds.add("diverged", not any(op.f == "transfer" for op in ops), max(1, sum(op.done for op, _ in changes)))
    below, above = _sum_reads(bounds, ops, opening, changes)
    unsure = [(replace(op, type="info", no="") if op.no else op, amount) for op, amount in real]
    for candidates, certain in ((unsure, True), (real, False)):
        low, high = _sum_range(opening, candidates, inf, inf, hindsight=True)
        gap = max(0, low - max(finals, default=low), min(finals, default=high) - high)
        if certain:  # a transfer can explain a gap in two accounts
            least = gap and gap / max(abs(amount) * op.attempts for op, amount in changes)
            least /= 2 if parameters["accounts"] > 1 else 1
    smallest = min((abs(amount) for _, amount in changes), default=1)
    bounds.add("unbalanced", least, sum(ceil(part / smallest) for part in (gap, below, above)))


def _set(bounds, ops, finals, _):
    adds = [op for op in ops if op.f in ("add", "reserve")]
    removes = defaultdict(list)
    for op in ops:
        if op.f in ("remove", "cancel"):
            removes[op.value].append(op)

    def present(start, end):
        """Return the elements that must be there between two events, and those that may be."""
        must, may = set(), set()
        for add in adds:
            undo = removes[add.value]
            if add.done and add.end <= start and not any(op.most_times(end) for op in undo):
                must.add(add.value)
            if add.most_times(end) and not any(op.done and add.end < op.start and op.end <= start for op in undo):
                may.add(add.value)
        return must, may

    for read in (op for op in ops if op.f in READS and op.done):
        must, may = present(read.start, read.end)
        shown = set(read.value)
        bounds.add("stale", not must <= shown <= may, must != may)
        own = {add.value for add in adds if add.process == read.process and not removes[add.value]}
        bounds.add("session", bool(own & must - shown), not must == shown == may)
    must, may = present(inf, inf)
    anywhere = {element for value in finals for element in value}
    # A removal that timed out may have found its item lost already.
    kept = {add.value for add in adds if add.done and not any(op.done for op in removes[add.value])}
    bounds.add("lost", len(must - anywhere), len(kept - anywhere))
    if len(set(finals)) > 1:
        updated = {op.value for op in ops if op.f not in READS and op.done}
        bounds.add("diverged", sum(any(item not in value for value in finals) for item in anywhere & updated), 1)
    back = [add for add in adds if add.done and add.value not in may and all(add.value in value for value in finals)]
    # A copy that lacks the item may have been wiped, and so never have applied the removal.
    bounds.add("resurrected", len(back), sum(add.done and add.value in anywhere - may for add in adds))
    return present, len(back)


def _tickets(bounds, ops, finals, parameters):
    (present, back), seats = _set(bounds, ops, finals, parameters), parameters["seats"]
    for op in ops:
        must, may = present(op.start, op.end)
        if op.f == "reserve" and op.no:
            bounds.add("declined", len(may) < seats, len(must) < seats)
        elif op.f == "reserve" and not op.rejected:
            held, _ = present(op.end, op.end)
            bounds.add("oversold", op.value in held and len(held) > seats, len(may) + back > seats)
        elif op.f == "cancel" and op.no:
            bounds.add("declined", op.value in must, op.value in may)


def _lock(bounds, ops, _finals, _parameters):
    jobs = [op for op in ops if op.f == "job" and op.done]
    grants = [op for op in ops if op.f == "acquire" and op.done]
    held = [(job, [op for op in grants if op.process == job.process and op.end < job.start][-1]) for job in jobs]
    for job, grant in held:
        certain = any(grant.end < later.start and other.end < job.start for other, later in held)
        maybe = any(grant.start < later.end and other.start < job.end for other, later in held if other is not job)
        bounds.add("ran twice", certain, maybe)


COUNTERS = {
    "register": _register,
    "config": _register,
    "counter": _counter,
    "bank": _bank,
    "cart": _set,
    "tickets": _tickets,
    "lock": _lock,
}
