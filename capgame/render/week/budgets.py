"""What is left of a week's two budgets, as bars in one row."""

from __future__ import annotations

from capgame.game.scoring.budgets import Tally
from capgame.i18n import tr
from capgame.render.canvas import Canvas, Span
from capgame.render.indicators import draw_budget_bar
from capgame.render.text import text_width


def draw_week_budgets(canvas: Canvas, tally: Tally) -> int:
    palette, half_width = canvas.palette, canvas.width // 2
    budgets = (tr("common.uptime"), tally.uptime, palette.unanswered), (tr("common.truth"), tally.truth, palette.wrong)
    for index, (name, budget, colour) in enumerate(budgets):
        x = index * (half_width + 1)
        overspent = int(budget.spent) - int(budget.size)
        if overspent > 0:
            note = Span(tr("week.over-by", over=overspent), colour)
        else:
            note = Span(tr("week.left", left=-overspent, size=int(budget.size)), palette.text)
        bar, end = canvas.put(x, 0, f"{name} ", palette.text, bold=True), x + half_width - 2
        draw_budget_bar(canvas, bar, 0, end - bar - text_width(note.text), budget.left_ppm, colour)
        canvas.put_right(end, 0, note)
    return 1
