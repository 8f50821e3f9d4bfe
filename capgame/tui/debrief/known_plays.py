"""The what-if's table of the night's plays, and their moves on a timeline. It takes the place of the dial."""

from __future__ import annotations

from functools import partial

from textual.app import ComposeResult

from capgame.analyses.plays import PlayPoint
from capgame.render.debrief import trade_off
from capgame.render.timeline.result import draw_lanes
from capgame.tui.widgets.drawing import Drawing
from capgame.tui.widgets.group import Group
from capgame.tui.widgets.text import Text
from capgame.tui.widgets.text_list import TextList
from capgame.views.debrief.trade_off import TradeOffView
from capgame.views.debrief.view import DebriefView


class KnownPlays(Group):
    def __init__(self) -> None:
        super().__init__()
        self._head, self._table, self._lanes = Text(id="head"), TextList("plays"), Drawing(lambda _: None, id="lanes")

    def compose(self) -> ComposeResult:
        yield from (self._head, self._table, self._lanes)

    def show(self, report: DebriefView, view: TradeOffView, selected: PlayPoint | None) -> None:
        """`selected` is the what-if's play, which may not be in the table."""
        rows, lanes = view.rows, view.lanes(None if selected is view.yours else selected)
        self._head.update(trade_off.table_head(view))
        texts = (trade_off.table_row(report, view, point, selected) for point in rows)
        self._table.show(texts, rows.index(selected) if selected in rows else None)
        self._lanes.update(partial(draw_lanes, report=report, lanes=lanes))
        self._lanes.display = bool(lanes)
