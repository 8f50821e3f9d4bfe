"""An eventually consistent counter, as in Maelstrom's `pn-counter` and `g-counter`. Only final reads are checked.

A final read must return the sum of all acknowledged adds and some subset of those with unknown outcomes. Maelstrom
marks final reads with `:final?`. Without such marks, reads invoked after the last add completed are final.

Complexity: O(n), plus the number of distinct possible sums, up to `MAX_POSSIBLE_SUMS`.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from capgame.checkers.anomaly import AnomalyKind, make_anomaly
from capgame.checkers.budget import CheckBudget
from capgame.checkers.events import group_by_key, had_no_effect, took_effect
from capgame.checkers.history.operation import Operation
from capgame.checkers.history.recorded import RecordedHistory
from capgame.checkers.messages.phrases import format_key, format_value, from_node, session_name
from capgame.checkers.messages.timed_text import tr
from capgame.checkers.numeric.counter import COUNTER_TYPE
from capgame.checkers.numeric.decimals import with_decimal_arithmetic
from capgame.checkers.specs.coverage import operations_named
from capgame.checkers.specs.model import InitialValueSpec, Model
from capgame.checkers.value_types import initial_sum, is_number
from capgame.checkers.verdict import CheckResult, Verdict
from capgame.i18n import tr_lazy
from capgame.values.sequential import ADD

MAX_POSSIBLE_SUMS = 100_000


def check_pn_counter(recorded: RecordedHistory, _budget: CheckBudget) -> CheckResult:
    adds = [op for op in recorded.operations if op.f == ADD]
    finals = list(filter(took_effect, _final_reads(recorded, adds)))
    if not finals:
        why = tr("checkers.no-final-read")
        return CheckResult(Verdict.UNKNOWN, why=why if recorded.final else tr("checkers.no-late-read"))
    anomalies = []
    added = group_by_key(adds)
    for key, reads in group_by_key(finals).items():
        key_adds = added.get(key, [])
        sums = _possible_sums(key_adds, initial_sum(recorded.initial))
        if sums is None:
            why = tr("checkers.too-many-sums", key=format_key(key, tr("checkers.the-counter")), count=len(key_adds))
            return CheckResult(Verdict.UNKNOWN, why=why)
        low, high = min(sums), max(sums)
        for op in reads:
            if not is_number(op.value):
                message = tr(
                    "checkers.read-no-sum", who=session_name(op), value=format_value(op.value), when=from_node(op)
                )
                anomalies.append(make_anomaly(AnomalyKind.PHANTOM_READ, message, op))
            elif op.value not in sums:
                kind = AnomalyKind.LOST_ADD if op.value < low else AnomalyKind.DOUBLE_ADD
                expected = (
                    str(low) if low == high else tr("checkers.one-of-sums", count=len(sums), least=low, most=high)
                )
                message = tr(
                    "checkers.counter-differs", who=session_name(op), value=op.value, when=from_node(op), had=expected
                )
                anomalies.append(make_anomaly(kind, message, op))
    return CheckResult(Verdict.INVALID if anomalies else Verdict.VALID, tuple(anomalies))


def _final_reads(recorded: RecordedHistory, adds: Sequence[Operation]) -> Iterator[Operation]:
    reads = (op for op in recorded.operations if op.f != ADD)
    if recorded.final:
        return (op for op in reads if op.id in recorded.final)
    last = max((op.returned for op in adds if op.returned is not None), default=-1)
    return (op for op in reads if op.called > last)


def _possible_sums(adds: list[Operation], initial: int) -> set[int] | None:
    """Return every sum that the counter may hold, or None if there are too many."""
    sums = {initial + sum(op.value for op in adds if took_effect(op))}
    for op in adds:
        if not took_effect(op) and not had_no_effect(op):
            sums |= {total + op.value for total in sums}
            if len(sums) > MAX_POSSIBLE_SUMS:
                return None
    return sums


PN_COUNTER_MODEL = Model(
    id="pn-counter",
    title=tr_lazy("models.late-counter"),
    definition=tr_lazy("models.late-counter-definition"),
    paper="Kingsbury, Maelstrom's pn-counter and g-counter",
    complexity="O(n), and the number of sums that adds without an end make possible",
    judge=with_decimal_arithmetic(check_pn_counter),
    things=(COUNTER_TYPE,),
    telling=operations_named("read"),
    workloads=("g-counter",),
    begins=InitialValueSpec.NUMBER,
)
