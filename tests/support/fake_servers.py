"""Stand-ins for the real backends: idle processes, a driver that keeps the data in memory, and a virtual clock."""

from __future__ import annotations

import asyncio
import math
import tempfile
from dataclasses import dataclass, replace
from functools import partial
from pathlib import Path

import trio
from trio.testing import MockClock

from capgame.game.real import BACKENDS
from capgame.game.real.driver import Driver
from capgame.game.real.processes import ServerProcesses
from capgame.strategies.strategy import NodeStatus

# What a hostile server might print: a terminal title, a colour, markup and a byte that is not UTF-8.
LOG_LINE = r"\033]0;title\007\033[31m[bold]ready[/bold] \377 on %s\n"


class MemoryDriver(Driver):
    """A database that is always available and never wrong, whatever the faults."""

    forwards = True
    follower_role = "follower"

    def __init__(self, deployment):
        super().__init__(deployment)
        self.values, self.leader, self.epoch = {}, deployment.first_leader or self.names[0], 1

    async def open_proxies(self):
        pass

    def command(self, name):
        return ["sh", "-c", f"printf '{LOG_LINE}' {name}; exec sleep 600"]

    async def wait_ready(self):
        return "fakedb 1.2"

    async def status(self, name):
        leads = name == self.leader
        return NodeStatus("leader" if leads else "follower", leads, self.epoch, len(self.values), leader=self.leader)

    async def read(self, name, keys, *, local):
        return [self.values.get(key, 0) for key in keys]

    async def write(self, name, key, value):
        self.values[key] = value

    async def compare_and_set(self, name, key, expected, value):
        raise NotImplementedError

    async def appoint(self, name):
        self.leader, self.epoch = name, self.epoch + 1

    async def has_converged(self):
        return True

    async def aclose(self):
        pass


class ExitingDriver(MemoryDriver):
    """Its servers exit before they are ready."""

    def command(self, name):
        return ["sh", "-c", "echo disk on fire; exit 7"]

    async def wait_ready(self):
        await trio.sleep_forever()


@dataclass
class ServerWatch:
    """Records every server process that is started, and keeps their data in `folder`."""

    folder: Path
    processes: list

    @classmethod
    def install(cls, monkeypatch, folder):
        watch, start = cls(Path(folder), []), ServerProcesses.start

        def record(self, name, command):
            start(self, name, command)
            watch.processes.append(self._running[name])

        monkeypatch.setattr(ServerProcesses, "start", record)
        monkeypatch.setattr(tempfile, "tempdir", str(folder))
        return watch

    @property
    def running(self):
        return sum(process.poll() is None for process in self.processes)

    @property
    def is_clean(self):
        """Whether servers were started, and none of them or their data is left."""
        return bool(self.processes) and not self.running and not any(self.folder.glob("capgame-servers-*"))


class GuestClock:
    """The clock of the game's trio guest. It moves only in `sleep` and `stall`."""

    def __init__(self, monkeypatch):
        self._clock = MockClock()
        monkeypatch.setattr(trio.lowlevel, "start_guest_run", partial(trio.lowlevel.start_guest_run, clock=self._clock))

    async def sleep(self, seconds):
        """Let time pass without lag."""
        await self._run(partial(trio.sleep, seconds))

    async def stall(self, seconds):
        """Let time pass while nothing can run."""

        async def jump():
            self._clock.jump(seconds)

        await self._run(jump)

    async def _run(self, job):
        done = asyncio.Event()

        async def run():
            self._clock.autojump_threshold = 0
            await job()
            self._clock.autojump_threshold = math.inf
            done.set()

        trio.lowlevel.spawn_system_task(run)
        await done.wait()


def use_driver(monkeypatch, driver):
    """Make every backend appear to be installed, and play it with this driver."""
    for name, backend in BACKENDS.items():
        fake = replace(backend, programs=("sh",), library="json", driver=f"{__name__}:{driver.__name__}")
        monkeypatch.setitem(BACKENDS, name, fake)
