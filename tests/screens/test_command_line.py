"""Entering a move: what the command line fills in and suggests, and keys that pick nothing."""

from contextlib import asynccontextmanager

import pytest

from capgame.errors import BadInput
from capgame.i18n import tr
from capgame.levels.catalogue import find_level
from capgame.sim.moves import parse_move
from capgame.tui.messages import StartShift
from capgame.tui.shift.screen import ShiftScreen
from capgame.values.units import SECOND_US
from tests.support.briefings import open_briefing
from tests.support.players import playing

pytestmark = pytest.mark.slow


@asynccontextmanager
async def in_shift(folder, level, offer):
    async with playing(folder, size=(80, 24), level=find_level(level), skip_home=True) as player:
        player.app.post_message(StartShift(offer))
        await player.until(lambda: isinstance(player.app.screen, ShiftScreen))
        yield player


@pytest.mark.parametrize("text", ["71 reconcile", "71 reconcile all", "71 reconcile replay"])
async def test_a_typed_move_gets_the_arguments_that_its_key_fills_in(tmp_path, text):
    async with in_shift(tmp_path, "skeleton-crew", "primary-backup") as player:
        await player.type_command(text)
        assert "RECONCILE ALL REPLAY" in player.text
        await player.press("enter")
        assert [(at, move.text) for at, move in player.shift.attempt.plan.moves] == [
            (71_000_000, "reconcile all replay")
        ]


@pytest.mark.parametrize(("text", "move"), [("reads n3", "reads n3 stale"), ("reads n3 strong", "reads n3 strong")])
async def test_a_typed_read_mode_defaults_to_the_one_that_is_a_change(tmp_path, text, move):
    async with in_shift(tmp_path, "just-looking", "raft") as player:
        await player.until_it_stops()
        await player.type_command(text)
        assert move.upper() in player.text


@pytest.mark.parametrize("text", ["71 promote", "71 route coast", "71 reconcile lww", "71 reconcile al"])
async def test_a_real_choice_or_a_wrong_word_is_not_filled_in(tmp_path, text):
    async with in_shift(tmp_path, "skeleton-crew", "primary-backup") as player:
        await player.type_command(text)
        await player.press("enter")
        assert "REFUSED" in player.text
        assert player.shift.move_input.line.value == text
        assert not player.shift.attempt.plan.moves


def test_a_script_still_needs_every_argument():
    with pytest.raises(BadInput):
        parse_move("71s reconcile")


@pytest.mark.parametrize("text", ["freze", "freze n1", "9 freze", "freeze", "freeze n1", "freeze n1 n2", "71"])
async def test_advice_on_a_verb_names_only_the_levels_moves(tmp_path, text):
    async with in_shift(tmp_path, "skeleton-crew", "primary-backup") as player:
        state = player.shift.move_input.state
        await player.type_command(text)
        assert "freeze" not in state.syntax_advice
        await player.press("enter")
        assert state.refused
        assert "freeze" not in state.advice
        assert all(verb in state.advice for verb in ("route", "promote", "reconcile"))


async def test_a_misspelt_move_of_the_level_is_suggested(tmp_path):
    async with in_shift(tmp_path, "just-looking", "crdt") as player:
        await player.type_command("freze")
        await player.press("enter")
        assert player.shift.move_input.state.advice == tr("errors.did-you-mean", names="freeze")


@pytest.mark.parametrize(
    ("level", "offer", "keys"),
    [
        ("scan-now-ask-later", "loose", "t"),
        ("just-looking", "crdt", "z"),
        ("just-looking", "raft", "o 3"),
        ("skeleton-crew", "primary-backup", "e"),
    ],
)
async def test_a_digit_that_picks_nothing_gets_a_message(tmp_path, level, offer, keys):
    async with in_shift(tmp_path, level, offer) as player:
        if not player.shift.live.paused:
            await player.until_it_stops()
        await player.press(*keys.split())
        draft = player.shift.move_input.state.draft
        await player.press("7")
        assert tr("game.no-such-choice", key="7") in " ".join(player.text.split())
        assert draft is not None
        assert player.shift.move_input.state.draft == draft


async def test_the_command_line_recalls_the_latest_command_each_time_it_opens(tmp_path):
    async with playing(tmp_path) as player:
        line = player.shift.move_input.line
        for text in ("route eu n1", "route eu n2"):
            line.add_to_history(text)
        for _ in range(2):
            await player.open_command_line()
            await player.press("up")
            assert line.value == "route eu n2"
            await player.press("escape")


async def test_the_tune_prompt_shows_the_current_value_and_the_whole_range(tmp_path):
    async with playing(tmp_path, size=(80, 24), home=True) as player:
        await open_briefing(player, "payday")
        await player.choose_strategy("escrow")
        await player.press(*["right"] * 6, "enter")
        await player.until_it_stops()
        await player.frames(1, SECOND_US)
        assert player.shift.config.knobs["stand-in-limit"] == 300
        await player.begin_move("tune")
        prompt = " ".join(player.text.splitlines()[3:8])
        assert {"0", "300:", "1000"} <= set(prompt.split())


async def test_every_knob_fits_80_columns(tmp_path):
    level = find_level("one-bad-port")

    async with playing(tmp_path, size=(80, 24), won=True, level=level, skip_home=True, seed="PORT") as player:
        await player.press("enter")
        await player.until(lambda: isinstance(player.app.screen, ShiftScreen))
        await player.until_it_stops()
        await player.begin_move("tune")
        knobs = {knob.name: knob.value for knob in player.shift.view.knobs}
        for _ in level.moves.knobs:
            await player.press("tab")
            marked = player.shift.move_input.state.draft.marked_candidate
            assert f"{marked}: {knobs[marked]}" in player.text
