"""Keeps an output from destroying a user's file.

A command checks all its outputs before it does any work. It may then write a new or empty file, a pipe or a device, or
a file of the kind that it writes itself, so that repeating it replaces its earlier output. It never writes to an input.
"""

from __future__ import annotations

import errno
import os
from collections.abc import Iterable
from pathlib import Path

from capgame.errors import BadInput, Problem
from capgame.i18n import tr
from capgame.runtime import shell
from capgame.runtime.file_kinds import FOLDER, FileKind
from capgame.runtime.files import STREAM_PREFIXES, resolve_link
from capgame.runtime.text_encoding import decode_text

RECOGNIZED_BYTES = 50_000_000  # how much of an existing file is read to tell its kind; a checksum needs all of it
STDIN_DESCRIPTOR = 0

FileName = str | os.PathLike[str]


def check_output(path: str, argument: str, kind: FileKind, inputs: Iterable[FileName] = (), advice: str = "") -> None:
    """Raise BadInput, naming `argument`, unless a file of this kind can be written to `path` without a loss.

    `advice` replaces the usual one for a file of another kind. Standard input always counts among the `inputs`.
    """
    if kind is FOLDER:
        _check_folder(path, argument)
        return
    if path == "-":  # the user meant standard output, not a file called `-`
        raise BadInput(Problem(argument, path, tr("errors.a-file"), tr("cli.stdout-advice")))
    if is_stream(path):
        return
    _check_writable(path, argument)
    if not os.path.isfile(path):
        return
    if any(_is_same_file(path, source) for source in (*inputs, STDIN_DESCRIPTOR)):
        raise BadInput(Problem(argument, path, tr("outputs.not-an-input"), tr("cli.another-name")))
    if holds_other_kind(path, argument, kind):
        expected = tr("outputs.new-or", kind=kind.name)
        raise BadInput(Problem(argument, path, expected, advice or tr("outputs.other-file")))


def holds_other_kind(path: str, argument: str, kind: FileKind) -> bool:
    """Return whether there is a file that is neither empty nor of this kind. Raises BadInput if it is unreadable."""
    start = _read_start(path, argument) if os.path.isfile(path) else ""
    return bool(start) and not kind.matches(start)


def is_stream(path: str) -> bool:
    """Return whether the path names a pipe, a device or an open file, whose earlier content no write replaces."""
    is_special = os.path.exists(path) and not (os.path.isfile(path) or os.path.isdir(path))
    return is_special or path.startswith(STREAM_PREFIXES)


def _check_folder(path: str, argument: str) -> None:
    if os.path.lexists(path) and not os.path.isdir(path):
        raise BadInput(Problem(argument, path, tr("errors.a-folder"), tr("outputs.other-file")))


def _check_writable(path: str, argument: str) -> None:
    if missing := [str(parent) for parent in reversed(Path(path).parents) if not os.path.isdir(parent)]:
        advice = shell.join(["mkdir", *map(shell.as_operand, missing)])
        raise BadInput(Problem(argument, path, tr("cli.a-file-in-folder"), advice))
    if os.path.isdir(path):
        raise BadInput(Problem(argument, path, tr("errors.a-writable-file"), os.strerror(errno.EISDIR)))
    try:
        os.stat(path)
        changed = Path(path)
    except FileNotFoundError:
        changed = resolve_link(Path(path)).parent  # the path may be a link to a file that doesn't exist yet
    except OSError as error:  # such as a name that is too long
        raise BadInput(Problem(argument, path, tr("errors.a-writable-file"), error.strerror or "")) from None
    if not os.access(changed, os.W_OK):
        raise BadInput(Problem(argument, path, tr("errors.a-writable-file"), tr("outputs.not-writable", path=changed)))


def _is_same_file(path: str, other: FileName | int) -> bool:
    try:
        return os.path.samestat(os.stat(path), os.stat(other))
    except OSError, ValueError:  # `other` is no file, but a level's id or a share code, for example
        return False


def _read_start(path: str, argument: str) -> str:
    try:
        with open(path, "rb") as file:
            data = file.read(RECOGNIZED_BYTES)
    except OSError as error:
        raise BadInput(Problem(argument, path, tr("errors.a-readable-file"), error.strerror or "")) from None
    return decode_text(data, errors="replace")
