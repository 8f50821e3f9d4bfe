"""Reads and checks a history. `capgame check` runs the same steps, and adds explanations and its other options."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from os import PathLike, fspath
from pathlib import Path
from typing import Any

from capgame.api.argument_types import require_type
from capgame.checkers.anomaly import Anomaly
from capgame.checkers.budget import CheckBudget
from capgame.checkers.history import read as history_reader
from capgame.checkers.history.formats.etcd_folder import EtcdReport, group_reports
from capgame.checkers.history.recorded import RecordedHistory
from capgame.checkers.models import MODEL_ID_BY_WORKLOAD, MODELS
from capgame.checkers.source_models import unchecked_fields, without_compactions
from capgame.checkers.specs.declines import errors_as_declines
from capgame.checkers.specs.model import InitialValueSpec, Model, applicable_models, require_operations
from capgame.checkers.specs.nil_reads import flag_nil_reads, nil_reads_as_empty_strings
from capgame.checkers.specs.skipped_input import ignore_fields
from capgame.checkers.verdict import Verdict
from capgame.errors import BadInput, Problem, suggest_name
from capgame.i18n import join_names, tr
from capgame.runtime import gc

MAX_OPERATION_NAMES = 8  # listed in an error message


@dataclass(frozen=True, slots=True)
class HistoryCheck:
    """The outcome of `check_history`. It is true only if the history is valid."""

    model: str
    verdict: str  # "valid", "invalid" or "unknown"
    why: str  # the first anomaly, or the reason for an unknown verdict
    anomalies: tuple[Anomaly, ...] = field(repr=False)
    notes: tuple[str, ...] = field(repr=False)  # how ambiguities were resolved

    @property
    def valid(self) -> bool:
        return self.verdict == Verdict.VALID.value

    def __bool__(self) -> bool:
        return self.valid


def read_history(path: str | PathLike[str], *, file_format: str | None = None) -> RecordedHistory:
    """Read a history in any format of `capgame check`, which is detected by default. Raises BadInput."""
    return _read_file(fspath(path), None, file_format)


def check_history(
    history: RecordedHistory | str | PathLike[str],
    model: str | None = None,
    *,
    parameters: Mapping[str, Any] | None = None,
    steps: int | None = None,
) -> HistoryCheck:
    """Check a history, or the file that has one, against a model of `capgame check --models`. Raises BadInput.

    The default model is that of the workload which the history names. `steps` limits the search.
    """
    require_type(history, RecordedHistory | str | PathLike, "history", "result.history()")
    requested = None if model is None else find_model(model)
    with gc.gc_paused():
        if not isinstance(history, RecordedHistory):
            history = _read_file(fspath(history), requested, None)
        chosen = requested or infer_model(history)
        history = prepare_history(chosen, history, parameters or {})
        result = chosen.if_tested(history, chosen.check(history, CheckBudget.of(len(history.operations), steps)))
    why = result.anomalies[0].sentence if result.anomalies else result.why
    return HistoryCheck(chosen.id, result.verdict.value, why, result.anomalies, (*history.notes, *result.notes))


def find_model(name: str) -> Model:
    if name not in MODELS:
        raise BadInput(Problem("--model", name, tr("check.a-model"), suggest_name(name, MODELS)))
    return MODELS[name]


def infer_model(recorded: RecordedHistory) -> Model:
    """Return the model for the workload that the history declares. Otherwise raise BadInput, suggesting models."""
    if recorded.workload:
        return model_for_workload(recorded.workload, "--model")
    require_operations(recorded)
    fitting = list(applicable_models(recorded))
    if not fitting:
        names = join_names(list(dict.fromkeys(op.f for op in recorded.operations))[:MAX_OPERATION_NAMES])
        advice = tr("check.models-advice")
        raise BadInput(Problem("history", names, tr("check.judged-by-any"), advice, recorded.source))
    advice = tr("check.fitting", fitting=join_names(fitting, "or"))
    raise BadInput(Problem("--model", "", tr("check.model-given"), advice, missing=True))


def model_for_workload(workload: str, option: str) -> Model:
    if workload not in MODEL_ID_BY_WORKLOAD:
        raise BadInput(Problem(option, workload, tr("check.a-workload"), suggest_name(workload, MODEL_ID_BY_WORKLOAD)))
    return MODELS[MODEL_ID_BY_WORKLOAD[workload]]


def validate_parameters(model: Model, names: Iterable[str]) -> None:
    """Raise BadInput for a parameter that the model does not use."""
    for name in names:
        if name not in model.parameters:
            advice = suggest_name(name, model.parameters) if model.parameters else tr("check.no-parameters")
            raise BadInput(Problem("--parameter", name, tr("check.a-parameter", id=model.id), advice))


def model_read_options(model: Model | None, initial: Any = history_reader.DEFAULT_INITIAL) -> dict[str, Any]:
    """Return the keyword arguments of the history reader that depend on the model."""
    starts_as_text = model and model.begins is InitialValueSpec.TEXT and initial is history_reader.DEFAULT_INITIAL
    return {
        "expected": tuple(model.things[0].operations) if model and model.things else (),
        "initial": "" if starts_as_text else initial,
    }


def prepare_history(
    model: Model,
    recorded: RecordedHistory,
    parameters: Mapping[str, Any],
    workload: str | None = None,
    ignored_fields: Sequence[str] = (),
) -> RecordedHistory:
    """Return the history as the model checks it, with a record of what the model leaves unchecked."""
    validate_parameters(model, parameters)
    if model.begins is InitialValueSpec.TEXT and recorded.initial is None:
        recorded = nil_reads_as_empty_strings(recorded)
    recorded = errors_as_declines(recorded, model.declines)
    recorded = without_compactions(model, flag_nil_reads(recorded, workload or recorded.workload))
    recorded = replace(
        recorded,
        parameters={**recorded.parameters, **parameters},
        skipped=(*recorded.skipped, *unchecked_fields(model, recorded)),
    )
    return ignore_fields(recorded, ignored_fields)


def _read_file(path: str, model: Model | None, file_format: str | None) -> RecordedHistory:
    format_ = None if file_format is None else history_reader.validate_format_name(file_format)
    source, *others = group_reports([path])
    if others:
        raise BadInput(
            Problem("history", path, tr("formats.one-run"), tr("formats.one-run-advice", count=1 + len(others)))
        )
    try:
        if isinstance(source, EtcdReport):
            return history_reader.read_history(source, path, format_, **model_read_options(model))
        with Path(source).open("rb") as file:
            return history_reader.read_history(file, path, format_, **model_read_options(model))
    except OSError as error:
        raise BadInput(Problem("history", path, tr("errors.a-readable-file"), error.strerror or "")) from None
