"""A level's plays in the API, and the pytest options in combination."""

import subprocess
import sys

import pytest

import capgame

LEVEL = """\
capgame: 1
id: tiny
cluster: {regions: {dc: {nodes: n1 n2, clients: 9/s}}}
strategies: [raft, crdt]
workload: {kind: register}
duration: 3s
faults: [{at: 1s, crash: n1}]
moves: {allow: [route]}
score: {uptime: 50%}
plays:
  - {name: reference, strategy: crdt, moves: [1s route dc n2], expect: [score is 1]}
"""
TESTS = """
import pytest

@pytest.mark.parametrize("capgame_seed", ["FERN"], indirect=True)
def test_own_seed(capgame_run):
    assert capgame_run("tiny.yaml").seed == "FERN"

def test_typo(capgame_run):
    capgame_run("tiny.yaml", strategy="rafd")
"""


def run_pytest(folder, *words):
    (folder / "tiny.yaml").write_text(LEVEL)
    return subprocess.run(
        [sys.executable, "-m", "pytest", *words], cwd=folder, capture_output=True, text=True, check=False
    ).stdout


@pytest.mark.parametrize("seed", ["", "FERN"])
def test_a_named_play_equals_its_offer_and_moves(seed):
    spelled_out = capgame.run(LEVEL, strategy="crdt", moves=["1s route dc n2"], seed=seed)
    assert capgame.run(LEVEL, play="reference", seed=seed).digest == spelled_out.digest


@pytest.mark.parametrize("options", [{"play": "referenc"}, {"play": "reference", "strategy": "raft"}])
def test_an_unknown_or_altered_play_is_refused(options):
    with pytest.raises(capgame.BadInput, match="play"):
        capgame.run(LEVEL, **options)


@pytest.mark.soak
@pytest.mark.parametrize(("option", "listed"), [("-n1", 1), ("-pno:terminal", 0)])
def test_updated_claims_are_written_at_the_end_of_the_session(option, listed, tmp_path):
    assert run_pytest(tmp_path, "--capgame-update", option).count("reference: score is 1:") == listed
    assert f"score is {capgame.run(LEVEL, play='reference').score}]" in (tmp_path / "tiny.yaml").read_text()


@pytest.mark.soak
def test_a_failed_play_saves_its_replay(tmp_path):
    assert "capgame replay --look" in run_pytest(tmp_path, "--capgame-replays=failed")
    assert capgame.verify(tmp_path / "failed" / "reference.capreplay").offer == "crdt"


@pytest.mark.slow
def test_a_tests_own_seed_wins_and_bad_input_has_a_short_traceback(tmp_path):
    (tmp_path / "test_mine.py").write_text(TESTS)
    output = run_pytest(tmp_path, "test_mine.py", "--capgame-seeds=2")
    assert "2 failed, 1 passed" in output
    assert "'rafd'" in output
    assert output.count(".py:9: in test_typo") == 2
    assert "runs.py" not in output
