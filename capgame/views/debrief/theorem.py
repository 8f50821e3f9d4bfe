"""One sentence that relates a run to the CAP theorem.

It is read from the run's history and from the links that were down. A partition is a time in which a link between
two running nodes was down. As in the theorem, only requests that reach a healthy node count against availability.
"""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from itertools import permutations

from capgame.game.headless import HeadlessRun
from capgame.game.results.schema import standing_anomalies
from capgame.game.scoring.refusals import ResponseStatus, response_status
from capgame.game.service import Service
from capgame.history.operation import OK, Operation
from capgame.i18n import ReasonCode, reason_code, tr
from capgame.moves import MoveKind
from capgame.nemesis.runner import ReachabilityChange
from capgame.sim.cluster import client_endpoint
from capgame.strategies.cap import CapLabel
from capgame.values.sequential import READ_OPERATIONS
from capgame.views.debrief.cap_labels import STRICT_MODELS, run_label
from capgame.views.shift.workload_state import spare_share


@dataclass(frozen=True, slots=True)
class _StablePeriod:
    """An interval of the run in which no link or node changed state."""

    begins: int
    ends: int
    change: ReachabilityChange

    def overlaps(self, operation: Operation) -> bool:
        return operation.at < self.ends and (operation.ended is None or operation.ended >= self.begins)

    def separates(self, nodes: Iterable[str]) -> bool:
        """Return whether a link is down between any two of these nodes that are running."""
        running = [node for node in nodes if node not in self.change.stopped]
        return any(pair in self.change.down for pair in permutations(running, 2))


def theorem_sentence(run: HeadlessRun) -> str:
    """Relate the run to the CAP theorem. With several products it is about the weakest one.

    If uptime cost most, and mostly by late answers or outside the partition, the theorem is no excuse.
    """
    periods = _stable_periods(run)
    partitions = [period for period in periods if period.separates(run.service.cluster.members)]
    if not partitions:
        return _describe_unpartitioned_run(run, periods)
    failed = [op for op in run.service.judge.offered if op.completion is not OK]
    uptime = run.result.uptime
    if uptime.points <= run.result.truth.points and "broken" not in run.result.contracts.values():
        if uptime.late > len(failed):
            return tr("tradeoff.mostly-late")
        if 2 * sum(not _overlaps_any(partitions, op) for op in failed) > uptime.offered - uptime.in_time:
            return tr("tradeoff.mostly-outside")
    return _describe_partitioned_run(run, periods, partitions)


def _stable_periods(run: HeadlessRun) -> list[_StablePeriod]:
    end = run.result.stopped_us or run.config.level.duration_us
    changes = [change for change in run.judged.nemesis.changes if change.at < end]
    ends = [*(change.at for change in changes[1:]), end]
    return [
        _StablePeriod(change.at, ends, change) for change, ends in zip(changes, ends, strict=False) if ends > change.at
    ]


def _overlaps_any(periods: Sequence[_StablePeriod], operation: Operation) -> bool:
    return any(period.overlaps(operation) for period in periods)


def _describe_partitioned_run(
    run: HeadlessRun, periods: Sequence[_StablePeriod], partitions: Sequence[_StablePeriod]
) -> str:
    service = run.service
    anomalies = standing_anomalies(run.result)
    operations = service.judge.history.operations
    requests = [op for op in service.judge.offered if _overlaps_any(partitions, op)]
    failed = [op for op in requests if op.completion is not OK]
    unanswered = [op for op in failed if not _missed_healthy_node(run, periods, op)]
    # A read just after the heal can miss a write that was made in the partition.
    wrong = any(any(_overlaps_any(partitions, operations[id_ - 1]) for id_ in found.operations) for found in anomalies)
    weak = service.judge.model not in STRICT_MODELS
    if wrong and unanswered:
        return tr("tradeoff.gave-up-both")
    if wrong:
        return tr("tradeoff.gave-up-consistency")
    if _was_routed_around(run, partitions, requests, failed):
        return tr("tradeoff.routed-around")
    if unanswered and all(reason_code(op.why) is ReasonCode.NO_SHARE for op in unanswered):
        left = any(spare_share(service, node) != 0 for node in service.cluster.copies)
        return tr("tradeoff.out-of-share" if left else "tradeoff.sold-out")
    if weak and not unanswered:
        return tr("tradeoff.unreached" if failed else "tradeoff.weak-and-available")
    if weak:
        label = run_label(service.config, run.result)
        return tr("tradeoff.gave-up-availability" if label is CapLabel.CP else "tradeoff.weak-and-stale")
    if not unanswered:
        return tr("tradeoff.unreached" if failed else "tradeoff.unharmed")
    return tr("tradeoff.gave-up-availability-wrong-outside" if anomalies else "tradeoff.gave-up-availability")


def _missed_healthy_node(run: HeadlessRun, periods: Sequence[_StablePeriod], operation: Operation) -> bool:
    """Whether the node was slow, or did not reply while it was stopped or its link to the customer was bad."""
    customer = client_endpoint(operation.group)
    node = operation.asked
    faults = [
        active for at in (operation.at, operation.ended or operation.at) for active in run.judged.nemesis.holding(at)
    ]
    if any(node in active.slowed_nodes for active in faults):
        return True
    if operation.why:
        return False
    links = (customer, node), (node, customer)
    changes = (period.change for period in periods if period.overlaps(operation))
    if any(node in change.stopped or any(link in change.down for link in links) for change in changes):
        return True
    return any(link in active.degraded_links for active in faults for link in links)


def _was_routed_around(
    run: HeadlessRun,
    partitions: Sequence[_StablePeriod],
    requests: Sequence[Operation],
    unanswered: Sequence[Operation],
) -> bool:
    """Whether, once a `route` had taken effect, all requests went to connected nodes and were answered."""
    records = run.session.operator.records
    for routed_at in (record.due for record in records if record.done and record.move.verb == MoveKind.ROUTE):
        later = [op for op in requests if op.at > routed_at]
        if not later or any(op.at > routed_at for op in unanswered):
            continue
        if not any(period.separates(_nodes_asked(op for op in later if period.overlaps(op))) for period in partitions):
            return True
    return False


def _nodes_asked(operations: Iterable[Operation]) -> list[str]:
    return list(dict.fromkeys(op.asked for op in operations if op.asked))


def _describe_unpartitioned_run(run: HeadlessRun, periods: Sequence[_StablePeriod]) -> str:
    result = run.result
    service = run.service
    links = (pair for fault in run.judged.nemesis.begun for pair in fault.degraded_links)
    if any(all(end in service.cluster.members for end in pair) for pair in links):
        return tr("tradeoff.bad-link")
    if any(node in period.change.stopped for period in periods for node in service.cluster.members):
        return tr("tradeoff.stopped")
    if not run.judged.nemesis.begun:
        if result.uptime.late and _is_late_by_distance(service):
            return tr("tradeoff.paid-in-latency")
        if result.anomalies and service.config.strategy.model(service.config.knobs) != "linearizable":
            return tr("tradeoff.paid-in-consistency")
    return tr("tradeoff.no-partition")


def _is_late_by_distance(service: Service) -> bool:
    """Return whether replica distances alone would make some late request miss its deadline."""
    config = service.config
    geography = service.cluster.geography
    late = (op for op in service.judge.offered if response_status(op) is ResponseStatus.LATE)
    kinds = dict.fromkeys((op.group, "read" if op.f in READ_OPERATIONS else "write", op.deadline_us) for op in late)
    try:
        return any(
            geography.client_rtt_us[group, group]
            <= deadline_us
            < config.strategy.good_day(geography, config.knobs, group, f).total_us
            for group, f, deadline_us in kinds
        )
    except NotImplementedError:
        return False
