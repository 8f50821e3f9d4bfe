"""Shipped levels are parsed once, and cached in the user's cache folder."""

import os
import pickle

import pytest

from capgame.i18n import using_language
from capgame.levels import disk_cache, loader
from capgame.levels.catalogue import find_level
from capgame.runtime import cache as sealed


@pytest.fixture
def folder(tmp_path, monkeypatch):
    monkeypatch.setattr("platformdirs.user_cache_path", lambda *_, **__: tmp_path)
    monkeypatch.setattr(loader, "_memory_cache", type(loader._memory_cache)())
    return tmp_path / "levels"


def again():
    """Load the level as a new process would."""
    loader._memory_cache.clear()
    return find_level("first-cut")


def test_cached_level_is_loaded_without_parsing_yaml(folder, monkeypatch):
    level = find_level("first-cut")
    monkeypatch.setattr("capgame.levels.parser.read_yaml", lambda *_: pytest.fail("it is known"))
    assert again() == level


def test_damaged_cache_file_is_ignored(folder):
    level = find_level("first-cut")
    (file,) = folder.iterdir()
    file.write_bytes(file.read_bytes()[:-100])
    assert again() == level


def test_code_change_replaces_the_cache_file(folder, monkeypatch):
    """Different code may parse the same text into a different level."""
    find_level("first-cut")
    (before,) = folder.iterdir()
    was = before.read_bytes()
    monkeypatch.setattr(disk_cache, "_code_fingerprint", lambda: b"newer")
    again()
    (after,) = folder.iterdir()
    assert (after, after.read_bytes()[: sealed._CHECKSUM_BYTES]) != (before, was[: sealed._CHECKSUM_BYTES])


def test_level_loads_if_the_cache_folder_cannot_be_created(folder):
    """The home folder may be read-only or missing."""
    folder.write_text("in its place")
    assert find_level("first-cut") == again()


def test_level_file_name_may_contain_undecodable_bytes(folder):
    """Python represents such bytes as lone surrogates."""
    level = find_level("first-cut")
    assert loader.load_text(level.source, "l\udce9vel.yaml").hash == level.hash


def test_malicious_pickle_in_the_cache_is_not_executed(folder, tmp_path):
    class Trap:
        def __reduce__(self):
            return os.mkdir, (str(tmp_path / "obeyed"),)

    level = find_level("first-cut")
    (file,) = folder.iterdir()
    sealed.write(file, disk_cache._code_fingerprint() + level.source.encode(), pickle.dumps(Trap()))
    assert again() == level
    assert not (tmp_path / "obeyed").exists()


def test_notes_cached_in_one_language_are_not_shown_in_another(folder):
    with using_language("zh_CN"):
        assert not str(find_level("stampede").warnings).isascii()
    loader._memory_cache.clear()
    assert str(find_level("stampede").warnings).isascii()


def test_level_loads_for_a_user_without_a_home(folder, monkeypatch):
    def fail(*_, **__):
        raise RuntimeError("Could not determine home directory.")

    monkeypatch.setattr("platformdirs.user_cache_path", fail)
    assert again().id == "first-cut"
