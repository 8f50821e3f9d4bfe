"""Reads, checks and explains one history, and builds its text and JSON reports."""

from __future__ import annotations

import argparse
import io
import sys
import traceback
import zlib
from collections.abc import Callable, Iterator
from contextlib import AbstractContextManager, contextmanager, nullcontext, suppress
from dataclasses import replace
from pathlib import Path
from typing import Any, BinaryIO

from capgame.api.histories import infer_model, prepare_history
from capgame.checkers.anomaly import AnomalyKind
from capgame.checkers.budget import CheckBudget
from capgame.checkers.explanation.culprit import with_one_culprit
from capgame.checkers.explanation.explainer import AnomalyExplanation, explain_first_anomaly
from capgame.checkers.explanation.minimum_anomalies import minimum_anomaly_count
from capgame.checkers.explanation.nemesis_events import collect_annotations
from capgame.checkers.history.formats.etcd_folder import EtcdReport
from capgame.checkers.history.read import read_history
from capgame.checkers.history.recorded import RecordedHistory
from capgame.checkers.history.source import open_decompressed
from capgame.checkers.registers.initial_state import InitialValueOptions, check_with_initial_values
from capgame.checkers.source_models import stricter_model_note
from capgame.checkers.specs.coverage import count_completions, never_succeeded_warnings
from capgame.checkers.specs.model import InitialValueSpec, Model
from capgame.checkers.specs.sensitivity import MAX_RECHECKED_OPERATIONS, sensitivity_notes
from capgame.checkers.verdict import CheckResult, Verdict
from capgame.cli.checking.json_report import check_document
from capgame.cli.checking.options import (
    INTERPRETATION_ARGUMENTS,
    STDIN,
    CheckPlan,
    model_id_of,
    parse_initial,
    parse_steps,
    validate_initial,
)
from capgame.cli.checking.summary import CheckedHistory
from capgame.cli.checking.text_report import caveats, headline, report_lines, verdict_lines
from capgame.cli.checking.workers import HistoryInput
from capgame.cli.progress import DelayedProgressBar
from capgame.errors import BadInput, Problem, sanitize
from capgame.i18n import tr
from capgame.runtime import gc

SEARCHED_MODEL_IDS = ("append-kv", "cas-register")  # listing their anomalies takes many times as long as the verdict
VERDICT_DELAY_S = 0.1  # a report that takes longer is preceded by its verdict
RETRY_STEPS_FACTOR = 10  # the suggested `--steps`, as a multiple of the budget that ran out


def history_name(history: HistoryInput) -> str:
    if isinstance(history, EtcdReport):
        return history.folder
    return tr("check.stdin") if history == STDIN else history


def check_history(
    plan: CheckPlan, history: HistoryInput, announce: Callable[[str], None] | None = None
) -> CheckedHistory:
    """Check one history. Bad input, running out of memory and crashes are returned in the result, not raised."""
    name = history_name(history)
    try:
        with gc.gc_paused():
            return _check_and_report(plan, history, announce)
    except BadInput as bad_input:
        return CheckedHistory(name, plan.model_id, input_error=bad_input)
    except MemoryError:
        pass  # the traceback keeps the history alive, so build the result after this clause
    except Exception as error:
        why = tr("check.crashed", name=type(error).__name__, error=error)
        return undecided_result(name, plan.model, why)._replace(traceback=traceback.format_exc())
    return undecided_result(name, plan.model, _out_of_memory_message(history))


def _check_and_report(plan: CheckPlan, history: HistoryInput, announce: Callable[[str], None] | None) -> CheckedHistory:
    """Check a history. `announce` receives the start of the report as soon as the verdict is known."""
    options = plan.options
    name = history_name(history)
    is_only_history = plan.history_count == 1
    with progress_bar(name, shown=is_only_history):
        model, prepared = _read_for_model(plan, history)
        # The anomalies take a second pass, if someone is waiting for the verdict and they don't help to decide it.
        verdict_first = announce is not None and model.id in SEARCHED_MODEL_IDS and not options.initial
        recorded, result, retry_option = _check(
            model, prepared, options, verdict_only=options.verdict_only or verdict_first
        )
    verdict = headline(model, recorded, _without_anomalies(result))
    # The counts of anomalies will complete this line. On a terminal the progress bar shows it meanwhile.
    if announce is not None and plan.explains and not sys.stdout.isatty():
        announce(verdict)
    if verdict_first and result.verdict is Verdict.INVALID and not options.verdict_only:
        with progress_bar(verdict, shown=is_only_history, after_s=VERDICT_DELAY_S):
            recorded, result, retry_option = _check(model, prepared, options, verdict_only=False)
    stats = count_completions(recorded)
    warnings = never_succeeded_warnings(stats) if result.verdict is not Verdict.UNKNOWN else ()
    advice = stricter_model_note(model, recorded, result, run=plan.explains)
    recorded = replace(recorded, notes=(*recorded.notes, *warnings, *advice))
    explained: _ExplainedCheck = model, recorded, result, None, None, retry_option
    if plan.explains:
        with progress_bar(verdict, shown=is_only_history, after_s=VERDICT_DELAY_S):
            explained = _explain_if_possible(model, recorded, result, options, retry_option)
    lines = (
        verdict_lines(model, recorded, result, retry_option)
        if options.verdict_only
        else report_lines(*explained, stats)
    )
    document = check_document(*explained, stats) if options.json else None
    if is_only_history:
        return CheckedHistory(name, model.id, explained[2], lines, document, recorded=recorded, stats=stats)
    return CheckedHistory(
        name, model.id, _without_anomalies(result), lines, document, stats=stats, caveats=caveats(recorded, result)
    )


def _read_for_model(plan: CheckPlan, history: HistoryInput) -> tuple[Model, RecordedHistory]:
    options = plan.options
    recorded = _read_history(history, history_name(history), plan.read_options)
    model = plan.model or infer_model(recorded)
    validate_initial(model, options.initial)
    return model, prepare_history(model, recorded, plan.parameters, options.workload, options.ignore_field)


def _check(
    model: Model, recorded: RecordedHistory, options: argparse.Namespace, *, verdict_only: bool
) -> tuple[RecordedHistory, CheckResult, str]:
    """Check a history. The text is the option that may settle an unknown verdict, or ""."""
    budget = replace(CheckBudget.of(len(recorded.operations), parse_steps(options.steps)), verdict_only=verdict_only)
    retry_option = f"--steps {RETRY_STEPS_FACTOR * budget.steps}"
    recorded, result = _check_with_initial_values(model, recorded, budget, parse_initial(options.initial)[1])
    result = model.if_tested(recorded, result)
    retry_option = (
        retry_option if result.verdict is Verdict.UNKNOWN and budget.spent and not model.untested(recorded) else ""
    )
    return recorded, _without_anomalies(result) if options.verdict_only else result, retry_option


def _without_anomalies(result: CheckResult) -> CheckResult:
    """Return the verdict without its anomalies."""
    return replace(result, anomalies=(), lines=(), facts={})


def progress_bar(name: str, *, shown: bool, after_s: float | None = None) -> AbstractContextManager[object]:
    return DelayedProgressBar(name, lambda: None, after_s) if shown else nullcontext()


_ExplainedCheck = tuple[Model, RecordedHistory, CheckResult, AnomalyExplanation | None, int | None, str]


def _explain_if_possible(
    model: Model, recorded: RecordedHistory, result: CheckResult, options: argparse.Namespace, retry_option: str
) -> _ExplainedCheck:
    """Explain the result; if that runs out of memory or stack, add a note instead."""
    try:
        return _explain(model, recorded, result, options, retry_option)
    except MemoryError, RecursionError:
        pass  # the verdict holds without an explanation
    recorded = replace(recorded, notes=(*recorded.notes, tr("check.unexplained")))
    return model, recorded, result, None, None, retry_option


def _explain(
    model: Model, recorded: RecordedHistory, result: CheckResult, options: argparse.Namespace, retry_option: str
) -> _ExplainedCheck:
    if result.explained:
        return model, recorded, result, None, None, retry_option
    start_note = () if options.initial else _nonempty_start_note(model, recorded, result)
    explanation = (
        None if model.explains else explain_first_anomaly(model, recorded, result, collect_annotations(recorded))
    )
    minimum_anomalies = None if model.explains else minimum_anomaly_count(recorded, model.judge, result)
    explicit_options = frozenset(
        argument.name for argument in INTERPRETATION_ARGUMENTS if getattr(options, argument.dest)
    )
    recorded = replace(
        recorded, notes=(*recorded.notes, *start_note, *sensitivity_notes(model, recorded, result, explicit_options))
    )
    if explanation is not None:
        result = with_one_culprit(model, recorded, result, explanation.witness)
    return model, recorded, result, explanation, minimum_anomalies, retry_option


CHUNK_BYTES = MEGABYTE = 1 << 20
BASE_MEMORY_BYTES = 45 * MEGABYTE  # the process's size before reading a history
# Bytes of memory per byte of text and per short line, measured with register histories.
MEMORY_PER_BYTE = 4
MEMORY_PER_LINE = 350


def undecided_result(name: str, model: Model | None, why: str) -> CheckedHistory:
    result = CheckResult(Verdict.UNKNOWN, why=why)
    nothing_known = {"operations": None, "timed": None}
    document = check_document(model, RecordedHistory((), source=name), result, None, None) | nothing_known
    return CheckedHistory(
        name, model_id_of(model), result, [sanitize(tr("check.unjudged", name=name)), f"  {sanitize(why)}"], document
    )


def _out_of_memory_message(history: HistoryInput) -> str:
    needed = None if isinstance(history, EtcdReport) else _estimate_memory_bytes(history)
    if needed is not None:
        return tr("check.no-memory-of", needed=needed // MEGABYTE)
    return tr("check.no-memory")


def _estimate_memory_bytes(path: str) -> int | None:
    """Estimate the memory that checking a file needs. Return None if it cannot be read again, like a pipe."""
    if not Path(path).is_file():
        return None
    size = lines = 0
    with suppress(OSError, EOFError, zlib.error), Path(path).open("rb") as file:
        text, _ = open_decompressed(file)
        while chunk := text.read(CHUNK_BYTES):
            size, lines = size + len(chunk), lines + chunk.count(b"\n")
    return BASE_MEMORY_BYTES + max(MEMORY_PER_BYTE * size, MEMORY_PER_LINE * lines)


def _check_with_initial_values(
    model: Model, recorded: RecordedHistory, budget: CheckBudget, initial: InitialValueOptions | None
) -> tuple[RecordedHistory, CheckResult]:
    """Return the history as it was checked, with any initial values added, and the result."""
    if initial:
        return check_with_initial_values(initial, model, recorded, budget)
    return recorded, model.check(recorded, budget)


def _nonempty_start_note(model: Model, recorded: RecordedHistory, result: CheckResult) -> tuple[str, ...]:
    """Return a note if the history would be valid had its keys started with unknown values."""
    phantom_ids = {anomaly.operations[0] for anomaly in result.anomalies if anomaly.kind is AnomalyKind.PHANTOM_READ}
    if (
        not phantom_ids
        or model.begins is not InitialValueSpec.KEY_BY_KEY
        or len(recorded.operations) > MAX_RECHECKED_OPERATIONS
    ):
        return ()
    phantom_values = {(op.key, str(op.value)) for op in recorded.operations if op.id in phantom_ids}
    if len(phantom_values) > len({key for key, _ in phantom_values}):  # a key can only have had one initial value
        return ()
    budget = CheckBudget.of(len(recorded.operations), None)
    rechecked = check_with_initial_values(InitialValueOptions(unknown=True), model, recorded, budget)[1]
    return (tr("check.not-empty"),) if rechecked.verdict is Verdict.VALID else ()


def _read_history(history: HistoryInput, name: str, read_options: dict[str, Any]) -> RecordedHistory:
    try:
        if isinstance(history, EtcdReport):
            return read_history(history, name, **read_options)
        with _open_input(history) as file:
            return read_history(file, name, **read_options)
    except OSError as error:
        raise BadInput(Problem("history", name, tr("errors.a-readable-file"), error.strerror or "")) from None


@contextmanager
def _open_input(path: str) -> Iterator[BinaryIO]:
    if path == STDIN:
        yield io.BytesIO() if sys.stdin is None else sys.stdin.buffer
        return
    with Path(path).open("rb") as file:
        yield file
