"""Strategies that were written for a released capgame still run."""

from __future__ import annotations

import json
from pathlib import Path
from unittest import mock

import pytest

from capgame.strategies import STRATEGIES
from tests.support.command import capgame

FILES = sorted(Path(__file__).parent.glob("*/*.py"))


@pytest.mark.parametrize("path", FILES, ids=lambda path: f"{path.parent.name}-{path.stem}")
@pytest.mark.slow
def test_released_strategy_file_loads_and_passes_a_soak(path: Path) -> None:
    with mock.patch.dict(STRATEGIES):
        completed = capgame("soak", "--load", str(path), "--runs", "3", "--json")
    assert completed.returncode == 0, completed.stderr
    assert json.loads(completed.stdout)["runs"] == 3
