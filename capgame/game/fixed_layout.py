"""Writes a design into a level's keys, for the tools that name nodes: the playground and `capgame break`."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any, cast

from capgame.game.config import configure_run
from capgame.levels.level import Level
from capgame.levels.placement import PLACE
from capgame.levels.spellings import read_level_tree


def fixed_layout_keys(level: Level, knobs: Mapping[str, str]) -> dict[str, Any]:
    """Return the top-level keys that turn a level with placement into one that runs like the design in `knobs`.

    Every offer must have those knobs. Raises BadInput.
    """
    tree = cast("dict[str, Any]", read_level_tree(level.source.encode(), level.path))
    configs = [configure_run(level, offer=offer.name, knobs=knobs) for offer in level.offers]
    regions = {}
    for region in configs[0].level.cluster.regions:
        written = tree["cluster"]["regions"][region.name] or {}
        regions[region.name] = {**written, "nodes": " ".join(region.nodes)}
    cluster = {**tree["cluster"], "regions": regions, "client-failover": "on"}
    offers = {}
    design_knobs = {PLACE}
    for config in configs:
        assert config.design is not None, "a level with placement has a design"
        design_knobs.update(config.design.roles)
        presets = dict(tree["strategies"][config.offer.name] or {})
        for role in config.design.roles:
            presets.pop(role, None)
            if config.knobs.get(role):
                presets[role] = config.knobs[role]
        offers[config.offer.name] = presets
        if config.strategy.in_line:  # a fixed layout has one order, so the first chain's head counts
            cluster.setdefault("chain", list(config.level.cluster.chain or level.cluster.nodes))
    other_knobs = [name for name in level.plan_knobs if name not in design_knobs]
    return {"cluster": cluster, "strategies": offers, "plan": {"knobs": other_knobs} if other_knobs else None}
