"""Shipped levels are read once, and remembered in the user's cache folder."""

import os
import pickle

import pytest

from capgame.levels import disk_cache, loader
from capgame.levels.catalogue import find_level
from capgame.runtime import cache as sealed


@pytest.fixture
def folder(tmp_path, monkeypatch):
    monkeypatch.setattr(disk_cache, "user_cache_path", lambda *_, **__: tmp_path)
    monkeypatch.setattr(loader, "_memory_cache", type(loader._memory_cache)())
    return tmp_path / "levels"


def again():
    """As another process finds it."""
    loader._memory_cache.clear()
    return find_level("first-cut")


def test_the_next_process_finds_the_level_without_reading_yaml(folder, monkeypatch):
    level = find_level("first-cut")
    monkeypatch.setattr("capgame.levels.parser.read_yaml", lambda *_: pytest.fail("it is known"))
    assert again() == level


def test_a_damaged_file_is_as_if_there_were_none(folder):
    level = find_level("first-cut")
    (file,) = folder.iterdir()
    file.write_bytes(file.read_bytes()[:-100])
    assert again() == level


def test_another_capgame_reads_anew_and_leaves_nothing_behind(folder, monkeypatch):
    """Its code may make another level of the same text."""
    find_level("first-cut")
    (before,) = folder.iterdir()
    was = before.read_bytes()
    monkeypatch.setattr(disk_cache, "_code_fingerprint", lambda: b"newer")
    again()
    (after,) = folder.iterdir()
    assert (after, after.read_bytes()[: sealed._CHECKSUM_BYTES]) != (before, was[: sealed._CHECKSUM_BYTES])


def test_a_folder_that_cannot_be_made_costs_nothing_but_time(folder):
    """A home that is read-only, or none at all."""
    folder.write_text("in its place")
    assert find_level("first-cut") == again()


def test_a_file_may_have_a_name_that_is_no_unicode(folder):
    """As Linux has them: Python spells such bytes as lone surrogates."""
    level = find_level("first-cut")
    assert loader.load_text(level.source, "l\udce9vel.yaml").hash == level.hash


def test_a_file_that_is_no_level_is_not_obeyed(folder, tmp_path):
    class Trap:
        def __reduce__(self):
            return os.mkdir, (str(tmp_path / "obeyed"),)

    level = find_level("first-cut")
    (file,) = folder.iterdir()
    sealed.write(file, disk_cache._code_fingerprint() + level.source.encode(), pickle.dumps(Trap()))
    assert again() == level
    assert not (tmp_path / "obeyed").exists()
