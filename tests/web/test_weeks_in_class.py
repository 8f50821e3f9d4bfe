"""A class plays one week, and the results show each player's progress."""

from pathlib import Path

import pytest

from capgame.cli.app import run
from capgame.records.progress import Progress
from capgame.web.server.access import PlayerStore
from capgame.web.server.results import collect_results, results_csv
from capgame.week import Week, WeekRecord, save_record
from tests.support.quotes import QuotableText, quote


@pytest.mark.slow
def test_results_include_the_week_of_each_player(tmp_path: Path) -> None:
    ann, week = PlayerStore(tmp_path).add("Ann"), Week("KIWI")
    week.begin_night()
    week.end_night()
    save_record(Progress(ann.folder), WeekRecord("KIWI").updated_from(week))
    assert f"Ann,week,,{week.score},1,0,KIWI,,,," in results_csv(collect_results([ann], (), ["first-cut"]))


def test_invalid_week_is_rejected_at_startup(tmp_path: Path, capsys) -> None:
    assert run(["serve", "--week", "2020-01-01", "--saves", str(tmp_path)]) == 2
    assert "--week: " + quote("errors.is-not", value="'2020-01-01'", expected="…2026-11-30…") in QuotableText(
        capsys.readouterr().err
    )
