"""The fault-free latency of a group's requests at a given node, under the current leader and knobs.

It is computed like the briefing's estimates, so the two can be compared.
"""

from __future__ import annotations

from typing import TYPE_CHECKING

from capgame.game.distance import latency_at_node_us
from capgame.i18n import tr, tr_term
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
    routed_us = latency_at_node_us(session.service, group, node, f)
    home_us = config.strategy.baseline_latency(geography, config.knobs, group, f).total_us
    if routed_us < home_us + MILLISECOND_US:
        return ""
    return tr("plan.detour", time=format_ms(routed_us), operation=tr_term(f), usual=format_bare_ms(home_us))


def describe_missed_deadline(session: Session, group: str, node: str) -> str:
    """Return `a write takes 180 ms, and 120 are promised`, or "" if every operation meets its deadline."""
    leader = session.service.leader_name()
    for f, deadline_us in session.service.level.deadline_us.items():
        takes_us = latency_at_node_us(session.service, group, node, f, leader)
        if takes_us > deadline_us:
            return tr(
                "plan.too-late", operation=tr_term(f), time=format_ms(takes_us), promised=format_bare_ms(deadline_us)
            )
    return ""
