"""Measure what a player waits for in a level with placement: `python tests/bench/placement.py [ROUNDS]`.

1. The time from `+` until the moved machine's count has arrived on a 120x40 terminal, as a share of a frame.
2. For how long the result keeps changing, as in `result.py`. The ratio is to the same level with the run's layout
   written out, and the same plays without their placements. The two take turns, each in a new process.

Needs Linux.
"""

from __future__ import annotations

import asyncio
import os
import signal
import subprocess
import sys
import tempfile
import time
from pathlib import Path
from statistics import median

from against_commit import ROOT
from page_changes import wait_until_quiet
from result import measure_wait
from start_up import Case, read_until, start

FRAME_S = 1 / 15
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


def seconds_for_result(is_placed: bool) -> float:
    import capgame
    from capgame.api.levels import raw_keys

    keys = dict(raw_keys(capgame.load_level("moving-day")))
    knobs = {"place": "west:1 east:2"}
    if not is_placed:
        knobs = {}
        del keys["plan"], keys["lesson"]
        keys["cluster"]["regions"]["west"]["nodes"] = "n1"
        keys["cluster"]["regions"]["east"]["nodes"] = "n2 n3"
        keys["strategies"]["raft"]["leader"] = "n1"
        for play in keys["plays"]:
            play.pop("knobs", None)
    with tempfile.TemporaryDirectory() as saves:
        return asyncio.run(measure_wait(capgame.load_level(keys), "raft", Path(saves), knobs)).whole_s


def main(rounds: int) -> None:
    for level in LEVELS:
        times = seconds_per_move(level)
        print(f"{Path(level).stem:<15} median {median(times) / FRAME_S:.2f}, slowest {max(times) / FRAME_S:.2f} frames")

    def measure(kind: str) -> float:
        return float(subprocess.check_output([sys.executable, __file__, "--measure", kind]))

    pairs = [(measure("fixed"), measure("placed")) for _ in range(rounds)]
    fixed, placed = map(median, zip(*pairs, strict=True))
    print(f"result          {fixed:.2f} s -> {placed:.2f} s: {placed / fixed:.2f}")


if __name__ == "__main__":
    if sys.argv[1:2] == ["--measure"]:
        sys.path[:0] = [str(ROOT), str(ROOT / "tests/support")]
        print(seconds_for_result(sys.argv[2] == "placed"))
    else:
        main(int(sys.argv[1]) if sys.argv[1:] else 5)
