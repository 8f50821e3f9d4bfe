"""The game's worker pool and saves folder, implemented by exchanging messages with the page."""

from __future__ import annotations

import asyncio
from collections import deque
from collections.abc import Callable
from concurrent.futures import Future
from contextlib import suppress
from functools import partial
from itertools import count
from pathlib import Path
from typing import Any

from capgame.levels.editing.open_file import DRAFTS_FOLDER
from capgame.runtime import files
from capgame.runtime.pools.base import Pool, WorkerLost, pack_task, unpack_result
from capgame.runtime.pools.processes import MAX_ATTEMPTS

PostMessage = Callable[..., None]

SAVE_POLL_INTERVAL_S = 0.2


class WebWorkers:
    """The pools backed by the page's web workers, by worker number."""

    def __init__(self, post: PostMessage) -> None:
        self._post, self._numbers = post, count()
        self._pools: dict[int, WebWorkerPool] = {}

    def new_pool(self) -> Pool:
        number = next(self._numbers)

        def end() -> None:
            if self._pools.pop(number, None):
                self._post("end", number)

        self._pools[number] = WebWorkerPool(partial(self._post, "ask", number), end)
        return self._pools[number]

    def on_reply(self, number: int, reply: bytes) -> None:
        if number in self._pools:
            self._pools[number].on_reply(reply)

    def on_lost(self, number: int) -> None:
        if number in self._pools:
            self._pools[number].on_lost()


class WebWorkerPool(Pool):
    """A pool of one web worker, which the page starts on first use and restarts if it is lost.

    Tasks are sent one at a time, so that queued ones can still be cancelled.
    """

    jobs = 1

    def __init__(self, send: Callable[[bytes], None], end: Callable[[], None]) -> None:
        self._send, self._end = send, end
        self._tasks: deque[tuple[Future[Any], bytes]] = deque()  # the first one is running
        self._attempts = 0
        self._closed = False

    def submit[T](self, task: Callable[[], T]) -> Future[T]:
        if self._closed:
            raise RuntimeError("the pool is closed")
        future: Future[T] = Future()
        self._tasks.append((future, pack_task(task)))
        if len(self._tasks) == 1:
            self._start_next()
        return future

    def _start_next(self) -> None:
        while self._tasks and not self._tasks[0][0].set_running_or_notify_cancel():
            self._tasks.popleft()
        if self._tasks:
            self._attempts = 1
            self._send(self._tasks[0][1])

    def on_reply(self, reply: bytes) -> None:
        future, _ = self._tasks.popleft()
        self._start_next()
        try:
            future.set_result(unpack_result(reply))
        except Exception as error:  # re-raised by `future.result()`
            future.set_exception(error)

    def on_lost(self) -> None:
        if self._tasks and self._attempts < MAX_ATTEMPTS:
            self._attempts += 1
            self._send(self._tasks[0][1])
        elif self._tasks:
            future, _ = self._tasks.popleft()
            self._start_next()
            future.set_exception(WorkerLost())

    def close(self) -> None:
        self._closed = True
        self._end()
        while self._tasks:
            future, _ = self._tasks.popleft()
            if not future.cancel():
                future.set_exception(WorkerLost())


class MirroredFolder:
    """An in-memory saves folder of which the page keeps a persistent copy.

    `Progress` applies each change to the file's current content. Two tabs therefore lose nothing as long as each
    receives the files that the other stores.
    """

    def __init__(self, post: PostMessage, folder: Path) -> None:
        self._post, self.folder = post, folder
        self._stored: dict[str, tuple[int, ...]] = {}  # each file's stamp when it was last synchronized
        self._mirrored = (folder, folder / DRAFTS_FOLDER)  # imported drafts are kept for the next export
        folder.mkdir(parents=True, exist_ok=True)

    def receive_file(self, name: str, text: str | None) -> None:
        """Write a file that the page has from an earlier visit or another tab. None deletes it."""
        path = self.folder / name
        if path.parent not in self._mirrored or path.name.startswith("."):
            return
        with suppress(OSError, ValueError):
            if text is None:
                self._stored.pop(name, None)
                path.unlink()
            else:
                path.parent.mkdir(exist_ok=True)
                files.write_atomically(path, text)
                self._stored[name] = _file_stamp(path)

    async def sync_forever(self) -> None:
        while True:
            await asyncio.sleep(SAVE_POLL_INTERVAL_S)
            self.sync()

    def sync(self) -> None:
        """Send changed and deleted files to the page."""
        paths = (path for folder in self._mirrored for path in folder.glob("[!.]*") if path.is_file())
        stamps = {path.relative_to(self.folder).as_posix(): _file_stamp(path) for path in paths}
        for name, stamp in stamps.items():
            if self._stored.get(name) != stamp:
                self._post("store", name, (self.folder / name).read_text("utf-8", "replace"))
        for name in self._stored.keys() - stamps.keys():
            self._post("store", name, None)
        self._stored = stamps


def _file_stamp(path: Path) -> tuple[int, ...]:
    status = path.stat()
    return status.st_ino, status.st_mtime_ns, status.st_size
