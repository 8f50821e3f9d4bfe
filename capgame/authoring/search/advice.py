"""What the command line and the editor both advise after a search."""

from __future__ import annotations

from dataclasses import dataclass

from capgame.authoring.search.diagnosis import Diagnosis, diagnose_result
from capgame.authoring.search.frontier import SearchResult
from capgame.authoring.search.messages import (
    describe_idle_win,
    describe_kept_targets,
    describe_other_promises,
    describe_single_region,
)
from capgame.authoring.search.other_lessons import (
    describe_default_model,
    describe_rescued_offers,
    describe_stricter_winner,
    describe_strictest_model,
)
from capgame.authoring.search.remedies import find_remedies
from capgame.authoring.search.saved_runs import SavedRuns
from capgame.authoring.search.standings import is_worth_more_runs
from capgame.i18n import tr
from capgame.levels.level import Level
from capgame.runtime.pools.base import Pool


@dataclass(frozen=True, slots=True)
class Advice:
    diagnosis: Diagnosis | None = None
    steps: tuple[str, ...] = ()  # the paragraphs that follow the diagnosis


def advise(level: Level, result: SearchResult, pool: Pool, saved: SavedRuns) -> Advice:
    """Explain what went wrong, and measure the edits that would help."""
    diagnosis = diagnose_result(level, result, pool)
    remedies = find_remedies(level, result, diagnosis, pool, saved)
    edits = list(remedies or ())
    has_first_edit = bool(diagnosis and diagnosis.edit)
    if not has_first_edit:  # that edit would change all the figures
        edits.append(describe_idle_win(level, result))
        edits.append(describe_other_promises(level, result))
    edits = list(filter(None, edits))
    steps = []
    if has_first_edit and remedies is not None:
        steps.append(tr("search.not-enough"))
    if len(edits) > 1:
        steps.append(tr("search.alternatives"))
    others = [] if has_first_edit else _advise_other_lessons(level, result, pool, saved)
    if not edits and not others and remedies is not None and not is_worth_more_runs(level, result):
        steps.append(tr("search.no-remedy"))
    steps += [*edits, *others]
    steps.append(describe_single_region(level, result))
    steps.append(describe_kept_targets(level, result))
    return Advice(diagnosis, tuple(filter(None, steps)))


def _advise_other_lessons(level: Level, result: SearchResult, pool: Pool, saved: SavedRuns) -> list[str]:
    """These paragraphs are for an author who meant something else, so they are no alternatives to the remedies."""
    paragraphs = (
        describe_stricter_winner(level, result),
        describe_default_model(level, result, pool, saved),
        describe_strictest_model(level, result, pool, saved),
        describe_rescued_offers(level, result, pool, saved),
    )
    return [*filter(None, paragraphs)]
