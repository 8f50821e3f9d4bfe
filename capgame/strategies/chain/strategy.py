"""The chain node: its declarations, its components, its choice of role and its status for display."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from typing import Any, ClassVar

from capgame.checkers.history.operation import Operation
from capgame.i18n import tr, tr_lazy
from capgame.sim.causality import SentMessage
from capgame.sim.cluster import Cluster
from capgame.sim.machine import Machine
from capgame.sim.node import MessageWeights
from capgame.strategies.chain.admin import apply_move, membership_goal, move_outcome, noop_reason
from capgame.strategies.chain.configuration import ChainConfiguration
from capgame.strategies.chain.detector import HEARTBEAT_US, ChainFailureDetector
from capgame.strategies.chain.extension import ChainExtension
from capgame.strategies.chain.forecast import baseline_latency, partition_outcome
from capgame.strategies.chain.knobs import DETECT, KNOBS
from capgame.strategies.chain.log import CommittedLog
from capgame.strategies.chain.manager import ChainManager
from capgame.strategies.chain.messages import (
    MESSAGE_KINDS,
    Accept,
    Accepted,
    BallotValue,
    CatchUpRequest,
    ChainHeartbeat,
    ChainUpdate,
    CommitAck,
    CommitQuery,
    CommitQueryReply,
    Prepare,
    Promise,
    StateTransfer,
)
from capgame.strategies.chain.propagation import UpdatePropagation
from capgame.strategies.chain.register import ConfigurationRegister
from capgame.strategies.chain.rejections import check_message
from capgame.strategies.chain.roles import ChainForwarding, ChainMember, Head, Middle, NonMember, SoleMember, Tail
from capgame.strategies.exchange import Exchange
from capgame.strategies.inspector import LogInspector, normal_silence_us
from capgame.strategies.mechanisms import (
    DEPOSED_READER,
    LOST_DISK,
    OUTLIVED_LEASE,
    REPEATED_RETRY,
    REPEATED_WRITE,
    STALE_MODE,
    TWO_LEADERS,
)
from capgame.strategies.progress import Tally, Timer
from capgame.strategies.state_machine import StateMachine
from capgame.strategies.stored import Stored, log_on_disk, stored_log
from capgame.strategies.strategy import NodeStatus, Strategy
from capgame.values.log import LogEntry
from capgame.values.move_kind import MoveKind
from capgame.values.rejection import Rejection
from capgame.values.sequential import SequentialSpec
from capgame.values.sequential import State as KeyState

MIN_BACKLOG_SHOWN = 5  # uncommitted entries; a smaller backlog is normal


class ChainInspector(LogInspector):
    can_stay_forked = False  # the old members give way to a forced chain
    message_kinds = MESSAGE_KINDS

    def may_show_uncommitted(self, *, is_leader: bool) -> bool:
        return False

    def timer(self, name: str) -> Timer | None:
        """Return the timer for the member that has been silent for longest."""
        node, detect_us = self.component(name, Chain), DETECT.of(self.cluster.knobs)
        if node is None or not detect_us:
            return None
        heard = [at for peer, at in node.detector.heard_at.items() if peer in node.register.configuration.chain]
        if not heard:
            return None
        silent_us = node.now - min(heard)
        is_overdue = silent_us > normal_silence_us(self.cluster, name, HEARTBEAT_US)
        return Timer("failover", max(0, detect_us - silent_us), detect_us, is_overdue)

    def acknowledgements(self, op: Operation, messages: Sequence[SentMessage]) -> tuple[str, Tally] | None:
        """Count the members that have the write, since the head gets only one acknowledgement for all of them."""
        exchange = Exchange(op, messages)
        if (entry := exchange.log_entry(ChainUpdate)) is None:
            return None
        ask = entry[0]
        updates = [update for update in exchange.arrivals(ask, ChainUpdate) if update.payload.entries]
        nodes = holders = tuple(dict.fromkeys((ask.source, *(update.target for update in updates))))
        if not exchange.has_succeeded(ask):
            head = self.component(ask.source, Chain)
            if head is None or (op.ended is not None and head.register.epoch != ask.payload.epoch):
                return None  # the chain that the write waited for is gone
            nodes = head.register.configuration.chain
        return exchange.tally(ask, "copies", nodes, holders[1:], len(nodes))

    def stored(self, name: str, keys: Sequence[str]) -> Iterable[Stored]:
        if (node := self.component(name, Chain)) is not None:
            yield stored_log(node.log.entries, node.log.commit, tr("stores.the-tail"))

    def on_disk(self, name: str, keys: Sequence[str]) -> Iterable[Stored]:
        """Yield the log on the node's disk, with its stored epoch and commit index."""
        disk = self.cluster.machines[name].disk
        epoch = disk["decided"].configuration.epoch if "decided" in disk else None
        yield log_on_disk(disk, term=epoch, committed=disk.get("commit", 0))

    def rejection(self, name: str, source: str, body: object) -> Rejection | None:
        propagation = self.component(name, UpdatePropagation)
        return None if propagation is None else check_message(propagation, source, body)

    def log_of(self, name: str) -> tuple[StateMachine, Sequence[LogEntry]] | None:
        if (node := self.component(name, Chain)) is None:
            return None
        return node.log.state_machine, node.log.entries.after(node.log.commit, node.log.entries.last)


class Chain(Strategy):
    """One replica in chain replication."""

    id = "chain"
    cluster_keys = ("chain",)
    title = "Chain"
    paper = "van Renesse & Schneider 2004; Terrace & Freedman 2009 (CRAQ); Rystsov 2018"
    aborts_on_corrupt_log = True
    promises = tr_lazy("strategies.chain-promises")
    fails = tr_lazy("strategies.chain-fails")
    in_line = True
    by_majority = True
    grants_leases = True
    witnesses = True
    inspector_class = ChainInspector
    verbs = (MoveKind.RECONFIGURE, MoveKind.FORCE, MoveKind.READS)
    regroups = True
    knobs = KNOBS
    mechanisms = (
        STALE_MODE,
        OUTLIVED_LEASE,
        DEPOSED_READER,
        REPEATED_RETRY,
        REPEATED_WRITE,
        LOST_DISK,
        TWO_LEADERS,
    )
    weights: ClassVar[MessageWeights] = {
        ChainUpdate: lambda update: len(update.entries),
        StateTransfer: lambda state: len(state.image.states),
    }
    message_styles: ClassVar[Mapping[type, str]] = {
        CommitAck: "ack",
        CatchUpRequest: "ack",
        CommitQuery: "ack",
        CommitQueryReply: "ack",
        ChainHeartbeat: "ack",
        Prepare: "vote",
        Promise: "vote",
        Accept: "vote",
        Accepted: "vote",
        BallotValue: "vote",
    }
    probes: ClassVar[Mapping[str, str]] = {
        "dirty-read-asked-tail": tr_lazy("strategies.chain-probe-dirty"),
        "tail-failed-over": tr_lazy("strategies.chain-probe-tail"),
        "head-failed-over": tr_lazy("strategies.chain-probe-head"),
        "middle-removed": tr_lazy("strategies.chain-probe-middle"),
        "rejoined-at-tail": tr_lazy("strategies.chain-probe-back"),
        "old-epoch-refused": tr_lazy("strategies.chain-probe-stale"),
        "uncommitted-cut": tr_lazy("strategies.chain-probe-threw"),
        "new-life-voted-in": tr_lazy("strategies.chain-probe-vote"),
    }

    def __init__(self, machine: Machine, cluster: Cluster, boot: int) -> None:
        super().__init__(machine, cluster, boot)
        self.register = self.hold(ConfigurationRegister(self, self.adopt))
        self.detector = self.hold(ChainFailureDetector(self, self.register))
        self.log = CommittedLog(self)
        self.propagation = self.hold(UpdatePropagation(self, self.register, self.detector, self.log))
        self.extension = self.hold(ChainExtension(self.propagation))
        self.forwarding = self.hold(ChainForwarding(self.propagation))
        self.manager = self.hold(ChainManager(self, self.register, self.detector))

    async def main(self) -> None:
        self.propagation.begin()
        self.assume_role()
        self.propagation.resend_uncommitted()
        self.send_heartbeats()
        while True:
            await self.sleep(HEARTBEAT_US)
            if self.register.votes:
                await self.manager.manage(self.extension.is_caught_up)

    def send_heartbeats(self, _: None = None) -> None:
        """Send heartbeats, and schedule the next ones."""
        self.after(HEARTBEAT_US, self.send_heartbeats)
        self.detector.send_heartbeats(self.extension.is_caught_up)

    def expire_timer(self) -> bool:
        """Suspect the member that has been silent for longest, until its next heartbeat."""
        heard = self.detector.heard_at
        members = [peer for peer in heard if peer in self.register.configuration.chain]
        if not members or not self.knob(DETECT):
            return super().expire_timer()
        heard[min(members, key=heard.__getitem__)] = self.now - self.knob(DETECT)
        self.detector.send_heartbeats(self.extension.is_caught_up)
        return True

    def adopt(self, known: ChainConfiguration) -> None:
        """Apply a new configuration, given the previous one: change role if needed, and resynchronize the successor."""
        configuration = self.register.configuration
        if configuration.epoch != known.epoch:
            self.note(f"chain {configuration}")
            self.cluster.evidence.note_epoch(configuration.epoch)
            self.propagation.enter(known)
        self.assume_role()
        if configuration.epoch != known.epoch:
            self.propagation.resend_uncommitted()
        self.signal()

    def assume_role(self) -> None:
        """Switch to the role that the configuration assigns. An unchanged role keeps its pending requests."""
        role_class = self.place()
        was_head = self.leads
        if type(self.role) is not (role_class or NonMember):
            self.become(role_class(self.propagation, self.forwarding) if role_class else NonMember(self.extension))
            if self.leads and not was_head:
                self.take_lead(self.register.epoch)

    def place(self) -> type[ChainMember] | None:
        """Return the role class for this node's position in the chain, or None if it is not a member."""
        if not self.propagation.is_member:
            return None
        configuration = self.register.configuration
        if configuration.head == configuration.tail:
            return SoleMember
        if configuration.head == self.name:
            return Head
        return Tail if configuration.tail == self.name else Middle

    @property
    def leads(self) -> bool:
        return isinstance(self.role, Head | SoleMember)

    def copy_of(self, key: str) -> KeyState:
        return self.log.state_machine.states.get(key, self.sequential.initial)

    def salvage(self, key: str) -> KeyState:
        log = self.log
        return log.state_machine.state_after(log.entries.after(log.commit, log.entries.last), key)

    def view(self) -> NodeStatus:
        entries, commit, successor = self.log.entries, self.log.commit, self.propagation.successor
        waiting = entries.last - commit
        return NodeStatus(
            role="" if self.role is None else self.role.word,
            leads=self.leads,
            epoch=self.register.epoch,
            newest=entries.last,
            log_from=entries.start,
            log_tail=entries.terms(),
            committed=commit,
            leader=self.register.configuration.head,
            waits_for=(successor,) if waiting and successor is not None else (),
            meter=tr("strategies.chain-open", waiting=waiting) if waiting >= MIN_BACKLOG_SHOWN else "",
            notes=tuple(filter(None, self.remarks())),
            line=self.register.configuration.chain,
            catching_up=self.extension.is_under_way,
        )

    def remarks(self) -> Sequence[str]:
        """Return the inspector's lines for this node. Empty strings are dropped by the caller."""
        configuration = self.register.configuration
        waiting = self.log.entries.last - self.log.commit
        outside = not self.propagation.is_member
        return (
            tr("strategies.chain-is", chain=" > ".join(configuration.chain)),
            tr("strategies.chain-on-the-way", count=waiting) if waiting else "",
            "" if self.propagation.is_caught_up or outside else tr("strategies.chain-waits"),
            tr("strategies.chain-not-wanted") if outside and self.name not in configuration.wanted else "",
            "" if self.register.votes else tr("strategies.chain-no-vote"),
            "" if self.detector.has_lease() else tr("strategies.chain-alone"),
        )

    why_no_effect = staticmethod(noop_reason)
    operate = staticmethod(apply_move)
    move_outcome = staticmethod(move_outcome)
    membership_goal = staticmethod(membership_goal)

    @classmethod
    def voids(cls, knobs: Mapping[str, Any], sequential: SequentialSpec) -> tuple[str, ...]:
        # Leases depend on clocks, and a short chain may have its data on a single disk.
        return ("clock", "force", "lose-sync", "replace", "wipe")

    @classmethod
    def needs(cls, knobs: Mapping[str, Any], nodes: int) -> int:
        return nodes // 2 + 1 if DETECT.of(knobs) else nodes  # without detection, no member is removed automatically

    @classmethod
    def recovers_us(cls, knobs: Mapping[str, Any]) -> int:
        return 8_000_000 + 2 * DETECT.of(knobs)

    @classmethod
    def first_leader(cls, knobs: Mapping[str, Any], members: Sequence[str]) -> str:
        return members[0]

    asked = staticmethod(baseline_latency)
    when_cut = staticmethod(partition_outcome)
