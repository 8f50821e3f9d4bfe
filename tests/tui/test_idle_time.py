"""Background work uses the rest of a frame, and yields to input."""

from __future__ import annotations

import asyncio
from types import SimpleNamespace

from capgame.tui.engine.frame_clock import use_idle_time

FOREVER = float("inf")


def test_idle_work_stops_when_it_is_done_or_a_message_is_queued() -> None:
    for app_has, screen_has in ((1, 0), (0, 1)):
        screen = SimpleNamespace(message_queue_size=0, app=SimpleNamespace(message_queue_size=0))
        left, bits = [3], []

        def work(until: float, *, bits: list[float] = bits, left: list[int] = left) -> bool:
            bits.append(until)
            left[0] -= 1
            return left[0] > 0

        asyncio.run(use_idle_time(screen, work, FOREVER))
        assert len(bits) == 3
        assert max(bits) < FOREVER  # bit by bit
        screen.message_queue_size, screen.app.message_queue_size = screen_has, app_has
        asyncio.run(use_idle_time(screen, work, FOREVER))
        assert len(bits) == 3
