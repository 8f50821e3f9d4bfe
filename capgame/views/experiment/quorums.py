"""The nodes whose replies the last requests used."""

from __future__ import annotations

from typing import NamedTuple

from capgame.game.inspection import ask
from capgame.game.requests import SentRequest
from capgame.game.service import Service
from capgame.history.operation import OK
from capgame.strategies.progress import Tally
from capgame.values.sequential import READ_OPERATIONS
from capgame.views.experiment.steps import describe_request


class Quorums(NamedTuple):
    write: tuple[str, ...] = ()
    read: tuple[str, ...] = ()
    update: str = ""  # that write: "write 7"
    sizes: tuple[int, int, int] | None = None  # R, W and N, if both requests could use the same nodes


def acknowledgements(service: Service, sent: SentRequest) -> tuple[str, Tally] | None:
    return ask(service.inspector.acknowledgements, sent.operation, list(sent.path.messages))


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


def _tally(service: Service, sent: SentRequest) -> Tally | None:
    collected = acknowledgements(service, sent)
    return collected[1] if collected else None


def _replied(tally: Tally | None) -> tuple[str, ...]:
    return tuple(sorted(tally.replied)) if tally else ()
