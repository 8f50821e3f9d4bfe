"""Runs `capgame` in this process, and returns its exit code, standard output and standard error."""

from __future__ import annotations

import io
import sys
from contextlib import redirect_stderr, redirect_stdout
from dataclasses import dataclass
from unittest import mock

from capgame.cli.app import run
from tests.support.quotes import QuotableText


@dataclass(frozen=True)
class CommandResult:
    returncode: int
    stdout: QuotableText
    stderr: QuotableText


def capgame(*words: str, given: str = "", errors_on_terminal: bool = False) -> CommandResult:
    """Run a command with `given` on standard input."""
    out, err = io.StringIO(), io.StringIO()
    err.isatty = lambda: errors_on_terminal
    stdin = io.TextIOWrapper(io.BytesIO(given.encode()), encoding="utf-8")
    with mock.patch.object(sys, "stdin", stdin), redirect_stdout(out), redirect_stderr(err):
        code = run(words)
    return CommandResult(code, QuotableText(out.getvalue()), QuotableText(err.getvalue()))
