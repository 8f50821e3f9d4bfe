"""Chain replication gives no anomalies under random cuts, crashes, pauses, bad links and reconfigurations."""

from __future__ import annotations

from collections import Counter
from itertools import pairwise

import pytest

from capgame.sim.nemesis.faults import Fault
from capgame.strategies.chain import Chain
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
    swarm_kinds,
)
from tests.support.sampling import soak_size

FOUR = {"us": ("n1", "n2"), "eu": ("n3", "n4")}
SCENARIOS = {"3 nodes": Scenario(regions=THREE), "4 nodes": Scenario(regions=FOUR), "5 nodes": Scenario(regions=FIVE)}
READS = ("tail", "clean")
DETECT = ("600ms", "1s", "3s", "off")
OBJECTS = {
    "counter": Scenario(kind="counter", shares=(("add", 500_000), ("read", 500_000)), model="invariant"),
    "cart": Scenario(
        kind="cart",
        keys=None,
        shares=(("add", 400_000), ("remove", 200_000), ("view", 400_000)),
        parameters={"carts": 3},
        model="invariant",
    ),
    "bank": Scenario(
        kind="bank",
        keys=None,
        shares=(("deposit", 200_000), ("withdraw", 200_000), ("transfer", 200_000), ("balance", 400_000)),
        parameters={"accounts": 4, "opening": 60, "sums": (1, 20)},
        model="invariant",
    ),
}


def reconfigurations(scenario: Scenario) -> tuple[tuple[int, str], ...]:
    """Return moves that reverse the chain, remove one node, and add it back at the tail."""
    names = [name for region in scenario.regions.values() for name in region]
    chains = ([*reversed(names)], names[1:], [*names[1:], names[0]])
    return tuple((at * SECOND, f"reconfigure {' '.join(chain)}") for at, chain in zip((8, 14, 20), chains, strict=True))


def run_seed(scenario: Scenario, number: int, kernel: str = "") -> Outcome:
    """Run one seed. Seeds cycle through the knob values, and half of them have reconfigurations."""
    knobs = {"reads": READS[number % 2], "detect": DETECT[number // 2 % 4]}
    moves = reconfigurations(scenario) if number // 8 % 2 else ()
    return run_with_faults(Chain, f"CH{number}", scenario, knobs=knobs, moves=moves, kernel=kernel)


def check_seeds(scenario: Scenario, numbers: range) -> Counter[str]:
    """Assert that no run has an anomaly, and count the rare states reached."""
    return count_rare_states(
        assert_no_anomalies((run_seed(scenario, number) for number in numbers), answers=100, faults=5)
    )


@pytest.mark.slow
def test_chain_has_no_anomalies_under_random_faults() -> None:
    """Random scripts of at least five faults each, 30 virtual seconds long."""
    reached = check_seeds(SCENARIOS["5 nodes"], range(4))
    for name in ("head-failed-over", "tail-failed-over", "middle-removed", "rejoined-at-tail", "dirty-read-asked-tail"):
        assert reached[name], name


@pytest.mark.soak
@pytest.mark.parametrize("scenario", SCENARIOS.values(), ids=SCENARIOS)
def test_chain_has_no_anomalies_on_many_seeds(scenario: Scenario) -> None:
    """Every rare state that is possible with honest disks is reached too."""
    reached = check_seeds(scenario, range(soak_size(500, 32)))
    assert set(Chain.probes) - set(reached) <= {"new-life-voted-in"}


@pytest.mark.slow
def test_kernels_give_equal_traces_under_random_faults() -> None:
    scenario = SCENARIOS["3 nodes"]
    assert run_seed(scenario, 10, "stepped").digest == run_seed(scenario, 10, "live").digest


@pytest.mark.parametrize("scenario", OBJECTS.values(), ids=OBJECTS)
@pytest.mark.slow
def test_chain_keeps_counter_cart_and_bank_invariants(scenario: Scenario) -> None:
    """Retries are deduplicated, and updates that depend on the state see it in log order."""
    for number in range(1):
        outcome = run_seed(scenario, number)
        assert not outcome.charges, outcome
        assert outcome.answered > 50


@pytest.mark.slow
def test_witness_lets_either_of_two_chain_nodes_fail_over() -> None:
    scenario = Scenario(regions={"us": ("n1",), "eu": ("n2", "w")}, witnesses=("w",))
    reached: Counter[str] = Counter()
    for number in (0, 8, 24):
        outcome = run_seed(scenario, number)
        assert not outcome.charges, outcome
        reached.update(outcome.reached)
    assert reached["head-failed-over"]
    assert reached["tail-failed-over"]


@pytest.mark.slow
def test_chain_has_no_anomalies_under_gray_faults() -> None:
    """Limited bandwidth, slow machines, full disks and clock jumps."""
    reached: Counter[str] = Counter()
    for number in range(2):
        scenario = Scenario(FIVE if number % 2 else THREE, service_us=4_000)
        weather = default_fault_mix(scenario, kinds=swarm_kinds(), together=6)
        knobs = {"reads": READS[number % 2], "detect": "1s"}
        outcome = run_with_faults(Chain, f"CG{number}", scenario, weather=weather, knobs=knobs)
        assert not outcome.charges, outcome
        reached.update(outcome.reached)
    assert reached["rejoined-at-tail"]


@pytest.mark.slow
def test_chain_survives_wiping_each_disk_in_turn() -> None:
    """Each node regains its data and its vote before the next is wiped."""
    wipes = [
        Fault(at * SECOND, "crash", name, SECOND, (("disk", "wipe"),))
        for name, at in (("n1", 3), ("n3", 11), ("n2", 19))
    ]
    assert all(later.at - sooner.at > 7 * SECOND for sooner, later in pairwise(wipes))
    for number, reads in enumerate(READS):
        knobs = {"reads": reads, "detect": "600ms"}
        outcome = run_with_faults(Chain, f"CW{number}", Scenario(retry=3), faults=wipes, knobs=knobs)
        assert not outcome.charges, outcome
        assert outcome.reached["new-life-voted-in"] == 3
