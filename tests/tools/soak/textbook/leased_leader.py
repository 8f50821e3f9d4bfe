"""A leader that reads from its cache while a majority has granted it a lease (Gray & Cheriton 1989).

Values are stored on a majority, which refuses older ballots. Clocks must run at about the same rate. Candidates
that grant themselves the lease may keep each other from a majority for a long time.
"""

from contextlib import suppress
from typing import Any, NamedTuple

from capgame.strategies import NodeStatus, NoQuorum, Ok, Read, Refused, Register, Strategy, Write, on

GRANT_US, LEASE_US, TIMEOUT_US = 1_200_000, 850_000, 300_000


class Acquire(NamedTuple):
    ballot: tuple


class Store(NamedTuple):
    ballot: tuple
    key: str
    entry: tuple  # tag, value


class Answer(NamedTuple):
    granted: bool
    promised: tuple
    entry: Any = None


class LeasedLeader(Strategy):
    void = ("clock", "lose-sync", "replace", "retry", "wipe")

    def __init__(self, *args):
        super().__init__(*args)
        self.holder, self.granted_until = None, self.now + GRANT_US  # it may have granted a lease before its crash
        self.ballot, self.leads_until, self.cache = None, 0, {}
        self.round = self.writes = 0
        self.unwritten = ((), self.sequential.initial)

    def leads(self):
        return self.now < self.leads_until

    def promised(self):
        return self.disk.get("promised", (0,))

    @on(Acquire)
    def grant(self, source, message):
        if message.ballot < self.promised() or (source != self.holder and self.now < self.granted_until):
            return Answer(False, self.promised())
        self.holder, self.granted_until = source, self.now + GRANT_US
        self.disk["promised"] = message.ballot
        self.disk.sync()
        return Answer(True, message.ballot)

    @on(Store)
    def store(self, source, message):
        if message.ballot < self.promised():
            return Answer(False, self.promised())
        entry = max(message.entry, self.disk.get(("entry", message.key), self.unwritten))
        self.disk["promised"], self.disk["entry", message.key] = message.ballot, entry
        self.disk.sync()
        return Answer(True, message.ballot, entry)

    def is_granted(self, answer):
        if answer.promised > self.ballot:
            self.round = max(self.round, answer.promised[0])
        return answer.granted

    async def ask(self, message):
        return await self.quorum(message, need=self.majority, within=TIMEOUT_US, accept=self.is_granted)

    async def main(self):
        while True:
            await self.sleep(self.random_us(100_000, 300_000 if self.leads() else 900_000))
            if not self.leads() and self.now < self.granted_until:
                continue
            if not self.leads() or self.round >= self.ballot[0]:  # a failed candidate refuses the old ballot
                self.round = max(self.round, self.promised()[0])
                self.ballot, self.leads_until, self.cache = (self.round + 1, self.name, self.boot), 0, {}
            asked_at = self.now
            with suppress(NoQuorum):
                await self.ask(Acquire(self.ballot))
                self.leads_until = asked_at + LEASE_US

    async def replicate(self, key, entry=None):
        """Store an entry on a majority, by default the newest that one has."""
        ballot, cache = self.ballot, self.cache
        if entry is None:
            entry = max(answer.entry for answer in (await self.ask(Store(ballot, key, self.unwritten))).values())
        await self.ask(Store(ballot, key, entry))
        cache[key] = max(entry, cache.get(key, entry))
        return Ok(entry[1], self.name)

    async def redirect(self, source, request):
        if source in self.members or self.holder == self.name:
            return Refused("no leader")
        return await self.forward(self.holder, request, 2 * TIMEOUT_US)

    @on(Read)
    async def read(self, client, read):
        if not self.leads():
            return await self.redirect(client, read)
        if read.key in self.cache:
            return Ok(self.cache[read.key][1], self.name)
        return await self.replicate(read.key)

    @on(Write)
    async def write(self, client, write):
        if write.f != "write":
            return Refused("only reads and writes are supported")
        if not self.leads():
            return await self.redirect(client, write)
        self.writes += 1
        return await self.replicate(write.key, ((self.ballot, self.writes), write.value))

    def view(self):
        return NodeStatus(role="copy", leads=self.leads(), epoch=0, newest=0)

    @classmethod
    def refuses(cls, sequential):
        return "" if isinstance(sequential, Register) else "only registers are supported"
