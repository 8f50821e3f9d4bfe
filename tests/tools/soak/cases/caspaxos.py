"""CASPaxos for a register. Every operation, a read too, runs both phases. A proposer that loses a round gives up."""

from typing import Any, NamedTuple

from capgame.strategies import NodeStatus, NoQuorum, Ok, Read, Refused, Register, Strategy, Unsure, Write, on

TIMEOUT_US = 300_000
ZERO = (0, "", 0)


class Prepare(NamedTuple):
    key: str
    ballot: tuple


class Accept(NamedTuple):
    key: str
    ballot: tuple
    value: Any


class Vote(NamedTuple):
    granted: bool
    promised: tuple
    accepted: tuple
    value: Any


class CasPaxos(Strategy):
    id = "caspaxos"
    leaderless = True
    accept_raises_promise = True

    def __init__(self, *args):
        super().__init__(*args)
        self.round = 0

    def load(self, key):
        return self.disk.get(key, (ZERO, ZERO, self.sequential.initial))

    def store(self, key, *state):
        self.disk[key] = state
        self.disk.sync()
        return Vote(True, *state)

    @on(Prepare)
    def prepare(self, source, m):
        promised, accepted, value = self.load(m.key)
        self.round = max(self.round, m.ballot[0])
        if m.ballot <= promised:
            return Vote(False, promised, accepted, value)
        return self.store(m.key, m.ballot, accepted, value)

    @on(Accept)
    def accept(self, source, m):
        promised, accepted, value = self.load(m.key)
        if m.ballot < promised:
            return Vote(False, promised, accepted, value)
        return self.store(m.key, m.ballot if self.accept_raises_promise else promised, m.ballot, m.value)

    def is_granted(self, vote):
        self.round = max(self.round, vote.promised[0])
        return vote.granted

    async def ask(self, message):
        return await self.quorum(message, need=self.majority, within=TIMEOUT_US, accept=self.is_granted)

    async def change(self, key, function, failure):
        self.round += 1
        ballot = (self.round, self.name, self.boot)
        try:
            votes = await self.ask(Prepare(key, ballot))
        except NoQuorum:
            return Refused("lost the first phase")
        value = function(max(votes.values(), key=lambda vote: vote.accepted).value)
        try:
            await self.ask(Accept(key, ballot, value))
        except NoQuorum:
            return failure("lost the second phase")
        return Ok(value, self.name)

    @on(Read)
    async def read(self, client, request):
        return await self.change(request.key, lambda value: value, Refused)

    @on(Write)
    async def write(self, client, request):
        if request.f != "write":
            return Refused("only read and write")
        return await self.change(request.key, lambda _: request.value, Unsure)

    def view(self):
        return NodeStatus(role="copy", leads=False, epoch=0, newest=0)

    @classmethod
    def refuses(cls, sequential):
        return "" if isinstance(sequential, Register) else "only registers"


class StalePromise(CasPaxos):
    """Wrong: accepting a ballot doesn't raise the promise, so an older Accept that arrives late overwrites it."""

    id = "stale-promise"
    accept_raises_promise = False
