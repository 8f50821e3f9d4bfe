"""A correct ABD register whose settings are a dict with attribute access."""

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


class Settings(dict):
    __getattr__ = dict.__getitem__


class Config:
    network = Settings(timeout=T)


class Abd(Strategy):
    id = "abd"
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
        replies = await self.quorum(Query(key), need=self.majority, within=Config.network.timeout)
        return max(replies.values(), key=lambda h: h.tag)

    @on(Read)
    async def read(self, client, r):
        try:
            best = await self.newest(r.key)
            await self.quorum(
                Store(r.key, best.tag, best.value), need=self.majority, within=Config.network.timeout
            )  # write-back
        except NoQuorum:
            return Refused("no majority")
        return Ok(best.value, self.name)

    @on(Write)
    async def write(self, client, w):
        if w.f != "write":
            return Refused("only read and write")
        try:
            best = await self.newest(w.key)
        except NoQuorum:
            return Refused("no majority")
        self.count += 1
        tag = (best.tag[0] + 1, self.name, self.boot, self.count)
        try:
            await self.quorum(Store(w.key, tag, w.value), need=self.majority, within=Config.network.timeout)
        except NoQuorum:
            return Unsure("no majority")
        return Ok(w.value, self.name)

    def view(self):
        return NodeStatus(role="copy", leads=False, epoch=0, newest=0)

    @classmethod
    def refuses(cls, sequential):
        return "" if isinstance(sequential, Register) else "only registers"
