"""The ABD register (Attiya, Bar-Noy & Dolev 1995). Every node is a replica, and coordinates the requests it receives.

A read and a write have the same two phases, and each phase waits for a majority:

    phase   message         reply            a write                   a read
    query   QueryRegister   VersionedValue   finds the newest version  finds the newest version
    store   StoreRegister   StoreAck         stores the next version   stores that version again ("write-back")

Any two majorities share a node, so a query sees every store that has completed. The write-back is for one that has
not. Suppose that version 2 has reached only n1 of three nodes. A read that hears from n1 and n2 returns it. Without the
write-back, a later read that hears from n2 and n3 would return version 1.

Start at `Majority.get`, `put`, `read` and `write`. The package's `__init__.py` has the numbered rules, including the
departures from the paper. `MajorityInspector`, `sight`, `note_version`, `record_version` and `cluster.evidence` only
observe, for the screens, the checkers and the ledger. The protocol decides nothing by them.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from typing import Any, ClassVar

from capgame.checkers.history.operation import OK, Operation
from capgame.i18n import Reason, ReasonCode, tr, tr_lazy
from capgame.sim.call import NoQuorum
from capgame.sim.causality import SentMessage
from capgame.sim.cluster import Cluster
from capgame.sim.geography import Geography
from capgame.sim.handlers import on
from capgame.sim.machine import DISK_SYNC_US, Machine
from capgame.sim.node import MessageWeights
from capgame.sim.requests import Ok, Read, Refused, Reply, Unsure, Write
from capgame.strategies.exchange import Exchange
from capgame.strategies.inspector import ReplicaInspector, SettledCopy, is_register, note_version, reads_locally
from capgame.strategies.knob import ANY_VALUE, Duration, FailureMode, Risk, Switch, declare_knobs
from capgame.strategies.latency import BaselineLatency, majority_round_trip_us
from capgame.strategies.majority.messages import (
    MESSAGE_KINDS,
    QueryRegister,
    RecoveryRequest,
    RecoveryResponse,
    StoreAck,
    StoreRegister,
    VersionedValue,
)
from capgame.strategies.majority.recovery import RegisterStore, WipeRecovery
from capgame.strategies.mechanisms import (
    LOST_DISK,
    NO_WRITE_BACK,
    OVERWRITTEN,
    REPEATED_RETRY,
    REPEATED_WRITE,
    STALE_MODE,
    RareState,
    sight,
)
from capgame.strategies.progress import Tally
from capgame.strategies.rejections import wiped_disk
from capgame.strategies.stored import ReadVersions, Stamped, Stored, actor_node, record_version
from capgame.strategies.strategy import NodeStatus, Strategy
from capgame.values.move_kind import MoveKind
from capgame.values.rejection import Rejection
from capgame.values.sequential import CAS, READ_OPERATIONS, Lock, Register, SequentialSpec, State
from capgame.values.vector import actor_count
from capgame.values.version import ZERO_VERSION, Version

TIMEOUT = Duration(
    name="timeout",
    default="900ms",
    low_us=10_000,
    high_us=10_000_000,
    help=tr_lazy("strategies.majority-timeout"),
    risks={ANY_VALUE: Risk(tr_lazy("strategies.timeout-risk"), FailureMode.UNANSWERED)},
)
WRITE_BACK = Switch(
    name="write-back",
    default="on",
    help=tr_lazy("strategies.majority-write-back"),
    risks={
        "on": Risk(tr_lazy("strategies.majority-write-back-on")),
        "off": Risk(tr_lazy("strategies.majority-write-back-off"), FailureMode.WRONG),
    },
    leaves={"off": tr_lazy("strategies.majority-leaves")},
)


class MajorityInspector(ReplicaInspector):
    """Describes the replicas and their messages for the screens and the ledger. It is not part of the protocol."""

    can_stay_forked = False
    shows_all_data = True
    records_attempts = True
    reads_from_quorum = True
    message_kinds = MESSAGE_KINDS

    @property
    def never_repairs(self) -> bool:
        return not WRITE_BACK.of(self.cluster.knobs) or reads_locally(self.cluster, *self.cluster.copies)

    def acknowledgements(self, op: Operation, messages: Sequence[SentMessage]) -> tuple[str, Tally] | None:
        """Return the operation's coordinator and the replies to its latest phase, or None if no phase has begun."""
        exchange = Exchange(op, messages)
        if not (asks := exchange.caused(QueryRegister, StoreRegister)):
            return None
        if op.f in READ_OPERATIONS and op.completion is OK:  # its value came from the first phase
            asks = exchange.caused(QueryRegister)
        ask = asks[-1]
        nodes = self.cluster.members
        phase = [other for other in asks if other.body is ask.body]
        repliers = exchange.repliers(ask, lambda reply: reply.call in phase, VersionedValue, StoreAck)
        name = "acks" if type(ask.body) is StoreRegister else "replies"
        return exchange.tally(ask, name, nodes, repliers, len(nodes) // 2 + 1)

    def stored(self, name: str, keys: Sequence[str]) -> Iterable[Stored]:
        """Return a running node's versions of these keys, all of which are on its disk."""
        return self.on_disk(name, keys)

    def on_disk(self, name: str, keys: Sequence[str]) -> Iterable[Stored]:
        """Return the value and version that the node's disk has for each of these keys."""
        disk = self.cluster.machines[name].disk
        return [self._stamped(key, disk[key]) for key in keys if key in disk]

    def read_versions(self, op: Operation, messages: Sequence[SentMessage]) -> ReadVersions | None:
        """Return the distinct versions that a read's majority replied with, oldest first; None if it made no query."""
        exchange = Exchange(op, messages)
        asks = [ask for ask in exchange.caused(QueryRegister) if ask.body.key == op.key]
        collected = self.acknowledgements(op, messages)
        if not asks or collected is None:
            return None
        phase = [ask for ask in asks if ask.body is asks[-1].body]
        replies = {reply.source: reply.body for reply in exchange.sent(VersionedValue) if reply.call in phase}
        replies |= {ask.source: ask.local_reply for ask in phase if ask.local_reply}
        _, tally = collected
        counted = {reply.version: reply for name, reply in replies.items() if name in tally.replied}
        return ReadVersions([self._stamped(op.key, counted[version]) for version in sorted(counted)])

    def _stamped(self, key: str, versioned: VersionedValue) -> Stamped:
        """Return a value for display, with the number and the author of its version."""
        version = versioned.version
        value = versioned.value if version.number else self.cluster.sequential.initial
        return Stamped(key, value, actor_node(version.node), number=version.number)

    def rejection(self, name: str, source: str, body: object) -> Rejection | None:
        """Return why the node will ignore a query or a store (it is recovering from a wipe), or None if it won't."""
        node = self.component(name, Majority)
        if node is None or node.recovery.is_intact:
            return None
        return wiped_disk() if isinstance(body, QueryRegister | StoreRegister) else None

    def copy_versions(self, name: str, key: str) -> list[Version] | None:
        node = self.component(name, Majority)
        return None if node is None else [node.registers.stored(key).version]

    def settled_copy(self, name: str, key: str) -> SettledCopy | None:
        """Return the newest copy if reads write it back, and otherwise the oldest that a read at the node can find."""
        cluster = self.cluster
        nodes = self.components(Majority)
        if len(nodes) < len(cluster.copies):
            return None
        node = nodes[name]
        copies = sorted(replica.registers.stored(key) for replica in nodes.values())
        if not self.never_repairs:
            copy = copies[-1]
        elif reads_locally(cluster, name):
            copy = node.registers.stored(key)
        else:
            copy = max(node.registers.stored(key), copies[node.majority - 1])
        if is_register(cluster):
            applied = self.writes_where(key, lambda version: version <= copy.version)
        else:
            applied = self.updates_behind(key, [copy.version])
        return SettledCopy(node.state_or_initial(copy), applied)


class Majority(Strategy):
    """A replica that coordinates each request in two round trips to a majority.

    `Strategy` explains the class attributes. `recovery.is_intact` is false from a wipe of the node's disk until it has
    copied its peers' data. Until then, the node takes no part in any quorum.
    """

    id = "majority"
    title = "Majority"
    paper = "Attiya, Bar-Noy & Dolev 1995; Lynch & Shvartsman 1997"
    promises = tr_lazy("strategies.majority-promises")
    fails = tr_lazy("strategies.majority-fails")
    epoch_letter = "v"
    leaderless = True
    by_majority = True
    verbs = (MoveKind.READS,)
    void: ClassVar[tuple[str, ...]] = ("lose-sync", "retry")
    rejoins = True
    weights: ClassVar[MessageWeights] = {StoreRegister: lambda _: 1, RecoveryResponse: lambda reply: len(reply.states)}
    message_styles: ClassVar[Mapping[type, str]] = {QueryRegister: "ack", RecoveryRequest: "ack"}
    probes: ClassVar[Mapping[str, str]] = {
        "wiped-reminded": tr_lazy("strategies.majority-probe-reminded"),
    }
    inspector_class = MajorityInspector
    knobs = declare_knobs(TIMEOUT, WRITE_BACK)
    mechanisms = (
        REPEATED_RETRY,
        OVERWRITTEN,
        STALE_MODE,
        NO_WRITE_BACK.at(write_back=False),
        REPEATED_WRITE,
        LOST_DISK,
    )

    def __init__(self, machine: Machine, cluster: Cluster, boot: int) -> None:
        super().__init__(machine, cluster, boot)
        self.begun: set[int] = set()  # identities of writes started here; never iterated
        self.registers = RegisterStore(self)
        self.recovery = self.hold(WipeRecovery(self, self.registers))

    async def main(self) -> None:
        await self.recovery.recover()

    def turned_away(self, kind: type) -> Refused | None:
        """Return the refusal for a client's request, or None. A node also refuses while it recovers from a wipe."""
        refusal = super().turned_away(kind)
        if refusal or self.recovery.is_intact:
            return refusal
        # It would count itself in the quorum.
        return Refused(Reason(ReasonCode.WIPED, node=self.name))

    def copy_of(self, key: str) -> State:
        return self.state_or_initial(self.registers.stored(key))

    def salvage(self, key: str) -> State:
        return self.copy_of(key)

    # As a replica.

    @on(QueryRegister)
    def get(self, source: str, ask: QueryRegister) -> VersionedValue | None:
        """Answer a query with this replica's version of the key. A recovering node stays silent."""
        return self.registers.stored(ask.key) if self.recovery.is_intact else None

    @on(StoreRegister)
    def put(self, source: str, ask: StoreRegister) -> StoreAck | None:
        """Store the value if it is newer than this replica's, and acknowledge it. A recovering node stays silent."""
        if not self.recovery.is_intact:
            return None
        if self.registers.store_if_newer(ask.key, ask.told):
            self.disk.sync()  # the acknowledgement leaves only when this completes
        return StoreAck(self.recovery.wiped)

    # As a coordinator.

    @on(Read)
    async def read(self, client: str, read: Read) -> Reply:
        """Query a majority, write the result back, and reply. After `reads NODE stale`, use the local copy instead."""
        touched = self.sequential.keys(read.f, read.key, None)
        if self.machine.reads == "stale":
            current = [self.registers.stored(key) for key in touched]
        else:
            returned_earlier = self.cluster.evidence.returned.get(read.key, ZERO_VERSION)
            try:
                current = [await self.newest(key) for key in touched]
                if current[0].version < returned_earlier:
                    sight(self, RareState.UNFINISHED_WRITE_MISSED, read.key, read.identity)
                if self.knob(WRITE_BACK):
                    for key, newest in zip(touched, current, strict=True):
                        await self.store_at_majority(key, newest)
            except NoQuorum:
                return Refused(Reason(ReasonCode.NO_MAJORITY, node=self.name))
            versions = self.cluster.evidence.returned
            versions[read.key] = max(current[0].version, versions.get(read.key, ZERO_VERSION))
        _, (value, no) = self.sequential.step(read.f, None, *map(self.state_or_initial, current))
        return Ok(value, self.name, no)

    @on(Write)
    async def write(self, client: str, write: Write) -> Reply | None:
        """Query a majority, apply the update to the newest state, and store the result at a majority.

        Without a majority, reply `Refused` in the first phase and `Unsure` in the second, when some may have stored it.
        """
        if write.identity in self.begun:
            return None  # a retry: storing it again could undo later writes
        if write.f == CAS:
            return Refused(Reason(ReasonCode.NO_CAS_MAJORITY))  # Herlihy 1991: consensus number 1
        self.begun.add(write.identity)
        touched = self.sequential.keys(write.f, write.key, write.value)  # a transfer, for example, has two keys
        try:
            current = [await self.newest(key) for key in touched]
        except NoQuorum:
            self.begun.discard(write.identity)  # nothing was stored, so a retry is safe
            return Refused(Reason(ReasonCode.NO_MAJORITY, node=self.name))
        states, answer = self.sequential.step(write.f, write.value, *map(self.state_or_initial, current))
        if answer.no:  # such as "sold-out"; nothing is written back, so it may rest on a value that only a minority has
            return Ok(answer.value, self.name, answer.no)
        try:
            for key, newest, state in zip(touched, current, states, strict=True):
                # The disk may have filled during an await. A version that cannot be stored here could be chosen twice.
                if self.disk.full:
                    return Unsure(Reason(ReasonCode.DISK_FULL, node=self.name))
                version = self.next_version(key, newest)
                self.sight_if_overwriting(write, key, newest.version, version)
                note_version(self.cluster, key, version, newest.version, write.identity)
                record_version(self, key, state, version)
                await self.store_at_majority(key, VersionedValue(version, state))
        except NoQuorum:
            return Unsure(Reason(ReasonCode.LOST_MAJORITY, node=self.name))
        return Ok(answer.value, self.name, answer.no)

    def sight_if_overwriting(self, write: Write, key: str, seen: Version, version: Version) -> None:
        """Report, for debriefs, a read-modify-write update that did not start from the latest one."""
        # Each strategy has its own use for this dict. Here it has each key's newest version, even if not yet stored.
        chosen_versions = self.cluster.evidence.acknowledged
        latest = chosen_versions.get(key, ZERO_VERSION)
        if seen < latest and not self.sequential.blind(write.f):
            sight(self, RareState.UPDATE_OVERWRITTEN, key)
        chosen_versions[key] = max(latest, version)

    def state_or_initial(self, versioned: VersionedValue) -> State:
        return self.sequential.initial if versioned.version == ZERO_VERSION else versioned.value

    async def newest(self, key: str) -> VersionedValue:
        """Query a majority, and return the newest version that any of them has. Raise NoQuorum on a timeout."""
        replies = await self.quorum(QueryRegister(key), need=self.majority, within=self.knob(TIMEOUT))
        newest: VersionedValue = max(replies.values())
        return newest

    async def store_at_majority(self, key: str, versioned: VersionedValue) -> None:
        """Store a versioned value at a majority, counting this node. Raise NoQuorum on a timeout."""
        acks = await self.quorum(StoreRegister(key, versioned), need=self.majority, within=self.knob(TIMEOUT))
        if any_ack_predates_wipe(acks):  # that node may have recovered from peers that lacked this value
            await self.store_at_majority(key, versioned)

    def next_version(self, key: str, newest: VersionedValue) -> Version:
        """Return a version greater than both `newest` and the local one.

        The local disk must be read again, because another write on this node may have chosen a version during the
        await. Using only the replies broke linearizability in 10 of 300 seeds.
        """
        return max(newest.version, self.registers.stored(key).version).next(self.recovery.author)

    def view(self) -> NodeStatus:
        """Return the node's status for display. It has no terms and no log, so version numbers stand in for them."""
        registers = [versioned for _, versioned in self.registers.all_values()]
        numbers = [version.number for version, _ in registers]
        shown_values = [value if type(value) is int else version.number for version, value in registers]
        notes = [tr("strategies.keys", count=len(registers))]
        if not self.recovery.is_intact:
            notes.append(tr("strategies.majority-wiped"))
        return NodeStatus(
            role="replica",
            leads=False,
            epoch=max(numbers, default=0),
            newest=max(shown_values, default=0),
            log_from=sum(numbers),
            notes=tuple(notes),
        )

    @classmethod
    def model(cls, knobs: Mapping[str, Any]) -> str:
        # Without write-back, a write stored at a minority is visible to some readers and never to others.
        return "linearizable" if WRITE_BACK.of(knobs) else ""

    @classmethod
    def claim(cls, knobs: Mapping[str, Any], sequential: SequentialSpec) -> str:
        model = cls.model(knobs)
        if model and not isinstance(sequential, Register):
            return "convergent"  # of two concurrent read-modify-write updates, one is lost
        return model

    @classmethod
    def refuses(cls, sequential: SequentialSpec) -> str:
        return tr("strategies.majority-no-lock") if isinstance(sequential, Lock) else ""

    @classmethod
    def asked(cls, geography: Geography, knobs: Mapping[str, Any], node: str, f: str) -> BaselineLatency:
        """Return the fault-free latency of a read or a write (`f`) that `node` coordinates."""
        majority = majority_round_trip_us(geography, node)
        if f == "write":
            # A query, the local sync, then a store with a remote sync.
            return BaselineLatency(0, majority + DISK_SYNC_US + majority + DISK_SYNC_US)
        # The value written back is normally already stored, so no sync is needed.
        return BaselineLatency(0, 2 * majority if WRITE_BACK.of(knobs) else majority)

    @classmethod
    def when_cut(cls, geography: Geography, knobs: Mapping[str, Any], side: Sequence[str], f: str) -> FailureMode:
        """Return how requests fail on one side of a partition: only a majority answers."""
        return FailureMode.NONE if 2 * len(side) > len(geography.nodes) else FailureMode.UNANSWERED


def any_ack_predates_wipe(acks: Mapping[str, StoreAck]) -> bool:
    """Return whether one acknowledgement shows that the sender of another has since been wiped."""
    wipes = [wipe for ack in acks.values() for wipe in ack.wiped if wipe[0] in acks]
    return any(actor_count(acks[name].wiped, name) < boot for name, boot in wipes)
