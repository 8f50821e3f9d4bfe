"""Primary-backup with leases stays linearizable under random faults that also hit its directory.

The directory is another product on the same machines, as in the game. A cut makes it unreachable for a minority, and
crashes can take it down for a while.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

import pytest

from capgame.game.config import configure_run
from capgame.levels.loader import load_text
from capgame.strategies.primary_backup import PrimaryBackup
from tests.support.fault_runs import (
    FIVE,
    SECOND,
    Outcome,
    Scenario,
    assert_no_anomalies,
    count_rare_states,
    default_fault_mix,
    random_faults,
    run_config,
)
from tests.support.sampling import soak_size

SCENARIO = Scenario(regions=FIVE, duration_us=40 * SECOND)
# Longer than a lease: before it is over, nobody is replaced.
FAULT_MIX = default_fault_mix(SCENARIO, least=3, most=8, shortest_us=4 * SECOND, longest_us=15 * SECOND)
LEVEL = """
capgame: 1
id: leased
title: Leased
act: 9
cluster:
  regions: {us: {nodes: n1 n2, clients: 15/s}, eu: {nodes: n3 n4, clients: 15/s}, ap: {nodes: n5, clients: 15/s}}
  rtt: {inside: 2ms, us~eu: 30ms, us~ap: 30ms, eu~ap: 30ms}
  monitor: {sites: [us, eu, cloud]}
products:
  things:
    share: 80%
    workload: {kind: register, keys: 2, reads: 50%, retry: 1}
    strategies:
      one-primary: {is: primary-backup, replication: semi-sync, lease: directory, lease-length: 3s}
      replaced: {is: primary-backup, lease: directory, lease-length: 3s, SOUND}
      failsafe: {is: primary-backup, lease: directory, lease-length: 3s, failsafe: on, SOUND}
    deadline: 400ms
    score: {uptime: 50%}
  leases:
    share: 20%
    workload: {kind: config, keys: 2, read: 90%, write: 10%}
    strategies: {raft: {}}
    deadline: 400ms
    score: {uptime: 50%}
duration: 40s
seed: LEASE
"""
SOUND = "replication: semi-sync, failover: auto, fencing: must, reads: confirmed, detect: 700ms, recovery-block: 1s"
WAYS = ("one-primary", "replaced", "failsafe")


def leased(way: str, seed: str) -> Outcome:
    """Run one seed with an offer that claims linearizability."""
    level = load_text(LEVEL.replace("SOUND", SOUND))
    storms = random_faults(SCENARIO, seed, FAULT_MIX)  # its leader is the one with the lease, and not the directory's
    faults = tuple(replace(fault, target=fault.target.replace("leader", "primary")) for fault in storms)
    level = replace(level, seed=seed, faults=faults)
    setting = configure_run(level, offer=f"things={way}")
    assert PrimaryBackup.model(setting.knobs) == "linearizable"
    return run_config(setting)


def hold(way: str, numbers: Sequence[int]) -> None:
    """Assert that no run has an anomaly or two primaries at once, and that enough requests are answered."""
    reached = count_rare_states(assert_no_anomalies((leased(way, f"LE{number}") for number in numbers), answers=300))
    assert not reached["duel"]
    assert bool(reached["failover-by-monitor"]) == (way != "one-primary")


@pytest.mark.slow
@pytest.mark.parametrize("way", WAYS)
def test_lease_prevents_two_primaries_under_random_faults(way: str) -> None:
    hold(way, (4,))  # a primary is replaced, where there is a monitor


@pytest.mark.soak
@pytest.mark.parametrize("way", WAYS)
def test_lease_prevents_two_primaries_on_many_seeds(way: str) -> None:
    hold(way, range(soak_size(200, 5)))
