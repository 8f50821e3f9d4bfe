"""What each key changes on a screen, as golden transcripts: the screen, then each key with the rows that it changed.

They cover what no rule states: which way a key moves, where a list wraps, which rows a form has and where they are.
"""

import asyncio
from datetime import date
from pathlib import Path
from tempfile import mkdtemp
from types import SimpleNamespace

import pytest
from golden import check_golden_with_messages
from players import playing

from capgame.records import daily
from capgame.tui.messages import OpenBriefing, StartShift
from capgame.tui.progress import nights
from tests.random_input.scenes import SCENES, open_scene
from tests.screens.test_viewers import judged

GOLDENS = Path(__file__).parents[1] / "golden" / "keys"
SIZE = 80, 24
# The way to a screen, as in `SCENES`, and the keys to press there. None may wait for a worker process.
TOURS = {
    "home": (SCENES["home"], "down up up right left"),
    "weeks": (SCENES["weeks"], "down down up up enter h"),
    "puzzles": (SCENES["puzzles"], "down up up"),
    "plan": (("BriefingScreen", OpenBriefing("two-rooms")), "down up 2 h escape"),
    "console": (
        ("ShiftScreen", StartShift(), "space", 8, "space"),
        "plus minus tab tab shift+tab i escape colon r tab e tab backspace escape g",
    ),
    "node-menu": (("MenuScreen", "b", 8, "space", "4"), "down down up up up escape"),
    "fault-form": (("FormScreen", "b", 8, "space", "F"), "right right right right right left down down down 5 up"),
    "cluster-form": (("FormScreen", "b", 8, "space", "W"), "right down right down space down enter down left"),
    "request-form": (("FormScreen", "b", 8, "space", "R"), "right down right down right up"),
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
        lines, before = [], [""] * SIZE[1]
        for key in ("", *keys.split()):
            await player.press(*key.split())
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
    check_golden_with_messages(
        GOLDENS / f"{name}.txt", lambda: asyncio.run(transcript(Path(mkdtemp(dir=tmp_path)), name))
    )
