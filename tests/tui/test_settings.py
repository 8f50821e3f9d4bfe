"""Settings are kept in the save, and flags and variables override them for one run."""

import hypothesis
import pytest
from hypothesis import given
from hypothesis import strategies as st

from capgame.records.progress import Progress
from capgame.render.glyphs import RenderMode
from capgame.tui.app.key_catalogue import key_actions
from capgame.tui.preferences.keys import Keymap, is_rebindable
from capgame.tui.preferences.options import PlayerOptions, default_options, external_overrides
from capgame.tui.preferences.store import AUTOPAUSE_PREFERENCES, DISPLAY_PREFERENCES, PreferenceStore
from tests.support.quotes import QuotableText, quote

BY_NAME = {setting.name: setting for setting in (*DISPLAY_PREFERENCES, *AUTOPAUSE_PREFERENCES)}


def settings(folder, environment=None, ink=None):
    environment = environment or {}
    return PreferenceStore(Progress(folder), default_options(environment, ink), external_overrides(environment, ink))


def test_settings_persist_to_the_next_game(tmp_path):
    first = settings(tmp_path)
    for name, by in (("ink", 2), ("map_fps", 1), ("stop_at_falls", 1)):
        first.cycle(BY_NAME[name], by)
    first.rebind("r", "J", key_actions())
    found = settings(tmp_path).options
    assert (found.ink, found.map_fps, found.stop_at_falls, found.stop_at_pages) == (RenderMode.LINE, 30, False, True)
    assert found.keymap.to_game_key("J") == "r"


def test_saved_binding_outlives_a_new_action_on_its_key(tmp_path):
    """`j` was unused in version 0.2."""
    Progress(tmp_path).choose(settings={"keys": {"r": "j"}})
    keymap = settings(tmp_path).options.keymap
    assert (keymap.to_game_key("j"), keymap.to_game_key("r")) == ("r", "j")


def test_flag_or_variable_overrides_a_setting_for_one_run(tmp_path):
    settings(tmp_path).cycle(BY_NAME["ink"], 2)
    once = settings(tmp_path, {"TEXTUAL_ANIMATIONS": "none"}, RenderMode.ASCII)
    assert (once.options.ink, once.options.reduced_motion) == (RenderMode.ASCII, True)
    assert "--ink" in once.cycle(BY_NAME["ink"], 1)
    assert "$TEXTUAL_ANIMATIONS" in once.cycle(BY_NAME["reduced_motion"], 1)
    assert (settings(tmp_path).options.ink, settings(tmp_path).options.reduced_motion) == (RenderMode.LINE, False)


@pytest.mark.parametrize("kept", [7, {"ink": "gold", "map_fps": True, "keys": {"r": 3, "escape": "x"}}, {"keys": "r"}])
def test_invalid_setting_is_ignored_but_stays_in_the_save(tmp_path, kept):
    Progress(tmp_path).choose(settings=kept)
    found = settings(tmp_path).options
    assert found == PlayerOptions(keymap=found.keymap, language="en")
    assert found.keymap.rebound == {}
    assert Progress(tmp_path).chosen("settings") == kept


def test_rebinding_to_a_taken_key_is_refused_with_its_current_action(tmp_path):
    player = settings(tmp_path)
    assert QuotableText(player.rebind("r", "z", key_actions())).startswith(
        quote("settings.key-taken", own="z", does="freeze", free=quote("settings.keys-free", keys="I …"))
    )
    assert quote("settings.key-fixed") in QuotableText(player.rebind("r", "escape", key_actions()))
    assert player.rebind("z", "f11", key_actions()) == player.rebind("r", "z", key_actions()) == ""
    assert QuotableText(player.reset_key("z", key_actions())).startswith(
        quote("settings.key-taken", own="z", does="route")
    )
    assert player.reset_key("r", key_actions()) == player.reset_key("z", key_actions()) == ""
    assert player.options.keymap.rebound == {}


KEYS = st.sampled_from("abcdef")


@hypothesis.settings(max_examples=25)
@given(st.dictionaries(KEYS, KEYS))
def test_keymap_is_always_a_permutation(moved):
    keyboard = Keymap(moved)
    assert sorted(map(keyboard.to_player_key, "abcdef")) == list("abcdef")
    assert all(keyboard.to_game_key(keyboard.to_player_key(key)) == key for key in "abcdef")


def test_all_shift_keys_can_be_rebound():
    assert {"r", "space", "full_stop", "question_mark", "colon"} <= key_actions().keys()
    assert all(map(is_rebindable, key_actions()))
