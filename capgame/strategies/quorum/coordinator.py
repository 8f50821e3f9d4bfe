"""The coordinator: whoever is asked asks the homes of the key, and answers when enough have answered.

Dynamo, section 4.5; siblings are reconciled as in section 4.4, and readers repair replicas as in section 5.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator

from capgame.sim.cluster import Geography
from capgame.sim.node import Part, on
from capgame.sim.requests import Ok, Read, Refused, Reply, Unsure, Write
from capgame.sim.waiting import Room
from capgame.strategies.knob import Count
from capgame.strategies.quorum.knobs import MERGE, READ_REPAIR, SLOPPY, TIMEOUT, N, R, W, state_of, union
from capgame.strategies.quorum.store import Ack, FailureDetector, Get, Hint, HintedHandoff, Mend, Put, Store, Told
from capgame.strategies.strategy import Strategy
from capgame.values.quorum import Ring
from capgame.values.sequential import CAS, Answer, State
from capgame.values.version import NOTHING, Cell, latest, overwrite, settle

Cells = tuple[tuple[str, Cell], ...]
TOO_FEW = "too few replicas of the key are in reach"


class Coordinator(Part):
    def __init__(self, node: Strategy, replica: Replica, polls: Polls) -> None:
        self.node, self.replica, self.polls = node, replica, polls
        self.store = replica.store
        # An incarnation counts for itself: the disk it comes from may have been wiped, and a dot is for ever.
        self.actor = f"{node.name}.{node.boot}"
        self.written: dict[str, Cell] = {}  # what this incarnation has last written of a key
        self.begun: dict[int, tuple[Cells, Answer]] = {}  # by identity: updates under way, in doubt or done here

    @on(Read)
    async def read(self, client: str, read: Read) -> Reply:
        """Ask N, wait for R, answer with what they have together."""
        node, thing = self.node, self.node.sequential
        touched = thing.keys(read.f, read.key, None)
        if node.machine.reads == "stale":
            cells = {key: self.replica.shown(key) for key in touched}  # the operator said: from the own copy
        else:
            repair = self.repair_replicas if node.knob(READ_REPAIR) else None
            polls = {key: self.polls.get(key, at_end=repair) for key in touched}
            if not await self.polls.enough_answer(*polls.values()):
                return Refused(TOO_FEW)
            cells = {key: self.store.merge(poll.got.values()) for key, poll in polls.items()}
        value, no = thing.step(read.f, None, *[state_of(cell, thing) for cell in cells.values()])[1]
        return Ok(value, node.name, no)

    def repair_replicas(self, poll: Poll) -> None:
        """Read repair: tell those homes that answered with less what all together have."""
        node, whole = self.node, self.store.merge(poll.got.values())
        for name, cell in poll.got.items():
            if poll.asked[name] or cell.versions == whole.versions:
                continue
            mend = Mend(poll.body.key, whole)
            if name != node.name:
                node.send(name, mend)
            elif not node.disk.full:  # once there is room, the next reader finds the same
                self.store.mend(name, mend)

    @on(Write)
    async def write(self, client: str, write: Write) -> Reply | None:
        """Read what it depends on, apply it, have W nodes store what comes of it."""
        if write.f == CAS:
            return Refused("quorums of replicas have no compare-and-set")  # Herlihy 1991: registers cannot agree
        if write.identity in self.begun:
            cells, answer = self.begun[write.identity]  # a retry stores the very same version again
            return await self.have_stored(cells, answer) if cells else None
        self.begun[write.identity] = (), Answer(None)
        thing = self.node.sequential
        touched = thing.keys(write.f, write.key, write.value)
        seen = dict.fromkeys(touched, NOTHING)
        if not self.is_blind(write):
            polls = {key: self.polls.get(key) for key in touched}
            if not await self.polls.enough_answer(*polls.values()):
                del self.begun[write.identity]  # nobody was told anything: it may be tried again
                return Refused(TOO_FEW)
            seen = {key: self.store.merge(poll.got.values()) for key, poll in polls.items()}
        after, answer = thing.step(write.f, write.value, *[state_of(cell, thing) for cell in seen.values()])
        if answer.no:
            del self.begun[write.identity]
            return Ok(answer.value, self.node.name, answer.no)
        cells = tuple([(key, self.next_cell(key, seen[key], state)) for key, state in zip(touched, after, strict=True)])
        self.begun[write.identity] = cells, answer
        return await self.have_stored(cells, answer)

    def is_blind(self, write: Write) -> bool:
        """Whether what it stores needs nothing of what is there: a register's value, if clocks decide.

        By context, a write that has seen nothing replaces nothing, and every write would be a sibling.
        """
        return self.node.sequential.blind(write.f) and self.store.by_clock

    async def have_stored(self, cells: Cells, answer: Answer) -> Reply:
        """Have W nodes store each; fewer leave it in doubt, because they keep it."""
        polls = [self.polls.put(key, cell) for key, cell in cells]
        if not await self.polls.enough_answer(*polls):
            return Unsure(TOO_FEW)
        return Ok(answer.value, self.node.name, answer.no)

    def next_cell(self, key: str, seen: Cell, state: State) -> Cell:
        """The cell that replaces what was seen.

        It starts from all that this incarnation has written: the await let other writers in, and a count with a gap
        would bury what they wrote.
        """
        base = self.store.merge((self.written.get(key, NOTHING), seen))
        cell = overwrite(base, seen.context, self.actor, self.node.wall, state, self.store.by_clock)
        self.written[key] = cell
        return cell

    # ── the operator

    def is_settled(self, cell: Cell) -> bool:
        """Whether there is one version, and whoever writes next replaces it: not so, by clock, one from the future."""
        ahead = self.store.by_clock and cell.versions[:1] and cell.versions[0].at > self.node.wall
        return not ahead and len(cell.versions) < 2

    async def settle(self, key: str, way: str) -> None:
        """Make one version of all that the homes have of a key.

        Where clocks decide, `lww` restamps: the last writer's value stays, with this node's time, so that a later write
        is a later write again. What it buries stays buried, whatever its time.
        """
        poll = self.polls.get(key, N)
        await self.polls.enough_answer(poll)
        cell = self.store.merge((self.written.get(key, NOTHING), *poll.got.values()))
        if self.is_settled(cell):
            return
        value = union(cell) if way == MERGE else latest(cell.versions).value
        self.written[key] = one = settle(cell, self.actor, self.node.wall, value)
        await self.polls.enough_answer(self.polls.put(key, one))
        self.node.note(f"settles {key} as {value}")


# ── Polls: a question to the N homes of a key, of which the first R or W answers are waited for.
#
# Dynamo, sections 4.5 and 4.6. A poll takes all answers: what comes after the first R shows a reader who is behind.

AtEnd = Callable[["Poll"], None]


class Poll:
    """One question to several nodes, and what has been heard so far; a node counts once."""

    __slots__ = ("asked", "at_end", "body", "enough", "got", "need", "opinion", "room", "settled")

    def __init__(self, body: Get | Put, need: int, at_end: AtEnd | None) -> None:
        self.body, self.need, self.at_end = body, need, at_end
        self.asked: dict[str, str] = {}  # node: for which home it stands in, or ""
        self.got: dict[str, Cell] = {}
        self.opinion = -1  # as of which opinion of who is well its targets are
        self.enough = False  # have answered
        self.settled = False  # there is nothing more to wait for
        self.room = Room()  # where its coordinator waits


class Polls(Part):
    def __init__(self, node: Strategy, placement: Placement, replica: Replica, numbers: Iterator[int]) -> None:
        self.node, self.placement, self.replica, self.numbers = node, placement, replica, numbers
        self.detector = placement.detector
        self.open: dict[int, Poll] = {}  # by number
        self.rooms: dict[int, Room] = {}  # in the order in which they were entered

    # ── asking

    def get(self, key: str, need: Count = R, at_end: AtEnd | None = None) -> Poll:
        """Ask what there is of a key. As many are enough as the knob `need` says."""
        return self._begin(Get(next(self.numbers), key), need, at_end)

    def put(self, key: str, cell: Cell) -> Poll:
        return self._begin(Put(next(self.numbers), key, cell), W, None)

    def _begin(self, body: Get | Put, need: Count, at_end: AtEnd | None) -> Poll:
        poll = self.open[body.poll] = Poll(body, self.placement.needed(need), at_end)
        self.node.after(self.node.knob(TIMEOUT), lambda _: self.end(body.poll))
        self._reach_out(poll)
        return poll

    def _reach_out(self, poll: Poll) -> None:
        """Ask whoever was not asked yet: the others first, since what is sent waits for this node's own disk."""
        node, body = self.node, poll.body
        new = self.placement.targets(body.key)
        if poll.asked:
            new = {name: home for name, home in new.items() if name not in poll.asked}
        poll.asked.update(new)
        poll.opinion = self.detector.changes
        here = new.pop(node.name, None)
        if type(body) is Put and any(new.values()):
            node.broadcast(body, [name for name, home in new.items() if not home])
            for name, home in new.items():
                if home:
                    node.send(name, Hint(body.poll, body.key, body.cell, home))
        else:
            node.broadcast(body, new)
        if here is not None:
            self._ask_here(body, here)

    def _ask_here(self, body: Get | Put, home: str) -> None:
        if type(body) is Get:
            self.hear(self.node.name, body.poll, self.replica.shown(body.key))
            return
        assert type(body) is Put
        if not self.node.disk.full:
            self.replica.take(body.key, body.cell, home)
            self.hear(self.node.name, body.poll, body.cell)

    # ── waiting

    async def enough_answer(self, *polls: Poll) -> bool:
        """Wait until enough have answered each, or time is up; whether enough did.

        Whoever comes in meanwhile for a home that fell silent is asked too.
        """
        while waiting := [poll for poll in polls if not poll.settled]:
            await self._wait_for_change(waiting)
            for poll in waiting:
                if not poll.settled and poll.opinion != self.detector.changes:
                    self._reach_out(poll)
        return all(poll.enough for poll in polls)

    async def _wait_for_change(self, polls: list[Poll]) -> None:
        """Wait until all are settled, or it is another opinion who is well."""
        detector, room, number = self.detector, polls[0].room, polls[0].body.poll
        opinion = detector.changes
        for poll in polls:
            poll.room = room
        self.rooms[number] = room
        try:
            await self.node.wait_until(lambda: all(poll.settled for poll in polls) or opinion != detector.changes, room)
        finally:
            del self.rooms[number]

    def look_again(self) -> None:
        """It is another opinion who is well: have whoever waits see whom to ask now."""
        for room in tuple(self.rooms.values()):
            self.node.signal(room)

    # ── hearing

    @on(Told)
    def hear_told(self, source: str, told: Told) -> None:
        self.hear(source, told.poll, told.cell)

    def hear(self, source: str, number: int, cell: Cell) -> None:
        """An answer; the poll is at its end when all have answered."""
        poll = self.open.get(number)
        if poll is None or source not in poll.asked or source in poll.got:
            return
        poll.got[source] = cell
        if len(poll.got) == poll.need:
            poll.enough = poll.settled = True
            self.node.signal(poll.room)
        if len(poll.got) == len(poll.asked):
            self.end(number)

    def end(self, number: int) -> None:
        """Nothing more is expected of a poll."""
        poll = self.open.pop(number, None)
        if poll is None:
            return
        poll.settled = True
        if poll.at_end is not None:
            poll.at_end(poll)
        if not poll.enough:
            self.node.signal(poll.room)


# ── Who is to hold a key: the first N nodes of its preference list, its homes, and who stands in for them.
#
# Dynamo, sections 4.3 and 4.6.


def ring_of(geography: Geography) -> Ring:
    """Who may be home to what: everybody but a witness, which holds nothing."""
    return Ring(geography.copies, geography.prefer, geography.shards)


class Placement:
    def __init__(self, node: Strategy, detector: FailureDetector) -> None:
        self.node = node
        self.detector = detector
        self.ring = ring_of(node.cluster.geography)
        self.n = min(node.knob(N), len(self.ring.nodes))  # homes of each key

    def homes(self, key: str) -> tuple[str, ...]:
        return self.ring.preference(key)[: self.n]

    def targets(self, key: str) -> dict[str, str]:
        """Whom to ask: the homes. Sloppy: past those that are not well, to the next who are, each for one of those."""
        preference, well = self.ring.preference(key), self.detector.well
        found = dict.fromkeys(preference[: self.n], "")
        if self.n == len(preference) or not self.node.knob(SLOPPY):
            return found
        away = [home for home in found if home not in well]
        spare = [node for node in preference[self.n :] if node in well] if away else []
        for home, node in zip(away, spare, strict=False):
            del found[home]
            found[node] = home
        return found

    def needed(self, knob: Count) -> int:
        """How many must answer: R or W, but never more than there are homes."""
        return min(self.node.knob(knob), self.n)

    @property
    def is_partial(self) -> bool:
        return self.n < len(self.ring.nodes)


# ── The replica: what a node answers and takes when a coordinator asks it, as home to a key or in the place of one.


class Replica(Part):
    def __init__(self, node: Strategy, placement: Placement, store: Store, handoff: HintedHandoff) -> None:
        self.node, self.placement, self.store, self.handoff = node, placement, store, handoff

    def shown(self, key: str) -> Cell:
        """What it answers when it is asked for a key: what it holds, and what it keeps for others."""
        cell, hints = self.store.cell(key), self.handoff.hints
        if not hints:
            return cell
        return self.store.merge((cell, *(hints.get((home, key), NOTHING) for home in self.placement.homes(key))))

    def take(self, key: str, cell: Cell, home: str = "") -> None:
        """Have on disk what a customer wrote; in the place of a home, as a hint."""
        if home:
            self.handoff.keep(key, cell, home)
        else:
            self.store.take_write(key, cell)

    @on(Get)
    def get(self, source: str, ask: Get) -> None:
        self.node.send(source, Told(ask.poll, self.shown(ask.key)))

    @on(Put)
    def put(self, source: str, put: Put) -> None:
        self.take(put.key, put.cell)
        self.node.send(source, Ack(put.poll))

    @on(Hint)
    def take_hint(self, source: str, hint: Hint) -> None:
        """Keep it for its home, or, at home, store it."""
        if hint.home == self.node.name:
            self.store.learn(hint.key, hint.cell)
        else:
            self.handoff.keep(hint.key, hint.cell, hint.home)
        self.node.send(source, Ack(hint.poll))
