"""The canvas: clipping, style runs, ASCII substitution and unsafe text."""

from __future__ import annotations

import unicodedata

from hypothesis import given
from hypothesis import strategies as st
from rich.cells import cell_len

from capgame.render.canvas import Canvas, Rect, Span
from capgame.render.glyphs import ASCII_SUBSTITUTES, RenderMode, to_ascii
from capgame.render.palette import DARK_PALETTE, DARK_THEME, LIGHT_PALETTE, LIGHT_THEME, Palette, blend
from capgame.render.text import clip, wrap


def canvas(width: int = 20, height: int = 4, ink: RenderMode = RenderMode.FULL) -> Canvas:
    return Canvas(width, height, DARK_PALETTE, ink)


def test_text_without_a_background_keeps_the_existing_one() -> None:
    page = canvas()
    page.fill(0, 0, 20, 1, DARK_PALETTE.panel)
    page.put(2, 0, "hello", DARK_PALETTE.ok)
    assert [run.bg for run in page.line_runs(0)] == [DARK_PALETTE.panel] * len(page.line_runs(0))


def test_adjacent_cells_of_one_style_form_one_run() -> None:
    """Blanks join their neighbours' run."""
    page = canvas()
    assert [run.text for run in page.line_runs(0)] == [" " * 20]
    page.put(3, 0, "ab", DARK_PALETTE.ok)
    page.put(5, 0, "cd", DARK_PALETTE.ok)
    assert [run.text for run in page.line_runs(0)] == ["   abcd" + " " * 13]


def test_click_target_survives_text_drawn_over_it() -> None:
    page = canvas()
    page.set_click_target(Rect(0, 0, 10, 2), ("node", "n1"))
    page.put(2, 1, "v88")
    assert page.click_target_at(3, 1) == ("node", "n1")
    assert page.click_target_at(12, 1) is None
    assert page.click_target_at(-1, 99) is None


def test_braille_dots_merge_and_the_highest_priority_sets_the_colour() -> None:
    page = canvas()
    page.dot(0, 0, DARK_PALETTE.ok, 2)
    page.dot(1, 3, DARK_PALETTE.fault, 1)
    assert page.char(0, 0) == chr(0x2800 | 0x01 | 0x80)
    assert page.line_runs(0)[0].fg == DARK_PALETTE.ok


def test_braille_dots_never_cover_text() -> None:
    page = canvas()
    page.put(0, 0, "word")
    page.line((0, 1), (39, 1), DARK_PALETTE.link)
    assert page.text().splitlines()[0].startswith("word⠒")


def test_line_mode_draws_a_bright_background_as_reverse_video() -> None:
    page = canvas(ink=RenderMode.LINE)
    page.put(0, 0, " r ", page.palette.background, page.palette.you)
    page.put(4, 0, "route", page.palette.you, page.palette.wall_band)
    cap, rest = page.line_runs(0)
    assert cap.reverse
    assert not rest.reverse
    assert {run.fg for run in (cap, rest)} | {run.bg for run in (cap, rest)} == {None}


@given(st.text(), st.integers(-30, 30), st.integers(-3, 6), st.sampled_from(RenderMode))
def test_any_text_keeps_row_widths_and_has_no_control_characters(text: str, x: int, y: int, ink: RenderMode) -> None:
    page = canvas(ink=ink)
    page.put_spans(x, y, Span(text), text)
    for line in page.lines():
        row = "".join(run.text for run in line)
        assert cell_len(row) == sum(run.width for run in line) == 20
        assert not any(unicodedata.category(character) in {"Cc", "Cf", "Cs", "Co", "Cn"} for character in row)
        assert ink is not RenderMode.ASCII or row.isascii()


@given(st.integers(-9, 30), st.integers(-9, 30), st.integers(-3, 40), st.integers(-3, 40))
def test_shapes_are_clipped_to_the_canvas(x: int, y: int, width: int, height: int) -> None:
    """Including rectangles that are outside it or have a negative size."""
    page = canvas()
    page.soft_box(x, y, width, height, DARK_PALETTE.area)
    page.box(x, y, width, height, DARK_PALETTE.dim)
    page.fill(x, y, width, height, DARK_PALETTE.area)
    page.paste(x, y, canvas(max(0, width), max(0, height)))
    page.line((x, y), (width, height), DARK_PALETTE.link, gap=(0.4, 0.6), dash=(1, 2))
    assert [sum(len(run.text) for run in line) for line in page.lines()] == [20] * 4


def test_partly_covered_wide_character_becomes_a_blank() -> None:
    page = canvas(6, 4)
    for y in range(4):
        page.put(-1, y, "断断断断")
    page.put(2, 0, "x")
    page.fill(2, 1, 1, 1, DARK_PALETTE.panel)
    page.paste(2, 2, canvas(2, 1))
    rows = ["".join(run.text for run in line) for line in page.lines()]
    assert rows == ["  x断 ", "   断 ", "      ", " 断断 "]


def test_wide_character_has_one_style() -> None:
    """Even if the background changes under its second cell."""
    page = canvas(4, 1)
    page.put(0, 0, "断了")
    page.fill(1, 0, 2, 1, DARK_PALETTE.panel, None)
    assert [(run.text, run.width) for run in page.line_runs(0)] == [("断", 2), ("了", 2)]


def test_an_empty_canvas_has_no_lines() -> None:
    assert canvas(0, 0).lines() == []
    assert canvas(0, 2).lines() == [[], []]


def test_every_ascii_substitute_is_one_cell_wide() -> None:
    assert all(len(glyph) == len(twin) == 1 and twin.isascii() for glyph, twin in ASCII_SUBSTITUTES.items())
    assert to_ascii("♛ n1 ⠒⠒ ╱╳ é 漢") == "* n1 .. /X e ?"


def test_wrap_marks_truncation_with_an_ellipsis() -> None:
    assert wrap("one two three four", 9) == ["one two", "three", "four"]
    assert wrap("one two three four", 9, 2) == ["one two", "three …"]
    assert wrap("incomprehensibilities", 8, 1) == ["incompr…"]
    assert wrap("incomprehensibilities", 8) == ["incompre", "hensibil", "ities"]
    assert clip("four", 0) == ""


def test_ansi_theme_falls_back_to_default_hues_on_black_or_white() -> None:
    """ANSI themes have colour names, which can't be blended."""
    assert Palette.from_theme(DARK_THEME) == DARK_PALETTE
    assert Palette.from_theme(LIGHT_THEME) == LIGHT_PALETTE != DARK_PALETTE
    dark = Palette.from_theme({**DARK_THEME, "background": "ansi_default"})
    light = Palette.from_theme({**DARK_THEME, "background": "ansi_default", "ansi-background": "ansi_white"})
    assert (dark.background, dark.ok) == ("#000000", DARK_PALETTE.ok)
    assert (light.background, light.ok) == ("#ffffff", LIGHT_PALETTE.ok)
    assert (
        Palette.from_theme({name: value for name, value in DARK_THEME.items() if name != "wrong"}).wrong
        == DARK_PALETTE.wrong
    )
    assert blend("#000000", "#ffffff", 0.5) == "#808080"
