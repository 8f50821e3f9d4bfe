"""Reads and writes files that a user named. Every failure is a BadInput that names the argument."""

from __future__ import annotations

import os
import sys
from collections.abc import Iterable
from pathlib import Path

from capgame.errors import BadInput, Problem
from capgame.i18n import tr
from capgame.runtime.files import write_atomically
from capgame.runtime.text_encoding import decode_text

ZIP_MAGIC = b"PK"  # the start of an .xlsx or .ods file


def read_text(path: str, argument: str, max_bytes: int = 1_000_000) -> str:
    """Read a text file of at most `max_bytes`; `-` is standard input. Raises BadInput, naming `argument`."""
    return decode_named_file(read_bytes(path, argument, max_bytes), path, argument)


def read_bytes(path: str, argument: str, max_bytes: int) -> bytes:
    try:
        content = _read_bytes(path, max_bytes + 1)
    except OSError as error:
        raise BadInput(Problem(argument, path, tr("errors.a-readable-file"), error.strerror or "")) from None
    if len(content) > max_bytes:
        raise BadInput(Problem(argument, path, tr("errors.a-file-within", most=max_bytes)))
    return content


def decode_named_file(content: bytes, path: str, argument: str) -> str:
    try:
        return decode_text(content)
    except UnicodeDecodeError as error:
        if content.startswith(ZIP_MAGIC):
            raise BadInput(Problem(argument, path, tr("cli.text"), tr("cli.csv-advice"))) from None
        raise BadInput(Problem(argument, path, tr("errors.utf-8"), tr("cli.bad-byte", start=error.start))) from None


def require_python_file(path: str, argument: str) -> None:
    """Raise BadInput, naming `argument`, unless the path is that of an existing `.py` file."""
    if not path.endswith(".py"):
        raise BadInput(Problem(argument, path, tr("strategies.python-file"), tr("strategies.name-a-py")))
    if not os.path.isfile(path):  # noqa: PTH113 (this one takes any name)
        raise BadInput(Problem(argument, path, tr("strategies.python-file"), tr("api.no-such-file")))


def _read_bytes(path: str, max_bytes: int) -> bytes:
    if path == "-":
        return sys.stdin.buffer.read(max_bytes) if sys.stdin else b""
    with Path(path).open("rb") as file:
        return file.read(max_bytes)


def write_text(path: str, argument: str, lines: Iterable[str]) -> None:
    """Write newline-terminated lines to a file atomically. Raises BadInput, naming `argument`.

    The path must have passed `output_guard.check_output`.
    """
    try:
        write_atomically(Path(path), lines)
    except OSError as error:
        raise BadInput(Problem(argument, path, tr("errors.a-writable-file"), error.strerror or "")) from None
