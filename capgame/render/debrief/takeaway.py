"""The debrief's takeaway box: the level's key insight, a question to think about, and the source."""

from __future__ import annotations

from collections.abc import Iterator

from capgame.render.canvas import Canvas, Rect, Span
from capgame.render.text import wrap, wrap_whole_sentences
from capgame.views.debrief.view import DebriefView

_PADDING = 3  # horizontal padding in cells


def takeaway_height(report: DebriefView, width: int, max_rows: int) -> int:
    """Return the height of the box, at most `max_rows`."""
    return len(list(_takeaway_lines(report, width, max_rows)))


def insight_height(report: DebriefView, width: int) -> int:
    """Return the number of rows that the full insight needs on its own."""
    return len(wrap(report.lesson.aha, width - _PADDING))


def draw_takeaway(canvas: Canvas, rect: Rect, report: DebriefView) -> None:
    palette = canvas.palette
    styles = {
        "aha": (palette.text, True),
        "ask": (palette.muted, False),
        "source": (palette.muted, False),
        "": ("", False),
    }
    for row, (kind, line) in enumerate(_takeaway_lines(report, rect.width, rect.height), rect.y):
        fg, bold = styles[kind]
        canvas.fill(rect.x, row, rect.width, 1, palette.chip_silent)
        canvas.put(rect.x, row, "▌", palette.you, palette.chip_silent)
        canvas.put_spans(rect.x + 2, row, Span(line, fg or None, bold), bg=palette.chip_silent)


def _takeaway_lines(report: DebriefView, width: int, max_rows: int) -> Iterator[tuple[str, str]]:
    """Yield `(kind, line)` pairs, insight first. The question and the source are omitted unless they fit in full."""
    max_width = max(1, width - _PADDING)
    insight = wrap_whole_sentences(report.lesson.aha, max_width, max_rows) or wrap(
        report.lesson.aha, max_width, max_rows
    )
    question = wrap(report.lesson.ask, max_width)
    question = question if len(insight) + len(question) <= max_rows else []
    source = wrap(report.lesson.source, max_width)
    if len(source) > 2:
        source = wrap(report.lesson.source.partition(":")[0], max_width, 2)  # author and year only
    gap = 1 if question and len(insight) + len(question) + 1 <= max_rows else 0
    yield from (("aha", line) for line in insight)
    yield from (("", "") for _ in range(gap))
    yield from (("ask", line) for line in question)
    if len(insight) + gap + len(question) + len(source) <= max_rows:
        yield from (("source", line) for line in source)
