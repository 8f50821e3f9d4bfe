"""The messages behind an example, as a sequence diagram."""

from __future__ import annotations

from functools import partial

from textual.app import ComposeResult
from textual.binding import Binding

from capgame.i18n import tr, tr_lazy
from capgame.render.canvas import Canvas, Rect, Span
from capgame.render.charts.sequence import draw_sequence, sequence_height
from capgame.render.debrief.steps import steps_text
from capgame.render.flow import StyledText
from capgame.tui.debrief.examples import Examples
from capgame.tui.debrief.parts import overview
from capgame.tui.widgets.drawing import Drawing
from capgame.tui.widgets.text import Text
from capgame.tui.widgets.widget_screen import WidgetScreen
from capgame.views.account.items import ItemView
from capgame.views.case.view import CaseOption, Rival
from capgame.views.debrief.view import DebriefView
from capgame.views.sequence.view import SequenceView


class SequenceScreen(WidgetScreen):
    """Shows the current one of the `examples`, and moves through the others."""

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

    def __init__(self, examples: Examples) -> None:
        super().__init__()
        self._examples = examples
        self._option: CaseOption | None = None
        self.view: SequenceView | None = None
        self.ready = False

    def on_mount(self) -> None:
        self._load()

    def retranslate(self) -> None:
        self._load()

    def _load(self) -> None:
        """Clear the diagram, and fetch that of the current example in the background."""

        async def fetch() -> None:
            self._option = await self._examples.load_current(self.jobs)
            if self._option is not None:
                self.repaint()
                self.view = await self._examples.analysis.diagram(self.jobs, self._option.source)
            self.ready = True
            self.repaint()

        self._option = None
        self.view = None
        self.ready = False
        self.run_worker(fetch(), group="diagram", exclusive=True, exit_on_error=False)

    @property
    def _report(self) -> DebriefView:
        return self._examples.analysis.report

    @property
    def _item(self) -> ItemView | None:
        """The item that the example is of; None for a rival's, or for a single anomaly."""
        source = self._option.source if self._option else None
        return next((view for view in self._report.items if view.item == source), None)

    def page_title(self) -> StyledText:
        return [Span(tr("report.show-me"), bold=True), f"  {self._report.title}  ", self._subject()]

    def _subject(self) -> StyledText:
        if item := self._item:
            return Span(item.harm, "wrong" if item.is_wrong_answer else "unanswered")
        return self._option.title if self._option else ""

    def title_note(self) -> StyledText:
        return Span(tr("report.key", key=self.view.key), "muted") if self.view else ""

    def key_hint(self, binding: Binding) -> tuple[str, str] | None:
        if binding.id != "sequence.next":
            return super().key_hint(binding)
        return ("←→", tr("case.key-other")) if self._examples.may_have_others else None

    def compose_body(self) -> ComposeResult:
        item = self._item
        if self.view is not None:
            yield Drawing(partial(self._draw_diagram, self.view))
            yield Text(steps_text(self.view), classes="section")
            yield Text(self.view.conclusion)
        elif self.ready:
            yield Text(tr("case.failed" if self._option else "case.none"), classes="muted")
        else:
            yield Text(tr("report.sequence-waiting"), classes="muted")
            yield Text(item.text if item else "", classes="section")
        if self._option and not isinstance(self._option.source, Rival):  # the overview is of the player's run
            yield Drawing(overview(self._report, [item] if item else []), classes="overview section")

    def action_select(self, delta: int) -> None:
        if self._examples.may_have_others:
            self._examples.position += delta
            self._load()
            self.repaint()

    def _draw_diagram(self, view: SequenceView, canvas: Canvas) -> int:
        spacing = 2 if sequence_height(view, 2) <= self.app.size.height // 2 else 1
        height = sequence_height(view, spacing)
        draw_sequence(canvas, Rect(0, 0, canvas.width, height), view, spacing)
        return height
