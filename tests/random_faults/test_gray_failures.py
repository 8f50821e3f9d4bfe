"""Under gray faults: slow, busy and full machines, narrow links, handed-over leaders. What a protocol promises holds.

What most papers take for granted, a sync that lasts or clocks that run alike, is not taken away here; what becomes of a
promise when it is, is shown by name.
"""

from __future__ import annotations

import pytest
from fault_runs import FIVE, SECOND, THREE, Scenario, default_fault_mix, run_with_faults
from sampling import seeds

from capgame.nemesis.faults import Fault
from capgame.nemesis.swarm import swarm_kinds
from capgame.strategies import STRATEGIES

# Machines that can do 250 operations a second: drawn load and slowness drown them now and then.
BUSY = [Scenario(nodes, retry=0, service_us=4_000) for nodes in (THREE, FIVE)]


@pytest.mark.parametrize("numbers", seeds(2, 100))
@pytest.mark.parametrize("strategy", ["raft", "majority"])
def test_promises_hold_under_every_fault_that_papers_allow_for(strategy: str, numbers: range) -> None:
    for seed in numbers:
        ground = BUSY[seed % 2]
        weather = default_fault_mix(ground, kinds=swarm_kinds(), together=6)
        outcome = run_with_faults(STRATEGIES[strategy], f"GR{seed}", ground, weather=weather)
        assert not outcome.charges, str(outcome)
        assert outcome.answered > 50


@pytest.mark.slow
@pytest.mark.parametrize("strategy", ["raft"])
def test_every_kind_of_fault_is_one_run_on_both_kernels(strategy: str) -> None:
    ground = BUSY[1]
    weather = default_fault_mix(ground, kinds=swarm_kinds(defying=True), together=20, least=30, most=30)
    digests = {
        run_with_faults(STRATEGIES[strategy], "ALL", ground, weather=weather, kernel=kernel).digest
        for kernel in ("stepped", "live")
    }
    assert len(digests) == 1


def test_a_disk_that_lies_loses_what_a_majority_had_acknowledged() -> None:
    """With honest disks the same power failure loses nothing."""
    power = Fault(15 * SECOND, "crash", "us eu", 2 * SECOND, (("disk", "lose"),))
    lies = Fault(5 * SECOND, "lose-sync", "us eu", 11 * SECOND)
    ground = Scenario(retry=0)
    honest = run_with_faults(STRATEGIES["raft"], "POWER", ground, faults=[power])
    lied = run_with_faults(STRATEGIES["raft"], "POWER", ground, faults=[lies, power])
    assert not honest.charges, str(honest)
    assert lied.charges
