"""The leader: what it answers to clients, handing over (dissertation 3.10), and bringing back whose disk was wiped.

Further down: whom it sends what and what is committed, whether it still leads, and another set of voters.
"""

from __future__ import annotations

from collections.abc import Callable, Sequence
from operator import attrgetter
from typing import Any

from capgame.sim.node import Alarm, on
from capgame.sim.requests import Read, Refused, Reply, Write
from capgame.sim.waiting import Watermark
from capgame.strategies.raft.knobs import CHECK_QUORUM, READS
from capgame.strategies.raft.messages import (
    Append,
    Appended,
    Blank,
    Confirm,
    Confirmed,
    Install,
    TimeoutNow,
    Vote,
    Voted,
    Welcome,
    Welcomed,
)
from capgame.strategies.raft.server import RaftRole, Server
from capgame.strategies.strategy import on_terms
from capgame.values.log import Entry
from capgame.values.quorum import Membership
from capgame.words import say


class Rejoin:
    """One whose disk was wiped, on its way back: its incarnation, and the entry that must be committed without it."""

    __slots__ = ("boot", "proof")

    def __init__(self, boot: int) -> None:
        self.boot, self.proof = boot, 0


class Leader(RaftRole):
    """Owns the term: appends, replicates, and answers."""

    word = "leader"

    def __init__(self, server: Server) -> None:
        super().__init__(server)
        self.replication = Replication(server, self._voters_committed)
        self.authority = Authority(self, self.replication)
        self.returning: dict[str, Rejoin] = {}
        self.reconfiguration = Reconfiguration(self.replication, self.leave)
        self.first = 0  # the index of the empty entry that begins the term
        self.beat = Alarm(self.node)
        self.successor: str | None = None
        server.status = ""

    def voters_changed(self) -> None:
        self.replication.gather()

    def _voters_committed(self) -> None:
        self.reconfiguration.go_on()

    async def main(self) -> None:
        node = self.node
        self.first = self.replication.append(None)
        while not (node.machine.fenced or (node.knob(CHECK_QUORUM) and self.authority.deserted())):
            self.replication.replicate(beat=True)
            self.authority.count_followers(node.now)  # those that are enough may be others by now
            node.signal()  # some may have waited for too long
            slept = node.now
            self.beat.set(self.server.beat_us)
            await self.beat.ring()
            if node.now - slept > self.server.timeout and node.knob(READS) == "lease":
                node.reached("lease-outlived-by-a-pause")
        if node.machine.fenced:
            self.leave("is fenced")
            return
        node.reached("leader-stepped-down-by-check-quorum")
        self.leave("hears no majority")

    def begin_anew(self) -> None:
        """Under other knobs nothing that voters have answered is a promise: ask them now."""
        self.authority.began = self.node.now
        self.beat.set(0)

    def leave(self, why: str) -> None:
        """Follow nobody, in the same term."""
        self.node.note(f"steps down: {why}")
        self.server.leader = None
        self.server.follow()

    # ── the log

    def peer(self, source: str, term: int) -> Progress | None:
        """Who answers, if that is for this leader in this term; a newer term deposes it."""
        server = self.server
        if term > server.term:
            server.observe(term)
        return self.replication.progress.get(source) if term == server.term and self.node.role is self else None

    @on(Confirmed)
    def confirm(self, source: str, answer: Confirmed) -> None:
        term, sent = answer
        if (peer := self.peer(source, term)) is not None:
            self.authority.hear(peer, sent)

    @on(Appended)
    def appended(self, source: str, answer: Appended) -> None:
        peer = self.peer(source, answer.term)
        if peer is None:
            return
        if source in self.replication.wiped:
            self.invite(source)  # it was welcomed, and its answer was lost; or it said this before it was wiped
            return
        self.authority.hear(peer, answer.sent)
        self.learn(source, answer)

    def learn(self, source: str, answer: Appended) -> None:
        """Send a follower what it lacks, if it said anything new."""
        node, log, peer = self.node, self.log.entries, self.replication.progress[source]
        if answer.ok:
            self.agree(source, answer.upto)
        else:
            if answer.upto < peer.match and answer.sent > peer.agreed:
                peer.match = 0  # asked after it had agreed to more: its disk has lost that
            if answer.upto < peer.match or answer.sent < peer.back:
                # A refusal of what was sent before the last step back says nothing new: a message that overtakes
                # another made the leader send all of it again, once for each that was on its way.
                return
            peer.next, peer.back = log.upto(answer.upto, answer.upto_term) + 1, node.now
            peer.probing = True
        if node.role is self and peer.next <= log.last:
            self.replication.ship(peer.next, [source])

    def agree(self, source: str, upto: int) -> None:
        self.replication.agree(source, upto)
        if source == self.successor:
            self.hand_over()
        self.reconfiguration.hear(source, upto)

    # ── clients

    @on(Write)
    async def write(self, source: str, write: Write) -> Reply:
        node, log = self.node, self.log
        if self.successor is not None:
            return Refused(f"{node.name} is handing over")
        index = self.replication.append(on_terms(node, write))
        self.replication.replicate()
        await node.wait_for((log.committed, index))
        return log.state_machine.answer(write, node.name)

    @on(Read)
    async def read(self, source: str, read: Read) -> Reply:
        """Answer from the applied state, as the `reads` knob says, or the operator of this node."""
        node, log, way = self.node, self.log, self.way_to_read()
        if way == "log":
            index = self.replication.append(read)
            self.replication.replicate()
            await node.wait_for((log.committed, index))
        elif way != "local":
            if not self.is_settled():
                await node.wait_until(self.is_settled)
            if not (way == "lease" and self.authority.leased()) and not await self.authority.confirmed():
                return Refused(f"{node.name} cannot reach a majority")
        return log.state_machine.read(read, node.name)

    def is_settled(self) -> bool:
        """Whether an entry of its term is committed; before that, its commit index may be old."""
        return self.log.commit >= self.first > 0

    def way_to_read(self) -> str:
        """`log`, `index`, `lease` or `local`. While it hands over nothing enters the log, or its successor lacks it."""
        way = self.node.knob(READS)
        match self.node.machine.reads:
            case "stale":
                return "local"
            case "strong" if way in ("lease", "local"):
                return "index"
        return "index" if way == "log" and self.successor is not None else way

    # ── handing over

    def transfer(self, to: str) -> None:
        """Let a follower take over once it has everything (3.10); give up after an election timeout."""
        self.successor, self.server.status = to, say("strategies.raft-handing-over-note", to=to)
        self.node.spawn(self._give_up, to)
        self.hand_over()

    def hand_over(self) -> None:
        """Tell the successor to campaign, if it lacks nothing."""
        assert self.successor is not None, "nobody to hand over to"
        match = self.replication.progress[self.successor].match
        if match == self.log.entries.last and self.node.role is self:
            self.authority.sure = False
            self.node.send(self.successor, TimeoutNow(self.server.term, self.log.origin))

    async def _give_up(self, to: str) -> None:
        node = self.node
        await node.sleep(self.server.timeout)
        if self.successor == to:
            self.successor, self.server.status = None, say("strategies.raft-gave-up-transfer", to=to)
            node.note(f"gives up handing over to {to}")
            node.tell_console(f"{node.name} {self.server.status}")
            node.reached("handing-over-given-up")

    @on(Vote)
    def vote(self, source: str, ask: Vote) -> Voted | None:
        """Answer as any replica does. Who has no vote any more and still wants to lead is told the log, as those who
        leave are: it was out of reach when it was left out, and an earlier leader knew that it had to hear of it."""
        replication = self.replication
        if source not in (self.node.name, *replication.audience) and ask.origin == self.log.origin:
            replication.leaving = (*replication.leaving, source)
            replication.gather()
        return self.server.vote(source, ask)

    # ── whose disk was wiped

    @on(Blank)
    def blank(self, source: str, news: Blank) -> None:
        """It follows, and has forgotten what it promised: whom it voted for, and what was committed by counting on it.

        Its word counts again once it has everything up to an entry that was made after it said so and is committed by
        a majority without it. Then no leader of a newer term can have won with a vote that it gave and forgot: two
        majorities share a node besides it, and that one would have told. And whoever still may win with such a vote
        lacks that entry, so a majority is against it.
        """
        if self.peer(source, news.answer.term) is None:
            return
        replication, known = self.replication, self.returning.get(source)
        if known is None or news.boot > known.boot:
            replication.meet(source)
            known = self.returning[source] = Rejoin(news.boot)
            replication.distrust(tuple(dict.fromkeys((*replication.wiped, source))))
            known.proof = self.replication.append(None)  # only now: whatever was made before may count on it
            replication.replicate()
        if news.boot == known.boot and source in replication.wiped:
            self.learn(source, news.answer)
            self.invite(source)

    def invite(self, peer: str) -> None:
        node, log, back = self.node, self.log, self.returning[peer]
        if node.role is self and min(self.replication.progress[peer].match, log.commit) >= back.proof:
            node.send(peer, Welcome(self.server.term, back.boot, log.commit, log.memberships.at(log.commit)))

    @on(Welcomed)
    def welcomed(self, source: str, news: Welcomed) -> None:
        back = self.returning.get(source)
        if self.peer(source, news.term) is not None and back is not None and back.boot == news.boot:
            self.replication.distrust(tuple(name for name in self.replication.wiped if name != source))


# ── What a leader knows of one peer: how much of the log it has (5.3), and how lately it followed.


class Progress:
    """`next` and `match` are the paper's nextIndex and matchIndex; instants are the leader's clock, in microseconds."""

    __slots__ = ("acknowledged", "agreed", "back", "heard", "match", "next", "probing", "told")

    def __init__(self, last: int, never: int) -> None:
        self.next = last + 1  # the entry that it is sent next: as a guess, it has everything
        self.match = 0  # its log is known to be the leader's up to here
        self.probing = False  # where the two agree is not known: one message at a time
        self.agreed = 0  # when `match` grew last
        self.back = 0  # when `next` went back last
        self.told = never  # when it was last sent anything of the log
        self.heard = never  # when it answered last
        self.acknowledged = never  # when what it answered last was sent


# ── Replication (5.3) and the commit rule (5.4.2): a leader sends everybody what it lacks, and counts who has it.

BATCH = 64  # entries in one message
PROMPT = 3  # beats: whoever answers what was sent so lately needs no heartbeat beside the entries
FEW = 8  # entries under way: what is sent now is answered at once

MATCH: Callable[[Progress], int] = attrgetter("match")


class Replication:
    """Whom a leader replicates to, and how far each has come. `voters_committed` is told when a change of voters is."""

    def __init__(self, server: Server, voters_committed: Callable[[], None]) -> None:
        self.server, self.node, self.log = server, server.node, server.log
        self.voters_committed = voters_committed
        self.progress: dict[str, Progress] = {}
        self.wiped: tuple[str, ...] = ()  # their disks were wiped: what they say does not count yet
        self.newcomers: tuple[str, ...] = ()  # they catch up, and vote after that
        self.leaving: tuple[str, ...] = ()  # they vote no more, and are to hear of it
        self.asked = -server.timeout  # when all were asked last whether they follow
        self.gather()

    def gather(self) -> None:
        """Whom it replicates to: those who vote, those who will, and those who did."""
        wanted = (*self.log.members, *self.newcomers, *self.leaving)
        self.audience = tuple(name for name in dict.fromkeys(wanted) if name != self.node.name)
        for peer in self.audience:
            if peer not in self.progress:
                self.progress[peer] = self._stranger()
        self._count_voters()

    def _stranger(self) -> Progress:
        return Progress(self.log.entries.last, -self.server.timeout)

    def meet(self, peer: str) -> None:
        """Begin anew with a peer: whatever it said before counts no more."""
        self.progress[peer] = self._stranger()
        self._count_voters()

    def distrust(self, wiped: tuple[str, ...]) -> None:
        """Count nothing from these, whose disks were wiped, until they are welcome."""
        self.wiped = wiped
        self._count_voters()

    def _count_voters(self) -> None:
        """Whose progress counts, in each set of voters, and how many of them all may be behind a majority."""
        me, counts = self.node.name, {name: self.progress[name] for name in self.audience}
        counts |= {name: self._stranger() for name in self.wiped}
        self._quorums = [
            ([counts[name] for name in voters if name != me], (len(voters) - 1) // 2)
            for voters in self.log.membership.quorums
        ]

    def held(self, far: Callable[[Progress], int], own: int) -> int:
        """What a majority has reached, of each set of voters while they change. No peer is ahead of this node, so its
        own vote, if it has one, is never the one that decides, unless it is the only one."""
        return min([sorted(map(far, peers))[behind] if peers else own for peers, behind in self._quorums])

    def replicate(self, *, beat: bool = False) -> None:
        """Send everyone what it lacks; on a beat also a heartbeat, which carries nothing, to whoever needs one."""
        now, last = self.node.now, self.log.entries.last
        told: dict[tuple[int, int], list[str]] = {}  # whom to send the log from an index on, and how much of it
        everybody = True
        for name in self.audience:
            peer = self.progress[name]
            if peer.next <= last and not peer.probing:
                told.setdefault((peer.next, BATCH), []).append(name)
            elif beat and self._needs_a_beat(peer, now):
                told.setdefault((peer.next, 0), []).append(name)
            elif peer.told != now:
                everybody = False
        for (index, most), peers in told.items():
            self.ship(index, peers, most)
        if everybody and last - self.log.commit <= FEW:
            self.asked = now  # who answers says as well whom it follows; behind many entries it would answer late

    def _needs_a_beat(self, peer: Progress, now: int) -> bool:
        """Whether it was told nothing for half a beat (5.2), or does not answer what it is told: entries wait at the
        door of a machine that drowns, and heartbeats do not."""
        beat_us = self.server.beat_us
        return peer.told <= now - beat_us // 2 or peer.acknowledged < now - PROMPT * beat_us

    def ship(self, index: int, peers: Sequence[str], most: int = BATCH) -> None:
        """Send peers the log from an index on, and expect it to arrive: a gap comes back as a refusal, on the
        second beat at last."""
        node, log, prev, now = self.node, self.log.entries, index - 1, self.node.now
        term, origin = self.server.term, self.log.origin
        lacking = prev < log.start  # what comes before is in the snapshot alone
        if lacking:
            node.broadcast(Install(term, node.disk["snapshot"], now, origin), peers)
        else:
            entries = log.after(prev, most)
            node.broadcast(Append(term, prev, log.term(prev), entries, self.log.commit, now, origin), peers)
            index += len(entries)
        for name in peers:
            peer = self.progress[name]
            peer.told, peer.probing = now, peer.probing or lacking
            if not peer.probing:
                peer.next = index

    # ── the log

    def append(self, command: Any) -> int:
        node, log = self.node, self.log
        index = log.entries.append(Entry(self.server.term, command))
        if type(command) is Membership and log.memberships.hear(index, command):
            node.note(f"voters {command}")
            log.count_voters()
        log.store()
        if log.members == (node.name,):
            self.count()  # nobody else will make it
        return index

    def agree(self, source: str, upto: int) -> None:
        """Know that a follower has the log up to an index."""
        peer = self.progress[source]
        if upto > self.log.entries.last:
            upto = self.log.entries.last  # it holds a snapshot of what this node has lost: a disk lied to a majority
        if upto > peer.match:
            peer.match, peer.agreed = upto, self.node.now
        if peer.next <= upto:
            peer.next = upto + 1
        peer.probing = False
        if upto > self.log.commit:
            self.count()

    def count(self) -> None:
        """Commit what a majority holds, if the last of it is of this term (5.4.2)."""
        log = self.log
        index = self.held(MATCH, log.entries.last)
        if index > log.commit and self.committable(index):
            changing = log.is_changing
            self.server.advance(index)
            if changing and log.commit >= log.memberships.index:
                self.voters_committed()

    def committable(self, index: int) -> bool:
        """An older term's entry may be held by a majority and still be overwritten (figure 8)."""
        return self.log.entries.term(index) == self.server.term


# ── Whether a leader still leads: check-quorum (dissertation 6.2), and what makes reads safe without the log (6.4).
#
# Whatever a voter answers says that it followed when that was sent. A majority of such answers settles three things: a
# leader that heard none for an election timeout leaves; a read may be answered if they were asked after it came; and
# for a while after they were asked nobody else can be elected, which is a lease (6.4.1).

SHARED_US = 30_000  # how soon after a question to the majority the next may follow, if the answer is still to come

HEARD: Callable[[Progress], int] = attrgetter("heard")
ACKNOWLEDGED: Callable[[Progress], int] = attrgetter("acknowledged")


class Authority:
    """A leader, as far as others follow it."""

    def __init__(self, leader: RaftRole, replication: Replication) -> None:
        self.leader, self.replication, self.server, self.node = leader, replication, leader.server, leader.node
        self.clock = clock = leader.node.clock
        self.sure = True  # nobody was told to campaign: what it heard from voters is a lease
        self.began = self.node.now  # since when voters are asked to follow, under the present knobs
        self.followed = -self.server.timeout  # what a majority has answered was sent then
        self.following, self.time = Watermark(lambda: self.followed), Watermark(lambda: clock.teller.now)
        self.reading = -self.server.timeout  # when the newest read came that waits for such an answer

    def deserted(self) -> bool:
        """Whether it has heard no majority for an election timeout (6.2)."""
        now = self.node.now
        return now - max(self.began, self.replication.held(HEARD, now)) >= self.server.timeout

    def hear(self, peer: Progress, sent: int) -> None:
        """A voter followed this leader when it answered what was sent at an instant."""
        before, followed, peer.heard = peer.acknowledged, self.followed, self.clock.teller.now
        if sent > before:
            peer.acknowledged = sent
            if before <= followed < sent and followed < self.reading:  # it may make them more than half
                self.count_followers(peer.heard)

    # ── by asking (6.4)

    async def confirmed(self) -> bool:
        """Whether a majority still follows: what it answers must have been sent after the read arrived.

        Reads that come soon after a question share the next one. Where an answer is lost, that to the next heartbeat
        does as well.
        """
        node, since = self.node, self.clock.teller.now
        first = self.reading <= self.replication.asked
        self.reading = since
        self.count_followers(since)
        if first and self.replication.asked < since and self.followed < since:
            node.after(self.replication.asked + SHARED_US - since, self.ask)
        await node.wait_for((self.following, since), (self.time, since + self.server.timeout))
        return self.followed >= since

    def count_followers(self, now: int) -> None:
        """Until when a majority is known to have followed; if it has answered the last question, ask the next."""
        if self.reading <= self.followed:
            return  # no read waits for that
        before, self.followed = self.followed, self.replication.held(ACKNOWLEDGED, now)
        self.ask()
        if self.followed > before:
            self.node.signal()

    def ask(self, _: None = None) -> None:
        """Ask all whether they follow, if a read has come since they were asked last, and it is time."""
        asked = self.replication.asked
        if self.reading <= asked or self.reading <= self.followed:
            return
        node, now = self.node, self.clock.teller.now
        if (self.followed >= asked or now >= asked + SHARED_US) and node.role is self.leader:
            self.replication.asked = now
            node.broadcast(Confirm(self.server.term, now, self.leader.log.origin))

    # ── by leases (6.4.1)

    def leased(self) -> bool:
        """Whether a majority has promised, by what it answered, not to elect anybody else yet.

        A tenth of the timeout is left to clocks that run at different speeds. A successor who was told to campaign
        breaks the promise, and may do so late: it may have been paused.
        """
        now = self.node.now
        since = self.replication.held(ACKNOWLEDGED, now)
        return self.sure and self.began <= since and now < since + self.lease_us()

    def lease_us(self) -> int:
        """How long what a voter answered is a lease, from when it was asked."""
        return self.server.timeout * 9 // 10


# ── Another set of voters (section 6): newcomers catch up first, then old and new decide together, then the new alone.

CATCH_UP_US = 10_000_000  # how long whoever is to vote may take to catch up


class Reconfiguration:
    """`leave` ends the leadership of this node, and says why."""

    def __init__(self, replication: Replication, leave: Callable[[str], None]) -> None:
        self.replication, self.leave = replication, leave
        self.server, self.node, self.log = replication.server, replication.node, replication.log
        self.admitting = False  # whether newcomers catch up

    @property
    def under_way(self) -> bool:
        return self.admitting or self.log.is_changing

    def begin(self, voters: tuple[str, ...]) -> None:
        """Let these vote from now on."""
        replication, self.admitting = self.replication, True
        replication.newcomers = tuple(name for name in voters if name not in self.log.members)
        for name in replication.newcomers:
            replication.meet(name)  # whatever it said when it had a vote before
        replication.gather()
        self.node.spawn(self.admit, voters)

    async def admit(self, voters: tuple[str, ...]) -> None:
        """Have old and new decide together, once the newcomers have caught up."""
        node, server, replication = self.node, self.server, self.replication
        until = node.now + CATCH_UP_US
        node.after(CATCH_UP_US, lambda _: node.signal())
        await node.wait_until(lambda: all(map(self.caught_up, replication.newcomers)) or node.now >= until)
        late = [name for name in replication.newcomers if not self.caught_up(name)]
        self.admitting = False
        if late:
            replication.newcomers = ()
            server.status = say("strategies.raft-gave-up-change", late=", ".join(late))
            node.note(f"gives up changing voters: {' '.join(late)} lag")
            node.tell_console(f"{node.name} {server.status}")
            replication.gather()
            return
        replication.append(self.log.membership.towards(voters))
        replication.newcomers = ()
        replication.replicate()

    def caught_up(self, peer: str) -> bool:
        """What it lacks fits into one message (4.2.1), and its word would count."""
        has_all = self.replication.progress[peer].match >= max(1, self.log.entries.last - BATCH)
        return has_all and peer not in self.replication.wiped

    def hear(self, source: str, upto: int) -> None:
        """A follower has the log up to an index: it may have caught up, or know now that it votes no more."""
        replication = self.replication
        if self.admitting:
            self.node.signal()
        if source in replication.leaving and upto >= self.log.memberships.index:
            replication.leaving = tuple(name for name in replication.leaving if name != source)
            replication.gather()

    def go_on(self) -> None:
        """The newest membership is committed: the new ones alone now; or it is done, and who has no vote leaves."""
        node, members, replication = self.node, self.log.membership, self.replication
        if members.old:
            node.reached("voters-joint")
            replication.leaving = tuple(name for name in members.old if name not in members.voters)
            replication.append(members.arrived())
            replication.replicate()
            return
        self.server.status = say("strategies.raft-voters-now", members=members)
        node.reached("voters-changed")
        if node.name not in members.voters:
            best = max(members.voters, key=lambda name: replication.progress[name].match)
            node.send(best, TimeoutNow(self.server.term, members.origin))
            self.leave("has no vote any more")
