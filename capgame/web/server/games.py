"""The running games, and admission control.

1. Each player has one game, and resumes it on reconnecting.
2. A game without a browser is kept for `RECONNECT_TIMEOUT_S`, or until its slot is needed. Its clock is paused.
3. Nobody is admitted beyond the limits, and a game that uses too much memory is ended to protect the others.
4. A game has `GRACE_S` to exit by itself. After that it is killed, with every process that it started.
"""

from __future__ import annotations

import asyncio
import json
import socket
import sys
from collections.abc import AsyncIterator, Collection, Sequence
from contextlib import asynccontextmanager, suppress
from multiprocessing.process import BaseProcess
from typing import Any

from capgame.i18n import tr
from capgame.web.server.game_process import GameRequest
from capgame.web.server.processes import GameLauncher, kill_process_group, memory_by_group_mb

RECONNECT_TIMEOUT_S = 300.0
MAX_GAME_MB = 500  # a game that uses more is ended
MEMORY_CHECK_INTERVAL_S = 10.0


class ServedGames:
    """Runs at most `players` games at once, within `megabytes` of memory."""

    def __init__(self, players: int, megabytes: int) -> None:
        self.players, self.megabytes = players, megabytes
        self._games: dict[str, ServedGame] = {}
        self._starting = 0
        self._launcher = GameLauncher()

    @property
    def playing(self) -> frozenset[str]:
        return frozenset(player for player, game in self._games.items() if not game.detached)

    def refusal_for(self, player: str) -> str:
        """Return the reason why this player cannot be admitted now, or "" if they can."""
        others = [game for owner, game in self._games.items() if owner != player and not game.detached]
        return self._refusal(others, self._starting)

    def _refusal(self, others: Collection[ServedGame], starting: int) -> str:
        taken = len(others) + starting
        if taken >= self.players:
            return tr("web.places-taken", taken=taken, players=self.players)
        if sum(game.megabytes for game in others) + TYPICAL_GAME_MB * (1 + starting) > self.megabytes:
            return tr("web.no-memory")
        return ""

    @asynccontextmanager
    async def attach(self, player: str, request: GameRequest) -> AsyncIterator[ServedGame]:
        """Make the current task the viewer of the player's game, starting a game if necessary.

        Raises OSError if no process can be started.
        """
        game = self._games.get(player)
        if game is None or game.is_over:
            game = await self.begin(player, request)
        viewer = asyncio.current_task()
        game.set_viewer(viewer)
        try:
            yield game
        finally:
            if game.viewer is viewer:
                game.set_viewer(asyncio.create_task(self._await_reconnect(player, game)), detached=True)

    async def _await_reconnect(self, player: str, game: ServedGame) -> None:
        """Pause the game and discard its output until a reconnect cancels this task, or time runs out."""
        await game.send_event("resize", **PAUSING_SIZE)
        with suppress(TimeoutError):
            async with asyncio.timeout(RECONNECT_TIMEOUT_S):
                while await game.read_output():
                    pass
        await self.end(player, game)

    async def _evict_detached(self) -> None:
        for player, game in list(self._games.items()):
            if game.detached and self._refusal(self._games.values(), self._starting - 1):
                await self.end(player, game)

    async def begin(self, player: str, request: GameRequest) -> ServedGame:
        """Start a new game in place of the player's previous one. Raises OSError if no process can be started."""
        self._starting += 1
        try:
            await self._end_previous(player)
            await self._evict_detached()
            server_end, game_end = socket.socketpair()
            processes = await asyncio.to_thread(self._launcher.launch, game_end, request)
            streams = await asyncio.open_connection(sock=server_end, limit=OUTPUT_CHUNK_BYTES)
            await self._end_previous(player)  # two tabs may have been opened at once
        finally:
            self._starting -= 1
        self._games[player] = game = ServedGame(processes, streams)
        return game

    async def _end_previous(self, player: str) -> None:
        while previous := self._games.pop(player, None):
            await previous.end()

    async def end(self, player: str, game: ServedGame) -> None:
        if self._games.get(player) is game:
            del self._games[player]
        await game.end()

    async def end_all(self) -> None:
        games, self._games = self._games, {}
        await asyncio.gather(*(game.end() for game in games.values()))

    @asynccontextmanager
    async def supervise(self) -> AsyncIterator[None]:
        """Enforce the per-game memory limit during the block, and end all games afterwards."""
        await asyncio.to_thread(self._launcher.warm_up)
        watchdog = asyncio.create_task(self._enforce_memory_limit())
        try:
            yield
        finally:
            watchdog.cancel()
            await self.end_all()

    async def _enforce_memory_limit(self) -> None:
        while True:
            await asyncio.sleep(MEMORY_CHECK_INTERVAL_S)
            games = list(self._games.items())
            usage_mb = await asyncio.to_thread(
                memory_by_group_mb, {group for _, game in games for group in game.process_groups}
            )
            for player, game in games:
                game.megabytes = sum(usage_mb.get(group, 0) for group in game.process_groups) or game.megabytes
                if game.megabytes > MAX_GAME_MB:
                    print(tr("web.game-ended", most_each_mb=MAX_GAME_MB), file=sys.stderr)
                    await self.end(player, game)


GRACE_S = 5.0
PAUSING_SIZE = {"width": 20, "height": 8}  # too small to play in, which pauses the shift's clock
# Sent to a reconnecting browser, which missed the game's own setup: alternate screen, mouse reporting, hidden cursor
# and bracketed paste.
TERMINAL_SETUP = b"\x1b[?1049h\x1b[?1000h\x1b[?1003h\x1b[?1006h\x1b[?25l\x1b[?2004h"
OUTPUT_CHUNK_BYTES = 1 << 16
TYPICAL_GAME_MB = 100  # about 60 during a shift, 150 after its debrief

type GameStreams = tuple[asyncio.StreamReader, asyncio.StreamWriter]


class ServedGame:
    """One game process and its workers. `viewer` is the task that serves its browser, or that waits for one."""

    def __init__(self, processes: Sequence[BaseProcess], streams: GameStreams) -> None:
        self.process, self._processes = processes[0], processes
        self._reader, self._writer = streams
        self._read_lock = asyncio.Lock()
        self.viewer: asyncio.Task[Any] | None = None
        self.detached = False
        self.greeting = b""  # sent first to a browser that reconnects
        self.process_groups = frozenset(process.pid for process in processes if process.pid)
        self.megabytes = float(TYPICAL_GAME_MB)  # an estimate until it is measured

    @property
    def is_over(self) -> bool:
        return self._reader.at_eof() or self._reader.exception() is not None

    def set_viewer(self, viewer: asyncio.Task[Any] | None, *, detached: bool = False) -> None:
        """Replace the viewer, cancelling the previous one."""
        previous, self.viewer, self.detached = self.viewer, viewer, detached
        if previous is not None:
            self.greeting = TERMINAL_SETUP
            if previous is not asyncio.current_task():
                previous.cancel()

    async def read_output(self) -> bytes:
        """Return the next chunk of terminal output, or `b""` once the game has ended."""
        async with self._read_lock:  # the previous viewer may still be reading
            with suppress(OSError):  # the game exited with input unread
                return await self._reader.read(OUTPUT_CHUNK_BYTES)
        return b""

    async def send_keys(self, text: str) -> None:
        await self._send(b"D", text.encode("utf-8", "replace"))

    async def send_event(self, kind: str, **fields: int) -> None:
        """Send a resize, focus or blur event."""
        await self._send(b"M", json.dumps({"type": kind, **fields}).encode())

    async def _send(self, kind: bytes, payload: bytes) -> None:
        with suppress(OSError):
            self._writer.write(kind + len(payload).to_bytes(4, "big") + payload)
            await self._writer.drain()

    async def end(self) -> None:
        self.set_viewer(None)
        self._writer.close()
        await asyncio.to_thread(self.process.join, GRACE_S)
        for process in self._processes:
            kill_process_group(process)
            await asyncio.to_thread(process.join)
