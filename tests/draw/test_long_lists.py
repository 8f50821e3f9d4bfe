"""Lists that are longer than the screen, and what stands at the end of a row."""

from __future__ import annotations

from pathlib import Path

import pytest

from capgame.draw.home import draw_deeds, draw_own
from capgame.draw.look import Look
from capgame.draw.page import SettingRow, draw_settings
from capgame.playground.drafts import OwnLevel
from capgame.telling.home_view import DeedView
from capgame.words import say

SIZE = (100, 24)


def test_a_deed_is_told_with_where_it_was_done() -> None:
    deeds = (DeedView("By a Hair", "You won with nothing to spare.", True, "Two Rooms"), DeedView("", "", False))
    rows = draw_deeds(SIZE, deeds, Look()).text().splitlines()
    assert rows[1].endswith("Two Rooms")
    assert "· · ·" in rows[2]


def test_the_last_of_many_levels_leaves_no_room_empty() -> None:
    levels = [OwnLevel(Path(f"{n}.yaml"), f"Level {n}") for n in range(40)]
    shown = draw_own(SIZE, levels, 39, "", Look()).text()
    assert [n for n in range(40) if f"Level {n} " in shown] == list(range(23, 40))


@pytest.mark.parametrize(("here", "more"), [(0, "↓"), (20, "↑↓"), (39, "↑")])
def test_settings_say_that_there_are_others(here: int, more: str) -> None:
    rows = [SettingRow(f"setting {n}", "on") for n in range(40)]
    shown = draw_settings(SIZE, rows, here, "", Look()).text()
    assert "↑" * (say("screens.more-above") in shown) + "↓" * (say("screens.more-below") in shown) == more
