"""The replays that prove each shipped level winnable."""

from __future__ import annotations

from pathlib import Path

import pytest

from capgame.game.runs import ScoredRun
from capgame.levels.catalogue import find_level
from capgame.records.replay_file import REPLAY_SUFFIX, parse_replay
from capgame.records.share_code import encode_run
from capgame.records.verification import verify
from tests.support.run_cache import replayed_once  # noqa: F401 - a fixture
from tests.support.sampling import level_names

pytestmark = pytest.mark.usefixtures("replayed_once")

REFERENCES = Path(__file__).parents[2] / "saves" / "reference"


@pytest.mark.slow
@pytest.mark.parametrize("name", level_names())
def test_the_reference_replay_verifies(name: str) -> None:
    """It wins three stars and has a short share code. `saves/reference/README.md` says how to regenerate it."""
    path = REFERENCES / f"{name}{REPLAY_SUFFIX}"
    verified = verify(parse_replay(path.read_text(encoding="ascii"), f"saves/reference/{path.name}"))
    assert verified.result.stars == 3
    assert verified.requested.loaded_level == find_level(name)
    assert len(encode_run(ScoredRun(verified.level, verified.result))) < 300


def test_every_reference_replay_is_of_a_shipped_level() -> None:
    assert {path.stem for path in REFERENCES.glob(f"*{REPLAY_SUFFIX}")} == set(level_names())
