"""Checks the files that a command line asks for, before the command runs."""

from __future__ import annotations

import argparse
import os
from collections.abc import Iterator, Sequence

from capgame.cli.arguments import CliArgument
from capgame.errors import BadInput, Problem
from capgame.i18n import tr
from capgame.runtime.file_kinds import ANY_FILE, FileKind
from capgame.runtime.output_guard import check_output, is_stream


def check_declared_outputs(declared: Sequence[CliArgument], options: argparse.Namespace) -> None:
    """Raise BadInput if an argument that `writes` would destroy a file, or names the same one as another."""
    writers: dict[str, str] = {}  # by real path
    for argument in declared:
        if argument.writes is None:
            continue
        for path in _values(argument, options):
            check_command_output(path, argument.name, argument.writes, declared, options)
            other = writers.setdefault(os.path.realpath(path), argument.name)
            if other != argument.name and not is_stream(path):
                raise BadInput(Problem(argument.name, path, tr("outputs.unused", other=other), tr("cli.another-name")))


def check_command_output(
    path: str, name: str, kind: FileKind, declared: Sequence[CliArgument], options: argparse.Namespace
) -> None:
    """Check one output against the command's inputs. A command calls this for each file that it names itself."""
    inputs = [value for argument in declared if argument.may_name_input for value in _values(argument, options)]
    has_replace_option = hasattr(options, "replace")
    if has_replace_option and options.replace:
        kind = ANY_FILE
    check_output(path, name, kind, inputs, tr("cli.other-file-there") if has_replace_option else "")


def _values(argument: CliArgument, options: argparse.Namespace) -> Iterator[str]:
    value = getattr(options, argument.dest)
    if argument.repeatable:
        yield from value
    elif value is not None:
        yield value
