"""A game that is updated while it is open says so instead of reporting a bug, and keeps the moves."""

import sys

import pytest
from textual import events

from capgame.i18n import tr
from capgame.levels.catalogue import find_level
from capgame.records.progress import Progress
from capgame.runtime import updates
from capgame.tui.app.interrupted_shifts import INTERRUPTED_SAVE_KEY, find_kept_shift
from capgame.tui.home.screen import HomeScreen
from capgame.tui.messages import ShiftOver, StartShift
from capgame.tui.terminal.crashes import CRASH_REPORT_FILE, save_crash_report
from tests.support.players import CONSOLE_OPEN, FIRST_CUT, idle_result, playing

pytestmark = pytest.mark.slow


@pytest.fixture
def update(tmp_path_factory, monkeypatch):
    """Return a function that takes the package away."""
    package = tmp_path_factory.mktemp("package")
    (package / "__init__.py").touch()
    monkeypatch.setattr(updates, "PACKAGE_FOLDER", package)
    return (package / "__init__.py").unlink


def notices(player):
    return "\n".join(notice.message for notice in player.app._notifications)


async def make_a_move(player):
    """Route EU at 0:02, and pause there."""
    player.shift.live.set_running(True)
    while player.shift.live.session.now < 2_000_000:
        await player.shift.attempt.frame(60_000_000, limit_us=2_000_000)
    player.shift.live.set_running(False)
    await player.burst(":route eu n1\r")


async def planned_after_restart(folder, **options):
    async with playing(folder, level=CONSOLE_OPEN, home=True, **options) as player:
        player.app.post_message(StartShift())
        await player.until(lambda: not isinstance(player.app.screen, HomeScreen))
        return player.shift.config.seed, [(at, move.text) for at, move in player.shift.attempt.intended_moves]


async def test_a_missing_module_ends_the_game_with_the_moves_kept_for_one_restart(tmp_path, update):
    apps = []

    async def play(patch):
        async with playing(tmp_path, level=CONSOLE_OPEN, seed="MANGO") as player:
            apps.append(player.app)
            await make_a_move(player)
            update()
            for module in ("capgame.tui.app.settings_screen", "capgame.week"):  # a crash report needs the latter
                patch.setitem(sys.modules, module, None)
            player.app.post_message(events.Key("ctrl+o", None))
            await player.app._exception_event.wait()

    with pytest.raises(ImportError), pytest.MonkeyPatch.context() as patch:
        await play(patch)
    message = str(save_crash_report(apps[0].failure.error, tmp_path, ""))
    assert message == tr("errors.updated")
    assert not (tmp_path / CRASH_REPORT_FILE).exists()
    assert await planned_after_restart(tmp_path, seed="KIWI") == ("KIWI", [])
    assert await planned_after_restart(tmp_path) == ("MANGO", [(2_000_000, "route eu n1")])
    assert (await planned_after_restart(tmp_path))[1] == []


async def test_the_update_is_announced_without_an_error_and_quitting_keeps_later_moves(tmp_path, update):
    async with playing(tmp_path, level=CONSOLE_OPEN, seed="MANGO") as player:
        update()
        await player.until(lambda: notices(player) == tr("errors.updated"))
        await make_a_move(player)
        await player.press("ctrl+q")
        assert player.app.return_code == 0
    assert await planned_after_restart(tmp_path) == ("MANGO", [(2_000_000, "route eu n1")])


async def test_a_result_that_cannot_be_opened_keeps_the_moves(tmp_path, update, monkeypatch):
    async with playing(tmp_path, level=CONSOLE_OPEN) as player:
        await make_a_move(player)
        update()
        monkeypatch.setitem(sys.modules, "capgame.tui.debrief.analysis", None)
        player.app.post_message(ShiftOver(idle_result()))
        await player.until(lambda: isinstance(player.app.screen, HomeScreen))
        assert notices(player).startswith(tr("errors.updated"))
        player.app.failure.contained.clear()
    assert not (tmp_path / CRASH_REPORT_FILE).exists()
    assert find_kept_shift(Progress(tmp_path), CONSOLE_OPEN).choices.moves == ("2s route eu n1",)


async def test_a_shift_that_was_finished_after_the_update_is_not_kept(tmp_path, update):
    async with playing(tmp_path, level=CONSOLE_OPEN, seed=idle_result().seed) as player:
        await make_a_move(player)
        update()
        await player.until(lambda: find_kept_shift(Progress(tmp_path), CONSOLE_OPEN) is not None)
        shift = player.shift
        player.app.post_message(ShiftOver(idle_result()))
        await player.until(lambda: shift not in player.app.screen_stack)
        assert find_kept_shift(Progress(tmp_path), CONSOLE_OPEN) is None


async def test_without_an_update_quitting_keeps_nothing(tmp_path):
    async with playing(tmp_path, level=CONSOLE_OPEN) as player:
        await make_a_move(player)
        await player.press("ctrl+q", "ctrl+q")
        assert player.app.return_code == 0
    assert find_kept_shift(Progress(tmp_path), CONSOLE_OPEN) is None


@pytest.mark.parametrize(
    "change", [{}, {"offer": "gone"}, {"moves": ["2s dance"]}, {"moves": 3}, {"knobs": []}, {"until_us": None}]
)
def test_a_kept_shift_that_this_version_cannot_play_is_left_out(tmp_path, change):
    entry = {"offer": "raft", "night": "MANGO", "knobs": {}, "moves": ["16s route eu n1"], "until_us": 17_000_000}
    progress = Progress(tmp_path)
    progress.choose(**{INTERRUPTED_SAVE_KEY: {"first-cut": entry | change}})
    assert (find_kept_shift(progress, FIRST_CUT) is None) is bool(change)
    assert find_kept_shift(progress, find_level("sold-out")) is None
