"""Who is in the chain, agreed on: one register, replicated on all nodes, that changes by compare-and-set.

After Rystsov 2018 (CASPaxos: Replicated State Machines without Logs): Lamport's Paxos for one value, again and again.
Whoever wants a change asks a majority for what was accepted last, makes the next value of it, and has a majority accept
that. van Renesse & Schneider 2004 take such a master for granted (section 4); here it is the nodes themselves.

Rules:
1. Promise and what is accepted are on disk before they are said.
2. A value is decided once a majority has accepted it; whoever reads a majority later finds it, or what followed.
3. Of a configuration that was made by force only those vote who were named; they hear of no ballot of anybody else.
4. Whose disk was wiped has forgotten what it promised: it votes in its new life only, once a majority without it has
   decided that it may (`Configuration.lives`). What it promised before counts for nobody who has heard of that.
"""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from capgame.sim.node import Node, NoQuorum, Part, on
from capgame.strategies.chain.messages import Accept, Accepted, Beat, Configuration, Decided, Prepare, Promise
from capgame.strategies.knob import ANY, Choice, Interval, Risk, Sin, declare
from capgame.strategies.strategy import LOCK_KNOBS, Strategy
from capgame.values.quorum import held_by_majority, majority
from capgame.values.version import NEVER, Version
from capgame.words import later

ROUND_US = 900_000  # how long a proposer waits for a majority


class ConfigurationRegister(Part):
    """Acceptor, proposer and learner of who is in the chain. `changed` is told what was known before."""

    def __init__(self, node: Node, changed: Callable[[Configuration], None]) -> None:
        self.node, self.changed = node, changed
        disk = node.disk
        if node.boot == 1:
            disk.lay_down("life", 0)
        elif "life" not in disk:
            disk["life"] = node.boot
            disk.sync()
        self.life: int = disk["life"]
        order = node.cluster.geography.chain or node.copies
        first = Decided(NEVER, Configuration(1, order, order))
        self.promised: Version = disk.get("promised", NEVER)
        self.accepted: Decided = disk.get("accepted", first)
        self._know(disk.get("decided", first))
        self.contested = NEVER  # the newest ballot that a proposal of this node was refused for

    def _know(self, decided: Decided) -> None:
        """This is the newest configuration of which this node knows that it was decided."""
        self.decided, now = decided, decided.configuration
        self.configuration, self.epoch = now, now.epoch
        self.voters = now.voters or self.node.members
        self.votes = self.life == now.life(self.node.name)  # it remembers what it promised, or has a new vote

    @property
    def is_open(self) -> bool:
        """Whether this node has accepted something of which it does not know that it was decided."""
        return self.accepted.ballot > self.decided.ballot

    @property
    def majority(self) -> int:
        return majority(len(self.voters))

    # ── acceptor

    @on(Prepare)
    def prepare(self, source: str, ask: Prepare) -> Promise | None:
        if not self._hears(source):
            return None
        granted = ask.ballot >= self.promised
        if granted:
            self._store(ask.ballot, self.accepted)
        return Promise(granted, self.promised, self.accepted, self.life)

    @on(Accept)
    def accept(self, source: str, ask: Accept) -> Accepted | None:
        if not self._hears(source):
            return None
        granted = ask.ballot >= self.promised
        if granted:
            self._store(ask.ballot, Decided(ask.ballot, ask.configuration))
        return Accepted(granted, self.promised)

    def _hears(self, source: str) -> bool:
        return self.votes and source in self.voters

    def _store(self, promised: Version, accepted: Decided) -> None:
        disk = self.node.disk
        self.promised, self.accepted = promised, accepted
        disk["promised"], disk["accepted"] = promised, accepted
        disk.sync()

    # ── proposer

    async def change(self, change: Callable[[Configuration], Configuration]) -> bool:
        """Put another value in its place. True if this was decided; if not, it may be all the same."""
        ballot = max(self.promised, self.contested).next(self.node.name)
        try:
            heard = await self._ask_voters(Prepare(ballot))
            newest: Decided = max(promise.accepted for promise in heard.values())
            sworn = [name for name, promise in heard.items() if promise.life == newest.configuration.life(name)]
            if len(sworn) < self.majority:
                return False
            chosen = Decided(ballot, change(newest.configuration))
            await self._ask_voters(Accept(*chosen))
        except NoQuorum:
            return False
        self.node.broadcast(chosen)
        self.learn(chosen)
        return True

    async def _ask_voters(self, ask: Prepare | Accept) -> dict[str, Any]:
        """What a majority of the voters answers. Raises NoQuorum."""
        return await self.node.quorum(ask, need=self.majority, within=ROUND_US, accept=self._granted, to=self.voters)

    def _granted(self, answer: Promise | Accepted) -> bool:
        """Whether a voter is with this ballot; the next one must be above all that it was refused for."""
        if not answer.granted:
            self.contested = max(self.contested, answer.promised)
        return answer.granted

    # ── learner

    @on(Decided)
    def hear_decided(self, source: str, news: Decided) -> None:
        self.learn(news)

    def learn(self, news: Decided) -> None:
        """What is decided is as good as accepted: whoever asks a majority would find it."""
        if news.ballot <= self.decided.ballot:
            return
        known = self.configuration
        self._know(news)
        self.node.disk["decided"] = news
        if news.ballot > self.accepted.ballot:
            self._store(max(self.promised, news.ballot), news)
        self.node.disk.sync()
        self.changed(known)


# ── Failure detection by heartbeats, and the leases that come with them: who hears whom, and who may answer.
#
# Rules:
# 1. Everybody tells everybody that it is there, ten times a second, and whom it misses. Heartbeats weigh nothing: a
#    machine that drowns still sends them, and so nobody notices it (gray failure). Who is fenced says that it misses
#    everybody: so the chain goes on without it, and it votes as ever.
# 2. A lease: while a majority says, in answer to a heartbeat of this node, that it has accepted nothing newer than its
#    epoch, this node may speak for that epoch, for nine tenths of `LEASE_US` from when the heartbeat left it. The tenth
#    is left to clocks that run at different speeds.

BEAT_US = 100_000
LEASE_US = 1_000_000
SILENCE_US = 3_000_000  # how long a silence is one where `detect` is off: nobody is taken out, and it is shown


class FailureDetector(Part):
    """The others, as far as this node hears them."""

    def __init__(self, node: Strategy, register: ConfigurationRegister) -> None:
        self.node, self.register = node, register
        self.peers = node.peers
        self.beats: dict[str, Beat] = {}  # the last one of each
        self.heard = dict.fromkeys(self.peers, node.now)  # when that came; nobody is silent yet
        # Before anything was heard everybody has the first configuration: that is as good as an answer.
        self.granted = dict.fromkeys(node.members, node.now if node.boot == 1 else node.now - LEASE_US)

    # ── heartbeats

    def beat(self, is_caught_up: bool) -> None:
        """Say that this node is here, and to those who decide on the chain whether it has caught up."""
        node, register = self.node, self.register
        accepted = register.accepted.configuration.epoch
        echoes = [(name, beat.sent) for name, beat in self.beats.items() if beat.epoch == accepted]
        silent, deaf = self.peers if node.machine.fenced else self.silent(), self.deaf(self.present())
        granted = tuple(echoes) if register.votes else ()
        beat = Beat(register.epoch, node.now, granted, silent, deaf, register.life, register.is_open, is_caught_up)
        node.broadcast(beat, self.peers)

    @on(Beat)
    def hear_beat(self, source: str, beat: Beat) -> None:
        last = self.beats.get(source)
        if last is not None and beat.sent <= last.sent:
            return  # it came late, or twice
        self.beats[source], self.heard[source] = beat, self.node.now
        echo = dict(beat.echoes).get(self.node.name)
        if echo is not None and echo > self.granted[source]:
            self.granted[source] = echo
        if beat.epoch < self.register.epoch:
            self.node.send(source, self.register.decided)

    def silent(self) -> tuple[str, ...]:
        since = self.node.now - (self.node.knob(DETECT) or SILENCE_US)
        if min(self.heard.values(), default=since) > since:
            return ()  # nearly always
        return tuple([name for name, at in self.heard.items() if at <= since])

    def deaf(self, present: dict[str, Beat]) -> tuple[str, ...]:
        """Who says that it has not heard this node for long."""
        me = self.node.name
        return tuple([name for name, beat in present.items() if me in beat.silent])

    def present(self) -> dict[str, Beat]:
        """The last heartbeats of those who are not silent."""
        silent = self.silent()
        return {name: beat for name, beat in self.beats.items() if name not in silent} if silent else self.beats

    def trouble(self, present: dict[str, Beat]) -> dict[str, tuple[str, ...]]:
        """Who cannot talk with whom, by those who say so, this node among them."""
        said = {name: beat.silent + beat.deaf for name, beat in present.items()}
        return {self.node.name: self.silent() + self.deaf(present), **said}

    def hears_majority(self, present: dict[str, Beat]) -> bool:
        """Whether those that are not silent could agree on anything."""
        there = (self.node.name, *present)
        return len([name for name in self.register.voters if name in there]) >= self.register.majority

    # ── leases

    def has_lease(self) -> bool:
        """Whether this node may speak for its epoch now."""
        now, register = self.node.now, self.register
        mine = register.votes and register.accepted.configuration.epoch == register.epoch
        self.granted[self.node.name] = now if mine else now - LEASE_US
        return now < held_by_majority([self.granted[name] for name in register.voters]) + LEASE_US * 9 // 10


# ── What can be turned on a chain, and what each setting risks.

READS = Choice(
    name="reads",
    default="tail",
    words=("tail", "clean"),
    help=later("strategies.chain-reads"),
    risks={
        "tail": Risk(later("strategies.chain-reads-tail")),
        "clean": Risk(later("strategies.chain-reads-any")),
    },
)
DETECT = Interval(
    name="detect",
    default="3s",
    low_us=500_000,
    high_us=60_000_000,
    help=later("strategies.chain-detect"),
    risks={
        "off": Risk(later("strategies.chain-detect-off"), Sin.UNANSWERED),
        ANY: Risk(later("strategies.chain-detect-on"), Sin.UNANSWERED),
    },
)
KNOBS = declare(READS, DETECT, *LOCK_KNOBS)
