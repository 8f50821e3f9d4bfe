"""Compare the playground's hundredth action with its first: `python tests/bench/playground_actions.py`.

The cost is the CPU time from the key to the painted screen. Each figure is the sum over one round of the tutorial's
keys, so that both have the same kinds of action.
"""

import asyncio
import gc
import sys
import tempfile
import time
from collections.abc import Sequence
from pathlib import Path

sys.path.insert(0, str(Path(__file__).parents[2]))

from capgame.tui.playground.start import open_new_playground
from tests.support.players import playing

ROUND = "wrcwrwrhwr"
MESSAGE_ROUND = ("wml", "rmd")  # each loses or repeats its request, which makes two steps
LIMIT = 2.0


async def measure(count: int, actions: Sequence[str] = ROUND) -> list[float]:
    """Return each action's cost in seconds."""
    costs = []
    with tempfile.TemporaryDirectory() as saves:
        async with playing(Path(saves), first_screen=open_new_playground) as player:
            for index in range(count):
                gc.collect()
                started_at = time.process_time()
                await player.press(*actions[index % len(actions)])
                costs.append(time.process_time() - started_at)
                while player.shift.live.running:
                    await player.frames(1, 10_000_000)
            assert len(player.shift.live.pacer.activity.steps) == count * (1 if actions is ROUND else 2)
    return costs


def compare(actions: Sequence[str]) -> int:
    asyncio.run(measure(len(ROUND), actions))  # loads the modules
    costs = asyncio.run(measure(100 + len(ROUND) - 1, actions))
    first, late = (sum(costs[start : start + len(ROUND)]) / len(ROUND) for start in (0, 99))
    print(f"from the first: {first * 1000:.0f} ms; from the hundredth: {late * 1000:.0f} ms; ratio {late / first:.2f}")
    return int(late / first > LIMIT)


if __name__ == "__main__":
    sys.exit(max(compare(ROUND), compare(MESSAGE_ROUND)))
