"""The report of the `probe` move: what an engineer would find on a machine."""

from __future__ import annotations

from collections.abc import Sequence
from typing import TYPE_CHECKING

from capgame.i18n import capitalize, tr, tr_term
from capgame.levels.nights import may_have_fault
from capgame.sim.machine import Machine
from capgame.sim.nemesis.diagnostics import clients_can_reach, describe_clock_error, diagnose_links
from capgame.sim.nemesis.kinds import FaultKind
from capgame.sim.nemesis.runner import ActiveFault
from capgame.strategies.resource import ProtectedResource
from capgame.strategies.strategy import NodeStatus, Strategy
from capgame.values.sequential import LockState
from capgame.values.units import SECOND_US

if TYPE_CHECKING:
    from capgame.game.service_state import ServiceState


def describe_probe(service: ServiceState, name: str, faults: Sequence[ActiveFault]) -> str:
    """Return the probe report for a machine: its state, role, capacity, and problems with its disk, clock or links.

    Problems that the map already shows are included, so that "healthy" is always true. Links that an earlier probe
    measured come after everything that is new.
    """
    machine = service.cluster.machines[name]
    status = service.statuses().get(name)
    if status is None or machine.paused:
        stopped = tr("console.seen-down" if status is None else "console.seen-paused", node=name)
        return tr("console.and-full", found=stopped) if machine.disk.full else stopped

    cut_clauses, degraded = diagnose_links(faults, name, service.cluster.network.links)
    problems = _machine_problems(machine, status, cut_clauses) + _clock_problems(service, name, faults)
    capacity = _capacity_per_second(service, machine)
    load_rate = _background_load_per_second(name, faults)
    partly_loaded = 0 < load_rate < capacity
    if partly_loaded:
        problems.append(tr("console.load-takes", taken=_format_rate(load_rate), rate=_format_rate(capacity)))
    elif load_rate:
        problems.append(tr("console.is-loaded"))
    problems += [links.clause for links in degraded if links.reading not in service.reported_links]
    known_problems = [links.short_clause for links in degraded if links.reading in service.reported_links]

    role = "replica" if status.role == "holder" else status.role  # every escrow node holds a share
    report = _summarize_problems(name, role, problems, known_problems)
    if capacity and not partly_loaded:
        report = tr("console.can-do", found=report, rate=_format_rate(capacity))
    if _rules_out_lying_disk(service, machine):
        report = tr("console.disk-honest", found=report)
    report = _append_lock_status(service, name, report)
    has_degraded_client_links = any(links.to_customers for links in degraded)
    if not has_degraded_client_links and _rules_out_client_cut(service, name, faults):
        report = tr("console.in-reach", found=report)
    return report


def measured_links(service: ServiceState, name: str, faults: Sequence[ActiveFault]) -> list[tuple[int, str]]:
    """Return the readings of the degraded node-to-node links that a probe of the machine reports."""
    if not service.cluster.machines[name].up:
        return []
    _, degraded = diagnose_links(faults, name, service.cluster.network.links)
    return [links.reading for links in degraded if not links.to_customers]


def _capacity_per_second(service: ServiceState, machine: Machine) -> float:
    """Return how many operations a machine can serve; 0 if the level sets no capacity, or while the cluster settles."""
    if not (service.cluster.geography.capacity.service_us and machine.queue):
        return 0
    service_us = machine.queue.service_us
    return SECOND_US / service_us if service_us else 0


def _background_load_per_second(name: str, faults: Sequence[ActiveFault]) -> float:
    """Return how many operations the active load faults put on a machine."""
    return sum(active.fault.amount("rate") for active in faults if name in active.loaded_nodes) / 1000


def _rules_out_lying_disk(service: ServiceState, machine: Machine) -> bool:
    """Return whether the level may have a disk that loses synced data, and this is a replica with a sound disk."""
    if not may_have_fault(service.level, FaultKind.LOSE_SYNC):
        return False
    return machine.name in service.cluster.copies and not (machine.disk.lies or machine.disk.full)


def _rules_out_client_cut(service: ServiceState, name: str, faults: Sequence[ActiveFault]) -> bool:
    """Return whether the level may have a cut, and this is a replica that the clients can reach."""
    if not may_have_fault(service.level, FaultKind.CUT):
        return False
    return name in service.cluster.copies and clients_can_reach(faults, name)


def _machine_problems(machine: Machine, status: NodeStatus, cut_clauses: Sequence[str]) -> list[str]:
    """Return a clause for each problem of a running machine, worst first."""
    queue = machine.queue
    conditions = {
        tr("console.is-fenced"): machine.fenced,
        **dict.fromkeys(cut_clauses, True),
        tr("console.is-full"): machine.disk.full,
        tr("console.is-lying"): machine.disk.lies,
        tr("console.is-slow", factor=machine.slowness): machine.slowness > 1,
        tr("console.is-catching-up"): status.catching_up,
        tr("console.is-busy"): queue is not None and queue.overloaded and not status.catching_up,
    }
    problems = [clause for clause, applies in conditions.items() if applies]
    if queue and queue.is_over_half_full and not (queue.overloaded or status.catching_up or machine.slowness > 1):
        problems.append(tr("console.is-behind-with-work", waiting=queue.length))
    return problems


def _clock_problems(service: ServiceState, name: str, faults: Sequence[ActiveFault]) -> list[str]:
    clock_faults = [active for active in faults if name in active.wrong_clock_nodes]
    if not clock_faults:
        return []
    clock = service.cluster.machines[name].clock
    skews = (active for active in clock_faults if active.fault.amount("skew"))
    same_time_server = [*dict.fromkeys(other for active in skews for other in active.machines if other != name)]
    speed = SECOND_US / clock.duration(SECOND_US)
    return describe_clock_error(clock.wall - service.timeline.now, speed, clock.skew_us, same_time_server)


def _summarize_problems(name: str, role: str, problems: Sequence[str], known_problems: Sequence[str]) -> str:
    if problems:
        message_id = "console.seen-up"
    elif known_problems:
        message_id = "console.seen-running"
    else:
        message_id = "console.seen-well"
    semicolon = tr("words.semicolon")  # the clauses contain comma-separated lists of their own
    report = tr(message_id, node=name, role=tr_term(role), trouble=semicolon.join(problems))
    if known_problems:
        return tr("console.as-measured", found=report, trouble=semicolon.join(known_problems))
    return report


def _append_lock_status(service: ServiceState, name: str, report: str) -> str:
    """Extend a probe report with the fencing tokens and the numbers of paused and crashed lock workers."""
    if tokens := describe_tokens(service, name):
        report = tr("console.and-tokens", found=report, tokens=capitalize(tokens))
    owners = [worker.owner for workers in service.worker_groups for worker in workers.by_name.values()]
    paused = sum(owner.alive and owner.paused for owner in owners)
    dead = sum(not owner.alive for owner in owners)
    return tr("console.workers-out", found=report, paused=paused, dead=dead) if paused or dead else report


def describe_tokens(service: ServiceState, name: str) -> str:
    """Describe the range of fencing tokens that a machine has seen or issued; empty if it has none.

    A resource that checks tokens refuses jobs until the lock service's tokens are as high as its own.
    """
    node, workload = service.cluster.machines[name].node, service.workload
    if not workload.takes_locks or not isinstance(node, Strategy):
        return ""
    locks = [f"{workload.key_prefix}{index}" for index in range(workload.demand.parameters[workload.words.keys])]
    if isinstance(node, ProtectedResource):
        message_id, tokens = "console.tokens-seen", [node.token_seen(lock) for lock in locks]
    else:
        states = map(node.copy_of, locks) if name in service.cluster.copies else ()
        message_id, tokens = "console.tokens-issued", [lock.token for lock in states if isinstance(lock, LockState)]
    return tr(message_id, tokens="–".join(map(str, sorted({min(tokens), max(tokens)})))) if any(tokens) else ""


def _format_rate(per_second: float) -> str:
    return f"{per_second:,.0f}" if per_second >= 10 else f"{per_second:.2g}"
