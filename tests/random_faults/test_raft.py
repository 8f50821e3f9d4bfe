"""Raft gives no anomalies under random cuts, crashes, pauses and bad links."""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Sequence

import pytest

from capgame.sim.rng import RandomStreams, random_below
from capgame.strategies.raft import Raft
from tests.support.fault_runs import (
    FIVE,
    SECOND,
    THREE,
    Outcome,
    Scenario,
    assert_no_anomalies,
    count_rare_states,
    default_fault_mix,
    run_with_faults,
)
from tests.support.sampling import soak_size

SeedRunner = Callable[[Scenario, int], Outcome]

SCENARIOS = {"3 nodes": Scenario(regions=THREE), "5 nodes": Scenario(regions=FIVE)}
RARE = {"3 nodes": (1, 4, 8, 11, 37), "5 nodes": (1, 5, 6, 10)}  # seeds that come to every rare state between them
READS = ("index", "lease", "log")
WAITS = ("200ms", "400ms", "1s")
SNAPSHOTS = ("1000", "3", "8", "20")


def run_seed(scenario: Scenario, number: int, kernel: str = "") -> Outcome:
    """Run one seed. Seeds cycle through the safe knob values."""
    knobs = {
        "reads": READS[number % 3],
        "election-timeout": WAITS[number // 3 % 3],
        "pre-vote": "off" if number % 4 == 3 else "on",
    }
    return run_with_faults(Raft, f"F{number}", scenario, knobs=knobs, kernel=kernel)


def moves(scenario: Scenario, number: int) -> tuple[tuple[int, str], ...]:
    """Return a reconfiguration or a leader transfer every few seconds."""
    nodes = [node for region in scenario.regions.values() for node in region]
    draw = RandomStreams(f"F{number}").draw("moves")
    asked, at = [], 2 * SECOND
    while at < scenario.duration_us - 3 * SECOND:
        voters = [node for node in nodes if random_below(draw, 3)] or nodes
        asked.append((at, f"reconfigure {' '.join(voters)}" if random_below(draw, 3) else f"transfer {nodes[0]}"))
        at += 300_000 + random_below(draw, 3 * SECOND)
    return tuple(asked)


def run_with_churn(scenario: Scenario, number: int, kernel: str = "") -> Outcome:
    """Run one seed with frequent snapshots, wiped disks and membership changes."""
    knobs = {
        "reads": READS[number % 3],
        "election-timeout": WAITS[number // 3 % 3],
        "pre-vote": "off" if number % 4 == 3 else "on",
        "check-quorum": "off" if number % 5 == 4 else "on",
        "snapshot-every": SNAPSHOTS[number % 4],
    }
    weather = default_fault_mix(scenario, disks=("keep", "lose", "wipe"))
    asked = moves(scenario, number)
    return run_with_faults(Raft, f"H{number}", scenario, weather=weather, knobs=knobs, moves=asked, kernel=kernel)


def check_seeds(scenario: Scenario, numbers: Sequence[int], run_seed: SeedRunner = run_seed) -> Counter[str]:
    """Assert that no run has an anomaly, and that each has enough faults, answers and elections."""
    outcomes = assert_no_anomalies((run_seed(scenario, number) for number in numbers), answers=100, faults=5)
    elections = [outcome.elections for outcome in outcomes]
    assert min(elections) >= 1
    assert sum(elections) > 2 * len(numbers)
    return count_rare_states(outcomes)


@pytest.mark.slow
@pytest.mark.parametrize("scenario", SCENARIOS.values(), ids=SCENARIOS)
def test_raft_has_no_anomalies_under_random_faults(scenario: Scenario) -> None:
    """Random scripts of at least five faults each, 30 virtual seconds long."""
    check_seeds(scenario, range(3))


@pytest.mark.slow
@pytest.mark.parametrize("nodes", ["3 nodes", pytest.param("5 nodes", marks=pytest.mark.soak)])
def test_raft_has_no_anomalies_with_membership_changes_wipes_and_snapshots(nodes: str) -> None:
    """Together, the seeds reach every rare state that Raft declares."""
    reached = check_seeds(SCENARIOS[nodes], RARE[nodes], run_with_churn)
    assert set(Raft.probes) == {probe for probe, count in reached.items() if count}


@pytest.mark.soak
@pytest.mark.parametrize("scenario", SCENARIOS.values(), ids=SCENARIOS)
def test_raft_has_no_anomalies_with_membership_changes_on_many_seeds(scenario: Scenario) -> None:
    check_seeds(scenario, range(soak_size(300, 5)), run_with_churn)


@pytest.mark.soak
@pytest.mark.parametrize("scenario", SCENARIOS.values(), ids=SCENARIOS)
def test_raft_has_no_anomalies_on_many_seeds(scenario: Scenario) -> None:
    check_seeds(scenario, range(soak_size(500, 5)))


@pytest.mark.slow
def test_kernels_give_equal_traces_under_random_faults() -> None:
    scenario = SCENARIOS["3 nodes"]
    assert run_with_churn(scenario, 1, "stepped").digest == run_with_churn(scenario, 1, "live").digest
