"""Strategies with a beginner's bug, such as never replicating or storing nothing."""

from capgame.strategies import NodeStatus, Ok, Read, Refused, Strategy, Write, on
from capgame.values.sequential import apply_operation


class NeverReplicates(Strategy):
    """Keeps a copy of its own."""

    leaderless = True

    def view(self):
        return NodeStatus(role="copy", leads=False, epoch=0, newest=0)

    def apply(self, f, key, argument):
        value, no = apply_operation(self.sequential, vars(self).setdefault("states", {}), f, key, argument)
        return Ok(value, self.name, no)

    def answer(self, read):
        return self.apply(read.f, read.key, None)

    def update(self, write):
        return self.apply(write.f, write.key, write.value)

    @on(Read)
    def read(self, _source, read):
        return self.answer(read)

    @on(Write)
    def write(self, _source, write):
        return self.update(write)


class StoresNothing(NeverReplicates):
    """Acknowledges every update."""

    def update(self, write):
        return Ok(write.value, self.name)


class ReadsNone(StoresNothing):
    """Forgets to return the value."""

    def answer(self, _read):
        return Ok(None, self.name)


class RefusesReads(StoresNothing):
    """Lets nobody see that it stores nothing."""

    def answer(self, _read):
        return Refused("busy")


class SaysNo(NeverReplicates):
    """Declines every update."""

    def update(self, write):
        return Ok(write.value, self.name, "no")
