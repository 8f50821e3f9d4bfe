"""Read one, write all: every copy takes a write before it is answered, so any copy may answer a read.

After Bernstein & Goodman 1984 (An Algorithm for Concurrency Control and Recovery in Replicated Distributed Databases).

Rules:
1. A read is answered from the own copy. 2. A write is answered when every copy has it on disk.

Known blemish: two writers at once may leave copies in different orders; the greater version wins everywhere, but a
reader in between may see first the one and then the other.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any, NamedTuple

from capgame.strategies.good_day import GoodDay, nearest_us

from capgame.sim.call import NoQuorum
from capgame.sim.cluster import Geography
from capgame.sim.machine import SYNC_US
from capgame.sim.node import on
from capgame.sim.requests import Ok, Read, Refused, Reply, Unsure, Write
from capgame.strategies.knob import ANY, Duration, Risk, Sin, declare
from capgame.strategies.strategy import Snapshot, Strategy
from capgame.values.sequential import Register, Sequential
from capgame.values.version import NEVER, Version


class Store(NamedTuple):
    """Have this on disk, unless something newer is there."""

    key: str
    version: Version
    value: Any


class Stored(NamedTuple):
    """It is, or something newer is."""


TIMEOUT = Duration(
    name="timeout",
    default="500ms",
    low_us=10_000,
    high_us=10_000_000,
    help="how long a writer waits for the last copy",
    risks={ANY: Risk("A copy that is gone for longer refuses every write.", Sin.UNANSWERED)},
)


class ReadOneWriteAll(Strategy):
    """One copy, and a coordinator for whoever asks it."""

    id = "read-one-write-all"
    title = "Read one, write all"
    paper = "Bernstein & Goodman 1984"
    promises = "any copy may be read"
    fails = "one copy out of reach stops every write"
    leaderless = True
    knobs = declare(TIMEOUT)

    def stored(self, key: str) -> tuple[Version, Any]:
        """What this copy has of a key."""
        found: tuple[Version, Any] = self.disk.get(key, (NEVER, self.sequential.initial))
        return found

    @on(Store)
    def store(self, source: str, store: Store) -> Stored:
        """Take a write, if it is newer than what is here."""
        if store.version > self.stored(store.key)[0]:
            self.disk[store.key] = (store.version, store.value)
            self.disk.sync()
        return Stored()

    @on(Read)
    def read(self, client: str, read: Read) -> Reply:
        """Answer from the own copy."""
        value, no = self.sequential.step(read.f, None, self.stored(read.key)[1])[1]
        return Ok(value, self.name, no)

    @on(Write)
    async def write(self, client: str, write: Write) -> Reply:
        """Have every copy take it."""
        if not self.sequential.blind(write.f):
            return Refused("copies that do not agree on an order have no updates that read first")
        version = self.stored(write.key)[0].next(self.name)
        (state,), answer = self.sequential.step(write.f, write.value, self.sequential.initial)
        try:
            everybody = len(self.members)
            await self.quorum(Store(write.key, version, state), need=everybody, within=self.knob(TIMEOUT))
        except NoQuorum:
            return Unsure("a copy did not answer")  # others may have it: not knowing is an answer
        return Ok(answer.value, self.name)

    def view(self) -> Snapshot:
        versions = [self.disk[key][0].number for key in self.disk]
        return Snapshot(role="copy", leads=False, epoch=0, newest=max(versions, default=0))

    @classmethod
    def refuses(cls, sequential: Sequential) -> str:
        return "" if isinstance(sequential, Register) else "what spans several keys needs an order that copies agree on"

    @classmethod
    def model(cls, knobs: Mapping[str, Any]) -> str:
        return "eventual"

    @classmethod
    def needs(cls, knobs: Mapping[str, Any], nodes: int) -> int:
        return nodes

    @classmethod
    def asked(cls, geography: Geography, knobs: Mapping[str, Any], node: str, f: str) -> GoodDay:
        farthest = nearest_us(geography, node, len(geography.nodes) - 1)
        return GoodDay(0, farthest + SYNC_US if f == "write" else 0)

    @classmethod
    def when_cut(cls, geography: Geography, knobs: Mapping[str, Any], side: Sequence[str], f: str) -> Sin:
        return Sin.UNANSWERED if f == "write" else Sin.NONE
