"""Runs the game on a pseudo-terminal, and checks that it restores the terminal on exit."""

from __future__ import annotations

import os
import re
import select
import signal
import struct
import sys
import time
from pathlib import Path
from threading import Timer

import pytest

# On Windows this skips every test module that imports this one.
fcntl, pty, termios = (pytest.importorskip(name) for name in ("fcntl", "pty", "termios"))

ROOT = Path(__file__).parents[2]
ALTERNATE_OFF = b"\x1b[?1049l"
# Private modes, push and pop of kitty's keyboard protocol, and xterm's modifyOtherKeys.
MODE_SEQUENCE = re.compile(rb"\x1b\[(?:\?([\d;]+)([hl])|([<>])\d*u|>4;(\d)m)")
DEFAULT_MODES = {b"7", b"25"}  # on in every terminal: lines wrap, and there is a cursor


class Terminal:
    """Runs `capgame` with these arguments at 80x24, or Python itself if the first is `-c`.

    `folder` is the working directory and holds the saves. The game must leave `folder/temporary` empty.
    """

    def __init__(self, folder: Path, *words: str, **more: str) -> None:
        self.folder, self.shown = folder, b""
        (folder / "temporary").mkdir(exist_ok=True)
        environment = {
            **os.environ, "TERM": "xterm-256color", "LC_ALL": "C.UTF-8", "CAPGAME_SAVES": str(folder),
            "TMPDIR": str(folder / "temporary"), "PYTHONPATH": str(ROOT), **more,
        }  # fmt: skip
        for name in {"COLUMNS", "LINES"} - more.keys():  # a pytest-xdist worker has them, and they would fix the size
            environment.pop(name, None)
        words = words if words[:1] == ("-c",) else ("-m", "capgame", *words)
        self.process, self._end = pty.fork()
        if self.process == 0:
            os.chdir(folder)
            os.execve(sys.executable, [sys.executable, *words], environment)
        os.set_inheritable(self._end, False)  # or the next one would keep it open
        self.resize(80, 24)
        self._before = termios.tcgetattr(self._end)

    def resize(self, columns: int, rows: int) -> None:
        fcntl.ioctl(self._end, termios.TIOCSWINSZ, struct.pack("HHHH", rows, columns, 0, 0))

    def type(self, keys: bytes) -> None:
        os.write(self._end, keys)

    def read(self, seconds: float, until: bytes = b"") -> bytes:
        """Return the output of the next `seconds`, stopping early once it contains `until`."""
        end, output = time.monotonic() + seconds, b""
        while (left := end - time.monotonic()) > 0:
            if select.select([self._end], [], [], left)[0]:
                try:
                    output += os.read(self._end, 1 << 16)
                except OSError:  # the other side is gone
                    break
            if until and until in output:
                break
        self.shown += output
        return output

    def shows(self, text: str) -> bool:
        """Return whether the text appears within a minute."""
        return text.encode() in self.read(60, text.encode())

    def ended(self, seconds: float = 20) -> tuple[int, bytes]:
        """Wait for the exit, check that the game cleaned up, and return its exit code and last output."""
        last = self.read(seconds, ALTERNATE_OFF) + self.read(seconds)
        too_long = Timer(seconds, os.kill, (self.process, signal.SIGKILL))
        too_long.start()
        _, status = os.waitpid(self.process, 0)
        too_long.cancel()
        after = termios.tcgetattr(self._end)
        os.close(self._end)
        assert after == self._before, after
        assert self._switched_on() == DEFAULT_MODES, self._switched_on()
        assert not list((self.folder / "temporary").iterdir())
        return os.waitstatus_to_exitcode(status), last

    def close(self, seconds: float = 60) -> int:
        """Close the terminal's window, and return the game's exit code."""
        os.close(self._end)
        too_long = Timer(seconds, os.kill, (self.process, signal.SIGKILL))
        too_long.start()
        _, status = os.waitpid(self.process, 0)
        too_long.cancel()
        return os.waitstatus_to_exitcode(status)

    def _switched_on(self) -> set[bytes]:
        """Return the terminal modes that are still enabled."""
        on = set(DEFAULT_MODES)
        for modes, switch, stack, other_keys in MODE_SEQUENCE.findall(self.shown):
            if modes:
                on = on | set(modes.split(b";")) if switch == b"h" else on - set(modes.split(b";"))
            elif stack:
                on = on | {b"kitty"} if stack == b">" else on - {b"kitty"}
            else:
                on = on | {b"other keys"} if other_keys != b"0" else on - {b"other keys"}
        return on

    def left_behind(self) -> list[str]:
        """Return the game's child processes that are still alive (Linux only)."""
        mark, commands = f"CAPGAME_SAVES={self.folder}\0".encode(), []
        for process in Path("/proc").glob("[0-9]*"):
            try:
                if mark in (process / "environ").read_bytes():
                    commands.append((process / "cmdline").read_text().replace("\0", " "))
            except OSError:  # it just exited, or belongs to another user
                continue
        return commands
