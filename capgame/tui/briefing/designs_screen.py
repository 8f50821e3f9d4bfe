"""The list of a level's saved designs, from which the player takes one back to the map."""

from __future__ import annotations

from collections.abc import Sequence

from textual.app import ComposeResult
from textual.binding import Binding

from capgame.game.scoring.budgets import MAX_LOSING_SCORE
from capgame.i18n import tr, tr_lazy
from capgame.render.canvas import Span
from capgame.render.flow import COLUMN, StyledText
from capgame.render.text import pad, text_width
from capgame.tui.messages import OpenDesign
from capgame.tui.widgets.text import stars
from capgame.tui.widgets.text_list import TextList
from capgame.tui.widgets.widget_screen import WidgetScreen
from capgame.views.briefing.saved_designs import SavedDesignRow

SCORE_WIDTH = 4


class DesignsScreen(WidgetScreen):
    """Posts `OpenDesign` for the one that is chosen."""

    BINDINGS = [
        Binding("enter", "choose", tr_lazy("drill.key-use-design"), id="designs.choose"),
        Binding("escape,m", "dismiss", tr_lazy("keys.back"), id="designs.back"),
    ]

    def __init__(self, rows: Sequence[SavedDesignRow]) -> None:
        super().__init__()
        self._rows = rows
        self._list = TextList("designs", menu=True)

    @property
    def scroll_area(self) -> TextList:
        return self._list

    def page_title(self) -> StyledText:
        return tr("drill.designs-title")

    def title_note(self) -> StyledText:
        return Span(tr("drill.designs-order"), "muted")

    def compose_body(self) -> ComposeResult:
        self.update_body()
        yield self._list

    def update_body(self) -> None:
        self._list.show(map(_row_text, self._rows), self._list.index)

    def action_choose(self) -> None:
        self.post_message(OpenDesign(self._rows[self._list.index].design))


def _row_text(row: SavedDesignRow) -> StyledText:
    design = row.design
    best = tr("screens.best")
    mark = Span(pad(best if row.is_best else "", text_width(best)), "ok")
    figure = tr("result.lost") if design.score == MAX_LOSING_SCORE else str(design.score)
    score = Span(f" {pad(figure, SCORE_WIDTH, str.rjust)}  ", bold=True)
    return [mark, " ", stars(design.stars), score, COLUMN, Span(row.name, bold=True), Span(f"  {row.details}", "data")]
