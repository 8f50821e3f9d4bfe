"""`capgame edit`: resolving the file to open, without changing a shipped level."""

from __future__ import annotations

from pathlib import Path

import pytest

from capgame.cli.app import run
from capgame.cli.commands import edit
from capgame.levels.discovery import shipped_folder
from tests.support.quotes import QuotableText, quote


@pytest.mark.parametrize(
    ("argument", "path", "like"),
    [
        ("first-cut", "my-first-cut.yaml", "first-cut"),
        (str(shipped_folder() / "1-copies" / "first-cut.yaml"), "my-first-cut.yaml", "first-cut"),
        ("first-cut@2", "my-first-cut-2.yaml", "first-cut"),
        ("night.yaml", "night.yaml", None),
        ("NIGHT.YAML", "NIGHT.YAML", None),
    ],
)
def test_a_shipped_level_is_opened_as_a_copy(argument: str, path: str, like: str | None) -> None:
    found, level = edit._resolve_file(argument)
    assert (str(found), level and level.id) == (path, like)


@pytest.mark.parametrize(
    ("expected_text", "expected"),
    [
        ("first-cutt", quote("errors.did-you-mean", names="first-cut") + "; ….yaml"),
        ("My Night.yaml", quote("loader.slug-advice")),
        ("night.yaml", quote("cli.no-terminal")),
    ],
)
def test_bad_edit_target_exits_2_with_advice(
    expected_text: str, expected: str, tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    assert run(["edit", expected_text, "--saves", str(tmp_path)]) == 2
    assert expected in QuotableText(capsys.readouterr().err)
