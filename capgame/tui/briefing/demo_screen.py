"""The "How it works" overlay: an offer demonstrated on a small cluster.

Each step is simulated when the player reaches it, and its messages are shown in slow motion.
"""

from __future__ import annotations

from collections.abc import Sequence

from textual.app import ComposeResult
from textual.binding import Binding

from capgame.game.config import RunConfig
from capgame.game.demo import StrategyDemo, can_demonstrate
from capgame.i18n import tr, tr_lazy
from capgame.render.actions import GO_ON
from capgame.render.briefing.demo import draw_demo, frame_count
from capgame.render.canvas import Canvas
from capgame.tui.preferences.keys import BACK_KEY, KeyHints, bind
from capgame.tui.widgets.drawing_screen import DrawingScreen, ScreenSize
from capgame.views.briefing.chooser import OfferCard
from capgame.views.briefing.demo import DemoStepView, demo_step_view

FRAME_S = 0.08


class DemoScreen(DrawingScreen, inherit_bindings=False):
    """Shows the offer at `index` first. Looking at another one does not select it."""

    BINDINGS = [
        bind(GO_ON, "step(1)", "demo.next", aliases="space,right,l"),
        Binding("left,h", "step(-1)", tr_lazy("demo.previous"), id="demo.previous"),
        *(
            Binding(
                str(n),
                f"offer({n})",
                tr_lazy("game.strategy-n", n=n),
                tooltip=tr_lazy("keyhelp.strategy"),
                id=f"demo.offer{n}",
            )
            for n in range(1, 10)
        ),
        Binding("b", "open_playground", tr_lazy("keys.break-it-in-the-playground"), id="plan.build"),
        Binding("question_mark", "app.help", tr_lazy("keys.help"), id="demo.help"),
        Binding("escape,p", "dismiss", tr_lazy("keys.back"), id="demo.close"),
    ]

    def __init__(self, offers: Sequence[tuple[OfferCard, RunConfig]], index: int) -> None:
        super().__init__()
        self._offers, self._offer_index = offers, index
        self._demos: dict[int, StrategyDemo] = {}
        self._step_index = self._frame = 0
        self.step: DemoStepView | None = None

    def compose(self) -> ComposeResult:
        self._load_step(0)
        return super().compose()

    def on_mount(self) -> None:
        self.set_interval(FRAME_S, self.next_frame)

    def on_unmount(self) -> None:
        for demo in self._demos.values():
            demo.close()

    def retranslate(self) -> None:
        self._show_step(self._step_index)

    def paint(self, size: ScreenSize) -> Canvas:
        card, config = self._offers[self._offer_index]
        return draw_demo(
            size, card, str(config.strategy.paper), self.step, self._frame, self.render_state(self._footer_keys())
        )

    def _footer_keys(self) -> KeyHints:
        last = self.step is None or self.step.number == self.step.count
        steps = ((GO_ON.key, tr("demo.done")) if last else GO_ON, ("←", tr("demo.previous")))
        count = len(self._offers)
        offers = (("1 2" if count == 2 else f"1–{count}", tr("demo.compare")),) if count > 1 else ()
        return (*steps, *offers, BACK_KEY, ("b", tr("demo.playground")))

    def _load_step(self, index: int) -> None:
        _, config = self._offers[self._offer_index]
        self.step = None
        if can_demonstrate(config.strategy):
            if self._offer_index not in self._demos:
                self._demos[self._offer_index] = StrategyDemo(config)
            demo = self._demos[self._offer_index]
            self._step_index = max(0, min(index, len(demo.script) - 1))
            self.step = demo_step_view(demo, self._step_index)
            self._frame = frame_count(self.step) if self.game.appearance.reduced_motion else 0

    def _show_step(self, index: int) -> None:
        self._load_step(index)
        self.repaint()

    def next_frame(self) -> None:
        if self.step is not None and self._frame < frame_count(self.step):
            self._frame += 1
            self.repaint()

    def action_step(self, delta: int) -> None:
        """Going forward first finishes a step that is still being drawn, so that no outcome is skipped."""
        if self.step is not None and delta > 0 and self._frame < frame_count(self.step):
            self._frame = frame_count(self.step)
            self.repaint()
        elif self.step is None or self._step_index + delta == self.step.count:
            self.dismiss()
        else:
            self._show_step(self._step_index + delta)

    def action_offer(self, number: int) -> None:
        """Show the same step with another offer."""
        if number <= len(self._offers):
            self._offer_index = number - 1
            self._show_step(self._step_index)

    def action_open_playground(self) -> None:
        """Open the playground with the strategy's smallest cluster, in place of the briefing."""
        from capgame.tui.playground.start import open_smallest_cluster

        app, playground = self.app, open_smallest_cluster(self.game, self._offers[self._offer_index][1].offer.strategy)
        app.pop_screen()
        app.switch_screen(playground)
