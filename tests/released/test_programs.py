"""Programs that were written against a release still pass."""

from __future__ import annotations

import shutil
import subprocess
import sys
from pathlib import Path

import pytest

HERE = Path(__file__).parent


@pytest.mark.slow
@pytest.mark.parametrize("release", ["bfe882b", "3483796", "1cb4d8e6", "7594e4d4", "0cbf77f6"])
def test_programs_of_a_release_pass_under_xdist_with_warnings_as_errors(release: str, tmp_path: Path) -> None:
    folder = shutil.copytree(HERE / release / "programs", tmp_path / "programs")
    command = [sys.executable, "-m", "pytest", "-q", "-n1", "-W", "error", *folder.glob("*.py")]
    completed = subprocess.run(command, cwd=folder, capture_output=True, text=True, check=False)
    assert completed.returncode == 0, completed.stdout + completed.stderr
