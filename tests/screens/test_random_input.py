"""Random keys, clicks, pastes and resizes crash no screen, and Escape always leads home."""

from __future__ import annotations

import asyncio
import multiprocessing
import random
from collections.abc import Iterator
from concurrent.futures import Future
from contextlib import contextmanager
from functools import partial
from pathlib import Path
from typing import Any

import players
import pytest
from players import Player, idle_result, playing
from quotes import QuotableText, quote
from sampling import soak_size
from textual import events
from textual.binding import Binding
from textual.geometry import Size
from textual.keys import key_to_character

from capgame.attack.runner import run_attack
from capgame.levels.catalogue import find_level
from capgame.levels.editing.draft_check import check_draft
from capgame.levels.editing.open_file import DRAFTS_FOLDER, OpenFile
from capgame.levels.loader import load_text
from capgame.levels.template import new_level_text
from capgame.records.share_code import encode_run
from capgame.render.glyphs import RenderMode
from capgame.runtime.pools.base import InlinePool
from capgame.runtime.pools.processes import ProcessPool
from capgame.tui.app.key_catalogue import key_actions
from capgame.tui.attack import screens
from capgame.tui.attack.screens import PuzzleListScreen, PuzzleScreen
from capgame.tui.editor import validation
from capgame.tui.editor.screen import EditorScreen
from capgame.tui.lookback.screen import LOADING_TEXT
from capgame.tui.messages import CodePasted, OpenBriefing, OpenEnding, OpenLevel, StartShift
from capgame.tui.preferences.options import PlayerOptions
from capgame.tui.widgets import clipboard
from capgame.views.attack.runs import record_attack_timeline, try_script_on
from capgame.views.share_code import code_verdict_view, verify_pasted_code
from capgame.web.server.game_process import ForkedWorker, serve_tasks
from tests.attack.clusters import LEASE

SIZES = ((80, 24), (120, 40), (100, 32), (200, 60), (79, 23), (12, 3))
ANYWHERE = (
    "escape", "enter", "tab", "shift+tab", "up", "down", "left", "right", "pageup", "pagedown", "home", "end", "1", "2",
    "3", "backspace", "delete", "ctrl+o", "ctrl+p", "ctrl+r", "ctrl+c", "ctrl+q", "ctrl+v", "f1", "f8", "f12", "ctrl+a",
    "é",
)  # fmt: skip
PUZZLE = load_text(f"{LEASE}  par: 5\n")
CODE = "the code of a run"
# The screen, and what leads there from home: a key, a message, or so many frames.
SCENES: dict[str, tuple[Any, ...]] = {
    "home": ("HomeScreen",),
    "deeds": ("AchievementsScreen", "d"),
    "tonight": ("TonightScreen", "t", "o"),
    "weeks": ("WeekListScreen", "t"),
    "day": ("DayScreen", "t", "enter"),
    "night": ("NightScreen", "t", "enter", "enter", "space", 8),
    "settings": ("SettingsScreen", "ctrl+o"),
    "help": ("ScrollingPageScreen", "question_mark"),
    "palette": ("SafeCommandPalette", StartShift(), "space", 8, "ctrl+p"),
    "briefing": ("BriefingScreen", OpenBriefing("two-rooms")),
    "demo": ("DemoScreen", OpenBriefing("two-rooms"), "p"),
    "products": ("BriefingScreen", OpenBriefing("opening-night")),
    "knobs": ("BriefingScreen", OpenBriefing("man-overboard"), "2"),
    "ending": ("EndingScreen", OpenBriefing("opening-bell"), OpenEnding()),
    "shift": ("ShiftScreen", OpenBriefing("two-rooms"), "2", "enter", "space", 8),
    "quit?": ("ConfirmScreen", StartShift(), "space", 8, "ctrl+c"),
    "look back": ("LookBackScreen", StartShift(), "space", 8, "left"),
    "space-time": ("SpaceTimeScreen", StartShift(), "space", 8, "left", "tab"),
    "watching": ("ShiftScreen", StartShift(watch=True), 8),
    "playground": ("PlaygroundScreen", "b", 8),
    "node menu": ("MenuScreen", "b", 8, "4"),
    "comparison": ("ComparisonScreen", "b", 8, "V"),
    "debrief": ("DebriefScreen", idle_result),
    "details": ("DebriefScreen", idle_result, "d"),
    "case": ("CaseScreen", idle_result, "o"),
    "show me": ("SequenceScreen", idle_result, "v"),
    "code": ("ShareScreen", idle_result, "y"),
    "pasted code": ("ScrollingPageScreen", CODE),
    "author": ("EditorScreen",),
    "puzzles": ("PuzzleListScreen", "o"),
    "other chair": ("PuzzleScreen", OpenLevel(PUZZLE), "2", "3"),
}


class Hands:
    """Sends random input, except for quitting."""

    def __init__(self, player: Player, seed: str) -> None:
        self.player, self.app, self.dice = player, player.app, random.Random(seed)
        own = [binding.key for binding in EditorScreen.BINDINGS if isinstance(binding, Binding)]
        self.keys = (*key_actions(), *ANYWHERE, *",".join(own).split(","))
        self.code = encode_run(idle_result(), find_level("first-cut"))
        self.home = type(self.app.screen)
        self.done: list[tuple[object, ...]] = []  # to be read when something breaks

    async def settle(self) -> None:
        """Wait until pending input is handled. `Pilot.pause()` would wait for an idle CPU."""
        await self.player.pilot.pause(0)
        await self.player.clock.tick(self.dice.randrange(1, 250_000))
        assert self.app.failure.error is None

    async def begin(self, screen: str, *steps: Any) -> None:
        for step in steps:
            if step is idle_result:
                await self.player.end_with(idle_result())
            elif step is CODE:
                self.app.post_message(CodePasted(self.code))
            elif isinstance(step, str):
                self.app.simulate_key(step)
            elif isinstance(step, int):
                await self.player.frames(step, 250_000)
            else:
                self.app.post_message(step)
            await self.settle()
        await self.player.until(
            lambda: type(self.app.screen).__name__ == screen and LOADING_TEXT not in self.player.text
        )

    async def do_something(self) -> None:
        dice, kind, on = self.dice, self.dice.random(), type(self.app.screen).__name__
        if kind < 0.82:
            key = dice.choice(self.keys)
            self.done.append((on, key))
            self.app.post_message(events.Key(key, key_to_character(key)))
        elif kind < 0.97:
            self.click(on, dice.randrange(self.app.size.width or 1), dice.randrange(self.app.size.height or 1))
        elif kind < 0.985:
            pasted = ("route eu n1", self.code, self.code[:40], "\x1b[31mno\x00", "x" * 9_000, "[b]no[/b]", "")
            text = dice.choice(pasted)
            self.done.append((on, "paste", text[:20]))
            self.app.post_message(events.Paste(text))
        else:
            self.done.append((on, self.resize(dice.choice(SIZES))))
        if dice.random() < 0.2:
            await self.settle()

    def click(self, on: str, x: int, y: int) -> None:
        self.done.append((on, x, y))
        for event in (events.MouseMove, events.MouseDown, events.MouseUp):
            self.app.post_message(event(None, x, y, 0, 0, 1, False, False, False, x, y))

    def resize(self, to: tuple[int, int]) -> Size:
        size = Size(*to)
        self.app._driver._size = size
        self.app.post_message(events.Resize(size, size))
        return size

    async def go_home(self) -> None:
        """Press Escape and confirm its questions until the home screen shows."""
        self.resize(SIZES[0])
        for _ in range(60):
            await self.settle()
            if type(self.app.screen) is self.home:
                await self.settle()  # whatever was pressed once too often
                await self.player.until(lambda: not self.app.message_queue_size)  # Textual's harness closes regardless
                return
            asked = quote("game.yes-leave") in QuotableText(self.player.text)
            self.app.simulate_key(self.app.options.keymap.to_player_key("y") if asked else "escape")
        raise AssertionError(f"no way home from\n{self.player.text}")


@pytest.fixture
def few_processes(monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> None:
    """Disable background processes and the machine's clipboard."""

    async def run(*_: object, **__: object) -> None:
        return None

    def submit(_: object, task: partial[Any]) -> Future[Any]:
        if getattr(task, "func", None) in (check_draft, run_attack, record_attack_timeline, try_script_on):
            return InlinePool().submit(task)
        if getattr(task, "func", None) is verify_pasted_code:
            return InlinePool().submit(partial(code_verdict_view, 0, idle_result(), ""))
        raise OSError("there is no other process")

    for module in (clipboard, validation):
        monkeypatch.setattr(module, "run_python", run)
    monkeypatch.setattr(ProcessPool, "submit", submit)
    monkeypatch.setattr(screens, "load_all_puzzles", lambda: (PUZZLE, PUZZLE))
    monkeypatch.setattr(players, "SHARED_POOL", ProcessPool(1))  # and nobody remembers what other tests have asked
    monkeypatch.chdir(tmp_path)  # levels are saved here


@contextmanager
def keeping() -> Iterator[Any]:
    """Yield a keeper forked from this process, which has already imported everything."""

    def keep() -> None:
        ours.close()
        serve_tasks(theirs)

    context = multiprocessing.get_context("fork")
    ours, theirs = context.Pipe()
    process = context.Process(target=keep, daemon=True)
    process.start()
    theirs.close()
    try:
        yield ForkedWorker(ours)
    finally:
        process.kill()
        process.join()


@pytest.mark.slow
@pytest.mark.parametrize("hands", [25, pytest.param(soak_size(1_060, 50), marks=pytest.mark.soak)])
@pytest.mark.parametrize("scene", SCENES)
def test_random_input_crashes_nothing_and_escape_leads_home(
    tmp_path: Path, few_processes: None, scene: str, hands: int
) -> None:
    async def play(keeper: Any, beside: Any) -> None:
        more = {}
        if scene == "author":
            more["home_screen"] = desk = EditorScreen(
                OpenFile(tmp_path / "night.yaml", tmp_path / DRAFTS_FOLDER, new_level_text("night"))
            )
            desk._preview._keeper.adopt(beside)
        async with playing(
            tmp_path, size=SIZES[0], won=True, options=PlayerOptions(ink=RenderMode.FULL), **more
        ) as player:
            player.app.keeper.adopt(keeper)
            player.app.exit = lambda *_, **__: None
            somebody = Hands(player, f"{scene} {hands}")
            try:
                await somebody.begin(*SCENES[scene])
                for _ in range(hands):
                    await somebody.do_something()
                await somebody.go_home()
            except BaseException as error:
                error.add_note(f"{scene}: {somebody.done[-12:]}")
                raise

    with keeping() as keeper, keeping() as beside:
        asyncio.run(play(keeper, beside))


@pytest.mark.soak
@pytest.mark.parametrize("ink", RenderMode)
@pytest.mark.parametrize("size", SIZES[:2], ids=str)
async def test_random_input_on_the_puzzle_screens_crashes_nothing(tmp_path, few_processes, size, ink):
    """Over 20,000 events in all. Input that leaves those screens is steered back."""

    def seated(player):
        return isinstance(player.app.screen, (PuzzleScreen, PuzzleListScreen)) or "Who survives" in player.text

    async with playing(tmp_path, size=size, won=True, options=PlayerOptions(ink=ink)) as player:
        player.app.exit = lambda *_, **__: None
        somebody = Hands(player, f"{size} {ink}")
        own = (key for binding in PuzzleScreen.BINDINGS for key in binding.key.split(","))
        somebody.keys = (*[key for key in own if key not in ("escape", "q", "b")] * 8, *ANYWHERE)
        for _ in range(soak_size(3_400, 100)):
            if not seated(player):
                await somebody.go_home()
                somebody.resize(size)
                await somebody.begin(*SCENES["other chair"])
            await somebody.do_something()
        await somebody.go_home()
