"""What a level allows: it checks a move, completes half of one, and lists them all.

Theory: a board is the handful of names that are legal now. Every argument kind is a function from the board to
names, so checking, completing and listing cannot disagree.

Blemish: a knob whose values cannot be listed (a length of time) is completed up to its name only, and whether its
value is in range is known to the strategy, not here.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field
from itertools import product

from capgame.errors import BadInput, Problem, nearest
from capgame.moves.move import Move, parse_move
from capgame.moves.verbs import ALL, HOME, MANNERS, MERGES, VERBS, Argument, Verb
from capgame.values.units import whole_number
from capgame.words import listed, say

# Words that are written freely; the names of these are but examples.
WRITTEN = (Argument.PERCENT, Argument.COUNT, Argument.KEY)

# Of these, no two of a move are the same.
APART = (Argument.NODE, Argument.NODES, Argument.PLACE)

PERCENTS = ("0", "25", "50", "70", "90")


@dataclass(frozen=True, slots=True)
class Board:
    """The names that are legal in a level, in the level's order.

    `knobs` are those that `tune` may turn, each with the values one can list; an empty tuple: it takes others too.
    What is below `examples` narrows what is offered to what can come to something.
    """

    allow: tuple[str, ...]
    groups: tuple[str, ...] = ()
    nodes: tuple[str, ...] = ()
    knobs: Mapping[str, tuple[str, ...]] = field(default_factory=dict)
    regions: tuple[str, ...] = ()
    examples: Mapping[str, tuple[str, ...]] = field(default_factory=dict)  # of knobs that take others too
    in_vain: Mapping[str, tuple[str, ...]] = field(default_factory=dict)  # by verb: nodes that it can do nothing with
    amounts: tuple[str, ...] = ("1", "5", "10", "20")  # worth moving
    merges: tuple[str, ...] = MERGES  # ways to settle copies that the strategy has

    @property
    def verbs(self) -> tuple[Verb, ...]:
        return tuple(verb for verb in VERBS.values() if verb.name in self.allow or verb.undoes in self.allow)


def check(move: Move, board: Board, thing: str = "move") -> None:
    """Refuse a move that this level does not allow, or that names what is not there."""
    allowed = [verb.name for verb in board.verbs]
    if move.verb not in allowed:
        advice = say("moves.allowed", allowed=listed(allowed, "") or say("moves.none"))
        raise BadInput(Problem(thing, move.text, say("moves.allowed-here"), advice))
    for place, word in enumerate(move.args):
        argument = move.row.argument(place)
        assert argument is not None, "a move has as many words as its verb takes"
        names = _names(move.row, board, move.args[:place])
        if argument in WRITTEN:
            _check_written(argument, word, thing)
        elif argument in APART and word in move.args[:place]:
            raise BadInput(
                Problem(
                    thing,
                    word,
                    say("moves.another", value=argument.value),
                    say("moves.write-usage", usage=move.row.usage),
                )
            )
        elif names is not None and word not in names:
            raise BadInput(
                Problem(
                    thing, word, say("moves.of-verb-here", value=argument.value, verb=move.verb), nearest(word, names)
                )
            )


def _check_written(argument: Argument, word: str, thing: str) -> None:
    if argument is Argument.KEY:
        return
    low, high = (0, 100) if argument is Argument.PERCENT else (1, 1_000_000)
    if whole_number(word, low, high) is None:
        raise BadInput(Problem(thing, word, say("moves.whole-number", low=low, high=high), say("moves.in-digits")))


def spelt(text: str, board: Board) -> Move | None:
    """The move that a line spells, if it is whole and legal."""
    try:
        move = parse_move(text)
        check(move, board)
    except BadInput:
        return None
    return move


def complete(text: str, board: Board) -> list[str]:
    """The legal ways to go on with a half-typed command, each as the whole line up to its next word.

    `ro` gives `route`, `route ` gives `route us` and `route eu`; a command that is whole or cannot be legal, nothing.
    """
    words = text.split()
    typed = words.pop() if words and not text[-1].isspace() else ""
    return [" ".join((*words, name)) for name in _next(words, board) if name.startswith(typed)]


def suggest(verb: Verb, args: tuple[str, ...], board: Board) -> tuple[str, ...]:
    """The words that may come next in a move; where one may write others too, examples."""
    return _names(verb, board, args) or board.examples.get(args[-1] if args else "", ())


def is_written(verb: Verb, args: tuple[str, ...], board: Board) -> bool:
    argument = verb.argument(len(args))
    return argument in WRITTEN or (argument is Argument.VALUE and not board.knobs.get(args[-1]))


def every(board: Board) -> list[Move]:
    return [Move(verb.name, args) for verb in board.verbs for args in _every_args(verb, board)]


def _next(words: list[str], board: Board) -> tuple[str, ...]:
    verbs = {verb.name: verb for verb in board.verbs}
    if not words:
        return tuple(verbs)
    verb, args = verbs.get(words[0]), tuple(words[1:])
    if verb is None:
        return ()
    for place, word in enumerate(args):
        names = _names(verb, board, args[:place])
        if names is not None and verb.argument(place) not in WRITTEN and word not in names:
            return ()
    return _names(verb, board, args) or ()


def _names(verb: Verb, board: Board, before: tuple[str, ...]) -> tuple[str, ...] | None:
    """The legal words of a verb's next argument, given those before it; None: any."""
    argument = verb.argument(len(before))
    if argument is None:
        return ()
    if argument is Argument.VALUE:
        return board.knobs[before[-1]] or None
    nodes = tuple(node for node in board.nodes if node not in board.in_vain.get(verb.name, ()))
    names = {
        Argument.GROUP: board.groups,
        Argument.NODE: nodes,
        Argument.NODES: nodes,
        Argument.WAY: (*nodes, HOME),
        Argument.PLACE: (*board.nodes, *board.regions),
        Argument.KNOB: tuple(board.knobs),
        Argument.PERCENT: PERCENTS,
        Argument.COUNT: board.amounts,
        Argument.MANNER: MANNERS,
        Argument.KEY: (ALL,),
        Argument.MERGE: board.merges,
    }[argument]
    return tuple(name for name in names if name not in before) if argument in APART else names


def _every_args(verb: Verb, board: Board) -> Iterator[tuple[str, ...]]:
    if Argument.VALUE in verb.arguments:
        for knob, values in board.knobs.items():
            yield from product((knob,), values)
        return
    found: list[tuple[str, ...]] = [()]
    for _ in verb.arguments:
        found = [(*args, name) for args in found for name in _names(verb, board, args) or ()]
    yield from found
