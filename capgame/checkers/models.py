"""Every model that a history can be judged by, in the order in which help lists them.

A model is declared beside its judge, with the operations that it takes (`model.py`): a new one is a file, and a line
here.
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace

from capgame.checkers import (
    _collections,
    _kafka,
    _key_values,
    bank_referee,
    cas_register,
    counter_referee,
    endings,
    lock_referee,
    register_referee,
    sequential_consistency,
    tickets_referee,
)
from capgame.checkers import _key_values as append_kv
from capgame.checkers import causal_referee as causal
from capgame.checkers import set as sets
from capgame.checkers import transactions as isolation
from capgame.checkers.model import (
    ANYTHING,
    CAS_REGISTER,
    MODELS,
    REGISTER,
    Begins,
    Model,
    ObjectType,
    Takes,
    is_pair,
    misfit,
    telling,
)
from capgame.checkers.sentence import listed
from capgame.checkers.sequential_consistency import or_short_proof
from capgame.checkers.verdict import Budget, Kind, Result, Verdict
from capgame.history.operation import Completion, Operation, Recorded
from capgame.history.values import may_be_keyed
from capgame.values.sequential import CAS, DIFFERS, READ, WRITE
from capgame.words import later, say

# ── The consistency models of registers, from linearizable down to the session guarantees. All of them take feeds for
# the registers that they are. What each asserts, its proof and its blemishes stand at the head of the file of its
# judge.

FEED = ObjectType("feed", {"read": Takes("[post friends]", is_pair), "post": ANYTHING, "set-acl": ANYTHING})
# A write says nothing that could be wrong; a read of nil is right, and is an answer.
OF_REGISTERS = telling("read", lambda op: op.f in (READ, CAS), nil=True)

REGISTER_MODEL = Model(
    id="register",
    title=later("models.register"),
    definition=later("models.register-definition"),
    paper="Gibbons and Korach, Testing Shared Memories, SIAM J. Computing 26(4), 1997",
    complexity="O(n log n) if every value is written once to its key, else that of cas-register",
    judge=register_referee.checked(register_referee.check),
    things=(REGISTER, FEED),
    telling=OF_REGISTERS,
    begins=Begins.KEY_BY_KEY,
)
CAS_REGISTER_MODEL = Model(
    id="cas-register",
    title=later("models.cas-register"),
    definition=later("models.cas-register-definition"),
    paper="Herlihy and Wing, Linearizability, ACM TOPLAS 12(3), 1990; Lowe, Testing for linearizability, 2017",
    complexity="NP-complete; linear where the search need not guess, O(n log n) on keys without a cas",
    judge=register_referee.checked(cas_register.check),
    things=(CAS_REGISTER, FEED),
    telling=OF_REGISTERS,
    workloads=("register", "config", "linearizable-register", "lin-kv"),
    begins=Begins.KEY_BY_KEY,
)
SEQUENTIAL = Model(
    id="sequential",
    title=later("models.sequential"),
    definition=later("models.sequential-definition"),
    paper="Lamport, How to Make a Multiprocessor Computer That Correctly Executes Multiprocess Programs, IEEE "
    "Trans. Computers C-28, 1979",
    complexity="NP-complete; most histories take a few rounds of O(n sessions) set operations",
    judge=register_referee.checked(sequential_consistency.sequential_check),
    things=(CAS_REGISTER, FEED),
    telling=OF_REGISTERS,
    begins=Begins.KEY_BY_KEY,
)
CAUSAL = Model(
    id="causal",
    title=later("models.causal"),
    definition=later("models.causal-definition"),
    paper="Bouajjani, Enea, Guerraoui and Hamza, On Verifying Causal Consistency, POPL 2017",
    complexity="O(n sessions); if values were written twice, only what breaks it or is sequential is decided",
    judge=register_referee.checked(or_short_proof(causal.check)),
    things=(CAS_REGISTER, FEED),
    telling=OF_REGISTERS,
    workloads=("feed",),
    begins=Begins.KEY_BY_KEY,
)
TRANSACTIONAL_CAUSAL = Model(
    id="transactional-causal",
    title=later("models.causal-snapshot"),
    definition=later("models.causal-snapshot-definition"),
    paper="Akkoorath et al., Cure: Strong Semantics Meets High Availability and Low Latency, ICDCS 2016",
    complexity="O(n sessions); if values were written twice, only what breaks it is decided",
    judge=register_referee.checked(causal.check, at_once=True),
    things=(FEED,),
    telling=OF_REGISTERS,
)
CAUSAL_CONVERGENCE = Model(
    id="causal-convergence",
    title=later("models.causal-plus"),
    definition=later("models.causal-plus-definition"),
    paper="Bouajjani, Enea, Guerraoui and Hamza, On Verifying Causal Consistency, POPL 2017",
    complexity="O(n sessions); if values were written twice, only what breaks it or is sequential is decided",
    judge=register_referee.checked(or_short_proof(causal.causal_convergence_check)),
    things=(CAS_REGISTER, FEED),
    telling=OF_REGISTERS,
    begins=Begins.KEY_BY_KEY,
)
SESSIONS = Model(
    id="sessions",
    title=later("models.sessions"),
    definition=later("models.sessions-definition"),
    paper="Terry et al., Session Guarantees for Weakly Consistent Replicated Data, PDIS 1994",
    complexity="O(n sessions); if values were written twice, only what breaks it or is sequential is decided",
    judge=register_referee.checked(or_short_proof(causal.sessions_check)),
    things=(CAS_REGISTER, FEED),
    telling=OF_REGISTERS,
    begins=Begins.KEY_BY_KEY,
)


# ── All models, by their names.

__all__ = ["MODELS", "Model"]

_ALL = (
    REGISTER_MODEL,
    CAS_REGISTER_MODEL,
    append_kv.APPEND_KV,
    SEQUENTIAL,
    CAUSAL,
    TRANSACTIONAL_CAUSAL,
    CAUSAL_CONVERGENCE,
    SESSIONS,
    sets.MODEL,
    counter_referee.MODEL,
    bank_referee.MODEL,
    tickets_referee.MODEL,
    lock_referee.MODEL,
    isolation.LIST_APPEND_MODEL,
    isolation.RW_REGISTER_MODEL,
    endings.DURABILITY,
    endings.CONVERGENCE,
    _collections.SET_FULL,
    counter_referee.PN_MODEL,
    _collections.MODEL,
    _collections.TOTAL_MODEL,
    _kafka.MODEL,
    _collections.UNIQUE_IDS,
    lock_referee.MUTEX_MODEL,
    lock_referee.REENTRANT_MODEL,
    lock_referee.FENCED_MODEL,
    lock_referee.REENTRANT_FENCED_MODEL,
    _key_values.LONG_FORK,
    _key_values.MULTI_REGISTER,
)
MODELS.update({model.id: model for model in _ALL})
# What judges a history that says of what workload it is: a model's own name counts, unless another takes it.
OF_WORKLOAD = {id_: id_ for id_ in MODELS} | {workload: model.id for model in _ALL for workload in model.workloads}


# ── What a verdict leans on: how it would be if the history were read, or judged, in another way.
#
# A source leaves things unsaid (`history/source.py`), and one reading is taken. Where the verdict would be the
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
