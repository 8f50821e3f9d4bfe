"""The leader role: client requests, leadership transfer (dissertation 3.10), and readmission of wiped nodes."""

from __future__ import annotations

from capgame.i18n import Reason, ReasonCode, tr
from capgame.sim.alarm import Alarm
from capgame.sim.handlers import on
from capgame.sim.requests import Read, Refused, Reply, Write
from capgame.strategies.locks import with_lease_terms
from capgame.strategies.mechanisms import sight_if_superseded
from capgame.strategies.raft.authority import LeaderAuthority
from capgame.strategies.raft.knobs import CHECK_QUORUM, READS
from capgame.strategies.raft.messages import (
    AppendEntriesReply,
    ConfirmLeadershipReply,
    Readmit,
    ReadmitReply,
    RequestVote,
    RequestVoteReply,
    TimeoutNow,
    WipedReply,
)
from capgame.strategies.raft.reconfiguration import Reconfiguration
from capgame.strategies.raft.replication import LogReplication, PeerProgress
from capgame.strategies.raft.server import RaftRole, RaftServer


class PendingRejoin:
    """A wiped node that is catching up. `proof` is the index that must be committed without it."""

    __slots__ = ("boot", "proof")

    def __init__(self, boot: int) -> None:
        self.boot, self.proof = boot, 0


class Leader(RaftRole):
    """Appends client requests to the log, replicates them, and replies."""

    word = "leader"

    def __init__(self, server: RaftServer) -> None:
        super().__init__(server)
        self.replication = LogReplication(server, self._voters_committed)
        self.authority = LeaderAuthority(self, self.replication)
        self.rejoining: dict[str, PendingRejoin] = {}
        self.reconfiguration = Reconfiguration(self.replication, self.step_down)
        self.noop_index = 0  # index of this term's no-op entry
        self.heartbeat_timer = Alarm(self.node)
        self.successor: str | None = None
        server.status = ""

    def voters_changed(self) -> None:
        self.replication.update_targets()

    def _voters_committed(self) -> None:
        self.reconfiguration.advance()

    async def main(self) -> None:
        node = self.node
        self.noop_index = self.replication.append(None)
        while not (node.machine.fenced or (node.knob(CHECK_QUORUM) and self.authority.has_lost_quorum())):
            self.replication.replicate(beat=True)
            self.authority.count_followers(node.now)  # the set that forms a majority may have changed
            node.signal()  # let waiting reads time out
            sleep_started = node.now
            self.heartbeat_timer.set(self.server.heartbeat_us)
            await self.heartbeat_timer.ring()
            if node.now - sleep_started > self.server.timeout and node.knob(READS) == "lease":
                node.reached("lease-outlived-by-a-pause")
        if node.machine.fenced:
            self.step_down("is fenced")
            return
        node.reached("leader-stepped-down-by-check-quorum")
        self.step_down("hears no majority")

    def reset_lease(self) -> None:
        """Discard the lease and send a heartbeat now, because earlier replies were given under other knob values."""
        self.authority.began = self.node.now
        self.heartbeat_timer.set(0)

    def step_down(self, why: str) -> None:
        """Step down to follower in the same term."""
        self.node.note(f"steps down: {why}")
        self.server.leader = None
        self.server.follow()

    def progress_of(self, source: str, term: int) -> PeerProgress | None:
        """Return the replying peer's progress, or None unless the reply is for this term. A newer term deposes us."""
        server = self.server
        if term > server.term:
            server.observe(term)
        return self.replication.progress.get(source) if term == server.term and self.node.role is self else None

    @on(ConfirmLeadershipReply)
    def on_confirm_reply(self, source: str, answer: ConfirmLeadershipReply) -> None:
        term, sent = answer
        if (peer := self.progress_of(source, term)) is not None:
            self.authority.record_reply(peer, sent)

    @on(AppendEntriesReply)
    def on_append_reply(self, source: str, answer: AppendEntriesReply) -> None:
        peer = self.progress_of(source, answer.term)
        if peer is None:
            return
        if source in self.replication.wiped:
            self.readmit(source)  # its ReadmitReply was lost, or this reply predates the wipe
            return
        self.authority.record_reply(peer, answer.sent)
        self.update_progress(source, answer)

    def update_progress(self, source: str, answer: AppendEntriesReply) -> None:
        """Update a follower's progress from its reply, and send the entries that it lacks."""
        node, log, peer = self.node, self.log.entries, self.replication.progress[source]
        if answer.ok:
            self.record_match(source, answer.upto)
        else:
            if answer.upto < peer.match and answer.sent > peer.matched_at:
                peer.match = 0  # it rejects entries that it acknowledged earlier, so its disk has lost them
            if answer.upto < peer.match or answer.sent < peer.rewound_at:
                # Ignore rejections of messages sent before the last step back. Otherwise one reordering makes the
                # leader resend everything once per message in flight.
                return
            peer.next, peer.rewound_at = log.upto(answer.upto, answer.upto_term) + 1, node.now
            peer.probing = True
        if node.role is not self or peer.next > log.last:
            return
        if peer.next <= log.start:
            if answer.sent <= peer.snapshot_for:
                return  # a duplicate: a snapshot for each one would multiply them with every round trip
            peer.snapshot_for = answer.sent
        self.replication.ship(peer.next, [source])

    def record_match(self, source: str, upto: int) -> None:
        """Record that the log of `source` matches this one up to index `upto` (its matchIndex)."""
        self.replication.record_match(source, upto)
        if source == self.successor:
            self.hand_over()
        self.reconfiguration.record_match(source, upto)

    @on(Write)
    async def write(self, source: str, write: Write) -> Reply:
        node, log = self.node, self.log
        if self.successor is not None:
            return Refused(Reason(ReasonCode.HANDING_OVER, node=node.name))
        index = self.replication.append(with_lease_terms(node, write))
        self.replication.replicate()
        await node.wait_for((log.committed, index))
        return log.state_machine.answer(write, node.name)

    @on(Read)
    async def read(self, source: str, read: Read) -> Reply:
        """Serve a read using the method chosen by `read_method`."""
        node, log, method = self.node, self.log, self.read_method()
        if method == "log":
            index = self.replication.append(read)
            self.replication.replicate()
            await node.wait_for((log.committed, index))
        elif method != "local":
            if not self.has_committed_in_term():
                await node.wait_until(self.has_committed_in_term)
            if not (method == "lease" and self.authority.has_lease()) and not await self.authority.confirm_leadership():
                return Refused(Reason(ReasonCode.NO_MAJORITY, node=node.name))
        if method in ("lease", "local"):
            sight_if_superseded(node, self.server.term, read.key, read.identity)
        return log.state_machine.read(read, node.name)

    def has_committed_in_term(self) -> bool:
        """Return whether an entry of this term is committed. Until then the commit index may be stale."""
        return self.log.commit >= self.noop_index > 0

    def read_method(self) -> str:
        """Return the read method, from the knob and any operator override: `log`, `index`, `lease` or `local`.

        During a transfer `index` replaces `log`, because the successor must not fall behind.
        """
        method = self.node.knob(READS)
        match self.node.machine.reads:
            case "stale":
                return "local"
            case "strong" if method in ("lease", "local"):
                return "index"
        return "index" if method == "log" and self.successor is not None else method

    def transfer(self, to: str) -> None:
        """Transfer leadership to `to` once it has the whole log (3.10). Give up after an election timeout."""
        self.successor, self.server.status = to, tr("strategies.raft-handing-over-note", to=to)
        self.node.spawn(self._time_out_transfer, to)
        self.hand_over()

    def hand_over(self) -> None:
        """Send `TimeoutNow` to the successor if its log is complete."""
        assert self.successor is not None, "nobody to hand over to"
        match = self.replication.progress[self.successor].match
        if match == self.log.entries.last and self.node.role is self:
            self.authority.lease_allowed = False
            self.node.send(self.successor, TimeoutNow(self.server.term, self.log.origin))

    async def _time_out_transfer(self, to: str) -> None:
        node = self.node
        await node.sleep(self.server.timeout)
        if self.successor == to:
            self.successor, self.server.status = None, tr("strategies.raft-gave-up-transfer", to=to)
            node.note(f"gives up handing over to {to}")
            node.report_to_console(f"{node.name} {self.server.status}")
            node.reached("handing-over-given-up")

    @on(RequestVote)
    def vote(self, source: str, ask: RequestVote) -> RequestVoteReply | None:
        """Handle a vote request as usual, and start replicating to the candidate if it is a removed voter.

        Such a node missed its own removal, and only an earlier leader knew that it still had to be sent that entry.
        """
        replication = self.replication
        if source not in (self.node.name, *replication.targets) and ask.origin == self.log.origin:
            replication.leaving = (*replication.leaving, source)
            replication.update_targets()
        return self.server.vote(source, ask)

    @on(WipedReply)
    def on_wiped_reply(self, source: str, news: WipedReply) -> None:
        """Handle a reply from a wiped node, which has forgotten its votes and the entries that it acknowledged.

        The node counts again once it holds an entry that was appended after this reply and committed by a majority
        without it. That shows that no newer leader was elected with a forgotten vote: the two majorities would share
        another node, which would have reported the newer term. A candidate that could still use such a vote lacks the
        entry and cannot win.
        """
        if self.progress_of(source, news.answer.term) is None:
            return
        replication, rejoin = self.replication, self.rejoining.get(source)
        if rejoin is None or news.boot > rejoin.boot:
            replication.reset_progress(source)
            rejoin = self.rejoining[source] = PendingRejoin(news.boot)
            replication.set_wiped(tuple(dict.fromkeys((*replication.wiped, source))))
            rejoin.proof = self.replication.append(None)  # a new entry, since older ones may have counted this node
            replication.replicate()
        if news.boot == rejoin.boot and source in replication.wiped:
            self.update_progress(source, news.answer)
            self.readmit(source)

    def readmit(self, peer: str) -> None:
        """Readmit a wiped peer once its proof entry is committed and it holds that entry."""
        node, log, rejoin = self.node, self.log, self.rejoining[peer]
        if node.role is self and min(self.replication.progress[peer].match, log.commit) >= rejoin.proof:
            node.send(peer, Readmit(self.server.term, rejoin.boot, log.commit, log.memberships.at(log.commit)))

    @on(ReadmitReply)
    def on_readmit_reply(self, source: str, news: ReadmitReply) -> None:
        """Stop treating `source` as wiped, once it confirms that it has been readmitted."""
        rejoin = self.rejoining.get(source)
        if self.progress_of(source, news.term) is not None and rejoin is not None and rejoin.boot == news.boot:
            self.replication.set_wiped(tuple(name for name in self.replication.wiped if name != source))
