"""The rows under the chooser's cards: the knobs of the selected offer, and the moves that the shift allows.

Setting  ◂ ━━━━●───── ▸  A cash machine may pay out $250 more
Moves    reads, tune (stand-in-limit); you may make 1 move
"""

from __future__ import annotations

from dataclasses import dataclass

from capgame.i18n import join_names, punctuate, tr
from capgame.render.canvas import Canvas, Rect, Span
from capgame.render.text import clip, first_sentences, first_that_fits, pad, text_width
from capgame.views.briefing.chooser import ChooserView
from capgame.views.briefing.plan import PlanKnob

KNOB_ROWS_MAX = 3  # the list follows the selection; the plan page shows them all
DESCRIBED_MOVES_MAX = 4
TRACK_CELLS_MAX = 12


@dataclass(frozen=True, slots=True)
class ChooserControls:
    """The selected offer's knobs, of which the one at `selected` turns. A `spacious` page describes each move."""

    view: ChooserView
    knobs: tuple[PlanKnob, ...]
    selected: int
    spacious: bool

    @property
    def knob_rows(self) -> int:
        """The rows kept for knobs. They don't depend on the selection, so that the cards stay in place."""
        return min(KNOB_ROWS_MAX, self.view.knob_count)

    @property
    def describes_moves(self) -> bool:
        return self.spacious and 0 < len(self.view.moves) <= DESCRIBED_MOVES_MAX

    @property
    def height(self) -> int:
        moves = len(self.view.moves)
        return self.knob_rows + (moves + 1 if self.describes_moves else min(1, moves))


def draw_controls(canvas: Canvas, rect: Rect, controls: ChooserControls) -> None:
    indent = max(text_width(tr(name)) for name in ("chooser.settings", "chooser.moves")) + 2
    knobs_area = Rect(rect.x + indent, rect.y, rect.width - indent, controls.knob_rows)
    if controls.knob_rows:
        canvas.put(rect.x, rect.y, tr("chooser.settings"), canvas.palette.you, bold=True)
        _draw_knobs(canvas, knobs_area, controls)
    if controls.view.moves:
        canvas.put(rect.x, knobs_area.bottom, tr("chooser.moves"), canvas.palette.you, bold=True)
        _draw_moves(canvas, knobs_area._replace(y=knobs_area.bottom), controls)


def _draw_knobs(canvas: Canvas, rect: Rect, controls: ChooserControls) -> None:
    if not controls.knobs:
        text = tr("chooser.settings-elsewhere")
        canvas.put(rect.x, rect.y, clip(text, rect.width), canvas.palette.muted)
    first = max(0, controls.selected + 1 - rect.height)
    track = min(TRACK_CELLS_MAX, max((len(knob.steps) for knob in controls.knobs), default=0))
    for row, (index, knob) in enumerate(list(enumerate(controls.knobs))[first : first + rect.height], rect.y):
        _draw_knob(canvas, rect._replace(y=row, height=1), knob, index, track, is_selected=index == controls.selected)


def _draw_knob(canvas: Canvas, rect: Rect, knob: PlanKnob, index: int, track: int, *, is_selected: bool) -> None:
    """Draw a slider of `track` cells whose arrows and cells can be clicked, and then the knob's sentence."""
    palette = canvas.palette
    colour = palette.you if is_selected else palette.muted
    last = len(knob.steps) - 1
    position = knob.steps.index(knob.value) if knob.value in knob.steps else 0

    def span(text: str, step: int, fg: str) -> Span:
        return Span(text, fg, True, None, ("step", f"{index}:{knob.steps[max(0, min(last, step))]}"))

    canvas.set_click_target(rect, ("knob", str(index)))
    cells = min(track, last + 1)
    thumb = round(position * (cells - 1) / max(1, last))
    slider = [
        span("●", position, colour) if cell == thumb else span("─", round(cell * last / (cells - 1)), palette.dim)
        for cell in range(cells)
    ]
    arrows = span("◂ ", position - 1, colour), span(" ▸", position + 1, colour)
    x = canvas.put_spans(rect.x, rect.y, arrows[0], *slider, arrows[1]) + track - cells + 2
    text = clip(knob.sentence, rect.right - x)
    canvas.put(x, rect.y, text, palette.text, bold=is_selected, meta=("knob", str(index)))


def _draw_moves(canvas: Canvas, rect: Rect, controls: ChooserControls) -> None:
    """Draw the level's moves. Those that the selected offer lacks are dim, or left out where there is one row."""
    palette, moves = canvas.palette, controls.view.moves
    if controls.describes_moves:
        name_width = max(text_width(move.verb) for move in moves) + 2
        for row, move in enumerate(moves, rect.y):
            note = punctuate(" ({})", move.note) if move.available and move.note else ""
            about = move.help if move.available else tr("chooser.move-unavailable")
            about = first_sentences(about, rect.width - name_width - text_width(note)) + note
            name = Span(pad(move.verb, name_width), palette.text if move.available else palette.muted, move.available)
            canvas.put_spans(rect.x, row, name, Span(about, palette.muted))
        if any(move.available for move in moves):
            canvas.put(rect.x, rect.y + len(moves), clip(controls.view.attention, rect.width), palette.text)
        return
    labels = join_names([move.label for move in moves if move.available], "")
    verbs = join_names([move.verb for move in moves if move.available], "")
    wordings = [tr("screens.semicolon").join((names, controls.view.attention)) for names in (labels, verbs)]
    text = (first_that_fits(rect.width, *wordings, labels) or verbs) if verbs else tr("chooser.no-moves")
    canvas.put(rect.x, rect.y, clip(text, rect.width), palette.text)
