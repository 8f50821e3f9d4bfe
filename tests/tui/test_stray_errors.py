"""Errors in threads, callbacks and tasks of the event loop don't go unnoticed."""

import asyncio
import threading

import pytest

from capgame.levels.catalogue import find_level
from capgame.records.progress import Progress
from capgame.tui.app.application import CapgameApp
from capgame.tui.terminal.crashes import CRASH_REPORT_FILE
from capgame.tui.widgets.game_screen import GameScreen

pytestmark = pytest.mark.slow


def fail():
    raise ValueError("planted")


async def fail_later():
    fail()


def fail_in_thread(_):
    thread = threading.Thread(target=fail)
    thread.start()
    thread.join()


async def run_with(folder, plant):
    """Run the game, call `plant` with the loop, and quit once its consequences have been handled."""
    app = CapgameApp(find_level("first-cut"), Progress(folder), first_screen=lambda _: GameScreen(), tutorial=False)

    async def play(_):
        plant(asyncio.get_running_loop())
        for _ in range(3):
            await asyncio.sleep(0)
        app.call_later(app.exit)

    await app.run_async(headless=True, auto_pilot=play)
    return app


@pytest.mark.parametrize("plant", [fail_in_thread, lambda loop: loop.call_soon(fail)], ids=["thread", "callback"])
async def test_error_outside_textual_is_a_crash(tmp_path, plant):
    hook = threading.excepthook
    app = await run_with(tmp_path, plant)
    assert str(app.failure.error) == "planted"
    assert threading.excepthook is hook


async def test_error_of_a_forgotten_task_is_reported_and_the_game_goes_on(tmp_path):
    app = await run_with(tmp_path, lambda loop: loop.create_task(fail_later()))
    assert app.failure.error is None
    assert "planted" in (tmp_path / CRASH_REPORT_FILE).read_text()
