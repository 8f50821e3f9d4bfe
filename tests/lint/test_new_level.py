"""The level that `capgame new` writes passes the full lint."""

from __future__ import annotations

from pathlib import Path

import pytest

from capgame.cli.app import run
from capgame.i18n import tr


@pytest.mark.slow
def test_new_level_passes_the_lint(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    path = str(tmp_path / "my-level.yaml")
    assert run(["new", path]) == 0
    assert f"capgame lint {path}" in capsys.readouterr().out
    assert run(["lint", path, "--jobs", "2", "--no-cache"]) == 0
    output = capsys.readouterr()
    assert (
        output.out.count(f"my-level ({path}): {tr('pages.lint-runs', verdict=tr('pages.lint-clean'), count=20)}\n") == 1
    )
    assert output.err == ""
