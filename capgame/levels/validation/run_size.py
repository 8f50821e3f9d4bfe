"""Estimate the cost of running a level, and reject levels that would take too long.

Nodes, rates, duration and faults have their own limits, but together those would still allow a run that takes hours and
fills the memory with its history.

Cost is counted in simulator events, which take 10 to 20 us each. The coefficients are mid-range values across
strategies. An operation takes 12 events on 3 nodes, and from 12 (quorum) to 66 (majority) on 15. An idle second of
heartbeats and gossip takes 17 to 155 events on 3 nodes, and 330 to 2,600 on 15. An estimate can therefore be off by a
factor of three. It also leaves out two costs, because counting them would refuse levels that a release accepted:

- The final reads ask every replica for every key, once a second until they agree, and up to 30 times. With
  `keys: fresh`, the main levels take between two and seven times the estimate.
- A `view` or `list` returns a whole set, so time and memory grow with the square of its size (`size_warnings`).

100,000 operations are accepted on any cluster.
"""

from __future__ import annotations

from capgame.errors import BadInput, Notice, Problem
from capgame.i18n import tr
from capgame.levels.level import PRODUCTS_KEY, Level
from capgame.levels.schema.diagnostics import locate_problem
from capgame.levels.sections.workload import WorkloadSpec
from capgame.levels.yaml.tree import YamlMapping, format_position
from capgame.sim.nemesis.faults import Fault
from capgame.values.sequential import CANCEL, CART_ADD, REMOVE, RESERVE
from capgame.values.units import PER_SECOND_MILLI, SECOND_US, WHOLE_PPM, format_duration

EVENTS_MAX = 50_000_000
LARGE_CART_ITEMS = 2_000  # from about here on, copying carts costs more than everything else
COST_PER_EVENT_US = 15
ESTIMATE_ROUNDING_US = 60 * SECOND_US  # estimates are shown in whole minutes


def check_run_size(level: Level, tree: YamlMapping, name: str) -> None:
    """Raise BadInput if the estimated number of events exceeds `EVENTS_MAX`."""
    if (events := estimate_events(level)) <= EVENTS_MAX:
        return
    operations, nodes = count_operations(level), len(level.cluster.nodes)
    summary = tr(
        "loader.work",
        asked=operations,
        nodes=tr("soak.nodes", count=nodes),
        faults=tr("soak.faults", count=len(level.faults)),
    )
    estimate, limit = (
        format_duration(count * COST_PER_EVENT_US // ESTIMATE_ROUNDING_US * ESTIMATE_ROUNDING_US)
        for count in (events, EVENTS_MAX)
    )
    expected = tr("loader.too-much-work", most=limit, takes=estimate)
    advice = tr("loader.work-advice")
    raise BadInput(locate_problem(tree.key_marks["duration"], Problem("level", summary, expected, advice), name)[1])


def size_warnings(level: Level, tree: YamlMapping, name: str) -> tuple[Problem, ...]:
    """Warn about carts and ticket lists that grow large. Every read returns a whole one, so the cost is quadratic."""
    operations = count_operations(level)
    parts = [(product.share_ppm, product.workload) for product in level.products] or [(WHOLE_PPM, level.workload)]
    sizes = [_final_set_size(workload, operations * share // WHOLE_PPM) for share, workload in parts]
    kind = parts[sizes.index(max(sizes))][1].kind
    if max(sizes) <= LARGE_CART_ITEMS:
        return ()
    where = format_position(name, tree.key_marks[PRODUCTS_KEY if level.products else "workload"])
    reason = tr("sizes.large-cart" if kind == "cart" else "sizes.many-tickets", items=f"{max(sizes):,}")
    return (Notice("workload", "", reason, where=where, missing=True),)


def _final_set_size(workload: WorkloadSpec, operations: int) -> int:
    shares = dict(workload.shares)
    if workload.kind == "tickets":
        sold = operations * (shares.get(RESERVE, 0) - shares.get(CANCEL, 0)) // WHOLE_PPM
        return int(min(sold // workload.parameters["events"], workload.parameters["seats"]))
    if workload.kind != "cart":
        return 0
    growth_ppm = shares.get(CART_ADD, 0) - shares.get(REMOVE, 0)
    busiest_ppm: int = max(workload.parameters.get("hot") or 0, WHOLE_PPM // workload.parameters["carts"])
    return operations * growth_ppm * busiest_ppm // WHOLE_PPM**2


def estimate_events(level: Level) -> int:
    nodes, seconds = len(level.cluster.nodes), level.duration_us // SECOND_US
    idle = 5 * nodes**2 * seconds * max(1, len(level.products))
    changes = sum(_count_transitions(fault, level.duration_us) for fault in level.faults)
    return count_operations(level) * (8 + 2 * nodes) + idle + changes * (20 + nodes**2) + _count_load_operations(level)


def count_operations(level: Level) -> int:
    """Return the number of client operations in the whole shift."""
    total = 0
    for region in level.cluster.regions:
        ends = [*(step.at for step in region.clients[1:]), level.duration_us]
        total += sum((end - step.at) * step.milli for step, end in zip(region.clients, ends, strict=False))
    return total // (SECOND_US * PER_SECOND_MILLI)


def _count_transitions(fault: Fault, duration_us: int) -> int:
    """Return how often the fault switches on or off."""
    return 2 if fault.flap is None else 2 * _fault_duration_us(fault, duration_us) // fault.flap.every_us


def _count_load_operations(level: Level) -> int:
    """Return the number of extra operations that faults with a `rate` generate."""
    rates = [(fault.amount("rate"), _fault_duration_us(fault, level.duration_us)) for fault in level.faults]
    return sum(milli * us // (SECOND_US * PER_SECOND_MILLI) for milli, us in rates)


def _fault_duration_us(fault: Fault, duration_us: int) -> int:
    rest = max(0, duration_us - fault.at)
    return rest if fault.for_us is None else min(rest, fault.for_us)
