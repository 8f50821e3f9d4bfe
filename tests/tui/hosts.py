"""A minimal Textual app that hosts trio as a guest, for testing runs without the game's screens."""

from __future__ import annotations

import asyncio
from collections.abc import Awaitable, Callable

from textual.app import App

from capgame.tui.engine.run_host import RunHost


class Host(App[None]):
    """Runs only a `RunHost`, and records the errors with which its guest dies."""

    def __init__(self, main: Callable[[RunHost], Awaitable[None]]) -> None:
        super().__init__()
        self.bridge = RunHost(self.record_death)
        self.main = main
        self.deaths: list[BaseException | None] = []

    def record_death(self, error: BaseException | None) -> None:
        self.deaths.append(error)

    async def on_unmount(self) -> None:
        await self.bridge.stop()


def in_textual(main: Callable[[RunHost], Awaitable[None]]) -> Host:
    """Run `main` inside a `Host` app and return the app after it has exited."""
    host = Host(main)

    async def run() -> None:
        async with host.run_test():
            await host.main(host.bridge)

    asyncio.run(run())
    return host
