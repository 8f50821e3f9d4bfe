"""Drawings that several pages of the debrief use."""

from __future__ import annotations

from capgame.render.timeline.result import draw_shift_overview
from capgame.tui.widgets.drawing import Draw
from capgame.views.debrief.causes import CauseView
from capgame.views.debrief.view import DebriefView


def overview(report: DebriefView, selected: CauseView | None = None) -> Draw:
    """Return the drawing of the shift's faults, requests and moves over time."""
    return lambda canvas: draw_shift_overview(canvas, report, selected)
