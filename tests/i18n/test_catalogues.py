"""The sentences of the catalogues: each is there once, is asked for, and with the names that it has."""

from __future__ import annotations

import ast
import re
import zlib
from functools import cache
from pathlib import Path

import polib
import pytest

import capgame
from capgame import i18n
from capgame.i18n import catalogue, messages, placeholders_in, tr

ROOMS = sorted(path.stem for path in i18n.CATALOGUE_FOLDER.glob("*.po"))
CODE = (
    "**/*.py",
    "report/web/*.html",
    "report/web/*.js",
    "web/server/pages/*.html",
    "web/static/page/*.html",
    "web/static/page/*.js",
)
SOURCES = [path.read_text(encoding="utf-8") for kind in CODE for path in Path(capgame.__file__).parent.glob(kind)]
AN_ID = re.compile(rf"""(f?)["']((?:{"|".join(ROOMS)})\.(?:[\w.-]|\{{[^{{}}]*\}})+)["']""")


@cache
def asked() -> list[tuple[str, set[str]]]:
    """What code asks for by a plain id, and the names that it gives."""
    trees = (ast.parse(text) for text in SOURCES if "capgame.i18n" in text)
    calls = [node for tree in trees for node in ast.walk(tree) if isinstance(node, ast.Call) and node.args]
    return [
        (call.args[0].value, {str(given.arg) for given in call.keywords})
        for call in calls
        if getattr(call.func, "id", "") in {"tr", "tr_lazy"} and isinstance(call.args[0], ast.Constant)
    ]


@pytest.mark.parametrize("room", ROOMS)
def test_every_sentence_stands_once_and_is_read_as_a_library_reads_it(room: str) -> None:
    entries = polib.pofile(str(i18n.CATALOGUE_FOLDER / f"{room}.po"))
    assert len(entries) == len(catalogue(room)) > 0
    assert all(entry.msgid.strip() and entry.msgctxt.startswith(f"{room}.") for entry in entries)
    assert catalogue(room) == {one.msgctxt: tuple(filter(None, (one.msgid, one.msgid_plural))) for one in entries}


@pytest.mark.slow
def test_what_code_asks_for_is_there_with_its_names() -> None:
    assert len(asked()) > 1000
    for id_, given in asked():
        forms = catalogue(id_.partition(".")[0])[id_]
        chooses = {"count"} if len(forms) > 1 else set()  # the form, whether it is said or not
        assert chooses.union(*map(placeholders_in, forms)) == given or "None" in given, id_


def test_nothing_is_there_that_nobody_asks_for() -> None:
    """An id stands in code whole, or as a format that gives it."""
    found = [one for text in SOURCES for one in AN_ID.findall(text)]
    formats = "|".join(".+".join(map(re.escape, re.split(r"\{.*?\}", id_))) for is_format, id_ in found if is_format)
    left = {id_ for room in ROOMS for id_ in catalogue(room)} - {id_ for _, id_ in found}
    assert sorted(id_ for id_ in left if not re.fullmatch(formats, id_)) == []


def test_a_number_chooses_its_form(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(messages, "catalogue", lambda room: {f"{room}.tried": ("{count} script", "{count} scripts")})
    assert [tr("any.tried", count=count) for count in (0, 1, 2)] == ["0 scripts", "1 script", "2 scripts"]


def test_what_came_from_outside_is_put_in_as_it_is(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(messages, "catalogue", lambda room: {f"{room}.named": ("It is called {name}.",)})
    assert tr("any.named", name="{0.__class__} %s") == "It is called {0.__class__} %s."


def test_sentences_that_go_into_digests_stay_as_they_are() -> None:
    """Why a node or a script's `transfer` was refused is in the history: reworded, old replays would fail."""
    entries = (entry for room in ROOMS for entry in polib.pofile(str(i18n.CATALOGUE_FOLDER / f"{room}.po")))
    frozen = [
        entry.msgid + entry.msgid_plural
        for entry in entries
        if "never reword it" in entry.comment or entry.msgctxt.startswith("reasons.")
    ]
    assert (len(frozen), zlib.crc32("".join(frozen).encode())) == (78, 240663507)
