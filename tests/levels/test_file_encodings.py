"""A level is the same in any encoding that editors and shells produce."""

from __future__ import annotations

from pathlib import Path

import pytest

from capgame.levels.catalogue import find_level, load_all_levels
from capgame.levels.loader import load_bytes, load_text
from tests.support.quotes import is_not, quote, refusal

FIRST = find_level("first-cut")


@pytest.mark.parametrize("encoding", ["utf-8", "utf-16-be", "utf-16-le"])
@pytest.mark.parametrize("mark", ["", "\ufeff"])
def test_level_loads_the_same_with_and_without_a_byte_order_mark(mark: str, encoding: str) -> None:
    level = load_bytes(f"{mark}{FIRST.source}".encode(encoding), "mine.yaml")
    assert (level.hash, level.source) == (FIRST.hash, FIRST.source)


@pytest.mark.parametrize("encoding", ["utf-8-sig", "utf-16"])
def test_invalid_byte_is_reported_at_its_column(encoding: str) -> None:
    with refusal("mine:2:5: text: …" + quote("loader.utf-8-advice")):
        load_bytes("capgame: 1\nid: \ud800x".encode(encoding, "surrogatepass"), "mine")


def test_file_extension_is_case_insensitive(tmp_path: Path) -> None:
    """Both for a path and in a folder of levels."""
    text = FIRST.source.replace("id: first-cut", "id: mine")
    (tmp_path / "mine.YAML").write_text(text, encoding="utf-8")
    assert find_level(str(tmp_path / "mine.YAML")).id == find_level("mine", [tmp_path]).id == "mine"
    assert "mine" in {level.id for level in load_all_levels([tmp_path])}


@pytest.mark.parametrize("key", ["capgame", "deadline", "at"])
def test_no_break_space_after_a_key_is_reported(key: str) -> None:
    """It is invisible, and YAML's own error doesn't help."""
    text = FIRST.source.replace(f"{key}: ", f"{key}:\u00a0", 1)
    line = text.split(f"{key}:\u00a0")[0].count("\n") + 1
    with refusal(f"mine:{line}:…: " + quote("loader.no-break-space") + ": " + is_not(f"{key}:", "loader.plain-space")):
        load_text(text, "mine")


@pytest.mark.parametrize(
    ("good", "typed", "expected"),
    [
        ("\ntitle: ", "\ntitle\u00a0: ", is_not("title", "loader.plain-space")),
        ("{nodes: ", "{nodes:\u00a0", is_not("nodes:", "loader.plain-space")),
        ("\n  rtt: ", "\n\u00a0 rtt: ", quote("loader.indent")),
        ("\n  - at: ", "\n  -\u00a0at: ", quote("loader.indent")),
    ],
)
def test_no_break_space_is_reported_wherever_yaml_needs_a_space(good: str, typed: str, expected: str) -> None:
    assert good in FIRST.source
    with refusal("mine:…:…: " + quote("loader.no-break-space") + ": …" + expected):
        load_text(FIRST.source.replace(good, typed, 1), "mine")
