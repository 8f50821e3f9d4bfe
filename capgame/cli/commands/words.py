"""`capgame words`: report how complete each translation is, and create or update its catalogues.

The English source of each message domain is its `.po` file. Level texts are extracted from the level files.
"""

from __future__ import annotations

import argparse
import re
from collections import Counter
from collections.abc import Iterator
from contextlib import suppress
from pathlib import Path
from string import Formatter

import polib

from capgame import i18n
from capgame.cli import arguments
from capgame.cli.arguments import CliArgument, CliCommand
from capgame.cli.output import print_json, print_table
from capgame.errors import BadInput, Problem
from capgame.i18n import (
    ENGLISH,
    PROSE,
    UNIT_PLACEHOLDERS,
    find_language,
    languages,
    native_name,
    placeholders_in,
    plural_rule,
    tr,
    tr_lazy,
    translation,
    without_unit,
)
from capgame.i18n.catalogues import unit_messages
from capgame.levels.catalogue import load_all_editions, load_all_levels, load_all_puzzles
from capgame.levels.index import index_levels
from capgame.levels.level import Level
from capgame.playground.experiments import shipped_experiments
from capgame.render.text import clip
from capgame.runtime import files

FORMAT = "capgame-words-1"
DONE, MISSING, OUTDATED, FAULTY = STATES = ("done", "missing", "older", "faulty")
PLAYGROUND_TITLE = "Playground"  # the title of the level that is being built
DEFAULT_PLURAL_FORMS = "nplurals=2; plural=(n != 1);"  # for a language whose header has none yet
WORDS_ARGUMENTS = (
    CliArgument("LANGUAGE", tr_lazy("words.help-language"), optional=True),
    CliArgument("--write", tr_lazy("words.help-write")),
    arguments.JSON,
)
WORDS_EXAMPLES = ("capgame words zh_CN", "capgame words pt_BR --write")


def run_words(options: argparse.Namespace) -> int:
    """Return 1 if a translation is faulty. Missing and outdated ones only fall back to English."""
    if options.language is None and not options.write:
        return _print_status(languages()[1:], list_entries=False, as_json=options.json)
    language = _parse_language(options.language or "", new=options.write)
    if options.write:
        written = update_catalogues(language)
        if not options.json:
            print(tr("words.written", count=written, folder=i18n.CATALOGUE_FOLDER / language))
    return _print_status((language,), list_entries=not options.write, as_json=options.json)


def _parse_language(name: str, *, new: bool) -> str:
    known = name if new and "_" in name else find_language(name)  # a new `zh` folder would shadow zh_CN
    if known in languages()[1:]:
        return known
    if new and re.fullmatch("[a-z]{2,3}(_[A-Z]{2})?", name) and name not in {ENGLISH, i18n.PSEUDO_LANGUAGE}:
        return name
    if new:
        raise BadInput(Problem("LANGUAGE", name, tr("words.a-code"), tr("words.code-advice")))
    advice = tr("words.begin-advice", languages=i18n.join_names(languages()[1:]))
    raise BadInput(Problem("LANGUAGE", name, tr("words.a-translation"), advice))


def _print_status(codes: tuple[str, ...], *, list_entries: bool, as_json: bool) -> int:
    english = english_entries()
    states = {language: list(entry_states(language, english)) for language in codes}
    counts = {language: Counter(state for state, _, _ in entries) for language, entries in states.items()}
    if as_json:
        ids = {
            language: {DONE: counts[language][DONE]}
            | {
                state: [entry.msgctxt for entry_state, _, entry in entries if entry_state == state]
                for state in STATES[1:]
            }
            for language, entries in states.items()
        }
        print_json({"format": FORMAT, "languages": ids})
    else:
        for state, domain, entry in states[codes[0]] if list_entries else ():
            if state != DONE:
                print(tr(f"words.{state}", file=f"{domain}.po", id=entry.msgctxt, english=clip(entry.msgid, 60)))
        head = [tr(f"words.head-{name}") for name in ("language", *STATES, "name")]
        print_table(
            head,
            [
                (language, *(f"{counts[language][state]:,}" for state in STATES), native_name(language))
                for language in codes
            ],
        )
    return int(any(count[FAULTY] for count in counts.values()))


def english_entries() -> dict[str, list[polib.POEntry]]:
    """Return every English message, by domain."""
    domains = {path.stem: list(polib.pofile(str(path))) for path in sorted(i18n.CATALOGUE_FOLDER.glob("*.po"))}
    level_entries: dict[str, polib.POEntry] = {}
    for name, level in (*_all_level_editions(), *((f"try.{level.id}", level) for level in shipped_experiments())):
        for location, text in level_texts(level):
            if line := " ".join(text.split()):
                level_entries.setdefault(line, polib.POEntry(msgctxt=f"{name}.{location}", msgid=line))
    for pack in index_levels().packs.values():
        for location, text in (("title", pack.title), ("description", pack.description)):
            if text:
                level_entries.setdefault(text, polib.POEntry(msgctxt=f"pack.{pack.id}.{location}", msgid=text))
    level_entries.setdefault(PLAYGROUND_TITLE, polib.POEntry(msgctxt="playground.title", msgid=PLAYGROUND_TITLE))
    return domains | {PROSE: list(level_entries.values())}


def _all_level_editions() -> Iterator[tuple[str, Level]]:
    """Yield the current levels, then their earlier editions, which recordings and daily shifts still use."""
    levels = (*load_all_levels(), *load_all_puzzles())
    yield from ((level.id, level) for level in levels)
    yield from (
        (f"{old.id}.{old.hash[:4]}", old) for level in levels for old in load_all_editions(level) if old is not level
    )


def level_texts(level: Level) -> Iterator[tuple[str, str]]:
    """Yield (location, text) for a level's translatable texts. Its sources are paper titles and are not translated."""
    source = level.written or level
    yield from (("title", level.title), ("teaches", level.teaches), ("story", level.story))
    if level.puzzle_spec is not None:
        yield from (("claim", level.puzzle_spec.claim), ("afterwards", level.puzzle_spec.afterwards))
    pages = [*(fault.say for fault in source.faults if fault.say), *(page.say for page in source.pages)]
    yield from ((f"page-{number}", text) for number, text in enumerate(pages, 1))
    if level.show and level.show.calm_page:
        yield "calm-page", level.show.calm_page
    captions = filter(None, (*(request.say for request in level.requests), *(fault.say_end for fault in source.faults)))
    yield from ((f"caption-{number}", text) for number, text in enumerate(captions, 1))
    yield from ((f"was-{cause.name}", cause.was) for cause in level.causes)
    yield from ((f"hint-{number}", text) for number, text in enumerate(level.hints, 1))
    settings = level.show.settings if level.show else ()
    yield from ((f"setting-{setting.name}", setting.say) for setting in settings)
    yield from (("aha", level.debrief.aha), ("ask", level.debrief.ask))
    yield from ((f"ending-{number}", ending.say) for number, ending in enumerate(level.debrief.endings, 1))
    for key, nouns in level.debrief.nouns.by_key().items():
        yield from ((f"{key}-{name}", noun) for name, noun in nouns.items())


def entry_states(language: str, english: dict[str, list[polib.POEntry]]) -> Iterator[tuple[str, str, polib.POEntry]]:
    """Yield (state, domain, English entry) for each message."""
    forms = _plural_forms(language)[1]
    for domain, entries in english.items():
        started = {entry.msgctxt for entry in _read_catalogue(language, domain) if _translated_forms(entry)}
        translations = translation(language, domain)
        for entry in entries:
            translated = translations.get(entry.msgid if domain == PROSE else entry.msgctxt)
            if translated is None:
                yield OUTDATED if entry.msgctxt in started else MISSING, domain, entry
            elif domain == PROSE:
                yield DONE, domain, entry
            else:
                is_valid = _is_valid_translation(translated, entry, forms) and _can_name_unit(language, domain, entry)
                yield DONE if is_valid else FAULTY, domain, entry


def _plural_forms(language: str) -> tuple[str, int]:
    """Return the language's Plural-Forms header and its number of forms. Raises BadInput if the rule is invalid."""
    header = _read_catalogue(language, "words").metadata.get("Plural-Forms", DEFAULT_PLURAL_FORMS)
    count = int(match[1]) if (match := re.search(r"nplurals=(\d)", header)) else 2
    with suppress(ValueError, ZeroDivisionError):
        if all(0 <= plural_rule(language)(number) < count for number in range(200)):
            return header, count
    location = f"{language}/words.po: Plural-Forms"
    raise BadInput(Problem(location, header, tr("words.a-rule"), tr("words.rule-advice", example=DEFAULT_PLURAL_FORMS)))


def _is_valid_translation(translated: tuple[str, ...], english: polib.POEntry, forms: int) -> bool:
    """Return whether a translation has all plural forms, the same placeholders and no new format specs.

    A plural message may omit `{count}`.
    """
    optional = {"count"} if english.msgid_plural else set()
    required = placeholders_in(without_unit(english.msgid + english.msgid_plural)) | optional
    try:
        has_all_forms = len(translated) == (forms if english.msgid_plural else 1)
        allowed_specs = _format_specs(english.msgid, english.msgid_plural) | {("count", ",")}
        return (
            has_all_forms
            and all(placeholders_in(form) | optional == required for form in translated)
            and _format_specs(*translated) <= allowed_specs
        )
    except ValueError:
        return False


def _can_name_unit(language: str, domain: str, english: polib.POEntry) -> bool:
    """Return whether a translation's wording for a level's unit, if it has one, uses only known placeholders."""
    _, forms = unit_messages(language, domain).get(english.msgctxt, ("", ()))
    known = placeholders_in(english.msgid + english.msgid_plural) | UNIT_PLACEHOLDERS
    try:
        return all(placeholders_in(form) <= known for form in forms)
    except ValueError:
        return False


def _format_specs(*texts: str) -> set[tuple[str | None, str]]:
    """Return the (name, spec) pairs of the placeholders, such as ("count", ",") for `{count:,}`."""
    return {(name, spec) for text in texts for _, name, spec, _ in Formatter().parse(text) if spec}


def _translated_forms(entry: polib.POEntry) -> list[str]:
    return [form for form in (entry.msgstr, *entry.msgstr_plural.values()) if form]


def _read_catalogue(language: str, domain: str) -> polib.POFile:
    path = i18n.CATALOGUE_FOLDER / language / f"{domain}.po"
    try:
        return polib.pofile(str(path), wrapwidth=0) if path.is_file() else polib.POFile(wrapwidth=0)
    except (OSError, UnicodeError) as error:
        raise BadInput(Problem("file", str(path), tr("words.a-catalogue"), str(error))) from None


def update_catalogues(language: str) -> int:
    """Merge the current English into a language's catalogues, and return how many were written.

    Translations are kept. They are marked fuzzy if their English has changed, and obsolete if it is gone.
    """
    english = english_entries()
    catalogues = {domain: _read_catalogue(language, domain) for domain in english}  # read all before writing any
    header, count = _plural_forms(language)
    head = {"Language": language, "Content-Type": "text/plain; charset=UTF-8", "Plural-Forms": header}
    for domain, entries in english.items():
        old, new = catalogues[domain], polib.POFile(wrapwidth=0)
        new.header, new.metadata = old.header, old.metadata | head
        by_id, by_text = (
            {existing.msgctxt: existing for existing in old},
            {existing.msgid: existing for existing in old if domain == PROSE},
        )
        matches = [by_text.get(entry.msgid) or by_id.get(entry.msgctxt) for entry in entries]
        new.extend(_merge_entry(entry, previous, count) for entry, previous in zip(entries, matches, strict=True))
        used = set(map(id, matches))
        for entry in old:
            if id(entry) not in used and _translated_forms(entry):
                entry.obsolete = True
                new.append(entry)
        _write_catalogue(i18n.CATALOGUE_FOLDER / language / f"{domain}.po", str(new))
    translation.cache_clear()
    languages.cache_clear()
    return len(english)


def _merge_entry(english: polib.POEntry, old: polib.POEntry | None, count: int) -> polib.POEntry:
    entry = polib.POEntry(
        msgctxt=english.msgctxt, msgid=english.msgid, msgid_plural=english.msgid_plural, comment=english.comment
    )
    forms = _translated_forms(old) if old is not None else []
    if english.msgid_plural:
        entry.msgstr_plural = dict(enumerate([*forms, *[""] * count][:count]))
    else:
        entry.msgstr = "".join(forms[:1])
    if old is not None and forms:
        entry.tcomment, entry.flags, entry.previous_msgid = old.tcomment, list(old.flags), old.previous_msgid
        if (old.msgid, old.msgid_plural) != (english.msgid, english.msgid_plural) and not entry.fuzzy:
            entry.flags.append("fuzzy")
            entry.previous_msgid = old.msgid
    return entry


def _write_catalogue(path: Path, text: str) -> None:
    try:
        path.parent.mkdir(exist_ok=True)
        files.write_atomically(path, text)
    except OSError as error:
        raise BadInput(Problem("folder", str(path.parent), tr("words.a-folder"), error.strerror or "")) from None


WORDS_COMMAND = CliCommand(WORDS_ARGUMENTS, WORDS_EXAMPLES, run_words)
