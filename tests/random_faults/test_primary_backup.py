"""Primary-backup keeps what it claims at its knobs, under random cuts, crashes, pauses and bad links.

With one primary for ever, whatever the replication; and with a monitor that replaces it, where the claim says so: the
old epoch surely left, reads confirmed, and nobody alone without the witness.
"""

from __future__ import annotations

from dataclasses import replace
from itertools import product

import pytest
from fault_runs import (
    FIVE,
    THREE,
    Outcome,
    Scenario,
    assert_no_anomalies,
    count_rare_states,
    default_fault_mix,
    run_with_faults,
)
from sampling import sample_cases, soak_size

from capgame.sim.geography import MonitorConfig
from capgame.strategies.primary_backup import PrimaryBackup

SITES = MonitorConfig(sites=("us", "eu", "cloud"))
PAIR = {"us": ("n1",), "eu": ("n2", "w")}


GROUNDS = {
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
REPLACED = dict(zip(GROUNDS, (3, 4, 1, 2, 0), strict=True))  # a seed of each with a failover, and each another way
WAYS = (
    {"replication": "semi-sync"},
    {"replication": "semi-sync", "acks": "2"},
    {"replication": "semi-sync", "fallback": "witness", "witness-vote": "on"},
    {"replication": "sync"},
    {"replication": "semi-sync", "failover-scope": "region"},
)


def auto(ground: Scenario, number: int, kernel: str = "") -> Outcome:
    """Seeds go round through the settings at which a replaced primary must not show."""
    knobs = {**SOUND, **WAYS[number % len(WAYS)]}
    values = {name: knob.parse(knobs.get(name, knob.default)) for name, knob in PrimaryBackup.knobs.items()}
    assert PrimaryBackup.model(values) == "linearizable"
    return run_with_faults(PrimaryBackup, f"PB{number}", ground, knobs=knobs, kernel=kernel)


def hold(ground: Scenario, numbers: range) -> None:
    """No wrong answer in any of these runs, and primaries were replaced."""
    reached = count_rare_states(assert_no_anomalies((auto(ground, number) for number in numbers), answers=50))
    assert reached["failover-by-monitor"] > len(numbers) // 2


@pytest.mark.parametrize("where", GROUNDS)
def test_nobody_notices_a_failover(where: str) -> None:
    first = REPLACED[where]
    hold(GROUNDS[where], range(first, first + 1))


@pytest.mark.soak
@pytest.mark.parametrize("ground", GROUNDS.values(), ids=GROUNDS)
def test_nobody_notices_a_failover_in_five_hundred_runs(ground: Scenario) -> None:
    hold(ground, range(soak_size(500, 5)))


@pytest.mark.slow
def test_both_kernels_see_the_same_fire() -> None:
    ground = GROUNDS["copies that watch each other"]
    assert auto(ground, 1, "stepped").digest == auto(ground, 1, "live").digest


SETTINGS = map(" ".join, product(("async", "semi-sync", "sync"), ("off", "timeout"), ("primary", "confirmed")))


@pytest.mark.parametrize("setting", sample_cases(SETTINGS, 4))
def test_one_primary_is_never_wrong(setting: str) -> None:
    """Without failover even async keeps its word: one disk counts, and what it acknowledged is on it."""
    knobs = dict(zip(("replication", "fallback", "reads"), setting.split(), strict=True))
    outcome = run_with_faults(PrimaryBackup, "M1", replace(GROUNDS["5 copies, late ones"], milli=8_000), knobs=knobs)
    assert not outcome.charges, outcome
    assert outcome.elections <= 1 + sum(fault.word in ("crash", "restart") for fault in outcome.faults)


@pytest.mark.slow
def test_nearest_reads_are_old_and_come_to_agree() -> None:
    """Its claim there is `eventual`: stale, yes; but no write is lost and no two copies differ at the end."""
    ground, knobs = GROUNDS["5 copies, late ones"], {"reads": "nearest"}
    assert any(run_with_faults(PrimaryBackup, f"E{number}", ground, knobs=knobs).charges for number in range(3))
    for number in range(2):
        outcome = run_with_faults(PrimaryBackup, f"E{number}", replace(ground, model="eventual"), knobs=knobs)
        assert not outcome.charges, outcome


@pytest.mark.parametrize(
    ("weaker", "number"), [({"fencing": "try"}, 19), ({"reads": "primary"}, 0), ({"fallback": "timeout"}, 0)], ids=str
)
def test_every_part_of_the_claim_is_needed(weaker: dict[str, str], number: int) -> None:
    """Without one of them it claims nothing, and some seed shows a wrong answer."""
    ground = replace(GROUNDS["copies that shoot first"], retry=0, milli=20_000)
    weather = default_fault_mix(ground, kinds=("cut", "isolate", "one-way"), longest_us=8_000_000)
    knobs = {**SOUND, "replication": "semi-sync", **weaker}
    values = {name: knob.parse(knobs.get(name, knob.default)) for name, knob in PrimaryBackup.knobs.items()}
    assert PrimaryBackup.model(values) == ""
    assert run_with_faults(PrimaryBackup, f"W{number}", ground, weather=weather, knobs=knobs).charges
