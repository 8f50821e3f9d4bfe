"""The level editor: the text, its preview, and protection against losing work."""

from __future__ import annotations

from pathlib import Path

import pytest
from textual import events

from capgame.analyses.reruns.jobs import Worker
from capgame.i18n import tr
from capgame.levels.template import new_level_text
from capgame.tui.editor.screen import EditorScreen
from capgame.tui.shift.screen import ShiftScreen
from tests.support.drills import NAMED_CAUSES, NAMED_DRILL
from tests.support.level_editor import editor, writing
from tests.support.quotes import quote
from tests.support.searches import LEVEL, LIBRARY
from tests.support.workers import FakeWorker

CUT_LABEL = "╲n3 cut off from n1 and n2"


@pytest.mark.slow
async def test_editor_shows_the_preview_and_reports_errors_while_typing(tmp_path: Path) -> None:
    async with writing(tmp_path) as player:
        await player.until(lambda: quote("editor.valid") in player.text)
        assert CUT_LABEL in player.text.split(tr("screens.what-happens"))[1]
        row = editor(player).document.lines.index("    cut: n3 | n1 n2")
        editor(player).go_to(row + 1, len("    cut: n3") + 1)
        await player.type_text("3")
        await player.until(lambda: quote("editor.mistakes", count=1) in player.text)
        assert quote("errors.did-you-mean", names="n3") in player.text
        await player.press("backspace")
        await player.until(lambda: quote("editor.valid") in player.text)
        await player.do("save")
        assert (tmp_path / "night.yaml").read_text() == new_level_text("night")


@pytest.mark.slow
async def test_play_from_the_editor_starts_at_the_fault_under_the_cursor_and_returns(tmp_path: Path) -> None:
    async with writing(tmp_path, new_level_text("night").replace("6s..11s", "1s")) as player:
        await player.until(lambda: quote("editor.valid") in player.text)
        editor(player).go_to(editor(player).document.lines.index("    cut: n3 | n1 n2") + 1)
        await player.do("play")
        await player.until(lambda: isinstance(player.app.screen, ShiftScreen))
        await player.look()
        live = player.shift.live.session
        assert live.now == live.level.faults[0].at > 0
        await player.leave_shift()
        await player.frames(3)
        await player.press("escape")
        await player.until(lambda: isinstance(player.app.screen, EditorScreen))
        assert quote("editor.playing-to") not in player.text
        assert live.level.id not in {level.id for level in player.app._navigation._player_campaign.levels}


@pytest.mark.slow
@pytest.mark.parametrize("text", [NAMED_CAUSES, NAMED_DRILL], ids=["causes", "drill"])
async def test_the_preview_and_the_shift_have_the_cause_of_the_fault_under_the_cursor(tmp_path, text):
    text = text.replace("three-regions", "night")
    async with writing(tmp_path, text) as player:
        await player.until(lambda: quote("editor.valid") in player.text)
        screen = player.app.screen

        def line_with(words):
            return next(number for number, own in enumerate(text.splitlines(), 1) if words in own)

        editor(player).go_to(line_with("crash: west"))
        await player.until(lambda: "west down" in player.text)
        editor(player).go_to(line_with("calm:"))
        await player.until(lambda: "west down" not in player.text and "east down" not in player.text)
        for region in ("east", "west"):
            line = line_with(f"crash: {region}")
            editor(player).go_to(line)
            await player.until(lambda: f"{region} down" in player.text)  # noqa: B023
            editor(player).go_to(1)
            screen.handle_click(("fault", "0"), 1)
            assert editor(player).cursor_location[0] + 1 == line
        await player.do("play")
        await player.until(lambda: isinstance(player.app.screen, ShiftScreen))
        assert [fault.target for fault in player.shift.config.level.faults] == ["west"]
        await player.until_it_is_over()
        assert player.app.screen._played.race.rival_run is None


@pytest.mark.slow
async def test_preview_leaves_the_keeper_alone_while_the_editor_is_covered(tmp_path: Path) -> None:
    keeper = FakeWorker()
    async with writing(tmp_path) as player:
        player.app.scheduler.adopt(Worker.KEEPER, keeper)
        await player.do("offer")
        await player.until(lambda: keeper.turn)
        await player.do("settings")
        await keeper.die()
        assert keeper.turn is None
        await player.press("escape")
        await player.until(lambda: keeper.turn)


async def test_text_can_be_edited_and_saved_without_a_worker(tmp_path: Path) -> None:
    async with writing(tmp_path, "id: night\n") as player:
        player.app.scheduler.stop()
        await player.type_text("x")
        await player.until(lambda: quote("editor.text-unreadable") in player.text)
        await player.do("save")
        assert (tmp_path / "night.yaml").read_text() == "xid: night\n"


@pytest.mark.slow
async def test_play_key_waits_for_parsing_and_is_cancelled_by_more_typing(tmp_path: Path) -> None:
    async with writing(tmp_path) as player:
        desk = player.app.screen
        read = desk._parser.request_parse
        desk._parser.request_parse = lambda: None  # as if it took long
        await player.until(lambda: quote("editor.valid") in player.text)
        for typed in ("enter", ""):
            await player.press("enter")
            await player.do("play")
            await player.press(*filter(None, (typed,)))
            assert quote("editor.wait") in player.text or typed
            read()
            await player.until(lambda: desk._parser.is_current)
            await player.look()
            await player.press("f12")  # waits for a shift that is being prepared
            assert (player.app.screen is desk) is bool(typed)
        await player.until(lambda: isinstance(player.app.screen, ShiftScreen))


@pytest.mark.slow
async def test_unsaved_text_is_offered_on_the_next_start(tmp_path: Path) -> None:
    async with writing(tmp_path, "id: night\n") as player:
        await player.type_text("hi")
    async with writing(tmp_path) as player:
        assert quote("editor.old-draft") in player.text
        await player.type_text("x")  # whoever types has not read it, perhaps
        await player.click(quote("editor.other-text"))
        await player.do("save")
        assert "ctrl+t" not in player.text
    assert (tmp_path / "night.yaml").read_text() == "hiid: night\n"


async def test_externally_changed_file_is_overwritten_only_after_confirmation(tmp_path: Path) -> None:
    async with writing(tmp_path, "id: night\n") as player:
        await player.type_text("x")
        (tmp_path / "night.yaml").write_text("theirs\n")
        await player.do("save")
        assert quote("editor.theirs") in player.text
        assert (tmp_path / "night.yaml").read_text() == "theirs\n"
        await player.do("save")
        assert (tmp_path / "night.yaml").read_text() == "xid: night\n"
        assert (tmp_path / "night.yaml.theirs").read_text() == "theirs\n"


@pytest.mark.slow
async def test_burst_of_keys_is_completed_and_indented_in_order(tmp_path: Path) -> None:
    async with writing(tmp_path, "x") as player:
        keys = [
            "end",
            "backspace",
            *"clu",
            "tab",
            "enter",
            *"reg",
            "tab",
            "enter",
            *"us",
            "enter",
            "backspace",
            *"rt",
            "tab",
        ]
        for key in keys:
            player.app.post_message(events.Key(key, key if len(key) == 1 else None))
        await player.look()
        assert editor(player).text == "cluster:\n  regions:\n    us\n  rtt: "


@pytest.mark.slow
async def test_repeated_characters_are_kept_when_input_is_behind(tmp_path: Path) -> None:
    async with writing(tmp_path, "x") as player:
        for delay_s, digit in enumerate("10000000"):
            key = events.Key(digit, digit)
            key.time += delay_s
            player.app.post_message(key)
        await player.press("end")
        assert "10000000" in editor(player).text


@pytest.mark.slow
async def test_editor_works_by_mouse(tmp_path: Path) -> None:
    """Clicks go to a fault's line or an error, accept a completion and press a key hint."""
    async with writing(tmp_path) as player:
        await player.until(lambda: quote("editor.valid") in player.text)
        await player.click(CUT_LABEL)
        assert editor(player).cursor_location[0] == editor(player).document.lines.index("  - at: 6s..11s")
        duration_row = editor(player).document.lines.index("duration: 60s")
        editor(player).go_to(duration_row + 1, len("duration: 60") + 1)
        await player.press("backspace", "backspace")
        await player.until(lambda: quote("values.more-duration-examples") in player.text)
        assert quote("editor.mistakes", count=1) in player.text
        editor(player).go_to(1)
        await player.click(quote("values.more-duration-examples"))
        assert editor(player).cursor_location[0] == duration_row
        await player.type_text("60")
        await player.press("end", "enter")
        await player.click("causes:")
        await player.click("ctrl+s " + tr("keys.save"))
        await player.until((tmp_path / "night.yaml").exists)
        assert "duration: 60s\ncauses:" in (tmp_path / "night.yaml").read_text()


@pytest.mark.slow
async def test_the_keys_stay_aligned_when_the_gutter_grows(tmp_path: Path) -> None:
    async with writing(tmp_path, "\n".join(f"key{number}: 1" for number in range(1, 10))) as player:
        area = editor(player)
        area.go_to(9, 8)
        await player.look()
        await player.press("enter")
        await player.type_text("key")
        await player.look()
        assert len({area.render_line(row).text.index("key") for row in range(10)}) == 1


@pytest.mark.slow
async def test_editor_notes_a_key_that_is_indented_into_prose(tmp_path: Path) -> None:
    async with writing(tmp_path, new_level_text("night").replace("story: >\n", "story: >\n  number: 2\n")) as player:
        await player.until(lambda: quote("editor.notes-head") in player.text)
        assert "story 'number: 2'" in player.text
        assert quote("editor.valid") in player.text


@pytest.mark.soak
@pytest.mark.parametrize(("runs", "play"), [(8, "reference"), (100_000, "found so far")])
async def test_the_search_inserts_its_plays_in_one_edit(tmp_path, monkeypatch, runs, play):
    monkeypatch.setattr("capgame.tui.editor.search.DEFAULT_RUNS", runs)
    text = LEVEL.replace("id: seats", "id: night").replace("90%", "50%")
    async with writing(tmp_path, text) as player:
        await player.do("search")
        if play != "reference":
            await player.until(lambda: quote("search.best-so-far") in player.text)
            await player.press("f12")
        await player.until(lambda: f"name: {play}," in editor(player).text)
        await player.press("ctrl+z")
        assert editor(player).text == text == (tmp_path / "night.yaml").read_text()


@pytest.mark.soak
@pytest.mark.parametrize("size", [(80, 24), (120, 40)])
async def test_the_searchs_advice_is_shown_whole_and_stays_until_escape(tmp_path, size):
    async with writing(tmp_path, LIBRARY.replace("id: mine", "id: night"), size) as player:
        await player.do("search")
        await player.until(lambda: quote("editor.advice-head") in player.text)
        await player.press("down")
        await player.type_text("#")
        for message in ("obstacle-promise-unmet", "harm-of", "name-leader", "not-enough", "loosen"):
            assert quote(f"search.{message}") in player.text
        assert "#capgame: 1" in player.text
        await player.press("escape")
        assert quote("editor.advice-head") not in player.text
