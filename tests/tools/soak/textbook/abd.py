"""A multi-writer atomic register (Attiya, Bar-Noy & Dolev 1995; Lynch & Shvartsman 1997). It ignores retries."""

from typing import Any, NamedTuple

from capgame.strategies import NodeStatus, NoQuorum, Ok, Read, Refused, Register, Strategy, Write, on

TIMEOUT_US = 300_000


class Query(NamedTuple):
    key: str


class Has(NamedTuple):
    tag: tuple
    value: Any


class Store(NamedTuple):
    key: str
    tag: tuple
    value: Any


class Stored(NamedTuple):
    pass


class Abd(Strategy):
    id = "abd"
    leaderless = True

    def __init__(self, *args):
        super().__init__(*args)
        self.writes = 0

    def load(self, key):
        return Has(*self.disk.get(key, ((0,), self.sequential.initial)))

    @on(Query)
    def query(self, source, message):
        return self.load(message.key)

    @on(Store)
    def store(self, source, message):
        if message.tag > self.load(message.key).tag:
            self.disk[message.key] = (message.tag, message.value)
            self.disk.sync()
        return Stored()

    async def ask(self, message):
        replies = await self.quorum(message, need=len(self.members) // 2 + 1, within=TIMEOUT_US)
        return replies.values()

    async def newest(self, key):
        return max(await self.ask(Query(key)), key=lambda has: has.tag)

    @on(Read)
    async def read(self, client, read):
        newest = await self.newest(read.key)
        await self.ask(Store(read.key, newest.tag, newest.value))
        return Ok(newest.value, self.name)

    @on(Write)
    async def write(self, client, write):
        if write.f != "write":
            return Refused("only read and write")
        try:
            newest = await self.newest(write.key)
        except NoQuorum:
            return Refused("no majority")
        self.writes += 1
        tag = (newest.tag[0] + 1, self.name, self.boot, self.writes)
        await self.ask(Store(write.key, tag, write.value))
        return Ok(write.value, self.name)

    def view(self):
        return NodeStatus(role="copy", leads=False, epoch=0, newest=0)

    @classmethod
    def refuses(cls, sequential):
        return "" if isinstance(sequential, Register) else "only registers"
