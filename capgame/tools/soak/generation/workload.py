"""Generates a case's workload and client rates, from what the workload declares."""

from __future__ import annotations

from dataclasses import replace

from capgame.levels.sections.cluster import ClusterSpec, RateStep
from capgame.levels.sections.workload import PARAMETER_TYPES, WorkloadSpec
from capgame.sim.workloads.base import Workload, WorkloadParameter
from capgame.tools.soak.generation.rng import CaseRng
from capgame.values.sequential import READ_OPERATIONS
from capgame.values.units import PER_SECOND_MILLI, WHOLE_PPM

PARAMETER_COUNTS = ("1", "2", "3", "5", "8")
SEAT_COUNTS = ("1", "4", "12", "40", "200")
# with long jobs, a paused holder can wake up while its successor is still working
HOLD_DURATIONS = ("20ms", "150ms", "150ms", "1s")
VALUES_BY_TYPE = {"money": ("0", "20", "100", "1000"), "span": ("1..1", "1..10", "5..60"), "duration": HOLD_DURATIONS}


def generate_workload(rng: CaseRng, workload: type[Workload], retries: tuple[int, ...]) -> WorkloadSpec:
    """Return a random workload: its parameters, operation shares and retries."""
    values = {
        parameter.name: PARAMETER_TYPES[parameter.takes].read(parameter, rng.choice(_candidate_texts(parameter)))
        for parameter in workload.parameters
    }
    if values.get("own") is False:
        del values["own"]  # a level file omits it when it is false
    values["roaming"] = rng.choice((None, None, 300_000))
    identity = not rng.chance(3)
    shares, retry = _generate_shares(rng, workload), rng.choice(retries)
    if not workload.client_settings:  # its clients neither retry nor roam
        retry, identity = 0, True
        del values["roaming"]
    return WorkloadSpec(workload.id, values.get("keys"), shares, retry, identity, values)


def _candidate_texts(parameter: WorkloadParameter) -> tuple[str, ...]:
    if parameter.name == "seats":
        return SEAT_COUNTS
    if parameter.takes in ("count", "fresh"):
        return (*PARAMETER_COUNTS, "fresh") if parameter.takes == "fresh" else PARAMETER_COUNTS
    return VALUES_BY_TYPE.get(parameter.takes) or (parameter.default or "1",)


def _generate_shares(rng: CaseRng, workload: type[Workload]) -> tuple[tuple[str, int], ...]:
    """Return random shares in ppm, with at least one read and one update if the workload has them."""
    names = list(workload.operations)
    weights = {name: rng.between(0, 4) for name in names}
    for reads in (True, False):
        candidates = [name for name in names if (name in READ_OPERATIONS) == reads]
        if candidates and not any(weights[name] for name in candidates):
            weights[rng.choice(candidates)] = 2
    total = sum(weights.values())
    shares = {name: weight * 100 // total * 10_000 for name, weight in weights.items()}
    largest = max(names, key=lambda name: shares[name])
    shares[largest] += WHOLE_PPM - sum(shares.values())
    return tuple(shares.items())


def generate_customers(rng: CaseRng, cluster: ClusterSpec, workload: type[Workload]) -> ClusterSpec:
    """Give each region a random client rate, never zero for the first.

    Lock workloads get lower rates, because each waiting client polls ten times a second.
    """
    rate_choices = (0, 4, 4, 8, 8, 15, 15, 50) if workload.client_settings else (0, 1, 2, 4, 4, 8)
    rates = [rng.choice(rate_choices) for _ in cluster.regions]
    rates[0] = rates[0] or 8
    regions = [
        replace(region, clients=(RateStep(0, rate * PER_SECOND_MILLI),) if rate else ())
        for region, rate in zip(cluster.regions, rates, strict=True)
    ]
    return replace(cluster, regions=tuple(regions))
