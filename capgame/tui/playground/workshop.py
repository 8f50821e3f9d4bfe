"""The playground's editing commands. Each produces a new state, which is replayed up to the current time."""

from __future__ import annotations

from collections.abc import Awaitable, Callable, Iterator, Sequence
from dataclasses import replace
from functools import partial

from capgame.errors import BadInput
from capgame.game.results.schema import RunResult
from capgame.game.script import TimedMoves
from capgame.i18n import join_sentences, tr
from capgame.levels.level import Level, has_traffic
from capgame.levels.loader import load_text
from capgame.playground.cleanup import (
    UNNAMED_LEVEL_ID,
    describe_dropped,
    describe_first_problem,
    drop_invalid_plays_and_requests,
)
from capgame.playground.cluster_form import FORM_DEFAULTS, apply_form, form_from_level, with_fitting_workload
from capgame.playground.comparison import tuned_setting
from capgame.playground.drafts import DraftStore
from capgame.playground.fault_list import raw_faults
from capgame.playground.message_edits import follow_causes
from capgame.playground.own_levels import register_own_level
from capgame.playground.quick_faults import apply_change, toggle_partition
from capgame.playground.request_list import without_requests
from capgame.playground.reshaping import Reshaping
from capgame.playground.settings import StrategySetting, with_setting
from capgame.playground.state import (
    PlaygroundState,
    resume_time_after_edit,
    without_overruled_tuning,
)
from capgame.playground.step_edits import make_room
from capgame.playground.traffic import with_traffic, without_traffic
from capgame.render.animation import Animator
from capgame.tui.engine.attempt import ResumePoint
from capgame.tui.playground import banners
from capgame.tui.playground.backdrop import Backdrop
from capgame.tui.playground.comparison_screen import ComparisonActions, StrategyComparisonScreen
from capgame.tui.playground.fault_form import answers_for_fault, fault_form, next_fault_time
from capgame.tui.playground.fault_script import (
    adjacent_fault,
    move_fault,
    remove_fault,
    selected_fault_banner,
    timeline_faults,
    with_moved_fault,
)
from capgame.tui.playground.form import FormDefinition, FormState
from capgame.tui.playground.form_screen import FormScreen
from capgame.tui.playground.level_files import edit_file, play_file
from capgame.tui.playground.menus import model_menu
from capgame.tui.playground.pages import playground_debrief, playground_survivors_screen
from capgame.tui.playground.replaying import extend_in_place, prepare_rewind
from capgame.tui.playground.request_form import RequestForm
from capgame.tui.playground.request_panel import RequestSelection
from capgame.tui.playground.saving import LevelSaver
from capgame.tui.playground.setup_form import SETUP_PANEL_ROWS, SetupForm
from capgame.tui.playground.shape_screen import ShapeScreen
from capgame.tui.playground.step_comparison import StepComparisonScreen
from capgame.tui.shift.markers import NUDGES_US
from capgame.tui.shift.screen import ShiftScreen
from capgame.tui.shift.screen_state import ShiftScreenState
from capgame.tui.widgets.help_screen import HelpScreen
from capgame.values.units import TENTH_US
from capgame.views.experiment.steps import list_steps
from capgame.views.shift.view import Headline


class Workshop:
    """Holds the level being built and its undo history, across the playground's successive screens."""

    _screen: ShiftScreen
    backdrop: Backdrop
    _open_next_screen: Callable[[ResumePoint], None]  # opens the next screen

    def __init__(self, text: str, drafts: DraftStore, pins: tuple[StrategySetting, ...] = ()) -> None:
        self._text, self._drafts, self._pins = text, drafts, pins
        self.first_offer = PlaygroundState(text).level.offers[0]  # the one that the captions are about
        self.shows_everything = False  # the player has asked for all details
        self.stays_paused = False  # the next screen opens paused, although it has no banner to be read
        self.plays_next = False  # the next screen begins with the step that was added
        self.plays_on = False  # the next screen plays the rest of the step that is under way
        self._text_with_traffic = ""  # from before the traffic was last turned off
        self._result: RunResult | None = None  # of the night on screen, once it is over
        self.state = ShiftScreenState()
        self._undo_stack: tuple[PlaygroundState, ...] = ()  # most recent last
        self._redo_stack: tuple[PlaygroundState, ...] = ()  # most recently undone first
        self.selected_fault: int | None = None  # the fault's index
        self.requests = RequestSelection()
        self._stale = False  # the run predates the latest edit
        self._replaying = self._was_running = False  # a replay is in progress; the clock was running before the command
        self._compares_next = False  # the comparison opens once the replay is over
        self._saver = LevelSaver(self._report_saved, drafts, lambda: self._screen.game.platform.worker())

    def attach(self, screen: ShiftScreen, open_next_screen: Callable[[ResumePoint], None]) -> None:
        """Move to a new screen. `state` is copied, because the previous screen may still write to its own."""
        self._screen, self._open_next_screen = screen, open_next_screen
        self.state = replace(self.state, settling=False, animator=Animator())  # each screen has its own clock
        self.stays_paused = False
        self.backdrop = Backdrop(screen, self.state)
        self.state.script = timeline_faults(screen.config.level, self.selected_fault)

    async def finish_replay(self) -> None:
        """Continue on the new screen, once it is mounted."""
        self._replaying = False
        if self.plays_next:
            self.plays_next = False
            await self.play_next_step()
        if self.plays_on and (pacer := self._screen.live.pacer) is not None:
            if not pacer.is_playing:
                pacer.begin_move()
            self._screen.attempt.set_running(True)
        self.plays_on = False
        if self._compares_next:
            self._compares_next = False
            await self.run_command("compare")

    @property
    def stage(self) -> PlaygroundState:
        """The current level text, moves and time."""
        past = self._screen.attempt.past
        return PlaygroundState(self._text, past.moves, past.until, self._pins)

    @property
    def _accepted_stage(self) -> PlaygroundState:
        """`stage` with only the accepted moves."""
        records = self._screen.live.session.operator.records
        return self.stage._replace(moves=tuple((record.at, record.move) for record in records if record.accepted))

    @property
    def other_drafts(self) -> Iterator[tuple[int, PlaygroundState]]:
        return (draft for draft in self._drafts if draft[0] != self._drafts.number)

    @property
    def has_pending_edits(self) -> bool:
        """Whether the run on screen lacks edits to future faults, or the targets of the level as it was saved."""
        return self._stale or self._saver.with_promised_targets(self._text) != self._text

    @property
    def is_replaying(self) -> bool:
        """Whether the run on screen is about to be replaced."""
        return self._replaying

    async def pause(self) -> bool:
        """Pause the clock and wait for the session. Return whether it was running."""
        screen, self._was_running = self._screen, self._screen.live.running
        screen.attempt.set_running(False)
        await screen.live.wait_idle()
        return self._was_running

    async def run_command(self, command: str, fault_kind: str = "", at: str = "", row: str = "") -> None:
        """Pause and carry out a command. `row` is the row at which a form opens."""
        await self.pause()
        match command:
            case "compare" | "help" | "survivors":
                self._open_page(command)
            case "fault" | "request" | "setup" | "strategy" | "save":
                self._open_form(
                    command, {name: text for name, text in (("fault", fault_kind), ("at", at)) if text}, row
                )
            case "traffic":
                await self._toggle_traffic()
            case "drop" if self.selected_fault is None and self.requests.index is not None:
                await self.apply_text(
                    drop_invalid_plays_and_requests(without_requests(self._text, [self.requests.index]))
                )
            case "play" | "edit" | "lint":
                self._open_saved_file(command)
            case "again" | "undo" | "redo":
                await self._undo_or_redo(command)
            case "next" | "before":
                self.select_fault(adjacent_fault(self._level, self.selected_fault, 1 if command == "next" else -1))
            case _ if self.selected_fault is not None:
                await self._edit_fault(command, self.selected_fault)

    @property
    def time_for_step(self) -> int:
        """The simulated time at which a new step would happen: just after now, or after the end of a finished night."""
        live = self._screen.live
        if live.over:
            return live.session.duration + TENTH_US
        return next_fault_time(live, was_paused=not self._was_running)

    def check_text(self, text: str) -> bool:
        """Return whether an edited text is a valid level, and tell the player if it isn't."""
        try:
            load_text(text, UNNAMED_LEVEL_ID)
            follow_causes(self._text, text)
        except BadInput as error:
            self.set_note(tr("sandbox.unchanged", bad=describe_first_problem(error)), refused=True)
            return False
        return True

    def adopt(self, text: str) -> None:
        """Take on a text whose additions the run on screen already has."""
        self.remember(self.stage)
        self._text = text
        self._update_script()

    def amend(self, text: str) -> None:
        """Take on a longer duration, which the run on screen already has. There is nothing in that to undo."""
        self._text = text

    async def go_to(self, stage: PlaygroundState) -> None:
        """Continue from another state. Undo returns to this one."""
        await self._replay(stage, (*self._undo_stack, self.stage))

    async def play_next_step(self) -> None:
        live = self._screen.live
        if live.pacer is not None:
            await live.run(live.pacer.begin_step)
            if not banners.is_plays_removed_banner(self.state.banner):
                self.state.banner = None
            self._screen.attempt.set_running(True)
            self.set_note("")

    def remember(self, stage: PlaygroundState) -> None:
        """Make `stage` the one that undo returns to."""
        self._undo_stack, self._redo_stack = (*self._undo_stack, stage), ()

    async def set_model(self, model: str, *, then_compare: bool = False) -> None:
        """Judge the same night by another consistency model."""
        await self.pause()
        answers = form_from_level(self.stage.level)
        problem = SetupForm(self._text, answers, title="", does="").validate({"model": model})
        if problem or model == answers["model"]:
            self.set_note(tr("sandbox.unchanged", bad=problem) if problem else "", refused=True)
            self._screen.attempt.set_running(self._was_running)
            if then_compare and not problem:
                await self.run_command("compare")
            return
        self._compares_next = then_compare
        await self.apply_text(apply_form(self._text, answers, {"model": model}))

    def _open_page(self, command: str) -> None:
        screen = self._screen
        if command == "compare":
            self._open_comparison()
        elif command == "help":
            screen.app.push_screen(HelpScreen(screen))
        else:
            screen.app.push_screen(playground_survivors_screen(self.stage))
        screen.attempt.set_running(self._was_running)  # takes effect when the page closes

    def _open_comparison(self) -> None:
        screen, result = self._screen, self._result if self._screen.live.over else None

        def explain() -> None:
            assert result is not None
            screen.app.push_screen(playground_debrief(self._accepted_stage, result))

        async def add_partition() -> None:
            if change := toggle_partition(screen.config.topology, ()):
                text = apply_change(self._text, change, next_fault_time(screen.live))
                if self.check_text(text):
                    self._compares_next = True
                    await self.apply_text(text)

        actions = ComparisonActions(
            self._set_pins,
            None if result is None else explain,
            lambda setting: screen.run_before_input(self._switch_to(setting)),
            partial(self.open_model_menu, then_compare=True),
            lambda: screen.run_before_input(add_partition()),
            lambda setting, moves, at: screen.run_before_input(self._switch_to(setting, moves, at)),
        )
        if screen.app.screen is screen:
            page = StrategyComparisonScreen if has_traffic(screen.config.level) else StepComparisonScreen
            screen.app.push_screen(page(self._accepted_stage, actions, self.backdrop))

    def open_model_menu(self, *, then_compare: bool = False) -> None:
        screen = self._screen

        def choose(model: str) -> None:
            screen.run_before_input(self.set_model(model, then_compare=then_compare))

        screen.app.push_screen(model_menu(self.backdrop, choose))

    def _set_pins(self, pins: tuple[StrategySetting, ...]) -> None:
        self._pins = pins

    async def _switch_to(self, setting: StrategySetting, moves: TimedMoves = (), at: int | None = None) -> None:
        """Continue with a point of the comparison or of its what-if. The player's own knobs become a pin."""
        await self.pause()
        stage, text = self.stage, with_setting(self._text, setting)
        if (own := tuned_setting(self._accepted_stage)).knobs:
            self._pins = tuple(dict.fromkeys((*self._pins, own)))
        if at is None:
            at = resume_time_after_edit(stage._replace(moves=()), text)
        warning = banners.plays_removed_banner(describe_dropped(self._text, text))
        await self._replay(PlaygroundState(text, moves, at), (*self._undo_stack, stage), banner=warning)

    async def _send_request(self, text: str) -> None:
        """Apply a text that adds a request. If the clock was paused, it runs only until the answer."""
        self.selected_fault = None
        self.state.clear_focus()
        if not self._was_running and self._screen.live.pacer is None:
            self.requests.awaited = len(PlaygroundState(text).level.requests) - 1
        await self._add_by_form(text)

    async def _add_by_form(self, text: str) -> None:
        at = self.time_for_step
        if self._screen.live.pacer is not None and any(
            step.at == at for step in list_steps(PlaygroundState(text).level)
        ):
            self.plays_next, text = True, make_room(text, at)
        has_customers = self._screen.live.pacer is None
        may_go_on = has_customers and not self.has_pending_edits
        if may_go_on and extend_in_place(self._screen, PlaygroundState(text).config):
            self.adopt(text)
            self._screen.attempt.set_running(True)
            self.set_note("")
        else:
            await self.apply_text(text)

    async def _toggle_traffic(self) -> None:
        if has_traffic(self._screen.config.level):
            text = without_traffic(self._text)
        else:
            text = with_traffic(self._text, self._text_with_traffic)
        await self.apply_text(with_fitting_workload(text))

    def select_fault(self, index: int | None) -> None:
        """Select a fault by index, or none."""
        self.selected_fault = index
        self._update_script()
        self._screen.repaint()

    async def click_fault(self, index: int) -> None:
        """Select a fault on the timeline, or open its form if it is already selected."""
        await self.run_command("change" if index == self.selected_fault else "point")
        if index != self.selected_fault:
            self.select_fault(index)

    async def drag_fault(self, index: int, by_us: int, *, drops: bool) -> None:
        """Show a fault away from its time or, with `drops`, leave it there."""
        await self.pause()
        if not drops:
            self.state.script = timeline_faults(with_moved_fault(self._level, index, by_us), index)
            self.selected_fault, self.state.banner = index, selected_fault_banner(self.state.script[index])
            self._screen.repaint()
            return
        self.select_fault(index)
        if by_us:
            await self._apply_fault_edit(*move_fault(self._text, self._level, index, by_us))

    def close_banner(self) -> bool:
        """Deselect the fault or dismiss the notice, and return whether there was one. The night's result stays."""
        is_open = self.selected_fault is not None or not (self.state.banner is None or self._screen.live.over)
        if is_open:
            self.select_fault(None)
        return is_open

    @property
    def _level(self) -> Level:
        """The current level, with its faults resolved for this night."""
        return self.stage.config.level if self._stale or self._replaying else self._screen.config.level

    def _update_script(self) -> None:
        """Update the timeline's faults and the selected fault's banner."""
        if self.selected_fault is not None and self.selected_fault >= len(self._level.faults):
            self.selected_fault = None
        self.state.script = timeline_faults(self._level, self.selected_fault)
        self.state.banner = (
            None if self.selected_fault is None else selected_fault_banner(self.state.script[self.selected_fault])
        )

    async def _edit_fault(self, command: str, index: int) -> None:
        if command == "change":
            keys = raw_faults(self._text)[index]
            form = fault_form(self._screen, self._text, self.state.focused_node, index)
            self._show_form(form, answers_for_fault(keys), lambda answers: self.apply_text(form.updated_text(answers)))
        elif command in NUDGES_US:
            await self._apply_fault_edit(*move_fault(self._text, self._level, index, NUDGES_US[command]))
        elif command == "close":
            self.select_fault(None)
        elif command == "drop":
            await self._apply_fault_edit(*remove_fault(self._text, self._level, index))

    async def _apply_fault_edit(self, text: str, since: int) -> None:
        """Apply an edit that matters from `since` on. With traffic, a future one is replayed only on resume.

        The text is validated first, because other parts of the file may refer to the fault.
        """
        if not self.check_text(text):
            return
        if since <= self._screen.live.session.now or self._screen.live.pacer is not None:
            await self.apply_text(text)
            return
        text = follow_causes(self._text, text)
        warning = banners.plays_removed_banner(describe_dropped(self._text, text))
        self.remember(self.stage)
        self._text, self._stale = text, True
        self._update_script()
        if warning is not None:
            self.state.banner = warning
            self._screen.live.mark_unread()
        self.set_note("")

    async def apply_pending_edits(self) -> bool:
        """Replay the edits made while paused. Return whether a replay has taken over."""
        self.selected_fault = self.state.banner = None
        if self.has_pending_edits:
            await self._replay(self.stage, self._undo_stack)
            return True
        self._update_script()
        return False

    def _open_form(self, command: str, preset: dict[str, str], row: str) -> None:
        screen = self._screen
        match command:
            case "fault":
                fault = fault_form(screen, self._text, self.state.chosen_node, was_paused=not self._was_running)
                self._show_form(fault, preset, lambda answers: self._add_by_form(fault.updated_text(answers)))
            case "request":
                request = RequestForm(
                    self._text,
                    screen.live.session,
                    self.state.chosen_node,
                    self.time_for_step,
                    self.state.request_client,
                )
                self._show_form(request, preset, lambda answers: self._send_request(request.updated_text(answers)))
            case "setup":
                self._open_shape_screen()
            case "strategy":
                self._open_setup_form(row)
            case "save":
                self._show_form(*self._saver.form(self.stage.level, web=not screen.game.platform.desktop), self._save)

    def _open_shape_screen(self) -> None:
        screen = self._screen

        def apply(reshaping: Reshaping) -> None:
            self.selected_fault = None  # its index may now be another fault's
            self.requests.index = None
            self.state.clear_focus()
            self.state.request_node = ""
            screen.run_before_input(self.apply_text(reshaping.text, notice=join_sentences(*reshaping.notes)))

        screen.app.push_screen(ShapeScreen(self.stage, apply, partial(screen.attempt.set_running, self._was_running)))

    def _open_setup_form(self, row: str) -> None:
        answers = form_from_level(self.stage.level)
        earlier = (form_from_level(stage.level) for stage in self._undo_stack)
        knobs = {form["strategy"]: {name: form[name] for name in form if name not in FORM_DEFAULTS} for form in earlier}
        form = SetupForm(
            self._text, answers, title=tr("sandbox.setup"), does=tr("playground.apply"), earlier_knobs=knobs
        )
        self._show_form(
            form, dict(answers), lambda answers: self.apply_text(form.updated_text(answers)), row, SETUP_PANEL_ROWS
        )

    def _show_form(
        self,
        form: FormDefinition,
        answers: dict[str, str],
        on_submit: Callable[[dict[str, str]], Awaitable[None]],
        row: str = "",
        panel_rows: int = 0,
    ) -> None:
        """Open a form over the paused shift and pass its answers to `on_submit`."""

        def take(answers: dict[str, str]) -> None:
            form_screen.dismiss()
            self._screen.run_before_input(on_submit(answers))

        def leave() -> None:
            form_screen.dismiss()
            self._screen.attempt.set_running(self._was_running)

        backdrop = replace(self.backdrop, panel_rows=panel_rows)
        form_screen = FormScreen(FormState(form, answers), take, leave, backdrop, row)
        self._screen.app.push_screen(form_screen)

    async def _save(self, answers: dict[str, str]) -> None:
        screen = self._screen
        self._text = await self._saver.save(self._accepted_stage, answers, self.set_note)
        if self._saver.file is None:
            screen.attempt.set_running(self._was_running)
            return
        register_own_level(screen.game.progress, self._saver.file, answers["title"])
        self.select_fault(None)  # the "saved" banner takes the place of the fault's banner
        self._report_saved()

    def _report_saved(self) -> None:
        """Report where the level was saved and, once known, what it promises."""
        screen, file = self._screen, self._saver.file
        if file is None:
            return
        if self._replaying or not screen.is_attached:  # the player has left this screen
            screen.app.notify(self._saver.status, title=file.name, markup=False)
            return
        if self.selected_fault is not None:  # the banner is in use
            self.set_note(f"{file.name}: {self._saver.status}")  # a toast would cover the footer
            return
        self.state.banner = banners.saved_banner(file, self._saver.status, web=not screen.game.platform.desktop)
        screen.repaint()
        if self._saver.has_promises:
            screen.run_before_input(self._show_saved_budgets())

    async def _show_saved_budgets(self) -> None:
        """Play the night again within the budgets of the file that was saved. Behind another page, that waits."""
        screen = self._screen
        has_budgets_already = screen.view.has_budgets and not self.has_pending_edits
        if has_budgets_already or not has_traffic(self.stage.level):
            return
        if screen.app.screen is screen and not screen.live.over:
            await self.pause()
            await self._replay(self.stage, self._undo_stack, self._redo_stack, self.state.banner)

    def _open_saved_file(self, command: str) -> None:
        """Play, edit or lint the saved file."""
        screen, file = self._screen, self._saver.file
        if file is None:
            self.set_note(tr("sandbox.nothing-saved"), refused=True)
            screen.attempt.set_running(self._was_running)
        elif command == "play":
            play_file(screen, file)
        else:
            edit_file(screen, file, lints=command == "lint")

    def set_note(self, note: str, *, refused: bool = False) -> None:
        """Show a note on the current screen."""
        self._screen.move_input.set_note(note, refused=refused)
        self._screen.repaint()

    async def apply_text(self, text: str, at: int | None = None, *, notice: str = "") -> None:
        """Continue with another text. `at` defaults to now or, with traffic, to where the change is visible.

        A `notice` takes the place of the usual report on what the edit has removed.
        """
        if not self.check_text(text):
            return
        text = follow_causes(self._text, text)
        unread = (
            self.state.banner if banners.is_plays_removed_banner(self.state.banner) else None
        )  # keep a warning that may not have been read yet
        stage, banner = self.stage, banners.plays_removed_banner(describe_dropped(self._text, text)) or unread
        if notice:
            banner = banners.edit_notice_banner(notice)
        if has_traffic(self._screen.config.level):
            self._text_with_traffic = self._text
        if at is None:
            at = resume_time_after_edit(stage, text) if self._screen.live.pacer is None else stage.at
        edited = PlaygroundState(text, without_overruled_tuning(stage, text), at)
        await self._replay(edited, (*self._undo_stack, stage), banner=banner)

    async def _undo_or_redo(self, command: str) -> None:
        """Undo, redo, or restart from 0:00 without the moves."""
        current, undo_stack, redo_stack = self.stage, self._undo_stack, self._redo_stack
        if command == "again":
            await self._replay(PlaygroundState(self._text), (*undo_stack, current))
        elif command == "undo" and undo_stack:
            await self._replay(undo_stack[-1], undo_stack[:-1], (current, *redo_stack))
        elif command == "redo" and redo_stack:
            await self._replay(redo_stack[0], (*undo_stack, current), redo_stack[1:])
        else:
            self.set_note(tr(f"sandbox.nothing-to-{command}"))
            self._screen.attempt.set_running(self._was_running)

    async def _replay(
        self,
        stage: PlaygroundState,
        undo_stack: Sequence[PlaygroundState],
        redo_stack: Sequence[PlaygroundState] = (),
        banner: Headline | None = None,
    ) -> None:
        """Replay to `stage` and continue on a new screen, paused on the banner `banner` if there is one."""
        stage = stage._replace(text=self._saver.with_promised_targets(stage.text))
        screen, past = self._screen, stage.past
        self._replaying = True
        self.state.script = timeline_faults(past.config.level, self.selected_fault)
        self.state.banner = banners.replaying_banner(past.until)
        screen.repaint()
        rewind = await prepare_rewind(screen, past)
        screen.playback.save_speed()
        self._text, self._undo_stack, self._redo_stack = stage.text, tuple(undo_stack), tuple(redo_stack)
        self._stale = False
        if self.selected_fault is not None:
            self._update_script()
        self.state.banner = banner or (self.state.banner if self.selected_fault is not None else None)
        self._open_next_screen(ResumePoint(past, past.last, rewind))

    def show_result(self, result: RunResult) -> None:
        """Show how the night ended, and what can be done next."""
        self._result, self.state.settling, self.state.banner = result, False, banners.night_over_banner(result)
        self._screen.repaint()

    def save_draft(self, *, leaving: bool = False) -> bool:
        """Save a draft, unless nothing was changed. Return False if that failed."""
        if not self._screen.is_mounted:  # the next one is on its way, with the same in it
            return True
        stage = self.stage
        is_changed = self._undo_stack or stage.moves or stage.pins or self._drafts.number is not None
        return not is_changed or self._drafts.save(stage, leaving=leaving)
