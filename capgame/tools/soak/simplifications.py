"""The simplifications that the shrinker tries, each a function from a case or fault to a simpler one.

One that does not apply returns its input unchanged. The result may be invalid, such as a cut with an empty side; the
shrinker then finds no violation and discards it.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator
from dataclasses import replace
from functools import partial

from capgame.errors import BadInput
from capgame.levels.level import Level, has_traffic
from capgame.levels.sections.cluster import ClusterSpec, RateStep, RegionSpec
from capgame.levels.sections.requests import ManualRequest, RequestValue
from capgame.levels.validation.requests import workload_for
from capgame.sim.nemesis.faults import Fault
from capgame.sim.nemesis.kinds import TargetKind
from capgame.sim.nemesis.partitions.parser import parse_cut, parse_link, parse_machines
from capgame.sim.workloads import WORKLOADS
from capgame.sim.workloads.base import ArgumentKind
from capgame.tools.soak.case import case_moves, with_moves, without_retries
from capgame.values.sequential import READ_OPERATIONS
from capgame.values.units import SECOND_US, TENTH_US, WHOLE_PPM

CaseSimplifier = Callable[[Level], Level]
FaultSimplifier = Callable[[Fault], Fault]
MIN_RATE_MILLI = 2_000  # lower rates produce too few operations
MIN_FAULT_US = 100_000
TARGET_PARSERS = {TargetKind.CUT: parse_cut, TargetKind.LINK: parse_link}


def truncate_case(case: Level, end_us: int) -> Level:
    """Return the case ending at `end_us`, without the requests, faults and moves that start or take effect later."""
    faults = tuple(fault for fault in case.faults if fault.at < end_us)
    moves = [move for move in case_moves(case) if (move.at or 0) + move.row.takes_us <= end_us]
    requests = tuple(request for request in case.requests if request.at < end_us)
    return with_moves(replace(case, duration_us=end_us, faults=faults, requests=requests), moves)


def _node_simplifiers(case: Level) -> Iterator[CaseSimplifier]:
    """Remove one node at a time, last first."""
    for node in reversed(case.cluster.nodes):
        if node not in case.cluster.resource:
            yield partial(_without_node, node)


def _customer_simplifiers(case: Level) -> Iterator[CaseSimplifier]:
    """Remove one region's clients at a time, then lower all rates."""
    for region in case.cluster.regions:
        if region.clients and not any(_group_of(request, case) == region.name for request in case.requests):
            yield partial(_without_customers, region.name)
    yield partial(_divide_rates, 4)
    yield partial(_divide_rates, 2)


def _knob_simplifiers(case: Level) -> Iterator[CaseSimplifier]:
    """Reset one knob at a time to its default."""
    for name, _ in case.offers[0].presets:
        yield partial(_reset_knob, name)


def _workload_simplifiers(case: Level) -> Iterator[CaseSimplifier]:
    """Remove retries and roaming, then use fewer keys and fewer kinds of operation."""
    yield without_retries
    for retries in range(1, case.workload.retry):
        yield partial(_with_retries, retries)
    yield partial(_replace_workload, identity=True)
    yield partial(_replace_workload, parameters={**case.workload.parameters, "roaming": None})
    for count in (1, 2):
        yield partial(_with_keys, count)
    for f, share in case.workload.shares:
        if share and has_traffic(case):
            yield partial(_without_operation, f)


def _environment_simplifiers(case: Level) -> Iterator[CaseSimplifier]:
    """Remove jitter, lag, service time, the monitor and witnesses."""
    neutral: dict[str, object] = {"jitter_ppm": 0, "lag_us": {}, "service_us": None, "monitor": None, "witnesses": ()}
    for name, value in neutral.items():
        if getattr(case.cluster, name) != value:
            yield partial(_set_cluster_field, name, value)


def _request_simplifiers(case: Level) -> Iterator[CaseSimplifier]:
    """Send each request once and from its node's region, then use early times, the first key and small numbers."""
    for index in range(len(case.requests)):
        yield partial(_replace_request, index, retry=False)
        yield partial(_replace_request, index, group="")
    if case.requests:
        yield from (_start_earlier, _with_first_key, _with_small_numbers)


SETUP_SIMPLIFIERS: tuple[Callable[[Level], Iterator[CaseSimplifier]], ...] = (
    _request_simplifiers,
    _node_simplifiers,
    _knob_simplifiers,
    _customer_simplifiers,
    _workload_simplifiers,
    _environment_simplifiers,
)


def _replace_cluster(case: Level, **changes: object) -> Level:
    return replace(case, cluster=replace(case.cluster, **changes))  # type: ignore[arg-type]  # fields by name


def _set_cluster_field(name: str, value: object, case: Level) -> Level:
    return _replace_cluster(case, **{name: value})


def _replace_workload(case: Level, **changes: object) -> Level:
    return replace(case, workload=replace(case.workload, **changes))  # type: ignore[arg-type]  # fields by name


def _with_retries(retries: int, case: Level) -> Level:
    return _replace_workload(case, retry=min(retries, case.workload.retry))


def _replace_request(index: int, case: Level, **changes: object) -> Level:
    requests = [*case.requests]
    requests[index] = replace(requests[index], **changes)  # type: ignore[arg-type]  # fields by name
    return replace(case, requests=tuple(requests))


def _group_of(request: ManualRequest, case: Level) -> str:
    return request.group or next(region.name for region in case.cluster.regions if request.node in region.nodes)


def _start_earlier(case: Level) -> Level:
    """Move everything forward by whole tenths of a second, so that the first event is near the start."""
    moves = case_moves(case)
    first_us = min(
        case.requests[0].at, *(fault.at for fault in case.faults), *(move.at or 0 for move in moves), case.duration_us
    )
    shift_us = max(0, first_us - TENTH_US) // TENTH_US * TENTH_US
    earlier = replace(
        case,
        requests=tuple(replace(request, at=request.at - shift_us) for request in case.requests),
        faults=tuple(replace(fault, at=fault.at - shift_us) for fault in case.faults),
        duration_us=max(SECOND_US, case.duration_us - shift_us),
    )
    return with_moves(earlier, [replace(move, at=(move.at or 0) - shift_us) for move in moves])


def _with_first_key(case: Level) -> Level:
    key = f"{WORKLOADS[case.workload.kind].key_prefix}0"
    return replace(case, requests=tuple(replace(request, key=key) for request in case.requests))


def _with_small_numbers(case: Level) -> Level:
    """Number the written values from 1."""
    workload = workload_for(case)
    written = filter(None, (workload.number_in(request.operation, request.value) for request in case.requests))
    numbers: dict[int | str, int] = {number: index for index, number in enumerate(written, 1)}

    def renumbered(request: ManualRequest) -> RequestValue:
        kind, value = workload.arguments.get(request.operation), request.value
        if kind is ArgumentKind.SWAP and isinstance(value, tuple):
            return numbers.get(value[0], value[0]), numbers[value[1]]
        if kind in (ArgumentKind.UNIQUE, ArgumentKind.EXISTING) and isinstance(value, int):
            return numbers.get(value, value)
        return value

    return replace(case, requests=tuple(replace(request, value=renumbered(request)) for request in case.requests))


def _without_node(node: str, case: Level) -> Level:
    """Remove a node and every reference to it, and its region if that is left empty. Another node gets its requests.

    The case is returned unchanged if it has fewer than three nodes, or if a region's clients would have no server.
    """
    cluster = case.cluster
    remaining = [replace(region, nodes=_without(region.nodes, node)) for region in cluster.regions]
    if len(cluster.nodes) < 3 or any(region.clients and not _has_server(case, region) for region in remaining):
        return case
    smaller = _cluster_without(cluster, node, remaining)
    moves = [move for move in case_moves(case) if node not in move.args]
    reduced_faults = (_remove_node_from_fault(fault, node) for fault in case.faults)
    faults = tuple(fault for fault in reduced_faults if fault is not None)
    heir = next(name for name in reversed(smaller.nodes) if name not in smaller.resource)
    requests = tuple(replace(request, node=heir) if request.node == node else request for request in case.requests)
    return with_moves(replace(case, cluster=smaller, faults=faults, requests=requests), moves)


def _cluster_without(cluster: ClusterSpec, node: str, remaining: list[RegionSpec]) -> ClusterSpec:
    """Return the cluster without the node's settings, and with those `remaining` regions that still have nodes."""
    regions = tuple(region for region in remaining if region.nodes)
    names = {region.name for region in regions}
    distances = {pair: us for pair, us in cluster.rtt_us.items() if names.issuperset(pair)}
    return replace(
        cluster,
        regions=regions,
        rtt_us=distances,
        client_rtt_us=distances,
        lag_us={name: us for name, us in cluster.lag_us.items() if name != node},
        witnesses=_without(cluster.witnesses, node),
    )


def _has_server(case: Level, region: RegionSpec) -> bool:
    """Return whether the region has a node that its clients can use."""
    return any(node not in case.cluster.resource for node in region.nodes)


def _without(nodes: tuple[str, ...], node: str) -> tuple[str, ...]:
    return tuple(name for name in nodes if name != node)


def _remove_node_from_fault(fault: Fault, node: str) -> Fault | None:
    """Return the fault without the node in its target, or None if the target would become invalid."""
    target = " ".join(re.sub(rf"(?<![\w:-]){re.escape(node)}(?![\w-])", "", fault.target).split())
    if target == fault.target:
        return fault
    reduced = replace(fault, target=target.replace("[ ", "[").replace(" ]", "]"))
    try:
        parse = TARGET_PARSERS.get(fault.spec.target)
        if parse:
            parse(reduced.target)
        else:
            parse_machines(reduced.target, fault.word)
    except BadInput:
        return None
    return reduced


def _without_customers(name: str, case: Level) -> Level:
    regions = tuple(replace(region, clients=()) if region.name == name else region for region in case.cluster.regions)
    if not any(region.clients for region in regions):
        return case
    client_pattern = re.compile(rf"(?<![\w-])c:{re.escape(name)}(?![\w-])")
    faults = tuple(
        replace(fault, target=" ".join(client_pattern.sub("", fault.target).split())) for fault in case.faults
    )
    moves = [move for move in case_moves(case) if move.args[:1] != (name,)]
    return with_moves(replace(_replace_cluster(case, regions=regions), faults=faults), moves)


def _divide_rates(divisor: int, case: Level) -> Level:
    """Divide every client rate by `divisor`."""
    regions = tuple(
        replace(region, clients=tuple(RateStep(step.at, _divide_rate(step.milli, divisor)) for step in region.clients))
        for region in case.cluster.regions
    )
    return _replace_cluster(case, regions=regions)


def _divide_rate(milli: int, divisor: int) -> int:
    return max(min(MIN_RATE_MILLI, milli), milli // divisor)


def _reset_knob(name: str, case: Level) -> Level:
    offer = case.offers[0]
    presets = tuple(preset for preset in offer.presets if preset[0] != name)
    return replace(case, offers=(replace(offer, presets=presets),))


def _with_keys(count: int, case: Level) -> Level:
    """Limit the workload to `count` keys, under whatever name it has for them."""
    name, parameters = WORKLOADS[case.workload.kind].words.keys, {**case.workload.parameters}
    current = parameters.get(name)
    if current is None or current > count:
        parameters[name] = count
    return _replace_workload(case, parameters=parameters, keys=parameters.get("keys"))


def _without_operation(f: str, case: Level) -> Level:
    """Give this operation's share to another read, or another update. The last of either kind stays."""
    shares = dict(case.workload.shares)
    recipient = next(
        (
            name
            for name, ppm in shares.items()
            if name != f and ppm and (name in READ_OPERATIONS) == (f in READ_OPERATIONS)
        ),
        None,
    )
    if recipient is None:
        return case
    shares[recipient], shares[f] = shares[recipient] + shares[f], 0
    assert sum(shares.values()) == WHOLE_PPM, shares
    return _replace_workload(case, shares=tuple(shares.items()))


def fault_simplifiers(fault: Fault) -> Iterator[FaultSimplifier]:
    """Yield the simplifications to try on a fault."""
    if fault.flap is not None:
        yield lambda fault: replace(fault, flap=None)
    names = fault.target.split()
    for name in names if fault.spec.target is TargetKind.MACHINES and len(names) > 1 else ():
        yield partial(_without_machine, name)
    for name, _ in fault.options if len(fault.options) > 1 else ():
        yield partial(_without_option, name)
    if dict(fault.options).get("disk", "keep") != "keep":
        yield lambda fault: replace(fault, options=(("disk", "keep"),))
    for divisor in (4, 2):
        yield partial(_divide_duration, divisor)
    yield _round_to_seconds


def _without_machine(name: str, fault: Fault) -> Fault:
    return _remove_node_from_fault(fault, name) or fault


def _without_option(name: str, fault: Fault) -> Fault:
    rest = tuple(option for option in fault.options if option[0] != name)
    return replace(fault, options=rest or fault.options)


def _divide_duration(divisor: int, fault: Fault) -> Fault:
    if fault.for_us is None:
        return fault
    return replace(fault, for_us=max(min(MIN_FAULT_US, fault.for_us), fault.for_us // divisor // 1_000 * 1_000))


def _round_to_seconds(fault: Fault) -> Fault:
    """Round the fault's start and duration to whole seconds."""
    if fault.for_us is not None and fault.for_us < MIN_FAULT_US:
        return fault  # it is aimed at one message, and a whole second would hide which
    duration_us = None if fault.for_us is None else max(1, round(fault.for_us / SECOND_US)) * SECOND_US
    return replace(fault, at=max(1, round(fault.at / SECOND_US)) * SECOND_US, for_us=duration_us)
