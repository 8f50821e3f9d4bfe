"""The cause of stale reads that the strategy form gives for a quorum."""

import pytest

from capgame.strategies.quorum.strategy import Quorum


@pytest.mark.parametrize(("knobs", "cause"), [({}, "a sloppy quorum"), ({"sloppy": "off"}, "R + W <= N")])
def test_stale_reads_are_blamed_on_stand_ins_unless_they_are_off(knobs, cause):
    assert Quorum.describe_failures(knobs).startswith(cause)
