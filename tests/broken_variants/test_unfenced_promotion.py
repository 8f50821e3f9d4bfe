"""Without a fence before the promotion, the old primary keeps answering the clients that reach it.

The correct operator fences the old primary, promotes an up-to-date replica (`sync`), and lets that continue without the
isolated node. The broken variant makes the same moves except the fence.
"""

from __future__ import annotations

import pytest

from capgame.sim.nemesis.faults import Fault
from capgame.sim.rng import RandomStreams, random_below
from capgame.strategies.primary_backup import PrimaryBackup
from tests.support.fault_runs import SECOND, THREE, Outcome, Scenario, run_with_faults

SEEDS = 200
GROUND = Scenario(THREE, keys=4, retry=0)
FENCE = (7 * SECOND, "fence n1")
PROMOTE = (8 * SECOND + SECOND // 2, "promote n2")
GO_ON = (9 * SECOND, "tune replication semi-sync")


def run(seed: str, *moves: tuple[int, str]) -> Outcome:
    """Cut the primary off from its replicas, but not from its clients, at a random time before the moves."""
    draw = RandomStreams(seed).draw("cut")
    at = 3 * SECOND + random_below(draw, 3 * SECOND)
    cut = Fault(at, "cut", "n1 | n2 n3", 12 * SECOND + random_below(draw, 6 * SECOND))
    knobs = {"primary": "n1", "replication": "sync", "acks": "1"}
    return run_with_faults(PrimaryBackup, seed, GROUND, faults=[cut], knobs=knobs, moves=moves)


def test_promoting_without_a_fence_is_caught() -> None:
    assert any(run(f"PF{number}", PROMOTE, GO_ON).charges for number in range(SEEDS))


@pytest.mark.slow
def test_fencing_before_promoting_causes_no_anomalies() -> None:
    for number in range(10):
        outcome = run(f"PF{number}", FENCE, PROMOTE, GO_ON)
        assert not outcome.charges, outcome
        assert outcome.elections == 2
        assert outcome.answered > 300
