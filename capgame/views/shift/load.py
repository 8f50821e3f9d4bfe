"""Describes what keeps machines busy: customers' request rates, resyncs, and the make-up of a node's load."""

from __future__ import annotations

from collections import Counter

from capgame.game.fog import PROBE_VISIBILITY_US
from capgame.game.service import Service
from capgame.game.session import Session
from capgame.i18n import join_names, region_name, tr
from capgame.sim.capacity import QueueRecipient, ServiceQueue
from capgame.sim.requests import Read, Write
from capgame.values.units import SECOND_US
from capgame.views.shift.view import ResyncProgress

LOAD_WINDOW_S = 2  # shorter than the queue's log of arrivals, so that a retry's first attempt is still in it
LOAD_PART_IDS = (
    "trouble.load-new",
    "trouble.load-retries",
    "trouble.load-dependencies",
    "trouble.load-resyncs",
    "trouble.load-peers",
    "trouble.load-other",
)
NEW_REQUESTS, RETRIES, DEPENDENCIES, RESYNCS, PEER_MESSAGES, OTHER_JOBS = LOAD_PART_IDS


def offered_rate(session: Session, group: str) -> float:
    """Return the requests per second that the group currently sends to all products together."""
    steps = next(region.clients for region in session.level.cluster.regions if region.name == group)
    return [step.milli for step in steps if step.at <= session.now][-1] / 1000


def describe_rate_after_shed(session: Session, group: str, percent: int) -> str:
    """Describe the group's current rate and how much of it remains after shedding `percent`."""
    rate = offered_rate(session, group)
    if not percent:
        return tr("preview.shed-all-pass", rate=round(rate, 1))
    return tr(
        "preview.shed-leaves",
        group=region_name(group),
        rate=round(rate, 1),
        left=round(rate * (100 - percent) / 100, 1),
    )


def with_resync_pace(service: Service, name: str, resync: ResyncProgress) -> ResyncProgress:
    """Add the copy rate and the primary's write rate to the progress, if both have been measured."""
    copied = service.log_growth(name)
    added = None if copied is None else service.log_growth(service.leader_name())
    return resync if copied is None or added is None else resync._replace(pace=(copied, added))


def describe_load_parts(session: Session, service: Service, name: str) -> str:
    """Break down the arrivals per second, admitted or not: `28 new requests, 61 retries and 40 for resyncs`.

    Return "" unless the node was just probed, has limited capacity, and either leads or has a backlog.
    """
    machine = service.cluster.machines[name]
    probed_at = session.operator.effects.probed_at.get(name, -PROBE_VISIBILITY_US)
    limited = service.cluster.geography.capacity.service_us
    if session.now - probed_at >= PROBE_VISIBILITY_US or not limited or machine.queue is None or not machine.up:
        return ""
    if not service.statuses()[name].leads and not machine.queue.is_over_half_full:
        return ""
    work = _count_arrivals(machine.queue, session.now - LOAD_WINDOW_S * SECOND_US, service.config.strategy.resync_work)
    rates = {part: round(weight / LOAD_WINDOW_S) for part, weight in work.items()}
    # Use the rate that the probe reports, and only the jobs that began before the probe.
    jobs = (job for job in session.nemesis.active if name in job.loaded_nodes)
    rates[OTHER_JOBS] = round(sum(job.fault.amount("rate") for job in jobs if job.began <= probed_at) / 1000)
    return join_names([tr(part, count=rates[part]) for part in LOAD_PART_IDS if rates.get(part)])


def _count_arrivals(queue: ServiceQueue, since: int, resync_work: tuple[type, ...]) -> Counter[str]:
    """Sum the work that arrived after `since`, by part. As on a real server, a retry without an id looks new."""
    work: Counter[str] = Counter()
    asked: set[tuple[QueueRecipient, int]] = set()  # membership tests only
    for at, home, body, weight in queue.recent_arrivals:
        if isinstance(body, Read | Write):
            work[RETRIES if (home, body.identity) in asked else NEW_REQUESTS] += at > since
            work[DEPENDENCIES] += (weight - 1) * (at > since)
            asked.add((home, body.identity))
        else:
            work[RESYNCS if isinstance(body, resync_work) else PEER_MESSAGES] += weight * (at > since)
    return work
