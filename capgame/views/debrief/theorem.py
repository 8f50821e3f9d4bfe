"""One sentence that relates a run to the CAP theorem, and one customer whom the run failed.

Both are read from the run's history and from the links that were down. A partition is a time in which a link between
two running nodes was down. As in the theorem, only requests that reach a healthy node count against availability.
"""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from itertools import permutations

from capgame.checkers.anomaly import AnomalyKind
from capgame.checkers.contracts import CONTRACTS
from capgame.checkers.messages.phrases import session_name
from capgame.game.headless import HeadlessRun
from capgame.game.results.schema import RunResult, WrongAnswer
from capgame.game.scoring.refusals import ResponseStatus, response_status
from capgame.game.service import Service
from capgame.history.operation import OK, Operation
from capgame.i18n import ReasonCode, join_clauses, reason_code, region_name, tr, tr_reason
from capgame.moves import MoveKind
from capgame.nemesis.runner import ReachabilityChange
from capgame.sim.cluster import client_endpoint
from capgame.strategies.cap import CapLabel
from capgame.strategies.knob import FailureMode
from capgame.values.sequential import READ_OPERATIONS
from capgame.values.units import format_clock, format_ms
from capgame.views.debrief.cap_labels import STRICT_MODELS, run_label
from capgame.views.shift.workload_state import spare_share
from capgame.views.wording.anomalies import anomaly_name

CUSTOMER_MESSAGE_IDS = {
    AnomalyKind.STALE_READ: "tradeoff.customer-stale",
    AnomalyKind.NEW_OLD_INVERSION: "tradeoff.customer-inversion",
    AnomalyKind.OVERSOLD: "tradeoff.customer-oversold",
    AnomalyKind.LOST_WRITE: "tradeoff.customer-lost",
    AnomalyKind.LOST_ADD: "tradeoff.customer-lost",
    AnomalyKind.LOST_SEAT: "tradeoff.customer-lost",
    AnomalyKind.RESURRECTED_ITEM: "tradeoff.customer-resurrected",
    AnomalyKind.LEAK: "tradeoff.customer-leak",
}


@dataclass(frozen=True, slots=True)
class CustomerExample:
    sentence: str
    harm: FailureMode
    evidence: str = ""  # for a wrong answer, in the checker's words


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

    Late answers come first if they were the largest cost. A sentence follows if most failures came outside the
    partition. The theorem is no excuse for either.
    """
    periods = _stable_periods(run)
    partitions = [period for period in periods if period.separates(run.service.cluster.members)]
    if not partitions:
        return _describe_unpartitioned_run(run, periods)
    sentence = _describe_partitioned_run(run, periods, partitions)
    failed = [op for op in run.service.judge.offered if op.completion is not OK]
    outside = sum(not _overlaps_any(partitions, op) for op in failed)
    if outside > len(failed) - outside:
        sentence = tr("tradeoff.and-outside", sentence=sentence, count=outside)
    uptime = run.result.uptime
    if uptime.late > len(failed) and uptime.points <= run.result.truth.points:
        return tr("summary.mostly-late", count=uptime.late, sentence=sentence)
    return sentence


def failed_customer(run: HeadlessRun) -> CustomerExample:
    """Return an example of what cost the run most, from a partition if there is one."""
    result = run.result
    service = run.service
    partitions = [period for period in _stable_periods(run) if period.separates(service.cluster.members)]
    operations = service.judge.history.operations
    if answers := _worst_wrong_answers(result):
        during = (answer for answer in answers if _overlaps_any(partitions, operations[answer.operations[0] - 1]))
        answer = next(during, answers[0])
        operation = operations[answer.operations[0] - 1]
        sentence = tr(
            CUSTOMER_MESSAGE_IDS.get(answer.kind, "tradeoff.customer-wrong"), kind=anomaly_name(answer.kind, 1),
            node=operation.node or operation.asked, **_customer_params(service, operation),
        )  # fmt: skip
        if service.level.show is not None:  # such a level never shows sessions and keys; its case is the evidence
            return CustomerExample(sentence, FailureMode.WRONG)
        evidence = tr("tradeoff.evidence", client=session_name(operation), evidence=answer.sentence)
        return CustomerExample(sentence, FailureMode.WRONG, evidence)
    if not result.refusals:
        strict = service.judge.model in STRICT_MODELS
        return CustomerExample(
            tr("tradeoff.customer-none" if strict else "tradeoff.customer-none-weak"), FailureMode.NONE
        )
    cause = result.refusals[0]
    operation = next(
        op
        for op in service.judge.offered
        if (op.at, op.group, response_status(op)) == (cause.first_us, cause.group, cause.fate)
    )
    return CustomerExample(_describe_unserved_customer(service, operation), FailureMode.UNANSWERED)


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
    anomalies = run.result.anomalies
    operations = service.judge.history.operations
    requests = [op for op in service.judge.offered if _overlaps_any(partitions, op)]
    failed = [op for op in requests if op.completion is not OK]
    unanswered = [op for op in failed if not _missed_healthy_node(run, periods, op)]
    # A read just after the heal can miss a write that was made in the partition.
    wrong = sum(any(_overlaps_any(partitions, operations[id_ - 1]) for id_ in found.operations) for found in anomalies)
    counts = {
        "unanswered": tr("tradeoff.unanswered", count=len(unanswered)),
        "wrong": tr("tradeoff.wrong", count=wrong),
        "run": _sentence_subject(service),
    }
    weak = service.judge.model not in STRICT_MODELS
    if wrong and unanswered:
        return tr("tradeoff.gave-up-both", **counts)
    if wrong:
        return tr("tradeoff.weak-and-wrong" if weak else "tradeoff.gave-up-consistency", **counts)
    if _was_routed_around(run, partitions, requests, failed):
        return tr("tradeoff.routed-around")
    if unanswered and all(reason_code(op.why) is ReasonCode.NO_SHARE for op in unanswered):
        left = any(spare_share(service, node) != 0 for node in service.cluster.copies)
        return tr("tradeoff.out-of-share" if left else "tradeoff.sold-out", **counts)
    if weak and not unanswered:
        return tr("tradeoff.weak-and-available")
    if weak:
        label = run_label(service.config, run.result)
        return tr("tradeoff.weak-and-unanswered" if label is CapLabel.CP else "tradeoff.weak-and-stale", **counts)
    if not unanswered:
        return tr("tradeoff.unreached" if failed else "tradeoff.unharmed")
    return tr("tradeoff.gave-up-availability-wrong-outside" if anomalies else "tradeoff.gave-up-availability", **counts)


def _sentence_subject(service: Service) -> str:
    product = service.config.product
    return tr("tradeoff.this-product", product=product) if product else tr("tradeoff.this-run")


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
    unanswered = result.uptime.refused + result.uptime.unanswered
    late = result.uptime.late
    costs = {"unanswered": unanswered, "late": late, "wrong": len(result.anomalies)}
    wrong_cost_most = result.truth.points < result.uptime.points
    order = sorted(costs, key=lambda name: ((name == "wrong") != wrong_cost_most, -costs[name]))
    cost = join_clauses([tr(f"tradeoff.{name}", count=costs[name]) for name in order if costs[name]])
    links = (pair for fault in run.judged.nemesis.begun for pair in fault.degraded_links)
    if any(all(end in service.cluster.members for end in pair) for pair in links):
        return tr("tradeoff.bad-link-and-cost", cost=cost) if cost else tr("tradeoff.bad-link")
    if any(node in period.change.stopped for period in periods for node in service.cluster.members):
        return tr("tradeoff.stopped-and-cost", cost=cost) if cost else tr("tradeoff.stopped")
    if not run.judged.nemesis.begun:
        if late and _is_late_by_distance(service):
            return tr("tradeoff.paid-in-latency", late=tr("tradeoff.late", count=late))
        if result.anomalies and service.config.strategy.model(service.config.knobs) != "linearizable":
            return tr("tradeoff.paid-in-consistency", wrong=tr("tradeoff.wrong", count=len(result.anomalies)))
    return tr("tradeoff.no-partition-and-cost", cost=cost) if cost else tr("tradeoff.no-partition")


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


def _worst_wrong_answers(result: RunResult) -> list[WrongAnswer]:
    """Return the wrong answers of the kind that broke a contract or cost most; none if unserved requests cost more."""
    by_kind = result.by_kind
    broken = [kind for name, state in result.contracts.items() if state == "broken" for kind in CONTRACTS[name]]
    for kind in broken:
        if kind in by_kind:
            return by_kind[kind]
    if result.refusals and result.uptime.points <= result.truth.points:
        return []
    return max(by_kind.values(), key=lambda answers: sum(answer.price for answer in answers), default=[])


def _customer_params(service: Service, operation: Operation) -> dict[str, str]:
    at = format_clock(operation.at, tenths=False)
    return {"at": at, "group": region_name(operation.group), "request": service.workload.noun(operation.f)}


def _describe_unserved_customer(service: Service, operation: Operation) -> str:
    params = _customer_params(service, operation)
    took = format_ms((operation.ended or operation.at) - operation.at)
    match response_status(operation):
        case ResponseStatus.REFUSED:
            return tr("tradeoff.customer-refused", why=tr_reason(operation.why), **params)
        case ResponseStatus.LATE:
            return tr("tradeoff.customer-late", took=took, deadline=format_ms(operation.deadline_us), **params)
        case _:
            return tr("tradeoff.customer-unanswered", took=took, **params)
