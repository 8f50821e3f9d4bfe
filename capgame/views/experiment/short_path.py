"""Chooses which of a request's messages to draw when they do not all fit."""

from __future__ import annotations

from collections.abc import Sequence

from capgame.game.request_path import REPAIR_KINDS, RequestHop


def shorten_path(path: Sequence[RequestHop], limit: int) -> list[RequestHop]:
    """Leave out first what the answer did not wait for, so that no node seems to answer sooner than it can."""
    hops = list(path)
    while len(hops) > limit:
        spare = _not_awaited(hops) or [hops[len(hops) // 2]]
        hops.remove(min(spare, key=lambda hop: hop.carries_request or hop.lost or hop.kind in REPAIR_KINDS))
    return hops


def _not_awaited(hops: Sequence[RequestHop]) -> list[RequestHop]:
    """Return the messages between nodes from which no chain of messages leads to the client, latest first."""
    last_sent_us: dict[str | None, int] = {}  # by node: its last message on such a chain
    spare = []
    for hop in reversed(hops):
        if None in (hop.source, hop.target) or (not hop.lost and hop.arrives_us <= last_sent_us.get(hop.target, -1)):
            last_sent_us.setdefault(hop.source, hop.sent_us)
        else:
            spare.append(hop)
    return spare
