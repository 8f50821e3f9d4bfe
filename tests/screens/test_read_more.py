"""`!` shows the rest of a headline that is cut to two lines, in every mode."""

from functools import partial

import pytest

from capgame.i18n import tr
from capgame.levels.catalogue import find_level
from capgame.playground.cluster_form import level_text_from_form
from capgame.playground.state import PlaygroundState
from capgame.tui.playground.start import open_playground
from capgame.tui.shift.headlines import recalled_page_headline
from capgame.tui.shift.screen import ShiftScreen
from capgame.tui.shift.screen_state import ShiftScreenState
from capgame.tui.week.screens import opening_screen
from capgame.views.shift.view import Headline
from tests.support.every_verb import run_until
from tests.support.players import playing

pytestmark = pytest.mark.slow
SMALL = (80, 24)
MORE = f"!  {tr('game.more')}"
LONG = Headline("NEWS", "trouble", "Somebody has a great deal to say tonight. " * 5 + "Goodbye.")


async def test_the_whole_alert_comes_before_the_pages_and_escape_only_closes_it(tmp_path):
    async with playing(tmp_path, size=SMALL) as player:
        await player.app.switch_screen(ShiftScreen(find_level("sold-out"), "crdt"))
        await player.look()
        while tr("game.cannot-win") not in player.text:
            player.shift.attempt.set_running(True)
            await player.until_it_stops()
        assert "already taken" not in player.text
        await player.click(MORE)
        assert "already taken" in player.text
        await player.do("recall_page")
        assert "Your pager beeps" in player.text
        await player.press("escape")
        assert MORE in player.text


def test_a_page_that_was_read_in_full_is_not_recalled_next():
    session = run_until(find_level("payday"), 30_000_000, offer="escrow")
    count = len(session.pages_between(-1, session.now))
    state = ShiftScreenState(offers_help=True, cut_headline=recalled_page_headline(session, count))
    assert state.read_more(session, is_paged=True)
    assert state.read_more(session, is_paged=True)
    assert (state.expanded_headline, state.recalled_page) == (None, count - 1)


async def read_and_close(player):
    await player.until(lambda: MORE in player.text)
    screen = player.app.screen
    for key in ("escape", "exclamation_mark"):
        assert "Goodbye." not in player.text
        await player.click(MORE)
        assert "Goodbye." in player.text
        await player.press(key)
        assert player.app.screen is screen
        assert MORE in player.text


async def test_the_playground_pauses_to_show_the_rest(tmp_path, monkeypatch):
    monkeypatch.setattr("capgame.views.shift.builder.choose_headline", lambda _: LONG)
    async with playing(tmp_path, size=SMALL) as player:
        await player.app.switch_screen(open_playground(player.app, PlaygroundState(level_text_from_form({}))))
        await player.until(lambda: MORE in player.text)
        await player.frames(6)
        assert player.shift.live.running
        await read_and_close(player)
        assert player.shift.live.paused


async def test_a_night_of_the_week_shows_the_rest(tmp_path, monkeypatch):
    monkeypatch.setattr("capgame.tui.week.night.NightView._headline", lambda *_: LONG._replace(mood="you"))
    async with playing(tmp_path, size=SMALL, first_screen=partial(opening_screen, "KIWI")) as player:
        await player.press("enter")
        await read_and_close(player)


async def test_the_look_back_screen_shows_the_rest(tmp_path, monkeypatch):
    monkeypatch.setattr("capgame.tui.lookback.screen._headline", lambda _: LONG)
    async with playing(tmp_path, size=SMALL) as player:
        await player.resume()
        await player.frames(6)
        await player.press("left")
        await read_and_close(player)
