"""Runs hosted in Textual's loop: independent of frame timing, and cleanly ended at any point."""

from __future__ import annotations

import asyncio
import random
from dataclasses import replace
from typing import Any

import pytest

from capgame.errors import SimulationError
from capgame.game.config import configure_run
from capgame.game.headless import run_level
from capgame.game.operator.console import MoveResponse
from capgame.game.results.builder import build_result
from capgame.game.session import Session
from capgame.levels.catalogue import find_edition, find_level
from capgame.levels.level import Level
from capgame.tui.engine.autopause import AutoPause
from capgame.tui.engine.live_run import LiveRun
from capgame.tui.engine.run_host import RunHost
from capgame.tui.preferences.options import PlayerOptions
from tests.support.players import CONSOLE_OPEN
from tests.tui.hosts import in_textual

ZONES = find_edition("odd-one-out", "0350526e35cc1082")  # whose instants these tests know

FIRST_CUT = replace(find_level("first-cut"), duration_us=30_000_000)
MOVES = ("route eu n1", "route eu home", "route us n2", "route eu n3", "route us home", "route eu n2")
S = 1_000_000


async def open_run(
    bridge: RunHost,
    offer: str = "",
    options: PlayerOptions | None = None,
    level: Level = FIRST_CUT,
    kernel: str = "live",
) -> LiveRun:
    session = Session(configure_run(level, offer=offer), kernel=kernel, watched=True)
    live = bridge.open(session, AutoPause(options or PlayerOptions()))
    await live.wait_idle()
    return live


async def submit(live: LiveRun, text: str) -> MoveResponse:
    await live.wait_idle()
    return live.session.submit(text)


async def play_at_random(live: LiveRun, dice: random.Random) -> None:
    """Play with random frame lengths, pauses, speeds, single steps and moves."""
    while live.session.now < live.session.duration:
        live.speed = dice.choice((0.25, 0.5, 1.0, 2.0, 4.0, 16.0))
        live.set_running(dice.random() < 0.85)
        if dice.random() < 0.1:
            await live.step()
        if dice.random() < 0.15:
            await submit(live, dice.choice(MOVES))
        for _ in range(dice.randrange(1, 6)):
            await live.frame(dice.randrange(1, 250_000))
            if dice.random() < 0.2:
                await asyncio.sleep(0)
    await live.settle()


@pytest.mark.parametrize("number", range(2))
@pytest.mark.slow
def test_live_run_equals_the_headless_run_whatever_the_frame_timing(number: int) -> None:
    dice, offer, kernel = random.Random(number), ("raft", "pb-async")[number], ("live", "stepped")[number]
    found: dict[str, Any] = {}

    async def main(bridge: RunHost) -> None:
        live = await open_run(bridge, offer, kernel=kernel)
        await play_at_random(live, dice)
        found["moves"] = [replace(record.move, at=record.at).line for record in live.session.operator.records]
        found["result"] = build_result(live.session)

    in_textual(main)
    again = run_level(FIRST_CUT, strategy=offer, moves=found["moves"]).result
    assert found["moves"]
    assert found["result"].digest == again.digest
    assert found["result"].history_digest == again.history_digest
    assert found["result"] == again


@pytest.mark.slow
def test_two_sessions_in_one_trio_guest_are_independent() -> None:
    found = []

    async def main(bridge: RunHost) -> None:
        lives = [await open_run(bridge, offer) for offer in ("raft", "pb-async")]
        for live in lives:
            live.speed = 16.0
        while any(live.session.now < live.session.duration for live in lives):
            for live in lives:
                live.set_running(True)
            await asyncio.gather(*(live.frame(200_000) for live in lives))
        for live in lives:
            await live.settle()
            found.append(build_result(live.session).digest)

    in_textual(main)
    assert found == [run_level(FIRST_CUT, strategy=offer).result.digest for offer in ("raft", "pb-async")]


async def stops_of(live: LiveRun, until: int, speed: float = 4.0) -> list[tuple[str, int]]:
    """Return the automatic pauses of a player who always resumes."""
    stops = []
    live.speed = speed
    while live.session.now < until:
        live.set_running(True)
        await live.frame(66_667)
        if live.pause_reason is not None:
            stops.append(
                (
                    live.pause_reason.message if live.pause_reason.kind == "fall" else live.pause_reason.kind,
                    live.pause_reason.at,
                )
            )
    return stops


@pytest.mark.slow
def test_groups_that_fail_together_pause_the_clock_once() -> None:
    """Zone a fails first, and b and c half a second later."""
    found = []

    async def main(bridge: RunHost) -> None:
        options = PlayerOptions(stop_at_pages=False)
        live = await open_run(bridge, "pb-semi", level=ZONES, options=options)
        found.extend(await stops_of(live, 30 * S))

    in_textual(main)
    assert [who for who, _ in found] == ["B"]


@pytest.mark.slow
def test_every_page_pauses_the_clock() -> None:
    """Even right after a pause for an outage."""
    found = []

    async def main(bridge: RunHost) -> None:
        live = await open_run(bridge, level=ZONES)
        found.extend(at for kind, at in await stops_of(live, 45 * S) if kind == "page")

    in_textual(main)
    assert found == [22 * S, 42 * S]


@pytest.mark.slow
def test_page_and_outage_pauses_can_each_be_switched_off() -> None:
    stops = []

    async def main(bridge: RunHost) -> None:
        for options in (
            PlayerOptions(),
            PlayerOptions(stop_at_pages=False),
            PlayerOptions(stop_at_pages=False, stop_at_falls=False),
        ):
            live = await open_run(bridge, options=options)
            stops.append([kind for kind, _ in await stops_of(live, 20 * S)])
            bridge.close(live)

    in_textual(main)
    assert stops == [["page"], ["EU"], []]


def test_move_waits_for_the_current_advance_to_finish() -> None:
    order = []

    async def main(bridge: RunHost) -> None:
        live = await open_run(bridge, level=CONSOLE_OPEN)
        live.set_running(True)
        live.speed = 16.0

        async def frame() -> None:
            await live.frame(200_000)
            order.append("frame")

        async def move() -> None:
            await asyncio.sleep(0)
            assert live.busy
            answer = await submit(live, "route eu n1")
            assert answer.accepted
            order.append("move")

        await asyncio.gather(frame(), move())
        assert not live.busy

    in_textual(main)
    assert sorted(order) == ["frame", "move"]


def test_quitting_during_an_advance_ends_cleanly() -> None:
    started = []

    async def main(bridge: RunHost) -> None:
        live = await open_run(bridge)
        live.set_running(True)
        live.speed = 100.0
        started.append(asyncio.ensure_future(live.frame(250_000)))
        await asyncio.sleep(0)
        assert live.busy

    host = in_textual(main)
    assert host.deaths == []


def test_strategy_exception_ends_only_its_own_session() -> None:
    async def main(bridge: RunHost) -> None:
        broken, sound = await open_run(bridge), await open_run(bridge)

        def raises(_: object) -> None:
            raise ZeroDivisionError("of our own making")

        timeline = broken.session.timeline
        timeline.at(1 * S, 3, timeline.world, raises, None)
        for live in (broken, sound):
            live.set_running(True)
            for _ in range(10):
                await live.frame(250_000)
        assert isinstance(broken.error, SimulationError)
        assert "of our own making" in str(broken.error)
        assert broken.over
        assert not broken.running
        assert sound.session.now > 1 * S

    assert in_textual(main).deaths == []


async def test_dead_trio_guest_is_reported_and_frames_return_at_once() -> None:
    deaths: asyncio.Queue[BaseException | None] = asyncio.Queue()
    bridge = RunHost(deaths.put_nowait)
    live = await open_run(bridge)
    live.set_running(True)

    def dies(_: int) -> None:
        raise KeyError("not a handler's bug, but ours")

    live.session.advance = dies  # type: ignore[method-assign,assignment]
    await asyncio.wait_for(live.frame(100_000), 5)
    assert await asyncio.wait_for(deaths.get(), 5) is not None
    assert not bridge.alive
    await asyncio.wait_for(live.frame(100_000), 5)
    assert not live.is_open
    await bridge.stop()
    assert deaths.empty()
