"""Commands and their arguments as data: each is declared once, and both argparse and `--help` are made from that."""

from __future__ import annotations

import argparse
import os
import re
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from typing import NoReturn, TypeVar

from capgame.errors import BadInput, CapgameError, Problem, nearest
from capgame.values.units import whole_number
from capgame.words import later, say

T = TypeVar("T")


@dataclass(frozen=True, slots=True)
class Argument:
    """One argument. A name without dashes is positional; one without `value` is a switch."""

    name: str  # "--knob", "LEVEL"
    help: str  # one line of at most 56 characters
    value: str = ""  # what stands for the value in the help: "KEY=VALUE"
    many: bool = False  # may be given again and again, or, a positional one, any number of times
    optional: bool = False  # a positional one that may be left out
    listed: bool = True  # in `--help`, which has one screen; the man page has all

    @property
    def positional(self) -> bool:
        return not self.name.startswith("-")

    @property
    def key(self) -> str:
        """The attribute of the options that holds it."""
        return self.name.lstrip("-").replace("-", "_").replace("|", "_or_").lower()

    @property
    def shown(self) -> str:
        return f"{self.name} {self.value}".rstrip()


@dataclass(frozen=True, slots=True)
class Command:
    """A command: what it takes, two examples, and what it does; that returns the exit code."""

    arguments: tuple[Argument, ...]
    examples: tuple[str, ...]
    act: Callable[[argparse.Namespace], int]
    about: tuple[str, ...] = ()  # more lines for its help
    main: Callable[[Sequence[str]], int] | None = None  # given the words as they are: it follows another tool's ways


def one_or_all(thing: str, name: str | None, known: Mapping[str, T]) -> dict[str, T]:
    """What a table holds under a name; without a name all of it."""
    if name is None:
        return dict(known)
    if name not in known:
        raise BadInput(Problem(thing, name, say(f"cli.a-{thing}"), nearest(name, known)))
    return {name: known[name]}


def count_of(flag: str, text: str | None, usual: T, most: int, advice: str = "") -> int | T:
    """What an option says that counts something, from 1."""
    if text is None:
        return usual
    number = whole_number(text, 1, most)
    if number is None:
        raise BadInput(Problem(flag, text, say("cli.a-count", most=most), advice))
    return number


def jobs(text: str | None) -> int:
    """What `--jobs` says; one a core that this process may use."""
    if text is None:
        return len(os.sched_getaffinity(0)) if hasattr(os, "sched_getaffinity") else os.cpu_count() or 1
    number = whole_number(text, 1, JOBS_MAX)
    if number is None:
        expected = say("errors.a-number-between", least=1, most=JOBS_MAX)
        raise BadInput(Problem("--jobs", text, expected, say("cli.jobs-advice")))
    return number


JOBS_MAX = 64
JOBS = Argument("--jobs", later("usage.jobs"), "N")
LEVEL = Argument("LEVEL", later("usage.level"))
STRATEGY = Argument("--strategy", later("usage.strategy"), "S")
KNOB = Argument("--knob", later("usage.knob"), "KEY=VALUE", many=True)
SEED = Argument("--seed", later("usage.seed"), "WORD")
SEED_PER = Argument("--seed-per", later("usage.seed-per"), "NAME")
MOVE = Argument("--move", later("usage.move"), "MOVE", many=True)
MOVES = Argument("--moves", later("usage.moves-file"), "FILE")
PLAY = Argument("--play", later("usage.own-play"), "NAME")
JSON = Argument("--json", later("usage.json"))
SAVES = Argument("--saves", later("usage.saves"), "DIR")
LEVELS = Argument("--levels", later("usage.more-levels"), "DIR")
INK = Argument("--ink", later("usage.ink"), "INK")
LANG = Argument("--lang", later("words.help-lang"), "LANG")  # every command takes it: `app.py`
VERSION = Argument("--version", later("usage.version"))
HELP = Argument("--help", later("usage.help"))
EVERYWHERE = (VERSION, HELP)


# ── From declared arguments to parsed options, and to a help text that fits on one screen.
#
# argparse does the splitting; its own help and its own way out are not used, since every error of ours says the
# thing, the value, what was expected and the next step, and every help ends with examples.


class _Parser(argparse.ArgumentParser):
    def error(self, message: str) -> NoReturn:
        if missing := re.fullmatch("the following arguments are required: (.+)", message):
            told = say("cli.required", names=missing[1])
        elif bare := re.fullmatch("argument (.+): expected one argument", message):
            told = say("cli.needs-value", option=bare[1])
        else:
            told = message  # argparse hands on nothing but its text
        raise CapgameError(say("cli.see-help", prog=self.prog, message=told))


def parse(program: str, declared: Sequence[Argument], words: Sequence[str]) -> argparse.Namespace:
    """The options in `words`; anything that is not declared is refused with the nearest name."""
    parser = _Parser(prog=program, add_help=False, allow_abbrev=False)
    for argument in (*declared, *EVERYWHERE):
        declare(parser, argument)
    if asked_for := _asked_instead(words):
        return argparse.Namespace(**{"help": False, "version": False, asked_for: True})
    options, rest = parser.parse_known_args(words)
    if rest:
        known = [argument.name for argument in (*declared, *EVERYWHERE)]
        raise BadInput(Problem(program, rest[0], say("cli.an-argument"), nearest(rest[0], known)))
    _refuse_nothing(declared, options)
    return options


def _refuse_nothing(declared: Sequence[Argument], options: argparse.Namespace) -> None:
    """`--seed "$SEED"` with no such variable is a mistake, not a wish for the default."""
    for argument in declared:
        given = getattr(options, argument.key)
        if given == "" or (argument.many and "" in given):
            expected = argument.value or say("cli.given")
            raise BadInput(Problem(argument.name, "", expected, say("cli.empty-advice"), missing=not argument.value))


def declare(parser: argparse.ArgumentParser, argument: Argument) -> argparse.Action:
    if argument.positional:
        nargs = "*" if argument.many else "?" if argument.optional else None
        return parser.add_argument(argument.key, metavar=argument.name, nargs=nargs, help=argument.help)
    if not argument.value:
        return parser.add_argument(argument.name, action="store_true", help=argument.help)
    if argument.many:
        return parser.add_argument(
            argument.name, action="append", default=[], metavar=argument.value, help=argument.help
        )
    return parser.add_argument(argument.name, metavar=argument.value, help=argument.help)


def _asked_instead(words: Sequence[str]) -> str | None:
    """`help` or `version`, which need no other argument to be there or to be right."""
    for word in words:
        if word in {"--help", "-h"}:
            return "help"
        if word == "--version":
            return "version"
    return None


def help_text(
    program: str, summary: str, declared: Sequence[Argument], examples: Sequence[str], about: Sequence[str] = ()
) -> str:
    """What the command does, what else must be known, its arguments, two examples."""
    places = [_place(argument) for argument in declared if argument.positional]
    usage = " ".join([program, *places, say("cli.options")])
    everywhere = ", ".join(argument.shown for argument in EVERYWHERE), say("usage.version-or-help")
    shown = columns([*((argument.shown, argument.help) for argument in declared if argument.listed), everywhere])
    return "\n".join(
        [
            usage,
            str(summary),
            *map(str, about),
            "",
            *shown,
            "",
            say("usage.examples"),
            *(f"  {example}" for example in examples),
        ]
    )


def _place(argument: Argument) -> str:
    if argument.many:
        return f"[{argument.name}...]"
    return f"[{argument.name}]" if argument.optional else argument.name


def columns(rows: Sequence[tuple[str, str]]) -> list[str]:
    width = max(len(left) for left, _ in rows)
    return [f"  {left:<{width}}  {right}" for left, right in rows]
