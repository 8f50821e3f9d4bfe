"""Scripts written against 3483796 give their old exit code once they pin that release's edition."""

import csv
import shlex
from pathlib import Path

import pytest

from tests.support.command import capgame

HERE = Path(__file__).parent
with (HERE / "scripts-3483796.tsv").open(encoding="utf-8", newline="") as file:
    # The one row for pytest is `old-first-cut.playtest.yaml`, which is collected here like any playtest.
    ROWS = [row for row in csv.DictReader(file, delimiter="\t") if row["command"].startswith("capgame ")]
# One of each kind of break: a play, an offer, a time, a node, and a script that now loses.
PLAIN = ("there and back", "one-and-three", "50s route eu home", "5s repair n5", "3s repair n5")


def case(row):
    marks = () if any(part in row["command"] for part in PLAIN) else pytest.mark.soak
    return pytest.param(row["command"], int(row["old_exit"]), marks=marks, id=row["command"].removeprefix("capgame "))


@pytest.mark.slow
@pytest.mark.parametrize(("command", "old_exit"), [case(row) for row in ROWS])
def test_an_old_script_gives_its_old_exit_code(command, old_exit):
    verb, level, *rest = shlex.split(command)[1:]
    ran = capgame(verb, f"{level}@3483796", *rest)
    assert ran.returncode == old_exit, ran.stderr
