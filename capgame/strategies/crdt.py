"""CRDTs: every replica answers on its own, and replicas' states can always be merged.

After Shapiro, Preguiça, Baquero & Zawirski 2011 (Conflict-Free Replicated Data Types; strong eventual consistency) and
Almeida, Shoker & Baquero 2018 (Delta State Replicated Data Types). Replication is in `gossip/`, the types are in
`values/crdt.py`, and `crdt_types.py` chooses one for each workload.

Rules:
1. An update is acknowledged once it is on the local disk, without contacting any peer.
2. `delta` joins deltas, so duplicates are harmless. `op` ships a counter's operations in order and tracks each actor's
   position, so each counts once. `op-unchecked` does not, so duplicates count twice. Sets and registers always join.
3. Counters and accounts use a PN-counter, carts and box offices an observed-remove set, and registers and feeds a
   last-writer-wins or multi-value register. Compare-and-set and locks need consensus and are not supported.
4. A removal cancels the adds that this replica has seen. If it has seen none, the result is "absent": otherwise an add
   that arrived later would look like a resurrected element.
5. A limit, such as a balance or a seat count, is checked only against the local replica.

Known limitation: an update retried on another replica is applied again, because only the first replica knows its
result.
"""

from __future__ import annotations

from collections.abc import Hashable, Iterable, Mapping, Set
from typing import Any, ClassVar

from capgame.i18n import Reason, ReasonCode, tr, tr_lazy
from capgame.sim.cluster import Cluster
from capgame.sim.disk import DiskLog
from capgame.sim.handlers import on
from capgame.sim.machine import Machine
from capgame.sim.requests import Ok, Read, Refused, Reply, Write
from capgame.strategies.crdt_types import KeyUpdate, crdt_mapping_for, has_concurrent_values
from capgame.strategies.gossip import GossipStrategy
from capgame.strategies.gossip.gossiper import GOSSIP_INTERVAL, GOSSIP_PROBES, Gossiper
from capgame.strategies.gossip.inspector import GossipInspector, included_updates
from capgame.strategies.gossip.log import DeltaLog
from capgame.strategies.gossip.messages import Delta, GossipAck
from capgame.strategies.gossip.states import KeyStates, ReplyCache
from capgame.strategies.inspector import SettledCopy, is_register, note_increment
from capgame.strategies.knob import Choice, FailureMode, Risk, declare_knobs
from capgame.strategies.mechanisms import (
    LOST_DISK,
    OWN_COPY,
    REPEATED_RETRY,
    SKEWED_TIMESTAMPS,
    UNCOORDINATED,
    sight_if_stamped_early,
)
from capgame.strategies.stored import record_version
from capgame.strategies.strategy import NodeStatus, Strategy
from capgame.values.crdt import MVRegister, ORSet, PNCounter
from capgame.values.move_kind import MoveKind
from capgame.values.sequential import ABSENT, CAS, REMOVE, Feed, Lock, Register, SequentialSpec, State, StepResult
from capgame.values.vector import total_count
from capgame.values.write_order import MergedVersion

LWW = "lww"


TYPE = Choice(
    name="type",
    default="delta",
    words=("delta", "op", "op-unchecked"),
    live=False,
    help=tr_lazy("strategies.crdt-ships"),
    risks={
        "delta": Risk(tr_lazy("strategies.crdt-deltas")),
        "op": Risk(tr_lazy("strategies.crdt-once")),
        "op-unchecked": Risk(tr_lazy("strategies.crdt-twice"), FailureMode.WRONG),
    },
    leaves={"op-unchecked": tr_lazy("strategies.crdt-leaves")},
)
REGISTER = Choice(
    name="register",
    default="lww",
    words=("lww", "mv"),
    live=False,
    help=tr_lazy("strategies.crdt-register"),
    risks={
        "lww": Risk(tr_lazy("strategies.crdt-lww"), FailureMode.WRONG),
        "mv": Risk(tr_lazy("strategies.crdt-mv")),
    },
)


class CrdtStates(KeyStates):
    """The CRDT state of each key. `shape` maps the workload's data type to that CRDT."""

    def __init__(self, node: Strategy) -> None:
        shape = crdt_mapping_for(node.sequential, node.knob(TYPE) != "delta", node.knob(REGISTER))
        assert shape is not None, "a data type without a CRDT must be rejected before the run"
        super().__init__(node.disk, shape.empty)
        self.node, self.shape = node, shape
        self.joins = self.passes_on = shape.joins
        self.counts_once = not shape.joins and node.knob(TYPE) == "op"
        self.may_split = type(shape.empty) is MVRegister
        self._value_cache: dict[str, tuple[Any, State]] = {}  # cache: key -> (CRDT state, value computed from it)

    def shown(self, key: str) -> State:
        """Return the key's value as a client sees it."""
        state = self.get(key)
        cached_state, value = self._value_cache.get(key, (None, None))
        if cached_state is not state:
            value = self.shape.value(state, self.node.sequential)
            self._value_cache[key] = state, value
        return value

    def remember_set(self, key: str, elements: State) -> None:
        """Keep a set's value after a local update, to save sorting thousands of elements again."""
        if type(state := self.get(key)) is ORSet and state is not self._value_cache.get(key, (state,))[0]:
            self._value_cache[key] = state, elements

    def merge(self, delta: Delta) -> bool:
        previous = self.get(delta.key)
        state = self.shape.merge(previous, delta.state)
        if self.may_split and has_concurrent_values(state):
            self.node.reached("concurrent-values-kept")
        for identity in delta.identities:
            self.summed(delta.key).append(identity)
        return (state is not previous or state is self.empty) and self.keep(delta.key, state)

    def is_newer(self, delta: Delta) -> bool:
        state = self.get(delta.key)
        return not self.joins or self.shape.merge(state, delta.state) != state

    def version_of(self, delta: Delta, value: State) -> MergedVersion:
        """Return, for the checkers, the version of a write of `value` that this replica has just made."""
        # The delta of a multi-value register names only the values that it replaces directly.
        state = self.get(delta.key) if self.may_split else delta.state
        return MergedVersion(value, state, self._merged_value)

    def _merged_value(self, state: Any, other: Any) -> State:
        return self.shape.value(self.shape.merge(state, other), self.node.sequential)

    def summed(self, key: str) -> DiskLog:
        """Return the identities in a sum of operations, each as often as it was added.

        Only the ledger reads them. They are on disk so that a crash takes them back together with the sum.
        """
        return self.disk.log(f"summed {key}")

    def full_state(self) -> tuple[Delta, ...]:
        deltas = super().full_state()
        if not self.joins:
            for delta in deltas:
                delta.identities = tuple(self.summed(delta.key))
        return deltas

    def reset(self, key: str) -> None:
        super().reset(key)
        self.summed(key).cut(0)


class CrdtInspector(GossipInspector):
    """Tells the ledger which updates a replica's CRDT includes."""

    def copy_versions(self, name: str, key: str) -> Iterable[Hashable] | None:
        states = self._states(name)
        state = None if states is None else states.get(key)
        return state.totals() if isinstance(state, PNCounter) else None

    def applied_updates(self, name: str, key: str) -> Set[int] | None:
        if (states := self._states(name)) is None:
            return None
        if not states.joins:
            return self.cluster.evidence.counted_ids(states.summed(key))
        if isinstance(state := states.get(key), ORSet):
            return self.set_updates(key, state)
        return super().applied_updates(name, key)

    def settled_copy(self, name: str, key: str) -> SettledCopy | None:
        states = self._states(name)
        if states is None or not is_register(self.cluster):
            return None
        evidence = self.cluster.evidence
        register = states.get(key)
        deltas = evidence.deltas.get(key, ())
        if isinstance(register, MVRegister):
            identities = list(included_updates(register.store, deltas))
        else:
            identities = [identity for identity, delta in deltas if register.join(delta) is register]
        return SettledCopy(states.shown(key), evidence.operation_ids(identities))

    def _states(self, name: str) -> CrdtStates | None:
        node = self.component(name, Crdt)
        return None if node is None else node.states


class Crdt(GossipStrategy):
    """A replica that serves every request locally and gossips its updates."""

    id = "crdt"
    title = "CRDT"
    paper = "Shapiro, Preguiça, Baquero & Zawirski 2011; Almeida, Shoker & Baquero 2018"
    promises = tr_lazy("strategies.crdt-promises")
    fails = tr_lazy("strategies.crdt-fails")
    failure_mode = FailureMode.WRONG
    epoch_letter = "v"
    leaderless = True
    inspector_class = CrdtInspector
    verbs = (MoveKind.REPAIR, MoveKind.RECONCILE)
    message_styles: ClassVar[Mapping[type, str]] = {GossipAck: "ack"}
    probes: ClassVar[Mapping[str, str]] = {
        "concurrent-values-kept": tr_lazy("strategies.crdt-probe-many"),
        **GOSSIP_PROBES,
    }
    knobs = declare_knobs(GOSSIP_INTERVAL, TYPE, REGISTER)
    acknowledges_alone = True
    mechanisms = (
        SKEWED_TIMESTAMPS.at(register="lww"),
        OWN_COPY,
        REPEATED_RETRY,
        LOST_DISK,
        UNCOORDINATED,
    )

    def __init__(self, machine: Machine, cluster: Cluster, boot: int) -> None:
        super().__init__(machine, cluster, boot)
        self.states = CrdtStates(self)
        self.log = DeltaLog(self, self.states)
        self.gossip = self.hold(Gossiper(self, self.log))
        self.answers = ReplyCache(self.disk)

    def copy_of(self, key: str) -> State:
        return self.states.shown(key)

    @on(Read)
    def read(self, source: str, read: Read) -> Reply:
        """Answer a read from the local state. In a traced run, also record a state that may have siblings."""
        keys = self.sequential.keys(read.f, read.key, None)
        if self.cluster.collects_evidence and self.states.may_split:
            self.cluster.evidence.read_states[read.identity] = self.states.get(read.key)
        value, no = self.sequential.step(read.f, None, *map(self.states.shown, keys))[1]
        return Ok(value, self.name, no)

    @on(Write)
    def write(self, source: str, write: Write) -> Reply:
        """Apply a write locally, or return the stored result of a retry."""
        if write.f == CAS:
            return Refused(Reason(ReasonCode.NO_CAS_REPLICAS))
        value, no = self.answers.get(write.identity) or self.take(write)
        return Ok(value, self.name, no)

    def take(self, write: Write) -> StepResult:
        """Execute a write on the local state, and publish its deltas unless the result is negative."""
        keys = self.sequential.keys(write.f, write.key, write.value)
        states = [self.states.shown(key) for key in keys]
        new_states, answer = self.sequential.step(write.f, write.value, *states)
        if write.f == REMOVE and list(new_states) == states:
            answer = StepResult(write.value, ABSENT)  # there is no known add to remove
        if not answer.no:
            for key, before, new_state in zip(keys, states, new_states, strict=True):
                change = KeyUpdate(self.log.author, self.stamp(), write.f, write.value, before, new_state)
                delta = Delta(key, self.states.shape.delta(self.states.get(key), change))
                self._note_update(delta, change, write.identity)
                self.log.publish(delta)
                self.states.remember_set(key, new_state)
                record_version(self, key, new_state, self.states.version_of(delta, new_state))
                if self.sequential.blind(write.f):
                    sight_if_stamped_early(self, change.stamp, key, write.identity)
            self.answers.keep(write.identity, answer)
        return answer

    def _note_update(self, delta: Delta, change: KeyUpdate, identity: int) -> None:
        """Record which update a delta stands for, before it is merged. Only the ledger and the screens use that."""
        key, state = delta
        evidence = self.cluster.evidence
        if not self.states.joins:
            delta.identities = (identity,)
            evidence.note_applied(identity)
        elif type(state) is not PNCounter:
            evidence.note_delta(key, identity, state)
        elif change.now != change.was:
            note_increment(self.cluster, key, state.totals()[0], change.now - change.was, identity)
        if self.states.may_split:
            dot, _ = state.store.entries[0]
            evidence.write_contexts[key, dot] = self.states.get(key).store.context.vector

    def stamp(self) -> int:
        """Return the wall-clock time, raised if necessary so that timestamps strictly increase."""
        stamp: int = max(self.wall, self.disk.get("stamp", 0) + 1)
        self.disk["stamp"] = stamp
        return stamp

    def view(self) -> NodeStatus:
        states = self.states
        conflicted = sum(has_concurrent_values(state) for _, state in states.all()) if states.may_split else 0
        notes = (
            self.gossip.remark,
            tr("strategies.crdt-split", count=conflicted) if conflicted else "",
        )
        # Relayed updates are already counted in the log.
        received = 0 if states.passes_on else total_count(self.disk["heard"])
        return NodeStatus(
            role="replica",
            leads=False,
            epoch=len(self.log),
            newest=self.log.learned + received,
            own_count=states.joins,
            meter=tr("strategies.keys", count=len(states.keys)) if states.joins else "",
            notes=tuple(filter(None, notes)),
        )

    @classmethod
    def merges(cls, knobs: Mapping[str, Any], sequential: SequentialSpec) -> tuple[str, ...]:
        return (LWW,) if REGISTER.of(knobs) == "mv" and isinstance(sequential, Register | Feed) else ()

    @classmethod
    def why_no_effect(cls, cluster: Cluster, verb: str, args: tuple[str, ...]) -> str | None:
        if verb != MoveKind.RECONCILE:
            return None
        key, way = args
        if way != LWW:
            return tr("strategies.crdt-merges", lww=LWW)
        return None if cls.split(cluster, key) else tr("strategies.crdt-no-concurrent")

    @classmethod
    def operate(cls, cluster: Cluster, verb: str, args: tuple[str, ...], epoch: int) -> str | None:
        if verb == MoveKind.REPAIR:
            return cls.repair(cluster, *args)
        if reason := cls.why_no_effect(cluster, verb, args):
            return reason
        for name, node in cls.split(cluster, args[0]).items():
            state = node.states.get(name)
            node.log.publish(Delta(name, state.write(node.log.author, state.values[-1])))
        for replica in cls.serving(cluster).values():
            replica.disk.sync()
        return None

    @classmethod
    def split(cls, cluster: Cluster, key: str) -> dict[str, Crdt]:
        """Return each matching key that has concurrent values, with the first serving replica that holds them."""
        conflicted: dict[str, Crdt] = {}
        for node in cls.serving(cluster).values():
            for name, state in node.states.all():
                if has_concurrent_values(state) and key in ("all", name):
                    conflicted.setdefault(name, node)
        return conflicted

    @classmethod
    def refuses(cls, sequential: SequentialSpec) -> str:
        if crdt_mapping_for(sequential):
            return ""
        return tr("strategies.crdt-no-lock" if isinstance(sequential, Lock) else "strategies.crdt-no-type")

    @classmethod
    def model(cls, knobs: Mapping[str, Any]) -> str:
        return "" if TYPE.of(knobs) == "op-unchecked" else "eventual"

    @classmethod
    def voids(cls, knobs: Mapping[str, Any], sequential: SequentialSpec) -> tuple[str, ...]:
        # A retried add counts twice, and last-writer-wins registers depend on clocks.
        type_specific: tuple[str, ...] = ("retry",)
        if isinstance(sequential, Register | Feed):
            type_specific = ("clock",) if REGISTER.of(knobs) == "lww" else ()
        return ("lose-sync", "reconcile", "replace", "wipe", *type_specific)

    @classmethod
    def needs(cls, knobs: Mapping[str, Any], nodes: int) -> int:
        return 1
