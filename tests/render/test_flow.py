"""Wrapping styled text."""

from hypothesis import given
from hypothesis import strategies as st

from capgame.render.canvas import Span
from capgame.render.flow import COLUMN, RULE, SPACER, Flow
from capgame.render.text import text_width


def rows(text, width):
    return ["".join(piece.span.text for piece in line.pieces) for line in Flow(text).lines(width)]


def test_text_wraps_beside_labels_that_line_up():
    assert rows(["Uptime", COLUMN, "answer nearly all\nMoves", COLUMN, "one"], 21) == [
        "Uptime  answer nearly",
        "        all",
        "Moves   one",
    ]


def test_labels_that_leave_no_room_wrap_like_text():
    assert rows(["a very long label", COLUMN, "and its text"], 20) == ["a very long label", "and its text"]


def test_a_note_is_right_aligned_if_it_fits_and_wraps_if_not():
    assert rows(["PLAN", RULE, "par 2"], 16) == ["PLAN ───── par 2"]
    assert rows(["PLAN", RULE], 8) == ["PLAN ───"]
    assert rows(["PLAN", SPACER, "its par"], 7) == ["PLAN", "its par"]


def test_a_key_cap_keeps_its_padding():
    assert rows(["press ", Span(" p ", bg="you"), " now"], 8) == ["press", " p  now"]


def test_empty_text_takes_no_rows_and_control_characters_are_not_passed_on():
    assert rows("", 10) == []
    assert rows("a\x1b[2Jb", 10) == ["a?[2Jb"]
    assert rows(["a\tb", "\v", "c\nlong\td"], 10) == ["a b?c", "long d"]


@given(st.lists(st.text("ab 分区，。\t\n", max_size=20), max_size=5), st.integers(4, 30))
def test_every_character_is_shown_once_in_its_style_and_knows_its_place(parts, width):
    flow = Flow([[Span(part, str(index)), [COLUMN] * (len(part) % 2)] for index, part in enumerate(parts)])
    shown = []
    for line in flow.lines(width):
        assert text_width("".join(piece.span.text for piece in line.pieces)) <= width
        source = flow.plain.split("\n")[line.paragraph]
        for span, offset in line.pieces:
            assert offset is None or source.startswith(span.text, offset)
            shown += [(character, span.fg) for character in span.text if character != " "]
    assert shown == [(c, str(index)) for index, part in enumerate(parts) for c in part if not c.isspace()]
