"""How a lint's trials are grouped into tasks."""

from __future__ import annotations

from concurrent.futures import Future
from typing import Any

from capgame.analyses.reruns.runner import TRIALS_PER_TASK_MAX, submit_trials
from capgame.game.headless import RunChoices
from capgame.levels.catalogue import find_level
from capgame.runtime.pools.base import InlinePool


def test_many_trials_of_one_configuration_are_split_evenly_into_tasks() -> None:
    """Otherwise a level with one offer would be linted by one process."""
    tasks: list[dict[RunChoices, bool]] = []

    class Asked(InlinePool):
        def submit(self, task: Any) -> Future[Any]:
            tasks.append(task.args[-1])
            return Future()

    moves = [(f"{second}s route eu n1",) for second in range(2 * TRIALS_PER_TASK_MAX)]
    trials = {RunChoices("raft", "KIWI", (), made): bool(made) for made in ((), *moves)}
    submit_trials(Asked(), find_level("first-cut"), {**trials, RunChoices("raft", "A0"): True})
    assert [len(task) for task in tasks] == [27, 27, 27, 1]
    assert {one: whole for task in tasks for one, whole in task.items()} == {**trials, RunChoices("raft", "A0"): True}
