"""Properties of the briefing at any size."""

from __future__ import annotations

from dataclasses import replace

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st
from quotes import QuotableText, quote
from rich.cells import cell_len

from capgame.i18n import tr, tr_term, using_language
from capgame.levels.catalogue import load_all_levels
from capgame.levels.features import introduced_features
from capgame.render.briefing.screen import CHOOSER_PAGE, PLAN_PAGE
from capgame.render.glyphs import RenderMode
from capgame.render.state import RenderState
from capgame.views.briefing.details import briefing_view
from tests.render.briefing_views import LEVELS, SCREENS, SMALL, WIDE, brief, details, picture

HOSTILE = "\x1b[31m[red]\u202en1\n\t漢"


@settings(deadline=None, max_examples=40)
@given(st.integers(20, 200), st.integers(5, 60), st.sampled_from(SCREENS), st.sampled_from(RenderMode))
def test_briefing_fills_any_size(width: int, height: int, name: str, ink: RenderMode) -> None:
    """From 20x5 to 200x60, every row is as wide as the screen, and ASCII mode draws only ASCII."""
    rows = ["".join(run.text for run in line) for line in picture(name, (width, height), ink).lines()]
    assert [cell_len(row) for row in rows] == [width] * height
    assert ink is not RenderMode.ASCII or all(row.isascii() for row in rows)


@pytest.mark.parametrize("size", [(120, 40), (100, 32), (200, 60), (80, 24), (80, 60), (160, 24)])
@pytest.mark.parametrize("level", LEVELS)
def test_briefing_shows_offer_knobs_latencies_and_promises_at_any_size(size: tuple[int, int], level: str) -> None:
    view = brief(LEVELS[level])
    pages = [details(size, view, RenderState(mode=RenderMode.LINE), page=page).text() for page in (0, 1)]
    shown = QuotableText("\n".join(pages))
    assert view.presets[0] in shown
    for knob in view.knobs:
        assert knob.name in shown
        assert f"[{knob.value}]" in shown
    for day in view.baseline_latencies:
        assert f"{day.group[:6]}" in shown
        assert f"{tr_term(day.f)}  " in shown
    for words in (
        quote("screens.may-fail"),
        quote("screens.room-for"),
        quote("screens.pay-with"),
        quote("screens.the-shift"),
        "n1",
    ):
        assert words in shown


@pytest.mark.slow
@pytest.mark.parametrize("language", ["en", "zh_CN"])
def test_every_level_shows_its_star_thresholds_and_moves_without_scrolling(language: str) -> None:
    levels = load_all_levels()
    with using_language(language):
        for level in levels:
            view = briefing_view(level, new=introduced_features(level, levels), tried=False)
            two = tr("screens.two-stars", two=view.contract.stars_at[0])
            for size in ((120, 40), (80, 24)):
                shown = details(size, view, RenderState()).text()
                last = tr("screens.pay-with" if view.attention.verbs else "screens.only-watch")
                assert all(words in shown for words in (two, "★★★", last)), (level.id, size)


def test_baseline_latency_over_the_deadline_is_marked() -> None:
    assert any(day.latency.total_us > day.deadline_us for day in brief(WIDE).baseline_latencies)
    assert "~ 93 ms" in details((120, 40), brief(WIDE), RenderState()).text()


def test_selected_knob_keeps_its_note_on_a_small_screen() -> None:
    view = brief(WIDE)
    for place, knob in enumerate(view.knobs):
        text = details((80, 24), view, RenderState(), page=PLAN_PAGE, knob=place).text()
        note = knob.risk.text if knob.risk else knob.help
        assert " ".join(note.split()[:4]) in text
        assert f"▸ {knob.name}" in text


def test_level_without_moves_shows_no_move_costs() -> None:
    view = brief()
    text = QuotableText(
        details((120, 40), replace(view, attention=replace(view.attention, verbs=())), RenderState()).text()
    )
    assert quote("screens.only-watch") in QuotableText(text)
    assert quote("screens.pay-with") not in text


def test_hints_are_shown_one_at_a_time_with_their_count() -> None:
    for asked, words in (
        (1, "Who is cut off?"),
        (2, quote("screens.hint-of", number=2, most=2)),
        (9, quote("screens.hint-of", number=2, most=2)),
    ):
        assert words in QuotableText(details((80, 24), brief(), RenderState(), hints=asked).text())
    none = replace(SMALL, hints=())
    assert quote("screens.no-hints") in QuotableText(details((80, 24), brief(none), level=none, hints=1).text())


def test_offers_knobs_values_and_page_tabs_are_clickable() -> None:
    pages = details((120, 40), brief()), details((120, 40), brief(), page=CHOOSER_PAGE)
    meant = {page.click_target_at(x, y) for page in pages for x in range(120) for y in range(40)}
    assert {("offer", "raft"), ("offer", "pb-async"), ("knob", "0"), ("step", "0:local"), ("step", "1:2s")} <= meant
    small = details((80, 24), brief(), RenderState())
    assert {("page", "0"), ("page", "1")} <= {small.click_target_at(x, 0) for x in range(80)}


def test_control_characters_in_level_text_are_not_drawn() -> None:
    level = replace(SMALL, title=HOSTILE, story=HOSTILE * 9, teaches=HOSTILE, hints=(HOSTILE,))
    view = replace(brief(level), night=HOSTILE)
    for size in ((120, 40), (80, 24)):
        for page in (details(size, view, level=level, hints=1), details(size, view, level=level, page=CHOOSER_PAGE)):
            text = page.text()
            assert "[red]" in text
            assert not {"\x1b", "\u202e", "\t"} & set(text)
            assert all(cell_len(row) <= size[0] for row in text.split("\n"))


def test_line_mode_has_no_colours() -> None:
    page = details((120, 40), brief(), RenderState(mode=RenderMode.LINE))
    assert all(run.fg is None and run.bg is None for line in page.lines() for run in line)


@pytest.mark.parametrize("size", [(80, 24), (120, 40)])
@pytest.mark.parametrize("from_page", [True, False])
def test_briefing_says_when_moves_must_wait_for_the_first_page(size: tuple[int, int], from_page: bool) -> None:
    view = brief()
    view = replace(view, attention=replace(view.attention, from_page=from_page))
    text = QuotableText(details(size, view, RenderState()).text())
    assert (quote("screens.from-page") in text) is from_page
