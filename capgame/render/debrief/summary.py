"""The debrief's summary page: the score, a few short sections, and what the player can do next.

╺━┓ ╺━┓   ☆ ☆ ☆
╺━┫ ┏━┛   best 868     UPTIME 81.4%  promised 90%
╺━┛ ┗━╸   ★ keep both  TRUTH  82.3%  promised 97%

WHAT HAPPENED
Your “promote n2” at 0:19 led to this. n2 took over at 0:21, and n1 went on taking writes.

WHAT IT COST
...
"""

from __future__ import annotations

from collections.abc import Sequence
from typing import NamedTuple

from capgame.i18n import join_names, join_sentences, tr, tr_lazy
from capgame.render.canvas import Canvas, Rect, Span, spans_width
from capgame.render.charts.overview import draw_shift_overview
from capgame.render.debrief.choices import ChoiceKeys, draw_choices
from capgame.render.debrief.header import (
    draw_debrief_title,
    draw_score,
    draw_stars,
    earned_star_spans,
    outcome_colour,
    outranked_best_score,
)
from capgame.render.debrief.takeaway import draw_takeaway, insight_height, takeaway_height
from capgame.render.indicators import format_percent
from capgame.render.screen import TALL_ROWS, WIDE_COLUMNS, draw_too_small_notice, is_too_small
from capgame.render.state import RenderState
from capgame.render.text import pad, text_width, wrap
from capgame.values.units import format_clock, format_share
from capgame.views.debrief.view import DebriefSummary, DebriefView, FinalBudgetView

_MAX_TEXT_WIDTH = 88  # columns; longer lines are hard to read
_MAX_OVERVIEW_HEIGHT = 8  # rows
ACHIEVEMENT_HEADING = tr_lazy("report.deed")
_MAX_DESCRIBED_ACHIEVEMENTS = 2
_MAX_TAKEAWAY_HEIGHT = 8  # rows that the sections leave free for the takeaway
_MIN_TAKEAWAY_HEIGHT = 3  # rows
WAITING_TEXT = tr_lazy("report.waiting")


class SummarySection(NamedTuple):
    """A section of the summary. When space is short, the sections with the highest `rank` are dropped first."""

    heading: str
    text: str
    rank: int
    highlighted: bool = False  # for hints and achievements
    progress_text: str = ""  # shown below the text while more is being computed

    def rows(self, width: int) -> int:
        return 1 + (len(wrap(self.text, width)) if self.text else 0) + bool(self.progress_text)


def draw_summary(
    size: tuple[int, int],
    report: DebriefView,
    state: RenderState,
    *,
    choices: ChoiceKeys = (),
    hints: int = 0,
    waited: int = 0,
    partial_summary: DebriefSummary | None = None,
) -> Canvas:
    """Draw the page.

    `choices` are the keys for what to do next, and `hints` is the number of hints requested. Until the full summary is
    ready, the page shows `partial_summary` and `waited` animates a progress indicator. Sections are dropped whole,
    never truncated.
    """
    canvas = state.canvas(*size)
    if is_too_small(*size):
        draw_too_small_notice(canvas)
        return canvas
    draw_debrief_title(canvas, report)
    is_large = canvas.width >= WIDE_COLUMNS and canvas.height >= TALL_ROWS
    x, top = (4, 7) if is_large else (2, 4)
    (_draw_large_header if is_large else _draw_small_header)(canvas, x, report)
    bottom = canvas.height - 2 - (len(report.offers) > 1)
    width = min(_MAX_TEXT_WIDTH, canvas.width - 2 * x)
    show_takeaway = report.is_finished and not hints
    can_improve = _won_without_all_stars(report) or gap_to_best_text(report, partial_summary)
    max_takeaway_rows = (
        max(_MIN_TAKEAWAY_HEIGHT + 1, insight_height(report, width)) if can_improve else _MAX_TAKEAWAY_HEIGHT
    )
    takeaway_rows = 0  # after a loss the advice comes first, and the takeaway gets what is left
    if show_takeaway and report.outcome == "won":
        takeaway_rows = takeaway_height(report, width, min(max_takeaway_rows, _MAX_TAKEAWAY_HEIGHT)) + 1
    sections_area = Rect(x, top, width, bottom - 1 - top - takeaway_rows)
    below = _draw_sections(
        canvas, sections_area, summary_sections(report, hints, waited, partial_summary), gap=2 if is_large else 1
    )
    if show_takeaway:
        below = _draw_takeaway_if_it_fits(canvas, Rect(x, below + 1, width, bottom - 2 - below), report)
    # Fill any remaining space with the overview chart, aligned to the bottom.
    rows = min(_MAX_OVERVIEW_HEIGHT, bottom - 2 - below)
    draw_shift_overview(canvas, Rect(x, bottom - 1 - rows, width, rows), report, None)
    draw_choices(canvas, report, state, choices)
    return canvas


def summary_sections(
    report: DebriefView, hints: int = 0, waited: int = 0, partial_summary: DebriefSummary | None = None
) -> list[SummarySection]:
    """Return the non-empty sections in reading order, followed by the requested hints."""
    full_summary = report.summary
    caveat = _play_caveat(report)
    missing_stars = _won_without_all_stars(report)
    summary = full_summary or partial_summary or DebriefSummary("", "", "")
    happened = summary.happened if full_summary else join_sentences(report.lead, report.sentence, summary.happened)
    progress_text = f"{WAITING_TEXT} {'·' * (waited % 4)}"
    pending = progress_text if not (full_summary or missing_stars) and report.outcome == "won" else ""
    sections = [
        SummarySection(
            tr("report.happened"),
            join_sentences(caveat, happened),
            5 if missing_stars and not caveat else 1,
            progress_text=pending,
        ),
        SummarySection(tr("report.prevented"), summary.prevented, 6),
        SummarySection(tr("report.cost"), summary.cost, 9),
    ]
    if report.cause:
        true_cause = join_sentences(report.cause, tr("verdict.other-causes", count=report.other_causes))
        sections.insert(0, SummarySection(tr("verdict.really-was"), true_cause, 3))
    improvement = _improvement_section(report, summary, hints, progress_text)
    sections.insert(0 if missing_stars else len(sections) - (report.outcome != "won"), improvement)
    if report.achievements:
        sections.append(
            SummarySection(ACHIEVEMENT_HEADING, _achievements_text(report.achievements), 4, highlighted=True)
        )
    hints_shown = min(hints, len(report.hints))
    hint_count = len(report.hints)
    sections += [
        SummarySection(
            tr("screens.hint-of", number=number, most=hint_count),
            report.hints[number - 1],
            2 + hints_shown - number,
            highlighted=True,
        )
        for number in range(1, hints_shown + 1)
    ]
    return [section for section in sections if section.text or section.progress_text]


def _improvement_section(
    report: DebriefView, summary: DebriefSummary, hints: int, progress_text: str
) -> SummarySection:
    """Return the section on how to do better. It is shown at once with partial results, since few players wait."""
    heading = tr("report.missing") if report.outcome == "won" else tr("report.to-try")
    advice = summary.advice
    if report.stars > 2 and report.outcome == "won":
        text = _advice_text(report, advice, hints) if report.summary or advice else ""
        return SummarySection(tr("report.compared"), text, 0 if summary.distance_to_best else 8)
    if hints:
        rank = 8
    else:
        rank = 0 if _won_without_all_stars(report) else 2
    if report.summary or advice:
        return SummarySection(
            heading, _advice_text(report, advice, hints), rank, progress_text="" if report.summary else progress_text
        )
    return SummarySection(
        heading,
        _points_to_next_star(report) if _won_without_all_stars(report) else "",
        rank,
        progress_text=progress_text,
    )


def gap_to_best_text(report: DebriefView, partial_summary: DebriefSummary | None) -> str:
    """Return the text on how far ahead the best known run is, or "" if it is not ahead or not yet known."""
    summary = report.summary or partial_summary
    return summary.distance_to_best if summary else ""


def _won_without_all_stars(report: DebriefView) -> bool:
    return report.outcome == "won" and report.stars < 3


def _points_to_next_star(report: DebriefView) -> str:
    wanted = report.stars_at[report.stars - 1]
    return tr("summary.star-points", stars="★" * (report.stars + 1), wanted=wanted, more=wanted - report.score)


def _achievements_text(achievements: Sequence[tuple[str, str]]) -> str:
    """Describe the first two achievements and list the rest by name."""
    described = [
        tr("report.achievement", name=name, what=description)
        for name, description in achievements[:_MAX_DESCRIBED_ACHIEVEMENTS]
    ]
    more = join_names([name for name, _ in achievements[_MAX_DESCRIBED_ACHIEVEMENTS:]], "")
    return join_sentences(*described, tr("report.deeds-more", more=more) if more else "")


def _advice_text(report: DebriefView, advice: str, hints: int) -> str:
    """Return `advice` with notes on ranking and hollow stars. After a loss without advice, offer a hint."""
    if outranked := outranked_best_score(report):
        advice = join_sentences(advice, tr("verdict.stars-first", score=outranked))
    if report.rewound and report.outcome == "won":
        hollow = tr("verdict.hollow-stars")
        return join_sentences(advice, hollow) if _won_without_all_stars(report) else join_sentences(hollow, advice)
    if advice or report.outcome != "lost" or hints >= len(report.hints):
        return advice
    return tr("report.another-hint" if hints else "report.a-hint")


def _play_caveat(report: DebriefView) -> str:
    """Return a note if the player left early or only watched, else ""."""
    if report.left_at is not None:
        left = format_clock(report.left_at, tenths=False)
        return tr("report.you-left", left=left)
    return tr("report.left-alone") if report.watched else ""


def _draw_large_header(canvas: Canvas, x: int, report: DebriefView) -> None:
    palette = canvas.palette
    after = draw_score(canvas, x, 2, report) + 3
    draw_stars(canvas, after, 2, report)
    name_width = 1 + max(text_width(report.uptime.name), text_width(report.truth.name))
    for y, (budget, colour) in enumerate(_budgets_with_colours(canvas, report), 3):
        canvas.put_spans(
            after + 18,
            y,
            Span(pad(budget.name, name_width), palette.muted),
            Span(format_percent(budget.value_ppm), colour, bold=True),
            Span("  " + tr("screens.promised", share=format_share(budget.slo_ppm)), palette.muted),
        )  # fmt: skip
    canvas.put(after + 18, 2, _outcome_label(report), outcome_colour(canvas, report), bold=True)


def _draw_small_header(canvas: Canvas, x: int, report: DebriefView) -> None:
    palette = canvas.palette
    parts = [
        Span(f"{_outcome_label(report)}  ", outcome_colour(canvas, report), bold=True),
        *earned_star_spans(canvas, report),
    ]
    for budget, colour in _budgets_with_colours(canvas, report):
        parts += [
            Span(f"   {budget.name} ", palette.muted), Span(format_percent(budget.value_ppm), colour, bold=True),
            Span(" " + tr("screens.promised", share=format_share(budget.slo_ppm)), palette.muted),
        ]  # fmt: skip
    if x + spans_width(parts) > canvas.width:  # the second promise goes under the first
        canvas.put_spans(x + spans_width(parts[:-6]), 3, *parts[-3:])
        parts = parts[:-3]
    canvas.put_spans(x, 2, *parts)


def _budgets_with_colours(canvas: Canvas, report: DebriefView) -> tuple[tuple[FinalBudgetView, str], ...]:
    """Return both budgets, each with a colour that shows whether it was kept."""
    palette = canvas.palette
    uptime = report.uptime
    truth = report.truth
    return (
        (uptime, palette.text if uptime.kept else palette.unanswered),
        (truth, palette.text if truth.kept else palette.wrong),
    )


def _outcome_label(report: DebriefView) -> str:
    return {"won": tr("report.won"), "lost": tr("report.lost")}.get(report.outcome, tr("report.left-early"))


def _draw_sections(canvas: Canvas, rect: Rect, sections: Sequence[SummarySection], gap: int) -> int:
    """Draw the most important sections that fit in full. Return the row below."""
    shown = list(sections)
    while gap > 1 and _sections_height(shown, rect.width, gap) > rect.height:
        gap -= 1
    while len(shown) > 1 and _sections_height(shown, rect.width, gap) > rect.height:
        shown.remove(max(shown, key=lambda section: section.rank))
    palette = canvas.palette
    y = rect.y
    for index, section in enumerate(shown):
        canvas.put(rect.x, y, section.heading, palette.you if section.highlighted else palette.muted, bold=True)
        for row, line in enumerate(wrap(section.text, rect.width), y + 1):
            canvas.put(rect.x, row, line, palette.text, bold=not index)
        y += section.rows(rect.width) + gap
        if section.progress_text:
            canvas.put(rect.x, y - gap - 1, section.progress_text, palette.you, bold=True)
    return y - gap


def _sections_height(sections: Sequence[SummarySection], width: int, gap: int) -> int:
    return sum(section.rows(width) for section in sections) + gap * (len(sections) - 1)


def _draw_takeaway_if_it_fits(canvas: Canvas, rect: Rect, report: DebriefView) -> int:
    """Draw the takeaway if it fits in `rect`. Return the row below whatever was drawn last."""
    rows = takeaway_height(report, rect.width, rect.height) if rect.height > _MIN_TAKEAWAY_HEIGHT else 0
    if not rows:
        return rect.y - 1
    draw_takeaway(canvas, Rect(rect.x, rect.y, rect.width, rows), report)
    return rect.y + rows
