"""The debrief's two lists of causes: wrong answers and unserved requests.

    WRONG ANSWERS ─────────────────────── 5 charged, −293 points
    ▸   3 ≠ lost writes               0:23–0:26   −220     by n4
            The first: east12's write k7=v421, acknowledged …
    NOT SERVED ───────────────────── 86 of 3,600, −283 points
       29 – refused, west             0:20–0:23   −104

The selected cause shows its full explanation. The others show as much as fits, and nothing in a narrow list. A list
that is too long scrolls to keep the selected cause visible, and shows how many causes are hidden.
"""

from __future__ import annotations

from dataclasses import dataclass

from capgame.game.scoring.bounds import AvailabilityBound
from capgame.i18n import tr
from capgame.render.canvas import Canvas, Rect, Span, spans_width
from capgame.render.text import clip, pad, text_width, wrap, wrap_whole_sentences
from capgame.values.units import format_clock
from capgame.views.debrief.causes import CauseView
from capgame.views.debrief.view import DebriefView

_MIN_DETAILED_WIDTH = 55  # narrower lists omit times and the explanations of unselected causes
_MAX_SENTENCE_ROWS = 6
_SENTENCE_INDENT = 8


@dataclass(frozen=True, slots=True)
class CauseBlock:
    """A list heading (`cause` is None), or a cause with the wrapped lines of its explanation."""

    cause: CauseView | None
    index: int = -1  # index into `report.causes`
    title: str = ""
    note: str = ""
    sentence: tuple[str, ...] = ()

    @property
    def rows(self) -> int:
        return 1 + len(self.sentence)


def causes_height(report: DebriefView, width: int, selected: int, max_rows: int) -> int:
    """Return the height of both lists, at most `max_rows`."""
    return min(max_rows, sum(block.rows for block in _fit_blocks(report, width, selected, max_rows)))


def draw_causes(canvas: Canvas, rect: Rect, report: DebriefView, selected: int) -> None:
    blocks = _fit_blocks(report, rect.width, selected, rect.height)
    scrolls = sum(block.rows for block in blocks) > rect.height and selected + 1 < len(report.causes)
    max_rows = rect.height - scrolls  # reserve a row for the count of hidden causes
    first = _first_visible_block(blocks, selected, max_rows)
    y = rect.y
    for block in blocks[first:]:
        if y + block.rows > rect.y + max_rows:
            break
        _draw_block(canvas, rect, y, block, block.index == selected)
        y += block.rows
        first += 1
    hidden = sum(block.cause is not None for block in blocks[first:])
    if hidden:
        more = " " + tr("report.more", hidden=hidden) + " "
        canvas.put(rect.right - text_width(more), rect.bottom - 1, more, canvas.palette.background, canvas.palette.you)


def _fit_blocks(report: DebriefView, width: int, selected: int, max_rows: int) -> list[CauseBlock]:
    """Return the blocks with as much explanation as fits in `max_rows`."""
    if width >= _MIN_DETAILED_WIDTH:
        for other_rows in (_MAX_SENTENCE_ROWS, 2, 1):
            blocks = _build_blocks(report, width, selected, other_rows, max_rows)
            if sum(block.rows for block in blocks) <= max_rows:
                return blocks
    return _build_blocks(report, width, selected, 0, max_rows)


def _build_blocks(report: DebriefView, width: int, selected: int, other_rows: int, max_rows: int) -> list[CauseBlock]:
    blocks = [
        CauseBlock(
            None,
            title=tr("report.wrong-answers") if width >= _MIN_DETAILED_WIDTH else tr("report.wrong"),
            note=_wrong_answers_note(report, width),
        )
    ]
    for index, cause in enumerate(report.causes):
        if index == len(report.wrong):
            blocks.append(_unanswered_heading(report, width))
        text_columns = max(1, width - _SENTENCE_INDENT - 1)
        lines = wrap_whole_sentences(
            cause.sentence, text_columns, min(max_rows - 2, _MAX_SENTENCE_ROWS if index == selected else other_rows)
        )
        if not lines and index == selected:  # truncate; the `v` key shows the full text
            lines = wrap_whole_sentences(cause.sentence, text_columns, max_rows - 2, clauses=True) or wrap(
                cause.sentence, text_columns, max_rows - 2
            )
        blocks.append(CauseBlock(cause, index, sentence=tuple(lines)))
    if not report.unanswered:
        blocks.append(_unanswered_heading(report, width))
    return blocks


def _unanswered_heading(report: DebriefView, width: int) -> CauseBlock:
    count = sum(cause.count for cause in report.unanswered)
    note = (
        tr("report.unserved-note", count=count, offered=report.offered, points=1000 - report.uptime.points)
        if width >= _MIN_DETAILED_WIDTH
        else f"{count:,}"
    )
    return CauseBlock(None, title=tr("report.not-served"), note=note if count else tr("report.none"))


def _wrong_answers_note(report: DebriefView, width: int) -> str:
    count = sum(cause.count for cause in report.wrong)
    if not count:
        return tr("report.none")
    return (
        tr("report.charged-note", count=count, points=1000 - report.truth.points)
        if width >= _MIN_DETAILED_WIDTH
        else f"{count:,}"
    )


def _first_visible_block(blocks: list[CauseBlock], selected: int, max_rows: int) -> int:
    """Return the index of the first block to draw, scrolling only as far as the selected cause requires."""
    first, last = 0, next((index for index, block in enumerate(blocks) if block.index == selected), 0)
    while first < last and sum(block.rows for block in blocks[first : last + 1]) > max_rows:
        first += 1
    return first


def _draw_block(canvas: Canvas, rect: Rect, y: int, block: CauseBlock, selected: bool) -> None:
    if block.cause is None:
        canvas.heading(rect.x, y, rect.width, block.title, block.note)
        return
    palette = canvas.palette
    background = palette.chip if selected else None
    if selected:
        canvas.fill(rect.x, y, rect.width, block.rows, palette.chip)
    canvas.set_click_target(Rect(rect.x, y, rect.width, block.rows), ("cause", str(block.index)))
    _draw_cause_line(canvas, rect, y, block.cause, selected, background)
    for row, line in enumerate(block.sentence, y + 1):
        canvas.put(rect.x + _SENTENCE_INDENT, row, line, palette.text if selected else palette.muted, background)


def _draw_cause_line(
    canvas: Canvas, rect: Rect, y: int, cause: CauseView, selected: bool, background: str | None
) -> None:
    palette = canvas.palette
    colour = cause_colour(canvas, cause)
    right = _right_columns(canvas, rect.width, cause)
    before = [
        Span("▸" if selected else " ", palette.you, bold=True),
        Span(f"{cause.count:>5,} ", palette.text, bold=True),
        Span(f"{cause.mark} ", colour, bold=True),
    ]
    label_width = rect.width - spans_width(before) - spans_width(right) - 1
    canvas.put_spans(rect.x, y, *before, Span(clip(cause.label, label_width), palette.text, bold=True), bg=background)
    canvas.put_right(rect.right - 1, y, *right, bg=background)


def _right_columns(canvas: Canvas, width: int, cause: CauseView) -> list[Span]:
    """Return the time range, points and attribution of a cause. A narrow list shows only the points."""
    palette = canvas.palette
    colour = cause_colour(canvas, cause)
    points = f"−{cause.points}" if cause.points else "0"
    if width < _MIN_DETAILED_WIDTH:
        return [Span(f"{points} ", colour, bold=True)]
    columns = max(11, text_width(tr("causes.by-many", count=9)) + 1)
    attribution = clip(cause.attribution, columns) if cause.is_wrong_answer else ""
    return [
        Span(_time_range(cause), palette.muted),
        Span(f"{points:>7}", colour, bold=True),
        Span(f"{pad(attribution, columns, str.rjust)} ", palette.muted),
    ]


def cause_colour(canvas: Canvas, cause: CauseView) -> str:
    """Return magenta for wrong answers, amber for requests a majority could have served, and grey otherwise."""
    if cause.is_wrong_answer:
        return canvas.palette.wrong
    return canvas.palette.unanswered if cause.ceiling is AvailabilityBound.MAJORITY else canvas.palette.muted


def _time_range(cause: CauseView) -> str:
    first, last = (format_clock(at, tenths=False) for at in (cause.first_us, cause.last_us))
    return first if first == last else f"{first}–{last}"
