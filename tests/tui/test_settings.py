"""What a player has set: kept with the save, and beaten by what is said for one run."""

import hypothesis
import pytest
from hypothesis import given
from hypothesis import strategies as st
from quotes import Heard, quote

from capgame.draw.canvas import Ink
from capgame.records.progress import Progress
from capgame.tui.settings import CLOCK, LOOK, Keyboard, Options, Settings, movable, options_of, set_outside
from capgame.tui.settings_screen import key_uses

BY_NAME = {setting.name: setting for setting in (*LOOK, *CLOCK)}


def settings(folder, environment=None, ink=None):
    environment = environment or {}
    return Settings(Progress(folder), options_of(environment, ink), set_outside(environment, ink))


def test_what_was_set_is_there_in_the_next_game(tmp_path):
    first = settings(tmp_path)
    for name, by in (("ink", 2), ("map_fps", 1), ("stop_at_falls", 1)):
        first.turn(BY_NAME[name], by)
    first.move("r", "j", key_uses())
    found = settings(tmp_path).options
    assert (found.ink, found.map_fps, found.stop_at_falls, found.stop_at_pages) == (Ink.LINE, 30, False, True)
    assert found.keyboard.meant("j") == "r"


def test_a_flag_or_a_variable_wins_for_one_run_and_says_so(tmp_path):
    settings(tmp_path).turn(BY_NAME["ink"], 2)
    once = settings(tmp_path, {"TEXTUAL_ANIMATIONS": "none"}, Ink.ASCII)
    assert (once.options.ink, once.options.reduced_motion) == (Ink.ASCII, True)
    assert "--ink" in once.turn(BY_NAME["ink"], 1)
    assert "$TEXTUAL_ANIMATIONS" in once.turn(BY_NAME["reduced_motion"], 1)
    assert (settings(tmp_path).options.ink, settings(tmp_path).options.reduced_motion) == (Ink.LINE, False)


@pytest.mark.parametrize("kept", [7, {"ink": "gold", "map_fps": True, "keys": {"r": 3, "escape": "x"}}, {"keys": "r"}])
def test_a_setting_that_is_not_understood_is_as_good_as_none_and_stays_in_the_save(tmp_path, kept):
    Progress(tmp_path).choose(settings=kept)
    found = settings(tmp_path).options
    assert found == Options(keyboard=found.keyboard, language="en")
    assert found.keyboard.moved == {}
    assert Progress(tmp_path).chosen("settings") == kept


def test_a_key_that_is_taken_is_refused_with_what_is_there(tmp_path):
    player = settings(tmp_path)
    assert Heard(player.move("r", "z", key_uses())).startswith(
        quote("settings.key-taken", own="z", does="freeze", free=quote("settings.keys-free", keys="j …"))
    )
    assert quote("settings.key-fixed") in Heard(player.move("r", "escape", key_uses()))
    assert player.move("z", "f11", key_uses()) == player.move("r", "z", key_uses()) == ""
    assert Heard(player.put_back("z", key_uses())).startswith(quote("settings.key-taken", own="z", does="route"))
    assert player.put_back("r", key_uses()) == player.put_back("z", key_uses()) == ""
    assert player.options.keyboard.moved == {}


KEYS = st.sampled_from("abcdef")


@hypothesis.settings(max_examples=25)
@given(st.dictionaries(KEYS, KEYS))
def test_every_key_keeps_a_place_whatever_was_moved(moved):
    keyboard = Keyboard(moved)
    assert sorted(map(keyboard.pressed, "abcdef")) == list("abcdef")
    assert all(keyboard.meant(keyboard.pressed(key)) == key for key in "abcdef")


def test_all_that_a_shift_needs_may_be_moved():
    assert {"r", "space", "full_stop", "question_mark", "colon"} <= key_uses().keys()
    assert all(map(movable, key_uses()))
