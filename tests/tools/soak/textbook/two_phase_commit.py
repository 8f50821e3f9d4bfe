"""Two-phase commit with presumed abort (Mohan, Lindsay & Obermarck 1986): write to all copies, and read one.

Any node coordinates. Writes block while a node is down, and a prepared key blocks until its coordinator is back.
"""

from typing import Any, NamedTuple

from capgame.strategies import NodeStatus, NoQuorum, Ok, Read, Refused, Register, Strategy, Write, on

TIMEOUT_US = 300_000


class Prepare(NamedTuple):
    transaction: tuple  # coordinator, boot, number
    key: str
    version: int  # of the value that it replaces, so that a late duplicate is refused
    value: Any


class Vote(NamedTuple):
    yes: bool


class Inquiry(NamedTuple):
    transaction: tuple


class Decision(NamedTuple):
    transaction: tuple
    commit: bool


class TwoPhaseCommit(Strategy):
    leaderless = True
    void = ("lose-sync", "replace", "retry", "wipe")

    def __init__(self, *args):
        super().__init__(*args)
        self.count = 0
        self.undecided = set()

    def load(self, key):
        return self.disk.get(("value", key), (0, self.sequential.initial))

    def prepared(self):
        return self.disk.get("prepared", ())

    def is_locked(self, key):
        return any(prepare.key == key for prepare in self.prepared())

    @on(Prepare)
    def prepare(self, source, message):
        if self.is_locked(message.key) or self.load(message.key)[0] != message.version:
            return Vote(message in self.prepared())
        self.disk["prepared"] = (*self.prepared(), message)
        self.disk.sync()
        return Vote(True)

    @on(Decision)
    def finish(self, source, decision):
        for prepare in self.prepared():
            if prepare.transaction == decision.transaction:
                if decision.commit:
                    self.disk["value", prepare.key] = (prepare.version + 1, prepare.value)
                self.disk["prepared"] = tuple(other for other in self.prepared() if other != prepare)
                self.disk.sync()

    @on(Inquiry)
    def announce(self, source, inquiry):
        if inquiry.transaction not in self.undecided:
            decision = Decision(inquiry.transaction, ("committed", inquiry.transaction) in self.disk)
            self.finish(self.name, decision)
            self.broadcast(decision)

    async def main(self):
        while True:
            await self.sleep(TIMEOUT_US)
            for transaction, *_ in self.prepared():
                if transaction[0] == self.name:
                    self.announce(self.name, Inquiry(transaction))
                else:
                    self.send(transaction[0], Inquiry(transaction))

    @on(Read)
    def read(self, client, read):
        return Refused("locked") if self.is_locked(read.key) else Ok(self.load(read.key)[1], self.name)

    @on(Write)
    async def write(self, client, write):
        self.count += 1
        transaction = (self.name, self.boot, self.count)
        version, old = self.load(write.key)
        (new,), (value, rejection) = self.sequential.step(write.f, write.value, old)
        self.undecided.add(transaction)
        try:
            prepare = Prepare(transaction, write.key, version, new)
            await self.quorum(prepare, need=len(self.members), within=TIMEOUT_US, accept=lambda vote: vote.yes)
        except NoQuorum:
            reply = Refused("aborted")
        else:
            self.disk["committed", transaction] = True
            self.disk.sync()
            reply = Ok(value, self.name, rejection)
        self.undecided.remove(transaction)
        self.announce(self.name, Inquiry(transaction))
        return reply

    def view(self):
        return NodeStatus(role="copy", leads=False, epoch=0, newest=0)

    @classmethod
    def refuses(cls, sequential):
        return "" if isinstance(sequential, Register) else "only registers are supported"
