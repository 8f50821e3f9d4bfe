"""Shift controls: undo, retry, hints, leaving, and refused commands."""

from __future__ import annotations

from pathlib import Path

import pytest

from capgame.errors import SimulationError
from capgame.game.operator.console import MoveResponse
from capgame.game.session import Session
from capgame.i18n import tr
from capgame.levels.catalogue import find_level
from capgame.sim.moves import Move
from capgame.tui.debrief.screen import DebriefScreen
from capgame.tui.home.screen import HomeScreen
from capgame.tui.shift.input_state import InputMode
from capgame.tui.shift.screen import ShiftScreen
from tests.support.players import Player, playing
from tests.support.quotes import quote

S = 1_000_000


def moves(player: Player) -> list[str]:
    return [record.move.text for record in player.shift.live.session.operator.records]


async def until(player: Player, at: int) -> None:
    """Run until that time, resuming after every pause."""
    live = player.shift.live
    while live.session.now < at:
        player.shift.attempt.set_running(True)
        await player.frames(1, real_us=min(S, at - live.session.now))


@pytest.mark.slow
async def test_backspace_undoes_the_last_move(tmp_path: Path) -> None:
    """The open drawer and focused node stay, and the pager drops the move."""
    async with playing(tmp_path, size=(80, 24)) as player:
        await player.resume()
        await until(player, 14 * S)
        await player.press("tab")
        await player.do("inspect")
        await player.make_move("route eu n1")
        assert moves(player) == ["route eu n1"]
        await player.press("backspace")
        assert moves(player) == []
        assert quote("game.back-before", at="0:14", undone="route eu n1") in player.text
        assert quote("screens.hears") in player.text  # the inspected node
        assert player.shift.live.session.now == 14 * S
        await player.make_move("route eu n2")
        await player.resume()
        await player.frames(20)
        assert tr("console.move-done", text="route eu n2") in [line.text for line in player.shift.view.log]
        await player.press("backspace")
        assert moves(player) == []
        assert not player.shift.live.running
        assert not any("route" in line.text for line in player.shift.view.log)


@pytest.mark.slow
async def test_backspace_while_picking_undoes_only_the_pick(tmp_path: Path) -> None:
    async with playing(tmp_path) as player:
        await until(player, 14 * S)
        await player.begin_move("route eu")
        await player.press("backspace", "backspace")
        assert player.shift.live.session.now == 14 * S
        assert player.shift.move_input.state.draft.args == ()


@pytest.mark.slow
async def test_command_line_closes_on_submit_and_reopens_on_refusal(tmp_path: Path) -> None:
    async with playing(tmp_path) as player:
        await until(player, 14 * S)
        attempt, line = player.shift.attempt, player.shift.move_input.line
        submit, was_open = attempt.submit, []

        async def answer(move: Move) -> MoveResponse:
            was_open.append(line.has_class("-open"))
            return await submit(move)

        attempt.submit = answer
        await player.shift.move_input.run_command("route eu n1")
        await player.shift.move_input.run_command("route eu n9")
        assert was_open == [False, False]
        assert (line.value, line.has_class("-open")) == ("route eu n9", True)
        assert player.shift.move_input.state.refused


@pytest.mark.slow
async def test_lost_shift_pauses_once_and_offers_undo_retry_and_hints(tmp_path: Path) -> None:
    async with playing(tmp_path, size=(80, 24)) as player:
        await player.do("hint")
        assert quote("screens.hint-of", number=1) in player.text  # before anything is lost
        await player.press("escape")
        shift, stops = player.shift, []
        while shift.live.session.now < shift.live.session.duration:
            if shift.live.pause_reason is not None and shift.live.pause_reason.kind == "loss":
                stops.append(shift.live.session.now)
                assert tr("game.budget-gone", name=tr("screens.uptime")).upper() in player.text
                footer = player.text.splitlines()[-1]
                keys = {"←": "keys.go-back", "ctrl+r": "keys.again"}
                assert all(f"{key} {tr(does)}" in footer for key, does in keys.items())
                await player.do("hint")
                assert quote("screens.hint-of", number=2) in player.text
                await player.do("hint")
                assert quote("screens.hint-of", number=3) in player.text
                await player.press("escape")
                assert "HINT" not in player.text
            shift.attempt.set_running(True)
            await player.frames(1, real_us=S)
        assert len(stops) == 1


@pytest.mark.slow
async def test_page_text_is_shown_in_full(tmp_path: Path) -> None:
    """Even if the headline has other news."""
    async with playing(tmp_path, size=(80, 24), level=find_level("odd-one-out"), won=True, skip_home=True) as player:
        await player.press("enter")
        for page in player.shift.live.session.pages[:3]:
            await until(player, page.at)
            shown = " ".join(player.text.split())
            assert all(word in shown for says in page.says for word in says.split()), player.text
            assert " " + tr("game.page") + " " in player.text


@pytest.mark.slow
async def test_leave_prompt_is_cancelled_by_other_keys_without_their_usual_action(tmp_path: Path) -> None:
    """Only a key that starts a move keeps its action."""
    async with playing(tmp_path) as player:
        await player.resume()
        await player.frames(5)
        await player.press("escape")
        assert quote("game.leave-question") in player.text
        for key in ("enter", "space", "h", "full_stop", "escape"):
            await player.press(key)
            assert "LEAVE" not in player.text
            assert player.shift.live.running
            await player.press("escape")
            assert not player.shift.live.running
        await player.press("colon")
        assert player.shift.move_input.state.mode is InputMode.TYPING


@pytest.mark.slow
async def test_leaving_shows_the_debrief_of_the_run_so_far(tmp_path: Path) -> None:
    async with playing(tmp_path, analysed=False) as player:
        await until(player, 20 * S)
        await player.leave_shift()
        for _ in range(3):
            await player.frames(1)
            await player.look()
        screen = player.app.screen
        assert isinstance(screen, DebriefScreen)
        assert screen._result.outcome == "pending"
        assert screen._result.virtual_s == 20
        assert screen._result.uptime.value < 1


@pytest.mark.slow
async def test_strategy_error_while_leaving_is_shown_and_the_game_continues(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    async def breaks(_: Session) -> None:
        raise SimulationError("n1: KeyError: 'lost'")

    async with playing(tmp_path) as player:
        await until(player, 5 * S)
        monkeypatch.setattr(Session, "settle", breaks)
        await player.leave_shift()
        await player.frames(2)
        assert tr("game.broke") + "  " + tr("game.broke-why", error="n1: KeyError: 'lost'") in player.text
        await player.press("escape")
        await player.look()
        assert isinstance(player.app.screen, HomeScreen)


@pytest.mark.slow
async def test_too_small_window_pauses_the_shift_until_it_grows(tmp_path: Path) -> None:
    async with playing(tmp_path) as player:
        await player.resume()
        await player.frames(5)
        await player.resize(79, 24)
        before = player.shift.live.session.now
        await player.frames(5)
        assert player.shift.live.session.now == before
        await player.resize(80, 24)
        await player.frames(5)
        assert player.shift.live.session.now > before


@pytest.mark.slow
async def test_restart_key_starts_the_same_night_again(tmp_path: Path) -> None:
    async with playing(tmp_path) as player:
        before = player.shift
        await until(player, 5 * S)
        await player.do("again")
        await player.confirm_leaving()
        assert player.shift is not before
        assert player.shift.config.seed == before.config.seed
        player.shift.attempt.set_running(True)
        await player.frames(5)
        assert 0 < player.shift.live.session.now < 5 * S


@pytest.mark.slow
async def test_slow_speed_is_remembered_but_fast_speed_is_not(tmp_path: Path) -> None:
    """Watching is always fast, and doesn't change the preference."""
    async with playing(tmp_path, won=True, skip_home=True) as player:
        await player.press("enter")
        await player.do("faster", "faster", "again")
        assert player.shift.live.speed == 1.0
        await player.do("slower", "again")
        assert player.shift.live.speed == 0.5
        await player.leave_shift()
        await player.press("enter")
        await player.do("watch")
        assert player.shift.live.speed == 4.0
    async with playing(tmp_path, skip_home=True) as player:
        await player.press("enter")
        assert player.shift.live.speed == 0.5
        assert "½×" in player.text


@pytest.mark.slow
async def test_hovering_over_a_target_previews_it(tmp_path: Path) -> None:
    async with playing(tmp_path) as player:
        await until(player, 14 * S)
        await player.begin_move("route eu")
        for node, chip in (("n2", " 2 n2"), ("n1", " 1 n1")):
            x, y = player.where(chip)
            await player.hover_at((x + 2, y))
            picking = player.shift.move_input.state.draft
            assert picking is not None
            assert picking.previewed_argument == node


@pytest.mark.slow
async def test_escape_cancels_the_whole_move(tmp_path: Path) -> None:
    async with playing(tmp_path) as player:
        await until(player, 14 * S)
        await player.begin_move("route eu")
        await player.press("escape")
        await player.until(lambda: player.shift.move_input.state.mode is InputMode.IDLE)


@pytest.mark.slow
async def test_colon_starts_a_typed_move_while_another_is_being_picked(tmp_path: Path) -> None:
    async with playing(tmp_path) as player:
        await until(player, 14 * S)
        await player.begin_move("route")
        await player.burst(":route eu n2\r")
        await player.until(lambda: moves(player))
        assert moves(player) == ["route eu n2"]


@pytest.mark.slow
async def test_move_typed_during_a_confirmation_is_made_and_the_confirmation_returns(tmp_path: Path) -> None:
    level = find_level("your-monitor-is-lying")
    async with playing(tmp_path, level=level, offer="by-hand", skip_home=True) as player:
        await player.press("enter")
        await player.until(lambda: isinstance(player.app.screen, ShiftScreen) and player.app.screen.is_mounted)
        await until(player, 16 * S)
        player.shift.attempt.set_running(False)
        question = quote("game.confirm", move="promote n3")
        await player.burst(":promote n3\r")
        await player.until(lambda: question in player.text)
        await player.burst(":route hall n3\r")
        await player.until(lambda: moves(player) and question in player.text)
        assert moves(player) == ["route hall n3"]
        assert quote("game.still-asked", move="route hall n3") in player.text
        await player.frames(1, real_us=S)
        await player.press("enter")
        await player.until(lambda: moves(player) == ["route hall n3", "promote n3"])


@pytest.mark.parametrize(
    ("typed", "advice"),
    [
        ("route us n1 n2", tr("moves.one-way", undo="route us home")),
        ("route eu n9", tr("errors.choices", names="n1, n2, n3, home", count=4)),
    ],
)
@pytest.mark.slow
async def test_clipped_refusal_keeps_its_advice(tmp_path: Path, typed: str, advice: str) -> None:
    async with playing(tmp_path, size=(80, 24)) as player:
        await until(player, 14 * S)
        await player.shift.move_input.run_command(typed)
        await player.frames(1)
        await player.until(lambda: any(row.startswith(" : ") and advice in row for row in player.text.splitlines()))
        assert player.shift.move_input.line.value == typed


@pytest.mark.slow
async def test_extra_argument_is_flagged_while_typing(tmp_path: Path) -> None:
    advice = tr("moves.one-way", undo="route us home")
    async with playing(tmp_path, size=(80, 24)) as player:
        await player.press("enter")
        await player.until(lambda: isinstance(player.app.screen, ShiftScreen) and player.app.screen.is_mounted)
        await player.burst(":route us n1 n")
        await player.until(lambda: advice in player.text)
        await player.press("backspace")
        await player.until(lambda: advice not in player.text)


@pytest.mark.slow
async def test_step_key_pauses_and_advances_by_one_event(tmp_path: Path) -> None:
    async with playing(tmp_path) as player:
        await player.resume()
        await player.frames(10)
        seen = []
        for _ in range(5):
            await player.do("step")
            seen.append(player.shift.live.session.now)
        assert not player.shift.live.running
        assert seen == sorted(set(seen))
        assert seen[-1] - seen[0] < 1_000_000
