"""A level's saved designs as the rows of a list."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass

from capgame.errors import BadInput, sanitize
from capgame.game.config import configure_run
from capgame.i18n import tr
from capgame.levels.level import Level
from capgame.records.designs import SavedDesign, best_design
from capgame.views.wording.designs import changed_knobs, name_with_design


@dataclass(frozen=True, slots=True)
class SavedDesignRow:
    design: SavedDesign
    name: str  # "raft 2-2-1 ♛east"
    details: str  # its other settings, its moves and its night
    is_best: bool


def saved_design_rows(level: Level, designs: Sequence[SavedDesign]) -> list[SavedDesignRow]:
    """Return the designs, the latest first. One that this edition of the level doesn't allow is left out."""
    best = best_design(designs)
    rows = []
    for design in reversed(designs):
        try:
            config = configure_run(level, offer=design.offer, knobs=dict(design.knobs), seed=design.night)
        except BadInput:
            continue
        details = changed_knobs(level, config)
        if design.runbook:
            details.append(tr("drill.move-count", count=len(design.runbook)))
        if not level.drill or design.night != level.seed:
            details.append(tr("screens.night", night=design.night))
        name = name_with_design(design.offer, config.design)
        rows.append(SavedDesignRow(design, name, sanitize(" · ".join(details)), design is best))
    return rows
