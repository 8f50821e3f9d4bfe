"""Time the ledger at one and at ten times the traffic: `python tests/bench/ledger.py`.

Each case has a fork or a failover that harms about a third of its updates. A ratio of 10 means linear cost. The figures
are the least CPU time of three rounds.
"""

from __future__ import annotations

import time
from pathlib import Path

from capgame.game.config import configure_run
from capgame.game.headless import build_move_script
from capgame.game.script import ScriptRunner
from capgame.game.session import Session
from capgame.levels.parser import parse_level
from capgame.runtime.gc import gc_paused
from capgame.sim.stepped import run_stepped

CASES = {"bank-net": ["3s promote n2"], "force": ["2s force n1"], "second-replay": ["2s promote n2"], "fence-all": []}


@gc_paused()
def measure(name: str, scale: int) -> tuple[float, float, float]:
    """Return the CPU seconds of one live ledger, of the final check, and of the whole run."""
    text = (Path(__file__).parents[1] / "game" / "ledger" / "cases" / f"{name}.yaml").read_text(encoding="utf-8")
    text = text.replace("10/s", f"{10 * scale}/s").replace("seats: 80", f"seats: {80 * scale}")
    session = Session(configure_run(parse_level(text.encode(), f"{name}.yaml")))
    started = time.process_time()
    run_stepped(ScriptRunner(session, build_move_script(session.config, CASES[name])).advance(session.duration))
    run_stepped(session.quiesce())
    settled = time.process_time()
    session.service.live_ledger()
    read = time.process_time()
    session.service.settle()
    closed = time.process_time()
    return read - settled, closed - read, closed - read + settled - started


if __name__ == "__main__":
    for case in CASES:
        small, large = ([*map(min, *(measure(case, scale) for _ in range(3)), strict=True)] for scale in (1, 10))
        parts = zip(("live", "final check", "whole run"), small, large, strict=True)
        print(f"{case:14}", *(f"{part} {1000 * ten:6.1f} ms, x{ten / one:4.1f} " for part, one, ten in parts))
