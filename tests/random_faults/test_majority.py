"""The majority register gives no anomalies under random cuts, crashes, pauses and bad links.

Clients don't retry here. A retry through another node may be stored twice, which is a known limitation.
"""

from __future__ import annotations

import pytest

from capgame.strategies.majority.strategy import Majority
from tests.support.fault_runs import FIVE, THREE, Outcome, Scenario, assert_no_anomalies, run_with_faults
from tests.support.sampling import soak_size

SCENARIOS = {"3 nodes": Scenario(regions=THREE, retry=0), "5 nodes": Scenario(regions=FIVE, retry=0)}
WAITS = ("900ms", "100ms", "3s")  # shorter than a deadline, longer than a client waits


def run_seed(scenario: Scenario, number: int, kernel: str = "") -> Outcome:
    """Run one seed. Seeds cycle through the values of the only safe knob."""
    return run_with_faults(Majority, f"F{number}", scenario, knobs={"timeout": WAITS[number % 3]}, kernel=kernel)


def check_seeds(scenario: Scenario, numbers: range) -> None:
    """Assert that no run has an anomaly or an election, and that each has enough faults and answers."""
    outcomes = assert_no_anomalies((run_seed(scenario, number) for number in numbers), answers=100, faults=5)
    assert not any(outcome.elections for outcome in outcomes)


@pytest.mark.parametrize("scenario", SCENARIOS.values(), ids=SCENARIOS)
@pytest.mark.slow
def test_majority_has_no_anomalies_under_random_faults(scenario: Scenario) -> None:
    """Random scripts of at least five faults each, 30 virtual seconds long."""
    check_seeds(scenario, range(2))


@pytest.mark.soak
@pytest.mark.parametrize("scenario", SCENARIOS.values(), ids=SCENARIOS)
def test_majority_has_no_anomalies_on_many_seeds(scenario: Scenario) -> None:
    check_seeds(scenario, range(soak_size(500, 5)))


@pytest.mark.slow
def test_kernels_give_equal_traces_under_random_faults() -> None:
    scenario = SCENARIOS["5 nodes"]
    assert run_seed(scenario, 1, "stepped").digest == run_seed(scenario, 1, "live").digest
