"""The playground's screen: a shift whose level changes while it runs.

Rules:
1. After a change, the cluster is replayed from 0:00 to the same time on a new screen. Everything before the change
   keeps its digest. A step at the present time is added to the running session instead, where that is possible.
2. Nothing is scored, and every change can be undone. Free play has no budgets, and grows longer as it is played.
3. The editing commands are carried out by `Workshop`, which is handed from screen to screen.
"""

from __future__ import annotations

from collections.abc import Callable
from functools import partial
from itertools import islice

from textual import events
from textual.app import ComposeResult
from textual.binding import Binding
from textual.message import Message

from capgame.game.past import Moment
from capgame.i18n import tr, tr_lazy
from capgame.levels.level import has_traffic
from capgame.playground.drafts import DraftStore
from capgame.playground.free_play import is_free_play
from capgame.playground.opening import playground_text
from capgame.playground.pacing import Pacer
from capgame.playground.state import PlaygroundState
from capgame.render.canvas import ClickTarget
from capgame.render.shift.playground_top import MODEL_KEY, STRATEGY_KEY
from capgame.render.shift.step_strip import STEP_TARGET
from capgame.sim.nemesis.kinds import FAULTS
from capgame.tui.engine.attempt import ResumePoint
from capgame.tui.messages import GoHome, ShiftOver
from capgame.tui.playground.banners import draft_restored_banner, replaying_banner
from capgame.tui.playground.experiment_clock import ExperimentClock
from capgame.tui.playground.growth import DurationGrowth
from capgame.tui.playground.key_hints import HintContext, footer_keys
from capgame.tui.playground.map_actions import PARTITION_KEY, MapActions
from capgame.tui.playground.menus import drafts_menu, try_menu
from capgame.tui.playground.message_actions import MESSAGE_BINDING, MessageActions
from capgame.tui.playground.replaying import new_run_at, replay_draft
from capgame.tui.playground.request_keys import (
    ALL_ACTIONS_KEY,
    CLEAR_KEY,
    FOLLOW_KEY,
    JUST_AFTER_KEY,
    REQUEST_BINDINGS,
    SHARE_KEY,
)
from capgame.tui.playground.request_panel import RequestPanel
from capgame.tui.playground.sharing import share_playground
from capgame.tui.playground.step_adder import StepAdder
from capgame.tui.playground.strip_actions import StripActions
from capgame.tui.playground.workshop import Workshop
from capgame.tui.shift.input_state import InputMode
from capgame.tui.shift.markers import SELECTION_COMMANDS
from capgame.tui.shift.screen import ShiftScreen
from capgame.tui.widgets.canvas_widget import click_target
from capgame.tui.widgets.confirm_screen import ConfirmScreen
from capgame.values.units import SECOND_US
from capgame.views.experiment.background import with_background
from capgame.views.playback.space_time import WINDOW_US
from capgame.views.requests import MESSAGE_KEY, TRY_KEY
from capgame.views.shift.view import ShiftView

AUTOSAVE_INTERVAL_S = 5.0
DRAFTS_PER_MENU = 9
OWN_ACTIONS = (
    (TRY_KEY, tr_lazy("experiment.key-try")),
    (STRATEGY_KEY, tr_lazy("playground.key-strategy")),
    ("W", tr_lazy("playground.key-cluster")),
    ("V", tr_lazy("playground.key-compare")),
    (SHARE_KEY, tr_lazy("experiment.key-share")),
    (MESSAGE_KEY, tr_lazy("experiment.key-message")),
    ("]", tr_lazy("experiment.key-details")),
    (JUST_AFTER_KEY, tr_lazy("experiment.key-just-after")),
    (FOLLOW_KEY, tr_lazy("experiment.key-follow")),
    (CLEAR_KEY, tr_lazy("experiment.key-clear")),
    (MODEL_KEY, tr_lazy("playground.key-model")),
    ("R", tr_lazy("requests.key-send")),
    ("G", tr_lazy("requests.key-traffic")),
    ("*", tr_lazy("playground.key-details")),
    ("g", tr_lazy("keys.pager")),
    ("←", tr_lazy("keys.go-back")),
    ("ctrl+r", tr_lazy("keys.again-from-0-00")),
    ("ctrl+z", tr_lazy("keys.undo")),
    ("ctrl+y", tr_lazy("keys.redo")),
    ("ctrl+s", tr_lazy("keys.save-it-as-a-level")),
    ("E", tr_lazy("playground.key-drafts")),
)
_FAULT_SPECS = tuple(spec for spec in FAULTS.values() if spec.key)


class PlaygroundScreen(ShiftScreen):
    """Leaving returns to the screen below, or else posts `GoHome`."""

    MOUSE_HELP = tr_lazy("playground.help-click")
    REWORDED = {
        "product": tr_lazy("playground.help-node"),
        "clock('start')": tr_lazy("experiment.key-enter"),
        "details": tr_lazy("playground.key-details"),
        "again": tr_lazy("keys.again-from-0-00"),
        "back": tr_lazy("keys.home-nothing-is-lost"),
    }
    CAN_SUSPEND = False  # ctrl+z undoes
    BINDINGS = [
        *REQUEST_BINDINGS,
        MESSAGE_BINDING,
        Binding(TRY_KEY, "try", tr_lazy("experiment.key-try"), id="build.try"),
        Binding(SHARE_KEY, "share", tr_lazy("experiment.key-share"), id="build.share"),
        Binding("comma", "just_after", tr_lazy("experiment.key-just-after"), id="build.just_after"),
        Binding(FOLLOW_KEY, "follow", tr_lazy("experiment.key-follow"), id="build.follow"),
        Binding(CLEAR_KEY, "clear_steps", tr_lazy("experiment.key-clear"), id="build.clear_steps"),
        Binding(PARTITION_KEY, "partition", tr_lazy("playground.key-partition"), id="build.partition"),
        Binding(STRATEGY_KEY, "build('strategy')", tr_lazy("playground.key-strategy"), id="build.strategy"),
        Binding(MODEL_KEY, "model", tr_lazy("playground.key-model"), id="build.model"),
        Binding("V", "build('compare')", tr_lazy("playground.key-compare"), id="build.compare"),
        *(
            Binding(
                word.key,
                f"build('fault', '{word.word}')",
                word.word,
                tooltip=tr_lazy("keyhelp.quick-fault"),
                id=f"build.{word.word}",
            )
            for word in _FAULT_SPECS
        ),
        Binding("E", "drafts", tr_lazy("playground.key-drafts"), id="build.drafts"),
        Binding(ALL_ACTIONS_KEY, "all_actions", tr_lazy("playground.key-all"), id="build.all"),
        Binding(
            "F", "build('fault')", tr_lazy("keys.a-fault"), tooltip=tr_lazy("keyhelp.fault-form"), id="build.fault"
        ),
        Binding("R", "build('request')", tr_lazy("requests.key-send"), id="build.request"),
        Binding("G", "build('traffic')", tr_lazy("requests.key-traffic"), id="build.traffic"),
        Binding(
            "left_square_bracket", "show_request(-1)", tr_lazy("experiment.key-previous"), id="build.previous_request"
        ),
        Binding("right_square_bracket", "show_request(1)", tr_lazy("experiment.key-next"), id="build.next_request"),
        Binding(
            "W", "build('setup')", tr_lazy("keys.the-cluster"), tooltip=tr_lazy("keyhelp.cluster"), id="build.setup"
        ),
        Binding("ctrl+s", "build('save')", tr_lazy("keys.save"), tooltip=tr_lazy("keyhelp.save"), id="build.save"),
        Binding("f3", "build('survivors')", tr_lazy("keys.who-else-survives-it"), id="build.survivors"),
        Binding("f5", "build('play')", tr_lazy("keys.play-what-was-saved"), id="build.play"),
        Binding("f2", "build('edit')", tr_lazy("keys.edit-what-was-saved"), id="build.edit"),
        Binding("f4", "build('lint')", tr_lazy("keys.lint-what-was-saved"), id="build.lint"),
        Binding("ctrl+z", "undo", tr_lazy("keys.undo"), id="build.undo"),
        Binding("ctrl+y", "build('redo')", tr_lazy("keys.redo"), id="build.redo"),
        Binding("question_mark", "build('help')", tr_lazy("keys.help"), id="build.help"),
    ]

    def __init__(self, workshop: Workshop, start: ResumePoint) -> None:
        level = start.past.config.level
        waits = workshop.state.banner is not None or workshop.stays_paused or not has_traffic(level)
        super().__init__(level, start=start, running=not waits)
        self._manual_clock = True
        self._projects = has_traffic(level) and not is_free_play(level)  # only budgets need to know how it would end
        self.workshop, self.action_build = workshop, workshop.run_command

        def switch_to_run(start: ResumePoint) -> None:
            self.app.switch_screen(PlaygroundScreen(workshop, start))

        workshop.attach(self, switch_to_run)
        self._state = workshop.state
        self._state.is_editable = True
        self._growth = DurationGrowth(self, workshop)
        self._request_panel = RequestPanel()
        adder = StepAdder(self, workshop)
        self._messages = MessageActions(workshop, adder)
        self.action_messages = self._messages.choose
        self._map = actions = MapActions(workshop.backdrop, FAULTS, adder.add)
        self.action_send, self.action_next_node = actions.send_by_key, actions.choose_next_node
        self.action_cut, self.action_heal, self.action_partition = actions.cut, actions.heal, actions.toggle_partition
        self._clock = ExperimentClock(self, workshop)
        self._steps = steps = StripActions(self, workshop)
        self.action_show_request, self.action_just_after = steps.select_next, steps.go_just_after
        self.action_follow, self.action_clear_steps = steps.toggle_following, steps.clear
        self._offers_drafts = start.is_new_run and any(workshop.other_drafts)

    def compose(self) -> ComposeResult:
        yield from super().compose()
        self._live_view.shows_everything, self._live_view.decorate = self.workshop.shows_everything, self._decorate
        yield self._request_panel

    def _decorate(self, view: ShiftView, is_new: bool) -> ShiftView:
        """Return the view with the playground's messages and steps added, and update the footer."""
        if pacer := self._clock.attach():
            pacer.activity.shows_captions = self.config.level.offers[0] == self.workshop.first_offer
        view = self._map.decorate(view, is_new, pacer.activity if pacer else None)
        if pacer and not self.live.running:
            view = with_background(view, pacer.activity, heartbeats=pacer.is_playing)  # at rest they bring no news
        if is_new:
            view = self._steps.decorate(view, pacer)
        self._state.idle_keys = footer_keys(view, self._hint_context(view, pacer))
        return view

    def _hint_context(self, view: ShiftView, pacer: Pacer | None) -> HintContext:
        return HintContext(
            is_narrow=self.renderer.picture.is_narrow,
            is_running=self.live.running,
            has_faults=bool(self.live.session.nemesis.active),
            is_mid_step=pacer is not None and (pacer.is_playing or bool(pacer.activity.on_map)),
            has_acted=pacer is not None and pacer.last_action_us is not None,
            offers_drafts=self._offers_drafts and not view.now,
            goes_back=self._covers_a_screen,
        )

    @property
    def _covers_a_screen(self) -> bool:
        """Whether it was opened over a level's choice, to which it returns."""
        return self in self.app.screen_stack[2:]

    async def frame(self, real_us: int) -> None:
        self._clock.follow_moves()
        if self.workshop.is_replaying and self._state.settling:
            return
        self._growth.lengthen_if_due()
        await super().frame(real_us)
        self._show_request()

    def repaint(self) -> None:
        super().repaint()
        if self.is_mounted:
            self._show_request()

    def _show_request(self) -> None:
        if self.live.busy or self.workshop.is_replaying:
            return
        selection = self.workshop.requests
        selection.follow(self.live.session)
        view = self._steps.panel_view()
        sent = None if selection.awaited is None else self.live.session.service.requests.sent.get(selection.awaited)
        if sent is not None and sent.operation.completion:
            selection.awaited = None
            self.attempt.set_running(False)
            super().repaint()
        self._request_panel.show_over(self, view, self._state)

    @property
    def run_config(self) -> None:
        """The help of a form or a menu lists no moves, because their keys and prices are those of a level."""
        return None

    @property
    def studied_strategy(self) -> str:
        return self.live.session.service.config.strategy.id

    async def on_mount(self) -> None:
        await super().on_mount()
        if self._state.banner is not None:
            self.live.mark_unread()
        self.set_interval(AUTOSAVE_INTERVAL_S, self.workshop.save_draft)
        self.run_before_input(self.workshop.finish_replay())

    def on_unmount(self) -> None:
        self.workshop.save_draft(leaving=True)
        super().on_unmount()

    def check_action(self, action: str, parameters: tuple[object, ...]) -> bool | None:
        if action == "product" and self.is_mounted:  # with a single product, the digits open the nodes' menus
            action = "node"
        if action == "marker":  # here they are faults
            action = "build"
        return action != "hint" and super().check_action(action, parameters)

    def listed_bindings(self) -> list[Binding]:
        """A browser has no files to edit."""
        unlisted = () if self.game.platform.desktop else ("build.edit", "build.lint")
        return [binding for binding in super().listed_bindings() if binding.id not in unlisted]

    def action_details(self) -> None:
        super().action_details()
        self.workshop.shows_everything = self._live_view.shows_everything

    async def _edit_selection(self, key: str) -> bool:
        is_idle = self.move_input.state.mode is InputMode.IDLE
        if not is_idle or self.workshop.selected_fault is None or key not in SELECTION_COMMANDS:
            return False
        await self.action_marker(SELECTION_COMMANDS[key])
        return True

    async def action_marker(self, command: str) -> None:
        await self.workshop.run_command(command)

    async def drag_marker(self, index: int, by_us: int, *, drops: bool) -> None:
        await self.workshop.drag_fault(index, by_us, drops=drops)

    def action_try(self) -> None:
        """Open an experiment as a new playground. This one is kept among the earlier ones."""

        def open_level(text: str) -> None:
            state = PlaygroundState(playground_text(text))
            workshop = Workshop(state.text, DraftStore(self.game.progress.folder))
            self.app.switch_screen(PlaygroundScreen(workshop, new_run_at(self.game, state)))

        self.app.push_screen(try_menu(self.workshop.backdrop, lambda text: self._leave(partial(open_level, text))))

    def action_share(self) -> None:
        share_playground(self, self.workshop.stage)

    def action_model(self) -> None:
        self.workshop.open_model_menu()

    def action_all_actions(self) -> None:
        self._map.open_all_actions(OWN_ACTIONS)

    async def action_product(self, number: int) -> None:
        if self.view.products:
            await super().action_product(number)
        else:
            self._map.open_numbered_node(number)

    def action_drafts(self, first: int = 0) -> None:
        """Offer the earlier playgrounds. This one is kept among them."""

        async def resume(number: int, state: PlaygroundState) -> None:
            self.attempt.set_running(False)
            self._state.banner = replaying_banner(state.at)
            self.repaint()
            start = await replay_draft(self.game, state)
            workshop = Workshop(state.text, DraftStore(self.game.progress.folder, number), state.pins)
            workshop.state.banner = draft_restored_banner(start.moment.at)
            self.app.switch_screen(PlaygroundScreen(workshop, start))

        def choose(number: int, state: PlaygroundState) -> None:
            self._leave(lambda: self.run_before_input(resume(number, state)))

        end = first + DRAFTS_PER_MENU
        if drafts := list(islice(self.workshop.other_drafts, first, end + 1)):
            older = partial(self.action_drafts, end) if len(drafts) > DRAFTS_PER_MENU else None
            self.app.push_screen(drafts_menu(self.workshop.backdrop, drafts[:DRAFTS_PER_MENU], choose, older))
        else:
            self.move_input.set_note(tr("playground.no-drafts"), refused=True)
            self.repaint()

    def on_mouse_down(self, event: events.MouseDown) -> None:
        self._messages.press(click_target(event.style))

    def on_click(self, event: events.Click) -> None:
        if click_target(event.style) is None:  # a message may have left an empty cell behind
            self._messages.click(None)

    def on_mouse_move(self, event: events.MouseMove) -> None:
        self._map.hover(click_target(event.style))

    async def action_look(self, at: str, begin: int | Moment | None = None) -> None:
        """An experiment's past opens just after its last step or move, so the list of messages begins with that."""
        if at == "past" and begin is None and self.live.pacer:
            activity, past = self.live.pacer.activity, self.workshop.stage.past
            if move := activity.last_move:
                begin = past.moment(move.due + WINDOW_US)
            elif step := activity.last_step:
                begin = past.moment(step.at + WINDOW_US)
        await super().action_look(at, begin)

    async def action_undo(self) -> None:
        """While a move is being entered, cancel that instead of a step."""
        if self.move_input.back():
            self.move_input.update_hold()
        else:
            await self.workshop.run_command("undo")

    def action_again(self) -> None:
        """Restart the same night from 0:00, without the moves made in it."""
        self.run_before_input(self.workshop.run_command("again"))

    async def action_clock(self, key: str) -> None:
        """Apply pending edits before resuming. With traffic, Enter opens a node's menu."""
        if key == "take_back" and self.view.is_experiment:
            await self.action_undo()
        elif self.live.over:
            self.action_again()
        elif await self._clock.press(key):
            return
        elif key == "start" and self.view.requests is not None:
            self._map.open_node_menu(self.view.requests.target)
        elif key != "pause" or self.live.has_unread_message or not await self.workshop.apply_pending_edits():
            await super().action_clock(key)

    def handle_click(self, target: ClickTarget, clicks: int) -> None:
        """Select a fault, or edit it if already selected. A click on a future second adds a fault there."""
        kind, name = target
        if self._messages.click(target) or self._map.click(target):
            return
        if kind == "knob" and self.move_input.state.mode is InputMode.IDLE:
            self.run_before_input(self.workshop.run_command("strategy", row=name))
        elif kind == STEP_TARGET and self.move_input.state.mode is InputMode.IDLE:
            self.run_before_input(self._steps.click(int(name)))
        elif kind == "fault":
            self.run_before_input(self.workshop.click_fault(int(name)))
        elif kind == "second" and int(name) * SECOND_US >= self.view.now:
            self.run_before_input(self.workshop.run_command("fault", at=f"{name}s"))
        else:
            super().handle_click(target, clicks)

    async def action_back(self) -> None:
        """Close one thing at a time, then go home."""
        if self._request_panel.display and self.move_input.state.mode is InputMode.IDLE:
            self._steps.deselect()
            self.repaint()
        elif self.workshop.close_banner():
            self.repaint()
        elif self.move_input.state.mode is InputMode.IDLE and not (self._state.drawer or self._state.focus):
            self._leave(self._close)
        else:
            await super().action_back()

    def _close(self) -> None:
        if self._covers_a_screen:
            self.app.pop_screen()
        else:
            self._end(GoHome())

    def try_to_save(self) -> bool:
        return self.workshop.save_draft()

    def _leave(self, leave: Callable[[], None]) -> None:
        if self.try_to_save():
            leave()
        else:
            question, warning = tr("terminal.leave-playground"), tr("terminal.playground-not-kept")
            self.app.push_screen(ConfirmScreen(question, warning, tr("keys.leave"), leave))

    def _end(self, message: Message) -> None:
        """At the end of the night, stay in the playground."""
        if isinstance(message, ShiftOver):
            self.workshop.show_result(message.result)
        else:
            super()._end(message)
