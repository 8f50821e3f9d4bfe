"""Measure undo, from `backspace` until the shift is back at its previous pause, for every offer of every level.

    python tests/bench/undo.py [SPEED]

A simulated player runs at 4x (or at SPEED), waits a second at every pause, makes a move near the end, and then presses
`backspace` about six times a second until 0:00. The output has one column per press, in milliseconds, and the maximum.
Time is this process's CPU time plus the time it would have slept, so it doesn't depend on the machine's load.
"""

from __future__ import annotations

import asyncio
import sys
import tempfile
import time
from pathlib import Path

sys.path.insert(0, str(Path(__file__).parents[2]))

from capgame.levels.catalogue import load_all_levels
from capgame.levels.level import Level
from capgame.moves.validation import enumerate_moves
from capgame.tui.engine import frame_clock, rewind_history
from capgame.tui.shift import screen
from tests.support.players import Player, playing

PAUSE_S, PRESS_INTERVAL_S, END_MARGIN_US = 1.0, 0.15, 3_000_000


class CpuClock:
    """Replaces the `time` module where the game times its frames: CPU time plus the sleeps that were skipped."""

    slept_s = 0.0

    @classmethod
    def perf_counter(cls) -> float:
        return time.process_time() + cls.slept_s


async def run_frames(player: Player, seconds: float) -> None:
    """Run the frames that fit into `seconds`, without sleeping between them."""
    started_at = last = CpuClock.perf_counter()
    while (now := CpuClock.perf_counter()) < started_at + seconds:
        await player.clock.tick(min(250_000, max(1, round((now - last) * 1e6))))
        last = now
        CpuClock.slept_s += max(0.0, now + 1 / player.clock.fps - CpuClock.perf_counter())


async def measure_undos(level: Level, offer: str, speed: float) -> list[float]:
    """Play a shift almost to its end, and return the milliseconds that each undo takes."""
    times_ms = []
    with tempfile.TemporaryDirectory() as folder:
        async with playing(Path(folder), won=True, skip_home=True, level=level, offer=offer) as player:
            await player.press("enter")
            shift = player.shift
            shift.live.speed = speed
            while shift.live.session.now < level.duration_us - END_MARGIN_US:
                if shift.live.paused:
                    await run_frames(player, PAUSE_S)
                    shift.attempt.set_running(True)
                await run_frames(player, 0.2)
            shift.attempt.set_running(False)
            await run_frames(player, PAUSE_S)
            for move in enumerate_moves(shift.live.session.legal_moves):
                if (await shift.attempt.submit(move)).accepted:
                    break
            while shift.live.session.now:
                started_at = CpuClock.perf_counter()
                await shift.action_clock("take_back")
                times_ms.append((CpuClock.perf_counter() - started_at) * 1000)
                await run_frames(player, PRESS_INTERVAL_S)
    return times_ms


async def main(speed: float) -> None:
    frame_clock.time = rewind_history.time = screen.time = CpuClock  # type: ignore[assignment, attr-defined]
    for level in load_all_levels():
        for offer in level.offers:
            times_ms = await measure_undos(level, offer.name, speed)
            columns = " ".join(f"{ms:5.0f}" for ms in times_ms)
            print(f"{level.id:<20} {offer.name:<14} {columns}   max {max(times_ms):.0f}")


if __name__ == "__main__":
    asyncio.run(main(float(sys.argv[1]) if len(sys.argv) > 1 else 4.0))
