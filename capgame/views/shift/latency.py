"""The fault-free latency of a group's requests at a given node, under the current leader and knobs.

It is computed like the briefing's estimates, so the two can be compared.
"""

from __future__ import annotations

from typing import TYPE_CHECKING

from capgame.i18n import tr, tr_term
from capgame.strategies.knob import NodeName
from capgame.strategies.strategy import implements
from capgame.values.sequential import READ, WRITE
from capgame.values.units import MILLISECOND_US, format_bare_ms, format_ms

if TYPE_CHECKING:
    from capgame.game.session import Session


def describe_detour(session: Session, group: str, node: str) -> str:
    """Return `112 ms a read instead of 84`, or "" if the node is no slower than the group's home."""
    f = next((f for f in (READ, WRITE) if f in session.service.level.deadline_us), None)
    config = session.service.config
    if f is None or not implements(config.strategy, "asked"):
        return ""
    geography = session.cluster.geography
    routed_us = latency_at_node_us(session, group, node, f)
    home_us = config.strategy.good_day(geography, config.knobs, group, f).total_us
    if routed_us < home_us + MILLISECOND_US:
        return ""
    return tr("plan.detour", time=format_ms(routed_us), operation=tr_term(f), usual=format_bare_ms(home_us))


def describe_missed_deadline(session: Session, group: str, node: str) -> str:
    """Return `a write takes 180 ms, and 120 are promised`, or "" if every operation meets its deadline."""
    leader = session.service.leader_name()
    for f, deadline_us in session.service.level.deadline_us.items():
        takes_us = latency_at_node_us(session, group, node, f, leader)
        if takes_us > deadline_us:
            return tr(
                "plan.too-late", operation=tr_term(f), time=format_ms(takes_us), promised=format_bare_ms(deadline_us)
            )
    return ""


def latency_at_node_us(session: Session, group: str, node: str, f: str, leader: str = "") -> int:
    """Return the latency of a `read` or `write` for the group's customers at this node.

    A caller that has looked up the current `leader` may pass it, which saves asking every node again.
    """
    strategy = session.service.config.strategy
    if not implements(strategy, "asked"):
        return session.round_trip_us(group, node)  # a lower bound
    leader = leader or session.service.leader_name()
    leads = {name: leader for name, knob in strategy.knobs.items() if isinstance(knob, NodeName)}
    baseline = strategy.asked(session.cluster.geography, {**session.cluster.knobs, **leads}, node, f)
    return session.round_trip_us(group, node) + baseline.total_us
