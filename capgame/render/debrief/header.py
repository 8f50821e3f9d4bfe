"""The header of the debrief pages: title row, score, stars, both budgets and a one-sentence result.

╺━┓ ╺┓  ╺━┓  ★ ★ ☆        UPTIME 97.6%  promised 95%      ████████████▒▒▒▒▒▒▒▒▒▒       52% left    717 points
  ┃  ┃  ┏━┛  a new best   TRUTH  9 of 18 stale reads      ███████████▒▒▒▒▒▒▒▒▒▒▒       50% left    707 points
  ╹ ╺┻╸ ┗━╸  ★★★ at 850   Both promises kept. The score is their harmonic mean: truth pulled hardest.
"""

from __future__ import annotations

from capgame.i18n import join_sentences, tr
from capgame.render.canvas import Canvas, Span, spans_width
from capgame.render.indicators import draw_budget_bar, format_percent, star_spans
from capgame.render.text import clip, pad, text_width, wrap_whole_sentences
from capgame.values.units import format_share
from capgame.views.debrief.view import DebriefView, FinalBudgetView
from capgame.views.wording.correctness import format_cost


def outranked_best_score(report: DebriefView) -> int:
    """Return the previous best score if this run replaces it with more stars but fewer points, else 0."""
    best = report.best
    return best.score if best and report.new_best and best.score > report.score else 0


LARGE_RESULT_HEIGHT = 4
SMALL_RESULT_HEIGHT = 3
_STARS_COLUMN_WIDTH = 14  # cells for stars and thresholds


def draw_debrief_title(canvas: Canvas, report: DebriefView) -> None:
    """Draw the title row: level, strategy, move count, seed and score."""
    palette = canvas.palette
    canvas.fill(0, 0, canvas.width, 1, palette.panel)
    moves = tr("screens.moves", count=len(report.moves)) if report.moves else tr("screens.no-moves")
    right = [
        Span(f"{report.level_number}   ", palette.muted), *earned_star_spans(canvas, report),
        Span(f" {report.score}", palette.text if report.is_finished else palette.muted, bold=report.is_finished),
    ]  # fmt: skip
    max_width = canvas.width - spans_width(right) - text_width(tr("screens.debrief")) - 6
    title = clip(report.title, max(1, max_width - 10))
    max_width = max(0, max_width - text_width(title))
    offer = f"  {report.offer}"
    night = " · " + tr("screens.night", night=report.seed)
    candidates = (f"{offer} · {moves}{night}", f"{offer}{night}")
    details = next(
        (candidate for candidate in candidates if text_width(candidate) <= max_width), clip(offer, max_width)
    )
    canvas.put_spans(
        1,
        0,
        Span(tr("screens.debrief"), palette.text, bold=True),
        Span(f"  {title}", palette.text),
        Span(details, palette.muted),
        bg=palette.panel,
    )
    canvas.put_right(canvas.width - 2, 0, *right, bg=palette.panel)


def draw_large_result(canvas: Canvas, y: int, report: DebriefView) -> None:
    """Draw the result in `LARGE_RESULT_HEIGHT` rows, for a wide canvas."""
    palette = canvas.palette
    x = draw_score(canvas, 2, y, report) + 2
    draw_stars(canvas, x, y, report)
    x = max(29, x + _STARS_COLUMN_WIDTH)
    name_width = 1 + max(text_width(report.uptime.name), text_width(report.truth.name))
    promised = tr("screens.promised", share=format_share(report.uptime.slo_ppm))
    figures = f"{format_percent(report.uptime.value_ppm)}  {promised}", report.harm.brief
    for row, budget in enumerate((report.uptime, report.truth)):
        label = pad(budget.name, name_width) + pad(figures[row], max(map(text_width, figures)))
        _draw_budget_row(canvas, x, y + row, budget, label, colour=palette.wrong if row else palette.unanswered)
    _draw_result_sentence(canvas, x, y + 2, report, rows=2)


def draw_small_result(canvas: Canvas, y: int, report: DebriefView) -> None:
    """Draw both budgets and the result sentence in `SMALL_RESULT_HEIGHT` rows. The title row has the score."""
    palette = canvas.palette
    half_width = canvas.width // 2
    for index, budget in enumerate((report.uptime, report.truth)):
        colour = palette.wrong if index else palette.unanswered
        left = index * half_width
        name = Span(f"{budget.name} ", palette.text, bold=True)
        harm = f"{format_cost(report.harm.used)}/{format_cost(report.harm.allowed)}"
        x = canvas.put_spans(
            1 + left, y, name, Span(f"{harm if index else format_percent(budget.value_ppm)} ", palette.text)
        )
        points = Span(f" {budget.points:>4}", palette.text if budget.kept else colour, bold=True)
        overspent = f" {_remaining_text(budget)}" if not (budget.kept or index) else ""
        end = left + half_width - 2
        draw_budget_bar(
            canvas, x, y, end - text_width(points.text) - x - text_width(overspent), budget.left_ppm, colour
        )
        canvas.put_right(end - 1, y, Span(overspent, colour, bold=True), points)
    _draw_result_sentence(canvas, 1, y + 1, report, rows=2)


def earned_star_spans(canvas: Canvas, report: DebriefView) -> list[Span]:
    """Return the run's stars, or a "not counted" note for an abandoned shift."""
    if not report.is_finished:
        return [Span(tr("screens.not-counted"), canvas.palette.muted)]
    return star_spans(canvas, report.stars, hollow=report.stars * report.rewound)


def draw_score(canvas: Canvas, x: int, y: int, report: DebriefView) -> int:
    """Draw the score in large digits and return the column after it."""
    palette = canvas.palette
    return draw_large_number(
        canvas, x, y, report.score, palette.text if report.stars and report.is_finished else palette.muted
    )


def draw_stars(canvas: Canvas, x: int, y: int, report: DebriefView) -> None:
    """Draw the stars, the previous best and the next star's threshold, or a note for an abandoned shift."""
    palette = canvas.palette
    if not report.is_finished:
        canvas.put(x, y, tr("screens.left-so-far"), palette.muted)
        canvas.put(x, y + 1, tr("screens.not-counted"), palette.muted)
        return
    canvas.put_spans(x, y, *star_spans(canvas, report.stars, " ", hollow=report.stars * report.rewound))
    if report.new_best:
        canvas.put(
            x,
            y + 1,
            tr("screens.new-best-by-stars" if outranked_best_score(report) else "screens.new-best"),
            palette.you,
        )
    elif report.best is not None:
        stars = " " + "★" * report.best.stars if report.best.score < report.score else ""  # explains its rank
        canvas.put(x, y + 1, tr("screens.best-score", best=report.best.score) + stars, palette.muted)
    canvas.put(x, y + 2, _next_star_text(report), palette.muted)


def _next_star_text(report: DebriefView) -> str:
    if report.stars >= 3:
        return tr("screens.all-of-them")
    if report.stars == 0:
        return tr("screens.to-one-star")
    return tr("screens.stars-at", stars="★" * (report.stars + 1), score=report.stars_at[report.stars - 1])


def _draw_budget_row(canvas: Canvas, x: int, y: int, budget: FinalBudgetView, label: str, colour: str) -> None:
    palette = canvas.palette
    bar = canvas.put(x, y, label, palette.text, bold=True) + 2
    points = [
        Span(_remaining_text(budget), palette.muted if budget.kept else colour, bold=not budget.kept),
        Span(f"{budget.points:>7}", palette.text, bold=True),
        Span(" " + tr("screens.points"), palette.muted),
    ]
    draw_budget_bar(canvas, bar, y, canvas.width - 2 - max(27, spans_width(points)) - bar, budget.left_ppm, colour)
    canvas.put_right(canvas.width - 2, y, *points)


def _remaining_text(budget: FinalBudgetView) -> str:
    """Return the percentage of the budget that is left, or the percentage spent if it was exceeded."""
    if budget.kept:
        return tr("screens.budget-left", percent=max(budget.left_ppm // 10000, 1 if budget.left_ppm else 0))
    return tr("screens.budget-spent", percent=(1000000 - budget.left_ppm) // 10000)


def _draw_result_sentence(canvas: Canvas, x: int, y: int, report: DebriefView, rows: int) -> None:
    """Draw the lead in the outcome's colour, followed by the result sentence."""
    palette = canvas.palette
    # Sentences that do not fit are dropped; the cause lists have the same information.
    lines = wrap_whole_sentences(join_sentences(report.lead, report.sentence), max(1, canvas.width - 1 - x), rows)
    for row, line in enumerate(lines):
        lead = line[: len(report.lead)] if row == 0 else ""
        text = Span(line[len(lead) :], palette.data if report.outcome == "lost" else palette.muted)
        canvas.put_spans(x, y + row, Span(lead, outcome_colour(canvas, report), bold=True), text)


def outcome_colour(canvas: Canvas, report: DebriefView) -> str:
    palette = canvas.palette
    if report.outcome == "lost":
        return palette.wrong if report.uptime.kept else palette.unanswered
    return palette.ok if report.outcome == "won" else palette.text


_DIGIT_HEIGHT = 3
_LARGE_DIGITS = {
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


def draw_large_number(canvas: Canvas, x: int, y: int, number: int, fg: str) -> int:
    """Draw `number` in digits of 3×3 cells and return the column after it."""
    digits = [_LARGE_DIGITS[digit] for digit in str(max(0, number))]
    for row in range(_DIGIT_HEIGHT):
        canvas.put(x, y + row, " ".join(digit[row] for digit in digits), fg, bold=True)
    return x + 4 * len(digits) - 1
