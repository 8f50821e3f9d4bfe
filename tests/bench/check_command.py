"""Time the whole `capgame check` command: `python tests/bench/check_command.py [--against COMMIT] [--data FOLDER]`.

The command checks all recorded etcd logs, start-up and reading included. It runs from cached bytecode, like an
installed package. The figures are medians of the rounds. CPU time includes worker processes, and memory is the peak of
the largest process. Needs Unix.
"""

from __future__ import annotations

import argparse
import csv
import os
import subprocess
import sys
import tempfile
import time
from pathlib import Path
from statistics import median
from typing import NamedTuple

from against_commit import add_against_option, trees_to_measure

DATA = os.environ.get("RECORDED_HISTORIES")  # tests/README.md says where to get them


class Cost(NamedTuple):
    wall_s: float
    cpu_s: float
    memory_mb: float


def run_check(tree: Path, arguments: list[str], expected: list[str], cache: Path) -> Cost:
    environment = {**os.environ, "PYTHONPYCACHEPREFIX": str(cache), "CAPGAME_LANG": "en"}
    environment.pop("PYTHONDONTWRITEBYTECODE", None)
    command = [sys.executable, "-m", "capgame", "check", *arguments]  # -m finds the package in the working directory
    start = time.perf_counter()
    with subprocess.Popen(command, cwd=tree, env=environment, stdout=subprocess.PIPE, text=True) as process:
        lines = process.stdout.readlines()
        usage = os.wait4(process.pid, 0)[2]
    wall_s = time.perf_counter() - start
    assert [line.partition(":")[0] for line in lines[:-1]] == expected, f"wrong verdicts in {tree}"
    kilobytes = usage.ru_maxrss / (1024 if sys.platform == "darwin" else 1)
    return Cost(wall_s, usage.ru_utime + usage.ru_stime, kilobytes / 1024)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__.partition("\n")[0])
    add_against_option(parser)
    parser.add_argument("--data", type=Path, default=DATA, required=not DATA, help="default: $RECORDED_HISTORIES")
    parser.add_argument("--rounds", type=int, default=3)
    options = parser.parse_args()
    if not (options.data / "MANIFEST.csv").exists():
        parser.error(f"{options.data} has no MANIFEST.csv; name the folder of recorded histories with --data")
    with (options.data / "MANIFEST.csv").open() as manifest:
        rows = [row for row in csv.DictReader(manifest) if row["file"].startswith("etcd/")]
    files = [str(options.data.resolve() / row["file"]) for row in rows]
    expected = [row["expected"] for row in rows]
    with trees_to_measure(options.against) as trees, tempfile.TemporaryDirectory() as cache:
        for flags in ([], ["--verdict-only"]):
            arguments = [*files, "--model", "cas-register", *flags]
            rounds = []
            for _ in range(1 + options.rounds):  # the first round writes the bytecode
                rounds.append([run_check(tree, arguments, expected, Path(cache)) for tree in trees])
            labels = (f"{len(files)} logs {' '.join(flags)}", f"  at {options.against}")
            for label, costs in zip(labels, zip(*rounds[1:], strict=True), strict=False):
                cost = Cost(*map(median, zip(*costs, strict=True)))
                print(f"{label:24} {cost.wall_s:.2f} s, CPU {cost.cpu_s:.2f} s, {cost.memory_mb:.0f} MB")


if __name__ == "__main__":
    main()
