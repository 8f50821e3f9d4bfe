"""Tells the lock's checker how long leases have been, and how fast the clocks that count them have run."""

from __future__ import annotations

from capgame.checkers.reservations.leases import LeaseRules, Schedule
from capgame.sim.cluster import Cluster
from capgame.strategies.locks import TTL


def read_lease_rules(cluster: Cluster, planned_ttl_us: int) -> LeaseRules:
    """Return the rules of the run so far."""
    changes = [(at, value) for at, knob, value in cluster.knob_changes if knob == TTL.name]
    return LeaseRules(((0, planned_ttl_us), *changes), _fastest_drift(cluster))


def _fastest_drift(cluster: Cluster) -> Schedule:
    """Any replica may come to lead, so the fastest of their clocks counts. A slow clock only makes a lease longer."""
    changes = [(at, name, ppm) for name in cluster.copies for at, ppm in cluster.machines[name].clock.drift_changes]
    drifts: dict[str, int] = {}
    schedule = [(0, 0)]
    for at, name, ppm in sorted(changes, key=lambda change: change[0]):
        drifts[name] = ppm
        fastest = max(0, *drifts.values())
        if fastest != schedule[-1][1]:
            schedule.append((at, fastest))
    return tuple(schedule)
