"""Measure for how long the result keeps changing after a shift, here and at a commit.

    python tests/bench/result.py COMMIT [ROUNDS]

Each shift lasts five seconds and ends without a move. The two versions take turns, each in a new process.
"""

from __future__ import annotations

import asyncio
import statistics
import subprocess
import sys
import tempfile
import time
from pathlib import Path

from against_commit import ROOT, export_commit

CASES = {"overbooked": "crdt", "man-overboard": "quorum", "closing-night": "primary-backup", "first-cut": "raft"}
SHIFT_S, POLL_S = 5, 0.02


async def seconds_until_complete(level, strategy: str, folder: Path, knobs=None) -> float:
    from players import playing

    from capgame.game.headless import run_level
    from capgame.tui.messages import ShiftOver, StartShift
    from capgame.tui.preferences.options import PlayerOptions

    result = run_level(level, strategy=strategy, knobs=knobs).result
    options = PlayerOptions(kernel="stepped", prepares_rewind=False)
    async with playing(folder, level=level, skip_home=True, options=options) as player:
        app = player.app
        app.warm_up()
        app.campaign.set_plan(strategy, knobs or {})
        app.post_message(StartShift(result.offer, seed=result.seed))
        await asyncio.sleep(SHIFT_S)
        started_at = changed_at = time.perf_counter()
        app.post_message(ShiftOver(result))
        shown = ""
        while app.workers or time.perf_counter() < changed_at + 1:
            await asyncio.sleep(POLL_S)
            if (text := str(player.text)) != shown:
                shown, changed_at = text, time.perf_counter()
    return changed_at - started_at


def compare(other: Path, rounds: int) -> None:
    def measure(checkout: Path, name: str) -> float:
        return float(subprocess.check_output([sys.executable, __file__, "--measure", str(checkout), name]))

    for name in CASES:
        pairs = [(measure(other, name), measure(ROOT, name)) for _ in range(rounds)]
        before, now = map(statistics.median, zip(*pairs, strict=True))
        print(f"{name:<15} {before:5.2f} s -> {now:5.2f} s: {now / before:.2f}")


if __name__ == "__main__":
    if sys.argv[1] == "--measure":
        # Older commits have `players` at the top of `tests`.
        sys.path[:0] = [str(Path(sys.argv[2], folder)) for folder in ("", "tests/support", "tests")]
        from capgame.levels.catalogue import find_level

        with tempfile.TemporaryDirectory() as saves:
            print(asyncio.run(seconds_until_complete(find_level(sys.argv[3]), CASES[sys.argv[3]], Path(saves))))
    else:
        with export_commit(sys.argv[1]) as baseline:
            compare(baseline, int(sys.argv[2]) if len(sys.argv) > 2 else 3)
