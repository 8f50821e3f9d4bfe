"""From first launch to the first win, by keys, mouse, command line and palette."""

from __future__ import annotations

from pathlib import Path

import pytest

from capgame.game.results.schema import RunResult
from capgame.i18n import tr, tr_term
from capgame.records.progress import Progress
from capgame.render.glyphs import RenderMode
from capgame.sim.moves import parse_move
from capgame.tui.debrief.screen import DebriefScreen
from capgame.tui.home.screen import HomeScreen
from capgame.tui.preferences.options import PlayerOptions
from capgame.tui.shift.screen import ShiftScreen
from tests.support.players import CONSOLE_OPEN, FULL_SCREEN, Player, idle_result, playing
from tests.support.quotes import quote, verbatim

S = 1_000_000
DETOUR = tr("plan.detour", time="112 ms", operation=tr_term("read"), usual=84)
SERVED = tr("preview.detour", pace=DETOUR)


def moves(player: Player) -> list[str]:
    return [record.move.text for record in player.shift.live.session.operator.records]


def result_of(player: Player) -> RunResult:
    screen = player.app.screen
    assert isinstance(screen, DebriefScreen)
    return screen._result


@pytest.mark.slow
async def test_shift_paused_at_its_start_has_key_hints(tmp_path: Path) -> None:
    async with playing(tmp_path, level=FULL_SCREEN) as player:
        await player.frames(10)
        assert player.shift.live.session.now == 0
        assert quote("game.on-call") in player.text
        assert "space " + quote("game.coach-start") in player.text
        assert quote("display.move-route") in player.text
        assert "space " + tr("keys.resume") + " " in player.text.splitlines()[-1]
        await player.resume()
        await player.frames(2)
        assert "space " + tr("keys.pause") + " " in player.text.splitlines()[-1]
        await player.frames(1, 13_000_000)
        await player.begin_move("route")
        assert quote("console.too-soon") in player.text
        await player.until_it_stops()
        await player.frames(5)
        assert "  " + tr("game.stop-page") + " " in player.text.splitlines()[0]
        assert quote("console.too-soon") not in player.text  # it is time now


@pytest.mark.slow
async def test_automatic_pause_shows_its_reason_in_place_of_the_speed(tmp_path: Path) -> None:
    options = PlayerOptions(ink=RenderMode.FULL, reduced_motion=True, stop_at_pages=False)
    async with playing(tmp_path, size=(80, 24), level=CONSOLE_OPEN, options=options) as player:
        await player.resume()
        await player.until_it_stops()
        assert "/ 0:46  " + tr("game.stop-fall", who="EU") + "\n" in player.text
        await player.resume()
        await player.pause()
        assert "/ 0:46  1×\n" in player.text
        await player.resume()
    options = PlayerOptions(ink=RenderMode.FULL, reduced_motion=True, stop_at_falls=False)
    async with playing(tmp_path, size=(80, 24), options=options) as player:
        await player.resume()
        await player.until_it_stops()
        assert "/ 0:46  " + tr("game.stop-page") + "\n" in player.text


async def test_first_level_is_won_with_three_stars_by_keys_alone(tmp_path: Path) -> None:
    async with playing(tmp_path) as player:
        await player.resume()
        stopped = await player.until_it_stops()
        assert 12 * S < stopped <= 14 * S
        await player.begin_move("route")
        assert quote("moves.whose-customers") in player.text
        assert quote("moves.route") in player.text
        await player.pick("eu")
        assert "ROUTE EU " + quote("moves.route-to") in player.text
        await player.pick("n1")
        assert SERVED in player.text
        assert "112 ms" in player.text
        await player.press("enter")
        await player.resume()
        await player.until_it_is_over()
        assert result_of(player).stars == 3
        assert tr("report.won").upper() in player.text
    assert Progress(tmp_path).best("first-cut").stars == 3


@pytest.mark.slow
async def test_route_prompt_fits_80_columns(tmp_path: Path) -> None:
    async with playing(tmp_path, size=(80, 24), level=CONSOLE_OPEN) as player:
        await player.burst("re")
        assert "ROUTE EU " + quote("moves.route-to") in player.text
        await player.pick("n1")
        assert quote("preview.routed", group="EU", node="n1") in player.text


@pytest.mark.slow
async def test_burst_of_keys_is_handled_in_order(tmp_path: Path) -> None:
    """As when they are pasted, or typed while the machine is busy."""
    async with playing(tmp_path) as player:
        await player.resume()
        await player.until_it_stops()
        await player.burst("re1\r")
        await player.burst(":route eu n2\r")
        assert moves(player) == ["route eu n1", "route eu n2"]


@pytest.mark.slow
async def test_arrows_and_enter_alone_make_a_move(tmp_path: Path) -> None:
    async with playing(tmp_path) as player:
        await player.press("enter")
        await player.until_it_stops()
        await player.begin_move("route")
        await player.press("left", "enter", "right")
        assert ": route eu n1" in player.text
        await player.press("right", "left", "enter")
        assert moves(player) == ["route eu n1"]


@pytest.mark.slow
async def test_the_mouse_alone_makes_a_move(tmp_path: Path) -> None:
    async with playing(tmp_path) as player:
        await player.click(quote("game.start-clock"))
        assert player.shift.live.running
        await player.until_it_stops()
        await player.click("r  route ◆")
        await player.click("10/s " + tr("terms.routable"))
        assert quote("moves.route-to") in player.text
        await player.click("n1 " + verbatim(tr_term("leader")))
        assert moves(player) == []
        await player.click(quote("game.do-it"))
        assert moves(player) == ["route eu n1"]
        await player.click(quote("keys.resume"))
        assert player.shift.live.running


@pytest.mark.slow
async def test_the_command_line_completes_and_runs(tmp_path: Path) -> None:
    """`:` pauses the clock, Tab completes, and Enter submits the move and resumes."""
    async with playing(tmp_path, level=CONSOLE_OPEN) as player:
        await player.resume()
        await player.frames(20)
        await player.open_command_line()
        assert not player.shift.live.running
        await player.type_text("r")
        await player.press("tab")
        await player.type_text("e")
        await player.press("tab")
        assert player.shift.move_input.line.value == "route eu "
        assert "n1 · n2 · n3 · home" in player.text
        await player.type_text("n1")
        await player.press("enter")
        assert player.shift.live.running
        assert [move.text for move in (r.move for r in player.shift.live.session.operator.records)] == ["route eu n1"]
        assert quote("game.accepted", move="route eu n1") in player.text


@pytest.mark.slow
async def test_refused_command_shows_why_and_stays_open_for_editing(tmp_path: Path) -> None:
    async with playing(tmp_path) as player:
        await player.submit_command("route eu n9")
        assert "n9" in player.text
        assert quote("game.refused") in player.text
        assert quote("errors.choices", names="n1, n2, n3, home", count=4) in player.text
        assert "'n9'" in next(row for row in player.text.splitlines() if row.startswith(" : "))
        assert player.shift.move_input.line.has_class("-open")
        await player.press("escape")
        assert not player.shift.move_input.line.has_class("-open")


@pytest.mark.slow
async def test_move_without_attention_is_refused_with_the_time_to_refill(tmp_path: Path) -> None:
    async with playing(tmp_path, level=CONSOLE_OPEN) as player:
        for node in ("n1", "n2", "n3"):
            await player.shift.move_input.submit(parse_move(f"route eu {node}"))
        await player.begin_move("route")
        assert (
            quote("game.too-dear", name="route", cost=1, have=0, wait=quote("game.one-more-in", wait="20.0 s"))
            in player.text
        )


@pytest.mark.slow
async def test_the_palette_lists_the_legal_moves(tmp_path: Path) -> None:
    """Ctrl+P pauses the shift, and Enter makes the selected move."""
    async with playing(tmp_path) as player:
        shift = player.shift
        await player.resume()
        await player.frames(5)
        await player.do("command_palette")
        await player.until(lambda: "route us n1" in player.text)
        assert not shift.live.running
        await player.type_text("eu n2")
        await player.until(lambda: "route eu n2" in player.text and "route eu n1" not in player.text)
        await player.press("enter")
        await player.until(lambda: shift.live.session.operator.records)
        assert [record.move.text for record in shift.live.session.operator.records] == ["route eu n2"]
        assert player.shift.live.running


@pytest.mark.slow
async def test_leaving_an_unstarted_shift_goes_home_and_records_nothing(tmp_path: Path) -> None:
    async with playing(tmp_path) as player:
        await player.leave_shift()
        assert isinstance(player.app.screen, HomeScreen)
        assert quote("screens.never-played") in player.text
    assert Progress(tmp_path).played == 0


@pytest.mark.slow
async def test_first_win_unlocks_the_second_strategy(tmp_path: Path) -> None:
    """It is under `2` in the briefing, and the debrief compares both."""
    async with playing(tmp_path, won=True) as player:
        assert isinstance(player.app.screen, HomeScreen)
        await player.press("enter")
        assert "pb-async" in player.text
        await player.choose_strategy("pb-async")
        await player.press("enter")
        assert isinstance(player.app.screen, ShiftScreen)
        assert player.shift.config.offer.name == "pb-async"
        await player.end_with(idle_result(strategy="pb-async"))
        await player.do("details")
        assert tr("harm.stale-read.name", count=9).upper() in player.text.upper()
        await player.do("again(1)")
        assert player.shift.config.offer.name == "raft"


@pytest.mark.slow
async def test_outage_pause_is_explained_below_the_headline(tmp_path: Path) -> None:
    options = PlayerOptions(ink=RenderMode.FULL, reduced_motion=True, stop_at_pages=False, kernel="stepped")
    async with playing(tmp_path, level=CONSOLE_OPEN, options=options) as player:
        await player.resume()
        await player.until_it_stops()
        await player.until(lambda: quote("game.under-half-explanation", who="EU") in player.text)
