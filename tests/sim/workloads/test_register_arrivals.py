"""Arrivals are a Poisson process with stepwise rates, drawn before the run."""

from __future__ import annotations

import pytest

from capgame.checkers.history.operation import Completion, Operation
from capgame.sim.group import Arrival
from capgame.sim.rng import RandomStreams
from capgame.sim.workloads.arrivals import draw_arrivals
from capgame.sim.workloads.base import WorkloadConfig
from capgame.sim.workloads.register import RegisterWorkload

S = 1_000_000
STEADY = [(0, 20_000)]  # 20/s


def offered(steps: list[tuple[int, int]], seconds: int = 200, seed: str = "KIWI") -> list[Arrival]:
    return draw_arrivals(RandomStreams(seed), "us", steps, seconds * S, (("read", 700_000), ("write", 300_000)))


def test_mean_arrival_rate_matches_the_configured_rate() -> None:
    assert len(offered(STEADY, 1000)) == pytest.approx(20_000, rel=0.03)


def test_gaps_are_exponential() -> None:
    gaps = sorted(b.at - a.at for a, b in zip(offered(STEADY, 1000), offered(STEADY, 1000)[1:], strict=False))
    median, p99 = gaps[len(gaps) // 2], gaps[len(gaps) * 99 // 100]
    assert median == pytest.approx(50_000 * 0.693, rel=0.05)
    assert p99 == pytest.approx(50_000 * 4.605, rel=0.1)


def test_arrival_rate_changes_in_steps_and_may_be_zero() -> None:
    found = offered([(0, 10_000), (50 * S, 0), (100 * S, 40_000)])
    counts = [
        sum(a <= arrival.at < b for arrival in found) for a, b in ((0, 50 * S), (50 * S, 100 * S), (100 * S, 200 * S))
    ]
    assert counts[0] == pytest.approx(500, rel=0.2)
    assert counts[1] == 0
    assert counts[2] == pytest.approx(4_000, rel=0.1)


def test_zero_rate_gives_no_arrivals() -> None:
    assert offered([(0, 0)]) == []


def test_arrivals_depend_only_on_the_seed() -> None:
    assert offered(STEADY) == offered(STEADY)
    assert offered(STEADY) != offered(STEADY, seed="MOSS")


def test_read_share_matches_the_configured_mix() -> None:
    found = offered(STEADY, 1000)
    assert sum(arrival.f == "read" for arrival in found) / len(found) == pytest.approx(0.7, abs=0.02)


def test_written_values_are_unique_in_a_run() -> None:
    register = RegisterWorkload(WorkloadConfig({"keys": 8}))
    values = [register.question(Arrival(0, "write", n << 20), "us", 1)[1] for n in range(50)]
    assert values == list(range(1, 51))


def test_reads_cover_all_keys() -> None:
    register = RegisterWorkload(WorkloadConfig({"keys": 8}))
    assert {register.question(Arrival(0, "read", n << 24), "us", 1)[0] for n in range(256)} == {
        f"k{n}" for n in range(8)
    }


def test_fresh_keys_are_never_written_twice_and_only_acknowledged_ones_are_read() -> None:
    register = RegisterWorkload(WorkloadConfig({"keys": None}))
    assert register.question(Arrival(0, "read", 0), "us", 1) == ("f0", None)
    keys = [register.question(Arrival(0, "write", 0), "us", 1)[0] for _ in range(5)]
    assert len(set(keys)) == 5
    op = Operation(1, 1, "us", "write", keys[3], 4, 0, 0, completion=Completion.OK)
    register.completed(op)
    assert {register.question(Arrival(0, "read", n << 28), "us", 1)[0] for n in range(16)} == {keys[3]}


def test_roaming_gives_each_region_its_own_registers() -> None:
    register = RegisterWorkload(WorkloadConfig({"keys": 8, "roaming": 250_000}, ("us", "eu")))
    asked = {
        group: {register.question(Arrival(0, "read", n << 24), group, 1)[0] for n in range(256)}
        for group in ("us", "eu")
    }
    assert asked == {"us": {"k0", "k2", "k4", "k6"}, "eu": {"k1", "k3", "k5", "k7"}}


def test_cas_expects_the_last_observed_value() -> None:
    register = RegisterWorkload(WorkloadConfig({"keys": 1}))
    register.completed(Operation(1, 1, "us", "read", "k0", 7, 0, 0, completion=Completion.OK))
    assert register.question(Arrival(0, "cas", 0), "us", 1) == ("k0", (7, 1))


def test_a_cas_on_a_fresh_key_expects_what_was_written_there() -> None:
    register = RegisterWorkload(WorkloadConfig({"keys": None}))
    register.completed(Operation(1, 1, "us", "write", "f4", 4, 0, 0, completion=Completion.OK))
    assert register.question(Arrival(0, "cas", 0), "us", 1) == ("f4", (4, 1))
    register.completed(Operation(2, 1, "us", "cas", "f4", (4, 1), 0, 0, completion=Completion.OK))
    register.completed(Operation(3, 1, "us", "cas", "f4", (4, 2), 0, 0, completion=Completion.OK, no="differs"))
    assert register.question(Arrival(0, "cas", 0), "us", 1) == ("f4", (1, 2))
