"""Opens the level editor on a file of the test."""

from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from pathlib import Path

from capgame.analyses.reruns.jobs import Worker
from capgame.levels.catalogue import find_level
from capgame.levels.editing.open_file import DRAFTS_FOLDER, OpenFile
from capgame.levels.template import new_level_text
from capgame.records.progress import Progress
from capgame.tui.app.application import CapgameApp
from capgame.tui.editor.screen import EditorScreen
from capgame.tui.editor.text_area import LevelTextArea
from tests.support.players import ManualFrameClock, Player, running
from tests.support.workers import SHARED_POOL, lose_keeper


@asynccontextmanager
async def writing(folder: Path, text: str = "", size: tuple[int, int] = (120, 40)) -> AsyncIterator[Player]:
    """Open the editor on `night.yaml` with this text, or on a new file."""
    path, clock = folder / "night.yaml", ManualFrameClock()
    if text:
        path.write_text(text)
    desk = EditorScreen(OpenFile(path, folder / DRAFTS_FOLDER, new_level_text("night")))
    app = CapgameApp(find_level("first-cut"), Progress(folder), clock=clock, home_screen=desk)
    app.scheduler.adopt(Worker.ANALYSIS, SHARED_POOL)
    lose_keeper(app)  # nobody plays the preview
    app.projector.stop()
    async with running(app, size) as player:
        yield player


def editor(player: Player) -> LevelTextArea:
    return player.app.screen.query_one(LevelTextArea)
