"""The rows of the debrief's two lists of causes, and the steps that explain one cause.

WRONG ANSWERS ─────────────────────── 5 charged, −293 points
▸   3 ≠  lost writes               by n4  0:23–0:26   −220
         The first: east12's write k7=v421, acknowledged …
NOT SERVED ───────────────────── 86 of 3,600, −283 points
   29 –  refused, west                    0:20–0:23   −104
"""

from __future__ import annotations

from capgame.game.scoring.bounds import AvailabilityBound
from capgame.i18n import tr
from capgame.render.canvas import Span
from capgame.render.charts.sequence import step_colour
from capgame.render.flow import COLUMN, NEXT_LINE, SPACER, StyledText, join_styled
from capgame.values.units import format_clock
from capgame.views.debrief.causes import CauseView
from capgame.views.debrief.view import DebriefView
from capgame.views.sequence.view import SequenceView, format_step_times


def wrong_answers_note(report: DebriefView) -> str:
    count = sum(cause.count for cause in report.wrong)
    return tr("report.charged-note", count=count, points=1000 - report.truth.points) if count else tr("report.none")


def unserved_note(report: DebriefView) -> str:
    count, points = sum(cause.count for cause in report.unanswered), 1000 - report.uptime.points
    return (
        tr("report.unserved-note", count=count, offered=report.offered, points=points) if count else tr("report.none")
    )


def cause_row(cause: CauseView, selected: CauseView | None, *, brief: bool) -> StyledText:
    """With `brief`, only the selected cause has its explanation."""
    colour = _cause_colour(cause)
    first, last = (format_clock(at, tenths=False) for at in (cause.first_us, cause.last_us))
    when, points = first if first == last else f"{first}–{last}", f"−{cause.points}" if cause.points else "0"
    return [
        Span("▸" if cause is selected else " ", "you", True),
        Span(f"{cause.count:>5,} ", "text", True),
        Span(cause.mark, colour, True),
        COLUMN,
        Span(cause.label, "text", True),
        SPACER,
        Span(f"{cause.attribution if cause.is_wrong_answer else ''}  {when:>9}", "muted"),
        Span(f"{points:>7}", colour, True),
        "" if brief and cause is not selected else [NEXT_LINE, cause.sentence],
    ]


def steps_text(view: SequenceView) -> StyledText:
    """Return a numbered sentence for each step of a sequence diagram."""
    steps = enumerate(zip(view.steps, format_step_times(view.steps), strict=True), 1)
    lines: list[StyledText] = [
        [Span(str(number), step_colour(step), True), COLUMN, Span(f"{at} s", "muted"), COLUMN, step.sentence]
        for number, (step, at) in steps
    ]
    return join_styled("\n", lines)


def _cause_colour(cause: CauseView) -> str:
    """Return magenta for wrong answers, amber for requests a majority could have served, and grey otherwise."""
    if cause.is_wrong_answer:
        return "wrong"
    return "unanswered" if cause.ceiling is AvailabilityBound.MAJORITY else "muted"
