"""Saving preserves every byte that the author didn't edit."""

from __future__ import annotations

import codecs

import pytest
from hypothesis import given
from hypothesis import strategies as st

from capgame.levels.editing.encoded_text import EncodedText

TEXT = "id: über\n\nstory: >\n  it rains\n"


@given(st.binary(max_size=60) | st.text("a\r\n\v\f\x85\u2028é", max_size=30).map(str.encode))
def test_saving_unedited_text_returns_the_same_bytes(data: bytes) -> None:
    read = EncodedText.of(data)
    assert read.encode(read.text) == data


@pytest.mark.parametrize(
    ("mark", "encoding"),
    [(b"", "utf-8"), (codecs.BOM_UTF8, "utf-8"), (codecs.BOM_UTF16_LE, "utf-16-le"), (codecs.BOM_UTF16_BE, "utf-16-be"),
     (b"", "utf-16-le"), (b"", "latin-1")],
)  # fmt: skip
@pytest.mark.parametrize("end", ["\n", "\r\n", "\r"])
def test_edit_keeps_the_encoding_and_line_endings_of_the_file(mark: bytes, encoding: str, end: str) -> None:
    def spelled(text: str) -> bytes:
        return mark + text.replace("\n", end).encode(encoding)

    read = EncodedText.of(spelled(TEXT))
    assert read.text == TEXT
    assert read.encode(TEXT.replace("it", "it\n  still")) == spelled(TEXT.replace("it", "it\n  still"))


def test_mixed_line_endings_are_kept_around_an_edit() -> None:
    read = EncodedText.of(b"a: 1\r\nb: 2\nc: 3\r\nd: 4\r\n")
    assert read.encode("a: 1\nnew: 0\nb: 2\nc: 5\nd: 4\n") == b"a: 1\r\nnew: 0\r\nb: 2\nc: 5\r\nd: 4\r\n"


def test_long_file_with_mixed_line_endings_is_encoded_correctly() -> None:
    """This runs on every keystroke, and a naive diff is quadratic when many lines are equal."""
    data = b"  - {at: 5s}\r\n\n" * 5_000
    read = EncodedText.of(data)
    assert read.encode("#" + read.text) == b"#" + data


def test_file_becomes_utf8_if_its_encoding_lacks_a_new_character() -> None:
    read = EncodedText.of("say: é\n".encode("latin-1"))
    assert read.encode("say: é — é\n") == "say: é — é\n".encode()
