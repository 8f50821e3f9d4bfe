"""A script that drives the command line and reads its JSON."""

import json
import subprocess
import sys


def capgame(*words):
    return subprocess.run([sys.executable, "-W", "error", "-m", "capgame", *words], capture_output=True, text=True)


def test_a_saved_run_verifies(tmp_path):
    replay = str(tmp_path / "run.capreplay")
    result = json.loads(capgame("run", "first-cut", "--move", "16s route eu n1", "--save", replay, "--json").stdout)
    assert (result["format"], result["strategy"], result["counts"]) == ("capgame-result-1", "raft", {})
    assert capgame("replay", replay).returncode == 0


def test_exit_codes():
    assert capgame("run", "first-cut", "--expect", "outcome is won").returncode == 1
    assert capgame("run", "no-such-level").returncode == 2
