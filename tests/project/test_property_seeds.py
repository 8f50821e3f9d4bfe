"""The seed alone decides the examples of a property test, on a CI service too."""

import os
import subprocess
import sys
from pathlib import Path

import pytest

ROOT = Path(__file__).parents[2]
PROPERTY_TEST = """
from hypothesis import given, strategies as st


@given(st.integers())
def test_examples(number):
    print("example", number)
"""


def drawn_examples(test_file, *, in_ci, options=()):
    """Run the property test with the project's configuration and `conftest.py`, and return its examples."""
    environment = {name: value for name, value in os.environ.items() if name != "CI"}
    if in_ci:
        environment["CI"] = "true"
    command = [sys.executable, "-m", "pytest", "-c", "pyproject.toml", "-p", "tests.conftest", "-n0", "-s"]
    command += ["-p", "no:cacheprovider", *options, str(test_file)]
    run = subprocess.run(command, cwd=ROOT, env=environment, capture_output=True, text=True, check=False)
    assert run.returncode == 0, run.stdout + run.stderr
    return [int(line.split()[-1]) for line in run.stdout.splitlines() if "example " in line]


@pytest.mark.slow
def test_ci_draws_the_examples_of_the_seed(tmp_path):
    test_file = tmp_path / "test_property.py"
    test_file.write_text(PROPERTY_TEST, encoding="utf-8")

    local = drawn_examples(test_file, in_ci=False)

    assert len(local) == 50
    assert drawn_examples(test_file, in_ci=True) == local
    assert drawn_examples(test_file, in_ci=True, options=["--hypothesis-seed=7"]) != local
