"""Majority keeps its promise under random cuts, crashes, pauses and bad links: nobody ever gets a wrong answer.

Customers ask once here: a retry through another node may be stored twice, which is a known blemish of the register.
"""

from __future__ import annotations

import pytest
from fault_runs import FIVE, THREE, Outcome, Scenario, assert_no_anomalies, run_with_faults
from sampling import soak_size

from capgame.strategies.majority.strategy import Majority

GROUNDS = {"3 nodes": Scenario(regions=THREE, retry=0), "5 nodes": Scenario(regions=FIVE, retry=0)}
WAITS = ("900ms", "100ms", "3s")  # shorter than a deadline, longer than a client waits


def fire(ground: Scenario, number: int, kernel: str = "") -> Outcome:
    """Seeds go round through the settings of the only knob that is safe to turn."""
    return run_with_faults(Majority, f"F{number}", ground, knobs={"timeout": WAITS[number % 3]}, kernel=kernel)


def hold(ground: Scenario, numbers: range) -> None:
    """No wrong answer in any of these runs, though each had its faults and its answers, and nobody ever led."""
    outcomes = assert_no_anomalies((fire(ground, number) for number in numbers), answers=100, faults=5)
    assert not any(outcome.elections for outcome in outcomes)


@pytest.mark.parametrize("ground", GROUNDS.values(), ids=GROUNDS)
def test_nobody_gets_a_wrong_answer(ground: Scenario) -> None:
    """Random scripts of at least five faults each, 30 virtual seconds long."""
    hold(ground, range(2))


@pytest.mark.soak
@pytest.mark.parametrize("ground", GROUNDS.values(), ids=GROUNDS)
def test_nobody_gets_a_wrong_answer_in_five_hundred_runs(ground: Scenario) -> None:
    """The same over 500 seeds."""
    hold(ground, range(soak_size(500, 5)))


def test_both_kernels_see_the_same_fire() -> None:
    """Crashes, pauses, cuts and duplicates included, trio tasks and plain coroutines come to one digest."""
    ground = GROUNDS["5 nodes"]
    assert fire(ground, 1, "stepped").digest == fire(ground, 1, "live").digest
