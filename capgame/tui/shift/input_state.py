"""The state of move input: idle, picking arguments, typing a command or confirming to leave.

It does not use Textual: it takes key names and returns moves to submit. While it is not idle the clock is held, if the
player's options say so.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from enum import Enum

from capgame.errors import BadInput
from capgame.game.operator.console import MoveRecord
from capgame.i18n import tr
from capgame.moves import VERBS, LegalMoves, Move, MoveKind, MoveStatus, parse_move
from capgame.moves.parser import split_command
from capgame.moves.validation import complete_command, parse_legal_move, validate_move
from capgame.moves.verbs import HOME, MoveArgument, NodeDuty
from capgame.render.state import RoutePreview, TargetHint
from capgame.tui.shift.move_draft import MoveDraft, begin_draft, effective_verb
from capgame.views.preview.view import MovePreview
from capgame.views.shift.view import ShiftView

HINT_KEY = "h"  # in a level with `show` it asks for a hint, even while a target is picked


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

    legal_moves: LegalMoves
    preview: PreviewProvider
    mode: InputMode = InputMode.IDLE
    draft: MoveDraft | None = None
    note: str = ""
    refused: bool = False  # the note is a refusal
    advice: str = ""  # the part of the note that says what to type instead
    targets: Mapping[str, TargetHint] = field(default_factory=dict)
    _previews: Mapping[str, MovePreview | None] = field(default_factory=dict)  # by candidate
    typed_move: Move | None = None  # the command line's text, if it is a complete legal move
    typed_draft: MoveDraft | None = None  # otherwise its finished words, if the verb takes a value or count
    syntax_advice: str = ""  # otherwise why the text cannot become a move
    reported_failures: int = 0  # number of failed moves already reported
    reported_knob_changes: int = 0

    @property
    def current_preview(self) -> MovePreview | None:
        """The predicted effect of pressing Enter, or None."""
        draft = self.draft
        if self.typed_draft is not None:
            return self._preview_or_none(self.typed_draft.verb.name, self.typed_draft.args)
        move = self.typed_move if draft is None else draft.move_on_enter
        return None if move is None else self._preview_or_none(move.verb, move.args)

    def considered_moves(self) -> list[Move]:
        """Return the legal moves whose previews are on screen, starting with the one that Enter would make."""
        draft = self.draft
        if draft is None:
            return [] if self.typed_move is None else [self.typed_move]
        moves = [draft.move_on_enter]
        if draft.argument in (MoveArgument.NODE, MoveArgument.WAY):
            moves += [draft.move_with(name) for name in draft.candidates]
        return [
            move for move in moves if move is not None and parse_legal_move(move.text, self.legal_moves) is not None
        ]

    def describe_knob_range(self, move: Move) -> str:
        """Describe the range of the knob that a `tune` move sets; empty if its values are listed instead."""
        if move.verb != MoveKind.TUNE or not move.args or self.legal_moves.knobs.get(move.args[0]):
            return ""
        preview = self._preview_or_none(move.verb, move.args[:1])
        return tr("help.takes", values=preview.allowed_values) if preview is not None and preview.allowed_values else ""

    def board_for(self, verb: str, args: Sequence[str]) -> LegalMoves:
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
        try:
            return self.preview(verb, args) if args else None
        except BadInput:  # a value that is still being typed
            return None

    def begin_move(self, name: str, view: ShiftView) -> Move | None:
        """Start picking a verb's arguments. Return the move if it is already complete."""
        draft = replace(
            begin_draft(name, self.legal_moves, node_flags(view)), reserved=HINT_KEY if view.display else ""
        )
        if not draft.is_complete and not draft.candidates and not draft.accepts_text:
            return None
        self.clear()
        self._set_draft(draft)
        self._mark_best()
        if self.draft is not None and self.draft.argument is MoveArgument.GROUP:
            self.draft = self.draft.mark(_worst_served_group(view).__eq__)
        if self.draft is not None and view.is_simple and self.draft.verb.duty is NodeDuty.ANSWERS:
            self._mark_most_isolated(view)
        return self._finish_if_ready()

    def _mark_most_isolated(self, view: ShiftView) -> None:
        """Mark the node cut off by a partition, the likeliest target of a move that changes how a node answers."""
        running = [node for node in view.nodes if node.state != "down"]
        node = min(running, key=lambda node: len(node.hears), default=None)
        if self.draft is not None and node is not None and view.cuts:
            self.draft = self.draft.mark(node.name.__eq__)

    def ask_confirmation(self, move: Move, view: ShiftView) -> None:
        """Ask the player to confirm a complete move, as if it had been picked with keys."""
        self.clear()
        self._set_draft(
            replace(begin_draft(move.verb, self.legal_moves, node_flags(view)), args=move.args, ended=move.row.repeats)
        )

    def press(self, key: str, view: ShiftView, character: str = "") -> tuple[bool, Move | None]:
        """Handle a key while picking. Return whether it was used, and the move that it completed, if any."""
        draft = self.draft
        if draft is None:
            return False, None
        if key in {"left", "up", "shift+tab"} or key in {"right", "down", "tab"}:
            self._set_draft(draft.move_mark(-1 if key in {"left", "up", "shift+tab"} else 1))
            return True, None
        if key == "backspace":
            self.back()
            return True, None
        if draft.is_complete:  # waiting for confirmation
            return key == "enter", self._take_move() if key == "enter" else None
        if key == "enter" and draft.may_end:
            self._set_draft(draft.end())
            return True, self._finish_if_ready()
        if key == "enter" and draft.suggested_list:
            self._set_draft(replace(draft, args=draft.suggested_list).end())
            return True, self._finish_if_ready()
        return self._handle_candidate_key(draft, key, character, view)

    def _handle_candidate_key(
        self, draft: MoveDraft, key: str, character: str, view: ShiftView
    ) -> tuple[bool, Move | None]:
        """Handle a key that names a candidate, accepts the marked one or types a character."""
        typed = draft.type(character or key)
        if typed is not None:
            self._set_draft(typed)
            return True, None
        accepts = key == "enter" or (key == "space" and draft.verb.repeats)
        name = (draft.typed or draft.marked_candidate) if accepts else draft.candidate_for_key(key)
        return (False, None) if not name else (True, self.choose(name, view))

    def choose(self, name: str, view: ShiftView) -> Move | None:
        """Use `name` as the next argument. Return the move if that completes it."""
        draft = self.draft
        if draft is None or (name not in draft.candidates and not draft.accepts_text):
            return None
        if draft.argument is MoveArgument.NODE:
            draft = replace(draft, verb=effective_verb(draft.verb, node_flags(view).get(name, ())))
        self._set_draft(draft.choose(name))
        self._mark_best()
        return self._finish_if_ready()

    def _mark_best(self) -> None:
        """Mark the most promising candidate, so that Enter does not waste attention on a useless one."""
        ranks = {
            name: (not preview.unreachable, not preview.is_noop, preview.looks_good, preview.preference)
            for name, preview in self._previews.items()
            if name != HOME and preview is not None
        }
        if ranks and self.draft is not None:
            self._set_draft(self.draft.mark(max(ranks, key=ranks.__getitem__).__eq__))

    def mark(self, name: str) -> bool:
        """Mark a candidate, as on mouse hover. Return whether the mark moved."""
        draft = self.draft
        if draft is None or name not in draft.candidates or name == draft.marked_candidate:
            return False
        self._set_draft(draft.mark(name.__eq__))
        return True

    def _finish_if_ready(self) -> Move | None:
        """Return the move if it is complete. Expensive or harmful moves wait for confirmation instead."""
        if self.draft is None or not self.draft.is_complete or self.draft.is_expensive:
            return None
        preview = self.current_preview
        return None if preview is not None and preview.harmful else self._take_move()

    def _take_move(self) -> Move | None:
        move = self.draft.move if self.draft else None
        self.clear()
        return move

    def _set_draft(self, draft: MoveDraft) -> None:
        if draft.argument is MoveArgument.COUNT:
            draft = replace(draft, legal_moves=self.board_for(draft.verb.name, draft.args))
        self.mode, self.draft = InputMode.PICKING, draft
        self.set_note("")
        self.refresh_previews()

    def refresh_previews(self) -> None:
        """Preview each candidate again. The mark stays where it is: the player may be about to press Enter."""
        draft = self.draft
        if draft is None:
            return
        keys = draft.shortcuts
        moves = {name: draft.move_with(name) for name in draft.candidates}
        self._previews = {name: self._preview_or_none(move.verb, move.args) for name, move in moves.items()}
        self.targets = {
            name: TargetHint(keys[name])
            if preview is None
            else TargetHint(keys[name], preview.text, preview.looks_good, preview.unsure)
            for name, preview in self._previews.items()
        }
        self.draft = replace(draft, suggested_list=self._suggested_list(draft))
        if kept := self.draft.suggested_list:
            labels = {name: tr("preview.tag-stays" if name in kept else "preview.tag-left-out") for name in moves}
            self.targets = {name: TargetHint(keys[name], label, name in kept, True) for name, label in labels.items()}

    def _suggested_list(self, draft: MoveDraft) -> tuple[str, ...]:
        """Return the list of nodes that goes with the marked one, unless that list would change nothing."""
        marked = self._previews.get(draft.marked_candidate)
        if marked is None or marked.unreachable or not marked.members:
            return ()
        preview = self._preview_or_none(draft.verb.name, marked.members)
        return () if preview is None or preview.is_noop else marked.members

    @property
    def preview_link(self) -> RoutePreview | None:
        """The link over which a group would reach the marked node, for drawing on the map."""
        draft = self.draft
        if (
            draft is None
            or draft.argument is not MoveArgument.WAY
            or draft.marked_candidate not in self.legal_moves.nodes
        ):
            return None
        preview = self._previews[draft.marked_candidate]
        return RoutePreview(draft.args[-1], draft.marked_candidate, preview.latency if preview else "")

    def begin_typing(self) -> None:
        self.clear()
        self.mode = InputMode.TYPING

    def update_text(self, text: str) -> None:
        """Parse the command line's current text and clear any earlier refusal."""
        self.typed_move = parse_legal_move(text, self.legal_moves) if self.mode is InputMode.TYPING else None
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
        self.typed_draft, self.syntax_advice = None, ""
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
    if name not in VERBS or len(args) < len(VERBS[name].arguments) or complete_command(text, legal_moves):
        return ""
    try:
        validate_move(parse_move(text), legal_moves)
    except BadInput as error:
        return error.problems[0].advice or str(error)
    return ""


def _worst_served_group(view: ShiftView) -> str:
    """Return the client group with the largest share of bad answers; the first one on a tie."""
    shares = {
        group.name: (group.not_answered + group.late + group.wrong) / max(1, group.ok + group.not_answered)
        for group in view.groups
    }
    return max(shares, key=shares.__getitem__, default="")


def node_flags(view: ShiftView) -> dict[str, tuple[str, ...]]:
    """Return the flags that the player's moves have set on each node."""
    return {node.name: node.flags for node in view.nodes}
