"""A command's drawings become ASCII where the output's encoding lacks our symbols."""

import io
import re
from contextlib import redirect_stderr, redirect_stdout
from types import SimpleNamespace

import pytest

from capgame.cli.app import run
from capgame.cli.ascii_fallback import replace_unencodable
from capgame.cli.streams import GuardedStream


def written(text, encoding):
    stream = io.TextIOWrapper(io.BytesIO(), encoding, write_through=True)
    replace_unencodable(stream)
    GuardedStream(stream).write(text)
    return stream.buffer.getvalue().decode(encoding)


@pytest.mark.sampled
@pytest.mark.parametrize("encoding", ["cp1252", "ascii", "cp437"])
def test_a_run_has_ascii_meters_and_stars(encoding):
    stream = io.TextIOWrapper(io.BytesIO(), encoding)
    with redirect_stdout(stream):
        run(["run", "two-rooms"])
    text = stream.buffer.getvalue().decode(encoding)
    assert "?" not in text
    assert re.search(r"\(uptime\) +#+\|#+ ", text)
    assert re.search(r"\(correctness\) +#\.+\| ", text)
    assert re.search(r"\*[*.]{2} \d+", text)


@pytest.mark.parametrize(
    ("encoding", "text", "expected"),
    [
        ("cp1252", "▕██··▏ Zoë · O’Neil – Jiří 王", "|##..| Zoë · O’Neil – Jirí ?"),
        ("ascii", "▕██··▏ Zoë · O’Neil – Jiří 王", "|##..| Zoe . O'Neil - Jiri ?"),
        ("cp437", "▕██··▏ ─│ ★☆", "|##..| ─│ *."),
        ("gbk", "Ada ★→.capreplay “买买提·艾力”……", "Ada ★→.capreplay “买买提·艾力”……"),
        ("cp1252", "R + W ≤ N", "R + W <= N"),
        ("ascii", "bad\udcffname", "bad?name"),
        ("utf-8", "▕██··▏ ≤ bad\udcffname", "▕██··▏ ≤ bad?name"),
        ("gb18030", "▕██··▏ ♛", "▕██··▏ ♛"),
    ],
)
def test_drawings_are_replaced_whole_and_other_text_only_if_it_must_be(encoding, text, expected):
    assert written(text, encoding) == expected


@pytest.mark.parametrize(
    ("platform", "ctype", "variables", "expected"),
    [
        ("linux", "de_DE", {}, "iso8859-1"),
        ("linux", "de_DE", {"PYTHONIOENCODING": ":replace"}, "iso8859-1"),
        ("linux", "de_DE", {"PYTHONIOENCODING": "utf-8"}, "utf-8"),
        ("linux", "de_DE", {"PYTHONUTF8": "1"}, "utf-8"),
        ("linux", "C", {}, "utf-8"),
        ("win32", "German_Germany.1252", {}, "utf-8"),
    ],
)
def test_utf8_mode_yields_to_the_locale_unless_it_was_asked_for(monkeypatch, platform, ctype, variables, expected):
    python = SimpleNamespace(flags=SimpleNamespace(utf8_mode=1), platform=platform)
    latin_1 = SimpleNamespace(LC_CTYPE=0, setlocale=lambda _: ctype, getencoding=lambda: "iso8859-1")
    monkeypatch.setattr("capgame.cli.ascii_fallback.sys", python)
    monkeypatch.setattr("capgame.cli.ascii_fallback.locale", latin_1)
    for name in ("PYTHONUTF8", "PYTHONIOENCODING"):
        monkeypatch.setenv(name, variables.get(name, ""))
    stream = io.TextIOWrapper(io.BytesIO(), "utf-8")
    with redirect_stdout(stream), redirect_stderr(io.StringIO()):
        run(["save", "path"])
    assert stream.encoding == expected
