"""The first three lines of a debrief: what happened, what it cost and what to try.

They are for a player who lost ten seconds ago, so they use whole sentences, few numbers and no jargon.

"What happened" is the costliest impact at its worst, and the move or the set of faults that caused it.

"What to try" must be true without giving the solution away. After a loss it is another offer if this one cannot win, or
the result without a harmful move if that is much better, or else what to look for. After a win it is what the next star
needs and how far ahead the best known run is.

A win that trails the best run is also shown where it fell behind, as is a loss that removing one move does not fix.
After the first act a question about the responsible decision follows.

Praise, blame and advice about a move rest on a replay with and without it, and carry that finding as a claim.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, field, replace
from functools import lru_cache
from typing import Self

from capgame.game.headless import HeadlessRun, RunChoices
from capgame.game.results.schema import MoveResult, RunResult
from capgame.game.scoring.budgets import RunOutcome
from capgame.i18n import current_language, join_clauses, join_names, punctuate, tr
from capgame.levels.level import Level
from capgame.values.units import format_clock
from capgame.views.analysis.best_run import best_known_run, describe_advantages, rival_score
from capgame.views.analysis.claims import (
    BetterChoices,
    Effect,
    MoveEffect,
    Statement,
    WithoutMoves,
    claims_of,
    join_statements,
)
from capgame.views.analysis.gap import ScoreGap, find_gap, question_decision
from capgame.views.analysis.impacts import (
    Impact,
    count_claim,
    narrow_to_worst_interval,
    ranked_impacts,
    worst_avoided_impact,
)
from capgame.views.analysis.luck import describe_luck
from capgame.views.analysis.mechanism import SELF_EXPLANATORY_KINDS, explain_impact
from capgame.views.analysis.move_review import (
    correct_moves,
    corrected_script,
    describe_failed_moves,
    describe_move,
    describe_moves,
    has_no_known_win,
    moves_tried_against,
)
from capgame.views.analysis.rerun import RerunBudget, rerun_night
from capgame.views.analysis.root_cause import (
    DEFAULT_EVENT_BUDGET,
    RootCause,
    find_root_cause,
    later_lossy_handover,
    prompt_script,
)
from capgame.views.analysis.trials import Trials
from capgame.views.debrief.advice import advice_for_impact, advice_from_result, general_advice
from capgame.views.debrief.cost import describe_cost
from capgame.views.debrief.ending import describe_costliest_interval, describe_ending, format_score
from capgame.views.debrief.faults import describe_fault_set
from capgame.views.debrief.next_star import ScoreOutlook, next_star_outlook, three_star_outlook
from capgame.views.debrief.offer_advice import suggest_other_offer
from capgame.views.debrief.view import DebriefSummary

FIRST_ACT = 1  # its nights have one decision each, which the advice already covers


def summarize_run(
    level: Level, run: HeadlessRun, events: int = DEFAULT_EVENT_BUDGET, gain: ScoreOutlook | None = None
) -> DebriefSummary:
    """Summarize a run, simulating about `events` events at most. Pass `gain` if it has already been computed."""
    impacts = ranked_impacts(run)
    gain = gain or _score_outlook(level, run)
    budget = RerunBudget(events, run.result.events)
    question = question_decision(level, gain.gap, budget).question if gain.gap and level.act > FIRST_ACT else ""
    # If there is a gap, the search for the moves to credit gets only what the question left of the budget.
    cause = find_root_cause(level, run, budget.events_left if gain.gap else events)
    worst = impacts[0] if impacts else None
    if worst is not None and not run.result.won:
        worst = narrow_to_worst_interval(run, worst)
    return DebriefSummary(
        happened=join_statements(
            _describe_what_happened(level, run, cause, worst, gain.gap),
            "" if run.result.won else describe_failed_moves(run),
        ),
        cost=describe_cost(run, impacts),
        advice=join_statements(gain.text, question) or _what_to_try(level, run, cause, worst, events),
        is_wrong_answer=worst is not None and worst.is_wrong_answer,
        kind="" if worst is None else worst.kind,
        cause_start_us=cause.start_us,
        prevented=_describe_prevented_harm(run, cause) if run.result.won else "",
        distance_to_best=gain.distance_to_best,
        luck=describe_luck(level, run.result, RerunBudget(events, run.result.events)),
    )


def summarize_result(level: Level, result: RunResult) -> DebriefSummary:
    """Simulate the result's run again and summarize it."""
    run, gain = _rerun_with_outlook(_PlayedNight.of(level, result))
    return summarize_run(level, run, gain=gain)


def summarize_against_best(level: Level, result: RunResult) -> DebriefSummary:
    """Return the first, quick summary of a three-star run: only its comparison with the best known run."""
    gain = _cached_three_star_outlook(_PlayedNight.of(level, result))
    return DebriefSummary("", "", gain.text, distance_to_best=gain.distance_to_best)


def preliminary_summary(level: Level, result: RunResult) -> DebriefSummary:
    """Return what can be said before the root-cause search, using one rerun and the best known run.

    That is the cost and, for a loss, the mechanism and where to look, or, for a win, what the next star needs.
    """
    run, gain = _rerun_with_outlook(_PlayedNight.of(level, result))
    impacts = ranked_impacts(run)
    if result.won or not impacts:
        return DebriefSummary("", describe_cost(run, impacts), gain.text, distance_to_best=gain.distance_to_best)
    worst = narrow_to_worst_interval(run, impacts[0])
    return DebriefSummary(explain_impact(run, worst), describe_cost(run, impacts), _preliminary_advice(level, run))


@dataclass(frozen=True, slots=True)
class _PlayedNight:
    """A cache key. A worker receives new copies of the level and result each time, so only `key` is compared."""

    level: Level = field(compare=False)
    result: RunResult = field(compare=False)
    key: tuple[str, ...]

    @classmethod
    def of(cls, level: Level, result: RunResult) -> Self:
        return cls(level, result, (current_language(), level.hash, result.digest, result.outcome, *result.script))


@lru_cache(maxsize=1)  # `summarize_result` reuses the work of `preliminary_summary` while the player waits
def _rerun_with_outlook(played: _PlayedNight) -> tuple[HeadlessRun, ScoreOutlook]:
    """Return the rerun and, for a win, what is left to gain."""
    run = rerun_night(played.level, played.result)
    return run, _cached_three_star_outlook(played) if played.result.stars >= 3 else _score_outlook(played.level, run)


@lru_cache(maxsize=1)  # `preliminary_summary` reuses the work of `summarize_against_best`
def _cached_three_star_outlook(played: _PlayedNight) -> ScoreOutlook:
    return three_star_outlook(played.level, played.result)


def warm_up() -> None:
    """Do nothing. Calling this in a worker process makes it import everything that a summary needs."""


def _describe_what_happened(
    level: Level, run: HeadlessRun, cause: RootCause, worst: Impact | None, gap: ScoreGap | None
) -> str:
    if run.result.won:  # prefer the gap: the costliest interval may have cost the best run just as much
        costliest = describe_costliest_interval(run.result) if gap is None else gap.explanation
        return join_statements(
            tr("summary.kept"), costliest, _describe_mistake(level, run, cause) or _describe_saving_moves(run, cause)
        )
    if worst is None:
        return tr("summary.nothing-wrong")
    mechanism = explain_impact(run, worst)
    if cause.move and cause.enabling_move:
        blame = tr("summary.move-through", move=describe_move(cause.move), earlier=describe_move(cause.enabling_move))
        return join_statements(Statement(blame, MoveEffect((cause.enabling_move,), Effect.HURT)), mechanism)
    if cause.is_main_cause:
        blame = tr("summary.move-led", move=describe_move(cause.move)) if cause.move else tr("summary.moves-led")
        return join_statements(Statement(blame, MoveEffect(_omitted_moves(run, cause), Effect.HURT)), mechanism)
    if not run.judged.nemesis.begun:
        return join_statements(tr("summary.no-fault"), mechanism)
    if cause.fault_set and cause.fault_set.faults:
        return join_statements(describe_fault_set(run, cause.fault_set), mechanism)
    if cause.fault_set:
        mechanism = join_statements(mechanism, Statement(tr("summary.faults-not-needed"), cause.fault_set.claim))
    if tried := _helpful_moves(level, run, moves_tried_against(level, run, worst)):
        text = Statement(tr("summary.after-moves", moves=describe_moves(tried), how=mechanism), *claims_of(mechanism))
        return _praise(text, tried, Effect.HELPED)
    return mechanism


def _omitted_moves(run: HeadlessRun, cause: RootCause) -> tuple[MoveResult, ...]:
    """Return the moves that the cause's counterfactual leaves out."""
    return (cause.move,) if cause.move else run.result.moves


def _helpful_moves(level: Level, run: HeadlessRun, moves: Sequence[MoveResult]) -> list[MoveResult]:
    """Return those of the moves without which a replay goes notably worse."""
    trials = Trials(level, run.result)
    return [move for move in moves if not move.move.row.in_fog and trials.helped(move)]


def _praise(text: str, moves: Sequence[MoveResult], effect: Effect) -> Statement:
    """Attach the claim that each of the moves had this effect."""
    return Statement(text, *(MoveEffect((move,), effect) for move in moves))


def _winning_with(level: Level, run: HeadlessRun, moves: tuple[str, ...]) -> BetterChoices:
    return BetterChoices(replace(RunChoices.of_result(run.result, level), moves=moves), wins=True)


def _describe_mistake(level: Level, run: HeadlessRun, cause: RootCause) -> str:
    """Describe a win's costly or corrected move. A player short of a star learns more from that than from praise."""
    if run.result.stars >= 3:
        return ""
    if cause.costly_move:
        move, other = cause.costly_move
        text = tr("summary.move-cost", move=describe_move(move), count=other.score - run.result.score)
        cost = Statement(text, MoveEffect((move,), Effect.HURT, other.score))
        better = describe_advantages(run.result, other)
        return join_statements(cost, tr("summary.without-it", what=join_clauses(better)) if better else "")
    if cause.correction is None:
        return ""
    mistake, correction = cause.correction
    text = tr("summary.corrected", move=describe_move(mistake), later=describe_move(correction))
    return Statement(text, _winning_with(level, run, corrected_script(run.result, mistake, correction)))


def _describe_saving_moves(run: HeadlessRun, cause: RootCause) -> str:
    """Name the moves without which the night would have been lost."""
    if cause.all_moves_together:
        return Statement(tr("summary.saved-together"), MoveEffect(run.result.moves, Effect.NEEDED))
    if not cause.essential_moves:
        return ""
    moves = describe_moves(cause.essential_moves)
    if len(cause.essential_moves) == 2:
        text = tr("summary.saved-by-two", moves=moves)
    else:
        text = tr("summary.saved", count=len(cause.essential_moves), moves=moves)
    return _praise(text, cause.essential_moves, Effect.NEEDED)


def _describe_prevented_harm(run: HeadlessRun, cause: RootCause) -> str:
    """Describe the night without the move that saved it, which a good player would otherwise never see."""
    if cause.counterfactual is None:
        return ""
    other, omitted = cause.counterfactual, _omitted_moves(run, cause)
    if avoided := worst_avoided_impact(run, other):
        harm, own_count = avoided
        comparison = (
            tr("summary.against-yours", harm=harm.description, count=own_count)
            if own_count
            else punctuate("{}.", harm.description)
        )
        story = join_statements(
            explain_impact(other, harm) if harm.is_wrong_answer and harm.kind not in SELF_EXPLANATORY_KINDS else "",
            Statement(comparison, count_claim(other, harm)),
        )
    else:  # customers suffered nothing extra, but a contract was broken
        story = Statement(describe_ending(other.result).sentence)
    if cause.move is None:
        without = tr("summary.without-moves", story=story)
    elif later := later_lossy_handover(cause.move, other):
        without = tr("summary.without-move-through", move=cause.move.text, later=describe_move(later), story=story)
    else:
        without = tr("summary.without-move", move=cause.move.text, story=story)
    claims = (
        MoveEffect(omitted, Effect.NEEDED, other.result.score),
        *(WithoutMoves(omitted, fact) for fact in story.claims),
    )
    return join_statements(Statement(without, *claims), tr("summary.that-night", worth=format_score(other.result)))


def _format_time(at_us: int) -> str:
    return format_clock(at_us, tenths=False)


def _what_to_try(level: Level, run: HeadlessRun, cause: RootCause, worst: Impact | None, events: int) -> str:
    if worst is None:
        return ""
    if cause.would_win_sooner:
        return Statement(tr("summary.too-late"), _winning_with(level, run, prompt_script(run)))
    blamed = cause.is_main_cause or cause.counterfactual is not None
    if strategy := suggest_other_offer(level, run.result, events, blamed=blamed):
        return strategy
    if cause.counterfactual is not None and (cause.is_main_cause or cause.is_large_gain or cause.all_moves_together):
        claim = MoveEffect(_omitted_moves(run, cause), Effect.HURT, cause.counterfactual.result.score)
        return Statement(_describe_night_without_move(run, cause, cause.counterfactual), claim)
    return _advice_with_gap(level, run, cause, worst, events) or _describe_correct_moves(level, run)


def _advice_with_gap(level: Level, run: HeadlessRun, cause: RootCause, worst: Impact, events: int) -> str:
    """Return advice on the worst impact, with the gap to the best run and a question about it.

    The advice is dropped in favour of the question if the gap lies elsewhere, since the best run then suffers the worst
    impact too.
    """
    gap = _gap_after_loss(level, run)
    if gap is None:
        return advice_for_impact(run, worst, cause.faults) or general_advice(level, run.result)
    question, routing = question_decision(level, gap, RerunBudget(events, run.result.events))
    look_for = (
        advice_for_impact(run, worst, cause.faults, routing=routing) if gap.is_about(worst) or not question else ""
    )
    return join_statements(look_for, _describe_gap(level, gap), question)


def _preliminary_advice(level: Level, run: HeadlessRun) -> str:
    """Return where to start looking. Advice is withheld until a rerun confirms it."""
    gap = _gap_after_loss(level, run)
    return advice_from_result(level, run.result) if gap is None or gap.is_after_shift else _describe_gap(level, gap)


def _gap_after_loss(level: Level, run: HeadlessRun) -> ScoreGap | None:
    should_compare = (
        run.result.outcome is RunOutcome.LOST
        and level.act > FIRST_ACT
        and not has_no_known_win(level, run.result.offer)
    )
    return find_gap(run, best_known_run(level, run.result.seed)) if should_compare else None


def _describe_gap(level: Level, gap: ScoreGap) -> str:
    """State the best run's score and the gap. A gap found after the shift is omitted, as the cost line covers it."""
    best = gap.best.result
    score = Statement(tr("comparison.best-gets", score=best.score), rival_score(level, best))
    return join_statements(score, "" if gap.is_after_shift else gap.description)


def _score_outlook(level: Level, run: HeadlessRun) -> ScoreOutlook:
    """Return what a win leaves to gain; empty for a loss.

    Failed moves are included here because a small screen omits the "what happened" line.
    """
    if not run.result.won:
        return ScoreOutlook()
    if run.result.stars >= 3:
        return three_star_outlook(level, run.result)
    gain = next_star_outlook(level, run, next(iter(ranked_impacts(run)), None))
    return gain._replace(text=join_statements(gain.text, describe_failed_moves(run)))


def _describe_correct_moves(level: Level, run: HeadlessRun) -> str:
    """As a last resort, list the moves that were correct and helped, so that the player need not question them."""
    moves = _helpful_moves(level, run, correct_moves(level, run))
    if not moves:
        return ""
    quoted = [tr("common.quoted", move=text) for text in dict.fromkeys(move.text for move in moves)]
    return _praise(tr("summary.right-so-far", count=len(quoted), moves=join_names(quoted)), moves, Effect.HELPED)


def _describe_night_without_move(run: HeadlessRun, cause: RootCause, other: HeadlessRun) -> str:
    """Describe the result without the blamed move, and the worst impact that would remain."""
    if cause.is_main_cause:  # the first line has already named the move
        without = tr("summary.but-for-it") if cause.move else tr("summary.but-for-them")
    elif cause.move:
        without = tr("summary.but-for-move", move=describe_move(cause.move))
    else:
        without = tr("summary.but-for-moves")
    points = tr("common.points", count=other.result.score)
    if other.result.outcome is RunOutcome.WON:
        return tr("summary.then-won", without=without, points=points)
    if other.result.outcome is RunOutcome.PENDING:
        return tr("summary.then-stood", without=without, points=points)
    if other.result.score == run.result.score:
        outcome = tr("summary.then-lost", without=without)
    else:
        outcome = tr("summary.then-comes-to", without=without, points=points)
    remaining = ranked_impacts(other)
    if not remaining:
        return punctuate("{}.", outcome)
    worst = remaining[0]
    text = tr("summary.left-to-solve", then=outcome, harm=worst.description, at=_format_time(worst.onset_us))
    return Statement(text, WithoutMoves(_omitted_moves(run, cause), count_claim(other, worst)))
