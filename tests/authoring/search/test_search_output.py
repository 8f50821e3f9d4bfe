"""What `capgame frontier --search` prints: its verdict, its rows and the next command."""

import re

import pytest

from capgame.analyses.reruns.trials import run_play
from capgame.levels.loader import load_file
from capgame.render.text import text_width
from tests.support.command import capgame
from tests.support.searches import FILE, HOPELESS, REGISTER, TICKETS, search, unwrapped

pytestmark = pytest.mark.usefixtures("in_empty_folder")


@pytest.mark.soak
def test_the_verdict_is_first_and_each_row_is_scored_as_the_written_level_scores_it():
    done = search(REGISTER, "--write")
    assert done.stdout.startswith("Winnable with crdt")
    assert done.stderr == "Wrote mine.yaml.\n"
    level = load_file(FILE)
    scores = {play.name: str(run_play(level, play).run.result.score) for play in level.plays}
    rows = re.findall(r"(?m)^(\w+) +\d of 1 +(\d+)", done.stdout)
    assert rows == [("crdt", scores["reference"]), ("raft", scores["best raft"])]
    assert f"`correctness: {level.score.truth_ppm // 10_000}%` promises little" in done.stdout


@pytest.mark.soak
@pytest.mark.parametrize("language", ["--lang=en", "--lang=zh"])
@pytest.mark.usefixtures("few_promises")
def test_the_output_fits_80_columns(language):
    results = [search(text, language) for text in (HOPELESS, REGISTER)]
    results.append(capgame("frontier", str(FILE), language))
    results.append(capgame("new", "a-level-with-a-rather-long-name.yaml", "--like=first-cut", language))
    for done in results:
        assert done.returncode == 0
        assert max(map(text_width, (done.stdout + done.stderr).splitlines())) <= 80


@pytest.mark.slow
@pytest.mark.usefixtures("few_promises")
def test_the_search_counts_in_the_levels_unit():
    output = search(
        TICKETS.replace("escrow", "crdt").replace("200", "9") + "faults: [{at: 0s, cut: us | eu}]\nunit: room"
    ).stdout
    assert "oversold rooms" in unwrapped(output)
    assert "seat" not in output


@pytest.mark.soak
def test_a_search_that_runs_out_without_a_win_prints_a_longer_one():
    output = search(REGISTER.replace("95%", "99%, correctness: 99%").replace(", crdt", ""), "--write", runs=2).stdout
    assert "  capgame frontier mine.yaml --search --write --runs 240 --seeds 1\n" in output
    assert "on its worst seed" in unwrapped(output)
