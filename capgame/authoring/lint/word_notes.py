"""Notes on a level's words: a `unit` whose forms the game had to guess, and nouns that are plural or missing."""

from __future__ import annotations

from collections.abc import Iterator

from capgame.authoring.lint.findings import SCHEMA_RULE, LintFinding
from capgame.i18n import tr
from capgame.levels.inflection import head_of, is_name, is_regular, looks_plural, without_determiner
from capgame.levels.level import Level
from capgame.levels.sections.workload_advice import main_update
from capgame.sim.workloads import WORKLOADS
from capgame.values.sequential import VIEW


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


def missing_noun_notes(level: Level) -> Iterator[LintFinding]:
    """Note the default nouns that remain in a level which has a unit, and so is about something else."""
    if not level.units or level.shipped or level.products:
        return
    nouns = level.debrief.nouns
    workload = WORKLOADS[level.workload.kind]
    update = main_update(workload)
    missing = []
    if not nouns.people:
        missing.append((tr("unit.default-people"), f"people: {{{update}: a visitor}}"))
    if VIEW in workload.operations and VIEW not in nouns.things:
        missing.append((tr("unit.default-cart"), f"things: {{{VIEW}: the list}}"))
    elif not nouns.things:
        missing.append((tr("unit.default-things"), f"things: {{{update}: the record}}"))
    for happened, example in missing:
        advice = tr("unit.name-it", example=example)
        yield LintFinding(SCHEMA_RULE, level.path, "debrief.nouns", happened, is_note=True, advice=advice)
