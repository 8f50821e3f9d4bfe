"""The playground as it shows behind a form or a menu."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass

from textual.geometry import clamp

from capgame.render.canvas import Canvas, Rect
from capgame.render.shift.backdrop import draw_backdrop, panel_area
from capgame.render.shift.screen import SIDE_WIDTH
from capgame.render.state import RenderState
from capgame.tui.shift.screen import ShiftScreen
from capgame.tui.shift.screen_state import ShiftScreenState
from capgame.tui.widgets.drawing_screen import ScreenSize


@dataclass(frozen=True, slots=True)
class Backdrop:
    """`refresh` updates the shift's view before each paint. Only a shift whose clock cannot stop has one."""

    shift: ShiftScreen
    state: ShiftScreenState
    refresh: Callable[[], None] | None = None
    focus: str = ""  # a node to mark, instead of the focused one
    timeline: bool = False  # keep the timeline visible on a narrow screen too
    panel_widths: tuple[int, int] = (SIDE_WIDTH, SIDE_WIDTH)  # the least and the most, beside the map
    panel_rows: int = 0  # on a narrow screen, the panel covers the map if it needs more than the map leaves

    @property
    def is_running(self) -> bool:
        return self.refresh is not None

    def panel_area(self, size: ScreenSize) -> Rect:
        width = clamp(size[0] * 3 // 8, *self.panel_widths)
        area = panel_area(size, self.shift.view, self._render_state, width, timeline=self.timeline)
        if area.x or area.height >= self.panel_rows:
            return area
        return Rect(0, 1, area.width, area.bottom - 1)

    def paint(self, size: ScreenSize) -> Canvas:
        if self.refresh is not None:
            self.refresh()
        return draw_backdrop(size, self.shift.view, self._render_state, self.panel_area(size), timeline=self.timeline)

    @property
    def _render_state(self) -> RenderState:
        appearance, state = self.shift.game.appearance, self.state
        return RenderState(
            appearance.palette, appearance.ink, appearance.key_labels, paused=not self.is_running,
            speed=state.speed_name, script=state.script, is_editable=state.is_editable, scored=state.scored,
            focus=self.focus or state.focused_node,
        )  # fmt: skip
