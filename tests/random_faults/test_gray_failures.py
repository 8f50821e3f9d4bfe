"""Protocols keep their guarantees under gray faults: slow, busy or full machines, limited bandwidth, leader transfers.

The random faults respect the usual assumptions, such as durable syncs and bounded clock drift. Separate tests show what
happens without them.
"""

from __future__ import annotations

import pytest

from capgame.sim.nemesis.faults import Fault
from capgame.strategies import STRATEGIES
from tests.support.fault_runs import FIVE, SECOND, THREE, Scenario, default_fault_mix, run_with_faults, swarm_kinds
from tests.support.sampling import seeds

# Machines that can do 250 operations a second: drawn load and slowness drown them now and then.
BUSY = [Scenario(nodes, retry=0, service_us=4_000) for nodes in (THREE, FIVE)]


@pytest.mark.parametrize("numbers", seeds(2, 100))
@pytest.mark.parametrize("strategy", ["raft", "majority"])
@pytest.mark.slow
def test_no_anomalies_under_faults_within_protocol_assumptions(strategy: str, numbers: range) -> None:
    for seed in numbers:
        scenario = BUSY[seed % 2]
        weather = default_fault_mix(scenario, kinds=swarm_kinds(), together=6)
        outcome = run_with_faults(STRATEGIES[strategy], f"GR{seed}", scenario, weather=weather)
        assert not outcome.charges, str(outcome)
        assert outcome.answered > 50


@pytest.mark.slow
@pytest.mark.parametrize("strategy", ["raft"])
def test_kernels_give_equal_traces_with_every_fault_kind(strategy: str) -> None:
    scenario = BUSY[1]
    weather = default_fault_mix(scenario, kinds=swarm_kinds(defying=True), together=20, least=30, most=30)
    digests = {
        run_with_faults(STRATEGIES[strategy], "ALL", scenario, weather=weather, kernel=kernel).digest
        for kernel in ("stepped", "live")
    }
    assert len(digests) == 1


@pytest.mark.slow
def test_lying_disks_lose_writes_that_a_majority_acknowledged() -> None:
    """With honest disks the same power failure loses nothing."""
    power = Fault(15 * SECOND, "crash", "us eu", 2 * SECOND, (("disk", "lose"),))
    lies = Fault(5 * SECOND, "lose-sync", "us eu", 11 * SECOND)
    scenario = Scenario(retry=0)
    honest = run_with_faults(STRATEGIES["raft"], "POWER", scenario, faults=[power])
    lied = run_with_faults(STRATEGIES["raft"], "POWER", scenario, faults=[lies, power])
    assert not honest.charges, str(honest)
    assert lied.charges
