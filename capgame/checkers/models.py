"""Every model that a history can be judged by: one row each, in the order in which help lists them.

A row's `judge` is a pure function of a recorded history. It says valid, invalid or unknown, spends at most its budget,
and never guesses. Those of registers take feeds for the registers that they are. What a model asserts, its proof and
its blemishes stand at the head of the file that holds it. `check` is for histories that come from outside: it refuses
those of other objects than the model's own.
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace

from capgame.checkers import (
    append_kv,
    bank_referee,
    cas_register,
    causal,
    counter_referee,
    endings,
    feed_referee,
    lock_referee,
    register_referee,
    sequential_consistency,
    tickets_referee,
)
from capgame.checkers import model as objects
from capgame.checkers import set as sets
from capgame.checkers.jepsen import kafka, long_fork, multi_register, mutexes, pn_counter, queues, set_full, unique_ids
from capgame.checkers.model import MODELS, Model, misfit
from capgame.checkers.sentence import listed
from capgame.checkers.sequential_consistency import or_short_proof
from capgame.checkers.stats import answers, telling
from capgame.checkers.sums import in_decimals
from capgame.checkers.transactions import isolation as transactions
from capgame.checkers.verdict import Budget, Kind, Result, Verdict
from capgame.history.formats.values import may_be_keyed
from capgame.history.operation import Completion, Operation, Recorded
from capgame.values.sequential import CAS, DIFFERS, READ, READS, WRITE

# ── The rows of these models in the table of all (`models.py`).

JEPSEN = "Kingsbury, Jepsen's {} checker"
SEARCH = "NP-complete; linear where the search need not guess"
LOCKED = answers("acquire", "release")

ROWS = (
    Model(
        id="set-full",
        title="Set whose reads may come late",
        definition="every element that was known to be there is in the last reads; before, a read may lack it, but "
        "none shows one that nobody tried to add",
        paper=JEPSEN.format("set-full"),
        complexity="O(reads elements)",
        judge=set_full.check,
        things=(objects.GROWING,),
        telling=answers("read", "view"),
    ),
    Model(
        id="pn-counter",
        title="Counter whose reads may come late",
        definition="a final read is the sum of what was acknowledged and some of what may have happened",
        paper="Kingsbury, Maelstrom's pn-counter and g-counter",
        complexity="O(n), and the number of sums that adds without an end make possible",
        judge=in_decimals(pn_counter.check),
        things=(objects.COUNTER,),
        telling=answers("read"),
    ),
    Model(
        id="queue",
        title="Queue",
        definition="everything that comes out was sent in before, and comes out once",
        paper=JEPSEN.format("queue"),
        complexity="O(n)",
        judge=queues.queue,
        things=(objects.QUEUE,),
        telling=answers("dequeue"),
    ),
    Model(
        id="total-queue",
        title="Queue that is emptied at the end",
        definition="everything that was acknowledged comes out, and nothing that nobody sent in",
        paper=JEPSEN.format("total-queue"),
        complexity="O(n)",
        judge=queues.total_queue,
        things=(objects.QUEUE,),
        telling=answers("enqueue", "dequeue", "drain"),
    ),
    Model(
        id="kafka",
        title="Logs that are sent to and polled",
        definition="each offset of a log has one message, what was sent before a polled message is polled as well, and "
        "clients go on in the order of the log",
        paper=JEPSEN.format("kafka"),
        complexity="O(n log n)",
        judge=kafka.check,
        things=(objects.LOGS,),
        explains=True,
    ),
    Model(
        id="unique-ids",
        title="Generator of unique ids",
        definition="no id is given out twice",
        paper=JEPSEN.format("unique-ids"),
        complexity="O(n)",
        judge=unique_ids.check,
        things=(objects.IDS,),
        telling=answers("generate"),
    ),
    Model(
        id="mutex",
        title="Lock without leases",
        definition="nobody is given a lock that somebody has, and nobody gives back one that nobody has",
        paper="Kingsbury, Knossos' mutex; Herlihy and Wing, Linearizability, ACM TOPLAS 12(3), 1990",
        complexity=SEARCH,
        judge=mutexes.mutex,
        things=(objects.MUTEX,),
        telling=LOCKED,
    ),
    Model(
        id="reentrant-mutex",
        title="Reentrant lock",
        definition="who has the lock may be given it again, up to `times`, and gives it back as often",
        paper="Jepsen's tests of Hazelcast",
        complexity=SEARCH,
        judge=mutexes.reentrant_mutex,
        things=(objects.REENTRANT,),
        telling=LOCKED,
    ),
    Model(
        id="fenced-mutex",
        title="Lock with fencing tokens",
        definition="a lock that only its holder gives back, each time with a token above all before",
        paper="Jepsen's tests of Hazelcast; Kleppmann, How to do distributed locking, 2016",
        complexity=SEARCH,
        judge=mutexes.fenced_mutex,
        things=(objects.MUTEX,),
        telling=LOCKED,
    ),
    Model(
        id="reentrant-fenced-mutex",
        title="Reentrant lock with fencing tokens",
        definition="both: who is given the lock again keeps his token",
        paper="Jepsen's tests of Hazelcast",
        complexity=SEARCH,
        judge=mutexes.reentrant_fenced_mutex,
        things=(objects.REENTRANT,),
        telling=LOCKED,
    ),
    Model(
        id="long-fork",
        title="No long fork",
        definition="no two reads of some keys saw the writes to them arrive in opposite orders",
        paper="Kingsbury, Jepsen's long-fork; Sovran et al., Transactional Storage for Geo-replicated Systems, 2011",
        complexity="O(n log n)",
        judge=long_fork.check,
        things=(objects.REGISTERS,),
        explains=True,
        telling=long_fork.TELLS,
    ),
    Model(
        id="multi-register",
        title="Registers read and written together",
        definition="each transaction takes effect at one instant between its call and its return",
        paper="Kingsbury, Knossos' multi-register; Herlihy and Wing, Linearizability, ACM TOPLAS 12(3), 1990",
        complexity=SEARCH,
        judge=multi_register.check,
        things=(objects.REGISTERS,),
        explains=True,
        telling=multi_register.TELLS,
    ),
)


# ── models

__all__ = ["MODELS", "Model"]

# A write says nothing that could be wrong; a read of nil is right, and is an answer.
OF_REGISTERS = telling("read", lambda op: op.f in (READ, CAS), nil=True)

_ROWS = (
    Model(
        id="register",
        title="Linearizable register",
        definition="each operation takes effect at one instant between its call and its return; a read returns the "
        "value written last",
        paper="Gibbons and Korach, Testing Shared Memories, SIAM J. Computing 26(4), 1997",
        complexity="O(n log n) if every value is written once to its key, else that of cas-register",
        judge=feed_referee.checked(register_referee.check),
        things=(objects.REGISTER, objects.FEED),
        telling=OF_REGISTERS,
    ),
    Model(
        id="cas-register",
        title="Linearizable register with compare-and-set",
        definition="each operation takes effect at one instant between its call and its return; a cas (old, new) sets "
        "the register to new if it was old, and else is answered that it differs",
        paper="Herlihy and Wing, Linearizability, ACM TOPLAS 12(3), 1990; Lowe, Testing for linearizability, 2017",
        complexity="NP-complete; linear where the search need not guess, O(n log n) on keys without a cas",
        judge=feed_referee.checked(cas_register.check),
        things=(objects.CAS_REGISTER, objects.FEED),
        telling=OF_REGISTERS,
    ),
    Model(
        id="append-kv",
        title="Linearizable texts",
        definition="each operation takes effect at one instant between its call and its return; a get returns what the "
        "updates before it have made",
        paper="Herlihy and Wing, Linearizability, ACM TOPLAS 12(3), 1990; Lowe, Testing for linearizability, 2017",
        complexity="NP-complete; linear where a text can be cut into appended pieces in one way",
        judge=append_kv.check,
        things=(objects.TEXTS,),
        telling=answers("get"),
    ),
    Model(
        id="sequential",
        title="Sequential consistency",
        definition="one order of all operations on all registers, in which every session keeps its own, explains every "
        "answer",
        paper="Lamport, How to Make a Multiprocessor Computer That Correctly Executes Multiprocess Programs, IEEE "
        "Trans. Computers C-28, 1979",
        complexity="NP-complete; most histories take a few rounds of O(n sessions) set operations",
        judge=feed_referee.checked(sequential_consistency.sequential_check),
        things=(objects.CAS_REGISTER, objects.FEED),
        telling=OF_REGISTERS,
    ),
    Model(
        id="causal",
        title="Causal consistency",
        definition="there is a causal order that holds every session's own order, and a read returns what some order "
        "of the writes before it leaves in its key",
        paper="Bouajjani, Enea, Guerraoui and Hamza, On Verifying Causal Consistency, POPL 2017",
        complexity="O(n sessions); if values were written twice, only what breaks it or is sequential is decided",
        judge=feed_referee.checked(or_short_proof(causal.check)),
        things=(objects.CAS_REGISTER, objects.FEED),
        telling=OF_REGISTERS,
    ),
    Model(
        id="transactional-causal",
        title="Transactional causal consistency",
        definition="causal, and all that one read returns (post and list of a feed) is as of one moment",
        paper="Akkoorath et al., Cure: Strong Semantics Meets High Availability and Low Latency, ICDCS 2016",
        complexity="O(n sessions); if values were written twice, only what breaks it is decided",
        judge=feed_referee.checked(causal.check, at_once=True),
        things=(objects.FEED,),
        telling=OF_REGISTERS,
    ),
    Model(
        id="causal-convergence",
        title="Causal convergence (causal+)",
        definition="causal, and one total order of all operations holds the causal order and says for every read which "
        "of the writes that it knows wins",
        paper="Bouajjani, Enea, Guerraoui and Hamza, On Verifying Causal Consistency, POPL 2017",
        complexity="O(n sessions); if values were written twice, only what breaks it or is sequential is decided",
        judge=feed_referee.checked(or_short_proof(causal.causal_convergence_check)),
        things=(objects.CAS_REGISTER, objects.FEED),
        telling=OF_REGISTERS,
    ),
    Model(
        id="sessions",
        title="Session guarantees",
        definition="on each key: read your writes, monotonic reads, monotonic writes, writes follow reads, as far as "
        "clients can prove the order of versions",
        paper="Terry et al., Session Guarantees for Weakly Consistent Replicated Data, PDIS 1994",
        complexity="O(n sessions); if values were written twice, only what breaks it or is sequential is decided",
        judge=feed_referee.checked(or_short_proof(causal.sessions_check)),
        things=(objects.CAS_REGISTER, objects.FEED),
        telling=OF_REGISTERS,
    ),
    Model(
        id="set",
        title="Set",
        definition="each element by itself is linearizable: it is there from its add on until it is removed, and views "
        "show it while it is there",
        paper="Kingsbury, Jepsen's set-full checker; Gibbons and Korach, Testing Shared Memories, SIAM J. Computing "
        "26(4), 1997",
        complexity="O(elements shown + elements there) for a view, O(1) for an update",
        judge=sets.check,
        things=(objects.SET,),
        telling=answers("read", "view"),
    ),
    Model(
        id="counter",
        title="Counter",
        definition="a read lies between what was acknowledged before it was asked and what was sent before it was "
        "answered",
        paper="Kingsbury, Jepsen's counter checker",
        complexity="O(n), and O(operations open at once) for each add that fails",
        judge=in_decimals(counter_referee.check),
        things=(objects.COUNTER,),
        telling=answers("read"),
    ),
    Model(
        id="bank",
        title="Bank",
        definition="snapshots sum to one total; withdrawals are covered, and balances lie between what must and what "
        "may have been booked",
        paper="Kingsbury, Jepsen's bank test; O'Neil, The Escrow Transactional Method, ACM TODS 11(4), 1986",
        complexity="O(n), and O(operations open at once) for each update that fails",
        judge=in_decimals(bank_referee.check),
        things=(objects.BANK,),
        telling=bank_referee.TELLS,
    ),
    Model(
        id="tickets",
        title="Box office",
        definition="never more tickets are reserved at once than there are seats, and no acknowledged reservation is "
        "unknown to a later list",
        paper="O'Neil, The Escrow Transactional Method, ACM TODS 11(4), 1986",
        complexity="that of a set, and O(operations open at once) for each update that fails",
        judge=tickets_referee.check,
        things=(objects.TICKETS,),
        telling=answers("list", "read", "reserve", "cancel"),
    ),
    Model(
        id="lock",
        title="Lock",
        definition="no job is done at the resource after a newer holder of the lock did one; without jobs, no two "
        "hold it at once",
        paper="Burrows, The Chubby Lock Service, OSDI 2006; Kleppmann, How to do distributed locking, 2016",
        complexity="O(log n) for a job, O(1) for all else",
        judge=lock_referee.check,
        things=(objects.LOCK,),
        telling=lock_referee.tells,
    ),
    Model(
        id="list-append",
        title="Transactions that append to lists",
        definition="no anomaly that the isolation level forbids, strict-serializable unless consistency-model says "
        "another: no cycle of who overwrote, read or did not see whom, and no read of what was not committed",
        paper="Kingsbury and Alvaro, Elle: Inferring Isolation Anomalies from Experimental Observations, VLDB 14(3), "
        "2020; Adya, Weak Consistency, MIT 1999",
        complexity="O(n); to find the smallest cycle, what the budget allows",
        judge=transactions.list_append,
        things=(objects.LIST_APPEND,),
        explains=True,
    ),
    Model(
        id="rw-register",
        title="Transactions that overwrite registers",
        definition="the same as list-append, as far as reads show the order of versions: the initial state came before "
        "every write, and what a transaction read before what it wrote",
        paper="Kingsbury and Alvaro, Elle: Inferring Isolation Anomalies from Experimental Observations, VLDB 14(3), "
        "2020; Adya, Weak Consistency, MIT 1999",
        complexity="O(n); to find the smallest cycle, what the budget allows",
        judge=transactions.rw_register,
        things=(objects.RW_REGISTER,),
        explains=True,
    ),
    Model(
        id="durability",
        title="Durability",
        definition="after the last update, final reads still show what was acknowledged",
        paper="Kingsbury, Jepsen's set checker",
        complexity="O(n); subset sum where money or counts are missing",
        judge=in_decimals(endings.check_durability),
        things=objects.DURABLE,
        telling=endings.tells_of_durability,
    ),
    Model(
        id="convergence",
        title="Convergence",
        definition="after the last update, all final reads of a key are equal",
        paper="Shapiro et al., Conflict-free Replicated Data Types, SSS 2011",
        complexity="O(n)",
        judge=endings.check_convergence,
        telling=telling("read", lambda op: op.f in READS),
    ),
)
MODELS.update({model.id: model for model in (*_ROWS, *ROWS)})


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
LATE = {"set": ("set-full", "durability"), "counter": ("pn-counter", "durability")}  # models that allow late reads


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
            late = [MODELS[it] for it in LATE.get(model.id, ())]
            able = [it.id for it in late if not misfit(recorded, it.things) and _verdict(it, recorded) is Verdict.VALID]
            if able:
                yield f"reads may come late under --model {listed(able, 'or')}, which it keeps"


def _verdict(model: Model, recorded: Recorded) -> Verdict:
    return model.if_tested(recorded, model.judge(recorded, Budget(STEPS))).verdict


def _initial(model: Model, recorded: Recorded, judged: Result) -> Iterator[str]:
    """Knossos' samples begin as 0, Jepsen's keys as nil."""
    taken, other = ("nil", 0) if recorded.initial is None else ("0", None)
    if recorded.initial in (None, 0) and any(_expects(op, 0) for op in recorded.operations):
        verdict = _verdict(model, replace(recorded, initial=other))
        if verdict not in (judged.verdict, Verdict.UNKNOWN):
            spelt = "nil" if other is None else other
            said = f"keys were taken to begin as {taken}; if they begin as {spelt} it is {verdict.value}"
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
        yield "values were taken as they are; if they are [key value] it is valid: --values keyed"


def _failed_cas(model: Model, recorded: Recorded, judged: Result) -> Iterator[str]:
    """For Jepsen it did not happen; in Porcupine's reading of etcd's logs it found another value."""
    failed = {op.id for op in recorded.operations if op.f == CAS and op.completion is Completion.FAIL}
    differs = any(op.no for op in recorded.operations if op.id in failed)
    no = "" if differs else DIFFERS
    told = [replace(op, no=no) if op.id in failed else op for op in recorded.operations]
    verdict = _verdict(model, replace(recorded, operations=told)) if failed else judged.verdict
    if verdict not in (judged.verdict, Verdict.UNKNOWN):
        ways = ("to have found another value", "did not happen", "nothing")
        taken, otherwise_, option = ways if differs else ("not to have happened", "found another value", "differs")
        yield f"a failed cas was taken {taken}; if it {otherwise_} it is {verdict.value}: --failed-cas {option}"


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
        where = f" (line {recorded.lines[alike.id - 1]})" if recorded.lines else ""
        yield f"{_quoted(found.value)} was answered, and {_quoted(alike.value)} was written{where}"


def _quoted(value: int | str) -> str:
    return f'the text "{value}"' if isinstance(value, str) else f"the number {value}"
