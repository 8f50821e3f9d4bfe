"""The logs in the table of replicas. An index has the same column in every row.

      #1        #2        #3
     [ 1 ]   ( 2 x=7 ) ( 4 x=8 )
     [ 1 ]   [ 3 x=9 ]*            * replaced (2 x=7)

A cell has its entry's term, in that term's colour. Square brackets mean that the node knows the entry to be committed,
and round ones that it doesn't. A node that keeps no commit index has no brackets. A star marks an overwritten entry.
"""

from __future__ import annotations

from bisect import insort
from collections.abc import Mapping, Sequence
from typing import NamedTuple

from capgame.i18n import tr
from capgame.render.canvas import Canvas, Rect
from capgame.render.palette import Palette
from capgame.render.replicas.rows import TableRow
from capgame.render.text import clip, pad, text_width
from capgame.views.store_picture import EntryView, LogView

OVERWRITE_MARK = "*"
_OMISSION = ".."  # in ASCII, an ellipsis would be a tilde
_MAX_COMMAND_WIDTH = 12
_ROOMY_PADDING = 2
_BRACKETS = {True: ("[", "]"), False: ("(", ")"), None: (" ", " ")}  # by whether the entry is committed


class _Column(NamedTuple):
    x: int
    width: int
    follows_omission: bool


class _CellStyle(NamedTuple):
    has_commands: bool
    padding: int


def draw_log_columns(canvas: Canvas, area: Rect, rows: Sequence[TableRow]) -> int:
    """Draw the indexes in the first row of `area`, and each row's entries. Return the column after them."""
    logs = [row.store.log for row in rows if row.store.log is not None]
    style, widths = _choose_cells(logs, area.width)
    columns = _place_columns(widths, area.x)
    has_room_for_sign = all(len(str(index)) < column.width for index, column in columns.items())
    sign = "#" if has_room_for_sign else ""
    for index, column in columns.items():
        canvas.put(column.x, area.y, pad(f"{sign}{index}", column.width, str.center), canvas.palette.muted)
        if column.follows_omission:
            _draw_omission(canvas, column, area.y)
    end = max((column.x + column.width + 1 for column in columns.values()), default=area.x)
    for row in rows:
        log = row.store.log
        if log is None:
            continue
        if not log.last and not log.overwritten:
            end = max(end, canvas.put(area.x, row.y, tr("screens.log-empty"), canvas.palette.muted))
        _draw_log(canvas, row, log, columns, style)
    return end


def describe_overwrite(log: LogView) -> tuple[str, ...]:
    """Return the wordings of the footnote on the entries that a log has just discarded, longest first."""
    entries = log.overwritten.values()
    in_full = " ".join(f"({_entry_text(entry, has_commands=True)})" for entry in entries)
    terms = " ".join(f"({entry.term})" for entry in entries)
    distinct_terms = " ".join(dict.fromkeys(f"({entry.term})" for entry in entries))
    lists = in_full, terms, f"{len(entries)}×{distinct_terms}", f"×{len(entries)}", ""
    return tuple(f"{OVERWRITE_MARK} {tr('stores.replaced', entries=listed)}".strip() for listed in lists)


def term_colours(palette: Palette, term: int) -> tuple[str, str]:
    """Return a term's colour and a dark tint of it. They repeat after five terms, and the number tells those apart."""
    colours = (
        (palette.data, palette.chip),
        (palette.you, palette.you_band),
        (palette.unanswered, palette.unanswered_band),
        (palette.wrong, palette.wrong_band),
        (palette.ok, palette.chip_leads),
    )
    return colours[term % len(colours)]


def _choose_cells(logs: Sequence[LogView], room: int) -> tuple[_CellStyle, dict[int, int]]:
    """Return the fullest style that keeps the essential indexes in view, and the width at each index that fits."""
    essential, nearby = logs[0].indexes
    wanted = (*essential, *nearby)
    has_commands = any(entry.command for log in logs for entry in log.entries.values())
    choices = [(_CellStyle(has_commands, _ROOMY_PADDING), wanted)]
    if has_commands:
        choices.append((_CellStyle(has_commands=True, padding=0), essential))
    for style, needed in choices:
        widths = _fitting_widths(logs, wanted, style, room)
        if all(index in widths for index in needed):
            return style, widths
    briefest = _CellStyle(has_commands=False, padding=0)
    return briefest, _fitting_widths(logs, wanted, briefest, room)


def _fitting_widths(logs: Sequence[LogView], wanted: Sequence[int], style: _CellStyle, room: int) -> dict[int, int]:
    """Return the width of the column for each of the first wanted indexes, as many as fit."""
    widths: dict[int, int] = {}
    indexes: list[int] = []
    for index in wanted:
        texts = [_entry_text(log.entries[index], style.has_commands) for log in logs if index in log.entries]
        inside = max(map(text_width, texts), default=1) + style.padding
        width = max(inside + len("[]"), len(str(index)))
        insort(indexes, index)
        omissions = sum(later - earlier > 1 for earlier, later in zip([0, *indexes], indexes, strict=False))
        if sum(widths.values()) + width + len(indexes) + omissions * (len(_OMISSION) + 1) > room:
            break
        widths[index] = width
    return widths


def _place_columns(widths: Mapping[int, int], x: int) -> dict[int, _Column]:
    columns = {}
    for index in sorted(widths):
        follows_omission = index > 1 and index - 1 not in widths
        if follows_omission:
            x += len(_OMISSION) + 1
        columns[index] = _Column(x, widths[index], follows_omission)
        x += widths[index] + 1
    return columns


def _entry_text(entry: EntryView, has_commands: bool) -> str:
    if has_commands and entry.command:
        return f"{entry.term} {clip(entry.command, _MAX_COMMAND_WIDTH)}"
    return str(entry.term)


def _draw_log(canvas: Canvas, row: TableRow, log: LogView, columns: Mapping[int, _Column], style: _CellStyle) -> None:
    previous = 0
    for index, column in columns.items():
        if column.follows_omission and log.last > previous:
            _draw_omission(canvas, column, row.y)
        if index in log.entries:
            is_committed = None if log.committed is None else index <= log.committed
            _draw_entry(canvas, row, column, log.entries[index], style, is_committed=is_committed)
        elif index <= log.last:  # it is compacted into a snapshot
            canvas.put(column.x, row.y, pad("·", column.width, str.center), canvas.palette.muted)
        if index in log.overwritten:
            canvas.put(column.x + column.width, row.y, OVERWRITE_MARK, canvas.palette.fault, bold=True)
        previous = index


def _draw_omission(canvas: Canvas, column: _Column, y: int) -> None:
    canvas.put(column.x - len(_OMISSION) - 1, y, _OMISSION, canvas.palette.muted)


def _draw_entry(
    canvas: Canvas, row: TableRow, column: _Column, entry: EntryView, style: _CellStyle, *, is_committed: bool | None
) -> None:
    """Draw a committed entry as a solid block, and any other as text on a tint."""
    palette = canvas.palette
    colour, tint = term_colours(palette, entry.term)
    opening, closing = _BRACKETS[is_committed]
    text = opening + pad(_entry_text(entry, style.has_commands), column.width - 2, str.center) + closing
    foreground, background = (palette.background, colour) if is_committed else (palette.text, tint)
    canvas.put(column.x, row.y, text, foreground, background, bold=True)
    if canvas.mode.coloured and not is_committed:
        canvas.put(column.x, row.y, opening, colour, bold=True)
        canvas.put(column.x + column.width - 1, row.y, closing, colour, bold=True)
    if canvas.mode.coloured and row.is_tall:
        canvas.put(column.x, row.y + 1, "▀" * column.width, background)
