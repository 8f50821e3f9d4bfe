"""Notes on a `unit` whose plural or article the game had to guess."""

from __future__ import annotations

from collections.abc import Iterator

from capgame.i18n import tr
from capgame.levels.inflection import is_regular, without_determiner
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
