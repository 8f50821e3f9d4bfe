"""What is read out when the clock stops, beside the level's own pages."""

from __future__ import annotations

from capgame.game.session import Session, found
from capgame.levels.level import NOTICE_US
from capgame.moves import MoveFate
from capgame.telling._load import made_of
from capgame.words import joined, phrase, say


def found_now(session: Session, lately_us: int) -> list[str]:
    """What probes and the monitoring report at this instant, but for what a fault seen so lately has overtaken."""
    now = session.now
    if not session.diagnosis.reports(now - 1, now):
        return []
    reports = _probed(session)
    if not reports and not any(service.hurt for service in session.services):
        return []  # a line of the pager is enough
    due = session.diagnosis.by_monitoring(now - 1, now).get(now, ())
    news = [active for active in due if not session.diagnosis.is_overtaken(active, now - lately_us)]
    return [*reports, found(news)] if news else reports


def _probed(session: Session) -> list[str]:
    """What probes report at this instant; of a leader, what its load is made of."""
    now, service = session.now, session.service
    reports = [phrase("{}.", text) for at, text in session.cluster.news if at == now]
    loads = (made_of(session, service, name) for name, at in session.operator.effects.looks.items() if at == now)
    return [*reports, *(say("trouble.load", parts=parts) for parts in loads if parts)]


def failed(session: Session, since: int) -> str:
    """The moves that were accepted and have come to nothing since an instant, and why."""
    lately = (one for one in session.operator.records if one.fate is MoveFate.FAILED and one.due > since)
    return joined(*(phrase("{}.", say("game.came-to-nothing", move=one.move.text, why=one.why)) for one in lately))


def already_elected(session: Session) -> str:
    """For a page about a leader's crash that comes after its successor: its words were written before the night."""
    crashes = (one for one in session.nemesis.begun if one.fault.word == "crash" and one.fault.say)
    paged = [one for one in crashes if one.began + (one.fault.page_us or NOTICE_US) == session.now]
    if not paged or session.level.cluster.fog or not session.service.setting.strategy.by_majority:
        return ""
    reigns = session.cluster.reigns
    if len(reigns) < 2 or not any(reigns[-2].node in one.machines and reigns[-1].at > one.began for one in paged):
        return ""
    return say("game.already-elected", node=reigns[-1].node)
