"""Opening the playground on a new cluster or a level."""

from __future__ import annotations

from contextlib import suppress
from pathlib import Path

from textual.screen import Screen

from capgame.playground.cluster_form import NEW_PLAYGROUND, level_text_from_form
from capgame.playground.drafts import DraftStore
from capgame.playground.state import PlaygroundState
from capgame.tui.playground.replaying import new_run_at
from capgame.tui.playground.screen import PlaygroundScreen
from capgame.tui.playground.workshop import Workshop
from capgame.tui.widgets.game_screen import GameContext


def open_new_playground(game: GameContext) -> Screen[None]:
    """Return a playground screen with a new cluster."""
    return open_playground(game, PlaygroundState(level_text_from_form(NEW_PLAYGROUND)))


def open_playground(game: GameContext, state: PlaygroundState, file: Path | None = None) -> Screen[None]:
    """Return a playground screen for `state`. `file` is where its level was read from, if anywhere."""
    drafts = DraftStore(game.progress.folder)
    if file is not None:
        with suppress(OSError):  # if it has been deleted, it is saved as a new file
            drafts.record_file(file, file.read_bytes())
    return PlaygroundScreen(Workshop(state.text, drafts, state.pins), new_run_at(game, state))
