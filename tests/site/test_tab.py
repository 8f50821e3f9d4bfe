"""The game's side of the static site, tested through its messages without a browser."""

from __future__ import annotations

import asyncio
import json
import time
from collections.abc import Awaitable, Callable
from concurrent.futures import CancelledError
from functools import partial
from pathlib import Path

import pytest
from textual.app import App

from capgame.errors import BadInput
from capgame.game.runs import ScoredRun
from capgame.i18n import tr
from capgame.levels.catalogue import load_catalogue
from capgame.levels.editing.open_file import DRAFTS_FOLDER, OpenFile
from capgame.levels.template import new_level_text
from capgame.playground.codes import decode_playground, encode_playground
from capgame.playground.state import PlaygroundState
from capgame.records.progress import Progress
from capgame.records.share_code import encode_run
from capgame.runtime.pools.base import WorkerLost, pack_task, run_packed_task
from capgame.tui.home.screen import HomeScreen
from capgame.tui.home.tutorial_screen import TutorialScreen
from capgame.tui.playground.screen import PlaygroundScreen
from capgame.tui.playground.sharing import share_playground
from capgame.tui.progress.campaign import Campaign
from capgame.tui.textual_internals.page_driver import PageTerminal
from capgame.values.seed import canonical_seed
from capgame.web.static.adapters import MirroredFolder, WebWorkers
from capgame.web.static.tab import BrowserTab
from tests.support.command import capgame
from tests.support.players import FIRST_CUT, TIMEOUT_S, idle_result, winning_result
from tests.support.quotes import QuotableText, quote
from tests.support.shared_playground import FIVE_STEPS, SAMPLE_CODE, WITH_MOVES

SITE = "https://example.org/capgame/"


class Page:
    """A fake page that keeps stored files and runs workers in this process."""

    def __init__(self, saves: Path) -> None:
        self.tab = BrowserTab(self.post, saves)
        self.painted, self.stored, self.posted = "", {}, {}

    def post(self, kind: str, *what: object) -> None:
        if kind == "paint":
            self.painted += what[0]
        elif kind == "store":
            self.stored[what[0]] = what[1]
        elif kind == "ask":
            asyncio.get_running_loop().call_soon(
                lambda: self.tab.handle_message("answered", what[0], run_packed_task(what[1]))
            )
        else:
            self.posted[kind] = what

    async def until(self, ready: Callable[[], object]) -> None:
        end = time.monotonic() + TIMEOUT_S
        while not ready():
            assert time.monotonic() < end, (self.posted, self.tab.app.screen_stack, [*self.tab.app._notifications])
            await asyncio.sleep(0.01)

    async def shows(self, words: str) -> None:
        await self.until(lambda: words in QuotableText(self.painted))
        self.painted = ""


@pytest.fixture
def visit(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Callable[..., None]:
    monkeypatch.chdir(tmp_path)  # the game goes into its saves
    monkeypatch.setattr("capgame.analyses.reruns.forking.PLATFORM_CAN_FORK", False)

    async def main(play: Callable[[Page], Awaitable[None]], link: str) -> None:
        page = Page(tmp_path / "saves")
        page.tab.handle_message("resized", 120, 40)
        page.tab.handle_message("begin", SITE, link, True)
        await play(page)
        page.tab.handle_message("typed", "\x11")  # ctrl+q
        await page.until(lambda: "over" in page.posted)
        assert page.posted["over"] == ("",)

    return lambda play, link="": asyncio.run(main(play, link))


@pytest.mark.slow
def test_level_and_puzzle_links_open_and_can_be_copied_back(visit) -> None:
    night, puzzle = "#level=two-rooms&seed=MANGO&strategy=pb-sync", "#puzzle=sold-twice"

    async def copies(page: Page, link: str) -> None:
        page.tab.handle_message("link")
        await page.until(lambda: page.tab.app.clipboard == SITE + link)

    async def play(page: Page) -> None:
        await page.shows("Two Rooms")
        await copies(page, night)
        page.tab.handle_message("follow", puzzle)
        await page.shows(quote("puzzles.claim"))
        await copies(page, puzzle)

    visit(play, night)


@pytest.mark.slow
def test_playground_links_open_and_can_be_copied_back(visit) -> None:
    steps = PlaygroundState(FIVE_STEPS)

    async def play(page: Page) -> None:
        app = page.tab.app

        def is_open(state: PlaygroundState) -> bool:
            screens = (screen for screen in app.screen_stack if isinstance(screen, PlaygroundScreen))
            return any(screen.is_mounted and screen.workshop.stage.moves == state.moves for screen in screens)

        await page.until(lambda: is_open(steps))
        page.tab.handle_message("link")
        await page.until(lambda: app.clipboard.startswith(f"{SITE}#cap3:"))
        assert decode_playground(app.clipboard) == steps
        page.tab.handle_message("follow", f"#{SAMPLE_CODE}")
        await page.until(lambda: is_open(WITH_MOVES))
        app.call_later(share_playground, app.screen, WITH_MOVES)
        await page.until(lambda: decode_playground(app.clipboard) == WITH_MOVES)
        assert app.clipboard.startswith(f"{SITE}#cap3:")

    visit(play, f"#{encode_playground(steps)}")


@pytest.mark.slow
def test_invalid_link_shows_an_error_over_the_usual_first_screen(visit) -> None:
    async def play(page: Page) -> None:
        await page.shows(quote("site.link-refused"))
        await page.until(lambda: page.tab.app.screen.is_mounted and isinstance(page.tab.app.screen, TutorialScreen))
        page.tab.app.simulate_key("escape")
        await page.until(lambda: page.tab.app.screen.is_mounted and isinstance(page.tab.app.screen, HomeScreen))
        page.tab.handle_message("typed", "?")
        await page.shows(quote("help.nodes"))

    visit(play, "#level=two-room")


def test_escape_is_a_separate_key_even_if_another_follows_at_once() -> None:
    async def heard() -> list[str]:
        screen, keys = PageTerminal(print), []
        screen.driver(App()).process_message = lambda message: keys.append(message.key)
        for text in ("\x1b", "\x0f", "\x1b", "[", "\x1b[A"):
            screen.on_input(text)
        return keys

    assert asyncio.run(heard()) == ["escape", "ctrl+o", "escape", "left_square_bracket", "up"]


@pytest.mark.slow
def test_run_link_is_verified_and_played_back(visit) -> None:
    async def play(page: Page) -> None:
        await page.shows(quote("shared.tag-verified"))
        await page.until(lambda: getattr(page.tab.app.screen, "view", None) and page.tab.app.screen.view.now > 0)

    visit(play, f"#{encode_run(ScoredRun(FIRST_CUT, idle_result()))}")


@pytest.mark.slow
def test_save_round_trips_between_terminal_and_page(visit, tmp_path: Path) -> None:
    """A level file is added to the player's levels, and any other file is rejected."""
    Progress(tmp_path / "there").record(winning_result())
    exported = capgame("save", "export", "-", "--saves", str(tmp_path / "there")).stdout

    async def play(page: Page) -> None:
        await page.shows(quote("tutorial.title"))
        page.tab.handle_message("open", "mine.json", exported.encode("utf-16"))
        await page.shows(quote("building.runs-in", count=1, place=tr("site.this-browser")))
        page.tab.handle_message("open", "package.json", b'{"name": "left-pad"}')
        await page.shows("package.json")
        page.tab.handle_message("open", "cat.png", b"\x89PNG")
        await page.shows("cat.png")
        page.tab.handle_message("open", "my-night (1).yaml", new_level_text("my-night").encode())
        await page.until(lambda: "my-night.yaml" in page.stored)
        page.tab.handle_message("export")
        (tmp_path / "saves" / "my-night.yaml").unlink()  # a terminal cannot see it
        back = capgame("save", "import", "-", "--saves", str(tmp_path / "back"), given=page.posted["download"][1])
        assert back.stdout.startswith("1 run and 1 level are in")
        assert (tmp_path / "back" / "my-night.yaml").read_text(encoding="utf-8") == new_level_text("my-night")
        assert "left-pad" not in page.stored["progress.json"]
        assert json.loads(page.stored["progress.json"])["levels"]["first-cut"]["stars"] == 2

    visit(play)


@pytest.mark.slow
@pytest.mark.parametrize("has_won", [True, False])
def test_import_into_a_fresh_profile_opens_the_home_screen_as_it_was(visit, tmp_path: Path, has_won: bool) -> None:
    there = Progress(tmp_path / "there")
    there.choose(theme="cap-day", tutorial="skipped", settings={"stop_at_pages": False, "keys": {"r": "x"}})
    if has_won:
        there.record(winning_result())
        there.choose(level=FIRST_CUT.id)
    campaign = Campaign(FIRST_CUT, there, load_catalogue)
    campaign.select_where_left_off()
    exported = capgame("save", "export", "-", "--saves", str(there.folder)).stdout

    async def play(page: Page) -> None:
        await page.shows(quote("tutorial.title"))
        app = page.tab.app
        page.tab.handle_message("open", "mine.json", exported.encode())
        await page.until(lambda: isinstance(app.screen, HomeScreen))
        assert (app.theme, app.options.stop_at_pages, app.options.keymap.rebound) == ("cap-day", False, {"r": "x"})
        assert app.campaign.key == campaign.key
        assert not Progress(tmp_path / "saves").is_tutorial_due

    visit(play)


def test_editor_drafts_survive_a_reload(tmp_path: Path) -> None:
    after = MirroredFolder(print, tmp_path / "after")
    before = MirroredFolder(lambda _, *file: after.receive_file(*file), tmp_path / "before")
    OpenFile(tmp_path / "new.yaml", before.folder / DRAFTS_FOLDER).keep_draft("half an idea")
    before.sync()
    assert OpenFile(tmp_path / "new.yaml", after.folder / DRAFTS_FOLDER).draft() == "half an idea"


def test_two_tabs_keep_both_their_changes(tmp_path: Path) -> None:
    disks: list[MirroredFolder] = []
    for name, other in (("one", 1), ("two", 0)):
        disks.append(MirroredFolder(lambda _, *what, other=other: disks[other].receive_file(*what), tmp_path / name))
    one, two = (Progress(disk.folder) for disk in disks)
    one.record(winning_result())
    disks[0].sync()
    two.choose(theme="cap-day")
    disks[1].sync()
    for disk in disks:
        assert (Progress(disk.folder).won_any, Progress(disk.folder).chosen("theme")) == (True, "cap-day")


def test_stored_file_names_cannot_escape_the_saves_folder(tmp_path: Path) -> None:
    disk = MirroredFolder(print, tmp_path / "saves")
    for name in ("../out", str(tmp_path / "out"), "..", "", "a\0b"):
        disk.receive_file(name, "text")
    assert list(tmp_path.rglob("*")) == [disk.folder]


def test_web_worker_pool_orders_cancels_retries_and_closes() -> None:
    posted = []
    workers = WebWorkers(lambda *message: posted.append(message))
    pool = workers.new_pool()
    first, unwanted, bad, lost, left = (
        pool.submit(partial(canonical_seed, seed)) for seed in ("kiwi", "a", "?", "b", "c")
    )
    unwanted.cancel()
    workers.on_lost(0)
    for _ in range(2):
        workers.on_reply(0, run_packed_task(posted[-1][2]))
    workers.on_lost(0)
    workers.on_lost(0)
    waits = pool.submit(list)
    pool.close()
    done = ("kiwi", "kiwi", "?", "b", "b", "c")
    assert [message[2] for message in posted[:-1]] == [pack_task(partial(canonical_seed, seed)) for seed in done]
    assert (first.result(), posted[-1]) == ("K1W1", ("end", 0))
    for future, error in ((bad, BadInput), (lost, WorkerLost), (left, WorkerLost), (waits, CancelledError)):
        with pytest.raises(error):
            future.result()
