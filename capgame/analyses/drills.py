"""Plays a drill in the background, with a job for each scenario."""

from __future__ import annotations

from dataclasses import replace

from capgame.analyses.measuring import play_to_end
from capgame.analyses.reruns.jobs import Job, JobRunner, Worker, job
from capgame.analyses.reruns.steps import Steps
from capgame.game.headless import RunChoices
from capgame.game.results.schema import RunResult
from capgame.game.runs import PlannedRun
from capgame.game.scenarios import in_each_scenario
from capgame.levels.level import Level
from capgame.levels.reference_plays import winning_plays


def play_scenario(run: PlannedRun) -> Steps[RunResult]:
    """Return a scenario's result. It has no digest, so it must be played again before it is shared."""
    result = yield from play_to_end(run)
    return replace(result, digest="", digests=())


def scenario_jobs(drill: PlannedRun) -> dict[str, Job[RunResult]]:
    """Return each scenario's job by its name. It has only that scenario's moves, so other moves leave it cached."""
    jobs = {}
    for choices in in_each_scenario(drill.loaded_level, drill.choices):
        jobs[choices.cause] = job(play_scenario, drill.with_choices(choices)).on(Worker.EITHER)
    return jobs


async def best_known_score(runner: JobRunner, level: Level, seed: str) -> int | None:
    """Return the best score of the drill's winning plays on a seed. None if it has none, or one could not be run."""
    scores = []
    for play in winning_plays(level):
        if play.cause:  # it is about one scenario
            continue
        choices = replace(RunChoices.of_play(play), seed=seed)
        results = await runner.run_all(scenario_jobs(PlannedRun(level, choices)).values())
        if None in results:
            return None
        scores.append(min(result.score for result in results if result is not None))
    return max(scores, default=None)
