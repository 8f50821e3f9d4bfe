"""Finds the move or fault that decided a run, by rerunning the night without it.

1. A move caused a loss if the night goes better without it, and either the gain exceeds the costliest remaining impact
   or the run's costliest impact is at least halved. Otherwise the move only made things worse. After a win the question
   is reversed: without which moves would the night have been lost?
2. No move is blamed if the offer has no known win. Nor is a move that a winning play makes after the same page (another
   move is missing), or one without which the night is lost much the same way.
3. If no move is the cause, a set of faults is. `fault_set.py` finds it.
4. Correct moves came too late if they win when each is made within `REACTION_TIME_US` of its page.
5. A rerun repeats the later moves blindly. Among moves whose removal helps about equally, the last is therefore blamed.
   If a later handover lost data, an earlier move is neither blamed nor credited for that alone.
6. Each comparison costs one rerun, and `events` limits their total. One move is always tried, and a move that
   was not tried is not blamed.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection, Sequence
from dataclasses import dataclass, replace
from decimal import Decimal

from capgame.game.headless import HeadlessRun
from capgame.game.results.schema import MoveResult, RunResult
from capgame.game.scoring.budgets import RunOutcome
from capgame.game.scoring.refusals import response_status
from capgame.levels.level import Level
from capgame.levels.paging import page_times
from capgame.nemesis.runner import ActiveFault
from capgame.values.units import SECOND_US
from capgame.views.analysis.fault_set import FaultSet, find_fault_set
from capgame.views.analysis.impacts import Impact, broken_contracts, narrow_to_worst_interval, ranked_impacts
from capgame.views.analysis.mechanism import MOSTLY_TENTHS
from capgame.views.analysis.move_review import (
    correct_moves,
    corrected_moves,
    has_no_known_win,
    lossy_handover,
    well_timed_moves,
)
from capgame.views.analysis.rerun import RerunBudget, rerun_night

REACTION_TIME_US = 8 * SECOND_US  # a player who responds to each page within this time should be able to win
MIN_BUDGET_GAIN = Decimal("0.1")  # as a fraction of a budget; smaller gains come from random message timing
NOTICEABLE_POINTS = 20
# A gain is large if it is at least 1/7 of all that the run spent.
LARGE_GAIN_ONE_IN = 7
# What a win and a kept contract are worth, in budgets. No ordinary saving comes close.
WIN_WORTH_BUDGETS = 1_000
CONTRACT_WORTH_BUDGETS = 100
DEFAULT_EVENT_BUDGET = 150_000  # simulator events; about one second of computing


@dataclass(frozen=True, slots=True)
class RootCause:
    """What the reruns established about why a run was won or lost."""

    essential_moves: tuple[MoveResult, ...] = ()  # after a win: removing any one of these loses the night
    # After a loss: the move without which the night goes better. After a win: the move that prevented most harm.
    move: MoveResult | None = None
    all_moves_together: bool = False  # the same holds for all moves together, but for no single one
    is_main_cause: bool = False  # the blamed move or moves decided the night
    counterfactual: HeadlessRun | None = None  # the rerun without the blamed or credited moves
    fault_set: FaultSet | None = None  # after a loss that no move decided
    # Whether the counterfactual saves at least 1/`LARGE_GAIN_ONE_IN` of what the run spent.
    is_large_gain: bool = False
    # After a win: a move that cost points, and the better result without it.
    costly_move: tuple[MoveResult, RunResult] | None = None
    enabling_move: MoveResult | None = None  # after a loss: the earlier move that made the handover `move` harmful
    correction: tuple[MoveResult, MoveResult] | None = None  # after a win: a harmful move and the move that undid it
    would_win_sooner: bool = False  # the same moves win if they are made promptly

    @property
    def faults(self) -> tuple[ActiveFault, ...]:
        """The faults that are known to have mattered, earliest first."""
        return self.fault_set.faults if self.fault_set and self.fault_set.claim.is_minimal else ()

    @property
    def start_us(self) -> int:
        """When the cause was complete; 0 if none was found."""
        if self.is_main_cause:
            return 0 if self.move is None else self.move.at_us
        return self.faults[-1].began if self.faults else 0


def find_root_cause(level: Level, run: HeadlessRun, events: int = DEFAULT_EVENT_BUDGET) -> RootCause:
    """Find what decided the run, simulating about `events` events at most."""
    budget = RerunBudget(events, run.result.events)
    impacts = ranked_impacts(run)
    if not run.result.won and has_no_known_win(level, run.result.offer):
        return RootCause(
            fault_set=find_fault_set(level, run, narrow_to_worst_interval(run, impacts[0]), budget) if impacts else None
        )
    reruns = _rerun_without_each_move(level, run, impacts, budget)
    if run.result.won:
        corrections = corrected_moves(
            level, run
        )  # a corrected move earns no credit, even if it was better than nothing
        credited = _credit_moves(level, run, reruns, corrections, budget)
        return replace(
            credited, costly_move=_costliest_move(level, run, reruns), correction=next(iter(corrections.items()), None)
        )
    cause = _blame_moves(level, run, reruns, budget)
    if cause.is_main_cause or not impacts:
        return cause
    sooner = cause.counterfactual is None and _would_win_if_sooner(level, run, budget)
    return replace(
        cause,
        fault_set=find_fault_set(level, run, narrow_to_worst_interval(run, impacts[0]), budget),
        would_win_sooner=sooner,
    )


Counterfactuals = list[tuple[HeadlessRun, int]]  # (rerun without one move, index of that move in the result)


def _rerun_without_each_move(
    level: Level, run: HeadlessRun, impacts: Sequence[Impact], budget: RerunBudget
) -> Counterfactuals:
    """Rerun the night without each completed move in turn, as far as the budget allows.

    Probes are skipped. So are correct moves after a loss, and free moves (which only undo another) after a win.
    """
    script = run.result.script
    moves = run.result.moves
    exempt = (
        [played for played in moves if played.done and not played.move.cost]
        if run.result.won
        else correct_moves(level, run)
    )
    return [
        (rerun_night(level, run.result, moves=script[:index] + script[index + 1 :]), index)
        for index in _moves_by_suspicion(run, impacts)
        if moves[index] not in exempt and not moves[index].move.row.in_fog and budget.try_spend()
    ]


def _costliest_move(level: Level, run: HeadlessRun, reruns: Counterfactuals) -> tuple[MoveResult, RunResult] | None:
    """Return the move whose removal gains most points, with that result; None if the gain is not noticeable.

    Moves that a winning play makes at the same time are exempt: there the cost came from a missing follow-up.
    """
    moves = run.result.moves
    well_timed = well_timed_moves(level, run)
    candidates = [(moves[index], rerun.result) for rerun, index in reruns if moves[index] not in well_timed]
    best = max(candidates, key=lambda other: other[1].score, default=None)
    return best if best and best[1].score - run.result.score >= NOTICEABLE_POINTS else None


def _credit_moves(
    level: Level, run: HeadlessRun, reruns: Counterfactuals, wrong: Collection[MoveResult], budget: RerunBudget
) -> RootCause:
    """After a win, find the moves without which the night is lost. Moves in `wrong` earn no credit."""
    moves = run.result.moves
    lost = {
        index: rerun for rerun, index in reruns if rerun.result.outcome is RunOutcome.LOST and moves[index] not in wrong
    }
    if not lost:
        if wrong or len(reruns) < 2 or not budget.try_spend():
            return RootCause()
        without_moves = rerun_night(level, run.result, moves=[])
        if without_moves.result.outcome is RunOutcome.LOST:
            return RootCause(all_moves_together=True, counterfactual=without_moves)
        return RootCause()
    direct = [index for index in sorted(lost) if not later_lossy_handover(moves[index], lost[index])]
    most_valuable = max(direct or sorted(lost), key=lambda index: _budgets_spent(lost[index]))
    essential = (moves[index] for index in sorted(lost) if index in direct or lost[index].result.uptime.overspent)
    return RootCause(essential_moves=tuple(essential), move=moves[most_valuable], counterfactual=lost[most_valuable])


def later_lossy_handover(move: MoveResult, run: HeadlessRun) -> MoveResult | None:
    """Return the handover that lost data in the run, if it is another move made no earlier than `move`."""
    later = lossy_handover(run)
    return later if later and later != move and later.at_us >= move.at_us else None


def _blame_moves(level: Level, run: HeadlessRun, reruns: Counterfactuals, budget: RerunBudget) -> RootCause:
    """After a loss, find the move without which the night goes notably better, or else try all moves together."""
    if not reruns:
        return RootCause()
    moves = run.result.moves
    handover = lossy_handover(run)
    best_gain = max(_budget_gain(run, rerun) for rerun, _ in reruns)
    improvements = [
        (rerun, index)
        for rerun, index in reruns
        if _is_notably_better(run, rerun) and 10 * _budget_gain(run, rerun) >= MOSTLY_TENTHS * best_gain
    ]
    if improvements:
        rerun, index = max(improvements, key=lambda pair: (moves[pair[1]] == handover, pair[1]))
        is_main = _is_main_cause(run, rerun)
        is_large = LARGE_GAIN_ONE_IN * _budget_gain(run, rerun) >= _budgets_spent(run)
        if is_main and later_lossy_handover(moves[index], run):
            return RootCause(move=handover, is_main_cause=True, enabling_move=moves[index])
        return RootCause(move=moves[index], is_main_cause=is_main, counterfactual=rerun, is_large_gain=is_large)
    if len(reruns) > 1 and budget.try_spend():
        without_moves = rerun_night(level, run.result, moves=[])
        if _is_notably_better(run, without_moves):
            return RootCause(
                all_moves_together=True, is_main_cause=_is_main_cause(run, without_moves), counterfactual=without_moves
            )
    return RootCause()


def _moves_by_suspicion(run: HeadlessRun, impacts: Sequence[Impact]) -> list[int]:
    """Return the indices of the completed moves, most suspicious first, because the budget may not cover all.

    A lossy handover comes first. If answers were wrong, protocol moves come next. Otherwise moves are ordered by their
    closeness to the worst impact, with those made after its onset last.
    """
    moves = run.result.moves
    onset_us = impacts[0].onset_us if impacts else 0
    handover = lossy_handover(run)
    wrong = bool(impacts) and impacts[0].is_wrong_answer

    def order(index: int) -> tuple[bool, bool, bool, int]:
        played = moves[index]
        return (
            played != handover,
            wrong and not played.move.row.protocol,
            played.at_us > onset_us,
            abs(played.at_us - onset_us),
        )

    return sorted((index for index, move in enumerate(moves) if move.done), key=order)


def _budget_gain(run: HeadlessRun, without: HeadlessRun) -> Decimal:
    """Return how much better the other run went, in budgets. Unlike points, this keeps counting past 100%."""
    won: bool = without.result.won and run.result.outcome is RunOutcome.LOST
    kept = len(broken_contracts(run)) - len(broken_contracts(without))
    return _budgets_spent(run) - _budgets_spent(without) + CONTRACT_WORTH_BUDGETS * kept + WIN_WORTH_BUDGETS * won


def _is_notably_better(run: HeadlessRun, without: HeadlessRun) -> bool:
    """Return whether the other run gains noticeable points or saves half of all that this run spent.

    The second test is needed because the score of a lost run hardly changes.
    """
    gain = _budget_gain(run, without)
    points = without.result.score - run.result.score
    return gain >= MIN_BUDGET_GAIN and (points >= NOTICEABLE_POINTS or 2 * gain >= _budgets_spent(run))


def _budgets_spent(run: HeadlessRun) -> Decimal:
    tally = run.service.judge.meters.tally
    return tally.uptime.share + tally.truth.share


def _is_main_cause(run: HeadlessRun, without: HeadlessRun) -> bool:
    """Return whether the moves omitted from `without` decided the night (rule 1 of the module docstring)."""
    impacts = ranked_impacts(run)
    rest = ranked_impacts(without)
    if _budget_gain(run, without) >= max((impact.share for impact in rest), default=0):
        return True
    return bool(impacts) and 2 * _count_similar(impacts[0], rest) <= _count_similar(impacts[0], impacts)


def _count_similar(impact: Impact, among: Sequence[Impact]) -> int:
    """Count the occurrences in `among` that resemble the impact: same anomaly kind, or same group and main reason."""
    same = [other for other in among if (other.is_wrong_answer, other.kind) == (impact.is_wrong_answer, impact.kind)]
    if impact.is_wrong_answer:
        return sum(other.count for other in same)
    main = Counter((response_status(op), op.why) for op in impact.operations).most_common(1)[0][0]
    return sum((response_status(op), op.why) == main for other in same for op in other.operations)


def _would_win_if_sooner(level: Level, run: HeadlessRun, budget: RerunBudget) -> bool:
    """Return whether the same moves win when each is made soon after its page."""
    script = prompt_script(run)
    if script == tuple(move.line for move in run.result.moves_done) or not budget.try_spend():
        return False
    return rerun_night(level, run.result, moves=script).result.won


def prompt_script(run: HeadlessRun) -> tuple[str, ...]:
    """Return the run's moves, each made within `REACTION_TIME_US` of its page."""
    pages = [0, *page_times(run.judged.level)]
    script = []
    for move in run.result.moves_done:
        page = max(at for at in pages if at <= move.at_us)
        script.append(replace(move, at_us=min(move.at_us, page + REACTION_TIME_US)).line)
    return tuple(script)
