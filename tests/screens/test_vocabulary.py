"""Shared actions have one key and one name, and the help lists what the screen binds."""

import re

import pytest

from capgame.i18n import tr
from capgame.render import actions
from capgame.render.glyphs import RenderMode
from capgame.tui.app.key_catalogue import _listed_screens
from capgame.tui.preferences.keys import Keymap, key_label
from capgame.tui.preferences.options import PlayerOptions
from capgame.tui.widgets.drawing_screen import DrawingScreen
from capgame.tui.widgets.widget_screen import WidgetScreen
from tests.support.players import idle_result, playing

ACTIONS = [value for value in vars(actions).values() if isinstance(value, actions.Action)]


def test_an_actions_name_has_the_same_key_on_every_screen():
    keys = {str(action.name): set() for action in ACTIONS}
    for screen in _listed_screens():
        for binding in screen.BINDINGS:
            keys.get(str(binding.description), set()).add(key_label(binding.key.partition(",")[0]))
    assert keys == {str(action.name): {action.key} for action in ACTIONS}
    assert len({action.key for action in ACTIONS}) == len(ACTIONS)


def test_only_the_shift_and_the_editor_lay_themselves_out():
    shift, *others = _listed_screens()
    own = [screen.__name__ for screen in others if not issubclass(screen, (shift, WidgetScreen, DrawingScreen))]
    assert own == ["EditorScreen"]


@pytest.mark.slow
async def test_an_old_key_works_as_it_was_rebound_but_is_not_listed(tmp_path):
    options = PlayerOptions(ink=RenderMode.FULL, kernel="stepped", keymap=Keymap({"i": "K", "y": "Y"}))
    async with playing(tmp_path, options=options) as player:
        await player.end_with(idle_result())
        for key, screen in (("K", "WhatIfScreen"), ("w", "WhatIfScreen"), ("o", "CaseScreen"), ("v", "CaseScreen")):
            await player.press(key)
            assert type(player.app.screen).__name__ == screen
            await player.press("escape")
        await player.press("question_mark")
        rows = dict(re.findall(r"^(\S+)  (.+)$", player.page_text, re.MULTILINE))
        assert (rows["w"], rows["Y"], rows["1–9"]) == (tr("whatif.help"), tr("keyhelp.share"), tr("keyhelp.retry-with"))
        assert not rows.keys() & {"K", "i", "o", "y", "space"}


def actions_of(player, keys):
    bindings = player.app.screen.active_bindings
    return [bindings[key].binding.action for key in keys]


@pytest.mark.slow
async def test_the_old_keys_of_the_briefing_and_the_result_keep_their_actions(tmp_path):
    async with playing(tmp_path, won=True, analysed=False) as player:
        await player.press("enter")
        assert actions_of(player, "iw") == ["hint", "watch"]
        await player.end_with(idle_result())
        assert actions_of(player, "seio") == ["retry", "details", "what_if", "case"]
