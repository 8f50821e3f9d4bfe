"""ctrl+z suspends the game where it has a terminal and the key doesn't undo."""

import signal
from unittest.mock import Mock

import pytest
from textual.drivers.headless_driver import HeadlessDriver

from capgame.tui.app import application
from capgame.tui.terminal.capabilities import Platform
from tests.support.platforms import needs_posix
from tests.support.players import playing

pytestmark = [pytest.mark.slow, needs_posix]


@pytest.fixture
def suspend_job(monkeypatch):
    monkeypatch.setattr(HeadlessDriver, "can_suspend", True)
    monkeypatch.setattr(application, "suspend_job", Mock())
    return application.suspend_job


@pytest.mark.parametrize(("keys", "suspends"), [("", True), ("ctrl+p", True), ("b", False), ("b n", False)])
async def test_ctrl_z_suspends_outside_the_playground(tmp_path, suspend_job, keys, suspends):
    async with playing(tmp_path, won=True) as player:
        player.clock.forget_elapsed = Mock()
        await player.press(*keys.split(), "ctrl+z")
        assert suspend_job.called == player.clock.forget_elapsed.called == suspends


async def test_ctrl_z_does_nothing_in_a_browser(tmp_path, suspend_job):
    async with playing(tmp_path, platform=Platform(desktop=False)) as player:
        await player.press("ctrl+z")
        assert not suspend_job.called


async def test_ctrl_z_does_nothing_without_job_control(tmp_path, suspend_job, monkeypatch):
    monkeypatch.delattr(signal, "SIGTSTP")
    async with playing(tmp_path) as player:
        await player.press("ctrl+z")
        assert not suspend_job.called
