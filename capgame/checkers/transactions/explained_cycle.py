"""A dependency cycle as a sentence, a drawing and JSON data.

┌─▶ T12  process 3  r 5 [1 2], append 7 4
│    │  rw: T12 read 5 as [1 2], without the 3 that T15 appended
│    ▼
│   T15  process 1  append 5 3
│    │  realtime: T15 was answered before T12 was asked
└────┘
"""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

from capgame.checkers.history.recorded import RecordedHistory
from capgame.checkers.transactions.cycles import DependencyCycle
from capgame.checkers.transactions.evidence import EdgeReason, TransactionEvidence
from capgame.checkers.transactions.graph import PROCESS, REALTIME, RELATION_NAMES
from capgame.checkers.transactions.micro_operations import format_edn, format_transaction, line_of, transaction_name
from capgame.i18n import tr

MAX_STEPS_DESCRIBED = 5  # in one sentence


class ExplainedCycle:
    """A cycle with the reason for each edge. It starts with the stale reader, which is blamed, not the writer."""

    def __init__(self, cycle: DependencyCycle, evidence: TransactionEvidence, recorded: RecordedHistory) -> None:
        self.cycle = cycle = cycle.rotated_to_reader()
        self.operations = [recorded.operations[index] for index in cycle.transactions]
        self.names = [transaction_name(op, recorded) for op in self.operations]
        self._lines = [line_of(op, recorded) for op in self.operations]
        self._reasons = [self._reason(index, relation, evidence) for index, relation in enumerate(cycle.relations)]

    def _reason(self, index: int, relation: int, evidence: TransactionEvidence) -> EdgeReason:
        next_ = (index + 1) % len(self.operations)
        before, after = self.operations[index], self.operations[next_]
        if relation == PROCESS:
            message = tr("txn.process-order", process=before.process, one=self.names[index], other=self.names[next_])
            return EdgeReason(message)
        if relation == REALTIME:
            return EdgeReason(tr("txn.realtime-order", one=self.names[index], other=self.names[next_]))
        return evidence.because(before, after, relation)

    def sentence(self) -> str:
        """Describe the cycle in one sentence, abbreviating a long one."""
        clauses = [reason.message for reason in self._reasons[:MAX_STEPS_DESCRIBED]]
        more = len(self._reasons) - len(clauses)
        text = tr("words.semicolon").join(clauses) + (tr("txn.more-steps", more=more) if more else "")
        return tr("txn.cycle", steps=text, first=self.names[0])

    def drawing(self) -> Iterator[str]:
        """Yield the lines of a drawing that lists each transaction with the reason why it precedes the next."""
        where = tr("txn.cycle-line", first=self.names[0], line=self._lines[0]) if self._lines[0] else ""
        yield tr("txn.smallest-cycle", kind=self.cycle.kind, where=where)
        width = max(map(len, self.names))
        for index, (op, relation) in enumerate(zip(self.operations, self.cycle.relations, strict=True)):
            if index:
                yield "│    ▼"
            process = tr("judge.process", number=op.process)
            yield f"{'│  ' if index else '┌─▶'} {self.names[index]:{width}}  {process}  {format_transaction(op)}"
            yield f"│    │  {RELATION_NAMES[relation]}: {self._reasons[index].message}"
        yield "└────┘"

    def facts(self) -> dict[str, Any]:
        """Return the cycle as JSON data, with transactions identified by operation id."""
        ids = [op.id for op in self.operations]
        steps = zip(ids, ids[1:] + ids[:1], self.cycle.relations, self._reasons, strict=True)
        return {
            "kind": self.cycle.kind.value,
            "transactions": [
                {"id": op.id, "line": line, "name": name, "process": op.process, "steps": format_transaction(op)}
                for op, line, name in zip(self.operations, self._lines, self.names, strict=True)
            ],
            "steps": [
                {
                    "from": source,
                    "to": target,
                    "relation": RELATION_NAMES[relation],
                    "key": _format_edge_key(reason),
                    "sentence": reason.message,
                }
                for source, target, relation, reason in steps
            ],
        }


def _format_edge_key(reason: EdgeReason) -> str | None:
    return None if reason.key is None else format_edn(reason.key)
