"""Every Python name that a release's manual shows is still at its path (see docs/compatibility.md)."""

from pathlib import Path
from pkgutil import resolve_name

import pytest

LINES = Path(__file__).with_name("public-names.txt").read_text(encoding="utf-8").splitlines()
ROWS = [line.split() for line in LINES if not line.startswith("#")]


def members_of(owner):
    """Return its attributes, with the fields that a class declares without a default."""
    declared = (name for base in getattr(owner, "__mro__", ()) for name in getattr(base, "__annotations__", ()))
    return {*dir(owner), *declared}


@pytest.mark.parametrize("row", ROWS, ids=lambda row: row[0])
def test_a_documented_name_has_its_documented_members(row):
    name, *members = row
    assert set(members) - members_of(resolve_name(name)) == set()
