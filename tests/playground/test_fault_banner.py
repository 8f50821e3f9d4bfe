"""The banner of a fault that is selected on the timeline."""

import pytest

from capgame.tui.playground.fault_script import selected_fault_banner
from capgame.views.timeline.view import PlannedFault


@pytest.mark.parametrize(
    ("ends", "sentence"),
    [
        (1_000_000, "At 0:01.0."),
        (1_001_000, "At 0:01.0, for 1ms."),
        (1_099_000, "At 0:01.0, for 99ms."),
        (1_100_000, "From 0:01.0 to 0:01.1."),
        (None, "From 0:01.0 to the end."),
    ],
)
def test_a_period_never_ends_at_the_time_that_it_begins(ends, sentence):
    assert selected_fault_banner(PlannedFault("n1 down", 1_000_000, ends, selected=True)).sentence == sentence
