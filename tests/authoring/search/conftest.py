import pytest

from capgame.authoring.lint.promises import SHARES


@pytest.fixture
def in_empty_folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr("capgame.authoring.search.saved_runs.user_folder", lambda name: tmp_path / "cache" / name)
    monkeypatch.setattr("capgame.authoring.search.saved_runs.default_cache_folder", lambda: tmp_path / "cache" / "lint")


@pytest.fixture
def few_promises(monkeypatch):
    """Let the search choose among a few promises. Rating all 10,000 pairs takes longer than a small level's runs."""
    monkeypatch.setattr("capgame.authoring.search.targets.SHARES", SHARES[::10])
