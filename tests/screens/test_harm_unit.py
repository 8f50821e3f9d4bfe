"""A level with prices counts its harm instead of showing a priced percentage. Overbooked charges 3 for a seat."""

import re
from decimal import Decimal

import pytest

from capgame.game.headless import run_level
from capgame.game.runs import ScoredRun
from capgame.levels.catalogue import find_level
from capgame.playground.comparison import Candidate, CandidateSource, list_candidates, measure
from capgame.playground.settings import StrategySetting
from capgame.playground.state import PlaygroundState, with_unlimited_moves
from capgame.render.flow import Flow
from capgame.render.pages.comparison import ComparisonRow, table_cells
from capgame.render.report.result_text import meter_lines
from capgame.render.shift.top_bar import draw_top_bar
from capgame.render.state import RenderState
from capgame.views.shift.builder import build_shift_view
from capgame.views.wording.correctness import usage_wordings
from tests.support.players import idle_result

pytestmark = pytest.mark.slow

OVERBOOKED = find_level("overbooked")


def test_the_text_summary_counts_seats():
    result = idle_result("overbooked", strategy="crdt")
    meter = meter_lines(ScoredRun(OVERBOOKED, result))[1]
    assert re.fullmatch(rf"OVERSOLD SEATS .* {result.counts['oversold']}  max 59", meter)


def test_the_playgrounds_meter_counts_seats():
    run, canvas = run_level(with_unlimited_moves(OVERBOOKED), strategy="crdt"), RenderState().canvas(80, 3)
    draw_top_bar(canvas, build_shift_view(run.session), RenderState())
    assert f" {run.result.counts['oversold']} OVERSOLD SEATS" in canvas.text()


def test_the_playgrounds_comparison_counts_seats():
    crdt = next(entry for entry in list_candidates(PlaygroundState(OVERBOOKED.source)) if entry.name == "crdt")
    row = ComparisonRow("1", crdt, measure(OVERBOOKED.source, crdt))
    headings, cells = ([Flow(cell).plain for cell in line] for line in table_cells([row], 0, brief=False))
    assert "of 59" in headings[3]
    assert cells[2:4] == ["100%", str(row.result.wrong)]


def test_a_total_is_rounded_up_so_that_an_overspent_budget_never_looks_kept():
    shown = [usage_wordings(Decimal(used), Decimal(118))[-1] for used in ("471.985", "118.001", "118", "0.004")]
    assert shown == ["472/118", "118.1/118", "118/118", "0.01/118"]


def test_the_playgrounds_comparison_names_a_sloppy_quorum():
    def name(*knobs):
        setting = StrategySetting("quorum", knobs)
        row = ComparisonRow("1", Candidate(setting.name, CandidateSource.PINNED, setting), None)
        return Flow(table_cells([row], 1, brief=True)[1][0]).plain.split()[1:]

    assert name(("r", "3"), ("sloppy", "on")) == ["quorum", "r=3", "sloppy=on"]
    assert name() == ["quorum"]
