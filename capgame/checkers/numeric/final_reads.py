"""The eventually consistent counter on a history that does not say which reads are final.

Only final reads must show every add; jepsen.log and history.txt lack the `:final?` mark. The guess is the last read of
each process, if it was invoked after every add and after the last action of the nemesis. A read that is short of the
sum may merely lag, so it makes the verdict unknown. It is invalid only if no subset of the adds comes that far.
"""

from __future__ import annotations

from dataclasses import replace

from capgame.checkers.budget import CheckBudget
from capgame.checkers.events import group_by_key, had_no_effect, took_effect
from capgame.checkers.history.operation import Operation
from capgame.checkers.history.recorded import RecordedHistory
from capgame.checkers.numeric.decimals import to_decimal
from capgame.checkers.value_types import initial_sum, is_number
from capgame.checkers.verdict import CheckFunction, CheckResult, Verdict
from capgame.i18n import tr
from capgame.values.sequential import ADD


def with_guessed_final_reads(check: CheckFunction) -> CheckFunction:
    """Wrap a check that relies on `RecordedHistory.final`."""

    def judge(recorded: RecordedHistory, budget: CheckBudget) -> CheckResult:
        if recorded.final:
            return check(recorded, budget)
        guessed = _guess_final_reads(recorded)
        if not guessed:
            return CheckResult(Verdict.UNKNOWN, why=tr("checkers.no-late-read"))
        result = check(replace(recorded, final=frozenset(guessed)), budget)
        result = replace(result, notes=(*result.notes, tr("verdict.finals-guessed", count=len(guessed))))
        if result.verdict is not Verdict.INVALID:
            return result
        impossible = _unreachable_reads(recorded, list(guessed.values()))
        certain = tuple(anomaly for anomaly in result.anomalies if anomaly.operations[0] in impossible)
        if certain:
            return replace(result, anomalies=certain)
        why = tr("verdict.finals-unsure", sentence=result.anomalies[0].sentence)
        return replace(result, verdict=Verdict.UNKNOWN, anomalies=(), why=why)

    return judge


def _guess_final_reads(recorded: RecordedHistory) -> dict[int, Operation]:
    adds = (op for op in recorded.operations if op.f == ADD)
    last_add = max((op.called if op.returned is None else op.returned for op in adds), default=-1)
    late = [op for op in recorded.operations if op.f != ADD and op.called > last_add and took_effect(op)]
    quiet = [op for op in late if op.called >= recorded.quiet_from] or late
    last = {(op.key, op.process): op for op in quiet}
    return {op.id: op for op in last.values()}


def _unreachable_reads(recorded: RecordedHistory, reads: list[Operation]) -> set[int]:
    """Return the reads that are wrong whether or not they are final."""
    adds = group_by_key(op for op in recorded.operations if op.f == ADD and not had_no_effect(op))
    start = to_decimal(initial_sum(recorded.initial))
    unreachable = set()
    for key, key_reads in group_by_key(reads).items():
        amounts = [to_decimal(op.value) for op in adds.get(key, ())]
        low, high = (
            start + sum(amount for amount in amounts if amount < 0),
            start + sum(amount for amount in amounts if amount > 0),
        )
        unreachable |= {op.id for op in key_reads if not (is_number(op.value) and low <= to_decimal(op.value) <= high)}
    return unreachable
