"""Traces messages, each with the client request that caused it, on either kernel. The run itself is unchanged.

Protocols do not label their messages, so the request is propagated as the context of a distributed trace is:

1. A handler works for the request of the message that it handles, however long that was queued or held by a pause.
2. A task or timer works for the request that started it. A background task works for whichever request woke it.
3. A reply belongs to the request of its call.
"""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass
from functools import partial
from typing import Any, NamedTuple

from capgame.sim.cluster import Cluster
from capgame.sim.evidence import RejectedMessage
from capgame.sim.network import MessageInFlight, MessageObserver
from capgame.sim.requests import Read, Write
from capgame.sim.stream import StreamAck, StreamSegment
from capgame.sim.timeline import EventAction, Task, Timeline
from capgame.values.rejection import Rejection
from capgame.values.units import SECOND_US

MEMORY_US = 30 * SECOND_US  # how long after its arrival a message can still be matched with its handling and its reply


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
    target_was_down: bool = False  # when it was sent
    is_discarded: bool = False  # by a fault on this message, as it arrived
    is_held: bool = False  # by such a fault; its release sets a new `arrives_us`
    rejection: Rejection | None = None  # why its sender turned down the message that this one answers

    @property
    def payload(self) -> Any:
        """The protocol's own message, without a stream's envelope."""
        return self.body.body if type(self.body) is StreamSegment else self.body


class Cause(NamedTuple):
    request: SentMessage | None = None
    trigger: SentMessage | None = None
    rejected: RejectedMessage | None = None  # if the node is turning the trigger down


class CausalContext:
    """Knows what the running handler or task works for. The products on one timeline share it."""

    def __init__(self, timeline: Timeline) -> None:
        self._timeline = timeline
        self._cause = Cause()
        self._event = -1  # `_cause` holds only during this event

    @property
    def cause(self) -> Cause:
        return self._cause if self._event == self._timeline.events else Cause()

    def enter(self, request: SentMessage | None, trigger: SentMessage | None) -> None:
        self._event, self._cause = self._timeline.events, Cause(request, trigger)

    def note_rejection(self, rejected: RejectedMessage) -> None:
        """Add a rejection to the current event's cause, so that the reply can be labelled with it."""
        self._cause = self.cause._replace(rejected=rejected)
        self._event = self._timeline.events

    def wrap_timer(self, action: EventAction) -> EventAction:
        request = self.cause.request
        return action if request is None else partial(self._run_for, request, action)

    def on_spawn(self, task: Task) -> None:
        task.context = self.cause.request

    def on_step(self, task: Task) -> None:
        if task.context is not None:
            self.enter(task.context, self.cause.trigger)

    def _run_for(self, request: SentMessage, action: EventAction, argument: Any) -> None:
        self.enter(request, None)
        action(argument)


@dataclass(frozen=True, slots=True)
class _Tap:
    """A link's watcher that also calls the one which it replaced."""

    observe: MessageObserver
    previous: MessageObserver | None

    def __call__(self, flight: MessageInFlight) -> None:
        self.observe(flight)
        if self.previous is not None:
            self.previous(flight)


class MessageTracer:
    """Passes each of a cluster's messages to `on_message` as it is sent, from now until `stop`. A cluster has one."""

    def __init__(self, cluster: Cluster, on_message: Callable[[SentMessage], None]) -> None:
        assert cluster.observer is None, "the cluster is already being traced"
        self._cluster, self._timeline, self._listeners = cluster, cluster.timeline, [on_message]
        shared = self._timeline.observer
        self._context = shared if isinstance(shared, CausalContext) else CausalContext(self._timeline)
        self._calls: dict[tuple[int, str], SentMessage] = {}  # by call id and target
        # These are searched with `is`, because equal bodies may belong to different requests.
        self._held: dict[tuple[str, int, str], list[tuple[Any, Cause]]] = {}  # by source, its boot and target
        self._sent: dict[tuple[type, str, str], list[SentMessage]] = {}  # by the body's type, source and target
        self._forget_at = self._timeline.now + MEMORY_US
        self._timeline.observer, cluster.observer = self._context, self
        self.tap_links()

    def add_listener(self, listener: Callable[[SentMessage], None]) -> None:
        self._listeners = [*self._listeners, listener]

    def remove_listener(self, listener: Callable[[SentMessage], None]) -> None:
        """Tracing stops with the last one."""
        self._listeners = [other for other in self._listeners if other != listener]
        if not self._listeners:
            self.stop()

    def _on_message(self, message: SentMessage) -> None:
        for listener in self._listeners:
            listener(message)

    def stop(self) -> None:
        self._cluster.observer = None
        for link in self._cluster.network.links.values():
            if isinstance(link.watcher, _Tap):
                link.watcher = link.watcher.previous

    def tap_links(self) -> None:
        """Observe every link. Call it again after replacing their watchers."""
        for link in self._cluster.network.links.values():
            if not isinstance(link.watcher, _Tap):
                link.watcher = _Tap(self._on_carry, link.watcher)

    def on_receive(self, node: str, source: str, body: Any, *, is_late: bool) -> None:
        """Mark a traced message as received, and as the cause of what the node does next. Record any rejection."""
        now = self._timeline.now
        copies = (sent for sent in reversed(self._sent.get((type(body), source, node), ())) if sent.body is body)
        arrived = (copy for copy in copies if copy.arrives_us <= now)
        message = next((copy for copy in arrived if not (copy.dropped or copy.is_discarded or copy.is_held)), None)
        if message is not None:
            message.is_late = message.is_late or (is_late and not message.received)
            message.received += (now,)
            self._context.enter(message.request, message)
        if rejection := self._cluster.explain_rejection(node, source, body):
            rejected = RejectedMessage(now, node, source, body, rejection)
            self._cluster.evidence.rejections.append(rejected)
            self._context.note_rejection(rejected)

    def on_local_call(self, node: str, body: Any, reply: Any) -> None:
        """Trace a node's call to itself, as a message that arrives at once."""
        now, cause = self._timeline.now, self._context.cause
        self._on_message(
            SentMessage(
                node, node, now, now, False, body, cause.request, cause.trigger, received=(now,), local_reply=reply
            )
        )

    def on_hold(self, source: str, target: str, body: Any) -> None:
        self._held_between(source, target).append((body, self._context.cause))

    def _held_between(self, source: str, target: str) -> list[tuple[Any, Cause]]:
        machine = self._cluster.machines.get(source)
        return self._held.setdefault((source, machine.boots if machine else 0, target), [])

    def _on_carry(self, flight: MessageInFlight) -> None:
        """Trace a message that enters a link, with the request, the trigger and the call that led to it."""
        source, target, sent_us, arrives_us, dropped, call_id, body = flight
        machines, held = self._cluster.machines, self._held_between(source, target)
        index = next((index for index, (waiting, _) in enumerate(held) if waiting is body), None)
        cause = self._context.cause if index is None else held.pop(index)[1]
        message = SentMessage(source, target, sent_us, arrives_us, dropped, body, cause.request, cause.trigger)
        if cause.rejected and cause.rejected.source == target and type(body) is not StreamAck:
            message.rejection = cause.rejected.rejection
        message.target_was_down = target in machines and machines[target].node is None
        if type(body) in (Read, Write) and source not in machines:
            message.request, message.trigger = message, None
        if call_id > 0:
            self._calls[call_id, target] = message
        elif call_id < 0:
            message.call = self._calls.get((-call_id, source))  # None if it was made before tracing began
            message.request = message.call and message.call.request
        self._sent.setdefault((type(body), source, target), []).append(message)
        if sent_us >= self._forget_at:
            self._forget_old_messages()
        self._on_message(message)

    def _forget_old_messages(self) -> None:
        """Limit the memory of a long trace. Whatever a paused node has yet to take or to answer stays."""
        now = self._timeline.now
        paused = [name for name, machine in self._cluster.machines.items() if machine.paused]

        def is_needed(message: SentMessage) -> bool:
            is_waiting = message.is_held or message.target in paused
            return is_waiting or max((message.arrives_us, *message.received)) > now - MEMORY_US

        self._calls = {key: call for key, call in self._calls.items() if is_needed(call)}
        self._sent = {key: list(filter(is_needed, messages)) for key, messages in self._sent.items()}
        self._forget_at = now + MEMORY_US


def trace_messages(cluster: Cluster, listener: Callable[[SentMessage], None]) -> MessageTracer:
    """Add a listener to the cluster's tracer, which is started if there is none."""
    if isinstance(cluster.observer, MessageTracer):
        cluster.observer.add_listener(listener)
        return cluster.observer
    return MessageTracer(cluster, listener)
