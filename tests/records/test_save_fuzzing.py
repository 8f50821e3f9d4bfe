"""Fuzzes the save file: no content causes a traceback or is lost."""

from __future__ import annotations

import json
import random
from pathlib import Path
from typing import Any

import pytest

from capgame.records.progress import Progress
from capgame.records.save_file import SAVE_FILE_NAME, is_from_newer_version, parse_save
from capgame.records.save_merge import merge_saves
from tests.support.results import make_result
from tests.support.sampling import seeds

SAVES = [
    json.loads(path.read_text())
    for path in sorted((Path(__file__).parents[1] / "released").glob(f"*/save/{SAVE_FILE_NAME}"))
]
STRANGE = (None, True, -1, 2.5, 10**400, "", "\x1b[31m\ud800", [], {}, [{}], {"": []}, {"moves": None}, "first-cut")


def damaged(dice: random.Random, thing: Any) -> Any:
    """Return a copy with one random part replaced by an odd value."""
    if not isinstance(thing, dict | list) or not thing or dice.random() < 0.1:
        return dice.choice(STRANGE)
    places = list(thing) if isinstance(thing, dict) else list(range(len(thing)))
    place = dice.choice(places)
    changed = thing.copy()
    changed[place] = damaged(dice, thing[place])
    return changed


@pytest.mark.slow
@pytest.mark.parametrize("tried", seeds(150, 30_000))
def test_corrupted_save_is_usable_or_backed_up(tmp_path: Path, tried: range) -> None:
    """A usable save can be read, updated, merged and written."""
    run = make_result(level={"id": "first-cut", "hash": "", "title": ""}, outcome="won", stars=3)
    for seed in tried:
        dice = random.Random(seed)
        text = json.dumps(damaged(dice, damaged(dice, dice.choice(SAVES))))
        (tmp_path / SAVE_FILE_NAME).write_text(text)
        document = parse_save(text.encode())
        progress = Progress(tmp_path)
        warning = progress.warning
        _ask(progress)
        if dice.random() < 0.2:  # each is a sync of the disk
            progress.record(run)
            progress.choose(theme="nord")
            _ask(progress)
            assert progress.won_any
        if document is None or is_from_newer_version(document):
            assert warning
            assert text in {path.read_text() for path in tmp_path.iterdir()}
        else:
            assert warning == ""
            for other in SAVES:
                joined = json.dumps(merge_saves(merge_saves(document, other), document))
                assert parse_save(joined.encode()) is not None
        for path in tmp_path.iterdir():
            path.unlink()


def _ask(progress: Progress) -> None:
    """Query everything that the screens read from a save."""
    for level in ("first-cut", "two-rooms", "nowhere"):
        progress.best(level), progress.best(level, "raft"), progress.best_run(level)
        progress.fewest(level), progress.tries(level), progress.chosen("theme")
    assert progress.played >= 0
    assert isinstance(progress.opened, frozenset)
    assert isinstance(progress.achievements, dict)
