"""What distance alone costs a request, under the current leader and knobs."""

from __future__ import annotations

from capgame.game.service import Service
from capgame.sim.geography import Geography
from capgame.strategies.knob import NodeName
from capgame.strategies.latency import BaselineLatency
from capgame.strategies.strategy import implements


def latency_at_node_us(service: Service, group: str, node: str, f: str, leader: str = "") -> int:
    """Return the fault-free latency of a `read` or `write` for the group's customers at this node.

    A caller that has looked up the current `leader` may pass it, which saves asking every node again.
    """
    geography = service.cluster.geography
    round_trip_us = geography.client_rtt_us[geography.groups[group], geography.nodes[node]]
    return round_trip_us + baseline_at_node(service, geography, node, f, leader).total_us


def baseline_at_node(service: Service, geography: Geography, node: str, f: str, leader: str = "") -> BaselineLatency:
    """Return that latency in a given `geography`, without the customers' trip. It is 0 if the strategy can't say."""
    strategy = service.config.strategy
    if not implements(strategy, "asked"):
        return BaselineLatency(0)  # a lower bound
    leader = leader or service.leader_name()
    leads = {name: leader for name, knob in strategy.knobs.items() if isinstance(knob, NodeName)}
    return strategy.asked(geography, {**service.cluster.knobs, **leads}, node, f)
