"""A grid of styled terminal cells. Text, boxes and braille dots are drawn on it, and it is read back as styled runs.

Rules:
1. Every drawing method clips to the canvas, so callers need not check bounds.
2. A cell is one terminal column. A wide character occupies its first cell and leaves the second one empty; if one half
   is overwritten, the other becomes a space (see `text.py`).
3. Control characters become `?`. Text from levels, replays and node names reaches the screen only through this class.
4. Text keeps the background and the click target (`meta`) of the cells under it, unless it brings its own.
5. Later drawing wins, except between braille dots, where the higher priority decides the cell's colour.
6. Without colour, runs carry no colours, and a bright background becomes reverse video (`StyledRun.reverse`).

Repainting 15 times a second must be cheap, so rows are plain lists and methods assign slices of them.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping, Sequence
from functools import lru_cache
from itertools import takewhile
from types import MappingProxyType
from typing import Any, NamedTuple

from capgame.render.glyphs import BRAILLE_BASE, RenderMode, to_ascii
from capgame.render.palette import MONOCHROME_PALETTE, Palette
from capgame.render.text import split_cells, text_width

ClickTarget = tuple[str, str]  # kind and value: ("node", "n1"), ("verb", "route"), ("second", "24")

BOLD = 1
UNDERLINE = 2
STRIKE = 4
_LINED = UNDERLINE | STRIKE  # these show on a space too
_BRAILLE_BITS = ((0x01, 0x08), (0x02, 0x10), (0x04, 0x20), (0x40, 0x80))  # indexed by dot row, then dot column


class Rect(NamedTuple):
    """A rectangle of cells."""

    x: int
    y: int
    width: int
    height: int

    @property
    def right(self) -> int:
        """The first column outside the rectangle, on its right."""
        return self.x + self.width

    @property
    def bottom(self) -> int:
        """The first row below the rectangle."""
        return self.y + self.height

    def overlaps(self, other: Rect) -> bool:
        """Return whether the two have a cell in common."""
        return self.x < other.right and other.x < self.right and self.y < other.bottom and other.y < self.bottom


class Span(NamedTuple):
    """A piece of text in one style. It is a NamedTuple for speed: thousands are created per second."""

    text: str
    fg: str | None = None
    bold: bool = False
    bg: str | None = None
    meta: ClickTarget | None = None


class StyledRun(NamedTuple):
    """Adjacent cells of one row that share a style. `fg` and `bg` are None in the monochrome modes."""

    text: str
    width: int  # in cells
    fg: str | None
    bg: str | None
    bold: bool = False
    underline: bool = False
    meta: ClickTarget | None = None
    reverse: bool = False
    strike: bool = False


class Canvas:
    """A grid of `width` x `height` cells. In line and ASCII mode, `palette` is replaced by a monochrome one."""

    key_labels: Mapping[str, str] = MappingProxyType({})  # default key label -> the player's rebound label

    def __init__(
        self,
        width: int,
        height: int,
        palette: Palette,
        mode: RenderMode = RenderMode.FULL,
        background: str | None = None,
    ):
        self.width = max(0, width)
        self.height = max(0, height)
        self.mode = mode
        self._coloured = mode.coloured  # cached: it is read for every run
        self.palette = palette if self._coloured else MONOCHROME_PALETTE
        self.background = background if background and mode.coloured else self.palette.background
        rows = range(self.height)
        self._chars = [[" "] * self.width for _ in rows]
        self._fg = [[self.palette.text] * self.width for _ in rows]
        self._bg = [[self.background] * self.width for _ in rows]
        self._attr = [[0] * self.width for _ in rows]
        self._meta: list[list[ClickTarget | None]] = [[None] * self.width for _ in rows]
        self._priority: dict[tuple[int, int], int] = {}

    def put(
        self, x: int, y: int, text: str, fg: str | None = None, bg: str | None = None,
        *, bold: bool = False, underline: bool = False, meta: ClickTarget | None = None,
    ) -> int:  # fmt: skip
        """Write `text` at (x, y). Return the column after it, even if it was clipped."""
        text = str(text)
        cells = text if text.isascii() and text.isprintable() else split_cells(text)
        end = x + len(cells)
        left = x if x > 0 else 0
        right = end if end < self.width else self.width
        if left >= right or not 0 <= y < self.height:
            return end
        count = right - left
        row = self._chars[y]
        if count == len(cells) and row[left] and (right == self.width or row[right]):  # no wide character is split
            row[left:right] = cells
        else:
            _overwrite_cells(row, left, cells, left - x, right - x)
        self._fg[y][left:right] = [fg or self.palette.text] * count
        self._attr[y][left:right] = [bold * BOLD | underline * UNDERLINE] * count
        if bg is not None:
            self._bg[y][left:right] = [bg] * count
        if meta is not None:
            self._meta[y][left:right] = [meta] * count
        return end

    def put_spans(self, x: int, y: int, *parts: Span | str, bg: str | None = None) -> int:
        """Write the parts left to right and return the column after them. `bg` is for parts that have no background."""
        for part in parts:
            if isinstance(part, str):
                part = Span(part)
            x = self.put(x, y, part.text, part.fg, part.bg or bg, bold=part.bold, meta=part.meta)
        return x

    def put_right(self, x: int, y: int, *parts: Span | str, bg: str | None = None) -> int:
        """Write the parts right-aligned, ending in column `x`. Return the column in which they start."""
        start = x + 1 - spans_width(parts)
        self.put_spans(start, y, *parts, bg=bg)
        return start

    def strike(self, x: int, y: int, width: int) -> None:
        """Strike out text that has been written."""
        if 0 <= y < self.height:
            for column in range(max(x, 0), min(x + width, self.width)):
                self._attr[y][column] |= STRIKE

    def fill(self, x: int, y: int, width: int, height: int, bg: str, char: str | None = " ") -> None:
        """Fill a rectangle with `char` on `bg`. With `char=None`, change only the background."""
        left, right = max(x, 0), min(x + width, self.width)
        count = right - left
        if count <= 0:
            return
        for row in range(max(y, 0), min(y + height, self.height)):
            self._bg[row][left:right] = [bg] * count
            if char is not None:
                _overwrite_cells(self._chars[row], left, char * count, 0, count)
                self._attr[row][left:right] = [0] * count

    def soft_box(self, x: int, y: int, width: int, height: int, colour: str) -> None:
        """Draw a filled box with half-cell edges, or an outline in the monochrome modes."""
        if width < 2 or height < 2:
            self.fill(x, y, width, height, colour)
        elif self.mode.coloured:
            self._draw_soft_edges(x, y, width, height, colour)
        else:
            self.fill(x, y, width, height, self.palette.background)
            self.box(x, y, width, height, self.palette.text)

    def _draw_soft_edges(self, x: int, y: int, width: int, height: int, colour: str) -> None:
        self.fill(x + 1, y + 1, width - 2, height - 2, colour)
        self.put(x, y, "▗" + "▄" * (width - 2) + "▖", colour)
        self.put(x, y + height - 1, "▝" + "▀" * (width - 2) + "▘", colour)
        self._put_column(x, y + 1, height - 2, "▐", colour)
        self._put_column(x + width - 1, y + 1, height - 2, "▌", colour)

    def _put_column(self, x: int, y: int, height: int, glyph: str, fg: str) -> None:
        for row in range(max(y, 0), min(y + height, self.height)) if 0 <= x < self.width else ():
            cells = self._chars[row]
            if cells[x] and (x + 1 == self.width or cells[x + 1]):  # no wide character is split
                cells[x] = glyph
            else:
                _overwrite_cells(cells, x, glyph, 0, 1)
            self._fg[row][x], self._attr[row][x] = fg, 0

    def box(self, x: int, y: int, width: int, height: int, fg: str) -> None:
        """Draw a rounded outline, leaving the inside unchanged."""
        if width < 2 or height < 2:
            return
        self.put(x, y, "╭" + "─" * (width - 2) + "╮", fg)
        self.put(x, y + height - 1, "╰" + "─" * (width - 2) + "╯", fg)
        self._put_column(x, y + 1, height - 2, "│", fg)
        self._put_column(x + width - 1, y + 1, height - 2, "│", fg)

    def heading(self, x: int, y: int, width: int, title: str, note: str = "") -> None:
        """Draw a section heading, `TITLE ──────── note`. The note is omitted if it does not fit."""
        after = self.put(x, y, title, self.palette.text, bold=True) + 1
        self.put(after, y, "─" * (x + width - after), self.palette.faint)
        if note and after + text_width(note) <= x + width:
            self.put_right(x + width - 1, y, Span(f" {note}", self.palette.muted))

    def set_click_target(self, rect: Rect, meta: ClickTarget) -> None:
        """Set the click target of every cell in `rect`."""
        left, right = max(rect.x, 0), min(rect.right, self.width)
        if left < right:
            for row in range(max(rect.y, 0), min(rect.bottom, self.height)):
                self._meta[row][left:right] = [meta] * (right - left)

    def set_path_target(self, cells: Iterable[tuple[int, int, int]], meta: ClickTarget) -> None:
        """Make the cells of a line clickable, as `rasterize_line` gives them."""
        for x, y, _ in cells:
            if 0 <= x < self.width and 0 <= y < self.height:
                self._meta[y][x] = meta

    def set_click_targets(self, x: int, y: int, metas: Sequence[ClickTarget]) -> None:
        """Set one click target per cell, from (x, y) rightwards."""
        left, right = max(x, 0), min(x + len(metas), self.width)
        if left < right and 0 <= y < self.height:
            self._meta[y][left:right] = metas[left - x : right - x]

    def dot(self, dot_x: int, dot_y: int, fg: str, priority: int = 0) -> None:
        """Draw one braille dot. In dot coordinates a cell is two dots wide and four high."""
        self.dots(((dot_x >> 1, dot_y >> 2, _BRAILLE_BITS[dot_y & 3][dot_x & 1]),), fg, priority)

    def line(
        self, start: tuple[int, int], end: tuple[int, int], fg: str, priority: int = 0,
        gap: tuple[float, float] | None = None, dash: tuple[int, int] | None = None,
    ) -> None:  # fmt: skip
        """Draw a straight line of braille dots, in dot coordinates.

        `gap` is a (from, to) fraction of the line to leave out. `dash` is an (on, off) pattern in dots.
        """
        self.dots(rasterize_line(start, end, gap, dash), fg, priority)

    def dots(self, cells: Iterable[tuple[int, int, int]], fg: str, priority: int = 0) -> None:
        """Add braille dots given as (column, row, bits). Cells that hold text are skipped."""
        for x, y, bits in cells:
            if not (0 <= y < self.height and 0 <= x < self.width):
                continue
            row = self._chars[y]
            existing = row[x]
            existing_bits = ord(existing) - BRAILLE_BASE if len(existing) == 1 else -1
            if 0 <= existing_bits < 256:
                row[x] = chr(BRAILLE_BASE | existing_bits | bits)
                if priority < self._priority.get((x, y), 0):
                    continue
            elif existing == " ":
                row[x] = chr(BRAILLE_BASE | bits)
            else:
                continue
            self._fg[y][x] = fg
            self._attr[y][x] = 0
            self._priority[x, y] = priority

    def char(self, x: int, y: int) -> str:
        """Return the character at (x, y), or a space if that is outside the canvas."""
        return self._chars[y][x] if 0 <= y < self.height and 0 <= x < self.width else " "

    def copy(self, rows: Collection[int] | None = None) -> Canvas:
        """Return a copy. If `rows` is given, only those rows are copied and writable; the others are shared."""
        copied_rows = range(self.height) if rows is None else [y for y in rows if 0 <= y < self.height]
        clone = self.blank(self.width, 0)
        clone.height = self.height
        for name in ("_chars", "_fg", "_bg", "_attr", "_meta"):
            grid: list[list[Any]] = getattr(self, name)[:]
            for y in copied_rows:
                grid[y] = grid[y][:]
            setattr(clone, name, grid)
        return clone

    def same_cell(self, x: int, y: int, other: Canvas) -> bool:
        """Return whether a cell has the same character and colours on `other`, of equal size. False outside."""
        return (
            0 <= x < self.width
            and 0 <= y < self.height
            and self._chars[y][x] == other._chars[y][x]
            and self._fg[y][x] == other._fg[y][x]
            and self._bg[y][x] == other._bg[y][x]
        )

    def paste(self, x: int, y: int, other: Canvas) -> None:
        """Copy `other` onto this canvas at (x, y), including its styles and click targets."""
        left, right = max(x, 0), min(x + other.width, self.width)
        if left >= right:
            return
        for row in range(max(y, 0), min(y + other.height, self.height)):
            source = row - y
            _overwrite_cells(self._chars[row], left, other._chars[source], left - x, right - x)
            self._fg[row][left:right] = other._fg[source][left - x : right - x]
            self._bg[row][left:right] = other._bg[source][left - x : right - x]
            self._attr[row][left:right] = other._attr[source][left - x : right - x]
            self._meta[row][left:right] = other._meta[source][left - x : right - x]

    def blank(self, width: int, height: int) -> Canvas:
        """Return an empty canvas with the same colours, render mode and key labels."""
        canvas = Canvas(width, height, self.palette, self.mode, self.background)
        canvas.key_labels = self.key_labels
        return canvas

    def lines(self) -> list[list[StyledRun]]:
        """Return the runs of every row. The runs of a row cover its full width."""
        return [self.line_runs(y) for y in range(self.height)]

    def same_line(self, y: int, other: Canvas) -> bool:
        """Return whether row `y` is identical on `other`, of equal size. This is much cheaper than comparing runs."""
        return self._chars[y] is other._chars[y] or (
            self._chars[y] == other._chars[y]
            and self._fg[y] == other._fg[y]
            and self._bg[y] == other._bg[y]
            and self._attr[y] == other._attr[y]
            and self._meta[y] == other._meta[y]
            and self.mode is other.mode
        )

    def line_runs(self, y: int) -> list[StyledRun]:
        """Return row `y` as runs, merging adjacent cells of the same style."""
        if not self.width:
            return []
        text = self._row_cells(y)
        styles = zip(self._fg[y], self._bg[y], self._attr[y], self._meta[y], strict=True)
        runs: list[StyledRun] = []
        start = 0
        run_style = next(styles)
        for x, style in enumerate(styles, 1):
            if style == run_style or not text[x]:  # a wide character takes the style of its first cell
                continue
            # A space shows only its background, so it can join either neighbour that has the same one.
            if style[1] == run_style[1] and style[3] == run_style[3] and not (style[2] | run_style[2]) & _LINED:
                if text[x] == " ":
                    continue
                if "".join(text[start:x]).isspace():
                    run_style = style
                    continue
            runs.append(self._make_run(text[start:x], run_style))
            start = x
            run_style = style
        runs.append(self._make_run(text[start:], run_style))
        return runs

    def text(self) -> str:
        """Return the unstyled text, for golden files, logs and pipes."""
        return "\n".join("".join(self._row_cells(y)).rstrip() for y in range(self.height))

    def click_target_at(self, x: int, y: int) -> ClickTarget | None:
        """Return the click target at (x, y), or None."""
        return self._meta[y][x] if 0 <= y < self.height and 0 <= x < self.width else None

    def _row_cells(self, y: int) -> Sequence[str]:
        """Return the cells of a row; as a string if each is one character, so that a slice needs no joining."""
        row = self._chars[y]
        text = "".join(row)
        if len(text) != self.width or "" in row:
            return [(to_ascii(cell) or " ")[0] for cell in row] if self.mode is RenderMode.ASCII else row
        return to_ascii(text) if self.mode is RenderMode.ASCII else text

    def _make_run(self, cells: Sequence[str], style: tuple[str, str, int, ClickTarget | None]) -> StyledRun:
        text = cells if isinstance(cells, str) else "".join(cells)
        fg, bg, attr, meta = style
        bold = bool(attr & BOLD)
        underline = bool(attr & UNDERLINE)
        if self._coloured:
            return StyledRun(text, len(cells), fg, bg, bold, underline, meta, False, attr >= STRIKE)
        return StyledRun(
            text, len(cells), None, None, bold, underline, meta, bg != self.palette.background, attr >= STRIKE
        )


def diff_runs(line: Sequence[StyledRun], before: Sequence[StyledRun]) -> tuple[int, Sequence[StyledRun]]:
    """Return the first column at which `line` differs from `before`, and the runs that must be redrawn from there."""
    prefix = sum(1 for _ in takewhile(lambda pair: pair[0] == pair[1], zip(line, before, strict=False)))
    end = len(line)
    before_end = len(before)
    while end > prefix + 1 and before_end > prefix and line[end - 1] == before[before_end - 1]:
        end = end - 1
        before_end = before_end - 1
    return sum(run.width for run in line[:prefix]), line[prefix:end]


def _overwrite_cells(row: list[str], left: int, cells: Sequence[str], begin: int, end: int) -> None:
    """Write `cells[begin:end]` into `row` at `left`. A wide character that loses one half becomes a space."""
    right = left + end - begin
    if not row[left]:
        row[left - 1] = " "
    row[left:right] = cells[begin:end]
    if not row[left]:
        row[left] = " "
    if end < len(cells) and not cells[end]:
        row[right - 1] = " "
    if right < len(row) and not row[right]:
        row[right] = " "


def spans_width(parts: Iterable[Span | str]) -> int:
    return sum(text_width(part if isinstance(part, str) else part.text) for part in parts)


@lru_cache(4096)
def rasterize_line(
    start: tuple[int, int], end: tuple[int, int],
    gap: tuple[float, float] | None = None, dash: tuple[int, int] | None = None,
) -> tuple[tuple[int, int, int], ...]:  # fmt: skip
    """Return (column, row, braille bits) for each cell of a line. Cached, because links rarely move between frames."""
    x0, y0 = start
    x1, y1 = end
    steps = max(abs(x1 - x0), abs(y1 - y0)) or 1
    bits: dict[tuple[int, int], int] = {}
    for step in range(steps + 1):
        if gap and gap[0] < step / steps < gap[1]:
            continue
        if dash and step % sum(dash) >= dash[0]:
            continue
        x, y = round(x0 + (x1 - x0) * step / steps), round(y0 + (y1 - y0) * step / steps)
        cell = (x >> 1, y >> 2)
        bits[cell] = bits.get(cell, 0) | _BRAILLE_BITS[y & 3][x & 1]
    return tuple((x, y, mask) for (x, y), mask in bits.items())
