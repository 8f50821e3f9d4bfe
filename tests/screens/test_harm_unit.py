"""A level with prices counts its harm instead of showing a priced percentage. Overbooked charges 3 for a seat."""

import re

import pytest
from players import idle_result

from capgame.game.headless import run_level
from capgame.levels.catalogue import find_level
from capgame.playground.comparison import list_candidates, measure
from capgame.playground.state import PlaygroundState
from capgame.render.canvas import Rect
from capgame.render.flow import Flow
from capgame.render.pages.comparison import ComparisonRow, table_cells
from capgame.render.shift.playground_top import draw_playground_budget
from capgame.render.state import RenderState
from capgame.report.text import debrief_text
from capgame.views.shift.builder import build_shift_view

pytestmark = pytest.mark.slow

OVERBOOKED = find_level("overbooked")


def test_the_text_summary_counts_seats():
    result = idle_result("overbooked", strategy="crdt")
    assert re.search(rf"\(oversold seats\) +{result.counts['oversold']} +59 ", debrief_text(result, OVERBOOKED))


def test_the_playgrounds_meter_counts_seats():
    run, canvas = run_level(OVERBOOKED, strategy="crdt"), RenderState().canvas(38, 2)
    draw_playground_budget(canvas, Rect(0, 0, 38, 2), build_shift_view(run.session).truth, canvas.palette.wrong, "")
    assert f"CORRECTNESS {run.result.counts['oversold']} oversold seats" in canvas.text()


def test_the_playgrounds_comparison_counts_seats():
    crdt = next(entry for entry in list_candidates(PlaygroundState(OVERBOOKED.source)) if entry.name == "crdt")
    row = ComparisonRow("1", crdt, measure(OVERBOOKED.source, crdt))
    headings, cells = ([Flow(cell).plain for cell in line] for line in table_cells([row], 0, brief=False))
    assert "of 59" in headings[3]
    assert cells[2:4] == ["100%", str(row.result.wrong)]
