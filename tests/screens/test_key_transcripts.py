"""What each key changes on a screen, as golden transcripts: the screen, then each key with the rows that it changed.

They cover what no rule states: which way a key moves, where a list wraps, which rows a form has and where they are.
"""

import asyncio
import math
from datetime import date
from pathlib import Path
from tempfile import mkdtemp
from types import SimpleNamespace

import pytest

from capgame.records import daily
from capgame.tui.engine import live_run
from capgame.tui.messages import OpenBriefing, StartShift
from capgame.tui.playground import form_screen
from capgame.tui.progress import nights
from tests.random_input.scenes import SCENES, open_scene
from tests.support.golden import check_golden_with_messages
from tests.support.history_viewer import judged
from tests.support.players import playing

GOLDENS = Path(__file__).parents[1] / "golden" / "keys"
SIZE = 80, 24
# The way to a screen, as in `SCENES`, and the keys to press there. `wait` plays a second.
# No screen here may depend on a worker process.
TOURS = {
    "home": (SCENES["home"], "down up up right left"),
    "weeks": (SCENES["weeks"], "down down up up enter h"),
    "puzzles": (SCENES["puzzles"], "down up up"),
    "plan": (("BriefingScreen", OpenBriefing("two-rooms")), "down up 2 h escape"),
    "console": (
        ("ShiftScreen", StartShift(), 8, "space"),
        "plus minus tab tab shift+tab i escape colon r tab e tab backspace escape g",
    ),
    "page": (("ShiftScreen", StartShift(), 70), "r colon escape r escape space wait exclamation_mark wait"),
    "tuning": (("PlaygroundScreen", "b", "G", 8, "space"), "t right enter tab enter space wait space G G"),
    "node-menu": (("MenuScreen", "b", 8, "3"), "down down up up up escape"),
    "fault-form": (("FormScreen", "b", 8, "F"), "right right right right right left down down down 5 up"),
    "cluster-form": (("FormScreen", "b", 8, "N"), "right down right down space down enter down left"),
    "cluster-map": (("ShapeScreen", "b", 8, "W"), "plus up minus right plus c a x"),
    "request-form": (("FormScreen", "b", 8, "R"), "right down right down right up"),
    "history": (
        ("HistoryScreen",),
        "home down down up pagedown pageup minus down plus end k comma full_stop k shift+tab tab",
    ),
}


async def transcript(folder, name):
    way, keys = TOURS[name]
    viewer = {"home_screen": judged()} if name == "history" else {}
    async with playing(folder, size=SIZE, won=True, **viewer) as player:
        await open_scene(player, *way)
        if name == "puzzles":  # they load in a thread
            await player.until(lambda: "Sold Twice" in player.text)
        lines, before = [], [""] * SIZE[1]
        for key in ("", *keys.split()):
            await (player.frames(4, 250_000) if key == "wait" else player.press(*key.split()))
            after = player.text.split("\n")
            lines.append(f"---- {key or 'opened'}")
            lines += [f"{y:2}|{row}" for y, row in enumerate(after) if row != before[y]]
            before = after
    return "\n".join(lines)


@pytest.mark.slow
@pytest.mark.parametrize("name", TOURS)
def test_keys_change_the_screen_as_in_the_transcript(name, tmp_path, monkeypatch):
    monkeypatch.setattr(daily, "today", lambda: date(2026, 12, 29))
    monkeypatch.setattr(nights, "os", SimpleNamespace(urandom=bytes))  # accepting a golden plays twice
    monkeypatch.setattr(live_run, "SIMULATION_FRAME_SHARE", math.inf)  # or a busy machine cuts frames short
    monkeypatch.setattr(form_screen, "VALIDATION_DELAY_S", 3600)  # it would fire between any two keys
    check_golden_with_messages(
        GOLDENS / f"{name}.txt", lambda: asyncio.run(transcript(Path(mkdtemp(dir=tmp_path)), name))
    )
