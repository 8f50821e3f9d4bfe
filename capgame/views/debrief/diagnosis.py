"""The debrief's ranking of a run's avoidable harms, read from its result without running anything again.

1. A harm is one kind of wrong answer, the updates that were never replayed, a switch that was left on after the heal,
   or the unserved requests of one fault or of the time between two.
2. It is as large as the score that the run would gain without it. Requests that no replica could have served don't
   count, and the price that the player chose to pay, such as a refund or a freeze during a cut, counts for less.
3. A broken contract comes first, and then a budget that ran out.

The sentence states what happened and never what to do, so it spoils nothing.
"""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from enum import Enum
from itertools import groupby
from typing import NamedTuple

from capgame.checkers.anomaly import AnomalyKind
from capgame.checkers.contracts import suspect_kinds
from capgame.game.config import build_workload
from capgame.game.ledger.entries import LedgerTotals
from capgame.game.results.schema import MoveResult, RunResult, WrongAnswer, standing_anomalies, worst_product_index
from capgame.game.scoring.bounds import AvailabilityBound
from capgame.game.scoring.refusals import RefusalCause, ResponseStatus
from capgame.i18n import ReasonCode, capitalize, join_names, punctuate, region_name, tr, tr_reason
from capgame.i18n.reasons import as_reason
from capgame.levels.level import Level
from capgame.levels.nights import draw_night, varies_by_night
from capgame.moves import MoveKind
from capgame.moves.verbs import HOME
from capgame.strategies.mechanisms import LOSSES, OVERSPENDING
from capgame.trials.outcome import spent_share, uncapped_score
from capgame.values.sequential import READ_OPERATIONS
from capgame.values.units import SECOND_US, format_clock
from capgame.views.analysis.claims import (
    ChargedTotal,
    DirtyReadsBehind,
    LedgerCount,
    LeftOn,
    Statement,
    UnservedDuring,
    join_statements,
)
from capgame.views.analysis.impacts import STATUS_MESSAGE_IDS
from capgame.views.claims import Failure
from capgame.views.debrief.causes import total_price
from capgame.views.debrief.ending import weakest_product, weakest_product_level
from capgame.views.debrief.failovers import (
    describe_declined_failover,
    describe_failovers,
    heal_after_takeovers,
    takeovers_behind,
)
from capgame.views.debrief.incidents import heal_after, leaves_no_majority, phase_of
from capgame.views.ledger import ledger_bar
from capgame.views.wording.anomalies import ANOMALY_MESSAGES
from capgame.views.wording.dirty_reads import summarize_dirty_reads
from capgame.views.wording.refusals import name_time_limit
from capgame.workloads import WORKLOADS

_NO_SECONDS = range(0)
CHOSEN_WEIGHT = 0.25  # of a price that the player chose to pay
NOTABLE_POINTS = 10  # a win's smaller harms are not worth a line
LEFT_ON_MIN_US = 3 * SECOND_US  # less is the time that it takes to notice a heal and undo a move
NAMED_GROUP_ONE_IN = 5  # a group is named if it sent at least 1/5 as many unserved requests as the worst hit
NEEDS_MAJORITY = (
    ReasonCode.HEARS_NO_LEADER,
    ReasonCode.NO_LEADER_KNOWN,
    ReasonCode.NO_MAJORITY,
    ReasonCode.LOST_MAJORITY,
    ReasonCode.HEARS_NO_MAJORITY,
)
SWITCHES = {
    ReasonCode.FROZEN: MoveKind.FREEZE,
    ReasonCode.FENCED: MoveKind.FENCE,
    ReasonCode.DRAINED: MoveKind.DRAIN,
    ReasonCode.SHED: MoveKind.SHED,
}


class HarmKind(Enum):
    NOT_REPLAYED = "not-replayed"
    LEFT_ON = "left-on"
    WRONG_ANSWERS = "wrong-answers"
    UNSERVED = "unserved"


@dataclass(frozen=True, slots=True)
class Diagnosis:
    kind: HarmKind
    fact: Statement
    failover: str = ""  # what the cluster did by itself on the way, or declined to do
    uptime_share: float = 0  # of the budget, as far as it was avoidable
    correctness_share: float = 0
    breaks_contract: bool = False
    subjects: tuple[tuple[bool, str], ...] = ()  # (True, kind of anomaly) or (False, unserved group), largest first
    seconds: range = _NO_SECONDS  # in which the unserved requests were sent

    @property
    def text(self) -> Statement:
        return join_statements(self.fact, self.failover)

    @property
    def is_oversight(self) -> bool:
        """Whether it bought nothing in return."""
        return self.kind in (HarmKind.NOT_REPLAYED, HarmKind.LEFT_ON)


class _Unserved(NamedTuple):
    """The requests of one cause in one second."""

    second: int
    requests: int
    cause: RefusalCause


def diagnose(level: Level, result: RunResult) -> Diagnosis | None:
    """Return None if the run was stopped early, or had no notable harm. After three stars only an oversight is one."""
    harms = rank_harms(level, result) if result.stopped_us is None else []
    if result.won:
        harms = [
            harm for harm in harms if _gain(result, harm) >= NOTABLE_POINTS and (result.stars < 3 or harm.is_oversight)
        ]
    return next(iter(harms), None)


def rank_harms(level: Level, result: RunResult) -> list[Diagnosis]:
    """Return the run's harms, worst first."""
    night = draw_night(level, result.seed) if varies_by_night(level) else level
    night = weakest_product_level(night, result)

    def rank(harm: Diagnosis) -> tuple[bool, bool, bool, float, float]:
        # A split brain is charged only once, but it is the cause of the lost writes that come with it.
        is_split = harm.breaks_contract and (True, AnomalyKind.SPLIT_BRAIN) in harm.subjects
        size = _gain(result, harm), harm.uptime_share + harm.correctness_share
        is_overspent = (result.uptime if harm.uptime_share else result.truth).overspent
        return harm.breaks_contract, is_split, is_overspent, *size

    return sorted([*_wrong_answers(night, result), *_unserved_requests(night, result)], key=rank, reverse=True)


def _gain(result: RunResult, harm: Diagnosis) -> float:
    uptime, correctness = spent_share(result.uptime), spent_share(result.truth)
    without = uncapped_score(uptime - harm.uptime_share, correctness - harm.correctness_share)
    return without - uncapped_score(uptime, correctness)


def _wrong_answers(night: Level, result: RunResult) -> Iterator[Diagnosis]:
    families = defaultdict[str, list[WrongAnswer]](list)
    replay_due_us = _missed_replay_us(night, result)
    for wrong in standing_anomalies(result):
        # Until the replay, the primary spends again what the discarded updates have spent.
        is_respent = (
            wrong.kind in OVERSPENDING
            and replay_due_us is not None
            and wrong.at_us // SECOND_US > replay_due_us // SECOND_US
        )
        families["" if wrong.kind in LOSSES or is_respent else wrong.kind].append(wrong)
    broken = {kind for name, state in result.contracts.items() if state == "broken" for kind in suspect_kinds(name)}
    for family, answers in families.items():
        kind, fact = (
            (HarmKind.WRONG_ANSWERS, _describe_wrong(night, result, answers))
            if family
            else _describe_losses(night, result, answers)
        )
        share = (
            total_price(answers) / (result.truth.budget or 1) * (CHOSEN_WEIGHT if family == AnomalyKind.REFUND else 1)
        )
        changes = takeovers_behind(result, answers) if family in ("", AnomalyKind.SPLIT_BRAIN) else []
        failover = describe_failovers(night, result, changes)
        breaks_contract = any(wrong.kind in broken for wrong in answers)
        if share or breaks_contract:
            subjects = tuple((True, str(name)) for name, _ in Counter(wrong.kind for wrong in answers).most_common())
            yield Diagnosis(kind, fact, failover, 0, share, breaks_contract, subjects)


def _missed_replay_us(night: Level, result: RunResult) -> int | None:
    """Return the heal after which discarded updates waited for a replay, if the player made none from then on.

    The ledger's `replayable` is not enough to tell: by the end, their seats or money may have gone to others.
    """
    ledger = result.ledger
    were_waiting = ledger.replayable or ledger.refundable or AnomalyKind.OVERDRAFT in result.counts
    if MoveKind.RECONCILE not in night.moves.allow or not (
        result.takeovers and were_waiting and ledger.lost > ledger.diverged
    ):
        return None
    healed_us = heal_after_takeovers(night, result)
    if healed_us is None or healed_us >= night.duration_us:
        return None
    replays = (played for played in result.moves_done if played.move.verb == MoveKind.RECONCILE)
    return None if any(played.at_us + played.move.row.takes_us >= healed_us for played in replays) else healed_us


def _describe_losses(night: Level, result: RunResult, answers: Sequence[WrongAnswer]) -> tuple[HarmKind, Statement]:
    """State the ledger's largest count, unless most of these answers are not in it, as doubled deposits aren't."""
    ledger, has_no_replay = result.ledger, _missed_replay_us(night, result) is not None
    if not has_no_replay and 2 * (ledger.lost + ledger.diverged) < len(answers):
        (kind, _), *_ = Counter(wrong.kind for wrong in answers).most_common()
        return HarmKind.WRONG_ANSWERS, _describe_wrong(
            night, result, [wrong for wrong in answers if wrong.kind == kind]
        )
    healed_us = heal_after_takeovers(night, result)
    can_replay = MoveKind.RECONCILE in night.moves.allow and (healed_us or 0) < night.duration_us
    if ledger.diverged > ledger.lost:
        total = "diverged"
    elif has_no_replay or (can_replay and 3 * ledger.replayable >= ledger.lost):
        total = "replayable"
    elif can_replay and 2 * ledger.refundable >= ledger.lost:
        total = "refundable"
    else:
        total = "lost"
    # A write that a later one has replaced is never replayed, and any other update could once have been.
    counted = "lost" if has_no_replay and not build_workload(night).reader.overwrites else total
    claim = LedgerCount(weakest_product(result), counted, getattr(ledger, counted))
    updates = ledger_bar(LedgerTotals(acknowledged=claim.count), night).title
    text = tr(f"diagnosis.{total}", count=claim.count, updates=updates)
    fact = Statement(text if ledger.exact else tr("diagnosis.estimate", fact=text), claim)
    if has_no_replay and ledger.refundable:
        unseated = LedgerCount(claim.product, "refundable", ledger.refundable)
        lack = "unrefunded" if MoveKind.REFUND in night.moves.allow else "unseated"
        message_id = f"diagnosis.all-{lack}" if unseated.count == claim.count else f"diagnosis.{lack}"
        fact = join_statements(fact, Statement(tr(message_id, count=unseated.count), unseated))
    return HarmKind.NOT_REPLAYED if total == "replayable" else HarmKind.WRONG_ANSWERS, fact


def _describe_wrong(night: Level, result: RunResult, answers: Sequence[WrongAnswer]) -> Statement:
    kind, count = answers[0].kind, len(answers)
    causes = {wrong.operations[0]: wrong.dirty_read for wrong in answers if wrong.dirty_read}
    if 2 * len(causes) > count:
        text = tr("diagnosis.dirty-read", fact=summarize_dirty_reads(causes.values()), count=len(causes))
        return Statement(text, DirtyReadsBehind.of(weakest_product(result), causes))
    what = _name_updates(night, count) if kind in (*LOSSES, *OVERSPENDING) else tr("diagnosis.requests", count=count)
    own_words = WORKLOADS[night.workload.kind].words.harms.get(kind)
    fact = tr(own_words, count=count) if own_words else tr(ANOMALY_MESSAGES[kind].outcome, count=count, what=what)
    seconds = range(answers[0].at_us // SECOND_US, answers[-1].at_us // SECOND_US + 1)
    if kind is not AnomalyKind.NO_SEAT and answers[-1].at_us < night.duration_us:
        fact = tr(
            "diagnosis.when",
            fact=fact,
            when=_describe_interval(seconds[0], seconds[-1]),
        )
    return Statement(punctuate("{}.", fact), ChargedTotal(weakest_product(result), (kind,), count, seconds=seconds))


def _name_updates(night: Level, count: int) -> str:
    """Return "withdrawals" if the customers make only one kind of update, else "updates"."""
    workload = WORKLOADS[night.workload.kind]
    sent = [f for f, share in night.workload.shares if share] + [request.operation for request in night.requests]
    kinds = [f for f in dict.fromkeys(sent) if f not in READ_OPERATIONS]
    if len(kinds) != 1:
        return tr("diagnosis.updates", count=count)
    return workload.noun(kinds[0]) if count == 1 else workload.plural(kinds[0])


def _unserved_cells(result: RunResult) -> list[_Unserved]:
    cells = [
        _Unserved(second, count, cause)
        for cause in result.refusals
        for second, count in enumerate(cause.per_second, cause.first_us // SECOND_US)
        if count
    ]
    return sorted(cells, key=lambda cell: cell.second)


def _unserved_requests(night: Level, result: RunResult) -> Iterator[Diagnosis]:
    cells = _unserved_cells(result)
    # Causes don't record the operations' weights, so every request gets the same part of what was spent.
    share_each = spent_share(result.uptime) / max(1, _total(cells))
    left_on = defaultdict[tuple[str, str, int], list[_Unserved]](list)
    weights: dict[_Unserved, float] = {}
    for cell in (cell for cell in cells if cell.cause.ceiling is not AvailabilityBound.NOBODY):
        switch = _switch_behind(cell.cause)
        healed_us = switch and _heal_after_move(night, result, *switch, (cell.second + 1) * SECOND_US)
        if switch and healed_us and healed_us <= cell.second * SECOND_US:
            left_on[*switch, healed_us].append(cell)
        weights[cell] = cell.requests * (CHOSEN_WEIGHT if switch and phase_of(night, cell.second)[0] else 1)
    for (verb, target, healed_us), refused in left_on.items():
        if (span_us := refused[-1].second * SECOND_US - healed_us) >= LEFT_ON_MIN_US:
            name = region_name(target) if verb == MoveKind.SHED else target
            text = tr(f"diagnosis.left-{verb}", name=name, seconds=span_us // SECOND_US)
            fact = Statement(text, LeftOn(verb, (target,), healed_us, healed_us + span_us))
            yield _about(Diagnosis(HarmKind.LEFT_ON, fact, uptime_share=share_each * _total(refused)), refused)
    for _, phase in groupby(cells, key=lambda cell: phase_of(night, cell.second)):
        missed = list(phase)
        if share := share_each * sum(weights.get(cell, 0) for cell in missed):
            yield _describe_unserved(night, result, missed, weights, share)


def _describe_unserved(
    night: Level, result: RunResult, cells: Sequence[_Unserved], weights: dict[_Unserved, float], share: float
) -> Diagnosis:
    by_group = defaultdict[str, float](float)
    for cell in cells:
        by_group[cell.cause.group] += weights.get(cell, 0)
    groups = sorted(
        group for group, weight in by_group.items() if NAMED_GROUP_ONE_IN * weight >= max(by_group.values())
    )
    cells = [cell for cell in cells if cell.cause.group in groups]
    first, last = cells[0].second, cells[-1].second
    status, *others = statuses = list(dict.fromkeys(cell.cause.fate for cell in cells))
    failures = tuple(Failure(each.value) for each in statuses)
    claim = UnservedDuring(weakest_product(result), tuple(groups), _total(cells), failures, range(first, last + 1))
    names = join_names([region_name(group) for group in groups])
    text = tr(
        "causes.unserved" if others else STATUS_MESSAGE_IDS[status],
        count=claim.count,
        group=names,
        what=tr("causes.requests"),
    )
    text = tr("diagnosis.when", fact=text, when=_describe_interval(first, last))
    reasons = Counter(_reason(cell.cause) for cell in cells for _ in range(cell.requests))
    (reason, count), *_ = reasons.most_common()
    if _lacked_majority(night, result, cells, reason):
        text = tr("diagnosis.no-majority", fact=text)
    elif reason and 2 * count > claim.count:
        worst = result.products[worst_product_index(result.products)] if result.products else result
        why = tr_reason(name_time_limit(reason, worst.knobs))
        text = tr("diagnosis.reason" if count == claim.count else "diagnosis.main-reason", fact=text, why=why)
    routes = (_describe_old_route(night, result, group, first, last) for group in groups)
    # A distant leader makes answers late for as long as it leads.
    is_late = 2 * _total([cell for cell in cells if cell.cause.fate is ResponseStatus.LATE]) > claim.count
    middle_us = cells[len(cells) // 2].second * SECOND_US
    earlier = [change for change in result.takeovers if change.at_us < middle_us]
    fact = join_statements(Statement(punctuate("{}.", text), claim), *routes)
    if is_late:
        failover = describe_failovers(night, result, earlier[-1:])
    else:
        failover = describe_declined_failover(result, range(first, last + 1))
    return _about(Diagnosis(HarmKind.UNSERVED, fact, failover, share), cells)


def _about(harm: Diagnosis, cells: Sequence[_Unserved]) -> Diagnosis:
    groups = Counter(cell.cause.group for cell in cells for _ in range(cell.requests))
    subjects = tuple((False, group) for group, _ in groups.most_common())
    return replace(harm, subjects=subjects, seconds=range(cells[0].second, cells[-1].second + 1))


def _lacked_majority(night: Level, result: RunResult, cells: Sequence[_Unserved], why: str) -> bool:
    """Return whether the refusals call for a majority, and the script and the recorded links show that none existed."""
    reason = as_reason(why)
    is_changed = any(played.move.row.sets_members or played.move.verb == MoveKind.MEND for played in result.moves_done)
    apart = [cell for cell in cells if cell.cause.ceiling is not AvailabilityBound.MAJORITY]
    if reason is None or reason.code not in NEEDS_MAJORITY or is_changed or 2 * _total(apart) <= _total(cells):
        return False
    seconds = range(cells[0].second + 2, cells[-1].second - 1)  # a phase overlaps its fault at both ends
    return bool(seconds) and all(leaves_no_majority(night, second * SECOND_US) for second in seconds)


def _describe_old_route(night: Level, result: RunResult, group: str, first: int, last: int) -> str:
    """Mention a route that was set for a fault that had healed, and that held through all of these seconds."""
    until_us = (last + 1) * SECOND_US
    healed_us = _heal_after_move(night, result, MoveKind.ROUTE, group, until_us)
    if not healed_us or healed_us > first * SECOND_US:
        return ""
    node = _moves_on(result, MoveKind.ROUTE, group, until_us)[-1].move.args[1]
    claim = LeftOn(MoveKind.ROUTE, (group, node), healed_us, last * SECOND_US)
    return (
        ""
        if node == HOME
        else Statement(capitalize(tr("diagnosis.left-route", name=region_name(group), node=node)), claim)
    )


def _switch_behind(cause: RefusalCause) -> tuple[str, str] | None:
    """Return the verb and the target of the player's switch that refused these requests."""
    reason = as_reason(_reason(cause))
    if reason is None or reason.code not in SWITCHES:
        return None
    return SWITCHES[reason.code], reason.params.get("node", cause.group)


def _moves_on(result: RunResult, verb: str, target: str, until_us: int) -> list[MoveResult]:
    """Return the moves with this verb and first argument that had taken effect by a time."""
    moves = (played for played in result.moves_done if played.text.split()[:2] == [verb, target])
    return [played for played in moves if played.at_us + played.move.row.takes_us < until_us and played.move.cost]


def _heal_after_move(night: Level, result: RunResult, verb: str, target: str, until_us: int) -> int | None:
    moves = _moves_on(result, verb, target, until_us)
    return heal_after(night, moves[-1].at_us) if moves else None


def _describe_interval(first: int, last: int) -> str:
    since, until = (format_clock(second * SECOND_US, tenths=False) for second in (first, last + 1))
    return tr("causes.at-second", at=since) if first == last else tr("causes.from-to", since=since, until=until)


def _reason(cause: RefusalCause) -> str:
    return cause.cause.partition(": ")[2]


def _total(cells: Sequence[_Unserved]) -> int:
    return sum(cell.requests for cell in cells)
