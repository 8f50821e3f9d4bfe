"""No file in tests/ imports a test module. What several modules need belongs in tests/support."""

import ast
from pathlib import Path

import pytest

TESTS = Path(__file__).parents[1]


def imported_names(source: str) -> list[str]:
    """Return the dotted name of everything that the source imports."""
    names = []
    for node in ast.walk(ast.parse(source)):
        if isinstance(node, ast.Import):
            names.extend(alias.name for alias in node.names)
        elif isinstance(node, ast.ImportFrom):
            names.extend(f"{node.module}.{alias.name}" for alias in node.names)
    return names


def imports_from_test_modules(source: str) -> list[str]:
    return [name for name in imported_names(source) if name.startswith("tests.") and ".test_" in name]


@pytest.mark.parametrize(
    ("source", "is_reported"),
    [
        ("from tests.game.test_score import LEVEL", True),
        ("from tests.game import helpers, test_score", True),
        ("def late():\n    import tests.game.test_score", True),
        ("from tests.support.harness import Lab", False),
        ("from aiohttp.test_utils import TestClient", False),
    ],
)
def test_each_form_of_importing_a_test_module_is_recognized(source: str, is_reported: bool) -> None:
    assert bool(imports_from_test_modules(source)) is is_reported


@pytest.mark.slow
def test_no_file_imports_a_test_module() -> None:
    offenders = [
        f"{path.relative_to(TESTS)}: {name}"
        for path in sorted(TESTS.rglob("*.py"))
        for name in imports_from_test_modules(path.read_text(encoding="utf-8"))
    ]
    assert not offenders, "move these to tests/support"
