"""Programs that were written against a release still pass, and calls that it accepted are still accepted."""

from __future__ import annotations

import shutil
import subprocess
import sys
from importlib import import_module
from itertools import takewhile
from pathlib import Path

import pytest

from tests.released.signatures import parameters_of

HERE = Path(__file__).parent


@pytest.mark.slow
@pytest.mark.parametrize("release", ["bfe882b", "3483796", "1f3bce3e", "1cb4d8e6", "7594e4d4", "0cbf77f6"])
def test_programs_of_a_release_pass_under_xdist_with_warnings_as_errors(release: str, tmp_path: Path) -> None:
    folder = shutil.copytree(HERE / release / "programs", tmp_path / "programs")
    command = [sys.executable, "-m", "pytest", "-q", "-n1", "-W", "error", *folder.glob("*.py")]
    completed = subprocess.run(command, cwd=folder, capture_output=True, text=True, check=False)
    assert completed.returncode == 0, completed.stdout + completed.stderr


def accepts_every_call(released: str, current: str) -> bool:
    old, new = ([word for word in text.split(",") if word and word[0] != "_"] for text in (released, current))
    old_order, new_order = ([*takewhile(lambda word: word[0] != "*", words)] for words in (old, new))
    old_names, new_names = ({word.rstrip("=") for word in words if word[0] != "*"} for words in (old, new))
    if len(new_order) < len(old_order) or not old_names <= new_names:
        return False
    # A position may have a new name, since the old one is still a keyword.
    pairs = list(zip(old_order, new_order, strict=False))
    was_moved = any(after.rstrip("=") in old_names - {before.rstrip("=")} for before, after in pairs)
    always_given = {*old, *(after for before, after in pairs if not before.endswith("="))}
    return not was_moved and all(word in always_given for word in new if word[0] != "*" and word[-1] != "=")


@pytest.mark.parametrize("current", ["a", "b,a=", "a,b", "a,c=", "a,*,b=", "a,b=,*,c", "c,a,b="])
def test_an_incompatible_signature_is_noticed(current: str) -> None:
    assert not accepts_every_call("a,b=", current)


@pytest.mark.slow
def test_promised_signatures_accept_every_released_call(monkeypatch) -> None:
    # `judge` was a module before it was a function. If another test has imported the module, that hides the function.
    monkeypatch.delitem(vars(import_module("capgame.checkers.transactions")), "judge", raising=False)
    broken = []
    for line in (HERE / "signatures.txt").read_text("utf-8").splitlines():
        name, released = line.removesuffix(")").split("(")
        current = parameters_of(*name.split(":"))
        if current is None or not accepts_every_call(released, current):
            broken.append(f"{line} is now ({current})")
    assert broken == []
