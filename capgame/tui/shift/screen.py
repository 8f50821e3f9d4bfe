"""The screen of a running shift.

Rules:
1. The screen holds a `ShiftAttempt` and draws views of its run; it never reaches into the cluster.
2. Each frame advances the run, takes a view and paints it, in that order.
3. The clock is held while the screen is covered or the window is too small.
4. Keys are delegated: the clock's to `PlaybackControls`, moves to `MoveInput`, markers to `Planner`, and focus to
   `ShiftScreenState`.
"""

from __future__ import annotations

import asyncio
import time
from collections.abc import Awaitable, Callable, Mapping
from contextvars import Context
from dataclasses import replace

from textual import events, on
from textual.app import ComposeResult
from textual.binding import Binding
from textual.message import Message

from capgame.game.config import RunConfig, configure_run
from capgame.i18n import tr, tr_lazy
from capgame.levels.level import Level
from capgame.levels.nights import hides_cause
from capgame.moves import VERBS
from capgame.moves.plan import MovePlan
from capgame.render.actions import CLEAR_PLAN, HINT, INSPECT, PAGER, RETRY, RUN_PLAN, SKIP, STEP
from capgame.render.canvas import ClickTarget
from capgame.render.timeline.axis import marker_time
from capgame.rewind.past import Moment
from capgame.rewind.race import Race
from capgame.tui.compat.common import free_closed_screens
from capgame.tui.engine.abilities import RunAbility
from capgame.tui.engine.attempt import ResumePoint, ShiftAttempt
from capgame.tui.engine.frame_clock import use_idle_time
from capgame.tui.engine.live_run import LiveRun
from capgame.tui.engine.live_view import LiveView
from capgame.tui.engine.outlooks import OutlookRunner
from capgame.tui.engine.projector import Projector
from capgame.tui.engine.rewind_history import current_moment
from capgame.tui.lookback.played_run import PlayedRun
from capgame.tui.messages import GoHome, OpenBriefing, ShiftOver, StartShift
from capgame.tui.preferences.keys import bind, key_for_label
from capgame.tui.preferences.options import PlayerOptions
from capgame.tui.progress.last_attempts import Retry
from capgame.tui.shift.headlines import HintSequence
from capgame.tui.shift.input_state import HINT_KEY, InputMode
from capgame.tui.shift.markers import MARKER_BINDINGS, NUDGES_US, SELECTION_COMMANDS, MarkerDrag
from capgame.tui.shift.move_input import MoveInput
from capgame.tui.shift.picture import ShiftPicture
from capgame.tui.shift.planner import Planner
from capgame.tui.shift.playback import PlaybackControls
from capgame.tui.shift.renderer import RepaintScope, ShiftRenderer
from capgame.tui.shift.screen_state import INSPECT_DRAWER, ShiftScreenState
from capgame.tui.terminal.keyboard_layouts import to_us_key
from capgame.tui.widgets.canvas_widget import click_target
from capgame.tui.widgets.game_screen import GameScreen
from capgame.values.units import SECOND_US
from capgame.views.forecast.builder import forecast_view
from capgame.views.shift.view import ShiftView

WATCHING_NOTE = tr_lazy("game.only-watching")
# Time from the start of a frame until which rewind points may be prepared.
RUNNING_PREPARE_BUDGET_S, PAUSED_PREPARE_BUDGET_S = 0.030, 0.045
COLLECT_DELAY_S = 1.0  # after the next screen has been painted
_CONFIRM_LEAVE_KEY = "y"  # deliberately not a key pressed out of habit
_DISABLED_WHILE_WATCHING = frozenset({"take_back", "past", "again", "hint", "move"})
# Each handler returns a note to show, or an empty string.
_CLOCK_ACTIONS: dict[str, Callable[[PlaybackControls], Awaitable[str]]] = {
    "pause": PlaybackControls.toggle_pause,
    "start": PlaybackControls.start,
    "slower": lambda playback: playback.change_speed(-1),
    "faster": lambda playback: playback.change_speed(1),
    "step": PlaybackControls.step,
    "second": PlaybackControls.run_one_more_second,
    "skip": PlaybackControls.skip,
    "run_plan": PlaybackControls.run_plan,
    "take_back": PlaybackControls.undo,
}
_REQUIRED_ABILITIES: dict[object, RunAbility] = {  # by an action's parameter
    "pause": RunAbility.PAUSE,
    "step": RunAbility.PAUSE,
    "second": RunAbility.PAUSE,
    "slower": RunAbility.SPEED,
    "faster": RunAbility.SPEED,
    "take_back": RunAbility.REWIND,
    "past": RunAbility.REWIND,
}
_RECALL_KEY = "exclamation_mark"
_NON_TARGET_KEYS = frozenset({"escape", "question_mark", _RECALL_KEY})
_BOUND_VERBS = tuple(verb for verb in VERBS.values() if not verb.undoes)
_MOVE_KEYS = frozenset({"colon", *(key_for_label(verb.key) for verb in _BOUND_VERBS)})


class ShiftScreen(GameScreen, inherit_bindings=False):
    """One shift of one level. Posts `ShiftOver` with the result, or `GoHome` if the player leaves before starting.

    With `watch` it runs unattended, fast and without pauses, and leaving returns to the briefing. With `autostart`
    the clock runs at once, unless there is something to plan first.
    """

    MOUSE_HELP = tr_lazy("keyhelp.click")
    BINDINGS = [
        Binding("space", "clock('pause')", tr_lazy("keys.pause"), tooltip=tr_lazy("keyhelp.run"), id="shift.pause"),
        Binding(
            "enter", "clock('start')", tr_lazy("keys.start"), tooltip=tr_lazy("keyhelp.confirm"), id="shift.confirm"
        ),
        Binding(
            "minus", "clock('slower')", tr_lazy("keys.slower"), tooltip=tr_lazy("keyhelp.speed"), id="shift.slower"
        ),
        Binding(
            "plus,equals_sign",
            "clock('faster')",
            tr_lazy("keys.faster"),
            tooltip=tr_lazy("keyhelp.speed"),
            id="shift.faster",
        ),
        Binding("full_stop", "clock('step')", tr_lazy("keys.next-visible-change"), id="shift.step"),
        bind(STEP, "clock('second')", "shift.second", tooltip=tr_lazy("balance.second-help")),
        bind(SKIP, "clock('skip')", "shift.skip", tooltip=tr_lazy("keyhelp.skip")),
        Binding(
            "backspace",
            "clock('take_back')",
            tr_lazy("keys.back-to-the-last-stop"),
            tooltip=tr_lazy("keyhelp.last-stop"),
            id="shift.take_back",
        ),
        Binding(
            "left", "look('past')", tr_lazy("keys.look-back"), tooltip=tr_lazy("keyhelp.rewind"), id="shift.look_back"
        ),
        Binding("tab", "look('next')", tr_lazy("keys.focus"), tooltip=tr_lazy("keyhelp.select"), id="shift.next"),
        Binding("shift+tab", "look('previous')", tr_lazy("keys.previous-focus"), id="shift.previous"),
        bind(INSPECT, "look('node')", "shift.inspect", tooltip=tr_lazy("keyhelp.inspect")),
        bind(PAGER, "look('pager')", "shift.pager", tooltip=tr_lazy("keyhelp.pager")),
        Binding(
            _RECALL_KEY,
            "recall_page",
            tr_lazy("display.recall-page"),
            tooltip=tr_lazy("keyhelp.recall-page"),
            id="shift.recall_page",
        ),
        Binding(
            "asterisk", "details", tr_lazy("display.show-all"), tooltip=tr_lazy("keyhelp.details"), id="shift.details"
        ),
        Binding("colon", "move", tr_lazy("keys.command"), tooltip=tr_lazy("keyhelp.type"), id="shift.command"),
        *(
            Binding(
                key_for_label(verb.key),
                f"move('{verb.name}')",
                verb.name,
                tooltip=tr_lazy("keyhelp.move"),
                id=f"shift.{verb.name}",
            )
            for verb in _BOUND_VERBS
        ),
        *(
            Binding(
                str(n),
                f"product({n})",
                tr_lazy("game.product-n", n=n),
                tooltip=tr_lazy("keyhelp.product"),
                id=f"shift.product{n}",
            )
            for n in range(1, 10)
        ),
        bind(RUN_PLAN, "clock('run_plan')", "shift.run_plan", tooltip=tr_lazy("planner.help-run")),
        bind(CLEAR_PLAN, "clear_plan", "shift.clear_plan", tooltip=tr_lazy("planner.help-clear")),
        *MARKER_BINDINGS,
        Binding(RETRY.key, "again", tr_lazy("keys.again-from-0-00"), id="shift.again"),
        bind(HINT, "hint", "shift.hint"),
        Binding("question_mark", "app.help", tr_lazy("keys.help"), id="shift.help"),
        Binding("escape", "back", tr_lazy("keys.leave"), id="shift.back"),
    ]

    def __init__(
        self, level: Level, offer: str = "", *, knobs: Mapping[str, str] | None = None, seed: str = "",
        coach: bool = False, watch: bool = False, running: bool = False, race: Race | None = None,
        start: ResumePoint | None = None, lesson: str = "", retry: Retry | None = None, autostart: bool = False,
    ) -> None:  # fmt: skip
        super().__init__()
        self.use_words(level.words)
        self.config = configure_run(level, offer=offer, knobs=knobs, seed=seed) if start is None else start.past.config
        self._start, self._race = start, race or Race()
        self._open_run: LiveRun | None = None  # a run that was opened elsewhere, to show instead of a new one
        self._offer, self._retry = offer, retry or Retry()
        self._drag = MarkerDrag()
        self._watch, self._starts_running, self._autostart = watch, running or watch, autostart
        self._manual_clock = False  # no automatic pauses and no fast-forwarding
        self._projects = True  # whether to work out how the shift would end
        self._hints = HintSequence(level.hints)
        self._state = ShiftScreenState(watching=watch, coach=coach, lesson=lesson)

    def compose(self) -> ComposeResult:
        options = self.game.options
        if self._watch or self._manual_clock:
            options = options.without_autopause
        start = self._open_run or self._start
        self.attempt = ShiftAttempt(self.game.runs, self.config, options, watched=self._watch, start=start)
        self.attempt.plan, self.attempt.seen_us = MovePlan(self._retry.moves), self._retry.seen_us
        self._state.offers_help = not (self._watch or self._manual_clock)
        new = () if self._manual_clock else self.game.campaign.new_moves
        if self._state.offers_help and self.config.level.show is None:
            self._state.new_details = self.game.campaign.new_details
        projector = self.game.projector
        if RunAbility.PROJECT not in self.live.abilities or not self._projects:
            projector = Projector(self.game.keeper)
            projector.stop()
        self._live_view = LiveView(projector, self.live.session, watched=self._watch, new=new)
        self._live_view.race = self._race
        if self._retry.seen_us:
            self._live_view.decorate = self._with_seen_faults
        is_new_run = self._start is None or self._start.is_new_run
        self.playback = PlaybackControls(
            self.attempt, self._live_view, self._state, self.game.progress, is_new_run=is_new_run
        )
        yield from self._compose_picture(options, ShiftPicture())

    def _with_seen_faults(self, view: ShiftView, is_new: bool) -> ShiftView:
        if not is_new:
            return view
        session, seen_us = self.live.session, self._retry.seen_us
        if session.operator.too_soon(view.now) and not session.operator.too_soon(seen_us):  # moves can be planned
            view = replace(view, verbs=tuple(verb._replace(closed=False) for verb in view.verbs))
        return replace(view, forecast=forecast_view(session.level, view.now, seen_us))

    def _compose_picture(self, options: PlayerOptions, picture: ShiftPicture) -> ComposeResult:
        self.move_input = MoveInput(
            self.attempt,
            self._live_view,
            OutlookRunner(self.game.keeper),
            holds_clock=lambda: options.stop_while_typing,
            focused_node=lambda: self._state.focused_node,
            on_change=self.repaint,
            planner=Planner(self.attempt, self._retry.selected) if self._state.offers_help else None,
        )
        self.renderer = ShiftRenderer(
            self.attempt, self._live_view, self.move_input, self._state, options, picture, lambda: self.game.appearance
        )
        yield from picture.parts.values()
        yield self.move_input.line

    @property
    def live(self) -> LiveRun:
        return self.attempt.live

    @property
    def run_config(self) -> RunConfig | None:
        return self.config

    @property
    def view(self) -> ShiftView:
        return self._live_view.view

    async def on_mount(self) -> None:
        await self.live.wait_idle()
        if self._watch:
            self.move_input.set_note(WATCHING_NOTE)
        planner = self.move_input.planner
        if self._starts_running or (self._autostart and not (planner and planner.has_something_to_plan)):
            self.attempt.set_running(True)
        self.renderer.resize(*self.app.size)  # paint before the first layout to avoid a blank frame

    def on_screen_resume(self) -> None:
        self.live.hold("covered", False)
        self.game.clock.start(self, self.frame)
        self.repaint()

    def on_screen_suspend(self) -> None:
        """Hold the clock while another screen covers this one."""
        self.live.hold("covered", True)
        self.game.clock.stop(self)
        self.move_input.outlooks.stop()

    def on_unmount(self) -> None:
        self.move_input.outlooks.stop()
        self.attempt.close()
        asyncio.get_running_loop().call_later(COLLECT_DELAY_S, free_closed_screens, context=Context())

    async def frame(self, real_us: int) -> None:
        """Advance the run by one frame and repaint."""
        started_at = time.perf_counter()
        if self._state.settling:  # the shift is over, or the player is leaving
            result = await self.attempt.settle(self.repaint)
            left = self.live.session.now < self.live.session.duration
            if result is not None:
                played = PlayedRun.from_attempt(self.game, self.attempt, self._live_view)
                went_back = self._start is not None or self._live_view.race is not self._race
                self._end(
                    ShiftOver(
                        result, self._watch, left, played, went_back, self.attempt.intended_moves, self.live.runs_plan
                    )
                )
            elif self.live.error is not None:
                self._state.settling = False
                self.repaint()
            return
        was_running, due = self.live.running, self._live_view.next_projection_time(self.live.session)
        await self.attempt.frame(real_us, due)
        if self.live.busy:
            return
        self.move_input.tick(real_us)
        is_due = self.live.session.now == due or self.live.skipping  # a skip covers seconds in each frame
        scope = self.renderer.frame(real_us, was_running=was_running, due=is_due)
        if scope is RepaintScope.ALL:
            self.playback.update_speed(may_hurry=not self._manual_clock)
            split = self.view.headline.tag if self.view.headline.urgent else ""
            if self.attempt.check_loss_and_split(self._live_view.current_loss(self.live.session), split):
                self.repaint()
        ended = self.live.session.now >= self.live.session.duration
        if ended and self.live.error is None and not self.live.over:
            self._state.settling = True
            self.repaint()
        if self.live.session.now or scope is RepaintScope.NOTHING:  # do not delay the first paint
            budget_s = RUNNING_PREPARE_BUDGET_S if self.live.running else PAUSED_PREPARE_BUDGET_S
            await use_idle_time(self, self.attempt.prepare_rewind, started_at + budget_s)

    def try_to_save(self) -> bool:
        """Return whether the player could continue from here after leaving. A level's shift is never saved."""
        return False

    def _end(self, message: Message) -> None:
        self.playback.save_speed()
        self.post_message(message)

    def repaint(self) -> None:
        if self.is_mounted:
            self.renderer.repaint()

    def on_resize(self, event: events.Resize) -> None:
        self.renderer.resize(*event.size)

    async def on_key(self, event: events.Key) -> None:
        """Give the key to the open prompt, if there is one, before the bindings."""
        self.playback.on_any_key()
        await self._cancel_drag()  # a key may change the markers' indexes
        input_state, key = self.move_input.state, self.resolve_key(event.key)
        if key != _RECALL_KEY and self._stop_reading() and key == "escape":
            event.stop().prevent_default()
            return
        if input_state.mode is InputMode.TYPING and self.focused is None:  # a click beside the line took its focus
            self.set_focus(self.move_input.line)
            self.move_input.line.post_message(event.copy())
            event.stop().prevent_default()
            return
        if input_state.mode is InputMode.LEAVING:
            await self._answer_leave_prompt(key)
            if key not in _MOVE_KEYS or key == _CONFIRM_LEAVE_KEY:
                event.stop()
                event.prevent_default()
                return
        if input_state.mode is InputMode.PICKING and key not in _NON_TARGET_KEYS:
            handled = await self.move_input.press(event.key, to_us_key(event.character or ""))
            if not handled and self.view.display is not None and super().resolve_key(event.key) == HINT_KEY:
                self.move_input.back()
                self.action_hint()
                self.move_input.update_hold()
            elif not handled:
                self.explain_unbound(event)
            if handled or event.is_printable:
                event.stop()
                event.prevent_default()
                return
        if await self._edit_selection(key):
            event.stop().prevent_default()
        else:
            await super().on_key(event)

    async def _edit_selection(self, key: str) -> bool:
        """Return whether a selected planned move has used the key. A key that is not about it ends the selection."""
        planner = self.move_input.planner
        if planner is None or planner.selected is None or key in (binding.key for binding in MARKER_BINDINGS):
            return False
        await self.action_marker(SELECTION_COMMANDS.get(key, "close"))
        return key in SELECTION_COMMANDS

    async def _answer_leave_prompt(self, key: str) -> None:
        await self.action_back()
        if key == _CONFIRM_LEAVE_KEY and not self.view.now:
            self._end(GoHome())
        elif key == _CONFIRM_LEAVE_KEY:
            self._state.settling = True
            self.repaint()

    def resolve_key(self, key: str) -> str:
        """Ignore rebindings while an argument is being picked, because candidates show their literal keys."""
        draft = self.move_input.state.draft
        if draft is None:
            return super().resolve_key(key)
        is_argument = draft.type(key.lower()) or draft.candidate_for_key(key.lower())
        return "escape" if not is_argument and super().resolve_key(key) == "escape" else key

    def uses_key(self, key: str) -> bool:
        return super().uses_key(key) or (self.move_input.state.mode is InputMode.LEAVING and key == _CONFIRM_LEAVE_KEY)

    def explain_unbound(self, event: events.Key) -> None:
        if not self._state.settling:
            super().explain_unbound(event)

    def check_action(self, action: str, parameters: tuple[object, ...]) -> bool | None:
        """Disable what the level or the run lacks, and everything but "back" while the leave prompt is open."""
        if not self.is_mounted:
            return hasattr(self, "move_input")  # a key can arrive before `compose` has run
        if self._state.settling or self.move_input.state.mode is InputMode.LEAVING:
            return action == "back" and not self._state.settling
        if self._watch and not _DISABLED_WHILE_WATCHING.isdisjoint((action, *parameters)):
            return False
        starts_clock = parameters == ("pause",) and self.live.paused
        required = (_REQUIRED_ABILITIES.get(parameter, RunAbility.NONE) for parameter in parameters)
        if not starts_clock and any(ability not in self.live.abilities for ability in required):
            return False
        if action == "recall_page":
            return self._state.can_read_more
        if parameters in (("skip",), ("run_plan",)) or action == "marker":
            return self._state.offers_help
        if action == "clear_plan":
            return bool(self.attempt.plan.waiting)
        if action == "product":
            return len(self.view.products) > 1
        return action != "move" or not parameters or self.move_input.has_verb(str(parameters[0]))

    async def action_clock(self, key: str) -> None:
        if note := await _CLOCK_ACTIONS[key](self.playback):
            self.move_input.set_note(note, follows_clock=True)
        self.repaint()

    async def action_look(self, at: str, begin: int | Moment | None = None) -> None:
        """Change the focus or drawer. With "past", open the look-back screen, at `begin` if given."""
        if at != "past":
            self._state.change_focus(at, self.view)
            self.repaint()
            return
        self.attempt.set_running(False)
        await self.live.wait_idle()
        if not self.live.session.now or (self.live.over and not self._manual_clock):
            return
        screen = PlayedRun.from_attempt(self.game, self.attempt, self._live_view).look_back_screen(
            self.game, begin, self.view
        )

        async def resume(_: None) -> None:
            if screen.takeover is not None:
                moment, key = screen.takeover
                self.move_input.set_note(await self.playback.rewind_to(moment, tentative=bool(key)))
                if key:
                    self.app.simulate_key(key)
            self.repaint()

        self.app.push_screen(screen, resume)

    async def action_move(self, verb: str = "") -> None:
        """Start picking arguments for `verb`, or open the command line if it is empty."""
        if verb:
            await self.move_input.begin_move(verb)
        else:
            self.move_input.open_command_line()

    async def action_marker(self, command: str) -> None:
        """Select the planned move "before" or "next", or apply a command to the selected one."""
        await self.live.wait_idle()
        planner = self.move_input.planner
        if planner is None or self.move_input.state.mode is not InputMode.IDLE:
            return
        self.move_input.set_note("")
        if not planner.plan.waiting:
            self.move_input.set_note(tr("planner.none"), refused=True)
        elif command in ("before", "next") or planner.selected is None:
            planner.select_adjacent(-1 if command == "before" else 1)
        elif command in NUDGES_US:
            problem = planner.nudge(NUDGES_US[command])
            self.move_input.set_note(problem, refused=bool(problem))
        elif command == "drop":
            planner.remove()
        else:
            if command == "change":
                self.move_input.change_planned(planner.selected)
            planner.select(None)
        self.repaint()

    async def drag_marker(self, index: int, by_us: int, *, drops: bool) -> None:
        """Show a marker away from its time or, with `drops`, leave it there."""
        await self.live.wait_idle()
        if planner := self.move_input.planner:
            planner.select(index)
            planner.dragged_us = by_us
            if drops:
                planner.nudge(by_us)
            self.repaint()

    async def action_clear_plan(self) -> None:
        await self.live.wait_idle()
        if planner := self.move_input.planner:
            planner.clear()
            self.move_input.set_note(tr("planner.cleared"), follows_clock=True)
        self.repaint()

    async def action_product(self, number: int) -> None:
        await self.move_input.show_product(number)

    def action_again(self) -> None:
        from capgame.tui.widgets.confirm_screen import ConfirmScreen

        if self.view.now and not self.live.over:
            self.app.push_screen(
                ConfirmScreen(tr("terminal.again-question"), tr("game.quit-text"), tr("keys.again"), self.restart)
            )
        else:
            self.restart()

    def restart(self) -> None:
        """Try the night again with the same plan, or another night if its cause is for the player to find."""
        level = self.config.level
        self._end(StartShift(self._offer, seed="" if hides_cause(level) else self.config.seed))

    def action_details(self) -> None:
        """Switch between showing every detail and only those that the level lists."""
        self._live_view.shows_everything = not self._live_view.shows_everything
        self.repaint()

    def action_recall_page(self) -> None:
        """Pause and show all of a cut headline, or else the latest page. Each further press goes one page back."""
        if not self._state.read_more(self.live.session, is_paged=self.live.paused_for("page")):
            self.move_input.set_note(tr("display.no-page-yet"), refused=True)
        elif not self.live.paused:
            self.attempt.set_running(False)
        self.repaint()

    def on_click(self, event: events.Click) -> None:
        """Textual calls the base class's handler as well, which passes a clicked key hint to `on_key`."""
        target = click_target(event.style)
        if self._drag.has_moved:
            event.prevent_default()
        elif target is None or target[0] != "key":
            self._stop_reading()

    def _stop_reading(self) -> bool:
        if was_reading := self._state.stop_reading():
            self.repaint()
        return was_reading

    def action_hint(self) -> None:
        """Pause and show the next hint as the headline."""
        self.attempt.set_running(False)
        if self._hints.texts:
            self._state.banner = self._hints.next()
        else:
            self.move_input.set_note(tr("game.no-hints"), refused=True)
        self.repaint()

    async def action_back(self) -> None:
        """Cancel one thing at a time, and finally ask whether to leave the shift."""
        if self._watch:
            self._end(OpenBriefing())
            return
        if self.live.over or self.live.error is not None:
            self._end(GoHome())
            return
        if self._state.banner is not None and self.move_input.state.mode is InputMode.IDLE:  # a prompt covers it
            self._state.banner = None
        elif (stepped := self.move_input.back()) or not self._state.clear_focus():
            # After a tentative rewind with no move made, return to the look-back screen.
            suspended, start = self.attempt.suspended, self._start
            idle = self.move_input.state.mode is InputMode.IDLE
            if idle and suspended is not None:
                await self.playback.restore_suspended()
                self.repaint()
                self.move_input.update_hold()
                await self.action_look("past", suspended.rewound_to)
                return
            is_untouched = idle and not self.attempt.plan.moves
            if is_untouched and start and start.tentative and current_moment(self.live.session) <= start.moment:
                self.dismiss()
                return
            if not stepped:
                self.move_input.state.ask_to_leave()
        self.move_input.update_hold()

    def on_mouse_down(self, event: events.MouseDown) -> None:
        is_idle = self.move_input.state.mode is InputMode.IDLE
        self._drag.press(click_target(event.style) if is_idle else None, self._time_under(event), event.button)

    def on_mouse_up(self) -> None:
        if (index := self._drag.release()) is not None:
            self.run_before_input(self.drag_marker(index, self._drag.by_us, drops=True))

    @on(events.ScreenSuspend)
    async def _cancel_drag(self) -> None:
        """Put the marker that is held back at its time."""
        if (index := self._drag.release()) is not None:
            await self.drag_marker(index, 0, drops=False)

    def _time_under(self, event: events.MouseEvent) -> int:
        return marker_time(self.view.duration, self.size.width, event.screen_x)

    def on_mouse_move(self, event: events.MouseMove) -> None:
        """Drag the marker that is held, or preview the candidate under the pointer."""
        if not event.button:  # it may have been released outside the window
            self.on_mouse_up()
        elif self._drag.index is not None and self._drag.move(self._time_under(event)):
            self.run_before_input(self.drag_marker(self._drag.index, self._drag.by_us, drops=False))
        target = click_target(event.style)
        if target is not None and self.move_input.state.hover(target[1]):
            self.repaint()

    def handle_click(self, target: ClickTarget, clicks: int) -> None:
        """Pick a move's verb or argument, focus a node (a double click inspects it), or look back at a second."""

        async def click() -> None:
            if self.move_input.state.mode is InputMode.LEAVING or await self.move_input.click(target):
                return
            if target[0] == "planned" and (planner := self.move_input.planner):
                if planner.selected == int(target[1]):
                    await self.action_marker("change")
                else:
                    await self.drag_marker(int(target[1]), 0, drops=False)
            is_past = target[0] == "second" and int(target[1]) * SECOND_US < self.view.now
            if is_past and self.check_action("look", ("past",)):
                await self.action_look("past", int(target[1]))
            if target[0] != "node":
                return
            self._state.focused_node = target[1]
            if clicks > 1:
                self._state.drawer = INSPECT_DRAWER
            self.repaint()

        self.run_before_input(click())
