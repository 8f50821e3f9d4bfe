"""The account on the result, which has a fixed area for it, and in the details' list.

A 89 lost seats: DOOR cut off from WEB at 0:04, plus your “promote n2” at 0:05
  n2 took over at 0:07, but n1 kept acknowledging updates that n2 didn't have.
B 44 failed requests: DOOR cut off from WEB at 0:04
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass

from capgame.i18n import join_sentences, punctuate, tr
from capgame.render.canvas import Canvas, Rect, Span
from capgame.render.debrief.outcome import draw_outcome
from capgame.render.flow import COLUMN, NEXT_LINE, StyledText
from capgame.render.text import clip, first_that_fits, text_width, wrap, wrap_whole_sentences
from capgame.views.account.items import POOL_MARK, ItemView, are_notable, describe_omitted, leading_items
from capgame.views.debrief.outcome import Outcome
from capgame.views.debrief.view import DebriefView

MAX_TEXT_WIDTH = 116
MAX_HEADING_ROWS = 2
INDENT = 2  # for an item's letter
DATA_ROWS = 2  # the least for a picture of the data with its counts


@dataclass(frozen=True, slots=True, eq=False)
class _Block:
    """Lines that are shown together or not at all."""

    lines: Sequence[str]
    colour: str
    indent: int = 0
    heads: ItemView | None = None  # the item whose heading it is


def draw_account(canvas: Canvas, report: DebriefView, outcome: Outcome | None, remark: str = "") -> list[ItemView]:
    """Draw the run's main harms with their causes and a `remark`, and in the spare rows a picture of harmed data.

    Return the items for which there was room.
    """
    items = leading_items(report.items)
    shows_data = outcome is not None and outcome.has_harmed_data and (not items or items[0].is_wrong_answer)
    blocks = _blocks_with_omitted(canvas, report, remark, DATA_ROWS if shows_data else 0)
    y = _draw_blocks(canvas, report, blocks)
    # The picture waits for the causes, which would push it down.
    if outcome is not None and shows_data and y < canvas.height and not report.is_account_pending:
        picture = canvas.blank(canvas.width, canvas.height - y)
        draw_outcome(picture, outcome)
        canvas.paste(0, y, picture)
    return _shown_items(blocks)


def draw_main_reason(canvas: Canvas, report: DebriefView) -> list[ItemView]:
    """Draw as much of the account as fits, without a line on the rest. Return the items for which there was room."""
    blocks = _choose_blocks(canvas, report, remark="", picture_rows=0)
    _draw_blocks(canvas, report, blocks)
    return _shown_items(blocks)


def item_row(view: ItemView, example: str, *, is_selected: bool) -> StyledText:
    """Return an item's row in the details."""
    colour = "wrong" if view.is_wrong_answer else "unanswered"
    return [
        Span("▸ " if is_selected else "  ", "you", True),
        Span(view.mark, colour, True),
        COLUMN,
        Span(view.heading, "text", True),
        NEXT_LINE,
        join_sentences(punctuate("{}.", view.place), view.detail, example),
    ]


def _draw_blocks(canvas: Canvas, report: DebriefView, blocks: Sequence[_Block]) -> int:
    y = 0
    for block in blocks:
        for row, line in enumerate(block.lines):
            canvas.put(block.indent, y + row, line, block.colour)
        if block.heads:
            index = report.items.index(block.heads)
            _decorate_heading(canvas, y, block.heads, block.lines[0])
            canvas.set_click_target(Rect(0, y, canvas.width, len(block.lines)), ("item", str(index)))
        y += len(block.lines)
    return y


def _blocks_with_omitted(canvas: Canvas, report: DebriefView, remark: str, picture_rows: int) -> list[_Block]:
    """Return the blocks that fit, with a line on what the other items hold. If that is little, it takes no row away."""
    blocks = _choose_blocks(canvas, report, remark, picture_rows)
    omitted = [view for view in report.items if view not in _shown_items(blocks)]
    if not omitted:
        return blocks
    is_full = sum(len(block.lines) for block in blocks) + picture_rows >= canvas.height
    if is_full and not are_notable(omitted):
        return blocks
    if is_full:
        blocks = _choose_blocks(canvas.blank(canvas.width, canvas.height - 1), report, remark, picture_rows)
    shown = _shown_items(blocks)
    if len(shown) == len(report.items):  # a sentence has made way for the other items
        return blocks
    text = first_that_fits(
        canvas.width - INDENT,
        describe_omitted(report.items, shown),
        describe_omitted(report.items, shown, with_reason=False),
        tr("account.omitted-brief", count=len(report.items) - len(shown)),
    )
    line = _Block([clip(f"{POOL_MARK} {text}", canvas.width)], canvas.palette.muted)
    after_items = max((index + 1 for index, block in enumerate(blocks) if block.indent), default=len(blocks))
    return [*blocks[:after_items], line, *blocks[after_items:]]


def _shown_items(blocks: Sequence[_Block]) -> list[ItemView]:
    return [block.heads for block in blocks if block.heads]


def _choose_blocks(canvas: Canvas, report: DebriefView, remark: str, picture_rows: int) -> list[_Block]:
    """Return the most important blocks of the account's text that fit on the canvas, in reading order.

    `picture_rows` are kept free in preference to the less important blocks.
    """
    palette = canvas.palette
    width = min(canvas.width, MAX_TEXT_WIDTH)
    items = leading_items(report.items)
    headings = [_Block(_wrap_heading(view, width - INDENT), palette.text, INDENT, view) for view in items]
    details = [_Block(_wrap(text, width - INDENT), palette.data, INDENT) for text in _details_once(items)]
    counts = _Block(_wrap(report.account_placeholder, width), palette.muted)
    revealed = tr("account.revealed", cause=report.cause) if report.cause and report.is_finished else ""
    hidden_cause = _Block(_wrap(revealed, width), palette.text)
    theorem = _Block(_wrap(remark, width), palette.muted)
    picture = _Block([""] * picture_rows, palette.text)

    chosen = [counts, *headings[:1]]  # even if they don't fit
    room = canvas.height - sum(len(block.lines) for block in chosen)
    if details and len(details[0].lines) > room > 0:  # the main reason's first sentences are better than none
        details[0] = _Block(wrap_whole_sentences(items[0].detail, width - INDENT, room), palette.data, INDENT)
    foremost = [hidden_cause, *details[:1]]
    if items and items[0].item.blames_design:  # it says what to change
        foremost.reverse()
    by_priority = [*foremost, *headings[1:2], theorem, picture, *headings[2:], *details[1:]]
    # A detail requires its heading, and a heading requires the one above it.
    requires = dict(zip(details, headings, strict=True))
    requires.update(zip(headings[1:], headings, strict=False))
    for block in by_priority:
        has_room = sum(len(other.lines) for other in (*chosen, block)) <= canvas.height
        is_orphan = block in requires and requires[block] not in chosen
        if has_room and not is_orphan:
            chosen.append(block)

    in_order = [hidden_cause, counts]
    for heading, detail in zip(headings, details, strict=True):
        in_order += [heading, detail]
    return [block for block in (*in_order, theorem) if block in chosen]


def _details_once(items: Sequence[ItemView]) -> Iterator[str]:
    """Yield each item's detail, or "" if the item above has the same."""
    previous = ""
    for view in items:
        yield "" if view.detail == previous else view.detail
        previous = view.detail


def _wrap_heading(view: ItemView, width: int) -> list[str]:
    """Wrap an item's heading, or its brief one if its causes are a formula or would push out the sentence below."""
    lines = wrap(view.heading, width)
    if view.is_formula or len(lines) > MAX_HEADING_ROWS:
        return wrap(view.brief_heading, width)
    return lines


def _wrap(text: str, width: int) -> list[str]:
    return wrap(text, width) if text else []


def _decorate_heading(canvas: Canvas, y: int, view: ItemView, first_line: str) -> None:
    """Add the letter, colour the count, and name the place if there is room."""
    palette = canvas.palette
    colour = palette.wrong if view.is_wrong_answer else palette.unanswered
    canvas.put(0, y, view.mark, palette.background, colour, bold=True)
    canvas.put(INDENT, y, first_line[: len(view.harm)], colour, bold=True)
    is_whole = first_line in (view.heading, view.brief_heading)
    if is_whole and 2 * INDENT + text_width(first_line + view.place) <= canvas.width:
        canvas.put_right(canvas.width - 1, y, Span(view.place, palette.muted))
