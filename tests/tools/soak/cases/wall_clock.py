"""ABD with wall-clock timestamps in place of its first phase: wrong as soon as clocks differ."""

from typing import Any, NamedTuple

from capgame.strategies import NodeStatus, NoQuorum, Ok, Read, Refused, Register, Strategy, Unsure, Write, on

T = 300_000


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


class WallClock(Strategy):
    id = "wall-clock"
    leaderless = True

    def __init__(self, *args):
        super().__init__(*args)
        self.count = 0

    def load(self, key):
        return self.disk.get(key, ((0, "", 0, 0), self.sequential.initial))

    @on(Query)
    def query(self, source, m):
        return Has(*self.load(m.key))

    @on(Store)
    def store(self, source, m):
        if m.tag > self.load(m.key)[0]:
            self.disk[m.key] = (m.tag, m.value)
            self.disk.sync()
        return Stored()

    async def newest(self, key):
        replies = await self.quorum(Query(key), need=self.majority, within=T)
        return max(replies.values(), key=lambda h: h.tag)

    @on(Read)
    async def read(self, client, r):
        try:
            best = await self.newest(r.key)
            await self.quorum(Store(r.key, best.tag, best.value), need=self.majority, within=T)  # write-back
        except NoQuorum:
            return Refused("no majority")
        return Ok(best.value, self.name)

    @on(Write)
    async def write(self, client, w):
        if w.f != "write":
            return Refused("only read and write")
        self.count += 1
        tag = (self.wall, self.name, self.boot, self.count)
        try:
            await self.quorum(Store(w.key, tag, w.value), need=self.majority, within=T)
        except NoQuorum:
            return Unsure("no majority")
        return Ok(w.value, self.name)

    def view(self):
        return NodeStatus(role="copy", leads=False, epoch=0, newest=0)

    @classmethod
    def refuses(cls, sequential):
        return "" if isinstance(sequential, Register) else "only registers"
