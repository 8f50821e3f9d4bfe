"""The playground with customers: steps join the running night, which goes on past its duration."""

import asyncio
from functools import partial

import pytest

from capgame.game.headless import run_level
from capgame.levels.editing.rewrite import replace_keys
from capgame.levels.loader import load_file
from capgame.playground.cluster_form import level_text_from_form
from capgame.playground.state import PlaygroundState
from capgame.tui.playground.saving import LevelSaver
from capgame.tui.playground.start import open_new_playground, open_playground
from tests.support.players import playing

pytestmark = pytest.mark.slow

S = 1_000_000
SHORT = level_text_from_form({"length": "20s", "customers": "4/s"})
CUT, HEAL, WRITE, PAUSE, UNDO, CUSTOMERS = "c", "h", "w", "space", "ctrl+z", "G"


def opening(text):
    return partial(open_playground, state=PlaygroundState(text))


async def play_until(player, seconds):
    while player.shift.live.session.now < seconds * S and not player.shift.live.over:
        assert player.shift.live.running
        await player.frames(1, S)


def outcomes(session):
    return [(op.at, op.f, op.key, op.completion, op.value) for op in session.judge.history.operations]


async def test_steps_and_growth_keep_the_session_and_its_text_replays_to_the_same_history(tmp_path):
    async with playing(tmp_path, first_screen=opening(SHORT)) as player:
        session = player.shift.live.session
        await play_until(player, 3)
        assert player.shift.workshop.stage.text == SHORT
        for at, key in ((5, CUT), (19, WRITE), (22, HEAL), (45, CUT)):
            await play_until(player, at)
            await player.press(key)
        await play_until(player, 48)
        assert player.shift.live.session is session
        level = player.shift.workshop.stage.level
        assert level.duration_us == 80 * S
        assert outcomes(run_level(level, until_us=session.now).session) == outcomes(session)
        await player.press(UNDO)
        assert len(player.shift.config.level.faults) == 1
        assert player.shift.live.session.now >= 45 * S


async def test_a_level_ends_at_its_duration(tmp_path):
    text = replace_keys(SHORT, {"id": "mine"})
    async with playing(tmp_path, first_screen=opening(text)) as player:
        await play_until(player, 20)
        await player.frames(3)
        assert player.shift.live.over
        assert player.shift.workshop.stage.text == text


async def test_a_cut_while_paused_is_in_force_and_the_clock_stays_paused(tmp_path):
    async with playing(tmp_path, first_screen=opening(SHORT)) as player:
        await play_until(player, 2)
        await player.press(PAUSE, CUT)
        assert player.shift.live.paused
        assert player.shift.view.cuts


@pytest.mark.soak
async def test_saving_shows_the_budgets_of_the_saved_file(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    text = SHORT + "faults: [{at: 2s, for: 15s, cut: us | eu}]\n"
    async with playing(tmp_path / "saves", first_screen=opening(text)) as player:
        await play_until(player, 6)
        await player.press(PAUSE)
        await player.submit_command("reads n3 stale")
        assert not player.shift.view.has_budgets
        await player.do("save")
        await player.press("enter")
        await player.until(lambda: getattr(player.app.screen, "is_mounted", False) and player.shift.view.has_budgets)
        saved = load_file(tmp_path / "my-shift.yaml")
        assert saved.score != PlaygroundState(text).level.score
        assert player.shift.config.level.score == saved.score


@pytest.mark.soak
async def test_a_saved_level_gets_its_budgets_although_the_player_has_moved_on(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    may_calibrate = asyncio.Event()
    add_promises = LevelSaver._add_promises

    async def add_promises_later(*arguments):
        await may_calibrate.wait()
        await add_promises(*arguments)

    monkeypatch.setattr(LevelSaver, "_add_promises", add_promises_later)
    text = SHORT + "faults: [{at: 2s, for: 15s, cut: us | eu}]\n"
    async with playing(tmp_path / "saves", first_screen=opening(text)) as player:
        await play_until(player, 6)
        await player.press(PAUSE)
        await player.submit_command("reads n3 stale")
        await player.do("save")
        await player.press("enter")
        workshop = player.shift.workshop
        await player.press(WRITE)
        await player.do("help")
        may_calibrate.set()
        await player.until(lambda: workshop.has_pending_edits)
        await player.press("escape", HEAL)
        await player.until(lambda: getattr(player.app.screen, "is_mounted", False) and not workshop.is_replaying)
        saved = load_file(tmp_path / "my-shift.yaml")
        assert saved.score != PlaygroundState(text).level.score
        assert player.shift.config.level.score == saved.score
        assert len(player.shift.config.level.requests) == 1


@pytest.mark.parametrize("size", [(80, 24), (120, 40)])
async def test_the_footer_has_about_eight_hints_and_all_of_them_fit(tmp_path, size):
    async with playing(tmp_path, size=size, first_screen=open_new_playground) as player:

        def check_footer(expected):
            hints = player.shift.workshop.state.idle_keys
            footer = str(player.text).splitlines()[-1]
            assert 7 <= len(hints) <= 9
            assert all(f"{key} {label}" in footer for key, label in hints)
            assert expected in footer

        check_footer("e try")
        await player.press(WRITE)
        await player.frames(5)
        check_footer("m message")
        await player.until_it_stops()
        check_footer("V compare")
        await player.press(CUSTOMERS, CUT)
        await player.frames(10)
        check_footer("h heal")


async def test_an_old_answer_gives_way_to_the_nodes_timer(tmp_path):
    text = SHORT + "requests: [{at: 1s, to: n3, op: write, key: x, value: 7}]\n"
    async with playing(tmp_path, size=(80, 24), first_screen=opening(text)) as player:
        await play_until(player, 3)
        await player.press(PAUSE)
        assert ("write 7" in player.text, player.text.count("election timer")) == (True, 1)
        await player.press(PAUSE)
        await play_until(player, 8)
        await player.press(PAUSE)
        assert ("write 7" in player.text, player.text.count("election timer")) == (False, 2)


async def test_digits_follow_the_names_of_the_nodes_that_are_left(tmp_path):
    text = SHORT.replace("n1 n2", "n2").replace("leader: n1", "leader: n2")
    async with playing(tmp_path, first_screen=opening(text)) as player:
        await player.frames(1)
        assert "2–3 node" in player.text
        await player.open_node_menu("n1")
        assert "no node has the key 1" in player.text
        await player.open_node_menu("n3")
        await player.press(WRITE)
        assert [request.node for request in player.shift.config.level.requests] == ["n3"]
