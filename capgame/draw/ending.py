"""How it ended: score and stars, both budgets with their points, and one plain sentence.

╺━┓ ╺┓  ╺━┓  ★ ★ ☆        UPTIME 97.6%  promised 95%      ████████████▒▒▒▒▒▒▒▒▒▒       52% left    717 points
  ┃  ┃  ┏━┛  a new best   TRUTH  99.1%  promised 98.2%    ███████████▒▒▒▒▒▒▒▒▒▒▒       50% left    707 points
  ╹ ╺┻╸ ┗━╸  ★★★ at 850   Both promises kept. The score is their harmonic mean: truth pulled hardest.
"""

from __future__ import annotations

from capgame.draw.canvas import Canvas, Span, measure
from capgame.draw.cells import clip, pad, width_of, wrap
from capgame.draw.top import health_bar, percent
from capgame.telling.postmortem_view import HalfView, PostmortemView
from capgame.values.units import show_share
from capgame.words import joined, say

BIG_ROWS, SMALL_ROWS = 4, 3
_WORDS_FROM = 14  # cells for stars and thresholds


def draw_title(canvas: Canvas, report: PostmortemView) -> None:
    """The first row of the postmortem's pages: what was played, and how."""
    paint = canvas.palette
    canvas.fill(0, 0, canvas.width, 1, paint.panel)
    moves = say("screens.moves", count=len(report.moves)) if report.moves else say("screens.no-moves")
    right = [
        Span(f"{report.place}   ", paint.muted), *won_spans(canvas, report),
        Span(f" {report.score}", paint.text if report.counted else paint.muted, bold=report.counted),
    ]  # fmt: skip
    room = canvas.width - measure(right) - 4
    title = clip(report.title, max(1, room - 30))
    room = max(0, room - 12 - width_of(title))
    with_it, night = f"  {report.offer}", " · " + say("screens.night", night=report.seed)
    ways = (f"{with_it} · {moves}{night}", f"{with_it}{night}")
    how = next((way for way in ways if width_of(way) <= room), clip(with_it, room))
    canvas.spans(
        1,
        0,
        Span(say("screens.postmortem"), paint.text, bold=True),
        Span(f"  {title}", paint.text),
        Span(how, paint.muted),
        bg=paint.panel,
    )
    canvas.right(canvas.width - 2, 0, *right, bg=paint.panel)


def draw_ending_large(canvas: Canvas, y: int, report: PostmortemView) -> None:
    """In BIG_ROWS rows, for a wide canvas."""
    paint = canvas.palette
    x = draw_score(canvas, 2, y, report) + 2
    draw_stars(canvas, x, y, report)
    x = max(29, x + _WORDS_FROM)
    for row, half in enumerate((report.uptime, report.truth)):
        _half(canvas, x, y + row, half, sin=paint.wrong if row else paint.unanswered)
    _sentence(canvas, x, y + 2, report, rows=2)


def draw_ending_small(canvas: Canvas, y: int, report: PostmortemView) -> None:
    """In SMALL_ROWS rows: both budgets in one, and the sentence. Score and stars are in the title row."""
    paint, half_width = canvas.palette, canvas.width // 2
    for place, half in enumerate((report.uptime, report.truth)):
        sin = paint.wrong if place else paint.unanswered
        left = place * half_width
        x = canvas.spans(
            1 + left, y, Span(f"{half.name} ", paint.text, bold=True), Span(f"{percent(half.value_ppm)} ", paint.text)
        )  # fmt: skip
        points = Span(f" {half.points:>4}", paint.text if half.kept else sin, bold=True)
        over = f" {_left(half)}" if not half.kept else ""
        end = left + half_width - 2
        health_bar(canvas, x, y, end - width_of(points.text) - x - width_of(over), half.left_ppm, sin)
        canvas.right(end - 1, y, Span(over, sin, bold=True), points)
    _sentence(canvas, 1, y + 1, report, rows=2)


def star_spans(canvas: Canvas, stars: int, apart: str = "", *, hollow: int = 0) -> list[Span]:
    """So many of them are `hollow`: they were won with going back."""
    paint = canvas.palette
    won = max(0, min(3, stars))
    return [
        Span(f"★{apart}" * (won - hollow) + f"✧{apart}" * hollow, paint.text, bold=True),
        Span(f"☆{apart}" * (3 - won), paint.dim),
    ]  # fmt: skip


def won_spans(canvas: Canvas, report: PostmortemView) -> list[Span]:
    """The stars of a run; of a shift that was left, that there are none."""
    if not report.counted:
        return [Span(say("screens.not-counted"), canvas.palette.muted)]
    return star_spans(canvas, report.stars, hollow=report.stars * report.went_back)


def draw_score(canvas: Canvas, x: int, y: int, report: PostmortemView) -> int:
    """In large digits; gives the column after them."""
    paint = canvas.palette
    return draw_digits(canvas, x, y, report.score, paint.text if report.stars and report.counted else paint.muted)


def draw_stars(canvas: Canvas, x: int, y: int, report: PostmortemView) -> None:
    """Stars, the best run before this one, and what the next star asks for. A shift that was left has none of these."""
    paint = canvas.palette
    if not report.counted:
        canvas.put(x, y, say("screens.so-far"), paint.muted)
        canvas.put(x, y + 1, say("screens.not-counted"), paint.muted)
        return
    canvas.spans(x, y, *star_spans(canvas, report.stars, " ", hollow=report.stars * report.went_back))
    if report.new_best:
        canvas.put(x, y + 1, say("screens.new-best"), paint.you)
    elif report.best is not None:
        canvas.put(x, y + 1, say("screens.best-score", best=report.best), paint.muted)
    canvas.put(x, y + 2, _next_star(report), paint.muted)


def _next_star(report: PostmortemView) -> str:
    if report.stars >= 3:
        return say("screens.all-of-them")
    if report.stars == 0:
        return say("screens.to-one-star")
    return say("screens.stars-at", stars="★" * (report.stars + 1), score=report.stars_at[report.stars - 1])


def _half(canvas: Canvas, x: int, y: int, half: HalfView, sin: str) -> None:
    paint = canvas.palette
    canvas.spans(
        x, y, Span(pad(half.name, 7), paint.text, bold=True), Span(percent(half.value_ppm), paint.text, bold=True),
        Span("  " + say("screens.promised", share=show_share(half.slo_ppm)), paint.muted),
    )  # fmt: skip
    points = [
        Span(_left(half), paint.muted if half.kept else sin, bold=not half.kept),
        Span(f"{half.points:>7}", paint.text, bold=True),
        Span(" " + say("screens.points"), paint.muted),
    ]
    bar = x + 31
    health_bar(canvas, bar, y, canvas.width - 2 - max(27, measure(points)) - bar, half.left_ppm, sin)
    canvas.right(canvas.width - 2, y, *points)


def _left(half: HalfView) -> str:
    """What is left of a budget, or how much of it was spent if that is more than all."""
    if half.kept:
        return say("screens.budget-left", percent=max(half.left_ppm // 10000, 1 if half.left_ppm else 0))
    return say("screens.budget-spent", percent=(1000000 - half.left_ppm) // 10000)


def _sentence(canvas: Canvas, x: int, y: int, report: PostmortemView, rows: int) -> None:
    """The lead in the colour of how it ended, and the sentence after it."""
    paint = canvas.palette
    lines = wrap(joined(report.lead, report.sentence), max(1, canvas.width - 1 - x), rows)
    for row, line in enumerate(lines):
        lead = clip(report.lead, width_of(line)) if row == 0 else ""
        text = Span(line.removeprefix(lead), paint.data if report.outcome == "lost" else paint.muted)
        canvas.spans(x, y + row, Span(lead, lead_hue(canvas, report), bold=True), text)


def lead_hue(canvas: Canvas, report: PostmortemView) -> str:
    paint = canvas.palette
    if report.outcome == "lost":
        return paint.wrong if report.uptime.kept else paint.unanswered
    return paint.ok if report.outcome == "won" else paint.text


# ── Digits three cells wide and three rows high, for the one number that is read first.

ROWS = 3
DIGITS = {
    "0": ("┏━┓", "┃ ┃", "┗━┛"),
    "1": ("╺┓ ", " ┃ ", "╺┻╸"),
    "2": ("╺━┓", "┏━┛", "┗━╸"),
    "3": ("╺━┓", "╺━┫", "╺━┛"),
    "4": ("╻ ╻", "┗━┫", "  ╹"),
    "5": ("┏━╸", "┗━┓", "╺━┛"),
    "6": ("┏━╸", "┣━┓", "┗━┛"),
    "7": ("╺━┓", "  ┃", "  ╹"),
    "8": ("┏━┓", "┣━┫", "┗━┛"),
    "9": ("┏━┓", "┗━┫", "╺━┛"),
}


def draw_digits(canvas: Canvas, x: int, y: int, number: int, fg: str) -> int:
    """The number from (x, y) on; gives the column after it."""
    digits = [DIGITS[digit] for digit in str(max(0, number))]
    for row in range(ROWS):
        canvas.put(x, y + row, " ".join(digit[row] for digit in digits), fg, bold=True)
    return x + 4 * len(digits) - 1
