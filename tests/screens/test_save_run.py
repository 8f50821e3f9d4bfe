"""The share screen saves a run as a replay file or a web page, or has the browser download it."""

from __future__ import annotations

from concurrent.futures import Future
from contextlib import nullcontext
from dataclasses import replace
from pathlib import Path
from types import SimpleNamespace

import pytest

import capgame
from capgame.game.headless import run_level
from capgame.game.runs import ScoredRun
from capgame.i18n import tr
from capgame.levels.catalogue import find_level
from capgame.levels.loader import load_text
from capgame.records.progress import Progress
from capgame.records.submissions.extraction import read_first_recording
from capgame.runtime.pools.base import InlinePool
from capgame.tui.progress.campaign import Campaign
from capgame.tui.sharing import screens
from capgame.tui.sharing.saving import save_for_sending
from capgame.tui.widgets.clipboard import Clipboard
from capgame.views.race import Opponent
from tests.render.report.taken import shot
from tests.support.own_units import HOTEL
from tests.support.players import playing
from tests.support.quotes import quote


@pytest.mark.slow
@pytest.mark.parametrize("in_browser", [False, True])
async def test_s_and_w_give_files_that_verify(
    in_browser: bool, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(Clipboard, "copy", lambda *_: None)
    # The real summary takes seconds.
    monkeypatch.setattr("capgame.render.report.capture.summarize_run", lambda *_, **__: shot().summary)
    (work := tmp_path / "work").mkdir()
    monkeypatch.chdir(work)
    downloads: dict[str, str] = {}
    async with playing(tmp_path, size=(80, 24)) as player:
        download = downloads.__setitem__ if in_browser else None
        player.app.platform = replace(player.app.platform, worker=InlinePool, download=download)
        await player.app.push_screen(screens.share_screen(ScoredRun(shot().level, shot().result), went_back=True))
        await player.until(lambda: quote("saving.page-key") in player.text)
        await player.do("save_replay")
        await player.press("w")  # the older key that saves the page
        await player.until(lambda: ".html" in player.text.replace("\n", "").replace(" ", ""))
        assert quote("saving.downloaded" if in_browser else "saving.saved") in player.text
    written = {path.name: path.read_text("utf-8") for path in work.iterdir()}
    files, others = (downloads, written) if in_browser else (written, downloads)
    assert sorted(Path(name).suffix for name in files) == [".capreplay", ".html"]
    assert not others
    assert [capgame.verify(text).digest for text in files.values()] == [shot().result.digest] * 2
    assert all(read_first_recording(text, name).went_back for name, text in files.items())


def test_saving_never_replaces_another_file(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)
    names = [save_for_sending("run.txt", text, tmp_path / "saves").name for text in ("one", "two", "one")]
    assert names == ["run.txt", "run-2.txt", "run.txt"]
    assert (tmp_path / "run.txt").read_text() == "one"


def test_without_a_working_directory_the_save_folder_is_used(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(Path, "cwd", lambda: tmp_path / "deleted")
    assert save_for_sending("run.txt", "one", tmp_path / "saves") == tmp_path / "saves" / "run.txt"


@pytest.mark.parametrize("shipped", [False, True])
def test_briefing_marks_a_custom_level_from_an_opponent(shipped: bool, tmp_path: Path) -> None:
    level = find_level("first-cut") if shipped else shot().level
    campaign = Campaign(level, Progress(tmp_path))
    campaign.mark_received(Opponent(ScoredRun(level, shot().result)))
    assert (campaign.briefing().level_number == tr("saving.own-tag")) is not shipped


@pytest.mark.slow
async def test_each_saved_file_says_whether_it_has_the_answers(tmp_path, monkeypatch):
    monkeypatch.setattr(Clipboard, "copy", lambda *_: None)
    page = Future()
    slow_worker = nullcontext(SimpleNamespace(submit=lambda _: page))
    downloads = {}
    level = load_text(HOTEL + "\n# the secret\n")
    async with playing(tmp_path, size=(80, 24)) as player:
        player.app.platform = replace(player.app.platform, worker=lambda: slow_worker, download=downloads.__setitem__)
        screen = screens.share_screen(ScoredRun(level, run_level(level).result))
        await player.app.push_screen(screen)
        await player.until(lambda: "without its plays" in player.text)
        await player.do("toggle_answers")
        await player.until(lambda: "with its plays" in player.text)
        await player.do("save_page")
        await player.do("toggle_answers")
        await player.until(lambda: "without its plays" in player.text)
        await player.do("save_replay")
        page.set_result("the page")
        await player.until(lambda: len(downloads) == 2)
        page_line, replay_line = screen.view.files
    assert ".html" in page_line
    assert page_line.endswith("(with answers)")
    assert replay_line.endswith("(without answers)")
    assert not any("the secret" in text for text in downloads.values())
