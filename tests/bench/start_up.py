"""Measure start-up: `python tests/bench/start_up.py [--against COMMIT] [--rounds 15] [CASE...]`.

Each case starts `python -m capgame` on a 120x40 terminal, and ends when the text that the user waits for has arrived.
One uncounted round fills the bytecode and level caches, and the figures are medians of the others. A ratio of 0.60
means that this tree takes 60% of the commit's time or peak memory. An empty Textual app, started in the same way, shows
how much of a screen's time is Textual's. Needs Linux or macOS.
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
from dataclasses import dataclass
from pathlib import Path
from statistics import median

from against_commit import add_against_option, trees_to_measure

EMPTY_APP = """
from textual.app import App
from textual.widgets import Static
class Empty(App):
    def compose(self):
        yield Static("ready")
Empty().run()
"""


@dataclass(frozen=True, slots=True)
class Case:
    arguments: tuple[str, ...]
    awaited_text: bytes | None  # None waits until the process has ended
    skip_tutorial: bool = False
    cold: bool = False  # no level is cached, as after installing


@dataclass(frozen=True, slots=True)
class Cost:
    wall_s: float
    cpu_s: float
    peak_memory: int


CASES = {
    "run": Case(("-m", "capgame", "run", "first-cut", "--json"), None),
    "first-screen": Case(("-m", "capgame"), b"The CAP theorem in three minutes"),
    "home": Case(("-m", "capgame"), b"Sold Out", skip_tutorial=True),
    "first-home": Case(("-m", "capgame"), b"Sold Out", skip_tutorial=True, cold=True),
    "briefing": Case(("-m", "capgame", "play", "sold-out"), b"farewell concert"),
    "empty-app": Case(("-c", EMPTY_APP), b"ready"),
}


def start(tree: Path, case: Case, cache: Path, saves: str) -> tuple[int, int]:
    """Start the case's process, and return its id and its terminal."""
    if case.skip_tutorial:
        Path(saves, "progress.json").write_text(json.dumps({"capgame": 1, "player": {"tutorial": "skipped"}}))
    environment = {
        **{name: value for name, value in os.environ.items() if not name.startswith(("PYTHON", "CAPGAME"))},
        "CAPGAME_SAVES": saves, "XDG_CACHE_HOME": saves if case.cold else str(cache),
        "PYTHONPYCACHEPREFIX": str(cache / "bytecode"),
        "TERM": "xterm-256color", "COLORTERM": "truecolor", "LANG": "C.UTF-8",
    }  # fmt: skip
    pid, terminal = pty.fork()
    if pid == 0:
        os.chdir(tree)
        fcntl.ioctl(0, termios.TIOCSWINSZ, struct.pack("HHHH", 40, 120, 0, 0))
        os.execve(sys.executable, [sys.executable, *case.arguments], environment)
    return pid, terminal


def measure(tree: Path, case: Case, cache: Path) -> Cost:
    with tempfile.TemporaryDirectory() as saves:
        started_at = time.perf_counter()
        pid, terminal = start(tree, case, cache, saves)
        output = read_until(terminal, case.awaited_text)
        if case.awaited_text is not None:
            os.kill(pid, signal.SIGKILL)
        wall_s = time.perf_counter() - started_at
        os.close(terminal)
        _, status, usage = os.wait4(pid, 0)
    if status != 0 if case.awaited_text is None else case.awaited_text not in output:
        raise SystemExit(f"{case.arguments} failed in {tree}:\n{output[-2000:].decode(errors='replace')}")
    return Cost(wall_s, usage.ru_utime + usage.ru_stime, usage.ru_maxrss)


def read_until(terminal: int, text: bytes | None) -> bytes:
    """Return the output up to `text` or its end. Answers cursor position requests, as a terminal does."""
    output = b""
    while text is None or text not in output:
        try:
            chunk = os.read(terminal, 1 << 16)
        except OSError:  # how Linux reports the end
            chunk = b""
        if not chunk:
            break
        os.write(terminal, b"\x1b[1;2R" * chunk.count(b"\x1b[6n"))
        output += chunk
    return output


def wait_until_quiet(terminal: int, quiet_s: float) -> None:
    while select.select([terminal], [], [], quiet_s)[0]:
        os.read(terminal, 1 << 16)


def format_rounds(name: str, rounds: list[list[Cost]]) -> str:
    """Each round has this tree's cost, and perhaps the commit's."""

    def ratio(field: str) -> float:
        return median(getattr(ours, field) / getattr(theirs, field) for ours, theirs in rounds)

    line = f"{name:13} {median(costs[0].wall_s for costs in rounds):.2f} s"
    if len(rounds[0]) == 1:
        return line
    return f"{line}: time {ratio('wall_s'):.2f}, CPU {ratio('cpu_s'):.2f}, memory {ratio('peak_memory'):.2f}"


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__.partition("\n")[0])
    add_against_option(parser)
    parser.add_argument("cases", nargs="*", metavar="CASE", help=f"any of {', '.join(CASES)} (default: all)")
    parser.add_argument("--rounds", type=int, default=15)
    options = parser.parse_intermixed_args()
    if unknown := [case for case in options.cases if case not in CASES]:
        parser.error(f"unknown case {unknown[0]!r}; choose from {', '.join(CASES)}")
    with trees_to_measure(options.against) as trees, tempfile.TemporaryDirectory() as caches:
        for name in options.cases or CASES:
            rounds = []
            for _ in range(1 + options.rounds):
                rounds.append([measure(tree, CASES[name], Path(caches, tree.name)) for tree in trees])
            print(format_rounds(name, rounds[1:]), flush=True)


if __name__ == "__main__":
    main()
