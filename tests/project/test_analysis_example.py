"""The analysis that docs/architecture.md adds works as it says."""

import re
from pathlib import Path
from types import SimpleNamespace

import pytest

from capgame.analyses.reruns.jobs import job
from capgame.analyses.reruns.steps import finish
from capgame.game.headless import run_level
from capgame.game.runs import ScoredRun
from capgame.levels.catalogue import find_level
from tests.support.workers import client_on

PAGE = Path(__file__).parents[2] / "docs" / "architecture.md"


@pytest.mark.slow
async def test_the_example_gives_a_screen_and_a_command_the_score_of_the_idle_run():
    module, call, *_ = re.findall(r"```python\n(.*?)```", PAGE.read_text(encoding="utf-8"), re.DOTALL)
    level = find_level("overbooked")
    result = run_level(level, strategy="crdt", moves=["22s freeze n3"]).result
    expected = run_level(level, strategy="crdt").result.score
    assert expected != result.score

    run = ScoredRun(level, result)
    names = {"job": job}
    exec(f"{module}\nasync def load(self, run):\n    {call}    return score", names)
    assert await names["load"](SimpleNamespace(jobs=client_on()), run) == expected
    assert finish(names["score_without_moves"](run)) == expected
