"""Language selection, fallback to English, and the tools for translators."""

from __future__ import annotations

import json
import pickle
import re
import shutil
from collections.abc import Iterator
from datetime import timedelta
from pathlib import Path

import polib
import pytest

from capgame import i18n
from capgame.cli.commands import words
from capgame.cli.language import choose_language
from capgame.i18n import (
    catalogues,
    current_language,
    join_names,
    join_sentences,
    locale_language,
    set_language,
    tr,
    tr_lazy,
    tr_prose,
    using_language,
)
from capgame.levels.catalogue import find_level, load_all_editions
from capgame.records.daily import FIRST_DATE, ROTATIONS
from capgame.records.progress import Progress
from capgame.runtime.pools.processes import ProcessPool
from capgame.views.home import daily_shift_views
from tests.support.chinese import last_translated  # noqa: F401 - a fixture
from tests.support.command import capgame
from tests.support.quotes import refusal

ZH = "zh_CN"
HEAD = 'msgid ""\nmsgstr ""\n"Content-Type: text/plain; charset=UTF-8\\n"\n"Plural-Forms: {}\\n"\n'


def forget() -> None:
    for kept in (i18n.catalogue, i18n.translation, i18n.languages, catalogues.plural_rule):
        kept.cache_clear()


@pytest.fixture
def folder(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[Path]:
    """A temporary catalogue folder with the domain `any`, the domains that the command needs, and no levels."""
    for room in ("words", "errors", "cli", "usage"):
        shutil.copy(i18n.CATALOGUE_FOLDER / f"{room}.po", tmp_path)
    write(tmp_path / "any.po", ("any.hello", "Hello, {name}.", ""), ("any.bye", "Bye.", ""))
    monkeypatch.setattr(i18n, "CATALOGUE_FOLDER", tmp_path)
    monkeypatch.setattr(catalogues, "CATALOGUE_FOLDER", tmp_path)
    monkeypatch.setattr(words, "load_all_levels", tuple)
    monkeypatch.setattr(words, "load_all_puzzles", tuple)
    monkeypatch.setattr(words, "shipped_experiments", tuple)
    forget()
    yield tmp_path
    forget()


def write(path: Path, *entries: tuple[str, str, str]) -> None:
    path.parent.mkdir(exist_ok=True)
    blocks = (f'\nmsgctxt "{id_}"\nmsgid "{english}"\nmsgstr "{own}"\n' for id_, english, own in entries)
    path.write_text(HEAD.format("nplurals=2; plural=(n != 1);") + "".join(blocks), encoding="utf-8")
    forget()


# ── which language


@pytest.mark.parametrize(
    ("environment", "language"),
    [
        ({"LANG": "zh_CN.UTF-8"}, ZH),
        ({"LANG": "zh_SG.UTF-8"}, ZH),
        ({"LANG": "zh_TW.UTF-8"}, "en"),
        ({"LANG": "de_DE.UTF-8"}, "en"),
        ({"LANG": "zh_CN.UTF-8", "LC_ALL": "en_US.UTF-8"}, "en"),
        ({"LANG": "en_US.UTF-8", "LANGUAGE": "fr:zh-Hans:en"}, ZH),
        ({"LC_ALL": "C", "LANGUAGE": "zh_CN"}, "en"),
    ],
)
def test_the_locale_is_read_as_gettext_reads_it(environment: dict[str, str], language: str) -> None:
    assert locale_language(environment) == language


def test_language_precedence_is_flag_then_variable_then_setting_then_locale(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    line = ["levels", "--saves", str(tmp_path)]
    for name, value in (("LC_ALL", "zh_CN.UTF-8"), ("LANGUAGE", ""), ("CAPGAME_LANG", "")):
        monkeypatch.setenv(name, value)
    assert choose_language(line) == (ZH, line)
    Progress(tmp_path).choose(settings={"language": "en"})
    assert choose_language(line) == ("en", line)
    monkeypatch.setenv("CAPGAME_LANG", "zh")
    assert choose_language(line) == (ZH, line)
    assert choose_language(["--lang=en", *line]) == choose_language([*line, "--lang", "en"]) == ("en", line)


@pytest.mark.parametrize(
    "line", ["run first-cut --json", "--ink ascii", "--ink=ascii", "rank a --csv b", "completion bash"]
)
def test_machine_readable_output_and_ascii_mode_use_english(line: str) -> None:
    assert choose_language([*line.split(), "--lang", "zh"]) == ("en", line.split())


def test_lang_flag_after_a_double_dash_is_passed_through() -> None:
    assert choose_language(["test", "--", "--lang", "go"]) == ("en", ["test", "--", "--lang", "go"])


@pytest.mark.parametrize("line", [["--lang", "klingon"], ["--lang"], ["--lang="]])
def test_unknown_language_is_rejected(line: list[str]) -> None:
    with refusal("words.name-one", languages=join_names(i18n.languages(), "or")):
        choose_language(line)


@pytest.mark.parametrize("save", ["{", "[]", '{"player": {"settings": {"language": ["zh_CN"]}}}'])
def test_malformed_save_falls_back_to_english(save: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("CAPGAME_LANG", "")
    monkeypatch.setenv("LC_ALL", "C")
    (tmp_path / "progress.json").write_text(save)
    assert choose_language(["--saves", str(tmp_path)])[0] == "en"


def test_pool_worker_uses_the_language_of_its_caller() -> None:
    with ProcessPool(1) as pool:
        for language in (ZH, "en"):
            set_language(language)
            assert pool.submit(current_language).result() == language


# ── what is said


def test_missing_outdated_or_faulty_translation_falls_back_to_english(folder: Path) -> None:
    set_language("de")
    for entry in ("any.bye", "Bye.", ""), ("any.hello", "Hi, {name}.", "Hi!"), ("any.hello", "Hello, {name}.", "{nom}"):
        write(folder / "de" / "any.po", entry)
        assert tr("any.hello", name="n1") == "Hello, n1."
    write(folder / "de" / "any.po", ("any.hello", "Hello, {name}.", "Hallo, {name}."))
    assert [tr("any.hello", name="n1"), tr("any.bye")] == ["Hallo, n1.", "Bye."]


@pytest.mark.usefixtures("last_translated")
def test_lazy_message_follows_the_current_language() -> None:
    label = pickle.loads(pickle.dumps(tr_lazy("settings.language")))
    with using_language(ZH):
        assert str(label) == f"{label}" == tr("settings.language") != label == json.loads(json.dumps(label))
    assert str(label) == tr("settings.language")


@pytest.mark.usefixtures("last_translated")
def test_chinese_has_spaces_only_beside_latin_text() -> None:
    set_language(ZH)
    assert join_names(["n1", "n2", "n3"], "or") == "n1、n2 或 n3"
    assert join_names(["读", "写"], "or") == "读或写"
    assert join_sentences("断了。", "", "n1 还在。") == "断了。n1 还在。"


def test_other_languages_keep_spaces_beside_quotation_marks(folder: Path) -> None:
    write(folder / "pt" / "any.po", ("any.hello", "Hello, {name}.", "“Olá”, diz {name} “alto”."))
    set_language("pt")
    assert join_sentences("Sim.", tr("any.hello", name="n1")) == "Sim. “Olá”, diz n1 “alto”."


def test_level_prose_is_looked_up_by_its_english_text(folder: Path) -> None:
    write(folder / "de" / "prose.po", ("first-cut.story", "One database, three copies.", "Eine Datenbank."))
    set_language("de")
    assert [tr_prose("One database,\nthree copies.\n"), tr_prose("My own.")] == ["Eine Datenbank.", "My own."]


def test_pseudo_language_is_a_third_longer_and_keeps_placeholder_values() -> None:
    english = tr("words.written", count=3, folder="here")
    with using_language(i18n.PSEUDO_LANGUAGE):
        made_up = tr("words.written", count=3, folder="here")
    assert made_up.endswith(" here")
    assert not made_up.isascii()
    assert len(made_up) - len(english) >= (len(english) - len("3 here")) // 3


# ── the files


def test_update_catalogues_creates_a_language_and_tracks_entry_states(folder: Path) -> None:
    def states() -> dict[str, str]:
        forget()
        found = words.entry_states("de", words.english_entries())
        return {entry.msgctxt: state for state, room, entry in found if room == "any"}

    words.update_catalogues("de")
    assert "de" in i18n.languages()
    assert states() == {"any.hello": "missing", "any.bye": "missing"}
    write(folder / "de" / "any.po", ("any.hello", "Hello, {name}.", "Hallo."), ("any.bye", "Bye.", "Tschüss."))
    assert states() == {"any.hello": "faulty", "any.bye": "done"}
    write(folder / "any.po", ("any.bye", "See you.", ""))
    for _ in range(2):
        assert states() == {"any.bye": "older"}
        words.update_catalogues("de")
    assert [entry.msgstr for entry in polib.pofile(str(folder / "de" / "any.po"))] == ["Tschüss.", "Hallo."]


POLISH = "nplurals=3; plural=(n==1 ? 0 : n%10>=2 && n%10<=4 && (n%100<12 || n%100>14) ? 1 : 2);"


def in_polish(folder: Path, *forms: str, rule: str = POLISH, encoding: str = "utf-8") -> list[str]:
    """Write a Polish catalogue as Poedit does, and return the messages for counts of 1, 2 and 5."""
    entry = '\nmsgctxt "any.moves"\nmsgid "{count} move"\nmsgid_plural "{count} moves"\n'
    (folder / "any.po").write_text(HEAD.format(POLISH) + entry + 'msgstr[0] ""\n', encoding="utf-8")
    (folder / "pl").mkdir(exist_ok=True)
    (folder / "pl" / "words.po").write_text(HEAD.format(rule.replace("&& (", '&& "\n"(')), encoding="utf-8")
    own = "".join(f'msgstr[{place}] "{form}"\n' for place, form in enumerate(forms))
    (folder / "pl" / "any.po").write_text(HEAD.format(rule) + entry + own, encoding=encoding)
    forget()
    with using_language("pl"):
        return [tr("any.moves", count=count) for count in (1, 2, 5)]


@pytest.mark.parametrize(
    ("forms", "expected", "state"),
    [
        (("ruch", "{count} ruchy", "{count} ruchów"), ["ruch", "2 ruchy", "5 ruchów"], "done"),
        (("ruch", r"ru\'chy", "ruchów"), ["ruch", "ru'chy", "ruchów"], "done"),
        (("ruch", "{count} ruchy"), ["ruch", "2 ruchy", "5 moves"], "faulty"),
        (("ruch", "{count:s} ruchy", "ruchów"), ["ruch", "2 moves", "ruchów"], "faulty"),
    ],
)
def test_plural_forms_follow_the_catalogue_header(folder: Path, forms, expected: list[str], state: str) -> None:
    assert in_polish(folder, *forms) == expected
    assert [one for one, room, _ in words.entry_states("pl", words.english_entries()) if room == "any"] == [state]


@pytest.mark.parametrize("how", [{"encoding": "iso-8859-2"}, {"rule": "nplurals=3; plural=(n ? ? 1);"}])
def test_unreadable_catalogue_falls_back_to_english_and_is_reported_by_words(folder: Path, how) -> None:
    assert in_polish(folder, "ruch", "ruchy", "ruchów", **how) == ["1 move", "2 moves", "5 moves"]
    refused = capgame("words", "pl")
    assert refused.returncode == 2
    assert re.search(r"pl[/\\]+(any|words)\.po", refused.stderr)


def test_new_language_is_created_once_and_named_by_its_code(folder: Path) -> None:
    for name in ("pt_BR", "pt"):
        capgame("words", name, "--write")
    assert [i18n.native_name(language) for language in i18n.languages()[1:]] == ["pt_BR"]


@pytest.mark.parametrize("language", i18n.languages()[1:])
@pytest.mark.slow
def test_translations_have_the_same_placeholders_as_the_english(language: str) -> None:
    english = {path.stem: list(polib.pofile(str(path))) for path in i18n.CATALOGUE_FOLDER.glob("*.po")}
    found = list(words.entry_states(language, english))
    assert [entry.msgctxt for state, _, entry in found if state == "faulty"] == []
    assert any(state == "done" for state, _, _ in found)


@pytest.mark.slow
def test_daily_shifts_on_older_editions_are_translated(tmp_path: Path) -> None:
    count = len(ROTATIONS[0].levels)
    with using_language(ZH):
        days = daily_shift_views(Progress(tmp_path), count, FIRST_DATE + timedelta(days=count - 1))
    assert len(days) == count
    assert sum(day.story.isascii() for day in days) < count / 2  # one that was just reworded may be English


@pytest.mark.slow
def test_earlier_editions_of_a_level_are_offered_for_translation() -> None:
    """Old replays are shown with the text of their own edition."""
    gathered = {entry.msgid for entry in words.english_entries()[i18n.PROSE]}
    stories = {" ".join(edition.story.split()) for edition in load_all_editions(find_level("stampede"))}
    assert len(stories) > 1
    assert stories <= gathered
