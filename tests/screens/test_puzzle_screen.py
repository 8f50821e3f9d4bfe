"""The puzzle screen by keys and mouse: placing faults to break a claim, or declaring that it holds."""

from __future__ import annotations

import asyncio
from collections.abc import Awaitable, Callable
from dataclasses import replace
from pathlib import Path

import pytest
from textual import events

from capgame.game.config import build_topology
from capgame.i18n import tr
from capgame.levels.catalogue import load_all_puzzles
from capgame.levels.loader import load_text
from capgame.levels.sections.puzzle import expand_placeholders
from capgame.records.progress import Progress
from capgame.records.puzzle_progress import puzzle_stars, record_puzzle_stars
from capgame.tui.app import launch
from capgame.tui.app.application import CapgameApp
from capgame.tui.briefing.screen import BriefingScreen
from capgame.tui.debrief.case_screen import CaseScreen
from capgame.tui.debrief.sequence_screen import SequenceScreen
from capgame.tui.home.screen import HomeScreen
from capgame.tui.messages import CodePasted, OpenLevel
from capgame.tui.playground.screen import PlaygroundScreen
from capgame.tui.puzzles import screens
from capgame.tui.puzzles.screens import PuzzleListScreen, PuzzleScreen
from capgame.tui.shift.screen import ShiftScreen
from capgame.tui.widgets.clipboard import Clipboard
from capgame.views.puzzles.view import puzzle_list_entries
from capgame.views.rival import rival_label
from tests.game.puzzles.clusters import ASKS, LEASE
from tests.support.players import Player, playing
from tests.support.quotes import quote, refusal

BREAKS = load_text(f"{LEASE}  par: 5\n  afterwards: By its own watch.\n")
HOLDS = load_text(f"{ASKS}  holds: 3\n".replace("id: small", "id: sound"))


def sit(folder: Path, then: Callable[[Player], Awaitable[None]], *, place: int = 0, **how: object) -> None:
    """Open one of the two test puzzles from home, and run `then`."""

    async def play() -> None:
        async with playing(folder, won=True, **how) as player:
            await player.do("puzzles")
            await player.until(lambda: "It holds." in player.text)
            await player.press(*["down"] * place, "enter")
            await player.until(lambda: quote("puzzles.quiet") in player.text)
            await then(player)

    asyncio.run(play())


async def pull(player: Player, begin: tuple[int, int], end: tuple[int, int]) -> None:
    """Drag with the mouse button down, sending the events that a terminal would."""
    for event, (x, y), button in (
        (events.MouseDown, begin, 1), (events.MouseMove, end, 1), (events.MouseUp, end, 1),
    ):  # fmt: skip
        player.app.post_message(event(None, x, y, 0, 0, button, False, False, False, x, y))
    await player.look()


@pytest.fixture(autouse=True)
def two_puzzles(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(screens, "load_all_puzzles", lambda: (BREAKS, HOLDS))


@pytest.mark.soak
def test_breaking_a_claim_at_par_by_keys_earns_three_stars_and_is_remembered(tmp_path: Path) -> None:
    """The script is a slow clock on the leader, then a cut."""

    async def play(player: Player) -> None:
        await player.do("add_fault(3)", "add_fault(2)")
        await player.press("tab", "tab")
        await player.do("marker_later")
        await player.until(
            lambda: quote("puzzles.tag-true") in player.text and quote("puzzles.took-over") in player.text
        )
        await player.press("up", "tab", "tab")
        await player.until(
            lambda: quote("puzzles.par") in player.text and quote("puzzles.nights", broken=5, nights=5) in player.text
        )
        assert "≠" in player.text
        assert "By its own watch." in player.text
        assert puzzle_stars(player.app.progress) == {"small": 3}
        await player.do("show")
        await player.until(lambda: isinstance(player.app.screen, CaseScreen) and player.app.screen.steps)
        await player.do("messages")
        await player.until(lambda: isinstance(player.app.screen, SequenceScreen) and player.app.screen.view)
        await player.press("escape", "escape", "escape", "escape")
        await player.until(lambda: isinstance(player.app.screen, PuzzleListScreen) and "★★★" in player.text)
        await player.press("enter")
        await player.until(lambda: tr("puzzles.tag-broken") in player.text)
        await player.press("escape", "escape")
        await player.until(lambda: isinstance(player.app.screen, HomeScreen))

    sit(tmp_path, play)


@pytest.mark.slow
def test_fault_can_be_dragged_and_retargeted_by_mouse(tmp_path: Path) -> None:
    async def play(player: Player) -> None:
        screen = player.app.screen
        assert isinstance(screen, PuzzleScreen)
        await player.click("cut ◆◆")
        x, y = player.where("cut n2")
        await pull(player, (x, y), (x + 20, y))
        begun = screen.attempt.script[0].at
        assert begun > 5_000_000
        await player.click("n3")
        assert screen.attempt.script[0].target == "n3 | *"
        await player.do("marker_earlier", "undo", "undo", "undo")
        assert screen.attempt.script[0].at == 3_000_000

    sit(tmp_path, play)


@pytest.mark.slow
def test_the_map_follows_the_cursor_and_a_fault_is_added_there(tmp_path: Path) -> None:
    async def play(player: Player) -> None:
        screen = player.app.screen
        await player.press("shift+right", "left")
        await player.do("add_fault(2)")
        assert screen.attempt.script[0].at == 7_000_000
        await player.until(lambda: screen.map.view and screen.map.view.cuts)
        await player.press("escape", "left")
        await player.until(lambda: not screen.map.view.cuts)
        for target in ("n2 | *", "n3 | *"):  # the first click only selects
            await player.click("cut n2")
            assert screen.attempt.script[0].target == target
        await player.press("enter", "shift+left")
        assert (screen.attempt.script[0].target, screen.attempt.script[0].at) == ("n1 | *", 2_000_000)
        await player.press("backspace")
        assert not screen.attempt.script

    sit(tmp_path, play, size=(80, 24))


@pytest.mark.slow
async def test_an_oversold_seat_is_explained_by_a_sale_behind_the_cut(tmp_path: Path) -> None:
    async with playing(tmp_path, won=True, size=(80, 24)) as player:
        player.app.post_message(OpenLevel(next(level for level in load_all_puzzles() if level.id == "sold-twice")))
        await player.until(lambda: "seats left 20" in player.text)
        await player.do("add_fault(2)")
        await player.press("shift+right", "full_stop", "full_stop")
        await player.until(lambda: "A customer holds seat 21" in player.text and quote("puzzles.nights") in player.text)
        await player.do("show")
        await player.until(lambda: isinstance(player.app.screen, CaseScreen) and player.app.screen.steps)
        assert "n2 for a seat" in player.app.screen.steps[1].sentence


@pytest.mark.slow
def test_declaring_that_a_claim_holds_needs_confirmation_and_costs_a_star_if_wrong(tmp_path: Path) -> None:
    async def play(player: Player) -> None:
        await player.do("declare_unbreakable")
        await player.until(lambda: quote("puzzles.tag-sure") in player.text)
        await player.do("declare_unbreakable")
        await player.until(lambda: quote("puzzles.it-breaks") in player.text)
        await player.do("add_fault(3)")
        await player.press("tab", "tab")
        await player.do("add_fault(2)")
        await player.press("tab", "tab")
        await player.do("marker_later")
        await player.until(lambda: quote("puzzles.nights", broken=5, nights=5) in player.text)
        assert puzzle_stars(player.app.progress) == {"small": 2}
        await player.do("pass")
        await player.until(lambda: quote("puzzles.quiet") in player.text)
        await player.do("declare_unbreakable", "declare_unbreakable")
        await player.until(lambda: quote("puzzles.tried-up-to", price=3) in player.text)
        assert puzzle_stars(player.app.progress) == {"small": 2, "sound": 3}

    sit(tmp_path, play)


@pytest.mark.slow
def test_one_script_is_tried_on_every_strategy(tmp_path: Path) -> None:
    async def play(player: Player) -> None:
        await player.do("survivors")  # there is nothing to try yet
        assert isinstance(player.app.screen, PuzzleScreen)
        await player.do("add_fault(2)", "survivors")
        await player.until(lambda: "Quorum" in player.text and quote("puzzles.table-more") not in player.text)
        assert all(
            name in player.text
            for name in ("Raft", "Chain", "CRDT", quote("puzzles.survives"), quote("puzzles.by-itself"))
        )

    sit(tmp_path, play, size=(80, 24))


@pytest.mark.slow
def test_script_opens_in_the_playground(tmp_path: Path) -> None:
    async def play(player: Player) -> None:
        await player.do("add_fault(2)", "open_playground")
        await player.until(lambda: isinstance(player.app.screen, PlaygroundScreen))
        assert player.shift.config.level.faults[0].word == "cut"

    sit(tmp_path, play)


def test_puzzle_given_to_play_opens_directly_outside_the_campaign(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    opened: list[CapgameApp] = []
    monkeypatch.setattr(launch, "run_app", lambda app, **_: opened.append(app) or 0)
    assert launch.launch_game(BREAKS, saves=str(tmp_path)) == 0
    (app,) = opened
    assert app._first_screen is not None
    assert isinstance(app._first_screen(app), PuzzleScreen)
    assert app.campaign.level.id == "first-cut"


@pytest.mark.slow
def test_puzzle_without_par_is_rejected_before_the_tui_starts(tmp_path: Path) -> None:
    with refusal("puzzles.unscored-advice"):
        launch.launch_game(load_text(LEASE), saves=str(tmp_path))


def test_puzzle_progress_keeps_the_lowest_price_and_tolerates_malformed_entries(tmp_path: Path) -> None:
    progress = Progress(tmp_path)
    assert puzzle_stars(progress) == {}
    for found, price in ((1, 7), (3, 5), (2, 6)):
        record_puzzle_stars(progress, "small", found, price)
    assert progress.chosen("chair") == {"small": {"1": 5, "2": 5, "3": 5}}
    progress.choose(chair={"odd": [3], "older": {"4": 1, "script": 7}})
    assert puzzle_stars(progress) == {"small": 3, "odd": 0, "older": 0}
    progress.choose(chair="none")
    assert puzzle_stars(progress) == {}


@pytest.mark.soak
def test_shared_attack_can_be_played_as_a_defence(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """The code opens the same night with moves allowed, and the debrief compares both runs."""
    sent: list[str] = []

    monkeypatch.setattr(Clipboard, "copy", lambda _, text: sent.append(text))

    async def play(player: Player) -> None:
        await player.do("share")  # nothing is broken yet
        await player.do("add_fault(3)")
        await player.press("tab", "tab")
        await player.do("add_fault(2)")
        await player.press("tab", "tab")
        await player.do("marker_later")
        await player.until(lambda: quote("puzzles.nights", broken=5, nights=5) in player.text)
        await player.do("marker_drop", "load_best")  # the best script was kept
        await player.until(lambda: quote("puzzles.nights", broken=5, nights=5) in player.text)
        await player.do("share")
        await player.until(lambda: sent)
        assert sent[0].startswith(
            "#capgame " + tr("puzzles.chat-dare", puzzle="Small", price=5) + "\ncapgame try cap1:"
        )
        player.app.post_message(CodePasted(sent[0]))
        await player.until(
            lambda: quote("puzzles.defend-it") in player.text and tr("shared.tag-verified") in player.text
        )
        assert "clock n1" not in player.text
        await player.do("watch")
        await player.until(lambda: isinstance(player.app.screen, BriefingScreen))
        await player.press("enter")
        await player.until(lambda: isinstance(player.app.screen, ShiftScreen))
        assert player.shift.config.seed == "OWL"
        await player.frames(8, 250_000)
        assert quote("game.page") in player.text
        await player.burst(":tune reads log\r")
        await player.until_it_is_over()
        await player.until(lambda: quote("result.rival", name=rival_label("")) in player.text)
        assert player.app.progress.best("small-attacked").won

    sit(tmp_path, play)


def test_puzzles_unlock_by_solved_puzzles_and_acts_reached() -> None:
    def open_ones(won: dict[str, int], met: set[int]) -> list[int]:
        return [
            number
            for number, one in enumerate(puzzle_list_entries(load_all_puzzles(), won, met), 1)
            if not one.unlock_hint
        ]

    assert open_ones({}, set()) == [1, 2, 3]
    assert open_ones({"one-answer": 1, "two-hands": 0}, set()) == [1, 2, 3, 4, 14]
    assert open_ones({}, {1}) == [1, 2, 3, 12, 14]


@pytest.mark.slow
def test_the_playground_tries_its_faults_on_every_strategy(tmp_path: Path) -> None:
    async def play(player: Player) -> None:
        await player.do("add_fault(2)", "open_playground")
        await player.until(lambda: isinstance(player.app.screen, PlaygroundScreen))
        await player.do("survivors")
        await player.until(lambda: "Quorum" in player.text and quote("puzzles.table-more") not in player.text)
        assert all(name in player.text for name in ("Raft", "CRDT", quote("puzzles.survives"), quote("puzzles.broke")))

    sit(tmp_path, play)


@pytest.mark.soak
@pytest.mark.parametrize("place", range(16))
async def test_every_shipped_puzzle_gives_three_stars_by_keys(tmp_path, place):
    """Using its par script, or by declaring that the claim holds."""
    level = load_all_puzzles()[place]

    async def put(player, fault):
        screen, wanted = player.app.screen, replace(fault, at=0)
        for key, (_, word) in enumerate(level.puzzle_spec.words, start=1):
            if wanted not in expand_placeholders(word.fault, build_topology(level)):
                continue
            await player.press(str(key))
            for _ in range(12):
                now = screen.attempt.placed[-1].fault
                if now.target == fault.target:
                    await player.press(*["greater_than_sign"] * ((fault.at - now.at) // 1_000_000))
                    return
                await player.press("tab")
        raise AssertionError(f"no keys lead to {fault}")

    async with playing(tmp_path, won=True) as player:
        player.app.post_message(OpenLevel(level))
        await player.until(lambda: quote("puzzles.quiet") in player.text)
        for fault in level.puzzle_spec.script:
            await put(player, fault)
        await player.do(*["declare_unbreakable"] * 2 * bool(level.puzzle_spec.holds))
        await player.until(lambda: puzzle_stars(player.app.progress) == {level.id: 3})
