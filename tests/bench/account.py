"""Measure how long a player waits for a run's account, in headless runs of the same play.

    python tests/bench/account.py [COMMIT]

On the main line, the worker learns of the reference's moves, and the shift ends `THINKING_S` later or at once. With
a commit, the slowest levels' accounts are also compared with that commit's analysis.
"""

from __future__ import annotations

import asyncio
import os
import statistics
import subprocess
import sys
import time
from contextlib import suppress

from against_commit import ROOT, export_commit
from result import main_levels

from capgame.game.headless import RunChoices
from capgame.levels.catalogue import find_level
from capgame.playback.result import account_for_result
from capgame.reruns.jobs import job
from capgame.runtime.pools.processes import ProcessPool
from capgame.tui.debrief.preparation import prepare_account
from capgame.tui.engine.scheduler import Priority, Scheduler

SLOWEST = ("the-undead-leader", "unfriend-then-post", "stampede", "the-long-night")
THINKING_S = 2
TIMED_LOSS = """
import sys, time, capgame
from capgame.game.headless import RunChoices
{imports}
level = capgame.load_level(sys.argv[1])
play = next(play for play in level.plays if play.name == "reference")
run = RunChoices(play.strategy, play.seed, play.knobs).run(level)
started = time.perf_counter()
{work}
print(time.perf_counter() - started)
"""
ACCOUNT = TIMED_LOSS.format(
    imports="from capgame.analyses.account.investigation import account_of", work="account_of(run)"
)
OLD_ANALYSIS = TIMED_LOSS.format(
    imports="from capgame.views.debrief import outcome, summary",
    work="outcome.measure_outcome(level, run.result); summary.summarize_result(level, run.result)",
)


async def wait_for_account(level, choices, thinking_s):
    scheduler = Scheduler(ProcessPool(1), ProcessPool(1))
    jobs = scheduler.client(Priority.IN_SIGHT)
    await jobs.run(job(account_for_result, level, RunChoices(choices.offer, "WARM"), 1))
    with suppress(TimeoutError):
        await asyncio.wait_for(prepare_account(jobs, level, lambda: choices), thinking_s)
    started = time.perf_counter()
    await jobs.run(job(account_for_result, level, choices, None))
    waited = time.perf_counter() - started
    scheduler.stop()
    return waited


def headless_seconds(level, choices):
    started = time.perf_counter()
    choices.run(level)
    return time.perf_counter() - started


def main_line():
    for name in main_levels():
        level = find_level(name)
        choices = RunChoices.of_play(next(play for play in level.plays if play.name == "reference"))
        run_s = statistics.median(headless_seconds(level, choices) for _ in range(3))
        prepared, cold = (asyncio.run(wait_for_account(level, choices, wait)) for wait in (THINKING_S, 0))
        print(f"{name:<20} run {run_s:.2f} s; prepared {prepared / run_s:.1f} runs; at once {cold / run_s:.1f} runs")


def slowest(baseline):
    def seconds(checkout, program, name):
        environment = {**os.environ, "PYTHONPATH": str(checkout)}
        return float(subprocess.check_output([sys.executable, "-c", program, name], cwd=checkout, env=environment))

    for name in SLOWEST:
        before = seconds(baseline, OLD_ANALYSIS, name)
        now = seconds(ROOT, ACCOUNT, name)
        print(f"{name:<20} {before:5.1f} s -> {now:5.1f} s: {now / before:.2f}")


if __name__ == "__main__":
    main_line()
    if sys.argv[1:]:
        with export_commit(sys.argv[1]) as checkout:
            slowest(checkout)
