"""The top bar at every width: no text overlaps or is clipped."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace
from typing import Any

import pytest

from capgame.i18n import tr
from capgame.records.best_run import ScoreSample
from capgame.render.canvas import Canvas
from capgame.render.shift.screen import draw_shift
from capgame.render.shift.top_bar import draw_top_bar, top_bar_height
from capgame.views.race import OLD_RUN_NAME, RivalSample
from capgame.views.shift.view import BudgetView, DisplayOptions, ShiftView
from tests.render.shift_views import first_cut, look, missed, two_products


class Careful(Canvas):
    """A canvas that rejects text over other text or past its edges."""

    def put(self, x: int, y: int, text: str, *args: Any, **more: Any) -> int:
        words = [place for place, char in enumerate(text, x) if char.isalnum()]
        assert all(0 <= place < self.width and not self._chars[y][place].isalnum() for place in words), (
            self.width, text, self.text(),
        )  # fmt: skip
        return super().put(x, y, text, *args, **more)


def worst(view: ShiftView) -> ShiftView:
    """Return the view with every figure at its longest."""
    soon = BudgetView("UPTIME", 998_000, 999_900, 987_000, 100, missed(1256, 9999), 14_000_000)
    return replace(view, uptime=soon, truth=replace(soon, name="TRUTH"), score=1_000, stars=3, if_saved=1_000)


@pytest.mark.parametrize("view", [first_cut, two_products])
def test_no_text_overlaps_at_any_width(view: Callable[[], ShiftView]) -> None:
    shown = worst(view())
    beside = RivalSample(OLD_RUN_NAME, ScoreSample(shown.now, 100_000, 100_000, 0))
    for width in range(80, 221, 7):
        for how in (replace(look(), paused=True, pause_reason="EU IS REFUSED"), replace(look(), rival=beside)):
            canvas = Careful(width, top_bar_height(shown), how.palette)
            draw_top_bar(canvas, shown, how)


def title_row(view: ShiftView, width: int, **how: Any) -> str:
    canvas = Canvas(width, 2, look().palette)
    draw_top_bar(canvas, view, replace(look(), **how))
    return canvas.text().splitlines()[0]


@pytest.mark.parametrize("waiting", [False, True])
def test_score_is_labelled_so_far_while_a_projection_is_pending(waiting: bool) -> None:
    assert f"{tr('screens.so-far')} {first_cut().score}" in title_row(first_cut(), 80, projection_pending=waiting)


@pytest.mark.parametrize("waiting", [False, True])
def test_score_is_bold_only_when_it_is_up_to_date(waiting: bool) -> None:
    canvas = look().canvas(80, 2)
    draw_top_bar(canvas, replace(first_cut(), score=873), replace(look(), projection_pending=waiting))
    (score,) = (run for run in canvas.line_runs(0) if "873" in run.text)
    assert score.bold != waiting


@pytest.mark.parametrize("size", [(80, 24), (120, 40)])
def test_stale_risk_line_shows_its_time_until_it_is_updated(size: tuple[int, int]) -> None:
    def command_row(at_risk: str, at: int | None) -> str:
        state = replace(look(), projection_pending=True, projected_at=at)
        return draw_shift(size, replace(first_cut(), at_risk=at_risk), state).text().splitlines()[-2]

    at_risk = "At risk: 3 writes could be lost"
    assert command_row(at_risk, 25_100_000).endswith(f"{at_risk} (as of 0:25.1)")
    assert command_row(at_risk, None).endswith(at_risk)
    assert "as of" not in command_row("", 25_100_000)


@pytest.mark.parametrize("size", [(80, 24), (120, 40)])
@pytest.mark.parametrize("everything", [False, True])
def test_working_takes_a_row_only_on_request(size: tuple[int, int], everything: bool) -> None:
    view = replace(first_cut(), display=DisplayOptions(frozenset(), ()), shows_everything=everything)
    usage = view.uptime.usage._replace(working="307 is 50% of 615 requests (promised: 50%)")
    view = replace(view, uptime=replace(view.uptime, usage=usage))
    assert ("307 is 50% of 615 requests" in draw_shift(size, view, look()).text()) == everything
    assert top_bar_height(view) == 3 + everything
