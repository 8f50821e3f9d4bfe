"""Primary-backup keeps the guarantee that its knobs claim, under random cuts, crashes, pauses and bad links.

With a fixed primary, that holds for any replication mode. Automatic failover needs mandatory fencing, confirmed reads,
and no fallback to running alone without the witness.
"""

from __future__ import annotations

from dataclasses import replace
from itertools import product

import pytest

from capgame.sim.geography import MonitorConfig
from capgame.strategies.primary_backup import PrimaryBackup
from tests.support.fault_runs import (
    FIVE,
    THREE,
    Outcome,
    Scenario,
    assert_no_anomalies,
    count_rare_states,
    default_fault_mix,
    run_with_faults,
)
from tests.support.sampling import sample_cases, soak_size

SITES = MonitorConfig(sites=("us", "eu", "cloud"))
PAIR = {"us": ("n1",), "eu": ("n2", "w")}


SCENARIOS = {
    "3 copies": Scenario(regions=THREE, monitor=SITES),
    "5 copies, late ones": Scenario(regions=FIVE, monitor=SITES, lag_us={"n3": 200_000, "n5": 900_000}),
    "copies that watch each other": Scenario(regions=THREE),
    "copies that shoot first": Scenario(regions=THREE, monitor=MonitorConfig(quorum=1)),
    "2 copies and a witness": Scenario(regions=PAIR, witnesses=("w",), monitor=SITES),
}
SOUND = {
    "failover": "auto",
    "fencing": "must",
    "reads": "confirmed",
    "detect": "700ms",
    "recovery-block": "1s",
}
REPLACED = dict(zip(SCENARIOS, (3, 4, 1, 2, 0), strict=True))  # a seed of each with a failover, and each another way
WAYS = (
    {"replication": "semi-sync"},
    {"replication": "semi-sync", "acks": "2"},
    {"replication": "semi-sync", "fallback": "witness", "witness-vote": "on"},
    {"replication": "sync"},
    {"replication": "semi-sync", "failover-scope": "region"},
)


def auto(scenario: Scenario, number: int, kernel: str = "") -> Outcome:
    """Run one seed. Seeds cycle through the knob values that claim linearizable failover."""
    knobs = {**SOUND, **WAYS[number % len(WAYS)]}
    values = {name: knob.parse(knobs.get(name, knob.default)) for name, knob in PrimaryBackup.knobs.items()}
    assert PrimaryBackup.model(values) == "linearizable"
    return run_with_faults(PrimaryBackup, f"PB{number}", scenario, knobs=knobs, kernel=kernel)


def check_seeds(scenario: Scenario, numbers: range) -> None:
    """Assert that no run has an anomaly, and that failovers happened."""
    reached = count_rare_states(assert_no_anomalies((auto(scenario, number) for number in numbers), answers=50))
    assert reached["failover-by-monitor"] > len(numbers) // 2


@pytest.mark.slow
@pytest.mark.parametrize("where", SCENARIOS)
def test_safe_failover_has_no_anomalies_under_random_faults(where: str) -> None:
    first = REPLACED[where]
    check_seeds(SCENARIOS[where], range(first, first + 1))


@pytest.mark.soak
@pytest.mark.parametrize("scenario", SCENARIOS.values(), ids=SCENARIOS)
def test_safe_failover_has_no_anomalies_on_many_seeds(scenario: Scenario) -> None:
    check_seeds(scenario, range(soak_size(500, 5)))


@pytest.mark.slow
def test_kernels_give_equal_traces_under_random_faults() -> None:
    scenario = SCENARIOS["copies that watch each other"]
    assert auto(scenario, 1, "stepped").digest == auto(scenario, 1, "live").digest


SETTINGS = map(" ".join, product(("async", "semi-sync", "sync"), ("off", "timeout"), ("primary", "confirmed")))


@pytest.mark.slow
@pytest.mark.parametrize("setting", sample_cases(SETTINGS, 4))
def test_fixed_primary_has_no_anomalies_under_random_faults(setting: str) -> None:
    """Without failover, even async replication is safe: every acknowledged write is on the primary's disk."""
    knobs = dict(zip(("replication", "fallback", "reads"), setting.split(), strict=True))
    outcome = run_with_faults(PrimaryBackup, "M1", replace(SCENARIOS["5 copies, late ones"], milli=8_000), knobs=knobs)
    assert not outcome.charges, outcome
    assert outcome.elections <= 1 + sum(fault.word in ("crash", "restart") for fault in outcome.faults)


@pytest.mark.slow
def test_nearest_reads_are_stale_but_eventually_consistent() -> None:
    scenario, knobs = SCENARIOS["5 copies, late ones"], {"reads": "nearest"}
    assert any(run_with_faults(PrimaryBackup, f"E{number}", scenario, knobs=knobs).charges for number in range(3))
    for number in range(2):
        outcome = run_with_faults(PrimaryBackup, f"E{number}", replace(scenario, model="eventual"), knobs=knobs)
        assert not outcome.charges, outcome


@pytest.mark.slow
@pytest.mark.parametrize(
    ("weaker", "number"), [({"fencing": "try"}, 19), ({"reads": "primary"}, 0), ({"fallback": "timeout"}, 0)], ids=str
)
def test_weakening_any_safety_knob_allows_an_anomaly(weaker: dict[str, str], number: int) -> None:
    """The strategy then claims no model."""
    scenario = replace(SCENARIOS["copies that shoot first"], retry=0, milli=20_000)
    weather = default_fault_mix(scenario, kinds=("cut", "isolate", "one-way"), longest_us=8_000_000)
    knobs = {**SOUND, "replication": "semi-sync", **weaker}
    values = {name: knob.parse(knobs.get(name, knob.default)) for name, knob in PrimaryBackup.knobs.items()}
    assert PrimaryBackup.model(values) == ""
    assert run_with_faults(PrimaryBackup, f"W{number}", scenario, weather=weather, knobs=knobs).charges
