"""The game in a browser tab, where the page provides its terminal, worker processes and storage.

The game calls `post(kind, *args)` and the page calls `BrowserTab.handle_message(kind, *args)`. Nothing else connects
them, so this module can be tested without a browser. `page/page.js` is the other end of every message.
"""

from __future__ import annotations

import asyncio
import os
from collections.abc import Callable, Sequence
from functools import partial
from pathlib import Path
from typing import Any

from capgame.errors import BadInput, CapgameError, Problem, sanitize
from capgame.i18n import locale_language, set_language, tr
from capgame.levels.catalogue import find_level
from capgame.levels.discovery import LEVEL_SUFFIX
from capgame.levels.loader import load_bytes
from capgame.playground.archive import describe_contents, export_archive, import_archive, import_level
from capgame.records.progress import Progress
from capgame.records.submissions.extraction import find_recordings
from capgame.runtime.pools.base import run_packed_task
from capgame.runtime.text_encoding import decode_text
from capgame.tui.app.application import CapgameApp
from capgame.tui.messages import CodePasted, FollowLink, OpenEditor, SaveImported
from capgame.tui.preferences.options import PlayerOptions
from capgame.tui.progress.campaign import FIRST_LEVEL_ID
from capgame.tui.terminal.capabilities import Platform
from capgame.tui.terminal.crashes import format_crash_report
from capgame.tui.textual_internals.page_driver import PageTerminal
from capgame.web.static.adapters import MirroredFolder, PostMessage, WebWorkers
from capgame.web.static.paths import LEVEL_FOLDERS

WARM_AFTER_S = 5.0
WORKER_TIMEOUT_S = 90  # a phone is about ten times slower than a desktop
SAVES_FOLDER = Path("/saves")
EXPORT_FILE_NAME = "capgame-save.json"


def game(post: PostMessage) -> Callable[..., None]:
    """Return the message handler of the game's worker. `worker.js` looks this function up by name."""
    return BrowserTab(post, SAVES_FOLDER, LEVEL_FOLDERS).handle_message


def helper(post: PostMessage) -> Callable[..., None]:
    """Return the message handler of a task worker. `worker.js` looks this function up by name."""
    return lambda _, task: post("answer", run_packed_task(task))


class BrowserTab:
    """Runs the app for one page. `saves` is an in-memory folder; `folders` hold the site's own levels."""

    def __init__(self, post: PostMessage, saves: Path, folders: Sequence[Path] = ()) -> None:
        self._post, self._folders = post, folders
        self._saves = MirroredFolder(post, saves)
        self._workers = WebWorkers(post)
        self._terminal = PageTerminal(post)
        self._app: CapgameApp | None = None
        self._playing: asyncio.Task[None] | None = None  # keeps the task from being garbage-collected

    def handle_message(self, kind: str, *args: Any) -> None:
        handlers: dict[str, Callable[..., object]] = {
            "stored": self._saves.receive_file, "begin": self._begin, "typed": self._terminal.on_input,
            "resized": self._terminal.on_resize, "answered": self._workers.on_reply, "lost": self._workers.on_lost,
            "follow": self._follow_link, "link": self._copy_link, "export": self._export, "open": self._open_file,
        }  # fmt: skip
        try:
            handlers[kind](*args)
        except CapgameError as error:
            self._notify(str(error), warning=True)

    @property
    def app(self) -> CapgameApp:
        assert self._app is not None, "the page sends `begin` first"
        return self._app

    def _notify(self, text: str, *, warning: bool = False) -> None:
        self.app.notify(sanitize(text), severity="warning" if warning else "information", timeout=10, markup=False)

    def _begin(self, site: str, link: str, reduced_motion: bool, languages: str = "") -> None:
        """Start the game. `languages` are the browser's preferred languages, in the format of $LANGUAGE."""
        set_language(locale_language({"LANGUAGE": languages}))
        os.chdir(self._saves.folder)  # relative file names resolve inside the saves folder
        self._app = CapgameApp(
            find_level(FIRST_LEVEL_ID), Progress(self._saves.folder), folders=self._folders, link=link,
            options=PlayerOptions(kernel="stepped", reduced_motion=reduced_motion, prepares_rewind=False),
            platform=Platform(
                self._workers.new_pool, desktop=False, verify_timeout_s=WORKER_TIMEOUT_S, site=site,
                download=partial(self._post, "download"),
            ),
        )  # fmt: skip
        self._app.driver_class = self._terminal.driver  # type: ignore[assignment]
        self._playing = asyncio.ensure_future(self._play(self._app))

    async def _play(self, app: CapgameApp) -> None:
        syncing = asyncio.create_task(self._saves.sync_forever())
        warming = asyncio.get_running_loop().call_later(WARM_AFTER_S, app.warm_up)
        try:
            await app.run_async()
        except Exception as error:
            app.failure.record(error, None)
        syncing.cancel()
        warming.cancel()
        self._saves.sync()
        self._post(
            "over",
            "" if app.failure.error is None else format_crash_report(app.failure.error, app.failure.replay_command),
        )

    # Handlers for the page's buttons.

    def _follow_link(self, link: str) -> None:
        self.app.post_message(FollowLink(link))

    def _copy_link(self) -> None:
        self.app.call_later(self.app.action_copy_link)

    def _export(self) -> None:
        progress = self.app.progress
        progress.catch_up()
        export = export_archive(progress)
        self._post("download", EXPORT_FILE_NAME, export.text)
        self._notify(export.contents.describe(EXPORT_FILE_NAME))
        for warning in export.warnings:
            self._notify(warning, warning=True)

    def _open_file(self, name: str, data: bytes | memoryview) -> None:
        """Open a file that the player chose: a level, a replay or an exported save."""
        if name.lower().endswith((LEVEL_SUFFIX, ".yml")):
            self._add_level(name, bytes(data))
            return
        try:
            text = decode_text(bytes(data))
        except UnicodeDecodeError:
            text = ""
        if name.lower().endswith(".json"):
            self.app.call_later(self._import_save, name, text)
        elif find_recordings(text, name):
            self.app.post_message(CodePasted(text))
        else:
            raise BadInput(Problem("file", name, tr("site.openable"), tr("site.openable-advice")))

    def _import_save(self, name: str, text: str) -> None:
        """Merge a save, and show the game as it would open with it. Must run in the app's context."""
        try:
            import_archive(self.app.progress, text, name)
        except CapgameError as error:
            self._notify(str(error), warning=True)
            return
        self.app.reload_preferences()
        self._notify(tr("site.imported", what=describe_contents(self.app.progress, tr("site.this-browser"))))
        self.app.post_message(SaveImported())

    def _add_level(self, name: str, data: bytes) -> None:
        level = load_bytes(data, name)
        import_level(self.app.progress, level.id, level.title, level.source)
        self._notify(tr("site.level-added", title=level.title))
        if self.app.may_leave:
            self.app.post_message(OpenEditor(None))
