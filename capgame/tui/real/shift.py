"""The shift screen for real servers, whose clock does not stop for pages, menus or moves."""

from __future__ import annotations

from functools import partial

from textual import events
from textual.app import ComposeResult
from textual.binding import Binding
from textual.screen import Screen

from capgame.game.config import RunConfig
from capgame.i18n import join_sentences, tr, tr_lazy
from capgame.render.actions import HINT, INSPECT
from capgame.tui.engine.autopause import AutoPause
from capgame.tui.engine.server_run import ServerRun, WallClock
from capgame.tui.real.debrief import RealDebriefScreen
from capgame.tui.real.logs import LOG_KEY, LogScreen
from capgame.tui.real.starting import ScreenFactory, StartingScreen
from capgame.tui.shift.footer_keys import TRAILING_KEYS
from capgame.tui.shift.input_state import InputMode
from capgame.tui.shift.picture import START_SUGGESTION
from capgame.tui.shift.screen import ShiftScreen
from capgame.values.units import SECOND_US
from capgame.views.shift.pager import read_page
from capgame.views.shift.view import Headline, KeySuggestion

BANNER_US = 8 * SECOND_US  # how long a page or a hint replaces the headline
CLOCK_KEYS = frozenset({"space", "minus", "plus", "equals_sign", "full_stop", "backspace", "left", "right"})
CLOSE_SUGGESTION = KeySuggestion("esc", tr_lazy("keys.close"))
INSPECT_KEYS = (INSPECT, ("g", tr_lazy("keys.pager")))


class RealShiftScreen(ShiftScreen):
    """Shows `run`, and closes it when the screen is left. `again` returns the screen that starts it anew."""

    REWORDED = {
        "again": tr_lazy("servers.help-again"),
        "back": tr_lazy("servers.help-leave"),
        "clock('pause')": tr_lazy("game.start-clock"),
    }
    CAN_SUSPEND = False  # the servers and their clock would run on
    BINDINGS = [Binding("l", "log", tr_lazy("servers.key-log"), tooltip=tr_lazy("servers.help-log"), id="servers.log")]

    def __init__(self, run: ServerRun, again: ScreenFactory, *, running: bool = False) -> None:
        assert run.session is not None
        super().__init__(run.config.level, run.config.offer.name, seed=run.config.seed, running=running)
        self.server_run, self.session, self._again = run, run.session, again
        self._manual_clock = True
        self._paged_until_us = -1
        self._banner_until_us = 0
        self._state.speed_name = run.session.server
        hint = (HINT,) if run.config.level.hints else ()
        self._state.idle_keys = (LOG_KEY, *INSPECT_KEYS, *hint, *TRAILING_KEYS)
        sentence = tr("servers.ready", count=len(run.session.logs), server=run.session.server)
        self._ready_banner = Headline(tr("servers.ready-tag"), "you", sentence, (START_SUGGESTION,))
        self._state.banner = None if running else self._ready_banner

    @property
    def run_config(self) -> RunConfig:
        return self.session.config

    def compose(self) -> ComposeResult:
        self._open_run = WallClock(self.server_run, AutoPause(self.game.options.without_autopause))
        yield from super().compose()

    def on_unmount(self) -> None:
        self.server_run.close()

    async def frame(self, real_us: int) -> None:
        run = self.server_run
        if run.ended:
            self.game.clock.stop(self)
            self.app.switch_screen(RealDebriefScreen(run, self._again))
            self.game.ignore_late_keys()
        elif self._state.settling:
            run.finish()
            self.renderer.frame(real_us, was_running=True, due=False)
        else:
            self._update_banner()
            await super().frame(real_us)

    def _update_banner(self) -> None:
        """Show each page, and a stall that voids the score, for a few seconds or until the player starts a move."""
        session = self.session
        if self.live.paused:  # the usual opening headlines promise automatic pauses
            self._state.banner = self._state.banner or self._ready_banner
            return
        pages = session.pages_between(self._paged_until_us, session.now)
        self._paged_until_us = session.now
        if pages:
            message = join_sentences(*(sentence for page in pages for sentence in read_page(session, page)))
            self._show_banner(Headline(tr("game.page"), "trouble", message, (CLOSE_SUGGESTION,)))
        elif session.lag.worst_us > session.lag.limit_us and self._state.scored:
            self._state.scored = False
            message = tr("servers.stalled", worst=session.lag.worst_us // 1000)
            self._show_banner(Headline(tr("servers.stalled-tag"), "you", message, (CLOSE_SUGGESTION,)))
        elif session.now > self._banner_until_us or self.move_input.state.mode is not InputMode.IDLE:
            self._state.banner = None

    def _show_banner(self, banner: Headline) -> None:
        self._state.banner, self._banner_until_us = banner, self.session.now + BANNER_US

    def explain_unbound(self, event: events.Key) -> None:
        if self.resolve_key(event.key) in CLOCK_KEYS and self.move_input.state.mode is InputMode.IDLE:
            self.move_input.set_note(tr("servers.no-clock"), refused=True)
            self.repaint()
        else:
            super().explain_unbound(event)

    def action_hint(self) -> None:
        super().action_hint()
        if (hint := self._state.banner) is not None and self.live.running and self._hints.texts:
            self._show_banner(hint._replace(suggestions=(*hint.suggestions[:-1], CLOSE_SUGGESTION)))

    async def action_back(self) -> None:
        if self._state.banner is self._ready_banner:  # it is not something to close
            self._state.banner = None
        await super().action_back()

    def restart(self) -> None:
        self.app.switch_screen(self._again())

    def action_log(self) -> None:
        self.app.push_screen(LogScreen(self.server_run, self._state.focused_node))


def start_shift(config: RunConfig, backend: str, *, running: bool = False) -> Screen[None]:
    """Return the screen that starts the servers. Unless `running`, the shift then waits for the player."""
    return StartingScreen(config, backend, partial(RealShiftScreen, running=running))
