"""The tutorial's screen: a key plays the next step's animation, and then its sentence appears."""

from __future__ import annotations

from textual.binding import Binding

from capgame.i18n import NO_WORDS, tr, tr_lazy
from capgame.render.actions import GO_ON
from capgame.render.canvas import Canvas
from capgame.render.pages.tutorial import TutorialView, draw_tutorial
from capgame.tui.engine.in_process import run_in_thread
from capgame.tui.messages import TutorialOver
from capgame.tui.preferences.keys import bind
from capgame.tui.widgets.animation_player import AnimationPlayer
from capgame.tui.widgets.drawing_screen import DrawingScreen, ScreenSize
from capgame.views.playback.tutorial.steps import Tutorial
from capgame.views.tutorial import TutorialAction


async def load_tutorial() -> Tutorial:
    """Play the tutorial's runs. They take far less time than a worker needs to start, so they are not a job."""
    return await run_in_thread(Tutorial)


class TutorialScreen(DrawingScreen, inherit_bindings=False):
    """Posts `TutorialOver` at its end, or when it is skipped."""

    BINDINGS = [
        Binding("w", "take('w')", tr_lazy("tutorial.key-write"), id="tutorial.write"),
        Binding("r", "take('r')", tr_lazy("tutorial.key-read"), id="tutorial.read"),
        Binding("H,h,c", "take('H')", tr_lazy("playground.key-partition"), id="tutorial.cut"),
        Binding("1", "take('1')", tr_lazy("tutorial.key-refuse"), id="tutorial.refuse"),
        Binding("2", "take('2')", tr_lazy("tutorial.key-answer"), id="tutorial.answer"),
        bind(GO_ON, "next", "tutorial.next", aliases="space"),
        Binding("right", "right", tr_lazy("tutorial.key-next"), id="tutorial.right"),
        Binding("left,backspace", "back", tr_lazy("tutorial.key-back"), id="tutorial.back"),
        Binding("tab,down", "mark(1)", tr_lazy("tutorial.key-next-option"), id="tutorial.next_option"),
        Binding("shift+tab,up", "mark(-1)", tr_lazy("tutorial.key-previous-option"), id="tutorial.previous_option"),
        Binding("escape", "skip", tr_lazy("tutorial.key-skip"), id="tutorial.skip"),
    ]

    def __init__(self, tutorial: Tutorial) -> None:
        super().__init__()
        self.use_words(NO_WORDS)
        self.animation = AnimationPlayer(self)
        self.tutorial = tutorial
        tutorial.rebuild()  # it may have been built in another language, or with a level's words
        self._action_label = ""  # of the action that led to this step
        self._marked: int | None = None  # the index of the action that Enter takes, where there is a choice

    def paint(self, size: ScreenSize) -> Canvas:
        tutorial = self.tutorial
        picture = self.animation.frame_of(tutorial.step.animation)
        label = self._action_label if self.animation.is_playing else ""
        view = TutorialView(tutorial.step, picture, tutorial.index + 1, len(tutorial.steps), label, self._marked)
        back = (("←", tr_lazy("tutorial.key-back")),) if tutorial.index and not self._marked else ()
        keys = (("esc", tr_lazy("tutorial.key-skip")), *back, ("ctrl+o", tr_lazy("tutorial.key-settings")))
        return draw_tutorial(size, view, self.render_state(keys))

    def on_screen_suspend(self) -> None:
        self.animation.show_end()

    def retranslate(self) -> None:
        self.tutorial.rebuild()
        self.animation.show_end()

    def action_take(self, key: str) -> None:
        for action in self.tutorial.step.actions:
            if action.key == key:
                self._take(action)
                return
        self.show_key_notice(tr("tutorial.not-this-key"))

    def action_next(self) -> None:
        """End the animation, or take the step's only or marked action. Enter alone makes no choice."""
        actions = self.tutorial.step.actions
        if self.animation.is_playing:
            self.animation.show_end()
        elif len(actions) == 1:
            self._take(actions[0])
        elif self._marked is not None:
            self._take(actions[self._marked])
        else:
            self.show_key_notice(tr("tutorial.choose-first"))

    def action_right(self) -> None:
        if len(self.tutorial.step.actions) > 1:
            self.action_mark(1)
        else:
            self.action_next()

    def action_mark(self, delta: int) -> None:
        if (count := len(self.tutorial.step.actions)) > 1:
            self._marked = (min(delta, 0) if self._marked is None else self._marked + delta) % count
            self.animation.show_end()

    def _take(self, action: TutorialAction) -> None:
        self._marked = None
        if self.tutorial.advance(action):
            self._action_label = action.label
            self.animation.play(self.tutorial.step.animation)
        else:
            self.post_message(TutorialOver(finished=True))

    def action_back(self) -> None:
        """Mark the action to the left if there is one, or else go back a step."""
        if self._marked:
            self._marked -= 1
        else:
            self._marked = None
            self.tutorial.back()
        self.animation.show_end()

    def action_skip(self) -> None:
        self.post_message(TutorialOver(finished=False))
