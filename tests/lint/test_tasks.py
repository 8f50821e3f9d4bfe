"""Which runs of a lint are simulated together."""

from __future__ import annotations

from concurrent.futures import Future
from typing import Any

from capgame.levels.catalogue import find
from capgame.lint.linter import RUNS_MOST, begin
from capgame.lint.tries import Trial
from capgame.pool import ThisProcess


def test_very_many_runs_of_one_setting_are_several_tasks() -> None:
    """Or a level with one offer would be linted by one process. Each has about as much to do."""
    tasks: list[dict[Trial, bool]] = []

    class Asked(ThisProcess):
        def submit(self, task: Any) -> Future[Any]:
            tasks.append(task.args[-1])
            return Future()

    moves = [(f"{second}s route eu n1",) for second in range(2 * RUNS_MOST)]
    trials = {Trial("raft", "KIWI", (), made): bool(made) for made in ((), *moves)}
    begin(Asked(), find("first-cut"), {**trials, Trial("raft", "A0"): True})
    assert [len(task) for task in tasks] == [27, 27, 27, 1]
    assert {one: whole for task in tasks for one, whole in task.items()} == {**trials, Trial("raft", "A0"): True}
