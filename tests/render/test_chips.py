"""A node's chip shows one fact by its glyph and another by its word."""

from __future__ import annotations

from dataclasses import replace

import pytest

from capgame.game.headless import run_level
from capgame.levels.catalogue import find_level
from capgame.render.map.chips import DRAINED_GLYPH, ROLE_GLYPHS, STATE_GLYPHS, _status_word, node_glyph
from capgame.views.shift.builder import build_shift_view


@pytest.mark.parametrize(
    ("name", "state", "flags", "glyph", "word"),
    [
        ("n1", "slow", (), ROLE_GLYPHS["leader"], "slow"),
        ("n1", "ok", ("drained",), ROLE_GLYPHS["leader"], "drained"),
        ("n1", "slow", ("drained",), ROLE_GLYPHS["leader"], "slow"),
        ("n1", "ok", ("stale",), ROLE_GLYPHS["leader"], "stale-ok"),
        ("n2", "ok", ("stale",), ROLE_GLYPHS["follower"], "stale"),
        ("n1", "paused", (), STATE_GLYPHS["paused"], "paused"),
        ("n2", "ok", ("drained",), DRAINED_GLYPH, "drained"),
        ("n2", "slow", ("drained",), STATE_GLYPHS["slow"], "drained"),
    ],
)
def test_chip_combines_role_state_and_flags_in_glyph_and_word(name, state, flags, glyph, word):
    nodes = build_shift_view(run_level(find_level("first-cut"), until_us=1_000_000).session).nodes
    node = replace(next(one for one in nodes if one.name == name), state=state, flags=flags)
    assert (node_glyph(node), _status_word(node)) == (glyph, word)
