"""A move's preview says how far behind a node is with the figure on the node's card."""

import re

import pytest

from capgame.game.headless import run_level
from capgame.levels.catalogue import find_level
from capgame.views.copy_picture import Mark
from tests.support.previews import known_state, preview_without_outlook


@pytest.mark.parametrize("move", ["reads n3", "reads n3 stale", "transfer n3"])
def test_a_preview_has_the_cards_figure_where_the_log_gives_another(move):
    session = run_level(find_level("just-looking"), strategy="raft", seed="WASA8", until_us=5_000_000).session
    known = known_state(session)
    assert (known.copies["n3"].number(Mark.MISSING), known.nodes["n3"].lag) == (2, -1)
    preview = preview_without_outlook(session, move)
    assert preview.text == "2 behind"
    assert re.findall(r"\b\d+\b", preview.sentence)[0] == "2"
