"""Each replica's copy of one key and how it has been serving its customers, for levels with `show`."""

from __future__ import annotations

from bisect import bisect_left
from collections import defaultdict
from collections.abc import Sequence
from dataclasses import replace
from itertools import islice, permutations, takewhile

from capgame.game.scoring.refusals import ResponseStatus, response_status
from capgame.game.service import Service
from capgame.game.session import Session
from capgame.history.operation import OK, Operation
from capgame.i18n import tr, tr_prose
from capgame.strategies.knob import FailureMode
from capgame.strategies.strategy import Strategy, implements
from capgame.values.sequential import POST, READ_OPERATIONS, WRITE, State
from capgame.values.units import SECOND_US
from capgame.views.claims import Overbooked, ReplicasDiffer
from capgame.views.shift.state import Statement
from capgame.views.shift.traffic import STALE_KINDS
from capgame.views.shift.view import NodeView, ReplicaData, ReplicaStatus
from capgame.views.shift.visibility import VisibilityFilter
from capgame.views.shift.workload_state import describe_key_share, spare_share
from capgame.views.wording.values import format_value, value_subject

STATUS_WINDOW_US = 2 * SECOND_US  # the same as for the customers' bars
STATUS_SAMPLE_SIZE = 2  # requests of a kind that must agree: few, so that a replica's status follows a move quickly
FAILURES = (ResponseStatus.REFUSED, ResponseStatus.UNANSWERED)  # an overdue request is often refused a moment later


def with_replica_data(session: Session, nodes: tuple[NodeView, ...]) -> tuple[tuple[NodeView, ...], tuple[str, ...]]:
    """Return the nodes with their data and status, and the wordings of a sentence that says what the data is.

    A monitor doesn't see data, so there is none in fog.
    """
    service = session.service
    if not value_subject(service) or not VisibilityFilter(session).shows_protocol:
        return nodes, ()
    key = _watched_key(session)
    replicas = {
        node.name: replica
        for node in nodes
        if node.name in service.cluster.copies
        and node.state != "down"
        and not node.seen_us_ago
        and isinstance(replica := service.cluster.machines[node.name].node, Strategy)
    }
    states = {name: _displayed_state(service, replica, key) for name, replica in replicas.items()}
    states = {name: state for name, state in states.items() if state is not None}
    statuses = _replica_statuses(service)
    references = _reference_replicas(session, [node for node in nodes if node.name in states])

    def described(node: NodeView) -> NodeView:
        if node.name not in states:
            return node
        status = statuses.get(node.name, ReplicaStatus.IDLE)
        if share := describe_key_share(service, node.name, key):
            return replace(node, data=ReplicaData(share, status))
        # Connected replicas differ briefly after every write, which is not worth showing.
        peers = [name for name in references if name not in node.hears or status.is_incorrect]
        differs = any(_states_differ(service, key, states[name], states[node.name]) for name in peers)
        return replace(node, data=ReplicaData(format_value(service, states[node.name]), status, differs))

    return tuple(map(described, nodes)), _legend_wordings(service, key)


def describe_disagreement(session: Session, nodes: Sequence[NodeView]) -> Statement | None:
    """Return `n3 shows $104; n1 shows $112.` in the map's own words, or None if the replicas agree."""
    shown = [(node, node.data) for node in nodes if node.data is not None]
    references = _reference_replicas(session, [node for node, _ in shown])
    shown.sort(key=lambda pair: len(pair[0].hears))  # the most isolated first
    for node, data in (pair for pair in shown if pair[1].differs):
        for other, other_data in sorted(shown, key=lambda pair: (not pair[0].leads, pair[0].name in node.hears)):
            if other_data.text != data.text and (other_data.differs or other.name in references):
                names, values = (node.name, other.name), (data.text, other_data.text)
                if not (key := _watched_key(session)):
                    return _describe_missing_write(session.service, *names)
                claim = ReplicasDiffer(session.service.name, key, session.now, names, values)
                text = tr("display.disagree", node=names[0], value=values[0], other=names[1], theirs=values[1])
                return Statement(text, (claim,))
    return None


def describe_exhausted_shares(session: Session, nodes: Sequence[NodeView]) -> Statement | None:
    """Say that all shares are used up. Isolated replicas refuse instead of saying "sold out", which looks faulty."""
    if all(node.data and spare_share(session.service, node.name) == 0 for node in nodes):
        return Statement(tr("display.shares-used-up"), ())
    return None


def describe_overbooking(session: Session) -> Statement | None:
    """Explain how more seats can be sold than exist while replicas show some left; None if that isn't so."""
    service = session.service
    visibility = VisibilityFilter(session)
    sees_all = visibility.shows_protocol and not visibility.out_of_sight
    if service.workload.reader.limit is None or service.config.strategy.divides or not sees_all:
        return None
    key = _watched_key(session)
    booking = service.live_ledger().bookings.get(key)
    if booking is None or not booking.unseated or max(booking.free.values()) < 0:
        return None
    claim = Overbooked(service.name, key, session.now, booking.sold, booking.seats)
    return Statement(tr("display.overbooked", sold=claim.sold, seats=claim.seats), (claim,))


def _describe_missing_write(service: Service, first: str, second: str) -> Statement | None:
    """Name the oldest write that `first` lacks and `second` has, or else the reverse; None if there is none.

    Where every write has its own key, a replica can have the newest write and still lack earlier ones.
    """
    writes = [op for op in service.judge.history.operations if op.f == WRITE]
    replicas = {
        name: replica
        for name in (first, second)
        if isinstance(replica := service.cluster.machines[name].node, Strategy)
    }
    for (node, lacking), (other, having) in permutations(replicas.items(), 2):
        if missing := next((op for op in writes if having.copy_of(op.key) and not lacking.copy_of(op.key)), None):
            values = tr("display.nothing-yet"), format_value(service, missing.value)
            claim = ReplicasDiffer(service.name, missing.key, service.timeline.now, (node, other), values)
            return Statement(tr("display.lacks", node=node, value=values[1], other=other), (claim,))
    return None


def _reference_replicas(session: Session, nodes: Sequence[NodeView]) -> list[str]:
    """Return the replicas that a copy is compared with: the newest leader, or else those that can take writes."""
    if leaders := [node for node in nodes if node.leads]:
        return [max(leaders, key=lambda node: node.epoch).name]
    strategy, cluster = session.service.config.strategy, session.cluster

    def can_write(node: NodeView) -> bool:
        side = (node.name, *node.hears)
        return strategy.when_cut(cluster.geography, cluster.knobs, side, WRITE) is not FailureMode.UNANSWERED

    writers = [node for node in nodes if can_write(node)] if implements(strategy, "when_cut") else []
    return [node.name for node in writers or nodes]


def _key_count(service: Service) -> int | None:
    """Return the number of keys, or None if every write uses a new key."""
    count: int | None = service.workload.demand.parameters[service.workload.words.keys]
    return count


def _watched_key(session: Session) -> str:
    """Return the key to display; an empty string where every write has a key of its own.

    Among many keys a fixed one might not be written during a partition, so it is the first one that was updated after
    the latest visible fault began.
    """
    workload = session.service.workload
    count = _key_count(session.service)
    if count is None:
        return ""
    if count > 1 and workload.demand.parameters.get("hot") is None:
        operations = session.judge.history.operations
        starts = [active.began for active in session.nemesis.begun if not active.fault.unseen_us]
        for start in reversed([0, *starts]):
            later = islice(operations, bisect_left(operations, start, key=lambda op: op.at), None)
            if key := next(
                (op.key for op in later if op.f not in READ_OPERATIONS and op.completion is OK and not op.no), ""
            ):
                return key
    return f"{workload.letter}0"


def _displayed_state(service: Service, replica: Strategy, key: str) -> State:
    """Return the replica's state of the key, or None if it reports none or does not store that key."""
    sequential = service.workload.sequential
    if not key:
        writes = (op for op in reversed(service.judge.history.operations) if op.f == WRITE)
        return next((op.value for op in writes if replica.copy_of(op.key)), sequential.initial)
    states = tuple(_stored_copy(service, replica, part) for part in _stored_keys(service, key))
    return states if len(states) > 1 else states[0]


def _stored_keys(service: Service, key: str) -> tuple[str, ...]:
    return service.workload.sequential.keys(service.workload.final, key, None)


def _stored_copy(service: Service, replica: Strategy, key: str) -> State:
    state = replica.copy_of(key)
    return None if state == service.workload.sequential.initial and not replica.keeps_every_key else state


def _states_differ(service: Service, key: str, state: State, other: State) -> bool:
    if len(_stored_keys(service, key)) > 1:  # compare only the parts that both replicas hold
        return any(None not in parts and parts[0] != parts[1] for parts in zip(state, other, strict=True))
    return bool(state != other)


def _legend_wordings(service: Service, key: str) -> tuple[str, ...]:
    subject = value_subject(service)
    if not key and subject not in ("order", "payment"):
        return (tr("display.legend-newest"),)
    if service.config.strategy.divides:
        subject = "share"
    author = service.level.debrief.nouns.people.get(POST)
    legend = tr(f"display.legend-{subject}", author=tr_prose(author) if author else tr("case.feed-author"))
    short = tr("display.legend", subject=legend)
    if _key_count(service) in (1, None):
        return (short,)
    return tr("display.legend-of-many", subject=legend, keys=_key_count(service)), short


def _replica_statuses(service: Service) -> dict[str, ReplicaStatus]:
    now = service.timeline.now
    operations = service.judge.history.operations
    asked: dict[str, list[Operation]] = defaultdict(list)  # newest first
    for op in takewhile(lambda op: op.at > now - STATUS_WINDOW_US, reversed(operations)):
        if op.asked and (op.completion is not None or op.at + op.deadline_us < now):
            asked[op.asked].append(op)
    has_reads = any(op.f in READ_OPERATIONS for op in operations)
    has_writes = any(op.f not in READ_OPERATIONS for op in operations)
    statuses = {name: _status_from_requests(ops, kinds=has_reads + has_writes) for name, ops in asked.items()}
    for charge in takewhile(lambda charge: charge.anomaly.at > now - STATUS_WINDOW_US, reversed(service.judge.charges)):
        name = operations[charge.anomaly.operations[0] - 1].asked
        if name and charge.price and statuses.get(name) is not ReplicaStatus.WRONG:
            statuses[name] = ReplicaStatus.STALE if charge.anomaly.kind in STALE_KINDS else ReplicaStatus.WRONG
    return statuses


def _status_from_requests(operations: list[Operation], *, kinds: int) -> ReplicaStatus:
    """Derive a status from a replica's latest requests, newest first. `kinds` is 2 if customers read and write."""
    reads = [response_status(op) for op in operations if op.f in READ_OPERATIONS][:STATUS_SAMPLE_SIZE]
    writes = [response_status(op) for op in operations if op.f not in READ_OPERATIONS][:STATUS_SAMPLE_SIZE]
    failure = ReplicaStatus.REFUSING if ResponseStatus.REFUSED in (*reads, *writes) else ReplicaStatus.SILENT
    for statuses, of_all, of_reads, of_writes in (
        (FAILURES, failure, ReplicaStatus.READS_FAILING, ReplicaStatus.WRITES_FAILING),
        ((ResponseStatus.LATE,), ReplicaStatus.LATE, ReplicaStatus.READS_LATE, ReplicaStatus.WRITES_LATE),
    ):
        hits_reads = _all_among(reads, statuses)
        hits_writes = _all_among(writes, statuses)
        if hits_reads + hits_writes == kinds:
            return of_all
        if hits_reads or hits_writes:
            return of_reads if hits_reads else of_writes
    return ReplicaStatus.ANSWERING if _all_among([*reads, *writes], (ResponseStatus.IN_TIME,)) else ReplicaStatus.IDLE


def _all_among(statuses: Sequence[ResponseStatus], wanted: Sequence[ResponseStatus]) -> bool:
    return bool(statuses) and all(result in wanted for result in statuses)
