"""The extra simulations behind the puzzle screen: per-machine timelines, full runs and trials of other strategies.

The timeline is recorded in a run of its own, so that the verdict on the claim need not wait for it.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Mapping, Sequence
from contextlib import suppress
from dataclasses import replace
from typing import NamedTuple

from capgame.analyses.reruns.rerun import Rerun
from capgame.checkers.history.operation import OK, Operation
from capgame.errors import BadInput, CapgameError
from capgame.game.config import configure_run
from capgame.game.headless import run_level
from capgame.game.puzzles.claims import AttackOutcome
from capgame.game.puzzles.defence import build_defence_level
from capgame.game.puzzles.puzzle import ANY_CLAIM, FaultScript, Puzzle, build_puzzle, script_to_level_text
from capgame.game.puzzles.runner import run_attack
from capgame.game.runs import ScoredRun
from capgame.game.session import Session
from capgame.i18n import punctuate, tr
from capgame.levels.level import Level
from capgame.levels.loader import load_text
from capgame.levels.sections.display import DisplaySpec
from capgame.runtime import gc
from capgame.strategies import STRATEGIES
from capgame.values.sequential import CANCEL, RESERVE
from capgame.values.units import SECOND_US
from capgame.views.playback.cases.story import summarize_anomaly
from capgame.views.puzzles.timeline import LANE_SAMPLE_US, AttackTimeline, LaneState, MachineLane
from capgame.views.shift.builder import build_shift_view
from capgame.views.shift.view import ShiftView
from capgame.views.timeline.view import add_outcomes


@gc.gc_paused()
def record_attack_timeline(puzzle: Puzzle, script: FaultScript, outcome: AttackOutcome) -> AttackTimeline:
    """Run the attack again, and sample every machine."""
    rerun = Rerun.start(configure_run(replace(puzzle.level, faults=script)))
    session = rerun.session
    violation = outcome.violation
    until = min(session.duration, violation.at - 1) if violation and violation.raised else session.duration
    states = _run_and_sample(rerun, until)
    operations = session.service.judge.history.operations
    lanes = _machine_lanes(states, operations, until)
    outcomes = add_outcomes([session.judge.meters.outcomes.times(group) for group in session.clients])
    timeline = AttackTimeline(lanes, outcomes=outcomes, seats_left=_seats_left(session))
    if violation is not None and 0 < violation.operation <= len(operations):
        culprit = operations[violation.operation - 1]
        return timeline._replace(faulty_node=culprit.node or "")
    due = [op for op in operations if op.at + op.deadline_us <= until]
    return timeline._replace(asked=len(due), served=sum(op.in_time for op in due))


def _run_and_sample(rerun: Rerun, until: int) -> dict[str, list[LaneState]]:
    """Play up to a time, and return each machine's state after every `LANE_SAMPLE_US`."""
    session = rerun.session
    states: dict[str, list[LaneState]] = {name: [] for name in session.cluster.machines}
    with rerun:
        while session.now < until:
            rerun.advance(min(until, session.now + LANE_SAMPLE_US))
            snapshots = session.service.statuses()
            for name, machine in session.cluster.machines.items():
                if name not in snapshots:
                    state = LaneState.DOWN
                elif machine.paused:
                    state = LaneState.PAUSED
                else:
                    state = LaneState.LEADS if snapshots[name].leads else LaneState.RUNS
                states[name].append(state)
    return states


def _machine_lanes(
    states: Mapping[str, Sequence[LaneState]], operations: Sequence[Operation], until: int
) -> tuple[MachineLane, ...]:
    """Return each machine's sampled states, with the number of `ok` answers that it gave in each interval."""
    answers = {name: [0] * len(samples) for name, samples in states.items()}
    for op in operations:
        if op.completion is OK and op.ended is not None and op.node in answers and op.ended < until:
            counts = answers[op.node]
            interval = min(op.ended // LANE_SAMPLE_US, len(counts) - 1)
            counts[interval] += 1
    return tuple(MachineLane(name, tuple(states[name]), tuple(answers[name])) for name in states)


def _seats_left(session: Session) -> tuple[int, ...]:
    """Count by what customers were told, for the event that has the fewest left."""
    service = session.service
    if RESERVE not in service.workload.operations:
        return ()
    confirmed = [op for op in service.judge.history.operations if op.completion is OK and not op.no]

    def most_taken(at: int) -> int:
        sold, returned = (
            Counter(op.key for op in confirmed if op.f == f and (op.ended or 0) <= at) for f in (RESERVE, CANCEL)
        )
        return max((sold - returned).values(), default=0)

    seats = service.workload.demand.parameters["seats"]
    return tuple(seats - most_taken(at) for at in range(0, session.now, SECOND_US))


@gc.gc_paused()
def view_attack_at(puzzle: Puzzle, script: FaultScript, at: int) -> ShiftView:
    """Return the view for the map. A puzzle without `show` gets the simple one, on which replicas show their data."""
    level = replace(puzzle.level, faults=script, show=puzzle.level.show or DisplaySpec())
    with Rerun.start(configure_run(level)) as rerun:
        rerun.advance(at + 1)
    return build_shift_view(rerun.session)


def explain_attack(puzzle: Puzzle, script: FaultScript) -> AttackOutcome:
    """Run an attack, and tell its violation as a customer met it instead of in the checker's notation."""
    outcome = run_attack(puzzle, script)
    if (violation := outcome.violation) is None:
        return outcome
    sentence = ""
    if violation.anomaly is not None:
        with suppress(CapgameError):  # a strategy may crash later in the night
            sentence = summarize_anomaly(
                run_level(replace(puzzle.level, faults=script), traced=False), violation.anomaly
            )
    return replace(outcome, violation=replace(violation, sentence=sentence or punctuate("{}.", violation.sentence)))


def run_undefended(puzzle: Puzzle, script: FaultScript) -> ScoredRun:
    """Return the level in which another player can defend against the script, and its result with no moves."""
    level = build_defence_level(puzzle.level, script)
    return ScoredRun(level, run_level(level).result)


def run_as_level(puzzle: Puzzle, script: FaultScript) -> ScoredRun:
    """Convert the puzzle and script to an ordinary level and run all of it, so that it can have a debrief."""
    level = load_text(script_to_level_text(puzzle, script), puzzle.level.path)
    return ScoredRun(level, run_level(level).result)


class StrategyTrial(NamedTuple):
    """The effect of a script on one strategy. `wrong` describes the first wrong answer, or is empty."""

    name: str
    knobs: str
    wrong: str = ""


def candidate_strategies(level: Level) -> tuple[str, ...]:
    """Return the names of the level's offers, followed by those of all other registered strategies."""
    offer_names = [offer.name for offer in level.offers]
    return (*offer_names, *(name for name in STRATEGIES if name not in {offer.strategy for offer in level.offers}))


def try_script_on(puzzle: Puzzle, script: FaultScript, name: str) -> StrategyTrial | None:
    """Run the script against another strategy. Return None if that strategy cannot serve the level."""
    level = puzzle.level
    try:
        other = build_puzzle(level, strategy=name, claims=() if level.puzzle_spec else (ANY_CLAIM,))
    except BadInput:
        return None
    other = replace(other, level=replace(other.level, duration_us=level.duration_us, seed=level.seed))
    violation = explain_attack(other, script).violation
    offer = other.level.offers[0]
    knobs = ", ".join(f"{knob}={value}" for knob, value in offer.presets)
    if violation is None:
        description = ""
    elif all(violation.at < fault.at for fault in script):
        description = tr("puzzles.by-itself")
    else:
        description = violation.sentence
    return StrategyTrial(STRATEGIES[offer.strategy].title, knobs, description)
