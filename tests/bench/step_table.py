"""Measure the table of ten requests against the comparison with traffic (raft, 3+2 machines, 20/s, 90 s, no fault).

    python tests/bench/step_table.py

Each figure is the CPU time for all rows, the best of three rounds in which the cases take turns.
"""

from __future__ import annotations

import sys
import time
from pathlib import Path

sys.path.insert(0, str(Path(__file__).parents[2]))

from capgame.playground.cluster_form import level_text_from_form
from capgame.playground.comparison import NotMeasured, list_candidates, measure
from capgame.playground.state import PlaygroundState
from capgame.playground.step_runs import run_steps
from tests.support.same_steps import with_more_requests

TRAFFIC = level_text_from_form({"strategy": "raft", "machines": "3+2", "customers": "20/s", "length": "90s"})
CASES = {
    "with traffic": (measure, TRAFFIC),
    "ten requests, a cut and a heal": (run_steps, with_more_requests(5)),
    "ten requests, never healed": (run_steps, with_more_requests(5).replace("for: 12s, ", "")),
}


def main() -> None:
    times_s: dict[str, list[float]] = {name: [] for name in CASES}
    for _ in range(3):
        for name, (run, text) in CASES.items():
            started_at = time.process_time()
            for candidate in list_candidates(PlaygroundState(text)):
                assert not isinstance(run(text, candidate), NotMeasured)
            times_s[name].append(time.process_time() - started_at)
    for name, times in times_s.items():
        print(f"{name:<32} {min(times):5.2f} s   ratio {min(times) / min(times_s['with traffic']):.2f}")


if __name__ == "__main__":
    main()
