"""A strategy that does nothing, for what the choice page shows regardless of the strategy.

It also stands in for a user's strategy, whose code may fail or start programs, and so first runs in the shift.
"""

from __future__ import annotations

from dataclasses import replace

from capgame.game.config import RunConfig
from capgame.strategies import NodeStatus, Strategy


class StandIn(Strategy):
    id = title = "stand-in"

    def view(self) -> NodeStatus:
        return NodeStatus(role="copy", leads=False, epoch=0, newest=0)


def with_stand_in(config: RunConfig) -> RunConfig:
    offer, products = replace(config.offer, presets=()), tuple(map(with_stand_in, config.products))
    return replace(config, offer=offer, strategy=StandIn, knobs={}, products=products)
