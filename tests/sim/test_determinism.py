"""A run is the same on both kernels, however it is divided into steps."""

from __future__ import annotations

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from capgame.sim.live import LiveTimeline
from capgame.sim.stepped import SteppedTimeline, run_headless
from tests.support.harness import Lab, S


def storm(kernel: type[SteppedTimeline] | type[LiveTimeline], *stops: int) -> str:
    """Return the digest of a Raft cluster under many kinds of fault, advanced to each stop in turn."""
    lab = Lab("raft", kernel=kernel, election_timeout="200ms")
    for number in range(1, 40):
        lab.later(number * 150_000, lab.write, f"n{1 + number % 3}", number)
        lab.later(number * 150_000 + 70_000, lab.read, f"n{1 + number % 2}")
    lab.later(1 * S, lambda: lab.disturb(loss_ppm=100_000, duplicate_ppm=300_000, reorder_ppm=300_000))
    lab.later(2 * S, lab.cut, "n1", "n2 n3")
    lab.later(3 * S, lab.pause, "n2")
    lab.later(3 * S + 700_000, lab.resume, "n2")
    lab.later(4 * S, lab.heal, "n1", "n2 n3")
    lab.later(4 * S + 300_000, lab.crash, "n3", "lose")
    lab.later(5 * S, lab.boot, "n3")

    async def main() -> None:
        for stop in (*stops, 7 * S):
            await lab.timeline.advance(stop)

    run_headless(lab.timeline, main)
    return lab.timeline.trace.digest


WHOLE = storm(SteppedTimeline)


@settings(deadline=None, max_examples=12)
@given(st.lists(st.integers(0, 7 * S), max_size=30), st.sampled_from((SteppedTimeline, LiveTimeline)))
@pytest.mark.slow
def test_digest_does_not_depend_on_step_boundaries_or_kernel(stops: list[int], kernel: type[SteppedTimeline]) -> None:
    assert storm(kernel, *sorted(stops)) == WHOLE
