"""The class's results as CSV."""

from __future__ import annotations

import csv
from pathlib import Path

import pytest

from capgame.records.progress import Progress
from capgame.render.report.spreadsheet import csv_line
from capgame.web.server.access import PlayerStore
from capgame.web.server.results import collect_results, results_csv, results_csv_for_excel
from tests.support.results import make_result

RELEASED_COLUMNS = "player,level,stars,score,played,won,night,strategy,moves,uptime,truth"


@pytest.fixture
def rows(tmp_path: Path):
    player, result = PlayerStore(tmp_path).add("李雷"), make_result(uptime={"value": 0.818, "points": 246})
    Progress(player.folder).record(result)
    return collect_results([player], (), [result.level.id])


def test_the_percentages_follow_the_released_columns(rows) -> None:
    text = results_csv(rows)
    (row,) = csv.DictReader(text.splitlines())
    assert text.startswith(f"{RELEASED_COLUMNS},uptime_percent,truth_percent,assisted\n")
    assert (row["uptime"], row["uptime_percent"]) == ("246", "81.8")


def test_the_file_for_excel_has_a_byte_order_mark_and_the_same_cells(rows) -> None:
    data = results_csv_for_excel(rows).encode()
    assert data.startswith(b"\xef\xbb\xbf")
    assert data.decode("utf-8-sig").splitlines() == results_csv(rows).splitlines()


@pytest.mark.parametrize("separator", ",;")
@pytest.mark.parametrize("name", ["Ann;=1+1;", 'Ann;"=1+1"', "a,=1", "a; @SUM(1)", " =1", "a;;-2;+3", "a\t=1", "a\n=1"])
def test_no_cell_is_a_formula_under_either_separator(name: str, separator: str) -> None:
    lines = [csv_line([name, 1]), csv_line([1, name, name])]
    cells = [cell for row in csv.reader(lines, delimiter=separator) for cell in row]
    assert not [cell for cell in cells if cell.lstrip().startswith(tuple("=+-@"))]


def test_an_ordinary_name_with_separators_is_unchanged() -> None:
    assert next(csv.reader([csv_line(['Lovelace, Ada; "AL"', 2])])) == ['Lovelace, Ada; "AL"', "2"]


def test_a_best_run_that_used_a_rewind_is_marked(tmp_path: Path) -> None:
    player = PlayerStore(tmp_path).add("Ada")
    marks = []
    for stars, went_back in ((1, False), (3, True)):
        Progress(player.folder).record(result := make_result(stars=stars), went_back=went_back)
        (row,) = collect_results([player], (), [result.level.id])
        (line,) = csv.DictReader(results_csv([row]).splitlines())
        marks.append((row.standings[0].drawn_stars, line["assisted"]))
    assert marks == [("★☆☆", "no"), ("★✧✧", "yes")]
