"""What quorums keep under random cuts, crashes, pauses, bad links and wrong clocks, and what they do not claim.

Customers ask once here: a retry through another node is stored as a write of its own.
"""

from __future__ import annotations

import pytest
from fault_runs import FIVE, THREE, Outcome, Scenario, default_fault_mix, run_with_faults
from sampling import sample_cases, soak_size

from capgame.checkers.anomaly import AnomalyKind
from capgame.strategies.quorum import Quorum

STRICT = {"sloppy": "off"}
GROUNDS = {"3 nodes": Scenario(regions=THREE, retry=0), "5 nodes": Scenario(regions=FIVE, retry=0)}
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
EVERY_WEATHER = ("crash", "cut", "isolate", "link", "one-way", "pause", "clock")
WAYS = {
    "lww": {},
    "siblings": {"conflict": "siblings"},
    "one of each": {"r": "1", "w": "1"},
    "nobody reads": {"read-repair": "off", "anti-entropy-every": "5s", "conflict": "siblings"},
    "nobody compares": {"anti-entropy-every": "off", "r": "1", "w": "1"},
}


def kinds(outcome: Outcome) -> set[AnomalyKind]:
    """What was wrong."""
    return {charge.anomaly.kind for charge in outcome.charges}


def hold_regular(ground: Scenario, numbers: range) -> None:
    """Overlapping quorums miss no write that was acknowledged, and lose none; who reads one under way may read back."""
    answered = 0
    for number in numbers:
        outcome = run_with_faults(Quorum, f"F{number}", ground, knobs={**STRICT, **OVERLAPS[number % 3]})
        assert kinds(outcome) <= {AnomalyKind.NEW_OLD_INVERSION}, outcome
        answered += outcome.answered
    print(f"{len(numbers)} runs: {answered} answers")
    assert answered > 100 * len(numbers)


def hold_convergence(ground: Scenario, knobs: dict[str, str], numbers: range) -> None:
    """Once all is quiet, every replica answers the same, whatever was lost on the way."""
    values = {name: knob.parse(knobs.get(name, knob.default)) for name, knob in Quorum.knobs.items()}
    assert Quorum.model(values) == "eventual"
    weather = default_fault_mix(ground, kinds=EVERY_WEATHER, disks=("keep", "lose", "wipe"))
    for number in numbers:
        outcome = run_with_faults(Quorum, f"F{number}", ground, weather=weather, knobs=knobs)
        assert AnomalyKind.DIVERGED_WRITE not in kinds(outcome), outcome


def hold_adds(numbers: range) -> None:
    """By context no acknowledged add of a set is ever lost, nor missed by whoever asks enough."""
    for number in numbers:
        outcome = run_with_faults(Quorum, f"F{number}", CARTS, knobs={**STRICT, "conflict": "siblings"})
        assert AnomalyKind.LOST_ADD not in kinds(outcome), outcome


@pytest.mark.slow
@pytest.mark.parametrize("ground", GROUNDS.values(), ids=GROUNDS)
def test_overlapping_quorums_are_regular(ground: Scenario) -> None:
    hold_regular(ground, range(3))


@pytest.mark.parametrize("way", sample_cases(WAYS, 3))
def test_replicas_agree_in_the_end(way: str) -> None:
    hold_convergence(GROUNDS["5 nodes"], WAYS[way], range(1))


@pytest.mark.slow
def test_carts_agree_in_the_end() -> None:
    for way in ("siblings", "one of each"):
        hold_convergence(CARTS, WAYS[way], range(1))


@pytest.mark.slow
def test_siblings_lose_no_add() -> None:
    hold_adds(range(2))


@pytest.mark.soak
@pytest.mark.parametrize("ground", GROUNDS.values(), ids=GROUNDS)
def test_overlapping_quorums_are_regular_in_five_hundred_runs(ground: Scenario) -> None:
    hold_regular(ground, range(soak_size(500, 5)))


@pytest.mark.soak
@pytest.mark.parametrize("knobs", WAYS.values(), ids=WAYS)
@pytest.mark.parametrize("ground", [*GROUNDS.values(), CARTS], ids=(*GROUNDS, "carts"))
def test_replicas_agree_in_the_end_of_a_hundred_runs(ground: Scenario, knobs: dict[str, str]) -> None:
    hold_convergence(ground, knobs, range(soak_size(100, 5)))


@pytest.mark.soak
def test_siblings_lose_no_add_in_two_hundred_runs() -> None:
    hold_adds(range(soak_size(200, 5)))


@pytest.mark.slow
def test_both_kernels_see_the_same_fire() -> None:
    """Trio tasks and plain coroutines come to one digest."""
    ground, knobs = GROUNDS["5 nodes"], WAYS["siblings"]
    runs = [run_with_faults(Quorum, "F1", ground, knobs=knobs, kernel=kernel) for kernel in ("stepped", "live")]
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
HUNTS = {  # from the first seed that is worth it
    "strangers": (11, HALL, STORMS, {"handoff-every": "2s"}, {"hint-delivered", "hint-lost", "read-repaired"}),
    "clocks": (1, HALL, STORMS, {"read-repair": "off"}, {"write-ignored-by-timestamp", "anti-entropy-repaired"}),
    "siblings": (0, HALL, STORMS, {"conflict": "siblings"}, {"sibling-made"}),
    "tombstones": (4, FEW, CUTS, {**STRICT, "grace": "1s"}, {"tombstone-resurrected"}),
}


@pytest.mark.parametrize("hunt", HUNTS)
def test_rare_states_are_reached(hunt: str) -> None:
    """A hunt of a few runs comes across those that its ground brings out."""
    first, ground, weather, knobs, wanted = HUNTS[hunt]
    for number in range(first, first + 20):
        wanted = wanted - set(run_with_faults(Quorum, f"F{number}", ground, weather=weather, knobs=knobs).reached)
        if not wanted:
            return
    raise AssertionError(sorted(wanted))


def test_each_rare_state_is_hunted() -> None:
    assert {probe for *_, wanted in HUNTS.values() for probe in wanted} == set(Quorum.probes)
