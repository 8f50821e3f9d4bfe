"""Translatable messages, looked up by id: `tr("puzzles.par", price=4)`.

The messages are in the gettext PO files of this folder, and their translations in a subfolder per language. An entry's
`msgctxt` is its id and its `msgid` is the English text. Fluent would keep more of the grammar in the files, but it
takes about thirty times as long per message as `str.format`, and a screen formats a hundred messages fifteen times a
second.

1. An id is `catalogue.name`, and `catalogue.po` holds it. Code never compares, splits or searches a message's text.
2. Parameters are named, as in `{price}`. A message that depends on a number has a plural form, and the number is called
   `count`, whether or not the text shows it.
3. An entry is a whole sentence, clause or label. A parameter may be a name, a number, a noun or a clause, but never a
   verb or an ending; where those differ, write two entries.
4. Parameters are inserted verbatim. Braces in them mean nothing.
5. The language can change while the game is open, so nothing is translated at import time. Tables hold `tr_lazy(id)`.
6. What a workload counts is written as `[tickets:a seat|{a_unit}]`. The second wording is for a level that names its
   unit; see `nouns.py`. A message that results store, such as a checker's, has no such choice.

A process has one current language, and a pool task takes it along. Text that was already produced, such as the pager's
lines, keeps its language after a change.
"""

from capgame.i18n.catalogues import (
    CATALOGUE_FOLDER,
    ENGLISH,
    PROSE,
    PSEUDO_LANGUAGE,
    catalogue,
    languages,
    placeholders_in,
    plural_rule,
    translation,
    with_unit,
    without_unit,
)
from capgame.i18n.locales import LANGUAGE_VARIABLE, find_language, locale_language
from capgame.i18n.messages import (
    UNIT_PLACEHOLDERS,
    Wording,
    about_another_player,
    as_sentence,
    capitalize,
    current_language,
    current_wording,
    group_names,
    has_han,
    join_clauses,
    join_names,
    join_sentences,
    join_with_and,
    mask_numbers,
    native_name,
    punctuate,
    region_name,
    set_language,
    tr,
    tr_around,
    tr_capitalized,
    tr_lazy,
    tr_prose,
    tr_term,
    using_language,
)
from capgame.i18n.nouns import (
    NO_WORDS,
    LevelWords,
    Unit,
    in_level_words,
    level_words,
    set_level_words,
    using_level_words,
)
from capgame.i18n.reasons import Reason, ReasonCode, as_reason, reason_code, tr_reason

__all__ = [
    "CATALOGUE_FOLDER",
    "ENGLISH",
    "LANGUAGE_VARIABLE",
    "NO_WORDS",
    "PROSE",
    "PSEUDO_LANGUAGE",
    "UNIT_PLACEHOLDERS",
    "LevelWords",
    "Reason",
    "ReasonCode",
    "Unit",
    "Wording",
    "about_another_player",
    "as_reason",
    "as_sentence",
    "capitalize",
    "catalogue",
    "current_language",
    "current_wording",
    "find_language",
    "group_names",
    "has_han",
    "in_level_words",
    "join_clauses",
    "join_names",
    "join_sentences",
    "join_with_and",
    "languages",
    "level_words",
    "locale_language",
    "mask_numbers",
    "native_name",
    "placeholders_in",
    "plural_rule",
    "punctuate",
    "reason_code",
    "region_name",
    "set_language",
    "set_level_words",
    "tr",
    "tr_around",
    "tr_capitalized",
    "tr_lazy",
    "tr_prose",
    "tr_reason",
    "tr_term",
    "translation",
    "using_language",
    "using_level_words",
    "with_unit",
    "without_unit",
]
