"""The `debrief.nouns` key: the story's words for its places, and for the cases. They change no run."""

from __future__ import annotations

from dataclasses import dataclass, field
from typing import Annotated

from capgame.errors import BadInput, Problem
from capgame.i18n import tr, tr_lazy
from capgame.levels.schema.keys import FileKey
from capgame.levels.schema.value_types import LINE_SCHEMA, scalar_type
from capgame.values.wire import wire

NOUN_MAX = 24  # about the width of a replica's box at 80x24
NOUN_SCHEMA = {**LINE_SCHEMA, "maxLength": NOUN_MAX}


def read_noun(text: str, example: str = "a fan") -> str:
    if not text.strip() or len(text.strip()) > NOUN_MAX or "\n" in text:
        raise BadInput(Problem("", text, tr("case.a-noun", most=NOUN_MAX), tr("loader.example", example=example)))
    return text.strip()


NounField = Annotated[str, scalar_type(read_noun, NOUN_SCHEMA)]


@wire("Nouns", "places people others things")
@dataclass(frozen=True, slots=True)
class Nouns:
    """Singular noun phrases, as they read in the middle of a sentence. `validation/nouns.py` checks their keys."""

    places: Annotated[
        dict[str, NounField],
        FileKey("places", tr_lazy("case.places-key"), takes="`{us: America}`", unset=tr_lazy("reference.none")),
    ] = field(default_factory=dict)
    people: Annotated[
        dict[str, NounField],
        FileKey("people", tr_lazy("case.people-key"), takes="`{remove: Dad}`", unset=tr_lazy("reference.none")),
    ] = field(default_factory=dict)
    others: Annotated[
        dict[str, NounField],
        FileKey("others", tr_lazy("case.others-key"), takes="`{remove: Mum}`", unset=tr_lazy("reference.none")),
    ] = field(default_factory=dict)
    things: Annotated[
        dict[str, NounField],
        FileKey(
            "things", tr_lazy("case.things-key"), takes="`{remove: the drum kit}`", unset=tr_lazy("reference.none")
        ),
    ] = field(default_factory=dict)

    def by_key(self) -> dict[str, dict[str, str]]:
        return {"places": self.places, "people": self.people, "others": self.others, "things": self.things}
