"""The playground on real servers: faults and requests are added while it runs, and nothing can be taken back."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace

from textual import events
from textual.app import ComposeResult
from textual.binding import Binding
from textual.screen import Screen

from capgame.errors import BadInput, Problem
from capgame.game.config import RunConfig
from capgame.game.real import BACKENDS, check_supported
from capgame.i18n import tr, tr_lazy
from capgame.levels.level import has_traffic
from capgame.levels.sections.requests import ManualRequest
from capgame.playground.cleanup import describe_first_problem
from capgame.playground.extension import extend_session
from capgame.playground.reshaping import Reshaping
from capgame.playground.state import PlaygroundState
from capgame.playground.step_edits import NewStep, insert_step
from capgame.render.canvas import ClickTarget
from capgame.render.shift.playground_top import MODEL_KEY, STRATEGY_KEY
from capgame.sim.nemesis.kinds import FAULTS
from capgame.tui.engine.server_run import ServerRun
from capgame.tui.playground.backdrop import Backdrop
from capgame.tui.playground.fault_form import fault_form
from capgame.tui.playground.fault_script import timeline_faults
from capgame.tui.playground.form import FormState
from capgame.tui.playground.form_screen import FormScreen
from capgame.tui.playground.key_hints import map_keys
from capgame.tui.playground.map_actions import PARTITION_KEY, MapActions
from capgame.tui.playground.request_form import RequestForm
from capgame.tui.playground.request_keys import ALL_ACTIONS_KEY, REQUEST_BINDINGS
from capgame.tui.playground.request_panel import RequestPanel, RequestSelection
from capgame.tui.playground.shape_screen import ShapeScreen
from capgame.tui.real.forms import FIRST_MANUAL_VALUE, ClusterForm, EventForm, time_for_now
from capgame.tui.real.logs import LOG_KEY
from capgame.tui.real.shift import RealShiftScreen
from capgame.tui.real.starting import ScreenFactory, StartingScreen
from capgame.tui.shift.footer_keys import TRAILING_KEYS
from capgame.tui.shift.input_state import InputMode
from capgame.tui.widgets.canvas_widget import click_target

OWN_ACTIONS = (
    ("R", tr_lazy("requests.key-send")),
    ("W", tr_lazy("playground.key-cluster")),
    (MODEL_KEY, tr_lazy("playground.key-model")),
    ("*", tr_lazy("playground.key-details")),
    ("g", tr_lazy("keys.pager")),
    LOG_KEY,
)
FOOTER_KEYS = (
    ("F", tr_lazy("keys.a-fault")),
    LOG_KEY,
    (ALL_ACTIONS_KEY, tr_lazy("playground.more")),
    *TRAILING_KEYS,
)
_FAULT_SPECS = tuple(spec for spec in FAULTS.values() if any(spec.word in each.faults for each in BACKENDS.values()))


class RealPlaygroundScreen(RealShiftScreen):
    REWORDED = {**RealShiftScreen.REWORDED, "product": tr_lazy("playground.help-node")}
    BINDINGS = [
        *REQUEST_BINDINGS,
        *(
            Binding(
                spec.key,
                f"fault('{spec.word}')",
                spec.word,
                tooltip=tr_lazy("keyhelp.quick-fault"),
                id=f"build.{spec.word}",
            )
            for spec in _FAULT_SPECS
        ),
        Binding("F", "fault", tr_lazy("keys.a-fault"), tooltip=tr_lazy("keyhelp.fault-form"), id="build.fault"),
        Binding("R", "request", tr_lazy("requests.key-send"), id="build.request"),
        Binding(
            "left_square_bracket", "show_request(-1)", tr_lazy("requests.key-previous"), id="build.previous_request"
        ),
        Binding("right_square_bracket", "show_request(1)", tr_lazy("requests.key-next"), id="build.next_request"),
        Binding("W", "shape", tr_lazy("keys.the-cluster"), tooltip=tr_lazy("servers.help-cluster"), id="build.setup"),
        Binding(STRATEGY_KEY, "cluster", tr_lazy("playground.key-strategy"), id="build.strategy"),
        Binding(MODEL_KEY, "cluster('model')", tr_lazy("playground.key-model"), id="build.model"),
        Binding(PARTITION_KEY, "partition", tr_lazy("playground.key-partition"), id="build.partition"),
        Binding(ALL_ACTIONS_KEY, "all_actions", tr_lazy("playground.key-all"), id="build.all"),
    ]

    def __init__(self, run: ServerRun, again: ScreenFactory) -> None:
        super().__init__(run, again, running=True)
        self._requests, self._request_panel = RequestSelection(), RequestPanel()
        self._state.script = timeline_faults(self.session.level, None)
        self._state.is_editable = True
        self._backdrop = Backdrop(self, self._state, self._refresh_view)
        self._map = actions = MapActions(self._backdrop, self.session.backend.faults, self._add_step)
        self.action_send, self.action_next_node = actions.send_by_key, actions.choose_next_node
        self.action_cut, self.action_heal, self.action_partition = actions.cut, actions.heal, actions.toggle_partition

    def compose(self) -> ComposeResult:
        yield from super().compose()
        self._live_view.decorate = self._map.decorate
        yield self._request_panel

    async def frame(self, real_us: int) -> None:
        on_map = map_keys(self.view, has_faults=bool(self.session.nemesis.active))
        self._state.idle_keys = (*on_map, *FOOTER_KEYS)
        self._show_request()
        await super().frame(real_us)

    def _show_request(self) -> None:
        self._requests.follow(self.session)
        view = self._requests.view(self.session, self.view)
        self._request_panel.show_over(self, None if view is None else replace(view, editable=False), self._state)

    def check_action(self, action: str, parameters: tuple[object, ...]) -> bool | None:
        if action == "fault":  # the shift screen would take the fault `pause` for the clock's, which is disabled
            return {*parameters} <= self.session.backend.faults.keys() and super().check_action(action, ())
        if action == "product":  # the digits open the nodes' menus
            action = "node"
        return action != "hint" and super().check_action(action, parameters)

    def action_fault(self, kind: str = "cut") -> None:
        form = fault_form(self, self.session.level.source, self._state.chosen_node)
        self._open_form(EventForm(form, self.session), {"fault": kind}, self._add_event)

    def action_request(self) -> None:
        form = RequestForm(self.session.level.source, self.session, self._state.chosen_node)
        self._open_form(EventForm(form, self.session), {}, self._add_event)

    def action_shape(self) -> None:
        def check(text: str) -> None:
            check_supported(PlaygroundState(text).config, self.server_run.backend)

        def apply(reshaping: Reshaping) -> None:
            self._restart(PlaygroundState(reshaping.text).config)

        state = PlaygroundState(self.server_run.config.level.source)
        self.app.push_screen(ShapeScreen(state, apply, check=check, apply_label=tr("servers.start-servers")))

    def _restart(self, config: RunConfig) -> None:
        self.app.switch_screen(start_playground(config, self.server_run.backend))

    def action_cluster(self, row: str = "") -> None:
        form = ClusterForm(self.server_run.config.level.source, self.server_run.backend)
        self._open_form(form, dict(form.initial_answers), self._restart, row)

    def _add_event(self, config: RunConfig) -> None:
        self.session.extend(config)
        self._state.script = timeline_faults(self.session.level, None)

    def _open_form(
        self, form: ClusterForm | EventForm, answers: dict[str, str], apply: Callable[[RunConfig], None], row: str = ""
    ) -> None:
        def close() -> None:
            screen.dismiss()

        def submit(answers: dict[str, str]) -> None:
            close()
            try:
                apply(form.config(answers))
            except BadInput as error:  # its time has passed since the form checked it
                self.move_input.set_note(str(error.problems[0]), refused=True)

        screen = FormScreen(FormState(form, answers), submit, close, self._backdrop, row)
        self.app.push_screen(screen)

    def _refresh_view(self) -> None:
        if self.live.is_open:
            self._live_view.refresh(self.session, everything=True)

    async def _add_step(self, step: NewStep) -> None:
        """Take a step in a moment, and note it in the level, from which the debrief simulates the night."""
        session = self.session
        at = time_for_now(session)
        if (
            isinstance(step, ManualRequest)
            and has_traffic(session.level)
            and session.judge.workload.number_in(step.operation, step.value)
        ):
            step = replace(step, value=FIRST_MANUAL_VALUE + len(session.level.requests))
        try:
            if session.timeline.closed or at >= session.duration:
                raise BadInput(Problem("at", "", tr("game.shift-over"), missing=True))
            extend_session(session, PlaygroundState(insert_step(session.level.source, step, at)).config, step, at)
        except BadInput as error:
            self.move_input.set_note(describe_first_problem(error), refused=True)
        self._state.script = timeline_faults(session.level, None)

    def action_all_actions(self) -> None:
        self._map.open_all_actions(OWN_ACTIONS)

    async def action_product(self, number: int) -> None:
        self._map.open_numbered_node(number)

    async def action_clock(self, key: str) -> None:
        if key == "start" and self.view.requests is not None:
            self._map.open_node_menu(self.view.requests.target)
        else:
            await super().action_clock(key)

    def handle_click(self, target: ClickTarget, clicks: int) -> None:
        if target[0] == "knob" and self.move_input.state.mode is InputMode.IDLE:
            self.action_cluster(target[1])
        elif not self._map.click(target):
            super().handle_click(target, clicks)

    def on_mouse_move(self, event: events.MouseMove) -> None:
        self._map.hover(click_target(event.style))

    def action_show_request(self, delta: int) -> None:
        if not self.session.level.requests:
            self.move_input.set_note(tr("requests.none-yet"), refused=True)
        self._requests.cycle(self.session, delta)
        self._state.drawer = ""
        self.repaint()

    async def action_back(self) -> None:
        if self._request_panel.display and self.move_input.state.mode is InputMode.IDLE:
            self._requests.index = None
            self._show_request()
        else:
            await super().action_back()


def start_playground(config: RunConfig, backend: str) -> Screen[None]:
    return StartingScreen(config, backend, RealPlaygroundScreen)
