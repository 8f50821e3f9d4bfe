"""Properties of the debrief, home and help screens, for any result, size and mode."""

from __future__ import annotations

import re
from dataclasses import replace

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st
from quotes import QuotableText, quote
from rich.cells import cell_len

from capgame.game.results.schema import BoundShares, MoveResult
from capgame.i18n import tr, tr_term
from capgame.render.canvas import Canvas
from capgame.render.charts.availability import draw_availability_bar, format_availability_bounds
from capgame.render.debrief.details import draw_debrief_details
from capgame.render.debrief.header import _LARGE_DIGITS, draw_large_number
from capgame.render.glyphs import RenderMode
from capgame.render.home.screen import draw_home
from capgame.render.pages.help import draw_help_page
from capgame.render.palette import DARK_PALETTE
from capgame.render.state import RenderState
from capgame.render.text import first_sentences
from capgame.tui.widgets.help_screen import GAME_HELP
from capgame.views.debrief.causes import BOUND_LABEL_IDS
from capgame.views.debrief.view import (
    AvailabilitySegment,
    OfferView,
    WinScore,
    debrief_view,
)
from tests.render.report_views import (
    LEVEL,
    REPORTS,
    SCREENS,
    home,
    lost_by_uptime,
    picture,
    refusal,
    report,
    result,
    won,
)

HOSTILE = "\x1b[31m[red]\u202en1\n\t漢"


@settings(deadline=None, max_examples=40)
@given(st.integers(20, 200), st.integers(5, 60), st.sampled_from(SCREENS), st.sampled_from(RenderMode))
def test_screen_fills_any_size(width: int, height: int, name: str, ink: RenderMode) -> None:
    """From 20x5 to 200x60, every row is as wide as the screen, and ASCII mode draws only ASCII."""
    rows = ["".join(run.text for run in line) for line in picture(name, (width, height), ink).lines()]
    assert [cell_len(row) for row in rows] == [width] * height
    assert ink is not RenderMode.ASCII or all(row.isascii() for row in rows)


@pytest.mark.parametrize("size", [(120, 40), (80, 24), (100, 32), (200, 60), (80, 60), (160, 24)])
@pytest.mark.parametrize("name", REPORTS)
def test_outcome_and_first_sentence_are_shown_at_any_size(name: str, size: tuple[int, int]) -> None:
    view = REPORTS[name]()
    shown = " ".join(draw_debrief_details(size, view, RenderState()).text().split())
    assert view.lead in shown
    assert first_sentences(view.sentence) in shown


@pytest.mark.parametrize("size", [(120, 40), (80, 24)])
def test_every_cause_can_be_selected_in_a_long_list(size: tuple[int, int]) -> None:
    refusals = tuple(
        refusal(f"refused: {'x' * n}", 40 - n, n, n + 1, "yours", f"sentence number {n}.") for n in range(30)
    )
    view = report(result(refusals=refusals))
    for place in range(30):
        text = draw_debrief_details(size, view, RenderState(), place).text()
        assert f"sentence number {place}." in text
        assert f"▸{40 - place:>5}" in text


def test_costliest_cause_is_selected_by_default() -> None:
    """At 80 columns only its sentence is shown."""
    text = QuotableText(draw_debrief_details((80, 24), report(lost_by_uptime()), RenderState()).text())
    assert "▸  268 – " + tr_term("refused") + ", EU" in text
    assert quote("refusals.unanswered", subject="writes") not in text


def test_selection_out_of_range_is_clamped() -> None:
    """A screen may keep its selection when another run has fewer causes."""
    view = report(lost_by_uptime())
    assert (
        draw_debrief_details((120, 40), view, RenderState(), 99).text()
        == draw_debrief_details((120, 40), view, RenderState(), 1).text()
    )


def test_causes_and_offers_are_clickable() -> None:
    page = draw_debrief_details((120, 40), report(won()), RenderState())
    meant = {page.click_target_at(x, y) for x in range(120) for y in range(40)}
    assert {("cause", "0"), ("cause", "2"), ("offer", "raft"), ("offer", "pb-async")} <= meant


@pytest.mark.parametrize("size", [(120, 40), (80, 24)], ids=["120", "80"])
def test_two_product_offers_fit_one_row_and_stay_distinct(size: tuple[int, int]) -> None:
    names = [f"prices={one},bank={other}" for one in ("pb-async", "raft") for other in ("raft", "majority")]
    offers = tuple(OfferView(str(key), name, key == 1, newly_unlocked=key == 4) for key, name in enumerate(names, 1))
    row = (
        draw_debrief_details(size, replace(report(won()), offers=offers), RenderState(mode=RenderMode.LINE))
        .text()
        .splitlines()[-2]
    )
    shown = re.split(r" [1-4]  ", row)[1:]
    assert len(set(shown)) == 4
    assert row.rstrip().endswith(tr("screens.new"))


def test_locked_offer_is_not_shown() -> None:
    text = QuotableText(
        draw_debrief_details((120, 40), report(lost_by_uptime(), unlocked=("raft",)), RenderState()).text()
    )
    assert quote("tradeoff.same-night-with") not in text
    assert "pb-async" not in text


def test_control_characters_in_level_and_result_text_are_not_drawn() -> None:
    level = replace(LEVEL, title=HOSTILE, story=HOSTILE, teaches=HOSTILE, debrief=replace(LEVEL.debrief, aha=HOSTILE,
                    ask=HOSTILE, sources=(HOSTILE,)),
                    faults=(replace(LEVEL.faults[0], word="stale-plan", target=HOSTILE),))  # fmt: skip
    cause = refusal(f"refused: {HOSTILE}", 9, 1, 2, "yours", HOSTILE) | {"group": HOSTILE}
    bad = result(refusals=(cause,), moves=(HOSTILE,), seed=HOSTILE, offer=HOSTILE, contracts={HOSTILE: "kept"})
    view = debrief_view(bad, level)
    hosted = replace(home(), title=HOSTILE, story=HOSTILE, lesson=HOSTILE)
    for size in ((120, 40), (80, 24)):
        for page in (draw_debrief_details(size, view, RenderState()), draw_home(size, hosted, RenderState())):
            text = page.text()
            assert "[red]" in text  # shown as it is written, and never as markup
            assert not {"\x1b", "\u202e", "\t"} & set(text)
            assert [len(row) for row in text.split("\n") if len(row) > size[0]] == []


def test_line_mode_has_no_colours_and_marks_the_selection() -> None:
    page = draw_home((120, 40), home(), RenderState(mode=RenderMode.LINE))
    assert all(run.fg is None and run.bg is None for line in page.lines() for run in line)
    assert " ◉ " in page.text()


@pytest.mark.parametrize("width", [79, 119])
def test_help_lists_keys_under_their_screens_and_ends_with_the_glossary(width: int) -> None:
    text = QuotableText(draw_help_page(width, GAME_HELP, RenderState()).text())
    order = tr("keyhelp.shift"), tr("keyhelp.type"), tr("keyhelp.look-back"), tr("keyhelp.resume")
    assert sorted(order, key=text.index) == list(order)
    assert quote("help.settle-word") in text


def test_help_says_that_uptime_is_goodput() -> None:
    """Uptime counts answers in time, even wrong ones; those are charged to correctness."""
    text = QuotableText(draw_help_page(120, GAME_HELP, RenderState()).text())
    assert quote("help.uptime") in text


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


def test_large_digits_are_three_cells_wide() -> None:
    assert all(len(row) == 3 for rows in _LARGE_DIGITS.values() for row in rows)
    canvas = Canvas(20, 3, DARK_PALETTE, RenderMode.LINE)
    assert draw_large_number(canvas, 2, 0, 1000, "") == 17
    assert canvas.text().split("\n")[1] == "   ┃  ┃ ┃ ┃ ┃ ┃ ┃"


def test_refused_move_is_not_counted() -> None:
    """The home screen and the debrief both count only moves that were done."""
    refused = MoveResult(20_000_000, "route eu n3", "refused", "eu is there already")
    run = replace(won(), moves=(*won().moves, refused))
    text = draw_debrief_details((120, 40), debrief_view(run, LEVEL, None), RenderState()).text()
    assert " · " + quote("screens.moves", count=1) + " · " in QuotableText(text.splitlines()[0])
    assert "route eu n1" in text  # the course of the shift has the same moves as the title
    assert "route eu n3" not in text


def test_watched_run_is_not_shown_as_a_best_score() -> None:
    for run in (won(), lost_by_uptime()):
        seen = debrief_view(run, LEVEL, None, watched=True)
        text = draw_debrief_details((120, 40), seen, RenderState()).text()
        assert "best" not in text
        assert "you, raft" not in text
        again = debrief_view(run, LEVEL, WinScore(run.stars, 700), watched=True)
        assert quote("screens.best-score", best=700) in QuotableText(
            draw_debrief_details((120, 40), again, RenderState()).text()
        )
