"""The nodes whose replies the last requests used, and what a read found there."""

from __future__ import annotations

from typing import NamedTuple

from capgame.checkers.history.operation import OK, Operation
from capgame.game.inspection import ask
from capgame.game.message_selection import kind_of
from capgame.game.requests import SentRequest
from capgame.game.service import Service
from capgame.i18n import join_names, tr
from capgame.strategies.progress import MessageKind, Tally
from capgame.strategies.stored import ReadVersions
from capgame.values.sequential import READ_OPERATIONS
from capgame.views.experiment.steps import describe_request
from capgame.views.wording.versions import format_sibling, format_stored_value


class Quorums(NamedTuple):
    write: tuple[str, ...] = ()
    read: tuple[str, ...] = ()
    update: str = ""  # that write: "write 7"
    sizes: tuple[int, int, int] | None = None  # R, W and N, if both requests could use the same nodes


def acknowledgements(service: Service, sent: SentRequest) -> tuple[str, Tally] | None:
    return ask(service.inspector.acknowledgements, sent.operation, list(sent.path.messages))


def is_outdated(service: Service, op: Operation, tally: Tally) -> bool:
    """Return whether a node that a failed request's tally lacks may have replied after its client gave up."""
    if op.ended is None or op.completion is OK:
        return False
    messages = service.requests.messages_since(op.at)
    for message in messages:
        if message.source in tally.replied or message.target not in tally.replied:
            continue
        is_later = any(at > op.ended for at in message.received)
        if is_later and message.source in tally.nodes and kind_of(service, message) is not MessageKind.HEARTBEAT:
            return True
    return not messages  # they are no longer known


def values_found(service: Service, sent: SentRequest) -> str:
    """Return `1|2` if a read chose among several versions, or else ""."""
    return "|".join(format_stored_value(version.value) for version in _read_versions(service, sent).versions)


def describe_siblings(service: Service, sent: SentRequest) -> str:
    """Return a sentence on the siblings that a read found and on what it returned, or ""."""
    versions, are_siblings = _read_versions(service, sent)
    if not are_siblings:
        return ""
    op = sent.operation
    values = join_names([format_sibling(version) for version in versions])
    return tr("stores.found-siblings", node=op.node, values=values, value=format_stored_value(op.value))


def last_quorums(service: Service) -> Quorums:
    """Return the quorum of the last request if it was a read, and that of its key's last acknowledged write."""
    recent = service.requests.recent
    if not (recent and service.inspector.reads_from_quorum):
        return Quorums()
    last = recent[-1]
    served = [
        sent
        for sent in service.requests.sent.values()
        if sent.operation.completion is OK and sent.request.key == last.request.key
    ]
    writes = [sent for sent in served if sent.operation.f not in READ_OPERATIONS and not sent.operation.no]
    read = None
    if last.operation.f in READ_OPERATIONS and last.operation.completion is OK:
        read = _tally(service, last)
        writes = [sent for sent in writes if (sent.operation.ended or 0) <= last.operation.at]  # it may miss the others
    if not writes:
        return Quorums(read=_replied(read))
    write, sizes = _tally(service, writes[-1]), None
    if read and write and set(read.nodes) == set(write.nodes):
        sizes = read.needed, write.needed, len(read.nodes)
    return Quorums(_replied(write), _replied(read), describe_request(writes[-1].request), sizes)


def _read_versions(service: Service, sent: SentRequest) -> ReadVersions:
    """Return the versions that a successful read chose among; none if it had no choice.

    Siblings come in the same order as on a node.
    """
    if sent.operation.f not in READ_OPERATIONS or sent.operation.completion is not OK:
        return ReadVersions(())
    read = ask(service.inspector.read_versions, sent.operation, list(sent.path.messages))
    if not isinstance(read, ReadVersions) or len(read.versions) < 2:
        return ReadVersions(())
    if read.are_siblings:
        return read._replace(versions=sorted(read.versions, key=lambda version: version.writer))
    return read


def _tally(service: Service, sent: SentRequest) -> Tally | None:
    collected = acknowledgements(service, sent)
    return collected[1] if collected else None


def _replied(tally: Tally | None) -> tuple[str, ...]:
    return tuple(sorted(tally.replied)) if tally else ()
