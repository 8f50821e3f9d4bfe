"""Text in any script is measured, clipped, padded and wrapped by cell width."""

from __future__ import annotations

import textwrap
import unicodedata

import pytest
from hypothesis import assume, example, given
from hypothesis import strategies as st
from rich.cells import cell_len

from capgame.render.text import (
    clip,
    clip_middle,
    first_cells,
    hanging_indent,
    hard_wrap,
    last_cells,
    pad,
    split_cells,
    text_width,
    to_printable,
    unwrap,
    wrap,
    wrap_document,
)

SCRIPTS = "光缆断了，「」（）。！きゃっー한국어 🚨⚠\ufe0f👩\u200d💻🇨🇳e\u0301ไม่ abc don’t … \x1b\u202e\t\n"
TEXTS = st.one_of(st.text(st.sampled_from(SCRIPTS)), st.text())
ENGLISH = st.lists(st.sampled_from(["a", "the", "fibre", "cut,", "don’t", "—", "n1", "café", "x-y"])).map(" ".join)


@given(TEXTS)
@example("🇨🇳🇨")
def test_text_width_agrees_with_textual(text: str) -> None:
    """Making text printable twice changes nothing."""
    assert text_width(text) == len(split_cells(text)) == cell_len(to_printable(text))
    assert split_cells(to_printable(text)) == split_cells(text)


@given(TEXTS, st.integers(-2, 30))
def test_clipped_text_fits_and_has_only_whole_characters(text: str, width: int) -> None:
    letters = {cell for cell in split_cells(text) if cell} | {"…", " "}
    for part in (clip(text, width), clip_middle(text, width), first_cells(text, width), last_cells(text, width)):
        assert text_width(part) <= max(0, width)
        assert set(split_cells(part)) - {""} <= letters
    assert text_width(pad(clip(text, width), width)) == max(0, width)


@given(TEXTS, st.integers(4, 30))
@example("स्त्र " * 9, 8)  # wcwidth counts two cells for this conjunct, and Textual three
def test_wrapped_lines_fit_and_lose_no_character(text: str, width: int) -> None:
    assume(
        not any(cell[:1].isspace() and cell[1:] for cell in split_cells(text))
    )  # a mark on a blank loses what bore it
    lines = wrap_document(text, width)
    assert all(text_width(line) <= width for line in (*lines, *wrap(text, width), *wrap_document(text, width, 2)))
    assert "".join("".join(lines).split()) == "".join(to_printable(text).split())
    assert "".join(hard_wrap(to_printable(text), width)) == to_printable(text)


@given(ENGLISH, st.integers(8, 60), st.integers(1, 4))
def test_english_wraps_like_textwrap(text: str, width: int, most: int) -> None:
    assert wrap_document(text, width) == textwrap.wrap(text, width, break_on_hyphens=False)
    ended = textwrap.wrap(text, width, max_lines=most, placeholder=" …", break_on_hyphens=False)
    assert wrap_document(text, width, most) == ended


@pytest.mark.parametrize(
    ("text", "lines"),
    [
        ("光缆断了，今晚你值班。", ["光缆断", "了，今晚", "你值班。"]),  # no comma begins a line
        ("谁来值（今晚）", ["谁来值", "（今晚）"]),  # and no bracket that opens ends one
        ("ちょっとまって", ["ちょっと", "まって"]),  # nor does a small letter begin one
        ("한국어단어가", ["한국어단", "어가"]),
        ("n1断了，对", ["n1断了，", "对"]),
    ],
)
def test_cjk_text_follows_line_breaking_rules(text: str, lines: list[str]) -> None:
    assert wrap(text, 8) == lines


def test_unwrap_reverses_wrap() -> None:
    """It adds spaces between words, but not between Chinese characters."""
    assert unwrap(wrap("光缆断了今晚你值班", 8)) == "光缆断了今晚你值班"
    assert unwrap(wrap("one two three", 5)) == "one two three"


def test_emoji_sequences_are_reduced_to_a_portable_form() -> None:
    """Joined emoji keep their first part, without tone or variant; a flag is never split."""
    assert to_printable("👩🏽\u200d💻⚠\ufe0f❤\ufe0f\u200d🔥") == "👩⚠❤"
    assert [first_cells("🇨🇳", width) for width in (1, 2)] == ["", "🇨🇳"]


def test_combining_accent_on_a_space_is_kept() -> None:
    assert wrap_document("an \u0301 accent", 20) == ["an \u0301 accent"]


def test_stacked_combining_accents_are_limited() -> None:
    assert len(to_printable("e" + "\u0301" * 500)) < 10
    assert to_printable("\u0301e") == "?e"


def test_hanging_indent_uses_cell_width() -> None:
    assert hanging_indent("断： ", "光缆断了", 9) == ["断： 光缆", "     断了"]


def test_fast_path_characters_are_one_cell_wide() -> None:
    """The text report assumes this, so that it need not import rich."""
    plain = [chr(code) for code in range(0x20, 0x30000) if unicodedata.category(chr(code))[0] in "LNPS"]
    sure = [letter for letter in plain if unicodedata.east_asian_width(letter) in ("Na", "A")]
    assert len(sure) > 500
    assert {cell_len(letter) for letter in sure} == {1}


def test_wrap_keeps_an_ascii_word_with_punctuation_whole() -> None:
    assert wrap("about 20/s in levels/inn.yaml", 21) == ["about 20/s in", "levels/inn.yaml"]
    assert wrap("about 20/s", 9) == ["about", "20/s"]
    assert wrap("每秒 ops/s 次", 9) == ["每秒", "ops/s 次"]


def test_wrap_keeps_a_pair_of_regions_whole() -> None:
    assert wrap("over PORT–FERRY", 12) == ["over", "PORT–FERRY"]


def test_wrap_keeps_a_number_with_its_unit() -> None:
    assert wrap("写入早已在 19.1 s 时确认", 15) == ["写入早已在", "19.1 s 时确认"]
    assert wrap("it took 112 ms, 3 seats", 12) == ["it took", "112 ms, 3", "seats"]
