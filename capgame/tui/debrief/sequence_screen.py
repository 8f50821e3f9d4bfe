"""The messages behind one cause, as a sequence diagram."""

from __future__ import annotations

from collections.abc import Awaitable, Callable
from functools import partial

from textual.app import ComposeResult
from textual.binding import Binding

from capgame.i18n import punctuate, tr, tr_lazy
from capgame.render.canvas import Canvas, Rect, Span
from capgame.render.charts.sequence import draw_sequence, sequence_height
from capgame.render.debrief.steps import steps_text
from capgame.render.flow import StyledText
from capgame.tui.debrief.parts import overview
from capgame.tui.widgets.drawing import Drawing
from capgame.tui.widgets.text import Text
from capgame.tui.widgets.widget_screen import WidgetScreen
from capgame.views.debrief.view import DebriefView
from capgame.views.sequence.view import CauseDiagrams, SequenceView


class SequenceScreen(WidgetScreen):
    """Shows how one cause led to its effects. `fetch` plays the run again, and returns None if that fails."""

    BINDINGS = [
        Binding(
            "left_curly_bracket,up,k,left",
            "select(-1)",
            tr_lazy("keys.previous-cause"),
            show=False,
            id="sequence.before",
        ),
        Binding("right_curly_bracket,down,j,right", "select(1)", tr_lazy("keys.next-cause"), id="sequence.next"),
        Binding("question_mark", "app.help", tr_lazy("keys.help"), id="sequence.help"),
        Binding("escape,enter,m", "dismiss", tr_lazy("keys.back"), id="sequence.close"),
    ]

    def __init__(self, report: DebriefView, index: int, fetch: Callable[[], Awaitable[CauseDiagrams | None]]) -> None:
        super().__init__()
        self._report, self.cause_index, self._fetch = report, index, fetch
        self.fetched: CauseDiagrams | None = None
        self.ready = False

    def on_mount(self) -> None:
        self.run_worker(self._load(), exit_on_error=False)

    async def _load(self) -> None:
        self.fetched, self.ready = await self._fetch(), True
        self.repaint()

    @property
    def view(self) -> SequenceView | None:
        """The selected cause's diagram; None while loading or if it has none."""
        if self.fetched is None:
            return None
        cause = self._report.causes[self.cause_index]
        if cause.is_wrong_answer:
            return self.fetched.wrong.get(cause.kind)
        index = self.cause_index - len(self._report.wrong)
        return self.fetched.unserved[index] if index < len(self.fetched.unserved) else None

    def page_title(self) -> StyledText:
        cause = self._report.causes[self.cause_index]
        occurrence = tr("report.one-of", count=cause.count) if cause.count > 1 else tr("report.only-one")
        subject = Span(punctuate("{}: {}", cause.label, occurrence), "wrong" if cause.is_wrong_answer else "unanswered")
        return [Span(tr("report.show-me"), bold=True), f"  {self._report.title}  ", subject]

    def title_note(self) -> StyledText:
        return Span(tr("report.key", key=self.view.key), "muted") if self.view else ""

    def key_hint(self, binding: Binding) -> tuple[str, str] | None:
        return ("←→", tr("keys.another-cause")) if binding.id == "sequence.next" else super().key_hint(binding)

    def compose_body(self) -> ComposeResult:
        view, cause = self.view, self._report.causes[self.cause_index]
        if view is None:
            yield Text(tr("report.sequence-missing" if self.ready else "report.sequence-waiting"), classes="muted")
            yield Text(cause.sentence, classes="section")
        else:
            yield Drawing(partial(self._draw_diagram, view))
            yield Text(steps_text(view), classes="section")
        yield Drawing(overview(self._report, cause), classes="overview section")

    def action_select(self, delta: int) -> None:
        self.cause_index = max(0, min(len(self._report.causes) - 1, self.cause_index + delta))
        self.repaint()

    def _draw_diagram(self, view: SequenceView, canvas: Canvas) -> int:
        spacing = 2 if sequence_height(view, 2) <= self.app.size.height // 2 else 1
        height = sequence_height(view, spacing)
        draw_sequence(canvas, Rect(0, 0, canvas.width, height), view, spacing)
        return height
