"""Shell completion of commands, options and their values, built on argcomplete.

On each Tab the shell runs capgame with `_ARGCOMPLETE` set, and `answer_completion_request` replies.
"""

from __future__ import annotations

import argparse
import os
from collections.abc import Callable, Iterable, Mapping
from typing import Any

import argcomplete
from argcomplete.completers import FilesCompleter

from capgame.cli.arguments import GLOBAL_ARGUMENTS, CliArgument, add_to_parser
from capgame.errors import CapgameError
from capgame.i18n import tr_lazy
from capgame.levels.editions import PIN_SEPARATOR

SHELL_SETUP = {
    "bash": ("~/.bashrc", 'eval "$(capgame completion bash)"'),
    "zsh": (tr_lazy("cli.completion-zsh"), 'eval "$(capgame completion zsh)"'),
    # fish gets a completions file, because without one it would add every command's options from the man page.
    "fish": ("~/.config/fish/completions/capgame.fish", "capgame completion fish | source"),
}

NameCompleter = Callable[[argparse.Namespace], Iterable[str]]


def answer_completion_request(
    commands: Mapping[str, str],
    game_arguments: Iterable[CliArgument],
    arguments_of: Callable[[str], Iterable[CliArgument]],
) -> None:
    """Send the completions to the shell and exit the process."""
    parser = argparse.ArgumentParser("capgame", add_help=False)
    _add_arguments(parser, game_arguments)
    subparsers = parser.add_subparsers()
    line = os.environ.get("COMP_LINE", "").split()
    for name, summary in commands.items():
        command = subparsers.add_parser(name, help=summary, add_help=False)
        if name in line:  # avoids importing the other commands
            _add_arguments(command, arguments_of(name))
    argcomplete.autocomplete(parser, always_complete_options=False)


def _add_arguments(parser: argparse.ArgumentParser, arguments: Iterable[CliArgument]) -> None:
    for argument in (*arguments, *GLOBAL_ARGUMENTS):
        add_to_parser(parser, argument).completer = _make_completer(argument)  # type: ignore[attr-defined]


def _make_completer(argument: CliArgument) -> Callable[..., Iterable[str]]:
    metavar = argument.name if argument.positional else argument.metavar
    names = NAME_COMPLETERS.get(argument.name)
    files = FilesCompleter() if set(metavar.split("|")) & FILE_METAVARS else None

    def complete(prefix: str, parsed_args: argparse.Namespace, **_: Any) -> Iterable[str]:
        try:
            known = names(parsed_args) if names else ()
        except CapgameError:  # an unreadable level; the command itself will report it
            known = ()
        if names is _level_names and PIN_SEPARATOR in prefix:
            return _edition_names(prefix.partition(PIN_SEPARATOR)[0])
        return [*known, *(files(prefix=prefix) if files else ())]

    return complete


def _level_names(options: argparse.Namespace) -> Iterable[str]:
    from capgame.cli.arguments import level_folders
    from capgame.levels.discovery import PUZZLE_FOLDER, level_files, shipped_folder

    extra_folders = level_folders(options) if getattr(options, "levels", None) else ()
    folders = [
        candidate for folder in (*extra_folders, shipped_folder()) for candidate in (folder, folder / PUZZLE_FOLDER)
    ]
    return [path.stem for candidate in folders for path in level_files(candidate)]


def _edition_names(level: str) -> Iterable[str]:
    from capgame.levels.catalogue import shipped_editions

    try:
        return [edition.name for edition in shipped_editions(level)]
    except CapgameError:
        return ()


def _play_names(options: argparse.Namespace) -> Iterable[str]:
    from capgame.cli.run_options import load_level

    return [play.name for play in load_level(options).plays]


def _strategy_names(options: argparse.Namespace) -> Iterable[str]:
    from capgame.cli.run_options import load_level
    from capgame.strategies import STRATEGIES

    offers = load_level(options).offers if getattr(options, "level", None) else ()
    return dict.fromkeys((*(offer.name for offer in offers), *STRATEGIES))


def _backend_names(_: argparse.Namespace) -> Iterable[str]:
    from capgame.game.real import BACKENDS, SIMULATOR

    return SIMULATOR, *BACKENDS


def _model_names(_: argparse.Namespace) -> Iterable[str]:
    from capgame.checkers.models import MODELS

    return MODELS


def _fault_names(_: argparse.Namespace) -> Iterable[str]:
    from capgame.sim.nemesis.kinds import FAULTS

    return FAULTS


def _move_names(_: argparse.Namespace) -> Iterable[str]:
    from capgame.sim.moves import VERBS

    return VERBS


def _ink_names(_: argparse.Namespace) -> Iterable[str]:
    from capgame.render.glyphs import RenderMode

    return list(RenderMode)


def _shell_names(_: argparse.Namespace) -> Iterable[str]:
    return SHELL_SETUP


FILE_METAVARS = {"LEVEL", "FILE", "FILE.py", "FILE.yaml", "DIR", "PATH", "HISTORY", "RUN", "A", "B", "CODE"}
NAME_COMPLETERS: Mapping[str, NameCompleter] = {
    "LEVEL": _level_names,
    "PATH": _level_names,
    "--like": _level_names,
    "--play": _play_names,
    "--strategy": _strategy_names,
    "STRATEGY": _strategy_names,
    "--backend": _backend_names,
    "--model": _model_names,
    "FAULT": _fault_names,
    "MOVE": _move_names,
    "--ink": _ink_names,
    "SHELL": _shell_names,
}
