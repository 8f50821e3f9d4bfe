"""Which language is spoken, what falls back to English, and what is the same in every language."""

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
from chinese import last_translated  # noqa: F401 - a fixture
from command import capgame
from quotes import refusal

from capgame import words
from capgame.cli import translations
from capgame.cli.app import language_chosen
from capgame.levels.catalogue import editions, find
from capgame.pool import Processes
from capgame.records.calendar import FIRST, PROGRAMMES
from capgame.records.progress import Progress
from capgame.telling._headline import requests
from capgame.telling.home_view import day_views
from capgame.words import _catalogues, joined, language_of_locale, later, listed, prose, say, speak, speaking, spoken

ZH = "zh_CN"
HEAD = 'msgid ""\nmsgstr ""\n"Content-Type: text/plain; charset=UTF-8\\n"\n"Plural-Forms: {}\\n"\n'


def forget() -> None:
    for kept in (words.catalogue, words.translation, words.languages, _catalogues.plural):
        kept.cache_clear()


@pytest.fixture
def folder(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[Path]:
    """Catalogues of the test's own, with the room `any` and those of the command, and no levels."""
    for room in ("words", "errors", "cli", "usage"):
        shutil.copy(words.FOLDER / f"{room}.po", tmp_path)
    write(tmp_path / "any.po", ("any.hello", "Hello, {name}.", ""), ("any.bye", "Bye.", ""))
    monkeypatch.setattr(words, "FOLDER", tmp_path)
    monkeypatch.setattr(_catalogues, "FOLDER", tmp_path)
    monkeypatch.setattr(translations, "every", tuple)
    monkeypatch.setattr(translations, "puzzles", tuple)
    forget()
    yield tmp_path
    forget()


def write(path: Path, *entries: tuple[str, str, str]) -> None:
    path.parent.mkdir(exist_ok=True)
    told = (f'\nmsgctxt "{id_}"\nmsgid "{english}"\nmsgstr "{own}"\n' for id_, english, own in entries)
    path.write_text(HEAD.format("nplurals=2; plural=(n != 1);") + "".join(told), encoding="utf-8")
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
    assert language_of_locale(environment) == language


def test_flag_then_variable_then_setting_then_locale(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    line = ["levels", "--saves", str(tmp_path)]
    for name, value in (("LC_ALL", "zh_CN.UTF-8"), ("LANGUAGE", ""), ("CAPGAME_LANG", "")):
        monkeypatch.setenv(name, value)
    assert language_chosen(line) == (ZH, line)
    Progress(tmp_path).choose(settings={"language": "en"})
    assert language_chosen(line) == ("en", line)
    monkeypatch.setenv("CAPGAME_LANG", "zh")
    assert language_chosen(line) == (ZH, line)
    assert language_chosen(["--lang=en", *line]) == language_chosen([*line, "--lang", "en"]) == ("en", line)


@pytest.mark.parametrize(
    "line", ["run first-cut --json", "--ink ascii", "--ink=ascii", "rank a --csv b", "completion bash"]
)
def test_scripts_and_the_ascii_ink_get_english(line: str) -> None:
    assert language_chosen([*line.split(), "--lang", "zh"]) == ("en", line.split())


def test_what_is_meant_for_another_program_stays() -> None:
    assert language_chosen(["test", "--", "--lang", "go"]) == ("en", ["test", "--", "--lang", "go"])


@pytest.mark.parametrize("line", [["--lang", "klingon"], ["--lang"], ["--lang="]])
def test_a_language_that_there_is_not_is_refused(line: list[str]) -> None:
    with refusal("words.name-one", languages=listed(words.languages(), "or")):
        language_chosen(line)


@pytest.mark.parametrize("save", ["{", "[]", '{"player": {"settings": {"language": ["zh_CN"]}}}'])
def test_a_strange_save_names_no_language(save: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("CAPGAME_LANG", "")
    monkeypatch.setenv("LC_ALL", "C")
    (tmp_path / "progress.json").write_text(save)
    assert language_chosen(["--saves", str(tmp_path)])[0] == "en"


def test_a_worker_speaks_the_language_of_whoever_asks() -> None:
    with Processes(1) as pool:
        for language in (ZH, "en"):
            speak(language)
            assert pool.submit(spoken).result() == language


# ── what is said


def test_what_is_missing_out_of_date_or_faulty_is_said_in_english(folder: Path) -> None:
    speak("de")
    for entry in ("any.bye", "Bye.", ""), ("any.hello", "Hi, {name}.", "Hi!"), ("any.hello", "Hello, {name}.", "{nom}"):
        write(folder / "de" / "any.po", entry)
        assert say("any.hello", name="n1") == "Hello, n1."
    write(folder / "de" / "any.po", ("any.hello", "Hello, {name}.", "Hallo, {name}."))
    assert [say("any.hello", name="n1"), say("any.bye")] == ["Hallo, n1.", "Bye."]


@pytest.mark.usefixtures("last_translated")
def test_a_table_made_at_import_follows_the_language() -> None:
    label = pickle.loads(pickle.dumps(later("settings.language")))
    with speaking(ZH):
        assert str(label) == f"{label}" == say("settings.language") != label == json.loads(json.dumps(label))
    assert str(label) == say("settings.language")


@pytest.mark.usefixtures("last_translated")
def test_chinese_has_blanks_beside_latin_only() -> None:
    speak(ZH)
    assert listed(["n1", "n2", "n3"], "or") == "n1、n2 或 n3"
    assert listed(["读", "写"], "or") == "读或写"
    assert joined("断了。", "", "n1 还在。") == "断了。n1 还在。"


def test_other_languages_keep_their_blanks_beside_quotation_marks(folder: Path) -> None:
    write(folder / "pt" / "any.po", ("any.hello", "Hello, {name}.", "“Olá”, diz {name} “alto”."))
    speak("pt")
    assert joined("Sim.", say("any.hello", name="n1")) == "Sim. “Olá”, diz n1 “alto”."


def test_a_level_is_translated_by_its_text(folder: Path) -> None:
    write(folder / "de" / "prose.po", ("first-cut.story", "One database, three copies.", "Eine Datenbank."))
    speak("de")
    assert [prose("One database,\nthree copies.\n"), prose("My own.")] == ["Eine Datenbank.", "My own."]


def test_the_made_up_language_is_a_third_longer_and_keeps_names() -> None:
    english = say("words.written", count=3, folder="here")
    with speaking(words.MADE_UP):
        made_up = say("words.written", count=3, folder="here")
    assert made_up.endswith(" here")
    assert not made_up.isascii()
    assert len(made_up) - len(english) >= (len(english) - len("3 here")) // 3


# ── the files


def test_a_new_language_is_begun_and_kept_up_to_date(folder: Path) -> None:
    def states() -> dict[str, str]:
        forget()
        found = translations.states("de", translations.originals())
        return {entry.msgctxt: state for state, room, entry in found if room == "any"}

    translations.write("de")
    assert "de" in words.languages()
    assert states() == {"any.hello": "missing", "any.bye": "missing"}
    write(folder / "de" / "any.po", ("any.hello", "Hello, {name}.", "Hallo."), ("any.bye", "Bye.", "Tschüss."))
    assert states() == {"any.hello": "faulty", "any.bye": "done"}
    write(folder / "any.po", ("any.bye", "See you.", ""))
    for _ in range(2):
        assert states() == {"any.bye": "older"}
        translations.write("de")
    assert [entry.msgstr for entry in polib.pofile(str(folder / "de" / "any.po"))] == ["Tschüss.", "Hallo."]


POLISH = "nplurals=3; plural=(n==1 ? 0 : n%10>=2 && n%10<=4 && (n%100<12 || n%100>14) ? 1 : 2);"


def in_polish(folder: Path, *forms: str, rule: str = POLISH, encoding: str = "utf-8") -> list[str]:
    """What is said of 1, 2 and 5 with these forms, from files as Poedit writes them."""
    entry = '\nmsgctxt "any.moves"\nmsgid "{count} move"\nmsgid_plural "{count} moves"\n'
    (folder / "any.po").write_text(HEAD.format(POLISH) + entry + 'msgstr[0] ""\n', encoding="utf-8")
    (folder / "pl").mkdir(exist_ok=True)
    (folder / "pl" / "words.po").write_text(HEAD.format(rule.replace("&& (", '&& "\n"(')), encoding="utf-8")
    own = "".join(f'msgstr[{place}] "{form}"\n' for place, form in enumerate(forms))
    (folder / "pl" / "any.po").write_text(HEAD.format(rule) + entry + own, encoding=encoding)
    forget()
    with speaking("pl"):
        return [say("any.moves", count=count) for count in (1, 2, 5)]


@pytest.mark.parametrize(
    ("forms", "said", "state"),
    [
        (("ruch", "{count} ruchy", "{count} ruchów"), ["ruch", "2 ruchy", "5 ruchów"], "done"),
        (("ruch", r"ru\'chy", "ruchów"), ["ruch", "ru'chy", "ruchów"], "done"),
        (("ruch", "{count} ruchy"), ["ruch", "2 ruchy", "5 moves"], "faulty"),
        (("ruch", "{count:s} ruchy", "ruchów"), ["ruch", "2 moves", "ruchów"], "faulty"),
    ],
)
def test_a_language_has_as_many_forms_as_its_header_says(folder: Path, forms, said: list[str], state: str) -> None:
    assert in_polish(folder, *forms) == said
    assert [one for one, room, _ in translations.states("pl", translations.originals()) if room == "any"] == [state]


@pytest.mark.parametrize("how", [{"encoding": "iso-8859-2"}, {"rule": "nplurals=3; plural=(n ? ? 1);"}])
def test_a_file_that_cannot_be_read_is_english_in_the_game_and_named_to_its_translator(folder: Path, how) -> None:
    assert in_polish(folder, "ruch", "ruchy", "ruchów", **how) == ["1 move", "2 moves", "5 moves"]
    refused = capgame("words", "pl")
    assert refused.returncode == 2
    assert re.search(r"pl.(any|words)\.po", refused.stderr)


def test_a_language_is_not_begun_twice_and_has_its_code_for_a_name_at_first(folder: Path) -> None:
    for name in ("pt_BR", "pt"):
        capgame("words", name, "--write")
    assert [words.own_name(language) for language in words.languages()[1:]] == ["pt_BR"]


@pytest.mark.parametrize("language", words.languages()[1:])
def test_translations_have_the_names_of_their_english(language: str) -> None:
    english = {path.stem: list(polib.pofile(str(path))) for path in words.FOLDER.glob("*.po")}
    found = list(translations.states(language, english))
    assert [entry.msgctxt for state, _, entry in found if state == "faulty"] == []
    assert any(state == "done" for state, _, _ in found)


def test_the_shifts_of_the_dates_are_told_in_chinese_though_their_levels_have_changed(tmp_path: Path) -> None:
    count = len(PROGRAMMES[0].levels)
    with speaking(ZH):
        days = day_views(Progress(tmp_path), count, FIRST + timedelta(days=count - 1))
    assert len(days) == count
    assert sum(day.story.isascii() for day in days) < count / 2  # one that was just reworded may be English


@pytest.mark.usefixtures("last_translated")
def test_chinese_counts_nothing_off_where_all_requests_fail() -> None:
    with speaking("zh_CN"):
        assert requests(20, 20).count("个") == 1
        assert requests(10, 20).count("个") == 2


def test_every_earlier_edition_of_a_level_is_among_what_is_translated() -> None:
    """Old replays are shown with their own level's words."""
    gathered = {entry.msgid for entry in translations.originals()[words.PROSE]}
    stories = {" ".join(edition.story.split()) for edition in editions(find("stampede"))}
    assert len(stories) > 1
    assert stories <= gathered
