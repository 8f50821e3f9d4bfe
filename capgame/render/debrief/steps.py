"""The numbered sentences under a sequence diagram."""

from __future__ import annotations

from capgame.render.canvas import Span
from capgame.render.charts.sequence import step_colour
from capgame.render.flow import COLUMN, StyledText, join_styled
from capgame.views.sequence.view import SequenceView, format_step_times


def steps_text(view: SequenceView) -> StyledText:
    """Return a numbered sentence for each step of a sequence diagram."""
    steps = enumerate(zip(view.steps, format_step_times(view.steps), strict=True), 1)
    lines: list[StyledText] = [
        [Span(str(number), step_colour(step), True), COLUMN, Span(f"{at} s", "muted"), COLUMN, step.sentence]
        for number, (step, at) in steps
    ]
    return join_styled("\n", lines)
