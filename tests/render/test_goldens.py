"""One plain-text golden for each screen, at 120x40 in full colour mode.

Properties for other sizes and modes are in each screen's own test file.
"""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace
from functools import partial
from pathlib import Path

import pytest

from capgame.render.canvas import Canvas
from capgame.render.shift.screen import draw_shift
from capgame.render.state import RenderState
from capgame.views.shift.view import ShiftView
from tests.render.shift_views import VIEWS, first_cut, fork, look, picking
from tests.support.golden import check_golden_with_messages

GOLDEN = Path(__file__).parent.parent / "golden" / "draw"
SIZE = 120, 40


def shift(view: Callable[[], ShiftView], seen: RenderState) -> Canvas:
    return draw_shift(SIZE, view(), seen)


SCREENS: dict[str, Callable[[], Canvas]] = {
    **{name: partial(shift, view, look()) for name, view in VIEWS.items()},
    "picking": partial(shift, first_cut, picking(look())),
    "focused": partial(shift, fork, replace(look(), focus="n4", drawer="inspect")),
}


@pytest.mark.parametrize("name", SCREENS)
def test_screen_matches_its_golden(name: str) -> None:
    check_golden_with_messages(GOLDEN / f"{name}.txt", lambda: SCREENS[name]().text() + "\n")
