"""When two runs with one seed and plan diverge."""

from __future__ import annotations

import pytest

from capgame.game.results.comparison import divergence_time

END = 60
ROUTE = (16, "route eu n1")


@pytest.mark.parametrize(
    ("one", "other", "expected"),
    [
        pytest.param([ROUTE, (20, "shed eu 50")], [ROUTE, (30, "route us n2")], 20, id="the earlier of two moves"),
        pytest.param([ROUTE, (20, "shed eu 50")], [ROUTE, (20, "shed eu 10")], 20, id="two moves at one time"),
        pytest.param([ROUTE, (40, "shed eu 0")], [ROUTE], 40, id="one more move"),
        pytest.param([ROUTE], [], 16, id="one run without moves"),
        pytest.param([ROUTE], [ROUTE], END, id="the same moves"),
        pytest.param([], [], END, id="no moves"),
    ],
)
def test_runs_diverge_at_the_first_move_that_only_one_has(one, other, expected):
    assert divergence_time(one, other, END) == expected
    assert divergence_time(other, one, END) == expected
