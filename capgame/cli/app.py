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
from capgame.words import later, say, speak

INTERRUPTED = 130
COMPLETING = "_ARGCOMPLETE"  # a shell asks what may come next on its command line

# Each is a `Command` of its name, in a module of that name or of the one below.
COMMANDS = {
    "play": later("usage.play"),
    "week": later("usage.week"),
    "tonight": later("usage.tonight"),
    "run": later("usage.run"),
    "frontier": later("usage.frontier"),
    "replay": later("usage.replay"),
    "rank": later("usage.rank"),
    "report": later("usage.report"),
    "try": later("usage.try"),
    "diff": later("usage.diff"),
    "save": later("usage.save"),
    "serve": later("usage.serve"),
    "site": later("usage.site"),
    "check": later("usage.check"),
    "test": later("usage.test"),
    "playground": later("usage.playground"),
    "lint": later("usage.lint"),
    "sweep": later("usage.sweep"),
    "soak": later("usage.soak"),
    "break": later("usage.break"),
    "edit": later("usage.edit"),
    "new": later("usage.new"),
    "docs": later("usage.docs"),
    "schema": later("usage.schema"),
    "words": later("usage.words"),
    "completion": later("usage.completion"),
    "levels": later("usage.levels"),
    "strategies": later("usage.strategies"),
    "faults": later("usage.faults"),
    "moves": later("usage.moves"),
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
    ("play", "week", "tonight", "playground"): later("usage.all-play"),
    ("check", "test"): later("usage.all-check"),
    ("run", "frontier"): later("usage.all-run"),
    ("replay", "report"): later("usage.all-replay"),
    ("rank", "try", "diff"): later("usage.all-rank"),
    ("sweep", "soak", "break"): later("usage.all-sweep"),
    ("save", "serve", "site"): later("usage.all-save"),
    ("edit", "new", "lint", "schema"): later("usage.all-edit"),
    ("docs", "words", "completion"): later("usage.all-docs"),
    ("levels", "strategies", "faults", "moves"): later("usage.all-levels"),
}
GAME = (arguments.SAVES, arguments.LEVELS, arguments.INK, arguments.LANG)
EXAMPLES = ("capgame", 'capgame run first-cut --move "16s route eu n1"')


def run(words: Sequence[str], spoken: str = "") -> int:
    """Do what the words say; the exit code is the answer. The game, where it reads `--json`, says what is `spoken`."""
    _never_fail_to_print()
    if COMPLETING in os.environ:
        return _complete()
    try:
        chosen, words = language.chosen(words)
        speak(spoken or chosen)
        code = _dispatch(words)
        sys.stdout.flush()
    except CapgameError as error:
        complain(str(error))
        return error.exit_code
    except KeyboardInterrupt:
        complain(say("cli.interrupted"))
        return INTERRUPTED
    except OSError as error:  # files are answered for where they are opened: this is standard output
        _say_no_more()
        if _reader_has_left(error):
            return 0
        complain(say("cli.stdout-failed", strerror=error.strerror or error))
        return CapgameError.exit_code
    except MemoryError:
        pass  # it holds on to what filled the memory: only after this clause is there room for a message
    except Exception as error:  # Python would exit with 1, which is an answer here
        complain(say("cli.crashed", name=type(error).__name__, traceback=traceback.format_exc()))
        return Crashed.exit_code
    else:
        return code
    complain(say("cli.no-memory"))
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
        raise BadInput(Problem("capgame", name, say("cli.a-command"), nearest(name, COMMANDS)))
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
        advice = say("cli.command-first", command=command)
        raise BadInput(Problem("capgame", command, say("cli.an-option"), advice)) from None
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
        say("usage.the-game"),
        say("usage.the-rest"),
    ]
    options = [(argument.shown, argument.help) for argument in (*GAME, *arguments.EVERYWHERE)]
    examples = [f"  {example}" for example in EXAMPLES]
    shared = [f"  {', '.join(names)}: {what}" for names, what in TOGETHER.items()]
    alone = [row for row in COMMANDS.items() if not any(row[0] in names for names in TOGETHER)]
    commands = [*(arguments.columns(alone) if alone else ()), *shared]
    parts = (usage, commands, arguments.columns(options), [say("usage.examples"), *examples])
    return "\n\n".join("\n".join(part) for part in parts)
