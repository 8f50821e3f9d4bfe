"""The lists of attack mode: the puzzles, and the strategies that survive a fault script."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from capgame.i18n import tr
from capgame.render.canvas import Canvas
from capgame.render.indicators import star_spans
from capgame.render.state import RenderState
from capgame.render.text import clip, text_width, wrap
from capgame.views.attack.runs import StrategyTrial
from capgame.views.attack.view import PuzzleView


def draw_survivors_page(width: int, trials: Sequence[StrategyTrial], state: RenderState, *, more: bool) -> Canvas:
    """Draw a row per strategy with its result under the script. Set `more` while further trials are running."""
    rows = list(_survivor_rows(width, trials))
    introduction = wrap(tr("chair.table-introduction"), width - 4)
    canvas = state.canvas(width, len(introduction) + len(rows) + 3)
    palette = canvas.palette
    for y, line in enumerate(introduction, start=1):
        canvas.put(2, y, line, palette.data)
    for y, (name, tag, detail) in enumerate(rows, start=len(introduction) + 2):
        canvas.put(2, y, clip(name, _name_column_width(width)), palette.text, bold=True)
        x = canvas.put(_name_column_width(width) + 3, y, tag, palette.wrong if detail else palette.ok, bold=True)
        canvas.put(x + 2, y, detail, palette.data)
    if more:
        canvas.put(2, canvas.height - 1, tr("chair.table-more"), palette.muted)
    return canvas


def _name_column_width(width: int) -> int:
    """Return a width large enough to distinguish two strategies that differ in one knob."""
    return width * 3 // 8


def _survivor_rows(width: int, trials: Sequence[StrategyTrial]) -> Iterator[tuple[str, str, str]]:
    for trial in trials:
        name = f"{trial.name} {trial.knobs}".strip()
        if not trial.wrong:
            yield name, tr("chair.survives"), ""
            continue
        tag = tr("chair.broke")
        for index, line in enumerate(wrap(trial.wrong, width - _name_column_width(width) - text_width(tag) - 6)):
            yield (name, tag, line) if index == 0 else ("", " " * text_width(tag), line)


def draw_puzzle_row(canvas: Canvas, puzzle: PuzzleView) -> None:
    palette = canvas.palette
    if puzzle.unlock_hint:
        canvas.put(2, 0, f"· {clip(puzzle.title, 27)}", palette.muted)
        return
    canvas.put(2, 0, "●" if puzzle.stars else "○", palette.ok if puzzle.stars else palette.muted)
    canvas.put(4, 0, clip(puzzle.title, 27), palette.text)
    x = canvas.put_spans(32, 0, *star_spans(canvas, puzzle.stars)) + 2
    canvas.put(x, 0, clip(puzzle.claim, canvas.width - x), palette.data)
