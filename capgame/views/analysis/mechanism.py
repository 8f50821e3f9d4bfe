"""Explains, in a sentence or two, what happened inside the cluster to produce an impact."""

from __future__ import annotations

from collections import Counter
from collections.abc import Mapping, Sequence
from typing import NamedTuple

from capgame.account.evidence import RunEvidence
from capgame.checkers.anomaly import Anomaly, AnomalyKind
from capgame.checkers.events import took_effect
from capgame.game.headless import HeadlessRun
from capgame.game.results.schema import DirtyRead
from capgame.game.scoring.refusals import ResponseStatus, describe_refusal, measure_lateness, response_status
from capgame.game.service import Service
from capgame.history.operation import Operation
from capgame.i18n import capitalize, join_names, join_sentences, region_name, tr
from capgame.moves import MoveKind
from capgame.sim.clients import RequestClients
from capgame.sim.cluster import client_endpoint
from capgame.sim.evidence import Sighting
from capgame.values.sequential import READ_OPERATIONS
from capgame.values.units import format_clock, format_duration
from capgame.views.analysis.claims import DirtyReadsBehind, MechanismAtWork, Statement, join_statements
from capgame.views.analysis.impacts import Impact
from capgame.views.wording.anomalies import name_operations, stores_only_totals
from capgame.views.wording.dirty_reads import name_nodes, summarize_dirty_reads
from capgame.views.wording.refusals import name_time_limit

MOSTLY_TENTHS = 8  # "mostly" means at least 8 in 10
MECHANISM_ONE_IN = 3  # a mechanism is named if it explains at least 1/3 of the wrong answers
MAX_ANOMALIES_EXAMINED = 60  # evenly spaced
MIN_OPERATIONS = 10  # the smallest sample that supports a statement about operations


class TimeSpan(NamedTuple):
    """The interval in which most of an impact happened."""

    start_us: int
    end_us: int


def was_reachable(run: HeadlessRun, group: str, node: str, span: TimeSpan) -> bool:
    """Return whether the node ran and could exchange messages with the group's clients throughout the span."""
    client = client_endpoint(group)
    changes = run.judged.nemesis.changes
    ends = [change.at for change in changes[1:]] + [span.end_us + 1]
    during = [
        change for change, end in zip(changes, ends, strict=True) if change.at <= span.end_us and end > span.start_us
    ]
    return not any({(client, node), (node, client)} & change.down or node in change.stopped for change in during)


OBSERVATION_IDS = {  # what was seen, for when no mechanism applies; {by} names the nodes
    AnomalyKind.STALE_READ: "harm.stale-read.how",
    AnomalyKind.FALSE_DECLINE: "harm.stale-read.how",
    AnomalyKind.NEW_OLD_INVERSION: "harm.new-old-inversion.how",
    AnomalyKind.PHANTOM_READ: "harm.phantom-read.how",
    AnomalyKind.DOUBLE_ADD: "harm.double-add.how",
    AnomalyKind.RESURRECTED_ITEM: "harm.resurrected-item.how",
    AnomalyKind.OVERSOLD: "harm.oversold.how",
    AnomalyKind.NO_SEAT: "harm.oversold.how",
    AnomalyKind.REFUND: "harm.refund.how",
    AnomalyKind.OVERDRAFT: "harm.overdraft.how",
    AnomalyKind.MONEY_MADE: "harm.money-made.how",
    AnomalyKind.MONEY_LOST: "harm.money-lost.how",
    AnomalyKind.DOUBLE_CHARGE: "harm.double-charge.how",
    AnomalyKind.DOUBLE_EXECUTION: "harm.double-execution.how",
    AnomalyKind.LEAK: "harm.leak.how",
    AnomalyKind.LOST_OWN_WRITE: "harm.lost-own-write.how",
    AnomalyKind.WENT_BACK: "harm.went-back.how",
}


def explain_impact(run: HeadlessRun, impact: Impact) -> str:
    """Return a sentence or two on how the cluster produced the impact, or else on what was seen."""
    service = run.service
    if not impact.is_wrong_answer:
        reason = describe_overlong_jobs(service) or _explain_unserved(service, impact)
        return join_sentences(reason, _explain_sticky_clients(run, impact))
    if impact.kind == AnomalyKind.SPLIT_BRAIN:
        return _explain_split_brain(service, impact)
    return name_mechanisms(run, impact) or _describe_wrong_answers(service, impact)


def name_mechanisms(run: HeadlessRun, impact: Impact) -> Statement:
    """Describe each mechanism that accounts for a good part of the wrong answers; empty if there is none."""
    evidence = RunEvidence(run.judged, run.service)
    sample = impact.anomalies[:: -(-impact.count // MAX_ANOMALIES_EXAMINED)]
    by_name: dict[str, list[Sighting]] = {}
    for mechanism, sighting in filter(None, map(evidence.explain, sample)):
        by_name.setdefault(mechanism.name, []).append(sighting)
    notable = [name for name, sightings in by_name.items() if MECHANISM_ONE_IN * len(sightings) >= len(sample)]
    notable.sort(key=lambda name: -len(by_name[name]))
    sentences = [_describe_mechanism(run.service, impact, name, by_name[name]) for name in notable]
    dirty = {anomaly: evidence.dirty_reads[anomaly] for anomaly in impact.anomalies if anomaly in evidence.dirty_reads}
    if MECHANISM_ONE_IN * len(dirty) >= impact.count:
        sentences.insert(0 if 2 * len(dirty) >= impact.count else 1, _describe_dirty_reads(run.service, dirty))
    return join_statements(*sentences[:2])


def _describe_dirty_reads(service: Service, dirty: Mapping[Anomaly, DirtyRead]) -> Statement:
    causes = {anomaly.operations[0]: cause for anomaly, cause in dirty.items()}
    later = name_nodes(service.judge.history.operations[number - 1].node for number in causes)
    text = tr("mechanisms.dirty-read", fact=summarize_dirty_reads(causes.values()), count=len(causes), by=later)
    return Statement(text, DirtyReadsBehind.of(service.name, causes))


def _describe_mechanism(service: Service, impact: Impact, name: str, sightings: Sequence[Sighting]) -> Statement:
    node = Counter(sighting.node for sighting in sightings).most_common(1)[0][0]
    # The commonest details, since a knob may have been tuned on the way.
    candidates = [dict(sighting.details) for sighting in sightings if sighting.node == node]
    details = max(candidates, key=candidates.count)
    if isinstance(at_us := details.pop("at_us", None), int):
        details["at"] = format_clock(at_us, tenths=False)
    by = _name_main_nodes([sighting.node for sighting in sightings])
    text = tr(f"mechanisms.{name}", node=node, by=by, **details)
    return Statement(text, MechanismAtWork(service.name, name, impact.anomaly_kinds, node))


def _describe_wrong_answers(service: Service, impact: Impact) -> str:
    by = _name_main_nodes([op.node for op in impact.operations if op.node])
    if impact.kind in OBSERVATION_IDS:
        return tr(OBSERVATION_IDS[AnomalyKind(impact.kind)], by=by)
    if len(impact.anomalies[0].nodes) > 1:  # replicas that diverged, with no single write to blame
        return tr("summary.copies-differ")
    what = name_operations(impact.operations, service.workload.plural)
    if stores_only_totals(service):
        return tr("summary.sum-short", what=what)
    return tr("summary.no-copy-left", by=by, what=what)


def describe_overlong_jobs(service: Service) -> str:
    """Say that a lock is held for longer than a job's deadline, or return "" if it is not."""
    deadline_us = max(service.level.deadline_us.values())
    if service.workload.hold_us < deadline_us:
        return ""
    hold, deadline = format_duration(service.workload.hold_us), format_duration(deadline_us)
    return tr("mechanisms.overlong-job", hold=hold, deadline=deadline)


def _explain_split_brain(service: Service, impact: Impact) -> str:
    """Name both primaries of the first split brain, and count what the replaced one acknowledged."""
    anomaly = impact.anomalies[0]
    operations = service.judge.history.operations
    (old, new) = anomaly.nodes
    first = operations[anomaly.operations[0] - 1]
    leaderships = service.cluster.reigns
    epoch = next(
        leadership.epoch
        for leadership in reversed(leaderships)
        if leadership.node == old and leadership.at <= anomaly.at
    )
    took_over = max(leadership.at for leadership in leaderships if leadership.node == new and leadership.at < first.at)
    leads_again = min(
        (leadership.at for leadership in leaderships if leadership.node == old and leadership.epoch > epoch),
        default=service.timeline.now,
    )
    updates = [
        op
        for op in operations
        if op.node == old and op.f not in READ_OPERATIONS and took_effect(op) and took_over < op.at <= leads_again
    ]
    what = name_operations(updates, service.workload.noun if len(updates) == 1 else service.workload.plural)
    at = format_clock(took_over, tenths=False)
    return tr("summary.two-primaries", rival=new, at=at, by=old, count=len(updates), what=what)


def _explain_unserved(service: Service, impact: Impact) -> str:
    """Describe the commonest reason why the requests were not served."""
    reasons: dict[tuple[ResponseStatus, str], list[Operation]] = {}
    for op in impact.operations:
        status = response_status(op)
        reasons.setdefault((status, "" if status is ResponseStatus.LATE else op.why), []).append(op)
    (status, why), ops = max(reasons.items(), key=lambda reason: len(reason[1]))
    if status is not ResponseStatus.LATE:
        subject = tr(
            "summary.theirs", group=region_name(impact.kind), what=name_operations(ops, service.workload.plural)
        )
        return describe_refusal(status, name_time_limit(why, service.config.knobs), capitalize(subject), ops)
    *_, late_ops = measure_lateness(ops)  # the list of causes has the median and the deadline
    took = max((op.ended or op.at) - op.at for op in late_ops) // 1000
    what = name_operations(late_ops, service.workload.plural)
    return tr("summary.late", group=region_name(impact.kind), what=what, took=took)


def _explain_sticky_clients(run: HeadlessRun, impact: Impact) -> str:
    """Explain that a group kept asking one refusing node although it could reach others; "" if it did not.

    A group that the player routed is never described this way.
    """
    service = run.service
    since = impact.decile_us(5)
    until = impact.decile_us(9)
    refused = Counter(
        op.asked for op in impact.operations if op.asked and response_status(op) is ResponseStatus.REFUSED
    )
    clients = service.clients.get(impact.kind)
    moves = [played.move for played in run.result.moves_done]
    if not isinstance(clients, RequestClients) or any(
        move.verb == MoveKind.ROUTE and move.args[0] == impact.kind for move in moves
    ):
        return ""
    for node, count in refused.most_common(1):
        requests = [op for op in service.judge.offered if op.group == impact.kind and since <= op.at <= until]
        refused_here = sum(op.asked == node and response_status(op) is ResponseStatus.REFUSED for op in requests)
        others = [name for name in clients.home if name != node and not service.cluster.machines[name].drained]
        others = [name for name in others if was_reachable(run, impact.kind, name, TimeSpan(since, until))]
        if (
            others
            and 2 * count > impact.count
            and 10 * refused_here >= MOSTLY_TENTHS * len(requests) >= MOSTLY_TENTHS * MIN_OPERATIONS
        ):
            return tr("summary.stuck", node=node, percent=100 * refused_here // len(requests))
    return ""


def _name_main_nodes(nodes: Sequence[str]) -> str:
    """Name the one or two nodes that account for most entries; otherwise say how many nodes there were."""
    counts = Counter(nodes)
    main = [node for node, count in counts.most_common() if 5 * count >= len(nodes)]
    return join_names(sorted(main)) if 0 < len(main) < 3 else tr("common.nodes", count=len(counts))
