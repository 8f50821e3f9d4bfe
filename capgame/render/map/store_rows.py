"""The rows of a chip that show what its protocol stores.

    log ¹· ²·   ²x=3┃          hint for n2: x=7
           ¹x=1 ¹x=2 dropped   stamped 7.002 s by n1

An index has the same column on every chip. The raised number is the entry's term, and the bar is the commit point.
"""

from __future__ import annotations

from collections.abc import Collection, Mapping
from typing import NamedTuple

from capgame.i18n import tr
from capgame.render.canvas import Canvas, Rect
from capgame.render.glyphs import RenderMode
from capgame.render.text import clip, first_that_fits, text_width
from capgame.views.store_picture import EntryView, LogView, StorePicture

_RAISED_DIGITS = str.maketrans("0123456789", "⁰¹²³⁴⁵⁶⁷⁸⁹")
_MAX_ENTRY_WIDTH = 14
_MIN_LABELLED_WIDTH = 22
_ESSENTIAL_ROWS = 2
_OMISSION = ".."  # in ASCII an ellipsis would look like the mark of a discarded entry


class LogColumn(NamedTuple):
    x: int  # from the chip's left; the cell before it is for the commit point
    width: int
    follows_omission: bool


class LogLayout(NamedTuple):
    label: str
    columns: Mapping[int, LogColumn]  # by index, in order


def essential_rows(store: StorePicture) -> int:
    """Return the rows for which the rest of a chip makes room."""
    log_rows = 1 + bool(store.log.discarded) if store.log else 0
    return min(_ESSENTIAL_ROWS, max(1, log_rows + sum(line.is_unsettled for line in store.lines)))


def wanted_rows(store: StorePicture) -> int:
    log_rows = 1 + bool(store.log.discarded) + bool(store.log.captions) if store.log else 0
    return log_rows + len(store.lines)


def lay_out_logs(stores: Collection[StorePicture], width: int, mode: RenderMode) -> LogLayout:
    """Return the columns that all replicas' logs share, for as many of the most important indexes as fit."""
    logs = [store.log for store in stores if store.log]
    if not logs:
        return LogLayout("", {})
    label = tr("stores.log") if width >= _MIN_LABELLED_WIDTH else ""
    left = text_width(label) + 1
    if label and any(store.is_disk for store in stores):
        left = max(left, text_width(tr("stores.disk")) + 1)
    widest = max(1, min(_MAX_ENTRY_WIDTH, width - left - len(_OMISSION) - 2))
    widths: dict[int, int] = {}
    fitting: dict[int, LogColumn] = {}
    for index in logs[0].indexes:
        entries = [row[index] for log in logs for row in (log.entries, log.discarded) if index in row]
        widths[index] = min(widest, max((text_width(_entry_text(entry, mode)) for entry in entries), default=1))
        columns = _place_columns(widths, left)
        if all(column.x + column.width < width for column in columns.values()):
            fitting = columns
    return LogLayout(label, fitting)


def draw_store_rows(canvas: Canvas, rect: Rect, store: StorePicture, layout: LogLayout) -> None:
    """Draw what a node stores, as far as it fits: its log, any discarded entries, a caption and its other state."""
    palette, log, y = canvas.palette, store.log, rect.y
    if log is not None:
        end = _draw_entries(canvas, rect, log, layout, is_disk=store.is_disk)
        y += 1
        if log.discarded and y < rect.bottom and not log.discarded.keys().isdisjoint(layout.columns):
            _draw_discarded(canvas, rect._replace(y=y), log, layout)
            y += 1
        elif log.discarded:
            entries = " ".join(_entry_text(entry, canvas.mode) for entry in log.discarded.values())
            word = tr("stores.discarded")
            note = first_that_fits(rect.right - end, f" ✕ {entries} {word}", f" ✕ {entries}", f" ✕ {word}", "✕")
            canvas.put(end, rect.y, note, palette.wrong)
        if log.captions and y + len(store.lines) < rect.bottom:
            colour = palette.unanswered if log.last > (log.committed or 0) else palette.muted
            canvas.put(rect.x, y, first_that_fits(rect.width, *log.captions), colour)
            y += 1
    for row, line in zip(range(y, rect.bottom), store.lines, strict=False):
        text = first_that_fits(rect.width, *line.texts) or clip(line.texts[-1], rect.width)
        canvas.put(rect.x, row, text, palette.unanswered if line.is_unsettled else palette.data, bold=line.is_unsettled)


def _place_columns(widths: Mapping[int, int], x: int) -> dict[int, LogColumn]:
    columns = {}
    for index in sorted(widths):
        follows_omission = index > 1 and index - 1 not in widths
        if follows_omission:
            x += len(_OMISSION) + 1
        columns[index] = LogColumn(x, widths[index], follows_omission)
        x += widths[index] + 1
    return columns


def _entry_text(entry: EntryView, mode: RenderMode) -> str:
    if mode is RenderMode.ASCII:
        return f"{entry.term}:{entry.text}"
    return str(entry.term).translate(_RAISED_DIGITS) + entry.text


def _draw_entries(canvas: Canvas, rect: Rect, log: LogView, layout: LogLayout, *, is_disk: bool) -> int:
    """Draw a log's entries in one row, with `┃` after the last committed one. Return the column after the row."""
    palette, y = canvas.palette, rect.y
    label = tr("stores.disk") if is_disk and layout.label else layout.label
    colour = palette.muted if is_disk else palette.data
    end = bar_x = canvas.put(rect.x, y, label, palette.muted)
    if not log.last:
        return canvas.put(end + 1, y, first_that_fits(rect.right - end - 1, tr("screens.log-empty")), palette.muted)
    committed = log.last if log.committed is None else log.committed
    previous = 0
    for index, column in layout.columns.items():
        x = rect.x + column.x
        if column.follows_omission and log.last > previous:
            end = canvas.put(x - len(_OMISSION) - 1, y, _OMISSION, palette.muted)
            if committed > previous:  # between the dots, if only some of the omitted entries are committed
                bar_x = end if committed >= min(log.last, index - 1) else end - 1
                canvas.put(end, y, "." * (end - bar_x), palette.muted)
        if index <= log.last:
            text = _entry_text(log.entries[index], canvas.mode) if index in log.entries else "."  # compacted
            canvas.put(x, y, clip(text, column.width), colour if index <= committed else palette.unanswered)
            end = x + column.width
            bar_x = end if index <= committed else bar_x
        previous = index
    if log.committed is not None:
        canvas.put(bar_x, y, "┃", palette.ok, bold=True)
    return end + 1


def _draw_discarded(canvas: Canvas, rect: Rect, log: LogView, layout: LogLayout) -> None:
    """Not every terminal can strike text out, so the row has a mark or a word too."""
    colour, y = canvas.palette.wrong, rect.y
    columns = {index: column for index, column in layout.columns.items() if index in log.discarded}
    start = end = rect.x + min(column.x for column in columns.values()) - 1
    for index, column in columns.items():
        x, text = rect.x + column.x, clip(_entry_text(log.discarded[index], canvas.mode), column.width)
        end = canvas.put(x - 1, y, f" {text} " if canvas.mode.coloured else f"~{text}~", colour)
        canvas.strike(x, y, text_width(text))
    word = tr("stores.discarded")
    if text_width(word) <= rect.right - end:
        canvas.put(end, y, word, colour)
    else:
        canvas.put(rect.x, y, first_that_fits(start - rect.x, word, "✕"), colour)
