"""Advice on what to look for next time: a question or a direction, with the fact that prompts it.

Each piece comes with ways to follow it, using the moves, knobs and offers that the level allows, and is given only if a
replay of one of them goes better. The helpers yield from most to least informative, and the first one is used. The
player should find the answer unaided, so a move's arguments are never named.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace

from capgame.game.config import configure_run
from capgame.game.headless import HeadlessRun, RunChoices
from capgame.game.results.schema import MoveResult, RunResult
from capgame.game.scoring.bounds import AvailabilityBound
from capgame.game.scoring.budgets import RunOutcome
from capgame.game.scoring.judge import Judge
from capgame.game.scoring.refusals import ResponseStatus, measure_lateness, response_status
from capgame.game.service import Service
from capgame.history.operation import Completion, Operation
from capgame.i18n import Reason, ReasonCode, join_sentences, reason_code, region_name, tr
from capgame.levels.level import Level
from capgame.levels.reference_plays import winning_plays
from capgame.levels.sections.plays import moves_for_cause
from capgame.moves import MoveKind
from capgame.moves.parser import parse_move
from capgame.nemesis.runner import ActiveFault
from capgame.sim.group import SHED_REASON
from capgame.strategies.knob import FailureMode, Knob
from capgame.values.page_instants import resolve_page_instant
from capgame.values.sequential import READ_OPERATIONS
from capgame.values.units import SECOND_US, format_clock, format_duration
from capgame.views.analysis.best_run import best_known_run, effective_moves
from capgame.views.analysis.claims import BetterChoices, Effect, MoveEffect, Statement, join_statements
from capgame.views.analysis.evidence import RunEvidence
from capgame.views.analysis.impacts import Impact
from capgame.views.analysis.mechanism import (
    MIN_OPERATIONS,
    MOSTLY_TENTHS,
    SIGNIFICANT_ONE_IN,
    TimeSpan,
    describe_overlong_jobs,
    was_reachable,
)
from capgame.views.analysis.move_review import describe_move, has_no_known_win, winning_plays_tonight
from capgame.views.analysis.trials import MAX_TRIALS, Trials, earliest_move_time, goes_better
from capgame.views.debrief.ending import describe_losing_interval
from capgame.views.debrief.offer_advice import explain_unwinnable_offer
from capgame.views.shift.workload_state import spare_share

OUTLIVED_FAULT_US = 5 * SECOND_US  # trouble that lasts this long after its fault ended is sustaining itself
MAX_ALTERNATIVES = 2  # nodes or knob values tried for one piece of advice

SHED_HEADROOM = 0.6  # shedding aims at this share of a node's capacity, because replication needs the rest
FULL_SHED_US = 2 * SECOND_US  # long enough for the queues and retries to drain


def advice_for_impact(
    run: HeadlessRun,
    impact: Impact,
    faults: Sequence[ActiveFault] = (),
    *,
    routing: bool = True,
    replays: int = MAX_TRIALS,
) -> str:
    """Return one or two sentences of advice, or "". Pass `routing=False` if routing is known not to be the fix.

    `replays` limits the trials.
    """
    trials = Trials(run.config.level, run.result, replays)
    since = max([impact.decile_us(1), *(active.began for active in faults if active.began <= impact.decile_us(9))])
    span = TimeSpan(since, max(since, impact.decile_us(9)))
    if impact.is_wrong_answer:
        return next(_wrong_answer_advice(run, trials, impact, span, routing=routing), "")
    return next(_unserved_advice(run, trials, impact, span, faults, routing=routing), "")


def general_advice(level: Level, result: RunResult) -> str:
    """Point to a move of the best known run or, in a level without a winning play, to another offer; else ""."""
    if not winning_plays(level):
        trials = Trials(level, result, 1)
        others = sorted(level.offers, key=lambda offer: offer.strategy != result.strategy)
        for name in (offer.name for offer in others if offer.name != result.offer):
            advice = tr("advice.other-offer", offer=name)
            if confirmed := next(trials.confirm(advice, [RunChoices(name, result.seed)]), ""):
                return confirmed
        return ""
    best = best_known_run(level, result.seed)
    if best is None or best.result.offer != result.offer or not goes_better(best.result, result):
        return ""
    made = {played.move.verb for played in result.moves_done}  # membership tests only
    for played in effective_moves(best.result):
        if played.move.verb not in made:
            advice = tr("advice.other-verb", verb=tr("common.quoted", move=played.move.verb))
            return Statement(advice, BetterChoices(RunChoices.of_result(best.result, level)))
    return ""


def advice_from_result(level: Level, result: RunResult) -> str:
    """Return where to start after a loss, using only the result, because few players wait for the reruns."""
    if result.outcome is not RunOutcome.LOST:
        return ""
    if has_no_known_win(level, result.offer):
        return explain_unwinnable_offer(result)
    if "broken" in result.contracts.values():
        return tr("advice.start-with-contract")
    return join_statements(interval, tr("advice.start-there")) if (interval := describe_losing_interval(result)) else ""


def _unserved_advice(
    run: HeadlessRun, trials: Trials, impact: Impact, span: TimeSpan, faults: Sequence[ActiveFault], *, routing: bool
) -> Iterator[str]:
    """Yield each piece of advice that applies to unserved requests, most informative first."""
    service = run.service
    group = region_name(impact.kind)
    if describe_overlong_jobs(service):
        return
    yield from _exhausted_share_advice(run, trials, impact)
    if 2 * sum(op.why == SHED_REASON for op in impact.operations) > impact.count:
        yield from trials.confirm(tr("advice.shed"), _shorter_sheds(run, trials, impact))
    late = 2 * sum(response_status(op) is ResponseStatus.LATE for op in impact.operations) > impact.count
    if late:
        yield from _distance_advice(run, trials, impact, span)
    risks = _knob_risk_advice(run, trials, impact, FailureMode.UNANSWERED)
    if routing and not late:
        routes = _routes(run, trials, impact, impact.kind, _alternative_nodes(run, service, impact, span))
        yield from trials.confirm(tr("advice.others-answered", group=group), routes)
    if _outlived_faults(run, impact, faults):
        if run.result.moves_done:  # a player who has made moves already knows that the trouble persists
            yield from risks
        ended = max(active.ended or 0 for active in faults)
        advice = tr("advice.outlived", at=format_clock(ended, tenths=False))
        yield from trials.confirm(advice, _sheds(run, trials, impact.kind, 100, TimeSpan(ended, ended + FULL_SHED_US)))
    yield from _overload_advice(run, trials, impact, span)
    yield from risks
    if routing and _most_common_bound(run, impact) is AvailabilityBound.MAJORITY:
        routes = _routes(run, trials, impact, impact.kind, _other_nodes(run, impact, span))
        yield from trials.confirm(tr("advice.majority", group=group), routes)
    yield from _stale_read_advice(run, trials, impact)


def _stale_read_advice(run: HeadlessRun, trials: Trials, impact: Impact) -> Iterator[str]:
    asked = Counter(op.asked for op in impact.operations if op.asked and op.f in READ_OPERATIONS)
    if asked and MoveKind.READS in run.config.level.moves.allow:
        node = asked.most_common(1)[0][0]
        stale = trials.with_move(earliest_move_time(run, impact.onset_us), f"reads {node} stale")
        yield from trials.confirm(tr("advice.own-copy", group=region_name(impact.kind), node=node), [stale])


def _sheds(run: HeadlessRun, trials: Trials, group: str, percent: int, span: TimeSpan) -> list[RunChoices]:
    """Return the choice of shedding the group for as long as the span lasts, if the level allows that."""
    if MoveKind.SHED not in run.config.level.moves.allow:
        return []
    at = earliest_move_time(run, span.start_us)
    until = at + span.end_us - span.start_us
    others = trials.without([played for played in _sheds_of(run, group) if at <= played.at_us <= until])
    lines = [f"{format_duration(at)} shed {group} {percent}"]
    if until < run.judged.duration:
        lines.append(f"{format_duration(until)} shed {group} 0")
    return [replace(others, moves=(*others.moves, *lines))]


def _sheds_of(run: HeadlessRun, group: str) -> list[MoveResult]:
    sheds = (played for played in run.result.moves_done if played.move.verb == MoveKind.SHED)
    return [played for played in sheds if played.move.args[0] == group]


def _shorter_sheds(run: HeadlessRun, trials: Trials, impact: Impact) -> list[RunChoices]:
    """Return the choices of never shedding the group, and of stopping halfway through the impact."""
    sheds = _sheds_of(run, impact.kind)
    return [trials.without(sheds), trials.with_move(impact.decile_us(5), f"shed {impact.kind} 0")]


def _routes(run: HeadlessRun, trials: Trials, impact: Impact, group: str, nodes: Iterable[str]) -> list[RunChoices]:
    """Return the choices of routing the group to the nearest of these nodes when the impact begins."""
    if MoveKind.ROUTE not in run.service.config.level.moves.allow:
        return []
    nearest = sorted(nodes, key=lambda node: run.judged.round_trip_us(group, node))[:MAX_ALTERNATIVES]
    at = earliest_move_time(run, impact.onset_us)
    return [trials.with_move(at, f"route {group} {node}") for node in nearest]


def _other_nodes(run: HeadlessRun, impact: Impact, span: TimeSpan) -> list[str]:
    """Return the reachable replicas other than the one that the unserved group asked most."""
    usual = Counter(op.asked for op in impact.operations).most_common(1)[0][0]
    return [
        node for node in run.service.cluster.copies if node != usual and was_reachable(run, impact.kind, node, span)
    ]


def _exhausted_share_advice(run: HeadlessRun, trials: Trials, impact: Impact) -> Iterator[str]:
    """Point out a replica that ran out of its escrow share while another still had some at the end."""
    service = run.service
    if not service.config.strategy.divides or MoveKind.REBALANCE not in run.config.level.moves.allow:
        return
    left = {name: share for name in service.cluster.copies if (share := spare_share(service, name)) is not None}
    lacking = (op for op in impact.operations if reason_code(op.why) is ReasonCode.NO_SHARE)
    refused = Counter(op.asked for op in lacking if op.asked in left)
    if 2 * refused.total() <= impact.count:
        return
    short = refused.most_common(1)[0][0]
    rich = max(left, key=lambda name: left[name])
    if short != rich and left[rich] > 0:
        # Shares can move only while the two are connected, which is likeliest at the start.
        move = trials.with_move(
            earliest_move_time(run, 0), f"rebalance {rich} {short} {min(left[rich], refused[short])}"
        )
        yield from trials.confirm(tr("advice.ran-out", short=short, rich=rich, left=left[rich]), [move])


def _distance_advice(run: HeadlessRun, trials: Trials, impact: Impact, span: TimeSpan) -> Iterator[str]:
    """Yield advice for late requests whose deadline was shorter than the network latency alone."""
    _, deadline_ms, _ = measure_lateness(impact.operations)
    node = Counter(op.node for op in impact.operations if op.node).most_common(1)[0][0]
    round_trip_ms = run.judged.round_trip_us(impact.kind, node) // 1000
    if round_trip_ms >= deadline_ms:
        routes = _routes(run, trials, impact, impact.kind, _other_nodes(run, impact, span))
        yield from trials.confirm(tr("advice.far", node=node, ms=round_trip_ms), routes)


def _outlived_faults(run: HeadlessRun, impact: Impact, faults: Sequence[ActiveFault]) -> bool:
    """Return whether the impact's main symptom continued long after the faults ended, with no other fault to blame."""
    ended = [active.ended for active in faults if active.ended is not None]
    if not ended or len(ended) < len(faults):
        return False
    others = [active for active in run.judged.nemesis.begun if active not in faults]
    reason = Counter((response_status(op), op.why) for op in impact.operations).most_common(1)[0][0]
    times_us = sorted(op.at for op in impact.operations if (response_status(op), op.why) == reason)
    until = times_us[len(times_us) * 9 // 10]
    return until - max(ended) >= OUTLIVED_FAULT_US and not any(
        active.began <= until and (active.ended is None or active.ended >= max(ended)) for active in others
    )


def _alternative_nodes(run: HeadlessRun, service: Service, impact: Impact, span: TimeSpan) -> list[str]:
    """Return the nodes that the group could have used but did not.

    Such a node was reachable, served others nearly all the time and had capacity for the group's requests.
    """
    asked = {op.asked for op in impact.operations}  # membership tests only
    served_by = service.judge.served_by
    min_seconds = span.second_count * MOSTLY_TENTHS // 10
    serving = [
        name
        for name in service.cluster.copies
        if sum((name, second) in served_by for second in span.seconds) >= max(1, min_seconds)
    ]
    if capacity := _capacity_per_second(service):
        requests = _requests_during(service, span)
        serving = [
            name
            for name in serving
            if sum(name == op.asked or op.group == impact.kind for op in requests) <= capacity * span.second_count
        ]
    return [node for node in serving if node not in asked and was_reachable(run, impact.kind, node, span)]


def _overload_advice(run: HeadlessRun, trials: Trials, impact: Impact, span: TimeSpan) -> Iterator[str]:
    """Yield advice if the node that the group asked most was overloaded.

    Either it refused requests as overloaded without having been slowed by a fault, or no fault was active and the
    requests alone nearly filled it. A queue makes answers late long before anyone is refused.
    """
    service = run.service
    asked = Counter(op.asked for op in impact.operations if op.asked)
    capacity = _capacity_per_second(service)
    if not asked or not capacity:
        return
    node = asked.most_common(1)[0][0]
    at = impact.decile_us(5)
    rate = sum(op.asked == node for op in _requests_during(service, span)) / span.second_count
    faults = [
        active
        for active in run.judged.nemesis.begun
        if active.began <= at and (active.ended is None or at < active.ended)
    ]
    refused = Counter(op.why for op in impact.operations if op.why and op.why != SHED_REASON)
    overload_count = refused[Reason(ReasonCode.OVERLOADED, node=node)]
    reported_overload = SIGNIFICANT_ONE_IN * overload_count >= impact.count and not any(
        node in active.slowed_nodes for active in faults
    )
    if reported_overload or (not faults and 2 * refused.total() <= impact.count and 3 * rate >= 2 * capacity):
        since, until = (format_clock(instant, tenths=False) for instant in span)
        load_text = tr("advice.overloaded", node=node, rate=round(rate), since=since, until=until)
        if (cost := service.config.strategy.request_cost(RunEvidence(run).knobs_at(at))) > 1:
            capacity_text = tr("advice.each-cost", most=round(capacity), count=cost)
        elif (rest := round(capacity) - round(rate)) > 0:
            capacity_text = tr("advice.the-rest", most=round(capacity), rest=rest)
        else:
            capacity_text = tr("advice.can-do", most=round(capacity))
        has_background_job = any(node in active.loaded_nodes for active in faults)
        advice = join_sentences(load_text, capacity_text, tr("advice.other-job") if has_background_job else "")
        yield from trials.confirm(advice, _ways_to_unload(run, trials, impact, span, node, capacity / cost))


def _ways_to_unload(
    run: HeadlessRun, trials: Trials, impact: Impact, span: TimeSpan, node: str, capacity: float
) -> Iterator[RunChoices]:
    """Yield the choices of shedding enough, routing elsewhere and not tuning. `capacity` is in requests a second."""
    requests = [op for op in run.service.judge.offered if op.at // SECOND_US in span.seconds]
    own = sum(op.group == impact.kind for op in requests)
    room = SHED_HEADROOM * capacity * span.second_count - sum(
        op.asked == node for op in requests if op.group != impact.kind
    )
    percent = min(90, max(20, round(100 * (1 - room / max(own, 1)))))
    whole_impact = TimeSpan(max(0, impact.times_us[0] - SECOND_US), impact.times_us[-1])
    yield from _sheds(run, trials, impact.kind, percent, whole_impact)
    yield from _routes(run, trials, impact, impact.kind, _other_nodes(run, impact, span))[:1]
    if tunes := [played for played in run.result.moves_done if played.move.knob_change and played.at_us <= span.end_us]:
        yield trials.without(tunes)


def _capacity_per_second(service: Service) -> float:
    """Return how many operations one machine can handle per second, or 0 if there is no limit."""
    service_us = service.cluster.geography.capacity.service_us
    return SECOND_US / service_us if service_us else 0


def _requests_during(service: Service, span: TimeSpan) -> list[Operation]:
    """Return the requests sent to any node in the span's seconds."""
    return [op for op in service.judge.offered if op.asked and op.at // SECOND_US in span.seconds]


def _most_common_bound(run: HeadlessRun, impact: Impact) -> AvailabilityBound | None:
    """Return who could have served most of the group's unserved requests, judging by the faults alone."""
    counts = Counter[AvailabilityBound]()
    for cause in run.result.refusals:
        if cause.group == impact.kind:
            counts[cause.ceiling] += cause.count
    return counts.most_common(1)[0][0] if counts else None


def _wrong_answer_advice(
    run: HeadlessRun, trials: Trials, impact: Impact, span: TimeSpan, *, routing: bool
) -> Iterator[str]:
    """Yield each piece of advice that applies to wrong answers, most informative first."""
    yield from _knob_risk_advice(run, trials, impact, FailureMode.WRONG)
    if routing:
        yield from _correct_replica_advice(run, trials, impact, span)


def _knob_risk_advice(run: HeadlessRun, trials: Trials, impact: Impact, mode: FailureMode) -> Iterator[str]:
    """Yield the risk of each knob whose final value causes this failure mode, unless winning plays use it too.

    If the player tuned the knob to that value, the advice names that move instead of suggesting a change.
    """
    service = run.service
    config = service.config
    for name in dict.fromkeys((*config.level.plan_knobs, *config.level.moves.knobs)):
        knob = config.strategy.knobs.get(name)
        risk = None if knob is None else knob.risk(service.cluster.knobs[name])
        if knob is None or risk is None or risk.sin is not mode or _knob_matches_winning_play(service, name):
            continue
        tunes = [
            played
            for played in run.result.moves_done
            if played.move.knob_change and played.move.args[0] == config.begins + name
        ]
        if not tunes:
            advice = tr("advice.knob", name=name, value=knob.show(service.cluster.knobs[name]), risk=risk.text)
            yield from trials.confirm(advice, _other_knob_values(run, trials, impact, knob, mode))
        elif trials.improves(trials.without(tunes[-1:])):
            advice = tr("advice.own-knob", move=describe_move(tunes[-1]), risk=risk.text)
            yield Statement(advice, MoveEffect((tunes[-1],), Effect.HURT))


def _other_knob_values(
    run: HeadlessRun, trials: Trials, impact: Impact, knob: Knob, mode: FailureMode
) -> list[RunChoices]:
    """Return the choices of planning another value or, if the plan can't set the knob, tuning it as the impact begins.

    Values that don't risk the same failure mode come first.
    """
    config = run.service.config
    current = knob.show(run.service.cluster.knobs[knob.name])

    def has_same_risk(value: str) -> bool:
        risk = knob.risk(knob.parse(value))
        return risk is not None and risk.sin is mode

    others = (value for value in knob.steps(config.level.cluster.nodes) if value != current)
    values = sorted(others, key=has_same_risk)[:MAX_ALTERNATIVES]
    name = config.begins + knob.name
    if knob.name in config.level.plan_knobs:
        return [trials.with_knob(name, value) for value in values]
    at = earliest_move_time(run, impact.times_us[0])
    return [trials.with_move(at, f"tune {name} {value}") for value in values]


def _knob_matches_winning_play(service: Service, name: str) -> bool:
    """Return whether a winning play for this night and offer has the knob at its current value throughout."""
    config = service.config
    level = config.level
    knob = config.strategy.knobs[name]
    if config.product:
        return False  # plays name the whole level's offers, not a single product's
    for play in winning_plays_tonight(level, config.offer.name):
        lines = moves_for_cause(play.written or play.moves, level.cause)
        changes = (parse_move(resolve_page_instant(line, None)).knob_change for line in lines)
        texts = [text for key, text in (*play.knobs, *filter(None, changes)) if key == name]
        values = [*map(knob.parse, texts)] or [
            configure_run(level, offer=config.offer.name, seed=config.seed).knobs[name]
        ]
        if all(value == service.cluster.knobs[name] for value in values):
            return True
    return False


def _correct_replica_advice(run: HeadlessRun, trials: Trials, impact: Impact, span: TimeSpan) -> Iterator[str]:
    """Yield advice if other reachable replicas handled the same kind of request without ever being wrong."""
    service = run.service
    wrong_nodes = {op.node for op in impact.operations}  # membership tests only
    read = all(op.f in READ_OPERATIONS for op in impact.operations)
    correct_answers = Counter(
        op.node for op in _answered_during(service.judge, span, read=read) if op.node not in wrong_nodes
    )
    group = Counter(op.group for op in impact.operations).most_common(1)[0][0]
    names = [
        name
        for name in service.cluster.copies
        if correct_answers[name] >= MIN_OPERATIONS and was_reachable(run, group, name, span)
    ]
    advice = tr("advice.others-right" if read else "advice.others-kept", group=region_name(group))
    yield from trials.confirm(advice, _routes(run, trials, impact, group, names))


def _answered_during(judge: Judge, span: TimeSpan, *, read: bool) -> Iterator[Operation]:
    """Yield the reads (or, unless `read`, the updates) that were invoked in the span and succeeded."""
    for op in judge.offered:
        if (
            op.completion is Completion.OK
            and (op.f in READ_OPERATIONS) is read
            and span.start_us <= op.at <= span.end_us
        ):
            yield op
