"""A run's web page opens with the rows of the game's result, and gives no better play away."""

import re
from dataclasses import replace
from functools import cache
from html import unescape

import pytest

from capgame.game.headless import RunChoices
from capgame.game.runs import ScoredRun
from capgame.i18n import tr
from capgame.levels.catalogue import find_level
from capgame.levels.loader import load_text
from capgame.levels.template import new_level_text
from capgame.records.replay_file import format_replay
from capgame.render.report.capture import CapturedRun
from capgame.render.report.overview import lesson
from capgame.render.report.overview_html import chart_and_lesson, opening
from capgame.render.report.playback_page import page_of_replay, playback_page
from capgame.render.report.result_rows import report_table, table_html
from capgame.tui.debrief.analysis import DebriefAnalysis
from capgame.views.debrief.rows import Reading, ResultRow, ResultTable
from tests.render.report.taken import EVIL, shot
from tests.support.workers import INLINE

LATE_FREEZE = RunChoices("crdt", "WOSO7", (), ("25s freeze n3",))


def in_words(verdict):
    return verdict.replace("lost +", "lost, over budget by ")


@cache
def capture(level_id, choices):
    return CapturedRun(choices.run(find_level(level_id)), ())


@pytest.mark.soak
@pytest.mark.parametrize(
    ("level_id", "choices"), [("overbooked", LATE_FREEZE), ("just-looking", RunChoices("raft", "MIWE8"))]
)
async def test_report_has_the_rows_and_plays_of_the_result(level_id, choices):
    captured = capture(level_id, choices)
    offers = [offer.name for offer in captured.level.offers]
    analysis = DebriefAnalysis(ScoredRun(captured.level, captured.result), best=None, unlocked=offers)
    await analysis.load_rows(INLINE)

    def figures(table):
        return [(row.play.choices, row.uptime, row.correctness, in_words(row.verdict)) for row in table.rows]

    assert figures(report_table(captured)) == figures(analysis.table)
    assert {play.choices for play in captured.trade_off.others} == {play.choices for play in analysis.trade_off.others}


@pytest.mark.soak
async def test_page_of_a_custom_level_has_the_best_plays_of_the_result():
    level = load_text(new_level_text("my-level", ""), "my level.yaml")
    result, offers = RunChoices("", "PEAR").run(level).result, [offer.name for offer in level.offers]
    analysis = DebriefAnalysis(ScoredRun(level, result), best=None, unlocked=offers)
    await analysis.load_rows(INLINE)
    page = page_of_replay(format_replay(ScoredRun(level, result)), "my level.html", "")
    in_the_open, _, spoilers = page.partition('<details id="spoilers">')
    shown, folded = (re.findall(r"</div></td><td>([^<]+)</td></tr>", part) for part in (in_the_open, spoilers))
    assert shown == [in_words(row.verdict) for row in analysis.table.runs]
    assert folded == [in_words(row.verdict) for row in (analysis.table.runs[0], *analysis.table.others)]
    assert analysis.table.others
    assert analysis.trade_off.describe(analysis.trade_off.better_play) in unescape(page)


@pytest.mark.soak
def test_moves_and_lesson_are_folded_below_three_stars():
    captured = capture("overbooked", LATE_FREEZE)
    best, folded = captured.trade_off.better_play, unescape(chart_and_lesson(captured))
    assert (captured.result.stars, best.stars) == (2, 3)
    assert folded.startswith('<details id="spoilers">')
    for spoiler in (captured.trade_off.describe(best), lesson(captured).text):
        assert spoiler in folded
        assert spoiler not in unescape(opening(captured))
    assert chart_and_lesson(capture("overbooked", best.choices)).startswith('<details id="spoilers" open>')


@pytest.mark.slow
def test_page_opens_with_the_rows():
    before_story = playback_page(shot()).partition('class="story"')[0]
    assert tr("overview.row-run", offer=shot().result.offer) in before_story
    assert tr("overview.row-idle", count=1) in table_html(report_table(capture("overbooked", LATE_FREEZE)))


def test_every_text_is_escaped():
    row = ResultRow(EVIL, Reading(EVIL, 0), Reading(EVIL, -1), EVIL)
    table = ResultTable((EVIL,), (EVIL,), (row,), (replace(row, note=EVIL),), EVIL, EVIL, EVIL)
    assert "<img" not in table_html(table)


def test_text_says_which_limit_is_exceeded_and_names_no_key():
    row = ResultRow("raft", Reading.of("7", 7, 7), Reading.of("4", 4, 3), "lost", key="9")
    body = table_html(ResultTable(("max 7",), ("max 3",), (row,))).partition("<tbody>")[2]
    assert re.sub("<.*?>", " ", body).split() == f"raft 7 4 {tr('overview.over-limit')} lost".split()
