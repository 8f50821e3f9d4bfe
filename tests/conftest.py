"""For all tests: what Python compiled once is there for every process, and what was imported is never garbage."""

import gc
import os
from pathlib import Path

import pytest
from hypothesis import settings

from capgame.words import ENGLISH, speak

os.environ["CAPGAME_LANG"] = "en"  # whatever this machine, or its player, speaks
os.environ.pop("PYTHONDONTWRITEBYTECODE", None)
os.environ.setdefault("PYTHONPYCACHEPREFIX", str(Path(__file__).parents[1] / ".pytest_cache" / "bytecode"))
# A machine that is busy takes longer, and is not wrong.
settings.register_profile("capgame", deadline=None, max_examples=50)
settings.load_profile("capgame")


@pytest.fixture(autouse=True)
def _english() -> None:
    """Whatever the test before has chosen."""
    speak(ENGLISH)


def pytest_collection_finish() -> None:
    gc.collect()
    gc.freeze()
    gc.set_threshold(300_000, 20, 100)
