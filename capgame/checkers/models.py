"""The registry of all models, in the order in which the help lists them.

The register models are declared here, from linearizability down to the session guarantees. They also accept feeds,
which they treat as registers. Every other model is declared next to its check function, and only listed here.
"""

from __future__ import annotations

from dataclasses import replace

from capgame.checkers import final_read_models
from capgame.checkers import transactions as isolation
from capgame.checkers.history.formats.kafka import is_pair
from capgame.checkers.numeric import bank, counter, pn_counter
from capgame.checkers.numeric.final_reads import with_guessed_final_reads
from capgame.checkers.objects import append_kv, kafka, queues, unique_ids
from capgame.checkers.registers import causal, causal_convergence, feeds, linearizable, sequential, sessions
from capgame.checkers.registers.fallback import with_fallback_proofs
from capgame.checkers.reservations import lock, mutex, tickets
from capgame.checkers.sets import linearizable as sets
from capgame.checkers.sets import set_full
from capgame.checkers.source_models import ETCD_MODEL, VERSIONED_MODEL, with_etcd_support
from capgame.checkers.specs.coverage import operations_matching
from capgame.checkers.specs.guesses import register_doubt
from capgame.checkers.specs.model import MODELS, InitialValueSpec, Model
from capgame.checkers.specs.object_types import ANY_TYPE, CAS_REGISTER_TYPE, REGISTER_TYPE, ObjectType, ValueSpec
from capgame.checkers.transactions import long_fork, multi_register
from capgame.i18n import tr_lazy
from capgame.values.sequential import CAS, READ

FEED_TYPE = ObjectType("feed", {"read": ValueSpec("[post friends]", is_pair), "post": ANY_TYPE, "set-acl": ANY_TYPE})
# A write's response cannot be wrong. A read of nil counts as a response.
REGISTER_OBSERVATIONS = operations_matching("read", lambda op: op.f in (READ, CAS), nil=True)

REGISTER_MODEL = Model(
    id="register",
    title=tr_lazy("models.register"),
    definition=tr_lazy("models.register-definition"),
    paper="Gibbons and Korach, Testing Shared Memories, SIAM J. Computing 26(4), 1997",
    complexity="O(n log n) if every value is written once to its key, else that of cas-register",
    judge=with_etcd_support(feeds.with_feed_support(linearizable.check_register)),
    reads_etcd=True,
    things=(REGISTER_TYPE, FEED_TYPE),
    telling=REGISTER_OBSERVATIONS,
    begins=InitialValueSpec.KEY_BY_KEY,
    doubt=register_doubt,
)
CAS_REGISTER_MODEL = Model(
    id="cas-register",
    title=tr_lazy("models.cas-register"),
    definition=tr_lazy("models.cas-register-definition"),
    paper="Herlihy and Wing, Linearizability, ACM TOPLAS 12(3), 1990; Lowe, Testing for linearizability, 2017",
    complexity="NP-complete; linear where the search need not guess, O(n log n) on keys without a cas",
    judge=with_etcd_support(feeds.with_feed_support(linearizable.check_register)),
    reads_etcd=True,
    things=(CAS_REGISTER_TYPE, FEED_TYPE),
    telling=REGISTER_OBSERVATIONS,
    workloads=("register", "config", "linearizable-register", "lin-kv"),
    begins=InitialValueSpec.KEY_BY_KEY,
    doubt=register_doubt,
)
SEQUENTIAL_MODEL = Model(
    id="sequential",
    title=tr_lazy("models.sequential"),
    definition=tr_lazy("models.sequential-definition"),
    paper="Lamport, How to Make a Multiprocessor Computer That Correctly Executes Multiprocess Programs, IEEE "
    "Trans. Computers C-28, 1979",
    complexity="NP-complete; most histories take a few rounds of O(n sessions) set operations",
    judge=feeds.with_feed_support(sequential.check_sequential),
    things=(CAS_REGISTER_TYPE, FEED_TYPE),
    telling=REGISTER_OBSERVATIONS,
    begins=InitialValueSpec.KEY_BY_KEY,
    doubt=register_doubt,
)
CAUSAL_MODEL = Model(
    id="causal",
    title=tr_lazy("models.causal"),
    definition=tr_lazy("models.causal-definition"),
    paper="Bouajjani, Enea, Guerraoui and Hamza, On Verifying Causal Consistency, POPL 2017",
    complexity="O(n sessions); if values were written twice, only what breaks it or is sequential is decided",
    judge=feeds.with_feed_support(with_fallback_proofs(causal.check_causal)),
    things=(CAS_REGISTER_TYPE, FEED_TYPE),
    telling=REGISTER_OBSERVATIONS,
    workloads=("feed",),
    begins=InitialValueSpec.KEY_BY_KEY,
    doubt=register_doubt,
)
TRANSACTIONAL_CAUSAL_MODEL = Model(
    id="transactional-causal",
    title=tr_lazy("models.causal-snapshot"),
    definition=tr_lazy("models.causal-snapshot-definition"),
    paper="Akkoorath et al., Cure: Strong Semantics Meets High Availability and Low Latency, ICDCS 2016",
    complexity="O(n sessions); if values were written twice, only what breaks it is decided",
    judge=feeds.with_feed_support(causal.check_causal, at_once=True),
    things=(FEED_TYPE,),
    telling=REGISTER_OBSERVATIONS,
)
CAUSAL_CONVERGENCE_MODEL = Model(
    id="causal-convergence",
    title=tr_lazy("models.causal-plus"),
    definition=tr_lazy("models.causal-plus-definition"),
    paper="Bouajjani, Enea, Guerraoui and Hamza, On Verifying Causal Consistency, POPL 2017",
    complexity="O(n sessions); if values were written twice, only what breaks it or is sequential is decided",
    judge=feeds.with_feed_support(with_fallback_proofs(causal_convergence.check_causal_convergence)),
    things=(CAS_REGISTER_TYPE, FEED_TYPE),
    telling=REGISTER_OBSERVATIONS,
    begins=InitialValueSpec.KEY_BY_KEY,
    doubt=register_doubt,
)
SESSIONS_MODEL = Model(
    id="sessions",
    title=tr_lazy("models.sessions"),
    definition=tr_lazy("models.sessions-definition"),
    paper="Terry et al., Session Guarantees for Weakly Consistent Replicated Data, PDIS 1994",
    complexity="O(n sessions); if values were written twice, only what breaks it or is sequential is decided",
    judge=feeds.with_feed_support(with_fallback_proofs(sessions.check_sessions)),
    things=(CAS_REGISTER_TYPE, FEED_TYPE),
    telling=REGISTER_OBSERVATIONS,
    begins=InitialValueSpec.KEY_BY_KEY,
    doubt=register_doubt,
)


__all__ = ["MODELS", "Model"]

_ALL_MODELS = (
    REGISTER_MODEL,
    CAS_REGISTER_MODEL,
    append_kv.APPEND_KV_MODEL,
    SEQUENTIAL_MODEL,
    CAUSAL_MODEL,
    TRANSACTIONAL_CAUSAL_MODEL,
    CAUSAL_CONVERGENCE_MODEL,
    SESSIONS_MODEL,
    sets.SET_MODEL,
    counter.COUNTER_MODEL,
    bank.BANK_MODEL,
    tickets.TICKETS_MODEL,
    lock.LOCK_MODEL,
    isolation.LIST_APPEND_MODEL,
    isolation.RW_REGISTER_MODEL,
    final_read_models.DURABILITY_MODEL,
    final_read_models.CONVERGENCE_MODEL,
    set_full.SET_FULL_MODEL,
    replace(pn_counter.PN_COUNTER_MODEL, judge=with_guessed_final_reads(pn_counter.PN_COUNTER_MODEL.judge)),
    queues.QUEUE_MODEL,
    queues.TOTAL_QUEUE_MODEL,
    kafka.KAFKA_MODEL,
    unique_ids.UNIQUE_IDS_MODEL,
    mutex.MUTEX_MODEL,
    mutex.REENTRANT_MODEL,
    mutex.FENCED_MODEL,
    mutex.REENTRANT_FENCED_MODEL,
    long_fork.LONG_FORK_MODEL,
    multi_register.MULTI_REGISTER_MODEL,
    ETCD_MODEL,
    VERSIONED_MODEL,
)
MODELS.update({model.id: model for model in _ALL_MODELS})
# The default model for each workload. A model's own id counts as a workload name, unless another model claims it.
MODEL_ID_BY_WORKLOAD = {id_: id_ for id_ in MODELS} | {
    workload: model.id for model in _ALL_MODELS for workload in model.workloads
}
