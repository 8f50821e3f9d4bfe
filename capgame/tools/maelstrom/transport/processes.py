"""Runs a user's program as a process that exchanges lines, and makes sure that it is never left behind.

1. Only the named command is run: without a shell, in its own process group, in a temporary directory.
2. All I/O is non-blocking and bounded: lines have a maximum length, and so does the backlog of a program that does not
   read. Client requests skip a long backlog, so that a message storm does not prevent a verdict.
3. Programs die with the runner; see `runtime/guarded_processes.py`.
"""

from __future__ import annotations

import asyncio
import errno
import os
import re
import shlex
import shutil
import subprocess
import tempfile
from collections import deque
from collections.abc import Callable, Sequence
from contextlib import suppress
from pathlib import Path

from capgame.errors import BadInput, Problem
from capgame.i18n import tr
from capgame.runtime.guarded_processes import GuardedProcesses, signal_group

CHUNK_BYTES = 1 << 16
MAX_LINE_BYTES = 16 << 20
UNFINISHED_LINE_TIMEOUT_S = 2
INTERPRETER_PATTERN = re.compile(r"(python|pypy|node|deno|bun|ruby|java|bb|perl|php|lua|(ba|z)?sh)[0-9.]*")
INTERPRETER_BY_SUFFIX = {".py": "python3", ".js": "node", ".mjs": "node", ".rb": "ruby", ".sh": "sh"}


def resolve_command(program: str, arguments: Sequence[str]) -> tuple[str, ...]:
    """Return the argument list that starts a node from any directory. Raises BadInput with advice.

    A name that is not a local file is looked up in PATH. For such a program, or an interpreter, the first argument that
    names a local file is taken as its script and made absolute.
    """
    path, args = Path(os.path.expanduser(program)), list(arguments)
    on_path = None if os.path.isfile(path) or os.sep in program else shutil.which(program)
    if on_path is None and (why := _why_not_runnable(path)):
        raise BadInput(Problem("--bin", program, tr("nodes.bin-expected"), why))
    script = next((index for index, arg in enumerate(args) if os.path.isfile(arg)), None)
    if script is not None and (on_path or INTERPRETER_PATTERN.fullmatch(path.name)):
        args[script] = os.path.abspath(args[script])
    return str(Path(on_path or path).absolute()), *args


def _why_not_runnable(path: Path) -> str:
    """Return why the file cannot be executed, or an empty string if no problem is apparent."""
    quoted = shlex.quote(str(path))
    if not os.path.isfile(path):
        if " " in str(path):
            return tr("nodes.bin-with-arguments")
        return tr("nodes.bin-folder") if os.path.isdir(path) else tr("nodes.bin-missing")
    if not os.access(path, os.X_OK):
        return tr("nodes.bin-not-executable", path=quoted)
    first_line = b""
    with suppress(OSError), path.open("rb") as file:  # a file can be executable without being readable
        first_line = file.readline(256)
    interpreter = INTERPRETER_BY_SUFFIX.get(path.suffix, "INTERPRETER")
    if not first_line.startswith(b"#!"):
        return (
            tr("nodes.bin-no-shebang", interpreter=interpreter, path=quoted)
            if path.suffix in INTERPRETER_BY_SUFFIX
            else ""
        )
    if first_line.endswith(b"\r\n"):
        return tr("nodes.bin-crlf", interpreter=interpreter, path=quoted)
    shebang_command = os.fsdecode((first_line[2:].split() or [b""])[0])
    return (
        ""
        if shutil.which(shebang_command)
        else tr("nodes.bin-shebang", named=shebang_command, interpreter=interpreter, path=quoted)
    )


class ProcessLauncher:
    """Starts the processes of one run in a temporary directory, and registers them with the guard."""

    def __init__(self, command: Sequence[str]) -> None:
        self._command = command
        self._folder = tempfile.mkdtemp(prefix="capgame-nodes-")
        self._processes = GuardedProcesses(self._folder)

    def start(self) -> subprocess.Popen[bytes]:
        """Start one process. Raises BadInput if it cannot be executed."""
        try:
            return self._processes.start(
                self._command, cwd=self._folder, env=os.environ, stdin=subprocess.PIPE, output=subprocess.PIPE
            )
        except OSError as error:
            why = tr("nodes.bin-format") if error.errno == errno.ENOEXEC else error.strerror or ""
            raise BadInput(Problem("--bin", self._command[0], tr("nodes.bin-expected"), why)) from None

    def end(self, process: subprocess.Popen[bytes]) -> None:
        self._processes.end(process)

    def close(self) -> None:
        self._processes.close()


class NodeProcess:
    """One process of a node. `on_line` gets each line of its stdout, and `on_stderr` each chunk of its stderr."""

    def __init__(
        self,
        launcher: ProcessLauncher,
        on_line: Callable[[bytes], None],
        on_stderr: Callable[[bytes], None],
        backlog_max: int,
    ) -> None:
        self._launcher, self._on_line, self._on_stderr, self._backlog_max = launcher, on_line, on_stderr, backlog_max
        self._loop = asyncio.get_running_loop()
        self._process = launcher.start()
        self._pipes = [pipe for pipe in (self._process.stdin, self._process.stdout, self._process.stderr) if pipe]
        self._stdin, self._stdout, self._stderr = (pipe.fileno() for pipe in self._pipes)
        self._queued_lines: deque[bytes] = deque()
        self._backlog = 0  # bytes in `_queued_lines`
        self._write_buffer = memoryview(b"")
        self._write_scheduled = False
        self._overlong = False  # discarding the rest of a line that is too long
        self._unfinished = bytearray()  # output since the last newline
        self._newline_at = self._loop.time()  # the latest time at which no line was unfinished
        self.has_written = False
        self.ended = False
        for pipe in self._pipes:
            os.set_blocking(pipe.fileno(), False)
        self._loop.add_reader(self._stdout, self._read_stdout)
        self._loop.add_reader(self._stderr, self._read_stderr)

    def send_line(self, line: bytes, *, urgent: bool) -> bool:
        """Queue a line for stdin. Return False, and drop it, if the backlog is too long."""
        if self._backlog > self._backlog_max * (1 + urgent):
            return False
        if urgent and self._backlog > CHUNK_BYTES:
            self._queued_lines.appendleft(line)
        else:
            self._queued_lines.append(line)
        self._backlog += len(line)
        if not self._write_scheduled:
            self._write_scheduled = True
            self._loop.call_soon(self._write)  # batches the lines of this loop iteration
        return True

    def signal(self, number: int) -> None:
        if not self.ended:
            signal_group(self._process, number)

    def status(self) -> int | None:
        """Return the exit code, the negated signal that killed it, or None if it is still running."""
        return self._process.poll()

    def unfinished_line(self, *, stopped: bool) -> bytes:
        """Return the start of a line whose newline is overdue or will never come; empty if there is none."""
        if stopped or not self._unfinished:
            self._newline_at = self._loop.time()
        return (
            bytes(self._unfinished[:1000])
            if self.ended or self._loop.time() > self._newline_at + UNFINISHED_LINE_TIMEOUT_S
            else b""
        )

    def end(self) -> None:
        """Kill the process, and deliver the output that it has already written."""
        if self.ended:
            return
        self.ended = True
        self._launcher.end(self._process)
        self._read_stdout()
        self._read_stderr()
        self._loop.remove_writer(self._stdin)
        for pipe in self._pipes:
            self._loop.remove_reader(pipe.fileno())
            pipe.close()
        self._queued_lines.clear()

    def _write(self) -> None:
        if self.ended:
            return
        if not self._write_buffer:
            lines, size = [], 0
            while self._queued_lines and size < CHUNK_BYTES:
                lines.append(self._queued_lines.popleft())
                size += len(lines[-1])
            self._backlog -= size
            self._write_buffer = memoryview(b"".join(lines))
        try:
            self._write_buffer = self._write_buffer[os.write(self._stdin, self._write_buffer) :]
        except BlockingIOError:
            pass
        except BrokenPipeError:  # it has closed its stdin, or is dying
            self._write_buffer = memoryview(b"")
        self._write_scheduled = bool(self._write_buffer or self._queued_lines)
        if self._write_scheduled:
            self._loop.add_writer(self._stdin, self._write_more)

    def _write_more(self) -> None:
        self._write()
        if not self._write_scheduled:
            self._loop.remove_writer(self._stdin)

    def _read_stdout(self) -> None:
        *lines, rest = self._read(self._stdout).split(b"\n")
        if lines:
            lines[:1] = [] if self._overlong else [bytes(self._unfinished) + lines[0]]
            self._unfinished, self._overlong = bytearray(), False
        if not self._overlong:
            self._unfinished += rest
        if len(self._unfinished) > MAX_LINE_BYTES:
            lines.append(bytes(self._unfinished))
            self._unfinished, self._overlong = bytearray(), True
        self.has_written |= bool(lines or rest)
        if lines:
            self._newline_at = self._loop.time()
        for line in lines:
            self._on_line(line)

    def _read_stderr(self) -> None:
        if text := self._read(self._stderr):
            self._on_stderr(text)

    def _read(self, pipe: int) -> bytes:
        try:
            read = os.read(pipe, CHUNK_BYTES)
        except BlockingIOError:
            return b""
        if not read:
            self._loop.remove_reader(pipe)
        return read
