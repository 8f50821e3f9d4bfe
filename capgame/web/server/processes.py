"""Starting, measuring and killing the processes of served games."""

from __future__ import annotations

import multiprocessing
import os
import signal
import socket
from collections.abc import Container
from contextlib import suppress
from multiprocessing.connection import Connection
from multiprocessing.process import BaseProcess
from pathlib import Path
from typing import Any

from capgame.analyses.reruns.forking import PLATFORM_CAN_FORK
from capgame.web.server.game_process import GameRequest


class GameLauncher:
    """Starts games from a fork server that has the game preloaded, or by spawning where fork is unavailable."""

    def __init__(self) -> None:
        can_fork = PLATFORM_CAN_FORK and "forkserver" in multiprocessing.get_all_start_methods()
        self._context: Any = multiprocessing.get_context("forkserver" if can_fork else "spawn")
        if can_fork:
            self._context.set_forkserver_preload(["capgame.web.server.preload"])

    def warm_up(self) -> None:
        """Start the fork server now, because that takes seconds."""
        process = self._context.Process(target=_do_nothing)
        process.start()
        process.join()

    def launch(self, connection: socket.socket, request: GameRequest) -> list[BaseProcess]:
        """Start a game and its two workers, and return them with the game first.

        The workers are forked here because the game would have to start a new interpreter for each.
        """
        keeper, keeper_end = self._context.Pipe()
        worker, worker_end = self._context.Pipe()
        with connection, keeper, keeper_end, worker, worker_end:  # close our copies once the children have theirs
            helpers = [self._context.Process(target=_worker_main, args=(tasks,)) for tasks in (keeper_end, worker_end)]
            processes = [self._context.Process(target=_game_main, args=(connection, request, keeper, worker)), *helpers]
            for process in processes:
                process.start()
        return processes


def kill_process_group(process: BaseProcess) -> None:
    """Kill the process and its process group. A process that has only just started has no group of its own yet."""
    if hasattr(os, "killpg") and process.pid:
        with suppress(OSError):
            os.killpg(process.pid, signal.SIGKILL)
    process.kill()


def memory_by_group_mb(groups: Container[int]) -> dict[int, float]:
    """Return the proportional set size (PSS) of each process group. Empty on systems without /proc."""
    usage_mb: dict[int, float] = {}
    for folder in Path("/proc").glob("[0-9]*"):
        with suppress(OSError, ValueError, StopIteration, IndexError):
            group = int((folder / "stat").read_text("utf-8", "replace").rpartition(")")[2].split()[2])
            if group in groups:
                lines = (folder / "smaps_rollup").read_text("ascii").splitlines()
                kilobytes = int(next(line for line in lines if line.startswith("Pss:")).split()[1])
                usage_mb[group] = usage_mb.get(group, 0) + kilobytes / 1024
    return usage_mb


# Entry points of the child processes.


def _game_main(connection: socket.socket, request: GameRequest, keeper: Connection, worker: Connection) -> None:
    from capgame.web.server.game_process import run_game

    run_game(connection, request, keeper, worker)


def _worker_main(tasks: Connection) -> None:
    from capgame.web.server.game_process import serve_tasks

    _lower_priority()
    serve_tasks(tasks)


def _lower_priority() -> None:
    """Yield the CPU to the games, and start a process group so that forked snapshots are killed with this worker."""
    if hasattr(os, "setpgrp"):
        os.setpgrp()
        os.nice(10)


def _do_nothing() -> None:
    """The target of the warm-up process."""
