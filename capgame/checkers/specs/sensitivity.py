"""Notes on the assumptions that a verdict depends on.

The tool that wrote a file defines what a failed cas means, and a valid history bears out its initial value, so neither
is a guess (`guesses.py`). If another tool's convention would reverse the verdict, a note says which option selects it.
A note also names weaker models that allow the reported anomalies.

Each alternative costs one more check, so histories above `MAX_RECHECKED_OPERATIONS` get no notes.
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace

from capgame.checkers.anomaly import AnomalyKind
from capgame.checkers.budget import CheckBudget
from capgame.checkers.history.operation import Completion
from capgame.checkers.history.recorded import RecordedHistory
from capgame.checkers.specs.guesses import describe_other_initial_value, with_other_initial_value
from capgame.checkers.specs.model import MODELS, Model
from capgame.checkers.specs.object_types import find_type_mismatch
from capgame.checkers.verdict import CheckResult, Verdict
from capgame.i18n import join_names, tr
from capgame.values.sequential import CAS, DIFFERS, WRITE

MAX_RECHECKED_OPERATIONS = 100_000
RECHECK_STEPS = 500_000
REGISTER_MODEL_IDS = ("register", "cas-register", "sequential")


def sensitivity_notes(
    model: Model, recorded: RecordedHistory, judged: CheckResult, given_options: frozenset[str]
) -> Iterator[str]:
    """Yield a note for each alternative that changes the verdict. `given_options` are those that the user passed."""
    undecided = judged.verdict is Verdict.UNKNOWN and not model.untested(recorded)
    if undecided or len(recorded.operations) > MAX_RECHECKED_OPERATIONS:
        return
    if model.id in REGISTER_MODEL_IDS and not recorded.workload:
        if "--initial" not in given_options:
            yield from _initial_value_notes(model, recorded, judged)
        if "--failed-cas" not in given_options:
            yield from _failed_cas_notes(model, recorded, judged)
    if judged.verdict is Verdict.INVALID:
        yield from _type_confusion_notes(recorded, judged)
        if {anomaly.kind for anomaly in judged.anomalies} <= {AnomalyKind.STALE_READ, AnomalyKind.NEW_OLD_INVERSION}:
            weaker_models = [MODELS[model_id] for model_id in model.late]
            able = [
                weaker.id
                for weaker in weaker_models
                if not find_type_mismatch(recorded, weaker.things) and _recheck(weaker, recorded) is Verdict.VALID
            ]
            if able:
                yield tr("checkers.late-reads", able=join_names(able, "or"))


def _recheck(model: Model, recorded: RecordedHistory) -> Verdict:
    return model.if_tested(recorded, model.judge(recorded, CheckBudget(RECHECK_STEPS, verdict_only=True))).verdict


def _initial_value_notes(model: Model, recorded: RecordedHistory, judged: CheckResult) -> Iterator[str]:
    """Say that a valid history needs the initial value that was assumed."""
    restarted = with_other_initial_value(recorded) if judged.verdict is Verdict.VALID else None
    if restarted is not None and _recheck(model, restarted) is Verdict.INVALID:
        yield describe_other_initial_value(recorded, Verdict.INVALID)


def _failed_cas_notes(model: Model, recorded: RecordedHistory, judged: CheckResult) -> Iterator[str]:
    """Try the other meaning of a failed cas. In Jepsen it did nothing; in Porcupine it saw another value."""
    failed = {op.id for op in recorded.operations if op.f == CAS and op.completion is Completion.FAIL}
    differs = any(op.no for op in recorded.operations if op.id in failed)
    no = "" if differs else DIFFERS
    reinterpreted = [replace(op, no=no) if op.id in failed else op for op in recorded.operations]
    verdict = _recheck(model, replace(recorded, operations=reinterpreted)) if failed else judged.verdict
    if verdict not in (judged.verdict, Verdict.UNKNOWN):
        yield tr(
            "checkers.cas-differed" if differs else "checkers.cas-did-nothing",
            verdict=tr(f"pages.verdict-{verdict.value}"),
        )


def _type_confusion_notes(recorded: RecordedHistory, judged: CheckResult) -> Iterator[str]:
    """Point out a value that was written as a number and read as a string, or the reverse."""
    phantoms = {anomaly.operations[0] for anomaly in judged.anomalies if anomaly.kind is AnomalyKind.PHANTOM_READ}
    read = next((op for op in recorded.operations if op.id in phantoms and type(op.value) in (int, str)), None)
    if read is None:
        return
    written = (op for op in recorded.operations if op.f == WRITE and op.key == read.key)
    other_type = str if type(read.value) is int else int
    lookalike = next((op for op in written if type(op.value) is other_type and str(op.value) == str(read.value)), None)
    if lookalike is not None:
        where = tr("checkers.in-line", line=recorded.lines[lookalike.id - 1]) if recorded.lines else ""
        yield tr(
            "checkers.look-alike",
            value=_describe_typed_value(read.value),
            where=where,
            written=_describe_typed_value(lookalike.value),
        )


def _describe_typed_value(value: int | str) -> str:
    return (
        tr("checkers.the-text-of", value=value) if isinstance(value, str) else tr("checkers.the-number-of", value=value)
    )
