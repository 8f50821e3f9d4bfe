"""The processes that run visitors' games."""

from __future__ import annotations

import asyncio
import multiprocessing
import os
import signal
from multiprocessing.process import BaseProcess
from pathlib import Path
from socket import SHUT_RDWR, socket
from time import sleep

import pytest

from capgame.i18n import tr
from capgame.render.screen import is_too_small
from capgame.web.server import games as server_games
from capgame.web.server.game_process import GameRequest
from capgame.web.server.games import ServedGames
from capgame.web.server.processes import GameLauncher, memory_by_group_mb
from tests.support.quotes import QuotableText, quote

pytestmark = pytest.mark.skipif(not hasattr(os, "killpg"), reason="needs POSIX process groups")


@pytest.mark.slow
def test_game_runs_in_its_own_process(tmp_path: Path) -> None:
    """It paints in true colour, reveals no server paths, takes keys and exits."""
    (tmp_path / "progress.json").write_text('{"capgame": 99}')

    async def run() -> None:
        games = ServedGames(1, 10_000)
        game = await games.begin("ada", GameRequest(tmp_path, (100, 30), "first-cut", "MANGO"))
        painted = b""
        while tr("records.saved-by-newer").split()[-1].encode() not in painted:
            painted += await game.read_output()
        assert b"\x1b[?1049h" in painted
        assert b"MANGO" in painted
        assert b"\x1b[38;2;" in painted
        assert b"pytest-" not in painted
        await game.send_keys("\x03")  # Ctrl-C quits
        while await game.read_output():
            pass
        await games.end("ada", game)
        assert game.process.exitcode == 0

    asyncio.run(asyncio.wait_for(run(), 60))


@pytest.fixture
def asleep(monkeypatch: pytest.MonkeyPatch) -> list[socket]:
    """Replace games with idle processes, and return their ends of the sockets."""

    wires: list[socket] = []

    def start(_: object, wire: socket, __: GameRequest) -> list[BaseProcess]:
        wires.append(wire)
        process = multiprocessing.get_context("fork").Process(target=sleep, args=(5,))
        process.start()
        return [process]

    monkeypatch.setattr(GameLauncher, "launch", start)
    monkeypatch.setattr(GameLauncher, "warm_up", lambda _: None)
    monkeypatch.setattr(server_games, "GRACE_S", 0)
    return wires


async def test_game_that_died_while_detached_is_replaced(tmp_path: Path, asleep: list[socket]) -> None:
    games, visit = ServedGames(1, 10_000), GameRequest(tmp_path, (100, 30))
    dead = await games.begin("ada", visit)
    asleep[0].shutdown(SHUT_RDWR)
    for _ in range(3):
        await dead.send_event("blur")
    assert await dead.read_output() == b""
    async with games.attach("ada", visit) as game:
        assert game is not dead
    await games.end_all()


@pytest.mark.usefixtures("asleep")
async def test_starting_again_kills_the_previous_game_of_the_player(tmp_path: Path) -> None:
    """Even if that game doesn't listen, or has no process group yet."""
    games, visit = ServedGames(1, 10_000), GameRequest(tmp_path, (100, 30))
    first = await games.begin("ada", visit)
    assert not games.refusal_for("ada")
    assert quote("web.places-taken", taken=1, players=1) in QuotableText(games.refusal_for("ben"))
    second = await games.begin("ada", visit)
    assert first.process.exitcode == -signal.SIGKILL
    await games.end("ada", second)
    assert second.process.exitcode == -signal.SIGKILL
    assert not games.playing


@pytest.mark.usefixtures("asleep")
async def test_detached_game_waits_for_a_reconnect_until_evicted_or_timed_out(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """Its clock pauses meanwhile. A reload or another tab resumes it; a new player may take its slot if the server is
    full.
    """
    assert is_too_small(**server_games.PAUSING_SIZE)

    games, visit = ServedGames(1, 10_000), GameRequest(tmp_path, (100, 30))

    async def look(seen: asyncio.Event) -> None:
        async with games.attach("ada", visit):
            seen.set()
            await asyncio.Event().wait()

    async with games.attach("ada", visit) as game:
        assert not game.greeting
    assert not games.playing
    seen = asyncio.Event()
    first = asyncio.create_task(look(seen))
    await seen.wait()
    assert games.playing == {"ada"}
    async with games.attach("ada", visit) as again:
        assert again is game
        assert again.greeting
        await asyncio.wait([first], timeout=5)
        assert first.cancelled()
        assert games.refusal_for("ben")
    assert not games.refusal_for("ben")
    monkeypatch.setattr(server_games, "RECONNECT_TIMEOUT_S", 0)
    async with games.attach("ben", visit) as last:
        assert game.process.exitcode == -signal.SIGKILL
        assert games.playing == {"ben"}
    assert last.viewer is not None
    await asyncio.wait([last.viewer], timeout=5)
    assert last.process.exitcode == -signal.SIGKILL


@pytest.mark.usefixtures("asleep")
async def test_game_that_uses_too_much_memory_is_ended(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """A game without a measurement counts as a typical one."""
    games, visit = ServedGames(9, 190), GameRequest(tmp_path, (100, 30))
    await games.begin("ada", visit)
    (large,) = (await games.begin("ben", visit)).process_groups
    monkeypatch.setattr(server_games, "memory_by_group_mb", lambda _: {large: 501})
    monkeypatch.setattr(server_games, "MEMORY_CHECK_INTERVAL_S", 0)
    async with games.supervise():
        while "ben" in games.playing:
            await asyncio.sleep(0)
        assert games.playing == {"ada"}
        assert quote("web.no-memory") in QuotableText(games.refusal_for("cem"))
    assert not games.playing


def test_memory_is_measured_for_the_requested_process_groups_only() -> None:
    ours = os.getpgrp()
    taken = memory_by_group_mb({ours})
    assert taken.keys() <= {ours}
    assert not Path("/proc/self/smaps_rollup").exists() or taken[ours] > 10
