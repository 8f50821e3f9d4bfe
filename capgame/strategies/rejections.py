"""The rejections that several protocols share. See `ReplicaInspector.rejection`."""

from __future__ import annotations

from capgame.i18n import tr
from capgame.values.log import TermLog
from capgame.values.rejection import Rejection


def wiped_disk() -> Rejection:
    return Rejection(tr("rejections.label-wiped"), tr("rejections.wiped"))


def foreign_sender(source: str) -> Rejection:
    return Rejection(tr("rejections.label-foreign"), tr("rejections.foreign", node=source))


def missing_entry(index: int) -> Rejection:
    return Rejection(tr("rejections.label-gap"), tr("rejections.gap", index=index))


def check_epoch(theirs: int, own: int) -> Rejection | None:
    """Return a rejection if the sender's epoch is older than the receiver's."""
    if theirs >= own:
        return None
    return Rejection(tr("rejections.label-old-epoch"), tr("rejections.old-epoch", theirs=theirs, own=own))


def check_log_match(
    log: TermLog, source: str, prev: int, prev_term: int, *, has_terms: bool = False
) -> Rejection | None:
    """Return a rejection if the log lacks the entry that a batch follows. Without `has_terms`, it speaks of epochs."""
    if log.matches(prev, prev_term):
        return None
    if prev > log.last:
        return missing_entry(log.last + 1)
    message_id = "rejections.term-conflict" if has_terms else "rejections.epoch-conflict"
    why = tr(message_id, index=prev, own=log.term(prev), node=source, theirs=prev_term)
    return Rejection(tr("rejections.label-conflict"), why)
