"""Declarations of commands and arguments, from which both the parser and `--help` are generated.

argparse only splits the command line. Its help and its error exit are not used, because capgame's errors name the
value, what was expected and the next step, and its help ends with examples.
"""

from __future__ import annotations

import argparse
import os
import re
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from pathlib import Path
from typing import NoReturn

from capgame.errors import BadInput, CapgameError, Problem, suggest_name
from capgame.i18n import tr, tr_lazy
from capgame.runtime.file_kinds import FileKind
from capgame.values.units import parse_whole_number, read_integer


@dataclass(frozen=True, slots=True)
class CliArgument:
    """One argument. A name without dashes is positional; an option without a `metavar` is a switch."""

    name: str  # "--knob", "LEVEL"
    help: str  # one line of at most 56 characters
    metavar: str = ""  # the value's placeholder in the help: "KEY=VALUE"
    repeatable: bool = False  # an option that may be repeated, or a positional that takes any number of values
    optional: bool = False  # a positional that may be omitted
    listed: bool = True  # shown in `--help`, which is limited to one screen; the man page shows all
    writes: FileKind | None = None  # what the command writes to the path that it names; see `outputs.py`

    @property
    def positional(self) -> bool:
        return not self.name.startswith("-")

    @property
    def may_name_input(self) -> bool:
        """Whether its value can be a file that the command reads.

        `LEVEL` is left out, because an id may equal the name of an output. A level file is of another kind anyway.
        """
        if self.writes is not None or self.name == "LEVEL":
            return False
        return self.positional or self.metavar.startswith(("FILE", "LEVEL"))

    @property
    def dest(self) -> str:
        """The attribute that holds its value in the parsed options."""
        return self.name.lstrip("-").replace("-", "_").replace("|", "_or_").lower()

    @property
    def usage(self) -> str:
        return f"{self.name} {self.metavar}".rstrip()


@dataclass(frozen=True, slots=True)
class CliCommand:
    """A command's arguments, its usage examples, and `run`, which returns the exit code."""

    arguments: tuple[CliArgument, ...]
    examples: tuple[str, ...]
    run: Callable[[argparse.Namespace], int]
    about: tuple[str, ...] = ()  # extra lines for `--help`
    main: Callable[[Sequence[str]], int] | None = None  # replaces parsing and `run`, to mimic another tool


def select_one_or_all[T](kind: str, name: str | None, known: Mapping[str, T]) -> dict[str, T]:
    """Return the entry called `name`, or all entries if it is None. Raises BadInput for an unknown name."""
    if name is None:
        return dict(known)
    if name not in known:
        raise BadInput(Problem(kind, name, tr(f"cli.a-{kind}"), suggest_name(name, known)))
    return {name: known[name]}


def parse_count[T](flag: str, text: str | None, default: T, maximum: int) -> int | T:
    """Parse a whole number from 1 to `maximum`; return `default` if the option is absent. Raises BadInput."""
    return default if text is None else read_integer(text, 1, maximum, flag)


def level_folders(options: argparse.Namespace) -> tuple[Path, ...]:
    """Return the folders that `--levels` adds to the shipped levels."""
    return tuple(Path(folder) for folder in options.levels or () if folder)


def available_cores() -> int:
    return os.process_cpu_count() or 1


def parse_jobs(text: str | None) -> int:
    """Parse `--jobs`. The default is one for each core."""
    if text is None:
        return available_cores()
    number = parse_whole_number(text, 1, MAX_JOBS)
    if number is None:
        expected = tr("errors.a-number-between", least=1, most=MAX_JOBS)
        raise BadInput(Problem("--jobs", text, expected, tr("cli.jobs-advice")))
    return number


MAX_JOBS = 64
JOBS = CliArgument("--jobs", tr_lazy("usage.jobs"), "N")
LEVEL = CliArgument("LEVEL", tr_lazy("usage.level"))
STRATEGY = CliArgument("--strategy", tr_lazy("usage.strategy"), "S")
KNOB = CliArgument("--knob", tr_lazy("usage.knob"), "KEY=VALUE", repeatable=True)
SEED = CliArgument("--seed", tr_lazy("usage.seed"), "WORD")
SEED_PER = CliArgument("--seed-per", tr_lazy("usage.seed-per"), "NAME")
CAUSE = CliArgument("--cause", tr_lazy("drill.usage-cause"), "NAME")
MOVE = CliArgument("--move", tr_lazy("usage.move"), "MOVE", repeatable=True)
MOVES = CliArgument("--moves", tr_lazy("usage.moves-file"), "FILE")
PLAY = CliArgument("--play", tr_lazy("usage.own-play"), "NAME")
BACKEND = CliArgument("--backend", tr_lazy("real.usage-backend"), "NAME")
JSON = CliArgument("--json", tr_lazy("usage.json"))
SAVES = CliArgument("--saves", tr_lazy("usage.saves"), "DIR")
LEVELS = CliArgument("--levels", tr_lazy("usage.more-levels"), "DIR", repeatable=True)
LOAD = CliArgument("--load", tr_lazy("usage.load"), "FILE.py", repeatable=True)  # see `load_option.py`
INK = CliArgument("--ink", tr_lazy("usage.ink"), "INK")
LANG = CliArgument("--lang", tr_lazy("words.help-lang"), "LANG")  # accepted by every command: see `language.py`
VERSION = CliArgument("--version", tr_lazy("usage.version"))
HELP = CliArgument("--help", tr_lazy("usage.help"))
GLOBAL_ARGUMENTS = (VERSION, HELP)


class _RaisingParser(argparse.ArgumentParser):
    def error(self, message: str) -> NoReturn:
        if missing := re.fullmatch("the following arguments are required: (.+)", message):
            problem = tr("cli.required", names=missing[1])
        elif bare := re.fullmatch("argument (.+): expected one argument", message):
            problem = tr("cli.needs-value", option=bare[1])
        else:
            problem = message  # argparse provides only this text
        raise CapgameError(tr("cli.see-help", prog=self.prog, message=problem))


def parse_arguments(program: str, declared: Sequence[CliArgument], argv: Sequence[str]) -> argparse.Namespace:
    """Parse `argv`. An undeclared argument raises BadInput, which suggests the closest name."""
    parser = _RaisingParser(prog=program, add_help=False, allow_abbrev=False)
    for argument in (*declared, *GLOBAL_ARGUMENTS):
        add_to_parser(parser, argument)
    if requested := _help_or_version(argv):
        return argparse.Namespace(**{"help": False, "version": False, requested: True})
    options, rest = parser.parse_known_args(argv)
    if rest:
        known = [argument.name for argument in (*declared, *GLOBAL_ARGUMENTS)]
        raise BadInput(Problem(program, rest[0], tr("cli.an-argument"), suggest_name(rest[0], known)))
    _reject_empty_values(declared, options)
    options.argv = tuple(argv)
    return options


def _reject_empty_values(declared: Sequence[CliArgument], options: argparse.Namespace) -> None:
    """Reject empty values: `--seed "$SEED"` with an unset variable is a mistake, not a request for the default."""
    for argument in declared:
        value = getattr(options, argument.dest)
        if value == "" or (argument.repeatable and "" in value):
            expected = argument.metavar or tr("cli.given")
            raise BadInput(Problem(argument.name, "", expected, tr("cli.empty-advice"), missing=not argument.metavar))


def add_to_parser(parser: argparse.ArgumentParser, argument: CliArgument) -> argparse.Action:
    if argument.positional:
        nargs = None
        if argument.repeatable:
            nargs = "*"
        elif argument.optional:
            nargs = "?"
        return parser.add_argument(argument.dest, metavar=argument.name, nargs=nargs, help=argument.help)
    if not argument.metavar:
        return parser.add_argument(argument.name, action="store_true", help=argument.help)
    if argument.repeatable:
        return parser.add_argument(
            argument.name, action="append", default=[], metavar=argument.metavar, help=argument.help
        )
    return parser.add_argument(argument.name, metavar=argument.metavar, help=argument.help)


def _help_or_version(argv: Sequence[str]) -> str | None:
    """Return "help" or "version" if one is requested. Both work even if other arguments are missing or wrong."""
    for word in argv:
        if word in {"--help", "-h"}:
            return "help"
        if word == "--version":
            return "version"
    return None


def help_text(
    program: str, summary: str, declared: Sequence[CliArgument], examples: Sequence[str], about: Sequence[str] = ()
) -> str:
    """Return a command's `--help`: usage, summary, notes, arguments and examples."""
    positionals = [_positional_usage(argument) for argument in declared if argument.positional]
    usage = " ".join([program, *positionals, tr("cli.options")])
    global_row = ", ".join(argument.usage for argument in GLOBAL_ARGUMENTS), tr("usage.version-or-help")
    table = format_columns([*((argument.usage, argument.help) for argument in declared if argument.listed), global_row])
    return "\n".join(
        [
            usage,
            str(summary),
            *map(str, about),
            "",
            *table,
            "",
            tr("usage.examples"),
            *(f"  {example}" for example in examples),
        ]
    )


def _positional_usage(argument: CliArgument) -> str:
    if argument.repeatable:
        return f"[{argument.name}...]"
    return f"[{argument.name}]" if argument.optional else argument.name


def format_columns(rows: Sequence[tuple[str, str]]) -> list[str]:
    width = max(len(left) for left, _ in rows)
    return [f"  {left:<{width}}  {right}" for left, right in rows]


EXIT_INTERRUPTED = 130
