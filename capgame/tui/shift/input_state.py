"""The state of move input: idle, picking arguments, typing a command or confirming to leave.

It does not use Textual: it takes key names and returns moves to submit. While it is not idle the clock is held, if the
player's options say so.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from enum import Enum

from capgame.errors import BadInput, Problem, list_choices, suggest_name
from capgame.game.config import RunConfig
from capgame.game.operator.console import MoveRecord
from capgame.game.operator.rules import check_move
from capgame.i18n import tr
from capgame.render.actions import HINT
from capgame.render.state import RoutePreview, TargetHint
from capgame.sim.moves import VERBS, LegalMoves, Move, MoveKind, MoveStatus, parse_move
from capgame.sim.moves.parser import split_command, split_time
from capgame.sim.moves.plan import TimedMove
from capgame.sim.moves.validation import complete_command, parse_legal_move, validate_move
from capgame.sim.moves.verbs import MoveArgument
from capgame.tui.shift.draft_time import DraftTime, as_script_line
from capgame.tui.shift.move_draft import MoveDraft, begin_draft
from capgame.views.preview.view import MovePreview
from capgame.views.shift.view import ShiftView

HINT_KEY = HINT.key  # in a level with `show` it asks for a hint, even while a target is picked
MARK_STEPS = {"left": -1, "up": -1, "shift+tab": -1, "right": 1, "down": 1, "tab": 1}


NodeFlags = Mapping[str, Sequence[str]]
PreviewProvider = Callable[[str, tuple[str, ...]], MovePreview | None]


class InputMode(Enum):
    """What the player's keys currently mean."""

    IDLE = "nothing"
    PICKING = "picking"
    TYPING = "typing"
    LEAVING = "leaving"


@dataclass(slots=True)
class InputState:
    """The move being entered, its preview, and the note shown on the command row."""

    config: RunConfig
    legal_moves: LegalMoves
    preview: PreviewProvider  # gets only what `problem` has passed
    mode: InputMode = InputMode.IDLE
    draft: MoveDraft | None = None
    time: DraftTime = field(default_factory=DraftTime)  # the draft's
    note: str = ""
    refused: bool = False  # the note is a refusal
    advice: str = ""  # the part of the note that says what to type instead
    targets: Mapping[str, TargetHint] = field(default_factory=dict)
    selected: frozenset[str] = frozenset()  # the marked candidate, and the nodes of a list
    _previews: Mapping[str, MovePreview | None] = field(default_factory=dict)  # by candidate
    typed_move: Move | None = None  # the command line's text, if it is a complete legal move
    typed_draft: MoveDraft | None = None  # otherwise its finished words, if the verb takes a value or count
    syntax_advice: str = ""  # otherwise why the text cannot become a move
    reported_failures: int = 0  # number of failed moves already reported
    reported_knob_changes: int = 0

    def problem(self, move: Move) -> BadInput | None:
        """Return what is wrong with a move, or with as many of its arguments as have been entered."""
        try:
            if len(move.args) < len(move.row.arguments):
                validate_move(move, self.legal_moves)
            else:
                check_move(self.config, move, self.legal_moves)
        except BadInput as error:
            return error
        return None

    @property
    def draft_problem(self) -> BadInput | None:
        """Why Enter would be refused, once the draft has all its arguments."""
        return None if self.draft is None or self.draft.ready_move is None else self.problem(self.draft.ready_move)

    @property
    def timed_move(self) -> TimedMove | None:
        """The move that Enter would add to the plan."""
        if self.draft is None:
            move, at = self.typed_move, self.typed_move.at if self.typed_move else None
        else:
            move, at = None if self.draft_problem else self.draft.ready_move, self.time.at
        return None if move is None or at is None else (at, move)

    def set_time(self, time: DraftTime, flags: NodeFlags) -> None:
        """`flags` are those at that time, and decide between a verb and its inverse."""
        if self.draft is not None:
            self.time = time
            self._set_draft(replace(self.draft, flags=flags))

    def parse(self, text: str) -> Move | None:
        """Return the move if the text is a complete and valid one."""
        move = parse_legal_move(as_script_line(text), self.legal_moves)
        return None if move is None or self.problem(move) else move

    @property
    def current_value(self) -> str:
        """The candidate that the knob being tuned is set to already; empty if there is none."""
        if self.draft is None or self.draft.argument is not MoveArgument.VALUE:
            return ""
        return next((name for name, preview in self._previews.items() if preview and preview.is_noop), "")

    @property
    def current_preview(self) -> MovePreview | None:
        """The predicted effect of the move as entered so far, or None."""
        draft = self.draft
        if self.typed_draft is not None:
            return self._preview_or_none(self.typed_draft.verb.name, self.typed_draft.args)
        move = self.typed_move if draft is None else draft.previewed_move
        return None if move is None else self._preview_or_none(move.verb, move.args)

    @property
    def selected_move(self) -> Move | None:
        """The complete, legal move that is being previewed for now; None if there is none, or it is for later."""
        if self.time.at is not None or self.timed_move:
            return None
        if self.draft is None:
            return self.typed_move
        return self.parse(self.draft.previewed_move.text)

    def describe_knob_range(self, move: Move) -> str:
        """Describe the range of the knob that a `tune` move sets; empty if its values are listed instead."""
        if move.verb != MoveKind.TUNE or not move.args or self.legal_moves.knobs.get(move.args[0]):
            return ""
        preview = self._preview_or_none(move.verb, move.args[:1])
        return tr("help.takes", values=preview.allowed_values) if preview is not None and preview.allowed_values else ""

    def legal_moves_for(self, verb: str, args: Sequence[str]) -> LegalMoves:
        """Return the board with amounts that suit what the giver, the first of `args`, holds now."""
        counts = verb in VERBS and MoveArgument.COUNT in VERBS[verb].arguments
        preview = (
            self._preview_or_none(verb, (args[0],)) if counts and args and args[0] in self.legal_moves.nodes else None
        )
        return (
            replace(self.legal_moves, amounts=preview.amounts)
            if preview is not None and preview.amounts
            else self.legal_moves
        )

    def _preview_or_none(self, verb: str, args: tuple[str, ...]) -> MovePreview | None:
        """A preview is about the present, so a move for later has none."""
        if self.time.at is not None or self.timed_move:
            return None
        return self.preview(verb, args) if args and not self.problem(Move(verb, args)) else None

    def begin_move(self, name: str, view: ShiftView, focused_node: str = "", flags: NodeFlags | None = None) -> None:
        """Start picking a verb's arguments, if there are any to pick from."""
        draft = begin_draft(name, self.legal_moves, flags or node_flags(view))
        switched = [node for node, own in draft.flags.items() if draft.verb.sets in own]
        if len(switched) == 1 and view.is_simple:  # the key is then offered as the way to undo that
            draft = draft.mark(switched[0])
        draft = replace(draft, focused_node=focused_node).mark_focused_node()
        if settled := _settled_argument(draft, view):
            draft = draft.choose(settled)
        if draft.is_complete or draft.candidates or draft.accepts_text:
            self.clear()
            self._set_draft(replace(draft, reserved=HINT_KEY if view.display else ""))

    def check_verb(self, text: str) -> None:
        """Raise BadInput unless a typed command has one of the level's verbs. Unlike the parser, name only those."""
        name, _ = split_command(text)
        offered = [verb.name for verb in self.legal_moves.verbs]
        if not name:
            raise BadInput(Problem("move", text, tr("moves.no-verb"), list_choices(offered)))
        if name not in VERBS:
            raise BadInput(Problem("move", name, tr("moves.a-verb"), suggest_name(name.lower(), offered)))
        # If only the strategy lacks the verb, the operator's console says why.
        if VERBS[name].origin.name not in self.config.level.moves.allow:
            validate_move(Move(name, ()), self.legal_moves)

    def fill_in(self, text: str, view: ShiftView, flags: NodeFlags) -> str:
        """Return a typed command with the missing arguments that its verb's key would fill in.

        Those are a first argument that the key doesn't ask for, and a last one that it marks. Nothing is checked.
        """
        name, args = split_command(text)
        verb = next((verb for verb in self.legal_moves.verbs if verb.name == name), None)
        if verb is None or verb.repeats or len(args) >= len(verb.arguments):
            return text
        draft = begin_draft(name, self.legal_moves, flags)
        settled = _settled_argument(draft, view)
        if settled and not (args and settled.startswith(args[0])):  # the player may be typing it
            args = settled, *args
        for word in args:
            if word not in draft.candidates:
                break
            draft = draft.choose(word)
        if draft.args == args and not draft.has_more_arguments:
            args = *args, self._mark_only_change(draft).marked_candidate
        filled = [word for word in (name, *args) if word]
        time, command = split_time(text)
        return text if filled == command.split() else time + " ".join(filled)

    def ask_confirmation(self, move: Move, view: ShiftView) -> None:
        """Ask the player to confirm a complete move, as if it had been picked with keys."""
        self.clear()
        self._set_draft(
            replace(begin_draft(move.verb, self.legal_moves, node_flags(view)), args=move.args, ended=move.row.repeats)
        )

    def change_planned(self, move: Move, time: DraftTime) -> None:
        """Reopen a planned move at its last argument."""
        self.clear()
        self.time, draft = time, MoveDraft(move.row, self.legal_moves, move.args)
        if not move.row.repeats:
            draft = replace(draft, args=move.args[:-1])
            draft = (
                replace(draft, typed=move.args[-1], is_preset=True) if draft.accepts_text else draft.mark(move.args[-1])
            )
        self._set_draft(draft)

    def press(self, key: str, character: str = "") -> tuple[bool, Move | None]:
        """Handle a key while picking. Return whether it was used, and the move that it made, if any."""
        draft = self.draft
        if draft is None:
            return False, None
        if key == "enter" and draft.ready_move is not None:
            if error := self.draft_problem:
                self.set_note(str(error), refused=True, advice=error.problems[0].advice)
                return True, None
            self.clear()
            return True, draft.ready_move
        if key in MARK_STEPS:
            self._set_draft(draft.move_mark(MARK_STEPS[key]))
        elif key == "backspace":  # one press too many must not close the prompt, where the next would rewind
            self._set_draft(draft.back() or replace(draft, marked=None))
        elif key == "enter" or (key == "space" and draft.verb.repeats):
            self._accept(draft)
        elif (typed := draft.type((character or key).lower())) is not None:
            self._set_draft(typed)
        elif name := draft.candidate_for_key(key.lower()):
            self.select(name)
        else:
            return False, None
        return True, None

    def _accept(self, draft: MoveDraft) -> None:
        if draft.previewed_argument:
            self._set_draft(draft.select(draft.previewed_argument))
        elif not draft.is_complete:
            self.set_note(tr("game.type-first" if draft.accepts_text else "game.choose-first"))

    def select(self, name: str) -> None:
        """Use the candidate `name` as the next argument, as its key or a click does."""
        if self.draft is not None and name in self.draft.candidates:
            self._set_draft(self.draft.select(name))

    def hover(self, name: str) -> bool:
        """Note the candidate under the pointer. Return whether it is a new one."""
        draft = self.draft
        if draft is None or name not in draft.candidates or name == draft.hovered:
            return False
        self._set_draft(replace(draft, hovered=name))
        return True

    def _set_draft(self, draft: MoveDraft) -> None:
        if draft.argument is MoveArgument.COUNT:
            draft = replace(draft, legal_moves=self.legal_moves_for(draft.verb.name, draft.args))
        if self.time.at is None:
            draft = self._mark_only_change(draft)
        self.mode, self.draft = InputMode.PICKING, draft
        self.set_note("")
        self.refresh_previews()

    def _mark_only_change(self, draft: MoveDraft) -> MoveDraft:
        """Of a node's two read modes, mark the one that it is not in now."""
        if draft.argument is not MoveArgument.MANNER or draft.marked is not None:
            return draft
        moves = [move for move in map(draft.move_with, draft.candidates) if not self.problem(move)]
        previews = {move.args[-1]: self.preview(move.verb, move.args) for move in moves}
        changes = [name for name, preview in previews.items() if preview and not preview.is_noop]
        return draft.mark(changes[0]) if len(changes) == 1 else draft

    def refresh_previews(self) -> None:
        """Preview each candidate again. The mark stays where it is: the player may be about to press Enter."""
        draft = self.draft
        if draft is None:
            return
        keys = draft.shortcuts
        moves = {name: draft.move_with(name) for name in draft.candidates}
        self._previews = {name: self._preview_or_none(move.verb, move.args) for name, move in moves.items()}
        selected = {draft.marked_candidate, *(draft.args if draft.verb.repeats else ())}
        self.targets = {name: _target_hint(keys[name], preview) for name, preview in self._previews.items()}
        if self.time.has_focus:  # digits now type the time
            self.targets = {}
        self.selected = frozenset(selected - {""})

    @property
    def preview_link(self) -> RoutePreview | None:
        """The link over which a group would reach the previewed node, for drawing on the map."""
        draft = self.draft
        if draft is None or draft.argument is not MoveArgument.WAY:
            return None
        node = draft.previewed_argument
        if node not in self.legal_moves.nodes:
            return None
        preview = self._previews[node]
        return RoutePreview(draft.args[-1], node, preview.latency if preview else "")

    def begin_typing(self) -> None:
        self.clear()
        self.mode = InputMode.TYPING

    def update_text(self, text: str) -> None:
        """Parse the command line's current text and clear any earlier refusal."""
        self.typed_move = self.parse(text) if self.mode is InputMode.TYPING else None
        self.typed_draft = (
            _partial_draft(text, self.legal_moves)
            if self.mode is InputMode.TYPING and self.typed_move is None
            else None
        )
        self.syntax_advice = _syntax_advice(text, self.legal_moves) if self.mode is InputMode.TYPING else ""
        if self.mode is not InputMode.PICKING:  # a line's last change events may arrive after it was run
            self.set_note("")

    def ask_to_leave(self) -> None:
        self.clear()
        self.mode = InputMode.LEAVING

    def back(self) -> bool:
        """Go back one step and return whether there was one."""
        if self.mode is InputMode.PICKING and self.draft is not None:
            previous = self.draft.back()
            if previous is None:
                self.clear()
            else:
                self._set_draft(previous)
            return True
        previous_mode, self.mode, self.typed_move, self.typed_draft = self.mode, InputMode.IDLE, None, None
        return previous_mode is not InputMode.IDLE

    def clear(self) -> None:
        self.mode, self.draft, self.typed_move, self.targets = InputMode.IDLE, None, None, {}
        self.typed_draft, self.syntax_advice, self.selected = None, "", frozenset()
        self.time = DraftTime()
        self.set_note("")

    def report_failures(self, records: Sequence[MoveRecord]) -> bool:
        """Return whether an accepted move has failed since the last call. If idle, also show a note about it."""
        failed = [record for record in records if record.fate is MoveStatus.FAILED]
        is_new, self.reported_failures = len(failed) > self.reported_failures, len(failed)
        if is_new and self.mode is InputMode.IDLE:
            self.set_note(tr("game.came-to-nothing", why=failed[-1].why, move=failed[-1].move.text), refused=True)
        return is_new

    def report_knob_changes(self, records: Sequence[MoveRecord]) -> bool:
        """Show a note about a knob that has just changed, which the map does not show. Return whether one has."""
        changes = [change for record in records if record.done and (change := record.move.knob_change)]
        is_new, self.reported_knob_changes = len(changes) > self.reported_knob_changes, len(changes)
        if is_new and self.mode is InputMode.IDLE:
            self.set_note(tr("preview.knob-set", knob=changes[-1][0], value=changes[-1][1]))
        return is_new

    def set_note(self, note: str, *, refused: bool = False, advice: str = "") -> None:
        self.note, self.refused, self.advice = note, refused, advice


def _settled_argument(draft: MoveDraft, view: ShiftView) -> str:
    """Return the next argument if it needs no question: an only knob, or the key on a screen that never names any."""
    is_settled = draft.argument is MoveArgument.KNOB or (draft.argument is MoveArgument.KEY and view.is_simple)
    return draft.candidates[0] if is_settled and len(draft.candidates) == 1 else ""


def _partial_draft(text: str, legal_moves: LegalMoves) -> MoveDraft | None:
    """Convert a half-typed move to a draft, but only if it takes a value or count.

    Completion explains the other verbs well enough, and for them the page stays visible.
    """
    name, args = split_command(text)
    verb = next((verb for verb in legal_moves.verbs if verb.name == name), None)
    if verb is None or not {MoveArgument.VALUE, MoveArgument.COUNT} & {*verb.arguments}:
        return None
    draft = MoveDraft(verb, legal_moves)
    for word in args:
        if word not in draft.candidates:
            break
        draft = draft.choose(word)
    return None if draft.is_complete else draft


def _syntax_advice(text: str, legal_moves: LegalMoves) -> str:
    """Say what to type instead, once a verb has all its arguments and they cannot be completed to a move."""
    name, args = split_command(text)
    if (
        name not in VERBS
        or len(args) < len(VERBS[name].arguments)
        or complete_command(split_time(text)[1], legal_moves)
    ):
        return ""
    try:
        validate_move(Move(name, ()), legal_moves)  # or the parser would give the usage of a verb that isn't offered
        validate_move(parse_move(as_script_line(text)), legal_moves)
    except BadInput as error:
        return error.problems[0].advice or str(error)
    return ""


def _target_hint(key: str, preview: MovePreview | None) -> TargetHint:
    return TargetHint(key) if preview is None else TargetHint(key, preview.text, preview.looks_good, preview.unsure)


def node_flags(view: ShiftView) -> dict[str, tuple[str, ...]]:
    """Return the flags that the player's moves have set on each node."""
    return {node.name: node.flags for node in view.nodes}
