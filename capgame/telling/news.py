"""What is read out when the clock stops, beside the level's own pages."""

from __future__ import annotations

from capgame.game.session import Session
from capgame.telling._load import made_of
from capgame.words import phrase, say


def probed(session: Session) -> list[str]:
    """What probes report at this instant; of a leader, what its load is made of."""
    now, service = session.now, session.service
    reports = [phrase("{}.", text) for at, text in session.cluster.news if at == now]
    loads = (made_of(session, service, name) for name, at in session.operator.effects.looks.items() if at == now)
    return [*reports, *(say("trouble.load", parts=parts) for parts in loads if parts)]
