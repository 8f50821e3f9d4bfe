"""Validates, completes and enumerates moves against the names that a level allows.

All three get their choices from `_argument_choices`, so they cannot disagree.

A knob whose values cannot be enumerated, such as a duration, is completed only up to its name. Its value is checked by
the strategy's knob, not here.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field
from itertools import product
from string import digits

from capgame.errors import BadInput, Problem, suggest_name
from capgame.i18n import join_names, tr
from capgame.sim.moves.parser import parse_move
from capgame.sim.moves.verbs import ALL_KEYS, HOME, MERGE_POLICIES, READ_MODES, VERBS, Move, MoveArgument, Verb
from capgame.values.units import parse_whole_number

# Arguments that accept more than the listed choices, which are only examples.
FREE_FORM_ARGUMENTS = (MoveArgument.PERCENT, MoveArgument.COUNT, MoveArgument.KEY)

# Arguments that must not repeat within one move.
DISTINCT_ARGUMENTS = (MoveArgument.NODE, MoveArgument.NODES, MoveArgument.PLACE)

SUGGESTED_PERCENTS = ("0", "25", "50", "70", "90")


@dataclass(frozen=True, slots=True)
class LegalMoves:
    """The verbs and names that are legal in a level, in the level's order.

    `knobs` maps each knob that `tune` may change to its values, or to an empty tuple if they cannot be enumerated. The
    fields from `examples` on narrow the suggestions to those that can have an effect.
    """

    allow: tuple[str, ...]
    groups: tuple[str, ...] = ()
    nodes: tuple[str, ...] = ()
    knobs: Mapping[str, tuple[str, ...]] = field(default_factory=dict)
    regions: tuple[str, ...] = ()
    # suggested values for the knobs that cannot be enumerated
    examples: Mapping[str, tuple[str, ...]] = field(default_factory=dict)
    in_vain: Mapping[str, tuple[str, ...]] = field(default_factory=dict)  # by verb: the nodes that it can never affect
    amounts: tuple[str, ...] = ("1", "5", "10", "20")  # suggested counts for `rebalance` and `refund`
    merges: tuple[str, ...] = MERGE_POLICIES  # the merge policies that the strategy supports

    @property
    def verbs(self) -> tuple[Verb, ...]:
        return tuple(verb for verb in VERBS.values() if verb.name in self.allow or verb.undoes in self.allow)


def validate_move(move: Move, legal_moves: LegalMoves, thing: str = "move") -> None:
    """Raise BadInput if the level does not allow the verb or one of its arguments."""
    allowed = [verb.name for verb in legal_moves.verbs]
    if move.verb not in allowed:
        advice = tr("moves.allowed", allowed=join_names(allowed, "") or tr("moves.none"))
        raise BadInput(Problem(thing, move.text, tr("moves.allowed-here"), advice))
    for index, word in enumerate(move.args):
        argument = move.row.argument(index)
        assert argument is not None, "a move has as many words as its verb takes"
        names = _argument_choices(move.row, legal_moves, move.args[:index])
        if argument in FREE_FORM_ARGUMENTS:
            _check_free_form(argument, word, thing)
        elif argument in DISTINCT_ARGUMENTS and word in move.args[:index]:
            raise BadInput(
                Problem(
                    thing,
                    word,
                    tr("moves.another", value=argument.value),
                    tr("moves.write-usage", usage=move.row.usage),
                )
            )
        elif names is not None and word not in names:
            if "|" in argument.value:  # a list of keywords, which does not read as a noun
                expected = tr("moves.choice-here", verb=move.verb)
            else:
                expected = tr("moves.of-verb-here", value=argument.value, verb=move.verb)
            raise BadInput(Problem(thing, word, expected, suggest_name(word, names)))


def _check_free_form(argument: MoveArgument, word: str, subject: str) -> None:
    if argument is MoveArgument.KEY:
        return
    low, high = (0, 100) if argument is MoveArgument.PERCENT else (1, 1_000_000)
    if parse_whole_number(word, low, high) is None:
        advice = "" if any(character in digits for character in word) else tr("moves.in-digits")
        raise BadInput(Problem(subject, word, tr("moves.whole-number", low=low, high=high), advice))


def parse_legal_move(text: str, legal_moves: LegalMoves) -> Move | None:
    """Return the move that `text` describes, or None if it is incomplete or illegal."""
    try:
        move = parse_move(text)
        validate_move(move, legal_moves)
    except BadInput:
        return None
    return move


def complete_command(text: str, legal_moves: LegalMoves) -> list[str]:
    """Return the legal completions of a partial command, each as the full line up to the end of its next word.

    `ro` gives `route`, and `route ` gives `route us` and `route eu`. A finished or illegal command gives none.
    """
    words = text.split()
    typed = words.pop() if words and not text[-1].isspace() else ""
    return [" ".join((*words, name)) for name in _next_words(words, legal_moves) if name.startswith(typed)]


def suggest_arguments(verb: Verb, args: tuple[str, ...], legal_moves: LegalMoves) -> tuple[str, ...]:
    """Return the choices for the argument that follows `args`, or examples if it is free-form."""
    return _argument_choices(verb, legal_moves, args) or legal_moves.examples.get(args[-1] if args else "", ())


def is_free_form(verb: Verb, args: tuple[str, ...], legal_moves: LegalMoves) -> bool:
    """Return whether the argument that follows `args` accepts values other than the suggested ones."""
    argument = verb.argument(len(args))
    return argument in FREE_FORM_ARGUMENTS or (argument is MoveArgument.VALUE and not legal_moves.knobs.get(args[-1]))


def enumerate_moves(legal_moves: LegalMoves) -> list[Move]:
    return [Move(verb.name, args) for verb in legal_moves.verbs for args in _enumerate_arguments(verb, legal_moves)]


def _next_words(words: list[str], legal_moves: LegalMoves) -> tuple[str, ...]:
    verbs = {verb.name: verb for verb in legal_moves.verbs}
    if not words:
        return tuple(verbs)
    verb, args = verbs.get(words[0]), tuple(words[1:])
    if verb is None:
        return ()
    for index, word in enumerate(args):
        names = _argument_choices(verb, legal_moves, args[:index])
        if names is not None and verb.argument(index) not in FREE_FORM_ARGUMENTS and word not in names:
            return ()
    return _argument_choices(verb, legal_moves, args) or ()


def _argument_choices(verb: Verb, legal_moves: LegalMoves, before: tuple[str, ...]) -> tuple[str, ...] | None:
    """Return the legal values of the argument that follows `before`, or None if any value may be legal."""
    argument = verb.argument(len(before))
    if argument is None:
        return ()
    if argument is MoveArgument.VALUE:
        return legal_moves.knobs[before[-1]] or None
    nodes = tuple(node for node in legal_moves.nodes if node not in legal_moves.in_vain.get(verb.name, ()))
    names = {
        MoveArgument.GROUP: legal_moves.groups,
        MoveArgument.NODE: nodes,
        MoveArgument.NODES: nodes,
        MoveArgument.WAY: (*nodes, HOME),
        MoveArgument.PLACE: (*legal_moves.nodes, *legal_moves.regions),
        MoveArgument.KNOB: tuple(legal_moves.knobs),
        MoveArgument.PERCENT: SUGGESTED_PERCENTS,
        MoveArgument.COUNT: legal_moves.amounts,
        MoveArgument.MANNER: READ_MODES,
        MoveArgument.KEY: (ALL_KEYS,),
        MoveArgument.MERGE: legal_moves.merges,
    }[argument]
    return tuple(name for name in names if name not in before) if argument in DISTINCT_ARGUMENTS else names


def _enumerate_arguments(verb: Verb, legal_moves: LegalMoves) -> Iterator[tuple[str, ...]]:
    if MoveArgument.VALUE in verb.arguments:
        for knob, values in legal_moves.knobs.items():
            yield from product((knob,), values)
        return
    combinations: list[tuple[str, ...]] = [()]
    for _ in verb.arguments:
        combinations = [
            (*args, name) for args in combinations for name in _argument_choices(verb, legal_moves, args) or ()
        ]
    yield from combinations
