"""Traces messages, each with the client request that caused it, on either kernel. The run itself is unchanged.

Protocols do not label their messages, so the request is propagated as the context of a distributed trace is:

1. A handler works for the request of the message that it handles, however long that was queued or held by a pause.
2. A task or timer works for the request that started it. A background task works for whichever request woke it.
3. A reply belongs to the request of its call.

A *light* listener needs only the last few seconds of messages. While there is no other kind, the tracer forgets sooner
and collects no evidence, which makes it cheap enough to run throughout a shift.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Callable, Iterable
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
LIGHT_MEMORY_US = 3 * SECOND_US  # the same, while all listeners are light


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


NO_CAUSE = Cause()
Listener = Callable[[SentMessage], None]
HeldMessage = tuple[Any, int, Cause]  # its body, the boot of its source, and its cause


class CausalContext:
    """Knows what the running handler or task works for. The products on one timeline share it."""

    def __init__(self, timeline: Timeline) -> None:
        self._timeline = timeline
        self._cause = NO_CAUSE
        self._event = -1  # `_cause` holds only during this event

    @property
    def cause(self) -> Cause:
        return self._cause if self._event == self._timeline.events else NO_CAUSE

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

    def __init__(self, cluster: Cluster, on_message: Listener, *, is_light: bool = False) -> None:
        assert cluster.observer is None, "the cluster is already being traced"
        self._cluster, self._timeline = cluster, cluster.timeline
        self._listeners: dict[Listener, bool] = {}  # whether each is light
        self.collects_evidence = False
        self._light_since_us = self._timeline.now  # when the last listener that was not light left
        self._released_us = -1  # when the last message was sent that `release` has unlinked
        shared = self._timeline.observer
        self._context = shared if isinstance(shared, CausalContext) else CausalContext(self._timeline)
        self._calls: dict[tuple[int, str], SentMessage] = {}  # by call id and target
        # These are searched with `is`, because equal bodies may belong to different requests.
        self._held: dict[tuple[str, str], list[HeldMessage]] = defaultdict(list)  # by source and target
        self._sent: dict[tuple[type, str, str], list[SentMessage]] = defaultdict(list)  # by type, source and target
        self._timeline.observer, cluster.observer = self._context, self
        self.add_listener(on_message, is_light=is_light)
        self._forget_at = self._timeline.now + self._memory_us
        self.tap_links()

    @property
    def _memory_us(self) -> int:
        return MEMORY_US if self.collects_evidence else LIGHT_MEMORY_US

    def add_listener(self, listener: Listener, *, is_light: bool = False) -> None:
        self._set_listeners({**self._listeners, listener: is_light})

    def remove_listener(self, listener: Listener) -> None:
        """Tracing stops with the last one."""
        self._set_listeners({other: is_light for other, is_light in self._listeners.items() if other != listener})
        if not self._listeners:
            self.stop()

    def _set_listeners(self, listeners: dict[Listener, bool]) -> None:
        if self.collects_evidence:
            self._light_since_us = self._timeline.now
        self._listeners = listeners  # a new dict, because a listener may leave while they are being called
        self.collects_evidence = not all(listeners.values())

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
        for message in reversed(self._sent[type(body), source, node]):
            if message.body is not body or message.arrives_us > now:
                continue
            if not (message.dropped or message.is_discarded or message.is_held):
                message.is_late = message.is_late or (is_late and not message.received)
                message.received += (now,)
                self._context.enter(message.request, message)
                break
        if self.collects_evidence and (rejection := self._cluster.explain_rejection(node, source, body)):
            rejected = RejectedMessage(now, node, source, body, rejection)
            self._cluster.evidence.rejections.append(rejected)
            self._context.note_rejection(rejected)

    def on_local_call(self, node: str, body: Any, reply: Any) -> None:
        """Trace a node's call to itself, as a message that arrives at once."""
        now, cause = self._timeline.now, self._context.cause
        message = SentMessage(
            node, node, now, now, False, body, cause.request, cause.trigger, received=(now,), local_reply=reply
        )
        for listener in self._listeners:
            listener(message)

    def on_hold(self, source: str, target: str, body: Any) -> None:
        self._held[source, target].append((body, self._boots(source), self._context.cause))

    def _boots(self, name: str) -> int:
        machine = self._cluster.machines.get(name)
        return machine.boots if machine else 0

    def _take_held_cause(self, source: str, target: str, body: Any) -> Cause:
        """Return the cause of a message that may have waited for the disk, and stop holding it."""
        held, boot = self._held[source, target], self._boots(source)
        while held and held[0][1] != boot:  # a crash has discarded it
            del held[0]
        for index, (waiting, _, cause) in enumerate(held):
            if waiting is body:
                del held[index]
                return cause
        return self._context.cause

    def _on_carry(self, flight: MessageInFlight) -> None:
        """Trace a message that enters a link, with the request, the trigger and the call that led to it."""
        source, target, sent_us, arrives_us, dropped, call_id, body = flight
        machines = self._cluster.machines
        cause = self._take_held_cause(source, target, body) if self._held[source, target] else self._context.cause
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
        self._sent[type(body), source, target].append(message)
        if sent_us >= self._forget_at:
            self._forget_old_messages()
        for listener in self._listeners:
            listener(message)

    def _forget_old_messages(self) -> None:
        """Limit the memory of a long trace. What a paused node has yet to take or to answer stays until its release."""
        now = self._timeline.now
        oldest_us = now - self._memory_us
        paused = [name for name, machine in self._cluster.machines.items() if machine.paused]

        def is_needed(message: SentMessage) -> bool:
            if self._light_since_us < message.sent_us <= self._released_us:
                return False
            last_us = message.received[-1] if message.received else message.arrives_us
            return last_us > oldest_us or message.arrives_us > oldest_us or message.is_held or message.target in paused

        self._calls = {key: call for key, call in self._calls.items() if is_needed(call)}
        for messages in self._sent.values():
            messages[:] = filter(is_needed, messages)
        self._forget_at = now + self._memory_us

    def release(self, messages: Iterable[SentMessage]) -> None:
        """Unlink messages that a light listener has done with, unless another listener may have kept them.

        Otherwise an endless exchange between two nodes would keep all its messages alive, through their triggers.
        """
        if self.collects_evidence:
            return
        for message in messages:
            if message.sent_us > self._light_since_us:
                message.request = message.trigger = message.call = None
                self._released_us = message.sent_us


def trace_messages(cluster: Cluster, listener: Listener, *, is_light: bool = False) -> MessageTracer:
    """Add a listener to the cluster's tracer, which is started if there is none."""
    if isinstance(cluster.observer, MessageTracer):
        cluster.observer.add_listener(listener, is_light=is_light)
        return cluster.observer
    return MessageTracer(cluster, listener, is_light=is_light)
