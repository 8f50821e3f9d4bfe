"""The command language: `route eu n1`, in a script `16s route eu n1`, or `page 1 + 4s route eu n1`.

Only words and their number are judged here; whether they name anything on this board is for `legal.check`.
A script is one move a line; blank lines and what follows `#` are passed over.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, replace
from enum import StrEnum

from capgame.errors import BadInput, Problem, nearest
from capgame.moves.verbs import VERBS, Verb
from capgame.values.units import on_night, parse_instant, show_duration
from capgame.words import say

EXAMPLE = "16s route eu n1"


def parse_move(text: str, thing: str = "move") -> Move:
    """A move, with or without the time at which it is wanted."""
    words = text.split()
    if not words:
        raise BadInput(Problem(thing, text, say("moves.empty"), say("moves.for-example", example=EXAMPLE)))
    at = (
        parse_instant(words.pop(0), say("moves.time-of", thing=thing)) if words[0].lstrip("+-.")[:1].isdigit() else None
    )
    if not words:
        raise BadInput(Problem(thing, text, say("moves.no-verb"), say("moves.for-example", example=EXAMPLE)))
    verb = _verb(words[0], thing)
    _count(verb, words[1:], text, thing)
    return Move(verb.name, tuple(words[1:]), at)


def parse_now(text: str) -> Move:
    """A move for this instant. One with a time is refused: it would happen now, whatever it says."""
    move = parse_move(text)
    if move.at is not None:
        raise BadInput(Problem("move", text, say("moves.without-time"), say("moves.write-usage", usage=move.text)))
    return move


def parse_timed(text: str, thing: str = "move") -> Move:
    move = parse_move(text, thing)
    if move.at is None:
        advice = say("moves.for-example", example=f"16s {move.text}")
        raise BadInput(Problem(thing, text, say("moves.with-time"), advice))
    return move


def parse_script(text: str, name: str, rings: Sequence[int] = ()) -> tuple[Move, ...]:
    """The moves of a file, one a line, in the order written; all lines that are none are refused together.

    `rings` are the instants of the night's pages, from which a line may tell its time.
    """
    moves: list[Move] = []
    problems: list[Problem] = []
    for number, line in enumerate(text.split("\n"), start=1):
        written = line.partition("#")[0]
        if not written.strip():
            continue
        try:
            moves.append(parse_timed(on_night(written.strip(), rings)))
        except BadInput as bad:
            problems += [replace(problem, where=f"{name}:{number}") for problem in bad.problems]
    if problems:
        raise BadInput(*problems)
    return tuple(moves)


def _verb(word: str, thing: str) -> Verb:
    if word not in VERBS:
        raise BadInput(Problem(thing, word, say("moves.a-verb"), nearest(word.lower(), VERBS)))
    return VERBS[word]


def _count(verb: Verb, args: list[str], text: str, thing: str) -> None:
    given, wanted = len(args), len(verb.arguments)
    if given != wanted and not (verb.repeats and given > wanted):
        least = say("moves.or-more", wanted=wanted) if verb.repeats else str(wanted)
        complaint = say("moves.whole-move", name=verb.name, least=least, count=given)
        raise BadInput(Problem(thing, text, complaint, say("moves.write-usage", usage=verb.usage)))


# ── A move as it is asked for: a verb, its arguments, perhaps the instant at which a script wants it; and its fate.


@dataclass(frozen=True, slots=True)
class Move:
    """`route eu n1`. `at` is in virtual microseconds; None: now, whenever it is given."""

    verb: str
    args: tuple[str, ...]
    at: int | None = None

    @property
    def text(self) -> str:
        """`route eu n1`: what the log and the result show."""
        return " ".join((self.verb, *self.args))

    @property
    def line(self) -> str:
        """`16s route eu n1`: what a script holds, and what reads back as this move."""
        return self.text if self.at is None else f"{show_duration(self.at)} {self.text}"

    @property
    def cost(self) -> int:
        return 0 if self.row.free_reset and self.row.is_reset(self.args) else self.row.cost

    @property
    def row(self) -> Verb:
        return VERBS[self.verb]


class MoveFate(StrEnum):
    """What became of a move that was asked for."""

    REFUSED = "refused"  # at once
    PENDING = "pending"  # accepted; its effect is still to come
    DONE = "done"
    FAILED = "failed"  # accepted, and refused at its effect
