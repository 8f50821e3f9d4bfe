"""Runs `frontier --search --write` on the editor's text, in another process.

It is not a job of the scheduler, because it must be killable. A search keeps its own pool of workers busy on all
processors but one for minutes, and they must stop at once when the author takes the best play so far or leaves.
"""

from __future__ import annotations

import asyncio
import json
from collections.abc import Callable, Sequence

from capgame.authoring.search.exploration import DEFAULT_RUNS
from capgame.errors import BadInput, sanitize
from capgame.i18n import current_language, tr
from capgame.levels.editing.found_plays import load_without_found_scripts
from capgame.runtime.user_files import LOADED_FILES
from capgame.tui.editor.text_area import LevelTextArea
from capgame.tui.terminal.helper_process import python_output_lines

WORKER_SCRIPT = "import sys; from capgame.authoring.search.editor_worker import main; main(*sys.argv[1:])"


class BackgroundSearch:
    """Its result replaces the text in one edit, which can be undone.

    `report` shows a status message. `advise` shows paragraphs that stay while the author edits; none removes them.
    """

    def __init__(
        self, text: LevelTextArea, report: Callable[[str], None], advise: Callable[[Sequence[str]], None]
    ) -> None:
        self._text, self._report = text, report
        self._advise = advise
        self._task: asyncio.Task[None] | None = None
        self._searched = self._found = ""  # the text as it was, and with what has been found so far
        self.is_open = False  # it is running, or its result waits to be taken
        self._is_done = False

    def start(self, source: str) -> None:
        self._searched, self._found = self._text.text, ""
        self.stop()
        self.is_open, self._is_done = True, False
        self._advise(())
        self._task = asyncio.create_task(self._search(source))
        self._report(tr("search.editor-running", status=""))

    def start_despite_stale_plays(self) -> bool:
        """Start a search on a level that is invalid only because of plays that the search would replace.

        If it has other errors, report the first instead. Return False, having done neither, if it has no such plays.
        """
        try:
            level = load_without_found_scripts(self._text.text)
        except BadInput as error:
            self._report(sanitize(str(error.problems[0])))
            return True
        if level is not None:
            self.start(level.source)
        return level is not None

    def take_best(self) -> None:
        self.stop()
        if self._is_done:
            self._searched = self._text.text  # the author has been warned
            self._finish("")
        else:
            self._finish(tr("search.interrupted" if self._found else "search.nothing-yet"))

    def stop(self) -> None:
        if self._task is not None:
            self._task.cancel()

    async def _search(self, source: str) -> None:
        files = (file.name for file in LOADED_FILES.values())
        try:
            await python_output_lines(
                ["-c", WORKER_SCRIPT, current_language(), str(DEFAULT_RUNS), *files], source, self._on_line
            )
        except (OSError, ValueError) as error:
            self.is_open = False
            self._report(tr("search.editor-failed", error=sanitize(str(error))))

    def _on_line(self, line: bytes) -> None:
        is_done, status, self._found, advice = json.loads(line)
        if is_done:
            self._advise([sanitize(paragraph) for paragraph in advice])
            self._finish(sanitize(status))
        else:
            self._report(tr("search.editor-running", status=sanitize(status)))

    def _finish(self, status: str) -> None:
        self.is_open, self._is_done = False, True
        if not self._found:
            self._report(status)
        elif self._text.text != self._searched:
            self.is_open = True
            self._report(tr("search.editor-changed"))
        else:
            self._text.reload_text(self._found)
            self._report(tr("search.editor-inserted", status=status))
