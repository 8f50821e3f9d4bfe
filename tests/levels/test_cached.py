"""Shipped levels are read once, and remembered in the user's cache folder."""

import os
import pickle

import pytest

from capgame import cache as sealed
from capgame.levels import catalogue as load
from capgame.levels.catalogue import find


@pytest.fixture
def folder(tmp_path, monkeypatch):
    monkeypatch.setattr(load, "user_cache_path", lambda *_, **__: tmp_path)
    monkeypatch.setattr(load, "_kept", type(load._kept)())
    return tmp_path / "levels"


def again():
    """As another process finds it."""
    load._kept.clear()
    return find("first-cut")


def test_the_next_process_finds_the_level_without_reading_yaml(folder, monkeypatch):
    level = find("first-cut")
    monkeypatch.setattr("capgame.levels.reading.read_yaml", lambda *_: pytest.fail("it is known"))
    assert again() == level


def test_a_damaged_file_is_as_if_there_were_none(folder):
    level = find("first-cut")
    (file,) = folder.iterdir()
    file.write_bytes(file.read_bytes()[:-100])
    assert again() == level


def test_another_capgame_reads_anew_and_leaves_nothing_behind(folder, monkeypatch):
    """Its code may make another level of the same text."""
    find("first-cut")
    (before,) = folder.iterdir()
    was = before.read_bytes()
    monkeypatch.setattr(load, "_code", lambda: b"newer")
    again()
    (after,) = folder.iterdir()
    assert (after, after.read_bytes()[: sealed.SEAL_BYTES]) != (before, was[: sealed.SEAL_BYTES])


def test_a_folder_that_cannot_be_made_costs_nothing_but_time(folder):
    """A home that is read-only, or none at all."""
    folder.write_text("in its place")
    assert find("first-cut") == again()


def test_a_file_may_have_a_name_that_is_no_unicode(folder):
    """As Linux has them: Python spells such bytes as lone surrogates."""
    level = find("first-cut")
    assert load.load_text(level.source, "l\udce9vel.yaml").hash == level.hash


def test_a_file_that_is_no_level_is_not_obeyed(folder, tmp_path):
    class Trap:
        def __reduce__(self):
            return os.mkdir, (str(tmp_path / "obeyed"),)

    level = find("first-cut")
    (file,) = folder.iterdir()
    sealed.write(file, load._code() + level.source.encode(), pickle.dumps(Trap()))
    assert again() == level
    assert not (tmp_path / "obeyed").exists()
