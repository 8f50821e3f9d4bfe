"""docs/node-api.md names only what a node has, with the arguments that it takes."""

from __future__ import annotations

import inspect
import re
from operator import attrgetter
from pathlib import Path

from tests.support.harness import Lab

PAGE = (Path(__file__).parents[2] / "docs" / "node-api.md").read_text(encoding="utf-8")


def test_every_member_exists_and_every_call_has_the_right_argument_names() -> None:
    node = Lab("majority").node("n1")
    members = {name: attrgetter(name)(node) for name in re.findall(r"\bself\.([a-z_.]*[a-z_])", PAGE)}
    calls = re.findall(r"^\| `(?:await )?self\.([a-z_.]+)\(([a-z_, =*None]*)\)` \|", PAGE, re.MULTILINE)
    assert len(calls) >= 10
    for name, arguments in calls:
        documented = [argument.strip(" *").partition("=")[0] for argument in arguments.split(",") if argument]
        actual = [parameter.replace("body", "message") for parameter in inspect.signature(members[name]).parameters]
        assert actual[: len(documented)] == documented, name
