"""The file and process restrictions on a served game."""

from __future__ import annotations

import subprocess
import sys
from pathlib import Path

import pytest

# Of another process: an audit hook stays.
TRY = """
import os, subprocess, sys
from pathlib import Path
from capgame.runtime import files
from capgame.web.server.game_process import confine_to_folder
home, away = Path(sys.argv[1]), Path(sys.argv[2])
confine_to_folder(home)
def refused(act):
    try:
        act()
    except PermissionError:
        return True
files.write_atomically(home / "mine.yaml", "id: mine\\n")
away.read_text()
assert subprocess.run([sys.executable, "-c", ""]).returncode == 0
assert refused(lambda: files.write_atomically(away.parent / "new.yaml", "x"))
assert refused(lambda: files.write_atomically(home / ".." / "new.yaml", "x"))
assert refused(lambda: away.open("a"))
assert refused(lambda: os.open(away, os.O_RDWR))
assert refused(away.unlink)
assert refused(lambda: (home / "mine.yaml").rename(away))
assert refused(lambda: (home / "link").symlink_to(away))
assert refused(lambda: subprocess.run(["vi"]))
assert refused(lambda: os.system("true"))
"""


@pytest.mark.slow
def test_served_game_writes_only_to_its_save_folder(tmp_path: Path) -> None:
    """It can still read, but can't start other programs."""
    home, away = tmp_path / "home", tmp_path / "away.yaml"
    home.mkdir()
    away.write_text("theirs")
    ended = subprocess.run([sys.executable, "-c", TRY, str(home), str(away)], capture_output=True, text=True)
    assert ended.returncode == 0, ended.stderr
    assert [path.name for path in sorted(tmp_path.rglob("*"))] == ["away.yaml", "home", "mine.yaml"]
    assert away.read_text() == "theirs"
