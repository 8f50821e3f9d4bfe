"""CASPaxos (Rystsov 2018) for a register with compare-and-set. Proposers that compete may starve each other."""

from typing import Any, NamedTuple

from capgame.strategies import NodeStatus, NoQuorum, Ok, Read, Refused, Register, Strategy, Write, on

TIMEOUT_US = 300_000
NO_BALLOT = (0,)


class Prepare(NamedTuple):
    key: str
    ballot: tuple


class Accept(NamedTuple):
    key: str
    ballot: tuple
    value: Any


class Acceptor(NamedTuple):
    promised: tuple
    accepted: tuple
    value: Any


class CasPaxos(Strategy):
    leaderless = True
    void = ("lose-sync", "replace", "retry", "wipe")

    def __init__(self, *args):
        super().__init__(*args)
        self.round = 0

    def load(self, key):
        return self.disk.get(key, Acceptor(NO_BALLOT, NO_BALLOT, self.sequential.initial))

    @on(Prepare)
    def prepare(self, source, message):
        self.round = max(self.round, message.ballot[0])
        if message.ballot > self.load(message.key).promised:
            self.disk[message.key] = self.load(message.key)._replace(promised=message.ballot)
            self.disk.sync()
        return self.load(message.key)

    @on(Accept)
    def accept(self, source, message):
        if message.ballot >= self.load(message.key).promised:
            self.disk[message.key] = Acceptor(message.ballot, message.ballot, message.value)
            self.disk.sync()
        return self.load(message.key)

    async def ask(self, message):
        def agrees(acceptor):
            self.round = max(self.round, acceptor.promised[0])
            return acceptor.promised == message.ballot

        return await self.quorum(message, need=self.majority, within=TIMEOUT_US, accept=agrees)

    async def change(self, key, f, argument):
        self.round += 1
        ballot = (self.round, self.name, self.boot)
        try:
            promises = await self.ask(Prepare(key, ballot))
        except NoQuorum:
            return Refused("no majority has promised")
        newest = max(promises.values(), key=lambda acceptor: acceptor.accepted)
        (state,), (value, rejection) = self.sequential.step(f, argument, newest.value)
        await self.ask(Accept(key, ballot, state))
        return Ok(value, self.name, rejection)

    @on(Read)
    async def read(self, client, read):
        return await self.change(read.key, read.f, None)

    @on(Write)
    async def write(self, client, write):
        return await self.change(write.key, write.f, write.value)

    def view(self):
        return NodeStatus(role="copy", leads=False, epoch=0, newest=0)

    @classmethod
    def refuses(cls, sequential):
        return "" if isinstance(sequential, Register) else "only registers are supported"
