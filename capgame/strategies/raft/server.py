"""The state and message handlers that all Raft roles share (figure 2), and the transitions between roles.

The term and the vote are on disk before any message that depends on them is sent.
"""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass

from capgame.sim.alarm import Alarm
from capgame.sim.handlers import NodeComponent, Role, on
from capgame.strategies.raft.knobs import CHECK_QUORUM, ELECTION_TIMEOUT, LEADER, READS
from capgame.strategies.raft.log import ReplicatedLog
from capgame.strategies.raft.membership import UNKNOWN_ORIGIN
from capgame.strategies.raft.messages import (
    AppendEntries,
    AppendEntriesReply,
    ConfirmLeadership,
    ConfirmLeadershipReply,
    InstallSnapshot,
    Readmit,
    ReadmitReply,
    RequestVote,
    RequestVoteReply,
    TimeoutNow,
    WipedReply,
)
from capgame.strategies.strategy import Strategy
from capgame.values.quorum import Membership


class RaftRole(Role):
    """The base class of follower, candidate and leader."""

    def __init__(self, server: RaftServer) -> None:
        super().__init__()
        self.server, self.node, self.log = server, server.node, server.log

    def voters_changed(self) -> None:
        """React to a membership change. The default does nothing."""


@dataclass(frozen=True, slots=True)
class RoleFactories:
    """The constructors of a server's roles. A candidate's second argument marks a leadership transfer."""

    follower: type[RaftRole]
    candidate: Callable[[RaftServer, bool], RaftRole]
    leader: type[RaftRole]


class RaftServer(NodeComponent):
    """A server's persistent state, election timer, and handlers for requests from leaders and candidates."""

    def __init__(self, node: Strategy, roles: RoleFactories) -> None:
        self.node, self.roles = node, roles
        disk = node.disk
        self.reload_timeout()
        if node.boot == 1:
            self._initialize_disk(node.knob(LEADER))
        self.is_intact: bool = disk.get("remembers", False)  # false after a wipe, until it is readmitted
        self.term: int = disk.get("term", 0)  # the paper's currentTerm
        self.voted: str | None = disk.get("voted")  # the paper's votedFor
        base = Membership(node.cluster.members) if self.is_intact else Membership((), (), UNKNOWN_ORIGIN)
        self.log = ReplicatedLog(node, base, self._voters_changed)
        self.leader: str | None = None
        self.started_at = node.now
        # When a leader was last heard. A restarted voter assumes just now, since it may have granted a lease.
        self.leader_heard_at = node.now if node.boot > 1 else -self.timeout
        self.election_timer = Alarm(node)
        self.last_poll: tuple[tuple[str, ...], bool] | None = None  # its voters, and if it was a pre-vote; for display
        self.status = ""  # result of the last operator move on this leader, for display

    def _initialize_disk(self, leader: str) -> None:
        """Preload the disk. With ordinary writes, an immediate crash would allow a second vote in term 1."""
        self.node.disk.preload("remembers", True)
        if leader:
            self.node.disk.preload("term", 1)
            self.node.disk.preload("voted", leader)

    def _voters_changed(self) -> None:
        if isinstance(self.node.role, RaftRole):
            self.node.role.voters_changed()

    def reload_timeout(self) -> None:
        """Cache the election timeout knob, which is needed for every message."""
        self.timeout = self.node.knob(ELECTION_TIMEOUT)  # the minimum, in microseconds
        self.heartbeat_us = self.timeout // 10  # heartbeat interval

    @property
    def is_voter(self) -> bool:
        """Whether this server can vote: it is a member and is not recovering from a wipe."""
        return self.is_intact and self.node.name in self.log.members

    def begin(self) -> None:
        """Take the initial role. On the first boot, the node named by the `leader` knob starts as leader."""
        first = self.node.knob(LEADER)
        if self.node.boot > 1 or not first:
            self.follow()
            return
        self.leader = first  # as if it had just won term 1 with every vote
        if self.node.name == first:
            self.lead()
        else:
            self.follow()

    def save_vote(self, term: int, voted: str | None) -> None:
        """Set and sync the current term and vote."""
        assert term >= self.term, "a term never goes back"
        disk = self.node.disk
        self.term, self.voted = term, voted
        disk["term"], disk["voted"] = term, voted
        disk.sync()
        if voted is not None:
            cluster = self.node.cluster
            log_end = self.log.entries.last, self.log.entries.last_term
            now = cluster.timeline.now
            cluster.evidence.note_vote(now, term, self.node.name, voted, voters=self.log.members, log_end=log_end)

    def observe(self, term: int) -> None:
        """Become a follower in `term` if it is newer than the current term."""
        if term > self.term:
            self.save_vote(term, None)
            self.leader = None
            self.follow()

    def follow(self) -> None:
        """Become a follower. An existing one keeps its timer, or repeated newer terms could stop it campaigning."""
        if not isinstance(self.node.role, self.roles.follower):
            self.reset_election_timer()
            self.node.become(self.roles.follower(self))

    def campaign(self, *, handed: bool = False) -> None:
        """Become a candidate. `handed` means that the old leader asked for this."""
        self.node.become(self.roles.candidate(self, handed))

    def lead(self) -> None:
        self.leader, self.log.led_term = self.node.name, self.term
        self.node.take_lead(self.term)
        self.node.become(self.roles.leader(self))

    def reset_election_timer(self) -> None:
        """Reset the election timer to a new random timeout."""
        timeout = self.timeout
        self.election_timer.set(self.node.random_us(timeout, 2 * timeout))

    def is_foreign(self, origin: int) -> bool:
        """Return whether `origin` is another cluster's. A wiped node instead adopts the first origin that it sees."""
        own_origin = self.log.origin
        if origin == own_origin:
            return False
        if own_origin != UNKNOWN_ORIGIN:
            return True
        self.log.rebase(0, Membership((), (), origin))
        return False

    def force_membership(self, membership: Membership) -> None:
        """Become a member of a forced cluster, keeping the current log."""
        self.is_intact = self.node.disk["remembers"] = True
        self.log.force_membership(membership)
        self.node.note(f"secedes with {membership}")
        self.leader, self.leader_heard_at = None, -self.timeout  # the old leader has no lease on the new cluster
        self.reset_election_timer()
        self.node.become(self.roles.follower(self))

    @on(RequestVote)
    def vote(self, source: str, ask: RequestVote) -> RequestVoteReply | None:
        """Grant one vote per term, to a candidate whose log is at least as up to date (5.4.1)."""
        if not self.is_intact or self.is_foreign(ask.origin):
            return None  # a wiped node may already have voted in this term
        if ask.pre:
            return RequestVoteReply(
                self.term, ask.term > self.term and self.is_up_to_date(ask) and not self.has_recent_leader()
            )
        if self.keeps_its_leader() and not ask.handed:
            return RequestVoteReply(self.term, False)
        self.observe(ask.term)
        granted = ask.term == self.term and self.voted in (None, source) and self.is_up_to_date(ask)
        if granted:
            self.save_vote(self.term, source)
            self.reset_election_timer()
        return RequestVoteReply(self.term, granted)

    def is_up_to_date(self, ask: RequestVote) -> bool:
        """Return whether the candidate's log is at least as up to date as this one."""
        return self.log.entries.behind(ask.last, ask.last_term)

    def has_recent_leader(self) -> bool:
        """Return whether this server is leader or has heard from one within the minimum election timeout."""
        return isinstance(self.node.role, self.roles.leader) or self.node.now - self.leader_heard_at < self.timeout

    def keeps_its_leader(self) -> bool:
        """Return whether to reject vote requests without even adopting their term (dissertation 4.2.3).

        The leader may hold a lease, or the candidate may merely be cut off from a working leader. With `check-quorum`,
        a leader that has lost its majority steps down, so this cannot block an election for long.
        """
        return (self.node.knob(CHECK_QUORUM) or self.node.knob(READS) == "lease") and self.has_recent_leader()

    @on(TimeoutNow)
    def campaign_now(self, source: str, ask: TimeoutNow) -> None:
        if ask.term == self.term and self.is_voter and not self.is_foreign(ask.origin):
            self.campaign(handed=True)

    @on(AppendEntries)
    def append(self, source: str, ask: AppendEntries) -> None:
        """Store the leader's entries if the log matches the entry before them (5.3)."""
        term, prev, prev_term, entries, commit, sent, origin = ask
        if not self.is_led_by(source, term, sent, origin):
            return
        log = self.log.entries
        if not log.matches(prev, prev_term):
            upto = log.upto(prev, prev_term)
            self.send_append_reply(source, AppendEntriesReply(self.term, False, upto, log.term(upto), sent))
            return
        index = self.log.merge(prev, entries) if entries else max(prev, log.start)
        self.advance(commit if commit < index else index)
        self.send_append_reply(source, AppendEntriesReply(self.term, True, index, log.term(index), sent))

    def is_led_by(self, source: str, term: int, sent: int, origin: int) -> bool:
        """Return whether a request is from the current leader, and follow it if so. A stale leader is rejected."""
        if self.is_foreign(origin):
            return False
        if term < self.term:
            self.send_append_reply(source, AppendEntriesReply(self.term, False, 0, 0, sent))
            return False
        self.follow_leader(source, term)
        return True

    def follow_leader(self, source: str, term: int) -> None:
        """Follow `source`, the leader of a term at least as new as ours, and reset the election timer."""
        if term > self.term or not isinstance(self.node.role, self.roles.follower):
            self.observe(term)
            self.follow()
        self.leader, self.leader_heard_at = source, self.node.clock.time_source.now
        self.reset_election_timer()

    def advance(self, index: int) -> None:
        """Raise the commit index to `index`, if that is higher."""
        if index > self.log.commit:
            self.log.advance(index, compact=self.is_intact)

    def send_append_reply(self, leader: str, answer: AppendEntriesReply) -> None:
        """Send an append reply, wrapped in `WipedReply` while this server is recovering."""
        self.node.send(leader, answer if self.is_intact else WipedReply(self.node.boot, answer))

    @on(InstallSnapshot)
    def install(self, source: str, ask: InstallSnapshot) -> None:
        """Install a snapshot in place of entries that the leader has compacted (section 7)."""
        term, saved, sent, origin = ask
        if not self.is_led_by(source, term, sent, origin):
            return
        if saved.last > self.log.commit:  # a delayed, older snapshot would undo commits
            self.log.install(saved)
        self.send_append_reply(source, AppendEntriesReply(self.term, True, saved.last, saved.term, sent))

    @on(ConfirmLeadership)
    def confirm(self, source: str, ask: ConfirmLeadership) -> None:
        """Answer a leadership check with the current term."""
        term, sent, origin = ask
        if not self.is_intact or self.is_foreign(origin):
            return
        if term >= self.term:
            self.follow_leader(source, term)
        self.node.send(source, ConfirmLeadershipReply(self.term, sent))

    @on(Readmit)
    def on_readmit(self, source: str, news: Readmit) -> None:
        """Finish recovery from a wipe, so that this server counts towards quorums again."""
        if news.term != self.term or news.boot != self.node.boot:
            return
        if not self.is_intact:
            self.is_intact = self.node.disk["remembers"] = True
            if not self.log.membership.voters:  # neither the log nor a snapshot contained a membership
                self.log.rebase(news.at, news.members)
            self.log.store()
            self.node.note("remembers everything again")
            self.node.reached("blank-welcomed")
        self.node.send(source, ReadmitReply(self.term, self.node.boot))
