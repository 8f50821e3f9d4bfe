"""A run without a trace has the same result as a full one."""

from dataclasses import replace

import pytest

from capgame.game.headless import run_level
from capgame.levels.catalogue import find_level
from tests.support.sampling import soak_except


@pytest.mark.slow
@pytest.mark.parametrize(
    "name", soak_except(["overbooked", "payday", "keep-the-receipt", "opening-bell"], "overbooked", "keep-the-receipt")
)
def test_only_the_digests_of_messages_and_the_number_of_final_reads_differ(name):
    level = find_level(name)
    for offer in level.offers:
        full, background = (run_level(level, strategy=offer.name, traced=traced).result for traced in (True, False))
        of_final_reads = {"events": full.events, "virtual_s": full.virtual_s}  # a background run may make fewer
        assert replace(background, digest=full.digest, digests=full.digests, **of_final_reads) == full
