"""The consistency models of registers, from linearizable down to the session guarantees. All of them take feeds for the
registers that they are. What each asserts, its proof and its blemishes stand at the head of the file of its judge."""

from __future__ import annotations

from capgame.checkers import (
    cas_register,
    feed_referee,
    register_referee,
    sequential_consistency,
)
from capgame.checkers import causal_referee as causal
from capgame.checkers.model import (
    ANYTHING,
    CAS_REGISTER,
    REGISTER,
    Begins,
    Model,
    ObjectType,
    Takes,
    is_pair,
)
from capgame.checkers.sequential_consistency import or_short_proof
from capgame.checkers.stats import telling
from capgame.values.sequential import CAS, READ

FEED = ObjectType("feed", {"read": Takes("[post friends]", is_pair), "post": ANYTHING, "set-acl": ANYTHING})
# A write says nothing that could be wrong; a read of nil is right, and is an answer.
OF_REGISTERS = telling("read", lambda op: op.f in (READ, CAS), nil=True)

REGISTER_MODEL = Model(
    id="register",
    title="Linearizable register",
    definition="each operation takes effect at one instant between its call and its return; a read returns the "
    "value written last",
    paper="Gibbons and Korach, Testing Shared Memories, SIAM J. Computing 26(4), 1997",
    complexity="O(n log n) if every value is written once to its key, else that of cas-register",
    judge=feed_referee.checked(register_referee.check),
    things=(REGISTER, FEED),
    telling=OF_REGISTERS,
    begins=Begins.KEY_BY_KEY,
)
CAS_REGISTER_MODEL = Model(
    id="cas-register",
    title="Linearizable register with compare-and-set",
    definition="each operation takes effect at one instant between its call and its return; a cas (old, new) sets "
    "the register to new if it was old, and else is answered that it differs",
    paper="Herlihy and Wing, Linearizability, ACM TOPLAS 12(3), 1990; Lowe, Testing for linearizability, 2017",
    complexity="NP-complete; linear where the search need not guess, O(n log n) on keys without a cas",
    judge=feed_referee.checked(cas_register.check),
    things=(CAS_REGISTER, FEED),
    telling=OF_REGISTERS,
    workloads=("register", "config", "linearizable-register", "lin-kv"),
    begins=Begins.KEY_BY_KEY,
)
SEQUENTIAL = Model(
    id="sequential",
    title="Sequential consistency",
    definition="one order of all operations on all registers, in which every session keeps its own, explains every "
    "answer",
    paper="Lamport, How to Make a Multiprocessor Computer That Correctly Executes Multiprocess Programs, IEEE "
    "Trans. Computers C-28, 1979",
    complexity="NP-complete; most histories take a few rounds of O(n sessions) set operations",
    judge=feed_referee.checked(sequential_consistency.sequential_check),
    things=(CAS_REGISTER, FEED),
    telling=OF_REGISTERS,
    begins=Begins.KEY_BY_KEY,
)
CAUSAL = Model(
    id="causal",
    title="Causal consistency",
    definition="there is a causal order that holds every session's own order, and a read returns what some order "
    "of the writes before it leaves in its key",
    paper="Bouajjani, Enea, Guerraoui and Hamza, On Verifying Causal Consistency, POPL 2017",
    complexity="O(n sessions); if values were written twice, only what breaks it or is sequential is decided",
    judge=feed_referee.checked(or_short_proof(causal.check)),
    things=(CAS_REGISTER, FEED),
    telling=OF_REGISTERS,
    workloads=("feed",),
    begins=Begins.KEY_BY_KEY,
)
TRANSACTIONAL_CAUSAL = Model(
    id="transactional-causal",
    title="Transactional causal consistency",
    definition="causal, and all that one read returns (post and list of a feed) is as of one moment",
    paper="Akkoorath et al., Cure: Strong Semantics Meets High Availability and Low Latency, ICDCS 2016",
    complexity="O(n sessions); if values were written twice, only what breaks it is decided",
    judge=feed_referee.checked(causal.check, at_once=True),
    things=(FEED,),
    telling=OF_REGISTERS,
)
CAUSAL_CONVERGENCE = Model(
    id="causal-convergence",
    title="Causal convergence (causal+)",
    definition="causal, and one total order of all operations holds the causal order and says for every read which "
    "of the writes that it knows wins",
    paper="Bouajjani, Enea, Guerraoui and Hamza, On Verifying Causal Consistency, POPL 2017",
    complexity="O(n sessions); if values were written twice, only what breaks it or is sequential is decided",
    judge=feed_referee.checked(or_short_proof(causal.causal_convergence_check)),
    things=(CAS_REGISTER, FEED),
    telling=OF_REGISTERS,
    begins=Begins.KEY_BY_KEY,
)
SESSIONS = Model(
    id="sessions",
    title="Session guarantees",
    definition="on each key: read your writes, monotonic reads, monotonic writes, writes follow reads, as far as "
    "clients can prove the order of versions",
    paper="Terry et al., Session Guarantees for Weakly Consistent Replicated Data, PDIS 1994",
    complexity="O(n sessions); if values were written twice, only what breaks it or is sequential is decided",
    judge=feed_referee.checked(or_short_proof(causal.sessions_check)),
    things=(CAS_REGISTER, FEED),
    telling=OF_REGISTERS,
    begins=Begins.KEY_BY_KEY,
)
