"""Measure the cost of a shift's frames in a real terminal: `python tests/bench/frames.py`.

The game runs in its own pseudo-terminal, as a player would start it, and is measured from outside: first the time until
the first screen, then the CPU time and bytes of a running shift and of a paused one. A frame is 1/15 s, and its cost
includes the simulation. Prints one JSON document of raw figures; `there` has those with a limit, scaled to the
reference machine (`yardstick.py`).
"""

from __future__ import annotations

import argparse
import fcntl
import json
import os
import pty
import select
import signal
import struct
import sys
import tempfile
import termios
import time
from collections.abc import Mapping
from pathlib import Path
from statistics import median_high

from yardstick import with_slowdown

ROOT = Path(__file__).parents[2]
FPS = 15
LIMITS = {"first_frame": ("best_s", 0.6), "at_120x40": ("cpu_ms_a_frame", 6.0)}  # on the reference machine
SHIFT_MARKER = b"so far"  # the label of the meters in a shift
TUTORIAL_MARKER = b"TUTORIAL"  # a first launch opens on the tutorial
# The same game with every frame going through Textual's compositor.
WITHOUT_DIRECT_UPDATES = """
from capgame.tui.shift import picture
picture.begin_direct_update = lambda widget: None
from capgame.__main__ import main
raise SystemExit(main())
"""
TICKS_PER_S = os.sysconf("SC_CLK_TCK")


class Game:
    """`capgame`, or a Python `program` that starts it, in a pseudo-terminal of `size`."""

    def __init__(
        self, size: tuple[int, int], saves: str, *arguments: str, program: str = "", environment: Mapping[str, str] = {}
    ) -> None:
        self.started_at = time.perf_counter()
        variables = {**os.environ, "TERM": "xterm-256color", "COLORTERM": "truecolor", "LC_ALL": "C.UTF-8"}
        variables |= {"CAPGAME_SAVES": saves, "COLUMNS": str(size[0]), "LINES": str(size[1])}
        variables["PYTHONPYCACHEPREFIX"] = str(Path(saves).parent / "capgame-bench-modules")  # cached, as if installed
        for name in ("NO_COLOR", "SSH_CONNECTION", "TEXTUAL_ANIMATIONS", "PYTHONDONTWRITEBYTECODE"):
            variables.pop(name, None)
        variables |= environment
        entry = ("-c", program) if program else ("-m", "capgame")
        self.pid, self.terminal = pty.fork()
        if self.pid == 0:
            fcntl.ioctl(0, termios.TIOCSWINSZ, struct.pack("HHHH", size[1], size[0], 0, 0))
            os.chdir(ROOT)
            os.execve(sys.executable, [sys.executable, *entry, *arguments], variables)

    def read(self, seconds: float, until: bytes = b"") -> bytes:
        """Return the output of the next `seconds`, stopping early once it contains `until`."""
        deadline, output = time.perf_counter() + seconds, b""
        while (remaining_s := deadline - time.perf_counter()) > 0:
            ready, _, _ = select.select([self.terminal], [], [], remaining_s)
            if ready:
                try:
                    output += os.read(self.terminal, 1 << 16)
                except OSError:
                    break
            if until and until in output:
                break
        return output

    def press(self, keys: bytes) -> None:
        os.write(self.terminal, keys)

    @property
    def cpu_s(self) -> float:
        """The CPU time of all its threads so far."""
        fields = Path(f"/proc/{self.pid}/stat").read_text().rpartition(")")[2].split()
        return (int(fields[11]) + int(fields[12])) / TICKS_PER_S

    def stop(self, signal_number: int = signal.SIGTERM) -> tuple[int, bytes]:
        """Send a signal, and return the exit code and the remaining output."""
        os.kill(self.pid, signal_number)
        output = self.read(5)
        _, status = os.waitpid(self.pid, 0)
        os.close(self.terminal)
        return os.waitstatus_to_exitcode(status), output


def measure_start_up(size: tuple[int, int], times: int) -> dict[str, float]:
    """Return the wall and CPU time until the first screen. The minimum approximates an idle machine."""
    wall_s, cpu_s = [], []
    for _ in range(times):
        with tempfile.TemporaryDirectory() as saves:
            game = Game(size, saves)
            assert TUTORIAL_MARKER in game.read(20, TUTORIAL_MARKER), "the tutorial did not open"
            wall_s.append(time.perf_counter() - game.started_at)
            cpu_s.append(game.cpu_s)
            game.stop()
    return {"best_s": round(min(wall_s), 3), "median_s": round(median_high(wall_s), 3), "cpu_s": round(min(cpu_s), 3)}


def measure_shift(size: tuple[int, int], seconds: float, program: str = "") -> dict[str, float]:
    """Measure a shift while it runs (calm at first, then with a partition dropping messages) and while paused."""
    with tempfile.TemporaryDirectory() as saves:
        game = Game(size, saves, "play", "first-cut", program=program)
        game.read(20, b"First Cut")
        game.press(b"1\r")
        assert SHIFT_MARKER in game.read(20, SHIFT_MARKER), "the shift did not start"
        game.read(0.5)
        before = game.cpu_s
        running_bytes = len(game.read(seconds))
        running_cpu_s = game.cpu_s - before
        game.press(b" ")
        game.read(0.7)
        before = game.cpu_s
        paused_bytes = len(game.read(2.0))
        paused_cpu_s = game.cpu_s - before
        game.stop()
    frames = seconds * FPS
    return {
        "cpu_ms_a_frame": round(running_cpu_s / frames * 1000, 2),
        "bytes_a_frame": round(running_bytes / frames),
        "still_cpu_percent": round(paused_cpu_s / 2.0 * 100, 1),
        "still_bytes_a_second": round(paused_bytes / 2.0),
    }


def main() -> int:
    """Print the results, and return 1 if one exceeds its limit."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--seconds", type=float, default=10.0)
    parser.add_argument("--times", type=int, default=5)
    options = parser.parse_args()
    measured = {
        "first_frame": with_slowdown(lambda: measure_start_up((120, 40), options.times)),
        "at_120x40": with_slowdown(lambda: measure_shift((120, 40), options.seconds)),
        "at_120x40_without_direct_updates": with_slowdown(
            lambda: measure_shift((120, 40), options.seconds, WITHOUT_DIRECT_UPDATES)
        ),
        "at_80x24": with_slowdown(lambda: measure_shift((80, 24), options.seconds)),
    }
    raw = {case: figures for case, (figures, _) in measured.items()}
    scaled = {case: round(raw[case][figure] / measured[case][1], 2) for case, (figure, _) in LIMITS.items()}
    limits = {case: limit for case, (_, limit) in LIMITS.items()}
    print(json.dumps({**raw, "there": scaled, "most": limits}, indent=2))
    return int(any(scaled[case] > limit for case, limit in limits.items()))


if __name__ == "__main__":
    sys.exit(main())
