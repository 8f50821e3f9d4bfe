"""Raft keeps its promise under random cuts, crashes, pauses and bad links: nobody ever gets a wrong answer."""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Sequence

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

from capgame.sim.rng import RandomStreams, random_below
from capgame.strategies.raft import Raft

Fire = Callable[[Scenario, int], Outcome]

GROUNDS = {"3 nodes": Scenario(regions=THREE), "5 nodes": Scenario(regions=FIVE)}
RARE = {"3 nodes": (1, 4, 8, 11, 37), "5 nodes": (1, 5, 6, 10)}  # seeds that come to every rare state between them
READS = ("index", "lease", "log")
WAITS = ("200ms", "400ms", "1s")
SNAPSHOTS = ("1000", "3", "8", "20")


def fire(ground: Scenario, number: int, kernel: str = "") -> Outcome:
    """Seeds go round through the safe settings of the knobs."""
    knobs = {
        "reads": READS[number % 3],
        "election-timeout": WAITS[number // 3 % 3],
        "pre-vote": "off" if number % 4 == 3 else "on",
    }
    return run_with_faults(Raft, f"F{number}", ground, knobs=knobs, kernel=kernel)


def moves(ground: Scenario, number: int) -> tuple[tuple[int, str], ...]:
    """Other voters, or another leader, every few seconds."""
    nodes = [node for region in ground.regions.values() for node in region]
    draw = RandomStreams(f"F{number}").draw("moves")
    asked, at = [], 2 * SECOND
    while at < ground.duration_us - 3 * SECOND:
        voters = [node for node in nodes if random_below(draw, 3)] or nodes
        asked.append((at, f"reconfigure {' '.join(voters)}" if random_below(draw, 3) else f"transfer {nodes[0]}"))
        at += 300_000 + random_below(draw, 3 * SECOND)
    return tuple(asked)


def hot_fire(ground: Scenario, number: int, kernel: str = "") -> Outcome:
    """The same with small snapshots, wiped disks, and an operator who never rests."""
    knobs = {
        "reads": READS[number % 3],
        "election-timeout": WAITS[number // 3 % 3],
        "pre-vote": "off" if number % 4 == 3 else "on",
        "check-quorum": "off" if number % 5 == 4 else "on",
        "snapshot-every": SNAPSHOTS[number % 4],
    }
    weather = default_fault_mix(ground, disks=("keep", "lose", "wipe"))
    asked = moves(ground, number)
    return run_with_faults(Raft, f"H{number}", ground, weather=weather, knobs=knobs, moves=asked, kernel=kernel)


def hold(ground: Scenario, numbers: Sequence[int], fire: Fire = fire) -> Counter[str]:
    """No wrong answer in any of these runs, though each had its faults and its answers, and leaders fell."""
    outcomes = assert_no_anomalies((fire(ground, number) for number in numbers), answers=100, faults=5)
    elections = [outcome.elections for outcome in outcomes]
    assert min(elections) >= 1
    assert sum(elections) > 2 * len(numbers)
    return count_rare_states(outcomes)


@pytest.mark.slow
@pytest.mark.parametrize("ground", GROUNDS.values(), ids=GROUNDS)
def test_nobody_gets_a_wrong_answer(ground: Scenario) -> None:
    """Random scripts of at least five faults each, 30 virtual seconds long."""
    hold(ground, range(3))


@pytest.mark.slow
@pytest.mark.parametrize("nodes", ["3 nodes", pytest.param("5 nodes", marks=pytest.mark.soak)])
def test_nor_while_voters_change_disks_are_wiped_and_logs_cut_short(nodes: str) -> None:
    """Between them the scripts reach every rare state that Raft declares."""
    reached = hold(GROUNDS[nodes], RARE[nodes], hot_fire)
    assert set(Raft.probes) == {probe for probe, count in reached.items() if count}


@pytest.mark.soak
@pytest.mark.parametrize("ground", GROUNDS.values(), ids=GROUNDS)
def test_nor_in_three_hundred_runs_of_that(ground: Scenario) -> None:
    """The same over 300 seeds."""
    hold(ground, range(soak_size(300, 5)), hot_fire)


@pytest.mark.soak
@pytest.mark.parametrize("ground", GROUNDS.values(), ids=GROUNDS)
def test_nobody_gets_a_wrong_answer_in_five_hundred_runs(ground: Scenario) -> None:
    """The same over 500 seeds."""
    hold(ground, range(soak_size(500, 5)))


@pytest.mark.slow
def test_both_kernels_see_the_same_fire() -> None:
    """Crashes, pauses, cuts, duplicates and moves included, trio tasks and plain coroutines come to one digest."""
    ground = GROUNDS["3 nodes"]
    assert hot_fire(ground, 1, "stepped").digest == hot_fire(ground, 1, "live").digest
