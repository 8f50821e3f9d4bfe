"""The message catalogues: every id is unique, used, and given the right placeholders."""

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
    "render/report/web/*.html",
    "render/report/web/*.js",
    "web/server/pages/*.html",
    "web/static/page/*.html",
    "web/static/page/*.js",
)
SOURCES = [path.read_text(encoding="utf-8") for kind in CODE for path in Path(capgame.__file__).parent.glob(kind)]
AN_ID = re.compile(rf"""(f?)["']((?:{"|".join(ROOMS)})\.(?:[\w.-]|\{{[^{{}}]*\}})+)["']""")


@cache
def asked() -> list[tuple[str, set[str]]]:
    """Return the literal message ids in the source, each with the placeholder names passed."""
    trees = (ast.parse(text) for text in SOURCES if "capgame.i18n" in text)
    calls = [node for tree in trees for node in ast.walk(tree) if isinstance(node, ast.Call) and node.args]
    return [
        (call.args[0].value, {str(given.arg) for given in call.keywords})
        for call in calls
        if getattr(call.func, "id", "") in {"tr", "tr_lazy"} and isinstance(call.args[0], ast.Constant)
    ]


@pytest.mark.sampled
@pytest.mark.parametrize("room", ROOMS)
def test_catalogue_has_unique_ids_and_parses_as_in_polib(room: str) -> None:
    entries = polib.pofile(str(i18n.CATALOGUE_FOLDER / f"{room}.po"))
    assert len(entries) == len(catalogue(room)) > 0
    assert all(entry.msgid.strip() and entry.msgctxt.startswith(f"{room}.") for entry in entries)
    written = {entry.msgctxt: filter(None, (entry.msgid, entry.msgid_plural)) for entry in entries}
    assert catalogue(room) == {id_: tuple(map(i18n.without_unit, forms)) for id_, forms in written.items()}


@pytest.mark.slow
def test_every_message_used_in_code_exists_with_matching_placeholders() -> None:
    assert len(asked()) > 1000
    for id_, given in asked():
        forms = catalogue(id_.partition(".")[0])[id_]
        chooses = {"count"} if len(forms) > 1 else set()  # the form, whether it is said or not
        assert chooses.union(*map(placeholders_in, forms)) == given or "None" in given, id_


@pytest.mark.slow
def test_no_message_is_unused() -> None:
    """An id counts as used if the source has it as a literal or a matching f-string."""
    found = [one for text in SOURCES for one in AN_ID.findall(text)]
    formats = "|".join(".+".join(map(re.escape, re.split(r"\{.*?\}", id_))) for is_format, id_ in found if is_format)
    left = {id_ for room in ROOMS for id_ in catalogue(room)} - {id_ for _, id_ in found}
    assert sorted(id_ for id_ in left if not re.fullmatch(formats, id_)) == []


def test_count_selects_the_plural_form(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(messages, "catalogue", lambda room: {f"{room}.tried": ("{count} script", "{count} scripts")})
    assert [tr("any.tried", count=count) for count in (0, 1, 2)] == ["0 scripts", "1 script", "2 scripts"]


def test_placeholder_values_are_not_formatted_again(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(messages, "catalogue", lambda room: {f"{room}.named": ("It is called {name}.",)})
    assert tr("any.named", name="{0.__class__} %s") == "It is called {0.__class__} %s."


def test_messages_that_go_into_digests_are_unchanged() -> None:
    """Refusal reasons are recorded in the history, so rewording one would break old replays."""
    entries = (entry for room in ROOMS for entry in polib.pofile(str(i18n.CATALOGUE_FOLDER / f"{room}.po")))
    frozen = [
        entry.msgid + entry.msgid_plural
        for entry in entries
        if "never reword it" in entry.comment or entry.msgctxt.startswith("reasons.")
    ]
    frozen.remove(i18n.catalogue("reasons")["reasons.cannot-decline"][0])  # in histories, but in no digest
    assert (len(frozen), zlib.crc32("".join(frozen).encode())) == (79, 4216076092)


def test_chinese_has_one_word_for_each_term() -> None:
    """The words are 用户, 错误结果 and 策略. 客户端 is a client program, and stays."""
    synonym = re.compile("顾客|客户(?!端)|错误(回答|响应|答案)|方案")
    found = [
        f"{path.name}: {line}"
        for path in sorted((i18n.CATALOGUE_FOLDER / "zh_CN").glob("*.po"))
        for line in path.read_text(encoding="utf-8").splitlines()
        if synonym.search(line)
    ]
    assert found == []
