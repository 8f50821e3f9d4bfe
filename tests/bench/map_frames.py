"""Measure a frame of a shift with seven machines: `python tests/bench/map_frames.py --against COMMIT`.

The game plays Raft in three regions, through a cut, in its own pseudo-terminal (`frames.py`). A frame is 1/15 s, and
its CPU time includes the simulation. Prints the median of several rounds for each screen size and, with `--against`,
its ratio to that commit's.
"""

from __future__ import annotations

import argparse
import json
import tempfile
from pathlib import Path
from statistics import median

from against_commit import add_against_option, trees_to_measure
from frames import FPS, SHIFT_MARKER, Game

SIZES = ((80, 24), (120, 40))
LEVEL = """
capgame: 1
id: seven-machines
title: Seven Machines
cluster:
  regions:
    port: {nodes: n1 n2 n3, clients: 12/s}
    city: {nodes: n4 n5, clients: 8/s}
    hills: {nodes: n6 n7, clients: 6/s}
  rtt: {port~city: 30ms, city~hills: 40ms, port~hills: 60ms}
strategies: {raft: {}}
workload: {kind: register, keys: 10}
duration: 5m
score: {uptime: 50%}
faults: [{at: 5s, for: 4s, cut: hills | port city}]
"""


def cpu_ms_a_frame(tree: Path, size: tuple[int, int], seconds: float) -> float:
    with tempfile.TemporaryDirectory() as saves:
        level = Path(saves, "seven-machines.yaml")
        level.write_text(LEVEL, encoding="utf-8")
        environment = {"PYTHONPATH": str(tree), "PYTHONSAFEPATH": "1"}
        game = Game(size, saves, "play", str(level), environment=environment)
        game.read(60, b"Seven Machines")
        game.press(b"1\r")
        assert SHIFT_MARKER in game.read(20, SHIFT_MARKER), "the shift did not start"
        game.read(1.0)
        before = game.cpu_s
        game.read(seconds)
        used_s = game.cpu_s - before
        is_running = bool(game.read(0.5))
        game.stop()
    assert is_running, "the clock has stopped"
    return used_s / (seconds * FPS) * 1000


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--seconds", type=float, default=10.0)
    parser.add_argument("--rounds", type=int, default=3)
    add_against_option(parser)
    options = parser.parse_args()
    report = {}
    with trees_to_measure(options.against) as trees:
        for width, height in SIZES:
            rounds = [
                [cpu_ms_a_frame(tree, (width, height), options.seconds) for tree in trees]
                for _ in range(options.rounds)
            ]
            ours, *others = (median(times) for times in zip(*rounds, strict=True))
            figures = {"cpu_ms_a_frame": round(ours, 2)}
            for other in others:
                figures |= {"against": round(other, 2), "ratio": round(ours / other, 2)}
            report[f"{width}x{height}"] = figures
    print(json.dumps(report, indent=2))


if __name__ == "__main__":
    main()
