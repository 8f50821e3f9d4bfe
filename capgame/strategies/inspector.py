"""Protocol-specific figures for the screens, such as escrow shares and siblings, and the reports for the ledger.

They are computed on request, because some need several replicas or a pass over all keys. Views ask
`Service.inspector`, and so never need to know which strategy is running or what it stores on disk.
"""

from __future__ import annotations

from collections.abc import Callable, Hashable, Iterable, Sequence, Set
from functools import cached_property
from typing import Any, ClassVar, NamedTuple

from capgame.checkers.history.operation import Operation
from capgame.sim.causality import SentMessage
from capgame.sim.cluster import Cluster
from capgame.sim.monitor import MonitorReport
from capgame.sim.requests import Ok, Ping, Read, Refused, Unsure, Vitals, Write
from capgame.sim.stream import StreamAck, StreamSegment
from capgame.strategies.latency import round_trip_us
from capgame.strategies.progress import MessageKind, MessageKinds, Quorum, Tally, Timer
from capgame.strategies.state_machine import StateMachine
from capgame.strategies.stored import ReadVersions, Stored
from capgame.values.log import LogEntry
from capgame.values.rejection import Rejection
from capgame.values.sequential import Bank, Counter, Feed, Register, State

_COMMON_KINDS: MessageKinds = {
    Read: MessageKind.FORWARD,
    Write: MessageKind.FORWARD,
    Ok: MessageKind.ANSWER,
    Refused: MessageKind.ANSWER,
    Unsure: MessageKind.ANSWER,
    Ping: MessageKind.HEARTBEAT,
    Vitals: MessageKind.HEARTBEAT,
    MonitorReport: MessageKind.HEARTBEAT,
    StreamAck: MessageKind.ACK,
}


class DiscardedUpdate(NamedTuple):
    f: str
    identity: int  # the operation's id, or negative if a client's attempts share none
    node: str  # the leader that took it; empty if that is not known


class SettledCopy(NamedTuple):
    """What a node would answer from once the cluster has done all the repairs that it ever will."""

    state: State
    applied: Set[int]  # the ids of the operations in it; for a register, with the writes that it prevails over


class ReplicaInspector:
    """Reads a cluster without changing it. The defaults suit a protocol that has none of these figures.

    A strategy names its subclass in `Strategy.inspector_class`. It caches, so use it for one instant only.
    """

    merges_updates = False  # whether replicas that meet keep the updates of both
    shows_all_data = False  # whether an update that is in no copy, log, hint or stopped disk is nowhere else either
    records_attempts = False  # whether each update that takes effect is passed to `Evidence.note_applied`
    reads_from_quorum = False  # whether a read sees a write because their acknowledgements have a node in common
    polls_copies = False  # whether None from `copy_of` means "not read yet" rather than "never arrived"
    message_kinds: ClassVar[MessageKinds] = {}  # by type: a kind, or a function from the message to its kind

    def __init__(self, cluster: Cluster) -> None:
        self.cluster = cluster
        self._own_reports: dict[str, Set[int] | None] = {}
        self._updates_behind: dict[tuple[Hashable, ...], Set[int]] = {}  # by a key and its versions
        # From a node, a key and the versions of its sum to their updates. A caller that asks often may cache that.
        self.trace_versions: Callable[[str, str, Iterable[Hashable]], Set[int]] = lambda _, key, versions: (
            self.updates_behind(key, versions)
        )

    @property
    def can_stay_forked(self) -> bool:
        """Whether replicas may go on with different data after every fault has ended."""
        return not self.merges_updates

    @property
    def may_be_forked(self) -> bool:
        """Whether such a fork may exist by now. False if that is unknown."""
        return False

    @property
    def never_repairs(self) -> bool:
        """Whether reads ask a quorum, and nothing gives a replica the updates that it has missed."""
        return False

    def may_show_uncommitted(self, *, is_leader: bool) -> bool:
        """Return whether such a node can answer a read with an update that is still waiting for other replicas."""
        return True

    def stores(self, name: str, key: str) -> bool | None:
        """Return whether a running node is meant to have the key, where keys are partitioned; None if unknown."""
        return None

    def message_kind(self, body: object) -> MessageKind:
        """Return what a message between two nodes is for."""
        if type(body) is StreamSegment:
            body = body.body
        kind = self.message_kinds.get(type(body)) or _COMMON_KINDS.get(type(body), MessageKind.OTHER)
        return kind if isinstance(kind, MessageKind) else kind(body)

    def stored(self, name: str, keys: Sequence[str]) -> Iterable[Stored]:
        """Return a running node's row of the table of replicas. `keys` are the few whose versions are of interest."""
        return ()

    def on_disk(self, name: str, keys: Sequence[str]) -> Iterable[Stored]:
        """Like `stored`, for a node that is down: return what it will find on its disk when it restarts."""
        return ()

    def rejection(self, name: str, source: str, body: object) -> Rejection | None:
        """Return why the node will turn down this message, which it is just about to handle, or None if it won't."""
        return None

    def voted_for(self, name: str) -> str | None:
        """Return the candidate that a running node has voted for in its current term, if there was an election."""
        return None

    def why_uncommitted(self) -> str:
        """Return a sentence on why an entry that has enough copies is not committed, or "" if there is none."""
        return ""

    def explain_refusal(self, op: Operation) -> str:
        """Return a sentence that adds to the reason for which `op` was refused, or "" if the reason says it all."""
        return ""

    def change_since_refusal(self, op: Operation) -> str:
        """Return a sentence if what is drawn now contradicts the reason for which `op` was refused, else ""."""
        return ""

    def read_versions(self, op: Operation, messages: Sequence[SentMessage]) -> ReadVersions | None:
        """Return what a successful read chose its answer from, or None if unknown. `messages` are the read's own."""
        return None

    def timer(self, name: str) -> Timer | None:
        """Return a running node's election or failover timer, if it has one."""
        return None

    def votes(self, name: str) -> Tally | None:
        """Return the votes of a candidate, or those that elected a leader."""
        return None

    def repaired_by(self, op: Operation) -> Sequence[str]:
        """Return the nodes to which the latest read has passed a newer value (read repair)."""
        return ()

    def acknowledgements(self, op: Operation, messages: Sequence[SentMessage]) -> tuple[str, Tally] | None:
        """Return the node that collects replies for an operation, and those that it has or had when it answered.

        `messages` are the operation's own, so far. Return None if it waits for no replica.
        """
        return None

    def quorum(self, name: str, op: Operation) -> Quorum | None:
        """Return the replicas that a running node would now need for such a request; None if it needs no others.

        A strategy that works `by_majority` and estimates its latency (`Strategy.asked`) need not say.
        """
        return None

    def shares(self, name: str) -> list[int] | None:
        """Return the node's share of each stock, or None if it is down or stock is not divided."""
        return None

    def share_of(self, name: str, key: str) -> int | None:
        """Return the node's share of one stock, or None if it is down or stock is not divided."""
        return None

    def stock_in_transit(self) -> int:
        """Return the stock granted to nodes that have not heard of it yet, which nobody can use."""
        return 0

    def stranded_stock(self) -> dict[str, int]:
        """Return, by node, the stock that was lost with its disk, as far as the running nodes know."""
        return {}

    def sibling_count(self, name: str) -> int:
        """Return the number of the node's keys that have concurrent versions."""
        return 0

    def unspread_updates(self, name: str) -> int:
        """Return how many of the node's updates have not reached all peers, or 0 if that is not worth showing."""
        return 0

    def superseded_writes(self) -> dict[str, int]:
        """Return, by node, the missed writes that it will never receive because it has their replacements."""
        return {}

    def refilled_replicas(self) -> list[str]:
        """Return the wiped replicas, if the protocol restores whatever any other disk holds; else an empty list."""
        return []

    def discarded_updates(self) -> list[DiscardedUpdate]:
        """Return the updates that a change of leader discarded, and that `reconcile all replay` would apply again."""
        return []

    def reported_updates(self, name: str, key: str) -> Set[int] | None:
        """Return the ids of the operations in the node's copy of `key`, and perhaps of other keys; None if unknown."""
        if name not in self._own_reports:
            hook = getattr(self.cluster.machines[name].node, "reported_updates", None)
            identities = None if hook is None else hook()
            self._own_reports[name] = None if identities is None else self.cluster.evidence.counted_ids(identities)
        own = self._own_reports[name]
        return self.applied_updates(name, key) if own is None else own

    def applied_updates(self, name: str, key: str) -> Set[int] | None:
        """Return the report for a node that gives none of its own."""
        versions = None if is_register(self.cluster) else self.copy_versions(name, key)
        if versions is None:
            return None
        if is_sum(self.cluster):
            return self.trace_versions(name, key, versions)
        return self.updates_behind(key, versions)

    def updates_behind(self, key: str, versions: Iterable[Hashable]) -> Set[int]:
        """Return the ids of the operations that led to these versions. Replicas that agree share the result."""
        heads = tuple(versions)
        if (key, heads) not in self._updates_behind:
            self._updates_behind[key, heads] = self.cluster.evidence.updates_behind(key, heads)
        return self._updates_behind[key, heads]

    def settled_copy(self, name: str, key: str) -> SettledCopy | None:
        """Return what a node's answers rest on after the shift, or None if that is the responding node's own copy."""
        return None

    def writes_where(self, key: str, is_included: Callable[[Any], bool]) -> Set[int]:
        """Return the ids of a register's writes whose versions, as passed to `note_version`, meet a condition."""
        writes = self._writes.get(key, ())
        return self.cluster.evidence.operation_ids(identity for version, identity in writes if is_included(version))

    def pending_updates(self, name: str) -> Set[int]:
        """Return the ids of the operations that the node has stored, and not yet applied."""
        return frozenset()

    def logged_updates(self, name: str) -> Set[int]:
        """A quick form of `pending_updates`, which includes those that will turn out to be declined."""
        return frozenset()

    def copy_versions(self, name: str, key: str) -> Iterable[Hashable] | None:
        """Return the versions, as passed to `note_version`, that make up the node's sum or set; None if unknown."""
        return None

    def component[T](self, name: str, kind: type[T]) -> T | None:
        """Return the node's component of this type, or None if it has none or is down."""
        node = self.cluster.machines[name].node
        return None if node is None else node.part(kind)

    def components[T](self, kind: type[T]) -> dict[str, T]:
        """Return each running node's component of this type, by node name."""
        return {name: part for name in self.cluster.machines if (part := self.component(name, kind)) is not None}

    @cached_property
    def _writes(self) -> dict[str, list[tuple[Hashable, int]]]:
        """The version and the identity of every write, by key."""
        writes: dict[str, list[tuple[Hashable, int]]] = {}
        for (key, version), (_, identity) in self.cluster.evidence.lineage.items():
            if identity:
                writes.setdefault(key, []).append((version, identity))
        return writes


class LogInspector(ReplicaInspector):
    """For protocols that apply one log to a `StateMachine`."""

    shows_all_data = True
    records_attempts = True

    def __init__(self, cluster: Cluster) -> None:
        super().__init__(cluster)
        self._applied: dict[str, Set[int]] = {}
        self._pending: dict[str, Set[int]] = {}

    def log_of(self, name: str) -> tuple[StateMachine, Sequence[LogEntry]] | None:
        """Return the node's state machine and the entries that it has yet to apply; None if the node is down."""
        raise NotImplementedError

    def applied_updates(self, name: str, key: str) -> Set[int] | None:
        if name not in self._applied and (log := self.log_of(name)) is not None:
            self._applied[name] = self._effective(log[0])
        return self._applied.get(name)

    def pending_updates(self, name: str) -> Set[int]:
        if name not in self._pending:
            self._pending[name] = frozenset()
            if (log := self.log_of(name)) is not None and log[1]:
                machine, entries = log
                self._pending[name] = self._effective(machine.after(entries)).difference(
                    self.applied_updates(name, "") or ()
                )
        return self._pending[name]

    def logged_updates(self, name: str) -> Set[int]:
        _, entries = self.log_of(name) or (None, ())
        return self.cluster.evidence.operation_ids(write.identity for _, write in entries if type(write) is Write)

    def _effective(self, machine: StateMachine) -> frozenset[int]:
        if isinstance(machine.sequential, Counter):  # it declines nothing
            return self.cluster.evidence.counted_ids(machine.answers)
        identities = [identity for identity, answer in machine.answers.items() if not answer.no]
        return self.cluster.evidence.counted_ids(identities)


def normal_silence_us(cluster: Cluster, name: str, heartbeat_us: int) -> int:
    """Return the longest that a node waits for a heartbeat on a healthy network, even for the first one."""
    return 2 * heartbeat_us + max(round_trip_us(cluster.geography, name, peer) for peer in cluster.machines)


def is_sum(cluster: Cluster) -> bool:
    return isinstance(cluster.sequential, (Bank, Counter))


def is_register(cluster: Cluster) -> bool:
    return isinstance(cluster.sequential, (Register, Feed))


def reads_locally(cluster: Cluster, *names: str) -> bool:
    """Return whether the operator has told all these nodes to answer reads from their own copies."""
    return all(cluster.machines[name].reads == "stale" for name in names)


def note_version(cluster: Cluster, key: str, version: Hashable, parent: Hashable, identity: int = 0) -> None:
    """Record that an update made `version` from `parent`. Without an identity, the version is a mere copy."""
    cluster.evidence.lineage[key, version] = parent, identity
    cluster.evidence.note_applied(identity)


def note_increment(cluster: Cluster, key: str, total: tuple[Hashable, int], amount: int, identity: int) -> None:
    """Like `note_version`, for one of the growing totals of a counter CRDT, given as its name and its new value."""
    if is_sum(cluster):
        note_version(cluster, key, total, (total[0], total[1] - abs(amount)), identity)
