"""Notes on a `score` that is valid, but may not charge or reward what its author expects."""

from __future__ import annotations

from collections.abc import Iterator

from capgame.checkers.contracts import NO_LOST_WRITES
from capgame.i18n import tr
from capgame.levels.level import Level
from capgame.lint.findings import SCHEMA_RULE, LintFinding
from capgame.lint.promises import THIRD_STAR_MIN
from capgame.values.sequential import BLIND_UPDATES


def score_notes(level: Level) -> Iterator[LintFinding]:
    if (third := level.score.stars[1]) < THIRD_STAR_MIN:
        yield LintFinding("stars", level.path, "score.stars", tr("linter.cheap-stars", third=third), is_note=True)
    for part in level.products or (level,):
        overwrites = part.workload.keys is not None and any(
            f in BLIND_UPDATES and ppm for f, ppm in part.workload.shares
        )
        if overwrites and NO_LOST_WRITES in part.score.contracts:
            yield LintFinding(SCHEMA_RULE, level.path, "score.contracts", tr("unused.overwrites"), is_note=True)
