"""Previews use the map's numbers, and don't promise success without an outlook."""

from __future__ import annotations

import pytest

from capgame.levels.catalogue import find_edition, find_level
from capgame.render.shift.screen import draw_shift
from capgame.render.state import RenderState, TargetHint
from capgame.views.shift.builder import build_shift_view
from tests.support.every_verb import run_until
from tests.support.previews import instant_preview
from tests.support.quotes import QuotableText, quote

S = 1_000_000


@pytest.mark.slow
def test_shed_preview_gives_the_request_rate_before_and_after():
    session = run_until(find_edition("stampede", "73a29dda71ecf846"), 23 * S, moves=["22s shed dc 100"])
    assert quote("preview.shed-leaves", group="DC", rate=30, left=12) in QuotableText(
        instant_preview(session, "shed dc 60").sentence
    )
    assert quote("preview.shed-all-pass", rate=30) in QuotableText(instant_preview(session, "shed dc 0").sentence)


@pytest.mark.slow
def test_route_gets_no_check_mark_without_an_outlook():
    session = run_until(find_level("unfriend-then-post"), 5 * S, seed="JEVI4")
    route = instant_preview(session, "route eu us-lists")
    assert route.unsure
    screens = [
        draw_shift(
            (120, 40),
            build_shift_view(session),
            RenderState(targets={"us-lists": TargetHint("1", "x" * 60, True, unsure)}),
        ).text()
        for unsure in (False, True)
    ]
    assert screens[0].count("✓") == screens[1].count("✓") + 1
