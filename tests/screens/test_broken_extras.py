"""A bug in a preview, forecast, case or piece of advice is reported, and the game goes on."""

import pytest

from capgame.i18n import tr
from capgame.tui.engine.extras import Extra
from capgame.tui.terminal.crashes import CRASH_REPORT_FILE
from tests.random_input.scenes import SCENES, open_scene
from tests.support.players import CONSOLE_OPEN, playing
from tests.support.workers import lose_keeper

pytestmark = pytest.mark.slow


def planted_bug(*_, **__):
    raise ZeroDivisionError("planted")


def assert_reported(player, extra):
    assert [notice.title for notice in player.app._notifications] == [tr(extra.value)]
    assert "planted_bug" in (player.app.progress.folder / CRASH_REPORT_FILE).read_text()
    player.app.failure.contained.clear()


@pytest.mark.parametrize(
    ("function", "extra"),
    [
        ("shift.move_input.preview_move", Extra.PREVIEW),
        ("shift.outlooks.ShiftOutlooks._query", Extra.PREVIEW),
        ("engine.projector.Projector.poll", Extra.FORECAST),
    ],
)
async def test_the_shift_goes_on(tmp_path, monkeypatch, function, extra):
    monkeypatch.setattr(f"capgame.tui.{function}", planted_bug)
    async with playing(tmp_path) as player:
        lose_keeper(player.app)
        await player.resume()
        await player.until_it_stops()
        await player.begin_move("route eu n1")
        await player.frames(2, 1_000_000)
        await player.press("enter")
        assert [record.move.text for record in player.shift.live.session.operator.records] == ["route eu n1"]
        assert_reported(player, extra)


async def test_a_case_that_cannot_be_drawn_says_so_and_closes(tmp_path, monkeypatch):
    monkeypatch.setattr("capgame.tui.debrief.case_screen.CaseScreen.paint", planted_bug)
    async with playing(tmp_path, won=True) as player:
        await open_scene(player, *SCENES["case"])
        assert tr(Extra.PAGE.value) in player.text
        await open_scene(player, "DebriefScreen", "escape")
        assert_reported(player, Extra.PAGE)


async def test_a_contained_error_still_fails_a_test(tmp_path, monkeypatch):
    monkeypatch.setattr("capgame.tui.shift.move_input.preview_move", planted_bug)
    with pytest.raises(AssertionError, match="planted"):
        async with playing(tmp_path, level=CONSOLE_OPEN) as player:
            await player.begin_move("route")
