"""Measure the headless speed of the largest Raft cluster: `python tests/bench/raft.py --json`.

The run has 7 nodes and 90 operations per second, and lasts 120 s. The result is simulated seconds per CPU second,
including the checker and the trace. It is the median of several runs, both raw and scaled to the reference machine
(`yardstick.py`). `--profile` lists the functions that take the most time.
"""

from __future__ import annotations

import argparse
import cProfile
import json
import pstats
import sys
import time
from pathlib import Path
from statistics import median

from yardstick import with_slowdown

sys.path.insert(0, str(Path(__file__).parents[2]))

from capgame.strategies.raft import Raft
from tests.support.fault_runs import SECOND, Scenario, run_with_faults

FLOOR = 90
GOAL = 150
REGIONS = {"us": ("n1", "n2", "n3"), "eu": ("n4", "n5"), "ap": ("n6", "n7")}
SCENARIO = Scenario(REGIONS, far_us=80_000, duration_us=120 * SECOND, milli=30_000, keys=20, reads_ppm=700_000, retry=0)


def times_real(seed: str) -> float:
    """Return simulated seconds per CPU second, without faults and with 30 operations per second in each region."""
    started_at = time.process_time()
    run_with_faults(Raft, seed, SCENARIO, faults=(), knobs={"leader": "n1"})
    return SCENARIO.duration_us / SECOND / (time.process_time() - started_at)


def main() -> int:
    """Print the speed, and return 1 if it is below the floor."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--json", action="store_true", help="print one JSON document")
    parser.add_argument("--rounds", type=int, default=5)
    parser.add_argument("--profile", action="store_true", help="profile one run")
    options = parser.parse_args()
    if options.profile:
        with cProfile.Profile() as profile:
            times_real("B0")
        pstats.Stats(profile).sort_stats("tottime").print_stats(25)
        return 0
    rounds = [with_slowdown(lambda number=number: times_real(f"B{number}")) for number in range(options.rounds)]
    raw = round(median(rate for rate, _ in rounds))
    scaled = round(median(rate * slowdown for rate, slowdown in rounds))
    if options.json:
        print(json.dumps({"times_real": scaled, "times_real_here": raw, "floor": FLOOR, "goal": GOAL}, indent=2))
    else:
        print(f"Raft, 7 nodes: {scaled}x real time on the reference machine, {raw}x on this one")
    return 0 if scaled >= FLOOR else 1


if __name__ == "__main__":
    sys.exit(main())
