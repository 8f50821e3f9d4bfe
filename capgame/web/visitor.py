"""The game of one visitor, in a process of its own.

Such a process is forked from one that has the game and its levels in its memory already, and shares them: a game
begins at once, and takes a fifth of what a game in a terminal does. Where nothing can be forked it takes all of that.
"""

from __future__ import annotations

import asyncio
import multiprocessing
import os
import sys
import threading
from collections.abc import Callable, Iterator
from concurrent.futures import Future, ThreadPoolExecutor
from contextlib import suppress
from dataclasses import dataclass
from multiprocessing.connection import Connection
from pathlib import Path
from selectors import EVENT_READ, DefaultSelector
from socket import socket
from threading import Event, Thread
from typing import Any, TypeVar

from textual import messages
from textual.app import App
from textual.constants import ESCAPE_DELAY
from textual.driver import Driver
from textual.drivers.web_driver import WebDriver

from capgame.errors import plain
from capgame.levels.catalogue import find
from capgame.pool import Lost, Pool, answer, packed, read
from capgame.records.progress import Progress
from capgame.tui.campaign import FIRST
from capgame.tui.game import CapgameApp
from capgame.tui.settings import Options
from capgame.tui.terminal import Platform, crashed, heard
from capgame.words import say

OPTIONS = Options(map_fps=12, rest_fps=3, prepares=False, kernel="stepped")  # what ten at once on two cores can have
# A visitor's terminal is a browser, and not where the server was started.
NOT_THEIRS = ("TMUX", "SSH_CONNECTION", "DISPLAY", "WAYLAND_DISPLAY", "NO_COLOR", "EDITOR", "VISUAL")
THEIRS = {"TERM": "xterm-256color", "COLORTERM": "truecolor"}


def play(wire: socket, visit: Visit, keeper: Connection, worker: Connection) -> None:
    """Until the player quits, or the browser is gone, or the server is.

    The `keeper` has the run's moments, and the `worker` plays for the postmortem.
    """
    if hasattr(os, "setsid"):
        # What is typed where the server runs is not for us. And Linux shares the processor among sessions: each game
        # gets as much as all helpers together.
        os.setsid()
    _end_with_server()
    for name in NOT_THEIRS:
        os.environ.pop(name, None)
    os.environ.update(THEIRS)
    level = find(visit.level or FIRST, visit.folders)
    os.chdir(visit.saves)  # files that the player names without a folder are here
    confine(visit.saves)
    progress = Progress(Path())  # messages name it, and where the server keeps it is nobody's business
    app = CapgameApp(
        level, progress, at_once=bool(visit.level), seed=visit.seed, folders=visit.folders,
        link=f"week={visit.week}" if visit.week else "",
        options=OPTIONS, outside={"map_fps": say("web.the-server")}, platform=Platform(desktop=False),
    )  # fmt: skip
    app.keeper.adopt(ForkedWorker(keeper))
    app.postmortems.adopt(ForkedWorker(worker))
    app.driver_class = driver_of(wire, visit.size)  # type: ignore[assignment]
    try:
        asyncio.run(_until_it_ends(app))
    except Exception as error:
        app.failure.keep(error, None)
    progress.catch_up()
    if app.failure.error is not None:
        print(plain(str(crashed(app.failure.error, visit.saves, app.failure.played))), file=sys.stderr, flush=True)
    with suppress(OSError):
        wire.close()
    os._exit(0)  # threads may wait for what nobody will answer


def _end_with_server() -> None:
    """Also when it was killed: the other games hold the pipes of this one open, and it would wait for ever."""

    def watch() -> None:
        server = multiprocessing.parent_process()
        assert server is not None, "a game is a process of the server's"
        server.join()
        os._exit(1)

    threading.Thread(target=watch, daemon=True).start()


async def _until_it_ends(app: CapgameApp) -> None:
    with heard(asyncio.get_running_loop(), lambda code: app.exit(code, code)):
        await app.run_async()


# ── What the game may do for somebody at a browser: write into their own folder, and nowhere else.
#
# Theory: no screen of the game means any harm, but some ask for the name of a file, and some start a program. Python
# tells its audit hooks of both before it does them. They are no wall against code that wants to get out, and a visitor
# brings none: levels, moves and codes are data.

WRITING = os.O_WRONLY | os.O_RDWR | os.O_CREAT | os.O_TRUNC | os.O_APPEND
CHANGING = frozenset({
    "os.chmod", "os.chown", "os.link", "os.mkdir", "os.remove", "os.rename", "os.rmdir", "os.symlink", "os.truncate",
})  # fmt: skip
STARTING = frozenset({"os.exec", "os.posix_spawn", "os.spawn", "os.startfile", "os.system", "pty.spawn"})


def confine(folder: Path) -> None:
    """From now on, for as long as this process lives. Whatever is refused raises PermissionError."""
    home = os.path.realpath(folder)

    def check(path: object) -> None:
        if isinstance(path, str | bytes) and path:
            real = os.path.realpath(os.fsdecode(path))
            if real != os.devnull and not Path(real).is_relative_to(home):
                raise PermissionError(1, say("web.no-writing"))

    def hear(event: str, given: tuple[object, ...]) -> None:
        if event == "open":
            if isinstance(given[2], int) and given[2] & WRITING:
                check(given[0])
        elif event in CHANGING:
            check(given[0])
            if event in {"os.link", "os.rename", "os.symlink"}:
                check(given[1])
        elif event in STARTING or (event == "subprocess.Popen" and given[0] != sys.executable):
            raise PermissionError(1, say("web.no-programs"))

    sys.addaudithook(hear)


# ── What a game lets another process do, where that process was forked beside it and need not be begun anew.

T = TypeVar("T")


class ForkedWorker(Pool):
    """One task after the other, in the process at the other end of the `pipe`."""

    jobs = 1

    def __init__(self, pipe: Connection) -> None:
        self._pipe = pipe
        self._asking = ThreadPoolExecutor(1)  # waits for the answers

    def submit(self, task: Callable[[], T]) -> Future[T]:
        return self._asking.submit(self._ask, packed(task))

    def _ask(self, task: bytes) -> Any:
        try:
            self._pipe.send_bytes(task)
            answered = self._pipe.recv_bytes()
        except (EOFError, OSError):
            raise Lost from None
        return read(answered)

    def close(self) -> None:
        """It ends with the game."""
        self._asking.shutdown(wait=False, cancel_futures=True)


def work(tasks: Connection) -> None:
    """Do what is asked until nobody is there to ask."""
    with suppress(EOFError, OSError):
        while True:
            tasks.send_bytes(answer(tasks.recv_bytes()))


# ── What a game's process is told about its visitor.


@dataclass(frozen=True, slots=True)
class Visit:
    """`size` is the browser's, in cells. Without a `level` the visitor goes on where they left off."""

    saves: Path
    size: tuple[int, int]
    level: str = ""
    seed: str = ""
    folders: tuple[Path, ...] = ()
    week: str = ""


# ── The terminal of a game whose player sits at a browser: Textual's own for the web, over a socket.
#
# Nothing but the screen reaches the browser: no file is delivered there, and no address opened.

TAKEN = 4_096  # bytes at a time


class SocketDriver(WebDriver):
    """What the game paints goes into the socket as it is. What comes out of it is packed as Textual's driver has it,
    and its end is the game's."""

    def __init__(
        self, wire: socket, app: App[Any], *, debug: bool = False, mouse: bool = True,
        size: tuple[int, int] | None = None,
    ) -> None:  # fmt: skip
        Driver.__init__(self, app, debug=debug, mouse=mouse, size=size)  # WebDriver's takes the standard streams
        self._wire = wire
        self._write = lambda _: None  # type: ignore[assignment]  # what it would tell textual-serve
        self._input_reader = _Reader(wire)  # type: ignore[assignment]
        self._key_thread = Thread(target=self.run_input_thread, name="input", daemon=True)
        self.exit_event = Event()

    def write(self, data: str) -> None:
        """Waits for a browser that is slow, and so does the game. To one that is gone nothing is sent."""
        with suppress(OSError):
            self._wire.sendall(data.encode("utf-8", "replace"))

    def run_input_thread(self) -> None:
        super().run_input_thread()
        self._app.post_message(messages.ExitApp())

    def open_url(self, url: str, new_tab: bool = True) -> None: ...

    def _deliver_file(self, *_: Any, **__: Any) -> None: ...


class _Reader:
    """What the browser says, until it is gone; and nothing, once, when it has said no more for a while: that is how
    Textual's parser knows Escape from the keys that begin with it."""

    def __init__(self, wire: socket) -> None:
        self._wire = wire
        self._readable = DefaultSelector()
        self._readable.register(wire, EVENT_READ)

    def __iter__(self) -> Iterator[bytes]:
        patience_s = None
        with suppress(OSError):
            while True:
                if not self._readable.select(patience_s):
                    patience_s = None
                    yield b""
                elif data := self._wire.recv(TAKEN):
                    patience_s = 1.5 * ESCAPE_DELAY
                    yield data
                else:
                    return

    def close(self) -> None: ...


def driver_of(wire: socket, size: tuple[int, int]) -> Callable[..., Driver]:
    """What Textual calls as it would a driver's class."""
    return lambda app, **given: SocketDriver(wire, app, **{**given, "size": size})
