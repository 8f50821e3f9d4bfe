"""Measure headless runs: `python tests/bench/levels.py [--against COMMIT] [--rounds 3] [LEVEL...]`.

A figure is the mean CPU time of `capgame.run` over a level's offers, without moves, in a new process that has already
loaded the level and the strategies. It is the median of the rounds. A ratio of 0.60 means that this tree takes 60% of
the commit's time.
"""

from __future__ import annotations

import argparse
import os
import subprocess
import sys
from pathlib import Path
from statistics import median

from against_commit import add_against_option, trees_to_measure
from result import main_levels

PROGRAM = """
import sys, time
import capgame
level = capgame.load_level(sys.argv[1])
for offer in level.offers:
    capgame.run(level, strategy=offer.name, until=0)
started_at = time.process_time()
for offer in level.offers:
    capgame.run(level, strategy=offer.name)
print((time.process_time() - started_at) / len(level.offers))
"""


def measure_cpu_s(tree: Path, level: str) -> float:
    environment = {name: value for name, value in os.environ.items() if not name.startswith("PYTHON")}
    return float(subprocess.check_output([sys.executable, "-c", PROGRAM, level], cwd=tree, env=environment))


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__.partition("\n")[0])
    add_against_option(parser)
    parser.add_argument("levels", nargs="*", metavar="LEVEL", help="an id, or an absolute path; default: the main line")
    parser.add_argument("--rounds", type=int, default=3)
    options = parser.parse_intermixed_args()
    with trees_to_measure(options.against) as trees:
        for level in options.levels or main_levels(trees):
            rounds = [[measure_cpu_s(tree, level) for tree in trees] for _ in range(options.rounds)]
            line = f"{level:22} {median(times[0] for times in rounds):.2f} s"
            if options.against:
                line += f": {median(ours / theirs for ours, theirs in rounds):.2f}"
            print(line, flush=True)


if __name__ == "__main__":
    main()
