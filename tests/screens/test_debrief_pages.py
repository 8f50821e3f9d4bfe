"""The debrief's pages show all of their text, for any result, size and ink."""

from __future__ import annotations

import re
from dataclasses import replace
from pathlib import Path

import pytest

from capgame.analyses.account.items import Account
from capgame.game.results.schema import MoveResult
from capgame.game.runs import ScoredRun
from capgame.i18n import tr
from capgame.levels.catalogue import find_level
from capgame.render.glyphs import RenderMode
from capgame.tui.debrief.screen import DebriefScreen
from capgame.tui.preferences.options import PlayerOptions
from capgame.views.debrief.view import WinScore, debrief_view
from capgame.views.shift.view import MoveMark
from tests.render.report_views import LEVEL, REPORTS, account, anomaly, lost_by_truth, refusal, report, result, won
from tests.support.accounts import failed_item, wrong_item
from tests.support.debriefs import FixedAnalysis, debrief_text, words
from tests.support.golden import check_golden_with_messages
from tests.support.players import idle_result, playing
from tests.support.quotes import quote

pytestmark = pytest.mark.slow

GOLDEN = Path(__file__).parents[1] / "golden" / "draw"
WHOLE, LARGE, SMALL = (120, 60), (120, 40), (80, 24)
HOSTILE = "\x1b[31m[red]\u202en1\n\t漢"


@pytest.mark.parametrize("name", REPORTS)
def test_details_match_their_golden(name):
    idle_result()  # or else it would be cached with the golden's placeholders for messages
    check_golden_with_messages(GOLDEN / f"{name}.txt", lambda: debrief_text(REPORTS[name](), WHOLE, "d") + "\n")


@pytest.mark.parametrize("name", REPORTS)
def test_a_small_screen_says_in_full_how_the_run_ended(name):
    view = REPORTS[name]()
    assert f"{view.lead} {view.sentence}" in words(debrief_text(view, SMALL, "d"))


async def test_every_item_of_a_long_list_scrolls_into_view_and_can_be_clicked(tmp_path):
    causes = (refusal(f"refused: error {n}", 40 - n, n, n + 1, "yours", "") for n in range(15))
    async with playing(tmp_path, size=SMALL, home=True) as player:
        screen = DebriefScreen(FixedAnalysis(report(result(refusals=tuple(causes)))))
        await player.app.push_screen(screen)
        await player.do("details")
        assert tr("report.happened") in player.text.splitlines()[1]
        for index in range(15):
            assert tr("account.error", error=f"error {index}") in player.text
            await player.press("down")
        await player.click(tr("account.failed", count=28))
        await player.do("case")
        await player.until(lambda: player.app.screen._examples.current)
        assert player.app.screen._examples.current.source == screen.report.items[12].item


def test_a_long_offer_and_title_wrap_instead_of_being_cut():
    view = replace(
        report(won()), offer="prices=pb-async,bank=majority", title="The King Who Did Not Know Yet", seed="SATIN"
    )
    text = words(debrief_text(view, SMALL, "d"))
    assert all(name in text for name in (view.offer, view.title, "SATIN"))


@pytest.mark.soak
async def test_a_locked_offer_has_no_row_until_a_win_unlocks_it(tmp_path):
    async with playing(tmp_path, size=SMALL) as player:
        await player.end_with(idle_result())
        await player.until(lambda: tr("result.best-known") in player.text)
        assert "pb-async" not in player.text
        await player.end_with(idle_result(moves=("14s route eu n1",)))
        await player.until(lambda: f"2 pb-async ({tr('screens.new')})" in player.text)


@pytest.mark.parametrize("keys", [(), ("d",)])
def test_text_from_a_level_or_a_result_is_neither_markup_nor_control_characters(keys):
    prose = replace(LEVEL.debrief, aha=HOSTILE, ask=HOSTILE, sources=(HOSTILE,))
    level = replace(LEVEL, title=HOSTILE, teaches=HOSTILE, debrief=prose)
    cause = refusal(f"refused: {HOSTILE}", 9, 1, 2, "yours", HOSTILE) | {"group": HOSTILE}
    wrong = anomaly("stale-read", 1, 2, "n3", HOSTILE)
    bad = result(
        refusals=(cause,),
        anomalies=(wrong,),
        offer=HOSTILE,
        contracts={HOSTILE: "kept"},
    )
    items = failed_item(9, HOSTILE, regions=(HOSTILE,)), wrong_item(bad, "stale-read")
    view = debrief_view(ScoredRun(level, bad), WinScore(3, 900), account=Account(items))
    view = replace(view, seed=HOSTILE, moves=(MoveMark(16_000_000, HOSTILE, True),))
    text = debrief_text(view, WHOLE, *keys)
    assert quote("account.error", error="…[red]…") in text
    assert "[red]" in text
    assert not {"\x1b", "\u202e", "\t"} & set(text)


@pytest.mark.parametrize("keys", [(), ("d",), ("w",), ("w", "tab")])
def test_ascii_ink_draws_only_ascii(keys):
    options = PlayerOptions(ink=RenderMode.ASCII, kernel="stepped", prepares_rewind=False)
    view = replace(report(won()), score=1890)
    assert not re.findall(r"[^\x00-\x7f]", debrief_text(view, WHOLE, *keys, options=options))


@pytest.mark.parametrize("keys", [(), ("d",)])
def test_a_refused_move_is_not_drawn(keys):
    refused = MoveResult(20_000_000, "route eu n3", "refused", "eu is there already")
    text = debrief_text(debrief_view(ScoredRun(LEVEL, replace(won(), moves=(*won().moves, refused)))), WHOLE, *keys)
    assert "route eu n1" in text
    assert "route eu n3" not in text


def test_a_watched_run_is_not_a_best_score():
    assert "best" not in debrief_text(debrief_view(ScoredRun(LEVEL, won()), watched=True), LARGE, "d").replace(
        "At best", ""
    )
    again = debrief_view(ScoredRun(LEVEL, won()), WinScore(1, 700), watched=True)
    assert quote("screens.best-score", best=700) in debrief_text(again, LARGE, "d")


def test_best_and_new_best_go_by_stars_before_points():
    def shown(stars, score, best):
        return words(
            debrief_text(debrief_view(ScoredRun(LEVEL, replace(won(), stars=stars, score=score)), best), LARGE, "d")
        )

    assert tr("screens.new-best") in shown(3, 975, WinScore(2, 974))
    assert tr("screens.new-best-by-stars") in shown(3, 943, WinScore(2, 974))
    assert tr("screens.best-score", best=943) + " ★★★" in shown(2, 974, WinScore(3, 943))
    assert tr("verdict.stars-first", score=934) in shown(3, 922, WinScore(2, 934))
    assert quote("verdict.stars-first") not in shown(3, 922, WinScore(3, 934))


@pytest.mark.soak
def test_the_details_have_the_latest_hint_on_top_and_scroll_to_the_longest_lesson():
    hints = ("Is it its customers who are cut off? " * 4, "Far is slower than near. " * 5)
    level = replace(LEVEL, hints=hints, debrief=replace(LEVEL.debrief, aha=find_level("stampede").debrief.aha))
    view = debrief_view(ScoredRun(level, lost_by_truth()), WinScore(3, 900), account=account(lost_by_truth()))
    top = words(debrief_text(view, SMALL, "h", "h"))
    assert top.index(hints[1].strip()) < top.index(hints[0].strip()) < top.index(view.lead)
    assert words(level.debrief.aha) not in top
    pages = [words(debrief_text(view, SMALL, "h", "h", *["pagedown"] * count)) for count in (1, 2)]
    assert any(words(level.debrief.aha)[:40] in page for page in pages)
    assert any(words(level.debrief.aha)[-40:] in page for page in pages)
    unrevealed = replace(view, best=None)  # then one more `h` puts the lesson on top
    assert words(level.debrief.aha) in words(debrief_text(unrevealed, SMALL, "h", "h", "h"))
