"""Give the lint tests their own outcome cache. They share it, since equal trials have equal outcomes."""

from __future__ import annotations

import pytest


@pytest.fixture(autouse=True)
def _isolated_outcome_cache(tmp_path_factory: pytest.TempPathFactory, monkeypatch: pytest.MonkeyPatch) -> None:
    folder = tmp_path_factory.getbasetemp() / "cache"
    monkeypatch.setattr("platformdirs.user_cache_path", lambda *_, **__: folder)
