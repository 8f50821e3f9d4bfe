"""An alarm can be reset while a task waits for it."""

from __future__ import annotations

from typing import Any

import pytest

from capgame.sim.alarm import Alarm
from capgame.sim.node import Node
from capgame.sim.timeline import RANK_FAULT, Timeline
from tests.sim.small import KERNELS, MS, cluster, drive, timeline

pytestmark = pytest.mark.parametrize("kernel", KERNELS.values(), ids=KERNELS)


class Sleeper(Node):
    """Records when its alarm rang, by its own clock."""

    def __init__(self, *place: Any) -> None:
        super().__init__(*place)
        self.alarm = Alarm(self)
        self.rang: list[int] = []

    async def main(self) -> None:
        self.alarm.set(100 * MS)
        await self.alarm.ring()
        self.rang.append(self.now)


def rang(kernel: type[Timeline], *sets: tuple[int, int], drift_ppm: int = 0) -> list[int]:
    """Return when a 100 ms alarm rang, if it is reset at each (instant, delay) of `sets`."""
    line = timeline(kernel)
    made = cluster(line, Sleeper)
    node: Any = made.machines["n1"].node
    node.clock.drift(drift_ppm)
    for at, us in sets:
        line.at(at, RANK_FAULT, line.world, node.alarm.set, us)
    drive(line, 1_000 * MS)
    moments: list[int] = node.rang
    return moments


def test_alarm_rings_when_due(kernel: type[Timeline]) -> None:
    assert rang(kernel) == [100 * MS]


def test_alarm_can_be_postponed_repeatedly(kernel: type[Timeline]) -> None:
    assert rang(kernel, (60 * MS, 100 * MS), (120 * MS, 100 * MS)) == [220 * MS]


def test_alarm_can_be_brought_forward(kernel: type[Timeline]) -> None:
    """Also after being postponed. The replaced timer doesn't fire."""
    assert rang(kernel, (10 * MS, 20 * MS)) == [30 * MS]
    assert rang(kernel, (10 * MS, 500 * MS), (200 * MS, 50 * MS)) == [250 * MS]
    assert rang(kernel, (10 * MS, 20 * MS), (20 * MS, 500 * MS)) == [520 * MS]


def test_alarm_uses_the_clock_of_its_machine(kernel: type[Timeline]) -> None:
    """A clock that is 25% fast measures 100 ms in 80 ms."""
    (moment,) = rang(kernel, (0, 100 * MS), drift_ppm=250_000)
    assert 100 * MS <= moment <= 100 * MS + 2


def test_alarm_does_not_ring_after_a_crash(kernel: type[Timeline]) -> None:
    line = timeline(kernel)
    made = cluster(line, Sleeper)
    node: Any = made.machines["n1"].node
    line.at(50 * MS, RANK_FAULT, line.world, made.machines["n1"].crash, "keep")
    drive(line, 1_000 * MS)
    assert node.rang == []
