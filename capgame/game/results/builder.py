"""Builds the `RunResult` of a session."""

from __future__ import annotations

from collections import Counter
from collections.abc import Mapping, Sequence

from capgame.checkers.anomaly import Anomaly, AnomalyKind
from capgame.game.attribution import DiskLoss, disk_losses
from capgame.game.availability import availability_bounds
from capgame.game.operator.console import MoveRecord
from capgame.game.results.dirty_reads import find_dirty_reads
from capgame.game.results.faults import played_fault
from capgame.game.results.latency import latency_result
from capgame.game.results.schema import (
    RESULT_FORMAT,
    RULES_VERSION,
    BoundShares,
    DirtyRead,
    LevelIdentity,
    MoveResult,
    ProductResult,
    RunResult,
    TimelineRow,
    TruthResult,
    UptimeResult,
    WrongAnswer,
    worst_product_index,
)
from capgame.game.results.takeovers import list_takeovers
from capgame.game.scoring.bounds import AvailabilityBounds
from capgame.game.scoring.budgets import DECIMAL_CONTEXT, ZERO, ErrorBudget, to_json_number
from capgame.game.scoring.judge import MISSING_DATA_KINDS, Charge
from capgame.game.scoring.meters import OperationCounts
from capgame.game.scoring.refusals import group_refusals
from capgame.game.service import Service
from capgame.game.session import Session
from capgame.levels.scenarios import cause_name, is_cause_forced
from capgame.sim.moves import MoveStatus
from capgame.values.units import SECOND_US, WHOLE_PPM


def build_result(session: Session, settled: Session | None = None) -> RunResult:
    """Return the result of a settled session.

    For a run that was stopped early, pass as `settled` a second session that was settled at the same time. It supplies
    the scores, and the outcome is pending.
    """
    session.shared_state.report()
    judged = settled or session
    products = tuple(_product_result(judged, service, ended=judged is session) for service in judged.services)
    index = worst_product_index(products)
    worst, service = products[index], judged.services[index]
    trace = session.timeline.trace
    has_digest = not (trace.wanted and any(service.skipped_final_reads for service in session.services))
    until, events = session.timeline.recorded
    return RunResult(
        format=RESULT_FORMAT,
        rules=RULES_VERSION,
        level=LevelIdentity(session.level.id, session.level.hash, session.level.title),
        seed=session.config.seed,
        offer=session.config.offer.name,
        strategy=worst.strategy,
        knobs=session.config.knob_texts,
        moves=tuple(map(_move_result, session.operator.records)),
        outcome=worst.outcome,
        stars=worst.stars,
        score=worst.score,
        products=products if len(products) > 1 else (),
        uptime=worst.uptime,
        truth=worst.truth,
        contracts=worst.contracts,
        counts=worst.counts,
        anomalies=worst.anomalies,
        refusals=worst.refusals,
        timeline=worst.timeline,
        digest=trace.digest if has_digest else "",
        history_digest=trace.history_digest,
        digests=tuple(trace.digests) if has_digest else (),
        events=events,
        virtual_s=until / SECOND_US,
        uncharged=worst.uncharged,
        waived=worst.waived,
        ledger=worst.ledger,
        takeovers=list_takeovers(judged, service, min(until, session.duration)),
        latency=worst.latency,
        cause=cause_name(session.level, session.config.seed),
        cause_forced=is_cause_forced(session.level, session.config.seed),
        outcomes=worst.outcomes,
        faults=tuple(
            played_fault(session, active) for active in session.nemesis.begun if session.should_report(active)
        ),
        declined_failovers=tuple(service.cluster.evidence.declined_failovers),
    )


def _product_result(session: Session, service: Service, *, ended: bool) -> ProductResult:
    config = service.config
    judge = service.judge
    tally = judge.meters.tally
    offered = judge.offered
    bounds = availability_bounds(session, service, offered)
    return ProductResult(
        name=service.name,
        offer=config.offer.name,
        strategy=config.strategy.id,
        knobs={name: config.declared_knobs[name].show(value) for name, value in config.listed_knobs.items()},
        outcome=tally.outcome(ended),
        stars=tally.stars,
        score=tally.score,
        uptime=_uptime_result(tally.uptime, judge.meters.totals(), bounds),
        truth=_truth_result(tally.truth, judge.answered),
        contracts={name: "kept" if kept else "broken" for name, kept in tally.contracts.items()},
        counts=_count_kinds(judge.distinct_charges),
        anomalies=_wrong_answers(session, service),
        refusals=group_refusals(offered, bounds.lowest, service.workload.plural),
        timeline=tuple(_timeline_row(second) for second in judge.meters.seconds()),
        uncharged={str(AnomalyKind.FALSE_DECLINE): len(judge.free_declines)} if judge.free_declines else {},
        waived=_count_kinds([charge for charge in judge.distinct_charges if charge.refunded]),
        ledger=judge.ledger.totals,
        outcomes={group: judge.meters.outcomes.times(group) for group in service.clients},
        latency=latency_result(offered, service.cluster.geography.groups),
    )


def _count_kinds(charges: Sequence[Charge]) -> dict[str, int]:
    counts = Counter([charge.anomaly.kind for charge in charges])
    return {str(kind): counts[kind] for kind in sorted(counts)}


def _move_result(record: MoveRecord) -> MoveResult:
    status = (
        MoveStatus.REFUSED if record.fate is MoveStatus.FAILED else record.fate
    )  # results do not distinguish the two
    return MoveResult(record.at, record.move.text, status, record.why)


def _uptime_result(budget: ErrorBudget, totals: OperationCounts, bounds: AvailabilityBounds) -> UptimeResult:
    return UptimeResult(
        value=_achieved_share(budget),
        slo=budget.slo_ppm / WHOLE_PPM,
        points=budget.points,
        spent=to_json_number(budget.spent),
        budget=to_json_number(budget.size),
        offered=totals.offered,
        in_time=totals.in_time,
        late=totals.late,
        refused=totals.refused,
        unanswered=totals.unanswered,
        ceilings=BoundShares(
            majority=None if bounds.majority is None else bounds.share(bounds.majority),
            one_history=bounds.share(bounds.one_history),
            any_replica=bounds.share(bounds.any_replica),
        ),
    )


def _achieved_share(budget: ErrorBudget) -> float:
    """Return the weighted share of operations served in time. For a stopped run, assume that the rest are served."""
    kept = max(ZERO, DECIMAL_CONTEXT.subtract(budget.offered, budget.spent))
    return float(kept) / float(budget.offered) if budget.offered else 1.0


def _truth_result(budget: ErrorBudget, answered: int) -> TruthResult:
    return TruthResult(
        value=budget.value_ppm / WHOLE_PPM,  # floored to ppm, unlike uptime; the JSON format keeps this
        slo=budget.slo_ppm / WHOLE_PPM,
        points=budget.points,
        spent=to_json_number(budget.spent),
        budget=to_json_number(budget.size),
        answered=answered,
        charged=to_json_number(budget.spent),
    )


def _wrong_answers(session: Session, service: Service) -> tuple[WrongAnswer, ...]:
    disks, dirty_reads = disk_losses(session.nemesis), find_dirty_reads(service)
    answers = (
        _wrong_answer(charge, _harm_time_us(service, charge.anomaly, disks), dirty_reads)
        for charge in service.judge.distinct_charges
    )
    return tuple(sorted(answers, key=lambda answer: (answer.at_us, answer.operations[0])))


def _wrong_answer(charge: Charge, at_us: int, dirty_reads: Mapping[Anomaly, DirtyRead]) -> WrongAnswer:
    anomaly = charge.anomaly
    return WrongAnswer(
        anomaly.kind,
        at_us,
        to_json_number(charge.price),
        tuple(anomaly.operations),
        tuple(anomaly.nodes),
        anomaly.sentence,
        refunded=charge.refunded,
        dirty_read=dirty_reads.get(anomaly) if dirty_reads else None,
    )


def _harm_time_us(service: Service, anomaly: Anomaly, disks: Sequence[DiskLoss]) -> int:
    """Return when the harm happened.

    What the final check found is dated by its update. A lost update is dated by the first failover or loss of a disk
    that can have discarded it, if there was one.
    """
    if anomaly.at < service.timeline.recorded[0]:
        return anomaly.at
    op = service.judge.history.operations[anomaly.operations[0] - 1]
    answered = op.at if op.ended is None else op.ended
    if anomaly.kind not in MISSING_DATA_KINDS or op.no:
        return answered
    failovers = [change.at for change in service.cluster.takeovers if change.node != op.node]
    wipes = [loss.at for loss in disks if loss.node == op.node and loss.since <= answered]
    return min((at for at in (*failovers, *wipes) if at >= answered), default=answered)


def _timeline_row(row: OperationCounts) -> TimelineRow:
    return TimelineRow(
        row.second, row.offered, row.in_time, row.late, row.refused, row.unanswered, row.wrong, waived=row.waived
    )
