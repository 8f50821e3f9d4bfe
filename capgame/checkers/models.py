"""Every model that a history can be judged by, in the order in which help lists them.

A model is declared beside its judge, with the operations that it takes (`model.py`): a new one is a file, and a line
here.
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace

from capgame.checkers import _append_kv as append_kv
from capgame.checkers import _consistency as consistency
from capgame.checkers import (
    bank_referee,
    counter_referee,
    endings,
    lock_referee,
    tickets_referee,
)
from capgame.checkers import set as sets
from capgame.checkers._jepsen import kafka, long_fork, multi_register, mutexes, queues, set_full, unique_ids
from capgame.checkers.model import MODELS, Model, misfit
from capgame.checkers.sentence import listed
from capgame.checkers.transactions import isolation
from capgame.checkers.verdict import Budget, Kind, Result, Verdict
from capgame.history.formats.values import may_be_keyed
from capgame.history.operation import Completion, Operation, Recorded
from capgame.values.sequential import CAS, DIFFERS, READ, WRITE
from capgame.words import say

__all__ = ["MODELS", "Model"]

_ALL = (
    consistency.REGISTER_MODEL,
    consistency.CAS_REGISTER_MODEL,
    append_kv.MODEL,
    consistency.SEQUENTIAL,
    consistency.CAUSAL,
    consistency.TRANSACTIONAL_CAUSAL,
    consistency.CAUSAL_CONVERGENCE,
    consistency.SESSIONS,
    sets.MODEL,
    counter_referee.MODEL,
    bank_referee.MODEL,
    tickets_referee.MODEL,
    lock_referee.MODEL,
    isolation.LIST_APPEND_MODEL,
    isolation.RW_REGISTER_MODEL,
    endings.DURABILITY,
    endings.CONVERGENCE,
    set_full.MODEL,
    counter_referee.PN_MODEL,
    queues.MODEL,
    queues.TOTAL_MODEL,
    kafka.MODEL,
    unique_ids.MODEL,
    mutexes.MODEL,
    mutexes.REENTRANT_MODEL,
    mutexes.FENCED_MODEL,
    mutexes.REENTRANT_FENCED_MODEL,
    long_fork.MODEL,
    multi_register.MODEL,
)
MODELS.update({model.id: model for model in _ALL})
# What judges a history that says of what workload it is: a model's own name counts, unless another takes it.
OF_WORKLOAD = {id_: id_ for id_ in MODELS} | {workload: model.id for model in _ALL for workload in model.workloads}


# ── What a verdict leans on: how it would be if the history were read, or judged, in another way.
#
# A source leaves things unsaid (`history/formats/source.py`), and one reading is taken. Where the verdict would be the
# other one, the reader is told which was taken and how to ask for the other. The same goes for a model that a system
# never promised, where there is one that allows what was charged.
#
# Complexity: a check of the history for each other way; none is tried on more than OPERATIONS_MAX operations.

OPERATIONS_MAX = 100_000
STEPS = 500_000
REGISTERS = ("register", "cas-register", "sequential")


def otherwise(model: Model, recorded: Recorded, judged: Result, said: frozenset[str]) -> Iterator[str]:
    """One line for each. `said` are the options with which somebody told how to read the history."""
    undecided = judged.verdict is Verdict.UNKNOWN and not model.untested(recorded)
    if undecided or len(recorded.operations) > OPERATIONS_MAX:
        return
    if model.id in REGISTERS and not recorded.workload:
        if "--initial" not in said:
            yield from _initial(model, recorded, judged)
        if "--failed-cas" not in said:
            yield from _failed_cas(model, recorded, judged)
    if judged.verdict is Verdict.INVALID:
        if model.id in REGISTERS and "--values" not in said:
            yield from _keyed(model, recorded)
        yield from _texts(recorded, judged)
        if {anomaly.kind for anomaly in judged.anomalies} <= {Kind.STALE_READ, Kind.NEW_OLD_INVERSION}:
            late = [MODELS[it] for it in model.late]
            able = [it.id for it in late if not misfit(recorded, it.things) and _verdict(it, recorded) is Verdict.VALID]
            if able:
                yield say("checkers.late-reads", able=listed(able, "or"))


def _verdict(model: Model, recorded: Recorded) -> Verdict:
    return model.if_tested(recorded, model.judge(recorded, Budget(STEPS))).verdict


def _initial(model: Model, recorded: Recorded, judged: Result) -> Iterator[str]:
    """Knossos' samples begin as 0, Jepsen's keys as nil."""
    taken, other = ("nil", 0) if recorded.initial is None else ("0", None)
    if recorded.initial in (None, 0) and any(_expects(op, 0) for op in recorded.operations):
        verdict = _verdict(model, replace(recorded, initial=other))
        if verdict not in (judged.verdict, Verdict.UNKNOWN):
            spelt = "nil" if other is None else other
            said = say(
                "checkers.other-beginning", taken=taken, spelt=spelt, verdict=say(f"pages.verdict-{verdict.value}")
            )
            yield f"{said}: --initial {spelt}"


def _expects(op: Operation, value: int) -> bool:
    if op.completion is not Completion.OK:
        return False
    return (op.value if op.f == READ else op.value[0] if op.f == CAS else None) == value


def _keyed(model: Model, recorded: Recorded) -> Iterator[str]:
    """A register of pairs may be many registers, where no question names a key."""
    told = [op for op in recorded.operations if op.f == WRITE or op.completion is Completion.OK]
    if any(op.key or not may_be_keyed(op.f, None, op.value) for op in told):
        return
    split = [replace(op, key=str(op.value[0]), value=op.value[1]) for op in told if len(op.value) == 2]
    if len(split) == len(told) and _verdict(model, replace(recorded, operations=split, initial=None)) is Verdict.VALID:
        yield say("checkers.other-values")


def _failed_cas(model: Model, recorded: Recorded, judged: Result) -> Iterator[str]:
    """For Jepsen it did not happen; in Porcupine's reading of etcd's logs it found another value."""
    failed = {op.id for op in recorded.operations if op.f == CAS and op.completion is Completion.FAIL}
    differs = any(op.no for op in recorded.operations if op.id in failed)
    no = "" if differs else DIFFERS
    told = [replace(op, no=no) if op.id in failed else op for op in recorded.operations]
    verdict = _verdict(model, replace(recorded, operations=told)) if failed else judged.verdict
    if verdict not in (judged.verdict, Verdict.UNKNOWN):
        yield say(
            "checkers.cas-differed" if differs else "checkers.cas-did-nothing",
            verdict=say(f"pages.verdict-{verdict.value}"),
        )


def _texts(recorded: Recorded, judged: Result) -> Iterator[str]:
    """A number that was written and came back as a text, or the other way round."""
    phantoms = {anomaly.operations[0] for anomaly in judged.anomalies if anomaly.kind is Kind.PHANTOM_READ}
    found = next((op for op in recorded.operations if op.id in phantoms and type(op.value) in (int, str)), None)
    if found is None:
        return
    written = (op for op in recorded.operations if op.f == WRITE and op.key == found.key)
    other = str if type(found.value) is int else int
    alike = next((op for op in written if type(op.value) is other and str(op.value) == str(found.value)), None)
    if alike is not None:
        where = say("checkers.in-line", line=recorded.lines[alike.id - 1]) if recorded.lines else ""
        yield say("checkers.look-alike", value=_quoted(found.value), where=where, written=_quoted(alike.value))


def _quoted(value: int | str) -> str:
    return (
        say("checkers.the-text-of", value=value)
        if isinstance(value, str)
        else say("checkers.the-number-of", value=value)
    )
