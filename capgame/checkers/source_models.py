"""Models for histories whose operations carry more than a key and a value (`history/details.py`).

Each such source has a model of its own, which is its default. Any other model checks values only, and the output says
so. `register` and `cas-register` hand an etcd report to etcd's checker if it has more than gets and puts.

The checkers are imported on demand: few histories need them, and every `capgame check` would pay for the import.
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace

from capgame.checkers.budget import CheckBudget
from capgame.checkers.history.details import COMPACT, ETCD, VERSIONED
from capgame.checkers.history.recorded import RecordedHistory
from capgame.checkers.history.skipped import AffectedVerdicts, SkippedInput, SkippedKind
from capgame.checkers.specs.coverage import ALL_REQUESTS
from capgame.checkers.specs.model import InitialValueSpec, Model
from capgame.checkers.verdict import CheckFunction, CheckResult, Verdict
from capgame.errors import BadInput, Problem
from capgame.i18n import tr, tr_lazy
from capgame.values.sequential import READ, WRITE

SOURCE_SPECIFIC_FIELDS = {ETCD: "Revision", VERSIONED: "Version"}  # what only the source's own model checks


def with_etcd_support(check: CheckFunction) -> CheckFunction:
    """Wrap the check of a linearizable register, so that it takes every request of an etcd report."""

    def judge(recorded: RecordedHistory, budget: CheckBudget) -> CheckResult:
        if recorded.workload != ETCD or not recorded.details or _has_only_reads_and_writes(recorded):
            return check(recorded, budget)
        from capgame.checkers.etcd import linearizability

        if not _needs_revisions(recorded):
            return linearizability.check_etcd_values(recorded, budget)
        result = linearizability.check_etcd(recorded, budget)
        return replace(result, notes=(*result.notes, tr("verdict.etcd-revisions-needed")))

    return judge


def without_compactions(model: Model, recorded: RecordedHistory) -> RecordedHistory:
    """Return an etcd report with its compactions skipped, unless the model checks revisions. They change no value."""
    if recorded.workload != ETCD or model.id == ETCD or (model.takes_requests(recorded) and _needs_revisions(recorded)):
        return recorded
    compactions = [op for op in recorded.operations if op.f == COMPACT]
    if not compactions:
        return recorded
    kept = [op for op in recorded.operations if op.f != COMPACT]
    skipped = SkippedInput(SkippedKind.OPERATION, COMPACT, len(compactions), recorded.lines[compactions[0].id - 1])
    return replace(
        recorded,
        operations=[replace(op, id=number) for number, op in enumerate(kept, 1)],
        lines=[recorded.lines[op.id - 1] for op in kept],
        files=[recorded.files[op.id - 1] for op in kept] if recorded.files else (),
        details={number: recorded.details[op.id] for number, op in enumerate(kept, 1)},
        skipped=(*recorded.skipped, skipped),
    )


def unchecked_fields(model: Model, recorded: RecordedHistory) -> Iterator[SkippedInput]:
    """Yield the fields that were read from the file and that this model does not look at."""
    if not recorded.details or model.id == recorded.workload:
        return
    if recorded.workload == VERSIONED:
        yield SkippedInput(SkippedKind.FIELD, SOURCE_SPECIFIC_FIELDS[VERSIONED], len(recorded.details))
    elif not (model.takes_requests(recorded) and _needs_revisions(recorded)):
        understood = model.takes_requests(recorded) or _has_only_reads_and_writes(recorded)
        count = sum(bool(request.response and request.response.revision) for request in recorded.details.values())
        if count or not understood:
            yield SkippedInput(
                SkippedKind.FIELD,
                SOURCE_SPECIFIC_FIELDS[ETCD],
                count,
                doubt=AffectedVerdicts.NONE if understood else AffectedVerdicts.BOTH,
            )


def stricter_model_note(model: Model, recorded: RecordedHistory, result: CheckResult, *, run: bool) -> Iterator[str]:
    """Name the model that checks what this one left out; with `run`, also say if that finds a violation."""
    if result.verdict is Verdict.INVALID or not any(unchecked_fields(model, recorded)):
        return
    source_model = ETCD_MODEL if recorded.workload == ETCD else VERSIONED_MODEL
    field = SOURCE_SPECIFIC_FIELDS[source_model.id].lower()
    starts_empty = recorded.initial in ((None,) if source_model is ETCD_MODEL else (None, "", 0))
    anomalies = (
        source_model.check(recorded, CheckBudget.of(len(recorded.operations))).anomalies if run and starts_empty else ()
    )
    if anomalies:
        yield tr("verdict.stricter-invalid", model=source_model.id, field=field, sentence=anomalies[0].sentence)
    else:
        yield tr("verdict.stricter", model=source_model.id, field=field)


def _has_only_reads_and_writes(recorded: RecordedHistory) -> bool:
    return all(op.f in (READ, WRITE) for op in recorded.operations)


def _needs_revisions(recorded: RecordedHistory) -> bool:
    return any(request.needs_revisions for request in recorded.details.values())


def _require_source(recorded: RecordedHistory, workload: str, expected: str) -> None:
    if recorded.workload != workload or not recorded.details:
        raise BadInput(Problem("history", recorded.source, expected, tr("check.models-advice")))


def _check_etcd(recorded: RecordedHistory, budget: CheckBudget) -> CheckResult:
    from capgame.checkers.etcd import linearizability

    _require_source(recorded, ETCD, tr("verdict.an-etcd-report"))
    return linearizability.check_etcd(recorded, budget)


def _check_versions(recorded: RecordedHistory, budget: CheckBudget) -> CheckResult:
    from capgame.checkers.objects import versioned_register

    _require_source(recorded, VERSIONED, tr("verdict.a-versioned-history"))
    return versioned_register.check_versioned_register(recorded, budget)


ETCD_MODEL = Model(
    id=ETCD,
    title=tr_lazy("models.etcd"),
    definition=tr_lazy("models.etcd-definition"),
    paper="The etcd authors, robustness tests; Herlihy and Wing, Linearizability, ACM TOPLAS 12(3), 1990",
    complexity="NP-complete; linear where every change was acknowledged",
    judge=_check_etcd,
    explains=True,
    telling=lambda _recorded: ALL_REQUESTS,
    reads_etcd=True,
)
VERSIONED_MODEL = Model(
    id=VERSIONED,
    title=tr_lazy("models.versioned-register"),
    definition=tr_lazy("models.versioned-register-definition"),
    paper="MIT 6.5840, key/value labs; Herlihy and Wing, Linearizability, ACM TOPLAS 12(3), 1990",
    complexity="NP-complete; linear where the search need not guess",
    judge=_check_versions,
    explains=True,
    telling=lambda _recorded: ALL_REQUESTS,
    begins=InitialValueSpec.EMPTY,
)
