"""The Raft node: its declarations, its components and its status for display."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from typing import Any, ClassVar

from capgame.checkers.history.operation import Operation
from capgame.i18n import tr, tr_lazy
from capgame.sim.causality import SentMessage
from capgame.sim.cluster import Cluster
from capgame.sim.machine import Machine
from capgame.sim.node import MessageWeights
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
from capgame.strategies.raft.admin import apply_move, noop_reason
from capgame.strategies.raft.election import Candidate, Follower
from capgame.strategies.raft.forecast import baseline_latency, partition_outcome
from capgame.strategies.raft.forwarding import LeaderForwarding
from capgame.strategies.raft.knobs import ELECTION_TIMEOUT, KNOBS, LEADER, READS
from capgame.strategies.raft.leader import Leader
from capgame.strategies.raft.messages import (
    MESSAGE_KINDS,
    AppendEntries,
    AppendEntriesReply,
    ConfirmLeadership,
    ConfirmLeadershipReply,
    InstallSnapshot,
    Readmit,
    ReadmitReply,
    RequestVote,
    TimeoutNow,
    WipedReply,
)
from capgame.strategies.raft.rejections import check_message
from capgame.strategies.raft.server import RaftServer, RoleFactories
from capgame.strategies.state_machine import StateMachine
from capgame.strategies.stored import Stored, log_on_disk, stored_log
from capgame.strategies.strategy import FuzzScenario, NodeStatus, Strategy
from capgame.values.log import LogEntry
from capgame.values.move_kind import MoveKind
from capgame.values.quorum import majority
from capgame.values.rejection import Rejection
from capgame.values.sequential import READ_OPERATIONS, SequentialSpec, State


class RaftInspector(LogInspector):
    message_kinds = MESSAGE_KINDS

    @property
    def may_be_forked(self) -> bool:
        """Only `force` founds a second cluster."""
        return any(node.server.log.origin > 0 for node in self.components(Raft).values())

    def may_show_uncommitted(self, *, is_leader: bool) -> bool:
        return False

    def timer(self, name: str) -> Timer | None:
        """All timers are drawn against the longest timeout, so the shortest bar runs out first."""
        node = self.component(name, Raft)
        if node is None or isinstance(node.role, Leader) or not node.server.is_voter or node.machine.fenced:
            return None
        server = node.server
        silent_us = min(node.now - server.leader_heard_at, self.cluster.timeline.now)
        is_overdue = server.leader is None or silent_us > normal_silence_us(self.cluster, name, server.heartbeat_us)
        return Timer("election", max(0, server.election_timer.left), 2 * server.timeout, is_overdue)

    def votes(self, name: str) -> Tally | None:
        node = self.component(name, Raft)
        if node is None or not isinstance(node.role, Candidate | Leader) or node.server.last_poll is None:
            return None
        voters, pre = node.server.last_poll
        return Tally("pre-votes" if pre else "votes", voters, tuple(node._accepted_replies), majority(len(voters)))

    def acknowledgements(self, op: Operation, messages: Sequence[SentMessage]) -> tuple[str, Tally] | None:
        exchange = Exchange(op, messages)
        if entry := exchange.log_entry(AppendEntries):
            ask, index = entry
            repliers = exchange.repliers(ask, lambda ack: ack.body.ok and ack.body.upto >= index, AppendEntriesReply)
        elif op.f in READ_OPERATIONS and (asks := exchange.sent(ConfirmLeadership, AppendEntries)):
            ask = next(ask for ask in asks if ask.source == asks[-1].source)
            repliers = exchange.repliers(
                ask, lambda ack: ack.body.term == ask.body.term, ConfirmLeadershipReply, AppendEntriesReply
            )
        else:
            return None
        leader = self.component(ask.source, Raft)
        voters = leader.members if leader is not None and leader.members else self.cluster.members
        return exchange.tally(ask, "acks", voters, repliers, majority(len(voters)))

    def stored(self, name: str, keys: Sequence[str]) -> Iterable[Stored]:
        if (node := self.component(name, Raft)) is not None:
            confirmer = tr("stores.a-majority") if isinstance(node.role, Leader) else ""
            yield stored_log(node.log.entries, node.log.commit, confirmer)

    def on_disk(self, name: str, keys: Sequence[str]) -> Iterable[Stored]:
        disk = self.cluster.machines[name].disk
        log = log_on_disk(disk, term=disk.get("term"))
        yield log._replace(committed=log.first - 1)  # the commit index is not stored, so it restarts at the snapshot

    def rejection(self, name: str, source: str, body: object) -> Rejection | None:
        server = self.component(name, RaftServer)
        return None if server is None else check_message(server, source, body)

    def voted_for(self, name: str) -> str | None:
        """Return whom a running node voted for in its term, or None. A preset first leader was never elected."""
        server = self.component(name, RaftServer)
        if server is None or (server.term == 1 and LEADER.of(self.cluster.knobs)):
            return None
        return server.voted

    def why_uncommitted(self) -> str:
        """Return a sentence on why an entry that is on a majority is not committed, or "" if there is none.

        Such an entry is from an earlier term than the leader's, as in figure 8 (c) of the paper.
        """
        leaders = [node for node in self.components(Raft).values() if isinstance(node.role, Leader)]
        if not leaders:
            return ""
        leader = max(leaders, key=lambda node: node.server.term)
        index = self._last_on_majority(leader)
        if index is None or leader.log.entries.term(index) == leader.server.term:
            return ""
        if any(node.log.commit >= index for node in self.components(Raft).values()):
            return ""  # an earlier leader committed it
        return tr("rejections.old-term-entry", index=index, old=leader.log.entries.term(index), term=leader.server.term)

    def _last_on_majority(self, leader: Raft) -> int | None:
        """Return the index of the leader's last uncommitted entry that is on a majority of the disks, if any."""
        logs = [log_on_disk(self.cluster.machines[name].disk, term=None) for name in leader.members]
        for index in range(leader.log.entries.last, leader.log.commit, -1):
            copies = sum(log.entry_at(index) == leader.log.entries.entry(index) for log in logs)
            if copies >= majority(len(logs)):
                return index
        return None

    def log_of(self, name: str) -> tuple[StateMachine, Sequence[LogEntry]] | None:
        if (node := self.component(name, Raft)) is None:
            return None
        return node.log.state_machine, node.log.entries.after(node.log.commit, node.log.entries.last)


class Raft(Strategy):
    """One Raft server."""

    id = "raft"
    title = "Raft"
    paper = "Ongaro & Ousterhout 2014; Ongaro's dissertation 2014"
    aborts_on_corrupt_log = True
    promises = tr_lazy("strategies.raft-promises")
    fails = tr_lazy("strategies.raft-fails")
    epoch_letter = "t"
    agrees = True
    by_majority = True
    grants_leases = True
    inspector_class = RaftInspector
    verbs = (MoveKind.TRANSFER, MoveKind.RECONFIGURE, MoveKind.FORCE, MoveKind.READS)
    lax_reads = ("lease", "local")
    rejoins = True
    knobs = KNOBS
    mechanisms = (
        STALE_MODE,
        OUTLIVED_LEASE.at(reads="lease"),
        DEPOSED_READER,
        REPEATED_RETRY,
        REPEATED_WRITE,
        LOST_DISK,
        TWO_LEADERS,
    )
    weights: ClassVar[MessageWeights] = {
        AppendEntries: lambda append: len(append.entries),
        InstallSnapshot: lambda install: len(install.saved.image.states),
    }
    scenarios = (FuzzScenario({"reads": "lease"}, ("pause",)), FuzzScenario({}, ("cut", "crash"), ("transfer",)))
    message_styles: ClassVar[Mapping[type, str]] = {
        RequestVote: "vote",
        AppendEntriesReply: "ack",
        ConfirmLeadership: "ack",
        TimeoutNow: "vote",
        WipedReply: "ack",
        Readmit: "vote",
        ReadmitReply: "ack",
    }
    probes: ClassVar[Mapping[str, str]] = {
        "split-vote": tr_lazy("strategies.raft-probe-split-vote"),
        "follower-truncated": tr_lazy("strategies.raft-probe-truncated"),
        "deposed-entries-overwritten": tr_lazy("strategies.raft-probe-deposed"),
        "lease-outlived-by-a-pause": tr_lazy("strategies.raft-probe-slept"),
        "leader-stepped-down-by-check-quorum": tr_lazy("strategies.raft-probe-stepped-down"),
        "handed-over": tr_lazy("strategies.raft-probe-handed"),
        "handing-over-given-up": tr_lazy("strategies.raft-probe-not-handed"),
        "snapshot-taken": tr_lazy("strategies.raft-probe-compacted"),
        "snapshot-installed": tr_lazy("strategies.raft-probe-installed"),
        "voters-joint": tr_lazy("strategies.raft-probe-joint"),
        "voters-changed": tr_lazy("strategies.raft-probe-changed"),
        "blank-welcomed": tr_lazy("strategies.raft-probe-welcomed"),
    }

    candidate_role: ClassVar[type[Candidate]] = Candidate
    leader_role: ClassVar[type[Leader]] = Leader

    def __init__(self, machine: Machine, cluster: Cluster, boot: int) -> None:
        super().__init__(machine, cluster, boot)
        self.server = self.hold(RaftServer(self, RoleFactories(Follower, self.candidate_role, self.leader_role)))
        self.log = self.server.log
        self.hold(LeaderForwarding(self.server))

    async def main(self) -> None:
        self.server.begin()

    @property
    def members(self) -> tuple[str, ...]:
        """The names of the voters, including both old and new ones during a change."""
        return self.log.members

    @property
    def peers(self) -> tuple[str, ...]:
        return self.log.peers

    def expire_timer(self) -> bool:
        if isinstance(self.role, Leader) or not self.server.is_voter:
            return super().expire_timer()
        self.server.election_timer.set(0)
        if isinstance(self.role, Candidate):
            super().expire_timer()  # it may be waiting for votes
        return True

    def turned(self, knob: str) -> None:
        """Apply a knob change now: a leader sends a heartbeat, and others restart their timer if it has changed."""
        self.server.reload_timeout()
        if isinstance(self.role, Leader):
            self.role.reset_lease()
        elif knob == ELECTION_TIMEOUT.name:
            self.server.reset_election_timer()
            if isinstance(self.role, Candidate):
                self.server.follow()  # its current vote request still uses the old timeout

    def copy_of(self, key: str) -> State:
        return self.log.state_machine.states.get(key, self.sequential.initial)

    def salvage(self, key: str) -> State:
        log = self.log
        return log.state_machine.state_after(log.entries.after(log.commit, log.entries.last), key)

    def view(self) -> NodeStatus:
        server, log = self.server, self.log
        role = "" if self.role is None else self.role.word
        return NodeStatus(
            role=role if server.is_voter or isinstance(self.role, Leader) else "non-voter",
            leads=isinstance(self.role, Leader),
            epoch=server.term,
            newest=log.entries.last,
            log_from=log.entries.start,
            log_tail=log.entries.terms(),
            committed=log.commit,
            leader=server.leader,
            notes=tuple(filter(None, self.remarks())),
            voters=log.members,
        )

    def remarks(self) -> Sequence[str]:
        """Return the inspector's lines for this node. Empty strings are dropped by the caller."""
        log, uncommitted = self.log, self.log.entries.last - self.log.commit
        return (
            tr("strategies.raft-uncommitted", count=uncommitted) if uncommitted else "",
            tr("strategies.raft-in-snapshot", start=log.entries.start + 1) if log.saved else "",
            tr("strategies.raft-voters", membership=log.membership) if log.members != self.cluster.members else "",
            "" if self.server.is_intact else tr("strategies.raft-wiped-note"),
            self.server.status if isinstance(self.role, Leader) else "",
        )

    why_no_effect = staticmethod(noop_reason)
    operate = staticmethod(apply_move)

    @classmethod
    def model(cls, knobs: Mapping[str, Any]) -> str:
        # A restarted replica does not yet know its commit index, so its local reads can go backwards.
        return "eventual" if READS.of(knobs) == "local" else "linearizable"

    @classmethod
    def voids(cls, knobs: Mapping[str, Any], sequential: SequentialSpec) -> tuple[str, ...]:
        return ("force", "lose-sync", *(("clock",) if READS.of(knobs) == "lease" else ()))

    @classmethod
    def recovers_us(cls, knobs: Mapping[str, Any]) -> int:
        return 5_000_000 + 10 * ELECTION_TIMEOUT.of(knobs)

    @classmethod
    def first_leader(cls, knobs: Mapping[str, Any], members: Sequence[str]) -> str:
        return LEADER.of(knobs)

    asked = staticmethod(baseline_latency)
    when_cut = staticmethod(partition_outcome)
