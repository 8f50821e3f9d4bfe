"""The entry point: finds the command, runs it, and turns errors into exit codes.

1. A command's module is imported only when that command runs, which keeps start-up fast.
2. Results go to standard output, everything else to standard error.
3. A traceback means a bug in capgame. Bad input raises a `CapgameError`, which carries its exit code.
4. The exit code and the files written do not depend on whether anybody reads the output.
"""

from __future__ import annotations

import os
import sys
import traceback
from collections.abc import Sequence
from importlib import import_module

from capgame import __version__
from capgame.cli import arguments
from capgame.cli.arguments import EXIT_INTERRUPTED
from capgame.cli.ascii_fallback import replace_unencodable, use_locale_encoding
from capgame.cli.language import choose_language
from capgame.cli.load_option import apply_load_option
from capgame.cli.output import print_error
from capgame.cli.outputs import check_declared_outputs
from capgame.cli.streams import guarded_streams, is_broken_pipe
from capgame.errors import BadInput, CapgameError, Crashed, Problem, Undecided, suggest_name
from capgame.i18n import set_language, tr, tr_lazy
from capgame.runtime import gc
from capgame.runtime.user_errors import printing_notices_with

COMPLETION_VARIABLE = "_ARGCOMPLETE"  # set by the shell when it requests completions

# Each group's heading, and its commands with their summaries, in the order of `capgame --help`.
COMMAND_GROUPS = (
    (
        tr_lazy("usage.group-play"),
        {
            "play": tr_lazy("usage.play"),
            "tutorial": tr_lazy("usage.tutorial"),
            "week": tr_lazy("usage.week"),
            "tonight": tr_lazy("usage.tonight"),
            "playground": tr_lazy("usage.playground"),
            "save": tr_lazy("usage.save"),
        },
    ),
    (
        tr_lazy("usage.group-share"),
        {
            "replay": tr_lazy("usage.replay"),
            "report": tr_lazy("usage.report"),
            "try": tr_lazy("usage.try"),
            "diff": tr_lazy("usage.diff"),
            "rank": tr_lazy("usage.rank"),
        },
    ),
    (
        tr_lazy("usage.group-simulate"),
        {
            "run": tr_lazy("usage.run"),
            "frontier": tr_lazy("usage.frontier"),
            "sweep": tr_lazy("usage.sweep"),
            "soak": tr_lazy("usage.soak"),
            "break": tr_lazy("usage.break"),
        },
    ),
    (
        tr_lazy("usage.group-author"),
        {
            "new": tr_lazy("usage.new"),
            "edit": tr_lazy("usage.edit"),
            "lint": tr_lazy("usage.lint"),
            "schema": tr_lazy("usage.schema"),
        },
    ),
    (
        tr_lazy("usage.group-systems"),
        {
            "check": tr_lazy("usage.check"),
            "test": tr_lazy("usage.test"),
        },
    ),
    (
        tr_lazy("usage.group-host"),
        {
            "serve": tr_lazy("usage.serve"),
            "site": tr_lazy("usage.site"),
        },
    ),
    (
        tr_lazy("usage.group-reference"),
        {
            "docs": tr_lazy("usage.docs"),
            "levels": tr_lazy("usage.levels"),
            "strategies": tr_lazy("usage.strategies"),
            "faults": tr_lazy("usage.faults"),
            "moves": tr_lazy("usage.moves"),
            "completion": tr_lazy("usage.completion"),
            "words": tr_lazy("usage.words"),
        },
    ),
)
# `load_command` finds each command's `NAME_COMMAND` in `commands/NAME.py`.
COMMANDS = {name: summary for _, group in COMMAND_GROUPS for name, summary in group.items()}
COMMAND_MODULES = {"break": "break_claim", "try": "try_run"}  # these two names are Python keywords
GAME_ARGUMENTS = (arguments.SAVES, arguments.LEVELS, arguments.LOAD, arguments.INK, arguments.LANG)
EXAMPLES = ("capgame", "capgame play sold-out", 'capgame run first-cut --move "16s route eu n1"')


def run(argv: Sequence[str], language: str = "") -> int:
    """Run a command line and return its exit code.

    `language` overrides the usual choice. The game passes it to get translated messages from `--json`.
    """
    for stream in (sys.stdout, sys.stderr):
        use_locale_encoding(stream)
        replace_unencodable(stream)
    if COMPLETION_VARIABLE in os.environ:
        return _answer_completion()
    with guarded_streams() as stdout, printing_notices_with(print_error):
        code = _run_reporting_errors(argv, language)
        stdout.flush()
        if stdout.error is None or is_broken_pipe(stdout.error):
            return code
        print_error(tr("cli.stdout-failed", strerror=stdout.error.strerror or stdout.error))
        return code or CapgameError.exit_code  # the results are lost, so this is no success


def _run_reporting_errors(argv: Sequence[str], language: str) -> int:
    try:
        chosen, argv = choose_language(argv)
        set_language(language or chosen)
        return _dispatch(argv)
    except CapgameError as error:
        print_error(str(error))
        return error.exit_code
    except KeyboardInterrupt:
        print_error(tr("cli.interrupted"))
        return EXIT_INTERRUPTED
    except OSError as error:  # such as a full disk under a temporary file; named files have errors of their own
        print_error(tr("crashes.system-error", error=error))
        return CapgameError.exit_code
    except MemoryError:
        pass  # the traceback keeps the memory alive, so report it after this clause
    except Exception as error:  # Python's own exit code would be 1, which here means "invalid"
        print_error(_describe_crash(error))
        return Crashed.exit_code
    print_error(tr("cli.no-memory"))
    return Undecided.exit_code


def _describe_crash(error: Exception) -> str:
    from capgame.runtime.user_errors import as_user_error

    return str(as_user_error(error) or tr("cli.crashed", name=type(error).__name__, traceback=traceback.format_exc()))


def _dispatch(argv: Sequence[str]) -> int:
    if not argv or argv[0].startswith("-"):
        return _run_game(argv)
    name, *rest = argv
    if name not in COMMANDS:
        raise BadInput(Problem("capgame", name, tr("cli.a-command"), suggest_name(name, COMMANDS)))
    program = f"capgame {name}"
    command = load_command(name)
    if command.main is not None:
        return command.main(rest)
    options = arguments.parse_arguments(program, command.arguments, rest)
    if options.help:
        print(arguments.help_text(program, COMMANDS[name], command.arguments, command.examples, command.about))
    elif options.version:
        print(f"capgame {__version__}")
    else:
        check_declared_outputs(command.arguments, options)
        return command.run(apply_load_option(options))
    return 0


def _run_game(argv: Sequence[str]) -> int:
    try:
        options = arguments.parse_arguments("capgame", GAME_ARGUMENTS, argv)
    except BadInput:
        command = next((word for word in argv if word in COMMANDS), None)
        if command is None:
            raise
        advice = tr("cli.command-first", command=command)
        raise BadInput(Problem("capgame", command, tr("cli.an-option"), advice)) from None
    if options.help:
        print(_overview_text())
    elif options.version:
        print(f"capgame {__version__}")
    else:
        with gc.gc_paused():
            from capgame.cli.terminal import open_game
        return open_game(apply_load_option(options))
    return 0


def _answer_completion() -> int:
    from capgame.cli import completion

    completion.answer_completion_request(COMMANDS, GAME_ARGUMENTS, lambda name: load_command(name).arguments)
    return 0


def load_command(name: str) -> arguments.CliCommand:
    module = f"capgame.cli.commands.{COMMAND_MODULES.get(name, name)}"
    if module not in sys.modules:
        with gc.loading_code():
            import_module(module)
    command: arguments.CliCommand = getattr(sys.modules[module], f"{name.upper()}_COMMAND")
    return command


def _overview_text() -> str:
    command_lines = dict(zip(COMMANDS, arguments.format_columns([*COMMANDS.items()]), strict=True))
    options = [(argument.usage, argument.help) for argument in (*GAME_ARGUMENTS, *arguments.GLOBAL_ARGUMENTS)]
    sections = [
        [tr("usage.the-game"), tr("usage.the-rest")],
        *([str(heading), *(command_lines[name] for name in group)] for heading, group in COMMAND_GROUPS),
        [tr("usage.options"), *arguments.format_columns(options)],
        [tr("usage.examples"), *(f"  {example}" for example in EXAMPLES)],
    ]
    return "\n\n".join("\n".join(lines) for lines in sections)
