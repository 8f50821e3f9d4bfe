"""Runs a Python subprocess with a time limit, or reads its output as it comes.

A thread waits for it, so that nothing has to be awaited on exit: killing the process releases the thread.
"""

from __future__ import annotations

import asyncio
import os
import signal
import subprocess
import sys
from collections.abc import Callable, Sequence
from dataclasses import dataclass
from tempfile import TemporaryFile

from capgame.runtime.guarded_processes import signal_group


@dataclass(frozen=True, slots=True)
class ProcessOutput:
    exit_code: int
    stdout: bytes = b""
    stderr: bytes = b""


async def run_python(
    args: Sequence[str], stdin_data: str, timeout_s: float, *, capture_output: bool = True
) -> ProcessOutput | None:
    """Run Python with arguments `args` and `stdin_data` on stdin. Return None on timeout. Raises OSError.

    Turn off `capture_output` if the process leaves children behind, which would keep the pipes open. Its children
    are killed with it on timeout or cancellation.
    """
    output = subprocess.PIPE if capture_output else subprocess.DEVNULL
    # -P keeps the current directory off sys.path. In its own session, xclip outlives the terminal.
    process = subprocess.Popen(
        [sys.executable, "-P", *args], stdin=subprocess.PIPE, stdout=output, stderr=output, start_new_session=True
    )
    try:
        return await asyncio.to_thread(_communicate, process, stdin_data.encode("utf-8", "replace"), timeout_s)
    except BaseException:
        _kill_with_children(process)
        raise


async def python_output_lines(args: Sequence[str], stdin_data: str, on_line: Callable[[bytes], None]) -> None:
    """Run Python, and pass on each line that it prints. Raises OSError with its last error line if it fails."""
    with TemporaryFile() as stdin, TemporaryFile() as stderr:
        stdin.write(stdin_data.encode("utf-8", "replace"))
        stdin.seek(0)
        command = [sys.executable, "-P", *args]
        with subprocess.Popen(
            command, stdin=stdin, stdout=subprocess.PIPE, stderr=stderr, start_new_session=True
        ) as process:
            try:
                while process.stdout and (line := await asyncio.to_thread(process.stdout.readline)):
                    on_line(line)
                if await asyncio.to_thread(process.wait):
                    stderr.seek(0)
                    raise OSError(stderr.read().decode("utf-8", "replace").strip().rpartition("\n")[2])
            finally:
                process.kill()


def _communicate(process: subprocess.Popen[bytes], stdin_data: bytes, timeout_s: float) -> ProcessOutput | None:
    with process:
        try:
            stdout, stderr = process.communicate(stdin_data, timeout_s)
        except subprocess.TimeoutExpired:
            _kill_with_children(process)
            return None
    return ProcessOutput(process.returncode, stdout or b"", stderr or b"")


def _kill_with_children(process: subprocess.Popen[bytes]) -> None:
    if hasattr(os, "killpg"):
        signal_group(process, signal.SIGKILL)
    process.kill()
