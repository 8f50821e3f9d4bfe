"""How the debrief words a fault that is over."""

from __future__ import annotations

from dataclasses import replace

import pytest

from capgame.game.headless import run_level
from capgame.i18n import tr
from capgame.levels.catalogue import find_edition
from capgame.sim.nemesis.descriptions import describe_past_fault

S = 1_000_000
STAMPEDE = find_edition("stampede", "4fedc8f329134604")


@pytest.mark.slow
def test_past_crash_mentions_the_wiped_disks() -> None:
    level = replace(STAMPEDE, duration_us=20 * S)
    (began,) = {describe_past_fault(active) for active in run_level(level, until_us=20 * S).judged.nemesis.begun}
    assert began == tr("faults.wipe-past", target="n2, n3, n4 and n5")
