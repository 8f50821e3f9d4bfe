"""Run trials that share an offer, knobs and seed, simulating their common prefix only once.

1. Where the trials' moves diverge, each branch runs in a forked process, because a running session cannot be copied any
   other way. Where that is not safe, each trial runs from the start.
2. Moves that are refused immediately change nothing, so such a trial rejoins those that made no move.
3. For most trials only a win matters. Those stop as soon as they are certain to lose.
4. Messages are not traced unless a play claims a digest, `events` or `virtual_s`.
5. An exception ends only the trials that shared the session at that moment; each gets it as its outcome.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from contextlib import closing, contextmanager
from dataclasses import dataclass, field
from functools import partial
from typing import Any

from capgame.analyses.reruns.forking import can_fork, run_in_fork
from capgame.analyses.reruns.outcome import LOST_EARLY, OutcomeDict, TrialOutcome
from capgame.game.config import RunConfig
from capgame.game.crashes import describe_crash
from capgame.game.expectations import ExpectationChecker
from capgame.game.headless import RunChoices, build_move_script
from capgame.game.operator.console import MoveRecord
from capgame.game.results.builder import build_result
from capgame.game.results.schema import strip_details
from capgame.game.runs import PlannedRun
from capgame.game.session import Session
from capgame.levels.level import Level
from capgame.levels.paging import page_times
from capgame.runtime import gc
from capgame.sim.moves import Move
from capgame.sim.stepped import run_stepped
from capgame.values.units import SECOND_US

TRACE_WORDS = ("digest", "events", "virtual_s")  # a claim with one of these needs the whole trace


@dataclass(slots=True)
class ActiveTrial:
    """A trial in progress, with its remaining moves and claim checks."""

    trial: RunChoices
    run_to_end: bool  # keep running even after it is lost
    moves: list[tuple[int, Move]]  # earliest first
    claims: ExpectationChecker
    hooks: list[tuple[int, Any]]  # (time, check) for the timed claims, earliest first
    refused: list[MoveRecord] = field(default_factory=list)  # refused in a fork, so missing from this session's records


def run_trials(
    level: Level,
    trials: Mapping[RunChoices, bool],
    claimed: Mapping[RunChoices, Iterable[str]],
    *,
    traced: bool = False,
) -> OutcomeDict:
    """Run trials with the same offer, knobs, seed and cause. A trial mapped to False may stop early as `LOST_EARLY`.

    The results don't keep their lists of wrong answers, refusals and seconds.
    """
    first = next(iter(trials))
    config = first.config(level)
    started = [_start_trial(config, trial, run_to_end, claimed.get(trial, ())) for trial, run_to_end in trials.items()]
    traced = traced or needs_trace(trials, claimed)
    outcomes: OutcomeDict = {}
    for group in [started] if can_fork() else [[run] for run in started]:
        with _recording_crash(level, group, outcomes):
            _run_in_new_session(config, group, outcomes, traced=traced)
    return outcomes


def needs_trace(trials: Iterable[RunChoices], claimed: Mapping[RunChoices, Iterable[str]]) -> bool:
    return any(word in claim for trial in trials for claim in claimed.get(trial, ()) for word in TRACE_WORDS)


@gc.gc_paused()  # until the session is garbage, so that one collection visits it instead of three
def _run_in_new_session(config: RunConfig, runs: list[ActiveTrial], outcomes: OutcomeDict, *, traced: bool) -> None:
    with closing(Session(config, traced=traced)) as session:
        _run_to_end(session, runs, outcomes)


@contextmanager
def _recording_crash(level: Level, runs: list[ActiveTrial], outcomes: OutcomeDict) -> Iterator[None]:
    """Make a crash the outcome of each of these trials that has none yet."""
    try:
        yield
    except Exception as error:
        for run in runs:
            crash = describe_crash(PlannedRun(level, run.trial), error)
            outcomes.setdefault(run.trial, TrialOutcome(None, crash=crash))


def _start_trial(config: RunConfig, trial: RunChoices, run_to_end: bool, claimed: Iterable[str]) -> ActiveTrial:
    claims = ExpectationChecker(claimed, page_times(config.level))
    hooks = sorted(claims.hooks(), key=lambda hook: hook[0])
    return ActiveTrial(trial, run_to_end, build_move_script(config, trial.moves), claims, hooks)


def _run_to_end(session: Session, active: list[ActiveTrial], outcomes: OutcomeDict) -> None:
    """Run these trials from the session's current state to their ends, adding their results to `outcomes`."""
    while active:
        run_stepped(session.advance(_next_stop(session, active)))
        if _is_lost(session):
            outcomes |= {run.trial: LOST_EARLY for run in active if not run.run_to_end}
            active = [run for run in active if run.run_to_end]
        active = _branch_on_moves(session, active, outcomes)
        for run in active:
            _run_due_hooks(session, run)
        if session.now >= session.duration:
            break
    if active:
        outcomes |= _finish_trials(session, active)


def _next_stop(session: Session, active: list[ActiveTrial]) -> int:
    """Return the time of the next move or timed claim, but at most a second ahead, to notice a loss."""
    due_times = [queue[0][0] for run in active for queue in (run.moves, run.hooks) if queue]
    return min([*due_times, session.duration, session.now + SECOND_US])


def _is_lost(session: Session) -> bool:
    """Return whether the run can no longer be won."""
    for service in session.services:
        service.judge.meters.update(session.now)
    return not all(service.judge.meters.tally.holds for service in session.services)


def _run_due_hooks(session: Session, run: ActiveTrial) -> None:
    while run.hooks and run.hooks[0][0] <= session.now:
        run.hooks.pop(0)[1](session)


def _finish_trials(session: Session, active: list[ActiveTrial]) -> OutcomeDict:
    """Settle the session and judge the remaining trials, which all made the same accepted moves."""
    run_stepped(session.settle())
    if _is_lost(session) and not any(run.run_to_end for run in active):
        return {run.trial: LOST_EARLY for run in active}
    return {run.trial: _judge_trial(session, run) for run in active}


def _judge_trial(session: Session, run: ActiveTrial) -> TrialOutcome:
    operator, shared = session.operator, session.operator.records
    operator.records = sorted([*shared, *run.refused], key=lambda record: record.at)
    result = build_result(session)
    operator.records = shared  # the next trial did not make this one's refused moves
    return TrialOutcome(strip_details(result), tuple(run.claims.failed(result)))


def _branch_on_moves(session: Session, active: list[ActiveTrial], outcomes: OutcomeDict) -> list[ActiveTrial]:
    """Fork for each distinct set of moves due now, adding the results to `outcomes`. Return the trials that stay."""
    branches: dict[tuple[str, ...], list[ActiveTrial]] = {}
    for run in active:
        branches.setdefault(tuple(move.text for at, move in run.moves if at <= session.now), []).append(run)
    staying = branches.pop((), [])
    while branches:
        _, branch = branches.popitem()
        if not staying and not branches:  # the last branch can use this session
            _submit_due_moves(session, branch)
            return branch
        result = run_in_fork(partial(_run_branch, session, branch))
        if isinstance(result, dict):
            outcomes |= result
            continue
        for run in branch:  # all moves were refused, so these trials rejoin the others
            run.moves = [timed for timed in run.moves if timed[0] > session.now]
            run.refused += result
        staying += branch
    return staying


def _submit_due_moves(session: Session, branch: list[ActiveTrial]) -> bool:
    """Submit the moves that are due now. Return whether any was accepted."""
    due = [move for at, move in branch[0].moves if at <= session.now]
    for run in branch:
        run.moves = [timed for timed in run.moves if timed[0] > session.now]
    answers = [session.operator.submit(move) for move in due]
    return any(answer.accepted for answer in answers)


def _run_branch(session: Session, branch: list[ActiveTrial]) -> OutcomeDict | list[MoveRecord]:
    """Run a branch in a fork. Return its outcomes, or only the move records if every move was refused."""
    before = len(session.operator.records)
    outcomes: OutcomeDict = {}
    with _recording_crash(session.level, branch, outcomes):
        if not _submit_due_moves(session, branch):
            return session.operator.records[before:]
        for run in branch:
            _run_due_hooks(session, run)
        _run_to_end(session, branch, outcomes)
    return outcomes
