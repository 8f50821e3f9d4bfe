"""Wraps styled text to a width, and remembers where in the text each piece came from, so that it can be selected.

1. A newline ends a paragraph. Paragraphs wrap by the rules of `text.py`.
2. `COLUMN` ends a label. Labels line up in columns, and what follows the last one wraps beside them.
3. `SPACER` and `RULE` push the rest of their paragraph to the right edge, if all of it fits in one line.
4. A span with a background, such as a key cap, is never split.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from enum import Enum, auto
from functools import cached_property
from itertools import groupby, pairwise, zip_longest
from typing import NamedTuple

from capgame.render.canvas import Span
from capgame.render.text import break_lines, hard_wrap, text_width, to_printable


class Gap(Enum):
    """Space whose width the layout decides. These are not characters, so a level's text cannot contain them."""

    COLUMN = auto()
    SPACER = auto()
    RULE = auto()


type StyledText = str | Span | Gap | Sequence[StyledText]

COLUMN, SPACER, RULE = Gap.COLUMN, Gap.SPACER, Gap.RULE
NEXT_LINE: StyledText = ("\n", COLUMN)  # continues beside the label above
NO_BREAK_SPACE = "\u00a0"
COLUMN_GAP = 2  # after a label; one less after a single character, such as a bullet
_FILLS = {SPACER: Span(" "), RULE: Span("─", "faint")}


class Piece(NamedTuple):
    """A part of a line. `offset` is the index of its first character in the paragraph; None for padding."""

    span: Span
    offset: int | None = None


class Line(NamedTuple):
    paragraph: int
    pieces: list[Piece]


class _Paragraph:
    """`spans` has the span that each character of `text` came from. In `text`, a gap is two spaces."""

    def __init__(self) -> None:
        self.text = ""
        self.spans: list[Span] = []
        self.fill_at: int | None = None  # where a `SPACER` or a `RULE` is
        self.column_starts = [0]

    @cached_property
    def labels(self) -> list[str]:
        return [self.text[start : end - COLUMN_GAP] for start, end in pairwise(self.column_starts)]

    @property
    def rest(self) -> str:
        return self.text[self.column_starts[-1] :]

    def append(self, text: str, span: Span) -> None:
        self.text += text
        self.spans += [span] * len(text)

    def pieces(self, start: int, end: int) -> Iterator[Piece]:
        """Yield these characters, joining neighbours that have the same style."""
        for span, group in groupby(self.spans[start:end]):
            stop = start + len(list(group))
            yield Piece(Span(self.text[start:stop].replace(NO_BREAK_SPACE, " "), *span[1:]), start)
            start = stop


class Flow:
    """Styled text that can be wrapped to any width."""

    def __init__(self, text: StyledText) -> None:
        self._paragraphs = _split_paragraphs(text)
        labels = ([*map(text_width, paragraph.labels)] for paragraph in self._paragraphs)
        self._column_widths = [
            max(column) + min(max(column), COLUMN_GAP) for column in zip_longest(*labels, fillvalue=0)
        ]
        self._lines: dict[int, list[Line]] = {}

    @property
    def plain(self) -> str:
        """The text without styles, with a line for each paragraph."""
        return "\n".join(paragraph.text for paragraph in self._paragraphs).replace(NO_BREAK_SPACE, " ")

    @property
    def width(self) -> int:
        """The width at which nothing wraps."""
        rows = self._paragraphs
        return max((sum(self._column_widths[: len(row.labels)]) + text_width(row.rest) for row in rows), default=0)

    def lines(self, width: int) -> list[Line]:
        if width not in self._lines:
            self._lines[width] = [
                Line(index, pieces)
                for index, paragraph in enumerate(self._paragraphs)
                for pieces in self._wrap_row(paragraph, max(2, width))
            ]
        return self._lines[width]

    def _wrap_row(self, paragraph: _Paragraph, width: int) -> Iterator[list[Piece]]:
        labels, rest = paragraph.labels, paragraph.rest
        indent = sum(self._column_widths[: len(labels)])
        if indent + min(text_width(rest), max(2, width // 3)) > width:  # the labels leave no room beside them
            yield from _wrap(paragraph, 0, width)
            return
        head: list[Piece] = []
        start = 0
        for label, column_width in zip(labels, self._column_widths, strict=False):
            head += paragraph.pieces(start, start + len(label))
            head.append(Piece(Span(" " * (column_width - text_width(label)))))
            start += len(label) + COLUMN_GAP
        for pieces in _wrap(paragraph, start, width - indent):
            yield head + pieces
            head = [Piece(Span(" " * indent))] if indent else []


class ShellFlow(Flow):
    """Fills each line and ends it in a backslash, so that a shell joins the lines again."""

    def _wrap_row(self, paragraph: _Paragraph, width: int) -> Iterator[list[Piece]]:
        start = 0
        for row in hard_wrap(paragraph.text, width - 1) or [""]:
            end = start + len(row)
            yield [*paragraph.pieces(start, end), Piece(Span("\\" * (end < len(paragraph.text))))]
            start = end


def join_styled(separator: StyledText, parts: Iterable[StyledText]) -> list[StyledText]:
    """Like `str.join`, leaving out empty parts."""
    return [item for part in parts if part for item in (separator, part)][1:]


def unbroken(text: StyledText) -> StyledText:
    """Return text that does not wrap at its spaces."""
    return [
        span._replace(text=span.text.replace(" ", NO_BREAK_SPACE)) if isinstance(span, Span) else span
        for span in flatten(text)
    ]


def flatten(text: StyledText) -> Iterator[Span | Gap]:
    if isinstance(text, Gap):
        yield text
    elif isinstance(text, Span):
        yield text if type(text.text) is str else text._replace(text=str(text.text))  # a lazy translation
    elif isinstance(text, list | tuple):
        for part in text:
            yield from flatten(part)
    else:
        yield Span(str(text))


def _split_paragraphs(text: StyledText) -> list[_Paragraph]:
    paragraphs = [_Paragraph()]
    for span in flatten(text):
        last = paragraphs[-1]
        if span is COLUMN:
            last.append(" " * COLUMN_GAP, Span(""))
            last.column_starts.append(len(last.text))
        elif isinstance(span, Gap):
            last.fill_at = len(last.text)
            last.append(" " * COLUMN_GAP, _FILLS[span])
        else:
            for index, part in enumerate(span.text.expandtabs(1).split("\n")):
                if index:
                    paragraphs.append(_Paragraph())
                printable = to_printable(part)
                paragraphs[-1].append(printable.replace(" ", NO_BREAK_SPACE) if span.bg else printable, span)
    return paragraphs if paragraphs[0].text or paragraphs[1:] else []


def _wrap(paragraph: _Paragraph, start: int, width: int) -> Iterator[list[Piece]]:
    """Yield the lines of the paragraph from the character at `start` on."""
    text, end = paragraph.text[start:], len(paragraph.text)
    spare = width - text_width(text)
    if spare < 0:
        for line in break_lines(text, width):
            start = paragraph.text.index(line, start)
            yield [*paragraph.pieces(start, start + len(line))]
            start += len(line)
    elif paragraph.fill_at is None or paragraph.fill_at < start:
        yield [*paragraph.pieces(start, end)]
    else:
        fill, after = paragraph.spans[paragraph.fill_at], paragraph.fill_at + COLUMN_GAP
        character = fill.text
        padding = Span(" " + character * spare + (" " if after < end else character), fill.fg)
        yield [*paragraph.pieces(start, paragraph.fill_at), Piece(padding), *paragraph.pieces(after, end)]
