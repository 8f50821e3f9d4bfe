"""A chain keeps its promise under random cuts, crashes, pauses, bad links and operators: nobody gets a wrong answer."""

from __future__ import annotations

from collections import Counter
from itertools import pairwise

import pytest
from fault_runs import (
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
from sampling import soak_size

from capgame.nemesis.faults import Fault
from capgame.nemesis.swarm import swarm_kinds
from capgame.strategies.chain import Chain

FOUR = {"us": ("n1", "n2"), "eu": ("n3", "n4")}
GROUNDS = {"3 nodes": Scenario(regions=THREE), "4 nodes": Scenario(regions=FOUR), "5 nodes": Scenario(regions=FIVE)}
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


def orders(ground: Scenario) -> tuple[tuple[int, str], ...]:
    """What an operator asks for meanwhile: the chain turned round, one cut out, and back at its tail."""
    names = [name for region in ground.regions.values() for name in region]
    chains = ([*reversed(names)], names[1:], [*names[1:], names[0]])
    return tuple((at * SECOND, f"reconfigure {' '.join(chain)}") for at, chain in zip((8, 14, 20), chains, strict=True))


def fire(ground: Scenario, number: int, kernel: str = "") -> Outcome:
    """Seeds go round through the settings of the knobs; every second one has an operator."""
    knobs = {"reads": READS[number % 2], "detect": DETECT[number // 2 % 4]}
    moves = orders(ground) if number // 8 % 2 else ()
    return run_with_faults(Chain, f"CH{number}", ground, knobs=knobs, moves=moves, kernel=kernel)


def hold(ground: Scenario, numbers: range) -> Counter[str]:
    """No wrong answer in any of these runs, though chains changed; the rare states that were reached."""
    return count_rare_states(assert_no_anomalies((fire(ground, number) for number in numbers), answers=100, faults=5))


@pytest.mark.slow
def test_nobody_gets_a_wrong_answer() -> None:
    """Random scripts of at least five faults each, 30 virtual seconds long."""
    reached = hold(GROUNDS["5 nodes"], range(4))
    for name in ("head-failed-over", "tail-failed-over", "middle-removed", "rejoined-at-tail", "dirty-read-asked-tail"):
        assert reached[name], name


@pytest.mark.soak
@pytest.mark.parametrize("ground", GROUNDS.values(), ids=GROUNDS)
def test_nobody_gets_a_wrong_answer_in_five_hundred_runs(ground: Scenario) -> None:
    """The same over 500 seeds, and every rare state that honest disks allow is reached."""
    reached = hold(ground, range(soak_size(500, 32)))
    assert set(Chain.probes) - set(reached) <= {"new-life-voted-in"}


@pytest.mark.slow
def test_both_kernels_see_the_same_fire() -> None:
    """Crashes, pauses, cuts and duplicates included, trio tasks and plain coroutines come to one digest."""
    ground = GROUNDS["3 nodes"]
    assert fire(ground, 10, "stepped").digest == fire(ground, 10, "live").digest


@pytest.mark.parametrize("ground", OBJECTS.values(), ids=OBJECTS)
def test_any_object_is_kept(ground: Scenario) -> None:
    """Retries with their identity are done once; what depends on the state sees it as the log has it."""
    for number in range(1):
        outcome = fire(ground, number)
        assert not outcome.charges, outcome
        assert outcome.answered > 50


@pytest.mark.slow
def test_a_witness_votes_and_is_never_in_the_chain() -> None:
    """Two copies and a witness: either copy goes on alone, with the other's place kept."""
    ground = Scenario(regions={"us": ("n1",), "eu": ("n2", "w")}, witnesses=("w",))
    reached: Counter[str] = Counter()
    for number in (0, 8, 24):
        outcome = fire(ground, number)
        assert not outcome.charges, outcome
        reached.update(outcome.reached)
    assert reached["head-failed-over"]
    assert reached["tail-failed-over"]


@pytest.mark.slow
def test_who_is_slow_busy_or_full_is_no_reason_to_lie() -> None:
    """All that papers allow for: narrow links, slow machines, full disks, clocks that jump."""
    reached: Counter[str] = Counter()
    for number in range(2):
        ground = Scenario(FIVE if number % 2 else THREE, service_us=4_000)
        weather = default_fault_mix(ground, kinds=swarm_kinds(), together=6)
        knobs = {"reads": READS[number % 2], "detect": "1s"}
        outcome = run_with_faults(Chain, f"CG{number}", ground, weather=weather, knobs=knobs)
        assert not outcome.charges, outcome
        reached.update(outcome.reached)
    assert reached["rejoined-at-tail"]


def test_wiped_disks_come_back_one_after_the_other() -> None:
    """Each has its data and its vote again before the next one is wiped; nobody notices."""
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
