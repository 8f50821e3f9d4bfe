"""A node's chip tells two things at once: one by its glyph, the other by its word."""

from __future__ import annotations

from dataclasses import replace

import pytest

from capgame.draw.regions import DRAINED, ROLES, STATES, _word, glyph_of
from capgame.game.headless import run_level
from capgame.levels.catalogue import find
from capgame.telling.scene import view


@pytest.mark.parametrize(
    ("name", "state", "flags", "glyph", "word"),
    [
        ("n1", "slow", (), ROLES["leader"], "slow"),
        ("n1", "ok", ("drained",), ROLES["leader"], "drained"),
        ("n1", "slow", ("drained",), ROLES["leader"], "slow"),
        ("n1", "ok", ("stale",), ROLES["leader"], "stale-ok"),
        ("n2", "ok", ("stale",), ROLES["follower"], "stale"),
        ("n1", "paused", (), STATES["paused"], "paused"),
        ("n2", "ok", ("drained",), DRAINED, "drained"),
        ("n2", "slow", ("drained",), STATES["slow"], "drained"),
    ],
)
def test_a_leader_that_runs_keeps_its_crown_and_a_slow_follower_shows_its_order(name, state, flags, glyph, word):
    nodes = view(run_level(find("first-cut"), until_us=1_000_000).session).nodes
    node = replace(next(one for one in nodes if one.name == name), state=state, flags=flags)
    assert (glyph_of(node), _word(node, small=False)) == (glyph, word)
