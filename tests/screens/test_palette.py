"""The palette reaches whatever the letters of the screen do, and is painted in the player's ink."""

from players import playing
from quotes import quote

from capgame.draw.canvas import Ink
from capgame.tui.settings import Options


async def test_a_keyboard_without_our_letters_opens_everything_and_ascii_stays_ascii(tmp_path):
    async with playing(tmp_path, won=True, options=Options(ink=Ink.ASCII)) as player:
        await player.press("ctrl+p")
        await player.until(lambda: quote("game.quit-help") in player.text)
        assert player.text.isascii()
        await player.press(*"deed")
        await player.until(lambda: quote("game.quit-help") not in player.text)
        await player.press("enter")
        await player.until(lambda: quote("screens.deeds") in player.text)
