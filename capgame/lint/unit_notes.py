"""Notes on a level's words: a `unit` whose forms the game had to guess, and people who seem to be in the plural."""

from __future__ import annotations

from collections.abc import Iterator

from capgame.i18n import tr
from capgame.levels.inflection import head_of, is_name, is_regular, looks_plural, without_determiner
from capgame.levels.level import Level
from capgame.lint.findings import SCHEMA_RULE, LintFinding


def unit_notes(level: Level) -> Iterator[LintFinding]:
    for written in level.units:
        unit = written.resolve(level.workload.kind)
        bare = without_determiner(unit.one)
        if bare != unit.one and not written.article:
            advice = tr("unit.without-article", one=bare)
        elif not written.many and not is_regular(unit.one):
            advice = tr("unit.give-plural", one=unit.one)
        else:
            continue
        forms = tr("unit.derived-forms", one=f"{unit.article} {unit.one}".lstrip(), many=unit.many)
        yield LintFinding(SCHEMA_RULE, level.path, "unit", forms, is_note=True, advice=advice)


def people_notes(level: Level) -> Iterator[LintFinding]:
    nouns = level.debrief.nouns
    for key, people in (("people", nouns.people), ("others", nouns.others)):
        for operation, person in people.items():
            has_singular_article = person.lower().startswith(("a ", "an ", "another "))
            if looks_plural(head_of(person)) and not (is_name(person) or has_singular_article):
                path = f"debrief.nouns.{key}.{operation}"
                happened = tr("unit.plural-person", person=person)
                yield LintFinding(SCHEMA_RULE, level.path, path, happened, is_note=True, advice=tr("unit.one-person"))
