"""The viewers for a checked history and a recorded run."""

from __future__ import annotations

import asyncio
import io
from pathlib import Path

import pytest

from capgame.checkers.explanation.history_cursor import HistoryCursor
from capgame.checkers.history.read import read_history
from capgame.cli.app import run
from capgame.game.runs import ScoredRun
from capgame.levels.catalogue import find_level
from capgame.records.progress import Progress
from capgame.records.share_code import decode_run, encode_run
from capgame.render.glyphs import RenderMode
from capgame.tui.app.application import CapgameApp
from capgame.tui.lookback.screen import LookBackScreen
from capgame.tui.preferences.options import PlayerOptions
from capgame.tui.viewers.history_screen import HistoryScreen
from capgame.tui.viewers.recorded import replay_screen
from capgame.views.share_code import CodeState
from tests.support.history_viewer import history, judged
from tests.support.players import idle_result, running
from tests.support.quotes import QuotableText, quote
from tests.support.workers import lose_keeper


async def shown(screen: HistoryScreen, tmp_path: Path, *keys: str) -> list[str]:
    """Return the screen's text after each key."""
    options = PlayerOptions(ink=RenderMode.FULL, reduced_motion=True)
    app = CapgameApp(find_level("first-cut"), Progress(tmp_path), options=options, home_screen=screen)
    app.projector.stop()
    pages = []
    async with running(app) as player:
        for key in keys:
            await player.press(key)
            pages.append(player.text)
    assert app.return_code == 0
    return pages


def test_history_viewer_shows_an_anomaly_beside_its_proof(tmp_path: Path) -> None:
    """However far apart they are, and also when filtered by key."""
    whole, alone, again, of_key, other, _ = asyncio.run(
        shown(judged(), tmp_path, "right_curly_bracket", "o", "o", "k", "full_stop", "escape")
    )
    assert "≠" in whole
    assert "w x=5" not in whole
    for page in (alone, of_key):
        rows = [row for row in page.splitlines() if "┃" in row or "≠" in row]
        assert "w x=5" in rows[0]
        assert "r x=0" in rows[-2]
        assert "≠" in rows[-1]
    assert again == whole
    assert "r y" in other
    assert "w x=5" not in other


def test_history_viewer_filters_by_node_or_else_by_session(tmp_path: Path) -> None:
    first, second, _, everything, _ = asyncio.run(shown(judged(), tmp_path, "tab", "tab", "tab", "tab", "escape"))
    assert "w x=5" in first
    assert "r x=0" not in first
    assert "r x=0" in second
    assert "w x=5" not in second
    assert "only" not in everything.splitlines()[0]


def test_ctrl_c_quits_the_history_viewer(tmp_path: Path) -> None:
    assert asyncio.run(shown(judged(), tmp_path, "ctrl+c"))  # which holds that the game has ended


def test_history_rows_are_in_event_order_across_pages() -> None:
    reel = HistoryCursor(read_history(io.BytesIO(history().encode()), "it.jsonl"))
    seen = []
    for first in range(0, len(reel.events), 10):
        reel.first = first
        rows = reel.rows(10, 1)
        seen += [event.place for event in rows.events][-(len(reel.events) - first) :]
    assert seen == sorted(event.place for event in reel.events)


async def test_recorded_run_opens_at_its_start(tmp_path: Path) -> None:
    result = idle_result()
    screen = replay_screen(decode_run(encode_run(ScoredRun(find_level("first-cut"), result))), result)

    app = CapgameApp(find_level("first-cut"), Progress(tmp_path), options=PlayerOptions(), home_screen=screen)
    app.projector.stop()
    lose_keeper(app)  # the run itself is not looked at
    async with running(app) as player:
        assert isinstance(app.screen, LookBackScreen)
        assert app.screen.moment.at == 0
        await player.press("escape")
        assert app.screen is screen
        assert screen.view.state is CodeState.VERIFIED
        await player.press("escape")
    assert app.return_code == 0


@pytest.mark.parametrize(
    ("words", "expected"),
    [
        ("check a.edn b.edn --look", "b.edn"),
        ("check - --look", quote("cli.look-stdin")),
        ("check a.edn --look --json", "--json"),
        ("replay saves/reference/first-cut.capreplay --look --json", "--json"),
    ],
)
def test_look_option_needs_one_history_and_a_terminal(
    words: str, expected: str, capsys: pytest.CaptureFixture[str]
) -> None:
    assert run(words.split()) == 2
    assert expected in QuotableText(capsys.readouterr().err)
