"""The extra simulations behind the puzzle screen: per-machine timelines, full runs and trials of other strategies.

The timeline is recorded in a run of its own, so that the verdict on the claim need not wait for it.
"""

from __future__ import annotations

from dataclasses import replace
from enum import Enum, auto
from typing import NamedTuple

from capgame.errors import BadInput
from capgame.game.config import configure_run
from capgame.game.headless import run_level
from capgame.game.results.schema import RunResult
from capgame.game.session import Session
from capgame.history.operation import OK
from capgame.i18n import tr
from capgame.levels.level import Level
from capgame.levels.loader import load_text
from capgame.puzzles.defence import build_defence_level
from capgame.puzzles.puzzle import ANY_CLAIM, FaultScript, Puzzle, build_puzzle, script_to_level_text
from capgame.puzzles.runner import AttackOutcome, run_attack
from capgame.runtime import gc
from capgame.sim.stepped import run_headless
from capgame.strategies import STRATEGIES
from capgame.values.units import SECOND_US

LANE_SAMPLE_US = SECOND_US // 4  # interval between samples of the machines' states


class LaneState(Enum):
    LEADS = auto()
    RUNS = auto()
    PAUSED = auto()
    DOWN = auto()


class MachineLane(NamedTuple):
    """One machine's state at each sample and its answers in each interval."""

    name: str
    states: tuple[LaneState, ...]
    answers: tuple[int, ...]


class AttackTimeline(NamedTuple):
    """The machines' lanes, and either the source of the violation or the request totals.

    `faulty_node` gave the wrong answer, or acknowledged the lost update.
    """

    lanes: tuple[MachineLane, ...]
    faulty_node: str = ""
    # Requests whose deadline has passed. Counted only if there was no violation.
    asked: int = 0
    served: int = 0  # how many of those were served in time


@gc.gc_paused()
def record_attack_timeline(puzzle: Puzzle, script: FaultScript, outcome: AttackOutcome) -> AttackTimeline:
    """Run the attack again, up to its violation if it has one, and sample every machine."""
    session = Session(configure_run(replace(puzzle.level, faults=script)), traced=False)
    violation = outcome.violation
    until = session.duration if violation is None else min(session.duration, violation.at + LANE_SAMPLE_US)
    states: dict[str, list[LaneState]] = {name: [] for name in session.cluster.machines}

    async def watch() -> None:
        while session.now < until:
            await session.advance(min(until, session.now + LANE_SAMPLE_US))
            snapshots = session.service.statuses()
            for name, machine in session.cluster.machines.items():
                if name not in snapshots:
                    state = LaneState.DOWN
                elif machine.paused:
                    state = LaneState.PAUSED
                else:
                    state = LaneState.LEADS if snapshots[name].leads else LaneState.RUNS
                states[name].append(state)

    run_headless(session.timeline, watch)
    operations = session.service.judge.history.operations
    answers = {name: [0] * len(samples) for name, samples in states.items()}
    for op in operations:
        if op.completion is OK and op.ended is not None and op.node in answers and op.ended < until:
            answers[op.node][min(op.ended // LANE_SAMPLE_US, len(answers[op.node]) - 1)] += 1
    lanes = tuple(MachineLane(name, tuple(states[name]), tuple(answers[name])) for name in states)
    culprit = (
        operations[violation.operation - 1]
        if violation is not None and 0 < violation.operation <= len(operations)
        else None
    )
    if culprit is not None:
        return AttackTimeline(lanes, culprit.node or "")
    due = [op for op in operations if op.at + op.deadline_us <= until]
    return AttackTimeline(lanes, asked=len(due), served=sum(op.in_time for op in due))


def run_undefended(puzzle: Puzzle, script: FaultScript) -> tuple[Level, RunResult]:
    """Return the level in which another player can defend against the script, and its result with no moves."""
    level = build_defence_level(puzzle.level, script)
    return level, run_level(level).result


def run_as_level(puzzle: Puzzle, script: FaultScript) -> tuple[Level, RunResult]:
    """Convert the puzzle and script to an ordinary level and run all of it, so that it can have a debrief."""
    level = load_text(script_to_level_text(puzzle, script), puzzle.level.path)
    return level, run_level(level).result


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
        other = build_puzzle(level, strategy=name, claims=() if level.chair else (ANY_CLAIM,))
    except BadInput:
        return None
    other = replace(other, level=replace(other.level, duration_us=level.duration_us, seed=level.seed))
    violation = run_attack(other, script).violation
    offer = other.level.offers[0]
    knobs = ", ".join(f"{knob}={value}" for knob, value in offer.presets)
    if violation is None:
        description = ""
    elif all(violation.at < fault.at for fault in script):
        description = tr("puzzles.by-itself")
    else:
        description = violation.sentence
    return StrategyTrial(STRATEGIES[offer.strategy].title, knobs, description)
