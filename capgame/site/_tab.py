"""The game in a tab of a browser: its terminal, its other processes and its disk are the page's.

All that it knows of the page is one function, `post(kind, *what)`; all that the page knows of it is `Tab.hear`, the
same way. So nothing here needs a browser, and `page/page.js` is the other side of every message.
"""

from __future__ import annotations

import asyncio
import os
from collections import deque
from collections.abc import Callable, Sequence
from concurrent.futures import Future
from contextlib import suppress
from functools import partial
from itertools import count
from pathlib import Path
from typing import Any, TypeVar

from textual import events
from textual._xterm_parser import XTermParser
from textual.app import App
from textual.constants import ESCAPE_DELAY
from textual.driver import Driver
from textual.geometry import Size

from capgame import files
from capgame.errors import BadInput, CapgameError, Problem, plain
from capgame.levels.catalogue import SUFFIX, find, load_bytes
from capgame.playground.drafts import add_level, archive_of, take_in, told
from capgame.pool import TRIES, Lost, Pool, answer, packed, read
from capgame.records.capreplay import is_replay
from capgame.records.code import is_code
from capgame.records.progress import Progress
from capgame.site._image import FOLDERS
from capgame.tui.campaign import FIRST
from capgame.tui.events import CodePasted, Edit, Follow, GoHome
from capgame.tui.game import CapgameApp
from capgame.tui.settings import Options
from capgame.tui.terminal import Platform, crash_report
from capgame.words import language_of_locale, say, speak

T = TypeVar("T")
Post = Callable[..., None]

LOOK_S = 0.2  # between two looks whether something was saved
WARM_AFTER_S = 5.0
PATIENCE_S = 90  # a telephone is some ten times as slow as a terminal
SAVES = Path("/saves")
ARCHIVE = "capgame-save.json"


def game(post: Post) -> Callable[..., None]:
    """What hears the page in the game's worker."""
    return Tab(post, SAVES, FOLDERS).hear


def helper(post: Post) -> Callable[..., None]:
    """And in each of the others."""
    return lambda _, task: post("answer", answer(task))


class Tab:
    """`saves` is a folder in memory, `folders` have the site's own levels."""

    def __init__(self, post: Post, saves: Path, folders: Sequence[Path] = ()) -> None:
        self._post, self._folders = post, folders
        self._disk = Disk(post, saves)
        self._workers = Workers(post)
        self._screen = Screen(post)
        self._app: CapgameApp | None = None
        self._playing: asyncio.Task[None] | None = None  # only kept

    def hear(self, kind: str, *what: Any) -> None:
        heard: dict[str, Callable[..., object]] = {
            "stored": self._disk.stored, "begin": self._begin, "typed": self._screen.typed,
            "resized": self._screen.resized, "answered": self._workers.answered, "lost": self._workers.lost,
            "follow": self._follow, "link": self._copy_link, "export": self._export, "open": self._open,
        }  # fmt: skip
        try:
            heard[kind](*what)
        except CapgameError as error:
            self._tell(str(error), bad=True)

    @property
    def app(self) -> CapgameApp:
        assert self._app is not None, "the page begins before it asks"
        return self._app

    def _tell(self, text: str, *, bad: bool = False) -> None:
        self.app.notify(plain(text), severity="warning" if bad else "information", timeout=10, markup=False)

    def _begin(self, site: str, link: str, still: bool, wishes: str = "") -> None:
        """`still`: the visitor's system asks for less motion; `wishes`: their languages, as $LANGUAGE has them."""
        speak(language_of_locale({"LANGUAGE": wishes}))
        os.chdir(self._disk.folder)  # files that the player names are here
        self._app = CapgameApp(
            find(FIRST), Progress(self._disk.folder), folders=self._folders, link=link,
            options=Options(kernel="stepped", reduced_motion=still, prepares=False),
            platform=Platform(self._workers.another, desktop=False, patience_s=PATIENCE_S, site=site),
        )  # fmt: skip
        self._app.driver_class = self._screen.driver  # type: ignore[assignment]
        self._playing = asyncio.ensure_future(self._play(self._app))

    async def _play(self, app: CapgameApp) -> None:
        keeping = asyncio.create_task(self._disk.keep())
        warming = asyncio.get_running_loop().call_later(WARM_AFTER_S, app.warm)
        try:
            await app.run_async()
        except Exception as error:
            app.failure.keep(error, None)
        keeping.cancel()
        warming.cancel()
        self._disk.store()
        self._post("over", "" if app.failure.error is None else crash_report(app.failure.error, app.failure.played))

    # ── what the page's own buttons ask for

    def _follow(self, link: str) -> None:
        self.app.post_message(Follow(link))

    def _copy_link(self) -> None:
        self.app.call_later(self.app.action_copy_link)

    def _export(self) -> None:
        progress = self.app.progress
        progress.catch_up()
        self._post("download", ARCHIVE, archive_of(progress))

    def _open(self, name: str, data: bytes | memoryview) -> None:
        """A file of the visitor's: a level, a run, or a save."""
        if name.lower().endswith((SUFFIX, ".yml")):
            self._add_level(name, bytes(data))
            return
        try:
            text = files.decoded(bytes(data))
        except UnicodeDecodeError:
            text = ""
        if name.lower().endswith(".json"):
            take_in(self.app.progress, text, name)
            self._tell(say("site.imported", what=told(self.app.progress, say("site.this-browser"))))
            if self.app.progress.won_any and self.app.may_leave:
                self.app.post_message(GoHome())
        elif is_replay(text) or is_code(text):
            self.app.post_message(CodePasted(text))
        else:
            raise BadInput(Problem("file", name, say("site.openable"), say("site.openable-advice")))

    def _add_level(self, name: str, data: bytes) -> None:
        level = load_bytes(data, name)
        add_level(self.app.progress, level.id, level.title, level.source)
        self._tell(say("site.level-added", title=level.title))
        if self.app.may_leave:
            self.app.post_message(Edit(None))


# ── The screen: xterm.js is a terminal, so what is painted and typed goes through as it is.

TAKE = "\x1b[?1049h\x1b[?25l\x1b[?1000h\x1b[?1003h\x1b[?1006h\x1b[?2004h"  # other screen, no cursor, mouse, pasting
ESCAPE_KEY = "\x1b[27u"  # as kitty spells it, which leaves no doubt


class Screen:
    """The page's terminal; what it says before a game has taken it is lost, but for its size."""

    def __init__(self, post: Post) -> None:
        self.post = post
        self.size = Size(80, 24)
        self._driver: PageDriver | None = None

    def driver(self, app: App[Any], **given: Any) -> Driver:
        """What Textual calls as it would a driver's class."""
        self._driver = PageDriver(self, app, **given)
        return self._driver

    def typed(self, text: str) -> None:
        if self._driver is not None:
            self._driver.typed(text)

    def resized(self, columns: int, rows: int) -> None:
        self.size = Size(columns, rows)
        if self._driver is not None:
            self._driver.resized()


class PageDriver(Driver):
    def __init__(self, screen: Screen, app: App[Any], **given: Any) -> None:
        super().__init__(app, **given)
        self._size = screen.size
        self._screen = screen
        self._parser = XTermParser()

    def write(self, data: str) -> None:
        self._screen.post("paint", data)

    def start_application_mode(self) -> None:
        self.write(TAKE)
        self.resized()

    def resized(self) -> None:
        self._size = size = self._screen.size
        self.send_message(events.Resize(size, size))

    def typed(self, text: str) -> None:
        """Each key comes by itself, so an escape alone is that key, however soon the next one follows."""
        for message in self._parser.feed(ESCAPE_KEY if text == "\x1b" else text):
            self.process_message(message)
        self._loop.call_later(1.5 * ESCAPE_DELAY, self._nothing_more)

    def _nothing_more(self) -> None:
        """A key with alt begins as longer sequences do: the parser waits for more."""
        for message in self._parser.tick():
            self.process_message(message)

    def disable_input(self) -> None: ...

    def stop_application_mode(self) -> None: ...

    def open_url(self, url: str, new_tab: bool = True) -> None: ...


# ── Other processes: a worker of the browser is one more kind of pool.


class Workers:
    """All that the page has for us, each under a number."""

    def __init__(self, post: Post) -> None:
        self._post, self._numbers = post, count()
        self._open: dict[int, Worker] = {}

    def another(self) -> Pool:
        number = next(self._numbers)

        def end() -> None:
            if self._open.pop(number, None):
                self._post("end", number)

        self._open[number] = Worker(partial(self._post, "ask", number), end)
        return self._open[number]

    def answered(self, number: int, said: bytes) -> None:
        if number in self._open:
            self._open[number].answered(said)

    def lost(self, number: int) -> None:
        if number in self._open:
            self._open[number].lost()


class Worker(Pool):
    """The page begins it when it is first asked, and again when it was lost. It is handed one task at a time: those
    that wait can still be cancelled."""

    jobs = 1

    def __init__(self, ask: Callable[[bytes], None], end: Callable[[], None]) -> None:
        self._ask, self._end = ask, end
        self._tasks: deque[tuple[Future[Any], bytes]] = deque()  # the first is under way
        self._tries = 0
        self._closed = False

    def submit(self, task: Callable[[], T]) -> Future[T]:
        if self._closed:
            raise RuntimeError("the pool is closed")
        future: Future[T] = Future()
        self._tasks.append((future, packed(task)))
        if len(self._tasks) == 1:
            self._begin_next()
        return future

    def _begin_next(self) -> None:
        while self._tasks and not self._tasks[0][0].set_running_or_notify_cancel():
            self._tasks.popleft()
        if self._tasks:
            self._tries = 1
            self._ask(self._tasks[0][1])

    def answered(self, said: bytes) -> None:
        future, _ = self._tasks.popleft()
        self._begin_next()
        try:
            future.set_result(read(said))
        except Exception as error:  # it is raised where somebody waits for it
            future.set_exception(error)

    def lost(self) -> None:
        if self._tasks and self._tries < TRIES:
            self._tries += 1
            self._ask(self._tasks[0][1])
        elif self._tasks:
            future, _ = self._tasks.popleft()
            self._begin_next()
            future.set_exception(Lost())

    def close(self) -> None:
        self._closed = True
        self._end()
        while self._tasks:
            future, _ = self._tasks.popleft()
            if not future.cancel():
                future.set_exception(Lost())


# ── The disk: a folder in memory, of which the page keeps a copy.
#
# Theory: every change to a save is made to what its file holds at that moment (`records/progress.py`). So two tabs lose
# nothing, if only each puts into its folder what the other has stored.


class Disk:
    def __init__(self, post: Post, folder: Path) -> None:
        self._post, self.folder = post, folder
        self._stored: dict[str, tuple[int, ...]] = {}  # what each file was when the page had the same
        folder.mkdir(parents=True, exist_ok=True)

    def stored(self, name: str, text: str | None) -> None:
        """The page has this, from an earlier visit or another tab; None: no longer."""
        path = self.folder / name
        if path.parent != self.folder or name.startswith("."):
            return
        with suppress(OSError, ValueError):
            if text is None:
                self._stored.pop(name, None)
                path.unlink()
            else:
                files.replace(path, text)
                self._stored[name] = _stamp(path)

    async def keep(self) -> None:
        while True:
            await asyncio.sleep(LOOK_S)
            self.store()

    def store(self) -> None:
        """Give the page what has changed."""
        kept = (path for path in self.folder.iterdir() if path.is_file() and not path.name.startswith("."))
        now = {path.name: _stamp(path) for path in kept}
        for name, stamp in now.items():
            if self._stored.get(name) != stamp:
                self._post("store", name, (self.folder / name).read_text("utf-8", "replace"))
        for name in self._stored.keys() - now.keys():
            self._post("store", name, None)
        self._stored = now


def _stamp(path: Path) -> tuple[int, ...]:
    found = path.stat()
    return found.st_ino, found.st_mtime_ns, found.st_size
