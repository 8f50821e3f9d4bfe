"""A new user's first minutes in the playground, by keys alone and by mouse alone."""

import pytest

from capgame.render.glyphs import RenderMode
from capgame.sim.moves import VERBS
from capgame.tui.playground.screen import PlaygroundScreen
from capgame.tui.playground.start import open_new_playground
from capgame.tui.preferences.keys import Keymap
from capgame.tui.preferences.options import PlayerOptions
from capgame.views.experiment.steps import list_steps
from tests.support.players import playing
from tests.support.playground_screen import act, labels, perform, playground
from tests.support.sampling import soak_except

pytestmark = pytest.mark.slow
SIZES = pytest.mark.parametrize("size", [(80, 24), (120, 40)])


@SIZES
async def test_it_opens_stopped_on_one_value_without_budgets_or_a_time_limit(tmp_path, size):
    async with playground(tmp_path, size) as player:
        await player.frames(3, 1_000_000)
        assert (player.shift.view.now, player.text.count("x = "), player.text.count(" write ")) == (0, 3, 4)
        assert not any(word in player.text for word in ("(uptime)", "1:30", "⌂"))
        assert all(word in player.text for word in ("G customers", "e try", "A more", "esc home"))


@SIZES
@pytest.mark.parametrize(
    ("by", "inputs"), [("press", ["e", *["enter"] * 4]), ("click", ["try…", "A stale read", *["next:"] * 3])]
)
async def test_five_inputs_show_a_stale_read(tmp_path, size, by, inputs):
    async with playground(tmp_path, size) as player:
        await act(player, *inputs, by=by)
        assert player.text.count("read → 0 ✕ stale") == 2


async def test_the_tutorials_keys_add_steps_to_one_session_and_undo_takes_them_back(tmp_path):
    async with playground(tmp_path) as player:
        session = player.shift.live.session
        await perform(player, "write", "cut_now", "write", "n3", "read", "heal", "read")
        assert labels(player) == ["n1: write 1", "EU cut off from US", "n1: write 2", "n3: read", "heal", "n3: read"]
        assert player.shift.live.session is session
        assert "read → 2" in player.text
        await perform(player, "undo", "take_back")
        assert (len(labels(player)), "read → refused" in player.text) == (4, True)
        await perform(player, "redo", "shift+tab", "write")
        assert labels(player)[4:] == ["heal", "n2: write 3"]


async def test_a_click_on_a_button_sends_its_request_to_its_node(tmp_path):
    async with playground(tmp_path) as player:
        await player.click_at(player.where("write   read"))
        assert labels(player) == ["n3: write 1"]


async def test_a_request_can_be_put_between_the_steps_of_an_experiment(tmp_path):
    async with playground(tmp_path) as player:
        await perform(player, "try", "A stale read", "enter", "enter", "heal", "enter")
        assert labels(player) == ["EU cut off from US", "n1: write 1", "heal", "n3: read"]
        assert "read → 1" in player.text


async def test_every_move_is_in_the_menu_and_plays_like_a_step(tmp_path):
    async with playground(tmp_path) as player:
        verbs = {verb.verb for verb in player.shift.view.verbs if not VERBS[verb.verb].undoes}
        await perform(player, "write", "all_actions")
        assert {"route", "replace"} <= verbs <= {entry.label for entry in player.app.screen.entries}
        await act(player, "escape", "x", "3", "enter")
        assert "n3 took over" in player.text
        await perform(player, "undo")
        assert (player.shift.workshop.stage.moves, labels(player)) == ((), ["n1: write 1"])


@pytest.mark.parametrize(("key", "note"), [("h", "no fault to end"), ("k", "no such request"), ("enter", "no step")])
async def test_a_key_with_nothing_to_do_says_so(tmp_path, key, note):
    async with playground(tmp_path) as player:
        await act(player, key)
        assert note in player.text


async def test_one_key_adds_customers_with_their_readings_and_takes_them_away(tmp_path):
    async with playground(tmp_path, (120, 40)) as player:
        await perform(player, "write")
        await player.do("traffic")
        await player.frames(3)
        assert player.shift.live.running
        assert all(word in player.text for word in ("requests failed", "wrong answers", "x = ", "committed"))
        assert "(uptime)" not in player.text
        await perform(player, "traffic")
        assert (player.shift.view.is_experiment, labels(player)) == (True, ["n1: write 1"])


async def test_a_screen_after_a_replay_starts_its_animations_afresh(tmp_path):
    """Its clock starts at 0, so a tag that slid in later on the old one would be missing."""
    async with playground(tmp_path) as player:
        animator = player.shift.workshop.state.animator
        await perform(player, "write", "undo")
        assert player.shift.workshop.state.animator is not animator


async def test_a_request_by_form_comes_before_the_end_of_a_fault_by_form(tmp_path):
    async with playground(tmp_path) as player:
        await perform(player, "write", "fault", "enter", "request", "enter")
        assert labels(player) == ["n1: write 1", "n1 cut off", "n1: read", "heal"]
        assert "read → refused" in player.text


async def test_a_rebound_key_keeps_its_place(tmp_path):
    options = PlayerOptions(ink=RenderMode.FULL, kernel="stepped", keymap=Keymap({"w": "j"}))
    async with playing(tmp_path, options=options, first_screen=open_new_playground) as player:
        await act(player, "j")
        assert (labels(player), " j  write" in player.text) == (["n1: write 1"], True)


async def test_a_second_digit_corrects_the_choice_of_node(tmp_path):
    async with playground(tmp_path) as player:
        await perform(player, "n2", "n3", "write")
        assert labels(player) == ["n3: write 1"]


async def test_looking_back_stops_at_requests_and_shows_no_budgets_or_buttons(tmp_path):
    async with playground(tmp_path) as player:
        await perform(player, "write", "read", "cut_now")
        await player.press("left", "home")
        await player.until(lambda: "0.000 s" in player.text)
        await player.do("jump_to_mark('EVENT', 1)")
        await player.until(lambda: "n1: write 1 …" in player.text)
        assert not any(word in player.text for word in ("(uptime)", "⌂", "  read ", "next:"))
        assert all(word in player.text for word in ("looking back", "election timer", "0:30"))


async def test_the_panel_agrees_with_the_node_about_a_lost_write(tmp_path):
    async with playground(tmp_path) as player:
        await perform(player, "try", "A failover loses a write", *["enter"] * 5)
        assert "write 2 → ok ✕ lost" in player.text
        await perform(player, "previous_request", "previous_request")
        assert "✕ n1 acknowledged" in player.text
        await perform(player, "previous_request", "previous_request")
        assert "✓ ok" in player.text
        await perform(player, "escape", "n2", "write", "write", "undo")
        assert player.shift.view.requests.strip.cells[2].answer.marked == "ok ✕ lost"


async def test_escape_closes_a_notice_before_it_leaves(tmp_path):
    async with playground(tmp_path) as player:
        await perform(player, "write", "next_request", "marker_drop")
        assert "was removed" in player.text
        await perform(player, "escape")
        assert ("was removed" in player.text, type(player.app.screen)) == (False, PlaygroundScreen)


async def test_looking_back_opens_on_the_messages_of_the_last_step(tmp_path):
    async with playground(tmp_path) as player:
        await perform(player, "cut_now", "n3", "read")
        await player.press("left")
        await player.until(lambda: "7.500 s" in player.text)
        await player.press("tab")
        await player.until(lambda: player.app.screen.view)
        assert "read x" in [row.text for row in player.app.screen.view.log.rows]


async def test_undo_in_a_prompt_closes_it_and_keeps_the_steps(tmp_path):
    async with playground(tmp_path) as player:
        await perform(player, "write", "move('clock')", "undo", "read")
        assert labels(player) == ["n1: write 1", "n1: read"]


async def test_an_earlier_playground_is_listed_with_its_steps(tmp_path):
    async with playground(tmp_path) as player:
        await perform(player, "n3", "write", "try", "Two writes collide", "drafts")
        assert "n3: write 1" in player.text


async def test_looking_back_opens_on_a_move_that_followed_the_last_step(tmp_path):
    async with playground(tmp_path) as player:
        await act(player, "w", "colon", *"fence", "space", *"n3", "enter")
        await player.press("left")
        await player.until(lambda: "looking back" in player.text)
        assert "Done: fence n3" in player.text


async def test_undo_closes_a_prompt_under_a_notice(tmp_path):
    async with playground(tmp_path) as player:
        await perform(player, "write", "read", "next_request", "marker_drop", "move('clock')", "undo", "write")
        assert labels(player) == ["n1: write 1", "n1: write 2"]


async def test_escape_closes_the_panel_before_an_older_notice(tmp_path):
    async with playground(tmp_path) as player:
        await perform(player, "write", "write", "next_request", "marker_drop", "next_request")
        assert "REQUEST 1/1" in player.text
        await perform(player, "escape")
        assert ("REQUEST 1/1" in player.text, "was removed" in player.text) == (False, True)


async def test_the_panel_leaves_the_map_in_sight_where_there_is_a_side_panel(tmp_path):
    async with playground(tmp_path, (140, 30)) as player:
        await perform(player, "write")
        await player.do("traffic", "details")
        await player.until(lambda: "PAGER" in player.text)
        await player.do("next_request")
        assert ("REQUEST 1/1" in player.text, "♛ n1" in player.text, "PAGER" in player.text) == (True, True, False)


@pytest.mark.parametrize("size", soak_except([(80, 24), (120, 40)], (80, 24)))
@pytest.mark.parametrize(("by", "just_after"), [("press", "comma"), ("click", "just after")])
async def test_after_a_long_pause_a_write_can_still_reach_a_leader_that_was_just_cut_off(
    tmp_path, size, by, just_after
):
    async with playground(tmp_path, size) as player:
        await perform(player, "n1", "cut it off", "write")
        assert "refused" in player.text
        await perform(player, "undo")
        await act(player, just_after, by=by)
        await player.frames(60, 1_000_000)
        await perform(player, "write")
        cut, write = list_steps(player.shift.workshop.stage.level)
        assert write.at - cut.at == 1_000
        await perform(player, "heal", "previous_request")
        assert "unknown → discarded" in player.text
        assert "may still" not in player.text
        await perform(player, "previous_request")
        assert "vote" in player.text


async def test_a_click_selects_a_step_and_undo_restores_cleared_steps(tmp_path):
    async with playground(tmp_path) as player:
        await perform(player, "write", "cut_now", "n3", "read")
        await act(player, "Ann@n1 write 1", by="click")
        assert "REQUEST 1/2" in player.text
        stage = player.shift.workshop.stage
        await perform(player, "clear_steps")
        assert (labels(player), player.shift.view.now, "Ann" in player.text) == ([], 0, False)
        await perform(player, "undo")
        assert player.shift.workshop.stage == stage


@pytest.mark.parametrize(("keys", "reader"), [("w3r", "Bob"), ("wU3r", "Ann"), ("M4w3r", "Ann"), ("M4wU3r", "Bob")])
async def test_a_client_follows_on_request_or_under_a_session_model(tmp_path, keys, reader):
    async with playground(tmp_path) as player:
        await act(player, *keys)
        assert f"{reader}@n3 read" in player.text


async def test_a_forms_help_has_no_moves_and_the_readings_count_a_cut_off_region(tmp_path):
    async with playground(tmp_path, (120, 40)) as player:
        await act(player, "c", "F", "f1")
        assert "MOVES" not in player.text
        await player.press("escape", "escape")
        await player.do("traffic")
        await player.frames(30, 100_000)
        failed, _, sent = player.text.partition(" requests failed")[0].split()[-3:]
        assert 0.3 < int(failed) / int(sent) < 0.7


async def test_captions_are_hidden_under_another_strategy(tmp_path):
    async with playground(tmp_path) as player:
        await perform(player, "try", "A log is overwritten", "enter")
        assert "the commit mark" in player.text
        await perform(player, "strategy", "right", "enter")
        assert player.shift.config.strategy.id != "raft"
        assert "the commit mark" not in player.text
