"""Overlays of the debrief: a comparison of two runs, and the sequence diagram of one cause."""

from __future__ import annotations

from collections.abc import Awaitable, Callable

from textual.binding import Binding

from capgame.i18n import tr_lazy
from capgame.render.canvas import Canvas
from capgame.render.debrief.comparison import draw_comparison
from capgame.render.debrief.explanation import draw_cause_explanation
from capgame.tui.preferences.keys import BACK_KEY, HELP_KEY
from capgame.tui.widgets.page_screen import PageScreen, ScreenSize
from capgame.views.debrief.comparison import ComparisonView
from capgame.views.debrief.view import DebriefView
from capgame.views.sequence.view import CauseDiagrams, SequenceView


class ComparisonScreen(PageScreen, inherit_bindings=False):
    """Compares a rewound run with the one that it replaced. `ask` plays that one to its end, or returns None."""

    BINDINGS = [
        Binding("question_mark", "app.help", tr_lazy("keys.help"), id="both.help"),
        Binding("escape,enter,b", "dismiss", tr_lazy("keys.back"), id="both.close"),
    ]

    def __init__(self, fetch: Callable[[], Awaitable[ComparisonView | None]]) -> None:
        super().__init__()
        self._fetch = fetch
        self.view: ComparisonView | None = None
        self._ready = False

    def on_mount(self) -> None:
        self.run_worker(self._load(), exit_on_error=False)

    async def _load(self) -> None:
        self.view = await self._fetch()
        self._ready = True
        self.repaint()

    def paint(self, size: ScreenSize) -> Canvas:
        return draw_comparison(size, self.view, self.render_state((BACK_KEY, HELP_KEY)), ready=self._ready)


SEQUENCE_KEYS = (("←→", tr_lazy("keys.another-cause")), HELP_KEY, BACK_KEY)


class SequenceScreen(PageScreen, inherit_bindings=False):
    """Shows how one cause led to its effects. `ask` replays the run for the diagrams, or returns None."""

    BINDINGS = [
        Binding("left_curly_bracket,up,k,left", "select(-1)", tr_lazy("keys.previous-cause"), id="sequence.before"),
        Binding("right_curly_bracket,down,j,right", "select(1)", tr_lazy("keys.next-cause"), id="sequence.next"),
        Binding("question_mark", "app.help", tr_lazy("keys.help"), id="sequence.help"),
        Binding("escape,enter,m", "close", tr_lazy("keys.back"), id="sequence.close"),
    ]

    def __init__(self, report: DebriefView, index: int, fetch: Callable[[], Awaitable[CauseDiagrams | None]]) -> None:
        super().__init__()
        self._report, self.cause_index, self._fetch = report, index, fetch
        self._sequences: CauseDiagrams | None = None
        self.ready = False

    def on_mount(self) -> None:
        self.run_worker(self._load(), exit_on_error=False)

    async def _load(self) -> None:
        self._sequences = await self._fetch()
        self.ready = True
        self.repaint()

    @property
    def view(self) -> SequenceView | None:
        """The selected cause's diagram; None while loading or if it has none."""
        if self._sequences is None:
            return None
        cause = self._report.causes[self.cause_index]
        if cause.is_wrong_answer:
            return self._sequences.wrong.get(cause.kind)
        index = self.cause_index - len(self._report.wrong)
        return self._sequences.unserved[index] if index < len(self._sequences.unserved) else None

    def paint(self, size: ScreenSize) -> Canvas:
        return draw_cause_explanation(
            size, self._report, self.cause_index, self.view, self.render_state(SEQUENCE_KEYS), ready=self.ready
        )

    def action_select(self, delta: int) -> None:
        self.cause_index = max(0, min(len(self._report.causes) - 1, self.cause_index + delta))
        self.repaint()

    def action_close(self) -> None:
        self.dismiss()
