"""Properties of the help screen and of the availability bar, for any result, size and mode."""

from __future__ import annotations

from dataclasses import replace

from hypothesis import given
from hypothesis import strategies as st

from capgame.game.results.schema import BoundShares
from capgame.i18n import tr
from capgame.render.canvas import Canvas
from capgame.render.charts.availability import draw_availability_bar, format_availability_bounds
from capgame.render.glyphs import RenderMode
from capgame.render.palette import DARK_PALETTE
from capgame.views.debrief.view import (
    BOUND_LABEL_IDS,
    AvailabilitySegment,
)
from tests.render.report_views import (
    lost_by_uptime,
    report,
)

# -- parts


WHO = {"served": None} | {id_.removeprefix("causes.could-"): who for who, id_ in BOUND_LABEL_IDS.items()}


def parts(*shares: tuple[str, int]) -> tuple[AvailabilitySegment, ...]:
    reach, found = 0, []
    for word, share in shares:
        reach += share
        found.append(AvailabilitySegment(WHO[word], share, reach))
    return tuple(found)


def test_availability_bar_is_to_scale() -> None:
    split = parts(("served", 880_000), ("majority", 70_000), ("one-side", 30_000), ("any-copy", 20_000))
    canvas = Canvas(100, 2, DARK_PALETTE, RenderMode.LINE)
    draw_availability_bar(canvas, 0, 0, 100, split)
    bar, legend = canvas.text().split("\n")
    assert [bar.count(glyph) for glyph in "█╱▒░"] == [88, 7, 3, 2]
    assert (
        legend
        == "█ "
        + tr("debrief.served")
        + " 88%    ╱ "
        + tr("debrief.majority-could")
        + " 7%    ▒ "
        + tr("debrief.one-side-could")
        + " 3%    ░ "
        + tr("debrief.any-copy-could")
        + " 2%"
    )


@given(st.lists(st.integers(0, 1_000_000), min_size=3, max_size=3), st.integers(10, 120))
def test_availability_bar_gives_every_nonzero_part_a_cell(cuts: list[int], width: int) -> None:
    a, b, c = sorted(cuts)
    split = parts(("served", a), ("majority", b - a), ("one-side", c - b), ("nobody", 1_000_000 - c))
    canvas = Canvas(width, 2, DARK_PALETTE, RenderMode.LINE)
    draw_availability_bar(canvas, 0, 0, width, split)
    bar = canvas.text().split("\n")[0]
    assert len(bar) == width
    for glyph, part in zip("█╱▒·", split, strict=True):
        assert not part.share_ppm or glyph in bar


def test_bound_is_shown_only_if_it_exceeds_what_was_served() -> None:
    """A one-side bound of 91.1% beside 95.4% served would only confuse."""
    lost = lost_by_uptime()
    ceilings = BoundShares(majority=None, one_history=lost.uptime.value - 0.01, any_replica=1.0)
    seen = report(replace(lost, uptime=replace(lost.uptime, ceilings=ceilings)))
    assert format_availability_bounds(seen.ceilings) == tr("report.reach", shares=tr("causes.could-any-copy") + " 100%")
