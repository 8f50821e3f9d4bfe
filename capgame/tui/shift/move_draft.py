"""A move being assembled with keys: a verb, then its arguments one by one.

Rules:
1. Nodes are picked by digit, `home` by 0, and other candidates by the first free letter of their name.
2. Nothing is marked at first, except an only candidate or the node that has the focus. Arrows and Tab move the mark and
   Enter accepts it, so no particular keyboard layout is needed. In a level, once the move is ready, left and right
   set its time instead (`draft_time.py`).
3. Only Enter makes a move. The key of the last argument, or a click, marks it, so that its preview can be read first.
4. A verb and its inverse share a key: on a frozen node, `z` thaws.
5. Where any number or word is allowed, it can be typed, and the candidates are only examples.
6. In a list of nodes, each is added by its key or by Space.

Drafts are immutable. `LegalMoves` decides what is legal; this module only assigns keys.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace
from string import ascii_lowercase, digits

from capgame.sim.moves import VERBS, LegalMoves, Move, Verb
from capgame.sim.moves.validation import is_free_form, suggest_arguments
from capgame.sim.moves.verbs import HOME, MoveArgument

HOME_KEY = "0"  # a letter could have picked the group a moment ago, as `h` does `hall`
NUMERIC_ARGUMENTS = (MoveArgument.PERCENT, MoveArgument.COUNT)
ARGUMENT_CHARACTERS = frozenset(ascii_lowercase + digits + "-:._")  # enough for data keys and durations


@dataclass(frozen=True, slots=True)
class MoveDraft:
    """A move that is not made yet. `marked` is an index into `candidates`, the choices for the next argument."""

    verb: Verb
    legal_moves: LegalMoves
    args: tuple[str, ...] = ()
    marked: int | None = None
    hovered: str = ""  # the candidate under the pointer, which is previewed while none is marked
    typed: str = ""  # the part of the next argument typed so far
    is_preset: bool = False  # `typed` is an earlier value, which typing replaces
    ended: bool = False  # its list of nodes was given whole
    flags: Mapping[str, Sequence[str]] = field(default_factory=dict)  # by node name
    reserved: str = ""  # keys that no candidate gets
    focused_node: str = ""  # highlighted on the map when the move began

    @property
    def is_complete(self) -> bool:
        return self.ended or self.verb.argument(len(self.args)) is None

    @property
    def argument(self) -> MoveArgument | None:
        return None if self.is_complete else self.verb.argument(len(self.args))

    @property
    def has_more_arguments(self) -> bool:
        """Whether another argument follows the next one."""
        return not self.is_complete and self.verb.argument(len(self.args) + 1) is not None

    @property
    def may_end(self) -> bool:
        """Whether the list of nodes is long enough for Enter to make the move."""
        return self.verb.repeats and len(self.args) >= len(self.verb.arguments)

    @property
    def accepts_text(self) -> bool:
        """Whether the next argument may be typed."""
        return not self.is_complete and is_free_form(self.verb, self.args, self.legal_moves)

    @property
    def candidates(self) -> tuple[str, ...]:
        return () if self.is_complete else suggest_arguments(self.verb, self.args, self.legal_moves)

    @property
    def shortcuts(self) -> dict[str, str]:
        """Each candidate's key. They are empty while letters count as typed text."""
        if self.accepts_text and self.argument not in NUMERIC_ARGUMENTS:
            return dict.fromkeys(self.candidates, "")
        taken = self.reserved + (digits if self.accepts_text else "")
        if self.argument is not MoveArgument.WAY:
            return assign_shortcuts(self.candidates, set(self.legal_moves.nodes), taken)
        nodes = [name for name in self.candidates if name != HOME]
        return assign_shortcuts(nodes, set(nodes), taken + HOME_KEY) | {HOME: HOME_KEY}

    @property
    def marked_candidate(self) -> str:
        """The marked candidate; empty if there is none, or text has been typed."""
        names = self.candidates
        if self.typed or not names:
            return ""
        if self.marked is None:
            return names[0] if len(names) == 1 and not self.may_end else ""
        return names[self.marked % len(names)]

    @property
    def previewed_argument(self) -> str:
        """The next argument as typed, marked or pointed at; empty if it is none of these."""
        return self.typed or self.marked_candidate or self.hovered

    @property
    def effective_verb(self) -> Verb:
        """The verb, or its inverse if the marked node already has the verb's flag."""
        return (
            effective_verb(self.verb, self.flags.get(self.marked_candidate, ()))
            if self.argument is MoveArgument.NODE
            else self.verb
        )

    @property
    def move(self) -> Move:
        """The move with the arguments chosen so far."""
        return Move(self.effective_verb.name, self.args)

    @property
    def ready_move(self) -> Move | None:
        """The move that Enter would make, or None while an argument is missing."""
        if self.is_complete or self.may_end:
            return Move(self.verb.name, self.args)
        name = self.typed or self.marked_candidate
        return self.move_with(name) if name and not self.has_more_arguments else None

    @property
    def previewed_move(self) -> Move:
        """The move as far as the player has indicated it, which may lack its last arguments."""
        if self.ready_move is not None:
            return self.ready_move
        return self.move_with(self.previewed_argument) if self.previewed_argument else self.move

    def move_with(self, name: str) -> Move:
        """Return the move with `name` as its next argument. On a node with the verb's flag, it is the inverse."""
        flags = self.flags.get(name, ()) if self.argument is MoveArgument.NODE else ()
        return Move(effective_verb(self.verb, flags).name, (*self.args, name))

    @property
    def text(self) -> str:
        """The draft as displayed, such as `route eu `."""
        return " ".join((self.effective_verb.name, *self.args)) + ("" if self.is_complete else f" {self.typed}")

    def choose(self, name: str) -> MoveDraft:
        """Add an argument and go on to the next."""
        verb = VERBS[self.move_with(name).verb]
        return replace(self, verb=verb, args=(*self.args, name), marked=None, hovered="", typed="").mark_focused_node()

    def select(self, name: str) -> MoveDraft:
        """Choose a candidate, or only mark it if it would complete the move."""
        return self.choose(name) if self.has_more_arguments else self.mark(name)

    def type(self, character: str) -> MoveDraft | None:
        """Append a character to a typed argument; return None if it is not allowed there."""
        if self.is_preset:
            return replace(self, typed="", is_preset=False).type(character)
        number = self.argument in NUMERIC_ARGUMENTS or (self.candidates and all(map(str.isdigit, self.candidates)))
        # A slip within a number stays, to be refused: dropping it would turn `2o0` into 20.
        fits = character in (digits if number and not self.typed else ARGUMENT_CHARACTERS)
        return (
            replace(self, typed=self.typed + character) if self.accepts_text and fits and len(character) == 1 else None
        )

    def back(self) -> MoveDraft | None:
        """Undo the last character, list end or argument, which stays marked. Return None if only the verb is left."""
        if self.typed:
            return replace(self, typed=self.typed[:-1], is_preset=False)
        if self.ended:
            return replace(self, ended=False)
        return replace(self, args=self.args[:-1], marked=None, hovered="").mark(self.args[-1]) if self.args else None

    def move_mark(self, delta: int) -> MoveDraft:
        """Move the mark by one. Without a mark, forwards starts at the first candidate and backwards at the last."""
        index = min(delta, 0) if self.marked is None else self.marked + delta
        return replace(self, marked=index % max(1, len(self.candidates)), typed="")

    def mark(self, name: str) -> MoveDraft:
        """Mark `name` if it is a candidate."""
        return replace(self, marked=self.candidates.index(name), typed="") if name in self.candidates else self

    def mark_focused_node(self) -> MoveDraft:
        """Mark the focused node, unless the move already names it or Enter would end a list without it."""
        return self if self.may_end or self.focused_node in self.args else self.mark(self.focused_node)

    def candidate_for_key(self, key: str) -> str | None:
        return next((name for name, shortcut in self.shortcuts.items() if key and shortcut == key), None)


def begin_draft(name: str, legal_moves: LegalMoves, flags: Mapping[str, Sequence[str]]) -> MoveDraft:
    """Return a draft with no arguments. An inverse verb is offered only the nodes whose `flags` it would clear."""
    verb = VERBS[name]
    if verb.undoes:
        flagged = tuple(node for node in legal_moves.nodes if verb.origin.sets in flags.get(node, ()))
        legal_moves = replace(legal_moves, nodes=flagged)
    return MoveDraft(verb, legal_moves, flags=flags)


def effective_verb(verb: Verb, flags: Sequence[str]) -> Verb:
    """Return the verb that a key means on a node with these flags."""
    return verb.undone_by or verb if verb.sets in flags else verb


def assign_shortcuts(names: Sequence[str], nodes: set[str], taken: str = "") -> dict[str, str]:
    """Assign a key to each name: a node's single digit, or else a free letter or digit."""
    keys: dict[str, str] = {}
    for name in names:
        name_digits = "".join(character for character in name if character in digits)
        preferred = name_digits if name in nodes and len(name_digits) == 1 else name.lower()
        free = (key for key in (*preferred, *ascii_lowercase, *digits) if key not in keys.values() and key not in taken)
        keys[name] = next((key for key in free if key in ascii_lowercase + digits), "")
    return keys
