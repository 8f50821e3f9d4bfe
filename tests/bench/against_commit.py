"""Compare this tree's speed with a commit's: `python tests/bench/against_commit.py COMMIT [--rounds 7] [CASE...]`.

The two trees alternate, each in a new process, and the median of the per-round ratios is printed: 1.10 means 10% faster
than that commit. A busy machine slows both alike, so a change of a few percent is visible.
"""

from __future__ import annotations

import argparse
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from statistics import median

ROOT = Path(__file__).resolve().parents[2]
# Each case defines `work` with the benchmark modules of the tree being measured, so it must run in older commits too.
CASES = {
    "first-cut": """
import shift
load_levels = getattr(shift, "load_all_levels", None) or shift.every  # its name in older commits
level = next(level for level in load_levels() if level.id == "first-cut")
work = lambda: shift.times_real(level, level.offers[0].name)
""",
    "raft": "import raft; work = lambda: raft.times_real('B0')",
    "stepped": "import ours; work = lambda: ours.stepped(1000)",
}
PROGRAM = """
import gc, sys, time
sys.path[:0] = [{tree!r} + folder for folder in ("", "/tests/bench", "/tests")]
{case}
work()  # warm up the caches
gc.collect()
started_at = time.process_time()
work()
print(time.process_time() - started_at)
"""


@contextmanager
def export_commit(commit: str) -> Iterator[Path]:
    """Yield a temporary folder that holds the commit's files."""
    with tempfile.TemporaryDirectory() as folder:
        archive = Path(folder, "tree.tar")
        subprocess.run(["git", "-C", ROOT, "archive", "-o", archive, commit], check=True)
        subprocess.run(["tar", "-x", "-f", archive, "-C", folder], check=True)
        yield Path(folder)


def measure_cpu_s(tree: Path, case: str) -> float:
    program = PROGRAM.format(tree=str(tree), case=CASES[case])
    return float(subprocess.run([sys.executable, "-c", program], stdout=subprocess.PIPE, text=True, check=True).stdout)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__.partition("\n")[0])
    parser.add_argument("commit")
    parser.add_argument("cases", nargs="*", metavar="CASE", help=f"any of {', '.join(CASES)} (default: all)")
    parser.add_argument("--rounds", type=int, default=7)
    options = parser.parse_intermixed_args()
    if unknown := [case for case in options.cases if case not in CASES]:
        parser.error(f"unknown case {unknown[0]!r}; choose from {', '.join(CASES)}")
    with export_commit(options.commit) as baseline:
        for case in options.cases or CASES:
            ratios = [measure_cpu_s(baseline, case) / measure_cpu_s(ROOT, case) for _ in range(options.rounds)]
            print(f"{case}: {median(ratios):.2f} times as fast ({min(ratios):.2f} to {max(ratios):.2f})", flush=True)


if __name__ == "__main__":
    main()
