"""A replica's data on its chip, in as many rows as there are below the name.

    70 seats left          70 seats left  ○63        ■■■●●○○··┃
    ■■■■■●●●○○○···┃        ■■■■■●●●○○○···┃
    ■■■■●●●●○○····┃
    ○ 63 behind ● 86 ahead

The term, the log index and the load appear beside the value if the view enables them.
"""

from __future__ import annotations

from typing import NamedTuple

from capgame.i18n import tr, tr_term
from capgame.levels.sections.display import ScreenDetail
from capgame.render.canvas import Canvas, Rect, Span, spans_width
from capgame.render.copies.drawing import count_spans, draw_large, draw_picture
from capgame.render.copies.merge import MergeFrame
from capgame.render.text import clip, first_that_fits, text_width
from capgame.values.units import format_seconds
from capgame.views.copy_picture import HARM_MARKS, CopyPicture, Count, Mark, Scale
from capgame.views.shift.view import NodeView, ShiftView

ROWS_WITH_COUNTS = 3  # below the name
_COUNT_WIDTH = 9  # "○ behind" and a gap
_WIDE_CHIP = 26  # has room to spell out a term


class PictureOptions(NamedTuple):
    """What the pictures of all chips have in common."""

    width: int
    name_width: int
    merge: MergeFrame | None


def chain_position(node: NodeView) -> str:
    """Return "head", "2nd" or "tail" for a member of a chain."""
    if node.role != "middle":
        return tr_term(node.role)
    ordinals = {2: tr("screens.second"), 3: tr("screens.third")}
    return ordinals.get(node.place, tr("screens.nth", place=node.place))


def is_value_beside_name(rect: Rect, picture: CopyPicture | None, view: ShiftView) -> bool:
    """Return whether `rect`, the rows below the name, has none for the value."""
    has_bar = picture is not None and bool(picture.parts) and not picture.large and not view.shows_everything
    return rect.height <= has_bar


def value_span(
    canvas: Canvas, node: NodeView, picture: CopyPicture | None, max_width: int, before: CopyPicture | None = None
) -> Span:
    """Return a replica's value in the longest wording that fits, as `old → new` if it has changed since `before`."""
    if picture is None:
        return Span(clip(node.meter or node.holds, max_width), canvas.palette.muted)
    texts = picture.values
    if before is not None and before.values[-1] != texts[-1] and not _counts_keys(picture):
        texts = (f"{before.values[0]} → {texts[0]}", f"{before.values[-1]} → {texts[-1]}", *texts)
    return Span(first_that_fits(max_width, *texts) or clip(texts[-1], max_width), canvas.palette.text, bold=True)


def _counts_keys(picture: CopyPicture) -> bool:
    """Return whether the value is a tally such as "7 of 10 up to date", rather than data that a merge changes."""
    return picture.scale in (Scale.KEYS, Scale.NAMED_KEYS) and not (picture.large or picture.name)


def draw_data_rows(canvas: Canvas, rect: Rect, node: NodeView, view: ShiftView, options: PictureOptions) -> None:
    picture, merge = view.copy_at(node.name), options.merge or MergeFrame((), 1.0)
    before = next((old for old in merge.before if old.node == node.name), None)
    counts = tuple(count for count in picture.counts if count.label not in picture.values) if picture else ()
    top, bottom = rect.y, rect.bottom
    details = _detail_spans(canvas, node, view, is_wide=rect.width >= _WIDE_CHIP)
    if picture and not details and _draw_named_value(canvas, rect, picture):
        return
    if not is_value_beside_name(rect, picture, view):
        counts, details = _draw_value_row(canvas, rect, node, view, before, counts, details)
        top += 1
    if _has_counts_row(rect, picture) or (view.shows_everything and details and bottom > top):
        bottom -= 1
        reserved = spans_width(details) if view.shows_everything else 0
        end = canvas.put_spans(rect.x, bottom, *count_spans(canvas, counts, rect.width - reserved))
        canvas.put_right(rect.right - 1, bottom, *spans_that_fit(details, rect.right - end))
    if picture is not None:
        area = Rect(rect.x, top, options.width, bottom - top)
        draw_picture(canvas, area, picture, options.name_width, before, merge.progress)


def _draw_named_value(canvas: Canvas, rect: Rect, picture: CopyPicture) -> bool:
    """Draw a large number between its name and its count, if it has a name and all three fit."""
    label = f"{picture.name} = "
    area = rect._replace(x=rect.x + text_width(label), width=rect.width - text_width(label) - _COUNT_WIDTH)
    if not (picture.name and picture.large and (digits := draw_large(canvas, area, picture))):
        return False
    y = rect.y + (rect.height - 1) // 2
    canvas.put_right(digits.x - 1, y, Span(label, canvas.palette.text, bold=True))
    canvas.put_right(rect.right - 1, y, *count_spans(canvas, picture.counts, rect.right - digits.right - 1))
    return True


def _has_counts_row(rect: Rect, picture: CopyPicture | None) -> bool:
    return rect.height >= ROWS_WITH_COUNTS and not (picture and picture.large)


def _draw_value_row(
    canvas: Canvas,
    rect: Rect,
    node: NodeView,
    view: ShiftView,
    before: CopyPicture | None,
    counts: tuple[Count, ...],
    details: list[Span],
) -> tuple[tuple[Count, ...], list[Span]]:
    """Draw the value and what fits beside it. Return the counts and the details that are left for the last row."""
    picture = view.copy_at(node.name)
    has_counts_row = _has_counts_row(rect, picture)
    reserved, shown = 0, details
    if view.shows_everything:
        reserved = min(spans_width(details), rect.width // 2)
    elif picture and counts and counts[0].mark in HARM_MARKS and not has_counts_row:  # harm comes before details
        room = rect.width - text_width(picture.values[-1]) - 1
        reserved, shown = spans_width(count_spans(canvas, counts[:1], room)) + 1, []
    value = value_span(canvas, node, picture, rect.width - reserved, before)
    room = rect.right - canvas.put_spans(rect.x, rect.y, value)
    beside = spans_that_fit(shown, room)
    details = details[len(beside) :]
    if not has_counts_row:
        beside = count_spans(canvas, counts, room - 1 - spans_width(beside)) + beside
    elif counts and counts[-1].mark is Mark.FREE and not beside:
        beside = count_spans(canvas, counts[-1:], room - 1)
        counts = counts[:-1] if beside else counts
    canvas.put_right(rect.right - 1, rect.y, *beside)
    return counts, details


def queue_spans(canvas: Canvas, node: NodeView, view: ShiftView, separator: str = " ") -> list[Span]:
    """Return the length of the node's queue, if it has one and the view shows it."""
    if not (node.waiting and view.shows(ScreenDetail.LOAD)):
        return []
    return [Span(separator + tr("screens.queued", waiting=node.waiting), canvas.palette.unanswered, bold=True)]


def term_spans(canvas: Canvas, node: NodeView, view: ShiftView, *, is_wide: bool = False) -> list[Span]:
    """Return the node's term or epoch, if it has one and the view shows it."""
    if not (node.epoch_letter and view.shows(ScreenDetail.TERMS)):
        return []
    colour = canvas.palette.unanswered if node.role == "candidate" else canvas.palette.muted
    if is_wide and not view.shows_everything:
        word = tr_term("term" if node.epoch_letter == "t" else "epoch")
        return [Span(f" {word} {node.epoch}", colour)]
    return [Span(f" {node.epoch_letter}{node.epoch}", colour)]


def _detail_spans(canvas: Canvas, node: NodeView, view: ShiftView, *, is_wide: bool) -> list[Span]:
    """Return those of a node's queue, term, log position, load and age that the view shows, most important first."""
    palette = canvas.palette
    spans = queue_spans(canvas, node, view) + term_spans(canvas, node, view, is_wide=is_wide)
    if node.newest is not None and not node.own_count and view.shows(ScreenDetail.LOG):
        colour = palette.unanswered if node.lag else palette.data
        lag = f" {node.lag:+d}" if node.lag else ""
        spans.append(Span(f" #{node.newest}{lag}", palette.wrong if node.forked else colour))
    if node.meter and view.shows(ScreenDetail.LOAD) and view.copy_at(node.name):
        spans.append(Span(f" {node.meter}", palette.data))
    if node.load and view.shows(ScreenDetail.LOAD):
        spans.append(Span(f" {node.per_second}/s", palette.muted))
    if node.age_us and not node.seen_us_ago:
        spans.append(Span(" " + tr("screens.ago", since=format_seconds(node.age_us)), palette.muted))
    return spans


def spans_that_fit(spans: list[Span], max_width: int) -> list[Span]:
    while spans and spans_width(spans) > max_width:
        spans = spans[:-1]
    return spans
