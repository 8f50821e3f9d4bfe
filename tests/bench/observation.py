"""Compares the cost of an observation with and without a level's forecast, every 100 ms of a shift.

    python -m tests.bench.observation [LEVEL.yaml]

The default level announces 110 cuts and has eight causes. Computing the forecast for the first time is included.
"""

import sys
import time
from dataclasses import replace

from capgame.api.observation import observe
from capgame.game.config import configure_run
from capgame.game.session import Session
from capgame.levels.catalogue import find_level
from capgame.levels.loader import load_text
from capgame.sim.stepped import run_stepped

CUTS = ",\n  ".join(f"{{at: {5000 + n * 5000 // 11}ms, for: 227ms, cut: us | eu, page: never}}" for n in range(110))
LEVEL = f"""
capgame: 1
id: many-cuts
cluster: {{regions: {{us: {{nodes: n1 n2, clients: 2/s}}, eu: {{nodes: n3, clients: 2/s}}}}}}
strategies: {{raft: {{}}}}
workload: {{kind: counter, add: 100%}}
duration: 60s
causes: {{{", ".join(f"c{n}: {{was: Night {n}.}}" for n in range(8))}}}
faults: [{CUTS}]
forecast: [{{faults: exact, crowds: exact}}]
score: {{model: eventual, uptime: 50%, correctness: 50%}}
"""


def main():
    level = find_level(sys.argv[1]) if sys.argv[1:] else load_text(LEVEL)
    sessions = [Session(configure_run(each)) for each in (level, replace(level, forecast=()))]
    observe(sessions[1])  # the imports
    costs = [[], []]
    for at in range(0, level.duration_us, 100_000):
        for session, own in zip(sessions, costs, strict=True):
            run_stepped(session.advance(at))
            started = time.process_time()
            observe(session)
            own.append(time.process_time() - started)
    for name, part in (("whole shift", slice(None)), ("0:01 to 0:05, with every cut ahead", slice(10, 50))):
        print(f"{name}: {sum(costs[0][part]) / sum(costs[1][part]):.2f} times the cost without a forecast")
    print(f"the first observation: {costs[0][0] * 1000:.0f} ms")


if __name__ == "__main__":
    main()
