"""Measure the cost of looking back and of resuming from the past: `python tests/bench/rewind.py`.

It builds the full view of random moments in a 120 s run of seven nodes, and measures the memory of all snapshots. For
every shipped level, it then measures the time to resume from the last second, both immediately and after a one-second
look, during which the game prepares the session.

Times are the CPU time of the processes involved, raw (`here`) and scaled to the reference machine (`there`; see
`yardstick.py`). Prints one JSON document, and fails if a figure exceeds its limit.
"""

from __future__ import annotations

import json
import random
import sys
import time
from functools import partial
from statistics import median, quantiles

from yardstick import best_cpu_s, with_slowdown

from capgame.game.config import configure_run
from capgame.game.past import Moment
from capgame.game.session import Session
from capgame.levels.catalogue import load_all_levels
from capgame.levels.level import Level
from capgame.levels.loader import load_text
from capgame.playback.moments import shift_view_query
from capgame.reruns.keeper import SnapshotKeeper
from capgame.tui.engine.autopause import AutoPause
from capgame.tui.engine.rewind_history import RewindHistory
from capgame.tui.preferences.options import PlayerOptions
from capgame.views.shift.view import ShiftView

# Upper limits: the p95 time to view a moment, the total memory, and the time to resume without preparation.
LIMITS = {"moment_ms": 150, "megabytes": 100, "go_on_at_once_s": 0.5}
QUERIES = 100
LOOK_S = 1.0  # how long a player looks at a moment before resuming
PREPARE_SHARE = 0.4  # the share of that time that the game spends preparing the session
SEVEN_NODES = """
capgame: 1
id: seven
title: Seven nodes
act: 1
number: 1
teaches: Nothing.
story: Nothing.
cluster:
  regions:
    us: {nodes: n1 n2 n3, clients: 15/s}
    eu: {nodes: n4 n5, clients: 10/s}
    ap: {nodes: n6 n7, clients: 5/s}
  rtt: {inside: 2ms, us~eu: 80ms, us~ap: 150ms, eu~ap: 180ms}
workload: {kind: register, keys: 50, read: 70%, write: 30%}
strategies:
  raft: {leader: n1}
deadline: 400ms
duration: 120s
seed: KIWI
faults:
  - {at: 20s, for: 20s, cut: us | eu ap}
  - {at: 60s, for: 10s, crash: n1}
  - {at: 80s, for: 20s, cut: ap | us eu}
moves: {budget: 6, allow: [route]}
score: {uptime: 90%, truth: 99%, prices: {stale-read: 1}, stars: [700, 800]}
"""


async def build_view_timed(session: Session) -> tuple[float, ShiftView]:
    """Return the CPU time of the forked process that runs this job, and its view."""
    view = await shift_view_query(0)(session)
    return time.process_time(), view


def measure_queries() -> dict[str, float]:
    config = configure_run(load_text(SEVEN_NODES, "seven.yaml"))
    keeper, rng, times_ms = SnapshotKeeper(config), random.Random(1), []
    keeper.follow((), config.level.duration_us, build_view_timed)
    memory_mb = keeper.memory_mb()
    for _ in range(QUERIES):
        started_at = time.process_time()
        child_s, _ = keeper.query_past((), rng.randrange(config.level.duration_us), build_view_timed)
        times_ms.append((time.process_time() - started_at + child_s) * 1000)
    keeper.close()
    return {"median_ms": median(times_ms), "moment_ms": quantiles(times_ms, n=20)[-1], "megabytes": memory_mb or 0.0}


def resume_time_s(level: Level) -> float:
    """Return the time to resume from the last second. Takes the best of two, as a player's caches are warm."""
    config, last = configure_run(level), Moment(level.duration_us - 1_000_000, 0)
    return best_cpu_s(lambda: RewindHistory(config, AutoPause(PlayerOptions())).prepare(last, ()), 2)


def main() -> int:
    raw, slowdown = with_slowdown(measure_queries)
    scaled = {name: value if name == "megabytes" else value / slowdown for name, value in raw.items()}
    resumes = {level.id: with_slowdown(partial(resume_time_s, level)) for level in load_all_levels()}
    scaled_resumes_s = {level_id: cpu_s / factor for level_id, (cpu_s, factor) in resumes.items()}
    slowest = max(scaled_resumes_s, key=lambda level_id: scaled_resumes_s[level_id])
    raw["go_on_at_once_s"] = resumes[slowest][0]
    scaled["go_on_at_once_s"] = scaled_resumes_s[slowest]
    scaled["go_on_s"] = max(0.0, scaled_resumes_s[slowest] - LOOK_S * PREPARE_SHARE)
    report = {
        "there": {name: round(value, 2) for name, value in scaled.items()},
        "here": {name: round(value, 2) for name, value in raw.items()},
        "most": LIMITS,
        "slowest_level": slowest,
    }
    print(json.dumps(report, indent=2))
    return int(any(scaled[name] > limit for name, limit in LIMITS.items()))


if __name__ == "__main__":
    sys.exit(main())
