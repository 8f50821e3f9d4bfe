"""Traces the messages that one request causes, by observing the links without changing the run.

Protocols do not label their messages with the request behind them, so a message is on the path if

1. it contains the request, as a forwarded call or a log entry does;
2. it answers a call that is on the path;
3. a node sends it at the instant when a message of the path arrives, or when the disk sync begun then completes;
4. the request is an update, and a node that has it names its key to a replica that does not; or
5. it belongs to a round trip that ended at the instant when a node answered, such as a round that Raft's leader
   delays in order to confirm several reads at once.

Rules 2, 3 and 5 apply while the client waits. Rule 4 continues after the answer, to show asynchronous replication.
Retransmissions are left out.
"""

from __future__ import annotations

from bisect import insort
from collections.abc import Iterator
from dataclasses import dataclass, field
from typing import Any

from capgame.history.events import History
from capgame.history.operation import FAIL
from capgame.sim.cluster import Cluster
from capgame.sim.machine import DISK_SYNC_US
from capgame.sim.network import MessageInFlight
from capgame.sim.requests import CLIENT_PREFIX, Read, Write
from capgame.sim.stream import StreamAck, StreamSegment
from capgame.values.sequential import READ_OPERATIONS
from capgame.values.wire import wire_name


@dataclass(frozen=True, slots=True)
class RequestHop:
    """One message. The client's end is `None`."""

    source: str | None
    target: str | None
    sent_us: int
    arrives_us: int
    message: str  # its type in the protocol: "Append"
    lost: bool  # the network dropped it, or its target was down when it was sent
    carries_request: bool  # it holds the request or its update, unlike an acknowledgement or a vote
    class_name: str = field(default="", compare=False)  # the type as the strategy's source names it: "AppendEntries"


class PathTracer:
    """Collects the hops of the operation that has the id `operation_id`, or is about to get it."""

    def __init__(self, cluster: Cluster, history: History, operation_id: int) -> None:
        self.hops: list[RequestHop] = []
        self._cluster = cluster
        self._history = history
        self._operation_id = operation_id
        self._calls: set[int] = set()  # ids of the calls on the path
        self._other_hops: list[RequestHop] = []  # between nodes, and not known to be on the path
        self._holders: dict[str, int] = {}  # node: when the request or its update arrives there

    @property
    def finished(self) -> bool:
        """Whether no later message can be on the path."""
        operation = self._history.operations[self._operation_id - 1]
        if operation.completion is None:
            return False
        if operation.f in READ_OPERATIONS or operation.completion is FAIL or operation.no:
            return True
        return all(name in self._holders for name in self._cluster.copies)

    def observe(self, flight: MessageInFlight) -> None:
        source, target, sent_us, arrives_us, lost, call_id, body = flight
        body = body.body if type(body) is StreamSegment else body
        if type(body) is StreamAck:
            return
        if target in self._holders and self._history.operations[self._operation_id - 1].completion is not None:
            return  # after the answer, only replication to a further node is on the path
        if lost and not call_id and self._was_lost_before(source, target, body):
            return  # a partition repeats large batches, which are slow to search
        carries = self._carries_request(source, target, sent_us, body)
        machine = self._cluster.machines.get(target)
        lost = lost or (machine is not None and machine.node is None)
        ends = _node_name(source), _node_name(target)
        hop = RequestHop(*ends, sent_us, arrives_us, wire_name(type(body)), lost, carries, type(body).__name__)
        if not (carries or self._follows_from_path(source, target, sent_us, call_id, body)):
            if hop.source and hop.target and type(body) not in (Read, Write):
                self._other_hops.append(hop)
            return
        if call_id > 0:
            self._calls.add(call_id)
        elif call_id < 0 and not self._path_just_arrived(source, sent_us):
            for awaited in self._awaited_round(source, sent_us):
                self._add(awaited)
        if carries and not lost:
            self._holders.setdefault(target, arrives_us)
        self._add(hop)

    def _was_lost_before(self, source: str, target: str, body: Any) -> bool:
        sent = source, target, wire_name(type(body))
        return any(hop.lost and (hop.source, hop.target, hop.message) == sent for hop in self.hops)

    def _add(self, hop: RequestHop) -> None:
        if not any(_is_retransmission(hop, earlier) for earlier in self.hops):
            insort(self.hops, hop, key=lambda hop: hop.sent_us)

    def _awaited_round(self, node: str, answered_us: int) -> list[RequestHop]:
        """Return the node's messages, and the replies to them, of a round whose reply arrived at `answered_us`."""

        def is_reply(hop: RequestHop, question: RequestHop) -> bool:
            is_back = (hop.source, hop.target) == (question.target, question.source)
            return is_back and not question.lost and hop.sent_us - question.arrives_us in (0, DISK_SYNC_US)

        sent = [hop for hop in self._other_hops if hop.source == node]
        arrived = [hop for hop in self._other_hops if (hop.target, hop.arrives_us) == (node, answered_us)]
        first = next((question for question in sent for hop in arrived if is_reply(hop, question)), None)
        if first is None:
            return []
        questions = [hop for hop in sent if (hop.sent_us, hop.message) == (first.sent_us, first.message)]
        return questions + [hop for hop in self._other_hops if any(is_reply(hop, question) for question in questions)]

    def _carries_request(self, source: str, target: str, sent_us: int, body: Any) -> bool:
        operation = self._history.operations[self._operation_id - 1]
        spreads = self._holders.get(source, sent_us + 1) <= sent_us and target not in self._holders
        if operation.completion is not None and not spreads:
            return False
        if requests := [part for part in walk_message(body) if type(part) in (Read, Write)]:
            return any(map(self._is_own, requests))
        if not spreads or operation.f in READ_OPERATIONS or target not in self._cluster.copies:
            return False
        names = (part for part in walk_message(body) if isinstance(part, str))
        return any(name.rpartition(".")[2] == operation.key for name in names)  # a feed's keys are like `posts.u3`

    def _is_own(self, request: Read | Write) -> bool:
        """Return whether a request belongs to the traced operation, or to one of its steps (a job under a lock)."""
        operations = self._history.operations
        if not 0 < request.identity <= len(operations):
            return False
        return self._operation_id in (request.identity, operations[request.identity - 1].part_of)

    def _follows_from_path(self, source: str, target: str, sent_us: int, call_id: int, body: Any) -> bool:
        if self._history.operations[self._operation_id - 1].completion is not None:
            return False
        if call_id < 0:
            return -call_id in self._calls
        machines = self._cluster.machines
        if source not in machines or target not in machines or type(body) in (Read, Write):
            return False
        return self._path_just_arrived(source, sent_us)

    def _path_just_arrived(self, node: str, now_us: int) -> bool:
        """Return whether a message of the path reaches the node now, or did when the disk sync that ends now began."""
        machine = self._cluster.machines.get(node)
        earliest_us = now_us - DISK_SYNC_US if machine and machine.disk.busy_until == now_us else now_us
        return any(earliest_us <= hop.arrives_us <= now_us for hop in self.hops if hop.target == node and not hop.lost)


def _node_name(endpoint: str) -> str | None:
    return None if endpoint.startswith(CLIENT_PREFIX) else endpoint


def _is_retransmission(hop: RequestHop, earlier: RequestHop) -> bool:
    """Client messages never count as retransmissions: a job under a lock has several steps of one type."""
    if hop.source is None or hop.target is None:
        return False
    same_link = (hop.source, hop.target) == (earlier.source, earlier.target)
    return same_link and (hop.message, hop.lost) == (earlier.message, earlier.lost)


def walk_message(body: Any) -> Iterator[Any]:
    """Yield a message and everything nested in it."""
    yield body
    if isinstance(body, tuple):
        for part in body:
            yield from walk_message(part)
