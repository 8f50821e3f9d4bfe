from contextlib import suppress
from typing import NamedTuple

from capgame.strategies import NodeStatus, NoQuorum, Ok, Read, Strategy, Write, on

HERE = __spec__.origin


class Unhandled(NamedTuple):
    number: int


class Careless(Strategy):
    title = "Careless"
    leaderless = True
    implements = "a register"
    mechanisms = ("gossip", "last writer wins")

    @on(Read)
    def read(self, client, read):
        return Ok(self.disk.get(read.key, 0), self.name)

    @on(Write)
    async def write(self, client, write):
        self.disk[write.key] = write.value
        with suppress(NoQuorum):
            await self.call(self.peers[0], Unhandled(1), within=5)
        return Ok(write.value, self.name)

    def view(self):
        return NodeStatus(role="copy", leads=False, epoch=0, newest=0)
