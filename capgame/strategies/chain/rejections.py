"""Why a chain replica turns a message down. These checks follow its handlers, and change nothing."""

from __future__ import annotations

from capgame.i18n import tr
from capgame.strategies.chain.messages import (
    Accept,
    CatchUpRequest,
    ChainUpdate,
    CommitAck,
    CommitQuery,
    Prepare,
    StateTransfer,
)
from capgame.strategies.chain.propagation import UpdatePropagation
from capgame.strategies.chain.register import ConfigurationRegister
from capgame.strategies.rejections import check_epoch, check_log_match, foreign_sender, missing_entry, wiped_disk
from capgame.values.rejection import Rejection


def check_message(propagation: UpdatePropagation, source: str, body: object) -> Rejection | None:
    """Return why the replica will turn down this message, or None if it won't."""
    register = propagation.register
    if isinstance(body, Prepare | Accept):
        return _check_ballot(register, source, body)
    if not isinstance(body, ChainUpdate | CommitAck | CatchUpRequest | StateTransfer | CommitQuery):
        return None
    if body.epoch > register.epoch:
        return Rejection(tr("rejections.label-new-epoch"), tr("rejections.new-epoch", epoch=body.epoch))
    if rejection := check_epoch(body.epoch, register.epoch):
        return rejection
    if isinstance(body, CommitQuery):
        return _check_tail(propagation)
    if isinstance(body, ChainUpdate):
        return _check_update(propagation, source, body)
    return None


def _check_ballot(register: ConfigurationRegister, source: str, ask: Prepare | Accept) -> Rejection | None:
    """Return why the replica will turn down a Paxos prepare or accept, or None if it won't."""
    if not register.votes:
        return wiped_disk()
    if source not in register.voters:
        return foreign_sender(source)
    if ask.ballot >= register.promised:
        return None
    why = tr("rejections.ballot", node=register.promised.node, number=register.promised.number)
    return Rejection(tr("rejections.label-promised"), why)


def _check_tail(propagation: UpdatePropagation) -> Rejection | None:
    """Return why the replica can't answer a commit query as the chain's tail, or None if it can."""
    if not propagation.register.votes:
        return wiped_disk()
    if not propagation.is_member or propagation.successor is not None:
        return Rejection(tr("rejections.label-not-tail"), tr("rejections.not-tail", node=propagation.node.name))
    if propagation.is_sure:
        return None
    if not propagation.is_caught_up:
        return _catching_up()
    if not propagation.detector.has_lease():
        return Rejection(tr("rejections.label-no-lease"), tr("rejections.no-lease"))
    return Rejection(tr("rejections.label-old-lease"), tr("rejections.old-lease"))


def _check_update(propagation: UpdatePropagation, source: str, update: ChainUpdate) -> Rejection | None:
    """Return why the replica can't append an update that comes down the chain, or None if it can."""
    log = propagation.log.entries
    if not propagation.register.votes:
        return wiped_disk()
    if update.whole:
        return check_log_match(log, source, update.prev, update.prev_epoch)
    if not propagation.is_caught_up:
        return _catching_up()
    return missing_entry(log.last + 1) if update.prev > log.last else None


def _catching_up() -> Rejection:
    return Rejection(tr("rejections.label-catching-up"), tr("rejections.catching-up"))
