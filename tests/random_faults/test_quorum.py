"""What quorums guarantee under random cuts, crashes, pauses, bad links and wrong clocks.

Clients don't retry here, because a retry through another node is stored as a separate write.
"""

from __future__ import annotations

import pytest

from capgame.checkers.anomaly import AnomalyKind
from capgame.strategies.quorum import Quorum
from tests.support.fault_runs import FIVE, THREE, Outcome, Scenario, default_fault_mix, run_with_faults
from tests.support.sampling import sample_cases, soak_size

STRICT = {"sloppy": "off"}
SCENARIOS = {"3 nodes": Scenario(regions=THREE, retry=0), "5 nodes": Scenario(regions=FIVE, retry=0)}
OVERLAPS = ({"r": "2", "w": "2"}, {"r": "1", "w": "3"}, {"r": "3", "w": "1"})  # R + W > N = 3
CARTS = Scenario(
    regions=FIVE,
    retry=0,
    kind="cart",
    keys=None,
    shares=(("add", 700_000), ("view", 300_000)),
    parameters={"carts": 3},
    model="invariant",
)
FAULT_KINDS = ("crash", "cut", "isolate", "link", "one-way", "pause", "clock")
WAYS = {
    "lww": {},
    "siblings": {"conflict": "siblings"},
    "one of each": {"r": "1", "w": "1"},
    "nobody reads": {"read-repair": "off", "anti-entropy-every": "5s", "conflict": "siblings"},
    "nobody compares": {"anti-entropy-every": "off", "r": "1", "w": "1"},
}


def kinds(outcome: Outcome) -> set[AnomalyKind]:
    """Return the kinds of the run's anomalies."""
    return {charge.anomaly.kind for charge in outcome.charges}


def check_regular(scenario: Scenario, numbers: range) -> None:
    """Assert that overlapping quorums neither miss nor lose an acknowledged write. New-old inversions are allowed."""
    answered = 0
    for number in numbers:
        outcome = run_with_faults(Quorum, f"F{number}", scenario, knobs={**STRICT, **OVERLAPS[number % 3]})
        assert kinds(outcome) <= {AnomalyKind.NEW_OLD_INVERSION}, outcome
        answered += outcome.answered
    print(f"{len(numbers)} runs: {answered} answers")
    assert answered > 100 * len(numbers)


def check_convergence(scenario: Scenario, knobs: dict[str, str], numbers: range) -> None:
    """Assert that all replicas agree after settling, even if writes were lost."""
    values = {name: knob.parse(knobs.get(name, knob.default)) for name, knob in Quorum.knobs.items()}
    assert Quorum.model(values) == "eventual"
    weather = default_fault_mix(scenario, kinds=FAULT_KINDS, disks=("keep", "lose", "wipe"))
    for number in numbers:
        outcome = run_with_faults(Quorum, f"F{number}", scenario, weather=weather, knobs=knobs)
        assert AnomalyKind.DIVERGED_WRITE not in kinds(outcome), outcome


def check_adds(numbers: range) -> None:
    """Assert that siblings never lose an acknowledged add."""
    for number in numbers:
        outcome = run_with_faults(Quorum, f"F{number}", CARTS, knobs={**STRICT, "conflict": "siblings"})
        assert AnomalyKind.LOST_ADD not in kinds(outcome), outcome


@pytest.mark.slow
@pytest.mark.parametrize("scenario", SCENARIOS.values(), ids=SCENARIOS)
def test_overlapping_quorums_are_regular(scenario: Scenario) -> None:
    check_regular(scenario, range(3))


@pytest.mark.parametrize("way", sample_cases(WAYS, 3))
@pytest.mark.slow
def test_quorum_replicas_converge_under_random_faults(way: str) -> None:
    check_convergence(SCENARIOS["5 nodes"], WAYS[way], range(1))


@pytest.mark.slow
def test_quorum_carts_converge_under_random_faults() -> None:
    for way in ("siblings", "one of each"):
        check_convergence(CARTS, WAYS[way], range(1))


@pytest.mark.slow
def test_siblings_lose_no_add() -> None:
    check_adds(range(2))


@pytest.mark.soak
@pytest.mark.parametrize("scenario", SCENARIOS.values(), ids=SCENARIOS)
def test_overlapping_quorums_are_regular_on_many_seeds(scenario: Scenario) -> None:
    check_regular(scenario, range(soak_size(500, 5)))


@pytest.mark.soak
@pytest.mark.parametrize("knobs", WAYS.values(), ids=WAYS)
@pytest.mark.parametrize("scenario", [*SCENARIOS.values(), CARTS], ids=(*SCENARIOS, "carts"))
def test_quorum_replicas_converge_on_many_seeds(scenario: Scenario, knobs: dict[str, str]) -> None:
    check_convergence(scenario, knobs, range(soak_size(100, 5)))


@pytest.mark.soak
def test_siblings_lose_no_add_on_many_seeds() -> None:
    check_adds(range(soak_size(200, 5)))


@pytest.mark.slow
def test_kernels_give_equal_traces_under_random_faults() -> None:
    scenario, knobs = SCENARIOS["5 nodes"], WAYS["siblings"]
    runs = [run_with_faults(Quorum, "F1", scenario, knobs=knobs, kernel=kernel) for kernel in ("stepped", "live")]
    assert runs[0].digest == runs[1].digest


HALL = Scenario(regions=FIVE, retry=0, prefer=("n1", "n2", "n3"))
STORMS = default_fault_mix(HALL, kinds=("crash", "cut", "isolate", "clock"), disks=("wipe",), most=25)
FEW = Scenario(
    retry=0,
    milli=6_000,
    kind="cart",
    keys=None,
    shares=(("add", 400_000), ("remove", 400_000), ("view", 200_000)),
    parameters={"carts": 30},
    model="invariant",
)
CUTS = default_fault_mix(FEW, kinds=("cut", "isolate"), most=20, shortest_us=2_000_000)
RARE_STATE_SEARCHES = {  # from the first seed that is worth it
    "strangers": (11, HALL, STORMS, {"handoff-every": "2s"}, {"hint-delivered", "hint-lost", "read-repaired"}),
    "clocks": (1, HALL, STORMS, {"read-repair": "off"}, {"write-ignored-by-timestamp", "anti-entropy-repaired"}),
    "siblings": (0, HALL, STORMS, {"conflict": "siblings"}, {"sibling-made"}),
    "tombstones": (4, FEW, CUTS, {**STRICT, "grace": "1s"}, {"tombstone-resurrected"}),
}


@pytest.mark.parametrize("hunt", RARE_STATE_SEARCHES)
@pytest.mark.slow
def test_random_faults_reach_the_rare_states(hunt: str) -> None:
    first, scenario, weather, knobs, wanted = RARE_STATE_SEARCHES[hunt]
    for number in range(first, first + 20):
        wanted = wanted - set(run_with_faults(Quorum, f"F{number}", scenario, weather=weather, knobs=knobs).reached)
        if not wanted:
            return
    raise AssertionError(sorted(wanted))


def test_searches_cover_the_declared_rare_states() -> None:
    assert {probe for *_, wanted in RARE_STATE_SEARCHES.values() for probe in wanted} == set(Quorum.probes)
