"""No screen clips text at the smallest terminal size, in Chinese or in the longer pseudo-language.

To fix a failure, shorten the message or give it another line. `capgame --lang xx` at 80x24 shows the problem.
"""

from __future__ import annotations

import asyncio
import io
from collections.abc import Awaitable, Callable
from datetime import date
from pathlib import Path

import pytest

from capgame.checkers.budget import CheckBudget
from capgame.checkers.history.read import read_history
from capgame.checkers.models import MODELS
from capgame.game.headless import run_level
from capgame.i18n import PSEUDO_LANGUAGE, tr
from capgame.levels.catalogue import find_level, load_all_puzzles
from capgame.levels.editing.open_file import DRAFTS_FOLDER, OpenFile
from capgame.levels.template import new_level_text
from capgame.records.achievements import ACHIEVEMENTS
from capgame.render.canvas import Canvas
from capgame.render.palette import DARK_PALETTE
from capgame.render.text import clip, wrap
from capgame.tools.maelstrom.viewer.screen import MaelstromScreen
from capgame.tui.briefing.screen import BriefingScreen
from capgame.tui.debrief.screen import DebriefScreen
from capgame.tui.drill.screen import DrillScreen
from capgame.tui.editor.screen import EditorScreen
from capgame.tui.home.screen import HomeScreen
from capgame.tui.messages import OpenLevel
from capgame.tui.playground.screen import PlaygroundScreen
from capgame.tui.preferences.options import PlayerOptions
from capgame.tui.puzzles.screens import PuzzleListScreen, PuzzleScreen
from capgame.tui.shift.screen import ShiftScreen
from capgame.tui.viewers.history_screen import HistoryScreen
from capgame.tui.week.screens import DayScreen, NightScreen, WeekListScreen, opening_screen
from capgame.tui.week.tonight_screen import TonightScreen
from capgame.tui.widgets.confirm_screen import ConfirmScreen
from tests.support.clipping import watch_for_clipping
from tests.support.players import SECOND_US, Player, playing
from tests.support.results import make_result
from tests.support.sampling import level_names
from tests.support.workers import lose_keeper
from tests.tools.maelstrom.programs import lost_in_a_cut

# The tours of all levels press these even where they do nothing, which `Player.do` would refuse.
HINT_KEY, DETAILS_KEY, EXPERIMENT_KEY = "h", "d", "p"

LEAST, ROOMY = (80, 24), (120, 40)
SOAK = pytest.mark.soak
PSEUDO_LEAST = pytest.param((PSEUDO_LANGUAGE, LEAST), id="xx-80")
ROOMY_WAYS = [
    pytest.param((PSEUDO_LANGUAGE, ROOMY), id="xx-120", marks=SOAK),
    pytest.param(("zh_CN", ROOMY), id="zh-120", marks=SOAK),
]
WAYS = [PSEUDO_LEAST, pytest.param(("zh_CN", LEAST), id="zh-80"), *ROOMY_WAYS]
# For the long routes. The pseudo-language is the longer one, and so the first to be clipped.
chinese_in_soak = pytest.mark.parametrize(
    "tour", [PSEUDO_LEAST, pytest.param(("zh_CN", LEAST), id="zh-80", marks=SOAK), *ROOMY_WAYS], indirect=True
)
Tour = Callable[[Callable[[Player], Awaitable[None]]], None]


@pytest.fixture(params=WAYS)
def tour(request: pytest.FixtureRequest, tmp_path: Path) -> Tour:
    """Return a function that plays a route from the home screen and fails with every frame that has clipped text."""
    language, size = request.param

    async def main(way) -> None:
        options = PlayerOptions(language=language, reduced_motion=True, kernel="stepped", prepares_rewind=False)
        async with playing(tmp_path, size=size, won=True, options=options) as player:
            await way(player)

    def go(way) -> None:
        with watch_for_clipping() as cuts:
            asyncio.run(main(way))
        assert not cuts.found, "\n\n".join([*cuts.found, *dict.fromkeys(cuts.found.values())])

    return go


async def reach(player: Player, kind: type, *keys: str) -> None:
    await player.press(*keys)
    await player.until(lambda: isinstance(player.app.screen, kind) and player.app.screen.is_mounted)


async def rest(player: Player) -> None:
    """Wait for all background workers to finish."""
    await player.until(lambda: not any(worker.is_running for worker in player.app.workers))


async def look_at(player: Player, *keys: str) -> None:
    """Open the page that these keys show, if any, scroll to its end and close it."""
    before = player.app.screen
    await player.press(*keys)
    if player.app.screen is not before:
        await player.press("end", "escape")
        await player.until(lambda: player.app.screen is before)


def test_each_kind_of_clipping_is_detected() -> None:
    ways = (
        lambda canvas: canvas.put(0, 0, clip("nõdéé ís dõwn", 9)),
        lambda canvas: canvas.put(0, 0, wrap("这台机器已经停了", 8, 1)[0]),
        lambda canvas: canvas.put(10, 0, "nõdéé ís dõwn"),
        lambda canvas: (canvas.put(0, 0, "nõdéé"), canvas.put(4, 0, "n1")),
        lambda canvas: canvas.put(0, 1, "nõdéé"),
        lambda canvas: (canvas.put(0, 0, "nõdéé"), canvas.paste(0, 0, Canvas(20, 1, DARK_PALETTE))),
        lambda canvas: canvas.put(0, 0, "，然后"),
        lambda canvas: canvas.put(0, 0, "wáîtîng … " + clip("route eu n1", 8)),  # whole, but for what was typed
    )
    found = []
    for way in ways:
        with watch_for_clipping() as cuts:
            way(canvas := Canvas(20, 1, DARK_PALETTE))
            cuts.look(canvas)
        found.append(len(cuts.found))
    assert found == [1, 1, 1, 1, 1, 1, 1, 0]


@pytest.mark.soak
@chinese_in_soak
def test_home_screen_and_its_pages_are_not_clipped(tour: Tour) -> None:
    async def way(player: Player) -> None:
        progress, names = player.app.progress, level_names()
        await player.press(*["down"] * len(names))
        await player.do("achievements", "close")
        await look_at(player, "?")
        await look_at(player, "ctrl+o", *["down"] * 16)
        await player.do("my_levels")
        for name in names:
            progress.record(
                result := make_result(level={"id": name, "hash": find_level(name).hash, "title": ""}, stars=3)
            )
        progress.earn([deed.id for deed in ACHIEVEMENTS], result)
        await reach(player, HomeScreen, "escape")
        await player.press(*["down"] * len(names))
        await player.do("achievements", "close")

    tour(way)


async def briefing(player: Player, name: str) -> None:
    level = find_level(name)
    before = player.app.screen
    player.app.post_message(OpenLevel(level))
    await player.until(lambda: player.app.screen is not before and isinstance(player.app.screen, BriefingScreen))
    await player.press(*[HINT_KEY] * (len(level.hints) + 1), "escape")
    for product in player.app.screen.plan.chooser.products:
        for card in product.cards:
            await player.press(card.key, DETAILS_KEY, "down", "down", DETAILS_KEY)
        await player.press(EXPERIMENT_KEY, *["space"] * 5, "escape", "tab")
    await player.press("tab", "tab")


async def table(player: Player) -> None:
    """Test the design, and look at every row and at the saved designs."""
    screen = player.app.screen
    await player.press("enter")
    await player.until(lambda: screen.result is not None)
    for _ in screen.drill.scenarios:
        await player.press("f")
        await rest(player)
    await look_at(player, "m")
    await look_at(player, "?")


async def shift(player: Player) -> None:
    """At the first pause, or else halfway, open every panel and start every move; then let the shift run to its end."""
    await reach(player, ShiftScreen, "o" if isinstance(player.app.screen, DrillScreen) else "enter")
    await player.press("enter")  # starts the clock if it waits for a plan
    live = player.shift.live
    while live.running and live.session.now < live.session.duration // 2:
        await player.frames(1, SECOND_US)
    if live.running:  # the clock doesn't stop for a page that no move can answer
        await player.press("space")
    await player.frames(1)
    for keys in ("tab", "i", "tab", "i", "g", "g", "h"), *((verb.key, "tab") for verb in player.shift.view.verbs):
        for key in keys:
            await player.press(key)
            await player.frames(1)
        await player.press("escape")
        if tr("keys.stay") in player.text.splitlines()[-1]:  # nothing was open, and it asks whether to leave
            await player.press("escape")
    await look_at(player, "?")
    await player.until_it_is_over()


async def debrief(player: Player) -> None:
    await reach(player, DebriefScreen)
    await rest(player)
    await player.press("down", "up", DETAILS_KEY, *[HINT_KEY] * (len(player.app.screen.report.hints) + 1))
    await rest(player)
    for _ in player.app.screen.report.items:
        await player.press("down")
    for keys in ("?",), ("v", "right"), ("w", "tab", "down"), ("left", "home", "]", "]", "}"), ("y",):
        await look_at(player, *keys)


@pytest.mark.soak
@pytest.mark.parametrize(
    "name", [name if name == "two-rooms" else pytest.param(name, marks=SOAK) for name in level_names()]
)
def test_briefing_shift_and_debrief_are_not_clipped(tour: Tour, name: str) -> None:
    async def way(player: Player) -> None:
        await briefing(player, name)
        if isinstance(player.app.screen, DrillScreen):
            await table(player)
        await shift(player)
        await debrief(player)

    tour(way)


@SOAK
@pytest.mark.parametrize("name", level_names())
def test_debrief_of_a_win_is_not_clipped(tour: Tour, name: str) -> None:
    async def way(player: Player) -> None:
        level = find_level(name)
        play = next(play for play in level.plays if play.name == "reference")
        await briefing(player, name)
        await player.end_with(run_level(level, strategy=play.strategy, moves=play.moves).result)
        await debrief(player)

    tour(way)


@pytest.mark.slow
def test_daily_shifts_and_quit_dialog_are_not_clipped(tour: Tour, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("capgame.tui.week.tonight_screen.today", lambda: date(2026, 12, 24))

    async def way(player: Player) -> None:
        await player.app.switch_screen(TonightScreen(player.app.progress))
        await player.press(*["down"] * 23)
        await player.app.push_screen(
            ConfirmScreen(tr("game.quit-question"), tr("game.quit-text"), tr("keys.quit"), print)
        )
        await player.look()

    tour(way)


@pytest.mark.soak
@pytest.mark.parametrize("nights", [2, pytest.param(7, marks=SOAK)])
@chinese_in_soak
def test_week_screens_are_not_clipped(tour: Tour, nights: int) -> None:
    async def way(player: Player) -> None:
        await reach(player, WeekListScreen, "t")
        await player.app.switch_screen(await opening_screen("KIWI", player.app.screen.game))
        for _ in range(nights):
            await reach(player, NightScreen, "enter")
            week = player.app.screen.week_attempt.week
            while week.is_night:
                player.app.screen.live.set_running(True)
                while week.is_night and player.app.screen.live.running:
                    await player.app.clock.tick(3 * SECOND_US)
                if week.is_night:
                    await look_at(player, "h")
            await player.until(lambda: isinstance(player.app.screen, DayScreen))
            await rest(player)
            await player.press("enter")
            await rest(player)
            await player.press("down", "down", "up", "up")

    tour(way)


@pytest.mark.slow
def test_maelstrom_screen_is_not_clipped(tour: Tour, tmp_path: Path) -> None:
    async def way(player: Player) -> None:
        (folder := tmp_path / "nodes").mkdir()
        report = lost_in_a_cut(folder).end()
        await player.app.switch_screen(MaelstromScreen(report.recording, report=report))
        await player.do(
            "page('map')", "page('space-time')", "page('messages')", "page('stderr')", "page('why')", "page('map')"
        )
        await player.press("home")
        await player.do("next_step", "next_step", "next_wrong")
        await look_at(player, "?")

    tour(way)


@pytest.mark.soak
@chinese_in_soak
def test_playground_and_its_forms_are_not_clipped(tour: Tour) -> None:
    async def way(player: Player) -> None:
        await reach(player, PlaygroundScreen, "b")
        await player.until(lambda: not player.shift.live.busy)
        await player.frames(2, SECOND_US)
        for keys in ("?",), ("N", *["down"] * 16), ("F", *["right"] * 14, *["down"] * 6), ("ctrl+s",):
            await look_at(player, *keys)
        for keys in ("4", *["down"] * 6), ("M", *["down"] * 4), ("A", *["down"] * 11), ("W", "minus", "a", "x"), ("V",):
            await look_at(player, *keys)
        await player.do("cut")
        await player.frames(1)

    tour(way)


@pytest.mark.soak
@chinese_in_soak
def test_puzzle_screens_are_not_clipped(tour: Tour) -> None:
    async def way(player: Player) -> None:
        await reach(player, PuzzleListScreen, "o")
        await rest(player)
        await player.press(*["down"] * len(load_all_puzzles()))
        await look_at(player, "?")
        for puzzle in load_all_puzzles():
            await player.app.switch_screen(PuzzleScreen(puzzle))
            await player.do("hint")
        await player.do(
            "add_fault(1)", "add_fault(2)", "add_fault(3)", "add_fault(4)", "add_fault(5)", "declare_unbreakable"
        )
        await look_at(player, "?")
        await player.app.switch_screen(PuzzleScreen(find_level("one-answer")))
        await player.do("add_fault(3)")
        await player.until(lambda: tr("puzzles.tag-broken") in player.text)

    tour(way)


@pytest.mark.slow
def test_history_screen_is_not_clipped(tour: Tour) -> None:
    async def way(player: Player) -> None:
        events = (0, "write", 1, 1), (0, "write", 2, 2), (1, "read", "nil", 1)
        text = "".join(
            f"{{:process {who}, :type :{kind}, :f :{f}, :value {value}}}\n"
            for who, f, *values in events
            for kind, value in zip(("invoke", "ok"), values, strict=True)
        )
        history, model = read_history(io.BytesIO(text.encode()), "it.edn"), MODELS["register"]
        await player.app.switch_screen(HistoryScreen("it.edn", model, model.check(history, CheckBudget()), history))
        await player.do("anomaly(1)", "toggle_anomaly_filter", "toggle_key_filter")
        await look_at(player, "?")

    tour(way)


@pytest.mark.slow
def test_editor_is_not_clipped(tour: Tour, tmp_path: Path) -> None:
    async def way(player: Player) -> None:
        desk = EditorScreen(OpenFile(tmp_path / "night.yaml", tmp_path / DRAFTS_FOLDER, new_level_text("night")))
        lose_keeper(player.app)  # nobody plays the preview
        await player.app.switch_screen(desk)
        await player.until(lambda: tr("editor.valid") in player.text)
        await player.do("show('other')", "show('other')")
        await player.press(*["down"] * 8)
        await player.type_text("x")
        await player.until(lambda: tr("editor.valid") not in player.text)
        await player.do("show('other')")

    tour(way)
