"""Plays one set of choices in each of a level's scenarios, and judges it by the worst."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import replace

from capgame.game.headless import HeadlessRun, RunChoices, build_move_script
from capgame.game.results.schema import RunResult
from capgame.levels.level import Level
from capgame.levels.scenarios import nights_by_scenario
from capgame.levels.timed_moves import moves_on_night


def in_each_scenario(level: Level, choices: RunChoices) -> list[RunChoices]:
    """Return the run of these choices in each scenario, all on their seed. A level without scenarios has one run.

    Each has its `cause`, and only the moves that are made there, with clock times.
    """
    runs = []
    for name, night in nights_by_scenario(level, choices.seed).items():
        moves = tuple(move.line for move in moves_on_night(night, choices.moves))
        runs.append(replace(choices, cause=name, moves=moves))
    return runs


def play_drill(level: Level, choices: RunChoices, play: Callable[[RunChoices], HeadlessRun]) -> HeadlessRun:
    """Play every scenario with `play`, and return the worst one's run with the drill's result. Raises BadInput."""
    build_move_script(choices.config(level), choices.moves)  # a mistake is reported before the first run
    worst = None
    results = []
    for scenario in in_each_scenario(level, choices):
        run = play(scenario)
        results.append(run.result)
        if worst is None or severity(run.result) > severity(worst.result):
            worst = run
    assert worst is not None, "a drill has scenarios"
    return replace(worst, result=drill_result(results, choices.moves))


def drill_result(scenarios: Sequence[RunResult], runbook: Sequence[str]) -> RunResult:
    """Return a drill's result from those of all its scenarios, and from its moves as they were written."""
    worst = max(scenarios, key=severity)
    lines = tuple(" ".join(line.split()) for line in runbook)
    return replace(worst, cause_forced=False, scenarios=tuple(scenarios), runbook=lines)


def severity(result: RunResult) -> tuple[int, int]:
    """Return a key by which the worst result is the greatest. The meters decide between losses with a capped score."""
    return -result.score, -(result.uptime.points + result.truth.points)
