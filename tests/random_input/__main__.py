"""Plays games with random input, and prints what went wrong: see `tests/README.md`."""

import argparse
import gc
import itertools
import sys
import tempfile
import traceback
from collections import Counter
from pathlib import Path

EVENTS_PER_GAME = 200


def main():
    from tests.random_input.game import STARTS, RandomGame  # not in the workers, which import this module too

    parser = argparse.ArgumentParser(prog="python -m tests.random_input", description=__doc__)
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--events", type=int, default=10_000, help="start games until this many events were sent")
    parser.add_argument("--first", type=int, default=0, help="the number of the first game, as a finding gives it")
    options = parser.parse_args()
    gc.set_threshold(300_000, 20, 100)
    by_screen, findings = Counter(), 0
    for number in itertools.count(options.first):
        gc.collect()
        gc.freeze()  # as the command does, so that the game's own collections skip the loaded code
        game = RandomGame(STARTS[number % len(STARTS)], f"{options.seed} {number}")
        with tempfile.TemporaryDirectory(ignore_cleanup_errors=True) as folder:
            try:
                game.play(Path(folder), EVENTS_PER_GAME)
            except Exception:
                findings += 1
                print(f"FINDING in game {number} ({game.start})\n{traceback.format_exc()}")
        by_screen.update(line.split()[0] for line in game.log)
        print(f"game {number} ({game.start}): {by_screen.total()} events so far, {findings} findings", flush=True)
        if by_screen.total() >= options.events or findings >= len(STARTS):
            break
    print(", ".join(f"{screen} {count}" for screen, count in by_screen.most_common()))
    return bool(findings)


if __name__ == "__main__":
    sys.exit(main())
