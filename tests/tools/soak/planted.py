"""A deliberately broken strategy for the soak to catch: it answers reads from its local copy."""

from __future__ import annotations

from capgame.sim.handlers import on
from capgame.sim.requests import Ok, Read, Reply
from capgame.strategies.majority.strategy import Majority


class BelievesItself(Majority):
    """A majority strategy that reads from a single replica."""

    @on(Read)
    async def read(self, client: str, read: Read) -> Reply:
        states = [
            self.state_or_initial(self.registers.stored(key)) for key in self.sequential.keys(read.f, read.key, None)
        ]
        value, no = self.sequential.step(read.f, None, *states)[1]
        return Ok(value, self.name, no)
