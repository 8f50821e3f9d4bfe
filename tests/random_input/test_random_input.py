"""Random input crashes no screen, and Escape always leads home."""

import pytest
from sampling import soak_size

from tests.random_input.game import STARTS, RandomGame

TYPING_STARTS = ("tuning", "form", "moves")


@pytest.mark.slow
@pytest.mark.parametrize("count", [20, pytest.param(soak_size(1_000, 50), marks=pytest.mark.soak)])
@pytest.mark.parametrize("start", STARTS)
def test_random_input_crashes_nothing_and_escape_leads_home(tmp_path, start, count):
    RandomGame(start, count).play(tmp_path, max(count, 100) if start in TYPING_STARTS else count)
