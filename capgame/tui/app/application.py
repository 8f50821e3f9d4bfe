"""The Textual app. It owns the services that screens share, the appearance and the global key bindings.

`navigation.py` decides which screen follows which, and `launch.py` holds the entry points.
"""

from __future__ import annotations

import asyncio
import os
import signal
import traceback
from collections.abc import Awaitable, Callable, Iterable, Mapping, Sequence
from datetime import date
from functools import cached_property, partial
from importlib import import_module
from itertools import dropwhile
from pathlib import Path
from typing import TYPE_CHECKING, Any

from textual import events, on
from textual.app import SystemCommand
from textual.binding import Binding
from textual.driver import Driver
from textual.filter import LineFilter
from textual.screen import Screen
from textual.theme import Theme
from textual.widgets import Input

from capgame.analyses.reruns.jobs import job
from capgame.errors import BadInput, Crashed, sanitize
from capgame.i18n import ENGLISH, NO_WORDS, current_language, set_language, set_level_words, tr, tr_lazy
from capgame.levels.catalogue import Catalogue, load_catalogue
from capgame.levels.level import Level
from capgame.levels.scenarios import without_forced_cause
from capgame.records.progress import Progress
from capgame.render.glyphs import RenderMode
from capgame.render.palette import DARK_THEME, Palette
from capgame.render.palette_256 import to_256_colours
from capgame.runtime.job_control import suspend_job
from capgame.tui.app.input_queue import InputQueue
from capgame.tui.app.navigation import Navigator
from capgame.tui.app.palette import PaletteProvider
from capgame.tui.app.update_watcher import POLL_INTERVAL_S, UpdateWatcher
from capgame.tui.engine.extras import Extra, contain_errors
from capgame.tui.engine.frame_clock import FrameClock
from capgame.tui.engine.run_host import RunHost, describe_guest_error
from capgame.tui.engine.scheduler import Priority, Scheduler
from capgame.tui.messages import (
    CodePasted,
    FollowLink,
    GoHome,
    Navigation,
    ShiftOver,
)
from capgame.tui.preferences.options import PlayerOptions, default_options
from capgame.tui.preferences.store import PreferenceStore
from capgame.tui.progress.campaign import Campaign, has_forced_cause, single_level_campaign
from capgame.tui.progress.first_launch import is_first_launch
from capgame.tui.terminal.ambiguous_width import AmbiguousWidthDetector, configured_width
from capgame.tui.terminal.capabilities import Platform
from capgame.tui.terminal.crashes import CrashRecord, replay_command, save_crash_report, save_run_crash
from capgame.tui.terminal.keyboard_layouts import normalize_key
from capgame.tui.terminal.size import forget_stale_size
from capgame.tui.terminal.startup_locale import startup_environment
from capgame.tui.terminal.stray_errors import catching_stray_errors
from capgame.tui.textual_internals.common import BaseApp, SafeCommandPalette, active_driver, wait_for_mount
from capgame.tui.widgets.appearance import (
    ASCII_FILTER,
    DARK_THEME_NAME,
    MONOCHROME_FILTER,
    Appearance,
    css_variables,
    detect_render_mode,
    game_themes,
    key_label_overrides,
)
from capgame.tui.widgets.game_screen import GameContext, GameScreen
from capgame.tui.widgets.pointer import Pointer

if TYPE_CHECKING:
    from capgame.game.crashes import RunCrash
    from capgame.game.session import Session
    from capgame.tui.engine.projector import Projector
    from capgame.tui.widgets.clipboard import Clipboard

type ScreenFactory = Callable[[GameContext], Screen[None] | Awaitable[Screen[None]]]

RUN_CRASH_NOTICE_S = 20
_COLOUR_COUNTS = {None: 2, "standard": 16, "windows": 16, "256": 256, "truecolor": 1 << 24}


class CapgameApp(BaseApp, inherit_bindings=False):
    """The game. By default it opens on the home screen.

    `skip_home` opens the level's briefing instead. `home_screen` replaces the home screen, `first_screen` builds the
    screen to open first, and `link` opens a share link's target. `tutorial` says whether the tutorial comes first; None
    shows it on the first launch only. `overrides` maps each option fixed by a flag or variable to that flag or
    variable.
    """

    COMMANDS = {PaletteProvider}
    CSS_PATH = [*sorted((Path(__file__).parents[1] / "styles").glob("*.tcss"))]
    BINDINGS = [
        Binding(
            "ctrl+p",
            "command_palette",
            tr_lazy("keys.palette"),
            show=False,
            priority=True,
            tooltip=tr_lazy("keys.find-any-command"),
            id="app.palette",
        ),
        Binding("ctrl+q", "interrupt", tr_lazy("keys.quit"), show=False, priority=True, id="app.quit"),
        Binding("ctrl+z", "suspend_process", tr_lazy("keys.suspend"), show=False, priority=True, id="app.suspend"),
        Binding("ctrl+c", "copy_selection", tr_lazy("keys.copy-selection"), show=False, priority=True, id="app.copy"),
        Binding(
            "ctrl+c",
            "interrupt",
            tr_lazy("keys.quit"),
            show=False,
            priority=True,
            tooltip=tr_lazy("keys.quit"),
            id="app.interrupt",
        ),
        Binding(
            "ctrl+v",
            "paste",
            tr_lazy("keys.paste-a-code"),
            show=False,
            priority=True,
            tooltip=tr_lazy("keyhelp.paste"),
            id="app.paste",
        ),
        Binding(
            "ctrl+o",
            "settings",
            tr_lazy("keys.settings"),
            show=False,
            priority=True,
            tooltip=tr_lazy("keys.settings-and-keys"),
            id="app.settings",
        ),
    ]

    def __init__(
        self, level: Level, progress: Progress, *, skip_home: bool = False, offer: str = "", seed: str = "",
        options: PlayerOptions | None = None, overrides: Mapping[str, str] | None = None,
        clock: FrameClock | None = None, folders: Sequence[Path] = (),
        home_screen: Screen[None] | None = None, first_screen: ScreenFactory | None = None,
        tonight: date | None = None, link: str = "", platform: Platform | None = None,
        tutorial: bool | None = None,
    ) -> None:  # fmt: skip
        def on_guest_died(error: BaseException | None) -> None:
            self.record_crash(error)
            self.exit(Crashed.exit_code)

        def on_run_crash(crash: RunCrash) -> None:
            if self._updates.explains_error():
                return
            if crash.command not in self.failure.contained:  # a projection meets the same crash again and again
                self.failure.contained[crash.command] = str(crash)
                message = save_run_crash(crash, self.progress.folder)
                self.notify(sanitize(message), severity="warning", timeout=RUN_CRASH_NOTICE_S, markup=False)

        def on_job_bug(error: Exception) -> None:
            self.report_contained(error, tr(Extra.ANALYSIS.value))

        if not os.environ.get("NO_COLOR"):
            os.environ.pop("NO_COLOR", None)  # an empty value means unset (no-color.org), but Textual obeys it
        self.platform = platform or Platform()
        if self.platform.desktop:
            forget_stale_size()
        super().__init__()
        self.title = "capgame"
        self._folders = folders
        self.progress = progress
        self.options = options or default_options()
        self.settings = PreferenceStore(progress, self.options, overrides or {})
        self.clock = clock or FrameClock(self.options.map_fps)
        self.input = InputQueue(self, self._deliver_input)
        self.pointer = Pointer()
        self.failure = CrashRecord()
        self.runs = RunHost(on_guest_died)
        self.scheduler = Scheduler(self.platform.worker(), self.platform.worker(), on_run_crash, on_job_bug)
        self.jobs = self.scheduler.client(Priority.IN_SIGHT)
        own_level = without_forced_cause(level) if has_forced_cause(level) else level
        campaign = Campaign(own_level, progress, self._load_catalogue, offer=offer, seed=seed)
        self._navigation = Navigator(
            self, campaign, self.scheduler, folders, skip_home=skip_home, home_screen=home_screen
        )
        if has_forced_cause(level):
            self.campaign = single_level_campaign(level, progress, offer=offer, seed=seed)
        self._updates = UpdateWatcher(self, self._navigation, self.scheduler, progress)
        self._first_screen, self._tonight, self._link = first_screen, tonight, link
        self._tutorial = is_first_launch(progress) if tutorial is None else tutorial
        self._ambiguous_width = AmbiguousWidthDetector(configured_width() if self.platform.desktop else 1)
        self._means_to_copy = False  # text was selected since the last ctrl+c, but may have changed since
        self._appearance: tuple[object, Appearance] | None = None
        for theme in game_themes():
            self.register_theme(theme)
        self._apply_saved_theme()
        self.apply_language()

    def reload_preferences(self) -> None:
        """Apply the theme and the settings that the save holds now, as after an import."""
        self.settings.reload()
        self.clock.fps = self.options.map_fps
        self._apply_saved_theme()
        self.apply_language()

    def _apply_saved_theme(self) -> None:
        saved_theme = self.progress.chosen("theme")
        self.theme = (
            saved_theme if isinstance(saved_theme, str) and saved_theme in self.available_themes else DARK_THEME_NAME
        )

    def apply_language(self) -> None:
        """Switch to the player's language, or to English in ASCII mode, and retranslate the open screens."""
        self._check_glyph_width()
        language = ENGLISH if self.appearance.ink is RenderMode.ASCII else self.options.language
        if language != current_language():
            set_language(language)
            for screen in self.screen_stack:
                if isinstance(screen, GameScreen):
                    screen.retranslate()

    def _check_glyph_width(self) -> None:
        driver = active_driver(self)
        if driver is not None and not self.is_headless and self.appearance.ink is not RenderMode.ASCII:
            self._ambiguous_width.attach(driver)

    def on_cursor_position(self, reply: events.CursorPosition) -> None:
        if self._ambiguous_width.receive(reply):
            self.refresh()

    async def on_event(self, event: events.Event) -> None:
        """Queue the player's input, with keys under the names that bindings use."""
        if not isinstance(event, events.InputEvent | events.Paste):
            await super().on_event(event)
        elif event.is_forwarded:  # it has bubbled up, perhaps from a screen that has been replaced since
            await wait_for_mount(self)
            await super().on_event(event)
        elif not isinstance(event, events.Key):
            await self.input.put(event)
        elif key := normalize_key(event, self.options.keymap.rebound.values()):
            await self.input.put(key)

    async def _deliver_input(self, event: events.Event) -> None:
        self.pointer.track(event, self.screen)
        if isinstance(event, events.Paste):
            if isinstance(self.focused, Input) and not event.text.isprintable():  # it takes only the first line
                event.text = "".join(dropwhile(str.isspace, event.text.splitlines(keepends=True)))
            if not event.text:  # which would replace the selection
                self.notify(tr("game.no-clipboard-text"), markup=False)
                return
        await super().on_event(event)

    @cached_property
    def shared_clipboard(self) -> Clipboard:
        from capgame.tui.widgets.clipboard import Clipboard

        return Clipboard(self, has_desktop=self.platform.desktop)

    @property
    def clipboard(self) -> str:
        return self.shared_clipboard.text

    def copy_to_clipboard(self, text: str) -> None:
        """Textual's widgets cut and copy through this, even when nothing is selected."""
        if text:
            self.shared_clipboard.copy(text)

    def simulate_key(self, key: str) -> None:
        self.input.put_first(events.Key(key, None))

    def ignore_late_keys(self) -> None:
        self.input.ignore_keys(self.clock.reaction_time_s)

    @cached_property
    def projector(self) -> Projector:
        from capgame.tui.engine.projector import Projector

        return Projector(self.jobs)

    @property
    def campaign(self) -> Campaign:
        return self._navigation.campaign

    @campaign.setter
    def campaign(self, campaign: Campaign) -> None:
        """Open on a temporary campaign. Going home returns to the player's own."""
        self._navigation.campaign = campaign

    @property
    def may_leave(self) -> bool:
        """Whether the current screen can be replaced without losing progress."""
        return not self._navigation.has_unsaved_shift

    def _load_catalogue(self) -> Catalogue:
        """Load all levels. Stop early once the app exits, because Python waits for the loading thread."""
        catalogue = load_catalogue(self._folders, unwanted=lambda: self.return_code is not None)
        # A player in a browser can't fix the files, and whoever started the server was warned.
        return catalogue if self.platform.desktop else Catalogue(catalogue.packs, catalogue.levels)

    def get_driver_class(self) -> type[Driver]:
        """Use the patched driver on Linux and macOS."""
        driver_class = super().get_driver_class()
        if driver_class.__name__ != "LinuxDriver":  # Windows and tests use other drivers
            return driver_class
        from capgame.tui.textual_internals.posix_driver import PosixDriver

        return PosixDriver

    def abandon_terminal(self) -> None:
        """Restore the terminal from another thread, because the app doesn't respond. Only `PosixDriver` can."""
        if abandon := getattr(active_driver(self), "abandon_terminal", None):
            abandon()

    def get_theme_variable_defaults(self) -> dict[str, str]:
        """Define `$wrong` for Textual's built-in themes."""
        return {"wrong": DARK_THEME["wrong"]}

    def get_css_variables(self) -> dict[str, str]:
        """Give widgets the canvases' colours, and their background even if the theme uses the terminal's own."""
        variables, palette = super().get_css_variables(), self._palette()
        variables = variables | {"background": palette.background} | css_variables(palette)
        if self.console.color_system == "256":
            variables |= {"surface": palette.surface, "panel": palette.panel}
        return variables

    def _palette(self) -> Palette:
        palette = Palette.from_theme(super().get_css_variables())
        return to_256_colours(palette) if self.console.color_system == "256" else palette

    @property
    def appearance(self) -> Appearance:
        """The current appearance. It is read in every frame, so it is cached until one of its inputs changes."""
        options = self.options
        inputs = (
            self.theme, self.console.color_system, self.no_color, options.ink, options.reduced_motion, options.keymap
        )  # fmt: skip
        if self._appearance is None or self._appearance[0] != inputs:
            colours = _COLOUR_COUNTS.get(self.console.color_system, 1 << 24)
            # our locale says nothing about a browser
            environment = startup_environment() if self.platform.desktop else {}
            mode = options.ink or detect_render_mode(no_color=self.no_color, colours=colours, environment=environment)
            labels = key_label_overrides(mode, options.keymap.labels)
            self._appearance = inputs, Appearance(self._palette(), mode, options.reduced_motion, labels)
        return self._appearance[1]

    async def run_async(self, **options: Any) -> int | None:
        """Run the app, and also report the errors that arise outside Textual's handlers, timers and workers."""
        with catching_stray_errors(self, partial(self.report_contained, title=tr(Extra.ANALYSIS.value))):
            return await super().run_async(**options)

    async def on_mount(self) -> None:
        def apply_theme(theme: Theme) -> None:
            for screen in self.screen_stack:  # screens don't subscribe: the signal would keep closed ones alive
                if isinstance(screen, GameScreen):
                    screen.call_next(screen.repaint)
            if theme.name != (self.progress.chosen("theme") or DARK_THEME_NAME):
                self.progress.choose(theme=theme.name)

        self._check_glyph_width()
        if self.platform.desktop:  # a player in a browser can't restart the server
            self.set_interval(POLL_INTERVAL_S, self._updates.poll)
        self.theme_changed_signal.subscribe(self, apply_theme)
        first = None if self._first_screen is None else self._first_screen(self)
        if isinstance(first, Awaitable):
            first = await first
        await self._navigation.open_first_screen(first, self._tonight, self._link, tutorial=self._tutorial)

    async def on_unmount(self) -> None:
        self.clock.stop()
        self.scheduler.stop()
        set_level_words(NO_WORDS)
        guest_error = await self.runs.stop()  # also after an earlier failure
        if guest_error is not None:
            self.record_crash(guest_error)

    def record_crash(self, error: BaseException | None) -> None:
        """Record a crash, to be reported after the terminal has been restored."""
        if self._updates.explains_error():
            self.failure.record(self._updates.error, None)
        else:
            self.failure.record(error or RuntimeError(describe_guest_error(error)), self._running_session)

    def exit(self, *args: Any, **kwargs: Any) -> None:
        self._updates.keep_moves()
        super().exit(*args, **kwargs)

    def report_contained(self, error: Exception, title: str) -> None:
        """Write a report and tell the player, once: a preview fails again in every frame."""
        frame, line = list(traceback.walk_tb(error.__traceback__))[-1]
        origin = title, type(error), frame.f_code, line
        if origin in self.failure.contained:
            return
        self.failure.contained[origin] = "".join(traceback.format_exception(error))
        if not self._updates.explains_error():
            command = replay_command(self._running_session)
            message = sanitize(str(save_crash_report(error, self.progress.folder, command, tr("terminal.this-part"))))
            self.notify(message, title=title, severity="warning", timeout=RUN_CRASH_NOTICE_S, markup=False)

    @property
    def _running_session(self) -> Session | None:
        shift = self._navigation.running_shift
        return None if shift is None else shift.live.session

    def warm_up(self) -> None:
        """Load what the first screen did without, so that the first shift and its debrief open quickly."""
        self.warm_up_worker()
        loop = asyncio.get_running_loop()
        loop.run_in_executor(None, self.campaign.preload)
        if self.options.kernel == "live":
            loop.run_in_executor(None, import_module, "capgame.tui.engine.trio_guest")

    def warm_up_worker(self) -> None:
        from capgame.views.playback.result import warm_up

        self.scheduler.client(Priority.AHEAD).submit(job(warm_up))

    @on(Navigation)
    async def _navigate(self, message: Navigation) -> None:
        await self._navigation.handle(message)

    async def on_shift_over(self, message: ShiftOver) -> None:
        """Open the debrief, and drop the keys that were meant for the shift. If opening it fails, go home."""
        self._updates.keep_moves()
        with contain_errors(Extra.ANALYSIS):
            await self._navigation.shift_over(message, offers_servers=self.platform.offers_servers)
            if message.left or message.ran_plan:
                self.input.ignore_held_enter(self.clock.reaction_time_s)
            else:
                self.ignore_late_keys()
            return
        self.action_home()  # the result is recorded before its debrief is built

    async def on_paste(self, event: events.Paste) -> None:
        from capgame.tui.sharing.pasting import open_pasted

        await open_pasted(self, event.text, self.platform)

    async def on_code_pasted(self, message: CodePasted) -> None:
        """Open a page that verifies the code, replacing the page of any earlier code."""
        from capgame.records.share_code import is_playground_code, replay_comes_first
        from capgame.tui.playground.sharing import pasted_playground_screen
        from capgame.tui.sharing.pasting import notify_of_other_runs
        from capgame.tui.sharing.screens import PASTED_SCREEN_NAME, verdict_screen
        from capgame.tui.week.screens import week_verdict_screen

        while any(screen.name == PASTED_SCREEN_NAME for screen in self.screen_stack):
            await self.pop_screen()
        if replay_comes_first(message.text):
            page = verdict_screen(message.text, autoplay=message.autoplay)
        elif not is_playground_code(message.text):
            page = week_verdict_screen(message.text) or verdict_screen(message.text, autoplay=message.autoplay)
        elif self._navigation.check_can_leave():
            page = pasted_playground_screen(message.text)
        else:
            return
        self._navigation.followed_link = (message.text, page) if message.autoplay else None
        await self.push_screen(page)
        self.run_worker(notify_of_other_runs(self, message), group="pasted runs", exclusive=True)

    async def on_follow_link(self, message: FollowLink) -> None:
        await self._navigation.follow_link(message.link)

    def action_home(self) -> None:
        self.post_message(GoHome())

    def action_copy_link(self) -> None:
        from capgame.tui.debrief.screen import DebriefScreen
        from capgame.tui.drill.screen import DrillScreen
        from capgame.tui.widgets.clipboard import copy_and_notify

        screen = self.screen
        if (isinstance(screen, DebriefScreen) and not screen.has_digest) or (
            isinstance(screen, DrillScreen) and screen.result is not None
        ):
            screen.action_share()  # that page plays the run again, and then copies its link
            return
        try:
            copy_and_notify(self, self._navigation.current_link.at(self.platform.site))
        except BadInput as error:
            self.notify(str(error), severity="warning", markup=False)

    def action_copy_selection(self) -> None:
        """Copy the selection and keep it, so that a second ctrl+c doesn't quit. Any other key clears it."""
        from capgame.tui.widgets.clipboard import copy_and_notify

        self._means_to_copy = False
        if text := self.screen.get_selected_text() or self._selected_in_field:
            copy_and_notify(self, text)
        else:
            self.screen.clear_selection()
            self.notify(tr("terminal.selection-gone"), markup=False)

    @property
    def _selected_in_field(self) -> str:
        return self.focused.selected_text if isinstance(self.focused, Input) else ""

    def on_text_selected(self) -> None:
        self._means_to_copy |= bool(self.screen.selections)

    def action_paste(self) -> None:
        """Paste as the terminal would have, had it not passed ctrl+v through."""
        self.shared_clipboard.paste(lambda text: self.input.put_first(events.Paste(text)))

    async def action_interrupt(self) -> None:
        """Quit. If a shift would be lost, ask first; a second press confirms."""
        from capgame.tui.widgets.confirm_screen import ConfirmScreen

        if self._navigation.has_unsaved_shift and self.screen.name != "quit" and not self._updates.keep_moves():
            self.push_screen(
                ConfirmScreen(tr("game.quit-question"), tr("game.quit-text"), tr("keys.quit"), self.exit, "quit")
            )
        else:
            await self.action_quit()

    def action_suspend_process(self) -> None:
        with self.suspend():
            suspend_job()
        self.clock.forget_elapsed()

    @property
    def _can_suspend(self) -> bool:
        driver = active_driver(self)
        has_terminal = self.platform.desktop and driver is not None and driver.can_suspend
        if not has_terminal or not hasattr(signal, "SIGTSTP"):
            return False
        return all(screen.CAN_SUSPEND for screen in self.screen_stack if isinstance(screen, GameScreen))

    def check_action(self, action: str, parameters: tuple[object, ...]) -> bool | None:  # noqa: ARG002 (Textual's)
        """Return whether an action of the app is enabled now.

        ctrl+c and ctrl+q are left to a screen that binds them itself; the editor copies with ctrl+c.
        """
        if action == "suspend_process":
            return self._can_suspend
        if action == "copy_selection":
            if self.screen.selections or self._selected_in_field:
                return True
            return self._means_to_copy and bool(self.check_action("interrupt", ()))
        if action != "interrupt":
            return True
        bindings = Binding.make_bindings(self.screen.BINDINGS)
        return all(binding.key != "ctrl+c" for binding in bindings)

    def action_command_palette(self) -> None:
        """Open the palette. It has no id, because a dismissed one with the same id may still be mounted."""
        if not any(isinstance(screen, SafeCommandPalette) for screen in self.screen_stack):
            self.push_screen(SafeCommandPalette(placeholder=tr("game.search")))

    def action_help(self) -> None:
        from capgame.tui.widgets.help_screen import HELP_SCREEN_NAME, HelpScreen

        screens = [screen for screen in reversed(self.screen_stack) if isinstance(screen, GameScreen)]
        if screens and self.screen.name != HELP_SCREEN_NAME:
            self.push_screen(
                HelpScreen(screens[0], next(filter(None, (screen.run_config for screen in screens)), None))
            )

    def action_settings(self) -> None:
        from capgame.tui.app.settings_screen import SETTINGS_SCREEN_NAME, SettingsScreen

        if self.screen.name == SETTINGS_SCREEN_NAME:
            self.pop_screen()
        else:
            self.push_screen(SettingsScreen(self.settings))

    def get_line_filters(self) -> Sequence[LineFilter]:
        """Apply the render mode to Textual's own widgets. Canvases are already painted in it."""
        mode = self.appearance.ink
        filters = [*super().get_line_filters()]
        if not mode.coloured:
            filters.append(MONOCHROME_FILTER)
        if mode is RenderMode.ASCII:
            filters.append(ASCII_FILTER)
        return filters

    def get_system_commands(self, screen: Screen[Any]) -> Iterable[SystemCommand]:  # noqa: ARG002 (the same on all)
        yield SystemCommand(tr("settings.title"), tr("game.settings-help"), self.action_settings)
        yield SystemCommand(tr("game.theme"), tr("game.theme-help"), self.action_settings)
        if self.platform.site:
            yield SystemCommand(tr("site.copy-link"), tr("site.copy-link-help"), self.action_copy_link)
        yield SystemCommand(tr("game.quit"), tr("game.quit-help"), self.action_interrupt)
