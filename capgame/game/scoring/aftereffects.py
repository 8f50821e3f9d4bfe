"""Finds the reads that were wrong only because an update had been lost or applied twice.

Every later read of such a key is wrong. While the run lasts, that looks the same as a replica that lags, so only the
final reads can tell these apart.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace

from capgame.checkers.anomaly import Anomaly
from capgame.checkers.budget import unlimited_budget
from capgame.checkers.events import had_no_effect, iter_events, took_effect
from capgame.checkers.final_state import FinalState
from capgame.checkers.numeric.bank import postings
from capgame.checkers.numeric.counter import add_postings
from capgame.checkers.numeric.ledger import SumLedger
from capgame.checkers.online import OnlineChecker, replay_anomalies
from capgame.checkers.value_types import is_number
from capgame.checkers.weak_models import PostingsFunction
from capgame.history.operation import Operation
from capgame.values.sequential import READ_OPERATIONS, Bank, Cart, Counter, Tickets
from capgame.workloads.base import Workload


def explained_reads(
    workload: Workload, model: str, ending: FinalState, losses: Sequence[Anomaly], reads: Sequence[Anomaly]
) -> set[int]:
    """Return ids of operations that are right, given the `losses` of one key. `reads` are its stale reads."""
    if ending.finals.get(losses[0].key) == {}:
        return set()  # nobody answered, so no final value explains a read
    if isinstance(workload.sequential, Bank | Counter):
        return _explained_sums(workload.sequential, ending, losses[0].key)
    if isinstance(workload.sequential, Cart | Tickets):
        return _explained_sets(workload.referee(model), ending, losses)
    lost = {loss.operations[0] for loss in losses}
    missed = (ending.operations[read.operations[0] - 1] for read in reads if lost.intersection(read.operations[1:]))
    return {read.id for read in missed if read.value in ending.finals[read.key].values()}


def _explained_sets(checker: OnlineChecker, ending: FinalState, losses: Sequence[Anomaly]) -> set[int]:
    """Check the key's history again without the elements that were lost or came back."""
    elements = {ending.operations[loss.operations[0] - 1].value for loss in losses}
    rest = [
        replace(op, value=tuple(item for item in op.value if item not in elements)) if type(op.value) is tuple else op
        for op in ending.operations
        if op.key == losses[0].key and (op.f in READ_OPERATIONS or op.value not in elements)
    ]
    still_wrong = {anomaly.operations[0] for anomaly in replay_anomalies(checker, rest, unlimited_budget())}
    return {op.id for op in rest if op.f in READ_OPERATIONS} - still_wrong


def _explained_sums(spec: Bank | Counter, ending: FinalState, key: str) -> set[int]:
    """Return the reads that are off in the same direction as the final sum, and by no more."""
    ledger = SumLedger(spec.initial, unlimited_budget())
    reads = list(_read_bounds(ledger, postings if isinstance(spec, Bank) else add_postings, ending.operations, key))
    sums = ending.finals[key].values()
    shortfall, surplus = max(0, ledger.low(ledger.must) - max(sums)), max(0, min(sums) - ledger.high(ledger.must))
    explained = set()
    for read, low, high in reversed(reads):
        if low - shortfall <= read.value <= high + surplus:
            explained.add(read.id)
        if isinstance(spec, Counter):  # it only grows, so what this read shows had not been lost before
            shortfall = min(shortfall, max(0, high - read.value))
    return explained


def _read_bounds(
    ledger: SumLedger, postings_of: PostingsFunction, operations: Sequence[Operation], key: str
) -> Iterator[tuple[Operation, int, int]]:
    """Enter the key's updates in the ledger, and yield each read with its lowest and highest valid result."""
    for invoked, op in iter_events(operations):
        if op.f in READ_OPERATIONS:
            if invoked:
                ledger.ask(op)
            elif op.key == key and is_number(op.value):
                totals = ledger.asked(op)
                yield op, ledger.low(totals), ledger.high(totals)
        elif amount := dict(postings_of(op)).get(key):
            if invoked:
                ledger.begin(op, amount)
            elif took_effect(op):
                ledger.happened(op)
            elif had_no_effect(op):
                ledger.withdrawn(op)
