"""Formats messages in the process's current language, and joins them by that language's rules."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from contextlib import contextmanager, suppress
from contextvars import ContextVar
from functools import cache, lru_cache, reduce
from string import Formatter
from typing import Any

from capgame.i18n.catalogues import (
    ENGLISH,
    PROSE,
    PSEUDO_LANGUAGE,
    catalogue,
    plural_rule,
    pseudo_translate,
    translation,
    unit_messages,
)
from capgame.i18n.nouns import LevelWords, OwnTerm, Unit, level_words

Wording = tuple[str, LevelWords]

UNIT_PLACEHOLDERS = frozenset(("unit", "units", "Units", "UNITS", "a_unit", "A_unit", "n_units", "measure"))
_HEADING_MAX = 20  # characters; in a text this short and without punctuation, a space is deliberate

_language = ENGLISH
_is_about_another_player = ContextVar("is_about_another_player", default=False)


def current_language() -> str:
    return _language


def current_wording() -> Wording:
    """Return all that a message's text depends on besides its parameters. A cache of texts has it in its key."""
    return _language, level_words()


def set_language(language: str) -> None:
    global _language
    _language = language


@contextmanager
def using_language(language: str) -> Iterator[None]:
    """Use a language inside the block, then restore the previous one."""
    before = _language
    set_language(language)
    try:
        yield
    finally:
        set_language(before)


@contextmanager
def about_another_player() -> Iterator[None]:
    """Describe a run that may not be the reader's: inside the block, `others.ID` replaces a message that says "you"."""
    token = _is_about_another_player.set(True)
    try:
        yield
    finally:
        _is_about_another_player.reset(token)


def tr(id_: str, /, **named: Any) -> str:
    """Format a message in the current language, or in English if it has no translation."""
    if _is_about_another_player.get() and f"others.{id_}" in catalogue("others"):
        id_ = f"others.{id_}"
    if level_words().units and (text := _with_unit(id_, named)):
        return text
    if _language != ENGLISH and (translated := translation(_language, id_.partition(".")[0]).get(id_)):
        try:
            form = translated[plural_rule(_language)(named["count"]) if len(translated) > 1 else 0]
            return _fill(_with_own_terms(id_, form, _language), named)
        except LookupError, ValueError:
            pass  # a faulty translation must not end the game; `capgame words` reports it
    return _with_own_terms(id_, _english_form(id_, named), ENGLISH).format_map(named)


def _with_own_terms(id_: str, template: str, language: str) -> str:
    """Put the level's nouns in place of the default ones, in a message that has no parameters filled in yet."""
    if id_.startswith("judge."):  # results store the checker's sentences, which must not depend on a level's words
        return template
    for term in level_words().terms:
        template = _replace_term(template, term, language)
    return template


@lru_cache(maxsize=4096)
def _replace_term(template: str, term: OwnTerm, language: str) -> str:
    messages = catalogue("words") if language == ENGLISH else translation(language, "words")
    forms = messages.get(f"words.{term.default}")
    if forms is None:
        return template

    def own_word(match: re.Match[str]) -> str:
        if not match["noun"]:
            return match[0]
        is_plural = match["noun"].lower() != forms[0]
        word = term.many if is_plural else term.one
        if match["article"]:
            word = f"{term.article} {word}".lstrip()
        if match[0].isupper():
            word = word.upper()
        elif match[0][0].isupper():
            word = capitalize(word)
        return word.replace("{", "{{").replace("}", "}}")

    # A placeholder or a command is matched as a whole, so that it stays as it is.
    nouns = "|".join(map(re.escape, forms))
    pattern = rf"\{{[^{{}}]*\}}|`[^`]*`|(?<![a-z])(?P<article>an? )?(?P<noun>{nouns})(?![a-z])"
    return re.sub(pattern, own_word, template, flags=re.IGNORECASE)


def _with_unit(id_: str, named: dict[str, Any]) -> str:
    """Format a message with the level's unit. Return "" if it mentions none that the level names."""
    room = id_.partition(".")[0]
    language = _language if id_ in translation(_language, room) else ENGLISH
    workload, forms = unit_messages(language, room).get(id_, ("", ()))
    unit = level_words().unit_of(workload)
    if unit is None:
        return ""
    number = named.get("count", named.get("amount"))
    try:
        form = forms[plural_rule(language)(named["count"]) if len(forms) > 1 else 0]
        return _fill(_with_own_terms(id_, form, language), _unit_parameters(unit, is_single=number == 1) | named)
    except LookupError, ValueError:
        return ""  # a faulty translation, as in `tr`


def _unit_parameters(unit: Unit, *, is_single: bool) -> dict[str, Any]:
    """Return the values of the placeholders that name a level's unit, such as `{units}` and `{a_unit}`."""
    with_article = f"{unit.article} {unit.one}".lstrip()
    counted = unit.one if is_single else unit.many
    if _language.startswith(_UNSPACED_LANGUAGES):
        counted = _concatenate(unit.measure, unit.one)
    return {
        "unit": unit.one,
        "units": unit.many,
        "Units": capitalize(unit.many),
        "UNITS": unit.many.upper(),
        "a_unit": with_article,
        "A_unit": capitalize(with_article),
        "n_units": counted,
        "measure": unit.measure,
    }


def _english(id_: str, named: dict[str, Any]) -> str:
    return _english_form(id_, named).format_map(named)


def _english_form(id_: str, named: dict[str, Any]) -> str:
    name = id_.partition(".")[0]
    forms = catalogue(name).get(id_)
    if forms is None:
        raise KeyError(f"there is no message {id_}; add it to capgame/i18n/{name}.po and its translations")
    return forms[len(forms) > 1 and named["count"] != 1]


def _template(id_: str, named: dict[str, Any]) -> str:
    """Return the unformatted text that `tr` would use."""
    catalogue_name = id_.partition(".")[0]
    if _language != ENGLISH and (translated := translation(_language, catalogue_name).get(id_)):
        with suppress(LookupError, ValueError):
            _fill(form := translated[plural_rule(_language)(named["count"]) if len(translated) > 1 else 0], named)
            return _with_own_terms(id_, form, _language)
    return _with_own_terms(id_, _english_form(id_, named), ENGLISH)


def tr_capitalized(id_: str, /, **named: Any) -> str:
    """Like `tr`, but capitalized, unless the message starts with a parameter: `n3` must not become `N3`."""
    text = tr(id_, **named)
    return text if _template(id_, named).startswith("{") else capitalize(text)


def tr_around(id_: str, name: str, /, **named: Any) -> tuple[str, str]:
    """Return the text before and after the parameter `name`, so that a renderer can highlight it."""
    before, placeholder, _ = _template(id_, named).partition(f"{{{name}}}")
    text, end = tr(id_, **named), len(_fill(before + placeholder, named))
    return text[: end - len(named[name])], text[end:]


class _LazyMessage(str):
    """A string that is English, except that `str()` and `format()` translate it."""

    _id: str
    _named: dict[str, Any]

    def __str__(self) -> str:
        return tr(self._id, **self._named)

    def __format__(self, spec: str) -> str:
        return format(str(self), spec)


def tr_lazy(id_: str, /, **named: Any) -> str:
    """Return a message for a table that is built at import time.

    It is translated by `str()` or formatting, including as a parameter of another message. For everything else (`==`,
    `+`, `join`, JSON) it is its English text.
    """
    with using_language(ENGLISH):  # a parameter may be lazy too
        text = _LazyMessage(_english(id_, named))
    text._id, text._named = id_, named
    return text


def tr_prose(text: str) -> str:
    """Translate a text from a level file.

    It is looked up by its English, so the level, its hash and its recordings don't depend on the language.
    """
    if _language == ENGLISH:
        return _unfold(text)
    if _language == PSEUDO_LANGUAGE:
        return pseudo_translate(text)
    translated = translation(_language, PROSE).get(" ".join(text.split()))
    return translated[0] if translated else _unfold(text)


def _unfold(text: str) -> str:
    """Remove the spaces that YAML puts where it joins two lines of Chinese."""
    if text.isascii():
        return text
    is_heading = len(text) <= _HEADING_MAX and not _CJK_PUNCTUATION.search(text)
    return text if is_heading else _FOLD.sub("", text)


def has_han(text: str) -> bool:
    return bool(_HAN.search(text))


def tr_term(word: str) -> str:
    """Translate an identifier that is also displayed, such as a role or an operation. Unknown ones stay as they are."""
    return tr(f"terms.{word}") if f"terms.{word}" in catalogue("terms") else word


def punctuate(marks: str, *clauses: object) -> str:
    """Fill a template that has only punctuation, using the language's marks: `punctuate("{}: {}.", who, why)`."""
    if _language == ENGLISH:
        return marks.format(*clauses)
    indexes = iter(range(len(clauses)))
    template = re.sub(r"\{\}|[:;,] | \(|\)|\. ?", lambda item: _local_mark(item[0]) or f"{{{next(indexes)}}}", marks)
    return (
        _fill(template, {str(number): item for number, item in enumerate(clauses)})
        if _cjk_parts(template)
        else template.format(*clauses)
    )


_MARKS = {
    ": ": "words.colon", "; ": "words.semicolon", ", ": "words.pause", " (": "words.opening", ")": "words.closing",
    ".": "words.stop",
}  # fmt: skip


def _local_mark(english: str) -> str:
    if english == ". ":
        return tr("words.stop") + " "
    return tr(_MARKS[english]) if english in _MARKS else ""


def as_sentence(clause: str, *, names: tuple[str, ...] = ()) -> str:
    """End a clause with a full stop, and capitalize it unless it starts with one of `names`, such as a node's."""
    return punctuate("{}.", clause if clause.startswith(names) else capitalize(clause))


def mask_numbers(text: str) -> str:
    """Replace each number with `#`, in any language. The digit in a name such as `n1` stays."""
    return re.sub(r"\b\d+(?:[.,]\d+)*", "#", text, flags=re.ASCII)


def capitalize(text: str) -> str:
    """Uppercase the first letter and leave the rest as it is."""
    text = str(text)
    return text[:1].upper() + text[1:]


def region_name(name: str) -> str:
    """Return the level's name for a region, or else its id, as a label that fits any sentence: `NORTH GATE`.

    It is in capitals, because `us` would read as an English word.
    """
    for region, place in level_words().places:
        if region == name:
            return tr_prose(place).strip("<>").upper().removeprefix("THE ")  # a template has `<north>`
    return name.upper()


def join_sentences(*sentences: str) -> str:
    """Join sentences, skipping empty ones."""
    texts = [str(sentence) for sentence in sentences if sentence]
    if _language == ENGLISH:
        return " ".join(texts)
    return reduce(lambda text, following: _concatenate(f"{text} ", following), texts) if texts else ""


def join_names(names: Sequence[str], last: str = "and") -> str:
    """Join names as in "n1, n2 and n3". `last` is "and", "or", or empty for commas only."""
    if len(names) < 2:
        return "".join(map(str, names))
    others = tr("words.comma").join(map(str, names[:-1]))
    if last == "or":
        return tr("words.or", others=others, last=names[-1])
    return tr("words.and", others=others, last=names[-1]) if last else f"{others}{tr('words.comma')}{names[-1]}"


def join_clauses(clauses: Sequence[str]) -> str:
    """Join clauses into one sentence. Some languages join clauses differently from names."""
    if len(clauses) < 2:
        return "".join(clauses)
    return tr("words.and-also", others=tr("words.pause").join(clauses[:-1]), last=clauses[-1])


def group_names(names: Sequence[str]) -> str:
    """Make several names one item of an outer list, as in "n2, n3 and (n1, n4)"."""
    return tr("words.together", names=join_names(names, "")) if len(names) > 1 else join_names(names)


def join_with_and(names: Sequence[str]) -> str:
    """Join names as in "n1 and n2 and n3", for places where commas would be ambiguous."""
    return reduce(lambda others, last: join_names((others, last)), map(str, names)) if names else ""


# Chinese takes one space between a Han character and a Latin letter or digit, and none between two Han characters or
# next to its punctuation. A translator can't know what a parameter will be, so spacing is settled here.

_UNSPACED_LANGUAGES = ("zh", "ja")
_HAN = re.compile(r"[\u3040-\u30ff\u3400-\u9fff]")
_CJK_PUNCTUATION = re.compile(r"[\u3001-\u3011\uff01-\uff1f“”]")
_FULL_WIDTH_MARK = r"[\u3001-\u3011\uff01-\uff0f\uff1a-\uff1f]"
_FOLD = re.compile(
    rf"(?<={_HAN.pattern})[ \n](?={_HAN.pattern})|(?<={_FULL_WIDTH_MARK}) | (?={_FULL_WIDTH_MARK})"
    rf"|(?<={_HAN.pattern}) (?=[“”…—])|(?<=[“”…—]) (?={_HAN.pattern})"
)


def _fill(text: str, named: dict[str, Any]) -> str:
    parts = _cjk_parts(text)
    if parts is None:
        return text.format_map(named)
    result = ""
    for before, name, spec, conversion in parts:
        result = _concatenate(result, before)
        if name is not None:
            result = _concatenate(result, format(Formatter().convert_field(named[name], conversion), spec or ""))
    return result


@cache
def _cjk_parts(text: str) -> list[tuple[str, str | None, str | None, str | None]] | None:
    """Split a template at its parameters. Return None if it needs no CJK spacing."""
    if "{" not in text or not (_HAN.search(text) or _CJK_PUNCTUATION.search(text)):
        return None
    return list(Formatter().parse(text))


def _concatenate(left: str, right: str) -> str:
    if not _language.startswith(_UNSPACED_LANGUAGES):  # other languages use “these” too, with a space before them
        return left + right
    before, after = left.rstrip(" "), right.lstrip(" ")
    if not before or not after or len(left) + len(right) - len(before) - len(after) > 1:  # several spaces align columns
        return left + right
    ends = before[-1] + after[0]
    han = len(_HAN.findall(ends))
    if han == 2 or _CJK_PUNCTUATION.search(ends):
        return before + after
    if han and any(end.isascii() and (end.isalnum() or end in "%`") for end in ends):
        return f"{before} {after}"
    return left + right


def native_name(language: str) -> str:
    """Return a language's name in that language, or its code if the translation has none yet."""
    if language == ENGLISH:
        return _english("words.own-name", {})
    return translation(language, "words").get("words.own-name", (language,))[0]
