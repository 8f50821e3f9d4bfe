"""Plays the cases of a debrief, one step for each key press. They are built only once this screen opens."""

from __future__ import annotations

from collections.abc import Callable

from textual.binding import Binding

from capgame.i18n import tr, tr_lazy
from capgame.render.actions import GO_ON, WATCH
from capgame.render.canvas import Canvas
from capgame.render.debrief.case import CasePage, draw_case, draw_case_notice
from capgame.tui.debrief.analysis import DebriefAnalysis
from capgame.tui.preferences.keys import BACK_KEY, HELP_KEY, KeyHints, bind
from capgame.tui.widgets.animation_player import AnimationPlayer
from capgame.tui.widgets.drawing_screen import DrawingScreen, ScreenSize
from capgame.views.case.view import CaseOption, CaseStep


class CaseScreen(DrawingScreen, inherit_bindings=False):
    BINDINGS = [
        bind(GO_ON, "next", "case.next", aliases="space,right"),
        Binding("left,backspace", "back", tr_lazy("tutorial.key-back"), id="case.back"),
        bind(WATCH, "other", "case.other", aliases="o,tab", tooltip=tr_lazy("case.key-other")),
        Binding("m", "messages", tr_lazy("case.key-messages"), id="case.messages"),
        Binding("question_mark", "app.help", tr_lazy("keys.help"), id="case.help"),
        Binding("escape", "dismiss", tr_lazy("keys.back"), id="case.close"),
    ]

    def __init__(self, analysis: DebriefAnalysis, show_messages: Callable[[], None]) -> None:
        super().__init__()
        self.animation = AnimationPlayer(self)
        self._analysis, self._show_messages = analysis, show_messages
        self._options: tuple[CaseOption, ...] = ()
        self._option_index = 0
        self.steps: tuple[CaseStep, ...] = ()
        self.index = 0
        self._notice = "case.loading"  # the id of the message that is shown while there are no steps

    def on_mount(self) -> None:
        self._load()

    def on_screen_suspend(self) -> None:
        self.animation.show_end()

    def retranslate(self) -> None:
        self._load()

    def _load(self) -> None:
        async def fetch() -> None:
            options = await self._analysis.case_options()
            self._options = options or ()
            if options:
                self.steps = await self._analysis.case_steps(options[self._option_index].source) or ()
            self._notice = "case.none" if options == () else "case.failed"
            self.repaint()

        self.steps, self._notice = (), "case.loading"
        self.animation.show_end()
        self.run_worker(fetch(), exclusive=True, exit_on_error=False)

    def paint(self, size: ScreenSize) -> Canvas:
        messages = (("m", tr("case.key-messages")),) if self._analysis.report.causes else ()
        if not self.steps:
            return draw_case_notice(size, tr(self._notice), self.render_state((BACK_KEY, *messages)))
        step = self.steps[self.index]
        actions = () if self.animation.is_playing else self._actions()
        page = CasePage(step, self.animation.frame_of(step.animation), self.index + 1, len(self.steps), actions)
        back = (("←", tr("tutorial.key-back")),) if self.index else ()
        other = ((WATCH.key, tr("case.key-other")),) if len(self._options) > 1 else ()
        return draw_case(size, page, self.render_state((BACK_KEY, *back, *other, *messages, HELP_KEY)))

    def _actions(self) -> KeyHints:
        if self.index + 1 < len(self.steps):
            return (("↵", self.steps[self.index + 1].action or tr("tutorial.do-next")),)
        following = self._options[self._option_index + 1 : self._option_index + 2]
        return (("↵", tr("case.do-close")), *((WATCH.key, option.title) for option in following))

    def action_next(self) -> None:
        if self.animation.is_playing:
            self.animation.show_end()
        elif self.index + 1 < len(self.steps):
            self.index += 1
            self.animation.play(self.steps[self.index].animation)
        elif self._notice != "case.loading":
            self.dismiss()

    def action_back(self) -> None:
        self.index = max(0, self.index - 1)
        self.animation.show_end()

    def action_messages(self) -> None:
        if self._analysis.report.causes:
            self._show_messages()

    def action_other(self) -> None:
        if len(self._options) > 1:
            self._option_index, self.index = (self._option_index + 1) % len(self._options), 0
            self._load()
