"""Without /proc, as on macOS, the user's LC_CTYPE is told from the one that Python sets in the C locale."""

import os
import subprocess
import sys

import pytest

from tests.support.platforms import needs_posix

PROGRAM = """
import pathlib
from capgame.tui.terminal import startup_locale
startup_locale.Path = lambda _: pathlib.Path("/no/proc")
print(startup_locale.startup_environment().get("LC_CTYPE", ""))
"""


@needs_posix
@pytest.mark.parametrize(
    ("variables", "expected"),
    [
        ({}, ""),
        ({"LC_CTYPE": "UTF-8" if sys.platform == "darwin" else "C.UTF-8"}, "UTF-8"),
        ({"LC_CTYPE": "UTF-8" if sys.platform == "darwin" else "C.UTF-8", "PYTHONUTF8": "1"}, "UTF-8"),
    ],
    ids=["set by Python", "set by the user", "set by the user, in UTF-8 mode"],
)
def test_only_the_users_character_type_is_kept(variables, expected):
    inherited = {name: value for name, value in os.environ.items() if not name.startswith(("LC_", "PYTHONUTF8"))}
    environment = inherited | {"LANG": "C"} | variables
    output = subprocess.check_output([sys.executable, "-c", PROGRAM], env=environment, text=True)
    assert output.strip().removeprefix("C.") == expected
