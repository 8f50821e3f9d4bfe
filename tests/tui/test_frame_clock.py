"""The frame clock on a machine that is busy."""

from __future__ import annotations

import asyncio
from types import SimpleNamespace

import pytest

from capgame.tui.engine import frame_clock
from capgame.tui.engine.frame_clock import FrameClock


def test_slow_frames_do_not_lower_the_frame_rate(monkeypatch: pytest.MonkeyPatch) -> None:
    """Every third frame overruns its time."""
    now, seen = 0.0, []
    screen = SimpleNamespace(is_running=True)

    async def sleep(seconds: float) -> None:
        nonlocal now
        now += seconds

    async def frame(passed_us: int) -> None:
        nonlocal now
        seen.append(passed_us)
        now += 0.120 if len(seen) % 3 == 0 else 0.010
        screen.is_running = len(seen) < 30

    async def run() -> None:
        clock = FrameClock(10)
        clock.start(screen, frame)
        await clock._ticking

    monkeypatch.setattr(frame_clock, "time", SimpleNamespace(perf_counter=lambda: now))
    monkeypatch.setattr(frame_clock, "asyncio", SimpleNamespace(sleep=sleep, create_task=asyncio.create_task))
    asyncio.run(run())
    assert sum(seen) == pytest.approx(3_000_000, abs=100_000)
