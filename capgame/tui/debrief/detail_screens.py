"""Overlays of the debrief: two runs compared, the run under each cause, and the sequence diagram of one cause."""

from __future__ import annotations

from collections.abc import Awaitable, Callable, Sequence
from functools import partial
from typing import Generic, TypeVar

from textual.app import ComposeResult
from textual.binding import Binding

from capgame.i18n import punctuate, tr, tr_lazy
from capgame.render.canvas import Canvas, Rect, Span
from capgame.render.charts.sequence import draw_sequence, sequence_height
from capgame.render.debrief.causes import steps_text
from capgame.render.debrief.comparison import cause_outcomes_text, run_heading
from capgame.render.flow import StyledText
from capgame.tui.debrief.parts import overview
from capgame.tui.widgets.drawing import Drawing
from capgame.tui.widgets.text import Text
from capgame.tui.widgets.widget_screen import WidgetScreen
from capgame.views.debrief.comparison import CauseOutcome, ComparisonView
from capgame.views.debrief.view import DebriefView
from capgame.views.sequence.view import CauseDiagrams, SequenceView

T = TypeVar("T")


class _LoadingScreen(WidgetScreen, Generic[T]):
    """A page about runs that the worker has yet to play. `fetch` returns None if that fails."""

    def __init__(self, fetch: Callable[[], Awaitable[T | None]]) -> None:
        super().__init__()
        self._fetch = fetch
        self.fetched: T | None = None
        self.ready = False

    def on_mount(self) -> None:
        self.run_worker(self._load(), exit_on_error=False)

    async def _load(self) -> None:
        self.fetched, self.ready = await self._fetch(), True
        self.repaint()


class ComparisonScreen(_LoadingScreen[ComparisonView]):
    """Compares a rewound run with the one that it replaced."""

    BINDINGS = [
        Binding("question_mark", "app.help", tr_lazy("keys.help"), id="both.help"),
        Binding("escape,enter,b", "dismiss", tr_lazy("keys.back"), id="both.close"),
    ]

    def page_title(self) -> StyledText:
        view = self.fetched
        night = f"  {view.new.title}  {tr('screens.night', night=view.new.seed)}" if view else ""
        return [Span(tr("report.both"), bold=True), Span(night, "muted")]

    def compose_body(self) -> ComposeResult:
        view = self.fetched
        if view is None:
            yield Text(tr("report.other-missing" if self.ready else "report.other-waiting"), classes="muted")
            return
        yield Text("\n".join(view.changes))
        for name, report in ((str(view.name).upper(), view.old), (tr("report.this-run"), view.new)):
            yield Text(run_heading(name, report), classes="part")
            yield Drawing(overview(report), classes="overview")


class CauseOutcomesScreen(_LoadingScreen[Sequence[CauseOutcome]]):
    """Shows how the same moves fare against every possible cause of the page."""

    BINDINGS = [Binding("escape,enter,space,question_mark", "dismiss", tr_lazy("keys.back"), id="debrief.close_causes")]

    def __init__(self, fetch: Callable[[], Awaitable[Sequence[CauseOutcome] | None]], *, rewound: bool) -> None:
        super().__init__(fetch)
        self._rewound = rewound

    def page_title(self) -> str:
        return tr("verdict.causes-title")

    def compose_body(self) -> ComposeResult:
        if not self.fetched:
            yield Text(tr("verdict.causes-failed" if self.ready else "verdict.causes-waiting"), classes="muted")
            return
        yield Text(tr("verdict.causes-introduction"), classes="data")
        yield Text(cause_outcomes_text(self.fetched, rewound=self._rewound), classes="section")


class SequenceScreen(_LoadingScreen[CauseDiagrams]):
    """Shows how one cause led to its effects."""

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
        super().__init__(fetch)
        self._report, self.cause_index = report, index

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
