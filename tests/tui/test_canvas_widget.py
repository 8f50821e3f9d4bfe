"""`CanvasWidget` when it isn't on a screen."""

from __future__ import annotations

from capgame.render.canvas import Canvas
from capgame.render.palette import MONOCHROME_PALETTE
from capgame.tui.widgets.canvas_widget import CanvasWidget


def test_detached_widget_accepts_another_frame() -> None:
    """A shift's last frame may arrive after its screen has closed."""
    painting = CanvasWidget("map")
    painting._laid_out(None)
    for word in ("n1", "n2"):
        canvas = Canvas(10, 2, MONOCHROME_PALETTE)
        canvas.put(0, 0, word)
        painting.show(canvas)
    assert painting.render_line(0).text.startswith("n2")
