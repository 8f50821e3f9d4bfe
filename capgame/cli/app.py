"""The tree of commands, and the exit codes.

Rules:
1. A command's module is imported only when it is asked for: `capgame --version` takes no time.
2. Standard output carries the answer, standard error everything else.
3. A traceback is a bug of ours: what the outside did wrong is a `CapgameError`, and that knows its exit code.
"""

from __future__ import annotations

import errno
import os
import sys
import traceback
from collections.abc import Sequence
from importlib import import_module

from capgame import __version__, garbage
from capgame.cli import arguments, language
from capgame.cli.output import complain
from capgame.errors import BadInput, CapgameError, Crashed, Problem, Undecided, nearest
from capgame.words import speak

INTERRUPTED = 130
COMPLETING = "_ARGCOMPLETE"  # a shell asks what may come next on its command line

# Each is a `Command` of its name, in a module of that name or of the one below.
COMMANDS = {
    "play": "The game, straight to the briefing of that level.",
    "week": "A week on call: seven nights, one budget, and debts that come back.",
    "tonight": "Tonight's night of the week, the same for everybody.",
    "run": "One headless run; prints its postmortem.",
    "frontier": "Every offered strategy, left alone on one seed, side by side.",
    "replay": "Run a saved run again and compare: nothing it claims is believed.",
    "rank": "Verify many runs, and put them in order.",
    "report": "A run to show: a page that plays it back, a card, a text, a cast.",
    "try": "The night of somebody else's run, and then both side by side.",
    "diff": "Two runs: when they part, and what each has won and lost by it.",
    "save": "Progress and playgrounds as one file, to take to another machine.",
    "serve": "The game in browsers, for a class or a team.",
    "site": "The whole game as static files, for any web server.",
    "check": "Judge a history that any system recorded.",
    "test": "Your own nodes, in any language, tested as Maelstrom does it.",
    "playground": "A cluster to break and mend as you like; saved as a level.",
    "lint": "Do levels teach what they say? They are played, also wrongly.",
    "sweep": "Levels on many nights, with every offer and a range of knobs.",
    "soak": "A hunt for broken promises: random faults against claims.",
    "break": "The cheapest faults that make a cluster's claim false.",
    "edit": "Write a level, and see what it means while you type.",
    "new": "A level to begin with, which can be won; or a first node.",
    "docs": "The manual: how levels are written, how histories are judged.",
    "schema": "The JSON Schema of levels, for editors.",
    "words": "How far each translation is; the files of a new one.",
    "completion": "What makes your shell complete commands, options and levels.",
    "levels": "The levels there are.",
    "strategies": "The strategies there are, and their knobs.",
    "faults": "What a level's script can do to a cluster.",
    "moves": "What an operator can do about it.",
}
MODULES = {
    "tonight": "week",
    "break": "attack",
    **dict.fromkeys(("rank", "try", "diff"), "replay"),
    **dict.fromkeys(("new", "schema"), "edit"),
    "docs": "manual",
    "words": "translations",
    **dict.fromkeys(("levels", "strategies", "faults", "moves"), "registries"),
}
# Commands that share a line of the overview.
TOGETHER = {
    ("play", "week", "tonight", "playground"): "a level; seven nights; one; a sandbox.",
    ("check", "test"): "judge any system's history; run nodes written for Maelstrom.",
    ("run", "frontier"): "one run and its postmortem; every strategy on one night.",
    ("replay", "report"): "is a saved run what it claims; the same as a page to show.",
    ("rank", "try", "diff"): "many runs in order; a run's night for you; two runs compared.",
    ("sweep", "soak", "break"): "many nights and knobs; which promises break, and how.",
    ("save", "serve", "site"): "progress as a file; browsers, served or static.",
    ("edit", "new", "lint", "schema"): "write levels; begin one; test one; for editors.",
    ("docs", "words", "completion"): "the manual; translations; tab in your shell.",
    ("levels", "strategies", "faults", "moves"): "what there is of each.",
}
GAME = (arguments.SAVES, arguments.LEVELS, arguments.INK, arguments.LANG)
EXAMPLES = ("capgame", 'capgame run first-cut --move "16s route eu n1"')


def run(words: Sequence[str]) -> int:
    """Do what the words say; the exit code is the answer."""
    _never_fail_to_print()
    if COMPLETING in os.environ:
        return _complete()
    try:
        spoken, words = language.chosen(words)
        speak(spoken)
        code = _dispatch(words)
        sys.stdout.flush()
    except CapgameError as error:
        complain(str(error))
        return error.exit_code
    except KeyboardInterrupt:
        complain("interrupted")
        return INTERRUPTED
    except OSError as error:  # files are answered for where they are opened: this is standard output
        _say_no_more()
        if _reader_has_left(error):
            return 0
        complain(f"standard output: {error.strerror or error}")
        return CapgameError.exit_code
    except MemoryError:
        pass  # it holds on to what filled the memory: only after this clause is there room for a message
    except Exception as error:  # Python would exit with 1, which is an answer here
        complain(f"{traceback.format_exc()}capgame has crashed, which is a bug of ours: {type(error).__name__}")
        return Crashed.exit_code
    else:
        return code
    complain("there was not enough memory: allow more (ulimit -v), or ask for less at once")
    return Undecided.exit_code


def _reader_has_left(error: OSError) -> bool:
    """`capgame levels | head -1`: who reads has what they wanted. Windows may call that an invalid argument."""
    return isinstance(error, BrokenPipeError) or (sys.platform == "win32" and error.errno == errno.EINVAL)


def _say_no_more() -> None:
    """Python flushes at its exit what could not be printed, and would complain."""
    os.dup2(os.open(os.devnull, os.O_WRONLY), sys.stdout.fileno())


def _never_fail_to_print() -> None:
    """A glyph that the locale lacks becomes a question mark, not an error."""
    for stream in (sys.stdout, sys.stderr):
        if hasattr(stream, "reconfigure"):
            stream.reconfigure(errors="replace")


def _dispatch(words: Sequence[str]) -> int:
    if not words or words[0].startswith("-"):
        return _game(words)
    name, *rest = words
    if name not in COMMANDS:
        raise BadInput(Problem("capgame", name, "a command", nearest(name, COMMANDS)))
    program = f"capgame {name}"
    command = command_of(name)
    if command.main is not None:
        return command.main(rest)
    options = arguments.parse(program, command.arguments, rest)
    if options.help:
        print(arguments.help_text(program, COMMANDS[name], command.arguments, command.examples, command.about))
    elif options.version:
        print(f"capgame {__version__}")
    else:
        return command.act(options)
    return 0


def _game(words: Sequence[str]) -> int:
    try:
        options = arguments.parse("capgame", GAME, words)
    except BadInput:
        command = next((word for word in words if word in COMMANDS), None)
        if command is None:
            raise
        advice = f"a command comes first: capgame {command} [options]"
        raise BadInput(Problem("capgame", command, "an option", advice)) from None
    if options.help:
        print(_overview())
    elif options.version:
        print(f"capgame {__version__}")
    else:
        with garbage.ignored():
            from capgame.cli.play import open_game
        return open_game(options)
    return 0


def _complete() -> int:
    from capgame.cli import completion

    completion.answer(COMMANDS, GAME, lambda name: command_of(name).arguments)
    return 0


def command_of(name: str) -> arguments.Command:
    with garbage.ignored():
        module = import_module(f"capgame.cli.{MODULES.get(name, name)}")
    command: arguments.Command = getattr(module, f"{name.upper()}_COMMAND")
    return command


def _overview() -> str:
    usage = [
        "capgame [options]            the game",
        "capgame COMMAND [options]    everything else, without a terminal",
    ]
    options = [(argument.shown, argument.help) for argument in (*GAME, *arguments.EVERYWHERE)]
    examples = [f"  {example}" for example in EXAMPLES]
    shared = [f"  {', '.join(names)}: {what}" for names, what in TOGETHER.items()]
    alone = [row for row in COMMANDS.items() if not any(row[0] in names for names in TOGETHER)]
    commands = [*(arguments.columns(alone) if alone else ()), *shared]
    parts = (usage, commands, arguments.columns(options), ["examples:", *examples])
    return "\n\n".join("\n".join(part) for part in parts)
