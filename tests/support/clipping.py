"""Detects clipped text: shortened with `…`, past the edge of a canvas, under the footer, or overwritten."""

from __future__ import annotations

import re
from collections.abc import Iterator
from contextlib import contextmanager
from unittest import mock

from capgame.i18n import tr
from capgame.render import text as render_text
from capgame.render.canvas import Canvas
from capgame.tui.widgets.canvas_widget import CanvasWidget

MARK = "✂"
# Letters of translated messages (pseudo-language or Chinese). Names, moves and values may have any length.
LETTER = re.compile("[áéîõüýÁÉÎÕÜÝ\u4e00-\u9fff]")
LINE_STARTS_WITH_PUNCTUATION = re.compile("(?:^|  |[│▌▐] ?)[，。、；：！？）」』”》]", re.MULTILINE)


class ClippedText:
    """`found` maps each clipped line to the screen that it was on."""

    def __init__(self) -> None:
        self.found: dict[str, str] = {}
        self._ends: set[str] = set()  # the visible ends of shortened texts

    def look(self, canvas: Canvas) -> None:
        text = canvas.text() + MARK * (getattr(canvas, "lowest", -1) >= canvas.height)
        for line in text.splitlines():
            offers_rest = f" !  {tr('game.more')}" in line
            if (
                MARK in line
                or LINE_STARTS_WITH_PUNCTUATION.search(line)
                or ("…" in line and not offers_rest and any(end in line for end in self._ends))
            ):
                self.found.setdefault(line.strip(), text)

    def shortened(self, text: str, shown_text: str) -> None:
        if LETTER.search(text[len(shown_text) :]):
            self._ends.add(shown_text[-12:] + "…")


@contextmanager
def watch_for_clipping() -> Iterator[ClippedText]:
    """Check everything that the game displays inside the block."""
    cuts = ClippedText()
    first_cells, more, put, paste, show = (
        render_text.first_cells,
        render_text._append_ellipsis,
        Canvas.put,
        Canvas.paste,
        CanvasWidget.show,
    )

    def clipped(text, width):
        cuts.shortened(text, shown_text := first_cells(text, width))
        return shown_text

    hard_wrap = render_text.hard_wrap

    def splitting(*args):  # the rest goes on the next line
        with mock.patch.object(render_text, "first_cells", first_cells):
            return hard_wrap(*args)

    def goes_on(line):
        cuts._ends.add((extended := more(line))[-13:])
        return extended

    def marking(canvas, x, y, text, *style, **named):
        text, row = render_text.split_cells(str(text)), canvas._chars[y] if 0 <= y < canvas.height else []
        under = [(was, now) for was, now in zip(row[max(x, 0) :], text[max(-x, 0) :], strict=False) if was != now]
        covers = any(LETTER.match(was) for was, _ in under)
        beyond = row and LETTER.search("".join([*text[: max(-x, 0)], *text[max(canvas.width - x, 0) :]]))
        end = put(canvas, x, y, "".join(text), *style, **named)
        if y >= canvas.height - 1 and LETTER.search("".join(text)):
            canvas.lowest = max(y, getattr(canvas, "lowest", 0))
        if covers or beyond:
            put(canvas, max(x, 0) if covers or x < 0 else canvas.width - 1, y, MARK)
        return end

    def pasting(canvas, x, y, other):
        paste(canvas, x, y, other)
        is_footer = (y, other.height) == (canvas.height - 1, 1)
        if getattr(other, "lowest", -1) >= other.height or (is_footer and hasattr(canvas, "lowest")):
            put(canvas, x, y + other.height - 1, MARK)

    def shown(painting, canvas, *how):
        cuts.look(canvas)
        show(painting, canvas, *how)

    render_text.break_lines.cache_clear()
    with (
        mock.patch.multiple(render_text, first_cells=clipped, _append_ellipsis=goes_on, hard_wrap=splitting),
        mock.patch.multiple(Canvas, put=marking, paste=pasting),
        mock.patch.object(CanvasWidget, "show", shown),
    ):
        yield cuts
