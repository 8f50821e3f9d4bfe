"""Timelines that share a process, a thread and a trio run are independent."""

from __future__ import annotations

import pytest
import trio

from capgame.errors import SimulationError
from capgame.sim.live import LiveTimeline, host_timeline
from capgame.sim.stepped import SteppedTimeline
from capgame.sim.timeline import Timeline
from tests.sim.small import S, sleep, timeline


def busy(line: Timeline, tasks: int = 20) -> None:
    """Spawn tasks that sleep for random times and write to the trace."""

    async def work(number: int) -> None:
        draw = line.streams.draw(f"work/{number}")
        while True:
            await sleep(line, line.world, 1 + int(draw() * 50_000))
            line.record(f"{number} works")

    for number in range(tasks):
        line.spawn(line.world, work, number)


def alone(seed: str) -> str:
    """Return the digest of such a run on its own."""
    line = timeline(SteppedTimeline, seed)
    busy(line)
    with pytest.raises(StopIteration):
        line.advance(3 * S).send(None)
    return line.trace.digest


def test_interleaved_live_timelines_keep_their_digests() -> None:

    async def main() -> tuple[str, str]:
        one, two = timeline(LiveTimeline, "PEAR"), timeline(LiveTimeline, "PLUM")
        assert isinstance(one, LiveTimeline)
        assert isinstance(two, LiveTimeline)
        busy(one)
        busy(two)

        async def both() -> tuple[str, str]:
            async def inner() -> tuple[str, str]:
                for slices in range(1, 31):
                    await one.advance(slices * S // 10)
                    await two.advance(slices * S // 10)
                return one.trace.digest, two.trace.digest

            return await host_timeline(two, inner)

        return await host_timeline(one, both)

    assert trio.run(main) == (alone("PEAR"), alone("PLUM"))


def test_exception_in_one_timeline_does_not_affect_another() -> None:

    async def main() -> str:
        sick, well = timeline(LiveTimeline, "PEAR"), timeline(LiveTimeline, "PLUM")
        assert isinstance(sick, LiveTimeline)
        assert isinstance(well, LiveTimeline)
        busy(sick)
        busy(well)
        sick.at(S // 2, 0, sick.world, {}.__getitem__, "lost")

        async def beside() -> str:
            with pytest.raises(SimulationError):
                await host_timeline(sick, lambda: sick.advance(3 * S))
            await well.advance(3 * S)
            return well.trace.digest

        return await host_timeline(well, beside)

    assert trio.run(main) == alone("PLUM")


def test_cancelling_an_advance_closes_the_timeline() -> None:

    async def main() -> Timeline:
        line = timeline(LiveTimeline)
        assert isinstance(line, LiveTimeline)
        busy(line)
        with trio.CancelScope() as scope:
            line.at(S, 0, line.world, lambda _: scope.cancel(), None)

            async def for_ever() -> None:
                while True:
                    await line.advance(line.now + S)
                    await trio.lowlevel.checkpoint()

            await host_timeline(line, for_ever)
        return line

    line = trio.run(main)
    assert line.closed
    assert line.now <= 2 * S
