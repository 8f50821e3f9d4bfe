"""Counts what each client group has experienced lately, from the history. `claims.py` defines the terms."""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Iterable, Mapping, Sequence
from itertools import takewhile

from capgame.checkers.anomaly import AnomalyKind
from capgame.checkers.history.operation import Operation
from capgame.game.scoring.meters import GROUP_WINDOW_US
from capgame.game.scoring.refusals import IN_TIME, ResponseStatus, response_status
from capgame.game.service import Service
from capgame.game.session import Session
from capgame.i18n import ReasonCode, reason_code
from capgame.sim.group import SHED_REASON
from capgame.views.claims import Failure
from capgame.views.shift.state import Anomalies, Misses, Traffic
from capgame.views.shift.visibility import VisibilityFilter, is_group_out_of_sight
from capgame.views.wording.anomalies import ANOMALY_MESSAGES

STALE_KINDS = (AnomalyKind.STALE_READ, AnomalyKind.NEW_OLD_INVERSION)
FAILURE_BY_STATUS = {status: Failure(status.value) for status in ResponseStatus if status is not IN_TIME}
NO_CONTACT_REASONS = (ReasonCode.UNSURE_TAIL, ReasonCode.UNSURE_COMMIT, ReasonCode.HEARS_NO_MAJORITY)
MINOR_NODE_RATIO = 3  # a node with this many times fewer failures than another is not singled out


def observe_traffic(session: Session, visibility: VisibilityFilter) -> tuple[Traffic, ...]:
    """Return the traffic of every visible group of every product in the last `GROUP_WINDOW_US`."""
    everywhere = (traffic for service in session.services for traffic in _product_traffic(service, visibility))
    return tuple(traffic for traffic in everywhere if not is_group_out_of_sight(session, traffic.group))


def _product_traffic(service: Service, visibility: VisibilityFilter) -> Iterable[Traffic]:
    now, meters = service.timeline.now, service.judge.meters
    meters.update(now)
    # The meters are enough while every request is served, which saves reading the history in most frames.
    has_misses = any(at > now - GROUP_WINDOW_US for at in meters.missed_at.values())
    decided = _decided_requests(service) if has_misses else {}
    for group in service.clients:
        anomalies = _anomalies(service, group) if visibility.shows_wrong_answers else Anomalies()
        if has_misses:
            requests = decided.get(group, ())
            yield Traffic(service.name, group, len(requests), _misses(service, group, requests, visibility), anomalies)
        else:
            yield Traffic(service.name, group, meters.group_window(group, now).served, anomalies=anomalies)


def _decided_requests(service: Service) -> Mapping[str, Sequence[Operation]]:
    """Return the requests in the window, by group."""
    now = service.timeline.now
    since = now - GROUP_WINDOW_US
    oldest = since - max(service.level.deadline_us.values())
    requests = defaultdict(list)
    for op in takewhile(lambda op: op.at > oldest, reversed(service.judge.history.operations)):
        deadline = op.at + op.deadline_us
        if op.part_of or op.id in service.judge.ticket_refunds or (op.ended is None and deadline >= now):
            continue
        if deadline > since and (op.ended is None or op.ended > since):
            requests[op.group].append(op)
    return requests


def _misses(service: Service, group: str, requests: Sequence[Operation], visibility: VisibilityFilter) -> Misses:
    missed = [(op, FAILURE_BY_STATUS[status]) for op in requests if (status := response_status(op)) is not IN_TIME]
    if not missed:
        return Misses()
    routed_at = service.clients[group].routed_at
    current = [(op, failure) for op, failure in missed if op.at >= routed_at and op.why != SHED_REASON]
    failed = [op for op, failure in current if failure is not Failure.LATE]
    error = _usual_error(failed)
    contact_at = max(service.cluster.geography.rtt_us.values())
    return Misses(
        counts=Counter(failure for _, failure in missed),
        shed=sum(op.why == SHED_REASON for op, _ in missed),
        error=error if visibility.shows_error(error) else "",
        failed_at=_usual_nodes(service, (op.asked for op in failed)),
        late_at=_usual_nodes(service, (op.asked for op, failure in current if failure is Failure.LATE)),
        predate_route=all(op.at < routed_at for op, _ in missed),
        predate_contact=all(op.at <= contact_at and reason_code(op.why) in NO_CONTACT_REASONS for op, _ in missed),
    )


def _usual_error(failed: Sequence[Operation]) -> str:
    """Return the most frequent error, if at least half of the completed failures received one of its kind."""
    errors = Counter(op.why for op in failed if op.ended is not None)
    kinds: Counter[str] = Counter()
    for error, count in errors.items():
        kinds[reason_code(error) or error] += count
    kind = max(sorted(kinds), key=kinds.__getitem__, default="")
    if not kind or 2 * kinds[kind] < errors.total():
        return ""
    return max(sorted(error for error in errors if (reason_code(error) or error) == kind), key=errors.__getitem__)


def _usual_nodes(service: Service, names: Iterable[str | None]) -> tuple[str, ...]:
    """Return the frequent names in the cluster's order, which does not change from one frame to the next."""
    counts = Counter(filter(None, names))
    most = max(counts.values(), default=1)
    return tuple(name for name in service.cluster.machines if MINOR_NODE_RATIO * counts[name] >= most)


def _anomalies(service: Service, group: str) -> Anomalies:
    anomalies = [charge.anomaly for charge in service.recent_charges(group)]
    if not anomalies:
        return Anomalies()
    operations, routed_at = service.judge.history.operations, service.clients[group].routed_at
    current = [anomaly for anomaly in anomalies if operations[anomaly.operations[0] - 1].at >= routed_at]
    kinds = Counter(anomaly.kind for anomaly in anomalies)
    pairs = Counter(anomaly.nodes[:2] for anomaly in current if anomaly.kind is AnomalyKind.STALE_READ)
    kind = max(sorted(kinds), key=kinds.__getitem__)
    return Anomalies(
        count=len(anomalies),
        kind=kind,
        meaning_id=ANOMALY_MESSAGES[kind].ongoing,
        only_stale=kinds.keys() <= {*STALE_KINDS},
        costly=not service.tolerates_anomalies(group),
        answered_by=_usual_nodes(service, (anomaly.nodes[0] for anomaly in current if anomaly.nodes)),
        example=max(sorted(pair for pair in pairs if len({*pair}) == 2), key=pairs.__getitem__, default=()),
        predate_route=not current,
    )
