"""Tells the cluster's own failovers from the changes of leader that somebody asked for."""

from __future__ import annotations

from itertools import pairwise

from capgame.game.results.schema import Takeover
from capgame.game.service import Service
from capgame.game.session import Session
from capgame.moves.verbs import VERBS
from capgame.values.units import SECOND_US

ELECTION_US = 3 * SECOND_US  # how long after a move's effect a change of leader is still put down to it


def list_takeovers(session: Session, service: Service, until_us: int) -> tuple[Takeover, ...]:
    """Return the changes of leader up to a time, from a settled session. A re-election is none."""
    changes = [
        (old, new) for old, new in pairwise(service.cluster.takeovers) if old.node != new.node and new.at <= until_us
    ]
    if not changes:
        return ()
    moves = (record for record in session.operator.records if record.accepted and record.move.row.appoints)
    scripted = (
        active for active in session.nemesis.begun if active.fault.word in VERBS and VERBS[active.fault.word].appoints
    )
    requests = [(record.due, record.move.args) for record in moves] + [
        (active.began, (active.target,)) for active in scripted
    ]
    leaders = {name for name, status in service.statuses().items() if status.leads}
    return tuple(
        Takeover(
            new.at,
            new.node,
            old.node,
            automatic=not any(0 <= new.at - at <= ELECTION_US and new.node in nodes for at, nodes in requests),
            previous_stayed={old.node, new.node} <= leaders
            and not any(later.node == old.node and later.at > new.at for _, later in changes),
        )
        for old, new in changes
    )
