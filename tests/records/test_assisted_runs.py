"""A run that used a rewind or hindsight says so wherever it goes."""

import json
from pathlib import Path

import pytest

from capgame import verify
from capgame.i18n import tr
from capgame.records.progress import Progress
from capgame.records.submissions.extraction import read_first_recording
from tests.records.submissions.inbox import code, in_empty_folder, replay, rows  # noqa: F401 - a fixture
from tests.support.command import capgame
from tests.support.results import make_result


@pytest.mark.parametrize("went_back", [True, False, None])
def test_the_mark_survives_conversion_between_a_code_and_a_replay(went_back):
    capgame("replay", code(went_back=went_back), "--save=a.capreplay")
    printed = str(capgame("replay", "a.capreplay").stdout)
    result = verify("a.capreplay")
    texts = (Path("a.capreplay").read_text("utf-8"), result.save_replay("b.capreplay").read_text("utf-8"))
    for text in (*texts, printed, result.share_code()):
        assert read_first_recording(text, "copy").went_back is went_back
    assert (tr("records.assisted") in printed) == bool(went_back)
    assert json.loads(capgame("replay", "a.capreplay", "--json").stdout).get("assisted") == (went_back or None)


def test_a_ranking_marks_it_in_every_format():
    Path("chat.txt").write_text(f"Ada: {code(went_back=True)}\nBo: {code(went_back=False)}\nCy: {code()}")
    assert [list(row.items())[-1] for row in rows("chat.txt")] == [("assisted", value) for value in ("yes", "no", "")]
    table = capgame("rank", "chat.txt", "--html=a.html", "--jobs=1").stdout
    assert f"Ada: {tr('records.assisted')}" in " ".join(table.split())
    assert Path("a.html").read_text("utf-8").count("<td>✧") == 1


def test_an_unmarked_copy_does_not_hide_it():
    Path("ada.capreplay").write_text(replay(), "utf-8")
    Path("ada.txt").write_text(code(went_back=True))
    assert [row["assisted"] for row in rows(".")] == ["yes"]


@pytest.mark.slow
@pytest.mark.parametrize("went_back", [True, False])
def test_reports_show_it_and_pass_it_on(went_back):
    capgame("report", code(went_back=went_back), "--out=a.html", "--out=a.md", "--out=a.svg", "--out=a.cast")
    for file in Path().iterdir():
        text = file.read_text("utf-8")
        assert ("a rewind or hindsight" in text) == went_back, file
        if file.suffix in (".html", ".md"):
            assert read_first_recording(text, file.name).went_back is went_back


def test_a_rewound_run_that_ties_does_not_replace_the_best_one():
    progress = Progress(Path("saves"))
    for seed, went_back in (("KIWI", False), ("PEAR", True)):
        progress.record(result := make_result(stars=3, score=900, seed=seed), went_back=went_back)
    assert progress.best_run(result.level.id).night == "KIWI"
