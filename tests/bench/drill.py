"""Time a drill against its scenarios run one by one: `python tests/bench/drill.py`.

The single runs are of the same level without `drill`, with each cause forced. Both sides go through `capgame.run`, and
take turns. The figures are the least wall-clock time of five rounds.
"""

from __future__ import annotations

import time
from collections.abc import Callable
from pathlib import Path

import capgame
from capgame.analyses.reruns import forking
from capgame.levels.scenarios import scenario_names

ROUNDS = 5
TEXT = (Path(__file__).parents[1] / "drills" / "game-day.yaml").read_text(encoding="utf-8")
DRILL = capgame.load_level(TEXT)
SINGLE = capgame.load_level(TEXT.replace("drill: on", ""))
DESIGNS = {"raft": {"place": "2-1-2-0", "leader": "oregon"}, "r1-w3": {"place": "1-2-0-2"}}


def seconds(task: Callable[[], object]) -> float:
    started = time.perf_counter()
    task()
    return time.perf_counter() - started


def measure(offer: str) -> tuple[float, float]:
    """Return the seconds of the drill, and of the six single runs."""

    def drill() -> None:
        capgame.run(DRILL, strategy=offer, knobs=DESIGNS[offer])

    def singles() -> None:
        for cause in scenario_names(SINGLE):
            capgame.run(SINGLE, strategy=offer, knobs=DESIGNS[offer], cause=cause)

    rounds = [(seconds(drill), seconds(singles)) for _ in range(ROUNDS)]
    return min(together for together, _ in rounds), min(apart for _, apart in rounds)


if __name__ == "__main__":
    for can_fork in dict.fromkeys((forking.PLATFORM_CAN_FORK, False)):
        forking.PLATFORM_CAN_FORK = can_fork
        for name in DESIGNS:
            together, apart = measure(name)
            how = "with fork" if can_fork else "without fork"
            print(f"{name:6} {how:13} drill {together:.2f} s, single runs {apart:.2f} s, ratio {together / apart:.2f}")
