"""Measure how soon a moved machine is on screen: `python tests/bench/placement.py`. Needs Linux.

It is the time from `+` until the machine's new count has arrived on a 120x40 terminal.
"""

from __future__ import annotations

import os
import signal
import tempfile
import time
from pathlib import Path
from statistics import median

from against_commit import ROOT
from start_up import Case, read_until, start, wait_until_quiet

MOVES = 20
LEVELS = ("moving-day", str(ROOT / "tests/placement/levels/seven-machines.yaml"))
RIGHT_ARROW, LEFT_ARROW = b"\x1b[C", b"\x1b[D"


def seconds_per_move(level: str) -> list[float]:
    """Move a machine back and forth between the first two regions."""
    times = []
    with tempfile.TemporaryDirectory() as saves:
        pid, terminal = start(ROOT, Case(("-m", "capgame", "play", level), None), Path(saves, "cache"), saves)
        try:
            read_until(terminal, b"CHOOSE")
            os.write(terminal, b"2f")
            wait_until_quiet(terminal, 3)
            for arrow, count in MOVES // 2 * ((RIGHT_ARROW, b"m 1 "), (LEFT_ARROW, b"m 0 ")):
                os.write(terminal, arrow)
                wait_until_quiet(terminal, 0.3)
                started_at = time.perf_counter()
                os.write(terminal, b"+")
                read_until(terminal, count)
                times.append(time.perf_counter() - started_at)
                wait_until_quiet(terminal, 0.3)
        finally:
            os.kill(pid, signal.SIGKILL)
            os.close(terminal)
            os.waitpid(pid, 0)
    return times


if __name__ == "__main__":
    for level in LEVELS:
        times = seconds_per_move(level)
        print(f"{Path(level).stem:<15} median {1000 * median(times):.0f} ms, slowest {1000 * max(times):.0f} ms")
