"""A state-based PN-Counter (Shapiro et al. 2011). Each node sends its whole state to one peer after the other."""

from itertools import cycle
from typing import NamedTuple

from capgame.strategies import Counter, NodeStatus, Ok, Read, Strategy, Write, on

GOSSIP_US = 300_000


class State(NamedTuple):
    totals: tuple  # of (key, (((node, sign), total), ...))


class StateCounter(Strategy):
    leaderless = True
    void = ("lose-sync", "replace", "retry", "wipe")

    async def main(self):
        for peer in cycle(self.peers):
            await self.sleep(GOSSIP_US)
            self.send(peer, State(tuple((key, self.disk[key]) for key in self.disk)))

    def join(self, key, totals):
        if totals != self.disk.get(key):
            self.disk[key] = tuple(dict(sorted((*self.disk.get(key, ()), *totals))).items())  # the highest stays

    @on(State)
    def merge(self, source, state):
        for key, totals in state.totals:
            self.join(key, totals)

    @on(Read)
    def read(self, client, read):
        return Ok(sum(sign * total for (_, sign), total in self.disk.get(read.key, ())), self.name)

    @on(Write)
    def add(self, client, add):
        slot = (self.name, -1 if add.value < 0 else 1)
        self.join(add.key, ((slot, dict(self.disk.get(add.key, ())).get(slot, 0) + abs(add.value)),))
        self.disk.sync()
        return Ok(add.value, self.name)

    def view(self):
        return NodeStatus(role="copy", leads=False, epoch=0, newest=0)

    @classmethod
    def refuses(cls, sequential):
        return "" if isinstance(sequential, Counter) else "only counters are supported"

    @classmethod
    def model(cls, knobs):
        return "eventual"
