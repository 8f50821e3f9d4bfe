"""What runs in one player's game process and in its worker processes.

They are forked from a process that has already imported the game and share its memory, so a game starts at once and
needs about a fifth of the memory of a standalone one. Platforms without fork get neither benefit.
"""

from __future__ import annotations

import asyncio
import multiprocessing
import os
import sys
import threading
from collections.abc import Callable
from concurrent.futures import Future, ThreadPoolExecutor
from contextlib import suppress
from dataclasses import dataclass, field
from multiprocessing.connection import Connection
from pathlib import Path
from socket import socket
from typing import Any

from capgame.analyses.reruns.jobs import Worker
from capgame.errors import sanitize
from capgame.i18n import tr
from capgame.levels.catalogue import find_level
from capgame.records.progress import Progress
from capgame.runtime.pools.base import Pool, WorkerLost, pack_task, run_packed_task, unpack_result
from capgame.runtime.user_files import LOADED_FILES, UserFile, match_loaded_files
from capgame.tui.app.application import CapgameApp
from capgame.tui.preferences.options import PlayerOptions
from capgame.tui.progress.campaign import find_first_level
from capgame.tui.terminal.capabilities import Platform
from capgame.tui.terminal.crashes import save_crash_report
from capgame.tui.terminal.signals import handle_exit_signals
from capgame.tui.textual_internals.socket_driver import send_download, socket_driver_factory

# Light enough for ten simultaneous games on two cores.
SERVED_OPTIONS = PlayerOptions(map_fps=12, panel_fps=3, prepares_rewind=False, kernel="stepped")
# These describe the server's terminal, not the player's browser.
REMOVED_VARIABLES = ("TMUX", "SSH_CONNECTION", "DISPLAY", "WAYLAND_DISPLAY", "NO_COLOR", "EDITOR", "VISUAL")
BROWSER_VARIABLES = {"TERM": "xterm-256color", "COLORTERM": "truecolor"}


def run_game(connection: socket, request: GameRequest, keeper: Connection, worker: Connection) -> None:
    """Run the game until the player quits, the browser disconnects or the server exits.

    `keeper` connects to the process that holds the rewind snapshots, `worker` to the one that runs the debrief's
    simulations.
    """
    if hasattr(os, "setsid"):
        # Detach from the server's terminal and its Ctrl-C. Linux also divides CPU time between sessions, so each game
        # gets as much as all the workers together.
        os.setsid()
    _exit_when_server_exits()
    for name in REMOVED_VARIABLES:
        os.environ.pop(name, None)
    os.environ.update(BROWSER_VARIABLES)
    match_loaded_files(request.user_files)
    level = find_level(request.level, request.folders) if request.level else find_first_level(request.folders)
    os.chdir(request.saves)  # relative file names resolve inside the player's folder
    confine_to_folder(request.saves)
    progress = Progress(Path())  # a relative path, so that messages don't reveal the server's folders
    app: CapgameApp = CapgameApp(
        level, progress, skip_home=bool(request.level), seed=request.seed, folders=request.folders,
        link=f"week={request.week}" if request.week else "",
        options=SERVED_OPTIONS, overrides={"map_fps": tr("web.the-server")},
        platform=Platform(desktop=False, download=lambda name, text: send_download(app, name, text)),
    )  # fmt: skip
    app.scheduler.adopt(Worker.KEEPER, ForkedWorker(keeper))
    app.scheduler.adopt(Worker.ANALYSIS, ForkedWorker(worker))
    app.driver_class = socket_driver_factory(connection, request.size)  # type: ignore[assignment]
    try:
        asyncio.run(_run_app(app))
    except Exception as error:
        app.failure.record(error, None)
    progress.catch_up()
    if app.failure.error is not None:
        print(
            sanitize(str(save_crash_report(app.failure.error, request.saves, app.failure.replay_command))),
            file=sys.stderr,
            flush=True,
        )
    with suppress(OSError):
        connection.close()
    os._exit(0)  # threads may be blocked on replies that will never come


def _exit_when_server_exits() -> None:
    """Exit even if the server is killed. Other games hold this one's pipes open, so it would never see EOF."""

    def watch() -> None:
        server = multiprocessing.parent_process()
        assert server is not None, "a game must be a child process of the server"
        server.join()
        os._exit(1)

    threading.Thread(target=watch, daemon=True).start()


async def _run_app(app: CapgameApp) -> None:
    with handle_exit_signals(asyncio.get_running_loop(), lambda code: app.exit(code, code)):
        await app.run_async()


WRITE_FLAGS = os.O_WRONLY | os.O_RDWR | os.O_CREAT | os.O_TRUNC | os.O_APPEND
FILE_CHANGE_EVENTS = frozenset({
    "os.chmod", "os.chown", "os.link", "os.mkdir", "os.remove", "os.rename", "os.rmdir", "os.symlink", "os.truncate",
})  # fmt: skip
PROCESS_START_EVENTS = frozenset({"os.exec", "os.posix_spawn", "os.spawn", "os.startfile", "os.system", "pty.spawn"})


def confine_to_folder(folder: Path) -> None:
    """For the rest of this process, raise PermissionError on writing outside `folder` or starting another program.

    Some screens ask for a file name or start a program. This uses an audit hook, which is not a sandbox against hostile
    code; players cannot supply any, since levels, moves and share codes are data.
    """
    root = os.path.realpath(folder)

    def check(path: object) -> None:
        if isinstance(path, str | bytes) and path:
            real = os.path.realpath(os.fsdecode(path))
            if real != os.devnull and not Path(real).is_relative_to(root):
                raise PermissionError(1, tr("web.no-writing"))

    def audit(event: str, args: tuple[object, ...]) -> None:
        if event == "open":
            if isinstance(args[2], int) and args[2] & WRITE_FLAGS:
                check(args[0])
        elif event in FILE_CHANGE_EVENTS:
            check(args[0])
            if event in {"os.link", "os.rename", "os.symlink"}:
                check(args[1])
        elif event in PROCESS_START_EVENTS or (event == "subprocess.Popen" and args[0] != sys.executable):
            raise PermissionError(1, tr("web.no-programs"))

    sys.addaudithook(audit)


class ForkedWorker(Pool):
    """A pool that runs tasks one at a time in an already forked process, at the other end of `pipe`."""

    jobs = 1

    def __init__(self, pipe: Connection) -> None:
        self._pipe = pipe
        self._executor = ThreadPoolExecutor(1)  # its thread blocks on each reply

    def submit[T](self, task: Callable[[], T]) -> Future[T]:
        return self._executor.submit(self._run_remotely, pack_task(task))

    def _run_remotely(self, task: bytes) -> Any:
        try:
            self._pipe.send_bytes(task)
            reply = self._pipe.recv_bytes()
        except EOFError, OSError:
            raise WorkerLost from None
        return unpack_result(reply)

    def close(self) -> None:
        """Cancel the pending tasks. The process itself ends with the game."""
        self._executor.shutdown(wait=False, cancel_futures=True)


def serve_tasks(tasks: Connection) -> None:
    """Run the tasks that arrive on the pipe until it closes."""
    with suppress(EOFError, OSError):
        while True:
            tasks.send_bytes(run_packed_task(tasks.recv_bytes()))


@dataclass(frozen=True, slots=True)
class GameRequest:
    """What a game process needs to start. `size` is in cells. Without a `level`, the player resumes their campaign."""

    saves: Path
    size: tuple[int, int]
    level: str = ""
    seed: str = ""
    folders: tuple[Path, ...] = ()
    week: str = ""
    user_files: tuple[UserFile, ...] = field(default_factory=lambda: tuple(LOADED_FILES.values()))  # the host's
