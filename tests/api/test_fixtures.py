"""The pytest fixtures, in a project of their own."""

import re
import shlex
import subprocess
import sys

import pytest

import capgame
from tests.tools.soak.classic_bugs import BUGS

pytestmark = pytest.mark.slow

TESTS = """
import sys
import pytest

def test_unrelated():
    assert "capgame.api" not in sys.modules

def test_passes(capgame_run, capgame_seed):
    assert capgame_run("first-cut", until=1).seed == (capgame_seed or "KIWI")
    assert capgame_run("first-cut", until=1, seed="B2").seed == "B2"
    assert capgame_run("first-cut", until=1, seed=0).seed == "0"

def test_fails(capgame_start):
    from mine import Mine
    with capgame_start("first-cut", strategy=Mine) as game:
        game.inject("crash: n1")
        game.advance("2s")
        assert False

def test_fails_without_a_game():
    assert False
"""
STRATEGY = "from capgame.strategies import STRATEGIES\nclass Mine(STRATEGIES['majority']): pass\n"


def python(folder, *words):
    return subprocess.run([sys.executable, "-m", *words], cwd=folder, capture_output=True, text=True, check=False)


@pytest.mark.soak
def test_a_failure_names_its_seed_and_a_replay_that_opens(tmp_path):
    (tmp_path / "test_it.py").write_text(TESTS)
    (tmp_path / "mine.py").write_text(STRATEGY)
    output = python(tmp_path, "pytest", "--capgame-seeds=2", "--capgame-replays=out", "--show-capture=no").stdout
    assert "3 failed, 3 passed" in output
    seeds = re.findall(r"my-first-cut, mine, seed (\w+)\.", output)
    assert len(set(seeds)) == len(list((tmp_path / "out").iterdir())) == 2
    assert f"test_fails[{seeds[1]}]" in output
    words = shlex.split(re.findall("^  (capgame replay --look .*)", output, re.MULTILINE)[1])
    words.remove("--look")
    verified = python(tmp_path, *words)
    assert verified.returncode == 0, verified.stderr
    assert seeds[1] in verified.stdout


@pytest.mark.soak
def test_an_assertion_in_a_policy_leaves_a_replay_up_to_that_moment(tmp_path):
    (tmp_path / "test_it.py").write_text(
        "class Watcher:\n"
        "    def tick(self, desk): assert desk.now < 2\n"
        "def test_watched(capgame_run): capgame_run('first-cut', policy=Watcher())\n"
    )
    assert "capgame replay --look" in python(tmp_path, "pytest", "--capgame-replays=out").stdout
    assert capgame.verify(tmp_path / "out" / "test_watched.capreplay").stopped_us == 2_000_000


@pytest.mark.soak
def test_a_failure_lists_the_messages_behind_its_first_wrong_answer(tmp_path):
    (tmp_path / "abd.py").write_text(BUGS["no-sync"].source)
    (tmp_path / "test_it.py").write_text(
        "def test_durable(capgame_start):\n"
        "    game = capgame_start('first-cut', strategy='abd', faults=['2s crash: n1 n2 n3, disk: lose, for: 10ms'])\n"
        "    game.advance('4s')\n"
        "    assert not game.result().counts\n"
    )
    output = python(tmp_path, "pytest", "--capgame-load=abd.py", "--show-capture=no").stdout
    assert re.search(r"(?s) Store\(key=.*disk: lose.* Has\(tag=\(0,\), value=0\).*=> .*replay --look", output)


def test_a_file_is_refused_as_the_folder_for_replays(tmp_path):
    (tmp_path / "out").touch()
    assert python(tmp_path, "pytest", "--capgame-replays=out").returncode == pytest.ExitCode.USAGE_ERROR


@pytest.mark.parametrize(
    "options", ["--capgame-seeds=0", "--capgame-seed=TOOLONG", "--capgame-seeds=2 --capgame-seed=A"]
)
def test_a_bad_option_is_a_usage_error(tmp_path, options):
    done = python(tmp_path, "pytest", *options.split())
    assert done.returncode == pytest.ExitCode.USAGE_ERROR
    assert "--capgame-seed" in done.stderr
