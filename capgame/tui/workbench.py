"""The way into the author's screen."""

from __future__ import annotations

from capgame.draw.canvas import Ink
from capgame.levels.catalogue import find
from capgame.levels.open_file import OpenFile
from capgame.playground.cluster_form import of_one_night
from capgame.playground.drafts import Stage
from capgame.records.progress import Progress, saves_folder
from capgame.tui.author_screen import AuthorScreen
from capgame.tui.campaign import FIRST
from capgame.tui.game import CapgameApp
from capgame.tui.open_game import run
from capgame.tui.playground.begin_screen import begin_screen, playground
from capgame.tui.settings import options_of


def edit(file: OpenFile, *, saves: str | None = None, ink: str = "", follows: bool = False) -> int:
    """Open a file on this terminal; the exit code is the answer."""
    options = options_of(ink=Ink(ink) if ink else None)
    progress = Progress(saves_folder(saves))
    return run(CapgameApp(find(FIRST), progress, options=options, desk=AuthorScreen(file, follows=follows)))


# ── The way into the playground from outside the game.


def build(text: str, *, saves: str | None = None, ink: str = "") -> int:
    """Begin with a level's text; empty: ask for a cluster. The exit code is the answer."""
    options, progress = options_of(ink=Ink(ink) if ink else None), Progress(saves_folder(saves))
    stage = Stage(of_one_night(text)) if text else None
    return run(
        CapgameApp(
            find(FIRST), progress, options=options,
            first=lambda game: begin_screen(game) if stage is None else playground(game, stage),
        )
    )  # fmt: skip
