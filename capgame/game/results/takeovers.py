"""Tells the cluster's own failovers from the changes of leader that somebody asked for."""

from __future__ import annotations

from itertools import pairwise

from capgame.game.results.schema import Takeover
from capgame.game.service import Service
from capgame.game.session import Session
from capgame.sim.moves.verbs import VERBS
from capgame.values.units import SECOND_US

ELECTION_US = 3 * SECOND_US  # how long after a move's effect a change of leader is still put down to it


def list_takeovers(session: Session, service: Service, until_us: int) -> tuple[Takeover, ...]:
    """Return the changes of leader up to a time, from a settled session. A re-election is not a change."""
    changes = [
        (old, new) for old, new in pairwise(service.cluster.takeovers) if old.node != new.node and new.at <= until_us
    ]
    if not changes:
        return ()
    appointments = _appointments(session)
    final_leaders = {name for name, status in service.statuses().items() if status.leads}
    takeovers = []
    for old, new in changes:
        was_asked_for = any(0 <= new.at - at <= ELECTION_US and new.node in nodes for at, nodes in appointments)
        both_lead = {old.node, new.node} <= final_leaders
        stayed = both_lead and not any(later.node == old.node and later.at > new.at for _, later in changes)
        takeovers.append(Takeover(new.at, new.node, old.node, automatic=not was_asked_for, previous_stayed=stayed))
    return tuple(takeovers)


def _appointments(session: Session) -> list[tuple[int, tuple[str, ...]]]:
    """Return the time and the named nodes of each move or scripted fault that appoints a leader."""
    appointments = [
        (record.due, record.move.args)
        for record in session.operator.records
        if record.accepted and record.move.row.appoints
    ]
    for active in session.nemesis.begun:
        word = active.fault.word
        if word in VERBS and VERBS[word].appoints:
            appointments.append((active.began, (active.target,)))
    return appointments
