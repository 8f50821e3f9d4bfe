"""The text with which the details open: a few short sections, and the whole lesson."""

from __future__ import annotations

from capgame.i18n import join_sentences, tr
from capgame.render.canvas import Span
from capgame.render.flow import StyledText, join_styled
from capgame.values.units import format_clock
from capgame.views.debrief.lesson import LessonView
from capgame.views.debrief.view import DebriefView


def summary_text(report: DebriefView, advice: str = "", hints: int = 0) -> StyledText:
    """Return the sections that are not empty. The `hints` that were asked for come first, the latest on top."""
    achievements = (tr("report.achievement", name=name, what=what) for name, what in report.achievements)
    sections = [
        *(
            _section(tr("screens.hint-of", number=number, most=len(report.hints)), report.hints[number - 1], "you")
            for number in range(hints, 0, -1)
        ),
        _section(tr("verdict.really-was"), report.cause),
        _section(
            tr("report.happened"),
            join_sentences(_play_caveat(report), report.lead, report.sentence, report.hidden_costs),
        ),
        _section(tr("report.to-try"), join_sentences(_describe_stars(report), advice)),
        _section(tr("report.deed"), join_sentences(*achievements), "you"),
    ]
    return join_styled("\n\n", sections)


def lesson_text(lesson: LessonView) -> StyledText:
    """Return the level's rule, its insight, its question to think about, and its source."""
    rule = lesson.rule if lesson.rule in lesson.with_rule else ""  # otherwise the insight restates it
    further = "\n".join(filter(None, (lesson.ask, lesson.source)))
    return join_styled("\n\n", (rule and Span(rule, bold=True), lesson.aha, further and Span(further, "muted")))


def _section(title: str, text: str, colour: str = "muted") -> StyledText:
    return [Span(title, colour, True), "\n", text.strip()] if text else ""


def _describe_stars(report: DebriefView) -> str:
    """Say what the next star needs, and why a win's stars are hollow or outrank a higher score."""
    sentences = []
    if report.stars in (1, 2):
        wanted = report.stars_at[report.stars - 1]
        sentences.append(
            tr("summary.star-points", stars="★" * (report.stars + 1), wanted=wanted, more=wanted - report.score)
        )
    if report.outranked_score:
        sentences.append(tr("verdict.stars-first", score=report.outranked_score))
    if report.rewound:
        sentences.append(tr("verdict.hollow-stars"))
    return join_sentences(*sentences) if report.outcome == "won" else ""


def _play_caveat(report: DebriefView) -> str:
    """Return a note if the player left early, chose the cause or only watched, else ""."""
    if report.left_at is not None:
        return tr("report.you-left", left=format_clock(report.left_at, tenths=False))
    if report.forced_cause:
        return tr("drill.not-a-score", cause=report.forced_cause)
    return tr("report.left-alone") if report.watched else ""
