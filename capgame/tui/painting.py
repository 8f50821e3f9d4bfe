"""A widget that shows a canvas: it keeps the lines, and only what has changed of them is sent.

Theory: a terminal is slower than any painter, and Textual sends a dirty line again from the widget's left edge. So the
cells of a line are compared with the old ones, and a line that reads the same is not dirty. Every segment carries a
style (one without crashes under NO_COLOR), and where a click means something, the meaning is the style's `hit`.
"""

from __future__ import annotations

import os
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from functools import lru_cache

from rich.console import Console, ConsoleOptions, RenderResult
from rich.segment import Segment
from rich.style import Style
from textual.color import Color
from textual.filter import LineFilter
from textual.geometry import Region
from textual.strip import Strip
from textual.theme import Theme
from textual.widget import Widget

from capgame.draw.canvas import ENTER, GLYPHS, Canvas, Ink, Meta, Run, changed
from capgame.draw.palette import CAP_DAY, CAP_NIGHT, Palette


class Painting(Widget):
    """A rectangle of cells. `show(canvas)` replaces what is there."""

    DEFAULT_CSS = "Painting { position: absolute; }"
    ALLOW_SELECT = False

    def __init__(self, id: str) -> None:  # noqa: A002 (Textual's own name)
        super().__init__(id=id)
        self._shown: Canvas | None = None
        self._lines: list[list[Run]] = []
        self._strips: list[Strip | None] = []  # of these lines, once Textual has asked for them
        self._open: frozenset[int] | None = frozenset()  # rows that can be written straight; None: not known yet

    def on_mount(self) -> None:
        self.screen.screen_layout_refresh_signal.subscribe(self, self._laid_out, immediate=True)

    def _laid_out(self, _: object) -> None:
        self._open = None

    def place(self, x: int, y: int, width: int, height: int) -> None:
        self._open = frozenset()  # until it stands there
        self.styles.offset = (x, y)
        self.styles.width = width
        self.styles.height = height

    def show(self, canvas: Canvas, straight: Straight | None = None) -> None:
        """Show a canvas; lines that read as before are left alone. `straight` gets what need not go through Textual."""
        before, self._shown = self._shown, canvas
        if before is None or (before.width, before.height) != (canvas.width, canvas.height):
            self._lines, self._strips = canvas.lines(), [None] * canvas.height
            self.refresh()
            return
        rows = [y for y in range(canvas.height) if not canvas.same_line(y, before)]
        if rows and straight is not None and self._open is None:
            self._open = straight.open_rows(self)
        left, top = self.region.offset if rows else (0, 0)
        dirty = []
        for y in rows:
            was, self._lines[y], self._strips[y] = self._lines[y], canvas.line_runs(y), None
            if straight is None or self._open is None or y not in self._open:
                dirty.append(Region(0, y, canvas.width, 1))
            else:
                x, runs = changed(self._lines[y], was)
                straight.add(left + x, top + y, _strip(runs))
        if dirty:
            self.refresh(*dirty)

    def forget(self) -> None:
        """Take nothing for granted: the next canvas is shown whole."""
        self._shown = None

    def render_lines(self, crop: Region) -> list[Strip]:
        """See Widget: straight from what was painted.

        Textual asks every widget in every frame, and would look for borders, padding and filters; there are none, and
        without colour a canvas has none to filter out.
        """
        lines = [self.render_line(y) for y in range(crop.y, crop.bottom)]
        if crop.x == 0 and all(line.cell_length == crop.width for line in lines):
            return lines
        return [line.crop_extend(crop.x, crop.right, Style()) for line in lines]

    def render_line(self, y: int) -> Strip:
        """See Widget: one line, as it was last shown."""
        if y >= len(self._lines):
            return Strip.blank(self.size.width, Style())
        strip = self._strips[y] = self._strips[y] or _strip(self._lines[y])
        return strip


def hit_of(style: Style) -> Meta | None:
    """What a click on a cell of this style means."""
    hit: Meta | None = style.meta.get("hit")
    return hit


def _strip(runs: Sequence[Run]) -> Strip:
    return Strip([Segment(run.text, _style(run)) for run in runs], sum(run.width for run in runs))


def _style(run: Run) -> Style:
    return _style_of(run.fg, run.bg, run.bold, run.underline, run.reverse, run.meta)


@lru_cache(4096)
def _style_of(
    fg: str | None, bg: str | None, bold: bool, underline: bool, reverse: bool, hit: Meta | None
) -> Style:  # fmt: skip
    meta = {"hit": hit} if hit is not None else None
    return Style(color=fg, bgcolor=bg, bold=bold, underline=underline, reverse=reverse, meta=meta)


# ── What has changed on a screen, straight to the terminal.
#
# Theory: in a running shift some cells of the map change in every frame. Through Textual they go by messages, a timer
# and a compositor that cuts each line anew out of all widgets, which takes longer than to paint them, and the whole
# line is sent. So what nothing else lies over is written at once. The rest, and whatever is painted for another reason,
# is the compositor's: it asks the same widgets, and never paints another picture.


class Straight:
    """What is written in one frame: strips, and where they begin."""

    def __init__(self, widget: Widget) -> None:
        self._app, self._display = widget.app, widget.app._display
        self._seen = widget.screen._compositor.visible_widgets
        self._strips: list[tuple[int, int, Strip]] = []

    def open_rows(self, widget: Widget) -> frozenset[int]:
        """The rows of a widget that no other has a part in, above it or under it."""
        own = widget.region
        others = [region for other, (region, _) in self._seen.items() if other not in (widget, widget.screen)]
        shared = [region.intersection(own) for region in others if region.overlaps(own)]
        return frozenset(range(own.height)).difference(*(range(part.y - own.y, part.bottom - own.y) for part in shared))

    def add(self, x: int, y: int, strip: Strip) -> None:
        self._strips.append((x, y, strip))

    def send(self) -> None:
        if self._strips:
            self._display(self._app.screen, self)

    def __rich_console__(self, console: Console, _: ConsoleOptions) -> RenderResult:
        """Then the cursor goes back to where somebody types."""
        cursor = self._app.cursor_position
        parts = [*self._strips, (cursor.x, cursor.y, Strip([]))]
        yield Segment("".join([f"\x1b[{y + 1};{x + 1}H{strip.render(console)}" for x, y, strip in parts]))


def straight(widget: Widget) -> Straight | None:
    """Nothing where another screen lies over the widget's, Textual waits with what it paints, or the game ends; nor
    where a later Textual has other names for its own parts: then all goes through its compositor."""
    try:
        seen = widget.is_attached and widget.screen.is_active and not widget.app._batch_count
        return Straight(widget) if seen else None
    except AttributeError:
        return None


# ── What the game wears: our two themes, the palette of whichever theme is on, and the ink that suits the terminal.

NIGHT, DAY = "cap-night", "cap-day"
_FAINT, _STANDS_OUT = 0.5, 0.12  # differences in brightness: of words from their ground, and of that from the widget's
ASCII_TERMS = frozenset({"dumb", "linux", "vt100", "vt220", "ansi"})


def themes() -> tuple[Theme, Theme]:
    """Ours: by night and by day."""
    return _theme(NIGHT, CAP_NIGHT, dark=True), _theme(DAY, CAP_DAY, dark=False)


def _theme(name: str, colours: Mapping[str, str], *, dark: bool) -> Theme:
    return Theme(
        name=name,
        dark=dark,
        primary=colours["primary"],
        accent=colours["primary"],
        success=colours["success"],
        warning=colours["warning"],
        error=colours["error"],
        foreground=colours["foreground"],
        background=colours["background"],
        surface=colours["surface"],
        panel=colours["panel"],
        variables={"wrong": colours["wrong"]},
    )


class _InAscii(LineFilter):
    """Borders, scrollbars and marks of Textual's widgets. What somebody writes in them stays as it is."""

    def apply(self, segments: list[Segment], background: Color) -> list[Segment]:  # noqa: ARG002 (Textual's)
        """See LineFilter."""
        return [segment._replace(text=segment.text.translate(GLYPHS)) for segment in segments]


class _InOneInk(LineFilter):
    """Textual's widgets as our canvases are without colour: the terminal's own, and reversed where a cell stood out."""

    def apply(self, segments: list[Segment], background: Color) -> list[Segment]:
        """See LineFilter."""
        return [segment._replace(style=_uncoloured(segment.style, background)) for segment in segments]


def _uncoloured(style: Style | None, background: Color) -> Style:
    if style is None:
        return Style()
    ground = Color.from_rich_color(style.bgcolor) if style.bgcolor else background
    faint = style.color is not None and abs(Color.from_rich_color(style.color).brightness - ground.brightness) < _FAINT
    stands_out = abs(ground.brightness - background.brightness) > _STANDS_OUT
    return style.without_color + Style(reverse=stands_out != bool(style.reverse), dim=faint and not stands_out)


IN_ASCII, IN_ONE_INK = _InAscii(), _InOneInk()


def caps_in(ink: Ink, caps: Mapping[str, str]) -> Mapping[str, str]:
    """The caps that are called otherwise on the screen: those that were moved, and in ascii `enter`."""
    return {ENTER: "enter", **caps} if ink is Ink.ASCII else caps


def ink_of(*, no_color: bool, colours: int, environment: Mapping[str, str] = os.environ) -> Ink:
    """The ink that suits: ascii where glyphs are lacking, lines where colours are. `colours`: how many there are."""
    if environment.get("TERM", "") in ASCII_TERMS or not _speaks_utf8(environment):
        return Ink.ASCII
    if no_color or colours <= 16:
        return Ink.LINE
    return Ink.FULL


def _speaks_utf8(environment: Mapping[str, str]) -> bool:
    """Whether the locale can say our glyphs; one that says nothing is believed to."""
    said = next((environment[name] for name in ("LC_ALL", "LC_CTYPE", "LANG") if environment.get(name)), "")
    return not said or "UTF" in said.upper()


@dataclass(frozen=True, slots=True)
class Appearance:
    palette: Palette
    ink: Ink
    reduced_motion: bool = False
    caps: Mapping[str, str] = field(default_factory=dict)  # keys that the player has moved: what stands on them now

    def canvas(self, width: int, height: int) -> Canvas:
        return Canvas(width, height, self.palette, self.ink)
