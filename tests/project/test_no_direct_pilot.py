"""Test modules drive screens through `Player`, and never through Textual's pilot.

Textual lays a screen out on a timer, and its pilot doesn't wait for that timer. A test that reads the screen after
`pilot.press` would pass or fail with the speed of the machine.
"""

import ast
from pathlib import Path

import pytest

TESTS = Path(__file__).parents[1]
PILOT_ATTRIBUTES = ("run_test", "pilot")


def lines_that_use_the_pilot(source: str) -> list[int]:
    attributes = (node for node in ast.walk(ast.parse(source)) if isinstance(node, ast.Attribute))
    return [node.lineno for node in attributes if node.attr in PILOT_ATTRIBUTES]


@pytest.mark.parametrize(
    ("source", "lines"),
    [
        ("async with app.run_test() as pilot:\n    pass", [1]),
        ("await player.look()\nawait player.pilot.click()", [2]),
        ("async with running(app) as player:\n    await player.press('x')", []),
        ("PROGRAM = 'app.run_test()'", []),
    ],
)
def test_each_way_to_reach_the_pilot_is_recognized(source: str, lines: list[int]) -> None:
    assert lines_that_use_the_pilot(source) == lines


@pytest.mark.slow
def test_no_test_module_uses_the_pilot() -> None:
    offenders = [
        f"{path.relative_to(TESTS)}:{line}"
        for path in sorted(TESTS.rglob("test_*.py"))
        for line in lines_that_use_the_pilot(path.read_text(encoding="utf-8"))
    ]
    assert not offenders, "use `running` and `Player` from tests/support/players.py"
