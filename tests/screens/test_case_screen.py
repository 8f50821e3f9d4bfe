"""Playing a case from the debrief."""

from __future__ import annotations

import asyncio
from pathlib import Path

import pytest

from capgame.game.headless import run_level
from capgame.game.runs import ScoredRun
from capgame.i18n import tr
from capgame.levels.catalogue import find_level
from capgame.render.actions import WATCH
from capgame.tui.debrief.analysis import DebriefAnalysis
from capgame.tui.debrief.case_screen import CaseScreen
from capgame.tui.debrief.screen import DebriefScreen
from tests.support.players import idle_result, playing
from tests.support.quotes import quote

pytestmark = pytest.mark.slow


async def test_loser_steps_through_the_case_and_returns_to_the_debrief(tmp_path: Path) -> None:
    async with playing(tmp_path, size=(80, 24), level=find_level("sold-out")) as player:
        await player.end_with(idle_result("sold-out", strategy="crdt"))
        await player.click(f"v {WATCH.name}")
        screen = player.app.screen
        assert isinstance(screen, CaseScreen)
        await player.until(lambda: screen.steps)
        await player.press("enter")
        assert screen.animation.is_playing
        assert quote("tutorial.waiting") in player.text
        await player.frames(1, real_us=10_000_000)
        assert "seat 300 of 300" in player.text
        await player.press("enter", "enter")  # the second one ends the animation
        assert "✕ seat 301 of 300" in player.text
        await player.press("left")
        assert "seat 301" not in player.text
        await player.press("enter", "enter", "enter")
        assert quote("case.tickets-oversold") in player.text
        await player.press("enter")
        assert isinstance(player.app.screen, DebriefScreen)


@pytest.mark.soak
async def test_winner_switches_between_their_own_cost_and_the_other_choice(tmp_path: Path) -> None:
    async with playing(tmp_path, level=find_level("sold-out")) as player:
        await player.end_with(idle_result("sold-out", strategy="raft"))
        for title in ("Your run, with raft", "If you had chosen crdt", "Your run, with raft"):
            await player.press("o")
            await player.until(lambda title=title: player.app.screen.steps and title in player.text)
        await player.press("escape")
        assert isinstance(player.app.screen, DebriefScreen)


async def test_debrief_shows_one_way_to_play_again_but_the_other_keys_work(tmp_path: Path) -> None:
    async with playing(tmp_path, size=(80, 24), level=find_level("sold-out")) as player:
        await player.end_with(idle_result("sold-out", strategy="raft"))
        hints = " ".join(player.text.splitlines()[-2:])
        assert f"↵ {tr('keys.next-level')}  w {tr('whatif.key')}  v {WATCH.name}" in hints
        assert tr("keys.again") not in hints
        assert tr("tradeoff.another-night") not in hints
        await player.do("retry")
        await player.until(lambda: not isinstance(player.app.screen, DebriefScreen))
        assert player.shift is player.app.screen


async def test_the_first_case_waits_for_the_account_but_not_for_the_rivals(tmp_path: Path, monkeypatch) -> None:
    may_load = asyncio.Event()
    load_account = DebriefAnalysis.load_account

    async def load_later(*args):
        await may_load.wait()
        await load_account(*args)

    monkeypatch.setattr(DebriefAnalysis, "load_account", load_later)
    monkeypatch.setattr(DebriefAnalysis, "rivals", lambda *_: asyncio.Event().wait())
    async with playing(tmp_path, level=find_level("sold-out")) as player:
        await player.end_with(idle_result("sold-out", strategy="raft"))
        await player.do("case")
        assert quote("case.loading") in player.text
        may_load.set()
        await player.until(lambda: "Your run, with raft" in player.text)


async def test_the_playgrounds_debrief_plays_a_case_of_a_stopped_run(tmp_path: Path) -> None:
    level = find_level("sold-out")
    result = run_level(level, strategy="raft", until_us=9_000_000).result
    async with playing(tmp_path, size=(80, 24), level=level) as player:
        analysis = DebriefAnalysis(ScoredRun(level, result), best=None, unlocked=())
        await player.app.push_screen(DebriefScreen(analysis, in_playground=True))
        await player.do("case")
        await player.until(lambda: "Your run, with raft" in player.text)
        await player.do("messages")
        await player.until(lambda: player.app.screen.view)


async def test_another_case_starts_at_its_first_step(tmp_path):
    async with playing(tmp_path, level=find_level("sold-out")) as player:
        await player.end_with(idle_result("sold-out", strategy="raft"))
        await player.do("case")
        screen = player.app.screen
        await player.until(lambda: screen.steps)
        await player.press("enter")
        assert screen.index == 1
        await player.do("other")
        assert screen.index == 0
