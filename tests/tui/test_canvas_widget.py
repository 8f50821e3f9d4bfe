"""`CanvasWidget` when it isn't on a screen."""

from __future__ import annotations

from types import SimpleNamespace

from capgame.render.canvas import Canvas
from capgame.render.palette import MONOCHROME_PALETTE
from capgame.tui.compat.common import begin_direct_update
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


def test_direct_update_is_skipped_if_textual_internals_are_missing() -> None:
    app = SimpleNamespace(_batch_count=0, _display=print)
    screen = SimpleNamespace(is_active=True, _compositor=SimpleNamespace(visible_widgets={}))
    widget = SimpleNamespace(is_attached=True, app=app, screen=screen)
    assert begin_direct_update(widget)
    for whole, part in ((app, "_batch_count"), (app, "_display"), (screen, "_compositor")):
        known = vars(whole).pop(part)
        assert begin_direct_update(widget) is None
        vars(whole)[part] = known
