"""The fuzzer's shrinker reduces the random faults that expose a broken variant to a short script."""

from __future__ import annotations

import pytest

from capgame.tools.soak.shrink import Shrinker
from tests.broken_variants.all_variants import MOST, SEEDS, TWINS
from tests.broken_variants.variant import Twin


@pytest.mark.soak
@pytest.mark.parametrize("twin", TWINS.values(), ids=TWINS)
def test_shrinker_exposes_the_broken_variant_with_at_most_four_faults(twin: Twin) -> None:
    nights = (twin.night(seed, twin.storm(seed)) for seed in (f"TW{number}" for number in range(SEEDS)))
    night, found = next((night, found) for night in nights if (found := twin.missed(night)))

    def stop_when_short(done: int, of: int) -> None:
        if len(shrinking.case.faults) <= MOST:
            shrinking.max_runs = done

    shrinking = Shrinker(night, found, on_progress=stop_when_short, judge=twin.missed)
    shrinking.run()
    short, spent = shrinking.case, shrinking.runs_used
    print(f"{found.kind} at {night.seed}, {len(night.faults)} faults, {len(short.faults)} left after {spent} runs")
    again = twin.missed(short)
    assert again is not None
    assert again.kind == twin.kind
    assert len(short.faults) <= MOST, short.faults
