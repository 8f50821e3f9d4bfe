"""The debrief's "what happened" page: a few short sections, the whole lesson and the timeline. It scrolls."""

from __future__ import annotations

from typing import NamedTuple

from capgame.i18n import join_sentences, tr
from capgame.render.canvas import Canvas, Rect
from capgame.render.charts.overview import draw_shift_overview
from capgame.render.debrief.choices import ChoiceKeys, draw_choices
from capgame.render.debrief.header import draw_debrief_title, outranked_best_score
from capgame.render.debrief.takeaway import draw_takeaway, takeaway_height
from capgame.render.screen import draw_too_small_notice, is_too_small
from capgame.render.state import RenderState
from capgame.render.text import wrap
from capgame.values.units import format_clock
from capgame.views.debrief.view import DebriefView

MAX_TEXT_WIDTH = 100  # columns; longer lines are hard to read
OVERVIEW_HEIGHT = 8
MAX_TAKEAWAY_HEIGHT = 40


class SummarySection(NamedTuple):
    heading: str
    text: str
    highlighted: bool = False


def draw_summary(
    size: tuple[int, int],
    report: DebriefView,
    state: RenderState,
    *,
    choices: ChoiceKeys = (),
    advice: str = "",
    hints: int = 0,
) -> Canvas:
    """Draw the page. `choices` are the keys for what to do next, and `hints` is the number of hints asked for."""
    canvas = state.canvas(*size)
    if is_too_small(*size):
        draw_too_small_notice(canvas)
        return canvas
    draw_debrief_title(canvas, report)
    body = Rect(2, 2, canvas.width - 4, draw_choices(canvas, report, state, choices) - 2)
    canvas.paste_scrollable(body, _draw_body(body.width, report, state, advice, hints))
    return canvas


def _draw_body(width: int, report: DebriefView, state: RenderState, advice: str, hints: int) -> Canvas:
    width, palette = min(width, MAX_TEXT_WIDTH), state.palette
    sections = [(section, wrap(section.text, width)) for section in summary_sections(report, advice, hints)]
    lesson_rows = takeaway_height(report, width, MAX_TAKEAWAY_HEIGHT) if report.is_finished else 0
    canvas = state.canvas(width, sum(len(lines) + 2 for _, lines in sections) + lesson_rows + 1 + OVERVIEW_HEIGHT)
    y = 0
    for section, lines in sections:
        canvas.put(0, y, section.heading, palette.you if section.highlighted else palette.muted, bold=True)
        for row, line in enumerate(lines, y + 1):
            canvas.put(0, row, line, palette.text)
        y += len(lines) + 2
    if lesson_rows:
        draw_takeaway(canvas, Rect(0, y, width, lesson_rows), report)
    draw_shift_overview(canvas, Rect(0, y + lesson_rows + 1, width, OVERVIEW_HEIGHT), report, None)
    return canvas


def summary_sections(report: DebriefView, advice: str = "", hints: int = 0) -> list[SummarySection]:
    """Return the non-empty sections. The hints come first, the latest on top."""
    summary = report.summary
    happened = summary.happened if summary else join_sentences(report.lead, report.sentence)
    cause = join_sentences(report.cause, tr("verdict.other-causes", count=report.other_causes)) if report.cause else ""
    achievements = (tr("report.achievement", name=name, what=what) for name, what in report.achievements)
    sections = [
        *(
            SummarySection(tr("screens.hint-of", number=number, most=len(report.hints)), report.hints[number - 1], True)
            for number in range(hints, 0, -1)
        ),
        SummarySection(tr("verdict.really-was"), cause),
        SummarySection(tr("report.happened"), join_sentences(_play_caveat(report), happened)),
        SummarySection(tr("report.cost"), summary.cost if summary else tr("report.waiting")),
        SummarySection(tr("report.to-try"), join_sentences(_describe_stars(report), advice)),
        SummarySection(tr("report.deed"), join_sentences(*achievements), highlighted=True),
    ]
    return [section for section in sections if section.text]


def _describe_stars(report: DebriefView) -> str:
    """Say what the next star needs, and why a win's stars are hollow or outrank a higher score."""
    sentences = []
    if report.stars in (1, 2):
        wanted = report.stars_at[report.stars - 1]
        sentences.append(
            tr("summary.star-points", stars="★" * (report.stars + 1), wanted=wanted, more=wanted - report.score)
        )
    if outranked := outranked_best_score(report):
        sentences.append(tr("verdict.stars-first", score=outranked))
    if report.rewound:
        sentences.append(tr("verdict.hollow-stars"))
    return join_sentences(*sentences) if report.outcome == "won" else ""


def _play_caveat(report: DebriefView) -> str:
    """Return a note if the player left early or only watched, else ""."""
    if report.left_at is not None:
        return tr("report.you-left", left=format_clock(report.left_at, tenths=False))
    return tr("report.left-alone") if report.watched else ""
