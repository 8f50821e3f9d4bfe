"""The page that is shown while the servers start."""

from __future__ import annotations

from collections.abc import Callable

from textual.app import ComposeResult
from textual.binding import Binding
from textual.screen import Screen

from capgame.game.config import RunConfig
from capgame.i18n import tr, tr_lazy, tr_prose
from capgame.tui.engine.server_run import ServerRun
from capgame.tui.real.debrief import RealDebriefScreen
from capgame.tui.widgets.text import Text
from capgame.tui.widgets.widget_screen import WidgetScreen

ScreenFactory = Callable[[], Screen[None]]


class StartingScreen(WidgetScreen, inherit_bindings=False):
    """Starts the servers, then switches to `open_shift(run, again)`, or to a debrief that says why they failed.

    The shift takes over the run. `again` returns a screen that starts the same shift on new servers.
    """

    BINDINGS = [Binding("escape", "app.home", tr_lazy("keys.home"), id="servers.cancel")]

    def __init__(
        self, config: RunConfig, backend: str, open_shift: Callable[[ServerRun, ScreenFactory], Screen[None]]
    ) -> None:
        super().__init__()
        self._config, self._backend, self._open_shift = config, backend, open_shift
        self._run: ServerRun | None = None  # None once it has been handed over

    def on_mount(self) -> None:
        async def wait() -> None:
            await run.ready.wait()
            self._hand_over()

        self._run = run = ServerRun(self.game.runs, self._config, self._backend)
        self.run_worker(wait())

    def on_screen_resume(self) -> None:
        self._hand_over()

    def on_unmount(self) -> None:
        if self._run is not None:
            self._run.close()

    def _hand_over(self) -> None:
        run = self._run
        if run is None or not run.ready.is_set() or not self.is_active:
            return
        self._run = None
        open_screen = RealDebriefScreen if run.ended else self._open_shift
        self.app.switch_screen(open_screen(run, self._start_again))

    def _start_again(self) -> Screen[None]:
        return StartingScreen(self._config, self._backend, self._open_shift)

    def page_title(self) -> str:
        return tr("servers.title-on", title=tr_prose(self._config.level.title), server=self._backend)

    def compose_body(self) -> ComposeResult:
        yield Text(tr("servers.starting", count=len(self._config.level.cluster.nodes), backend=self._backend))
