"""Drawings that several pages of the debrief use."""

from __future__ import annotations

from collections.abc import Sequence

from capgame.render.timeline.result import draw_shift_overview
from capgame.tui.widgets.drawing import Draw
from capgame.views.account.items import ItemView
from capgame.views.debrief.view import DebriefView


def overview(report: DebriefView, marked: Sequence[ItemView] = ()) -> Draw:
    """Return the drawing of the shift's faults, requests and moves over time."""
    return lambda canvas: draw_shift_overview(canvas, report, marked)
