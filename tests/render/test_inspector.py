"""The node inspector compares a node with its leader."""

from __future__ import annotations

from capgame.i18n import tr
from capgame.render.canvas import Rect
from capgame.render.shift.inspector import draw_inspector
from tests.render.shift_views import fork, look


def test_log_is_compared_with_the_log_of_the_winning_leader() -> None:
    """That leader itself is compared with its rival."""
    beside = {}
    for name in ("n1", "n3", "n5"):
        canvas = look().canvas(40, 18)
        draw_inspector(canvas, Rect(0, 0, 40, 18), fork(), name)
        rows = canvas.text().splitlines()
        log = next(y for y, row in enumerate(rows) if row.startswith(tr("screens.log")))
        beside[name] = [row.split()[0] for row in rows[log + 1 : log + 3]]
    assert beside == {"n1": ["n1", "n4"], "n3": ["n3", "n1"], "n5": ["n5", "n1"]}
