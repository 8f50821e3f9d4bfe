"""The debrief's summary page shows each of its lines in full."""

from __future__ import annotations

from dataclasses import replace

import pytest
from quotes import QuotableText, quote

from capgame.i18n import tr
from capgame.render.debrief.details import draw_debrief_details
from capgame.render.debrief.summary import draw_summary
from capgame.render.state import RenderState
from capgame.views.debrief.view import DebriefSummary, DebriefView, WinScore, debrief_view
from tests.render.report_views import LEVEL, lost_by_truth, lost_by_uptime, won

LONG = DebriefSummary(
    "At 0:12 n3 was cut off from n1 and n2. " + "It went on, and nobody knew. " * 6,
    "281 of eu’s requests were refused. " * 4,
    "Meanwhile n1 was answering others, and eu’s customers could reach it. " * 3,
)
HINTED = replace(LEVEL, hints=("Is it its customers who are cut off? " * 4, "Far is slower than near. " * 5))
CHOICES = (("↵", "again"), ("s", "the same night"))


@pytest.mark.parametrize("size", [(120, 40), (80, 24)], ids=["120", "80"])
@pytest.mark.parametrize("result", [won, lost_by_uptime, lost_by_truth])
def test_long_lines_are_shown_in_full_or_scroll(result, size: tuple[int, int]) -> None:
    canvas = draw_summary(size, debrief_view(result(), HINTED, lines=LONG), RenderState(), advice=LONG.advice)
    shown = " ".join((canvas.scroll_region.contents if canvas.scroll_region else canvas).text().split())
    assert all(line.strip() in shown for line in (LONG.happened, LONG.cost, LONG.advice))


@pytest.mark.parametrize("size", [(120, 40), (80, 24)], ids=["120", "80"])
def test_latest_hint_is_always_shown_in_full(size: tuple[int, int]) -> None:
    view = debrief_view(lost_by_uptime(), HINTED, None, lines=LONG)
    shown = QuotableText(" ".join(draw_summary(size, view, RenderState(), choices=CHOICES, hints=2).text().split()))
    assert quote("screens.hint-of", number=2, most=2) + f" {HINTED.hints[1].strip()}" in shown
    assert " ".join(LONG.happened.split()) in shown


def read(view: DebriefView, size: tuple[int, int], **more) -> str:
    return " ".join(draw_summary(size, view, RenderState(), choices=CHOICES, **more).text().split())


def test_best_and_new_best_go_by_stars_before_points() -> None:
    def shown(stars: int, score: int, best_stars: int, best: int) -> str:
        result = replace(won(), stars=stars, score=score)
        return draw_debrief_details(
            (120, 40), debrief_view(result, LEVEL, WinScore(best_stars, best)), RenderState()
        ).text()

    assert tr("screens.new-best") in shown(3, 975, 2, 974)
    assert tr("screens.new-best-by-stars") in shown(3, 943, 2, 974)
    assert tr("screens.best-score", best=943) + " ★★★" in shown(2, 974, 3, 943)


def test_a_new_best_with_fewer_points_says_why_it_is_one() -> None:
    def shown(best: WinScore) -> str:
        result, lines = replace(won(), stars=3, score=922), DebriefSummary("Won.", "", "You beat it.")
        return read(debrief_view(result, LEVEL, best, lines=lines), (80, 24))

    assert tr("verdict.stars-first", score=934) in shown(WinScore(2, 934))
    assert all(
        quote("verdict.stars-first") not in QuotableText(shown(best)) for best in (WinScore(2, 900), WinScore(3, 934))
    )
