"""The values offered for a knob."""

from __future__ import annotations

from dataclasses import replace

import pytest

from capgame.game.config import configure_run
from capgame.game.operator.rules import offered_moves
from capgame.levels.catalogue import find_level


@pytest.mark.parametrize(
    ("ttl", "least", "most"), [("8s", "1s", "16s"), ("300ms", "100ms", "3s"), ("1m", "10s", "1m"), ("50s", "5s", "1m")]
)
def test_durations_around_the_current_value_are_offered(ttl: str, least: str, most: str) -> None:
    level = find_level("the-undead-leader")
    offer = replace(level.offers[0], presets=(("ttl", ttl),))
    lengths = offered_moves(configure_run(replace(level, offers=(offer,)))).examples["ttl"]
    assert (lengths[0], lengths[-1]) == (least, most)
    assert len({*lengths}) == len(lengths)
