"""The user's LC_CTYPE is told from the one that Python sets in the C locale."""

import os
import subprocess
import sys

import pytest

PROGRAM = """
from capgame.tui.terminal import startup_locale
print(startup_locale.startup_environment().get("LC_CTYPE", ""))
"""


@pytest.mark.skipif(sys.platform != "linux", reason="reads /proc")
@pytest.mark.parametrize(
    ("variables", "expected"),
    [
        ({}, ""),
        ({"LC_CTYPE": "C.UTF-8"}, "UTF-8"),
        ({"LC_CTYPE": "C.UTF-8", "PYTHONUTF8": "1"}, "UTF-8"),
    ],
    ids=["set by Python", "set by the user", "set by the user, in UTF-8 mode"],
)
def test_only_the_users_character_type_is_kept(variables, expected):
    inherited = {name: value for name, value in os.environ.items() if not name.startswith(("LC_", "PYTHONUTF8"))}
    environment = inherited | {"LANG": "C"} | variables
    output = subprocess.check_output([sys.executable, "-c", PROGRAM], env=environment, text=True)
    assert output.strip().removeprefix("C.") == expected
