"""Compare changes of page with a commit's: `python tests/bench/page_changes.py COMMIT [--rounds 9]`.

Each round starts the game on a 120x40 terminal, and takes the same tour twice: the first time also pays for imports and
stylesheets. A step lasts from its key until its text has arrived. CPU is that of the game's main thread, which a busy
machine affects least. The ratios are medians over the rounds, and 0.80 means that this tree is faster. Needs Linux.
"""

from __future__ import annotations

import argparse
import os
import select
import signal
import sys
import tempfile
import time
from pathlib import Path
from statistics import median

from against_commit import ROOT, export_commit
from start_up import CASES, Cost, read_until, start

QUIET_S = 0.3  # without output, before the next key
# What each step opens, its key and the text that it waits for.
TOUR = (
    ("choice", b"\r", b"CHOOSE"),
    ("a strategy", b"1", b"[crdt]"),
    ("another", b"2", b"[raft]"),
    ("details", b"d", b"WHAT YOU PROMISED"),
    ("choice again", b"d", b"CHOOSE"),
    ("home", b"q", b"achievements"),
    ("achievements", b"d", b"back"),
    ("home below", b"q", b"achievements"),
    ("help", b"?", b"CUSTOMERS"),
    ("home from help", b"q", b"achievements"),
    ("settings", b"\x0f", b"KEY BINDINGS"),
    ("home from there", b"q", b"achievements"),
    ("weeks", b"t", b"a new week"),
    ("a week", b"\r", b"calendar"),
    ("weeks again", b"q", b"a new week"),
    ("home again", b"q", b"achievements"),
)


def main_thread_cpu_s(pid: int) -> float:
    return int(Path(f"/proc/{pid}/schedstat").read_text().split()[0]) / 1e9


def wait_until_quiet(terminal: int, quiet_s: float) -> None:
    while select.select([terminal], [], [], quiet_s)[0]:
        os.read(terminal, 1 << 16)


def take_tours(tree: Path, cache: Path) -> list[Cost]:
    costs = []
    with tempfile.TemporaryDirectory() as saves:
        pid, terminal = start(tree, CASES["home"], cache, saves)
        try:
            read_until(terminal, CASES["home"].awaited_text)
            wait_until_quiet(terminal, 10 * QUIET_S)  # the game warms up in the background
            for name, key, text in 2 * TOUR:
                signal.signal(signal.SIGALRM, lambda *_, name=name: sys.exit(f"{name} did not open in {tree}"))
                signal.alarm(10)
                started_at, cpu_s = time.perf_counter(), main_thread_cpu_s(pid)
                os.write(terminal, key)
                read_until(terminal, text)
                costs.append(Cost(time.perf_counter() - started_at, main_thread_cpu_s(pid) - cpu_s, 0))
                wait_until_quiet(terminal, QUIET_S)
        finally:
            signal.alarm(0)
            os.kill(pid, signal.SIGKILL)
            os.close(terminal)
            os.waitpid(pid, 0)
    return costs


def total(costs: list[Cost]) -> Cost:
    return Cost(sum(cost.wall_s for cost in costs), sum(cost.cpu_s for cost in costs), 0)


def format_comparison(name: str, pairs: list[tuple[Cost, Cost]]) -> str:
    def column(field: str) -> str:
        ours_s, theirs_s = (median(getattr(cost, field) for cost in costs) for costs in zip(*pairs, strict=True))
        ratio = median(getattr(ours, field) / getattr(theirs, field) for ours, theirs in pairs)
        return f"{1000 * ours_s:4.0f} ms against {1000 * theirs_s:4.0f}: {ratio:.2f}"

    return f"{name:20} time {column('wall_s')}   CPU {column('cpu_s')}"


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__.partition("\n")[0])
    parser.add_argument("commit")
    parser.add_argument("--rounds", type=int, default=9)
    options = parser.parse_args()
    with export_commit(options.commit) as baseline, tempfile.TemporaryDirectory() as caches:
        trees = (ROOT, Path(caches, "ours")), (baseline, Path(caches, "theirs"))
        rounds = [[take_tours(*tree) for tree in trees] for _ in range(1 + options.rounds)][1:]
    for index, (name, _, _) in enumerate(2 * TOUR):
        label = f"{1 + index // len(TOUR)}. {name}"
        print(format_comparison(label, [(ours[index], theirs[index]) for ours, theirs in rounds]))
    print(format_comparison("all steps", [(total(ours), total(theirs)) for ours, theirs in rounds]))


if __name__ == "__main__":
    main()
