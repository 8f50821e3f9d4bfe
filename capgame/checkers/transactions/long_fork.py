"""Long forks, as in Jepsen's `long-fork`: two reads that see two writes in opposite orders.

Each key is written once, by its own transaction, and other transactions read groups of keys. Of any two reads of a
group, one must see everything that the other saw. Snapshot isolation requires this, but parallel snapshot isolation
does not. The verdict is unknown if a key is written twice.

Complexity: O(n log n).
"""

from __future__ import annotations

from collections.abc import Sequence
from itertools import pairwise
from typing import Any

from capgame.checkers.anomaly import Anomaly, IsolationAnomalyKind, make_anomaly
from capgame.checkers.budget import CheckBudget
from capgame.checkers.events import took_effect
from capgame.checkers.history.operation import Operation
from capgame.checkers.history.recorded import RecordedHistory
from capgame.checkers.messages.phrases import format_value, from_node, session_name
from capgame.checkers.messages.timed_text import join_names, tr
from capgame.checkers.specs.coverage import operations_matching
from capgame.checkers.specs.model import InitialValueSpec, Model
from capgame.checkers.transactions.micro_operations import READ_NAMES, REGISTER_TRANSACTIONS_TYPE
from capgame.checkers.verdict import CheckResult, Verdict, result_from_anomalies
from capgame.i18n import tr_lazy


def _is_group_read(op: Operation) -> bool:
    return len(op.value) > 1 and all(name in READ_NAMES for name, _, _ in op.value)


GROUP_READS = operations_matching(tr_lazy("checkers.group-read"), _is_group_read)


def check_long_fork(recorded: RecordedHistory, _budget: CheckBudget) -> CheckResult:
    written: set[Any] = set()
    groups: dict[frozenset[Any], list[Operation]] = {}
    for op in recorded.operations:
        for key in (key for name, key, _ in op.value if name not in READ_NAMES):
            if key in written:
                return CheckResult(Verdict.UNKNOWN, why=tr("checkers.fork-twice", key=format_value(key)))
            written.add(key)
        if _is_group_read(op) and took_effect(op):
            groups.setdefault(frozenset(key for _, key, _ in op.value), []).append(op)
    return result_from_anomalies(
        sorted((fork for reads in groups.values() for fork in _find_forks(reads)), key=lambda anomaly: anomaly.at)
    )


def _find_forks(reads: Sequence[Operation]) -> list[Anomaly]:
    """Return an anomaly for each read that misses a write seen by the next smaller read."""
    ordered = sorted(reads, key=lambda op: (len(_keys_seen(op)), op.called))
    return [
        _fork_anomaly(read, other_read)
        for read, other_read in pairwise(ordered)
        if not _keys_seen(read) <= _keys_seen(other_read)
    ]


def _keys_seen(op: Operation) -> frozenset[Any]:
    return frozenset(key for _, key, value in op.value if value is not None)


def _fork_anomaly(read: Operation, other_read: Operation) -> Anomaly:
    first, second = sorted((read, other_read), key=lambda op: op.returned or 0)
    message = tr("checkers.long-fork", one=_describe_read(first, second), other=_describe_read(second, first))
    return make_anomaly(IsolationAnomalyKind.G_NONADJACENT, message, second, first)


def _describe_read(op: Operation, other: Operation) -> str:
    saw = join_names([format_value(key) for key in sorted(_keys_seen(op) - _keys_seen(other), key=str)])
    missed = join_names([format_value(key) for key in sorted(_keys_seen(other) - _keys_seen(op), key=str)])
    return tr("checkers.fork-saw", who=session_name(op), saw=saw, missed=missed, when=from_node(op))


LONG_FORK_MODEL = Model(
    id="long-fork",
    title=tr_lazy("models.long-fork"),
    definition=tr_lazy("models.long-fork-definition"),
    paper="Kingsbury, Jepsen's long-fork; Sovran et al., Transactional Storage for Geo-replicated Systems, 2011",
    complexity="O(n log n)",
    judge=check_long_fork,
    things=(REGISTER_TRANSACTIONS_TYPE,),
    explains=True,
    telling=GROUP_READS,
    begins=InitialValueSpec.EMPTY,
)
