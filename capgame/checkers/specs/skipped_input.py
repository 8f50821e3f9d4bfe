"""A verdict stands only if nothing that the reader skipped could change it (`history/skipped.py`)."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from dataclasses import replace

from capgame.checkers.budget import CheckBudget
from capgame.checkers.history.operation import INFO
from capgame.checkers.history.recorded import RecordedHistory
from capgame.checkers.history.skipped import NIL_READS, AffectedVerdicts, SkippedInput, SkippedKind
from capgame.checkers.specs import nil_reads
from capgame.checkers.verdict import CheckFunction, CheckResult, Verdict
from capgame.i18n import join_names, tr
from capgame.values.sequential import READ_OPERATIONS

MAX_CAUSES_NAMED = 3  # in the reason of an unknown verdict


def downgrade_if_input_skipped(
    result: CheckResult, recorded: RecordedHistory, judge: CheckFunction, budget: CheckBudget
) -> CheckResult:
    """Return `result`, or an unknown verdict that names what was skipped."""
    if result.verdict is Verdict.UNKNOWN:
        return result
    doubt = AffectedVerdicts.VALID if result.verdict is Verdict.VALID else AffectedVerdicts.INVALID
    causes = [skip for skip in recorded.skipped if doubt in skip.doubt]
    if any(skip.name == NIL_READS for skip in causes) and not nil_reads.nil_reads_could_matter(recorded, judge, budget):
        causes = [skip for skip in causes if skip.name != NIL_READS]
    if not causes:
        return result
    if [skip.name for skip in causes] == [NIL_READS] and nil_reads.is_key_value_history(recorded):
        return CheckResult(Verdict.UNKNOWN, why=tr("verdict.doubted-nil"))
    if result.verdict is Verdict.INVALID and all(skip.calls for skip in causes):
        relaxed = _with_unknown_outcomes(recorded, {call for skip in causes for call in skip.calls})
        again = judge(relaxed, budget)
        if again.verdict is Verdict.INVALID:
            return again
    return CheckResult(Verdict.UNKNOWN, why=_unknown_reason(result.verdict, causes))


def ignore_fields(recorded: RecordedHistory, fields: Collection[str]) -> RecordedHistory:
    """Return the history without any doubt about these fields, which the user says do not matter."""
    names = {name.lower(): name for name in fields}
    skipped = tuple(
        replace(skip, doubt=AffectedVerdicts.NONE) if _field_name(skip) in names else skip for skip in recorded.skipped
    )
    present = {_field_name(skip) for skip in skipped}
    unused = [tr("formats.unused-field", name=name) for key, name in names.items() if key not in present]
    return replace(recorded, skipped=skipped, unused_options=(*recorded.unused_options, *unused))


def _field_name(skipped: SkippedInput) -> str:
    """Return the lower-case name of a skipped field without its qualifier, as in "Err=Busy" or "Value (append)"."""
    return skipped.name.lower().partition("=")[0].partition(" (")[0] if skipped.part is SkippedKind.FIELD else ""


def _with_unknown_outcomes(recorded: RecordedHistory, calls: Collection[int]) -> RecordedHistory:
    operations = [
        replace(op, completion=INFO, no="", value=None if op.f in READ_OPERATIONS else op.value)
        if op.called in calls and op.completion is not None
        else op
        for op in recorded.operations
    ]
    return replace(recorded, operations=operations)


def _unknown_reason(verdict: Verdict, causes: Sequence[SkippedInput]) -> str:
    named = join_names([str(skip) for skip in causes[:MAX_CAUSES_NAMED]])
    reason = tr("verdict.doubted", verdict=tr(f"pages.verdict-{verdict.value}"), skipped=named)
    field = next((skip for skip in causes if skip.part is SkippedKind.FIELD), None)
    if field is not None:
        return tr("verdict.doubted-field", reason=reason, name=field.name[: len(_field_name(field))])
    if any(skip.part is SkippedKind.FILE for skip in causes):
        return tr("verdict.doubted-file", reason=reason)
    return reason
