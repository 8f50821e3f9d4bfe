"""The comparison with another run in the top bar: a marker on each budget, and the difference in points."""

from __future__ import annotations

from dataclasses import replace

import pytest

from capgame.i18n import tr
from capgame.records.best_run import ScoreSample
from capgame.render.budget import Gauge, draw_bar
from capgame.render.canvas import Canvas
from capgame.render.shift.screen import draw_shift
from capgame.views.race import OLD_RUN_NAME, RivalSample
from capgame.views.shift.view import ShiftView
from tests.render.shift_views import first_cut, look, two_products
from tests.support.quotes import QuotableText, quote


def top(view: ShiftView, ahead: int, size: tuple[int, int] = (120, 40)) -> list[str]:
    """Return the top rows beside a rival with a tenth of each budget left and `ahead` fewer points."""
    other = RivalSample(OLD_RUN_NAME, ScoreSample(view.now, 100_000, 100_000, view.score - ahead))
    return draw_shift(size, view, replace(look(), rival=other)).text().splitlines()[:4]


def test_rival_is_marked_on_both_budgets_with_the_point_difference() -> None:
    title, _, bars, _ = top(first_cut(), 40)
    assert tr("screens.ahead-of", points=tr("screens.count-points", count=40), name=tr("console.old-run")) in title
    assert bars.count("│") == 2
    assert (
        tr("screens.behind", points=tr("screens.count-points", count=7), name=tr("console.old-run"))
        in top(first_cut(), -7)[0]
    )
    assert "40 " not in top(first_cut(), 40, (80, 24))[0]  # no room to say than whom


@pytest.mark.parametrize("view", [first_cut(), two_products()], ids=["one", "two"])
@pytest.mark.parametrize("width", [80, 120])
def test_pause_reason_has_priority_over_the_point_difference(view: ShiftView, width: int) -> None:
    other = RivalSample(OLD_RUN_NAME, ScoreSample(view.now, 100_000, 100_000, view.score - 140))
    for why in ("truth gone", "north under half"):
        page = draw_shift((width, 40), view, replace(look(), rival=other, paused=True, pause_reason=why))
        assert why in page.text().splitlines()[0]


def test_only_points_are_compared_with_several_products() -> None:
    """The other run may have shown a different product."""
    title, *rows = top(two_products(), 40)
    assert quote(
        "screens.ahead-of", points=quote("screens.count-points", count=40), name=quote("console.old-run")
    ) in QuotableText(title)
    assert not any("│" in row for row in rows)


@pytest.mark.parametrize(("score", "tied"), [(1000, False), (999, True)])
def test_runs_are_not_called_tied_before_either_has_lost_a_point(score: int, tied: bool) -> None:
    assert (tr("screens.even-with", name=OLD_RUN_NAME) in top(replace(first_cut(), score=score), 0)[0]) is tied


@pytest.mark.parametrize(("rival_ppm", "is_filled"), [(700_000, True), (500_000, False)])
def test_the_marker_is_filled_only_inside_the_used_part_of_the_bar(rival_ppm: int, is_filled: bool) -> None:
    canvas, colour = Canvas(12, 1, look().palette), look().palette.wrong
    draw_bar(canvas, 0, 0, 12, Gauge(600_000, rival_ppm=rival_ppm), colour)
    marker = next(run for run in canvas.line_runs(0) if run.text == "│")
    assert (marker.bg == colour) == is_filled
