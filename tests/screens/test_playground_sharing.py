"""Copying a playground's code, and pasting one."""

import pytest
from textual import events

from capgame.i18n import tr
from capgame.playground.codes import decode_playground, encode_playground
from capgame.playground.drafts import DraftStore
from capgame.playground.state import PlaygroundState
from capgame.tui.home.screen import HomeScreen
from capgame.tui.playground.screen import PlaygroundScreen
from capgame.tui.terminal.capabilities import Platform
from tests.support.players import playing
from tests.support.quotes import quote
from tests.support.shared_playground import FIVE_STEPS, SAMPLE_CODE, WITH_MOVES
from tests.support.workers import SHARED_POOL

PLATFORM = Platform(lambda: SHARED_POOL, desktop=False)


async def open_pasted(player, text):
    app, before = player.app, player.app.screen
    app.post_message(events.Paste(text))
    await player.until(lambda: app.screen is not before and isinstance(app.screen, PlaygroundScreen))
    await player.look()
    return app.screen


@pytest.mark.slow
async def test_pasted_playground_keeps_earlier_ones_and_can_be_shared_again(tmp_path):
    own = PlaygroundState(FIVE_STEPS.replace("KIWI", "MANGO"))
    other = PlaygroundState(FIVE_STEPS.replace("title: Playground", "title: '[/b] [red]'"))
    DraftStore(tmp_path).save(own)
    async with playing(tmp_path, home=True, platform=PLATFORM) as player:
        screen = await open_pasted(player, f"look: {SAMPLE_CODE}")
        await player.do("share")
        await player.until(lambda: player.app.clipboard.startswith("capgame try cap3:"))
        assert decode_playground(player.app.clipboard) == WITH_MOVES
        screen = await open_pasted(player, encode_playground(other._replace(at=5_000_000)))
        assert screen.workshop.stage == other
    assert dict(DraftStore(tmp_path)) == {1: own, 2: WITH_MOVES}


@pytest.mark.parametrize(
    ("code", "reason"),
    [(SAMPLE_CODE[:-9], quote("records.whole")), (SAMPLE_CODE, "`playground`")],
    ids=["truncated", "too slow"],
)
async def test_code_that_cannot_be_opened_says_why(tmp_path, code, reason):
    async with playing(tmp_path, home=True, platform=Platform(verify_timeout_s=1e-9)) as player:
        player.app.post_message(events.Paste(code))
        await player.until(lambda: reason in player.text)
        await player.press("escape")
        assert isinstance(player.app.screen, HomeScreen)


@pytest.mark.slow
async def test_pasted_playground_does_not_end_a_shift(tmp_path):
    async with playing(tmp_path, notifications=True) as player:
        shift = player.shift
        await player.resume()
        await player.frames(3)
        player.app.post_message(events.Paste(SAMPLE_CODE))
        await player.until(lambda: any(note.message == tr("game.still-on") for note in player.app._notifications))
        assert player.app.screen is shift
