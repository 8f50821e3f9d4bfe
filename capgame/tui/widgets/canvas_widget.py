"""A widget that shows a canvas and sends only the lines that changed.

Terminals are slower than painting, and Textual resends a dirty line from the widget's left edge, so each line is
compared with its previous contents. Every segment has a style, because one without crashes under NO_COLOR. Click
targets are stored in the style's `hit` metadata.
"""

from __future__ import annotations

from collections.abc import Sequence
from functools import lru_cache

from rich.segment import Segment
from rich.style import Style
from textual.geometry import Region
from textual.strip import Strip
from textual.widget import Widget

from capgame.render.canvas import Canvas, ClickTarget, StyledRun, diff_runs
from capgame.tui.textual_internals.common import DirectUpdate


class CanvasWidget(Widget):
    """A rectangle of cells whose contents are replaced by `show`."""

    DEFAULT_CSS = "CanvasWidget { position: absolute; }"
    ALLOW_SELECT = False

    def __init__(self, id: str | None) -> None:  # noqa: A002 (Textual's own name)
        super().__init__(id=id)
        self._shown: Canvas | None = None
        self._lines: list[list[StyledRun]] = []
        self._strips: list[Strip | None] = []  # built from `_lines` on demand
        self._uncovered_rows: frozenset[int] | None = frozenset()  # rows for direct updates; None: not computed yet

    def on_mount(self) -> None:
        self.screen.screen_layout_refresh_signal.subscribe(self, self._laid_out, immediate=True)

    def _laid_out(self, _: object) -> None:
        self._uncovered_rows = None

    def place(self, x: int, y: int, width: int, height: int) -> None:
        self._uncovered_rows = frozenset()  # no direct updates until the new layout is applied
        self.styles.offset = (x, y)
        self.styles.width = width
        self.styles.height = height

    def show(self, canvas: Canvas, direct_update: DirectUpdate | None = None) -> None:
        """Show a canvas, skipping unchanged lines. Uncovered rows go to `direct_update`, bypassing Textual."""
        previous, self._shown = self._shown, canvas
        if previous is None or (previous.width, previous.height) != (canvas.width, canvas.height):
            self._load(canvas)
            self.refresh()
            return
        rows = [y for y in range(canvas.height) if not canvas.same_line(y, previous)]
        if rows and direct_update is not None and self._uncovered_rows is None:
            self._uncovered_rows = direct_update.uncovered_rows(self)
        left, top = self.region.offset if rows else (0, 0)
        dirty = []
        for y in rows:
            old_runs = self._lines[y]
            self._lines[y] = canvas.line_runs(y)
            self._strips[y] = None
            if direct_update is None or self._uncovered_rows is None or y not in self._uncovered_rows:
                dirty.append(Region(0, y, canvas.width, 1))
            else:
                x, runs = diff_runs(self._lines[y], old_runs)
                direct_update.add(left + x, top + y, to_strip(runs))
        if dirty:
            self.refresh(*dirty)

    def _load(self, canvas: Canvas) -> None:
        """Replace all lines without asking for a repaint."""
        self._shown, self._lines, self._strips = canvas, canvas.lines(), [None] * canvas.height

    def invalidate(self) -> None:
        """Repaint the next canvas in full."""
        self._shown = None

    def render_lines(self, crop: Region) -> list[Strip]:
        """Return the painted lines directly.

        Textual calls this in every frame and would apply borders, padding and filters, none of which a canvas needs.
        """
        lines = [self.render_line(y) for y in range(crop.y, crop.bottom)]
        if crop.x == 0 and all(line.cell_length == crop.width for line in lines):
            return lines
        return [line.crop_extend(crop.x, crop.right, Style()) for line in lines]

    def render_line(self, y: int) -> Strip:
        if y >= len(self._lines):
            return Strip.blank(self.size.width, Style())
        strip = self._strips[y] = self._strips[y] or to_strip(self._lines[y])
        return strip


def click_target(style: Style) -> ClickTarget | None:
    """Return the click target stored in a cell's style, if any."""
    target: ClickTarget | None = style.meta.get("hit")
    return target


def to_strip(runs: Sequence[StyledRun]) -> Strip:
    return Strip([Segment(run.text, _run_style(run)) for run in runs], sum(run.width for run in runs))


def _run_style(run: StyledRun) -> Style:
    return _cached_style(run.fg, run.bg, run.bold, run.underline, run.reverse, run.strike, run.meta)


@lru_cache(4096)
def _cached_style(
    fg: str | None, bg: str | None, bold: bool, underline: bool, reverse: bool, strike: bool, target: ClickTarget | None
) -> Style:  # fmt: skip
    meta = {"hit": target} if target is not None else None
    return Style(
        color=fg, bgcolor=bg, bold=bold, underline=underline, reverse=reverse, strike=strike or None, meta=meta
    )
