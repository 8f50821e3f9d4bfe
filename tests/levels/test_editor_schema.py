"""The editor schema accepts valid levels and rejects mistakes."""

from __future__ import annotations

from pathlib import Path

import pytest
from jsonschema import Draft7Validator
from ruamel.yaml import YAML

from capgame.cli.app import run
from capgame.levels.editing.reference import build_editor_schema, reference_table
from capgame.levels.template import new_level_text
from tests.support.golden import check_golden

LEVELS = Path(__file__).parents[2] / "levels"
HARBOUR = (Path(__file__).parent / "harbour.yaml").read_text(encoding="utf-8")
SCHEMA = build_editor_schema()


def complaints(text: str) -> list[str]:
    found = Draft7Validator(SCHEMA).iter_errors(YAML(typ="safe", pure=True).load(text))
    errors = [error for outer in found for error in (outer, *outer.context)]
    return [f"{error.json_path}: {error.validator}" for error in errors]


TEXTS = {path.stem: path.read_text(encoding="utf-8") for path in sorted(LEVELS.rglob("*.yaml"))}


@pytest.mark.parametrize(
    "text", [*TEXTS.values(), new_level_text("mine"), HARBOUR], ids=[*TEXTS, "template", "harbour"]
)
@pytest.mark.slow
def test_editor_schema_accepts_valid_levels(text: str) -> None:
    assert complaints(text) == []


@pytest.mark.parametrize(
    ("was", "now", "complaint"),
    [
        ("uptime: 93%", "uptim: 93%", "$.score: additionalProperties"),
        ("{is: raft, ", "{is: rafd, ", "$.strategies.plain: anyOf"),
        ("crash: n2", "crush: n2", "$.faults[1]: oneOf"),
        ("id: harbour\n", "", "$: required"),
    ],
)
def test_editor_schema_rejects_wrong_or_missing_keys(was: str, now: str, complaint: str) -> None:
    """`test_schema_matches_loader.py` covers values."""
    assert was in HARBOUR
    assert complaint in complaints(HARBOUR.replace(was, now))


def test_stored_schema_and_reference_table_are_up_to_date(capsys: pytest.CaptureFixture[str]) -> None:
    """The table in `docs/level-reference.md`, and the stored schema; `ACCEPT_GOLDENS=1` writes both."""
    readme = LEVELS.parent / "docs" / "level-reference.md"
    text = readme.read_text(encoding="utf-8")
    start = text.index("| key | takes |")
    check_golden(readme, text[:start] + "\n".join(reference_table()) + text[text.index("\n\n", start) :])
    assert run(["schema"]) == 0
    check_golden(LEVELS / "level.schema.json", capsys.readouterr().out)
