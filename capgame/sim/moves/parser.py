"""Parses the command language: `route eu n1`, or after a time: `16s`, `0:16` or `page 1 + 4s`.

Only the verb and the number of arguments are checked here; `validation.py` checks the arguments against a level. A
`thing` parameter is what error messages call the input.
"""

from __future__ import annotations

import re
from collections.abc import Iterator

from capgame.errors import BadInput, Problem, suggest_name
from capgame.i18n import languages, tr, using_language
from capgame.sim.moves.verbs import HOME, VERBS, Move, MoveArgument, Verb
from capgame.values.units import parse_shown_instant

EXAMPLE_MOVE = "16s route eu n1"
MOVE_SEPARATOR = " · "

_LINE_END = re.compile(r"\r\n|\r|\n")
# Before a time and a verb: `MOVE_SEPARATOR`, its ASCII form, or the comma of `capgame diff`.
_BETWEEN_MOVES = re.compile(r"(?:\s[·.]|,)\s+(?=[0-9][0-9a-z.:]*\s+[a-z]|page\s+[0-9])")
# A move as a sentence tells it: "freeze n3 at 0:24; thaw n3 at 0:35".
_TIME_LAST = re.compile(r"([a-z][^:]*) at ([0-9]+:[0-9]{2}(?:\.[0-9]+)?)\.?")


def parse_move(text: str, thing: str = "move") -> Move:
    """Parse a move with an optional time. Raises BadInput."""
    words = text.split()
    if not words:
        raise BadInput(Problem(thing, text, tr("moves.empty"), tr("moves.for-example", example=EXAMPLE_MOVE)))
    at = None
    if split_time(text)[0]:
        at = parse_shown_instant(words.pop(0), tr("moves.time-of", thing=thing))
    if not words:
        raise BadInput(Problem(thing, text, tr("moves.no-verb"), tr("moves.for-example", example=EXAMPLE_MOVE)))
    verb = _lookup_verb(words[0], thing)
    _check_argument_count(verb, words[1:], text, thing)
    if verb.arguments[-1:] == (MoveArgument.PERCENT,) and words[-1] != "%":  # accept "50%", as the screen shows it
        words[-1] = words[-1].removesuffix("%")
    return Move(verb.name, tuple(words[1:]), at)


def parse_immediate_move(text: str) -> Move:
    """Parse a move for immediate use. A time raises BadInput, because it would be ignored."""
    move = parse_move(text)
    if move.at is not None:
        raise BadInput(Problem("move", text, tr("moves.without-time"), tr("moves.write-usage", usage=move.text)))
    return move


def parse_timed_move(text: str, thing: str = "move") -> Move:
    """Parse a move that must have a time. Raises BadInput."""
    _reject_time_at_end(text, thing)
    move = parse_move(text, thing)
    if move.at is None:
        advice = tr("moves.for-example", example=f"16s {move.text}")
        raise BadInput(Problem(thing, text, tr("moves.with-time"), advice))
    return move


def split_time(text: str) -> tuple[str, str]:
    """Return a command's time with the space after it, or an empty string, and the rest. Nothing is checked."""
    match = re.match(r"\s*[-+.]*\d\S*\s*", text)
    return (match[0], text[match.end() :]) if match else ("", text)


def split_command(text: str) -> tuple[str, tuple[str, ...]]:
    """Return the verb and arguments of a command that is still being typed. Nothing is checked."""
    verb, *args = split_time(text)[1].split() or [""]
    return verb, tuple(args)


def split_script(text: str) -> Iterator[tuple[int, str]]:
    """Yield each move of a script with its line number. Blank lines and `#` comments are skipped.

    A line has one move, or several as `capgame run` prints them: `moves: 8s freeze n3 · 14s thaw n3`.
    """
    for number, line in enumerate(_LINE_END.split(text), start=1):
        if moves := _without_label(line.partition("#")[0].strip()):
            yield from ((number, move) for move in _BETWEEN_MOVES.split(moves))


def _reject_time_at_end(text: str, thing: str) -> None:
    """Raise BadInput with the right spelling if the whole text is moves that were copied from a sentence."""
    matches = [_TIME_LAST.fullmatch(part.strip()) for part in re.split("[;,]", text)]
    moves = [f"{match[2]} {match[1]}" for match in matches if match]
    if len(moves) < len(matches):
        return
    for move in moves:
        parse_move(move, thing)  # a spelling that has another mistake would be refused in its turn
    raise BadInput(Problem(thing, text, tr("moves.time-first"), tr("moves.write-usage", usage=", ".join(moves))))


def _without_label(line: str) -> str:
    """Remove the word with which `capgame run` introduces its moves, in any language."""
    if not line or split_time(line)[0]:
        return line
    for language in languages():
        with using_language(language):
            label = tr("pages.moves", done="").strip()
        if line.startswith(label):
            return line.removeprefix(label).strip()
    return line


def _lookup_verb(word: str, subject: str) -> Verb:
    if word not in VERBS:
        raise BadInput(Problem(subject, word, tr("moves.a-verb"), suggest_name(word.lower(), VERBS)))
    return VERBS[word]


def _check_argument_count(verb: Verb, args: list[str], text: str, subject: str) -> None:
    count, expected = len(args), len(verb.arguments)
    if count != expected and not (verb.repeats and count > expected):
        expected_text = tr("moves.or-more", wanted=expected) if verb.repeats else str(expected)
        complaint = tr("moves.whole-move", name=verb.name, least=expected_text, count=count)
        advice = tr("moves.write-usage", usage=verb.usage)
        if count > expected and verb.arguments[-1] is MoveArgument.WAY:  # only `home` means several nodes
            advice = tr("moves.one-way", undo=f"{verb.name} {args[0]} {HOME}")
        raise BadInput(Problem(subject, text, complaint, advice))
