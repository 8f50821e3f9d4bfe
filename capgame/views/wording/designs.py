"""Words for a design, and for a move that was made under another placement."""

from __future__ import annotations

from collections.abc import Iterable

from capgame.game.config import RunConfig, configure_run
from capgame.game.placement import Design
from capgame.i18n import join_names, join_sentences, region_name, tr, tr_term
from capgame.levels.level import Level
from capgame.levels.placement import PLACE, Placement, format_counts, relocated_nodes
from capgame.sim.moves import Move


def design_label(design: Design) -> str:
    """Return `1-0-2 ♛east`."""
    leaders = (f"♛{region}" for region in design.roles.values() if region)
    return " ".join((format_counts(design.placement), *leaders))


def describe_design(design: Design) -> list[str]:
    """Return `machines: 1 in WEST and 2 in EAST`, and `leader in EAST` for each role that has a region."""
    counts = [
        tr("placement.count-in", number=count, region=region_name(region))
        for region, count in design.placement
        if count
    ]
    roles = [
        tr("placement.role-in", role=tr_term(role), region=region_name(region))
        for role, region in design.roles.items()
        if region
    ]
    return [tr("placement.machines-in", counts=join_names(counts)), *roles]


def name_with_design(name: str, design: Design | None) -> str:
    """Return `raft 1-0-2 ♛east`, or the name alone in a level without placement."""
    return f"{name} {design_label(design)}" if design else name


def changed_knobs(level: Level, config: RunConfig) -> list[str]:
    """Return `r=3` for each knob that differs from the offer's, unless the design's label shows it."""
    in_label = {PLACE, *config.design.roles} if config.design else set()
    offered = configure_run(level, offer=config.offer.name, seed=config.seed).knob_texts
    changed = []
    for name, value in config.knob_texts.items():
        if name in level.plan_knobs and name not in in_label and value != offered.get(name):
            changed.append(f"{name}={value}")
    return changed


def describe_relocation(move: Move, before: Placement, after: Placement) -> str:
    """Say which of a move's nodes are in another region than before; "" if none is."""
    sentences = []
    for node, (old, new) in relocated_nodes(move.args, before, after).items():
        sentences.append(tr("placement.relocated", node=node, old=region_name(old), new=region_name(new)))
    return join_sentences(*sentences)


def describe_relocations(placed_moves: Iterable[tuple[Move, Placement, Placement]]) -> list[str]:
    """Return each distinct sentence of `describe_relocation` for some moves."""
    notes = (describe_relocation(*placed) for placed in placed_moves)
    return list(dict.fromkeys(filter(None, notes)))
