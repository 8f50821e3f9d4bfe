"""The playground by keys and clicks: adding faults, editing, saving and resuming."""

from __future__ import annotations

import asyncio
from pathlib import Path
from typing import Any

import pytest
from textual.screen import Screen

from capgame.i18n import tr
from capgame.levels.catalogue import find_level
from capgame.levels.loader import load_file
from capgame.playground.cluster_form import level_text_from_form as begin_text
from capgame.playground.fault_list import add_fault, remove_fault
from capgame.playground.state import PlaygroundState
from capgame.tui.briefing.screen import BriefingScreen
from capgame.tui.debrief.screen import DebriefScreen
from capgame.tui.editor.screen import EditorScreen
from capgame.tui.engine.rewind_history import RewindHistory
from capgame.tui.home.screen import HomeScreen
from capgame.tui.playground.comparison_screen import StrategyComparisonScreen
from capgame.tui.playground.form_screen import FormScreen
from capgame.tui.playground.screen import PlaygroundScreen
from capgame.tui.playground.start import open_playground
from tests.support.experiments import own_level_text
from tests.support.players import Player, playing
from tests.support.playground_screen import built
from tests.support.quotes import quote

S = 1_000_000


async def begin(player: Player) -> PlaygroundScreen:
    player.app.switch_screen(open_playground(player.app, PlaygroundState(begin_text({}))))
    return await built(player)


@pytest.mark.slow
async def test_new_fault_starts_at_the_current_time_and_can_be_undone_and_redone(tmp_path: Path) -> None:
    async with playing(tmp_path) as player:
        screen = await begin(player)
        await player.frames(2, real_us=S)
        at = screen.live.session.now
        await player.do("cut")
        await player.press("enter")
        await player.look()
        broken = await built(player)
        assert broken is screen
        assert broken.live.session.now >= at
        assert [fault.word for fault in broken.live.session.level.faults] == ["cut"]
        await player.frames(2, real_us=S)
        assert [active.target for active in broken.live.session.nemesis.active] == ["n1 | *"]
        await player.do("undo")
        assert (await built(player)).live.session.level.faults == ()
        await player.do("redo")
        await player.look()
        assert len((await built(player)).live.session.level.faults) == 1


@pytest.mark.slow
async def test_two_quick_commands_open_only_the_first_form(tmp_path: Path) -> None:
    async with playing(tmp_path) as player:
        await begin(player)
        await player.burst("-FW")
        forms = [screen for screen in player.app.screen_stack if isinstance(screen, FormScreen)]
        assert [form.form_state.form.title for form in forms] == [tr("sandbox.fault")]
        assert "½×" in player.text


@pytest.mark.slow
async def test_notice_about_dropped_plays_stays_until_dismissed(tmp_path: Path) -> None:
    """Even if another fault is added at once."""
    async with playing(tmp_path) as player:
        text = find_level("first-cut").source
        player.app.switch_screen(open_playground(player.app, PlaygroundState(text)))
        workshop = (await built(player)).workshop
        workshop.select_fault(0)
        for less in (remove_fault(text, 0), add_fault(remove_fault(text, 0), {"at": "9s", "crash": "n1"})):
            await workshop.apply_text(less)
            await player.look()
            screen = await built(player)
            assert quote("sandbox.less") in player.text
            await player.press("space")
            assert not screen.live.running
        await player.frames(8)
        await player.resume()
        assert screen.live.running


@pytest.mark.slow
async def test_future_fault_can_be_moved_and_removed(tmp_path: Path) -> None:
    async with playing(tmp_path) as player:
        await begin(player)
        await player.do("crash")
        await player.press("down", "down")
        await player.type_text("40s")
        await player.press("enter")
        await player.look()
        await built(player)
        await player.press("down")
        await player.do("marker_later", "marker_later")
        await player.press("space")
        await player.look()
        assert [fault.at for fault in (await built(player)).live.session.level.faults] == [42 * S]
        await player.press("down")
        await player.do("marker_drop")
        await player.press("space")
        await player.look()
        assert (await built(player)).live.session.level.faults == ()


@pytest.mark.slow
async def test_invalid_fault_target_is_rejected_in_the_form(tmp_path: Path) -> None:
    async with playing(tmp_path) as player:
        await begin(player)
        await player.do("cut")
        await player.press("down")
        await player.type_text("n9")
        await player.press("enter")
        assert isinstance(player.app.screen, FormScreen)
        assert "'n9'" in player.text


@pytest.mark.soak
def test_playground_is_saved_as_a_level_and_resumed_from_its_draft(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """Leaving needs no confirmation, and external edits to the file aren't overwritten."""
    monkeypatch.chdir(tmp_path)
    file = tmp_path / "dead.yaml"

    async def main() -> None:
        async with playing(tmp_path) as player:
            await begin(player)
            await player.frames(2, real_us=S)
            await player.do("crash")
            await player.press("enter")
            await player.look()
            await built(player)
            await player.do("save")
            await player.type_text("Dead")
            await player.press("enter")
            # The promises reopen the banner when they arrive, which would use up an Escape.
            await player.until(lambda: player.shift.workshop._saver.status != tr("sandbox.proving"))
            await player.do("faster")
            await player.press("escape", "escape")
            await player.look()
            assert isinstance(player.app.screen, HomeScreen)
            await player.do("playground")
            await built(player)
            assert quote("playground.earlier") in player.text
            await player.do("drafts")
            assert "raft, " + tr("sandbox.faults", count=1) in player.text
            file.write_text(file.read_text().replace("title: Dead", "title: Edited"))
            await player.press("enter")
            await player.until(lambda: quote("sandbox.as-it-stood") in player.text)
            live = (await built(player)).live
            assert (live.session.now > 0, live.speed) == (True, 1.0)  # nobody saw it a moment ago
            await player.do("save")
            await player.press("enter")
            await player.until(lambda: tr("sandbox.saved") in player.text)

    asyncio.run(main())
    assert [load_file(tmp_path / name).title for name in ("dead.yaml", "dead-2.yaml")] == ["Edited", "Dead"]


@pytest.mark.slow
@pytest.mark.parametrize(("key", "opened"), [("f5", BriefingScreen), ("f2", EditorScreen)])
async def test_saved_path_is_shown_in_full_and_the_level_opens_by_a_key(
    key: str, opened: type[Screen[None]], tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """The clock pauses so that the path can be read."""
    monkeypatch.chdir(tmp_path)

    async with playing(tmp_path) as player:
        await begin(player)
        await player.do("save")
        await player.type_text("Mine?")  # the help key is a letter like others
        await player.press("enter")
        await player.look()
        await player.frames(2, real_us=5 * S)
        assert quote("sandbox.saved") in player.text
        assert str(tmp_path / "mine.yaml") in "".join(player.text.split())
        await player.press(key)
        await player.look()
        assert isinstance(player.app.screen, opened)


@pytest.mark.soak
async def test_finished_run_offers_the_comparison_and_can_be_rewound(tmp_path: Path) -> None:
    async with playing(tmp_path) as player:
        player.app.switch_screen(open_playground(player.app, PlaygroundState(own_level_text({"length": "10s"}))))
        await built(player)
        await player.frames(15, real_us=S)
        assert quote("sandbox.over") in player.text
        await player.do("compare")
        await player.until(lambda: isinstance(player.app.screen, StrategyComparisonScreen))
        await player.do("explain")
        assert isinstance(player.app.screen, DebriefScreen)
        await player.press("a", "enter", "escape")  # there is no level to be tried again
        await built(player)
        assert "0:10.0 / 0:10" in player.text
        assert quote("sandbox.over") in player.text
        await player.press("left")
        await player.until(lambda: quote("game.looking-back") in player.text)
        await player.press("enter")
        await player.until(lambda: isinstance(player.app.screen, PlaygroundScreen))
        assert 8 * S <= player.app.screen.live.session.now < 10 * S
        player.app.screen.attempt.set_running(True)
        await player.frames(5, real_us=S)
        assert quote("sandbox.over") in player.text
        await player.do("partition")
        session = (await built(player)).live.session
        assert (session.now, session.level.faults[0].at) == (10 * S, 10.1 * S)


@pytest.mark.slow
async def test_new_fault_is_drawn_at_once_and_keys_wait_for_the_replay(tmp_path: Path) -> None:
    async with playing(tmp_path) as player:
        screen = await begin(player)
        await player.frames(2, real_us=S)
        seen: list[tuple[str, bool]] = []
        approach = RewindHistory.prepare

        def look(self: RewindHistory, *given: Any) -> bool:
            banner, drawn = screen.workshop.state.banner, screen.workshop.state.script
            seen.append((banner.tag if banner else "", bool(drawn)))
            if len(seen) == 1:
                player.app.simulate_key("P")
            return approach(self, *given)

        with pytest.MonkeyPatch.context() as patch:
            patch.setattr(RewindHistory, "prepare", look)
            text = add_fault(screen.workshop.stage.text, {"at": "1s", "crash": "n2"})
            screen.run_before_input(screen.workshop.apply_text(text))
            await player.until(lambda: seen)
        assert seen[0] == (tr("sandbox.wait"), True)
        await player.until(lambda: quote("sandbox.fault") in player.text)
        assert player.app.screen.form_state.answers["fault"] == "pause"
        await player.press("escape")
        assert (await built(player)).workshop.state.banner is None
