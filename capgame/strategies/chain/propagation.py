"""Update Propagation: updates go down the chain, and word that they are committed comes up again.

van Renesse & Schneider 2004, sections 3.1 and 3.2. What a replica does when its chain is another is the same for all:
it takes what its new predecessor has, then passes on what it has itself.

An epoch that lost a member commits nothing in its first `LEASE_US`: by then the leases of whoever was left out, and may
not know it, have run out. Any two majorities share a voter, and that one gave no lease once it had accepted.
"""

from __future__ import annotations

from collections.abc import Sequence

from capgame.sim.cluster import Cluster
from capgame.sim.node import Node, Part, on
from capgame.sim.requests import Read, Write
from capgame.sim.waiting import Watermark
from capgame.strategies.chain.membership import LEASE_US, ConfigurationRegister, FailureDetector
from capgame.strategies.chain.messages import Ask, Committed, Configuration, State, Told, Update, Which
from capgame.strategies.state_machine import Image, StateMachine
from capgame.strategies.strategy import Strategy
from capgame.values.log import Entry, Log
from capgame.words import listed, say


class Propagation(Part):
    """A replica's place in the chain, and what it passes to its neighbours."""

    def __init__(
        self, node: Strategy, register: ConfigurationRegister, detector: FailureDetector, log: CommittedLog
    ) -> None:
        self.node, self.register, self.detector, self.log = node, register, detector, log
        self.is_caught_up = False  # a member that has everything its predecessor has; the head has, by definition
        # Until when it commits nothing as a tail. A lease that it does not know of may be running when it boots.
        self.hold_until = node.now if node.boot == 1 else node.now + LEASE_US
        self.holding = False

    # ── its neighbours

    @property
    def is_member(self) -> bool:
        """Whether it is in the chain; whose disk was wiped is not, before it has come in again."""
        return self.register.votes and self.node.name in self.register.configuration.chain

    @property
    def predecessor(self) -> str | None:
        return self.register.configuration.before(self.node.name) if self.is_member else None

    @property
    def successor(self) -> str | None:
        return self.register.configuration.after(self.node.name) if self.is_member else None

    def enter(self, known: Configuration) -> None:
        now = self.register.configuration
        if now.epoch != known.epoch + 1 or any(name not in now.chain for name in known.chain):
            self.hold_until = self.node.now + LEASE_US
        self.begin()

    def begin(self) -> None:
        self.is_caught_up = self.is_member and self.register.configuration.head == self.node.name

    def is_old(self, source: str, epoch: int) -> bool:
        """Whether this is of a chain that is no more; whoever said it is told which one there is now."""
        if epoch < self.register.epoch:
            self.node.reached("old-epoch-refused")
            self.node.send(source, self.register.decided)
        return epoch != self.register.epoch

    # ── down the chain

    def append(self, write: Write) -> int:
        """The head gives an update its place in the order."""
        log, epoch = self.log.entries, self.register.epoch
        prev, prev_epoch = log.last, log.last_term
        entry = Entry(epoch, write)
        self.log.append(entry)
        self.hand_down(Update(epoch, prev, prev_epoch, (entry,), self.log.commit, False))
        return log.last

    def hand_down(self, update: Update) -> None:
        """Pass it to the successor; who has none commits."""
        successor = self.successor
        if successor is None:
            self.commit_all()
        else:
            self.node.stream(successor).send(update)

    def pass_on(self) -> None:
        """Tell the successor of this epoch, and all of which it may not know that it is committed (Sent)."""
        if self.is_caught_up:
            if self.successor is not None:
                self.node.stream(self.successor).send(self.register.decided)
            self.hand_down(self.all_behind(self.log.commit))

    def all_behind(self, index: int) -> Update:
        """All that this replica has behind an entry."""
        log = self.log.entries
        behind = log.after(index, log.last - index)
        return Update(self.register.epoch, index, log.term(index), behind, self.log.commit, True)

    @on(Update)
    def update(self, source: str, told: Update) -> None:
        if self.is_old(source, told.epoch) or source != self.predecessor:
            return
        if told.whole and self.has_lost(told):
            self.log.forget()
        log = self.log.entries
        fits = log.matches(told.prev, told.prev_epoch) if told.whole else self.is_caught_up
        if not fits or told.prev > log.last:
            self.ask(source)
            return
        if told.whole:
            self.take_whole(told)
        elif told.prev < log.last:
            return  # it was told already, to the last incarnation
        else:
            self.log.append(*told.entries)
        self.log.advance(min(told.commit, log.last))
        if told.whole:
            self.is_caught_up = True
            self.pass_on()
        else:
            self.hand_down(told)

    def take_whole(self, told: Update) -> None:
        """Have what the predecessor has, and nothing else behind it: once in an epoch.

        What came after that is the predecessor's too. If the first word of an epoch comes again, which a stream does
        after a restart, it is old, and would take back what the chain has since counted on.
        """
        log = self.log.entries
        longer = log.last > told.prev + len(told.entries) and not self.was_caught_up
        if longer or log.conflict(told.prev, told.entries):
            self.node.reached("uncommitted-cut")
        self.node.disk["caught up"] = self.register.epoch
        self.log.replace(told.prev, told.entries, cut=longer)

    @property
    def was_caught_up(self) -> bool:
        """Whether it has had all that its predecessor of this epoch had; its disk remembers."""
        return bool(self.node.disk.get("caught up") == self.register.epoch)

    def has_lost(self, told: Update) -> bool:
        """Whether the predecessor lacks what was committed. Only a disk that lied can bring that about."""
        log, end = self.log.entries, told.prev + len(told.entries)
        agrees = log.matches(told.prev, told.prev_epoch)
        parts_at = (log.conflict(told.prev, told.entries) or end + 1) if agrees else told.prev
        return parts_at <= self.log.commit and not self.was_caught_up

    def ask(self, whom: str) -> None:
        """Ask for what comes behind what this replica knows to be committed."""
        self.node.send(whom, Ask(self.register.epoch, self.log.commit))

    # ── up the chain

    def commit_all(self) -> None:
        """What the tail has everybody has: it is committed, unless somebody may still vouch for less."""
        if not self.is_caught_up or self.successor is not None or not self.is_member:
            return
        if (left := self.hold_until - self.node.now) > 0:
            if not self.holding:
                self.holding = True
                self.node.after(left, self.end_hold)
            return
        self.log.advance(self.log.entries.last)
        self.acknowledge()

    def end_hold(self, _: None) -> None:
        self.holding = False
        self.commit_all()

    def acknowledge(self) -> None:
        """Tell the predecessor up to where everything is committed."""
        if self.predecessor is not None:
            self.node.stream(self.predecessor).send(Committed(self.register.epoch, self.log.commit))

    @on(Committed)
    def committed(self, source: str, told: Committed) -> None:
        if not self.is_old(source, told.epoch) and source == self.successor:
            self.log.advance(min(told.upto, self.log.entries.last))
            self.acknowledge()

    @property
    def is_sure(self) -> bool:
        """The tail: whether it has committed all it has, and no other chain can be at work."""
        committed = self.log.commit == self.log.entries.last
        return self.is_caught_up and self.detector.has_lease() and committed and self.node.now >= self.hold_until

    @on(Which)
    def which(self, source: str, ask: Which) -> Told:
        is_tail = ask.epoch == self.register.epoch and self.is_member and self.successor is None
        return Told(is_tail and self.is_sure, self.log.commit)


# ── What a replica holds: the log of updates, how far it is committed, and the state that comes of it.
#
# van Renesse & Schneider 2004 keep a history and what is pending (section 2); here both are one log with a commit
# index.


class CommittedLog:
    """A log on disk with a commit index, and the state that comes of what is committed."""

    def __init__(self, node: Node) -> None:
        self.node, disk = node, node.disk
        self.entries = Log(disk.log("log"), *disk.get("start", (0, 0)))
        self.state_machine = StateMachine(node.sequential)
        if self.entries.start:
            self.state_machine.install(disk["base"])
        self.commit = self.entries.start
        self.committed = Watermark(lambda: self.commit)
        self.newest_of: dict[str, int] = {}  # key: the last entry of the log that touches it
        self.index_keys(self.entries.start + 1)
        self.advance(disk.get("commit", self.entries.start))

    def append(self, *entries: Entry) -> None:
        self.replace(self.entries.last, entries, cut=False)

    def replace(self, prev: int, entries: Sequence[Entry], *, cut: bool) -> None:
        """Have these behind an entry, on disk; `cut` away what is longer."""
        self.entries.merge(prev, entries)
        if cut:
            self.entries.cut(prev + len(entries) + 1)
        self.index_keys(max(prev, self.entries.start) + 1)
        self.node.disk.sync()

    def index_keys(self, begin: int) -> None:
        sequential = self.node.sequential
        for index in range(begin, self.entries.last + 1):
            write = self.entries.entry(index).command
            for key in sequential.keys(write.f, write.key, write.value):
                self.newest_of[key] = index

    def advance(self, index: int) -> None:
        """Apply what has become committed, and let whoever waits for it go on."""
        if index <= self.commit:
            return
        assert index <= self.entries.last, "whatever is committed has come by here"
        self.state_machine.follow(self.entries.after(self.commit, index - self.commit))
        self.commit = self.node.disk["commit"] = index
        self.node.signal()

    def install(self, upto: int, epoch: int, image: Image) -> None:
        """Have what somebody else has committed, in place of a log that does not reach so far."""
        disk = self.node.disk
        self.entries.restart(upto, epoch)
        disk["start"], disk["base"], disk["commit"] = (upto, epoch), image, upto
        self.state_machine.install(image)
        self.commit = upto
        self.newest_of.clear()
        disk.sync()

    def forget(self) -> None:
        """Begin anew with what the predecessor has."""
        self.node.note(f"forgets {self.commit} entries: its predecessor has lost some")
        self.entries.restart(0, 0)
        self.node.disk["start"], self.node.disk["commit"] = (0, 0), 0
        self.state_machine.clear()
        self.commit = 0
        self.newest_of.clear()

    def is_clean(self, read: Read) -> bool:
        """Whether all that this replica has of the keys of a question is committed, as it knows."""
        keys = self.node.sequential.keys(read.f, read.key, None)
        return all(self.newest_of.get(key, 0) <= self.commit for key in keys)


# ── Extending a chain: who lacks something is told it, and who wants to come in is told everything.
#
# van Renesse & Schneider 2004, section 3.3.
#
# Taking a state in may last longer than the time between two asks. A stream sends again all that is not acknowledged,
# and a busy machine lets in whichever comes first: with a state for every ask, the one whose turn it is gets through
# ever more rarely. So only a few are under way at once.

STATES_MOST = 2


class Extension(Part):
    """Brings others up to date, and has this replica brought up to date."""

    def __init__(self, propagation: Propagation) -> None:
        self.propagation = propagation
        self.node, self.register, self.log = propagation.node, propagation.register, propagation.log
        self.state_epoch = 0  # the epoch in which it took the tail's state, from outside

    @on(Ask)
    def teach(self, source: str, ask: Ask) -> None:
        """Tell the successor what it lacks; the tail tells whoever wants to come in all that is committed."""
        propagation, log, now = self.propagation, self.log, self.register.configuration
        if propagation.is_old(source, ask.epoch) or not propagation.is_caught_up:
            return
        if source == propagation.successor:
            if ask.commit < log.entries.start and not self.send_state(source):
                return
            known = log.entries.start <= ask.commit <= log.entries.last
            self.node.stream(source).send(propagation.all_behind(ask.commit if known else log.commit))
        elif self.node.name == now.tail and source not in now.chain and propagation.is_sure:
            self.send_state(source)

    def send_state(self, to: str) -> bool:
        """Tell all that it knows to be committed; False, if enough of that is on its way. Who still lacks it asks."""
        log, stream = self.log, self.node.stream(to)
        if stream.under_way(State) >= STATES_MOST:
            return False
        stream.send(State(self.register.epoch, log.commit, log.entries.term(log.commit), log.state_machine.image()))
        return True

    @on(State)
    def take_state(self, source: str, told: State) -> None:
        propagation = self.propagation
        if propagation.is_old(source, told.epoch) or (propagation.is_member and source != propagation.predecessor):
            return
        if told.upto > self.log.commit:
            self.log.install(told.upto, told.upto_epoch, told.image)
        if not propagation.is_member:
            self.state_epoch = self.register.epoch

    @property
    def is_caught_up(self) -> bool:
        """A member that has everything; outside, one that could be the tail now, and would keep nobody waiting."""
        ready = self.state_epoch == self.register.epoch and self.node.now >= self.propagation.hold_until
        return self.propagation.is_caught_up or ready

    @property
    def is_under_way(self) -> bool:
        """For humans: it asks a tail that it can talk with, or has come in and still works off copies of the state."""
        now, name, queue = self.register.configuration, self.node.name, self.node.machine.queue
        if self.propagation.is_member:
            return queue is not None and queue.holds(State)
        detector = self.propagation.detector
        return name in now.wanted and now.tail not in detector.silent() + detector.deaf(detector.present())


def move_outcome(cluster: Cluster, verb: str, args: tuple[str, ...]) -> str:
    """Whom the operator wants in a chain that they are not in: they come in later, if they can catch up."""
    if verb not in ("reconfigure", "force"):
        return ""
    parts = (machine.node.part(ConfigurationRegister) for machine in cluster.machines.values() if machine.node)
    newest = max(filter(None, parts), key=lambda part: part.epoch, default=None)
    late = [name for name in args if newest is not None and name not in newest.configuration.chain]
    text = " ".join((verb, *args))
    return say("console.move-begun", text=text, nodes=listed(late), count=len(late)) if late else ""
