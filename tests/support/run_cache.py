"""Caches runs within a test process, for modules that only inspect the results of a few runs.

tests/game/test_determinism.py checks determinism, and doesn't use this cache.
"""

from __future__ import annotations

import sys
from collections import OrderedDict
from collections.abc import Iterator
from typing import Any

import pytest

from capgame.game.config import configure_run
from capgame.game.headless import HeadlessRun, build_move_script, run_level
from capgame.levels.level import Level

_MAX_RUNS = 40  # runs, each with its whole session
_cache: OrderedDict[str, HeadlessRun] = OrderedDict()


def run_level_cached(level: Level, **choices: Any) -> HeadlessRun:
    """Like `run_level`, but return the cached run for an equivalent level, seed, cause, offer, knobs and moves."""
    if choices.get("hooks") or choices.get("keep_trace") or choices.get("kernel", "stepped") != "stepped":
        return run_level(level, **choices)
    setting = configure_run(
        level,
        offer=choices.get("strategy", ""),
        knobs=choices.get("knobs"),
        seed=choices.get("seed", ""),
        cause=choices.get("cause", ""),
    )
    script = build_move_script(setting, choices.get("moves", ()))
    key = repr((setting, script, choices.get("until_us"), choices.get("traced", True)))
    run = _cache[key] = _cache.pop(key, None) or run_level(level, **choices)
    if len(_cache) > _MAX_RUNS:
        _cache.popitem(last=False)
    return run


@pytest.fixture(scope="module")
def replayed_once(request: pytest.FixtureRequest) -> Iterator[None]:
    """Cache the runs of the test module, and those that capgame makes on its behalf."""
    modules = [loaded for name, loaded in sys.modules.items() if name.startswith("capgame.")]
    with pytest.MonkeyPatch.context() as patch:
        for module in (request.module, *modules):
            if vars(module).get("run_level") is run_level:
                patch.setattr(module, "run_level", run_level_cached)
        yield
    for name, module in sys.modules.items():  # modules imported during the tests
        if name.startswith("capgame.") and vars(module).get("run_level") is run_level_cached:
            module.run_level = run_level
