"""Replay levels, recordings and screens, and print one hash of all the results.

If the hash is the same before and after a change, then no run, command output or screen cell has changed.

    python -m tests.support.proof               every offer on three seeds, recordings and screens; takes minutes
    python -m tests.support.proof --quick       a subset; takes seconds
    python -m tests.support.proof --list FILE   also write each part's hash, so that `diff` shows what changed
"""

from __future__ import annotations

import argparse
import asyncio
import datetime
import hashlib
import json
import os
import re
import shutil
import tempfile
from collections.abc import Iterator
from concurrent.futures import ProcessPoolExecutor
from functools import partial
from pathlib import Path
from typing import Any
from unittest import mock

TESTS = Path(__file__).parents[1]


class FixedDatetime(datetime.datetime):
    """A fixed date, so that screens that show today's date have the same hash every day."""

    @classmethod
    def now(cls, tz: Any = None) -> datetime.datetime:
        return datetime.datetime(2027, 1, 15, 12, tzinfo=tz)


with mock.patch("datetime.datetime", FixedDatetime):  # modules imported here keep the fixed date
    from capgame.i18n import tr
    from tests.random_input.scenes import SCENES, open_scene
    from tests.support import players
    from tests.support.command import capgame

SEEDS = ("", "KIWI7", "MANGO")  # the level's own seed, and two shared by all levels
SIZES = ((120, 40), (80, 24))
SETTLE_FRAMES = 6  # quarter-second frames, enough for the screen to finish drawing
LOADING_MESSAGES = ("game.sending", "game.fetching", "screens.reading")  # shown until a worker process replies
WALL_TIME = re.compile(r'"wall_s": [\d.]+')  # differs between runs


def list_level_ids() -> list[str]:
    return [level["id"] for level in json.loads(capgame("levels", "--json").stdout)["levels"]]


def command_output(*arguments: str) -> bytes:
    """Return a command's exit code and output, without the wall time and the checkout's path."""
    result = capgame(*arguments)
    output = f"{result.returncode}\n{result.stdout}\n{result.stderr}"
    return WALL_TIME.sub("", output.replace(str(TESTS.parent), "")).encode()


def level_output(level: str, seed: str) -> bytes:
    """Return the full results of running every offer without moves."""
    seed_flags = ("--seed", seed) if seed else ()
    offers = json.loads(capgame("frontier", level, "--json", *seed_flags).stdout)["offers"]
    return b"".join(command_output("run", level, "--json", "--strategy", row["offer"], *seed_flags) for row in offers)


async def place_faults(player: players.Player, keys: list[str]) -> None:
    """Press each key once the previous script's timeline has arrived from the worker process."""
    evaluator = player.app.screen.evaluator
    await player.until(lambda: evaluator.results.timeline)
    for key in keys:
        before = evaluator.results.timeline
        await player.press(key)
        await player.until(lambda before=before: evaluator.results.timeline is not before)


def screen_cells(name: str, size: tuple[int, int]) -> bytes:
    """Return the text and styles of a screen."""

    async def main() -> bytes:
        folder = Path(tempfile.mkdtemp())
        try:
            async with players.playing(folder, size=size, won=True) as player:
                expected, *steps = SCENES[name]
                keys = steps[1:] if name == "puzzle" else []
                await open_scene(player, expected, *steps[: len(steps) - len(keys)])
                if keys:
                    await place_faults(player, keys)
                await player.frames(SETTLE_FRAMES, 250_000)
                await player.until(lambda: not any(tr(message_id) in player.text for message_id in LOADING_MESSAGES))
                await player.look()
                strips = player.app.screen._compositor.render_strips()
                cells = [f"{segment.text}{segment.style}" for strip in strips for segment in strip]
                return "\n".join(cells).replace(str(folder), "saves").encode()
        finally:
            shutil.rmtree(folder)

    with mock.patch("os.urandom", bytes):  # fixes the seed of the next night
        return asyncio.run(main())


def list_parts(quick: bool) -> Iterator[tuple[str, partial[bytes]]]:
    replays = sorted([*TESTS.glob("released/*/*.capreplay"), *TESTS.parent.glob("saves/reference/*.capreplay")])
    level_ids = list_level_ids()
    for level in level_ids[:3] if quick else level_ids:
        for seed in SEEDS[:1] if quick else SEEDS:
            yield f"{level} {seed}".strip(), partial(level_output, level, seed)
    for path in replays[:4] if quick else replays:
        yield f"{path.parent.name}/{path.name}", partial(command_output, "replay", str(path), "--json")
    if not quick:
        yield from (
            (f"words of {name}", partial(command_output, name)) for name in ("strategies", "faults", "moves", "levels")
        )
    # The editor draws its preview in a subprocess; the golden screens cover it.
    scenes = list(SCENES)
    for name in ("home", "shift") if quick else scenes:
        for size in SIZES[:1] if quick else SIZES:
            yield f"screen {name} {size[0]}x{size[1]}", partial(screen_cells, name, size)


def hash_part(part: tuple[str, partial[bytes]]) -> str:
    name, produce = part
    return f"{hashlib.sha256(produce()).hexdigest()[:16]}  {name}"


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--quick", action="store_true")
    parser.add_argument("--list", type=Path)
    options = parser.parse_args()
    with ProcessPoolExecutor(os.cpu_count()) as pool:
        lines = list(pool.map(hash_part, list(list_parts(options.quick))))
    if options.list:
        options.list.write_text("".join(f"{line}\n" for line in lines), encoding="utf-8")
    print(hashlib.sha256("\n".join(lines).encode()).hexdigest(), f"{len(lines)} parts")


if __name__ == "__main__":
    main()
