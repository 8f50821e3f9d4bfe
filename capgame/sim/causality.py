"""A timeline that records messages, each with the client request that caused it. The run itself is unchanged.

Protocols do not label their messages, so the request is propagated as the context of a distributed trace is:

1. A handler works for the request of the message that it handles, however long that was queued or held by a pause.
2. A task or timer works for the request that started it. A background task works for whichever request woke it.
3. A reply belongs to the request of its call.
"""

from __future__ import annotations

from dataclasses import dataclass
from functools import partial
from typing import Any

from capgame.sim.cluster import Cluster
from capgame.sim.network import MessageInFlight
from capgame.sim.requests import Read, Write
from capgame.sim.stepped import SteppedTimeline
from capgame.sim.timeline import EventAction, EventOwner, Task, TaskScope
from capgame.sim.trace import Trace


@dataclass(slots=True, eq=False)
class SentMessage:
    """One message. A node that counts itself in a quorum is both its `source` and its `target`."""

    source: str
    target: str
    sent_us: int
    arrives_us: int
    dropped: bool  # by the network, when it was sent
    body: Any
    request: SentMessage | None = None  # the client's message that caused it, which may be this one
    trigger: SentMessage | None = None  # the message whose arrival made the node send it
    call: SentMessage | None = None  # the message that it replies to
    received: tuple[int, ...] = ()  # each time at which a node took it
    is_late: bool = False  # a reply that came after its call had ended
    local_reply: Any = None  # the reply, if the node sent it to itself


class CausalTimeline(SteppedTimeline):
    """After `observe`, collects one cluster's `messages` in the order of sending. It computes no digest."""

    def __init__(self, seed: str) -> None:
        self.messages: list[SentMessage] = []
        self._cluster: Cluster | None = None
        self._watched_links = 0
        self._context_event = -1  # `_request` and `_trigger` hold only during this event
        self._request: SentMessage | None = None
        self._trigger: SentMessage | None = None
        self._task_requests: dict[int, SentMessage] = {}  # by task number
        self._calls: dict[tuple[int, str], SentMessage] = {}  # by call id and target
        # These are searched from the end with `is`, because equal bodies may belong to different requests.
        self._emitted: list[tuple[Any, SentMessage | None, SentMessage | None]] = []  # body, request, trigger
        self._sent: dict[tuple[type, str, str], list[SentMessage]] = {}  # by the body's type, source and target
        super().__init__(seed, Trace(wanted=False))  # last, because it calls `at`

    def observe(self, cluster: Cluster) -> None:
        self._cluster = cluster
        self.trace.words = self._on_send  # the one call between a node's `send` and the wait for its disk
        cluster.observer = self

    def at(self, when: int, rank: int, owner: EventOwner, action: EventAction, argument: Any) -> None:
        request, _ = self._context()
        if request is not None and owner is not self.world:
            action = partial(self._run_for, request, action)
        super().at(when, rank, owner, action, argument)

    def spawn(self, owner: EventOwner, function: Any, *arguments: Any, scope: TaskScope | None = None) -> Task:
        task = super().spawn(owner, function, *arguments, scope=scope)
        request, _ = self._context()
        if request is not None:
            self._task_requests[task.number] = request
        return task

    def on_receive(self, node: str, source: str, body: Any, *, is_late: bool) -> None:
        copies = (sent for sent in reversed(self._sent.get((type(body), source, node), ())) if sent.body is body)
        message = next((copy for copy in copies if copy.arrives_us <= self.now and not copy.dropped), None)
        if message is not None:
            message.is_late = message.is_late or (is_late and not message.received)
            message.received += (self.now,)
            self._enter(message.request, message)

    def on_local_call(self, node: str, body: Any, reply: Any) -> None:
        now = self.now
        self.messages.append(
            SentMessage(node, node, now, now, False, body, *self._context(), received=(now,), local_reply=reply)
        )

    def _step(self, task: Task) -> bool:
        if request := self._task_requests.get(task.number):
            self._enter(request, self._context()[1])
        return super()._step(task)

    def _run_for(self, request: SentMessage, action: EventAction, argument: Any) -> None:
        self._enter(request, None)
        action(argument)

    def _enter(self, request: SentMessage | None, trigger: SentMessage | None) -> None:
        self._context_event, self._request, self._trigger = self.events, request, trigger

    def _context(self) -> tuple[SentMessage | None, SentMessage | None]:
        return (self._request, self._trigger) if self._context_event == self.events else (None, None)

    def _on_send(self, body: tuple[Any, ...]) -> str:
        assert self._cluster is not None
        links = self._cluster.network.links
        if len(links) != self._watched_links:  # lock workers and the final reads add links
            self._watched_links = len(links)
            for link in links.values():
                link.watcher = self._on_carry
        self._emitted.append((body, *self._context()))
        return ""

    def _on_carry(self, flight: MessageInFlight) -> None:
        assert self._cluster is not None
        source, target, sent_us, arrives_us, dropped, call_id, body = flight
        _, request, trigger = next((entry for entry in reversed(self._emitted) if entry[0] is body), (body, None, None))
        message = SentMessage(source, target, sent_us, arrives_us, dropped, body, request, trigger)
        if type(body) in (Read, Write) and source not in self._cluster.machines:
            message.request, message.trigger = message, None
        if call_id > 0:
            self._calls[call_id, target] = message
        elif call := self._calls.get((-call_id, source)):
            message.call, message.request = call, call.request
        self._sent.setdefault((type(body), source, target), []).append(message)
        self.messages.append(message)
