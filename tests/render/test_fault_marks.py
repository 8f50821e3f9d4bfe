"""How faults are marked and labelled on the timeline and on chips."""

from __future__ import annotations

from dataclasses import replace

import pytest

from capgame.i18n import tr_term
from capgame.render.canvas import Canvas
from capgame.render.glyphs import RenderMode
from capgame.render.palette import DARK_PALETTE
from capgame.render.shift.screen import draw_shift
from capgame.render.timeline.faults import FAULT_GLYPHS
from capgame.render.timeline.shift import draw_timeline, shift_axis
from capgame.sim.nemesis.kinds import FAULTS
from capgame.views.shift.view import FaultSpan
from tests.render.shift_views import S, first_cut, look


@pytest.mark.parametrize("word", FAULTS)
def test_each_fault_kind_has_its_glyph_and_label_on_the_timeline(word: str) -> None:
    kind = FAULTS[word].drawn_as
    for ends in (20 * S, None):
        span = FaultSpan(f"{word} n1", kind, 4 * S, ends)
        view = replace(first_cut(), faults=(span,))
        canvas = Canvas(120, 4, DARK_PALETTE, RenderMode.LINE)
        draw_timeline(canvas, view, look(RenderMode.LINE))
        lane = canvas.text().splitlines()[0]
        begin = shift_axis(view, 120).column(4 * S)
        assert lane[begin] == FAULT_GLYPHS[kind]
        assert f"{word} n1" in lane


def test_slow_node_shows_its_glyph_and_word() -> None:
    view = first_cut()
    slow = replace(view, nodes=tuple(replace(node, state="slow") for node in view.nodes))
    for ink, glyph in ((RenderMode.LINE, "≈"), (RenderMode.ASCII, "=")):
        text = draw_shift((120, 40), slow, look(ink)).text()
        assert f"{glyph} n2" in text
        assert tr_term("slow") in text


@pytest.mark.parametrize(("slow_ends", "busy_ends"), [(None, None), (20 * S, None), (20 * S, 21 * S)])
def test_simultaneous_faults_both_keep_their_labels(slow_ends: int | None, busy_ends: int | None) -> None:
    faults = (FaultSpan("n3 slow", "slow", 4 * S, slow_ends), FaultSpan("n1 busy", "slow", 4 * S, busy_ends))
    view = first_cut()
    canvas = Canvas(120, 4, DARK_PALETTE, RenderMode.LINE)
    draw_timeline(canvas, replace(view, faults=faults, now=view.duration - S), look(RenderMode.LINE))
    lane = canvas.text().splitlines()[0]
    assert "n3 slow" in lane
    assert "n1 busy" in lane


def test_ongoing_fault_does_not_overwrite_the_label_of_an_ended_one() -> None:
    view = first_cut()
    end = view.duration
    faults = (
        FaultSpan("bad clock on n4 and on n5", "slow", 4 * S, None),
        FaultSpan("n2 wiped", "crash", end - 24 * S, end - 4 * S),
    )
    canvas = Canvas(80, 4, DARK_PALETTE, RenderMode.LINE)
    draw_timeline(canvas, replace(view, faults=faults, now=end - S), look(RenderMode.LINE))
    assert "n2 wiped" in canvas.text().splitlines()[0]


@pytest.mark.parametrize(("now", "cut_ends"), [(8 * S, None), (50 * S, 20 * S)])
def test_cut_keeps_its_label_when_a_slow_link_follows_at_once(now: int, cut_ends: int | None) -> None:
    far = "customers in eu cut off from eu-door, eu-lists and eu-posts"
    slow = "slow link between eu-door and eu-lists"
    faults = (FaultSpan(far, "cut", 4 * S, cut_ends, "cut"), FaultSpan(slow, "link", 5 * S, None, "slow link"))
    view = replace(first_cut(), faults=faults, now=now)
    canvas = Canvas(100, 4, DARK_PALETTE, RenderMode.LINE)
    draw_timeline(canvas, view, look(RenderMode.LINE))
    lane = canvas.text().splitlines()[0]
    assert "cut" in lane
    assert FAULT_GLYPHS["link"] in lane
