"""Prepares a level's text for the playground, which edits one scenario on one layout."""

from __future__ import annotations

from typing import Any, cast

from capgame.game.config import configure_run
from capgame.levels.editing.rewrite import replace_keys
from capgame.levels.loader import load_text
from capgame.levels.placement import PLACE
from capgame.levels.spellings import read_level_tree
from capgame.playground.cleanup import UNNAMED_LEVEL_ID, drop_invalid_plays_and_requests
from capgame.playground.fault_list import reduce_to_one_cause


def playground_text(text: str) -> str:
    """Return the level with one cause and without placement.

    If that changes it, its id is reset, so that saving does not overwrite the original.
    """
    return _without_placement(reduce_to_one_cause(text))


def _without_placement(text: str) -> str:
    """Fix the starting layout, because a playground's requests and faults name nodes."""
    level = load_text(text, UNNAMED_LEVEL_ID)
    if level.placement is None:
        return text
    tree = cast("dict[str, Any]", read_level_tree(text.encode(), "level"))
    cluster = {**tree["cluster"], "client-failover": "on"}
    offers = {}
    placing_knobs = {PLACE}
    for offer in level.offers:
        config = configure_run(level, offer=offer.name)
        assert config.design is not None, "a level with placement has a design"
        placing_knobs.update(config.design.roles)
        presets = dict(tree["strategies"][offer.name] or {})
        for role in config.design.roles:
            if presets.pop(role, "") and role in config.knobs:
                presets[role] = config.knobs[role]
        offers[offer.name] = presets
        if config.strategy.in_line:  # a fixed layout has one order, so the first chain's head counts
            cluster.setdefault("chain", list(config.level.cluster.chain or level.cluster.nodes))
    knobs = [name for name in level.plan_knobs if name not in placing_knobs]
    plan = {"knobs": knobs} if knobs else None
    keys = {"id": UNNAMED_LEVEL_ID, "cluster": cluster, "strategies": offers, "plan": plan, "lesson": None}
    return drop_invalid_plays_and_requests(replace_keys(text, keys))
