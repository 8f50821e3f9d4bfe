"""Why a Raft server turns a message down. These checks follow the handlers in `server.py`, and change nothing."""

from __future__ import annotations

from capgame.i18n import tr
from capgame.strategies.raft.membership import UNKNOWN_ORIGIN
from capgame.strategies.raft.messages import AppendEntries, ConfirmLeadership, InstallSnapshot, RequestVote, TimeoutNow
from capgame.strategies.raft.server import RaftServer
from capgame.strategies.rejections import check_log_match, foreign_sender, wiped_disk
from capgame.values.rejection import Rejection


def check_message(server: RaftServer, source: str, body: object) -> Rejection | None:
    """Return why the server will turn down this message, or None if it won't."""
    if not isinstance(body, RequestVote | AppendEntries | InstallSnapshot | ConfirmLeadership | TimeoutNow):
        return None
    if server.log.origin not in (body.origin, UNKNOWN_ORIGIN):
        return foreign_sender(source)
    if not server.is_intact and not isinstance(body, AppendEntries | InstallSnapshot):
        return wiped_disk()
    if body.term < server.term:
        return Rejection(tr("rejections.label-old-term"), tr("rejections.old-term", theirs=body.term, own=server.term))
    if isinstance(body, RequestVote):
        return _check_pre_vote(server, source, body) if body.pre else _check_vote(server, source, body)
    if isinstance(body, AppendEntries):
        return check_log_match(server.log.entries, source, body.prev, body.prev_term, has_terms=True)
    return None


def _check_pre_vote(server: RaftServer, source: str, ask: RequestVote) -> Rejection | None:
    """Return why the server will deny a pre-vote, or None if it will grant it."""
    if ask.term == server.term:
        return Rejection(tr("rejections.label-old-term"), tr("rejections.term-begun", term=ask.term))
    if not server.is_up_to_date(ask):
        return _log_behind(server, source, ask)
    return _recent_leader(server) if server.has_recent_leader() else None


def _check_vote(server: RaftServer, source: str, ask: RequestVote) -> Rejection | None:
    """Return why the server will deny its vote, or None if it will grant it."""
    if server.keeps_its_leader() and not ask.handed:
        return _recent_leader(server)
    if ask.term == server.term and server.voted not in (None, source):
        why = tr("rejections.voted", node=server.voted, term=server.term)
        return Rejection(tr("rejections.label-voted", node=server.voted), why)
    return None if server.is_up_to_date(ask) else _log_behind(server, source, ask)


def _log_behind(server: RaftServer, source: str, ask: RequestVote) -> Rejection:
    """Return the rejection for a candidate whose log ends in an older term than the voter's, or is shorter."""
    log = server.log.entries
    if ask.last_term < log.last_term:
        why = tr("rejections.older-log", node=source, theirs=ask.last_term, own=log.last_term)
    else:
        why = tr("rejections.shorter-log", node=source, theirs=ask.last, own=log.last)
    return Rejection(tr("rejections.label-behind", node=source), why)


def _recent_leader(server: RaftServer) -> Rejection:
    """Return the rejection from a voter that assumes a live leader: it leads, has just restarted, or has heard one."""
    if isinstance(server.node.role, server.roles.leader):
        return Rejection(tr("rejections.label-has-leader"), tr("rejections.still-leads", node=server.node.name))
    if server.leader_heard_at == server.started_at:
        return Rejection(tr("rejections.label-restarted"), tr("rejections.restarted"))
    return Rejection(tr("rejections.label-has-leader"), tr("rejections.hears-leader"))
