"""Who survives it: one script of faults against every strategy, over a puzzle or the playground."""

from __future__ import annotations

from capgame.chair.puzzle import Puzzle, Script
from capgame.draw.chair import survivors_page
from capgame.telling.chair_view import Survivor, contenders, try_on
from capgame.tui.game_screen import Game, LongPageScreen, Page
from capgame.words import say


def survivors_screen(game: Game, puzzle: Puzzle, script: Script) -> LongPageScreen:
    """The same script against every strategy that can serve this level, a row as soon as it is known."""
    found: list[Survivor] = []

    def page(*, more: bool) -> Page:
        return lambda width, look: survivors_page(width, found, look, more=more)

    async def fill(screen: LongPageScreen) -> None:
        for name in contenders(puzzle.level):
            one = await game.postmortems.ask((puzzle.level.hash, script, name), try_on, puzzle, script, name)
            found.extend([] if one is None else [one])
            screen.show(say("chair.table"), page(more=True))
        screen.show(say("chair.table"), page(more=False))

    return LongPageScreen("survivors", say("chair.table"), page(more=True), fill)
