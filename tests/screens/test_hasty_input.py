"""Keys and clicks that come too fast, too late or in the wrong case, and what they may not discard."""

import gc

import pytest
from textual import events

from capgame.game.session import Session
from capgame.i18n import tr
from capgame.playground.drafts import DraftStore
from capgame.sim.moves import parse_move
from capgame.tui.briefing.screen import Page
from capgame.tui.messages import OpenBriefing, StartShift
from capgame.tui.playground.start import open_new_playground
from capgame.tui.preferences.keys import Keymap
from capgame.tui.widgets.game_screen import GameScreen
from capgame.views.shift.decisions import timing_matters
from tests.random_input.events import click_events, key_event
from tests.random_input.scenes import open_scene
from tests.support.level_editor import editor, writing
from tests.support.players import CONSOLE_OPEN, idle_result, playing
from tests.support.raw_input import stack, write

pytestmark = pytest.mark.slow


@pytest.mark.parametrize(
    ("keys", "screens"),
    [
        ("u escape escape", "Home"),
        ("b H H ctrl+o", "Playground Settings"),
        ("b H H 3", "Playground Menu"),
        ("b n", "Playground Form"),
        ("B a", "Playground Menu"),
        ("enter P", "Briefing Playground"),
        ("d q u q enter q b t q A Q q t enter q q", "Home"),
        ("b N q", "Playground Form"),
    ],
)
async def test_keys_in_one_write_act_in_order_and_in_either_case(tmp_path, keys, screens):
    async with playing(tmp_path, size=(80, 24), won=True) as player:
        await write(player, *keys.split())
        assert (stack(player), player.app.return_code) == (screens.split(), None)


async def test_a_rebound_letter_works_in_either_case_and_an_unbound_one_says_so(tmp_path):
    async with playing(tmp_path, won=True) as player:
        player.app.options.keymap = Keymap({"d": "x", "q": "z"})
        await write(player, "X", "q")
        assert stack(player) == ["Home", "Achievements"]
        assert [notice.message for notice in player.app._notifications] == [tr("terminal.unbound-key", key="q")]
        await write(player, "z")
        assert stack(player) == ["Home"]


async def test_a_double_click_on_the_timeline_looks_back_once(tmp_path):
    async with playing(tmp_path, size=(80, 24)) as player:
        await player.press("space")
        await player.frames(3, 1_000_000)
        cells = ((x, y) for y in range(24) for x in range(80))
        cell = next(cell for cell in cells if player.shift.get_style_at(*cell).meta.get("hit") == ("second", "1"))
        await write(player, *click_events(*cell), *click_events(*cell))
        assert stack(player) == ["Shift", "LookBack"]


@pytest.mark.parametrize(
    ("count", "gap_s", "is_held"), [(8, 0.3, False), (29, 0.03, False), (40, 0.2, False), (40, 0.03, True)]
)
async def test_a_busy_game_drops_only_the_repeats_of_a_held_key(tmp_path, count, gap_s, is_held):
    async with playing(tmp_path, first_screen=open_new_playground) as player:
        await player.press("N")
        moves = []
        player.app.screen.action_move_cursor = lambda delta: moves.append(delta)
        keys = [key_event("down") for _ in range(count)]
        for index, key in enumerate(keys):
            key.time = keys[0].time + index * gap_s
        await write(player, *keys)
        assert (len(moves) < count) == is_held


async def test_keys_are_ignored_for_a_moment_as_the_debrief_opens(tmp_path):
    async with playing(tmp_path, analysed=False) as player:
        player.clock.reaction_time_s = 1_000
        await player.end_with(idle_result())
        await write(player, *"sapj1", "enter")
        assert stack(player) == ["Debrief"]
        later = key_event("escape")
        later.time += 1_000
        await write(player, later)
        assert stack(player) == ["Home"]


@pytest.mark.parametrize("key", ["ctrl+r", "ctrl+q", "ctrl+c"])
async def test_a_running_shift_is_not_discarded_unasked(tmp_path, key):
    async with playing(tmp_path) as player:
        shift = player.shift
        await player.press("space")
        await player.frames(3)
        await write(player, key)
        assert stack(player) == ["Shift", "Confirm"]
        await write(player, "escape")
        assert (player.shift, player.app.return_code) == (shift, None)


@pytest.mark.parametrize("keys", ["space backspace", "x", "x ctrl+s", "ctrl+r escape"])
async def test_an_editor_draft_stays_until_it_is_loaded_or_discarded(tmp_path, keys):
    async def sitting(*keys):
        async with writing(tmp_path) as player:
            await write(player, *keys)
            return editor(player).text

    draft = await sitting("ctrl+s", *"# mine")
    await sitting(*keys.split())
    newer = ("ctrl+r", "y") if keys == "x" else ()
    assert await sitting(*newer, "ctrl+t") == draft
    await sitting("ctrl+r", "y")
    assert not list((tmp_path / "drafts").iterdir())


async def test_the_command_line_takes_a_pastes_first_line_with_text_and_a_full_width_space(tmp_path):
    async with playing(tmp_path, level=CONSOLE_OPEN) as player:
        await write(player, ":", events.Paste("\r\n \nroute\nmore"), *"\u3000eu n1")
        assert player.shift.move_input.line.value == "route eu n1"


async def test_details_open_on_the_story_in_a_level_with_settings(tmp_path):
    async with playing(tmp_path, size=(80, 24), won=True) as player:
        await open_scene(player, "BriefingScreen", OpenBriefing("payday"), "3", "d")
        assert player.app.screen.page is Page.SCENARIO


@pytest.mark.soak
async def test_closed_screens_and_their_sessions_are_freed(tmp_path):
    async def play(rounds):
        for _ in range(rounds):
            await open_scene(player, "PlaygroundScreen", "b", 2, "H", 2, "H", 2, "F", "escape", "3", "escape")
            await open_scene(player, "HomeScreen", OpenBriefing("first-cut"), StartShift(), 2, idle_result, "escape")

    def alive():
        gc.collect()
        return [item for item in gc.get_objects() if issubclass(type(item), GameScreen | Session)]

    gc.collect()
    gc.freeze()  # hides the other tests' objects from `alive`, which would take seconds to walk them
    async with playing(tmp_path, size=(80, 24), won=True) as player:
        await play(3)
        # Home remains, and one shift screen in trio's context. Timers and background jobs hold others for a moment.
        await player.until(lambda: len(alive()) <= 2)


async def test_a_playground_that_cannot_be_kept_is_not_left_unasked(tmp_path):
    (tmp_path / "playground.json").mkdir()
    async with playing(tmp_path, won=True) as player:
        await write(player, "b", "c", "escape")
        assert stack(player) == ["Playground", "Confirm"]
        await write(player, "y")
        assert stack(player) == ["Home"]


async def test_the_oldest_of_many_playgrounds_can_be_continued(tmp_path):
    async with playing(tmp_path, won=True) as player:
        await write(player, "b")
        for second in range(1, 11):
            DraftStore(tmp_path).save(player.shift.workshop.stage._replace(at=second * 1_000_000))
        await write(player, "E", "up", "enter", "1")
        assert player.shift.view.now == 1_000_000


async def test_the_weeks_coffee_is_not_drunk_unasked(tmp_path):
    async with playing(tmp_path, size=(80, 24), won=True) as player:
        await open_scene(player, "NightScreen", "t", "enter", "enter")
        await player.until_it_is_over()
        await write(player, "c", "escape")
        assert player.app.screen.week_attempt.record.coffee is None
        await write(player, "c", "y")
        assert player.app.screen.week_attempt.record.coffee == 0


async def test_a_level_about_timing_is_skipped_in_short_steps_until_the_move(tmp_path):
    async with playing(tmp_path, size=(80, 24), won=True) as player:
        await open_scene(player, "ShiftScreen", OpenBriefing("mind-the-gap"), StartShift("primary-backup"))
        await player.until_it_stops()
        paged_at = player.shift.live.session.now
        await write(player, "j")
        assert await player.until_it_stops() <= paged_at + 5_000_000
        await player.shift.move_input.submit(parse_move("promote n3"))
        await write(player, "j")
        assert player.shift.live.skips_to_result or player.shift.live.stop_at_us > paged_at + 10_000_000


async def test_a_level_about_timing_can_be_skipped_once_it_is_lost(tmp_path):
    async with playing(tmp_path, size=(80, 24), won=True) as player:
        await open_scene(player, "ShiftScreen", OpenBriefing("opening-bell"), StartShift("raft"))
        while player.shift.view.stars or player.shift.view.savable:
            player.shift.live.set_running(True)
            await player.frames(1, 1_000_000)
        assert timing_matters(player.shift.live.session)
        await write(player, "j")
        assert player.shift.live.skipping


async def test_leaving_a_playground_that_a_command_opened_leads_to_the_main_campaign(tmp_path):
    async with playing(tmp_path, first_screen=open_new_playground) as player:
        await write(player, "escape")
        assert (stack(player), player.app.campaign.level.id) == (["Home"], "sold-out")


async def test_an_open_list_survives_a_terminal_that_shrinks(tmp_path):
    async with playing(tmp_path, won=True) as player:
        await write(player, "b", "X", "space")
        await player.resize(12, 3)
        assert stack(player) == ["Playground", "Form"]


async def test_a_clicked_hints_key_goes_before_the_keys_typed_since(tmp_path):
    async with playing(tmp_path, won=True) as player:
        player.app.simulate_key("escape")  # does nothing, but the next key has to wait for it
        await player.app.input.put(key_event("escape"))
        player.app.simulate_key("d")
        await player.look()
        assert stack(player) == ["Home"]


async def test_keys_with_ctrl_are_not_dropped_as_late(tmp_path):
    async with playing(tmp_path, won=True) as player:
        player.app.input.ignore_keys(1_000)
        await write(player, "d", "ctrl+o")
        assert stack(player) == ["Home", "Settings"]
