"""The first page after a shift: what happened, how that compares, and what three stars need."""

from __future__ import annotations

from functools import partial

from textual.app import ComposeResult

from capgame.i18n import join_sentences, punctuate, tr
from capgame.render.canvas import Canvas
from capgame.render.debrief import result
from capgame.render.debrief.account import draw_account
from capgame.render.debrief.rows import draw_rows
from capgame.render.timeline.result import draw_shift_overview, least_overview_height
from capgame.tui.widgets.drawing import Drawing
from capgame.tui.widgets.text import Text
from capgame.views.account.items import ItemView, leading_items
from capgame.views.debrief.outcome import Outcome
from capgame.views.debrief.rows import ResultTable
from capgame.views.debrief.theorem import theorem_remark
from capgame.views.debrief.trade_off import TradeOffView
from capgame.views.debrief.verdict import describe_move_effect
from capgame.views.debrief.view import DebriefView


class ResultPage:
    def __init__(self) -> None:
        self._verdict = Text(id="verdict")
        self._account = Drawing(lambda _: None, id="account")
        self._rows = Drawing(lambda _: None, id="rows")
        self._next_step, self._remarks = Text(id="next-step"), Text(id="remarks")
        self._timeline = Drawing(lambda _: None, id="night")
        self._marked: list[ItemView] = []

    def compose(self) -> ComposeResult:
        yield from (self._verdict, self._account, self._timeline, self._rows, self._next_step, self._remarks)

    def show(
        self,
        report: DebriefView,
        view: TradeOffView,
        table: ResultTable,
        outcome: Outcome | None,
        selected: int | None,
        remark: str = "",
    ) -> None:
        """Update every part of the result page, with the table's row `selected`.

        `outcome` is None until the run has been played again. A `remark` replaces the one beside the verdict.
        """
        remark = join_sentences(report.broken_limits, remark or _verdict_remark(report, view))
        self._verdict.update(result.verdict_text(report, remark))
        self._account.update(
            partial(self._draw_account, report, outcome, _account_remark(report, view, table, outcome))
        )
        self._rows.update(partial(draw_rows, table=table, selected=selected))
        self._next_step.update(tr("tradeoff.running") if view.pending else result.next_step_text(report, view))
        self._timeline.styles.min_height = least_overview_height(report)
        self._timeline.update(lambda canvas: draw_shift_overview(canvas, report, self._marked))
        self._remarks.update(result.remarks_text(report, view))

    def _draw_account(self, report: DebriefView, outcome: Outcome | None, remark: str, canvas: Canvas) -> None:
        """Draw the account, and have the timeline mark only the items for which there was room."""
        shown = draw_account(canvas, report, outcome, remark)
        if shown != self._marked:
            self._marked = shown
            self._timeline.call_later(self._timeline.update)


def _verdict_remark(report: DebriefView, view: TradeOffView) -> str:
    if not report.is_finished:
        return tr("tradeoff.so-far")
    race = view.race_result and punctuate("{}.", view.race_result)
    return join_sentences(race, describe_move_effect(view) if view.yours.won else "")


def _account_remark(report: DebriefView, view: TradeOffView, table: ResultTable, outcome: Outcome | None) -> str:
    """The remark waits for the rows, which may contradict it."""
    if view.pending or report.is_account_pending:
        return ""
    stale_reads = outcome.allowed_stale_reads if outcome else None
    plays = [row.play for row in table.rows if row.play]
    return theorem_remark(leading_items(report.items), plays, stale_reads)
