"""Strategies that were written for a released capgame still run."""

from __future__ import annotations

import json
from importlib import import_module
from pathlib import Path
from unittest import mock

import pytest
from command import capgame

from capgame import aliases
from capgame.strategies import STRATEGIES

FILES = sorted(Path(__file__).parent.glob("*/*.py"))
# What somebody may have taken from the parts of our protocols, and where it stood.
PARTS = (
    ("capgame.sim.alarm", "Alarm"),
    ("capgame.sim.capacity", "Capacity"),
    ("capgame.sim.geography", "Geography"),
    ("capgame.strategies.escrow.holdings", "Holdings"),
    ("capgame.strategies.majority.majority", "Majority"),
    ("capgame.strategies.primary_backup.lease", "LeaseKeeper"),
    ("capgame.strategies.raft.log", "ReplicatedLog"),
    ("capgame.strategies.raft.raft", "Raft"),
    ("capgame.values.crdt", "PNCounter"),
    ("capgame.values.register", "Register"),
    ("capgame.values.ring", "Ring"),
    ("capgame.values.vector", "Dot"),
)


@pytest.mark.parametrize("path", FILES, ids=lambda path: f"{path.parent.name}-{path.stem}")
def test_a_file_for_soak_still_loads_and_holds(path: Path) -> None:
    with mock.patch.dict(STRATEGIES):
        said = capgame("soak", "--load", str(path), "--runs", "3", "--json")
    assert said.returncode == 0, said.stderr
    assert json.loads(said.stdout)["runs"] == 3


def test_every_module_that_there_was_is_found_with_its_content() -> None:
    for name in aliases.ALIASES:
        assert len(vars(import_module(name))) > 10, name
    for module, name in PARTS:
        assert getattr(import_module(module), name).__name__ == name
