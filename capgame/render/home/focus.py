"""Moving between the clickable parts of a canvas with the arrow keys."""

from __future__ import annotations

from itertools import groupby
from typing import NamedTuple

from capgame.render.canvas import Canvas, ClickTarget


class Button(NamedTuple):
    """The first row of a click target."""

    y: int
    x: int
    width: int
    target: ClickTarget


def find_buttons(canvas: Canvas) -> dict[ClickTarget, Button]:
    """Return a button for each click target, in reading order. Of a key that is shown twice, the lower one counts."""
    buttons: dict[ClickTarget, Button] = {}
    for y in range(canvas.height):
        x = 0
        for target, runs in groupby(canvas.line_runs(y), key=lambda run: run.meta):
            width = sum(run.width for run in runs)
            if target is not None and (target not in buttons or target[0] == "key"):
                buttons[target] = Button(y, x, width, target)
            x += width
    return {button.target: button for button in sorted(buttons.values())}


def button_in_next_row(buttons: list[Button], start: Button, direction: int) -> Button:
    """Return the nearest button of the next row below (1) or above (-1), wrapping around."""
    rows = sorted({button.y for button in buttons})
    y = rows[(rows.index(start.y) + direction) % len(rows)]
    return min((button for button in buttons if button.y == y), key=lambda button: abs(button.x - start.x))


def draw_focus(canvas: Canvas, button: Button) -> None:
    text = "".join(run.text for run in canvas.line_runs(button.y) if run.meta == button.target)
    canvas.put(button.x, button.y, text, canvas.palette.background, canvas.palette.you, bold=True, meta=button.target)
    canvas.put(button.x - 1, button.y, "▸", canvas.palette.you, bold=True)
