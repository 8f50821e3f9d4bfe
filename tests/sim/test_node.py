"""A node's message handling and quorums, and the effects of a crash, a restart and a pause."""

from __future__ import annotations

from typing import Any, NamedTuple

import pytest

from capgame.sim.call import NoQuorum
from capgame.sim.handlers import NodeComponent, Role, on
from capgame.sim.node import Node
from capgame.sim.timeline import RANK_FAULT, RANK_TIMER, Timeline
from tests.sim.small import KERNELS, MS, S, cluster, drive, timeline

pytestmark = pytest.mark.parametrize("kernel", KERNELS.values(), ids=KERNELS)


class Ask(NamedTuple):
    number: int


class Said(NamedTuple):
    number: int
    boot: int


class Slow(NamedTuple):
    number: int


class EchoNode(Node):
    """Replies at once or after a second, and records requests and quorum results."""

    def __init__(self, *place: Any) -> None:
        super().__init__(*place)
        self.heard: list[tuple[int, int]] = []
        self.learned: list[object] = []

    @on(Ask)
    def ask(self, source: str, ask: Ask) -> Said:
        self.heard.append((self.now, ask.number))
        return Said(ask.number, self.boot)

    @on(Slow)
    async def slow(self, source: str, ask: Slow) -> Said:
        await self.sleep(S)
        return Said(ask.number, self.boot)

    async def ask_quorum(self, body: Any, need: int, within: int) -> None:
        try:
            to = self.peers if type(body) is Slow else None
            self.learned.append(sorted(await self.quorum(body, need=need, within=within, to=to)))
        except NoQuorum as silence:
            self.learned.append(str(silence))


def node(made: Any, name: str) -> Any:
    return made.machines[name].node


def later(line: Timeline, at: int, action: Any, *arguments: Any) -> None:
    line.at(at, RANK_TIMER, line.world, lambda _: action(*arguments), None)


def test_quorum_consists_of_the_caller_and_the_first_to_reply(kernel: type[Timeline]) -> None:
    """For two of three, the node counts itself at once and needs one round trip for another."""
    line = timeline(kernel)
    made = cluster(line, EchoNode)
    later(line, 10 * MS, lambda: node(made, "n1").spawn(node(made, "n1").ask_quorum, Ask(7), 2, S))
    drive(line, S)
    assert node(made, "n1").learned == [["n1", "n2"]]
    assert [node(made, name).heard for name in ("n1", "n2", "n3")] == [[(10 * MS, 7)], [(11 * MS, 7)], [(11 * MS, 7)]]


def test_a_duplicated_reply_counts_once(kernel: type[Timeline]) -> None:
    """With two of five nodes cut off, there is no quorum of four, however often the others' replies arrive."""
    line = timeline(kernel)
    made = cluster(line, EchoNode, nodes=5)
    links = list(made.network.links)
    made.network.impair(links, {"duplicate_ppm": 1_000_000})
    made.network.cut([("n1", "n4"), ("n1", "n5")])
    later(line, 10 * MS, lambda: node(made, "n1").spawn(node(made, "n1").ask_quorum, Ask(7), 4, 200 * MS))
    drive(line, S)
    assert node(made, "n1").learned == ["Ask: 3 of 4 replies within 200 ms (n1, n2, n3 answered)"]


def test_crashed_node_sends_nothing_and_its_tasks_end(kernel: type[Timeline]) -> None:
    """Messages sent before the crash still arrive."""
    line = timeline(kernel)
    made = cluster(line, EchoNode)
    later(line, 10 * MS, lambda: node(made, "n1").spawn(node(made, "n1").ask_quorum, Slow(1), 2, 5 * S))
    line.at(10 * MS + 500, RANK_FAULT, line.world, made.machines["n1"].crash, "keep")  # its question is on the way
    dead = node(made, "n1")
    drive(line, 4 * S)
    assert dead.learned == []
    assert not dead.owner.tasks
    lines = [text for text in line.trace.kept if "n1>" in text and int(text.split()[0]) > 10 * MS]
    assert lines == []
    assert [text for text in line.trace.kept if text.startswith("1011000 n2>n1")]  # its question was heard and answered


def test_restarted_node_ignores_replies_to_its_previous_incarnation(kernel: type[Timeline]) -> None:
    line = timeline(kernel)
    made = cluster(line, EchoNode)
    later(line, 10 * MS, lambda: node(made, "n1").spawn(node(made, "n1").ask_quorum, Slow(1), 2, 5 * S))
    later(line, 100 * MS, made.machines["n1"].crash)
    later(line, 200 * MS, made.machines["n1"].boot)
    later(line, 300 * MS, lambda: node(made, "n1").spawn(node(made, "n1").ask_quorum, Ask(2), 3, 5 * S))
    drive(line, 4 * S)
    assert node(made, "n1").boot == 2
    assert node(made, "n1").learned == [["n1", "n2", "n3"]]


def test_message_is_delivered_to_the_incarnation_that_is_up_on_arrival(kernel: type[Timeline]) -> None:
    """A message that arrives while the node is down is lost."""
    line = timeline(kernel)
    made = cluster(line, EchoNode, rtt_us=200 * MS)
    for at, number in ((0, 1), (150 * MS, 2)):
        later(line, at, lambda number=number: node(made, "n1").send("n2", Ask(number)))
    later(line, 50 * MS, made.machines["n2"].crash)
    later(line, 120 * MS, made.machines["n2"].boot)
    drive(line, S)
    assert node(made, "n2").heard == [(250 * MS, 2)]


def test_message_that_arrives_before_main_starts_is_lost(kernel: type[Timeline]) -> None:
    line = timeline(kernel)
    made = cluster(line, EchoNode)
    made.machines["n2"].arrive(("n1", 0, Ask(1)))
    drive(line, S)
    assert node(made, "n2").heard == []


def test_paused_node_receives_its_messages_in_order_on_resume(kernel: type[Timeline]) -> None:
    line = timeline(kernel)
    made = cluster(line, EchoNode)
    later(line, 10 * MS, made.machines["n2"].pause)
    for number in range(5):
        later(line, (20 + number) * MS, lambda number=number: node(made, "n1").send("n2", Ask(number)))
    later(line, 500 * MS, made.machines["n2"].resume)
    drive(line, S)
    assert node(made, "n2").heard == [(500 * MS, number) for number in range(5)]


def test_send_waits_for_the_pending_sync(kernel: type[Timeline]) -> None:
    """An acknowledgement never overtakes its sync, and a crash in between loses both."""
    line = timeline(kernel)
    made = cluster(line, EchoNode)

    def promise(number: int) -> None:
        one = node(made, "n1")
        one.disk["promised"] = number
        one.disk.sync()
        one.send("n2", Ask(number))

    later(line, 10 * MS, promise, 1)
    later(line, 20 * MS, promise, 2)
    later(line, 20 * MS + 500, made.machines["n1"].crash, "lose")
    drive(line, S)
    assert node(made, "n2").heard == [(12 * MS, 1)]
    assert made.machines["n1"].disk["promised"] == 1


class TickingRole(Role):
    """Records its number every 10 ms."""

    def __init__(self, owner: EchoNode, number: int) -> None:
        super().__init__()
        self.owner, self.number = owner, number

    async def main(self) -> None:
        while True:
            self.owner.learned.append(self.number)
            await self.owner.sleep(10 * MS)


def test_leaving_a_role_cancels_its_tasks(kernel: type[Timeline]) -> None:
    """Including the tasks that it spawned."""
    line = timeline(kernel)
    made = cluster(line, EchoNode)
    one = node(made, "n1")

    async def child() -> None:
        while True:
            await one.sleep(MS)
            one.learned.append("child of 1")

    later(line, 5 * MS, one.become, TickingRole(one, 1))
    later(line, 6 * MS, one.spawn, child)
    later(line, 16 * MS, one.become, TickingRole(one, 2))
    drive(line, 30 * MS)
    before, after = one.learned[: one.learned.index(2)], one.learned[one.learned.index(2) :]
    assert before.count("child of 1") == 9
    assert set(after) == {2}


class Ring(NamedTuple):
    number: int


class Bell(NodeComponent):
    def __init__(self) -> None:
        self.rung = 0

    @on(Ring)
    def ring(self, source: str, ask: Ring) -> Said:
        self.rung += 1
        return Said(ask.number, -1)


class BellNode(EchoNode):
    def __init__(self, *place: Any) -> None:
        super().__init__(*place)
        self.bell = self.hold(Bell())


class OverridingBellNode(BellNode):
    """Has its own handler for the message that its component handles."""

    @on(Ring)
    def ring(self, source: str, ask: Ring) -> Said:
        return Said(ask.number, -3)


class Deaf(Role):
    @on(Ring)
    def ring(self, source: str, ask: Ring) -> Said:
        return Said(ask.number, -2)


def test_component_handles_only_messages_that_the_role_and_the_node_do_not(kernel: type[Timeline]) -> None:
    for kind, rung in ((BellNode, (2, 1, 2)), (OverridingBellNode, (0, 0, 0))):
        line = timeline(kernel)
        made = cluster(line, kind)
        first, second = node(made, "n1"), node(made, "n2")
        assert first.part(Bell) is first.bell
        later(line, 10 * MS, lambda first=first: first.spawn(first.ask_quorum, Ring(1), 2, S))
        later(line, 20 * MS, lambda second=second: second.become(Deaf()))
        later(line, 30 * MS, lambda first=first: first.spawn(first.ask_quorum, Ring(2), 3, S))
        drive(line, S)
        assert (first.bell.rung, second.bell.rung, node(made, "n3").bell.rung) == rung
