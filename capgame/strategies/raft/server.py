"""A server, whatever its role: the state and the receivers of figure 2, and which role it takes.

Its term and its vote are on disk before anything that depends on them is said.
"""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from typing import Any

from capgame.sim.node import Alarm, NoQuorum, Part, Role, on
from capgame.sim.waiting import Watermark
from capgame.strategies.raft.knobs import CHECK_QUORUM, ELECTION_TIMEOUT, LEADER, PRE_VOTE, READS, SNAPSHOT_EVERY
from capgame.strategies.raft.messages import (
    Append,
    Appended,
    Blank,
    Confirm,
    Confirmed,
    Install,
    Saved,
    TimeoutNow,
    Vote,
    Voted,
    Welcome,
    Welcomed,
)
from capgame.strategies.state_machine import StateMachine
from capgame.strategies.strategy import Strategy
from capgame.values.log import Entry, Log
from capgame.values.quorum import Membership

# ── A server's log (5.3) and what comes of it: who votes (6), what is committed and applied, and snapshots (7).
#
# A snapshot is the state machine up to an entry, on disk beside the log, whose entries up to there may then go (7;
# dissertation chapter 5). The newest of them stay for a while: who is a little behind gets entries, and only who was
# away for long gets all of it.


class ReplicatedLog:
    """`base` is who votes where the disk says nothing; `voters_changed` is told when others do."""

    def __init__(self, node: Strategy, base: Membership, voters_changed: Callable[[], None]) -> None:
        disk = node.disk
        self.node, self.voters_changed = node, voters_changed
        self.entries = Log(disk.log("log"), *disk.get("start", (0, 0)))
        self.state_machine = StateMachine(node.sequential)
        self.commit = 0  # the paper's commitIndex, and lastApplied too: whoever asks for the state sees all of it
        self.committed = Watermark(lambda: self.commit)
        self.saved = 0  # where the snapshot stands
        self.led_term = 0  # the newest term in which this server has appended entries of its own, since boot
        self._load()
        self.enrol(*disk.get("base", (0, base)))

    # ── who votes

    def enrol(self, index: int, base: Membership) -> None:
        """Know who voted at an index, and read in the log who followed them."""
        self.memberships = MembershipHistory(index, base, self.entries)
        self.count_voters()

    def rebase(self, index: int, base: Membership) -> None:
        """The same, from now on and after every boot."""
        self.node.disk["base"] = (index, base)
        self.enrol(index, base)

    def count_voters(self) -> None:
        """The newest membership in the log is another."""
        self.membership = self.memberships.newest
        self.origin = self.membership.origin  # the cluster that this server belongs to: see `values/quorum.py`
        self.members = self.membership.everyone  # of the old and the new ones, while they change
        self.peers = tuple(name for name in self.members if name != self.node.name)
        self.voters_changed()

    @property
    def is_changing(self) -> bool:
        """Whether a change of voters is not at its end."""
        return self.memberships.index > self.commit or bool(self.membership.old)

    # ── entries

    def merge(self, prev: int, entries: Sequence[Entry]) -> int:
        """Have a leader's entries behind one that both have, on disk; the index up to which both agree then."""
        index = self.entries.merge(prev, entries, self._throw_away)
        for at, entry in enumerate(entries, prev + 1):
            if type(entry.command) is Membership and self.memberships.hear(at, entry.command):
                self.count_voters()
        self.store()
        return index

    def _throw_away(self, index: int) -> None:
        self.node.reached("follower-truncated")
        if any(self.entries.term(at) == self.led_term for at in range(index, self.entries.last + 1)):
            self.node.reached("deposed-entries-overwritten")
        self.memberships.cut(index)
        self.count_voters()

    def store(self) -> None:
        """Have on disk what was appended, before it is acknowledged."""
        self.node.disk.sync()

    def advance(self, index: int, *, compact: bool) -> None:
        """Apply what has become committed, and cut the log short when it is time for that."""
        self.state_machine.follow(self.entries.after(self.commit, index - self.commit))
        self.commit = index
        every = self.node.knob(SNAPSHOT_EVERY)
        if compact and every and index - self.saved >= every:
            self._compact(every)
        self.node.signal()

    # ── snapshots

    def _compact(self, every: int) -> None:
        log, index = self.entries, self.commit
        self._save(Saved(index, log.term(index), self.memberships.at(index), self.state_machine.image()))
        log.drop(max(log.start, index - every // 2))
        self.node.disk["start"] = (log.start, log.start_term)
        self.node.disk.sync()
        self.node.reached("snapshot-taken")

    def _save(self, saved: Saved) -> None:
        self.node.disk["snapshot"] = saved
        self.node.disk["base"] = (saved.last, saved.members)
        self.saved = saved.last
        self.memberships.drop(saved.last)

    def _load(self) -> None:
        saved: Saved | None = self.node.disk.get("snapshot")
        if saved is not None:
            self.state_machine.install(saved.image)
            self.commit = self.saved = saved.last

    def install(self, saved: Saved) -> None:
        """Be where a leader's snapshot is. Entries that follow it stay, if this log agrees with it; else all go."""
        if self.entries.matches(saved.last, saved.term):
            self.entries.drop(saved.last)
        else:
            self.entries.restart(saved.last, saved.term)
        self.node.disk["start"] = (saved.last, saved.term)
        self._save(saved)
        self.enrol(saved.last, saved.members)
        self.store()
        self._load()
        self.node.note(f"installs a snapshot up to {saved.last}")
        self.node.reached("snapshot-installed")

    def secede(self, membership: Membership) -> None:
        """Belong to a cluster of its own, and have whoever is sent the snapshot belong to it too."""
        disk = self.node.disk
        if self.saved:
            disk["snapshot"] = disk["snapshot"]._replace(members=membership)
        self.rebase(0, membership)
        self.store()


# ── Who votes, as a replica's log says it (section 6; dissertation 4.1).
#
# A change of voters is an entry of the log. A server uses the newest one in its log, committed or not, and goes back to
# the one before when it has to throw that entry away.

ANYBODYS = -1  # the origin of a node whose disk was wiped: it belongs to whichever cluster speaks to it first


class MembershipHistory:
    """The memberships in a log, each with its index. The first is the base: what was known before that index."""

    def __init__(self, index: int, base: Membership, log: Log) -> None:
        self._known = [(index, base)]
        for at in range(max(index, log.start) + 1, log.last + 1):
            self.hear(at, log.entry(at).command)

    @property
    def index(self) -> int:
        return self._known[-1][0]

    @property
    def newest(self) -> Membership:
        return self._known[-1][1]

    def hear(self, index: int, command: Any) -> bool:
        """Take an entry's command, if it is a membership of this cluster's; true if it was."""
        if type(command) is not Membership or index <= self.index or command.origin != self.newest.origin:
            return False
        self._known.append((index, command))
        return True

    def cut(self, index: int) -> None:
        while len(self._known) > 1 and self.index >= index:
            self._known.pop()

    def at(self, index: int) -> Membership:
        """Who voted at an index; before the base, the base is all that is known."""
        return next((members for at, members in reversed(self._known) if at <= index), self._known[0][1])

    def drop(self, index: int) -> None:
        """Nobody will ask any more who voted before an index."""
        while len(self._known) > 1 and self._known[1][0] <= index:
            del self._known[0]


# ── server


class RaftRole(Role):
    """Follower, candidate or leader."""

    def __init__(self, server: Server) -> None:
        super().__init__()
        self.server, self.node, self.log = server, server.node, server.log

    def voters_changed(self) -> None:
        """Others vote than before."""


@dataclass(frozen=True, slots=True)
class Roles:
    """How a server makes its roles; a candidate is told whether the old leader wants it to campaign."""

    follower: type[RaftRole]
    candidate: Callable[[Server, bool], RaftRole]
    leader: type[RaftRole]


class Server(Part):
    def __init__(self, node: Strategy, roles: Roles) -> None:
        self.node, self.roles, disk = node, roles, node.disk
        self.heed_timeout()
        if node.boot == 1:
            self._format(node.knob(LEADER))
        self.remembers: bool = disk.get("remembers", False)  # else it was wiped: what it promised before is forgotten
        self.term: int = disk.get("term", 0)  # the newest one it knows of
        self.voted: str | None = disk.get("voted")  # for whom, in that term
        base = Membership(node.cluster.members) if self.remembers else Membership((), (), ANYBODYS)
        self.log = ReplicatedLog(node, base, self._voters_changed)
        self.leader: str | None = None
        self.heard = node.now if node.boot > 1 else -self.timeout  # a restarted voter may have promised a lease
        self.alarm = Alarm(node)
        self.status = ""  # what came of the operator's last order to it as a leader, for humans

    def _format(self, leader: str) -> None:
        """What stood on the disk before the run: by now, or who crashes at once could vote a second time in term 1."""
        self.node.disk.lay_down("remembers", True)
        if leader:
            self.node.disk.lay_down("term", 1)
            self.node.disk.lay_down("voted", leader)

    def _voters_changed(self) -> None:
        if isinstance(self.node.role, RaftRole):
            self.node.role.voters_changed()

    def heed_timeout(self) -> None:
        """Know the present value of the knob: it is asked for at every message."""
        self.timeout = self.node.knob(ELECTION_TIMEOUT)  # the shortest one, in microseconds
        self.beat_us = self.timeout // 10  # between two heartbeats of a leader

    @property
    def counts(self) -> bool:
        """Whether it has a vote: it is a member, and remembers what it promised."""
        return self.remembers and self.node.name in self.log.members

    # ── terms and roles

    def begin(self) -> None:
        first = self.node.knob(LEADER)
        if self.node.boot > 1 or not first:
            self.follow()
            return
        self.leader = first  # as if it had just won term 1 with every vote
        if self.node.name == first:
            self.lead()
        else:
            self.follow()

    def promise(self, term: int, voted: str | None) -> None:
        assert term >= self.term, "a term never goes back"
        disk = self.node.disk
        self.term, self.voted = term, voted
        disk["term"], disk["voted"] = term, voted
        disk.sync()

    def observe(self, term: int) -> None:
        """Hear of a term: a newer one makes this node a follower in it."""
        if term > self.term:
            self.promise(term, None)
            self.leader = None
            self.follow()

    def follow(self) -> None:
        """Be a follower; one that is keeps its alarm, or a stream of newer terms would silence it for ever."""
        if not isinstance(self.node.role, self.roles.follower):
            self.rest()
            self.node.become(self.roles.follower(self))

    def campaign(self, *, handed: bool = False) -> None:
        """Want to lead; `handed` at the old leader's wish."""
        self.node.become(self.roles.candidate(self, handed))

    def lead(self) -> None:
        self.leader, self.log.led_term = self.node.name, self.term
        self.node.take_lead(self.term)
        self.node.become(self.roles.leader(self))

    def rest(self) -> None:
        """Push the election back by a new random timeout."""
        timeout = self.timeout
        self.alarm.set(self.node.random_us(timeout, 2 * timeout))

    # ── one cluster, or several that were one

    def foreign(self, origin: int) -> bool:
        """Whether this comes from another cluster that was once the same. A blank node joins the first it hears."""
        own = self.log.origin
        if origin == own:
            return False
        if own != ANYBODYS:
            return True
        self.log.rebase(0, Membership((), (), origin))
        return False

    def secede(self, membership: Membership) -> None:
        """Be one of a cluster of its own from now on, with the log as it is; all others are strangers."""
        self.remembers = self.node.disk["remembers"] = True
        self.log.secede(membership)
        self.node.note(f"secedes with {membership}")
        self.leader, self.heard = None, -self.timeout  # whoever led until now promised nothing to this cluster
        self.rest()
        self.node.become(self.roles.follower(self))

    # ── elections

    @on(Vote)
    def vote(self, source: str, ask: Vote) -> Voted | None:
        """Grant one vote a term, to a candidate whose log is at least as up to date (5.4.1)."""
        if not self.remembers or self.foreign(ask.origin):
            return None  # a vote that may be its second in this term would be worse than none
        if ask.pre:
            return Voted(self.term, ask.term > self.term and self.electable(ask) and not self.led())
        if self.keeps_its_leader() and not ask.handed:
            return Voted(self.term, False)
        self.observe(ask.term)
        granted = ask.term == self.term and self.voted in (None, source) and self.electable(ask)
        if granted:
            self.promise(self.term, source)
            self.rest()
        return Voted(self.term, granted)

    def electable(self, ask: Vote) -> bool:
        """Whether the candidate has everything that may be committed."""
        return self.log.entries.behind(ask.last, ask.last_term)

    def led(self) -> bool:
        """Whether a leader was heard of within the shortest election timeout."""
        return isinstance(self.node.role, self.roles.leader) or self.node.now - self.heard < self.timeout

    def keeps_its_leader(self) -> bool:
        """Whether it votes for nobody else now, and does not even hear of newer terms (dissertation 4.2.3).

        A lease may be running; or whoever asks is cut off from a leader that works, and would depose it for nothing.
        With `check-quorum` a leader that a few still hear leaves, so nobody is kept from a better one for long.
        """
        return (self.node.knob(CHECK_QUORUM) or self.node.knob(READS) == "lease") and self.led()

    @on(TimeoutNow)
    def campaign_now(self, source: str, ask: TimeoutNow) -> None:
        if ask.term == self.term and self.counts and not self.foreign(ask.origin):
            self.campaign(handed=True)

    # ── a leader speaks

    @on(Append)
    def append(self, source: str, ask: Append) -> None:
        """Take the leader's entries, if this log agrees with what comes before them (5.3)."""
        term, prev, prev_term, entries, commit, sent, origin = ask
        if not self.is_led_by(source, term, sent, origin):
            return
        log = self.log.entries
        if not log.matches(prev, prev_term):
            upto = log.upto(prev, prev_term)
            self.report(source, Appended(self.term, False, upto, log.term(upto), sent))
            return
        index = self.log.merge(prev, entries) if entries else max(prev, log.start)
        self.advance(commit if commit < index else index)
        self.report(source, Appended(self.term, True, index, log.term(index), sent))

    def is_led_by(self, source: str, term: int, sent: int, origin: int) -> bool:
        """Whether this comes from the leader, who is heard then; one that was deposed is told so."""
        if self.foreign(origin):
            return False
        if term < self.term:
            self.report(source, Appended(self.term, False, 0, 0, sent))
            return False
        self.hear_leader(source, term)
        return True

    def hear_leader(self, source: str, term: int) -> None:
        """The leader of a term at least as new as ours spoke: whatever we were, we follow it."""
        if term > self.term or not isinstance(self.node.role, self.roles.follower):
            self.observe(term)
            self.follow()
        self.leader, self.heard = source, self.node.clock.teller.now
        self.rest()

    def advance(self, index: int) -> None:
        """Know that the log is committed up to an index, if that is news."""
        if index > self.log.commit:
            self.log.advance(index, compact=self.remembers)

    def report(self, leader: str, answer: Appended) -> None:
        """Tell the leader how far this log agrees, and that it must not count on it, if it must not."""
        self.node.send(leader, answer if self.remembers else Blank(self.node.boot, answer))

    @on(Install)
    def install(self, source: str, ask: Install) -> None:
        """Take a snapshot in place of entries that the leader holds no more (section 7)."""
        term, saved, sent, origin = ask
        if not self.is_led_by(source, term, sent, origin):
            return
        if saved.last > self.log.commit:  # an old one that comes late would take back what was committed
            self.log.install(saved)
        self.report(source, Appended(self.term, True, saved.last, saved.term, sent))

    @on(Confirm)
    def confirm(self, source: str, ask: Confirm) -> None:
        """Tell a leader whether it still leads: by the term."""
        term, sent, origin = ask
        if not self.remembers or self.foreign(origin):
            return
        if term >= self.term:
            self.hear_leader(source, term)
        self.node.send(source, Confirmed(self.term, sent))

    @on(Welcome)
    def welcome(self, source: str, news: Welcome) -> None:
        """It has everything again that it may have promised, and its word counts again."""
        if news.term != self.term or news.boot != self.node.boot:
            return
        if not self.remembers:
            self.remembers = self.node.disk["remembers"] = True
            if not self.log.membership.voters:  # nothing in the log or in a snapshot has told it
                self.log.rebase(news.at, news.members)
            self.log.store()
            self.node.note("remembers everything again")
            self.node.reached("blank-welcomed")
        self.node.send(source, Welcomed(self.term, self.node.boot))


# ── Elections (5.2, 5.4.1), pre-vote (dissertation 9.6): who hears no leader, and wants to be one.


class Follower(RaftRole):
    """Hears a leader, until it does not. Who has no vote, or is fenced, only listens."""

    word = "follower"

    async def main(self) -> None:
        server = self.server
        await server.alarm.ring()
        while not server.counts or self.node.machine.fenced:
            server.rest()
            await server.alarm.ring()
        server.campaign()


class Candidate(RaftRole):
    """Wants to lead: asks first whether it could (9.6), then for votes, until it wins or hears of a better one.

    `handed`: the old leader wants it to.
    """

    word = "candidate"

    def __init__(self, server: Server, handed: bool = False) -> None:
        super().__init__(server)
        self.handed = handed
        self.rivalled = False  # another one campaigns in the same term

    async def main(self) -> None:
        server, node = self.server, self.node
        server.leader = None
        while not node.machine.fenced:
            server.rest()
            if self.handed or not node.knob(PRE_VOTE) or await self.poll(server.term + 1, pre=True):
                self.campaign()
                if await self.poll(server.term, pre=False):
                    self.win()
                    return
            self.handed = False
            await server.alarm.ring()
            if self.rivalled:
                node.reached("split-vote")
        server.follow()

    def campaign(self) -> None:
        """Begin a term of its own, with its own vote."""
        self.rivalled = False
        self.server.promise(self.server.term + 1, self.node.name)
        self.node.note(f"campaigns {self.server.term}")

    def win(self) -> None:
        if self.handed:
            self.node.reached("handed-over")
        self.server.lead()

    async def poll(self, term: int, *, pre: bool) -> bool:
        """Ask all who vote, itself included, for a vote; while the voters change, both sets, one after the other."""
        server, log = self.server, self.log.entries
        ask = Vote(term, log.last, log.last_term, pre, self.handed, self.log.origin)
        try:
            for voters in self.log.membership.quorums:
                within = max(1, server.alarm.left)
                await self.node.quorum(ask, need=len(voters) // 2 + 1, within=within, accept=self.count, to=voters)
        except NoQuorum:
            return False
        return True

    def count(self, vote: Voted) -> bool:
        """A vote that tells of a newer term ends this candidacy."""
        self.server.observe(vote.term)
        return vote.granted

    @on(Vote)
    def vote(self, source: str, ask: Vote) -> Voted | None:
        """Vote as any replica does, and see who else campaigns."""
        if source != self.node.name and ask.term == self.server.term and not ask.pre:
            self.rivalled = True
        return self.server.vote(source, ask)
