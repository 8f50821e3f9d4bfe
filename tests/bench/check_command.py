"""Time the whole `capgame check` command: `python tests/bench/check_command.py [--against COMMIT] [--data FOLDER]`.

The command checks all recorded etcd logs, start-up and reading included. This tree and the other commit alternate in
every round, so a busy machine slows both alike, and the median of each is printed. CPU time includes worker processes;
memory is the peak of the largest process. Both run from cached bytecode, like an installed package. Needs Unix.
"""

from __future__ import annotations

import argparse
import csv
import json
import os
import subprocess
import sys
import tempfile
import time
from pathlib import Path
from statistics import median
from typing import Any, NamedTuple

TREE = Path(__file__).resolve().parents[2]
DATA = os.environ.get("RECORDED_HISTORIES")  # tests/README.md says where to get them
RELEASED = "1f3bce3e"
MIN_SPEEDUP = {"default": 4, "verdict-only": 10}  # in wall time, over the released version
OPTIONS = {"before": [], "default": [], "verdict-only": ["--verdict-only"]}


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


def measure(data: Path, commit: str, rounds: int) -> dict[str, Any]:
    with (data / "MANIFEST.csv").open() as manifest:
        rows = [row for row in csv.DictReader(manifest) if row["file"].startswith("etcd/")]
    arguments = [*(str(data / row["file"]) for row in rows), "--model", "cas-register"]
    costs: dict[str, list[Cost]] = {name: [] for name in OPTIONS}
    with tempfile.TemporaryDirectory() as folder:
        before, cache = Path(folder), Path(folder, "bytecode")
        archive = before / "tree.tar"  # not in memory: a child's peak includes that of this process
        subprocess.run(["git", "-C", TREE, "archive", "-o", archive, commit], check=True)
        subprocess.run(["tar", "-x", "-f", archive, "-C", before], check=True)
        for _ in range(rounds + 1):  # the first round writes the bytecode
            for name, options in OPTIONS.items():
                tree = before if name == "before" else TREE
                costs[name].append(run_check(tree, arguments + options, [row["expected"] for row in rows], cache))
    medians = {name: Cost(*map(median, zip(*runs[1:], strict=True))) for name, runs in costs.items()}
    return {
        name: {
            **{key: round(value, 2) for key, value in cost._asdict().items()},
            "wall_speedup": round(medians["before"].wall_s / cost.wall_s, 1),
            "cpu_speedup": round(medians["before"].cpu_s / cost.cpu_s, 1),
        }
        for name, cost in medians.items()
    }


def main() -> int:
    """Print the results, and return 1 if the speed-up is too small or memory use has grown."""
    parser = argparse.ArgumentParser(description=__doc__.partition("\n")[0])
    parser.add_argument("--against", default=RELEASED, metavar="COMMIT")
    parser.add_argument("--data", type=Path, default=DATA, required=not DATA, help="default: $RECORDED_HISTORIES")
    parser.add_argument("--rounds", type=int, default=3)
    parser.add_argument("--json", action="store_true", help="print JSON")
    options = parser.parse_args()
    if not (options.data / "MANIFEST.csv").exists():
        parser.error(f"{options.data} has no MANIFEST.csv; name the folder of recorded histories with --data")
    results = measure(options.data.resolve(), options.against, options.rounds)
    missed = [
        name
        for name, minimum in (MIN_SPEEDUP if options.against == RELEASED else {}).items()
        if results[name]["wall_speedup"] < minimum or results[name]["memory_mb"] > results["before"]["memory_mb"]
    ]
    if options.json:
        print(json.dumps({**results, "missed": missed}, indent=2))
    else:
        for name, figures in results.items():
            print(f"{name:13}", *(f"{key} {value:<6}" for key, value in figures.items()))
    return 1 if missed else 0


if __name__ == "__main__":
    sys.exit(main())
