"""Plays the first shift through Textual's pilot, with nothing that only POSIX has.

    python -m tests.support.portable_shift

It looks back in mid-shift, makes the winning move and reads the debrief. The last line is the run's digest.
"""

import asyncio
import tempfile
from pathlib import Path

from capgame.render.glyphs import RenderMode
from capgame.tui.lookback.screen import LookBackScreen
from capgame.tui.preferences.options import PlayerOptions
from tests.support import players


async def play(saves):
    async with players.playing(saves, options=PlayerOptions(ink=RenderMode.FULL), projected=True) as player:
        await player.resume()
        await player.until_it_stops()
        await player.press("left")
        await player.until(lambda: isinstance(player.app.screen, LookBackScreen) and player.app.screen.view is not None)
        await player.press("escape")
        await player.make_move("route eu n1")
        await player.until_it_is_over()
        result = player.app.screen._result
        await player.until(lambda: str(result.score) in player.text)
        assert player.app.progress.best("first-cut").stars == 3, player.text
        return result


if __name__ == "__main__":
    with tempfile.TemporaryDirectory() as folder:
        result = asyncio.run(play(Path(folder)))
    players.SHARED_POOL._process.close()
    print(f"{result.stars} stars, score {result.score}")
    print(result.digest)
