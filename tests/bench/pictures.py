"""Compare the cost of a shift's frames with a commit's: `python tests/bench/pictures.py COMMIT [CASE...]`.

The work is the game's at normal speed and 120x40, without the terminal: each of 15 frames a second simulates, moves the
messages and encodes the rows that changed, and every third one builds a view and draws all of the screen. Ten seconds
are measured. `x10` has ten times the traffic, and `late` is ten times as far into the shift.

Instructions are counted with valgrind, because times vary more than the difference. Without valgrind it is CPU time.
"""

from __future__ import annotations

import argparse
import os
import shutil
import subprocess
import sys
import tempfile
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from against_commit import ROOT, export_commit

LIMIT = 1.2
LEVEL = """
capgame: 1
id: bench
title: Bench
story: A cut.
cluster: {{regions: {{us: {{nodes: n1 n2, clients: {rate}/s}}, eu: {{nodes: n3, clients: {rate}/s}}}}, rtt: {{inside: 2ms, us~eu: 80ms}}}}
strategies: {{{strategy}: {{}}}}
workload: {workload}
deadline: 400ms
duration: 400s
faults: [{{at: {cut}s, for: 10s, cut: us | eu}}]
score: {{uptime: 50%, correctness: 50%}}
show: {{}}
"""  # noqa: E501
WORKLOADS = {
    "seats": ("crdt", "{kind: tickets, seats: 6000, reserve: 100%}"),
    "likes": ("raft", "{kind: counter, keys: 4, add: 80%, read: 20%}"),
    "orders": ("crdt", "{kind: register, keys: fresh, write: 80%, read: 20%}"),
}
SIZES = {"": (10, 20), "-x10": (100, 20), "-late": (10, 245)}  # each region's rate, and the first second measured
CASES = {
    "sold-out": ("sold-out", "crdt", 14),
    "first-cut": ("first-cut", "raft", 14),
    "carts": ("one-cart-two-phones", "last-write", 14),
    "prices": ("opening-bell", "crdt", 20),
    "recovery": ("two-box-offices", "primary-backup", 30),
    "five-nodes": ("stampede", "pb-async", 22),
} | {
    name + size: (LEVEL.format(rate=rate, strategy=strategy, workload=workload, cut=start - 3), strategy, start)
    for name, (strategy, workload) in WORKLOADS.items()
    for size, (rate, start) in SIZES.items()
}
PROGRAM = """
import gc, os, sys, time
from capgame.game.config import configure_run
from capgame.game.session import Session
from capgame.levels.catalogue import find_level
from capgame.levels.loader import load_text
from capgame.render.animation import Animator
from capgame.render.map.cluster_map import CachedMap
from capgame.render.shift.screen import shift_layout
from capgame.render.state import RenderState
from capgame.sim.stepped import run_stepped
from capgame.tui.shift.picture import _PAINTERS
from capgame.tui.widgets.canvas_widget import diff_runs, to_strip
from capgame.views.shift.builder import advance_frame, build_shift_view

level, offer, start, seconds = sys.argv[1:]
session = Session(configure_run(load_text(level) if "\\n" in level else find_level(level), offer=offer))
session.service.watch()
animator, shown, lines = Animator(), {}, {}

def show(name, canvas):
    old, shown[name] = shown.get(name), canvas
    for y in range(canvas.height):
        if old is None or old.height != canvas.height or not canvas.same_line(y, old):
            runs = canvas.line_runs(y)
            to_strip(diff_runs(runs, lines.get((name, y), ()))[1])
            lines[name, y] = runs

def play(first, last):
    for frame in range(15 * first, 15 * last):
        run_stepped(session.advance(frame * 1_000_000 // 15))
        view = advance_frame(view, session) if frame % 3 else build_shift_view(session)
        state = animator.frame(view, RenderState(), frame / 15, 1.0)
        if not frame % 3:
            layout = shift_layout(120, 40, view, state)
            for name, draw in _PAINTERS.items():
                if rect := getattr(layout, name):
                    draw(canvas := state.canvas(rect.width, rect.height), view, state)
                    show(name, canvas)
        if not frame % 3 or not static.is_current(state):
            static = CachedMap(state.canvas(layout.map.width, layout.map.height), view, state)
        show("map", static.with_messages(view, state))

gc.disable()
play(int(start) - 1, int(start))
started_at = time.process_time()
play(int(start), int(start) + int(seconds))
print(time.process_time() - started_at, flush=True)
os._exit(0)
"""


def measure(tree: Path, case: str) -> float:
    def run(seconds: int, *wrapper: str) -> float:
        command = [*wrapper, sys.executable, "-c", PROGRAM, *map(str, CASES[case]), str(seconds)]
        environment = {**os.environ, "PYTHONHASHSEED": "0", "PYTHONPATH": str(tree)}
        return float(subprocess.run(command, cwd=tree, env=environment, stdout=subprocess.PIPE, check=True).stdout)

    cpu_s = run(10)  # also fills the caches
    if not shutil.which("valgrind"):
        return cpu_s
    counts = []
    for seconds in (10, 0):
        with tempfile.NamedTemporaryFile("r") as output:
            options = "--cache-sim=no", f"--cachegrind-out-file={output.name}", f"--log-file={os.devnull}"
            run(seconds, "valgrind", "--tool=cachegrind", *options)
            counts.append(int(output.read().rpartition("summary:")[2]))
    return counts[0] - counts[1]


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__.partition("\n")[0])
    parser.add_argument("commit")
    parser.add_argument("cases", nargs="*", metavar="CASE", help=f"any of {', '.join(CASES)} (default: all)")
    options = parser.parse_args()
    if unknown := [case for case in options.cases if case not in CASES]:
        parser.error(f"unknown case {unknown[0]!r}; choose from {', '.join(CASES)}")
    ratios = []
    with export_commit(options.commit) as baseline, ThreadPoolExecutor() as pool:
        for case in options.cases or CASES:
            new, old = pool.map(measure, (ROOT, baseline), (case, case))
            ratios.append(new / old)
            print(f"{case}: {new / old:.2f} ({new:.3g} against {old:.3g})", flush=True)
    return int(max(ratios) > LIMIT)


if __name__ == "__main__":
    sys.exit(main())
