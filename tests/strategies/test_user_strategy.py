"""A user's strategy (`soak --load`), built from `sim/node.py` and the shared protocol components."""

from __future__ import annotations

from typing import Any, NamedTuple

from capgame.i18n import tr
from capgame.sim.handlers import NodeComponent, Role, on
from capgame.sim.node import Node
from capgame.sim.requests import Ok, Read, Refused, Reply, Write
from capgame.strategies.state_machine import StateMachine
from capgame.strategies.strategy import NodeStatus, Strategy
from capgame.values.log import LogEntry, TermLog
from tests.support.harness import MS, Lab, S


class Copied(NamedTuple):
    index: int


class Copy(NamedTuple):
    index: int
    command: Write


class Ledger(NodeComponent):
    """A log and its state machine."""

    def __init__(self, node: Node) -> None:
        self.entries, self.state, self.node = TermLog(node.disk.log("log")), StateMachine(node.sequential), node
        for entry in self.entries.after(0, self.entries.last):
            self.state.apply(entry.command)

    @on(Copy)
    def copy(self, source: str, message: Copy) -> Copied:
        if message.index == self.entries.last + 1:
            self.entries.append(LogEntry(1, message.command))
            self.state.apply(message.command)
            self.node.disk.sync()
        return Copied(self.entries.last)


class First(Role):
    def __init__(self, node: SingleWriter) -> None:
        super().__init__()
        self.node = node

    @on(Write)
    async def write(self, client: str, write: Write) -> Reply:
        node, ledger = self.node, self.node.ledger
        await node.quorum(Copy(ledger.entries.last + 1, write), need=len(node.members), within=1 * S)
        return ledger.state.answer(write, node.name)


class SingleWriter(Strategy):
    """The first node takes the writes, one at a time."""

    id = "single-writer"

    def __init__(self, *place: Any) -> None:
        super().__init__(*place)
        self.ledger = self.hold(Ledger(self))
        self.sent_count = 0

    async def main(self) -> None:
        if self.name == self.members[0]:
            self.become(First(self))

    def send(self, to: str, body: Any) -> None:  # type: ignore[override]
        self.sent_count += 1
        super().send(to, body)

    @on(Read)
    def read(self, client: str, read: Read) -> Reply:
        return self.ledger.state.read(read, self.name)

    @on(Write)
    def write(self, client: str, write: Write) -> Reply:
        return Refused("ask " + tr("reference.the-first"))

    def view(self) -> NodeStatus:
        return NodeStatus(role="copy", leads=False, epoch=0, newest=self.ledger.entries.last)


def test_a_user_strategy_built_from_components_serves_requests() -> None:
    lab = Lab(SingleWriter)
    first = lab.write("n1", 7)
    lab.advance(200 * MS)
    lab.crash("n2", "lose")
    lab.boot("n2")
    lab.advance(200 * MS)
    reads, refused = [lab.read(name) for name in ("n1", "n2", "n3")], lab.write("n2", 8)
    lab.advance(200 * MS)
    assert first.reply == Ok(7, "n1")
    assert [read.reply for read in reads] == [Ok(7, "n1"), Ok(7, "n2"), Ok(7, "n3")]
    assert refused.reply == Refused("ask " + tr("reference.the-first"))
    assert lab.node("n1").sent_count == 0  # replies are no messages of its own
