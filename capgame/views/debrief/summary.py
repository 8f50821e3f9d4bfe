"""The summary of a run: what happened, what it cost and what to try.

What it says about a move, a fault or another play was measured in a rerun, and carries that finding as a claim. All
reruns share one budget. What does not fit into it is left unsaid; the what-if can measure the rest.
"""

from __future__ import annotations

from dataclasses import replace

from capgame.checkers.final_state import is_disagreement
from capgame.game.headless import HeadlessRun, RunChoices
from capgame.game.results.schema import MoveResult, RunResult
from capgame.game.scoring.budgets import RunOutcome
from capgame.i18n import punctuate, tr
from capgame.levels.level import Level
from capgame.levels.reference_plays import REFERENCE_PLAY, offer_of_play
from capgame.moves import MoveStatus
from capgame.trials.runner import Runner
from capgame.values.units import SECOND_US, format_clock
from capgame.views.analysis.claims import LedgerCount, RivalScore, Statement, claims_of, join_statements
from capgame.views.analysis.fault_set import find_fault_set
from capgame.views.analysis.impacts import Impact
from capgame.views.analysis.luck import describe_luck
from capgame.views.analysis.mechanism import explain_impact
from capgame.views.analysis.rerun import rerun_night, summary_runner
from capgame.views.debrief.cost import describe_cost, describe_cost_notes
from capgame.views.debrief.diagnosis import diagnose
from capgame.views.debrief.ending import format_score, weakest_product
from capgame.views.debrief.failovers import describe_declined_failover
from capgame.views.debrief.faults import describe_fault_set
from capgame.views.debrief.plays import CLOSE_POINTS, known_plays, play_point
from capgame.views.debrief.ranking import narrow_to_worst_interval, ranked_impacts
from capgame.views.debrief.trade_off import TradeOffView
from capgame.views.debrief.view import DebriefSummary

MAX_PLAYS_TRIED = MAX_MOVES_TRIED = 2


def summarize_run(
    level: Level, run: HeadlessRun, advice: str | None = None, *, tries_moves: bool = True
) -> DebriefSummary:
    """Summarize a run. A caller that measures the known plays itself passes their `advice`."""
    result, impacts = run.result, ranked_impacts(run)
    runner = summary_runner(level, result)
    if advice is None:
        advice = _find_better_play(level, run, runner)
    luck = describe_luck(level, result, runner)
    worst = impacts[0] if impacts else None
    move_effect = _describe_move_effect(level, result, worst, runner) if tries_moves else ""
    if _scores(move_effect) == _scores(advice):
        move_effect = ""
    cause_start_us, diagnosis = 0, diagnose(level, result)
    oversight = diagnosis.fact if diagnosis and diagnosis.is_oversight else ""
    if result.won:
        happened: str = join_statements(_describe_divergence(run), tr("summary.kept"))
    elif worst is None:
        happened = tr("summary.nothing-wrong")
    else:
        worst = narrow_to_worst_interval(run, worst)
        fault_set = find_fault_set(level, run, worst, runner)
        failover = diagnosis.failover if diagnosis else ""
        if not failover and not worst.is_wrong_answer:  # requests that no replica could have served have no diagnosis
            seconds = range(worst.times_us[0] // SECOND_US, worst.times_us[-1] // SECOND_US + 1)
            failover = describe_declined_failover(result, seconds)
        happened = join_statements(describe_fault_set(run, fault_set), failover, explain_impact(run, worst))
        if fault_set.faults and fault_set.claim.is_minimal:
            cause_start_us = fault_set.faults[-1].began
    return DebriefSummary(
        happened=join_statements(oversight, happened, _describe_failed_moves(run), move_effect),
        cost=describe_cost(run, impacts),
        advice=advice,
        cost_notes=describe_cost_notes(run, impacts),
        cause_start_us=cause_start_us,
        luck=luck,
    )


def summarize_result(level: Level, result: RunResult) -> DebriefSummary:
    """Simulate the result's run again and summarize it, without advice. A loser isn't told which move to drop."""
    return summarize_run(level, rerun_night(level, result), "", tries_moves=result.won)


def warm_up() -> None:
    """Do nothing. Calling this in a worker process makes it import everything that a summary needs."""


def _scores(text: str) -> list[tuple[str, tuple[str, ...], int]]:
    """Return the plays whose scores a sentence states."""
    rivals = (claim for claim in claims_of(text) if isinstance(claim, RivalScore))
    return [(claim.choices.offer, claim.choices.moves, claim.score) for claim in rivals]


def _find_better_play(level: Level, run: HeadlessRun, runner: Runner) -> str:
    """Try the reference play first, then the run's own offer, then the others."""
    result, product = run.result, weakest_product(run.result)
    if result.stars >= 3 or result.outcome is RunOutcome.PENDING:
        return ""
    view = TradeOffView(level, run.service.config, play_point(level, result, product))
    reference = [offer_of_play(level, play) for play in level.plays if play.name == REFERENCE_PLAY]
    offers = list(dict.fromkeys([*reference, result.offer, *(offer.name for offer in level.offers)]))
    plays = [choices for choices in known_plays(level, result.seed, product, offers) if choices != view.yours.choices]
    for choices in plays[:MAX_PLAYS_TRIED]:
        other = runner.rerun(choices)
        if other and (advice := replace(view, others=(play_point(level, other, product),)).advice):
            return advice
    return ""


def _describe_move_effect(level: Level, result: RunResult, worst: Impact | None, runner: Runner) -> str:
    """State the score without a move, if that clearly differs. Moves just before the worst harm are tried first."""
    onset_us = worst.onset_us if worst else 0

    def suspicion(played: MoveResult) -> tuple[bool, bool, int]:
        return not played.move.row.protocol, played.at_us > onset_us, abs(played.at_us - onset_us)

    moves = [played for played in result.moves_done if played.move.cost and not played.move.row.in_fog]
    for played in sorted(moves, key=suspicion)[:MAX_MOVES_TRIED] if result.stopped_us is None else ():
        script = tuple(move.line for move in result.moves if move is not played)
        choices = replace(RunChoices.of_result(result, level), moves=script)
        other = runner.rerun(choices)
        if other and abs(other.score - result.score) >= CLOSE_POINTS:
            text = tr("summary.without", move=_quote_move(played.text, played.at_us), worth=format_score(other))
            return Statement(text, RivalScore(choices, other.score))
    return ""


def _describe_divergence(run: HeadlessRun) -> str:
    """Replicas that still disagree after the night matter even where the level charges little for them."""
    ledger = run.service.judge.ledger
    claim, missing = LedgerCount(run.service.name, "diverged", ledger.totals.diverged), set(ledger.missing)
    keys = sum(is_disagreement(anomaly) and anomaly.operations[0] not in missing for anomaly in ledger.anomalies)
    return join_statements(
        Statement(tr("summary.diverged", count=claim.count), claim) if claim.count else "",
        punctuate("{}.", tr("harm.apart.keys", count=keys)) if keys else "",
    )


def _describe_failed_moves(run: HeadlessRun) -> str:
    """Describe the moves that were accepted but then failed, with the reason for the first."""
    failed = [record for record in run.judged.operator.records if record.fate is MoveStatus.FAILED]
    if not failed:
        return ""
    move, why = _quote_move(failed[0].move.text, failed[0].at), failed[0].why
    if len(failed) > 1:
        return tr("summary.moves-failed", count=len(failed), move=move, why=why)
    return tr("summary.move-failed", move=move, why=why)


def _quote_move(text: str, at_us: int) -> str:
    return tr("summary.move-at", move=text, at=format_clock(at_us, tenths=False))
