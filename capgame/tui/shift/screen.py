"""The screen of a running shift. It passes Textual's events on to the parts that do the work:

    ShiftAttempt       the run (`live`), its planned moves, and the points that it can rewind to
    LiveView           the latest immutable view of that run
    ShiftRenderer      paints the view
    PlaybackControls   the clock: pause, speed, skip and undo
    MoveInput          the move that is being picked or typed; its `Planner` edits the planned ones
    ShiftScreenState   the focused node, the open drawer and the banner

Rules:
1. The screen draws views of the run; it never reaches into the cluster.
2. Each frame advances the run, takes a view and paints it, in that order. When the time is up or the player leaves,
   frames *settle* the run instead, until it has a result.
3. The clock is held while the screen is covered or the window is too small.
4. A key goes first to whatever is open, such as a prompt (`_intercept_key`). If that doesn't use it, `BINDINGS` names
   an action and `check_action` says whether it is available. For example, Space is bound to `clock('pause')`, so
   Textual calls `action_clock("pause")`, which calls `PlaybackControls.toggle_pause`.

A *marker* is a planned move on the timeline, and a *page* is a call on the player's pager. The playground, a week's
nights and shifts on real servers subclass this screen.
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
from capgame.game.past import Moment
from capgame.i18n import tr, tr_lazy
from capgame.levels.level import Level
from capgame.levels.nights import hides_cause
from capgame.render.actions import CLEAR_PLAN, HINT, INSPECT, PAGER, RETRY, RUN_PLAN, SKIP, STEP
from capgame.render.canvas import ClickTarget
from capgame.render.timeline.axis import marker_time
from capgame.render.timeline.shift import shift_axis
from capgame.sim.moves import VERBS
from capgame.sim.moves.plan import MovePlan
from capgame.tui.engine.abilities import RunAbility
from capgame.tui.engine.attempt import ResumePoint, ShiftAttempt
from capgame.tui.engine.frame_clock import use_idle_time
from capgame.tui.engine.live_run import LiveRun
from capgame.tui.engine.live_view import LiveView
from capgame.tui.engine.outlooks import OutlookRequests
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
from capgame.tui.textual_internals.common import free_closed_screens
from capgame.tui.widgets.canvas_widget import click_target
from capgame.tui.widgets.game_screen import GameScreen
from capgame.values.units import SECOND_US
from capgame.views.forecast.builder import forecast_view
from capgame.views.race import Race
from capgame.views.shift.decisions import can_redesign
from capgame.views.shift.view import ShiftView

WATCHING_NOTE = tr_lazy("game.only-watching")
# Time from the start of a frame until which rewind points may be prepared.
RUNNING_PREPARE_BUDGET_S = 0.030
PAUSED_PREPARE_BUDGET_S = 0.045
COLLECT_DELAY_S = 1.0  # a closed screen's memory is freed only after the next screen has been painted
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
_NON_TARGET_KEYS = frozenset({"escape", "question_mark", _RECALL_KEY})  # these never pick a move's argument
_BOUND_VERBS = tuple(verb for verb in VERBS.values() if not verb.undoes)  # `thaw` shares the key of `freeze`
_MOVE_KEYS = frozenset({"colon", *(key_for_label(verb.key) for verb in _BOUND_VERBS)})


class ShiftScreen(GameScreen, inherit_bindings=False):
    """One shift of one level. Posts `ShiftOver` with the result, or `GoHome` if the player leaves before starting.

    Args:
        level, offer, knobs, seed: What to play.
        coach: Explain the first keys to a new player.
        watch: Run unattended, fast and without pauses. Leaving returns to the briefing.
        running: Start the clock at once.
        race: Another run to compare this one with as it plays.
        start: A moment of an earlier run to continue from, with that run's configuration.
        lesson: Advice from the previous attempt's debrief.
        retry: The plan from earlier attempts at this night, and how far they got.
        autostart: Start the clock at once, unless there is something to plan first.
        hindsight: The player has seen the night's cause, so the stars are hollow as after a rewind.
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
        hindsight: bool = False,
    ) -> None:  # fmt: skip
        super().__init__()
        self.use_words(level.words)
        self.config = configure_run(level, offer=offer, knobs=knobs, seed=seed) if start is None else start.past.config
        self._offer = offer
        self._start = start
        self._race = race or Race()
        self._retry = retry or Retry()
        self._watch = watch
        self._starts_running = running or watch
        self._autostart = autostart
        self._hindsight = hindsight
        self._drag = MarkerDrag()
        self._hints = HintSequence(level.hints)
        self._state = ShiftScreenState(watching=watch, coach=coach, lesson=lesson)
        # Subclasses may change these before this class's `compose` runs:
        self._open_run: LiveRun | None = None  # a run that was opened elsewhere, to show instead of a new one
        self._manual_clock = False  # no automatic pauses and no fast-forwarding
        self._projects = True  # whether to work out how the shift would end

    def compose(self) -> ComposeResult:
        """Open the run, build the parts that control and show it, and yield their widgets."""
        options = self.game.options
        if self._watch or self._manual_clock:
            options = options.without_autopause
        start = self._open_run or self._start
        self.attempt = ShiftAttempt(self.game.runs, self.config, options, watched=self._watch, start=start)
        self.attempt.plan = MovePlan(self._retry.moves)
        self.attempt.seen_us = self._retry.seen_us
        self._state.offers_help = not (self._watch or self._manual_clock)
        if self._state.offers_help and self.config.level.show is None:
            self._state.new_details = self.game.campaign.new_details
        self._live_view = self._create_live_view()
        is_new_run = self._start is None or self._start.is_new_run
        self.playback = PlaybackControls(
            self.attempt, self._live_view, self._state, self.game.progress, is_new_run=is_new_run
        )
        yield from self._compose_picture(options, ShiftPicture())

    def _create_live_view(self) -> LiveView:
        new_moves = () if self._manual_clock else self.game.campaign.new_moves
        projector = self.game.projector
        if RunAbility.PROJECT not in self.live.abilities or not self._projects:
            projector = Projector(self.jobs)  # the game's own is shared, and must not be stopped
            projector.stop()
        live_view = LiveView(projector, self.live.session, watched=self._watch, new=new_moves)
        live_view.race = self._race
        if self._retry.seen_us:
            live_view.decorate = self._with_seen_faults
        return live_view

    def _with_seen_faults(self, view: ShiftView, is_new: bool) -> ShiftView:
        """Add what earlier attempts showed of the night to a view's forecast. A view that isn't new has it already."""
        if not is_new:
            return view
        session = self.live.session
        seen_us = self._retry.seen_us
        # The console is still closed, but a player who has seen it open can plan moves for then.
        if session.operator.too_soon(view.now) and not session.operator.too_soon(seen_us):
            view = replace(view, verbs=tuple(verb._replace(closed=False) for verb in view.verbs))
        return replace(view, forecast=forecast_view(session.level, view.now, seen_us))

    def _compose_picture(self, options: PlayerOptions, picture: ShiftPicture) -> ComposeResult:
        """Build the move input and the renderer, and yield the picture's widgets and the command line."""
        self.move_input = MoveInput(
            self.attempt,
            self._live_view,
            OutlookRequests(self.jobs),
            holds_clock=lambda: options.stop_while_typing,
            focused_node=lambda: self._state.focused_node,
            on_change=self.repaint,
            planner=Planner(self.attempt, self._retry) if self._state.offers_help else None,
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
        elif self._hindsight:
            self.move_input.set_note(tr("verdict.hollow-with-hindsight"))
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
        self.attempt.close()
        asyncio.get_running_loop().call_later(COLLECT_DELAY_S, free_closed_screens, context=Context())

    async def frame(self, real_us: int) -> None:
        """Advance the run by a frame that took `real_us` on the wall clock, and repaint."""
        started_at = time.perf_counter()
        if self._state.settling:  # the shift is over, or the player is leaving
            await self._settle_run()
            return

        was_running = self.live.running
        projection_us = self._live_view.next_projection_time(self.live.session)
        await self.attempt.frame(real_us, projection_us)
        if self.live.session.now:
            self.game.progress.mark_seen(self.config.level, self.config.seed)
        if self.live.busy:
            return

        self.move_input.tick(real_us)
        is_due = self.live.session.now == projection_us or self.live.skipping  # a skip covers seconds in each frame
        scope = self.renderer.frame(real_us, was_running=was_running, due=is_due)
        if scope is RepaintScope.ALL:
            self.playback.update_speed(may_hurry=not self._manual_clock)
            self._pause_for_loss_or_split()

        is_time_up = self.live.session.now >= self.live.session.duration
        if is_time_up and self.live.error is None and not self.live.over:
            self._state.settling = True
            self.repaint()
        if self.live.session.now or scope is RepaintScope.NOTHING:  # do not delay the first paint
            budget_s = RUNNING_PREPARE_BUDGET_S if self.live.running else PAUSED_PREPARE_BUDGET_S
            await use_idle_time(self, self.attempt.prepare_rewind, started_at + budget_s)

    def _pause_for_loss_or_split(self) -> None:
        """Pause if the view shows a new loss or a new split brain."""
        split = self.view.headline.tag if self.view.headline.urgent else ""
        loss = self._live_view.current_loss(self.live.session)
        if self.attempt.check_loss_and_split(loss, split):
            self.repaint()

    async def _settle_run(self) -> None:
        """Settle the run, and post `ShiftOver` once it has a result. If the strategy crashes, stay and show that."""
        result = await self.attempt.settle(self.repaint)
        if result is not None:
            message = ShiftOver(
                result,
                watched=self._watch,
                left=self.live.session.now < self.live.session.duration,
                played=PlayedRun.from_attempt(self.game, self.attempt, self._live_view),
                went_back=self._hindsight or self._start is not None or self._live_view.race is not self._race,
                moves=self.attempt.intended_moves,
                ran_plan=self.live.runs_plan,
            )
            self._end(message)
        elif self.live.error is not None:
            self._state.settling = False
            self.repaint()

    def try_to_save(self) -> bool:
        """Return whether the player could continue from here after leaving. A level's shift is never saved."""
        return False

    def _end(self, message: Message) -> None:
        """Save the player's speed, and post the message that takes them to the next screen."""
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
        if await self._intercept_key(event):
            event.stop().prevent_default()
        else:
            await super().on_key(event)

    async def _intercept_key(self, event: events.Key) -> bool:
        """Offer a key to the text being read, the open prompt and the selected marker. Return whether it is used up."""
        input_state = self.move_input.state
        key = self.resolve_key(event.key)
        if key != _RECALL_KEY:
            was_reading = self._stop_reading()
            if was_reading and key == "escape":
                return True
        if input_state.mode is InputMode.TYPING and self.focused is None:  # a click beside the line took its focus
            self.set_focus(self.move_input.line)
            self.move_input.line.post_message(event.copy())
            return True
        if input_state.mode is InputMode.LEAVING:
            await self._answer_leave_prompt(key)
            also_begins_move = key in _MOVE_KEYS and key != _CONFIRM_LEAVE_KEY
            if not also_begins_move:
                return True
        may_pick = input_state.mode is InputMode.PICKING and key not in _NON_TARGET_KEYS
        if may_pick and await self._pick_argument(event):
            return True
        return await self._edit_selection(key)

    async def _pick_argument(self, event: events.Key) -> bool:
        """Give a key to the move being picked. Return whether it is used up, as a printable key always is."""
        if await self.move_input.press(event.key, to_us_key(event.character or "")):
            return True
        if self.view.display is not None and super().resolve_key(event.key) == HINT_KEY:
            self.move_input.back()
            self.action_hint()
            self.move_input.update_hold()
        elif event.key.isdigit():  # `explain_unbound` is silent about digits
            self.move_input.set_note(tr("game.no-such-choice", key=event.key))
            self.repaint()
        else:
            self.explain_unbound(event)
        return event.is_printable

    async def _edit_selection(self, key: str) -> bool:
        """Apply a key to the selected marker, and return whether it was used. An unrelated key ends the selection."""
        planner = self.move_input.planner
        if planner is None or planner.selected is None or key in (binding.key for binding in MARKER_BINDINGS):
            return False
        await self.action_marker(SELECTION_COMMANDS.get(key, "close"))
        return key in SELECTION_COMMANDS

    async def _answer_leave_prompt(self, key: str) -> None:
        """Close the prompt, and leave if the key confirms it. A shift that has begun is settled first."""
        await self.action_back()
        if key != _CONFIRM_LEAVE_KEY:
            return
        if self.view.now:
            self._state.settling = True
            self.repaint()
        else:
            self._end(GoHome())

    def resolve_key(self, key: str) -> str:
        """Return the default key that a pressed key stands for, given the player's rebindings.

        While an argument is being picked, candidates show their literal keys, so only a rebound Escape is translated.
        """
        draft = self.move_input.state.draft
        if draft is None:
            return super().resolve_key(key)
        is_argument = draft.type(key.lower()) or draft.candidate_for_key(key.lower())
        if not is_argument and super().resolve_key(key) == "escape":
            return "escape"
        return key

    def uses_key(self, key: str) -> bool:
        return super().uses_key(key) or (self.move_input.state.mode is InputMode.LEAVING and key == _CONFIRM_LEAVE_KEY)

    def explain_unbound(self, event: events.Key) -> None:
        if not self._state.settling:
            super().explain_unbound(event)

    def check_action(self, action: str, parameters: tuple[object, ...]) -> bool | None:
        """Return whether an action is available now. Textual asks before it runs a binding."""
        if not self.is_mounted:
            return hasattr(self, "move_input")  # a key can arrive before `compose` has run
        if self._state.settling:
            return False
        if self.move_input.state.mode is InputMode.LEAVING:
            return action == "back"
        if self._watch and not _DISABLED_WHILE_WATCHING.isdisjoint((action, *parameters)):
            return False
        return self._run_supports(parameters) and self._shift_offers(action, parameters)

    def _run_supports(self, parameters: tuple[object, ...]) -> bool:
        """Return whether this kind of run can pause, change speed or rewind, if an action's parameters ask for that."""
        if parameters == ("pause",) and self.live.paused:  # even a run that can't pause has to be started
            return True
        required = (_REQUIRED_ABILITIES.get(parameter, RunAbility.NONE) for parameter in parameters)
        return all(ability in self.live.abilities for ability in required)

    def _shift_offers(self, action: str, parameters: tuple[object, ...]) -> bool:
        """Return whether the shift has what an action works on, such as a plan, several products or the move."""
        if action == "recall_page":
            return self._state.can_read_more
        if parameters in (("skip",), ("run_plan",)) or action == "marker":
            return self._state.offers_help
        if action == "clear_plan":
            return bool(self.attempt.plan.waiting)
        if action == "product":
            return len(self.view.products) > 1
        if action == "move" and parameters:
            return self.move_input.has_verb(str(parameters[0]))
        return True

    async def action_clock(self, key: str) -> None:
        """Run the entry of `_CLOCK_ACTIONS` that `key` names, such as "pause", and show its note if it has one."""
        if note := await _CLOCK_ACTIONS[key](self.playback):
            self.move_input.set_note(note, follows_clock=True)
        self.repaint()

    async def action_look(self, at: str, begin: int | Moment | None = None) -> None:
        """Focus the "next" or "previous" node, toggle the "node" or "pager" drawer, or look back at the "past".

        `begin` is the second or the moment at which to start looking back.
        """
        if at == "past":
            await self._open_look_back(begin)
        else:
            self._state.change_focus(at, self.view)
            self.repaint()

    async def _open_look_back(self, begin: int | Moment | None) -> None:
        """Pause and open the look-back screen. If the player takes over at a moment there, rewind the run to it."""
        self.attempt.set_running(False)
        await self.live.wait_idle()
        if not self.live.session.now or (self.live.over and not self._manual_clock):
            return
        played = PlayedRun.from_attempt(self.game, self.attempt, self._live_view)
        screen = played.look_back_screen(self.game, begin, self.view)

        async def resume(_: None) -> None:
            if screen.takeover is not None:
                moment, key = screen.takeover
                note = await self.playback.rewind_to(moment, tentative=bool(key))
                self.move_input.set_note(note)
                if key:  # the player took over by beginning a move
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
        """Select the marker "before" or "next"; or nudge, "drop", "change" or "close" the selected one."""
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
        """Select a marker and show it `by_us` away from its time. With `drops`, reschedule its move to there."""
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
        """Restart the shift. Ask first if it is under way."""
        from capgame.tui.widgets.confirm_screen import ConfirmScreen

        if self.view.now and not self.live.over:
            self.app.push_screen(
                ConfirmScreen(tr("terminal.again-question"), tr("game.quit-text"), tr("keys.again"), self.restart)
            )
        else:
            self.restart()

    def restart(self) -> None:
        """Try the night again with the same plan, or another night if this one's cause is not announced."""
        night = self.config.seed
        needs_new_night = hides_cause(self.config.level) or self.game.campaign.has_hindsight(night)
        self._end(StartShift(self._offer, seed="" if needs_new_night else night))

    def action_details(self) -> None:
        """Switch between showing every detail and only those that the level lists."""
        self._live_view.shows_everything = not self._live_view.shows_everything
        self.repaint()

    def action_recall_page(self) -> None:
        """Pause and show all of a truncated headline, or else the latest page. Each further press goes a page back."""
        if not self._state.read_more(self.live.session, is_paged=self.live.paused_for("page")):
            self.move_input.set_note(tr("display.no-page-yet"), refused=True)
        elif not self.live.paused:
            self.attempt.set_running(False)
        self.repaint()

    def on_click(self, event: events.Click) -> None:
        """Ignore the click that ends a drag. Any other closes the text being read, unless it is on a key hint."""
        # Textual calls the base class's handler as well, which passes a clicked key hint to `on_key`.
        target = click_target(event.style)
        if self._drag.has_moved:
            event.prevent_default()
        elif target is None or target[0] != "key":
            self._stop_reading()

    def _stop_reading(self) -> bool:
        """Close the expanded headline or the recalled page, and return whether one was open."""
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
        """Cancel the banner, or else the input, or else the focus. With nothing to cancel, ask whether to leave.

        A shift that has not begun goes back to its design, if it has one.
        """
        if self._watch:
            self._end(OpenBriefing())
            return
        if self.live.over or self.live.error is not None:
            self._end(GoHome())
            return
        is_idle = self.move_input.state.mode is InputMode.IDLE
        if self._state.banner is not None and is_idle:  # an open prompt would cover the banner
            self._state.banner = None
        elif self.move_input.back():
            if await self._undo_tentative_rewind():
                return
        elif not self._state.clear_focus():
            if await self._undo_tentative_rewind():
                return
            if self._state.offers_help and can_redesign(self.live.session):
                self._end(OpenBriefing(night=self.config.seed))
                return
            self.move_input.state.ask_to_leave()
        self.move_input.update_hold()

    async def _undo_tentative_rewind(self) -> bool:
        """Go back to the earlier run if the player rewound to make a move, but made none. Return whether it did."""
        if self.move_input.state.mode is not InputMode.IDLE:
            return False
        suspended = self.attempt.suspended
        if suspended is not None:  # the rewind was made on this screen
            await self.playback.restore_suspended()
            self.repaint()
            self.move_input.update_hold()
            await self.action_look("past", suspended.rewound_to)
            return True
        start = self._start
        if start is None or not start.tentative or self.attempt.plan.moves:
            return False
        is_untouched = current_moment(self.live.session) <= start.moment
        if is_untouched:
            self.dismiss()  # this screen was opened for the rewind
        return is_untouched

    def on_mouse_down(self, event: events.MouseDown) -> None:
        """Take hold of the marker under the pointer, unless a prompt is open."""
        is_idle = self.move_input.state.mode is InputMode.IDLE
        self._drag.press(click_target(event.style) if is_idle else None, self._time_under(event), event.button)

    def on_mouse_up(self) -> None:
        """Drop the marker that is being dragged."""
        if (index := self._drag.release()) is not None:
            self.run_before_input(self.drag_marker(index, self._drag.by_us, drops=True))

    @on(events.ScreenSuspend)
    async def _cancel_drag(self) -> None:
        """Put the marker that is held back at its time."""
        if (index := self._drag.release()) is not None:
            await self.drag_marker(index, 0, drops=False)

    def _time_under(self, event: events.MouseEvent) -> int:
        return marker_time(shift_axis(self.view, self.size.width), event.screen_x)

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
        self.run_before_input(self._apply_click(target, clicks))

    async def _apply_click(self, target: ClickTarget, clicks: int) -> None:
        """Pick a move's verb or argument, select a marker, look back at a second, or focus a node or a region."""
        if self.move_input.state.mode is InputMode.LEAVING or await self.move_input.click(target):
            return
        kind, value = target
        if kind == "planned":
            await self._select_or_change_marker(int(value))
        elif kind == "second":
            is_past = int(value) * SECOND_US < self.view.now
            if is_past and self.check_action("look", ("past",)):
                await self.action_look("past", int(value))
        elif kind == "node":
            self._state.focused_node = value
            if clicks > 1:
                self._state.drawer = INSPECT_DRAWER
            self.repaint()
        elif kind in ("region", "group") and value in self.view.paths:
            self._state.toggle_region(value)
            self.repaint()

    async def _select_or_change_marker(self, index: int) -> None:
        """Select a marker or, if it is selected already, start changing its move."""
        planner = self.move_input.planner
        if planner is None:
            return
        if planner.selected == index:
            await self.action_marker("change")
        else:
            await self.drag_marker(index, 0, drops=False)
