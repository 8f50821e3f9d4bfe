"""`replay` and `diff` don't take a run for the reader's, and say where a replay was damaged."""

import re

import pytest

from tests.support.command import capgame

pytestmark = pytest.mark.slow

LEVEL = """\
capgame: 1
id: inn
cluster: {regions: {town: {nodes: n1 n2, clients: 2/s}, lake: {nodes: n3, clients: 2/s}}}
strategies:
  crdt:
    gossip: 100ms
workload: {kind: tickets, seats: 30, reserve: 100%}
duration: 15s
moves: {budget: 20, allow: [freeze]}
score: {uptime: 10%}
"""


@pytest.fixture(autouse=True)
def replays(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    (tmp_path / "inn.yaml").write_text(LEVEL, encoding="utf-8")
    for name, move in (("ada", "8s freeze n3"), ("bo", "5s freeze n3")):
        own = capgame("run", "inn.yaml", "--move", move, "--save", f"{name}.capreplay")
        assert "your “freeze n3”" in own.stdout


@pytest.mark.parametrize("command", [("replay", "ada.capreplay"), ("diff", "ada.capreplay", "bo.capreplay")])
def test_a_recorded_move_is_not_called_the_readers(command):
    printed = capgame(*command).stdout
    assert "“freeze n3” at 0:08" in printed
    assert not re.search(r"\byour?\b", printed, re.IGNORECASE)


def test_diff_says_which_run_is_which():
    code = re.search(r"cap1:\w+", capgame("replay", "bo.capreplay").stdout)[0]
    first, second = capgame("diff", "ada.capreplay", f"Bo Chen: {code}").stdout.splitlines()[:2]
    assert first == "A: ada.capreplay"
    assert second.startswith(f"B: {code[:12]}")
    assert second.endswith(f"{code[-8:]} (Bo Chen)")


@pytest.mark.parametrize(("old", "new", "exit_code"), [(r"\| +", "| ", 2), ("100ms", "200ms", 1)])
def test_an_altered_level_is_reported_without_advice_to_edit_it(tmp_path, old, new, exit_code):
    replay = tmp_path / "ada.capreplay"
    replay.write_text(re.sub(old, new, replay.read_text(encoding="utf-8")), encoding="utf-8")
    completed = capgame("replay", "ada.capreplay")
    assert completed.returncode == exit_code
    assert "ask for the file or the code" in completed.stderr
    assert "remove it" not in completed.stderr
