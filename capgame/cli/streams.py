"""Keeps a command running when its standard output or error cannot be written.

`capgame check … | head` closes the pipe early. If printing raised there, the command would end before it had written
its files and chosen its exit code. So a stream that fails discards everything from then on, and remembers why.
"""

from __future__ import annotations

import errno
import os
import sys
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager, redirect_stderr, redirect_stdout, suppress
from pathlib import Path
from typing import Any, TextIO, cast

from capgame.cli.ascii_fallback import fit_drawings


class GuardedStream:
    """A text stream whose writes never raise OSError. `error` is the first that occurred.

    It writes drawings in ASCII if its encoding needs that.
    """

    def __init__(self, stream: TextIO) -> None:
        self._stream = stream
        self.error: OSError | None = None

    def write(self, text: str) -> int:
        try:
            self._stream.write(fit_drawings(text, getattr(self._stream, "encoding", None)))
        except OSError as error:
            self._discard(error)
        return len(text)

    def flush(self) -> None:
        try:
            self._stream.flush()
        except OSError as error:
            self._discard(error)

    def __getattr__(self, name: str) -> Any:
        return getattr(self._stream, name)

    def _discard(self, error: OSError) -> None:
        """Point the descriptor at the null device, so that Python's own flush at exit does not fail again."""
        self.error = self.error or error
        with suppress(OSError), Path(os.devnull).open("wb") as null:
            os.dup2(null.fileno(), self._stream.fileno())


@contextmanager
def guarded_streams() -> Iterator[GuardedStream]:
    """Guard standard output and error, and yield the former. One that the shell closed becomes the null device."""
    with ExitStack() as stack:
        stdout, stderr = (
            GuardedStream(stream or stack.enter_context(Path(os.devnull).open("w", encoding="utf-8")))
            for stream in (sys.stdout, sys.stderr)
        )
        stack.callback(stderr.flush)
        stack.callback(stdout.flush)
        stack.enter_context(redirect_stdout(cast("TextIO", stdout)))
        stack.enter_context(redirect_stderr(cast("TextIO", stderr)))
        yield stdout


def is_output_gone() -> bool:
    """Return whether standard output has failed. A command that only prints, and never ends by itself, stops then."""
    return isinstance(sys.stdout, GuardedStream) and sys.stdout.error is not None


def is_broken_pipe(error: OSError) -> bool:
    """Return whether the reader has closed the pipe, as in `capgame levels | head -1`. Windows may report EINVAL."""
    return isinstance(error, BrokenPipeError) or (sys.platform == "win32" and error.errno == errno.EINVAL)
