"""The sentences that people read, by id: `say("chair.holds", price=4)`. They stand in the catalogues beside this file.

Rules:
1. An id is `room.what-it-says`; `room.po` has the sentences of that room. Code never compares, splits or searches one.
2. What a sentence tells of has a name in it, `{price}`. Where it depends on how many there are, the entry has a plural,
   and the number is called `count`, whether the sentence shows it or not.
3. An entry is a whole sentence, clause or label. A name may stand for a name, a number, a noun or a whole clause, and
   never for a verb or an ending: where those differ, there are two entries.
4. What came from outside is put in as it is: only the catalogue's own text can have names in it.
5. The language may change while the game is open. So nothing is said at import: a table holds `later(id)`.
"""

from capgame.words._catalogues import (
    ENGLISH,
    FOLDER,
    MADE_UP,
    PROSE,
    catalogue,
    languages,
    names_in,
    plural,
    translation,
)
from capgame.words._speech import (
    VARIABLE,
    around,
    as_sentence,
    begun,
    capital,
    clauses,
    each,
    joined,
    known_reason,
    language_named,
    language_of_locale,
    later,
    listed,
    own_name,
    phrase,
    prose,
    reason,
    say,
    speak,
    speaking,
    spoken,
    term,
    together,
)

__all__ = [
    "ENGLISH",
    "FOLDER",
    "MADE_UP",
    "PROSE",
    "VARIABLE",
    "around",
    "as_sentence",
    "begun",
    "capital",
    "catalogue",
    "clauses",
    "each",
    "joined",
    "known_reason",
    "language_named",
    "language_of_locale",
    "languages",
    "later",
    "listed",
    "names_in",
    "own_name",
    "phrase",
    "plural",
    "prose",
    "reason",
    "say",
    "speak",
    "speaking",
    "spoken",
    "term",
    "together",
    "translation",
]
