"""The sentences of the catalogues: each is there once, is asked for, and with the names that it has."""

from __future__ import annotations

import ast
import string
from pathlib import Path

import polib
import pytest

import capgame
from capgame import words
from capgame.records.deeds import DEEDS
from capgame.words import catalogue, say

ROOMS = sorted(path.stem for path in words.FOLDER.glob("*.po"))
# Asked for by the id of a trouble, an improvement and their like: tests/week holds that each has its own.
PARTS = ("page", "was", "rumour", "name", "helps", "not", "acts", "called", "outcome", "diff", "dawn", "runbook")
BY_NAME = tuple(f"week.{part}." for part in PARTS)


def asked() -> dict[str, set[str]]:
    """What code asks for by a plain id, and the names that it gives."""
    found: dict[str, set[str]] = {}
    for path in Path(capgame.__file__).parent.rglob("*.py"):
        text = path.read_text(encoding="utf-8")
        calls = (node for node in ast.walk(ast.parse(text)) if isinstance(node, ast.Call)) if "say(" in text else ()
        for call in calls:
            if getattr(call.func, "id", "") == "say" and call.args and isinstance(call.args[0], ast.Constant):
                found.setdefault(call.args[0].value, set()).update(str(given.arg) for given in call.keywords)
    return found


def names(text: str) -> set[str]:
    return {name.partition(".")[0].partition("[")[0] for _, name, _, _ in string.Formatter().parse(text) if name}


@pytest.mark.parametrize("room", ROOMS)
def test_every_sentence_stands_once_and_has_words(room: str) -> None:
    entries = polib.pofile(str(words.FOLDER / f"{room}.po"))
    ids = [entry.msgctxt for entry in entries]
    assert len(ids) == len(set(ids)) > 0
    assert all(entry.msgid.strip() and entry.msgctxt.startswith(f"{room}.") for entry in entries)


def test_what_code_asks_for_is_there_with_its_names() -> None:
    for id_, given in asked().items():
        forms = catalogue(id_.partition(".")[0])[id_]
        chooses = {"count"} if len(forms) > 1 else set()  # the form, whether it is said or not
        assert chooses.union(*map(names, forms)) == given, id_


def test_nothing_is_there_that_nobody_asks_for() -> None:
    of_deeds = {f"deeds.{deed.id}.{part}" for deed in DEEDS for part in ("name", "told", "hint")}
    known = {id_ for room in ROOMS for id_ in catalogue(room)}
    assert {id_ for id_ in known if not id_.startswith(BY_NAME)} <= {*asked(), *of_deeds}


def test_a_number_chooses_its_form(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(words, "catalogue", lambda room: {f"{room}.tried": ("{count} script", "{count} scripts")})
    assert [say("any.tried", count=count) for count in (0, 1, 2)] == ["0 scripts", "1 script", "2 scripts"]


def test_what_came_from_outside_is_put_in_as_it_is(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(words, "catalogue", lambda room: {f"{room}.named": ("It is called {name}.",)})
    assert say("any.named", name="{0.__class__} %s") == "It is called {0.__class__} %s."
