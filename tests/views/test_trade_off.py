"""Which runs a result is compared with, and how they are shown."""

from __future__ import annotations

import re

import pytest

from capgame.analyses.known_plays import known_plays
from capgame.game.headless import RunChoices, run_level
from capgame.game.runs import ScoredRun
from capgame.levels.catalogue import find_level
from capgame.render.canvas import Span
from capgame.render.charts.promise_chart import PromiseAxis
from capgame.render.debrief.trade_off import table_row
from capgame.strategies.cap import CapLabel
from capgame.tui.debrief.analysis import DebriefAnalysis
from capgame.tui.debrief.screen import DebriefScreen
from capgame.views.debrief.rows import play_row
from capgame.views.timeline.finished import result_timeline
from tests.analyses.account.reading import views_of
from tests.support.debriefs import screen_text, words
from tests.support.quotes import quote
from tests.support.two_regions import NODES_ONLY, small


@pytest.mark.slow
def test_the_picture_counts_the_requests_that_the_partition_cost():
    run = run_level(small(), strategy="raft", traced=False)
    result = run.result
    failed = {row.region: row.totals.failed for row in result_timeline(ScoredRun.of(run)).rows}
    assert failed == {"us": 0, "eu": result.uptime.refused + result.uptime.unanswered}


ROUTE = "strategy: raft, moves: [3s route eu n1]"
LATE_WIN = "{name: late, strategy: raft, moves: [4s route eu n1], expect: [outcome is won]}"


def test_an_offers_known_play_is_its_reference_or_else_a_win_or_else_no_moves():
    for plays, moves in ((f"{LATE_WIN}, {{name: reference, {ROUTE}}}", "3s"), (LATE_WIN, "4s")):
        assert known_plays(small(NODES_ONLY, plays=plays), "MOSS", "", ["raft", "crdt"]) == [
            RunChoices("raft", "MOSS", (), (f"{moves} route eu n1",)),
            RunChoices("crdt", "MOSS"),
        ]


def debrief(name, offer, *moves, keys=(), size=(80, 24)):
    """Return the analysis, and the screen after the keys, once the worker has done its part."""
    level = find_level(name)
    result = run_level(level, strategy=offer, moves=moves, traced=False).result
    offers = [offer.name for offer in level.offers]
    analysis = DebriefAnalysis(ScoredRun(level, result), best=None, unlocked=offers)
    text = screen_text(lambda: DebriefScreen(analysis), size, *keys)
    return analysis, text


@pytest.mark.parametrize("promised", [0, 500_000, 999_000, 1_000_000])
def test_a_value_is_inside_the_region_exactly_if_it_keeps_the_promise(promised):
    values = sorted({0, 333_333, max(0, promised - 1), promised, 999_999, 1_000_000})
    axis = PromiseAxis.covering(values, promised, 7)
    cells = [axis.cell(value) for value in values]
    assert cells == sorted(cells)
    assert all(0 <= cell < 7 for cell in cells)
    assert [cell >= axis.boundary for cell in cells] == [value >= promised for value in values]


@pytest.mark.slow
def test_every_other_offer_has_a_row_with_its_key():
    analysis, text = debrief("one-cart-two-phones", "crdt")
    others = [offer for offer in analysis.report.offers if not offer.chosen]
    assert "last-write" in [offer.name for offer in others]
    assert all(f"{offer.key} {offer.name}" in text for offer in others)


@pytest.mark.soak
def test_runs_with_the_same_result_stand_apart_on_the_chart():
    _, text = debrief("scan-now-ask-later", "loose", "page 1 + 1s tune r 2", keys=("w", "tab"))
    assert text.count("◉") == 2  # on the chart and in the table
    assert not re.search(r"◉\d|\d◉", text)


@pytest.mark.soak
def test_with_several_products_the_page_names_the_weakest():
    _, text = debrief("opening-night", "cart=crdt,seats=escrow,wallet=raft")
    assert quote("result.weakest") + " wallet" in text


@pytest.mark.slow
@pytest.mark.parametrize(
    ("name", "offer"), [("sold-out", "raft"), ("the-like-button", "crdt"), ("nothing-is-broken", "crdt")]
)
def test_a_win_in_the_first_levels_shows_the_rule_and_its_details_the_example(name, offer):
    level = find_level(name)
    assert level.teaches.strip() in words(debrief(name, offer)[1])
    assert level.debrief.aha.strip() in words(debrief(name, offer, keys="d", size=(120, 40))[1])


@pytest.mark.slow
def test_a_lesson_that_restates_its_rule_is_shown_once():
    level, text = find_level("overbooked"), words(debrief("overbooked", "crdt", "22s freeze n3", keys="d")[1])
    assert level.debrief.aha.strip() in text
    assert level.teaches[:30] not in text


@pytest.mark.slow
def test_regions_are_written_as_on_the_map():
    level = find_level("the-like-button")
    text = " ".join(view.text for view in views_of(run_level(level, strategy="raft")))
    assert set(re.findall(r"\b(?:us|eu|america|europe)\b", text, re.IGNORECASE)) == {"AMERICA", "EUROPE"}


@pytest.mark.slow
def test_a_loser_sees_the_broken_contract_but_no_other_moves():
    page = debrief("keep-the-receipt", "async", "8s promote n2", size=(120, 40))[1]
    assert "no lost writes" in page
    assert "✕ 34 lost" in page
    assert page.count("promote") == page.count("your “promote n2” at 0:08") + page.count("▲promote n2") == 2


@pytest.mark.parametrize(("moves", "label"), [([], CapLabel.CP), (["1s reads n3 stale"], CapLabel.UNKNOWN)])
def test_a_row_has_its_strategys_label_unless_the_moves_contradict_it(moves, label):
    level = small()
    result = run_level(level, strategy="raft", moves=moves, traced=False).result
    analysis = DebriefAnalysis(ScoredRun(level, result), best=None, unlocked=["raft"])
    view = analysis.trade_off
    assert play_row("raft", view.yours).label is label
    texts = [part.text for part in table_row(analysis.report, view, view.yours, None) if isinstance(part, Span)]
    assert ("(CP)" in texts) == (label is CapLabel.CP)
