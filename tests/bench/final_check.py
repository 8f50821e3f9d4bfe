"""Compare the cost of the final check with a commit: `python tests/bench/final_check.py COMMIT [--rounds 3]`.

`background` is the time that the plays of the main levels spend settling, as untraced runs. `debrief` is the
time from the end of `man-overboard`'s `best raft` to the debrief's view, on the kernel and host that the game uses. The
two trees alternate, each in a new process and with the commit's levels. A figure is the median share of the commit's
CPU time.
"""

from __future__ import annotations

import argparse
import subprocess
import sys
from pathlib import Path
from statistics import median

from against_commit import ROOT, export_commit

PROGRAM = """
import sys, time
from pathlib import Path
tree, levels = sys.argv[1], Path(sys.argv[2])
sys.path[:0] = [tree, tree + "/tests"]
from capgame.game.headless import RunChoices, ScriptRunner, build_move_script
from capgame.game.results.builder import build_result
from capgame.game.session import Session
from capgame.levels.catalogue import find_level
from capgame.runtime import gc
from capgame.sim.stepped import run_stepped
from capgame.tui.engine.autopause import AutoPause
from capgame.tui.preferences.options import PlayerOptions
from capgame.views.debrief.view import debrief_view
from tests.tui.hosts import in_textual

background = 0.0
for level in (find_level(str(path)) for path in sorted(levels.glob("*.yaml"))):
    for play in level.plays:
        config = RunChoices.of_play(play).config(level)
        with gc.gc_paused():
            session = Session(config, traced=False)
            run_stepped(ScriptRunner(session, build_move_script(config, play.moves)).advance(session.duration))
            started_at = time.process_time()
            run_stepped(session.settle())
            background += time.process_time() - started_at
            session.close()

async def debrief(host):
    level = find_level(str(levels / "man-overboard.yaml"))
    play = next(play for play in level.plays if play.name == "best raft")
    config, options = RunChoices.of_play(play).config(level), PlayerOptions()
    live = host.open(Session(config, kernel=options.kernel, watched=True), AutoPause(options))
    await live.wait_idle()
    script = ScriptRunner(live.session, build_move_script(config, play.moves))
    await live._run_and_wait(lambda: script.advance(level.duration_us))
    started_at = time.process_time()
    await live.settle()
    debrief_view(build_result(live.session), level)
    times.append(time.process_time() - started_at)

times = [background]
in_textual(debrief)
print(*times)
"""


def measure(tree: Path, levels: Path) -> list[float]:
    output = subprocess.check_output([sys.executable, "-c", PROGRAM, tree, levels], cwd=tree)
    return [float(word) for word in output.split()]


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__.partition("\n")[0])
    parser.add_argument("commit")
    parser.add_argument("--rounds", type=int, default=3)
    options = parser.parse_args()
    with export_commit(options.commit) as baseline:
        levels = baseline / "levels" / "main"
        rounds = [(measure(baseline, levels), measure(ROOT, levels)) for _ in range(options.rounds)]
    for index, name in enumerate(("background", "debrief")):
        before, after = (median(times[side][index] for times in rounds) for side in (0, 1))
        share = median(new[index] / old[index] for old, new in rounds)
        print(f"{name}: {share:.2f} ({before:.2f} s, now {after:.2f} s)")


if __name__ == "__main__":
    main()
