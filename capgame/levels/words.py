"""Turns a level's `unit` and `debrief.nouns` into the words that messages use."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace

from capgame.i18n import LevelWords, Unit
from capgame.i18n.nouns import OwnTerm
from capgame.levels.inflection import article_of, is_name, plural_of, without_determiner
from capgame.levels.sections.nouns import Nouns
from capgame.sim.workloads import WORKLOADS
from capgame.values.sequential import ADD, CANCEL, READ_OPERATIONS, REMOVE, VIEW

# Some messages serve every workload that has one of these operations: counters and carts, or carts and tickets.
_SHARED_MESSAGES = {ADD: {ADD}, REMOVE: {REMOVE, CANCEL}}


def build_level_words(units: tuple[Unit, ...], nouns: Nouns, workloads: Sequence[str]) -> LevelWords:
    """`workloads` has the kind of each product's workload."""
    terms = []
    # Shops have customers, whatever a case calls them. A level with a unit of its own is about something else.
    if units and (person := _typical_person(nouns)):
        terms.append(_own_term("customer", person))
    if VIEW in nouns.things:
        terms.append(_own_term("cart", nouns.things[VIEW]))
    return LevelWords(
        units=(*units, *_shared_units(units, workloads)),
        places=tuple(nouns.places.items()),
        people=tuple(nouns.people.items()),
        things=tuple(nouns.things.items()),
        terms=tuple(terms),
    )


def _typical_person(nouns: Nouns) -> str:
    """Return the first kind of person who sends updates, or else reads; "" if the level has only names."""
    operations = sorted(nouns.people, key=lambda f: f in READ_OPERATIONS)
    return next((nouns.people[f] for f in operations if not is_name(nouns.people[f])), "")


def _own_term(default: str, phrase: str) -> OwnTerm:
    noun = without_determiner(phrase)
    return OwnTerm(default, noun, plural_of(noun), article_of(noun))


def _shared_units(units: Sequence[Unit], workloads: Sequence[str]) -> Iterator[Unit]:
    """Yield the unit for each group of `_SHARED_MESSAGES`. A level with two workloads of one group has none for it."""
    for group, operations in _SHARED_MESSAGES.items():
        sharing = {kind for kind in workloads if operations.intersection(WORKLOADS[kind].operations)}
        for unit in units:
            if sharing == {unit.workload}:
                yield replace(unit, workload=group)
