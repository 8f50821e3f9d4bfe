"""Notes on the assumptions that a verdict depends on.

History formats leave some things open, such as the initial value or the meaning of a failed cas, and the reader picks
one interpretation. If another would reverse the verdict, a note says which option selects it. A note also names weaker
models that allow the reported anomalies.

Each alternative costs one more check, so histories above `MAX_RECHECKED_OPERATIONS` get no notes.
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace

from capgame.checkers.anomaly import AnomalyKind
from capgame.checkers.budget import CheckBudget
from capgame.checkers.specs.model import MODELS, Model
from capgame.checkers.specs.nil_reads import is_key_value_history, nil_reads_as_initial_value
from capgame.checkers.specs.object_types import find_type_mismatch
from capgame.checkers.verdict import CheckResult, Verdict
from capgame.compat.members import aliased
from capgame.history.formats.keyed_values import may_be_keyed
from capgame.history.operation import Completion, Operation
from capgame.history.recorded import RecordedHistory
from capgame.i18n import join_names, punctuate, tr
from capgame.values.sequential import CAS, DIFFERS, READ, WRITE

MAX_RECHECKED_OPERATIONS = 100_000
RECHECK_STEPS = 500_000
REGISTER_MODEL_IDS = ("register", "cas-register", "sequential")


@aliased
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
            yield from _nil_read_notes(model, recorded, judged)
        if "--failed-cas" not in given_options:
            yield from _failed_cas_notes(model, recorded, judged)
    if judged.verdict is Verdict.INVALID:
        if model.id in REGISTER_MODEL_IDS and "--values" not in given_options:
            yield from _keyed_value_notes(model, recorded)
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
    """Try the other usual initial value: Knossos' samples start at 0, and Jepsen's keys at nil."""
    assumed, other = ("nil", 0) if recorded.initial is None else ("0", None)
    if recorded.initial in (None, 0) and any(_observed_value_is(op, 0) for op in recorded.operations):
        verdict = _recheck(model, replace(recorded, initial=other))
        if verdict not in (judged.verdict, Verdict.UNKNOWN):
            other_text = "nil" if other is None else other
            message = tr(
                "checkers.other-beginning",
                taken=assumed,
                spelt=other_text,
                verdict=tr(f"pages.verdict-{verdict.value}"),
            )
            yield punctuate("{}: {}", message, f"--initial {other_text}")


def _nil_read_notes(model: Model, recorded: RecordedHistory, judged: CheckResult) -> Iterator[str]:
    left_out = judged.verdict is Verdict.VALID and recorded.silent and is_key_value_history(recorded)
    if left_out and _recheck(model, nil_reads_as_initial_value(recorded)) is Verdict.INVALID:
        yield tr("verdict.nil-would-violate")


def _observed_value_is(op: Operation, value: int) -> bool:
    if op.completion is not Completion.OK:
        return False
    if op.f == READ:
        return bool(op.value == value)
    return op.f == CAS and bool(op.value[0] == value)


def _keyed_value_notes(model: Model, recorded: RecordedHistory) -> Iterator[str]:
    """Try reading values as (key, value) pairs, if no operation names a key."""
    with_values = [op for op in recorded.operations if op.f == WRITE or op.completion is Completion.OK]
    if any(op.key or not may_be_keyed(op.f, None, op.value) for op in with_values):
        return
    split = [replace(op, key=str(op.value[0]), value=op.value[1]) for op in with_values if len(op.value) == 2]
    if (
        len(split) == len(with_values)
        and _recheck(model, replace(recorded, operations=split, initial=None)) is Verdict.VALID
    ):
        yield tr("checkers.other-values")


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
