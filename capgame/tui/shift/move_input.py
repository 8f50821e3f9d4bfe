"""Entering moves by keys, clicks, the command line or the palette, and showing the responses."""

from __future__ import annotations

from collections.abc import Callable
from functools import partial

from capgame.errors import BadInput
from capgame.game.operator.console import TOO_SOON
from capgame.i18n import as_sentence, tr
from capgame.render.canvas import ClickTarget
from capgame.sim.moves import VERBS, Move
from capgame.sim.moves.parser import parse_immediate_move, parse_move, split_command
from capgame.sim.moves.verbs import MoveArgument, Verb
from capgame.tui.engine.attempt import ShiftAttempt
from capgame.tui.engine.extras import Extra, contain_errors
from capgame.tui.engine.live_view import LiveView
from capgame.tui.engine.outlooks import OutlookRequests
from capgame.tui.shift.command_line import MoveCommandLine
from capgame.tui.shift.draft_time import DraftTime, as_script_line, earliest_time, typed_time
from capgame.tui.shift.input_state import InputMode, InputState, NodeFlags, node_flags
from capgame.tui.shift.outlooks import ShiftOutlooks
from capgame.tui.shift.planner import Planner
from capgame.values.units import SECOND_US, format_seconds
from capgame.views.preview.dispatch import preview_move
from capgame.views.preview.known import KnownState
from capgame.views.preview.view import MovePreview
from capgame.views.shift.plan import describe_timed_move
from capgame.views.shift.view import ShiftView

NOTE_DURATION_US = 5_000_000  # real time for which a note stays
KEY_REPEAT_US = 150_000  # a key that repeats faster than this is being held down
CLICKABLE_KINDS = {
    MoveArgument.GROUP: {"group", "region"},
    MoveArgument.PLACE: {"node", "region"},
}  # Click targets accepted for each kind of argument; the default is a node.


class MoveInput:
    """Connects the input state and the command line to an attempt.

    `holds_clock` says whether to hold the clock during input, and `on_change` is called when a repaint is needed.
    Without a `planner`, every move is made at once.
    """

    def __init__(
        self,
        attempt: ShiftAttempt,
        live_view: LiveView,
        outlooks: OutlookRequests,
        *,
        holds_clock: Callable[[], bool],
        focused_node: Callable[[], str],
        on_change: Callable[[], None],
        planner: Planner | None = None,
    ) -> None:
        self.planner = planner
        self._attempt, self._live_view = attempt, live_view
        self._holds_clock, self._focused_node, self._on_change = holds_clock, focused_node, on_change
        self._note_us = 0  # how long the note has been shown
        self._note_clock: bool | None = None  # for a note that follows the clock: whether that was paused
        self._prompt_us = 0  # how long the prompt has been shown
        self._unconfirmed: Move | None = None  # awaiting confirmation when the command line was opened
        legal_moves = attempt.live.session.legal_moves
        self.state = InputState(attempt.live.session.operator.config, legal_moves, self._preview)
        self.outlooks = ShiftOutlooks(attempt, live_view, self.state, outlooks)
        self.line = MoveCommandLine(
            legal_moves,
            parse=lambda text: self.state.parse(self._fill_in(text)),
            on_text=self.update_text,
            on_run=self.run_command,
            on_close=self.close_command_line,
            duration_s=self.duration_s,
        )

    def duration_s(self, verb: Verb) -> float:
        """Return how long a move takes in this shift."""
        return self._attempt.live.session.operator.duration_us(verb) / SECOND_US

    def _preview(self, verb: str, args: tuple[str, ...]) -> MovePreview | None:
        """Return what the move would do, or a notice if the preview fails with an error."""
        draft = self.state.draft
        session, move = self._attempt.live.session, Move(verb, args)
        is_ready = draft is not None and draft.ready_move == move
        with contain_errors(Extra.PREVIEW):
            known = KnownState(session, self._live_view.view.nodes, self._live_view.view.copies)
            return preview_move(known, move, self.outlooks.result(move), confirming=is_ready)
        return MovePreview("", True, as_sentence(tr(Extra.PREVIEW.value)), harmful=move.row.irreversible, unsure=True)

    def has_verb(self, name: str) -> bool:
        """Return whether the level allows this verb."""
        return name in [verb.name for verb in self.state.legal_moves.verbs]

    async def begin_move(self, name: str) -> None:
        """Start picking a verb's arguments, or say why it cannot be used now."""
        live, view = self._attempt.live, self._live_view.view
        if view.now >= view.duration or live.over:
            return
        await live.wait_idle()
        too_soon = self.planner.too_soon if self.planner else live.session.operator.too_soon(view.now)
        reason = too_soon or self._why_not_now(name)
        if too_soon or (reason and not (self.planner and self.planner.can_afford_later(VERBS[name]))):
            self.state.clear()
            self.set_note(reason, refused=True)
            self.update_hold()
            return
        live.session.show_service_for(name)
        self._on_change()  # the candidates depend on the product now shown
        verb = name if reason else _affordable_verb(name, view)
        self.state.begin_move(verb, self._live_view.view, self._focused_node(), self._flags)
        self.set_note(reason, refused=bool(reason))
        await self._continue_with(None)

    def _why_not_now(self, name: str) -> str:
        view = self._live_view.view
        operator = self._attempt.live.session.operator
        return operator.outside_window(name, view.now) or _unaffordable_reason(name, view, self._flags)

    @property
    def _flags(self) -> NodeFlags:
        view = self._live_view.view
        return self.planner.flags_at(view, None) if self.planner else node_flags(view)

    @property
    def picks_time(self) -> bool:
        """Whether the move being picked is ready to be given a time."""
        return self.planner is not None and self.state.draft is not None and self.state.draft.ready_move is not None

    @property
    def time_problem(self) -> str:
        """Why the move being entered can't be planned for its time; empty if it can, or has no time."""
        time, entered = self.state.time, self.state.timed_move
        if time.is_unreadable:
            return tr("planner.unreadable", text=time.typed)
        return self.planner.problem(*entered, time.replaces) if self.planner and entered else ""

    def change_planned(self, index: int) -> None:
        at, move = self._attempt.plan.moves[index]
        self._attempt.live.session.show_service_for(move.verb)
        self.state.change_planned(move, DraftTime(at, replaces=index))
        self.update_hold()

    def _edit_time(self, edit: Callable[[int, range], DraftTime | None]) -> bool:
        """Apply `edit(now, allowed times)` to a move that is ready. Return whether it gave a time."""
        if self.planner is None or self.state.draft is None or not self.picks_time:
            return False
        time = edit(self._attempt.live.session.now, self.planner.times_for(self.state.draft.verb))
        if time is not None:
            self.state.set_time(time, self.planner.flags_at(self._live_view.view, time.at, time.replaces))
            self._on_change()
        return time is not None

    async def _plan(self, planner: Planner, at: int, move: Move) -> None:
        await self._attempt.live.wait_idle()
        if problem := self.time_problem or planner.problem(at, move):
            self.set_note(problem, refused=True)
        else:
            index = planner.put(at, move, self.state.time.replaces)
            self.state.clear()
            plan = planner.view(self._live_view.view)
            if plan and any(marker.warning for marker in plan.markers if marker.index == index):
                planner.select(index)  # so that the headline says why
            self.set_note(tr("planner.planned", move=describe_timed_move(at, move)), follows_clock=True)
        self.update_hold()

    async def press(self, key: str, character: str) -> bool:
        """Handle a key while picking and return whether it was used.

        An Enter that is held down, or was sent together with the key before it, doesn't confirm a warning.
        """
        if self._edit_time(partial(self.state.time.press, key, character)):
            return True
        if key == "enter" and self.planner and self.state.timed_move:
            await self._plan(self.planner, *self.state.timed_move)
            return True
        if key == "enter" and self._prompt_us < KEY_REPEAT_US and self._shows_warning:
            self._prompt_us = 0
            self.set_note(tr("game.too-fast"))
            self._on_change()
            return True
        draft = self.state.draft
        if character == ":" and draft is not None and not draft.typed:
            unconfirmed = draft.ready_move if self._shows_warning else None
            self.open_command_line()
            self._unconfirmed = unconfirmed
            return True
        handled, move = self.state.press(key, character)
        if handled:
            await self._continue_with(move)
        return handled

    @property
    def _shows_warning(self) -> bool:
        """Whether Enter would make a harmful move."""
        draft, preview = self.state.draft, self.state.current_preview
        return draft is not None and draft.ready_move is not None and preview is not None and preview.harmful

    async def click(self, target: ClickTarget) -> bool:
        """Handle a click on a verb, product or argument. Return whether it was used."""
        kind, name = target
        draft = self.state.draft
        if kind == "verb":
            await self.begin_move(name)
        elif kind == "product":
            await self.show_product([product.name for product in self._live_view.view.products].index(name) + 1)
        elif draft is None:
            return False
        elif kind == "time":
            self._edit_time(partial(self.state.time.set, int(name)))
        elif kind == "target" or kind in CLICKABLE_KINDS.get(draft.argument or MoveArgument.NODE, {"node"}):
            self.state.select(name)
            await self._continue_with(None)
        return True

    async def show_product(self, number: int) -> None:
        """Show the product with this number, counted from 1."""
        if number <= len(self._live_view.view.products):
            await self._attempt.live.wait_idle()
            self._attempt.live.session.shown = number - 1
            self._on_change()

    async def _continue_with(self, move: Move | None) -> None:
        self._prompt_us = 0
        if self.state.time.at is None:
            self._edit_time(earliest_time)
        if move is None:
            self.update_hold()
        else:
            await self.submit(move)

    def open_command_line(self, text: str = "") -> None:
        if not self._attempt.watched:
            self._unconfirmed = None
            self.state.begin_typing()
            self.line.open_line(text)
            self.state.update_text(self._fill_in(text))
            self.update_hold()

    def _fill_in(self, text: str) -> str:
        """Add the arguments that the move's key would fill in at the command's time."""
        view = self._live_view.view
        flags = self.planner.flags_at(view, typed_time(text)) if self.planner else node_flags(view)
        return self.state.fill_in(text, view, flags)

    def update_text(self, text: str) -> None:
        """Preview the text being typed, switching to the product that it applies to."""
        text = self._fill_in(text)
        self.state.update_text(text)
        verb, args = split_command(text)
        self.line.legal_moves = (
            self.state.legal_moves_for(verb, args) if self.has_verb(verb) else self.state.legal_moves
        )
        if self.state.typed_move is not None:
            self._attempt.live.session.show_service_for(self.state.typed_move.verb)
        self._on_change()

    async def run_command(self, text: str) -> None:
        """Run a typed move. If it is refused, reopen the line so that it can be corrected."""
        if not text:
            self.close_command_line()
            return
        unconfirmed, self._unconfirmed = self._unconfirmed, None
        self.close_command_line()  # close first: keys typed while waiting belong to the next move
        self.line.add_to_history(text)
        command = self._fill_in(text)
        if unconfirmed is not None and self._would_starve(self.state.parse(command), unconfirmed):
            self._ask_confirmation(unconfirmed, tr("game.answer-first", move=text))
            self.update_hold()
            return
        try:
            self.state.check_verb(command)
            move = parse_move(as_script_line(command)) if self.planner else parse_immediate_move(command)
            await self._run_typed(move)
        except BadInput as error:
            self.set_note(str(error), refused=True, advice=error.problems[0].advice)
        if self.state.refused and self.state.mode is InputMode.IDLE:
            reason, advice = self.state.note, self.state.advice
            self.open_command_line(text)
            self.set_note(reason, refused=True, advice=advice)
            self._unconfirmed = unconfirmed
        elif (
            unconfirmed is not None and self.state.mode is InputMode.IDLE and split_command(text)[0] != unconfirmed.verb
        ):
            self._ask_confirmation(unconfirmed, tr("game.still-asked", move=text, asked=unconfirmed.text))
        self.update_hold()

    async def _run_typed(self, move: Move) -> None:
        if self.planner is None or move.at is None:
            await self.confirm_or_submit(move)
        elif error := self.state.problem(move):
            raise error
        else:
            await self._plan(self.planner, move.at, move)

    def _would_starve(self, typed: Move | None, pending: Move) -> bool:
        """Return whether `typed` would spend attention needed by `pending`, which is awaiting confirmation."""
        if typed is None or typed.at is not None or typed.verb == pending.verb:
            return False
        return pending.cost <= self._live_view.view.attention.have < pending.cost + typed.cost

    def close_command_line(self) -> None:
        """Close the line and repeat any confirmation that it interrupted."""
        self.state.clear()
        if self._attempt.suspended is not None:
            self.set_note(tr("game.esc-back"))
        self.line.close_line()
        if self._unconfirmed is not None:
            self._ask_confirmation(self._unconfirmed)
        self.update_hold()

    def back(self) -> bool:
        """Cancel the current input, including all of a move's arguments. Return whether there was any."""
        if self.state.mode is not InputMode.PICKING:
            return self.state.back()
        self.state.clear()
        return True

    async def confirm_or_submit(self, move: Move) -> None:
        """Submit a typed or palette move. One whose preview is harmful needs confirmation first."""
        is_legal = self.state.parse(move.text) is not None and not self._why_not_now(move.verb)
        preview = self._preview(move.verb, move.args) if is_legal else None
        if preview is None or not preview.harmful:
            await self.submit(move)
            return
        self._ask_confirmation(move)
        self.update_hold()

    def _ask_confirmation(self, move: Move, note: str = "") -> None:
        self._attempt.live.session.show_service_for(move.verb)  # an intervening move may have switched products
        self._on_change()
        self.state.ask_confirmation(move, self._live_view.view)
        self.set_note(note)
        self._prompt_us, self._unconfirmed = 0, None

    async def submit(self, move: Move) -> None:
        """Submit a move and show the response on the command row."""
        if self._attempt.watched:
            return
        response = await self._attempt.submit(move)
        if response.accepted and self._attempt.live.paused and not response.why:
            self.set_note(tr("evidence.accepted-standing", move=move.text), follows_clock=True)
        elif response.accepted:
            caution = tr("screens.semicolon") + response.why if response.why else ""
            self.set_note(tr("game.accepted", caution=caution, move=move.text, seconds=self.duration_s(move.row)))
        else:
            self.set_note(response.why, refused=True, advice=response.advice)
        self.update_hold()

    def update_hold(self) -> None:
        """Hold or release the clock according to the input mode, and repaint."""
        mode = self.state.mode
        if self.planner and mode is not InputMode.IDLE:
            self.planner.select(None)
        holds_clock = mode is InputMode.LEAVING or (mode is not InputMode.IDLE and self._holds_clock())
        self._attempt.live.hold("player", holds_clock)
        self._on_change()

    def set_note(self, note: str, *, refused: bool = False, advice: str = "", follows_clock: bool = False) -> None:
        """Show a note on the command row. With `follows_clock`, it is cleared when the clock stops or resumes."""
        self.state.set_note(note, refused=refused, advice=advice)
        self._note_us, self._note_clock = 0, self._attempt.live.paused if follows_clock else None

    def tick(self, real_us: int) -> None:
        """Account for `real_us` of real time: poll the outlooks, report finished moves and expire old notes."""
        self._prompt_us += real_us
        with contain_errors(Extra.PREVIEW):
            if self.outlooks.poll():
                self.state.refresh_previews()
                self._on_change()
        session = self._attempt.live.session
        moves_now_allowed = self.state.note is TOO_SOON and not session.operator.too_soon(session.now)
        if moves_now_allowed or self._note_clock not in (None, self._attempt.live.paused):
            self.set_note("")
            self._on_change()
        if self.state.report_failures(session.operator.records):
            self._note_us, self._note_clock = 0, None
            # Pause so that the failure is noticed. An automatic pause keeps its own reason.
            live = self._attempt.live
            if self._holds_clock() and not (self._attempt.watched or live.pause_reason or live.skips_to_result):
                self._attempt.set_running(False)
            self._on_change()
        elif self.state.report_knob_changes(session.operator.records):
            self._note_us, self._note_clock = 0, None
            self._on_change()
        if self.state.mode is InputMode.IDLE and self.state.note and not self._attempt.watched:
            self._note_us += real_us
            if self._note_us > NOTE_DURATION_US:
                self.set_note("")
                self._on_change()


def _unaffordable_reason(name: str, view: ShiftView, flags: NodeFlags) -> str:
    """Say why a verb cannot be afforded; empty if it can, or if its key could undo something for free."""
    verb_view = next((verb for verb in view.verbs if verb.verb == name), None)
    if verb_view is None or verb_view.affordable or name in _undoable_verbs(view, flags):
        return ""
    attention = view.attention
    wait = ""
    if attention.refill_in_us is not None and view.now + attention.refill_in_us < view.duration:
        wait = tr("game.one-more-in", wait=format_seconds(attention.refill_in_us))
    return tr("game.too-dear", name=name, cost=verb_view.cost, have=attention.have, wait=wait)


def _affordable_verb(name: str, view: ShiftView) -> str:
    """Return the verb or, if only its undoing can be afforded, the verb that undoes it."""
    undo = VERBS[name].undone_by
    is_affordable = any(verb.verb == name and verb.affordable for verb in view.verbs)
    return undo.name if undo is not None and not is_affordable else name


def _undoable_verbs(view: ShiftView, by_node: NodeFlags) -> tuple[str, ...]:
    """Return the verbs that currently have something to undo, which is free."""
    flags = {flag for names in by_node.values() for flag in names}
    shed = any(group.shed for group in view.groups)
    return tuple(verb.name for verb in VERBS.values() if verb.sets in flags or (shed and verb.free_reset))
