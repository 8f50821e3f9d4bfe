"""Finds the acknowledged updates that replicas still disagree about at the end of a run.

The replicas that end with the same value of a key are one *side*. A set shows what each side lacks. A register shows
only its last write and a sum only a total, so for those the strategy's report has to say what each side applied.
Without one, the history says since when the sides have been apart.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from itertools import combinations
from typing import Any

from capgame.checkers.anomaly import Anomaly, AnomalyKind
from capgame.checkers.events import had_no_effect, took_effect
from capgame.checkers.final_state import FinalState, FinalValues, divergence_anomaly
from capgame.checkers.messages import phrases
from capgame.checkers.messages.register_anomalies import replica_disagreement_message
from capgame.checkers.messages.timed_text import tr
from capgame.checkers.numeric.bank import postings
from capgame.checkers.numeric.reconciliation import Posting, final_bounds
from capgame.checkers.registers.durability import COVERS_NOTHING, REGISTER_UPDATES, covers_until, stored_value
from capgame.checkers.registers.feeds import feed_history_as_registers, final_feeds_as_registers
from capgame.game.ledger.entries import AppliedUpdates
from capgame.game.ledger.losses import describe_acknowledged
from capgame.game.ledger.sums import PostingsByKey, postings_by_key
from capgame.history.operation import Operation
from capgame.values.sequential import (
    READ,
    READ_OPERATIONS,
    Bank,
    Cart,
    Counter,
    Feed,
    Register,
    SequentialSpec,
    Tickets,
)

DisputedUpdate = tuple[str, Operation]  # with the key whose replicas differ; a transfer has two keys


def find_divergences(
    spec: SequentialSpec, ending: FinalState, blamed: Iterable[int], applied: AppliedUpdates
) -> list[Anomaly]:
    """Return a `diverged-write` for each disputed update, except for those whose ids are `blamed` already.

    Replicas that differ only in updates that were never acknowledged get one for the key.
    """
    operations, finals = ending.operations, ending.finals
    if isinstance(spec, Feed):
        operations, finals = feed_history_as_registers(operations), final_feeds_as_registers(finals)
        applied = {part: ids for key, ids in applied.items() for part in spec.keys(READ, key, None)}
    differing = {key: replicas for key, replicas in finals.items() if _differ(replicas.values())}
    blamed = set(blamed)
    if isinstance(spec, Bank | Counter):
        disputed = _disputed_sums(spec, operations, finals, applied, blamed)
    elif isinstance(spec, Cart | Tickets):
        disputed = _disputed_elements(operations, differing)
    else:
        disputed = _disputed_writes(operations, differing, applied)
    describe = replica_disagreement_message if isinstance(spec, Register | Feed) else phrases.replicas_disagree
    disagreements = {key: describe(key, replicas) for key, replicas in finals.items()}
    anomalies, explained = [], set()
    for key, op in sorted(disputed, key=lambda update: update[1].id):
        explained.add(key)
        if op.id not in blamed:
            blamed.add(op.id)
            anomalies.append(_disputed_anomaly(key, op, finals[key], disagreements[key], ending.at))
    for key in (key for key in differing if key not in explained):
        on_key = [op for op in operations if op.key == key]
        updates = [op for op in on_key if op.f not in READ_OPERATIONS and not had_no_effect(op)]
        if suspects := [op for op in updates if not took_effect(op)] or updates or on_key:
            anomalies.append(divergence_anomaly(key, finals[key], suspects, ending.at))
    return anomalies


def _differ(values: Iterable[Any]) -> bool:
    return len({frozenset(value) if isinstance(value, tuple) else value for value in values}) > 1


def _side(replicas: Mapping[str, Any], node: str | None) -> list[str]:
    return [name for name, value in replicas.items() if node in replicas and value == replicas[node or ""]]


def _disputed_anomaly(key: str, op: Operation, nodes: Iterable[str], disagreement: str, at: int) -> Anomaly:
    message = tr("judge.disputed", update=describe_acknowledged(op), copies=disagreement)
    return Anomaly(AnomalyKind.DIVERGED_WRITE, at, key, (op.id,), tuple(nodes), message)


def _disputed_elements(operations: Sequence[Operation], finals: FinalValues) -> Iterator[DisputedUpdate]:
    """Yield the last acknowledged update of each element that only some replicas have."""
    updates = {(op.key, op.value): op for op in operations if op.f not in READ_OPERATIONS and took_effect(op)}
    held = {key: [frozenset(value) for value in replicas.values()] for key, replicas in finals.items()}
    for (key, element), op in updates.items():
        if len({element in elements for elements in held.get(key, ())}) > 1:
            yield key, op


def _disputed_writes(
    operations: Sequence[Operation], finals: FinalValues, applied: AppliedUpdates
) -> Iterator[DisputedUpdate]:
    """Yield the writes that some side lacks.

    A side that ends with a later value may have had the write and overwritten it. Without a report, that is
    assumed if the side is known to have received a write from the same side that is no older, on any key that differs.
    """
    writes = {(op.key, stored_value(op)): op for op in operations if op.key in finals and op.f in REGISTER_UPDATES}
    shown = [(op.key, op.node, op.value) for op in operations if op.f == READ and took_effect(op)]
    shown += [(key, node, value) for key, replicas in finals.items() for node, value in replicas.items()]
    received: dict[tuple[str | None, str | None], int] = {}  # (replica, origin) -> the newest write's invocation
    for key, node, value in shown:
        if write := writes.get((key, value)):
            received[node, write.node] = max(write.called, received.get((node, write.node), COVERS_NOTHING))

    def lacks(node: str, write: Operation) -> bool:
        replicas = finals[write.key]
        last = writes.get((write.key, replicas[node]))
        if last is write:
            return False
        if last is None or covers_until(last) < write.called:
            return True
        if copies := applied.get(write.key):
            return write.id not in copies[node] and any(write.id in copies[other] for other in replicas)
        if stored_value(write) in replicas.values():
            return True
        side, origins = _side(replicas, node), _side(replicas, write.node)
        newest = (received.get((name, origin), COVERS_NOTHING) for name in side for origin in origins)
        return side != origins and max(newest, default=write.called) < write.called

    for write in writes.values():
        if took_effect(write) and any(lacks(node, write) for node in finals[write.key]):
            yield write.key, write


def _disputed_sums(
    spec: Bank | Counter, operations: Sequence[Operation], finals: FinalValues, applied: AppliedUpdates, lost: set[int]
) -> Iterator[DisputedUpdate]:
    """Yield what only some sides report. Where that leaves a gap unexplained, infer from the sums too."""
    entries = {key: list[Posting]() for key in finals} | postings_by_key(spec, operations)
    unexplained = {}
    for key, sums in finals.items():
        copies = [applied[key][node] for node in sums] if key in applied else []
        reported = [entry for entry in entries[key] if len({entry.op.id in ids for ids in copies}) > 1]
        yield from ((key, op) for op, _ in reported if took_effect(op))
        in_doubt = [entry for entry in entries[key] if not (took_effect(entry.op) or had_no_effect(entry.op))]
        explained = sum(abs(amount) * op.attempts for op, amount in (*reported, *in_doubt)) if copies else 0
        if explained < max(sums.values()) - min(sums.values()):
            unexplained[key] = sums
    if isinstance(spec, Counter):
        yield from _disputed_adds(entries, unexplained, spec.initial, lost)
    else:
        yield from _disputed_payments(operations, unexplained)


def _disputed_adds(
    entries: PostingsByKey, finals: FinalValues, initial: int, lost: set[int]
) -> Iterator[DisputedUpdate]:
    """Yield as many adds as the lowest count lacks, beyond those that no replica has: the latest from other sides."""
    for key, replicas in finals.items():
        lowest, highest = min(replicas.values()), max(replicas.values())
        gap = min(highest, final_bounds(entries[key], initial)[0]) - lowest
        latest_first = entries[key][::-1]
        for op, amount in sorted(latest_first, key=lambda entry: replicas.get(entry.op.node or "") == lowest):
            if gap > 0 and took_effect(op) and op.id not in lost:
                gap -= amount
                yield key, op


def _disputed_payments(operations: Sequence[Operation], finals: FinalValues) -> Iterator[DisputedUpdate]:
    """Yield, for each pair of replicas, what their sides have acknowledged since they parted.

    Deposits and withdrawals cancel out, so the size of a gap says little about how many are missing. Instead, the pair
    is taken to have parted at the latest moment that best explains the gaps in all its accounts.
    """
    updates = [op for op in reversed(operations) if op.f not in READ_OPERATIONS and took_effect(op)]
    entries = [(key, op, amount) for op in updates for key, amount in postings(op) if key in finals]
    for a, b in combinations(dict.fromkeys(node for replicas in finals.values() for node in replicas), 2):
        gaps = {key: sums[a] - sums[b] for key, sums in finals.items() if {a, b} <= sums.keys() and sums[a] != sums[b]}
        apart: list[DisputedUpdate] = []  # latest first
        least = unexplained = sum(map(abs, gaps.values()))
        best_count = 0
        for key, op, amount in entries:
            sums = finals[key]
            if key in gaps and (own := sums.get(op.node or "")) in (sums[a], sums[b]):
                gap = gaps[key] - (amount if own == sums[a] else -amount)
                unexplained += abs(gap) - abs(gaps[key])
                gaps[key] = gap
                apart.append((key, op))
                if unexplained < least:
                    least, best_count = unexplained, len(apart)
        yield from apart[:best_count]
