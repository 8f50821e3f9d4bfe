"""Compare whole levels with a commit: `python tests/bench/levels.py COMMIT [--rounds 3] [CASE...]`.

The two trees alternate, each in a new process that has loaded the levels and the strategies. The figures are medians
over the rounds: 0.60 means that this tree takes 60% of the commit's CPU time or peak memory. Needs Linux or macOS.
`--instructions` counts instructions with valgrind instead. That is steady on a busy machine, and 20 times as slow.
"""

from __future__ import annotations

import argparse
import os
import subprocess
import sys
import tempfile
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from statistics import median

from against_commit import ROOT, export_commit

SECOND_ACT = ("overbooked", "payday", "anybody-home", "man-overboard", "mind-the-gap", "opening-bell")
MANY_TICKETS = str(Path(__file__).with_name("many-tickets.yaml"))
CASES = {
    "full": "for level, offer in offers: capgame.run(level.id, strategy=offer)",
    "background": "for level, offer in offers: run_trials(level, {make_trial(level, offer=offer): True}, {})",
    "many-tickets": f"capgame.run({MANY_TICKETS!r}, strategy='crdt')",
    "summary": f"""
for level, offer in offers:
    if level.id in {SECOND_ACT}:
        command = [sys.executable, "-m", "capgame", "run", level.id, "--strategy", offer]
        subprocess.run(command, stdout=subprocess.DEVNULL, check=True)
""",
}
PROGRAM = """
import gc, os, resource, subprocess, sys
import capgame
if os.path.isdir("capgame/reruns"):
    from capgame.reruns.branching import run_trials
    from capgame.reruns.trials import make_trial
elif os.path.isdir("capgame/trials"):  # before version 0.10.0
    from capgame.trials.branching import run_trials
    from capgame.trials.plays import make_trial
else:  # before version 0.6.0
    from capgame.lint.runner import run_trials
    from capgame.lint.trials import make_trial
offers = [(level, offer.name) for level in map(capgame.load_level, {ids}) for offer in level.offers]
capgame.load_level({tickets!r})
for level, offer in offers:
    capgame.run(level.id, strategy=offer, until=0)
gc.collect()
started_at = sum(os.times()[:4])
{case}
peaks = [resource.getrusage(who).ru_maxrss for who in (resource.RUSAGE_SELF, resource.RUSAGE_CHILDREN)]
print(sum(os.times()[:4]) - started_at, peaks[1] or peaks[0])
"""


def measure(tree: Path, case: str, ids: list[str], *wrapper: str) -> list[float]:
    """Return the CPU seconds and the peak memory."""
    program = PROGRAM.format(ids=ids, tickets=MANY_TICKETS, case=case)
    environment = {name: value for name, value in os.environ.items() if not name.startswith("PYTHON")}
    environment["PYTHONHASHSEED"] = "0"
    output = subprocess.check_output([*wrapper, sys.executable, "-c", program], cwd=tree, env=environment)
    return [float(word) for word in output.split()]


def count_instructions(tree: Path, case: str, ids: list[str]) -> int:
    """Leave out the start-up, and any child processes."""
    counts = []
    for program in (case, ""):
        with tempfile.NamedTemporaryFile("r") as output:
            options = ("--tool=cachegrind", "--cache-sim=no", f"--cachegrind-out-file={output.name}")
            measure(tree, program, ids, "valgrind", "--quiet", *options)
            counts.append(int(output.read().rpartition("summary:")[2]))
    return counts[0] - counts[1]


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__.partition("\n")[0])
    parser.add_argument("commit")
    parser.add_argument("cases", nargs="*", metavar="CASE", help=f"any of {', '.join(CASES)} (default: all)")
    parser.add_argument("--rounds", type=int, default=3)
    parser.add_argument("--instructions", action="store_true")
    options = parser.parse_intermixed_args()
    if unknown := [case for case in options.cases if case not in CASES]:
        parser.error(f"unknown case {unknown[0]!r}; choose from {', '.join(CASES)}")
    with export_commit(options.commit) as baseline:
        ids = sorted(path.stem for path in baseline.glob("levels/main/*.yaml"))
        for tree in (ROOT, baseline):
            measure(tree, "", ids)  # fills the bytecode and level caches
        for name in options.cases or CASES:
            if options.instructions:
                for tree in (ROOT, baseline):
                    measure(tree, CASES[name], ids)  # compiles what is imported late
                with ThreadPoolExecutor() as pool:
                    ours, theirs = pool.map(count_instructions, (ROOT, baseline), [CASES[name]] * 2, [ids] * 2)
                print(f"{name:13} {ours:,} instructions: {ours / theirs:.3f}", flush=True)
                continue
            pairs = [[measure(tree, CASES[name], ids) for tree in (ROOT, baseline)] for _ in range(options.rounds)]
            time, memory = (median(ours[index] / theirs[index] for ours, theirs in pairs) for index in (0, 1))
            seconds = median(ours[0] for ours, _ in pairs)
            print(f"{name:13} {seconds:.2f} s: CPU {time:.2f}, memory {memory:.2f}", flush=True)


if __name__ == "__main__":
    main()
