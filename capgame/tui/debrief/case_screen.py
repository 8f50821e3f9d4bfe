"""Plays the cases of a debrief, one step for each key press. They are built only once this screen opens."""

from __future__ import annotations

from textual.binding import Binding

from capgame.i18n import tr, tr_lazy
from capgame.render.actions import GO_ON, WATCH
from capgame.render.canvas import Canvas
from capgame.render.debrief.case import CasePage, draw_case, draw_case_notice
from capgame.tui.debrief.examples import Examples
from capgame.tui.debrief.sequence_screen import SequenceScreen
from capgame.tui.preferences.keys import BACK_KEY, HELP_KEY, KeyHints, bind
from capgame.tui.widgets.animation_player import AnimationPlayer
from capgame.tui.widgets.drawing_screen import DrawingScreen, ScreenSize
from capgame.views.case.view import CaseStep


class CaseScreen(DrawingScreen, inherit_bindings=False):
    BINDINGS = [
        bind(GO_ON, "next", "case.next", aliases="space,right"),
        Binding("left,backspace", "back", tr_lazy("tutorial.key-back"), id="case.back"),
        bind(WATCH, "other", "case.other", aliases="o,tab", tooltip=tr_lazy("case.key-other")),
        Binding("m", "messages", tr_lazy("case.key-messages"), id="case.messages"),
        Binding("question_mark", "app.help", tr_lazy("keys.help"), id="case.help"),
        Binding("escape", "dismiss", tr_lazy("keys.back"), id="case.close"),
    ]

    def __init__(self, examples: Examples) -> None:
        super().__init__()
        self.animation = AnimationPlayer(self)
        self._examples = examples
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
        """Clear the steps, and fetch those of the current example in the background, followed by the rivals."""

        async def fetch() -> None:
            option = await self._examples.load_current(self.jobs)
            if option is not None:
                self.steps = await self._examples.analysis.case_steps(self.jobs, option.source) or ()
            is_unaccounted = bool(self._examples.analysis.report.account_placeholder)
            self._notice = "case.failed" if option or is_unaccounted else "case.none"
            self.repaint()
            self.run_worker(fetch_rivals(), group="rivals", exit_on_error=False)

        async def fetch_rivals() -> None:
            await self._examples.load_rivals(self.jobs)
            self.repaint()

        self.steps, self._notice = (), "case.loading"
        self.animation.show_end()
        self.run_worker(fetch(), exclusive=True, exit_on_error=False)

    def paint(self, size: ScreenSize) -> Canvas:
        other = ((WATCH.key, tr("case.key-other")),) if self._examples.may_have_others else ()
        if not self.steps:
            return draw_case_notice(size, tr(self._notice), self.render_state((BACK_KEY, *other)))
        step = self.steps[self.index]
        actions = () if self.animation.is_playing else self._actions()
        page = CasePage(step, self.animation.frame_of(step.animation), self.index + 1, len(self.steps), actions)
        back = (("←", tr("tutorial.key-back")),) if self.index else ()
        messages = "m", tr("case.key-messages")
        return draw_case(size, page, self.render_state((BACK_KEY, *back, *other, messages, HELP_KEY)))

    def _actions(self) -> KeyHints:
        """Return the keys below the step: on to the next one or, at the last, close and watch the next example."""
        if self.index + 1 < len(self.steps):
            return (("↵", self.steps[self.index + 1].action or tr("tutorial.do-next")),)
        close = "↵", tr("case.do-close")
        following = self._examples.following
        return (close, (WATCH.key, following.title)) if following else (close,)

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
        """Open the example's sequence diagram. If the player goes to another example there, play that on return."""
        position = self._examples.position

        def follow_diagram(_: None) -> None:
            if self._examples.position != position:
                self._restart()

        if self.steps or self._notice == "case.loading":
            self.app.push_screen(SequenceScreen(self._examples), follow_diagram)

    def action_other(self) -> None:
        if self._examples.may_have_others:
            self._examples.position += 1
            self._restart()

    def _restart(self) -> None:
        self.index = 0
        self._load()
